//! Peer discovery by mDNS, in libp2p's format (spec/discovery.md, section 6).
//!
//! Each usable network has its own socket and task, which sends queries, responds with this node's
//! address on that network, and receives responses. Loopback is skipped, because beacons reach
//! every node there.

mod message;
mod schedule;

use std::collections::{BTreeMap, VecDeque};
use std::convert::Infallible;
use std::net::{IpAddr, Ipv4Addr, Ipv6Addr, SocketAddr};
use std::ops::RangeInclusive;
use std::sync::{Arc, Mutex, MutexGuard, PoisonError};
use std::time::Duration;

use tokio::net::UdpSocket;
use tokio::sync::{mpsc, watch};
use tokio::time::{Instant, timeout_at};
use tortalk_model::limits::BEACON_PORT_MIN;

use super::DiscoveryEvent;
use super::beacon::emit_hint;
use super::interfaces::{Interface, InterfaceKind, Usable, is_link_local_v6, is_on_link};
use super::multicast::{AbortOnDrop, Groups, RETRY_AFTER, SocketKey, sync_sockets};
use crate::{BeaconSender, random};
use message::{AnnouncedAddress, MdnsCodec, MdnsMessage, Question, generate_peer_id};
use schedule::{Multicast, Schedule};

const GROUPS: Groups = Groups {
    v4: Ipv4Addr::new(224, 0, 0, 251),
    v6: Ipv6Addr::new(0xff02, 0, 0, 0, 0, 0, 0, 0xfb),
    port: 5353,
    hops: 255,
};
/// The TTL of an announcement.
const RECORD_TTL: Duration = Duration::from_secs(120);
/// The range of the random delay before a multicast answer, in milliseconds. It keeps the
/// responders on a network from colliding (RFC 6762, section 6).
const ANSWER_DELAY_MS: RangeInclusive<u64> = 20..=120;
/// Maximum cached announcements.
const RECORDS_MAX: usize = 4096;
/// The interval at which neighbours are reported again, so that failed dials and closed links are
/// retried.
const REPORT_INTERVAL: Duration = Duration::from_secs(30);
/// Maximum addresses reported per [`REPORT_WINDOW`].
const REPORTS_MAX: usize = 64;
/// The sliding window for [`REPORTS_MAX`].
const REPORT_WINDOW: Duration = Duration::from_secs(10);
/// The maximum message size. Larger messages do not fit in a packet on any network.
const MESSAGE_BYTES_MAX: usize = 9000;

/// A running mDNS service. Dropping it stops it and closes its sockets.
#[derive(Debug)]
pub struct Mdns {
    _task: AbortOnDrop,
    leaving: watch::Sender<bool>,
}

impl Mdns {
    /// Announces `tcp_port` on the networks of `interfaces`, queries them for neighbours, and
    /// reports each as [`DiscoveryEvent::Neighbour`].
    ///
    /// # Panics
    ///
    /// Outside a tokio runtime with timers and sockets.
    pub fn start(
        tcp_port: u16,
        interfaces: watch::Receiver<Usable>,
        events: mpsc::Sender<DiscoveryEvent>,
    ) -> Self {
        Self::start_beside(None, tcp_port, interfaces, events)
    }

    /// Like [`Self::start`], but seldom queries a network on which these beacons are heard.
    pub(crate) fn start_beside(
        beacons: Option<BeaconSender>,
        tcp_port: u16,
        interfaces: watch::Receiver<Usable>,
        events: mpsc::Sender<DiscoveryEvent>,
    ) -> Self {
        let leaving = watch::Sender::new(false);
        let shared = Arc::new(Shared {
            peer_id: generate_peer_id(),
            leaving: leaving.clone(),
            beacons,
            tcp_port,
            interfaces: interfaces.clone(),
            neighbours: Mutex::default(),
            events,
        });
        Self { _task: AbortOnDrop::spawn(run(shared, interfaces)), leaving }
    }

    /// Sends a goodbye packet on each network that may still be used, then stops. Dropping the
    /// value instead sends nothing.
    pub async fn shut_down(self) {
        self.leaving.send_replace(true);
        self.leaving.closed().await;
    }
}

/// State shared by the per-network tasks.
struct Shared {
    peer_id: String,
    beacons: Option<BeaconSender>,
    /// Set at shutdown. The task of each socket holds a receiver until it has sent its goodbye.
    leaving: watch::Sender<bool>,
    tcp_port: u16,
    interfaces: watch::Receiver<Usable>,
    neighbours: Mutex<Neighbours>,
    events: mpsc::Sender<DiscoveryEvent>,
}

