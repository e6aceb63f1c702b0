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
use tortalk_model::{IdentityKey, MailboxKey, MonoMillis, Now, RelayKey, UnixMillis, entropy};
use tortalk_seal::card_drop;

use super::{RelayState, Relays};
use crate::contact_book::ContactState;
use crate::mesh::Mesh;
use crate::relay_io::{CardDrop, RelayAction};
use crate::step::Step;
use crate::store_read::Read;

/// Minimum refetch interval. With jitter, drops are refetched after an hour ± 15 minutes.
const REFETCH_INTERVAL_MIN: Duration = Duration::from_secs(45 * 60);
const REFETCH_JITTER_S: u64 = 30 * 60;
/// Retry delay when no relay answered.
const UNANSWERED_RETRY_AFTER: Duration = Duration::from_secs(300);
/// A relay that does not connect or answer within this time is skipped.
const RELAY_TIMEOUT: Duration = Duration::from_secs(30);
/// The same timeout over Tor, where connecting alone can take two minutes.
const RELAY_TIMEOUT_OVER_TOR: Duration = Duration::from_secs(180);
/// Maximum concurrent fetches.
const CONCURRENT_FETCHES_MAX: usize = 16;
/// Maximum contacts checked before one commit.
const CHECKS_PER_PASS: usize = 64;
/// Time that a running recipient needs to confirm a message that a relay has stored.
const RECEIPT_EXPECTED_AFTER: Duration = Duration::from_secs(3);
/// Age of a former card after which its drop is no longer read.
const FORMER_DROP_READ_FOR: Duration = Duration::from_secs(180 * 24 * 3600);
/// Time for which the successor of a lost device reads a new contact's drops regularly.
const RESTORE_WATCHED_FOR: Duration = Duration::from_secs(60 * 24 * 3600);

/// Active and scheduled card fetches.
#[derive(Default)]
pub(super) struct CardFetches {
    by_contact: BTreeMap<IdentityKey, CardFetch>,
    /// Contacts with a fetch in progress.
    active: BTreeSet<IdentityKey>,
    /// All other contacts, ordered by their next check.
    agenda: BTreeSet<(MonoMillis, IdentityKey)>,
    /// Contacts in whose last round no relay answered.
    unanswered: BTreeSet<IdentityKey>,
    /// Contacts whose round has ended in this pass.
    finished: Vec<IdentityKey>,
    /// Contacts whose drop is read again once a relay has stored our forwarding card.
    read_as_successor: BTreeSet<IdentityKey>,
}

/// Fetch state of one contact's drop.
#[derive(Default)]
struct CardFetch {
    /// The contact's time in the schedule.
    check_at: MonoMillis,
    /// Earliest time for the next fetch.
    next: MonoMillis,
    /// True to fetch immediately, regardless of the stored card.
    fetch_now: bool,
    /// True to fetch at the next regular time, regardless of the stored card.
    fetch_when_due: bool,
    /// Rounds so far. Each starts with a different relay.
    rounds: usize,
    /// True if a relay has answered in this round.
    answered: bool,
    /// When to fetch if a message is still unconfirmed.
    silence_check_at: Option<MonoMillis>,
    /// The last drop that was the first of its round and was empty.
    empty_drop: Option<(RelayKey, MailboxKey)>,
    /// Drops remaining in this round. The first is the current one.
    queue: VecDeque<DropLocation>,
    since: MonoMillis,
    /// True if the request to the current relay was sent.
    requested: bool,
}

impl CardFetches {
    /// Schedules an immediate check of a contact.
    pub(super) fn schedule_now(&mut self, contact: IdentityKey) {
        if !self.active.contains(&contact) {
            self.schedule(contact, MonoMillis(0));
        }
    }

    fn schedule(&mut self, contact: IdentityKey, at: MonoMillis) {
        self.active.remove(&contact);
        let reading = self.by_contact.entry(contact).or_default();
        self.agenda.remove(&(reading.check_at, contact));
        reading.check_at = at;
        self.agenda.insert((at, contact));
    }

    /// Schedules a contact's next check for `at`, or earlier if a receipt is expected before.
    fn schedule_idle(&mut self, contact: IdentityKey, at: MonoMillis) {
        let silence = self.by_contact.get(&contact).and_then(|reading| reading.silence_check_at);
        self.schedule(contact, silence.map_or(at, |silence| silence.min(at)));
    }

