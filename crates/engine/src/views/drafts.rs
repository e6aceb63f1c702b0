//! The requests that change a chat's draft, mute or notices, and the commands that end a draft.

use tortalk_api::protocol::{ErrorKind, Request, RequestError};
use tortalk_mesh::{Command, CommandError, NOTE_TO_SELF};
use tortalk_model::IdentityKey;
use tortalk_store::{ChatState, StoreError};

use super::notices::is_dismissible;
use crate::batch::Batch;
use crate::input_text::message_text;
use crate::requests::{PlanError, command_error};
use crate::{Driver, Engine};

/// A draft can be longer than a message, because the user may still shorten it.
const DRAFT_BYTES_MAX: usize = 256 * 1024;

/// The effect of a command on a chat's draft, if it succeeds.
pub(crate) enum DraftEnd {
    /// The draft ends if it has this text. A script's message leaves the user's draft alone.
    Sent(String),
    Deleted,
    /// The mute ends too.
    Removed,
}

impl<D: Driver> Engine<D> {
    /// Handles `set_draft`, `set_muted` or `dismiss_notice` for the chat `who`.
    pub(crate) fn change_chat_on_request(
        &mut self,
        batch: &mut Batch<D>,
        who: &str,
        request: &Request,
    ) -> Result<(), PlanError> {
        self.wake(batch)?;
        let (party, _) = self.resolve_chat(who)?;
        let mut state = self.core.store.chat_state(&party)?;
        let is_listed = party == NOTE_TO_SELF
            || self.core.groups.get(&party).is_some()
            || self.has_listed_contact(&party)?;
        match request {
            Request::DismissNotice { notice, .. } => {
                state.notices.retain(|(id, stored)| id != notice || !is_dismissible(stored));
            }
            _ if !is_listed => {
                return Err(PlanError::Refused(command_error(&CommandError::NotAContact)));
            }
            Request::SetMuted { yes, .. } => state.is_muted = *yes,
            Request::SetDraft { draft, .. } if draft.text.len() <= DRAFT_BYTES_MAX => {
                state.draft.clone_from(&draft.text);
                state.draft_reply =
                    draft.reply_to.as_deref().map(|id| self.resolve_message(id)).transpose()?;
            }
            _ => {
                let message = "the draft is longer than 256 KiB: shorten it";
                return Err(PlanError::Refused(RequestError::new(ErrorKind::TextTooLong, message)));
            }
        }
        Ok(self.change_chat(batch, &party, |stored| *stored = state)?)
    }

    pub(crate) fn draft_ended_by(
        &self,
        command: &Command,
    ) -> Result<Option<(IdentityKey, DraftEnd)>, StoreError> {
        Ok(match command {
            Command::SendText { to, text } | Command::Greet { to, text } => {
                Some((*to, DraftEnd::Sent(text.clone())))
            }
            Command::Reply { target, text } => self
                .core
                .store
                .message(target)?
                .map(|target| (target.contact, DraftEnd::Sent(text.clone()))),
            Command::DeleteConversation { contact } => Some((*contact, DraftEnd::Deleted)),
            Command::RemoveContact { identity } => Some((*identity, DraftEnd::Removed)),
            _ => None,
        })
    }

    pub(crate) fn end_draft(
        &mut self,
        batch: &mut Batch<D>,
        (party, end): (IdentityKey, DraftEnd),
    ) -> Result<(), StoreError> {
        self.change_chat_state(batch, &party, |state| {
            state.is_muted &= !matches!(end, DraftEnd::Removed);
            let draft = message_text(&state.draft);
            if !matches!(&end, DraftEnd::Sent(text) if text.trim() != draft.trim()) {
                (state.draft, state.draft_reply) = (String::new(), None);
            }
        })
    }

    /// A successor who was added before their proof arrived had a chat of their own, which the key
    /// change has left with the former identity.
    pub(super) fn merge_drafts(
        &mut self,
        batch: &mut Batch<D>,
        former: &IdentityKey,
        current: &IdentityKey,
    ) -> Result<(), StoreError> {
        let mut left = ChatState::default();
        self.change_chat_state(batch, former, |state| left = core::mem::take(state))?;
        self.change_chat_state(batch, current, |state| {
            let texts = [&*state.draft, &*left.draft].into_iter().filter(|text| !text.is_empty());
            state.draft = texts.collect::<Vec<_>>().join("\n");
            state.is_muted |= left.is_muted;
        })
    }
}
