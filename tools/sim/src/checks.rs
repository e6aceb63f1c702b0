//! Checks that a device's output is backed by its own store (GSP-01). They run after every input,
//! with that input's writes applied and no later ones.

use std::collections::BTreeMap;

use tortalk_mesh::store_read::Carried;
use tortalk_mesh::{
    DeliveryState, Event, IncomingMessage, LinkAction, LinkId, Outcome, Read as _, Ready,
};
use tortalk_model::MailboxKey;
use tortalk_model::envelope::Envelope;
use tortalk_model::limits::{CARRY_BYTES_MAX, CARRY_ENVELOPES_MAX, CARRY_GIVERS};
use tortalk_store::Store;
use tortalk_wire::{AckResult, Frame};

use crate::device::{Owners, internal_error};
use crate::violation::{CheckFailure, CheckResult, Invariant};

/// The first byte of the key under which a main device stores its linking code.
const LINK_OFFER_RECORD: u8 = 3;

/// Checks one state machine step against its store, for any driver: output is backed by the store,
/// gossip is permitted, and carried envelopes are within quota. `owners` maps mailboxes to devices,
/// and `peers` maps links to devices.
///
/// # Errors
///
/// The violated invariant and a description.
pub fn check_step(
    ready: &Ready,
    store: &Store,
    owners: &BTreeMap<MailboxKey, usize>,
    peers: &BTreeMap<LinkId, usize>,
) -> Result<(), (Invariant, String)> {
    check_output_is_stored(ready, store)
        .and_then(|()| check_gossip_ttl(ready, store, owners, peers))
        .and_then(|()| check_carry_quotas(store))
        .map_err(|broken| (broken.invariant, broken.seen))
}

/// Checks that all frames, responses and events are backed by the store.
pub(crate) fn check_output_is_stored(ready: &Ready, store: &Store) -> CheckResult {
    for action in &ready.links {
        if let LinkAction::Send(_, frame) = action
            && !is_unheld_packet(frame, ready)
        {
            check_frame(frame, store)?;
        }
    }
    for answer in &ready.answers {
        if let Ok(outcome) = &answer.outcome {
            check_outcome(outcome, store)?;
        }
    }
    ready.events.iter().try_for_each(|event| check_event(event, ready, store))
}

/// Checks envelopes forwarded to a peer other than the recipient: the stored TTL is not 0, and the
/// sent TTL is one lower.
// req: CAR-03, CAR-04
pub(crate) fn check_gossip_ttl(
    ready: &Ready,
    store: &Store,
    owners: &Owners,
    peers: &BTreeMap<LinkId, usize>,
) -> CheckResult {
    for action in &ready.links {
        let LinkAction::Send(link, Frame::Msg(msg)) = action else { continue };
        let Ok(envelope) = Envelope::parse(msg.envelope.as_slice().to_vec()) else { continue };
        // A link whose peer the state machine does not know yet reaches no one.
        let Some(peer) = peers.get(link) else { continue };
        if owners.get(&envelope.header().mailbox) == Some(peer) {
            continue;
        }
        let held = store.envelope(&envelope.id()).map_err(|e| internal_error(&e))?;
        // An origin gives late copies (CAR-38).
        let is_own =
            held.as_ref().is_some_and(|held| held.purpose != tortalk_mesh::Purpose::Carried);
        let ttl = held.map_or(0, |held| held.ttl);
        if (ttl == 0 && !is_own) || msg.ttl != ttl.saturating_sub(1) {
            let seen = format!("spread with ttl {}, but stored with {ttl}", msg.ttl);
            return Err(CheckFailure::new(Invariant::NoSpreadAtZero, seen));
        }
    }
    Ok(())
}

/// Checks that carried envelopes are within their quotas.
// req: CAR-22
pub(crate) fn check_carry_quotas(store: &Store) -> CheckResult {
    let carried = store.carried().map_err(|e| internal_error(&e))?;
    let envelopes: u64 = carried.iter().map(|one| one.envelopes).sum();
    let bytes: u64 = carried.iter().map(|one| one.bytes).sum();
    let over = |one: &Carried| {
        one.envelopes > CARRY_ENVELOPES_MAX / CARRY_GIVERS
            || one.bytes > CARRY_BYTES_MAX / CARRY_GIVERS
    };
    if envelopes > CARRY_ENVELOPES_MAX || bytes > CARRY_BYTES_MAX || carried.iter().any(over) {
        let seen = format!("{envelopes} envelopes with {bytes} bytes are carried");
        return Err(CheckFailure::new(Invariant::Bounded, seen));
    }
    Ok(())
}

