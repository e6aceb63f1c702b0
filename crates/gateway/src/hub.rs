//! The phones and the discovered nodes of one gateway address.

use std::collections::{BTreeMap, VecDeque};
use std::net::{IpAddr, SocketAddr, SocketAddrV4};
use std::sync::{Arc, Mutex, MutexGuard, PoisonError};
use std::time::{Duration, Instant};

use tokio::io::DuplexStream;
use tokio::sync::{Semaphore, mpsc, watch};
use tortalk_api::protocol::PhonesLine;
use tortalk_discovery::DiscoveryEvent;
use tortalk_discovery::interfaces::Interface;
use tortalk_model::InstanceId;

use crate::LocalNode;
use crate::supervisor::Secret;

/// Maximum phones at once.
const PHONES_MAX: usize = 32;
/// Maximum TCP connections of all phones together. Each takes two file descriptors.
const CONNECTIONS_MAX: usize = 320;
/// Maximum handshakes with one node at once. It is half of the limit per address (LIM-02).
const HANDSHAKES_MAX: usize = 4;
const DISCOVERED_MAX: usize = 256;
/// A node can be dialled for this long after its last announcement.
const DISCOVERED_FOR: Duration = Duration::from_secs(120);
/// The minimum interval at which one node's announcements are passed on.
const HINT_INTERVAL: Duration = Duration::from_secs(1);

/// News for a phone's task.
pub(crate) enum Notice {
    Heard(SocketAddrV4, Option<InstanceId>),
    /// A stream from the phone at this address.
    Stream(SocketAddrV4, DuplexStream),
}

/// A destination that a phone may dial, with the permits for handshakes with it.
pub(crate) enum Target {
    Phone(mpsc::Sender<Notice>, Arc<Semaphore>),
    Node(Arc<Semaphore>),
}

pub(crate) struct Hub {
    pub(crate) node: LocalNode,
    pub(crate) secret: Secret,
    pub(crate) interface: Interface,
    pub(crate) connections: Arc<Semaphore>,
    address: SocketAddrV4,
    host_handshakes: Arc<Semaphore>,
    state: Mutex<State>,
}

struct State {
    /// By the port on which the gateway listens for them.
    phones: BTreeMap<u16, Phone>,
    /// The phones that wait for a beacon, each at most once.
    beacons: VecDeque<u16>,
    discovered: BTreeMap<SocketAddrV4, Discovered>,
    /// `None` once another hub has the status.
    status: Option<watch::Sender<PhonesLine>>,
}

struct Phone {
    notices: mpsc::Sender<Notice>,
    instance: Option<InstanceId>,
    handshakes: Arc<Semaphore>,
}

struct Discovered {
    at: Instant,
    instance: Option<InstanceId>,
    handshakes: Arc<Semaphore>,
}

/// A phone's membership, which ends when this is dropped.
pub(crate) struct Membership<'a> {
    hub: &'a Hub,
    pub(crate) address: SocketAddrV4,
}

impl Hub {
    pub(crate) fn new(
        node: LocalNode,
        secret: Secret,
        (interface, address): (Interface, SocketAddrV4),
        status: watch::Sender<PhonesLine>,
    ) -> Arc<Self> {
        let (phones, beacons, discovered) = Default::default();
        let state = Mutex::new(State { phones, beacons, discovered, status: Some(status) });
        let connections = Arc::new(Semaphore::new(CONNECTIONS_MAX));
        let host_handshakes = handshakes();
        Arc::new(Self { node, secret, interface, connections, address, host_handshakes, state })
    }

    /// Stops updating the status. The phones' tasks may end later than the next hub starts.
    pub(crate) fn close(&self) {
        self.state().status = None;
    }

    pub(crate) fn record_visit(&self, from: IpAddr) {
        if from != self.interface.ip {
            self.state().publish(|line| line.reached = true);
        }
    }

