//! The rules for acting on a message. They validate a command, and say which ones to offer.

use tortalk_model::IdentityKey;
use tortalk_model::limits::FEATURE_CAPTION_EDITS;
use tortalk_seal::Content;

use crate::ActionSupport;
use crate::{CommandError, DeliveryState, Mesh, NOTE_TO_SELF};

/// An action of the user on a visible message.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
#[non_exhaustive]
pub enum MessageAction {
    /// Reply to it.
    Reply,
    /// React to it.
    React,
    /// Edit it.
    Edit,
    /// Delete it on this device.
    Delete,
    /// Delete it for everyone.
    DeleteForEveryone,
}

impl Mesh {
    /// Checks an action on a message in the conversation with `party`, apart from
    /// [`changeable_until`](crate::changeable_until). Only the user's own messages have a `state`.
    ///
    /// # Errors
    /// The error with which the command would be refused.
    pub fn check_action(
        &self,
        action: MessageAction,
        party: &IdentityKey,
        content: &Content,
        state: Option<DeliveryState>,
    ) -> Result<(), CommandError> {
        use MessageAction::{Delete, DeleteForEveryone, Edit, React, Reply};
        let is_under_way = state.is_some_and(|state| !state.is_final());
        let is_written = matches!(content, Content::Text { .. } | Content::File(_));
        match (action, content) {
            // The contact's node would disagree with ours without it.
            (Delete, Content::TimerChange(_)) if is_under_way => Err(CommandError::UnderWay),
            (Delete, _) => Ok(()),
            (Reply | React, _) if !content.can_be_answered() => Err(CommandError::NotAText),
            (Reply, _) => self.check_sending(party),
            (Edit | DeleteForEveryone, _) if state.is_none() => Err(CommandError::NotOwnMessage),
            (Edit | DeleteForEveryone, _) if !is_written => Err(CommandError::NotAText),
            (Edit, Content::File(_))
                if self.contact_book.support(party, FEATURE_CAPTION_EDITS)
                    == ActionSupport::OldVersion =>
            {
                Err(CommandError::NotEditable)
            }
            (Edit, _) if state == Some(DeliveryState::Cancelled) => Err(CommandError::Cancelled),
            (DeleteForEveryone, _) if *party == NOTE_TO_SELF => Err(CommandError::NoRecipient),
            (React | Edit | DeleteForEveryone, _) => self.check_support(party),
        }
    }
}
