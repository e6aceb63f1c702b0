//! Whether a message could go on: what is true of people, networks and relays,
//! whatever the machines believe.
//!
//! A message moves when a relay of its recipient's has it, and when its recipient
//! has it. A way on is **open** to it at a moment when one of these holds:
//!
//! - **A link.** A connection between sender and recipient stands, authenticated at
//!   both ends, packets get through both ways, and the recipient deals with them.
//! - **One network.** Both are in one network with nothing between them, so that such
//!   a link could stand.
//! - **To the relay.** The message is at no relay; the sender reaches one of the
//!   recipient's, and that knows the recipient's mailbox, or the recipient reaches it
//!   too and could register there; and a sealing key of the recipient's is valid that
//!   the recipient has shown to anybody, or could show now.
//! - **From the relay.** A relay has the message, and the recipient reaches it.
//!
//! Everybody who takes part is **at work**: a device is on and awake, can write to its
//! disk, and its clock is right within an hour; a relay is up, with a clock that is
//! right within an hour.
//!
//! A device **reaches** a relay when it has a network and nothing but its machine
//! keeps it from being connected: not while its driver waits before another try.
//!
//! People who carry for others open no way here: nobody can promise that they meet.

use tortalk_model::UnixMillis;

use super::World;
use crate::device::Disk;
use crate::ledger::MessageFate;
use crate::time::HOUR;
use crate::violation::{Broken, Invariant, Violation};
use crate::waits::Open;

/// A clock that is wrong by less is right.
const RIGHT_WITHIN_MS: u64 = HOUR;

impl World {
    /// Looks what is open now to each message that is not with its recipient.
    pub(super) fn look_at_ways(&mut self) {
        self.note_shown_keys();
        let now = self.now;
        for id in self.ledger.waiting() {
            let Some(fate) = self.ledger.messages.get(&id) else { continue };
            let (at, open) = self.ways_of(fate);
            if let Some(fate) = self.ledger.messages.get_mut(&id) {
                fate.still.see(at, open, now);
            }
        }
    }

    /// Whether no message lay still for too long.
    pub(super) fn all_went_on(&self) -> Result<(), Violation> {
        let fates = self.ledger.order.iter().filter_map(|id| self.ledger.messages.get(id));
        for fate in fates {
            let waited = fate.still.waited(self.now);
            if waited.is_in_time() {
                continue;
            }
            let MessageFate { number, from, to, written, .. } = fate;
            let seen = format!("m{number} of {written} from n{from} to n{to} stalled: {waited}");
            return Err(Broken::new(Invariant::GoesOn, seen).by(self.now, Some(*from)));
        }
        Ok(())
    }

    /// The relay that has a message for its recipient, and what is open to it.
    fn ways_of(&self, fate: &MessageFate) -> (Option<usize>, Open) {
        let (from, to) = (fate.from, fate.to);
        let at = self.relay_with(fate);
        if !self.is_at_work(to) {
            // Nothing gets to them; it may still get to their relay.
            let other = at.is_none() && self.gets_to_a_relay(from, to);
            return (at, Open { link: false, other });
        }
        let both = self.is_at_work(from);
        let takes = both && !self.devices[to].swallows;
        let link = takes && self.is_linked(from, to);
        let near = takes && !self.is_blocked(from, to) && !self.is_blocked(to, from);
        let by_relay = match at {
            Some(relay) => self.reaches(to, relay),
            None => self.gets_to_a_relay(from, to),
        };
        (at, Open { link, other: near || by_relay })
    }

    /// The relay that has a message for its recipient.
    pub(super) fn relay_with(&self, fate: &MessageFate) -> Option<usize> {
        let [_, mailbox] = self.devices[fate.to].mailboxes();
        let mut relays = self.plan.people[fate.to].relays.iter().copied();
        relays.find(|relay| self.relays[*relay].holds_any(&mailbox, &fate.sealed))
    }

    fn gets_to_a_relay(&self, from: usize, to: usize) -> bool {
        let [_, mailbox] = self.devices[to].mailboxes();
        let has_key = |relay| {
            let shown = self.shown_keys.get(&to).is_some_and(|until| self.now.wall() < *until);
            shown || (self.reaches(to, relay) && self.valid_key(to).is_some())
        };
        self.is_at_work(from)
            && self.plan.people[to].relays.iter().any(|&relay| {
                self.reaches(from, relay)
                    && (self.relays[relay].has_registered(&mailbox, self.now.wall())
                        || self.reaches(to, relay))
                    && has_key(relay)
            })
    }

    fn is_at_work(&self, device: usize) -> bool {
        let one = &self.devices[device];
        let right = one.clock.offset_at(self.now).unsigned_abs() <= RIGHT_WITHIN_MS;
        one.is_on() && !one.asleep && one.disk == Disk::Works && right
    }

    fn reaches(&self, device: usize, relay: usize) -> bool {
        let one = &self.relays[relay];
        let right = one.clock_offset_ms.unsigned_abs() <= RIGHT_WITHIN_MS;
        one.is_up && right && self.is_at_work(device) && !self.waits_to_call(device, one.key())
    }

    /// Until when the newest key of a device is valid, if it is now.
    fn valid_key(&self, device: usize) -> Option<UnixMillis> {
        let (from, until) = self.devices[device].newest_key()?;
        let now = self.now.wall();
        (from <= now && now < until).then_some(until)
    }

    /// Whoever reaches a relay of theirs, or has a link, shows their newest key there.
    fn note_shown_keys(&mut self) {
        for device in 0..self.devices.len() {
            let mut relays = self.plan.people[device].relays.iter();
            let meets = relays.any(|relay| self.reaches(device, *relay))
                || !self.devices[device].peers.is_empty();
            if let Some(until) = self.valid_key(device).filter(|_| meets) {
                self.shown_keys.insert(device, until);
            }
        }
    }
}
