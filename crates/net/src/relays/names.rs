//! Chooses between a relay's host name and its onion service when dialling through Tor
//! (spec/tor.md, section 6).

use std::collections::BTreeMap;
use std::time::Duration;

use tokio::time::Instant;
use tortalk_keys::relay::{Authority, RelayHost};
use tortalk_model::UnixMillis;
use tortalk_rpc::Info;

use super::isolation::StreamKey;

/// Onion service failures after which the host name is used instead.
const FAILURES: u32 = 3;
/// The delay before the onion service is tried again.
const AGAIN_AFTER: Duration = Duration::from_secs(3_600);

/// The names of one relay.
#[derive(Debug)]
pub(super) struct RelayNames {
    /// The address in cards and settings.
    own: Authority,
    onion: Option<Onion>,
    /// The onion address last advertised to each stream key.
    advertised: BTreeMap<StreamKey, Authority>,
}

/// An onion service that was adopted.
#[derive(Debug)]
struct Onion {
    authority: Authority,
    /// The relay's clock when it advertised the address; zero if it is from the settings.
    now: UnixMillis,
}

/// One stream key's attempts at the onion service. Other stream keys' results do not affect it.
#[derive(Debug, Clone, Copy, Default)]
pub(super) struct OnionAttempts {
    failures: u32,
    last: Option<Instant>,
}

impl RelayNames {
    /// `onion` is the address adopted in an earlier run.
    pub(super) fn new(own: Authority, onion: Option<Authority>) -> Self {
        let onion = onion.map(|authority| Onion { authority, now: UnixMillis(0) });
        Self { own, onion, advertised: BTreeMap::new() }
    }

    /// Returns the address to dial next.
    pub(super) fn next(&self, tries: &OnionAttempts) -> Authority {
        let Some(onion) = &self.onion else { return self.own.clone() };
        let rests = tries.last.is_some_and(|last| last.elapsed() < AGAIN_AFTER);
        // req: TOR-38
        if tries.failures >= FAILURES && rests {
            return self.own.clone();
        }
        onion.authority.clone()
    }

    /// Records the info that `key`'s connection received under the pinned key. Returns the onion
    /// address if it is newly adopted.
    pub(super) fn advertised(&mut self, key: StreamKey, info: &Info) -> Option<Authority> {
        // A relay named by its onion address needs no other name.
        let RelayHost::Name(_) = self.own.host() else { return None };
        let (public, port) = info.onion?;
        let authority = Authority::new(RelayHost::Onion(public), port).ok()?;
        // Require agreement, because a relay could track clients by giving each its own onion
        // service.
        let others = self.advertised.iter().filter(|(other, _)| **other != key);
        let agree = others.map(|(_, told)| told).any(|told| *told == authority);
        self.advertised.insert(key, authority.clone());
        // req: TOR-62
        if !agree {
            return None;
        }
        let known = self.onion.as_mut().filter(|onion| onion.authority == authority);
        if let Some(onion) = known {
            onion.now = onion.now.max(info.now);
            return None;
        }
        // req: TOR-37
        if self.onion.as_ref().is_some_and(|onion| info.now <= onion.now) {
            return None;
        }
        self.onion = Some(Onion { authority: authority.clone(), now: info.now });
        Some(authority)
    }
}

impl OnionAttempts {
    /// Records the result of a dial.
    pub(super) fn record(&mut self, dialled: &Authority, reached: bool) {
        if let RelayHost::Onion(_) = dialled.host() {
            self.failures = if reached { 0 } else { self.failures + 1 };
            self.last = Some(Instant::now());
        }
    }
}

#[cfg(test)]
mod tests {
    use tortalk_model::{Epoch, MailboxKey, RelayKey};

    use super::super::isolation::Purpose;
    use super::*;

    fn own() -> Authority {
        Authority::new(RelayHost::Name("relay.test".into()), 443).unwrap()
    }

    fn onion(n: u8) -> Authority {
        Authority::new(RelayHost::Onion([n; 32]), 80).unwrap()
    }

    fn key(n: u8) -> StreamKey {
        StreamKey { purpose: Purpose::Own, mailbox: MailboxKey::from_bytes([n; 32]) }
    }

    fn info(onion: Option<u8>, now: u64) -> Info {
        Info {
            relay_key: RelayKey::from_bytes([1; 32]),
            now: UnixMillis(now),
            epoch: Epoch::from_bytes([1; 16]),
            onion: onion.map(|n| ([n; 32], 80)),
            versions: vec![1],
            signature: [0; 64],
            authorities: Vec::new(),
            limits: tortalk_rpc::RelayLimits::default(),
        }
    }

    // req: TOR-62
    #[test]
    fn an_onion_service_advertised_to_two_lanes_is_adopted() {
        let mut names = RelayNames::new(own(), None);
        for now in 1..=3 {
            assert_eq!(
                names.advertised(key(1), &info(Some(7), now)),
                None,
                "one alone, however often"
            );
        }
        assert_eq!(names.advertised(key(2), &info(Some(8), 4)), None, "another one for each");
        assert_eq!(names.next(&OnionAttempts::default()), own());
        assert_eq!(names.advertised(key(3), &info(Some(7), 5)), Some(onion(7)));
        assert_eq!(names.next(&OnionAttempts::default()), onion(7));
    }

    // req: TOR-37
    #[test]
    fn only_a_later_advertisement_replaces_an_onion_service() {
        let mut names = RelayNames::new(own(), Some(onion(6)));
        assert_eq!(names.next(&OnionAttempts::default()), onion(6));
        names.advertised(key(1), &info(Some(7), 10));
        assert_eq!(names.advertised(key(2), &info(Some(7), 10)), Some(onion(7)));
        names.advertised(key(1), &info(Some(8), 9));
        assert_eq!(names.advertised(key(2), &info(Some(8), 10)), None);
        assert_eq!(names.next(&OnionAttempts::default()), onion(7));
        assert_eq!(names.advertised(key(1), &info(None, 11)), None, "none is no other one");
        assert_eq!(names.next(&OnionAttempts::default()), onion(7));
        assert_eq!(names.advertised(key(3), &info(Some(8), 11)), Some(onion(8)));
    }

    // req: TOR-38
    #[tokio::test(start_paused = true)]
    async fn falls_back_to_the_host_name_for_an_hour_after_three_failures() {
        let names = RelayNames::new(own(), Some(onion(7)));
        let mut tries = OnionAttempts::default();
        for _ in 0..3 {
            assert_eq!(names.next(&tries), onion(7));
            tries.record(&onion(7), false);
        }
        assert_eq!(names.next(&tries), own());
        tries.record(&own(), true);
        assert_eq!(names.next(&tries), own());
        tokio::time::advance(AGAIN_AFTER).await;
        assert_eq!(names.next(&tries), onion(7));
        tries.record(&onion(7), true);
        tries.record(&onion(7), false);
        assert_eq!(names.next(&tries), onion(7));
    }
}
