//! The parts of a delivery mark that depend on the state of the host.

use tortalk_api::protocol::{
    DeliveryIcon, DeliveryState, FileState, FileWait, MessageView, RelayState, Text, TimelineItem,
};
use tortalk_model::IdentityKey;
use tortalk_store::StoreError;

use super::facts::Facts;
use crate::render::relays_of;
use crate::{Driver, Engine};

impl<D: Driver> Engine<D> {
    /// Keeps a mark from blaming the recipient for a delay on our side, and from counting a group's
    /// file as sent during its upload.
    // req: INV-15, INV-16
    pub(super) fn correct_mark(
        &self,
        view: &mut MessageView,
        item: &TimelineItem,
        party: &IdentityKey,
    ) -> Result<(), StoreError> {
        let Some(delivery) = &mut view.delivery else { return Ok(()) };
        let is_queued = item.message.delivery_state() == Some(DeliveryState::Queued);
        let id = match &*delivery.label.id {
            "view-delivery-waiting" if is_queued => self.unsent_label(party)?,
            "view-group-delivery" | "view-group-offered" if is_queued => {
                let is_linked =
                    self.core.groups.get(party).is_some_and(|one| one.has_synced_link());
                let is_cut_off = !is_linked && self.host_facts()?.lacks_internet();
                is_cut_off.then_some("view-delivery-no-internet")
            }
            "view-group-offered" if delivery.icon == DeliveryIcon::Sent => upload_label(item),
            _ => None,
        };
        if let Some(id) = id {
            (delivery.icon, delivery.label) = (DeliveryIcon::Waiting, Text::new(id));
        }
        Ok(())
    }

    /// Returns the label of a private message that waits for something other than its recipient.
    fn unsent_label(&self, party: &IdentityKey) -> Result<Option<&'static str>, StoreError> {
        let is_linked = self.core.links().any(|link| link.identity == *party);
        let Some(contact) = self.core.mesh.contact(party).filter(|_| !is_linked) else {
            return Ok(None);
        };
        let status = |relay| self.driver.contact_relay_status(&self.core, relay);
        let relays = Vec::from_iter(relays_of(contact).iter().map(status));
        // Every message passes this state, and the host's facts cost a system call.
        if relays.iter().any(|relay| relay.state == Some(RelayState::Up)) {
            return Ok(Some("view-delivery-unsent"));
        }
        Ok(Facts { relays, ..self.host_facts()? }.unsent_label())
    }
}

impl Facts {
    pub(super) fn unsent_label(&self) -> Option<&'static str> {
        if self.lacks_internet() {
            return Some("view-delivery-no-internet");
        }
        let is_ours = !self.relays.is_empty() || self.is_offline() || self.waits_for_tor();
        is_ours.then_some("view-delivery-unsent")
    }
}

fn upload_label(item: &TimelineItem) -> Option<&'static str> {
    let file = item.file.as_ref()?;
    match (file.state, file.waiting_for) {
        (FileState::Transferring, _) => Some("view-file-sending"),
        (_, Some(FileWait::Turn | FileWait::Relay | FileWait::RelayFull)) => {
            Some("view-delivery-unsent")
        }
        _ => None,
    }
}
