//! Depositing envelopes at their recipients' relays.

mod queue;

use core::time::Duration;
use std::collections::BTreeSet;

use tortalk_keys::card::MailboxKind;
use tortalk_keys::relay::RelayAddress;
use tortalk_model::entropy::{self, Entropy};
use tortalk_model::limits::relay::{
    CARRIED_TO_RELAY_AFTER, NEXT_RELAY_AFTER, RECEIPT_WAIT_MAX, RECEIPT_WAIT_MIN, WINDOW_BYTES_MAX,
    WINDOW_MAX,
};
use tortalk_model::{EnvelopeId, IdentityKey, MessageId, MonoMillis, RelayKey, UnixMillis};

use super::{InFlightDeposit, RelayState, Relays, Window};
use crate::contact_book::ContactState;
use crate::mesh::Mesh;
use crate::relay_io::{DepositRefusal, RelayAction};
use crate::step::Step;
use crate::store_read::Read;
use crate::store_write::{HeldEnvelope, Purpose};
use queue::{DepositEntry, DepositTarget, TargetState};
pub(super) use queue::{DepositQueue, ScanQueue};

/// Page size for reading the ids of held envelopes.
const PAGE: usize = 128;
/// Maximum contacts whose pending envelopes are queried before one commit.
const CONTACTS_PER_PASS: usize = 64;
/// Maximum alternative addresses remembered per relay.
const ADDRESSES_MAX: usize = 3;

/// Strategy for depositing at a recipient's relays.
#[derive(Clone, Copy, PartialEq, Eq)]
enum DepositStrategy {
    /// One after another, until one has stored the envelope.
    InOrder,
    /// At all of them.
    Everywhere,
}

/// Samples a delay uniformly between the minimum and maximum receipt delay.
fn receipt_wait(random: &mut dyn Entropy) -> Duration {
    let random = f64::from(u32::from_be_bytes(entropy::array(random))) / f64::from(u32::MAX);
    RECEIPT_WAIT_MIN + (RECEIPT_WAIT_MAX - RECEIPT_WAIT_MIN).mul_f64(random)
}

impl RelayState {
    fn window(&mut self, contact: IdentityKey) -> &mut Window {
        self.windows.entry(self.through_tor.then_some(contact)).or_default()
    }

    fn has_room(&mut self, contact: IdentityKey, len: usize) -> bool {
        let window = self.window(contact);
        window.count < WINDOW_MAX && window.bytes + len <= WINDOW_BYTES_MAX
    }

    /// Returns true if the relay's shared window is full.
    fn is_full(&self) -> bool {
        let all = self.windows.get(&None).filter(|_| !self.through_tor);
        all.is_some_and(|window| window.count >= WINDOW_MAX || window.bytes >= WINDOW_BYTES_MAX)
    }

    pub(super) fn record_deposit(&mut self, id: EnvelopeId, left: InFlightDeposit) {
        if let Some(before) = self.unanswered.remove(&id) {
            self.release_window(&before);
        }
        let window = self.window(left.contact);
        (window.count, window.bytes) = (window.count + 1, window.bytes + left.len);
        self.deposit_count += 1;
        self.unanswered.insert(id, InFlightDeposit { number: self.deposit_count, ..left });
    }

    fn release_window(&mut self, left: &InFlightDeposit) {
        let window = self.window(left.contact);
        (window.count, window.bytes) = (window.count - 1, window.bytes - left.len);
    }

    /// Removes an answered deposit and restarts the timeouts of later ones, since a slow connection
    /// does not mean that the relay is unresponsive.
    pub(super) fn remove_answered(
        &mut self,
        id: &EnvelopeId,
        now: MonoMillis,
    ) -> Option<InFlightDeposit> {
        let left = self.unanswered.remove(id)?;
        self.release_window(&left);
        let later = self.unanswered.values_mut().filter(|other| other.number > left.number);
        later.for_each(|other| other.since = now);
        Some(left)
    }
}

impl Relays {
    /// Retries a contact's deposits after a sealed message from them arrived. They are active, so
    /// their relays now have a mailbox that may have been missing.
    // req: RLC-16
    pub(crate) fn on_contact_active(&mut self, contact: &IdentityKey, now: MonoMillis) {
        self.deposits.requeue_deferred_for(contact, now);
        self.changed = true;
    }

    /// Re-evaluates a contact's deposits after they became ready or unready for direct delivery.
    pub(crate) fn on_link_readiness_changed(&mut self, contact: &IdentityKey) {
        self.deposits.recheck_contact(contact);
    }

