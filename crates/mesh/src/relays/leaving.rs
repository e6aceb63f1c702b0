//! Leaving envelopes at the relays of those whom they are for.

mod queue;

use core::time::Duration;
use std::collections::BTreeSet;

use tortalk_keys::card::Card;
use tortalk_keys::invite::Invite;
use tortalk_keys::relay::RelayAddress;
use tortalk_model::entropy::{self, Entropy};
use tortalk_model::limits::relay::{
    CARRIED_TO_RELAY_AFTER, NEXT_RELAY_AFTER, RECEIPT_WAIT_MAX, RECEIPT_WAIT_MIN, WINDOW_BYTES_MAX,
    WINDOW_MAX,
};
use tortalk_model::{EnvelopeId, IdentityKey, MessageId, MonoMillis, RelayKey, UnixMillis};

use super::{Left, Relay, Relays, Window};
use crate::mesh::Mesh;
use crate::people::Known;
use crate::read::Read;
use crate::relay::RelayAction;
use crate::step::Step;
use crate::write::{HeldEnvelope, Purpose};
use queue::{Entry, Place, PlaceState};
pub(super) use queue::{Leaving, Unread};

/// Ids of held envelopes that are read at once.
const PAGE: usize = 128;
/// Contacts for whom the store is asked before one commit.
const ASKED_FOR: usize = 64;
/// Further addresses of one relay that are remembered.
const ADDRESSES_MAX: usize = 3;

/// How an envelope is left at several relays.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Turns {
    /// One after the other, until one has stored it.
    InOrder,
    /// At all of them.
    Everywhere,
}

/// A time drawn evenly from the shortest wait to the longest.
fn receipt_wait(random: &mut dyn Entropy) -> Duration {
    let random = f64::from(u32::from_be_bytes(entropy::array(random))) / f64::from(u32::MAX);
    RECEIPT_WAIT_MIN + (RECEIPT_WAIT_MAX - RECEIPT_WAIT_MIN).mul_f64(random)
}

impl Relay {
    fn window(&mut self, contact: IdentityKey) -> &mut Window {
        self.windows.entry(self.through_tor.then_some(contact)).or_default()
    }

    fn has_room(&mut self, contact: IdentityKey, len: usize) -> bool {
        let window = self.window(contact);
        window.count < WINDOW_MAX && window.bytes + len <= WINDOW_BYTES_MAX
    }

    /// Whether it takes nothing more before it has answered, whoever it is for.
    fn is_full(&self) -> bool {
        let all = self.windows.get(&None).filter(|_| !self.through_tor);
        all.is_some_and(|window| window.count >= WINDOW_MAX || window.bytes >= WINDOW_BYTES_MAX)
    }

    pub(super) fn note_left(&mut self, id: EnvelopeId, left: Left) {
        if let Some(before) = self.unanswered.remove(&id) {
            self.take_off(&before);
        }
        let window = self.window(left.contact);
        (window.count, window.bytes) = (window.count + 1, window.bytes + left.len);
        self.left += 1;
        self.unanswered.insert(id, Left { number: self.left, ..left });
    }

    fn take_off(&mut self, left: &Left) {
        let window = self.window(left.contact);
        (window.count, window.bytes) = (window.count - 1, window.bytes - left.len);
    }

    /// Takes off what is answered. A slow line is not a silent relay: what was sent
    /// later waits from now.
    pub(super) fn answered(&mut self, id: &EnvelopeId, now: MonoMillis) -> Option<Left> {
        let left = self.unanswered.remove(id)?;
        self.take_off(&left);
        let later = self.unanswered.values_mut().filter(|other| other.number > left.number);
        later.for_each(|other| other.since = now);
        Some(left)
    }
}

impl Relays {
    /// Something sealed by a contact has come: they are there, and their relays have a mailbox
    /// of theirs that these may have lacked.
    // req: RLC-16
    pub(crate) fn is_heard_of(&mut self, contact: &IdentityKey, now: MonoMillis) {
        self.leaving.begin_again_for(contact, now);
        self.changed = true;
    }

    /// A contact is ready to take envelopes directly, or is not any more.
    pub(crate) fn came_or_went(&mut self, contact: &IdentityKey) {
        self.leaving.look_at_all_of(contact);
    }

