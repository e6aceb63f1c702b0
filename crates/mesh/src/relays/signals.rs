//! Deposits of the signals of NAT traversal. Unlike other envelopes they are not stored, and go to
//! no link or carrier.

use tortalk_model::{EnvelopeId, IdentityKey, MonoMillis};

use super::Relays;
use crate::mesh::Mesh;
use crate::step::Step;
use crate::store_read::Read;
use crate::store_write::HeldEnvelope;

impl Relays {
    /// Stops trying to deposit the latest signal to a contact.
    pub(crate) fn withdraw_signal(&mut self, contact: &IdentityKey) {
        if let Some(held) = self.signals.remove(contact) {
            self.deposits.forget(&held.envelope.id());
        }
    }

    /// Returns true if the latest signal to a contact is still to be deposited.
    pub(crate) fn has_unsent_signal(&self, contact: &IdentityKey) -> bool {
        self.signals.get(contact).is_some_and(|held| self.deposits.contains(&held.envelope.id()))
    }

    pub(super) fn signal(&self, contact: &IdentityKey, id: &EnvelopeId) -> Option<&HeldEnvelope> {
        self.signals.get(contact).filter(|held| held.envelope.id() == *id)
    }

    /// Returns an envelope in the deposit queue, which is either a signal or in the store.
    pub(super) fn queued_envelope<R: Read>(
        &self,
        step: &Step<'_, R>,
        contact: &IdentityKey,
        id: &EnvelopeId,
    ) -> Result<Option<HeldEnvelope>, R::Error> {
        self.signal(contact, id).map_or_else(|| step.envelope(id), |held| Ok(Some(held.clone())))
    }
}

impl Mesh {
    /// Queues a signal for deposit, in place of the previous one to that contact.
    // req: NAT-06
    pub(crate) fn deposit_signal(&mut self, held: HeldEnvelope, now: MonoMillis) {
        self.relays.withdraw_signal(&held.contact);
        self.deposit_at_relays(&held, now);
        self.relays.signals.insert(held.contact, held);
    }
}
