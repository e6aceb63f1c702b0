//! Recognises the signals among the deposits, checks them, and makes relays lose and replay them.

use core::net::SocketAddr;

use tortalk_keys::card::Card;
use tortalk_mesh::{Input, RelayAction, RelayInput, Write};
use tortalk_model::limits::FEATURE_NAT;
use tortalk_model::nat::{Signal, SignalKind};
use tortalk_model::{Envelope, EnvelopeId, IdentityKey, RelayKey};
use tortalk_seal::{Body, BodyType, Draft, OpenedMessage, Recipient, SignedMessage, open, seal};

use super::{PRIVATE_CANDIDATES, PUBLIC_NETWORK, check_candidates};
use crate::device::internal_error;
use crate::direct::DirectAction;
use crate::time::SECOND;
use crate::violation::{CheckFailure, CheckResult, Invariant};
use crate::world::{SimEvent, World};

/// A signal that a node has handed to its driver.
pub(super) struct SentSignal {
    from: usize,
    /// The device that can open it.
    to: usize,
    relay: RelayKey,
    envelope: Envelope,
    signal: Signal,
    /// True if the relay signs a receipt for it without storing it.
    is_withheld: bool,
}

impl World {
    /// Checks the signals among a device's relay actions, and applies its pending failure.
    pub(in crate::world) fn observe_signals(
        &mut self,
        device: usize,
        actions: &[RelayAction],
    ) -> CheckResult {
        for action in actions.iter().filter(|_| self.punching.is_active).collect::<Vec<_>>() {
            let RelayAction::Deposit { relay, envelope, .. } = action else { continue };
            let Some((to, opened)) = self.open_anywhere(envelope) else { continue };
            let Body::Signal(signal) = opened.body() else { continue };
            let contact = opened.message().fields().audience;
            self.check_signal(device, &contact, signal)?;
            if self.sent_signal(&envelope.id()).is_some() {
                continue;
            }
            self.record_signal(device, &contact, signal);
            let (relay, envelope, signal) = (*relay, envelope.clone(), signal.clone());
            let mut sent =
                SentSignal { from: device, to, relay, envelope, signal, is_withheld: false };
            self.disturb_signal(&mut sent, &opened)?;
            self.punching.signals.push(sent);
        }
        Ok(())
    }

    /// Checks that a commit has no signal and no candidate, and follows the changes of contacts.
    // req: NAT-10
    pub(in crate::world) fn check_no_signal_stored(
        &mut self,
        device: usize,
        writes: &[Write],
    ) -> CheckResult {
        if !self.punching.is_active {
            return Ok(());
        }
        let [a, b] = PUBLIC_NETWORK;
        for write in writes {
            self.follow_contact_write(device, write);
            let is_stored = match write {
                Write::PutEnvelope(held) => self
                    .open_anywhere(&held.envelope)
                    .is_some_and(|(_, opened)| matches!(opened.body(), Body::Signal(_))),
                Write::PutOutgoing(message) => message.body_type == BodyType::SIGNAL,
                Write::PutIncoming(message) | Write::PutAction { action: message, .. } => {
                    matches!(message.body, Body::Signal(_))
                }
                other => format!("{other:?}").contains(&format!("{a}.{b}.")),
            };
            if is_stored {
                let seen = "a signal or a candidate is written to the store";
                return Err(CheckFailure::new(Invariant::Addresses, seen));
            }
        }
        Ok(())
    }

    /// Returns true if the relay is to lose this envelope.
    pub(in crate::world) fn is_withheld(&self, id: &EnvelopeId) -> bool {
        self.sent_signal(id).is_some_and(|sent| sent.is_withheld)
    }

    /// Delivers all earlier signals for a device again.
    pub(in crate::world) fn replay_signals(&mut self, device: usize, count: usize) {
        for sent in self.punching.signals[..count].iter().filter(|sent| sent.to == device) {
            self.devices[device].push(pulled(sent.relay, &sent.envelope));
            self.punching.coverage.stale += 1;
        }
    }

    /// Returns the number of signals so far.
    pub(in crate::world) const fn signal_count(&self) -> usize {
        self.punching.signals.len()
    }

    fn sent_signal(&self, id: &EnvelopeId) -> Option<&SentSignal> {
        self.punching.signals.iter().find(|sent| sent.envelope.id() == *id)
    }

    /// Opens an envelope with the keys of the first device that has them.
    fn open_anywhere(&self, envelope: &Envelope) -> Option<(usize, OpenedMessage)> {
        self.devices.iter().find_map(|device| {
            let secret = device.keyring().sealing_secret(envelope.header().key_id)?;
            Some((device.index, open(envelope, secret, &device.identity()).ok()?))
        })
    }