    fn forget(&mut self, contact: &IdentityKey) {
        self.active.remove(contact);
        self.unanswered.remove(contact);
        self.read_as_successor.remove(contact);
        if let Some(reading) = self.by_contact.remove(contact) {
            self.agenda.remove(&(reading.check_at, *contact));
        }
    }

    /// Pops the next contact that is due.
    fn pop_due(&mut self, now: MonoMillis) -> Option<IdentityKey> {
        let &(_, contact) = self.agenda.first().filter(|(at, _)| *at <= now)?;
        self.agenda.pop_first();
        Some(contact)
    }
}

impl CardFetch {
    fn skip_relay(&mut self, now: MonoMillis) {
        self.queue.pop_front();
        (self.since, self.requested) = (now, false);
        if self.queue.is_empty() && !self.answered {
            self.next = self.next.min(now + UNANSWERED_RETRY_AFTER);
        }
    }

    /// Skips the other relays of a mailbox whose card was found.
    fn finish_mailbox(&mut self, mailbox: MailboxKey, now: MonoMillis) {
        self.queue.retain(|source| source.mailbox != mailbox);
        (self.since, self.requested) = (now, false);
    }
}

/// The location and read key of a contact's card drop.
struct DropLocation {
    /// The identity that has named the mailbox: the contact's, or one that they had earlier.
    owner: IdentityKey,
    mailbox: MailboxKey,
    read_key: [u8; 32],
    kind: CardKind,
    relay: RelayAddress,
}

/// Returns the drop of a contact card's mailbox at each of its relays.
fn contact_drops(card: &Card) -> Vec<DropLocation> {
    let (Some(part), Some(mailbox)) = (card.contact(), card.contact_mailbox()) else {
        return Vec::new();
    };
    let (owner, read_key, kind) = (card.identity(), part.read_key, CardKind::Contact);
    part.relays
        .iter()
        .cloned()
        .map(|relay| DropLocation { owner, mailbox, read_key, kind, relay })
        .collect()
}

/// Returns the drop of the intro mailbox in a contact's invite at each of its relays.
fn invite_drops(known: &ContactState) -> Vec<DropLocation> {
    let Some(Invite::Full { intro_mailbox: mailbox, read_key, relays, .. }) = known.invite() else {
        return Vec::new();
    };
    let (owner, kind) = (known.contact.identity, CardKind::Intro);
    relays.into_iter().map(|relay| DropLocation { owner, mailbox, read_key, kind, relay }).collect()
}

impl Relays {
    /// Abandons any round in progress and starts a new one, because the contact's drops have
    /// changed.
    pub(crate) fn restart_card_fetch(&mut self, contact: IdentityKey) {
        let reading = self.card_fetches.by_contact.entry(contact).or_default();
        reading.queue.clear();
        (reading.fetch_now, reading.requested) = (true, false);
        self.card_fetches.schedule(contact, MonoMillis(0));
        self.changed = true;
    }

    /// Discards a contact's fetch state.
    pub(crate) fn forget_card_fetch(&mut self, contact: &IdentityKey) {
        self.card_fetches.forget(contact);
    }

    /// Repeats the rounds that no relay answered, because the network has changed.
    pub(crate) fn retry_unanswered_card_fetches(&mut self) {
        for contact in core::mem::take(&mut self.card_fetches.unanswered) {
            self.restart_card_fetch(contact);
        }
    }

    /// Repeats the reads that preceded our forwarding card. Of two contacts who replace their keys
    /// at the same time, at least one then finds the other's, even if thieves answer both.
    pub(crate) fn on_forwarding_card_stored(&mut self) {
        for contact in core::mem::take(&mut self.card_fetches.read_as_successor) {
            // A round in progress ends first, so that its answer is not taken for the new one's.
            self.card_fetches.by_contact.entry(contact).or_default().fetch_now = true;
            self.card_fetches.schedule_now(contact);
            self.changed = true;
        }
    }

    /// Schedules a fetch for the case that no receipt arrives. Over Tor, receipts are delayed on
    /// purpose, and the fetch would link the contact's mailboxes.
    // req: RLC-36
    pub(crate) fn expect_receipt(&mut self, contact: IdentityKey, now: MonoMillis) {
        if self.known.values().any(|known| known.through_tor) {
            return;
        }
        let reading = self.card_fetches.by_contact.entry(contact).or_default();
        reading.silence_check_at.get_or_insert(now + RECEIPT_EXPECTED_AFTER);
        self.card_fetches.schedule_now(contact);
    }