    /// Registers a relay address for use. Our own relays are left unchanged.
    pub(super) fn learn_relay(&mut self, address: &RelayAddress) {
        let through_tor = self.known.values().any(|relay| relay.through_tor);
        let new = || RelayState { through_tor, ..RelayState::new(address.clone(), false) };
        let relay = self.known.entry(address.key()).or_insert_with(new);
        let known =
            relay.own || relay.address == *address || relay.alternative_addresses.contains(address);
        if !known && relay.alternative_addresses.len() < ADDRESSES_MAX {
            relay.alternative_addresses.push_back(address.clone());
        }
    }

    /// Returns true if an envelope waits for a relay that has not failed.
    pub(crate) fn can_deposit(&self, id: &EnvelopeId) -> bool {
        let mut targets = self.deposits.get(id).into_iter().flat_map(|entry| &entry.targets);
        targets.any(|target| !self.has_failed(&target.relay))
    }

    /// Returns the own envelopes whose relays have all failed, each with its recipient and the
    /// relays that have yet to store it.
    pub(crate) fn stranded_deposits(
        &self,
    ) -> impl Iterator<Item = (EnvelopeId, IdentityKey, Vec<RelayKey>)> {
        self.deposits.entries.values().filter_map(|entry| {
            let open = entry.targets.iter().filter(|place| place.state != TargetState::Done);
            let relays = Vec::from_iter(open.map(|place| place.relay));
            let is_own = entry.purpose != Purpose::Carried
                && self.signal(&entry.contact, &entry.id).is_none();
            (is_own && relays.iter().all(|relay| self.has_failed(relay))).then_some((
                entry.id,
                entry.contact,
                relays,
            ))
        })
    }

    /// Ends a deposit for which a neighbour has brought the storage receipt. Returns its recipient
    /// and purpose, if it was still waiting.
    pub(crate) fn finish_stranded_deposit(
        &mut self,
        id: &EnvelopeId,
        relay: &RelayKey,
    ) -> Option<(IdentityKey, Purpose)> {
        let entry = self.deposits.get(id).map(|entry| (entry.contact, entry.purpose))?;
        self.deposits.record_stored(id, relay);
        self.changed = true;
        Some(entry)
    }

    /// Schedules a store scan for envelopes to deposit for this contact.
    pub(crate) fn queue_store_scan(&mut self, contact: IdentityKey) {
        self.unread.add(contact);
    }
}

impl Mesh {
    /// Returns the relays that had no room for a message at the last attempt, with the time of that
    /// attempt.
    ///
    /// # Errors
    ///
    /// If the store cannot be read.
    pub fn relays_without_room<R: Read>(
        &self,
        message_id: &MessageId,
        store: &R,
    ) -> Result<Vec<(RelayKey, UnixMillis)>, R::Error> {
        let id = store.outgoing(message_id)?.and_then(|message| message.envelope_id);
        let entry = id.and_then(|id| self.relays.deposits.get(&id));
        let places = entry.into_iter().flat_map(|entry| &entry.targets);
        Ok(places.filter_map(|place| Some((place.relay, place.no_room_at?))).collect())
    }

    /// Returns true if a relay has had no room for a message to this contact, and none has taken
    /// it.
    pub(crate) fn lacks_room_at_relays(&self, contact: &IdentityKey) -> bool {
        let mut entries = self.relays.deposits.entries_for(contact);
        entries.any(|entry| {
            matches!(entry.purpose, Purpose::Message(_)) && entry.lack_of_room().is_some()
        })
    }

    /// Returns the refusal with which a relay has turned away a message or a packet for this
    /// person for lack of room, if no relay has taken it since.
    pub fn relay_refusal(&self, to: &IdentityKey) -> Option<DepositRefusal> {
        let packets = &self.contact_book.members.held;
        let mut entries = self.relays.deposits.entries_for(to).filter(|entry| {
            matches!(entry.purpose, Purpose::Message(_)) || packets.contains_key(&entry.id)
        });
        entries.find_map(DepositEntry::lack_of_room)
    }

    /// Returns true if the last attempt to connect to this relay has failed.
    pub fn has_relay_failed(&self, relay: &RelayAddress) -> bool {
        self.relays.has_failed(&relay.key())
    }

    /// Returns the relays at which to deposit for a contact's mailbox of this kind.
    pub(crate) fn relays_of(&self, contact: &IdentityKey, kind: MailboxKind) -> Vec<RelayAddress> {
        if let Some(routes) = self.contact_book.parting_routes(contact) {
            return routes.relays.clone();
        }
        if let Some(card) = self.contact_book.member_route(contact) {
            return card.details.relays.clone();
        }
        self.contact_book.get(contact).map_or_else(Vec::new, |known| known.relays(kind))
    }

