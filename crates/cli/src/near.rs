//! Resolves identity digits to a nearby peer, who may not have been discovered yet.

use std::time::Duration;

use tokio::time::{Instant, sleep};

/// Minimum number of digits of a torTalk number that identify a user.
const DIGITS_MIN: usize = 8;
/// Time to wait for a peer given by digits. Any nearby peer is linked by then.
pub(crate) const DISCOVERY_TIMEOUT: Duration = Duration::from_secs(5);
/// Polling interval while waiting.
const POLL_INTERVAL: Duration = Duration::from_millis(50);

/// True if a text is a torTalk number, as `nearby` and `requests` show it.
pub(crate) fn is_number(who: &str) -> bool {
    let who = who.trim();
    who.len() >= DIGITS_MIN && who.bytes().all(|byte| byte.is_ascii_hexdigit())
}

/// Retries a request while a user given by digits is unknown, because discovery may still be in
/// progress.
pub(crate) async fn retry_until_discovered<T, E>(
    who: &str,
    within: Duration,
    is_unknown: impl Fn(&E) -> bool,
    ask: impl AsyncFn() -> Result<T, E>,
) -> Result<T, E> {
    let until = Instant::now() + within;
    loop {
        match ask().await {
            Err(error) if is_number(who) && is_unknown(&error) && Instant::now() < until => {}
            answer => return answer,
        }
        sleep(POLL_INTERVAL).await;
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn names_and_invites_are_not_numbers() {
        for who in ["Bob", "decade", "0102030", "mesh:abcdefgh", "5f0c2a91 x"] {
            assert!(!is_number(who), "{who}");
        }
        assert!(is_number(" 5F0c2a91 ") && is_number(&"ab".repeat(32)));
    }
}
