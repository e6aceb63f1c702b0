//! Device messages, and the user's messages that another device has written or delivers
//! (spec/devices.md).

use tortalk_model::message_id::message_id;
use tortalk_model::{ChainId, IdentityKey, MessageId, PurgeKey};
use tortalk_records::{
    DeliveryState, HeldEnvelope, NOTE_TO_SELF, OutgoingMessage, Progress, Purpose, Read, Write,
};
use tortalk_seal::{
    Body, BodyType, DeviceBody, Draft, MessageFields, ReceiptEntry, ReceiptKind, SignedMessage,
    stored_fields,
};

use super::sending::unsealed;
use crate::Mesh;
use crate::step::Step;

const NO_POSITION: (ChainId, u64) = (ChainId::from_bytes([0; 8]), 0);

impl Mesh {
    /// Stores what the user writes on a linked device. The driver sends its copies.
    // req: DEV-16
    pub(super) fn write_unsigned<R: Read>(
        &mut self,
        step: &mut Step<'_, R>,
        to: IdentityKey,
        body: Body,
    ) -> Option<(MessageId, DeliveryState)> {
        let draft = self.draft(step, to, NO_POSITION, body);
        let unsigned = SignedMessage::unsigned(self.person(), draft).ok()?;
        let (id, written_at) = (unsigned.message_id(), unsigned.fields().sent_at);
        let message = OutgoingMessage::unsigned(to, id, unsigned.bytes(), written_at);
        step.write(Write::PutOutgoing(Box::new(message)));
        step.state_changed(id, to, DeliveryState::Queued);
        Some((id, DeliveryState::Queued))
    }

    /// Signs and sends a stored message that a linked device has written, unless it has ended.
    // req: DEV-20
    pub(crate) fn sign_stored<R: Read>(
        &mut self,
        step: &mut Step<'_, R>,
        id: MessageId,
        progress: Progress,
    ) -> Result<(), R::Error> {
        let stored = step.outgoing(&id)?.filter(|message| {
            message.is_elsewhere() && message.evidence.is_empty() && message.contact != NOTE_TO_SELF
        });
        let Some(stored) = stored.filter(|_| progress != Progress::Cancelled) else {
            return Ok(());
        };
        let fields = stored_fields(&stored.signed).filter(|it| it.body.is_user_visible());
        match fields.and_then(|fields| self.sign_copy(step, stored.contact, fields)) {
            Some(signed) => {
                let message = OutgoingMessage { message_id: id, ..unsealed(&signed) };
                let chaining = self.chaining_for(&stored.contact, &signed.fields().body);
                self.start_delivery(step, &signed, chaining, message, Write::ReplaceOutgoing);
                Ok(())
            }
            None if progress < Progress::GaveUp => self.cancel_delivery(step, &stored),
            None => Ok(()),
        }
    }

    /// Signs and sends an action that a linked device has written.
    // req: DEV-20
    pub(crate) fn sign_action<R: Read>(
        &mut self,
        step: &mut Step<'_, R>,
        copy: &SignedMessage,
    ) -> Result<(), R::Error> {
        let (fields, action) = (copy.fields(), copy.message_id());
        let target = match &fields.body {
            Body::Reaction { target, .. } => *target,
            Body::Edit { nonce, .. } | Body::Delete { nonce, .. } => {
                message_id(&fields.sender, &fields.audience, nonce)
            }
            _ => return Ok(()),
        };
        let is_gone = step.store.is_deleted(&target)? || step.store.annotations(&target)?.deleted;
        if fields.sender != self.me()
            || step.store.is_known(&action)?
            || is_gone && fields.body.body_type() != BodyType::DELETE
        {
            return Ok(());
        }
        if let Some(signed) = self.sign_copy(step, fields.audience, fields.clone()) {
            let chaining = self.chaining_for(&fields.audience, &fields.body);
            self.start_delivery(step, &signed, chaining, unsealed(&signed), Write::PutOutgoing);
            step.write(Write::ApplyOwnAction { action, target });
        }
        Ok(())
    }