    /// Returns the contacts whose round has ended since the last call, with or without a card.
    pub(crate) fn take_finished_fetches(&mut self) -> Vec<IdentityKey> {
        core::mem::take(&mut self.card_fetches.finished)
    }

    /// Fetches this contact's drop without waiting for the regular interval.
    pub(crate) fn fetch_card_soon(&mut self, contact: IdentityKey) {
        let reading = self.card_fetches.by_contact.entry(contact).or_default();
        if !reading.fetch_now && reading.queue.is_empty() {
            reading.fetch_now = true;
            self.card_fetches.schedule_now(contact);
            self.changed = true;
        }
    }

    /// Requests a fetch at the next regular time, because the contact's newest key has expired and
    /// another was used.
    // req: RLC-33
    pub(crate) fn fetch_card_when_due(&mut self, contact: IdentityKey) {
        let reading = self.card_fetches.by_contact.entry(contact).or_default();
        if !core::mem::replace(&mut reading.fetch_when_due, true) && reading.queue.is_empty() {
            self.card_fetches.schedule_now(contact);
            self.changed = true;
        }
    }
}

impl Mesh {
    /// Rechecks all contacts after a clock change, which may have expired their keys.
    pub(crate) fn recheck_all_cards(&mut self) {
        for contact in self.contact_book.ids() {
            self.relays.card_fetches.schedule_now(contact);
        }
        self.relays.changed = true;
    }

    /// Returns the drops to read for a contact: the invite's while requests go there, the contact
    /// card's, and those of former cards if the contact `is_silent` or has no card.
    fn card_sources(
        &self,
        contact: &IdentityKey,
        round: usize,
        is_silent: bool,
        now: Now,
    ) -> Vec<DropLocation> {
        let Some(known) = self.contact_book.get(contact) else { return Vec::new() };
        let mut mailboxes = Vec::new();
        if known.uses_invite() {
            mailboxes.push(invite_drops(known));
        }
        mailboxes.extend(known.card.iter().chain(&known.ask_by).map(contact_drops));
        let is_watched = self.watches_for_restore(known, now);
        // req: RLC-36
        if is_silent || known.card.is_none() || is_watched {
            let is_recent = |card: &Card| {
                now.wall < UnixMillis(card.seq()).saturating_add(FORMER_DROP_READ_FOR)
            };
            mailboxes
                .extend(known.former_cards().filter(is_recent).map(|card| contact_drops(&card)));
        }
        // It is read last, because its card is compared with the newest contact card.
        if is_watched && !known.uses_invite() {
            mailboxes.push(invite_drops(known));
        }
        // Each round starts with another relay.
        for drops in &mut mailboxes {
            let first = round.checked_rem(drops.len()).unwrap_or(0);
            drops.rotate_left(first);
        }
        mailboxes.into_iter().flatten().collect()
    }

    /// Returns the drops that may have a newer card of a contact, in the order of their use.
    pub(super) fn drops_of(
        &self,
        contact: &IdentityKey,
        now: Now,
    ) -> Vec<(RelayAddress, MailboxKey)> {
        let sources = self.card_sources(contact, 0, false, now).into_iter();
        sources.map(|source| (source.relay, source.mailbox)).collect()
    }

    /// Returns the card in one of those drops, and the identity that has named the mailbox.
    pub(crate) fn open_drop_of(
        &self,
        (contact, mailbox): (&IdentityKey, MailboxKey),
        drop: &CardDrop,
        now: Now,
    ) -> Option<(Card, IdentityKey)> {
        let sources = self.card_sources(contact, 0, false, now);
        let source = sources.iter().find(|source| source.mailbox == mailbox)?;
        Some((open_drop(drop, source, contact)?, source.owner))
    }

    /// Returns true if we have no card, all its keys expire within a week, or it is in doubt.
    pub(crate) fn needs_newer_card(&self, contact: &IdentityKey, now: Now) -> bool {
        let Some(known) = self.contact_book.get(contact) else { return false };
        if known.repair.unchecked || known.repair.reintroducing || known.ask_by.is_some() {
            return true;
        }
        if self.watches_for_restore(known, now) {
            return true;
        }
        let Some(card) = known.any_card() else { return true };
        let ends = card.sealing_keys().iter().map(|key| key.not_after).max();
        let their_now = self.their_now(contact, now);
        ends.is_none_or(|ends| ends <= their_now.saturating_add(CARD_READ_BEFORE))
    }