    /// Adds a phone, and tells it whom it can dial. Returns `None` if there is no room.
    pub(crate) fn join(&self, port: u16, notices: mpsc::Sender<Notice>) -> Option<Membership<'_>> {
        self.state().add_phone(port, notices, self.host_hint())?;
        Some(Membership { hub: self, address: self.address_of(port) })
    }

    /// Passes a hint from the network on to all phones.
    pub(crate) fn on_hint(&self, hint: DiscoveryEvent) {
        let (address, instance) = match hint {
            DiscoveryEvent::Heard { address, instance_id } => (address, Some(instance_id)),
            DiscoveryEvent::Neighbour { address } => (address, None),
            DiscoveryEvent::AddressUp => return,
        };
        let SocketAddr::V4(address) = address else { return };
        // Any process on this host can send a beacon for any of its ports.
        // req: WEB-06
        if !self.interface.contains((*address.ip()).into()) || self.is_own(address) {
            return;
        }
        let (mut state, now) = (self.state(), Instant::now());
        state.discovered.retain(|_, node| now < node.at + DISCOVERED_FOR);
        match state.discovered.get(&address) {
            Some(node) if node.instance == instance && now < node.at + HINT_INTERVAL => return,
            None if state.discovered.len() >= DISCOVERED_MAX => return,
            _ => {}
        }
        let known = state.discovered.remove(&address);
        let handshakes = known.map_or_else(handshakes, |node| node.handshakes);
        state.discovered.insert(address, Discovered { at: now, instance, handshakes });
        state.phones.values().for_each(|phone| phone.notify(Notice::Heard(address, instance)));
    }

    /// Announces the phone that has waited longest, to the network and to the other phones.
    // req: WEB-07
    pub(crate) fn send_next_beacon(&self) {
        let mut state = self.state();
        let Some(port) = state.beacons.pop_front() else { return };
        let Some(instance) = state.phones.get(&port).and_then(|phone| phone.instance) else {
            return;
        };
        self.node.beacons.send_for(*self.address.ip(), port, instance);
        for (other, phone) in &state.phones {
            phone.notify(match *other == port {
                // The host's own beacons do not come back as hints.
                true => self.host_hint(),
                false => Notice::Heard(self.address_of(port), Some(instance)),
            });
        }
    }

    /// Returns the target at an address, if a phone may dial it.
    // req: WEB-06
    pub(crate) fn target(&self, address: SocketAddrV4) -> Option<Target> {
        let state = self.state();
        if address == self.address_of(self.node.port) {
            return Some(Target::Node(Arc::clone(&self.host_handshakes)));
        }
        if address.ip() == self.address.ip() {
            let phone = state.phones.get(&address.port())?;
            return Some(Target::Phone(phone.notices.clone(), Arc::clone(&phone.handshakes)));
        }
        let node = state.discovered.get(&address).filter(|node| node.at.elapsed() < DISCOVERED_FOR);
        Some(Target::Node(Arc::clone(&node?.handshakes)))
    }

    fn is_own(&self, address: SocketAddrV4) -> bool {
        let usable = self.node.links.egress().usable();
        usable.is_none_or(|usable| usable.borrow().iter().any(|own| own.ip == *address.ip()))
    }

    fn host_hint(&self) -> Notice {
        Notice::Heard(self.address_of(self.node.port), Some(self.node.links.own_ids().1))
    }

    const fn address_of(&self, port: u16) -> SocketAddrV4 {
        SocketAddrV4::new(*self.address.ip(), port)
    }

    fn state(&self) -> MutexGuard<'_, State> {
        self.state.lock().unwrap_or_else(PoisonError::into_inner)
    }
}

impl State {
    fn add_phone(&mut self, port: u16, notices: mpsc::Sender<Notice>, host: Notice) -> Option<()> {
        // req: WEB-09
        if self.phones.len() >= PHONES_MAX {
            return None;
        }
        let phone = Phone { notices, instance: None, handshakes: handshakes() };
        phone.notify(host);
        for (address, node) in &self.discovered {
            phone.notify(Notice::Heard(*address, node.instance));
        }
        self.phones.insert(port, phone);
        self.publish_count();
        Some(())
    }

    fn publish(&self, change: impl FnOnce(&mut PhonesLine)) {
        let Some(status) = &self.status else { return };
        status.send_if_modified(|line| {
            let before = line.clone();
            change(line);
            *line != before
        });
    }

    fn publish_count(&self) {
        self.publish(|line| line.phones = self.phones.len());
    }
}

impl Phone {
    /// Drops the hint if the phone is behind, since it will recur.
    fn notify(&self, hint: Notice) {
        drop(self.notices.try_send(hint));
    }
}

impl Membership<'_> {
    pub(crate) fn request_beacon(&self, instance: InstanceId) {
        let (mut state, port) = (self.hub.state(), self.address.port());
        state.phones.entry(port).and_modify(|phone| phone.instance = Some(instance));
        if !state.beacons.contains(&port) {
            state.beacons.push_back(port);
        }
    }
}

impl Drop for Membership<'_> {
    fn drop(&mut self) {
        let (mut state, port) = (self.hub.state(), self.address.port());
        state.phones.remove(&port);
        state.beacons.retain(|waiting| *waiting != port);
        state.publish_count();
    }
}

fn handshakes() -> Arc<Semaphore> {
    Arc::new(Semaphore::new(HANDSHAKES_MAX))
}

#[cfg(test)]
mod tests {
    use super::*;

    // req: WEB-09
    #[test]
    fn phones_are_bounded() {
        let (phones, beacons, discovered) = Default::default();
        let mut state = State { phones, beacons, discovered, status: None };
        let host = || Notice::Heard(SocketAddrV4::new([192, 0, 2, 1].into(), 1), None);
        let added = (0..100).filter_map(|port| state.add_phone(port, mpsc::channel(1).0, host()));
        assert_eq!(added.count(), PHONES_MAX);
    }
}
