//! The deposit queue, with one sub-queue per relay.
//!
//! Thousands of entries may be waiting for offline recipients, so each is re-evaluated only when it
//! is due or has changed, not on every relay response.

use std::collections::{BTreeMap, BTreeSet, VecDeque};

use tortalk_keys::card::MailboxKind;
use tortalk_model::limits::relay::{LEAVING_MAX, LEAVING_PER_CONTACT_MAX};
use tortalk_model::{EnvelopeId, IdentityKey, MonoMillis, RelayKey, UnixMillis};

use crate::relay_io::DepositRefusal;
use crate::store_write::Purpose;

/// Envelopes to deposit, in insertion order.
#[derive(Default)]
pub(in crate::relays) struct DepositQueue {
    pub(super) entries: BTreeMap<u64, DepositEntry>,
    numbers: BTreeMap<EnvelopeId, u64>,
    by_contact: BTreeMap<IdentityKey, BTreeSet<u64>>,
    by_relay: BTreeMap<RelayKey, RelayQueue>,
    /// Re-evaluation schedule. Changed entries are scheduled at time 0.
    agenda: BTreeSet<(MonoMillis, u64)>,
    next: u64,
    /// Per contact, the end of the random delay before receipts are sent over Tor.
    pub(super) receipts_wait: BTreeMap<IdentityKey, MonoMillis>,
}

/// The entries that target one relay.
#[derive(Default)]
struct RelayQueue {
    /// All entries that target the relay.
    all: BTreeSet<u64>,
    /// The entries that are due there now.
    due: BTreeSet<u64>,
}

/// An envelope to deposit.
pub(in crate::relays) struct DepositEntry {
    pub(super) id: EnvelopeId,
    /// The recipient.
    pub(super) contact: IdentityKey,
    pub(super) purpose: Purpose,
    /// The kind of the envelope's mailbox.
    pub(super) kind: MailboxKind,
    pub(super) len: usize,
    /// True to deposit at every relay; otherwise one successful deposit suffices.
    pub(super) everywhere: bool,
    pub(super) targets: Vec<DepositTarget>,
    /// When the entry was queued.
    pub(super) since: MonoMillis,
    /// Earliest time to send over Tor, sampled when Tor is first the route.
    pub(super) through_tor_from: Option<MonoMillis>,
    /// The entry's time in the schedule, if it has one.
    pub(super) check_at: Option<MonoMillis>,
}

/// A relay at which an entry may be deposited.
pub(in crate::relays) struct DepositTarget {
    pub(super) relay: RelayKey,
    /// Earliest time for the deposit.
    pub(super) from: MonoMillis,
    pub(super) state: TargetState,
    /// When the relay last had no room.
    pub(super) no_room_at: Option<UnixMillis>,
    /// The relay's last refusal.
    pub(super) refusal: Option<DepositRefusal>,
    /// The number of its refusals.
    pub(super) refusals: u32,
}

#[derive(Clone, Copy, PartialEq, Eq)]
pub(in crate::relays) enum TargetState {
    /// Due at its time, or earlier if another target fails.
    Waiting,
    /// Backing off; due only at its time.
    Deferred,
    InFlight,
    Done,
}

impl DepositQueue {
    pub(super) fn insert(&mut self, entry: DepositEntry) {
        self.forget(&entry.id);
        let number = self.next;
        self.next += 1;
        self.numbers.insert(entry.id, number);
        self.by_contact.entry(entry.contact).or_default().insert(number);
        for place in &entry.targets {
            self.by_relay.entry(place.relay).or_default().all.insert(number);
        }
        self.entries.insert(number, entry);
        self.schedule_now(number);
    }