/// A group's packet is built from stored events, and is not held while it is on a link.
fn is_unheld_packet(frame: &Frame, ready: &Ready) -> bool {
    let Frame::Msg(msg) = frame else { return false };
    let sent = Envelope::id_of(msg.envelope.as_slice());
    ready.events.iter().any(|event| matches!(event, Event::PacketSent(id) if *id == sent))
}

fn check_frame(frame: &Frame, store: &Store) -> CheckResult {
    match frame {
        Frame::Ack(ack) if ack.result == AckResult::Stored => {
            let seen = store.seen(&ack.id).map_err(|e| internal_error(&e))?;
            let held = store.envelope(&ack.id).map_err(|e| internal_error(&e))?.is_some();
            // A request to be linked is stored in the record of the open linking code.
            let has_offer = || {
                let records = store.device_records().unwrap_or_default();
                records.iter().any(|(key, _)| key.first() == Some(&LINK_OFFER_RECORD))
            };
            ensure(seen || held || has_offer(), "acknowledged but not stored")
        }
        Frame::Msg(msg) => {
            let id = Envelope::id_of(msg.envelope.as_slice());
            let held = store.envelope(&id).map_err(|e| internal_error(&e))?.is_some();
            // A later input of the same transaction may have replaced the envelope.
            let is_replaced = store.seen(&id).map_err(|e| internal_error(&e))?;
            ensure(held || is_replaced, "handed over but not held")
        }
        Frame::Card(card) => {
            let cards = store.own_cards().map_err(|e| internal_error(&e))?;
            let shown = card.card.as_slice();
            let known = cards.is_some_and(|(intro, contact)| intro == shown || contact == shown);
            ensure(known, "a card was shown that is not stored")
        }
        _ => Ok(()),
    }
}

fn check_outcome(outcome: &Outcome, store: &Store) -> CheckResult {
    match outcome {
        Outcome::Queued { message_id, state } => {
            let message = store.outgoing(message_id).map_err(|e| internal_error(&e))?;
            let stored = message.as_ref().map(DeliveryState::of);
            ensure(stored == Some(*state), "a text was accepted but not stored")
        }
        Outcome::Contact(identity) | Outcome::ContactOfOtherName { identity, .. } => {
            let contacts = store.contacts().map_err(|e| internal_error(&e))?;
            let known = contacts.iter().any(|contact| contact.identity == *identity);
            ensure(known, "a contact was added but not stored")
        }
        _ => Ok(()),
    }
}

fn check_event(event: &Event, ready: &Ready, store: &Store) -> CheckResult {
    match event {
        Event::Received(message) => {
            let stored = store.incoming(&message.message_id).map_err(|e| internal_error(&e))?;
            // A later input of the same transaction may have replaced the sender with a successor.
            // The time of the receipt is that of the device which has made it.
            let IncomingMessage { contact, receipt_at, .. } = **message;
            let stored = stored.map(|stored| IncomingMessage { contact, receipt_at, ..stored });
            // A deletion that arrived first has erased the body, so only a marker is shown.
            let annotations = store.annotations(&message.message_id);
            let is_marker = annotations.map_err(|e| internal_error(&e))?.deleted;
            let is_stored = is_marker || stored.as_ref() == Some(&**message);
            ensure(is_stored, "a message was shown but not stored")
        }
        Event::StateChanged { message_id, .. } => {
            // If the state changes several times in one step, only the last is stored.
            let last = ready.events.iter().rev().find_map(|event| match event {
                Event::StateChanged { message_id: id, state, .. } if id == message_id => {
                    Some(*state)
                }
                _ => None,
            });
            let message = store.outgoing(message_id).map_err(|e| internal_error(&e))?;
            let stored = message.as_ref().map(DeliveryState::of);
            // A message that the user deletes is cancelled first.
            let is_deleted = store.is_deleted(message_id).map_err(|e| internal_error(&e))?;
            if stored == last || (stored.is_none() && is_deleted) {
                return Ok(());
            }
            let seen = format!("shown as {last:?}, but the evidence says {stored:?}");
            Err(CheckFailure::new(Invariant::Evidence, seen))
        }
        _ => Ok(()),
    }
}

fn ensure(holds: bool, otherwise: &str) -> CheckResult {
    if holds { Ok(()) } else { Err(CheckFailure::new(Invariant::PersistBeforeSend, otherwise)) }
}
