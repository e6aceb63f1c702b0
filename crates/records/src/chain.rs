//! Tracking of the messages received in a contact's chain.

use core::time::Duration;

use tortalk_model::limits::{
    CHAIN_GAPS_MAX, CHAINS_EARLIER_MAX, RESEND_ASKED_AFTER, RESEND_ASKED_AGAIN_AFTER,
    RESEND_MESSAGES_MAX,
};
use tortalk_model::{ChainId, MessageId, UnixMillis};
use tortalk_seal::ResendRequest;

use crate::has_passed;

/// The receive state of a contact's chain.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct PeerChain {
    /// The chain's id.
    pub chain_id: ChainId,
    /// One more than the highest counter received.
    pub next: u64,
    /// The gaps below `next`, ascending; at most 64 ranges.
    pub missing: Vec<MissingRange>,
    /// Our last resend request.
    pub asked: Option<MessageId>,
    /// Time of that request, by our clock.
    pub asked_at: Option<UnixMillis>,
    /// Up to eight earlier chains, most recent last.
    pub earlier: Vec<ChainId>,
}

/// An inclusive range of missing counters.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct MissingRange {
    /// The first missing counter.
    pub from: u64,
    /// The last missing counter.
    pub to: u64,
    /// When the gap was detected, by our clock.
    pub since: UnixMillis,
}

impl PeerChain {
    /// Creates a chain that follows `earlier` and whose first received message is `counter`.
    pub fn new(chain_id: ChainId, earlier: Vec<ChainId>, counter: u64, now: UnixMillis) -> Self {
        let mut chain =
            Self { chain_id, next: 1, missing: Vec::new(), asked: None, asked_at: None, earlier };
        // A larger distance is not a gap but unknown history: the contact was removed and added
        // again.
        if counter > RESEND_MESSAGES_MAX as u64 {
            chain.next = counter;
        }
        chain.record(counter, now);
        chain
    }

    /// Marks a counter as received.
    pub fn record(&mut self, counter: u64, now: UnixMillis) {
        if counter >= self.next {
            if counter > self.next {
                let (from, to) = (self.next, counter - 1);
                self.missing.push(MissingRange { from, to, since: now });
            }
            self.next = counter.saturating_add(1);
        } else if let Some(at) =
            self.missing.iter().position(|range| (range.from..=range.to).contains(&counter))
        {
            let range = self.missing.remove(at);
            let before = MissingRange { to: counter.wrapping_sub(1), ..range };
            let after = MissingRange { from: counter.saturating_add(1), ..range };
            let parts = [before, after].into_iter().filter(|part| part.from <= part.to);
            let _none = self.missing.splice(at..at, parts.filter(|part| part.from >= range.from));
        }
        // req: DLV-18
        if self.missing.len() > CHAIN_GAPS_MAX {
            self.missing.remove(0);
        }
    }

    /// Returns this chain and its predecessors, as the history of its replacement.
    pub fn into_history(mut self) -> Vec<ChainId> {
        self.earlier.push(self.chain_id);
        if self.earlier.len() > CHAINS_EARLIER_MAX {
            self.earlier.remove(0);
        }
        self.earlier
    }

    /// Returns the number of messages that have been missing for at least `age`.
    pub fn missing_for(&self, age: Duration, now: UnixMillis) -> u64 {
        // req: DLV-21
        self.gaps_older_than(age, now).map(|range| (range.to - range.from).saturating_add(1)).sum()
    }

    /// Returns the gaps that were detected at least `age` ago.
    pub fn gaps_older_than(
        &self,
        age: Duration,
        now: UnixMillis,
    ) -> impl Iterator<Item = &MissingRange> {
        self.missing.iter().filter(move |range| has_passed(range.since, age, now))
    }