    /// Notes a relay that is used from now on; an own one stays as it is.
    pub(super) fn learn_relay(&mut self, address: &RelayAddress) {
        let through_tor = self.known.values().any(|relay| relay.through_tor);
        let new = || Relay { through_tor, ..Relay::new(address.clone(), false) };
        let relay = self.known.entry(address.key()).or_insert_with(new);
        let known = relay.own || relay.address == *address || relay.elsewhere.contains(address);
        if !known && relay.elsewhere.len() < ADDRESSES_MAX {
            relay.elsewhere.push_back(address.clone());
        }
    }

    /// The store may hold envelopes for this contact that are to be left.
    pub(super) fn look_for_envelopes_for(&mut self, contact: IdentityKey) {
        self.unread.add(contact);
    }
}

impl Mesh {
    /// Relays that had no room for a message when it was to be left there last, and when that
    /// was.
    ///
    /// # Errors
    /// When the store cannot be read.
    pub fn relays_without_room<R: Read>(
        &self,
        message_id: &MessageId,
        store: &R,
    ) -> Result<Vec<(RelayKey, UnixMillis)>, R::Error> {
        let id = store.outgoing(message_id)?.and_then(|message| message.envelope_id);
        let entry = id.and_then(|id| self.relays.leaving.get(&id));
        let places = entry.into_iter().flat_map(|entry| &entry.places);
        Ok(places.filter_map(|place| Some((place.relay, place.no_room_at?))).collect())
    }

    /// Where envelopes for this contact are left: at the relays of their card, or
    /// of their invite while there is no card.
    // req: RLC-13
    pub(super) fn relays_of(&self, contact: &IdentityKey) -> Vec<RelayAddress> {
        let Some(known) = self.people.get(contact) else { return Vec::new() };
        if let Some(card) = &known.card {
            return card.contact().map_or_else(Vec::new, |part| part.relays.clone());
        }
        // Both mailboxes of theirs are there.
        let before = known.contact.recovery.ask_by.as_deref().map(Card::reread);
        if let Some(part) = before.as_ref().and_then(|card| card.as_ref().ok()?.contact()) {
            return part.relays.clone();
        }
        match known.contact.invite.as_deref().map(Invite::parse) {
            Some(Ok(Invite::Full { relays, .. })) => relays,
            _ => Vec::new(),
        }
    }

    /// For whom a held envelope is; of what is carried only contacts' mailboxes are
    /// known.
    fn recipient_of(&self, held: &HeldEnvelope) -> Option<IdentityKey> {
        if held.purpose != Purpose::Carried {
            return Some(held.contact);
        }
        let mailbox = Some(held.envelope.header().mailbox);
        let theirs = |known: &&Known| {
            known.card.as_ref().is_some_and(|card| card.contact_mailbox() == mailbox)
        };
        self.people.all().find(theirs).map(|known| known.contact.identity)
    }

    /// An envelope is held from now on, and may be left at relays.
    pub(crate) fn leave_at_relays(&mut self, held: &HeldEnvelope, now: MonoMillis) {
        self.leave(now, held, Turns::InOrder);
    }

    /// A timed try: whatever did not work has another chance.
    pub(crate) fn leave_at_all_relays(&mut self, held: &HeldEnvelope, now: MonoMillis) {
        self.leave(now, held, Turns::Everywhere);
        self.relays.read_drop_soon(held.contact);
    }

    /// Looks at the relays of contacts who have changed.
    pub(super) fn follow_contacts<R: Read>(&mut self, step: &Step<'_, R>) -> Result<(), R::Error> {
        for contact in core::mem::take(&mut self.relays.others) {
            self.leave_elsewhere(step, &contact)?;
            self.relays.look_for_envelopes_for(contact);
            self.relays.reading.look_at(contact);
            self.relays.changed = true;
        }
        Ok(())
    }

