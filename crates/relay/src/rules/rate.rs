//! Token bucket rate limiting.

use std::collections::BTreeMap;

use tortalk_model::MonoMillis;

use super::config::Rate;
// Released versions exported `Source` from this module.
pub use super::origin::Source;
use super::origin::{Origin, onion_share};

#[allow(deprecated, reason = "the re-export of a deprecated alias")]
pub use crate::compat::Meter;

/// Maximum number of sources tracked individually.
const SOURCES_MAX: usize = 4_096;
/// Tokens are counted in thousandths, so that slow rates refill evenly.
const UNIT: u64 = 1_000;

/// A rate limiter with a global bucket and one per source.
#[derive(Debug)]
pub struct RateLimiter {
    all: TokenBucket,
    /// The bucket shared by all clients of the relay's onion service.
    onion: TokenBucket,
    addresses: SourceBuckets,
    circuits: SourceBuckets,
}

impl RateLimiter {
    /// Creates a limiter with full buckets.
    pub const fn new(each: Rate, all: Rate, now: MonoMillis) -> Self {
        let onion = Rate {
            burst: onion_share(all.burst as u64) as u32,
            refill: onion_share(all.refill as u64) as u32,
            per: all.per,
        };
        Self {
            all: TokenBucket::full(all, now),
            onion: TokenBucket::full(onion, now),
            addresses: SourceBuckets::new(each, now),
            circuits: SourceBuckets::new(each, now),
        }
    }

    /// Takes `count` tokens for this origin. Returns false if a limit is exceeded.
    pub fn take(&mut self, origin: Origin, count: u32, now: MonoMillis) -> bool {
        let need = u64::from(count) * UNIT;
        let is_onion = matches!(origin, Origin::Circuit(_));
        if self.all.refilled(now) < need {
            return false;
        }
        // req: RLY-73
        if is_onion && self.onion.refilled(now) < need {
            return false;
        }
        let own = match origin {
            Origin::Shared => None,
            Origin::Address(source) => Some(self.addresses.bucket(source, now)),
            // req: RLY-72
            Origin::Circuit(circuit) => Some(self.circuits.bucket(circuit, now)),
        };
        if let Some(bucket) = own {
            if bucket.refilled(now) < need {
                return false;
            }
            bucket.tokens -= need;
        }
        self.all.tokens -= need;
        if is_onion {
            self.onion.tokens -= need;
        }
        true
    }

    /// Returns true if this origin's own bucket has fewer than `count` tokens.
    pub(crate) fn is_source_empty(&mut self, origin: Origin, count: u32, now: MonoMillis) -> bool {
        let bucket = match origin {
            Origin::Shared => return false,
            Origin::Address(source) => self.addresses.bucket(source, now),
            Origin::Circuit(circuit) => self.circuits.bucket(circuit, now),
        };
        bucket.refilled(now) < u64::from(count) * UNIT
    }

    /// Returns unused tokens.
    pub fn give_back(&mut self, origin: Origin, count: u32) {
        let tokens = u64::from(count) * UNIT;
        self.all.tokens += tokens;
        let bucket = match origin {
            Origin::Shared => None,
            Origin::Address(source) => self.addresses.sources.get_mut(&source),
            Origin::Circuit(circuit) => {
                self.onion.tokens += tokens;
                self.circuits.sources.get_mut(&circuit)
            }
        };
        if let Some(bucket) = bucket {
            bucket.tokens += tokens;
        }
    }
}

/// The per-source buckets.
#[derive(Debug)]
struct SourceBuckets {
    each: Rate,
    sources: BTreeMap<Source, TokenBucket>,
    others: TokenBucket,
}

impl SourceBuckets {
    const fn new(each: Rate, now: MonoMillis) -> Self {
        Self { each, sources: BTreeMap::new(), others: TokenBucket::full(each, now) }
    }

    /// Returns the source's bucket. Sources that do not fit in the table share one.
    fn bucket(&mut self, source: Source, now: MonoMillis) -> &mut TokenBucket {
        if !self.sources.contains_key(&source) && self.sources.len() >= SOURCES_MAX {
            self.sources.retain(|_, bucket| bucket.refilled(now) < bucket.capacity());
            if self.sources.len() >= SOURCES_MAX {
                return &mut self.others;
            }
        }
        let each = self.each;
        self.sources.entry(source).or_insert_with(|| TokenBucket::full(each, now))
    }
}

#[derive(Debug, Clone, Copy)]
pub(super) struct TokenBucket {
    rate: Rate,
    tokens: u64,
    at: MonoMillis,
}

impl TokenBucket {
    pub(super) const fn full(rate: Rate, now: MonoMillis) -> Self {
        Self { rate, tokens: rate.burst as u64 * UNIT, at: now }
    }

    /// Takes `count` tokens, or returns false if there are fewer.
    pub(super) fn take(&mut self, count: u32, now: MonoMillis) -> bool {
        let left = self.refilled(now).checked_sub(u64::from(count) * UNIT);
        left.inspect(|left| self.tokens = *left).is_some()
    }

