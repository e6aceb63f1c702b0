//! Limits concurrent inbound handshakes.
//!
//! Unauthenticated connections are bounded, and the newest is always admitted, so idle sockets
//! cannot block others. Eviction hits the source with the most slots, so one source cannot crowd
//! out another.

use std::collections::BTreeMap;
use std::net::{IpAddr, Ipv6Addr};
use std::sync::{Arc, Mutex, MutexGuard, PoisonError};

use tokio::sync::oneshot;
use tortalk_model::limits::{HANDSHAKES_MAX, HANDSHAKES_PER_ADDRESS_MAX};

/// The handshakes in progress.
#[derive(Debug, Clone, Default)]
pub(super) struct HandshakeLimiter {
    entries: Arc<Mutex<Entries>>,
}

#[derive(Debug, Default)]
struct Entries {
    /// Ids increase, so a source's first entry is its oldest.
    last: u64,
    open: BTreeMap<u64, (Source, oneshot::Sender<()>)>,
}

/// The unit of accounting: one host or, in IPv6, the /64 from which a host can pick addresses
/// freely.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
struct Source(IpAddr);

impl Source {
    fn of(ip: IpAddr) -> Self {
        match ip.to_canonical() {
            // All hosts on a link share the link-local prefix.
            IpAddr::V6(v6) if !v6.is_unicast_link_local() && !v6.is_loopback() => {
                let prefix = u128::from(v6) & !u128::from(u64::MAX);
                Self(Ipv6Addr::from(prefix).into())
            }
            ip => Self(ip),
        }
    }
}

impl HandshakeLimiter {
    /// Admits a new connection, evicting an older one if necessary.
    pub(super) fn admit(&self, ip: IpAddr) -> HandshakeSlot {
        let source = Source::of(ip);
        let mut entries = self.lock();
        let held = entries.held_by(source);
        // req: LIM-02
        if held >= HANDSHAKES_PER_ADDRESS_MAX {
            entries.evict_oldest_of(source);
        }
        // req: LIM-02
        if entries.open.len() >= HANDSHAKES_MAX {
            let busiest = entries.busiest();
            entries.evict_oldest_of(busiest.unwrap_or(source));
        }
        entries.last += 1;
        let id = entries.last;
        let (evict, evicted) = oneshot::channel();
        entries.open.insert(id, (source, evict));
        HandshakeSlot { guard: self.clone(), id, evicted }
    }

    fn lock(&self) -> MutexGuard<'_, Entries> {
        self.entries.lock().unwrap_or_else(PoisonError::into_inner)
    }
}

impl Entries {
    fn held_by(&self, source: Source) -> usize {
        self.open.values().filter(|(other, _)| *other == source).count()
    }

    fn busiest(&self) -> Option<Source> {
        self.open.values().map(|(source, _)| *source).max_by_key(|source| self.held_by(*source))
    }

    fn evict_oldest_of(&mut self, source: Source) {
        let oldest = self.open.iter().find(|(_, (other, _))| *other == source).map(|(id, _)| *id);
        // Dropping the sender notifies the ticket's holder.
        oldest.and_then(|id| self.open.remove(&id));
    }
}

/// A handshake slot, released on drop.
#[derive(Debug)]
pub(super) struct HandshakeSlot {
    guard: HandshakeLimiter,
    id: u64,
    evicted: oneshot::Receiver<()>,
}

impl HandshakeSlot {
    /// Waits until the slot is evicted.
    pub(super) async fn evicted(&mut self) {
        let _dropped = (&mut self.evicted).await;
    }
}

impl Drop for HandshakeSlot {
    fn drop(&mut self) {
        self.guard.lock().open.remove(&self.id);
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn ip(last: u8) -> IpAddr {
        IpAddr::from([192, 0, 2, last])
    }

    fn is_evicted(ticket: &mut HandshakeSlot) -> bool {
        ticket.evicted.try_recv() == Err(oneshot::error::TryRecvError::Closed)
    }

    // req: LIM-02
    #[test]
    fn the_ninth_from_one_address_evicts_the_first() {
        let guard = HandshakeLimiter::default();
        let mut other = guard.admit(ip(2));
        let mut held: Vec<HandshakeSlot> =
            (0..HANDSHAKES_PER_ADDRESS_MAX).map(|_| guard.admit(ip(1))).collect();
        assert!(!held.iter_mut().any(is_evicted));
        let mut new = guard.admit(ip(1));
        assert!(is_evicted(&mut held[0]) && !held[1..].iter_mut().any(is_evicted));
        assert!(!is_evicted(&mut other) && !is_evicted(&mut new));
    }

    // req: LIM-02
    #[test]
    fn a_full_table_evicts_from_the_busiest_source() {
        let guard = HandshakeLimiter::default();
        let mut honest = guard.admit(ip(200));
        let mut crowd = Vec::new();
        for address in 0..100 {
            for _ in 0..2 {
                crowd.push(guard.admit(ip(address)));
            }
        }
        assert_eq!(guard.lock().open.len(), HANDSHAKES_MAX);
        assert!(!is_evicted(&mut honest));
    }

    #[test]
    fn dropping_a_slot_releases_it() {
        let guard = HandshakeLimiter::default();
        drop(guard.admit(ip(1)));
        assert_eq!(guard.lock().open.len(), 0);
    }

    #[test]
    fn a_host_cannot_be_many_by_choosing_addresses() {
        let source = |text: &str| Source::of(text.parse().unwrap());
        assert_eq!(source("2001:db8::1"), source("2001:db8::ffff:1"));
        assert_ne!(source("2001:db8::1"), source("2001:db8:0:1::1"));
        assert_ne!(source("fe80::1"), source("fe80::2"));
        assert_eq!(source("::ffff:192.0.2.1"), source("192.0.2.1"));
    }
}