    /// Returns true if this contact would return to our lost identity by restoring a backup.
    /// Without that identity's mailbox key, we cannot leave a forwarding card for them. Our main
    /// device can forget us in the same way.
    // req: RLC-38
    fn watches_for_restore(&self, known: &ContactState, now: Now) -> bool {
        if self.is_main_device(&known.contact.identity) {
            return true;
        }
        let mut earlier = self.keyring.recovery.earlier.iter();
        now.wall < known.contact.added_at.saturating_add(RESTORE_WATCHED_FOR)
            && earlier.any(|statement| {
                self.predecessors.iter().all(|kept| kept.identity.public() != statement.identity)
            })
    }

    /// Runs the card fetches that are due and adds their relays to `wanted`.
    // req: RLC-18
    pub(super) fn run_card_fetches<R: Read>(
        &mut self,
        step: &mut Step<'_, R>,
        wanted: &mut BTreeSet<RelayKey>,
    ) -> Result<(), R::Error> {
        let now = step.now.mono;
        for contact in self.relays.card_fetches.active.clone() {
            self.advance_card_fetch(step, &contact, now, wanted);
        }
        for _ in 0..CHECKS_PER_PASS {
            if self.relays.card_fetches.active.len() >= CONCURRENT_FETCHES_MAX {
                return Ok(()); // Resumed when a fetch finishes.
            }
            let Some(contact) = self.relays.card_fetches.pop_due(now) else { break };
            if !self.contact_book.is_accepted(&contact) {
                self.relays.card_fetches.forget(&contact);
                continue;
            }
            let is_silent = !step.store.oldest_unfinished(&contact, 1)?.is_empty();
            match self.start_card_fetch(&contact, is_silent, step.now) {
                Some(later) => self.relays.card_fetches.schedule_idle(contact, later),
                None => self.advance_card_fetch(step, &contact, now, wanted),
            }
        }
        if let Some((next, _)) = self.relays.card_fetches.agenda.first() {
            self.relays.next = self.relays.next.min(*next);
        }
        Ok(())
    }

    /// Starts a round over a contact's relays if one is due. Otherwise returns when to check again.
    fn start_card_fetch(
        &mut self,
        contact: &IdentityKey,
        is_silent: bool,
        now: Now,
    ) -> Option<MonoMillis> {
        let reading = self.relays.card_fetches.by_contact.entry(*contact).or_default();
        if reading.silence_check_at.take_if(|at| *at <= now.mono).is_some() && is_silent {
            reading.fetch_now = true;
        }
        let round = reading.rounds;
        let (next, soon, in_time) = (reading.next, reading.fetch_now, reading.fetch_when_due);
        // Keys expire by their owner's clock. Polling avoids a timer that would have to track it.
        let now_and_then = now.mono + REFETCH_INTERVAL_MIN;
        if !soon && !in_time && !self.needs_newer_card(contact, now) {
            return Some(now_and_then);
        }
        if !soon && now.mono < next {
            return Some(next);
        }
        let sources = self.card_sources(contact, round, is_silent, now);
        if sources.is_empty() {
            self.relays.card_fetches.by_contact.insert(*contact, CardFetch::default());
            self.relays.card_fetches.finished.push(*contact);
            return Some(now_and_then);
        }
        for source in &sources {
            self.relays.learn_relay(&source.relay);
        }
        let [a, b] = entropy::array::<2>(&mut *self.entropy);
        let random = u64::from(u16::from_be_bytes([a, b]));
        let spread = Duration::from_secs(REFETCH_JITTER_S * random / u64::from(u16::MAX));
        self.relays.card_fetches.active.insert(*contact);
        if self.contact_book.get(contact).is_some_and(|known| known.ask_by.is_some()) {
            self.relays.card_fetches.read_as_successor.insert(*contact);
        }
        let reading = self.relays.card_fetches.by_contact.entry(*contact).or_default();
        reading.queue = sources.into();
        reading.rounds += 1;
        reading.next = now.mono + REFETCH_INTERVAL_MIN + spread;
        (reading.fetch_now, reading.fetch_when_due) = (false, false);
        (reading.answered, reading.requested) = (false, false);
        reading.since = now.mono;
        None
    }