async fn run(shared: Arc<Shared>, interfaces: watch::Receiver<Usable>) {
    let mut tasks: BTreeMap<SocketKey, AbortOnDrop> = BTreeMap::new();
    let following = sync_sockets(interfaces, |wanted| {
        let is_wanted = |key: &SocketKey| wanted.contains(key) && !is_loopback(key);
        tasks.retain(|key, _| is_wanted(key));
        let mut complete = true;
        for key in wanted.iter().filter(|key| is_wanted(key)) {
            if tasks.contains_key(key) {
                continue;
            }
            match key.open(&GROUPS).and_then(UdpSocket::from_std) {
                Ok(socket) => {
                    let endpoint = Endpoint::new(socket, key.clone(), Arc::clone(&shared));
                    let talking = endpoint.run(shared.leaving.subscribe());
                    tasks.insert(key.clone(), AbortOnDrop::spawn(talking));
                }
                Err(error) => {
                    tracing::debug!(?key, %error, "mDNS is temporarily unavailable on this \
                        interface");
                    complete = false;
                }
            }
        }
        complete
    });
    let reporting = async {
        let mut again = tokio::time::interval(REPORT_INTERVAL);
        loop {
            again.tick().await;
            let now = Instant::now();
            let known = shared.neighbours().all(now);
            known.into_iter().for_each(|address| shared.report(address, now));
        }
    };
    tokio::join!(following, reporting);
}

/// The querier and responder on one socket.
struct Endpoint {
    socket: UdpSocket,
    key: SocketKey,
    speaker: MdnsCodec,
    schedule: Schedule,
    shared: Arc<Shared>,
}

impl Endpoint {
    fn new(socket: UdpSocket, key: SocketKey, shared: Arc<Shared>) -> Self {
        let speaker = MdnsCodec::new(shared.peer_id.clone(), RECORD_TTL);
        Self { socket, key, speaker, schedule: Schedule::new(Instant::now()), shared }
    }

    /// Runs until it is aborted, or until `leaving` is set and the goodbye is sent.
    async fn run(mut self, mut leaving: watch::Receiver<bool>) {
        tokio::select! {
            biased;
            _ = leaving.wait_for(|leaving| *leaving) => {}
            never = self.serve() => match never {},
        }
        // The socket of a network that has just become unusable may not be closed yet.
        // req: TOR-10
        if !SocketKey::all(&self.shared.interfaces.borrow()).contains(&self.key) {
            return;
        }
        // req: DSC-46
        if self.schedule.has_answered() {
            self.multicast(&self.speaker.goodbye(&self.shared.own_addresses(&self.key)));
        }
    }

    async fn serve(&mut self) -> Infallible {
        let mut buffer = vec![0; MESSAGE_BYTES_MAX];
        // Wait until the socket is writable, so that the first send succeeds.
        let _ready = self.socket.writable().await;
        loop {
            let now = Instant::now();
            if self.shared.beacons.as_ref().is_some_and(|beacons| beacons.hears(&self.key)) {
                self.schedule.defer_to_beacons(now);
            }
            match self.schedule.poll(now) {
                Some(Multicast::Query) => self.multicast(&self.speaker.encode_query()),
                Some(Multicast::Answer) => {
                    self.multicast(
                        &self.speaker.encode_response(&self.shared.own_addresses(&self.key)),
                    );
                }
                None => {
                    let receiving = self.socket.recv_from(&mut buffer);
                    match timeout_at(self.schedule.deadline(), receiving).await {
                        Ok(Ok((length, source))) => self.on_datagram(&buffer[..length], source),
                        Ok(Err(error)) => {
                            tracing::debug!(key = ?self.key, %error, "an mDNS socket failed");
                            tokio::time::sleep(RETRY_AFTER).await;
                        }
                        Err(_deadline) => {}
                    }
                }
            }
        }
    }

    fn on_datagram(&mut self, datagram: &[u8], source: SocketAddr) {
        // req: DSC-45
        if !self.key.is_on_link(&source) {
            return;
        }
        match self.speaker.decode(datagram) {
            Some(MdnsMessage::Query(question)) => self.on_question(question, source),
            Some(MdnsMessage::Response(named)) if self.shared.handle_response(&named, source) => {
                self.schedule.on_answer(Instant::now());
            }
            _ => {}
        }
    }

    fn on_question(&mut self, question: Question, source: SocketAddr) {
        let now = Instant::now();
        // req: DSC-44
        if source.port() != GROUPS.port && self.schedule.admit_unicast(now) {
            let addresses = self.shared.own_addresses(&self.key);
            self.send(&self.speaker.legacy_reply(question, &addresses), source);
        }
        // A legacy query gets a multicast answer too: libp2p queries from an ephemeral port, but
        // listens only to the group.
        let (min, max) = ANSWER_DELAY_MS.into_inner();
        let delay_ms = min + u64::from_be_bytes(random::bytes()) % (max - min + 1);
        self.schedule.answer_from(now + Duration::from_millis(delay_ms));
    }

    fn multicast(&self, message: &[u8]) {
        self.send(message, self.key.group(&GROUPS));
    }

