//! Checks the packets that leave the host with Safety on, in a network namespace with a real
//! gateway.

use std::os::fd::OwnedFd;
use std::time::{Duration, Instant};

use rustix::net::sockopt::{Timeout, set_socket_recv_buffer_size_force, set_socket_timeout};
use rustix::net::{AddressFamily, RecvFlags, SocketFlags, SocketType, eth, recv, socket_with};
use tokio::net::{TcpListener, UdpSocket};
use tokio::sync::{mpsc, watch};
use tokio::time::timeout;
use tortalk_discovery::beacon::{BeaconSender, Groups};
use tortalk_discovery::interfaces::{InterfaceChoice, InterfaceKind, Usable};
use tortalk_discovery::{Discovery, DiscoveryOptions, Use, networks};
use tortalk_model::InstanceId;
use tortalk_testkit::contains_bytes;
use tortalk_testkit::namespace::{self, Router};

use crate::egress::Egress;

const DEADLINE: Duration = Duration::from_secs(30);
/// The link-layer address assigned to `ta0`.
const OWN: [u8; 6] = [2, 0, 0, 0, 0, 0xaa];
const MDNS_PORT: u16 = 5353;

/// Captures every frame that leaves `ta0`, starting before the node does.
struct Capture(OwnedFd);

/// A frame sent by a node, or by the kernel on its behalf.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum Sent {
    /// A datagram to this port.
    Datagram(u16),
    /// An IPv4 group membership report, or an IPv6 one for our groups.
    Membership,
    Other,
}

impl Capture {
    fn start() -> Self {
        let flags = SocketFlags::CLOEXEC;
        let socket = socket_with(AddressFamily::PACKET, SocketType::RAW, flags, Some(eth::ALL));
        let socket = socket.expect("root sees frames");
        set_socket_timeout(&socket, Timeout::Recv, Some(DEADLINE)).expect("a socket");
        // The kernel accounts 64 KiB for a short membership report on loopback.
        set_socket_recv_buffer_size_force(&socket, 16 << 20).expect("root has room");
        Self(socket)
    }

    /// Returns the frames sent since the last call.
    async fn drain(&self) -> Vec<Sent> {
        const MARK_PORT: u16 = 9;
        // Frames are ordered, so this marker arrives after all earlier ones.
        let mark = UdpSocket::bind("10.77.0.1:0").await.expect("an own address");
        mark.send_to(b"mark", ("10.77.0.254", MARK_PORT)).await.expect("it is on this network");
        let (mut left, mut frame) = (Vec::new(), [0; 2048]);
        loop {
            let (length, _) = recv(&self.0, &mut frame[..], RecvFlags::empty()).expect("a frame");
            match classify_frame(&frame[..length]) {
                Some(Sent::Datagram(MARK_PORT)) => return left,
                sent => left.extend(sent),
            }
        }
    }
}

/// Classifies a frame. Returns `None` for other hosts' frames and for the kernel's own ARP and IPv6
/// neighbour and router discovery.
fn classify_frame(frame: &[u8]) -> Option<Sent> {
    let (head, packet) = frame.split_at_checked(14)?;
    if head[6..12] != OWN {
        return None;
    }
    let port = |at: usize| Some(u16::from_be_bytes([*packet.get(at + 2)?, *packet.get(at + 3)?]));
    match (&head[12..], packet) {
        ([0x08, 0x00], [_, _, _, _, _, _, _, _, _, 17, ..]) => port(20).map(Sent::Datagram),
        ([0x08, 0x00], [_, _, _, _, _, _, _, _, _, 2, ..]) => Some(Sent::Membership),
        ([0x86, 0xdd], [_, _, _, _, _, _, 17, ..]) => port(40).map(Sent::Datagram),
        ([0x86, 0xdd], [_, _, _, _, _, _, 0 | 58, ..]) => {
            let ours = [
                Groups::PROTOCOL.v6.octets(),
                [0xff, 2, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0xfb],
            ];
            let names = |group: &[u8; 16]| contains_bytes(packet, group);
            ours.iter().any(names).then_some(Sent::Membership)
        }
        ([0x08, 0x06], _) => None,
        _ => Some(Sent::Other),
    }
}

/// Returns options with every discovery mechanism enabled.
fn all_mechanisms(safety: watch::Receiver<bool>) -> DiscoveryOptions {
    DiscoveryOptions {
        interfaces: InterfaceChoice::Usual,
        safety,
        trusted: Vec::new(),
        beacons: Use::Always,
        mdns: Use::Always,
        tcp_port: 4000,
        instance_id: InstanceId::from_bytes([7; 16]),
        groups: Groups::PROTOCOL,
    }
}

/// Runs a test in a namespace whose gateway is in the neighbour cache.
fn with_router(test: &str, body: impl AsyncFnOnce(Router)) {
    if !namespace::is_inside() {
        return namespace::run(&format!("egress::tests::untrusted_networks::{test}"));
    }
    namespace::ip(&["link", "set", "ta0", "address", "02:00:00:00:00:aa"]);
    let router = Router::start();
    let runtime = tokio::runtime::Builder::new_multi_thread().enable_all().build();
    runtime.expect("a runtime").block_on(async {
        router.swap("02:00:00:00:00:01");
        body(router).await;
    });
}