    pub(in crate::relays) fn forget(&mut self, id: &EnvelopeId) {
        let Some(number) = self.numbers.remove(id) else { return };
        let Some(entry) = self.entries.remove(&number) else { return };
        if let Some(at) = entry.check_at {
            self.agenda.remove(&(at, number));
        }
        if let Some(theirs) = self.by_contact.get_mut(&entry.contact) {
            theirs.remove(&number);
            if theirs.is_empty() {
                self.by_contact.remove(&entry.contact);
            }
        }
        for place in &entry.targets {
            let Some(queue) = self.by_relay.get_mut(&place.relay) else { continue };
            queue.all.remove(&number);
            queue.due.remove(&number);
            if queue.all.is_empty() {
                self.by_relay.remove(&place.relay);
            }
        }
    }

    pub(super) fn get(&self, id: &EnvelopeId) -> Option<&DepositEntry> {
        self.entries.get(self.numbers.get(id)?)
    }

    pub(in crate::relays) fn contains(&self, id: &EnvelopeId) -> bool {
        self.numbers.contains_key(id)
    }

    /// Returns true if any entry targets this relay.
    pub(in crate::relays) fn targets_relay(&self, relay: &RelayKey) -> bool {
        self.by_relay.contains_key(relay)
    }

    pub(super) fn is_full(&self) -> bool {
        self.entries.len() >= LEAVING_MAX
    }

    pub(super) fn has_room_for(&self, contact: &IdentityKey) -> bool {
        let theirs = self.by_contact.get(contact).map_or(0, BTreeSet::len);
        !self.is_full() && theirs < LEAVING_PER_CONTACT_MAX
    }

    /// Returns the entries for a contact.
    pub(super) fn entries_for(&self, contact: &IdentityKey) -> impl Iterator<Item = &DepositEntry> {
        let theirs = self.by_contact.get(contact).into_iter().flatten();
        theirs.filter_map(|number| self.entries.get(number))
    }

    /// Schedules an entry for re-evaluation before the next deposit.
    fn schedule_now(&mut self, number: u64) {
        self.schedule(number, Some(MonoMillis(0)));
    }

    pub(super) fn schedule(&mut self, number: u64, at: Option<MonoMillis>) {
        let Some(entry) = self.entries.get_mut(&number) else { return };
        if let Some(before) = core::mem::replace(&mut entry.check_at, at) {
            self.agenda.remove(&(before, number));
        }
        self.agenda.extend(at.map(|at| (at, number)));
    }

    /// Pops the next entry that is due for re-evaluation.
    pub(super) fn pop(&mut self, now: MonoMillis) -> Option<u64> {
        let &(_, number) = self.agenda.first().filter(|(at, _)| *at <= now)?;
        self.schedule(number, None);
        Some(number)
    }

    /// Returns the time of the next re-evaluation.
    pub(super) fn next_check(&self) -> Option<MonoMillis> {
        self.agenda.first().map(|(at, _)| *at)
    }

    /// Sets whether an entry is due at this relay.
    pub(super) fn set_due(&mut self, number: u64, relay: &RelayKey, is_due: bool) {
        let Some(queue) = self.by_relay.get_mut(relay) else { return };
        if is_due {
            queue.due.insert(number);
        } else {
            queue.due.remove(&number);
        }
    }

    /// Returns the relays that have due entries.
    pub(super) fn due_relays(&self) -> impl Iterator<Item = RelayKey> {
        self.by_relay.iter().filter(|(_, queue)| !queue.due.is_empty()).map(|(relay, _)| *relay)
    }

    /// Marks an entry as in flight to this relay.
    pub(super) fn mark_in_flight(&mut self, number: u64, relay: &RelayKey) {
        self.set_due(number, relay, false);
        let place = self.entries.get_mut(&number).and_then(|entry| entry.target_mut(relay));
        if let Some(place) = place {
            place.state = TargetState::InFlight;
        }
    }

    /// Returns the first entry after `after` that is due at this relay.
    pub(super) fn next_due(&self, relay: &RelayKey, after: Option<u64>) -> Option<u64> {
        let from = after.map_or(0, |after| after + 1);
        self.by_relay.get(relay)?.due.range(from..).next().copied()
    }