    fn send(&self, message: &[u8], to: SocketAddr) {
        if let Err(error) = self.socket.try_send_to(message, to) {
            tracing::debug!(key = ?self.key, %error, "cannot send mDNS on this interface");
        }
    }
}

impl Shared {
    fn neighbours(&self) -> MutexGuard<'_, Neighbours> {
        self.neighbours.lock().unwrap_or_else(PoisonError::into_inner)
    }

    /// Returns this node's addresses on one network.
    fn own_addresses(&self, key: &SocketKey) -> Vec<SocketAddr> {
        let ips: Vec<IpAddr> = match key {
            SocketKey::V4 { own, .. } => vec![(*own).into()],
            SocketKey::V6 { index, .. } => {
                let usable = self.interfaces.borrow();
                let there = usable.iter().filter(|own| own.index == *index).map(|own| own.ip);
                there.filter(|ip| is_link_local_v6(*ip).is_some()).collect()
            }
        };
        ips.into_iter().map(|ip| SocketAddr::new(ip, self.tcp_port)).collect()
    }

    /// Records and reports the peers in a response. Returns true if any can be dialled.
    fn handle_response(&self, answer: &[AnnouncedAddress], source: SocketAddr) -> bool {
        let now = Instant::now();
        let mut found = false;
        for named in answer {
            let Some(address) = dial_address(named, source, &self.interfaces.borrow()) else {
                continue;
            };
            // A goodbye is not an answer to a query.
            found |= !named.ttl.is_zero();
            let is_news = self.neighbours().record(address, named, now);
            if is_news {
                self.report(address, now);
            }
        }
        found
    }

    fn report(&self, address: SocketAddr, now: Instant) {
        if self.neighbours().reports.admit(now) {
            emit_hint(&self.events, DiscoveryEvent::Neighbour { address });
        }
    }
}

fn is_loopback(key: &SocketKey) -> bool {
    match key {
        SocketKey::V4 { interface, .. } => interface.kind == InterfaceKind::Loopback,
        // Loopback never has an IPv6 socket.
        SocketKey::V6 { .. } => false,
    }
}

/// Returns the address to dial: the packet's source IP, since a responder may speak only for
/// itself, with the announced port.
fn dial_address(
    named: &AnnouncedAddress,
    source: SocketAddr,
    here: &[Interface],
) -> Option<SocketAddr> {
    let port = named.address.port();
    // A link-local address is announced without its scope.
    let is_local =
        is_link_local_v6(named.address.ip()).is_some() || is_on_link(&named.address, here);
    // req: DSC-34
    if port < BEACON_PORT_MIN || !is_local {
        return None;
    }
    let mut address = source;
    address.set_port(port);
    Some(address)
}

/// Cache of recent responders.
#[derive(Debug, Default)]
struct Neighbours {
    known: BTreeMap<SocketAddr, CachedRecord>,
    reports: ReportRateLimiter,
}

#[derive(Debug)]
struct CachedRecord {
    /// The peer id. A different id means a different run of a node.
    peer: String,
    until: Instant,
}

impl Neighbours {
    /// Caches an announcement if there is room. Returns true if it is new.
    fn record(&mut self, address: SocketAddr, named: &AnnouncedAddress, now: Instant) -> bool {
        if named.ttl.is_zero() {
            // A restarted node may already have announced itself at the same address.
            if self.known.get(&address).is_some_and(|known| known.peer == named.peer) {
                self.known.remove(&address);
            }
            return false;
        }
        let is_news = self.known.get(&address).is_none_or(|known| known.peer != named.peer);
        if self.known.len() >= RECORDS_MAX {
            self.known.retain(|_, known| known.until > now);
        }
        // req: DSC-35
        if self.known.len() >= RECORDS_MAX && !self.known.contains_key(&address) {
            return is_news;
        }
        let until = now + named.ttl.min(RECORD_TTL);
        self.known.insert(address, CachedRecord { peer: named.peer.clone(), until });
        is_news
    }

    /// Returns the addresses whose announcement has not expired.
    fn all(&mut self, now: Instant) -> Vec<SocketAddr> {
        self.known.retain(|_, known| known.until > now);
        self.known.keys().copied().collect()
    }
}

/// Timestamps of the reports within the rate-limit window.
#[derive(Debug, Default)]
struct ReportRateLimiter(VecDeque<Instant>);

impl ReportRateLimiter {
    fn admit(&mut self, now: Instant) -> bool {
        while self.0.front().is_some_and(|&at| now.saturating_duration_since(at) >= REPORT_WINDOW) {
            self.0.pop_front();
        }
        // req: DSC-35
        if self.0.len() >= REPORTS_MAX {
            return false;
        }
        self.0.push_back(now);
        true
    }
}

#[cfg(test)]
mod tests;
