//! The pinned messages of a group.

use tortalk_api::protocol::{ErrorKind, MessageAction, MessageOffer, PinLine, Text};
use tortalk_groups::{Operation, PINS_MAX};
use tortalk_model::{IdentityKey, MessageId};
use tortalk_store::{StoreError, TimelineEntry};

use crate::conversations::refused;
use crate::requests::PlanError;
use crate::{Batch, Driver, Engine};

impl<D: Driver> Engine<D> {
    pub(super) fn pin(
        &mut self,
        batch: &mut Batch<D>,
        message: &str,
        is_pinned: bool,
    ) -> Result<(), PlanError> {
        let message = self.resolve_message(message)?;
        let party = self.core.store.message(&message)?.map(|entry| entry.contact);
        let Some(id) = party.filter(|party| self.core.groups.get(party).is_some()) else {
            return Err(refused(ErrorKind::GroupRefused, "only a group's messages can be pinned"));
        };
        Ok(self.with_groups(batch, |groups, host| groups.pin(host, &id, message, is_pinned))??)
    }

    pub(crate) fn pin_lines(&mut self, group: &IdentityKey) -> Result<Vec<PinLine>, StoreError> {
        let mut lines = Vec::new();
        for (entry, by) in self.pinned(group)? {
            let label = match self.is_me(&by) {
                true => Text::new("view-group-pinned-by-you"),
                false => Text::new("view-group-pinned-by").with("name", self.member_name(&by)),
            };
            lines.push(PinLine::new(label, self.render_preview(&entry)?));
        }
        Ok(lines)
    }

    /// Returns the offer to pin or unpin a message, if the user may.
    pub(crate) fn pin_offer(
        &self,
        entry: &TimelineEntry,
    ) -> Result<Option<MessageOffer>, StoreError> {
        let (party, id) = (&entry.message.contact, entry.message.message_id);
        let group = self.core.groups.get(party).filter(|_| can_be_pinned(entry));
        let Some(group) = group.filter(|group| group.check_operation(&Operation::Merge).is_ok())
        else {
            return Ok(None);
        };
        let (mut offer, pins) = (MessageOffer::default(), &group.state().pins);
        let is_pinned = pins.iter().any(|(pinned, _)| *pinned == id);
        offer.action = if is_pinned { MessageAction::Unpin } else { MessageAction::Pin };
        if !is_pinned && pins.len() == PINS_MAX {
            let (store, shown, mut missing) = (&self.core.store, self.pinned(party)?.len(), 0);
            for (message, _) in pins.iter().filter(|(_, by)| group.keeps_missing_pin(by)) {
                let is_known = tortalk_mesh::Read::is_deleted(store, message)?
                    || store.timeline_entry(message)?.is_some();
                missing += usize::from(!is_known);
            }
            let id = if missing == 0 { "view-group-pins-full" } else { "view-group-pins-missing" };
            offer.disabled = (shown + missing == PINS_MAX).then(|| Text::new(id));
        }
        Ok(Some(offer))
    }

    /// Returns the pinned messages that are here, each with the person who has pinned it.
    // req: GRP-52
    fn pinned(&self, id: &IdentityKey) -> Result<Vec<(TimelineEntry, IdentityKey)>, StoreError> {
        let pins = self.core.groups.get(id).into_iter().flat_map(|group| &group.state().pins);
        let find = |(message, by): &(MessageId, IdentityKey)| {
            let entry = self.core.store.timeline_entry(message)?;
            let entry = entry.filter(|entry| entry.message.contact == *id && can_be_pinned(entry));
            Ok(entry.map(|entry| (entry, *by)))
        };
        pins.map(find).filter_map(Result::transpose).collect()
    }
}

fn can_be_pinned(entry: &TimelineEntry) -> bool {
    let part = entry.annotations.group.as_ref();
    part.is_some_and(|part| part.line.is_empty() && !part.event.is_empty())
}
