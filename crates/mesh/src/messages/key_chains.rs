//! The keys of our messages, and the prekeys and stale notices that go with them
//! (spec/key-chains.md, section 3).

use std::collections::{BTreeMap, BTreeSet};

use tortalk_model::limits::FEATURE_KEY_CHAINS;
use tortalk_model::limits::key_chains::STALE_SLOTS_MAX;
use tortalk_model::{IdentityKey, MessageId, UnixMillis};
use tortalk_records::{HeldEnvelope, KeyChainWrite, OutgoingMessage, Protection, Purpose, Read};
use tortalk_seal::capsule::{self, Payload, Slot};
use tortalk_seal::key_chain::{MessageKey, Prekey};
use tortalk_seal::{BodyKind, ReceiptEntry, ReceiptKind, SignedMessage};

use super::chaining::Chaining;
use super::resigning::signed_of;
use crate::Mesh;
use crate::delivery::{DeliveryState, RetryCause};
use crate::step::Step;

/// Maximum stale slots that wait for a contact's sealing key. A duplicate queues a slot again.
const WAITING_SLOTS_MAX: usize = 4096;

/// The work that key chains defer to the end of a step or a batch.
#[derive(Default)]
pub(crate) struct KeyChainWork {
    /// The contacts for whose prekey a message has begun to wait.
    pub(crate) lacking_prekey: BTreeSet<IdentityKey>,
    /// The contacts whose new card suggests that they have lost their chains.
    pub(crate) restored: BTreeSet<IdentityKey>,
    stale: BTreeMap<IdentityKey, Vec<Slot>>,
}

impl KeyChainWork {
    /// Queues a slot for a stale notice.
    pub(crate) fn report_stale(&mut self, to: IdentityKey, slot: Slot) {
        let slots = self.stale.entry(to).or_default();
        if slots.len() < WAITING_SLOTS_MAX && !slots.contains(&slot) {
            slots.push(slot);
        }
    }
}

/// A message's protection and key.
type Keyed = (Protection, Option<MessageKey>);

impl Mesh {
    /// Gives a message that should be chained a key, or the protection that it has instead. With
    /// neither, it waits.
    // req: KCH-10
    pub(super) fn choose_key<R: Read>(
        &mut self,
        step: &mut Step<'_, R>,
        signed: &SignedMessage,
        chaining: Chaining,
        (protection, key): Keyed,
    ) -> Keyed {
        let to = signed.fields().audience;
        if chaining == Chaining::Never || !self.can_seal(&to, step.now) {
            return (protection, key);
        }
        let is_too_slow = chaining == Chaining::OnFastRoute && !self.has_fast_route(&to);
        let Some(known) = self.contact_book.get_mut(&to) else { return (protection, key) };
        // Only a timer makes the user expect a key, and so needs a reason for its lack.
        let may_wait = chaining == Chaining::Always;
        let unchained = |reason| (if may_wait { reason } else { Protection::Seal }, None);
        if !known.has_feature(FEATURE_KEY_CHAINS) {
            return unchained(Protection::OldProgram);
        }
        if !capsule::fits(signed) {
            return unchained(Protection::TooLarge);
        }
        // A second key would outlive the message if its envelope were withheld.
        // req: KCH-11
        if key.as_ref().is_some_and(|key| key.is_for(signed)) {
            return (protection, key);
        }
        if known.key_chains.sending.is_ready() && !is_too_slow {
            let key = known.key_chains.sending.take_key(signed, &mut *self.entropy);
            known.store_key_chains(step);
            if key.is_some() {
                return (protection, key);
            }
        }
        // req: KCH-22
        if !may_wait {
            return (Protection::Seal, None);
        }
        self.messages.key_chains.lacking_prekey.insert(to);
        (Protection::Chain, None)
    }

    /// Stores a message's protection and key.
    pub(super) fn store_protection<R: Read>(
        &self,
        step: &mut Step<'_, R>,
        id: MessageId,
        signed: &SignedMessage,
        (protection, key): &Keyed,
    ) {
        let fields = signed.fields();
        if *protection == Protection::Chain {
            step.write(KeyChainWrite::Protect(id, *protection, key.clone()).into());
        } else {
            self.store_unchained(step, (id, &fields.audience), &fields.body, *protection);
        }
    }

    /// Seals a stored message into a new envelope, if it has the keys that it needs.
    pub(super) fn seal_stored<R: Read>(
        &mut self,
        step: &mut Step<'_, R>,
        message: &OutgoingMessage,
        clock: Option<UnixMillis>,
    ) -> Result<Option<HeldEnvelope>, R::Error> {
        // On failure the store's integrity checks report the damage; nothing can be sealed.
        let Some(signed) = signed_of(message) else { return Ok(None) };
        let (id, to) = (message.message_id, &message.contact);
        let summary =
            |(protection, key): &Keyed| (*protection, key.as_ref().map(|key| *key.slot()));
        let before = step.protection(&id)?;
        let chaining = self.chaining_of(step, message, before.0)?;
        let keyed = self.choose_key(step, &signed, chaining, before.clone());
        if summary(&keyed) != summary(&before) {
            self.store_protection(step, id, &signed, &keyed);
        }
        let payload = payload_of(&signed, &keyed);
        Ok(payload.and_then(|it| self.seal_payload(step, to, it, Purpose::Message(id), clock)))
    }

