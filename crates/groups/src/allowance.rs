//! The user's share of what members accept from one author in a day.

use tortalk_model::limits::groups::ACCEPTED_BYTES_PER_DAY;

use crate::peer::{DAY, HOUR};
use crate::{Event, Group};

/// The cost of an event beyond its bytes, which bounds their number.
const OVERHEAD_BYTES: usize = 1024;
/// The rest is for deletions, which are never refused, and for the message that crosses the limit.
const WRITTEN_BYTES_MAX: u64 = ACCEPTED_BYTES_PER_DAY / 16 * 15;

/// The cost of the user's content, by the end of the hour in which it was written, oldest first.
/// Each reader's day starts at another time, so the limit has to hold for any 24 hours.
#[derive(Clone, Default, PartialEq, Eq)]
pub(crate) struct Allowance(pub(crate) Vec<(u64, u64)>);

impl Allowance {
    pub(crate) fn charge(&mut self, event: &Event, now: u64) {
        let (end, cost) = ((now / HOUR + 1) * HOUR, cost_of(event) as u64);
        self.release(now);
        match self.0.last_mut() {
            Some((last, used)) if *last >= end => *used += cost,
            _ => self.0.push((end, cost)),
        }
    }

    pub(crate) fn release(&mut self, now: u64) {
        self.0.retain(|(end, _)| now < end + DAY);
    }

    /// Returns the time from which the user may write again, if they may not now.
    pub(crate) fn exhausted_until(&self) -> Option<u64> {
        let mut used = 0;
        let crossing = self.0.iter().rev().find(|(_, cost)| {
            used += cost;
            used >= WRITTEN_BYTES_MAX
        });
        crossing.map(|(end, _)| end + DAY)
    }
}

impl Group {
    /// Returns true if the user has written all that members accept in a day.
    pub fn is_over_daily_limit(&self) -> bool {
        self.meta.allowance.exhausted_until().is_some()
    }
}

pub(crate) fn cost_of(event: &Event) -> usize {
    event.as_bytes().len() + OVERHEAD_BYTES
}