    fn advance_card_fetch<R: Read>(
        &mut self,
        step: &mut Step<'_, R>,
        contact: &IdentityKey,
        now: MonoMillis,
        wanted: &mut BTreeSet<RelayKey>,
    ) {
        if !self.contact_book.is_accepted(contact) {
            return self.relays.card_fetches.schedule(*contact, now + REFETCH_INTERVAL_MIN);
        }
        let relays = &mut self.relays;
        let Some(reading) = relays.card_fetches.by_contact.get_mut(contact) else { return };
        while let Some(DropLocation { relay: address, mailbox, .. }) = reading.queue.front() {
            let (relay, mailbox) = (address.key(), *mailbox);
            // The relay's state is dropped while it is unused.
            let known = relays.known.entry(relay);
            let known = known.or_insert_with(|| RelayState::new(address.clone(), false));
            let (up, patience) = (known.up.is_some(), relay_timeout(known));
            // Do not wait for a failed relay if another has answered or remains to be asked.
            let is_given_up = known.failed
                && (reading.answered
                    || reading.queue.iter().any(|other| other.relay.key() != relay));
            if now >= reading.since + patience || (reading.requested && !up) || is_given_up {
                reading.skip_relay(now);
                continue;
            }
            wanted.insert(relay);
            if up && !reading.requested {
                reading.requested = true;
                reading.since = now;
                step.ready.relays.push(RelayAction::GetCard { relay, mailbox });
            }
            relays.next = relays.next.min(reading.since + patience);
            return;
        }
        let next = if reading.fetch_now { now } else { reading.next };
        if reading.answered {
            relays.card_fetches.unanswered.remove(contact);
        } else {
            relays.card_fetches.unanswered.insert(*contact);
        }
        relays.card_fetches.finished.push(*contact);
        relays.card_fetches.schedule_idle(*contact, next);
    }

    /// Handles a relay's answer to a card fetch. If the card is valid for the contact it was
    /// requested for, returns it with the identity that owns the drop.
    pub(crate) fn on_card_found(
        &mut self,
        relay: RelayKey,
        mailbox: MailboxKey,
        drop: Option<CardDrop>,
        now: MonoMillis,
    ) -> Option<(Card, IdentityKey)> {
        let CardFetches { by_contact, active, .. } = &mut self.relays.card_fetches;
        let is_asked =
            |source: &DropLocation| source.relay.key() == relay && source.mailbox == mailbox;
        let contact = *active.iter().find(|contact| {
            let reading = by_contact.get(*contact);
            reading.is_some_and(|reading| {
                reading.requested && reading.queue.front().is_some_and(is_asked)
            })
        })?;
        let reading = by_contact.get_mut(&contact)?;
        let source = reading.queue.front()?;
        let card = drop.and_then(|drop| open_drop(&drop, source, &contact));
        let card = card.map(|card| (card, source.owner));
        let is_first = !core::mem::replace(&mut reading.answered, true);
        let location = (relay, mailbox);
        if card.is_none() {
            reading.empty_drop = is_first.then_some(location).or(reading.empty_drop);
            reading.skip_relay(now);
            return None;
        }
        reading.finish_mailbox(mailbox, now);
        // The relay had lost their mailboxes, and they have registered again.
        // req: RLC-16
        if reading.empty_drop.take_if(|empty| *empty == location).is_some() {
            self.relays.on_contact_active(&contact, now);
        }
        card
    }
}

/// Returns the timeout for a relay. Until the driver has reported on it, it may be behind Tor.
pub(super) const fn relay_timeout(relay: &RelayState) -> Duration {
    let is_slow = match relay.up {
        Some(_) => relay.through_tor,
        None => relay.connect_requested_at.is_some() && !relay.failed,
    };
    if is_slow { RELAY_TIMEOUT_OVER_TOR } else { RELAY_TIMEOUT }
}

/// Returns the card in a drop if it is this contact's or their successor's, and matches the drop.
fn open_drop(drop: &CardDrop, source: &DropLocation, contact: &IdentityKey) -> Option<Card> {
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
    // req: RLC-35
    if source.kind == CardKind::Contact && card_drop::is_forwarding(drop.seq) {
        return card_drop::open_forwarding(&drop.blob, &expected).ok();
    }
    // req: RLC-19
    card_drop::open(&drop.blob, &expected).ok()
}