    /// Applies `change` to every entry's target at this relay.
    fn change_at(&mut self, relay: &RelayKey, change: impl Fn(&mut DepositTarget)) {
        let all = self.by_relay.get(relay).map(|queue| queue.all.clone());
        self.change(all.unwrap_or_default(), |place| {
            if place.relay == *relay {
                change(place);
            }
        });
    }

    fn change(&mut self, numbers: BTreeSet<u64>, change: impl Fn(&mut DepositTarget)) {
        for number in numbers {
            if let Some(entry) = self.entries.get_mut(&number) {
                entry.targets.iter_mut().for_each(&change);
            }
            self.schedule_now(number);
        }
    }

    /// Requeues the unanswered deposits after the connection to a relay was lost or replaced.
    pub(in crate::relays) fn requeue_in_flight(&mut self, relay: &RelayKey) {
        self.change_at(relay, |place| {
            if place.state == TargetState::InFlight {
                place.state = TargetState::Waiting;
            }
        });
    }

    /// Makes the next target due for each entry that is waiting for a relay that has failed.
    // req: RLC-24
    pub(in crate::relays) fn skip_relay(&mut self, relay: &RelayKey, now: MonoMillis) {
        let all = self.by_relay.get(relay).map(|queue| queue.all.clone());
        for number in all.unwrap_or_default() {
            let Some(entry) = self.entries.get_mut(&number) else { continue };
            let mut rest = entry.targets.iter_mut().skip_while(|place| place.relay != *relay);
            if let (Some(failed), Some(next)) = (rest.next(), rest.next())
                && next.state == TargetState::Waiting
            {
                next.from = next.from.min(failed.from.max(now));
            }
            self.schedule_now(number);
        }
    }

    /// Requeues all deposits for a relay that has lost its data and may now accept what it
    /// rejected.
    pub(in crate::relays) fn requeue_for_relay(&mut self, relay: &RelayKey, now: MonoMillis) {
        self.change_at(relay, |place| {
            if place.state != TargetState::InFlight {
                (place.state, place.from) = (TargetState::Waiting, place.from.min(now));
            }
        });
    }

    /// Makes a contact's deferred deposits due, because they have a mailbox again.
    pub(super) fn requeue_deferred_for(&mut self, contact: &IdentityKey, now: MonoMillis) {
        let Some(theirs) = self.by_contact.get(contact).cloned() else { return };
        self.change(theirs, |place| {
            if place.state == TargetState::Deferred {
                (place.state, place.from) = (TargetState::Waiting, place.from.min(now));
            }
        });
    }

    /// Schedules a changed contact's entries for re-evaluation, since they may be obsolete.
    pub(super) fn recheck_contact(&mut self, contact: &IdentityKey) {
        let theirs = self.by_contact.get(contact).cloned();
        theirs.into_iter().flatten().for_each(|number| self.schedule_now(number));
    }

    /// Applies `change` to one entry and schedules its re-evaluation.
    fn update_entry(&mut self, id: &EnvelopeId, change: impl FnOnce(&mut DepositEntry)) {
        let Some(number) = self.numbers.get(id).copied() else { return };
        if let Some(entry) = self.entries.get_mut(&number) {
            change(entry);
        }
        self.schedule_now(number);
    }

    /// Records that a relay has no room for an envelope.
    pub(in crate::relays) fn record_no_room(
        &mut self,
        id: &EnvelopeId,
        relay: &RelayKey,
        at: UnixMillis,
    ) {
        self.update_entry(id, |entry| {
            if let Some(place) = entry.target_mut(relay) {
                place.no_room_at = Some(at);
            }
        });
    }

    /// Records why a relay has refused an envelope. Returns the number of earlier refusals.
    pub(in crate::relays) fn record_refusal(
        &mut self,
        id: &EnvelopeId,
        relay: &RelayKey,
        reason: DepositRefusal,
    ) -> u32 {
        let entry = self.numbers.get(id).and_then(|number| self.entries.get_mut(number));
        let Some(place) = entry.and_then(|entry| entry.target_mut(relay)) else { return 0 };
        (place.refusal, place.refusals) = (Some(reason), place.refusals.saturating_add(1));
        place.refusals - 1
    }

