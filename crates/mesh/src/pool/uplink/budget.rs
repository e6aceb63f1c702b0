//! The daily limits of an uplink.
//!
//! A quarter of each is there at midnight, and the rest accrues during the day, so that a flood
//! cannot use up a whole day at once. Traffic is stored as used before it happens.

use core::time::Duration;

use tortalk_model::{MonoMillis, Now};
use tortalk_records::UplinkUsage;

use crate::rate_limit::TokenBucket;

const DAY_MS: u64 = 24 * 3600 * 1000;
/// Without this limit, one small fetch could buy a whole pool.
const MINED_BYTES_PER_DAY: u64 = 4 * 1024 * 1024;
/// Polls leave this part of the daily traffic to new errands.
const RESERVE_DIVISOR: u64 = 16;
/// Polls before their time get this part of it per hour.
const QUICK_DIVISOR: u64 = 100;

pub(super) struct Budget {
    daily_bytes: u64,
    pub(super) usage: UplinkUsage,
    /// The room of the running batches.
    promised_room: u64,
    quick: TokenBucket,
}

/// What a running batch may use.
#[derive(Clone, Copy)]
pub(super) struct Reservation {
    day: u64,
    bytes: u64,
    room: u64,
}

impl Reservation {
    /// Returns the traffic that it adds to the use of this day.
    pub(super) const fn bytes_on(&self, usage: &UplinkUsage) -> u64 {
        if self.day == usage.day { self.bytes } else { 0 }
    }
}

impl Budget {
    pub(super) fn new(daily_bytes: u64, usage: UplinkUsage) -> Self {
        let quick = TokenBucket::per(Duration::from_secs(3600), daily_bytes / QUICK_DIVISOR);
        Self { daily_bytes, usage, promised_room: 0, quick }
    }

    pub(super) fn set_limit(&mut self, daily_bytes: u64) {
        *self = Self { promised_room: self.promised_room, ..Self::new(daily_bytes, self.usage) };
    }

    /// Returns the use on the day of `now`. A clock that is set back starts no new day.
    pub(super) fn usage_at(&self, now: Now) -> UplinkUsage {
        let today = now.wall.0 / DAY_MS;
        let mut usage = if today > self.usage.day { UplinkUsage::default() } else { self.usage };
        if today + 1 != self.usage.day {
            usage.day = today;
        }
        usage
    }

    // req: ERD-24
    pub(super) fn traffic_left(&self, now: Now) -> u64 {
        accrued(self.daily_bytes, now).saturating_sub(self.usage.bytes)
    }

    // req: ERD-25
    pub(super) fn room_left(&self, now: Now) -> u64 {
        accrued(MINED_BYTES_PER_DAY, now)
            .saturating_sub(self.usage.mined_bytes + self.promised_room)
    }

    pub(super) fn allows_poll(&self, now: Now) -> bool {
        self.traffic_left(now) > self.daily_bytes / RESERVE_DIVISOR
    }

    pub(super) fn take_quick_poll(&mut self, bytes: u64, now: MonoMillis) -> bool {
        self.quick.take_many(bytes, now)
    }

    pub(super) const fn reserve(&mut self, bytes: u64, room: u64) -> Reservation {
        self.usage.bytes += bytes;
        self.promised_room += room;
        Reservation { day: self.usage.day, bytes, room }
    }

    pub(super) const fn settle(&mut self, reserved: Reservation, bytes: u64) {
        let refund = reserved.bytes_on(&self.usage);
        self.usage.bytes = self.usage.bytes.saturating_sub(refund).saturating_add(bytes);
        self.promised_room -= reserved.room;
    }
}

const fn accrued(per_day: u64, now: Now) -> u64 {
    let quarter = per_day / 4;
    quarter + (3 * quarter as u128 * (now.wall.0 % DAY_MS) as u128 / DAY_MS as u128) as u64
}