    /// Notes an envelope that may be left at relays.
    fn leave(&mut self, now: MonoMillis, held: &HeldEnvelope, turns: Turns) {
        let id = held.envelope.id();
        let Some(contact) = self.recipient_of(held).filter(|who| self.people.is_accepted(who))
        else {
            return;
        };
        let relays = self.relays_of(&contact);
        if relays.is_empty() {
            return;
        }
        if !self.relays.leaving.has_place_for(&contact) && !self.relays.leaving.contains(&id) {
            if held.purpose != Purpose::Carried {
                self.relays.look_for_envelopes_for(contact);
            }
            return;
        }
        // req: RLC-15
        let everywhere = turns == Turns::Everywhere;
        let mut places = Vec::with_capacity(relays.len());
        let mut from = now;
        // Its origin has its turn first, and whoever carries it may meet them.
        // req: RLC-23
        if held.purpose == Purpose::Carried {
            from = from + CARRIED_TO_RELAY_AFTER;
        }
        for address in &relays {
            self.relays.learn_relay(address);
            places.push(Place {
                relay: address.key(),
                from,
                state: PlaceState::Waiting,
                no_room_at: None,
            });
            // req: RLC-15
            if !everywhere {
                from = from + NEXT_RELAY_AFTER;
            }
        }
        let (purpose, len) = (held.purpose, held.envelope.as_bytes().len());
        let (since, through_tor_from) = (now, None);
        let look = None;
        let entry =
            Entry { id, contact, purpose, len, everywhere, places, since, through_tor_from, look };
        self.relays.leaving.insert(entry);
        self.relays.changed = true;
    }

    /// A contact's relays may be others now: what waits for earlier ones is noted
    /// anew.
    // req: RLC-13
    fn leave_elsewhere<R: Read>(
        &mut self,
        step: &Step<'_, R>,
        contact: &IdentityKey,
    ) -> Result<(), R::Error> {
        let relays: Vec<RelayKey> = self.relays_of(contact).iter().map(RelayAddress::key).collect();
        self.relays.leaving.look_at_all_of(contact);
        let theirs = self.relays.leaving.of(contact);
        let moved = theirs.filter(|entry| !entry.places.iter().map(|p| &p.relay).eq(&relays));
        let moved: Vec<(EnvelopeId, bool)> = moved.map(|e| (e.id, e.everywhere)).collect();
        for (id, everywhere) in moved {
            self.relays.leaving.forget(&id);
            let turns = if everywhere { Turns::Everywhere } else { Turns::InOrder };
            if let Some(held) = step.envelope(&id)? {
                self.leave(step.now.mono, &held, turns);
            }
        }
        Ok(())
    }

    /// Reads on in the store, as far as there is room.
    pub(super) fn find_what_to_leave<R: Read>(
        &mut self,
        step: &mut Step<'_, R>,
    ) -> Result<(), R::Error> {
        let mut without_place = 0;
        for _ in 0..self.relays.unread.order.len().min(ASKED_FOR) {
            if self.relays.leaving.is_full() {
                return Ok(());
            }
            let Some((contact, after)) = self.relays.unread.pop() else { return Ok(()) };
            if !self.people.is_accepted(&contact) || self.relays_of(&contact).is_empty() {
                continue;
            }
            if !self.relays.leaving.has_place_for(&contact) {
                self.relays.unread.put_back(contact, after, false);
                without_place += 1;
                continue;
            }
            let page = step.store.pending_for(&contact, after, PAGE)?;
            if page.len() == PAGE {
                self.relays.unread.put_back(contact, page.last().copied(), true);
            }
            for id in &page {
                if self.relays.leaving.contains(id) {
                    continue;
                }
                let Some(held) = step.envelope(id)? else { continue };
                // A relay has stored it: it waits there for its next try.
                if !step.store.is_left_at_relay(id)? {
                    self.leave(step.now.mono, &held, Turns::InOrder);
                }
            }
            if !page.is_empty() {
                // The rest comes at once, after what else there is to do.
                self.relays.changed = true;
                return Ok(());
            }
        }
        // Those without a place are few: of so many contacts all have been asked for.
        self.relays.changed |= self.relays.unread.order.len() > without_place;
        Ok(())
    }

    /// Leaves what is due at relays that are up; the others are wanted.
    pub(super) fn leave_what_is_due<R: Read>(
        &mut self,
        step: &mut Step<'_, R>,
        wanted: &mut BTreeSet<RelayKey>,
    ) -> Result<(), R::Error> {
        let now = step.now.mono;
        while let Some(number) = self.relays.leaving.pop(now) {
            self.find_due_places(number, now);
        }
        for relay in self.relays.leaving.due_relays().collect::<Vec<_>>() {
            wanted.insert(relay);
            self.leave_at(step, relay)?;
        }
        if let Some(next) = self.relays.leaving.next_look() {
            self.relays.wake(next);
        }
        self.relays.leaving.receipts_wait.retain(|_, until| now < *until);
        Ok(())
    }

