//! Token bucket rate limiting for work that peers can trigger.

use core::time::Duration;

use tortalk_model::MonoMillis;

/// A token bucket whose capacity is one period's worth of tokens.
#[derive(Debug, Clone)]
pub(crate) struct TokenBucket {
    tokens_per_period: u64,
    period_ms: u64,
    /// Remaining tokens, multiplied by the period in milliseconds.
    scaled_tokens: u64,
    last_refill: Option<MonoMillis>,
}

impl TokenBucket {
    pub(crate) fn per_second(rate: u32) -> Self {
        Self::per(Duration::from_secs(1), u64::from(rate))
    }

    pub(crate) fn per(period: Duration, in_period: u64) -> Self {
        let period_ms = u64::try_from(period.as_millis()).unwrap_or(u64::MAX);
        Self {
            tokens_per_period: in_period,
            period_ms,
            scaled_tokens: in_period.saturating_mul(period_ms),
            last_refill: None,
        }
    }

    /// Takes one token. Returns false if none is available.
    pub(crate) fn take(&mut self, now: MonoMillis) -> bool {
        self.take_many(1, now)
    }

    /// Takes `count` tokens. Returns false if too few are available.
    pub(crate) fn take_many(&mut self, count: u64, now: MonoMillis) -> bool {
        if let Some(at) = self.last_refill {
            let passed = u64::try_from(now.since(at).as_millis()).unwrap_or(u64::MAX);
            let full = self.tokens_per_period.saturating_mul(self.period_ms);
            let gained = passed.saturating_mul(self.tokens_per_period);
            self.scaled_tokens = self.scaled_tokens.saturating_add(gained).min(full);
        }
        self.last_refill = Some(now);
        let wanted = count.saturating_mul(self.period_ms);
        if self.scaled_tokens < wanted {
            return false;
        }
        self.scaled_tokens -= wanted;
        true
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn bucket_empties_and_refills() {
        let mut budget = TokenBucket::per_second(8);
        let taken = (0..100).filter(|_| budget.take(MonoMillis(0))).count();
        assert_eq!(taken, 8);
        assert!(!budget.take(MonoMillis(124)));
        assert!(budget.take(MonoMillis(249)));
        let taken = (0..100).filter(|_| budget.take(MonoMillis(90_000))).count();
        assert_eq!(taken, 8, "it holds one second's worth");
    }
}
