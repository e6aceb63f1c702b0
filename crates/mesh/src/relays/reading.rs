//! Fetching contacts' cards from the drops at their relays.
//!
//! There may be thousands of contacts, so each is checked on its own schedule, not on every relay
//! response.

use core::time::Duration;
use std::collections::{BTreeMap, BTreeSet, VecDeque};

use tortalk_keys::card::{Card, CardKind};
use tortalk_keys::invite::Invite;
use tortalk_keys::relay::RelayAddress;
use tortalk_keys::{Signature, relay_proof};
use tortalk_model::limits::relay::CARD_READ_BEFORE;
use tortalk_model::{IdentityKey, MailboxKey, MonoMillis, Now, RelayKey, entropy};
use tortalk_seal::card_drop;

use super::{Relay, Relays};
use crate::mesh::Mesh;
use crate::read::Read;
use crate::relay::{CardDrop, RelayAction};
use crate::step::Step;

/// Minimum refetch interval. With jitter, drops are refetched after an hour ± 15 minutes.
const AGAIN_AFTER_MIN: Duration = Duration::from_secs(45 * 60);
const AGAIN_SPREAD_S: u64 = 30 * 60;
/// Retry delay when no relay answered.
const UNANSWERED_AGAIN_AFTER: Duration = Duration::from_secs(300);
/// A relay that does not connect or answer within this time is skipped.
const RELAY_PATIENCE: Duration = Duration::from_secs(30);
/// The same timeout over Tor, where connecting alone can take two minutes.
const RELAY_PATIENCE_THROUGH_TOR: Duration = Duration::from_secs(180);
/// Maximum concurrent fetches.
const AT_A_TIME: usize = 16;
/// Maximum contacts checked before one commit.
const LOOKED_AT: usize = 64;

/// Active and scheduled card fetches.
#[derive(Default)]
pub(super) struct Readings {
    of: BTreeMap<IdentityKey, Reading>,
    /// Contacts with a fetch in progress.
    active: BTreeSet<IdentityKey>,
    /// All other contacts, ordered by their next check.
    agenda: BTreeSet<(MonoMillis, IdentityKey)>,
}

/// Fetch state of one contact's drop.
#[derive(Default)]
struct Reading {
    /// The contact's time in the schedule.
    look: MonoMillis,
    /// Earliest time for the next fetch.
    next: MonoMillis,
    /// True to fetch immediately, regardless of the stored card.
    soon: bool,
    /// True to fetch at the next regular time, regardless of the stored card.
    in_time: bool,
    /// Rounds so far. Each starts with a different relay.
    rounds: usize,
    /// True if a relay has answered in this round.
    heard: bool,
    /// Relays remaining in this round. The first is the current one.
    queue: VecDeque<RelayAddress>,
    since: MonoMillis,
    /// True if the request to the current relay was sent.
    asked: bool,
}

impl Readings {
    /// Schedules an immediate check of a contact.
    pub(super) fn look_at(&mut self, contact: IdentityKey) {
        if !self.active.contains(&contact) {
            self.look_later(contact, MonoMillis(0));
        }
    }

    fn look_later(&mut self, contact: IdentityKey, at: MonoMillis) {
        self.active.remove(&contact);
        let reading = self.of.entry(contact).or_default();
        self.agenda.remove(&(reading.look, contact));
        reading.look = at;
        self.agenda.insert((at, contact));
    }

    fn forget(&mut self, contact: &IdentityKey) {
        self.active.remove(contact);
        if let Some(reading) = self.of.remove(contact) {
            self.agenda.remove(&(reading.look, *contact));
        }
    }

    /// Pops the next contact that is due.
    fn pop_due(&mut self, now: MonoMillis) -> Option<IdentityKey> {
        let &(_, contact) = self.agenda.first().filter(|(at, _)| *at <= now)?;
        self.agenda.pop_first();
        Some(contact)
    }
}

impl Reading {
    fn pass_over(&mut self, now: MonoMillis) {
        self.queue.pop_front();
        (self.since, self.asked) = (now, false);
        if self.queue.is_empty() && !self.heard {
            self.next = self.next.min(now + UNANSWERED_AGAIN_AFTER);
        }
    }

    fn stop(&mut self) {
        self.queue.clear();
        self.asked = false;
    }
}

/// The location and read key of a contact's card drop.
struct Source {
    mailbox: MailboxKey,
    read_key: [u8; 32],
    kind: CardKind,
    relays: Vec<RelayAddress>,
}

