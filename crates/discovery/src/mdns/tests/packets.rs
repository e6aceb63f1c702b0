//! The packets that a running responder sends, observed in a network namespace.

use hickory_proto::op::{Message, MessageType, OpCode, Query};
use hickory_proto::rr::{Name, Record, RecordType};
use tokio::time::timeout;
use tortalk_model::InstanceId;
use tortalk_testkit::namespace;

use super::super::*;
use crate::interfaces::{self, InterfaceChoice};
use crate::networks::{Gateway, NetworkInfo};
use crate::{Discovery, DiscoveryOptions, Use};

const DEADLINE: Duration = Duration::from_secs(20);
const OWN: Ipv4Addr = Ipv4Addr::new(10, 77, 0, 1);
/// A datagram that no responder sends.
const MARKER: &[u8] = b"marker";

/// Runs a test inside a namespace, with an observer that has joined the IPv4 group.
fn in_namespace(test: &str, body: impl AsyncFnOnce(Observer)) {
    if !namespace::is_inside() {
        return namespace::run(&format!("mdns::tests::packets::{test}"));
    }
    namespace::wait_until_up();
    // One thread, so that a task runs only while the test awaits.
    let runtime = tokio::runtime::Builder::new_current_thread().enable_all().build();
    runtime.expect("a runtime").block_on(async {
        let key = SocketKey::of(&interface()).expect("an IPv4 address");
        let socket = key.open(&GROUPS).and_then(UdpSocket::from_std).expect("a socket");
        body(Observer(socket)).await;
    });
}

fn interface() -> Interface {
    let all = interfaces::all().expect("interfaces");
    all.into_iter().find(|interface| interface.ip == OWN).expect("the namespace has it")
}

fn start() -> (Mdns, watch::Sender<Usable>) {
    let (usable, interfaces) = watch::channel(Usable::from(vec![interface()]));
    (Mdns::start(4000, interfaces, mpsc::channel(1).0), usable)
}

fn start_discovery() -> Discovery {
    let options = DiscoveryOptions {
        interfaces: InterfaceChoice::Named(["ta0".to_owned()].into()),
        safety: watch::channel(false).1,
        trusted: Vec::new(),
        beacons: Use::Never,
        mdns: Use::Always,
        tcp_port: 4000,
        instance_id: InstanceId::from_bytes([7; 16]),
        groups: Groups::PROTOCOL,
    };
    let mut discovery = Discovery::start(options, mpsc::channel(1).0);
    discovery.show();
    discovery
}

fn query(id: u16, known: Option<Record>) -> Vec<u8> {
    let service = Name::from_ascii("_p2p._udp.local.").expect("a name");
    let mut message = Message::new(id, MessageType::Query, OpCode::Query);
    message.add_query(Query::query(service, RecordType::PTR)).add_answers(known);
    message.to_vec().expect("a short message")
}

async fn receive(socket: &UdpSocket) -> Vec<u8> {
    let mut buffer = vec![0; MESSAGE_BYTES_MAX];
    let length = timeout(DEADLINE, socket.recv(&mut buffer)).await.expect("a datagram in time");
    buffer.truncate(length.expect("a working socket"));
    buffer
}

/// The PTR record of a response.
fn pointer(datagram: &[u8]) -> Option<Record> {
    let mut message = Message::from_vec(datagram).ok()?;
    (message.message_type == MessageType::Response).then(|| message.answers.remove(0))
}

struct Observer(UdpSocket);

impl Observer {
    async fn send(&self, datagram: &[u8]) {
        self.0.send_to(datagram, (GROUPS.v4, GROUPS.port)).await.expect("a working socket");
    }

    /// Waits for the next multicast answer.
    async fn answer(&self) -> Record {
        loop {
            if let Some(pointer) = pointer(&receive(&self.0).await) {
                return pointer;
            }
        }
    }

    /// The number of goodbye packets sent since the last read.
    async fn goodbyes(&self) -> usize {
        // Lets a task that was just aborted or signalled finish first.
        tokio::task::yield_now().await;
        self.send(MARKER).await;
        let mut count = 0;
        loop {
            let datagram = receive(&self.0).await;
            if datagram == MARKER {
                return count;
            }
            count += usize::from(pointer(&datagram).is_some_and(|record| record.ttl == 0));
        }
    }
}

/// A socket on an ephemeral port, like that of a conventional resolver.
async fn resolver(ip: Ipv4Addr) -> UdpSocket {
    let socket = UdpSocket::bind((ip, 0)).await.expect("an address of the namespace");
    socket2::SockRef::from(&socket).set_multicast_if_v4(&OWN).expect("an address of ta0");
    socket
}

async fn ask(resolver: &UdpSocket, id: u16, known: Option<Record>) {
    let sent = resolver.send_to(&query(id, known), (GROUPS.v4, GROUPS.port)).await;
    sent.expect("a working socket");
}

