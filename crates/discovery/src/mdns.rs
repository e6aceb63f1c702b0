//! Finding neighbours by mDNS, in the form that libp2p nodes use (spec/discovery.md, section 6).
//!
//! Each network that may be used has a socket and a task of its own: it asks there, answers
//! with this node's address there, and hears who answers. On loopback there is nobody to find
//! who does not hear beacons.

mod message;

use std::collections::{BTreeMap, VecDeque};
use std::net::{IpAddr, Ipv4Addr, Ipv6Addr, SocketAddr};
use std::sync::{Arc, Mutex, MutexGuard, PoisonError};
use std::time::Duration;

use tokio::net::UdpSocket;
use tokio::sync::{mpsc, watch};
use tokio::time::Instant;
use tortalk_model::limits::BEACON_PORT_MIN;

use super::DiscoveryEvent;
use super::beacon::tell;
use super::group::{Groups, RETRY_AFTER, SocketKey, Task, keep_in_step};
use super::interfaces::{Interface, InterfaceKind, Usable, is_link_local_v6, is_on_link};
use message::{Heard, Named, Speaker};

const GROUPS: Groups = Groups {
    v4: Ipv4Addr::new(224, 0, 0, 251),
    v6: Ipv6Addr::new(0xff02, 0, 0, 0, 0, 0, 0, 0xfb),
    port: 5353,
    hops: 255,
};
/// How long an announcement holds.
const RECORD_TTL: Duration = Duration::from_secs(120);
/// The wait between the first two questions on a network; each further one is twice as long.
const QUERY_FIRST: Duration = Duration::from_millis(500);
/// How often neighbours are asked after that, and once somebody has answered.
const QUERY_EVERY: Duration = Duration::from_secs(60);
/// Questions that come faster have one answer.
const ANSWER_EVERY: Duration = Duration::from_millis(100);
/// Announcements that are kept.
const RECORDS_MAX: usize = 4096;
/// Neighbours are reported again after this: whoever could not be dialled, or
/// whose link has ended, is tried anew.
const REPORT_AGAIN: Duration = Duration::from_secs(30);
/// Addresses that are reported in [`REPORT_SPAN`].
const REPORTS_MAX: usize = 64;
/// The span that [`REPORTS_MAX`] is counted over.
const REPORT_SPAN: Duration = Duration::from_secs(10);
/// The longest message that is read; longer ones do not fit into a packet of any network.
const MESSAGE_BYTES_MAX: usize = 9000;

