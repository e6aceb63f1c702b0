//! The view of a message. Each action is put to the rule that would validate its request.

use tortalk_api::protocol::{MessageAction, Text, TimelineItem};
use tortalk_mesh::{CommandError, MessageAction as Rule};
use tortalk_store::{StoreError, TimelineEntry};

use crate::{Driver, Engine};

impl<D: Driver> Engine<D> {
    pub(crate) fn add_view(
        &mut self,
        item: &mut TimelineItem,
        entry: &TimelineEntry,
    ) -> Result<(), StoreError> {
        // Only the evidence shows whether the recipient or a carrier has taken it.
        if item.message.peers.is_some() {
            item.message.evidence = self.evidence_lines(&entry.message)?;
        }
        item.message.evidence.extend(self.place_lines(&entry.message)?);
        let mut view = item.view().into_owned();
        item.message.evidence.clear();
        view.actions.retain_mut(|offer| {
            let rule = match offer.action {
                MessageAction::Reply | MessageAction::Resend => Rule::Reply,
                MessageAction::React => Rule::React,
                MessageAction::Edit => Rule::Edit,
                MessageAction::Delete => Rule::Delete,
                MessageAction::DeleteForEveryone => Rule::DeleteForEveryone,
                MessageAction::Forward => return true,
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
                Err(CommandError::UnderWay) if item.timer_s.is_some() => {
                    "view-delete-timer-pending"
                }
                Err(_) => return false,
            };
            offer.disabled = Some(Text::new(id).with("name", &*item.message.name));
            true
        });
        item.view = Some(Box::new(view));
        Ok(())
    }
}
