//! Determines whether a message could move, from the true state of users, networks and relays
//! rather than from what the state machines believe.
//!
//! A message moves when it reaches one of its recipient's relays, and when it reaches its
//! recipient. A route is **open** to it while one of these is true:
//!
//! - **Link.** Sender and recipient have a connection that is authenticated at both ends and passes
//!   packets both ways, and the recipient processes them.
//! - **Same network.** Both are in one network with no partition between them, so such a link is
//!   possible.
//! - **To the relay.** The message is at no relay; the sender reaches one of the recipient's
//!   relays, which either knows the recipient's mailbox or is reachable by the recipient, who could
//!   register; and the recipient has a valid sealing key that it has published or could publish
//!   now.
//! - **From the relay.** A relay has the message, and the recipient reaches that relay.
//!
//! All parties must be **operational**: a device is on, awake and able to write to its disk, a
//! relay is up, and the clock of each is correct to within an hour.
//!
//! A device **reaches** a relay when it has a network and only its state machine keeps it from
//! being connected. That excludes the driver's backoff between attempts.
//!
//! Carriers do not count as a route, because nothing guarantees that they will meet.

use tortalk_model::UnixMillis;

use super::World;
use crate::device::Disk;
use crate::ledger::MessageRecord;
use crate::stalls::OpenRoutes;
use crate::time::HOUR;
use crate::violation::{CheckFailure, Invariant, Violation};

/// Clock error up to which a clock counts as correct.
const CLOCK_TOLERANCE_MS: u64 = HOUR;

impl World {
    /// Updates the open routes of each message that has not reached its recipient.
    pub(super) fn update_open_routes(&mut self) {
        self.record_published_keys();
        let now = self.now;
        for id in self.ledger.waiting() {
            let Some(fate) = self.ledger.messages.get(&id) else { continue };
            let (at, open) = self.routes_of(fate);
            if let Some(fate) = self.ledger.messages.get_mut(&id) {
                fate.stalls.observe(at, open, now);
            }
        }
    }

    /// Checks that no message stalled too long.
    pub(super) fn check_no_stalls(&self) -> Result<(), Violation> {
        let fates = self.ledger.order.iter().filter_map(|id| self.ledger.messages.get(id));
        for fate in fates {
            let waited = fate.stalls.waited(self.now);
            if waited.is_in_time() {
                continue;
            }
            let MessageRecord { number, from, to, written, .. } = fate;
            let seen = format!("m{number} of {written} from n{from} to n{to} stalled: {waited}");
            return Err(
                CheckFailure::new(Invariant::Progress, seen).into_violation(self.now, Some(*from))
            );
        }
        Ok(())
    }

    /// Returns the relay that holds the message, if any, and the routes open to it.
    fn routes_of(&self, fate: &MessageRecord) -> (Option<usize>, OpenRoutes) {
        let (from, to) = (fate.from, fate.to);
        let at = self.relay_with(fate);
        if !self.is_operational(to) {
            // The recipient is unreachable, but their relay may not be.
            let other = at.is_none() && self.gets_to_a_relay(from, to);
            return (at, OpenRoutes { link: false, other });
        }
        let both = self.is_operational(from);
        let takes = both && !self.devices[to].drops_envelopes;
        let link = takes && self.is_linked(from, to);
        let near = takes && !self.is_blocked(from, to) && !self.is_blocked(to, from);
        let by_relay = match at {
            Some(relay) => self.reaches(to, relay),
            None => self.gets_to_a_relay(from, to),
        };
        (at, OpenRoutes { link, other: near || by_relay })
    }

    /// Returns the relay that holds the message for its recipient.
    pub(super) fn relay_with(&self, fate: &MessageRecord) -> Option<usize> {
        let [_, mailbox] = self.devices[fate.to].mailboxes();
        let mut relays = self.plan.people.get(fate.to)?.relays.iter().copied();
        relays.find(|relay| self.relays[*relay].holds_any(&mailbox, &fate.sealed))
    }

    fn gets_to_a_relay(&self, from: usize, to: usize) -> bool {
        let [_, mailbox] = self.devices[to].mailboxes();
        let has_key = |relay| {
            let shown = self.shown_keys.get(&to).is_some_and(|until| self.now.wall() < *until);
            shown || (self.reaches(to, relay) && self.valid_key(to).is_some())
        };
        self.is_operational(from)
            && self.plan.people[to].relays.iter().any(|&relay| {
                self.reaches(from, relay)
                    && (self.relays[relay].has_registered(&mailbox, self.now.wall())
                        || self.reaches(to, relay))
                    && has_key(relay)
            })
    }

    fn is_operational(&self, device: usize) -> bool {
        let one = &self.devices[device];
        let right = one.clock.offset_at(self.now).unsigned_abs() <= CLOCK_TOLERANCE_MS;
        one.is_on() && !one.asleep && one.disk == Disk::Works && right
    }

    fn reaches(&self, device: usize, relay: usize) -> bool {
        let one = &self.relays[relay];
        let right = one.clock_offset_ms.unsigned_abs() <= CLOCK_TOLERANCE_MS;
        one.is_up
            && right
            && self.is_operational(device)
            && !self.is_in_relay_backoff(device, one.key())
    }

    /// Returns the expiry of a device's newest key, if that key is currently valid.
    fn valid_key(&self, device: usize) -> Option<UnixMillis> {
        let (from, until) = self.devices[device].newest_key()?;
        let now = self.now.wall();
        (from <= now && now < until).then_some(until)
    }

    /// Marks the newest key as published for each device that reaches one of its relays or has a
    /// link.
    fn record_published_keys(&mut self) {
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