    /// Returns our prekey if this payload travels in a capsule. Cards and requests never do,
    /// because every version must open them.
    pub(super) fn prekey_for<R: Read>(
        &mut self,
        step: &mut Step<'_, R>,
        to: &IdentityKey,
        payload: Payload<'_>,
    ) -> Option<Prekey> {
        use BodyKind::{ContactAccept, Device, Receipt, ResendRequest, TimerChange, TimerState};
        let known = self.contact_book.get_mut(to)?;
        if let Payload::Plain(signed) = payload {
            let kind = signed.fields().body.body_type().kind();
            // req: KCH-19
            if !known.has_feature(FEATURE_KEY_CHAINS) {
                return None;
            }
            if !matches!(
                kind,
                Receipt | ContactAccept | Device | ResendRequest | TimerChange | TimerState
            ) {
                return None;
            }
        }
        known.key_chains.receiving.prekey().or_else(|| {
            let new = known.key_chains.receiving.ensure_prekey(step.now.wall, &mut *self.entropy);
            known.store_key_chains(step);
            Some(new)
        })
    }

    /// Handles the prekey in a contact's capsule, and releases the messages that wait for one.
    pub(crate) fn on_prekey<R: Read>(
        &mut self,
        step: &mut Step<'_, R>,
        from: &IdentityKey,
        prekey: Prekey,
        stale: &[Slot],
    ) {
        let Some(known) = self.contact_book.get_mut(from) else { return };
        let was_ready = known.key_chains.sending.is_ready();
        if known.key_chains.sending.adopt(prekey, stale) {
            known.store_key_chains(step);
        }
        if !was_ready {
            self.messages.queue_review(from, RetryCause::Change);
        }
    }

    /// Sends the messages again that a contact could not open.
    pub(crate) fn on_stale_notice<R: Read>(
        &mut self,
        step: &mut Step<'_, R>,
        from: &IdentityKey,
        slots: &[Slot],
    ) -> Result<(), R::Error> {
        let entry = |&Slot { message_id, signed_hash, .. }: &Slot| ReceiptEntry {
            message_id,
            signed_hash,
            kind: ReceiptKind::Delivered,
        };
        let entries = self.with_local_ids(step, from, &Vec::from_iter(slots.iter().map(entry)))?;
        for (slot, ReceiptEntry { message_id: id, .. }) in slots.iter().zip(entries) {
            let Some(mut message) = step.outgoing(&id)? else { continue };
            let (protection, key) = step.protection(&id)?;
            // req: KCH-16
            if message.contact != *from || key.as_ref().is_some_and(|key| key.slot() != slot) {
                continue;
            }
            let has_ended = DeliveryState::of(&message).is_final();
            if has_ended && !(key.is_some() && self.may_resend_unchained(step, &message)?) {
                continue;
            }
            // A slot is small, and must not make us seal large messages without limit.
            let (known, bytes) = (self.contact_book.get_mut(from), message.signed.len());
            if !known.is_some_and(|known| known.charge_quota(step, bytes)) {
                continue;
            }
            if has_ended {
                self.resend_unopened(step, &message)?;
            } else {
                step.write(KeyChainWrite::Protect(id, protection, None).into());
                step.withdraw_storage_receipts(&mut message, |_| true);
                self.reseal(step, message)?;
            }
        }
        Ok(())
    }

    /// Sends the queued stale notices. Like receipts, they are never resealed.
    pub(crate) fn send_stale_notices<R: Read>(&mut self, step: &mut Step<'_, R>) {
        let mut queued = core::mem::take(&mut self.messages.key_chains.stale);
        queued.retain(|to, _| self.contact_book.is_accepted(to));
        for (to, slots) in queued {
            if !self.can_seal(&to, step.now) {
                self.messages.key_chains.stale.insert(to, slots);
                continue;
            }
            for payload in slots.chunks(STALE_SLOTS_MAX).map(Payload::Stale) {
                if let Some(held) = self.seal_payload(step, &to, payload, Purpose::Receipt, None) {
                    self.hold_and_dispatch(step, held);
                }
            }
        }
    }

    /// Returns true if a disappearing message to this contact would wait for their prekey.
    pub fn lacks_prekey(&self, contact: &IdentityKey) -> bool {
        self.contact_book.accepted(contact).is_some_and(|known| {
            known.has_feature(FEATURE_KEY_CHAINS) && !known.key_chains.sending.is_ready()
        })
    }

    /// Returns true if the chat with this contact has a timer, and their program has timers but no
    /// key chains.
    pub fn lacks_key_chains(&self, contact: &IdentityKey) -> bool {
        use crate::ActionSupport::{Available, OldVersion};
        self.messages.timers.lifetime(contact).is_some()
            && self.action_support(contact) == Available
            && self.contact_book.support(contact, FEATURE_KEY_CHAINS) == OldVersion
    }
}

/// Returns what to seal for a message, or `None` while it waits for a key.
pub(super) fn payload_of<'a>(signed: &'a SignedMessage, keyed: &'a Keyed) -> Option<Payload<'a>> {
    match keyed {
        (Protection::Chain, key) => Some(Payload::Chained(signed, key.as_ref()?)),
        _ => Some(Payload::Plain(signed)),
    }
}
