//! Hello beacons over UDP multicast (spec/discovery.md).
//!
//! There is one socket per IPv4 address and one per IPv6 interface, so each packet is known to come
//! from that socket's network. Sending is a non-blocking system call that any thread can make.

use std::collections::BTreeMap;
use std::io;
use std::net::{IpAddr, Ipv4Addr, SocketAddr, UdpSocket};
use std::sync::{Arc, Mutex, MutexGuard, PoisonError};
use std::time::Instant;

use tokio::sync::{mpsc, watch};
use tokio::task::JoinHandle;
use tortalk_mesh::Instances;
use tortalk_model::InstanceId;
use tortalk_model::limits::BEACON_BYTES_MAX;
use tortalk_wire::{BEACON_VERSION, Beacon};

use super::DiscoveryEvent;
use super::interfaces::Usable;
pub use super::multicast::Groups;
use super::multicast::{AbortOnDrop, RETRY_AFTER, SocketKey, sync_sockets};
pub use counts::BeaconCount;
use counts::Counts;
use rate_limit::BeaconRateLimiter;

mod counts;
pub mod probe;
mod rate_limit;

/// Sends beacons on every interface that is in use at the moment.
#[derive(Debug, Clone)]
pub struct BeaconSender(Arc<Shared>);

#[derive(Debug)]
struct Shared {
    payload: Mutex<BeaconPayload>,
    groups: Groups,
    sockets: Mutex<BTreeMap<SocketKey, UdpSocket>>,
    counts: Counts,
}

/// The contents of outgoing beacons.
#[derive(Debug)]
struct BeaconPayload {
    tcp_port: u16,
    instances: Instances,
}

impl BeaconPayload {
    fn datagram(&self) -> Vec<u8> {
        let instance = self.instances.now();
        // req: DSC-01
        let beacon = Beacon { version: BEACON_VERSION, port: self.tcp_port, instance };
        beacon.encode()
    }
}

impl BeaconSender {
    /// Creates a sender without sockets. [`Beacons`] opens them.
    pub fn new(tcp_port: u16, instance_id: InstanceId, groups: Groups) -> Self {
        let said = BeaconPayload { tcp_port, instances: Instances::new(instance_id) };
        Self(Arc::new(Shared {
            payload: Mutex::new(said),
            groups,
            sockets: Mutex::default(),
            counts: Counts::default(),
        }))
    }

    /// Returns true if another node's beacon has arrived on this network within the last minute.
    pub(crate) fn hears(&self, key: &SocketKey) -> bool {
        self.0.counts.snapshot(key).heard_ago.is_some_and(|ago| ago.as_secs() < 60)
    }

    /// Sends one beacon on every socket and returns the number of successful sends.
    ///
    /// Never blocks. An interface that cannot send right now is skipped, since the next beacon
    /// follows soon.
    pub fn send(&self) -> usize {
        let shared = &self.0;
        let datagram = shared.payload().datagram();
        let mut sent = 0;
        for (key, socket) in shared.sockets().iter() {
            match socket.send_to(&datagram, key.group(&shared.groups)) {
                Ok(_) => {
                    sent += 1;
                    shared.counts.record_sent(key);
                }
                Err(error) => {
                    shared.counts.record_failed(key);
                    tracing::debug!(?key, %error, "cannot send a beacon on this interface");
                }
            }
        }
        sent
    }

    /// Sends one beacon for another node that listens on this host, from the address `from` only.
    pub fn send_for(&self, from: Ipv4Addr, port: u16, instance: InstanceId) {
        let datagram = Beacon { version: BEACON_VERSION, port, instance }.encode();
        for (key, socket) in self.0.sockets().iter() {
            if matches!(key, SocketKey::V4 { own, .. } if *own == from)
                && let Err(error) = socket.send_to(&datagram, key.group(&self.0.groups))
            {
                tracing::debug!(%error, "cannot send a phone's beacon");
            }
        }
    }

    /// Announces a new instance id from now on. Looped-back beacons with a previous id are still
    /// recognised as our own.
    pub fn rename(&self, instance_id: InstanceId) {
        self.0.payload().instances.renew(instance_id);
    }

    /// Returns the counters of each open socket.
    pub fn counts(&self) -> Vec<BeaconCount> {
        let keys: Vec<SocketKey> = self.0.sockets().keys().cloned().collect();
        keys.iter().map(|key| self.0.counts.snapshot(key)).collect()
    }
}

impl Shared {
    fn payload(&self) -> MutexGuard<'_, BeaconPayload> {
        self.payload.lock().unwrap_or_else(PoisonError::into_inner)
    }

    fn sockets(&self) -> MutexGuard<'_, BTreeMap<SocketKey, UdpSocket>> {
        self.sockets.lock().unwrap_or_else(PoisonError::into_inner)
    }
}

/// Keeps a [`BeaconSender`]'s sockets in sync with the interfaces and reports received beacons.
/// Dropping it closes all sockets.
#[derive(Debug)]
pub struct Beacons {
    sender: BeaconSender,
    task: JoinHandle<()>,
}