    /// Returns the capacity.
    fn capacity(&self) -> u64 {
        u64::from(self.rate.burst) * UNIT
    }

    /// Refills the bucket and returns its tokens.
    fn refilled(&mut self, now: MonoMillis) -> u64 {
        let per = u64::try_from(self.rate.per.as_millis()).unwrap_or(u64::MAX).max(1);
        let elapsed = now.0.saturating_sub(self.at.0);
        let gained = elapsed.saturating_mul(u64::from(self.rate.refill) * UNIT) / per;
        if gained > 0 {
            self.tokens = self.tokens.saturating_add(gained).min(self.capacity());
            self.at = now;
        }
        self.tokens
    }
}

#[cfg(test)]
mod tests {
    use std::net::IpAddr;
    use std::time::Duration;

    use super::*;

    const SECOND: Rate = Rate { burst: 4, refill: 2, per: Duration::from_secs(1) };
    const MANY: Rate = Rate { burst: 10_000, refill: 1, per: Duration::from_secs(3600) };

    fn source(last: u8) -> Origin {
        Origin::Address(IpAddr::from([192, 0, 2, last]).into())
    }

    fn circuit(id: u8) -> Origin {
        Origin::from_line(format!("PROXY TCP6 ::{id} ::1 1 1\r\n").as_bytes()).expect("a circuit")
    }

    // req: RLY-61
    #[test]
    fn a_burst_and_then_the_rate() {
        let mut meter = RateLimiter::new(SECOND, MANY, MonoMillis(0));
        let taken = (0..9).filter(|_| meter.take(source(1), 1, MonoMillis(0))).count();
        assert_eq!(taken, 4);
        assert!(meter.take(source(2), 4, MonoMillis(0)), "another source has its own");
        assert!(!meter.take(source(1), 1, MonoMillis(499)));
        assert!(meter.take(source(1), 1, MonoMillis(999)));
        assert!(!meter.take(source(1), 1, MonoMillis(999)));
        let rested = (0..9).filter(|_| meter.take(source(1), 1, MonoMillis(100_000))).count();
        assert_eq!(rested, 4, "a rest gives a burst and no more");
    }

    // req: RLY-61
    #[test]
    fn all_sources_together_have_a_limit() {
        let mut meter = RateLimiter::new(SECOND, SECOND, MonoMillis(0));
        assert!((0..4).all(|i| meter.take(source(i), 1, MonoMillis(0))));
        assert!(!meter.take(source(9), 1, MonoMillis(0)));
        assert!(!meter.take(Origin::Shared, 1, MonoMillis(0)), "a shared source counts there too");
    }

    #[test]
    fn refunded_tokens_can_be_taken_again() {
        let mut meter = RateLimiter::new(SECOND, SECOND, MonoMillis(0));
        assert!(meter.take(source(1), 4, MonoMillis(0)));
        meter.give_back(source(1), 4);
        assert!(meter.take(source(1), 4, MonoMillis(0)));
    }

    #[test]
    fn the_table_is_bounded_and_those_beyond_it_share() {
        let mut meter = RateLimiter::new(SECOND, MANY, MonoMillis(0));
        let wide = |i: u32| Origin::Address(IpAddr::from(i.to_be_bytes()).into());
        for i in 0..5_000 {
            meter.take(wide(i), 1, MonoMillis(0));
        }
        assert_eq!(meter.addresses.sources.len(), SOURCES_MAX);
        assert!(!meter.take(wide(9_999), 4, MonoMillis(0)), "the shared one is used up");
        assert!(meter.take(wide(9_999), 4, MonoMillis(10_000)), "idle ones made room");
    }

    // req: RLY-72
    #[test]
    fn each_circuit_has_the_same_limit_as_an_address() {
        let mut meter = RateLimiter::new(SECOND, MANY, MonoMillis(0));
        for id in 1..9 {
            let taken = (0..9).filter(|_| meter.take(circuit(id), 1, MonoMillis(0))).count();
            assert_eq!(taken, 4, "circuit {id}");
        }
        meter.give_back(circuit(1), 1);
        assert!(meter.take(circuit(1), 1, MonoMillis(0)));
    }

    // req: RLY-73
    #[test]
    fn circuits_leave_a_quarter_to_addresses() {
        let all = Rate { burst: 40, ..SECOND };
        let mut meter = RateLimiter::new(SECOND, all, MonoMillis(0));
        let taken = (0..99).filter(|id| meter.take(circuit(*id), 1, MonoMillis(0))).count();
        assert_eq!(taken, 30);
        let taken = (0..99).filter(|last| meter.take(source(*last), 1, MonoMillis(0))).count();
        assert_eq!(taken, 10);
        meter.give_back(circuit(1), 1);
        assert!(meter.take(circuit(2), 1, MonoMillis(0)), "what was given back is theirs again");
    }
}