    /// Returns the keys of the relays at which we deposit for any mailbox of a contact.
    pub(crate) fn relay_keys_of(&self, contact: &IdentityKey) -> BTreeSet<RelayKey> {
        let kinds = [MailboxKind::Contact, MailboxKind::Intro].into_iter();
        kinds.flat_map(|kind| self.relays_of(contact, kind)).map(|relay| relay.key()).collect()
    }

    /// Returns a held envelope's recipient. For carried envelopes, only contacts' mailboxes can be
    /// resolved.
    fn recipient_of(&self, held: &HeldEnvelope) -> Option<IdentityKey> {
        if held.purpose != Purpose::Carried {
            return Some(held.contact);
        }
        let mailbox = Some(held.envelope.header().mailbox);
        let theirs = |known: &&ContactState| {
            known.card.as_ref().is_some_and(|card| card.contact_mailbox() == mailbox)
        };
        self.contact_book.all().find(theirs).map(|known| known.contact.identity)
    }

    /// Queues a newly held envelope for deposit.
    pub(crate) fn deposit_at_relays(&mut self, held: &HeldEnvelope, now: MonoMillis) {
        self.queue_deposit(now, held, DepositStrategy::InOrder);
    }

    /// Queues an envelope for deposit at all relays, for a timed retry.
    pub(crate) fn deposit_at_all_relays(&mut self, held: &HeldEnvelope, now: MonoMillis) {
        self.queue_deposit(now, held, DepositStrategy::Everywhere);
        self.relays.fetch_card_soon(held.contact);
    }

    /// Re-evaluates the relays of changed contacts.
    pub(super) fn apply_contact_changes<R: Read>(
        &mut self,
        step: &Step<'_, R>,
    ) -> Result<(), R::Error> {
        for contact in core::mem::take(&mut self.relays.changed_contacts) {
            self.retarget_deposits(step, &contact)?;
            self.relays.queue_store_scan(contact);
            self.relays.card_fetches.schedule_now(contact);
            self.relays.changed = true;
        }
        Ok(())
    }

    /// Adds an envelope to the deposit queue, if it is eligible.
    fn queue_deposit(&mut self, now: MonoMillis, held: &HeldEnvelope, turns: DepositStrategy) {
        let id = held.envelope.id();
        let Some(contact) =
            self.recipient_of(held).filter(|who| self.contact_book.may_send(who, &id))
        else {
            return;
        };
        let kind = if held.is_for_stranger() { MailboxKind::Intro } else { MailboxKind::Contact };
        // A request to a member mailbox has relays only while its recipient is a fellow member.
        let members = (!matches!(held.purpose, Purpose::Message(_)))
            .then_some(&self.contact_book.members)
            .filter(|members| kind == MailboxKind::Contact || members.held.contains_key(&id));
        let relays = members
            .and_then(|members| members.relays_of(&contact, held.envelope.header().mailbox))
            .map_or_else(|| self.relays_of(&contact, kind), <[_]>::to_vec);
        if relays.is_empty() {
            return;
        }
        if !self.relays.deposits.has_room_for(&contact) && !self.relays.deposits.contains(&id) {
            if held.purpose != Purpose::Carried {
                self.relays.queue_store_scan(contact);
            }
            return;
        }
        // req: RLC-15
        let everywhere = turns == DepositStrategy::Everywhere;
        let mut places = Vec::with_capacity(relays.len());
        let mut from = now;
        // Give the origin time to deposit it, and carriers time to meet the recipient.
        // req: RLC-23
        if held.purpose == Purpose::Carried {
            from = from + CARRIED_TO_RELAY_AFTER;
        }
        for address in &relays {
            self.relays.learn_relay(address);
            places.push(DepositTarget {
                relay: address.key(),
                from,
                state: TargetState::Waiting,
                no_room_at: None,
                refusal: None,
                refusals: 0,
            });
            // req: RLC-15
            if !everywhere && !self.relays.has_failed(&address.key()) {
                from = from + NEXT_RELAY_AFTER;
            }
        }
        let (purpose, len) = (held.purpose, held.envelope.as_bytes().len());
        let (since, through_tor_from) = (now, None);
        let look = None;
        let entry = DepositEntry {
            id,
            contact,
            purpose,
            kind,
            len,
            everywhere,
            targets: places,
            since,
            through_tor_from,
            check_at: look,
        };
        self.relays.deposits.insert(entry);
        self.relays.changed = true;
    }

