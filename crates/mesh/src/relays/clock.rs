//! Estimation of the current time from the clocks of connected nodes.

use std::collections::BTreeMap;

use tortalk_keys::card::Card;
use tortalk_model::{IdentityKey, Now, RelayKey, UnixMillis};

use crate::clocks::{CLOCK_ERROR_MAX, PeerClock, offset_ms};
use crate::mesh::Mesh;

/// The owner of a clock.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum ClockOwner {
    /// A linked, accepted contact.
    Contact(IdentityKey),
    /// A relay that is up.
    Relay(RelayKey),
}

impl Mesh {
    /// Returns the offset from our clock, in milliseconds, of every trusted clock: linked contacts
    /// and relays that are up.
    pub fn clocks(&self, now: Now) -> Vec<(ClockOwner, i64)> {
        // With several links to one user, use the most recently reported clock.
        let mut linked: BTreeMap<IdentityKey, PeerClock> = BTreeMap::new();
        for link in self.links.values() {
            let Some(clock) = link.clock else { continue };
            let latest = linked.entry(link.peer.identity).or_insert(clock);
            if clock.at >= latest.at {
                *latest = clock;
            }
        }
        let contacts =
            linked.into_iter().filter(|(identity, _)| self.contact_book.is_accepted(identity));
        let contacts = contacts.map(|(identity, clock)| (ClockOwner::Contact(identity), clock));
        let relays = self.relays.known.iter();
        let relays = relays.filter_map(|(key, relay)| Some((ClockOwner::Relay(*key), relay.up?)));
        let offset = |(owner, clock): (_, PeerClock)| (owner, offset_ms(clock.now(now), now.wall));
        contacts.chain(relays).map(offset).collect()
    }

    /// Returns the median offset over our own clock, linked contacts and relays that are up. Used
    /// for contacts whose clock is unknown. Of two middle values, the one closer to our clock wins.
    // req: RLC-22
    pub(crate) fn median_offset_ms(&self, now: Now) -> i64 {
        let others = self.clocks(now).into_iter().map(|(_, offset_ms)| offset_ms);
        let mut offsets: Vec<i64> = others.chain([0]).collect();
        // A clock that has lost its setting says nothing about the time.
        let is_set =
            |offset: &i64| !UnixMillis(now.wall.0.saturating_add_signed(*offset)).is_unset();
        if offsets.iter().any(is_set) {
            offsets.retain(is_set);
        }
        offsets.sort_unstable();
        let (low, high) = (offsets[(offsets.len() - 1) / 2], offsets[offsets.len() / 2]);
        if low.unsigned_abs() < high.unsigned_abs() { low } else { high }
    }

    /// Estimates the current time by a contact's clock (GSP-22). While linked, their hello is
    /// extrapolated with the monotonic clock, and afterwards with our wall clock. Without a hello,
    /// the median of connected nodes is used.
    pub(crate) fn their_now(&self, contact: &IdentityKey, now: Now) -> UnixMillis {
        // req: GSP-38
        if let Some(clock) = self.links.clock_shown_by(contact) {
            return clock.now(now);
        }
        let offset = self.contact_book.get(contact).and_then(|known| known.clock_offset_ms);
        let at = |offset| UnixMillis(now.wall.0.saturating_add_signed(offset));
        // Only the contact would accept an envelope that expires in 1970.
        let reported = offset.map(at).filter(|theirs| !theirs.is_unset());
        reported.unwrap_or_else(|| self.not_before_keys(contact, at(self.median_offset_ms(now))))
    }

    /// Advances an estimate of a person's clock that is too early for every key in one of their
    /// cards. Their clock had reached that time when they signed it.
    // req: RLC-40
    fn not_before_keys(&self, person: &IdentityKey, estimate: UnixMillis) -> UnixMillis {
        let (known, members) = (self.contact_book.get(person), &self.contact_book.members);
        let cards = known.into_iter().flat_map(|known| [&known.card, &known.intro_card]);
        let cards = cards.chain(members.admins.get(person).map(|(_, card)| card)).flatten();
        let first_key = |card: &Card| card.sealing_keys().iter().map(|key| key.not_before).min();
        let member_key = members.cards.get(person).map(|card| card.details.key.not_before);
        let latest = estimate.saturating_add(CLOCK_ERROR_MAX);
        let starts = cards.filter_map(first_key).chain(member_key);
        starts.filter(|start| *start <= latest).fold(estimate, UnixMillis::max)
    }

    /// Returns the contact's clock minus ours, in milliseconds.
    pub(crate) fn their_offset_ms(&self, contact: &IdentityKey, now: Now) -> i64 {
        offset_ms(self.their_now(contact, now), now.wall)
    }
}
