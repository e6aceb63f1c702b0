//! Hints that wait because another connection may already be reaching their peer.
//!
//! Two nodes hear each other over IPv4 and IPv6, by beacon and by mDNS. Parallel handshakes waste
//! traffic, and on a slow network none of them finishes in time.

use core::net::{IpAddr, SocketAddr};
use core::time::Duration;
use std::collections::BTreeMap;

use tortalk_model::{InstanceId, MonoMillis};

/// The time in which the other connection has to come up, or show that it makes progress.
const HEAD_START: Duration = Duration::from_secs(2);
/// The time that it gets if it does. Hints can be forged, so none waits longer.
const WAIT_MAX: Duration = Duration::from_secs(12);
/// Beyond this many, hints are dialled at once.
const ENTRIES_MAX: usize = 256;

#[derive(Default)]
pub(crate) struct Postponed {
    waiting: BTreeMap<SocketAddr, Hint>,
    /// The instance that was heard at each address that is being dialled.
    dialling: BTreeMap<SocketAddr, InstanceId>,
    /// The addresses with a slow handshake, and until when it counts.
    slow: BTreeMap<IpAddr, MonoMillis>,
}

struct Hint {
    instance: Option<InstanceId>,
    heard_at: MonoMillis,
    due: MonoMillis,
}

impl Postponed {
    /// Returns true if a connection that may lead to this instance is being made.
    pub(super) fn is_reaching(
        &self,
        (address, instance): (SocketAddr, InstanceId),
        now: MonoMillis,
    ) -> bool {
        let mut waiting = self.waiting.iter().filter(|(at, _)| **at != address);
        self.is_slow(address.ip(), now)
            || self.dialling.values().any(|known| *known == instance)
            || waiting.any(|(_, hint)| hint.instance == Some(instance))
    }

    /// Returns false if there is no room for the hint.
    pub(super) fn add(
        &mut self,
        (address, instance): (SocketAddr, Option<InstanceId>),
        now: MonoMillis,
    ) -> bool {
        if self.waiting.len() >= ENTRIES_MAX && !self.waiting.contains_key(&address) {
            return false;
        }
        let new = Hint { instance, heard_at: now, due: now + HEAD_START };
        let hint = self.waiting.entry(address).or_insert(new);
        hint.instance = instance.or(hint.instance);
        true
    }

    /// Notes who was heard at an address that may be waiting.
    pub(super) fn identify(&mut self, address: SocketAddr, instance: InstanceId) {
        if let Some(hint) = self.waiting.get_mut(&address) {
            hint.instance = Some(instance);
        }
    }

    pub(super) fn on_dial(&mut self, address: SocketAddr, instance: Option<InstanceId>) {
        self.waiting.remove(&address);
        self.dialling.extend(instance.map(|instance| (address, instance)));
    }

    /// Lets the instance's next address be tried at once, if this dial has failed. Returns
    /// true if the address came from a beacon.
    pub(super) fn on_dial_finished(
        &mut self,
        address: SocketAddr,
        reached: bool,
        now: MonoMillis,
    ) -> bool {
        self.slow.remove(&address.ip().to_canonical());
        let Some(instance) = self.dialling.remove(&address) else { return false };
        if !reached
            && let Some(next) =
                self.waiting.values_mut().find(|hint| hint.instance == Some(instance))
        {
            next.due = now;
        }
        true
    }

    pub(crate) fn on_slow_handshake(&mut self, ip: IpAddr, now: MonoMillis) {
        self.slow.retain(|_, until| now < *until);
        if self.slow.len() < ENTRIES_MAX {
            self.slow.insert(ip.to_canonical(), now + WAIT_MAX);
        }
    }

    pub(crate) fn deadline(&self) -> Option<MonoMillis> {
        self.waiting.values().map(|hint| hint.due).min()
    }

    /// Takes a hint whose wait is over.
    pub(super) fn take_due(&mut self, now: MonoMillis) -> Option<(SocketAddr, Option<InstanceId>)> {
        loop {
            let (&address, hint) = self.waiting.iter().find(|(_, hint)| hint.due <= now)?;
            let (instance, latest) = (hint.instance, hint.heard_at + WAIT_MAX);
            let is_theirs = |other: Option<InstanceId>| instance.is_none() || other == instance;
            let waiting = self.waiting.iter().map(|(at, hint)| (at, hint.instance));
            let dialling = self.dialling.iter().map(|(at, known)| (at, Some(*known)));
            let mut addresses = waiting.chain(dialling).filter(|(_, other)| is_theirs(*other));
            if now >= latest || !addresses.any(|(at, _)| self.is_slow(at.ip(), now)) {
                self.waiting.remove(&address);
                let others = self.waiting.values_mut().filter(|_| instance.is_some());
                for hint in others.filter(|hint| hint.instance == instance) {
                    hint.due = (now + HEAD_START).min(hint.heard_at + WAIT_MAX);
                }
                return Some((address, instance));
            }
            self.waiting.get_mut(&address)?.due = latest.min(now + HEAD_START);
        }
    }

    fn is_slow(&self, ip: IpAddr, now: MonoMillis) -> bool {
        self.slow.get(&ip.to_canonical()).is_some_and(|until| now < *until)
    }
}