impl Beacons {
    /// Opens sockets on `interfaces` and tracks their changes.
    ///
    /// # Panics
    ///
    /// Outside a tokio runtime with timers and sockets.
    pub fn start(
        sender: BeaconSender,
        interfaces: watch::Receiver<Usable>,
        events: mpsc::Sender<DiscoveryEvent>,
    ) -> Self {
        let follower = SocketManager {
            shared: Arc::clone(&sender.0),
            budget: Arc::default(),
            events,
            listeners: BTreeMap::new(),
        };
        Self { sender, task: tokio::spawn(follower.run(interfaces)) }
    }
}

impl Drop for Beacons {
    fn drop(&mut self) {
        self.task.abort();
        self.sender.0.sockets().clear();
    }
}

/// The task that opens and closes sockets.
struct SocketManager {
    shared: Arc<Shared>,
    budget: Arc<Mutex<BeaconRateLimiter>>,
    events: mpsc::Sender<DiscoveryEvent>,
    listeners: BTreeMap<SocketKey, AbortOnDrop>,
}

impl SocketManager {
    async fn run(mut self, interfaces: watch::Receiver<Usable>) {
        sync_sockets(interfaces, |wanted| self.reconcile(wanted)).await;
    }

    /// Closes unwanted sockets and opens missing ones. Returns true if all are open.
    // req: DSC-13
    fn reconcile(&mut self, wanted: &[SocketKey]) -> bool {
        self.listeners.retain(|key, _| wanted.contains(key));
        self.shared.sockets().retain(|key, _| self.listeners.contains_key(key));
        let (mut complete, mut gained) = (true, false);
        for key in wanted {
            if self.listeners.contains_key(key) {
                continue;
            }
            match self.open(key) {
                Ok(()) => gained = true,
                Err(error) => {
                    tracing::debug!(?key, %error, "beacons are temporarily unavailable on this \
                        interface");
                    complete = false;
                }
            }
        }
        if gained {
            emit_hint(&self.events, DiscoveryEvent::AddressUp);
        }
        complete
    }

    fn open(&mut self, key: &SocketKey) -> io::Result<()> {
        let sending = key.open(&self.shared.groups)?;
        let hearing = tokio::net::UdpSocket::from_std(sending.try_clone()?)?;
        let listener = AbortOnDrop::spawn(listen(
            hearing,
            key.clone(),
            Arc::clone(&self.shared),
            Arc::clone(&self.budget),
            self.events.clone(),
        ));
        self.listeners.insert(key.clone(), listener);
        self.shared.sockets().insert(key.clone(), sending);
        Ok(())
    }
}

/// Reports the beacons of one socket until it is aborted.
async fn listen(
    socket: tokio::net::UdpSocket,
    key: SocketKey,
    shared: Arc<Shared>,
    budget: Arc<Mutex<BeaconRateLimiter>>,
    events: mpsc::Sender<DiscoveryEvent>,
) {
    // One byte more than the maximum, to detect oversized datagrams.
    let mut buffer = [0; BEACON_BYTES_MAX + 1];
    loop {
        match socket.recv_from(&mut buffer).await {
            Ok((len, source)) => {
                let admit = |ip| {
                    let mut budget = budget.lock().unwrap_or_else(PoisonError::into_inner);
                    budget.admit(ip, Instant::now())
                };
                let is_own = |instance| shared.payload().instances.is_own(instance);
                if let Some(event) = validate_beacon(&buffer[..len], source, &key, is_own, admit) {
                    shared.counts.record_received(&key);
                    emit_hint(&events, event);
                }
            }
            Err(error) => {
                tracing::debug!(?key, %error, "a beacon socket failed");
                tokio::time::sleep(RETRY_AFTER).await;
            }
        }
    }
}

/// Validates a datagram, cheapest checks first.
fn validate_beacon(
    datagram: &[u8],
    source: SocketAddr,
    key: &SocketKey,
    is_own: impl FnOnce(InstanceId) -> bool,
    admit: impl FnOnce(IpAddr) -> bool,
) -> Option<DiscoveryEvent> {
    // req: DSC-18
    if !key.is_on_link(&source) {
        return None;
    }
    // req: DSC-21
    if !admit(source.ip()) {
        return None;
    }
    let beacon = Beacon::decode(datagram).ok()?;
    // req: DSC-16
    let mut address = source;
    address.set_port(beacon.port);
    // req: DSC-17
    if is_own(beacon.instance) {
        return None;
    }
    Some(DiscoveryEvent::Heard { address, instance_id: beacon.instance })
}

/// Emits a hint. It is dropped if the channel is full, and will recur.
pub(crate) fn emit_hint(events: &mpsc::Sender<DiscoveryEvent>, event: DiscoveryEvent) {
    if let Err(error) = events.try_send(event) {
        tracing::debug!(%error, "dropped a discovery hint");
    }
}

#[cfg(test)]
mod tests;