    fn sign_copy<R: Read>(
        &mut self,
        step: &mut Step<'_, R>,
        audience: IdentityKey,
        MessageFields { device_id, nonce, sent_at, body, .. }: MessageFields,
    ) -> Option<SignedMessage> {
        self.check_recipient(&audience).ok()?;
        let known = self.contact_book.get_mut(&audience)?;
        let is_visible = body.is_user_visible();
        let (chain_id, counter) = match is_visible {
            true => (known.contact.chain_id, known.contact.next_counter),
            false => NO_POSITION,
        };
        let draft = Draft { audience, device_id, nonce, sent_at, chain_id, counter, body };
        let signed = SignedMessage::sign(&self.keyring.identity, draft).ok()?;
        if is_visible {
            known.contact.next_counter += 1;
            step.write(Write::PutContact(Box::new(known.contact.clone())));
        }
        Some(signed)
    }

    /// Records how far a copy or another device has brought one of the user's messages.
    // req: DEV-19
    pub(crate) fn record_progress<R: Read>(
        &mut self,
        step: &mut Step<'_, R>,
        message_id: MessageId,
        progress: Progress,
    ) -> Result<(), R::Error> {
        let stored = step.outgoing(&message_id)?;
        let Some(mut message) = stored.filter(|stored| Progress::of(stored) < progress) else {
            return Ok(());
        };
        if progress == Progress::Cancelled {
            return self.cancel(step, message_id).map(drop);
        }
        // The retries of a message that this device delivers depend on its own evidence.
        let counts = message.is_elsewhere() || progress >= Progress::Delivered;
        let Some(evidence) = progress.evidence(step.now.wall).filter(|_| counts) else {
            return Ok(());
        };
        let was_final = DeliveryState::of(&message).is_final();
        step.add_evidence(&mut message, evidence);
        if was_final || !DeliveryState::of(&message).is_final() {
            return Ok(());
        }
        // The contact's main device still gets the envelope, but it is not retried.
        if let Some(id) = message.envelope_id.take()
            && let Some(held) = step.envelope(&id)?
        {
            let held = HeldEnvelope { purpose: Purpose::Receipt, ..held };
            step.write(Write::PutEnvelope(Box::new(held)));
        }
        self.stop_trying(step, &message)
    }

    /// Stops the delivery of a message that another device has deleted for everyone.
    pub(crate) fn stop_deleted<R: Read>(
        &mut self,
        step: &mut Step<'_, R>,
        id: &MessageId,
    ) -> Result<(), R::Error> {
        let is_under_way = |message: &OutgoingMessage| !DeliveryState::of(message).is_final();
        if let Some(message) = step.outgoing(id)?.filter(is_under_way) {
            self.take_back(step, &message)?;
            self.announce_cancellation(step, message);
        }
        Ok(())
    }

    /// Sends the read receipt that the user has allowed on another device.
    pub(crate) fn confirm_reading<R: Read>(
        &mut self,
        step: &Step<'_, R>,
        message_id: MessageId,
    ) -> Result<(), R::Error> {
        if let Some(message) = step.incoming(&message_id)? {
            let (signed_hash, kind) = (message.signed_hash, ReceiptKind::Read);
            self.messages
                .receipts
                .add(message.contact, ReceiptEntry { message_id, signed_hash, kind });
        }
        Ok(())
    }

    /// Erases a message that is not shown, and stops its delivery.
    pub(crate) fn withdraw_hidden<R: Read>(
        &mut self,
        step: &mut Step<'_, R>,
        id: MessageId,
        purges: bool,
    ) -> Result<(), R::Error> {
        let Some(message) = step.outgoing(&id)? else { return Ok(()) };
        if purges {
            self.take_back(step, &message)?;
        } else if let Some(envelope) = message.envelope_id {
            self.drop_envelope(step, envelope);
        }
        step.write(Write::DeleteMessage(id));
        Ok(())
    }

    /// Sends an empty message that causes a push, unless it is purged with this key first.
    // req: DEV-26
    pub(crate) fn ring<R: Read>(&mut self, step: &mut Step<'_, R>, to: IdentityKey, key: PurgeKey) {
        let flags = DeviceBody::NEWS | DeviceBody::ONCE;
        let body = Body::Device(DeviceBody::new(flags, Vec::new(), Vec::new()));
        if let Some(signed) = self.sign_new(step, to, NO_POSITION, body)
            && let Some(held) = self.seal_bell_to(step, &to, &signed, key)
        {
            // A carrier would bring it too late.
            self.hold_and_dispatch(step, HeldEnvelope { ttl: 0, ..held });
        }
    }
}
