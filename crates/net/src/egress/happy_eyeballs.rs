//! Happy Eyeballs (RFC 8305): races the addresses of a name and uses the first that connects.

use std::future::{Future, poll_fn};
use std::io;
use std::net::SocketAddr;
use std::pin::Pin;
use std::task::Poll;
use std::time::Duration;

/// The delay before the next address is tried in parallel.
const ATTEMPT_DELAY: Duration = Duration::from_millis(250);

/// Interleaves the address families, preserving the resolver's order within each.
pub(super) fn interleave_families(addresses: &[SocketAddr]) -> Vec<SocketAddr> {
    let first = addresses.first().is_some_and(SocketAddr::is_ipv4);
    let (firsts, others): (Vec<&SocketAddr>, Vec<&SocketAddr>) =
        addresses.iter().partition(|address| address.is_ipv4() == first);
    let pairs = (0..firsts.len().max(others.len())).map(|i| [firsts.get(i), others.get(i)]);
    pairs.flatten().flatten().map(|address| **address).collect()
}

/// Starts staggered connection attempts and returns the first that succeeds, cancelling the rest.
///
/// # Errors
///
/// The most informative error if all fail; `NotFound` without an address.
pub(super) async fn race_connect<T, F: Future<Output = io::Result<T>>>(
    addresses: Vec<SocketAddr>,
    connect: impl Fn(SocketAddr) -> F,
) -> io::Result<T> {
    let mut waiting = addresses.into_iter();
    let mut trying: Vec<Pin<Box<F>>> = Vec::new();
    let mut failed: Option<io::Error> = None;
    loop {
        trying.extend(waiting.next().map(|address| Box::pin(connect(address))));
        if trying.is_empty() {
            return Err(failed.unwrap_or_else(|| io::ErrorKind::NotFound.into()));
        }
        let outcome = poll_fn(|cx| {
            for i in 0..trying.len() {
                if let Poll::Ready(outcome) = trying[i].as_mut().poll(cx) {
                    drop(trying.swap_remove(i));
                    return Poll::Ready(outcome);
                }
            }
            Poll::Pending
        });
        tokio::select! {
            biased;
            outcome = outcome => match outcome {
                Ok(connected) => return Ok(connected),
                Err(error) if failed.as_ref().is_none_or(is_no_route) => failed = Some(error),
                Err(_) => {}
            },
            () = tokio::time::sleep(ATTEMPT_DELAY), if waiting.len() > 0 => {}
        }
    }
}

/// Returns true if the error only means that this host has no such network, as is common for IPv6.
fn is_no_route(error: &io::Error) -> bool {
    matches!(
        error.kind(),
        io::ErrorKind::NetworkUnreachable
            | io::ErrorKind::HostUnreachable
            | io::ErrorKind::AddrNotAvailable
    )
}

#[cfg(test)]
mod tests {
    use tokio::time::Instant;

    use super::*;

    fn addresses(text: &str) -> Vec<SocketAddr> {
        text.split(' ').map(|ip| SocketAddr::new(ip.parse().expect("an address"), 1)).collect()
    }

    #[test]
    fn address_families_are_interleaved() {
        let turns = |text: &str| interleave_families(&addresses(text));
        assert_eq!(turns("::1 ::2 ::3 10.0.0.1"), addresses("::1 10.0.0.1 ::2 ::3"));
        assert_eq!(turns("10.0.0.1 10.0.0.2 ::1 ::2"), addresses("10.0.0.1 ::1 10.0.0.2 ::2"));
        assert_eq!(interleave_families(&[]), []);
    }

    /// The last octet selects the behaviour: hang, fail, or connect after that many hundred
    /// milliseconds.
    async fn connect(address: SocketAddr) -> io::Result<SocketAddr> {
        match address.ip().to_string().rsplit('.').next().expect("IPv4") {
            "0" => std::future::pending().await,
            "1" => Err(io::ErrorKind::ConnectionRefused.into()),
            "2" => Err(io::ErrorKind::NetworkUnreachable.into()),
            number => {
                let hundreds = number.parse().expect("a number");
                tokio::time::sleep(Duration::from_millis(100) * hundreds).await;
                Ok(address)
            }
        }
    }

    #[tokio::test(start_paused = true)]
    async fn the_next_attempt_starts_after_the_delay_or_immediately_on_failure() {
        for (all, answers, after) in [
            ("10.0.0.0 10.0.0.0 10.0.0.5", "10.0.0.5", 1_000),
            ("10.0.0.1 10.0.0.2 10.0.0.5", "10.0.0.5", 500),
            // An earlier attempt can still win.
            ("10.0.0.6 10.0.0.5", "10.0.0.6", 600),
            ("10.0.0.9 10.0.0.5", "10.0.0.5", 750),
        ] {
            let began = Instant::now();
            let connected = race_connect(addresses(all), connect).await.expect("one answers");
            assert_eq!(connected, addresses(answers)[0], "{all}");
            assert_eq!(began.elapsed().as_millis(), after, "{all}");
        }
    }

    #[tokio::test(start_paused = true)]
    async fn the_most_informative_error_is_returned() {
        for (all, why) in [
            ("10.0.0.1 10.0.0.2", io::ErrorKind::ConnectionRefused),
            ("10.0.0.2 10.0.0.1", io::ErrorKind::ConnectionRefused),
            ("10.0.0.2", io::ErrorKind::NetworkUnreachable),
        ] {
            let failed = race_connect(addresses(all), connect).await.expect_err("none answers");
            assert_eq!(failed.kind(), why, "{all}");
        }
        let none = race_connect(Vec::new(), connect).await.expect_err("there is none");
        assert_eq!(none.kind(), io::ErrorKind::NotFound);
    }
}
