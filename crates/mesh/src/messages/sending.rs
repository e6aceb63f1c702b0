//! Composing and resealing outgoing messages.

use tortalk_model::limits::{BODY_BYTES_MAX, ENVELOPE_LIFE_MAX, RESEAL_FOR_CLOCK_AFTER};
use tortalk_model::nat::Signal;
use tortalk_model::{ChainId, EnvelopeId, IdentityKey, MessageId, Nonce, UnixMillis, entropy};
use tortalk_records::{NOTE_TO_SELF, Protection};
use tortalk_seal::{Body, Content, Draft, SignedMessage};

use super::actions::check_text;
use super::chaining::Chaining;
use super::key_chains::payload_of;
use crate::contact_book::ActionSupport;
use crate::delivery::DeliveryState;
use crate::mesh::{CommandResult, Mesh};
use crate::ready::{CommandError, Outcome};
use crate::step::Step;
use crate::store_read::Read;
use crate::store_write::{ContactStatus, HeldEnvelope, OutgoingMessage, Purpose, Write};

impl Mesh {
    pub(crate) fn send_text<R: Read>(
        &mut self,
        step: &mut Step<'_, R>,
        to: IdentityKey,
        text: String,
    ) -> CommandResult {
        self.send_reply(step, to, text, None)
    }

    /// Sends a text whose author is not there to see an error. If it is refused, it stays in the
    /// conversation as cancelled.
    pub(crate) fn send_or_keep_text<R: Read>(
        &mut self,
        step: &mut Step<'_, R>,
        to: IdentityKey,
        text: String,
    ) {
        if self.send_text(step, to, text.clone()).is_err()
            && let Some(signed) =
                self.sign_new(step, to, (ChainId::from_bytes([0; 8]), 0), Body::Text(text))
        {
            let evidence = vec![tortalk_records::Evidence::Cancelled { at: step.now.wall }];
            step.write(Write::PutOutgoing(Box::new(OutgoingMessage {
                evidence,
                ..unsealed(&signed)
            })));
            step.state_changed(signed.message_id(), to, DeliveryState::Cancelled);
        }
    }

    /// Sends a text, as a reply and with a timer where those apply.
    pub(super) fn send_reply<R: Read>(
        &mut self,
        step: &mut Step<'_, R>,
        to: IdentityKey,
        text: String,
        target: Option<MessageId>,
    ) -> CommandResult {
        let (support, lifetime) = (self.action_support(&to), self.messages.timers.lifetime(&to));
        // req: ACT-20
        let target = target.filter(|_| support == ActionSupport::Available);
        let (len, limit) = (text.len(), text_limit(target.is_some(), lifetime.is_some()));
        check_text(&text, limit)?;
        let body = match target {
            Some(target) => Body::Reply { target, text },
            None => Body::Text(text),
        };
        self.send_content(step, to, body, CommandError::TextTooLong { len, limit })
    }

    /// Sends a visible body, with a timer if the conversation has one.
    pub(crate) fn send_content<R: Read>(
        &mut self,
        step: &mut Step<'_, R>,
        to: IdentityKey,
        body: Body,
        too_long: CommandError,
    ) -> CommandResult {
        self.check_sending(&to)?;
        let lifetime = self.messages.timers.lifetime(&to);
        // req: ACT-17
        let body = match lifetime {
            Some(seconds) => Body::Timed { seconds, inner: Box::new(body) },
            None => body,
        };
        let chaining = self.chaining_for(&to, &body);
        let (message_id, state) =
            self.compose_or_save(step, &to, body, chaining).ok_or(too_long)?;
        Ok(Outcome::Queued { message_id, state })
    }

    pub(crate) fn has_timer(&self, party: &IdentityKey) -> bool {
        self.messages.timers.lifetime(party).is_some()
    }