    // req: NAT-05
    fn check_signal(&self, device: usize, contact: &IdentityKey, signal: &Signal) -> CheckResult {
        if is_withdrawal(signal) {
            if self.devices[device].direct.is_safety_on {
                return Err(CheckFailure::new(
                    Invariant::Consent,
                    "a signal is sent with Safety on",
                ));
            }
            return Ok(());
        }
        self.check_consent(device, contact, "sends a signal")?;
        let peer = self.devices[device].core().and_then(|core| core.mesh().file_peer(contact));
        if !peer.and_then(|peer| peer.card).is_some_and(|card: &Card| card.has_feature(FEATURE_NAT))
        {
            let seen = "a signal goes to a contact whose card lacks the feature";
            return Err(CheckFailure::new(Invariant::Consent, seen));
        }
        let (SignalKind::Offer(endpoint) | SignalKind::Answer(endpoint)) = &signal.kind else {
            return Ok(());
        };
        let socket = self.punching.sockets.get(&(device, *contact));
        if socket.is_none_or(|own| own.endpoint.certificate_hash != endpoint.certificate_hash) {
            let seen = "an address is sent after its attempt has ended";
            return Err(CheckFailure::new(Invariant::Addresses, seen));
        }
        check_candidates(endpoint)
    }

    fn record_signal(&mut self, device: usize, contact: &IdentityKey, signal: &Signal) {
        self.record_trace(format_args!("n{device} signals {:?}", signal.kind));
        let punching = &mut self.punching;
        punching.coverage.signals += 1;
        if signal.kind != SignalKind::Request {
            return;
        }
        if punching.signals.iter().any(|sent| sent.signal == *signal) {
            punching.coverage.crossings += 1;
        } else if !punching.choices.contains_key(&(device, *contact)) {
            punching.coverage.automatic += 1;
        }
    }

    fn disturb_signal(&mut self, sent: &mut SentSignal, opened: &OpenedMessage) -> CheckResult {
        use DirectAction::{DelaySignal, LoseSignal, OfferPrivate, RepeatSignal};
        let mut envelope = sent.envelope.clone();
        let has_endpoint = matches!(sent.signal.kind, SignalKind::Offer(_) | SignalKind::Answer(_))
            && !is_withdrawal(&sent.signal);
        let fault = match self.punching.faults.get_mut(&sent.from) {
            Some((OfferPrivate, _)) if has_endpoint => self.take_fault(sent.from, &[OfferPrivate]),
            Some((_, passed @ 1..)) => {
                *passed -= 1;
                None
            }
            _ => self.take_fault(sent.from, &[LoseSignal, RepeatSignal, DelaySignal]),
        };
        let Some(fault) = fault else { return Ok(()) };
        self.record_trace(format_args!("n{} is hit by {fault:?}", sent.from));
        sent.is_withheld = fault != RepeatSignal;
        let delay = match fault {
            LoseSignal => {
                self.punching.coverage.lost += 1;
                return Ok(());
            }
            OfferPrivate => {
                self.punching.coverage.private += 1;
                envelope = self.with_private_candidates(sent, opened)?;
                self.latency()
            }
            _ => {
                self.punching.coverage.replayed += 1;
                let longest = *self.net.pick(&[SECOND, 15 * SECOND, 90 * SECOND]);
                self.net.between(1..=longest)
            }
        };
        let input = Box::new(pulled(sent.relay, &envelope));
        self.queue.add(self.now + delay, SimEvent::Input(sent.to, input));
        Ok(())
    }

    /// Signs and seals an offer or answer again, as a client without the sender's check would.
    fn with_private_candidates(
        &mut self,
        sent: &SentSignal,
        opened: &OpenedMessage,
    ) -> Result<Envelope, CheckFailure> {
        let mut signal = sent.signal.clone();
        if let SignalKind::Offer(endpoint) | SignalKind::Answer(endpoint) = &mut signal.kind {
            endpoint.candidates.extend(PRIVATE_CANDIDATES.map(SocketAddr::from));
        }
        let fields = opened.message().fields();
        let draft = Draft {
            audience: fields.audience,
            device_id: fields.device_id,
            nonce: fields.nonce,
            sent_at: fields.sent_at,
            chain_id: fields.chain_id,
            counter: fields.counter,
            body: Body::Signal(signal),
        };
        let signed = SignedMessage::sign(&self.devices[sent.from].keyring().identity, draft);
        let header = sent.envelope.header();
        let secret = self.devices[sent.to].keyring().sealing_secret(header.key_id);
        let key = secret.expect("this key has opened the signal").public();
        let recipient = Recipient { mailbox: header.mailbox, key };
        let signed = signed.map_err(|e| internal_error(&e))?;
        let sealed = seal(&signed, &recipient, header.expires_at, &mut self.net);
        Ok(sealed.map_err(|e| internal_error(&e))?.envelope)
    }
}

/// Returns the delivery of an envelope with a sequence number that acknowledges nothing new.
fn pulled(relay: RelayKey, envelope: &Envelope) -> Input {
    let (mailbox, envelope) = (envelope.header().mailbox, envelope.as_bytes().to_vec());
    Input::Relay(RelayInput::Pulled { relay, mailbox, seq: 0, envelope })
}

fn is_withdrawal(signal: &Signal) -> bool {
    matches!(&signal.kind, SignalKind::Answer(answer) if *answer.secret == [0; 32])
}