    /// Finds out at which relays an entry is to be left now, and when to look again.
    fn find_due_places(&mut self, number: u64, now: MonoMillis) {
        let Some(entry) = self.relays.leaving.entries.get(&number) else { return };
        let (id, contact, purpose) = (entry.id, entry.contact, entry.purpose);
        if !self.people.is_accepted(&contact) {
            self.relays.leaving.forget(&id);
            return;
        }
        let direct_until = self.is_for_them_alone_until(&id, &contact, purpose, now);
        let mut look = direct_until;
        for index in 0.. {
            let Some((relay, from)) = self.turn_of(number, index, now) else { break };
            let is_due = direct_until.is_none() && from.is_some_and(|from| from <= now);
            if let Some(from) = from.filter(|from| now < *from) {
                look = Some(look.map_or(from, |look| look.min(from)));
            }
            self.relays.leaving.set_due(number, &relay, is_due);
        }
        self.relays.leaving.look_later(number, look);
    }

    /// Until when an envelope waits for its linked recipient and goes to no relay.
    // req: RLC-14
    fn is_for_them_alone_until(
        &self,
        id: &EnvelopeId,
        contact: &IdentityKey,
        purpose: Purpose,
        now: MonoMillis,
    ) -> Option<MonoMillis> {
        if purpose == Purpose::Carried {
            return None;
        }
        self.links.goes_direct_until(id, contact, now)
    }

    /// The relay of one place of an entry, and from when on it is to be left there, if it is.
    fn turn_of(
        &mut self,
        number: u64,
        index: usize,
        now: MonoMillis,
    ) -> Option<(RelayKey, Option<MonoMillis>)> {
        let leaving = &mut self.relays.leaving;
        let entry = leaving.entries.get_mut(&number)?;
        let place = entry.places.get(index)?;
        let (relay, from) = (place.relay, place.from);
        if matches!(place.state, PlaceState::Asked | PlaceState::Done) {
            return Some((relay, None));
        }
        let through_tor = self.relays.known.get(&relay).is_some_and(|relay| relay.through_tor);
        if now < from || entry.purpose != Purpose::Receipt || !through_tor {
            return Some((relay, Some(from)));
        }
        // Once for all that gather meanwhile. Not even a connection begins before.
        // req: TOR-20
        let from = *entry.through_tor_from.get_or_insert_with(|| {
            let wait = || entry.since + receipt_wait(&mut *self.entropy);
            *leaving.receipts_wait.entry(entry.contact).or_insert_with(wait)
        });
        Some((relay, Some(from)))
    }

    /// Leaves at a relay what is due there, in its order, as far as the relay is up and has
    /// room for it.
    fn leave_at<R: Read>(
        &mut self,
        step: &mut Step<'_, R>,
        relay: RelayKey,
    ) -> Result<(), R::Error> {
        let mut last = None;
        while let Some(number) = self.relays.leaving.next_due(&relay, last) {
            last = Some(number);
            let Some(known) = self.relays.known.get_mut(&relay) else { return Ok(()) };
            if known.up.is_none() || known.is_full() {
                return Ok(());
            }
            let Some(entry) = self.relays.leaving.entries.get(&number) else { continue };
            let (of, contact, purpose, len) = (entry.id, entry.contact, entry.purpose, entry.len);
            if !known.has_room(contact, len) {
                continue;
            }
            // They may have come since this was found out.
            if self.is_for_them_alone_until(&of, &contact, purpose, step.now.mono).is_some() {
                self.find_due_places(number, step.now.mono);
                continue;
            }
            let held = if self.people.is_accepted(&contact) { step.envelope(&of)? } else { None };
            let Some(HeldEnvelope { envelope, stamp, .. }) = held else {
                self.relays.leaving.forget(&of);
                continue;
            };
            self.relays.leaving.asked(number, &relay);
            let (number, since) = (0, step.now.mono);
            let left = Left { of, contact, purpose, len, number, since, resealed: false };
            if let Some(known) = self.relays.known.get_mut(&relay) {
                known.note_left(of, left);
            }
            step.ready.relays.push(RelayAction::Deposit { relay, envelope, stamp });
        }
        Ok(())
    }
}