// req: DSC-43, DSC-44, DSC-45
#[test]
#[ignore = "needs network namespaces"]
fn legacy_queries_get_unicast_replies() {
    in_namespace("legacy_queries_get_unicast_replies", async |observer| {
        namespace::ip(&["addr", "add", "10.99.0.1/32", "dev", "lo"]);
        let _running = start();
        let known = observer.answer().await;
        let (near, far) = (resolver(OWN).await, resolver([10, 99, 0, 1].into()).await);
        ask(&far, 1, None).await;
        ask(&near, 2, Some(known.clone())).await;
        // The responder ignores a query that happens to have the id of its own queries.
        ask(&near, 3, None).await;
        ask(&near, 4, None).await;

        // Queries are handled in order, so the first two have been ignored.
        let reply = Message::from_vec(&receive(&near).await).expect("a message");
        assert!(reply.id >= 3, "the known answer did not suppress the reply");
        assert_eq!((&reply.answers[0].data, reply.answers[0].ttl), (&known.data, 10));
        let far = far.into_std().expect("a socket");
        assert!(far.recv(&mut [0; 512]).is_err(), "an off-link source got a reply");
    });
}

// req: DSC-42, DSC-45
#[test]
#[ignore = "needs network namespaces"]
fn a_flood_of_queries_is_rate_limited() {
    in_namespace("a_flood_of_queries_is_rate_limited", async |observer| {
        let started = Instant::now();
        let _running = start();
        observer.answer().await;
        let resolver = resolver(OWN).await;
        for id in 0..60 {
            ask(&resolver, id, None).await;
        }
        observer.answer().await;
        assert!(started.elapsed() >= Duration::from_secs(1), "two answers within a second");
        let resolver = resolver.into_std().expect("a socket");
        let replies = std::iter::from_fn(|| resolver.recv(&mut [0; 512]).ok()).count();
        let allowed = 10 * usize::try_from(started.elapsed().as_secs() + 1).expect("few");
        assert!((10..=allowed).contains(&replies), "{replies} replies");
    });
}

// req: DSC-46
#[test]
#[ignore = "needs network namespaces"]
fn shutting_down_sends_one_goodbye() {
    in_namespace("shutting_down_sends_one_goodbye", async |observer| {
        let discovery = start_discovery();
        let announced = observer.answer().await;
        discovery.shut_down().await;
        let goodbye = loop {
            let record = observer.answer().await;
            if record.ttl == 0 {
                break record;
            }
        };
        assert_eq!(goodbye.data, announced.data);
        assert_eq!(observer.goodbyes().await, 0);
    });
}

// req: TOR-10
#[test]
#[ignore = "needs network namespaces"]
fn no_goodbye_is_sent_on_a_network_that_safety_forbids() {
    in_namespace("no_goodbye_is_sent_on_a_network_that_safety_forbids", async |observer| {
        let (mdns, usable) = start();
        observer.answer().await;
        // Without a notification the socket stays open, as it does for a moment after a change.
        usable.send_if_modified(|usable| {
            *usable = Usable::with_safety(vec![interface()], |_| false);
            false
        });
        mdns.shut_down().await;
        assert_eq!(observer.goodbyes().await, 0);
    });
}

// req: DSC-22
#[test]
#[ignore = "needs network namespaces"]
fn hiding_sends_no_goodbye() {
    in_namespace("hiding_sends_no_goodbye", async |observer| {
        let mut discovery = start_discovery();
        observer.answer().await;
        discovery.hide();
        discovery.shut_down().await;
        assert_eq!(observer.goodbyes().await, 0);
    });
}

// req: DSC-47
#[test]
#[ignore = "needs network namespaces"]
fn the_old_peer_id_gets_no_goodbye_on_a_new_network() {
    in_namespace("the_old_peer_id_gets_no_goodbye_on_a_new_network", async |observer| {
        let attach = |discovery: &Discovery, last: u8| {
            let address = tortalk_settings::LinkAddress::new(&[2, 0, 0, 0, 0, last]);
            let gateway = Gateway::At(address.expect("a link-layer address"));
            let attached = [(interface().index, NetworkInfo { gateway, downs: None })].into();
            discovery.networks().update(None, Some(attached));
        };
        let mut discovery = start_discovery();
        observer.answer().await;
        discovery.rotate_mdns_peer_id();
        assert_eq!(observer.goodbyes().await, 0);

        // The host moves, and the node stops before it has changed its PeerId.
        let discovery = start_discovery();
        observer.answer().await;
        observer.answer().await;
        attach(&discovery, 1);
        attach(&discovery, 2);
        discovery.shut_down().await;
        assert_eq!(observer.goodbyes().await, 0);
    });
}