impl Relays {
    /// Fetches this contact's drop without waiting for the regular interval.
    pub(crate) fn read_drop_soon(&mut self, contact: IdentityKey) {
        let reading = self.reading.of.entry(contact).or_default();
        if !reading.soon && reading.queue.is_empty() {
            reading.soon = true;
            self.reading.look_at(contact);
            self.changed = true;
        }
    }

    /// Requests a fetch at the next regular time, because the contact's newest key has expired and
    /// another was used.
    // req: RLC-33
    pub(crate) fn look_for_newer_key(&mut self, contact: IdentityKey) {
        let reading = self.reading.of.entry(contact).or_default();
        if !core::mem::replace(&mut reading.in_time, true) && reading.queue.is_empty() {
            self.reading.look_at(contact);
            self.changed = true;
        }
    }
}

impl Mesh {
    /// Rechecks all contacts after a clock change, which may have expired their keys.
    pub(crate) fn look_for_newer_cards(&mut self) {
        for contact in self.people.ids() {
            self.relays.reading.look_at(contact);
        }
        self.relays.changed = true;
    }

    /// Returns where to fetch a contact's card: the contact card's drop if we have that card,
    /// otherwise the intro card's drop from the invite.
    fn card_source(&self, contact: &IdentityKey) -> Option<Source> {
        let known = self.people.get(contact)?;
        if let Some(card) = &known.card {
            let part = card.contact()?;
            let (read_key, relays) = (part.read_key, part.relays.clone());
            return Some(Source {
                mailbox: card.contact_mailbox()?,
                read_key,
                kind: CardKind::Contact,
                relays,
            });
        }
        match Invite::parse(known.contact.invite.as_deref()?).ok()? {
            Invite::Full { intro_mailbox, read_key, relays, .. } => {
                Some(Source { mailbox: intro_mailbox, read_key, kind: CardKind::Intro, relays })
            }
            Invite::Bare { .. } => None,
        }
    }

    /// Returns true if we have no card, or all its keys expire within a week.
    fn needs_newer_card(&self, contact: &IdentityKey, now: Now) -> bool {
        let Some(known) = self.people.get(contact) else { return false };
        let Some(card) = known.any_card() else { return true };
        let ends = card.sealing_keys().iter().map(|key| key.not_after).max();
        let their_now = self.their_now(contact, now);
        ends.is_none_or(|ends| ends <= their_now.saturating_add(CARD_READ_BEFORE))
    }

    /// Runs the card fetches that are due and adds their relays to `wanted`.
    // req: RLC-18
    pub(super) fn read_drops<R: Read>(
        &mut self,
        step: &mut Step<'_, R>,
        wanted: &mut BTreeSet<RelayKey>,
    ) {
        let now = step.now.mono;
        for contact in self.relays.reading.active.clone() {
            self.go_on_reading(step, &contact, now, wanted);
        }
        for _ in 0..LOOKED_AT {
            if self.relays.reading.active.len() >= AT_A_TIME {
                return; // Resumed when a fetch finishes.
            }
            let Some(contact) = self.relays.reading.pop_due(now) else { break };
            if !self.people.is_accepted(&contact) {
                self.relays.reading.forget(&contact);
                continue;
            }
            match self.begin_reading(&contact, step.now) {
                Some(later) => self.relays.reading.look_later(contact, later),
                None => self.go_on_reading(step, &contact, now, wanted),
            }
        }
        if let Some((next, _)) = self.relays.reading.agenda.first() {
            self.relays.next = self.relays.next.min(*next);
        }
    }

