//! Reading contacts' cards from the drops at their relays.
//!
//! Each contact is looked at when its time has come, and not whenever a relay says
//! something: there may be thousands of them.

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

/// Drops are read again after an hour, a quarter more or less.
const AGAIN_AFTER_MIN: Duration = Duration::from_secs(45 * 60);
const AGAIN_SPREAD_S: u64 = 30 * 60;
/// When no relay could be asked at all.
const UNANSWERED_AGAIN_AFTER: Duration = Duration::from_secs(300);
/// A relay that is not up by then, or says nothing, is passed over.
const RELAY_PATIENCE: Duration = Duration::from_secs(30);
/// The same through Tor, where a connection alone may take two minutes.
const RELAY_PATIENCE_THROUGH_TOR: Duration = Duration::from_secs(180);
/// Drops that are read at a time.
const AT_A_TIME: usize = 16;
/// Contacts that are looked at before one commit.
const LOOKED_AT: usize = 64;

/// Whose drops are read, and who is looked at when.
#[derive(Default)]
pub(super) struct Readings {
    of: BTreeMap<IdentityKey, Reading>,
    /// Those whose drops are being read.
    active: BTreeSet<IdentityKey>,
    /// All others, by when they are looked at.
    agenda: BTreeSet<(MonoMillis, IdentityKey)>,
}

/// Reading one contact's drop.
#[derive(Default)]
struct Reading {
    /// When this contact is looked at, as the agenda has it.
    look: MonoMillis,
    /// Not read before this moment.
    next: MonoMillis,
    /// Somebody has a reason to look, whatever the card at hand says.
    soon: bool,
    /// The same, when the hour has come.
    in_time: bool,
    /// Rounds so far: each begins with another relay.
    rounds: usize,
    /// A relay has said something in this round.
    heard: bool,
    /// Relays that have not been asked in this round; the first has its turn.
    queue: VecDeque<RelayAddress>,
    since: MonoMillis,
    /// The first was asked.
    asked: bool,
}

impl Readings {
    /// Has a contact looked at as soon as that may be.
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

    /// Takes out the next one whose time has come.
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

/// Where somebody's card lies.
struct Source {
    mailbox: MailboxKey,
    read_key: [u8; 32],
    kind: CardKind,
    relays: Vec<RelayAddress>,
}

impl Relays {
    /// The next look at this contact's drop does not wait for its hour.
    pub(crate) fn read_drop_soon(&mut self, contact: IdentityKey) {
        let reading = self.reading.of.entry(contact).or_default();
        if !reading.soon && reading.queue.is_empty() {
            reading.soon = true;
            self.reading.look_at(contact);
            self.changed = true;
        }
    }

    /// A contact's newest key has ended, and another one was used: the next look is for a newer
    /// card.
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
    /// Keys may have ended that had not: a clock says something else.
    pub(crate) fn look_for_newer_cards(&mut self) {
        for contact in self.people.ids() {
            self.relays.reading.look_at(contact);
        }
        self.relays.changed = true;
    }

    /// Where a contact's card lies: the contact card where we have one, otherwise
    /// the card for strangers, as the invite says.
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

    /// Whether the card at hand is none, or names no key for the next week.
    fn needs_newer_card(&self, contact: &IdentityKey, now: Now) -> bool {
        let Some(known) = self.people.get(contact) else { return false };
        let Some(card) = known.any_card() else { return true };
        let ends = card.sealing_keys().iter().map(|key| key.not_after).max();
        let their_now = self.their_now(contact, now);
        ends.is_none_or(|ends| ends <= their_now.saturating_add(CARD_READ_BEFORE))
    }

    /// Reads the drops that are to be read now; their relays are wanted.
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
                return; // Whoever is done makes room for the next.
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

    /// Begins a round with a contact's relays, if it is time for one; otherwise when to look
    /// again.
    fn begin_reading(&mut self, contact: &IdentityKey, now: Now) -> Option<MonoMillis> {
        let reading = self.relays.reading.of.entry(*contact).or_default();
        let (next, soon, in_time) = (reading.next, reading.soon, reading.in_time);
        // Keys end by their owner's clock; looking now and then needs no timer that would
        // have to follow it.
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
            // It is forgotten while nothing is wanted there.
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

    /// A relay said what lies in a drop. The card, if it is that of a contact for whom it
    /// was asked.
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

/// How long a relay is waited for. Until the driver has said something it may be far.
pub(super) const fn patience(relay: &Relay) -> Duration {
    let is_slow = match relay.up {
        Some(_) => relay.through_tor,
        None => relay.asked.is_some() && !relay.failed,
    };
    if is_slow { RELAY_PATIENCE_THROUGH_TOR } else { RELAY_PATIENCE }
}

/// The card in a drop, if it is one of this contact's and says what it lies under.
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
