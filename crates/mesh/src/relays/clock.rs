//! What the time is likely to be, by all who are connected.

use std::collections::BTreeMap;

use tortalk_model::{IdentityKey, Now, RelayKey, UnixMillis};

use crate::clocks::{PeerClock, offset_ms};
use crate::mesh::Mesh;

/// Whose clock.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum ClockOwner {
    /// An accepted contact who is linked.
    Contact(IdentityKey),
    /// A relay that is up.
    Relay(RelayKey),
}

impl Mesh {
    /// The clocks of everybody who is connected and believed in this: each minus
    /// ours, in milliseconds.
    pub fn clocks(&self, now: Now) -> Vec<(ClockOwner, i64)> {
        // Of several links with one person the clock that was shown last counts.
        let mut linked: BTreeMap<IdentityKey, PeerClock> = BTreeMap::new();
        for link in self.links.values() {
            let Some(clock) = link.clock else { continue };
            let latest = linked.entry(link.peer.identity).or_insert(clock);
            if clock.at >= latest.at {
                *latest = clock;
            }
        }
        let contacts = linked.into_iter().filter(|(identity, _)| self.people.is_accepted(identity));
        let contacts = contacts.map(|(identity, clock)| (ClockOwner::Contact(identity), clock));
        let relays = self.relays.known.iter();
        let relays = relays.filter_map(|(key, relay)| Some((ClockOwner::Relay(*key), relay.up?)));
        let offset = |(owner, clock): (_, PeerClock)| (owner, offset_ms(clock.now(now), now.wall));
        contacts.chain(relays).map(offset).collect()
    }

    /// The middle of what our clock, linked contacts and relays that are up say,
    /// as an offset to our wall clock: for those whose own clock is not known. Of
    /// two in the middle it is the one nearer to ours.
    // req: RLC-22
    pub(crate) fn median_offset_ms(&self, now: Now) -> i64 {
        let others = self.clocks(now).into_iter().map(|(_, offset_ms)| offset_ms);
        let mut offsets: Vec<i64> = others.chain([0]).collect();
        offsets.sort_unstable();
        let (low, high) = (offsets[(offsets.len() - 1) / 2], offsets[offsets.len() / 2]);
        if low.unsigned_abs() < high.unsigned_abs() { low } else { high }
    }

    /// The moment in a contact's clock, as far as it is known (GSP-22): while we
    /// are linked its hello goes on by a clock that nobody sets; later by ours.
    /// Otherwise it is what all who are connected say.
    pub(crate) fn their_now(&self, contact: &IdentityKey, now: Now) -> UnixMillis {
        // req: GSP-38
        if let Some(clock) = self.links.clock_shown_by(contact) {
            return clock.now(now);
        }
        let offset = self.people.get(contact).and_then(|known| known.clock_offset_ms);
        let offset = offset.unwrap_or_else(|| self.median_offset_ms(now));
        UnixMillis(now.wall.0.saturating_add_signed(offset))
    }

    /// The contact's clock minus ours, in milliseconds.
    pub(crate) fn their_offset_ms(&self, contact: &IdentityKey, now: Now) -> i64 {
        offset_ms(self.their_now(contact, now), now.wall)
    }
}