/// A running mDNS. Dropping it ends it, sockets and all.
#[derive(Debug)]
pub struct Mdns(#[expect(dead_code, reason = "dropping it ends it")] Task);

impl Mdns {
    /// Announces `tcp_port` on the networks of `interfaces`, asks for neighbours there, and
    /// reports each as [`DiscoveryEvent::Neighbour`].
    ///
    /// # Panics
    /// Outside a tokio runtime with timers and sockets.
    pub fn start(
        tcp_port: u16,
        interfaces: watch::Receiver<Usable>,
        events: mpsc::Sender<DiscoveryEvent>,
    ) -> Self {
        let shared = Arc::new(Shared {
            speaker: Speaker::new(RECORD_TTL),
            tcp_port,
            interfaces: interfaces.clone(),
            neighbours: Mutex::default(),
            events,
        });
        Self(Task::spawn(run(shared, interfaces)))
    }
}

/// What the tasks of all networks have in common.
struct Shared {
    speaker: Speaker,
    tcp_port: u16,
    interfaces: watch::Receiver<Usable>,
    neighbours: Mutex<Neighbours>,
    events: mpsc::Sender<DiscoveryEvent>,
}

async fn run(shared: Arc<Shared>, interfaces: watch::Receiver<Usable>) {
    let mut tasks: BTreeMap<SocketKey, Task> = BTreeMap::new();
    let following = keep_in_step(interfaces, |wanted| {
        let is_wanted = |key: &SocketKey| wanted.contains(key) && !is_loopback(key);
        tasks.retain(|key, _| is_wanted(key));
        let mut complete = true;
        for key in wanted.iter().filter(|key| is_wanted(key)) {
            if tasks.contains_key(key) {
                continue;
            }
            match key.open(&GROUPS).and_then(UdpSocket::from_std) {
                Ok(socket) => {
                    let talking = talk(socket, key.clone(), Arc::clone(&shared));
                    tasks.insert(key.clone(), Task::spawn(talking));
                }
                Err(error) => {
                    tracing::debug!(?key, %error, "no mDNS on this interface for now");
                    complete = false;
                }
            }
        }
        complete
    });
    let reporting = async {
        let mut again = tokio::time::interval(REPORT_AGAIN);
        loop {
            again.tick().await;
            let now = Instant::now();
            let known = shared.neighbours().all(now);
            known.into_iter().for_each(|address| shared.report(address, now));
        }
    };
    tokio::join!(following, reporting);
}

/// Asks, answers and hears on one network until it is aborted.
async fn talk(socket: UdpSocket, key: SocketKey, shared: Arc<Shared>) {
    let mut buffer = vec![0; MESSAGE_BYTES_MAX];
    let (mut ask_at, mut wait) = (Instant::now(), QUERY_FIRST);
    let (mut answer_at, mut answered_at) = (None::<Instant>, None::<Instant>);
    let send = |message: Vec<u8>| {
        if let Err(error) = socket.try_send_to(&message, key.group(&GROUPS)) {
            tracing::debug!(?key, %error, "mDNS cannot speak on this interface");
        }
    };
    // It can be sent on from the first moment on.
    let _ready = socket.writable().await;
    loop {
        let heard = tokio::select! {
            biased;
            () = at(answer_at) => {
                (answer_at, answered_at) = (None, Some(Instant::now()));
                send(shared.speaker.answer(&shared.own_addresses(&key)));
                continue;
            }
            () = tokio::time::sleep_until(ask_at) => {
                ask_at = Instant::now() + wait;
                wait = (wait * 2).min(QUERY_EVERY);
                send(shared.speaker.question());
                // Whoever is there hears of this node, too, and not only this one of them.
                answer_at.get_or_insert_with(Instant::now);
                continue;
            }
            heard = socket.recv_from(&mut buffer) => heard,
        };
        let (length, source) = match heard {
            Ok(heard) => heard,
            Err(error) => {
                tracing::debug!(?key, %error, "an mDNS socket failed");
                tokio::time::sleep(RETRY_AFTER).await;
                continue;
            }
        };
        if !key.is_on_link(&source) {
            continue;
        }
        match shared.speaker.hear(&buffer[..length]) {
            Some(Heard::Question) => {
                let soonest = answered_at.map_or_else(Instant::now, |at| at + ANSWER_EVERY);
                answer_at.get_or_insert(soonest);
            }
            Some(Heard::Answer(named)) if shared.take(&named, source) => {
                (ask_at, wait) = (Instant::now() + QUERY_EVERY, QUERY_EVERY);
            }
            _ => {}
        }
    }
}

/// Ends at a time, or never.
async fn at(time: Option<Instant>) {
    match time {
        Some(time) => tokio::time::sleep_until(time).await,
        None => std::future::pending().await,
    }
}

impl Shared {
    fn neighbours(&self) -> MutexGuard<'_, Neighbours> {
        self.neighbours.lock().unwrap_or_else(PoisonError::into_inner)
    }

    /// Where this node is reached on one network.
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

    /// Notes and reports who has answered; whether it was somebody who can be dialled.
    fn take(&self, answer: &[Named], source: SocketAddr) -> bool {
        let now = Instant::now();
        let mut found = false;
        for named in answer {
            let Some(address) = address(named, source, &self.interfaces.borrow()) else { continue };
            found = true;
            let is_news = self.neighbours().note(address, named, now);
            if is_news {
                self.report(address, now);
            }
        }
        found
    }

    fn report(&self, address: SocketAddr, now: Instant) {
        if self.neighbours().reports.admit(now) {
            tell(&self.events, DiscoveryEvent::Neighbour { address });
        }
    }
}

fn is_loopback(key: &SocketKey) -> bool {
    match key {
        SocketKey::V4 { interface, .. } => interface.kind == InterfaceKind::Loopback,
        // There is none for it.
        SocketKey::V6 { .. } => false,
    }
}

/// Where whoever has answered can be dialled: at the address that it came from, since it speaks
/// for nobody else, and the port that it names.
fn address(named: &Named, source: SocketAddr, here: &[Interface]) -> Option<SocketAddr> {
    let port = named.address.port();
    // One that is link-local is named without its scope.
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

/// Who has answered of late.
#[derive(Debug, Default)]
struct Neighbours {
    known: BTreeMap<SocketAddr, Known>,
    reports: Reports,
}

#[derive(Debug)]
struct Known {
    /// Another one is another start of a node.
    peer: String,
    until: Instant,
}

impl Neighbours {
    /// Keeps what was announced, where there is room. Returns whether it is news.
    fn note(&mut self, address: SocketAddr, named: &Named, now: Instant) -> bool {
        if named.ttl.is_zero() {
            self.known.remove(&address);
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
        self.known.insert(address, Known { peer: named.peer.clone(), until });
        is_news
    }

    /// Those whose announcement still holds.
    fn all(&mut self, now: Instant) -> Vec<SocketAddr> {
        self.known.retain(|_, known| known.until > now);
        self.known.keys().copied().collect()
    }
}

/// When addresses were reported, as far as the budget looks back.
#[derive(Debug, Default)]
struct Reports(VecDeque<Instant>);

impl Reports {
    fn admit(&mut self, now: Instant) -> bool {
        while self.0.front().is_some_and(|&at| now.saturating_duration_since(at) >= REPORT_SPAN) {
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