    /// Records that a relay has stored an envelope.
    pub(in crate::relays) fn record_stored(&mut self, id: &EnvelopeId, relay: &RelayKey) {
        self.update_entry(id, |entry| entry.end(relay));
        if self.get(id).is_some_and(|entry| !entry.everywhere || entry.is_done()) {
            self.forget(id);
        }
    }

    /// Gives up on a relay for this envelope.
    pub(in crate::relays) fn give_up(
        &mut self,
        id: &EnvelopeId,
        relay: &RelayKey,
        now: MonoMillis,
    ) {
        self.update_entry(id, |entry| {
            entry.end(relay);
            entry.advance_to_next_target(now);
        });
        if self.get(id).is_some_and(DepositEntry::is_done) {
            self.forget(id);
        }
    }

    /// Defers this relay until `from` and moves on to the next one.
    pub(in crate::relays) fn defer(
        &mut self,
        id: &EnvelopeId,
        relay: &RelayKey,
        from: MonoMillis,
        now: MonoMillis,
    ) {
        self.update_entry(id, |entry| {
            entry.advance_to_next_target(now);
            if let Some(place) = entry.target_mut(relay) {
                (place.state, place.from) = (TargetState::Deferred, from);
            }
        });
    }
}

impl DepositEntry {
    /// Returns a relay's refusal for lack of room, unless another relay has taken the envelope.
    pub(super) fn lack_of_room(&self) -> Option<DepositRefusal> {
        use DepositRefusal::{Busy, Full, NoRoom};
        let mut refusals = self.targets.iter().filter_map(|place| place.refusal);
        let is_open = self.targets.iter().all(|place| place.state != TargetState::Done);
        refusals.find(|reason| is_open && matches!(reason, Busy | Full | NoRoom))
    }

    fn target_mut(&mut self, relay: &RelayKey) -> Option<&mut DepositTarget> {
        self.targets.iter_mut().find(|place| place.relay == *relay)
    }

    fn end(&mut self, relay: &RelayKey) {
        if let Some(place) = self.target_mut(relay) {
            place.state = TargetState::Done;
        }
    }

    fn advance_to_next_target(&mut self, now: MonoMillis) {
        let waiting = |place: &&mut DepositTarget| place.state == TargetState::Waiting;
        if let Some(place) = self.targets.iter_mut().find(waiting) {
            place.from = place.from.min(now);
        }
    }

    fn is_done(&self) -> bool {
        self.targets.iter().all(|place| place.state == TargetState::Done)
    }
}

/// Deduplicated queue of contacts for whom the store may hold envelopes that are not in
/// [`DepositQueue`].
#[derive(Default)]
pub(in crate::relays) struct ScanQueue {
    pub(super) order: VecDeque<IdentityKey>,
    /// Scan cursor per contact.
    after: BTreeMap<IdentityKey, Option<EnvelopeId>>,
}

impl ScanQueue {
    /// Schedules a full scan of the envelopes held for a contact.
    pub(in crate::relays) fn add(&mut self, contact: IdentityKey) {
        if self.after.insert(contact, None).is_none() {
            self.order.push_back(contact);
        }
    }

    pub(super) fn pop(&mut self) -> Option<(IdentityKey, Option<EnvelopeId>)> {
        let contact = self.order.pop_front()?;
        Some((contact, self.after.remove(&contact).flatten()))
    }

    /// Requeues a contact returned by [`ScanQueue::pop`], at the front if `at_once` and otherwise
    /// at the back.
    pub(super) fn requeue(
        &mut self,
        contact: IdentityKey,
        after: Option<EnvelopeId>,
        at_once: bool,
    ) {
        self.after.insert(contact, after);
        if at_once {
            self.order.push_front(contact);
        } else {
            self.order.push_back(contact);
        }
    }
}