    /// Returns the resend request that is due, limited to what fits in one response.
    ///
    /// It names a single gap. A range across several would include messages that have arrived, and
    /// the sender would warn its user of a stolen key (DLV-34). Gaps take turns by the hour, so
    /// that one which cannot be filled does not starve the others.
    pub fn due_resend_request(&self, now: UnixMillis) -> Option<ResendRequest> {
        let due = || self.gaps_older_than(RESEND_ASKED_AFTER, now);
        let hour = u128::from(now.0) / RESEND_ASKED_AGAIN_AFTER.as_millis();
        let turn = hour.checked_rem(due().count() as u128)?;
        let &MissingRange { from, to, .. } = due().nth(usize::try_from(turn).ok()?)?;
        let to = to.min(from.saturating_add(RESEND_MESSAGES_MAX as u64 - 1));
        Some(ResendRequest { chain_id: self.chain_id, from, to })
    }

    /// Returns the lowest counter that has not been received.
    pub fn first_absent(&self) -> u64 {
        self.missing.first().map_or(self.next, |gap| gap.from)
    }
}

#[cfg(test)]
mod tests {
    use tortalk_model::limits::CHAIN_GAP_SHOWN_AFTER;

    use super::*;

    const MINUTE: u64 = 60_000;

    fn chain(counters: &[u64]) -> PeerChain {
        let id = ChainId::from_bytes([1; 8]);
        let mut chain = PeerChain::new(id, Vec::new(), counters[0], UnixMillis(0));
        for &counter in &counters[1..] {
            chain.record(counter, UnixMillis(0));
        }
        chain
    }

    fn ranges(chain: &PeerChain) -> Vec<(u64, u64)> {
        chain.missing.iter().map(|range| (range.from, range.to)).collect()
    }

    #[test]
    fn gaps_are_tracked_in_any_arrival_order() {
        assert_eq!(ranges(&chain(&[1, 2, 3])), []);
        assert_eq!(ranges(&chain(&[3])), [(1, 2)]);
        assert_eq!(ranges(&chain(&[3, 1])), [(2, 2)]);
        assert_eq!(ranges(&chain(&[3, 1, 2])), []);
        assert_eq!(ranges(&chain(&[1, 10])), [(2, 9)]);
        assert_eq!(ranges(&chain(&[1, 10, 5])), [(2, 4), (6, 9)]);
        assert_eq!(ranges(&chain(&[1, 10, 5, 2, 9, 5])), [(3, 4), (6, 8)]);
        assert_eq!(ranges(&chain(&[1, 10, 5, 12])), [(2, 4), (6, 9), (11, 11)]);
        assert_eq!(ranges(&chain(&[5000, 5002])), [(5001, 5001)]);
        assert_eq!(ranges(&chain(&[u64::MAX, u64::MAX])), []);
        let mut counters: Vec<u64> = (1..=200).step_by(2).collect();
        assert_eq!(ranges(&chain(&counters)).len(), 64);
        counters.extend((2..=200).step_by(2));
        assert_eq!(ranges(&chain(&counters)), []);
    }

    #[test]
    fn resend_request_fits_one_response() {
        let asked = |counters: &[u64]| {
            let request = chain(counters).due_resend_request(UnixMillis(10 * MINUTE))?;
            Some((request.from, request.to))
        };
        assert_eq!(asked(&[1, 2]), None);
        assert_eq!(asked(&[1, 4]), Some((2, 3)));
        assert_eq!(asked(&[1, 4, 9]), Some((2, 3)));
        let next_hour = chain(&[1, 4, 9]).due_resend_request(UnixMillis(70 * MINUTE));
        assert_eq!(next_hour.map(|request| (request.from, request.to)), Some((5, 8)));
        assert_eq!(asked(&[1, 400, 900]), Some((2, 257)));
        assert_eq!(chain(&[1, 4]).due_resend_request(UnixMillis(10 * MINUTE - 1)), None);
        assert_eq!(chain(&[1, 4]).missing_for(CHAIN_GAP_SHOWN_AFTER, UnixMillis(MINUTE)), 2);
        assert_eq!(chain(&[1, 4]).missing_for(CHAIN_GAP_SHOWN_AFTER, UnixMillis(MINUTE - 1)), 0);
    }
}