    /// Checks that a text or a file can be sent to this party.
    pub(super) fn check_sending(&self, to: &IdentityKey) -> Result<(), CommandError> {
        let (support, lifetime) = (self.action_support(to), self.messages.timers.lifetime(to));
        self.check_recipient(to)?;
        // req: ACT-21
        if lifetime.is_some() && support == ActionSupport::OldVersion {
            return Err(CommandError::TimerNotSupported);
        }
        Ok(())
    }

    /// Checks that the user may write to this party.
    ///
    /// # Errors
    /// If the party is blocked or is not a contact.
    pub fn check_recipient(&self, to: &IdentityKey) -> Result<(), CommandError> {
        match self.contact_book.get(to).map(|known| known.contact.standing) {
            _ if *to == NOTE_TO_SELF => Ok(()),
            _ if self.contact_book.is_device(to) => Err(CommandError::NotAContact),
            Some(ContactStatus::Accepted) => Ok(()),
            Some(ContactStatus::Blocked) if self.contact_book.retirement(to).is_some() => {
                Err(CommandError::GivenUp)
            }
            Some(ContactStatus::Blocked) => Err(CommandError::Blocked),
            Some(ContactStatus::Unwanted) | None => Err(CommandError::NotAContact),
        }
    }

    /// Like [`Self::compose`], but a note to self is only stored: it is never sealed or scheduled.
    pub(super) fn compose_or_save<R: Read>(
        &mut self,
        step: &mut Step<'_, R>,
        to: &IdentityKey,
        body: Body,
        chaining: Chaining,
    ) -> Option<(MessageId, DeliveryState)> {
        if *to != NOTE_TO_SELF {
            return self.compose_with(step, *to, body, chaining);
        }
        let signed = self.sign_new(step, *to, (ChainId::from_bytes([0; 8]), 0), body)?;
        let message_id = signed.message_id();
        step.write(Write::PutOutgoing(Box::new(unsealed(&signed))));
        step.write(Write::StartTimer { message_id, at: step.now.wall });
        step.state_changed(message_id, *to, DeliveryState::Saved);
        Some((message_id, DeliveryState::Saved))
    }

    pub(crate) fn sign_new<R: Read>(
        &mut self,
        step: &Step<'_, R>,
        to: IdentityKey,
        position: (ChainId, u64),
        body: Body,
    ) -> Option<SignedMessage> {
        let draft = self.draft(step, to, position, body);
        SignedMessage::sign(&self.keyring.identity, draft).ok()
    }

    pub(crate) fn draft<R: Read>(
        &mut self,
        step: &Step<'_, R>,
        to: IdentityKey,
        (chain_id, counter): (ChainId, u64),
        body: Body,
    ) -> Draft {
        // Only a later request replaces a pending one (REQ-15), even if the clock has gone back.
        let replaced = self.contact_book.get(&to).and_then(|known| known.replaced_request_at);
        let replaced = replaced.filter(|_| matches!(body, Body::ContactRequest { .. }));
        let earliest = replaced.map_or(0, |at| at.0.saturating_add(1));
        Draft {
            audience: to,
            device_id: self.keyring.device_id,
            // req: SEA-09
            nonce: Nonce::from_bytes(entropy::array(&mut *self.entropy)),
            sent_at: step.now.wall.max(tortalk_model::UnixMillis(earliest)),
            chain_id,
            counter,
            body,
        }
    }

    /// Signs and seals a signal of NAT traversal, if the contact has a valid key.
    pub(crate) fn seal_signal<R: Read>(
        &mut self,
        step: &mut Step<'_, R>,
        to: &IdentityKey,
        signal: Signal,
    ) -> Option<HeldEnvelope> {
        let position = (ChainId::from_bytes([0; 8]), 0);
        let signed = self.sign_new(step, *to, position, Body::Signal(signal))?;
        // Like a receipt, it is never resealed or retried.
        self.seal_to_contact(step, to, &signed, Purpose::Receipt)
    }

