//! Handling of relays' responses to deposits and their effect on messages.

use tortalk_model::{EnvelopeId, IdentityKey, MessageId, RelayKey, UnixMillis};
use tortalk_seal::BodyType;

use crate::delivery::{DeliveryState, is_acknowledged};
use crate::mesh::Mesh;
use crate::records::StorageProof;
use crate::relay_io::StorageReceipt;
use crate::relays::RelayRefusal;
use crate::step::Step;
use crate::store_read::Read;
use crate::store_write::{Evidence, HeldEnvelope, Purpose, Write};

impl Mesh {
    /// Handles a storage receipt.
    pub(crate) fn on_stored_at_relay<R: Read>(
        &mut self,
        step: &mut Step<'_, R>,
        relay: RelayKey,
        word: &StorageReceipt,
    ) -> Result<(), R::Error> {
        for (left, envelope_id) in self.relays.handle_storage_receipt(step, relay, word) {
            self.record_stored_at_relay(
                step,
                (relay, word),
                (left.contact, left.purpose),
                envelope_id,
            )?;
        }
        Ok(())
    }

    /// Records one envelope of a verified storage receipt.
    pub(crate) fn record_stored_at_relay<R: Read>(
        &mut self,
        step: &mut Step<'_, R>,
        (relay, word): (RelayKey, &StorageReceipt),
        (contact, purpose): (IdentityKey, Purpose),
        envelope_id: EnvelopeId,
    ) -> Result<(), R::Error> {
        if self.contact_book.members.held.contains_key(&envelope_id) {
            return Ok(());
        }
        // The recipient has left this relay while the deposit was under way.
        // req: DLV-38
        if !self.relay_keys_of(&contact).contains(&relay) {
            step.write(Write::LeaveAgain { contact });
            self.relays.queue_store_scan(contact);
            return Ok(());
        }
        let Purpose::Message(message_id) = purpose else { return Ok(()) };
        let Some(mut message) = step.outgoing(&message_id)? else { return Ok(()) };
        let known = message.evidence.iter().any(|evidence| evidence.is_at_relay(&relay));
        if DeliveryState::of(&message).is_final() || known {
            return Ok(());
        }
        if !is_acknowledged(&message) {
            self.messages.schedule_retry_after_ack(step, &message);
        }
        // req: DLV-15, DLV-16
        let evidence = Evidence::AtRelay {
            relay,
            at: step.now.wall,
            store_until: word.store_until,
            proof: StorageProof { envelope_id, receipt: word.clone() }.to_bytes().into(),
        };
        step.add_evidence(&mut message, evidence);
        let known = self.contact_book.get(&message.contact);
        // A card broadcast must not make us read the drops of all contacts.
        if message.body_type != BodyType::CARD
            || known.is_some_and(|known| !known.repair.former_cards.is_empty())
        {
            self.relays.expect_receipt(message.contact, step.now.mono);
        }
        Ok(())
    }

    /// Handles a relay's refusal of an envelope.
    pub(crate) fn on_refused_by_relay<R: Read>(
        &mut self,
        step: &mut Step<'_, R>,
        relay: RelayKey,
        id: EnvelopeId,
        refusal: RelayRefusal,
    ) -> Result<(), R::Error> {
        if let Some(left) = self.relays.handle_refusal(step, relay, id, refusal) {
            if let Some(held) = step.envelope(&id)? {
                let members = &mut self.contact_book.members;
                members.record_expiry_refusal(&held.envelope, refusal.now, step.now);
            }
            let sealed = match left.purpose {
                _ if left.resealed => None,
                Purpose::Message(id) => self.reseal_for_relay_clock(step, &id, refusal.now)?,
                Purpose::Receipt => self.repeat_receipt(step, (&left.contact, &id), refusal.now),
                Purpose::Carried => None,
            };
            self.relays.deposit_resealed(step, relay, left, sealed);
        }
        Ok(())
    }

    /// Reseals a message for one relay, with an expiry based on that relay's clock. The held
    /// envelope is unchanged, so a relay's clock affects only what is deposited there.
    // req: RLC-17
    fn reseal_for_relay_clock<R: Read>(
        &mut self,
        step: &mut Step<'_, R>,
        message_id: &MessageId,
        relay_now: UnixMillis,
    ) -> Result<Option<HeldEnvelope>, R::Error> {
        let message = step.outgoing(message_id)?;
        let open = message.filter(|message| !DeliveryState::of(message).is_final());
        let Some(message) = open else { return Ok(None) };
        self.seal_stored(step, &message, Some(relay_now))
    }
}
