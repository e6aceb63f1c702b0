//! The view of a message, in any kind of chat. Each action is put to the rule that would validate
//! its request.

use tortalk_api::protocol::{
    FileState, MessageAction, MessageOffer, MessageView, Text, TimelineItem,
};
use tortalk_mesh::{CommandError, MessageAction as Rule};
use tortalk_store::{StoreError, TimelineEntry};

use crate::{Driver, Engine};

impl<D: Driver> Engine<D> {
    pub(crate) fn add_view(
        &mut self,
        item: &mut TimelineItem,
        entry: &TimelineEntry,
    ) -> Result<(), StoreError> {
        let part = entry.annotations.group.as_ref();
        let mut view = match part {
            Some(part) => self.group_view(item, entry, part)?,
            None => self.private_view(item, entry)?,
        };
        self.correct_mark(&mut view, item, &entry.message.contact)?;
        self.label_on_linked_device(item, &mut view, entry)?;
        if entry.content == tortalk_seal::Content::Call {
            self.describe_call(&mut view, entry);
        }
        view.actions.retain_mut(|offer| {
            use MessageAction::{CancelFile, Download, Pause, RemoveFile, Resume, Retry};
            match (offer.action, part) {
                (MessageAction::Forward, _) => true,
                (CancelFile | Download | Pause | RemoveFile | Resume | Retry, _) => {
                    crate::files::permits(entry, offer.action)
                }
                (_, Some(part)) => self.check_group_offer(offer, entry, part),
                (_, None) => self.check_private_offer(offer, entry, item),
            }
        });
        if part.is_some() {
            view.actions.extend(self.pin_offer(entry)?);
            item.changeable_until = view.offer(MessageAction::Edit, 0).and_then(|edit| edit.until);
        }
        if item.file.as_ref().is_some_and(|file| file.state == FileState::AtRelay)
            && let Some((_, expires)) = entry.attachment.as_ref().and_then(|record| record.upload)
        {
            self.views.invalidate_at(expires);
        }
        (view.notifies, view.gap) = (self.notifies(entry)?, self.gap_above(entry)?);
        view.joins_album = self.joins_album(entry)?;
        item.view = Some(Box::new(view));
        self.add_markup(item, entry);
        self.add_cards(item);
        crate::media::mark_tile(item);
        Ok(())
    }

    fn private_view(
        &mut self,
        item: &mut TimelineItem,
        entry: &TimelineEntry,
    ) -> Result<MessageView, StoreError> {
        // Only the evidence shows whether the recipient or a carrier has taken it.
        if item.message.peers.is_some() {
            item.message.evidence = self.evidence_lines(&entry.message)?;
        }
        item.message.evidence.extend(self.place_lines(&entry.message)?);
        let view = item.view().into_owned();
        item.message.evidence.clear();
        Ok(view)
    }

    /// Returns false if an action is not offered, and disables one that may become possible.
    fn check_private_offer(
        &self,
        offer: &mut MessageOffer,
        entry: &TimelineEntry,
        item: &TimelineItem,
    ) -> bool {
        let rule = match offer.action {
            MessageAction::Reply | MessageAction::Resend => Rule::Reply,
            MessageAction::React => Rule::React,
            MessageAction::Edit => Rule::Edit,
            MessageAction::Delete => Rule::Delete,
            MessageAction::DeleteForEveryone => Rule::DeleteForEveryone,
            action => return crate::files::permits(entry, action),
        };
        let (party, state) = (&entry.message.contact, entry.message.state);
        let id = match self.core.mesh.check_action(rule, party, &entry.content, state) {
            Ok(()) => return true,
            Err(
                CommandError::OldVersion
                | CommandError::TimerNotSupported
                | CommandError::NotEditable,
            ) => "view-needs-update",
            Err(CommandError::NotAccepted) => "view-needs-accept",
            Err(CommandError::NotAContact | CommandError::Blocked | CommandError::GivenUp) => {
                "view-needs-contact"
            }
            Err(CommandError::UnderWay) => "view-delete-timer-pending",
            Err(_) => return false,
        };
        offer.disabled = Some(Text::new(id).with("name", &*item.message.name));
        true
    }
}