    /// Requeues a contact's deposits if their relays have changed.
    // req: RLC-13
    fn retarget_deposits<R: Read>(
        &mut self,
        step: &Step<'_, R>,
        contact: &IdentityKey,
    ) -> Result<(), R::Error> {
        self.relays.deposits.recheck_contact(contact);
        let [for_intro, for_contact] = [MailboxKind::Intro, MailboxKind::Contact].map(|kind| {
            self.relays_of(contact, kind).iter().map(RelayAddress::key).collect::<Vec<_>>()
        });
        let moved = self.relays.deposits.entries_for(contact).filter(|entry| {
            let relays = if entry.kind == MailboxKind::Intro { &for_intro } else { &for_contact };
            !entry.targets.iter().map(|p| &p.relay).eq(relays)
        });
        let moved: Vec<(EnvelopeId, bool)> = moved.map(|e| (e.id, e.everywhere)).collect();
        for (id, everywhere) in moved {
            self.relays.deposits.forget(&id);
            let turns =
                if everywhere { DepositStrategy::Everywhere } else { DepositStrategy::InOrder };
            if let Some(held) = self.relays.queued_envelope(step, contact, &id)? {
                self.queue_deposit(step.now.mono, &held, turns);
            }
        }
        Ok(())
    }

    /// Refills the deposit queue from the store as far as there is room.
    pub(super) fn refill_deposit_queue<R: Read>(
        &mut self,
        step: &mut Step<'_, R>,
    ) -> Result<(), R::Error> {
        let mut without_place = 0;
        for _ in 0..self.relays.unread.order.len().min(CONTACTS_PER_PASS) {
            if self.relays.deposits.is_full() {
                return Ok(());
            }
            let Some((contact, after)) = self.relays.unread.pop() else { return Ok(()) };
            let is_addressee = self.contact_book.is_accepted(&contact)
                || self.contact_book.partings.contains_key(&contact);
            let is_member = self.contact_book.members.cards.contains_key(&contact)
                || self.contact_book.members.admins.contains_key(&contact);
            if !is_member && (!is_addressee || self.relay_keys_of(&contact).is_empty()) {
                continue;
            }
            if !self.relays.deposits.has_room_for(&contact) {
                self.relays.unread.requeue(contact, after, false);
                without_place += 1;
                continue;
            }
            let page = step.store.pending_for(&contact, after, PAGE)?;
            if page.len() == PAGE {
                self.relays.unread.requeue(contact, page.last().copied(), true);
            }
            for id in &page {
                if self.relays.deposits.contains(id) {
                    continue;
                }
                let Some(held) = step.envelope(id)? else { continue };
                // If a relay has already stored it, it waits there until its next retry.
                if !step.store.is_left_at_relay(id)? {
                    self.queue_deposit(step.now.mono, &held, DepositStrategy::InOrder);
                }
            }
            if !page.is_empty() {
                // Continue right after other pending work.
                self.relays.changed = true;
                return Ok(());
            }
        }
        // Few contacts can be over their queue limit, so one pass has covered them all.
        self.relays.changed |= self.relays.unread.order.len() > without_place;
        Ok(())
    }

    /// Sends the deposits that are due to relays that are up, and adds all relays with due deposits
    /// to `wanted`.
    pub(super) fn send_due_deposits<R: Read>(
        &mut self,
        step: &mut Step<'_, R>,
        wanted: &mut BTreeSet<RelayKey>,
    ) -> Result<(), R::Error> {
        let now = step.now.mono;
        while let Some(number) = self.relays.deposits.pop(now) {
            self.update_due_targets(number, now);
        }
        for relay in self.relays.deposits.due_relays().collect::<Vec<_>>() {
            wanted.insert(relay);
            self.send_deposits_to(step, relay)?;
        }
        if let Some(next) = self.relays.deposits.next_check() {
            self.relays.wake(next);
        }
        self.relays.deposits.receipts_wait.retain(|_, until| now < *until);
        Ok(())
    }

    /// Determines the relays at which an entry is due now, and when to check it again.
    fn update_due_targets(&mut self, number: u64, now: MonoMillis) {
        let Some(entry) = self.relays.deposits.entries.get(&number) else { return };
        let (id, contact, purpose) = (entry.id, entry.contact, entry.purpose);
        if !self.contact_book.may_send(&contact, &id) {
            self.relays.deposits.forget(&id);
            return;
        }
        let direct_until = self.direct_only_until(&id, &contact, purpose, now);
        let mut look = direct_until;
        for index in 0.. {
            let Some((relay, from)) = self.deposit_target(number, index, now) else { break };
            let is_due = direct_until.is_none() && from.is_some_and(|from| from <= now);
            if let Some(from) = from.filter(|from| now < *from) {
                look = Some(look.map_or(from, |look| look.min(from)));
            }
            self.relays.deposits.set_due(number, &relay, is_due);
        }
        self.relays.deposits.schedule(number, look);
    }