    /// Sends a body like a receipt: until the contact has it or it expires, without retries.
    pub(crate) fn send_once<R: Read>(
        &mut self,
        step: &mut Step<'_, R>,
        to: &IdentityKey,
        body: Body,
    ) {
        if let Some(signed) = self.sign_new(step, *to, (ChainId::from_bytes([0; 8]), 0), body)
            && let Some(held) = self.seal_to_contact(step, to, &signed, Purpose::Receipt)
        {
            self.hold_and_dispatch(step, held);
        }
    }

    /// Creates a message to a contact and starts its delivery. Returns `None` if the contact is
    /// unknown or the body exceeds its limits.
    pub(crate) fn compose<R: Read>(
        &mut self,
        step: &mut Step<'_, R>,
        to: &IdentityKey,
        body: Body,
    ) -> Option<(MessageId, DeliveryState)> {
        let chaining = self.chaining_for(to, &body);
        self.compose_with(step, *to, body, chaining)
    }

    fn compose_with<R: Read>(
        &mut self,
        step: &mut Step<'_, R>,
        to: IdentityKey,
        body: Body,
        chaining: Chaining,
    ) -> Option<(MessageId, DeliveryState)> {
        let (known, body_type) = (self.contact_book.get(&to)?, body.body_type());
        let visible = body.is_user_visible();
        if self.contact_book.is_linked_device() && (visible || body_type.properties().modifies) {
            return self.write_unsigned(step, to, body);
        }
        let is_left_to_main = known.card.is_some() && self.contact_book.lacks_devices(&to);
        if self.contact_book.bars_type(&to, body_type) || is_left_to_main {
            return None;
        }
        // req: SEA-52
        let (chain_id, counter) = if visible {
            (known.contact.chain_id, known.contact.next_counter)
        } else {
            (ChainId::from_bytes([0; 8]), 0)
        };
        let signed = self.sign_new(step, to, (chain_id, counter), body)?;
        let known = self.contact_book.get_mut(&to)?;
        if visible {
            known.contact.next_counter += 1;
            step.write(Write::PutContact(Box::new(known.contact.clone())));
        }
        let state =
            self.start_delivery(step, &signed, chaining, unsealed(&signed), Write::PutOutgoing);
        Some((signed.message_id(), state))
    }

    /// Seals a message if it can, stores its record with `write`, and starts its delivery.
    pub(super) fn start_delivery<R: Read>(
        &mut self,
        step: &mut Step<'_, R>,
        signed: &SignedMessage,
        chaining: Chaining,
        mut message: OutgoingMessage,
        write: fn(Box<OutgoingMessage>) -> Write,
    ) -> DeliveryState {
        let (message_id, to) = (message.message_id, message.contact);
        let wanted = if chaining == Chaining::Never { Protection::Seal } else { Protection::Chain };
        let keyed = self.choose_key(step, signed, chaining, (wanted, None));
        let held = payload_of(signed, &keyed)
            .and_then(|it| self.seal_payload(step, &to, it, Purpose::Message(message_id), None));
        message.envelope_id = held.as_ref().map(|held| held.envelope.id());
        message.next_try = Some(self.next_check_at(step.now, &message, held.as_ref()));
        self.messages.record_due(message.next_try);
        let state = DeliveryState::of(&message);
        step.write(write(Box::new(message)));
        // A new row has the seal alone, but an edit can weaken its target.
        if keyed.0 != Protection::Seal || matches!(signed.fields().body, Body::Edit { .. }) {
            self.store_protection(step, message_id, signed, &keyed);
        }
        step.state_changed(message_id, to, state);
        match held {
            Some(held) => self.hold_and_dispatch(step, held),
            // Their card drop may hold a newer card.
            None => {
                self.relays.fetch_card_soon(to);
                self.relays.expect_receipt(to, step.now.mono);
            }
        }
        state
    }

    /// Stores an envelope and starts its delivery, handing it over at once if the recipient is
    /// linked.
    pub(crate) fn hold_and_dispatch<R: Read>(
        &mut self,
        step: &mut Step<'_, R>,
        held: HeldEnvelope,
    ) {
        step.write(Write::PutEnvelope(Box::new(held.clone())));
        self.links.direct_first(&held, step.now.mono);
        self.links.offer(step, &held);
        self.offer_to_carriers(&held, step.now.mono);
        self.deposit_at_relays(&held, step.now.mono);
    }