    /// Starts a round over a contact's relays if one is due. Otherwise returns when to check again.
    fn begin_reading(&mut self, contact: &IdentityKey, now: Now) -> Option<MonoMillis> {
        let reading = self.relays.reading.of.entry(*contact).or_default();
        let (next, soon, in_time) = (reading.next, reading.soon, reading.in_time);
        // Keys expire by their owner's clock. Polling avoids a timer that would have to track it.
        let now_and_then = now.mono + AGAIN_AFTER_MIN;
        if !soon && !in_time && !self.needs_newer_card(contact, now) {
            return Some(now_and_then);
        }
        if !soon && now.mono < next {
            return Some(next);
        }
        let relays = self.card_source(contact).map_or_else(Vec::new, |source| source.relays);
        if relays.is_empty() {
            self.relays.reading.of.insert(*contact, Reading::default());
            return Some(now_and_then);
        }
        for address in &relays {
            self.relays.learn_relay(address);
        }
        let [a, b] = entropy::array::<2>(&mut *self.entropy);
        let random = u64::from(u16::from_be_bytes([a, b]));
        let spread = Duration::from_secs(AGAIN_SPREAD_S * random / u64::from(u16::MAX));
        self.relays.reading.active.insert(*contact);
        let reading = self.relays.reading.of.entry(*contact).or_default();
        reading.queue = relays.into();
        let first = reading.rounds % reading.queue.len();
        reading.queue.rotate_left(first);
        reading.rounds += 1;
        reading.next = now.mono + AGAIN_AFTER_MIN + spread;
        (reading.soon, reading.in_time) = (false, false);
        (reading.heard, reading.asked) = (false, false);
        reading.since = now.mono;
        None
    }

    fn go_on_reading<R: Read>(
        &mut self,
        step: &mut Step<'_, R>,
        contact: &IdentityKey,
        now: MonoMillis,
        wanted: &mut BTreeSet<RelayKey>,
    ) {
        let source = self.card_source(contact).filter(|_| self.people.is_accepted(contact));
        let Some(mailbox) = source.map(|source| source.mailbox) else {
            return self.relays.reading.look_later(*contact, now + AGAIN_AFTER_MIN);
        };
        let relays = &mut self.relays;
        let Some(reading) = relays.reading.of.get_mut(contact) else { return };
        while let Some(address) = reading.queue.front() {
            let relay = address.key();
            // The relay's state is dropped while it is unused.
            let known = relays.known.entry(relay);
            let known = known.or_insert_with(|| Relay::new(address.clone(), false));
            let (up, patience) = (known.up.is_some(), patience(known));
            if now >= reading.since + patience || (reading.asked && !up) {
                reading.pass_over(now);
                continue;
            }
            wanted.insert(relay);
            if up && !reading.asked {
                reading.asked = true;
                reading.since = now;
                step.ready.relays.push(RelayAction::GetCard { relay, mailbox });
            }
            relays.next = relays.next.min(reading.since + patience);
            return;
        }
        let next = reading.next;
        relays.reading.look_later(*contact, next);
    }

    /// Handles a relay's answer to a card fetch. Returns the card if it is valid for the contact it
    /// was requested for.
    pub(crate) fn card_found(
        &mut self,
        relay: RelayKey,
        mailbox: MailboxKey,
        drop: Option<CardDrop>,
        now: MonoMillis,
    ) -> Option<Card> {
        let Readings { of, active, .. } = &self.relays.reading;
        let asked = active.iter().filter(|contact| {
            of.get(*contact).is_some_and(|reading| {
                reading.asked && reading.queue.front().is_some_and(|first| first.key() == relay)
            })
        });
        let whose = asked.copied().find(|contact| {
            self.card_source(contact).is_some_and(|source| source.mailbox == mailbox)
        });
        let contact = whose?;
        let source = self.card_source(&contact)?;
        let card = drop.and_then(|drop| card_in(&drop, &source, &contact));
        let reading = self.relays.reading.of.get_mut(&contact)?;
        reading.heard = true;
        match card {
            Some(_) => reading.stop(),
            None => reading.pass_over(now),
        }
        card
    }
}

/// Returns the timeout for a relay. Until the driver has reported on it, it may be behind Tor.
pub(super) const fn patience(relay: &Relay) -> Duration {
    let is_slow = match relay.up {
        Some(_) => relay.through_tor,
        None => relay.asked.is_some() && !relay.failed,
    };
    if is_slow { RELAY_PATIENCE_THROUGH_TOR } else { RELAY_PATIENCE }
}

/// Returns the card in a drop if it is this contact's and matches the drop's mailbox and sequence.
fn card_in(drop: &CardDrop, source: &Source, contact: &IdentityKey) -> Option<Card> {
    let signature = Signature::from_bytes(drop.signature);
    let signed = relay_proof::card_drop::verify(&source.mailbox, drop.seq, &drop.blob, &signature);
    // req: RLY-52
    if signed.is_err() {
        return None;
    }
    let expected = card_drop::Expected {
        identity: *contact,
        kind: source.kind,
        mailbox: source.mailbox,
        seq: drop.seq,
        read_key: &source.read_key,
    };
    // req: RLC-19
    card_drop::open(&drop.blob, &expected).ok()
}