    /// Returns the end of the direct-first period, during which the envelope goes to no relay.
    // req: RLC-14
    fn direct_only_until(
        &self,
        id: &EnvelopeId,
        contact: &IdentityKey,
        purpose: Purpose,
        now: MonoMillis,
    ) -> Option<MonoMillis> {
        if purpose == Purpose::Carried || self.relays.signal(contact, id).is_some() {
            return None;
        }
        self.links
            .goes_direct_until(id, contact, now)
            .filter(|_| !self.links.is_hurried(contact, now))
    }

    /// Returns the relay of an entry's target at `index`, and the earliest deposit time if it is
    /// still pending.
    fn deposit_target(
        &mut self,
        number: u64,
        index: usize,
        now: MonoMillis,
    ) -> Option<(RelayKey, Option<MonoMillis>)> {
        let leaving = &mut self.relays.deposits;
        let entry = leaving.entries.get_mut(&number)?;
        let place = entry.targets.get(index)?;
        let (relay, from) = (place.relay, place.from);
        if matches!(place.state, TargetState::InFlight | TargetState::Done) {
            return Some((relay, None));
        }
        let through_tor = self.relays.known.get(&relay).is_some_and(|relay| relay.through_tor);
        let signal = self.relays.signals.get(&entry.contact).map(|held| held.envelope.id());
        let is_receipt = entry.purpose == Purpose::Receipt && signal != Some(entry.id);
        if now < from || !is_receipt || !through_tor {
            return Some((relay, Some(from)));
        }
        // One delay covers all receipts queued in the meantime. Not even a connection is opened
        // before it ends.
        // req: TOR-20
        let from = *entry.through_tor_from.get_or_insert_with(|| {
            let wait = || entry.since + receipt_wait(&mut *self.entropy);
            *leaving.receipts_wait.entry(entry.contact).or_insert_with(wait)
        });
        Some((relay, Some(from)))
    }

    /// Sends a relay its due deposits in order, while it is up and its window has room.
    fn send_deposits_to<R: Read>(
        &mut self,
        step: &mut Step<'_, R>,
        relay: RelayKey,
    ) -> Result<(), R::Error> {
        let (mut last, awaited) = (None, self.backlog_awaited_until(&relay, step.now.mono));
        while let Some(number) = self.relays.deposits.next_due(&relay, last) {
            last = Some(number);
            let Some(known) = self.relays.known.get_mut(&relay) else { return Ok(()) };
            if known.up.is_none() || known.is_full() {
                return Ok(());
            }
            let Some(entry) = self.relays.deposits.entries.get(&number) else { continue };
            let (of, contact, purpose, len) = (entry.id, entry.contact, entry.purpose, entry.len);
            if !known.has_room(contact, len) {
                continue;
            }
            let known = self.contact_book.get(&contact);
            let can_change_key = known.is_some_and(|known| known.contact.recovery.hash.is_some());
            if let Some(until) = awaited.filter(|_| can_change_key) {
                self.relays.wake(until);
                continue;
            }
            // The recipient may have connected since the entry became due.
            if self.direct_only_until(&of, &contact, purpose, step.now.mono).is_some() {
                self.update_due_targets(number, step.now.mono);
                continue;
            }
            // req: GKY-08
            if self.contact_book.members.kept_from_relays.contains(&of) {
                self.contact_book.members.outdated.push(of);
                self.relays.deposits.forget(&of);
                continue;
            }
            let held = self.relays.queued_envelope(step, &contact, &of)?;
            let held = held.filter(|_| self.contact_book.may_send(&contact, &of));
            let Some(HeldEnvelope { envelope, stamp, .. }) = held else {
                self.relays.deposits.forget(&of);
                continue;
            };
            self.relays.deposits.mark_in_flight(number, &relay);
            let (number, since) = (0, step.now.mono);
            let left = InFlightDeposit {
                held_id: of,
                contact,
                purpose,
                len,
                number,
                since,
                resealed: false,
            };
            if let Some(known) = self.relays.known.get_mut(&relay) {
                known.record_deposit(of, left);
            }
            step.ready.relays.push(RelayAction::Deposit { relay, envelope, stamp });
        }
        Ok(())
    }
}