    /// Seals a message into a new envelope, replacing any old one, and returns it. Does nothing if
    /// there is no valid key.
    pub(super) fn reseal<R: Read>(
        &mut self,
        step: &mut Step<'_, R>,
        message: OutgoingMessage,
    ) -> Result<Option<HeldEnvelope>, R::Error> {
        self.reseal_with_clock(step, message, None)
    }

    /// Reseals a message with an expiry based on the clock of a carrier that rejected its
    /// envelope's expiry.
    pub(super) fn reseal_for_carrier_clock<R: Read>(
        &mut self,
        step: &mut Step<'_, R>,
        message_id: &MessageId,
        refused: &EnvelopeId,
        clock: UnixMillis,
    ) -> Result<(), R::Error> {
        let now = step.now.mono;
        self.messages.sealed_for_clock.retain(|_, at| now.since(*at) < RESEAL_FOR_CLOCK_AFTER);
        // Carriers with differing clocks must not make us reseal endlessly.
        // req: CAR-18
        if self.messages.sealed_for_clock.contains_key(message_id) {
            return Ok(());
        }
        let Some(message) = step.outgoing(message_id)? else { return Ok(()) };
        if message.envelope_id == Some(*refused)
            && self.reseal_with_clock(step, message, Some(clock))?.is_some()
        {
            self.messages.sealed_for_clock.insert(*message_id, now);
        }
        Ok(())
    }

    fn reseal_with_clock<R: Read>(
        &mut self,
        step: &mut Step<'_, R>,
        mut message: OutgoingMessage,
        clock: Option<UnixMillis>,
    ) -> Result<Option<HeldEnvelope>, R::Error> {
        // Never seal a message in a final state, including a cancelled one.
        if DeliveryState::of(&message).is_final() {
            return Ok(None);
        }
        let (id, to) = (message.message_id, message.contact);
        let Some(held) = self.seal_stored(step, &message, clock)? else { return Ok(None) };
        if let Some(old) = message.envelope_id {
            self.drop_envelope(step, old);
            // A carrier may still hold the old envelope. Do not accept it back.
            let until = step.now.wall.saturating_add(ENVELOPE_LIFE_MAX);
            step.write(Write::Seen { envelope_id: old, until, purge_key: None });
        }
        let envelope_id = held.envelope.id();
        step.write(Write::SealedIn { message_id: id, envelope_id });
        let at = Some(self.retry_at_after_reseal(step.now, &message, &held));
        self.messages.record_due(at);
        step.write(Write::NextTry { message_id: id, attempts: message.attempts, at });
        self.hold_and_dispatch(step, held.clone());
        if message.envelope_id.is_none() {
            message.envelope_id = Some(envelope_id);
            step.state_changed(id, to, DeliveryState::of(&message));
        }
        Ok(Some(held))
    }
}

/// Returns the maximum size of a text, which shares the body with its target and its timer.
const fn text_limit(is_reply: bool, is_timed: bool) -> usize {
    let target = if is_reply { MessageId::LEN } else { 0 };
    let timer = if is_timed { size_of::<u32>() + size_of::<u16>() } else { 0 };
    BODY_BYTES_MAX - target - timer
}

/// Returns the record of a new message that has no envelope and no retry.
pub(super) fn unsealed(signed: &SignedMessage) -> OutgoingMessage {
    let fields = signed.fields();
    let content = fields.body.content();
    OutgoingMessage {
        message_id: signed.message_id(),
        contact: fields.audience,
        signed: signed.bytes().to_vec(),
        signature: *signed.signature().as_bytes(),
        body_type: fields.body.body_type(),
        counter: fields.counter,
        text: content.as_ref().and_then(Content::text).unwrap_or_default().to_owned(),
        written_at: fields.sent_at,
        envelope_id: None,
        attempts: 0,
        next_try: None,
        evidence: Vec::new(),
    }
}