/// Sends beacons until every kind of frame that reveals a node has been seen. Returns the time
/// taken.
async fn send_until_all_seen(capture: &Capture, beacons: &BeaconSender) -> Duration {
    let started = Instant::now();
    let mut missing =
        vec![Sent::Datagram(Groups::PROTOCOL.port), Sent::Datagram(MDNS_PORT), Sent::Membership];
    while !missing.is_empty() {
        assert!(started.elapsed() < DEADLINE, "never seen: {missing:?}");
        beacons.send();
        let left = capture.drain().await;
        missing.retain(|kind| !left.contains(kind));
    }
    started.elapsed()
}

// req: TOR-10
#[test]
#[ignore = "needs network namespaces"]
fn with_safety_on_nothing_leaves_for_an_untrusted_network() {
    with_router("with_safety_on_nothing_leaves_for_an_untrusted_network", async |_router| {
        let capture = Capture::start();
        let (safety, followed) = watch::channel(false);
        let (sender, _events) = mpsc::channel(64);
        let mut discovery = Discovery::start(all_mechanisms(followed.clone()), sender.clone());
        discovery.show();
        let patience =
            send_until_all_seen(&capture, &discovery.sender()).await.max(Duration::from_secs(1));

        // Switch Safety on while the node is sending.
        safety.send_replace(true);
        let mut usable = discovery.interfaces();
        let strict = usable.wait_for(Usable::is_strict).await.expect("it runs").clone();
        timeout(DEADLINE, strict.previous_lists_released()).await.expect("all is closed");
        capture.drain().await;
        assert_eq!(discovery.sender().send(), 1, "loopback is left");
        tokio::time::sleep(2 * patience).await;
        assert_eq!(capture.drain().await, []);
        drop(discovery);

        // On from the start.
        let mut discovery = Discovery::start(all_mechanisms(followed), sender);
        discovery.show();
        let until = Instant::now() + 2 * patience;
        while Instant::now() < until {
            discovery.sender().send();
            tokio::time::sleep(patience / 10).await;
        }
        drop(discovery);
        assert_eq!(capture.drain().await, []);

        // And off again.
        safety.send_replace(false);
    });
}

// req: TOR-10, TOR-11, TOR-12, TOR-13
#[test]
#[ignore = "needs network namespaces"]
fn another_gateway_with_the_same_address_ends_all_that_its_network_was_trusted_for() {
    const NAME: &str =
        "another_gateway_with_the_same_address_ends_all_that_its_network_was_trusted_for";
    with_router(NAME, async |router| {
        let capture = Capture::start();
        let (sender, _events) = mpsc::channel(64);
        let mut discovery = Discovery::start(all_mechanisms(watch::channel(true).1), sender);
        discovery.show();
        let outlet = Egress::new(true, tortalk_tor::Options::default());
        outlet.set_interfaces(discovery.interfaces());
        let mut networks = discovery.networks().list();
        let is_known = |all: &Vec<networks::Network>| all.iter().all(|one| one.identity.is_some());
        timeout(DEADLINE, networks.wait_for(is_known)).await.expect("in time").expect("it runs");

        let kept = discovery.networks().trust("ta0", true).expect("it is known");
        assert_eq!(kept.expect("it has a gateway").to_string(), "ta0 02:00:00:00:00:01");
        let beacon = Sent::Datagram(Groups::PROTOCOL.port);
        let started = Instant::now();
        while !capture.drain().await.contains(&beacon) {
            assert!(started.elapsed() < DEADLINE, "no beacon on a trusted network");
            discovery.sender().send();
        }
        // Connect to a peer on that network.
        let listener = TcpListener::bind("10.77.0.1:0").await.expect("an own address");
        let port = listener.local_addr().expect("it listens").port();
        let script = format!("bash -c 'exec 3<>/dev/tcp/10.77.0.1/{port}; cat <&3'");
        let mut peer = router.command(&script).spawn().expect("nsenter was there before");
        let (stream, from) = listener.accept().await.expect("a connection");
        let lease = outlet.admit(&stream, from).expect("its network is trusted");

        router.swap("02:00:00:00:00:02");
        timeout(DEADLINE, lease.revoked()).await.expect("the link ends");
        let mut usable = discovery.interfaces();
        let now = usable.borrow_and_update().clone();
        assert!(now.iter().all(|found| found.kind == InterfaceKind::Loopback));
        timeout(DEADLINE, now.previous_lists_released()).await.expect("all is closed");
        capture.drain().await;
        assert_eq!(discovery.sender().send(), 1, "loopback is left");
        assert_eq!(capture.drain().await, []);
        assert!(outlet.admit(&stream, from).is_none());
        drop(stream);
        peer.wait().expect("it ends with the connection");

        // The original, trusted gateway returns.
        router.swap("02:00:00:00:00:01");
        let is_back = |usable: &Usable| usable.iter().any(|found| found.name == "ta0");
        timeout(DEADLINE, usable.wait_for(is_back)).await.expect("in time").expect("it runs");
    });
}
