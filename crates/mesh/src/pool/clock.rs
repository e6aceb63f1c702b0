//! Estimates the neighbours' clocks from the wrappers that they hold.
//!
//! A pool link reports no time. But a neighbour holds nothing that has expired, and it holds its
//! own card, which has one to three days left. Anybody can forge this, so it is only reported.

use core::net::IpAddr;
use core::time::Duration;
use std::collections::VecDeque;

use tortalk_model::limits::pool::WRAPPER_LIFE;
use tortalk_model::{MonoMillis, Now, UnixMillis};

use super::wrapping::RENEW_WITHIN;
use crate::clocks::{PeerClock, offset_ms};

const NEIGHBOURS_MAX: usize = 8;
/// How long a neighbour's clock is remembered.
const KEPT_FOR: Duration = Duration::from_secs(24 * 3600);
/// A card is renewed a little late, because that needs a review and a proof of work.
const RENEWAL_DELAY: Duration = Duration::from_secs(10 * 60);

/// The range of the expiries that one neighbour has been seen to hold.
#[derive(Default)]
pub(super) struct Expiries {
    /// The earliest, which the neighbour's clock had not reached when it was seen.
    first: Option<PeerClock>,
    last: Option<UnixMillis>,
}

impl Expiries {
    pub(super) fn note(&mut self, expiry: UnixMillis, now: MonoMillis) {
        if self.first.is_none_or(|first| expiry < first.reported) {
            self.first = Some(PeerClock { reported: expiry, at: now });
        }
        self.last = self.last.max(Some(expiry));
    }
}

/// The earliest and the latest time that a neighbour's clock can show.
struct Bounds {
    address: IpAddr,
    earliest: PeerClock,
    latest: PeerClock,
}

#[derive(Default)]
pub(super) struct NeighbourClocks {
    recent: VecDeque<Bounds>,
    /// The result of the last review.
    pub(super) offset_ms: Option<i64>,
}

impl NeighbourClocks {
    /// Records a neighbour whose whole pool has been seen.
    pub(super) fn record(&mut self, address: IpAddr, seen: &Expiries, now: Now) {
        // A board whose clock is not set holds anything, and says nothing about the time.
        let first = seen.first.filter(|first| !first.reported.is_unset());
        let (Some(first), Some(last)) = (first, seen.last) else { return };
        let clock = |reported| PeerClock { reported, at: now.mono };
        let earliest = clock(first.reported.saturating_sub(WRAPPER_LIFE));
        let latest = clock(first.now(now).min(last.saturating_sub(RENEW_WITHIN - RENEWAL_DELAY)));
        self.recent.retain(|known| known.address != address);
        self.recent.truncate(NEIGHBOURS_MAX - 1);
        self.recent.push_front(Bounds { address, earliest, latest });
        self.review(now);
    }

    /// Finds the least by which more than half of the neighbours differ from our clock.
    // req: WRP-29
    pub(super) fn review(&mut self, now: Now) {
        self.recent.retain(|known| now.mono.since(known.latest.at) < KEPT_FOR);
        let least_offset = |known: &Bounds| {
            offset_ms(now.wall.max(known.earliest.now(now)).min(known.latest.now(now)), now.wall)
        };
        let mut offsets = Vec::from_iter(self.recent.iter().map(least_offset));
        offsets.sort_unstable();
        self.offset_ms = offsets.get(offsets.len() / 2).and_then(|&high| {
            let low = offsets[(offsets.len() - 1) / 2];
            (low > 0).then_some(low).or_else(|| (high < 0).then_some(high))
        });
    }
}
