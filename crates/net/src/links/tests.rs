use tokio::io::{AsyncReadExt as _, AsyncWriteExt as _, Interest};
use tokio::net::{TcpListener, TcpStream};
use tortalk_keys::IdentitySecret;
use tortalk_keys::link_auth::Role;
use tortalk_link::{Acquaintance, Acquaintances, Link};
use tortalk_mesh::Transport;
use tortalk_model::limits::{AUTH_TIMEOUT, AUTH_TIMEOUT_OVER_TOR};
use tortalk_model::{DeviceId, InstanceId, MonoMillis};
use tortalk_profile::entropy::OsEntropy;
use tortalk_testkit::namespace;
use tortalk_tor::socks::Stream;
use tortalk_wire::{Bye, Card, CardBytes, Ping};

use super::*;
use crate::egress::Connected;
use crate::event::NetEvent;

/// A generous timeout, even for a busy host.
const DEADLINE: Duration = Duration::from_secs(30);

/// One endpoint: its links and the inputs its engine would receive.
pub(crate) struct Side {
    pub(crate) links: Arc<Links>,
    inputs: mpsc::Receiver<NetEvent>,
    gone: mpsc::Receiver<()>,
    phase: watch::Sender<Phase>,
}

impl Side {
    pub(crate) fn new(number: u8) -> Self {
        let me = LinkSelf {
            identity: IdentitySecret::from_seed([number; 32]).into(),
            device_id: DeviceId::from_bytes([number; 8]),
            instance_id: InstanceId::from_bytes([number; 16]),
        };
        // A small queue, so that an idle engine causes backpressure immediately.
        let (to_engine, inputs) = mpsc::channel(1);
        let (sender, phase) = watch::channel(Phase::Running);
        let outlet = Egress::new(false, tortalk_tor::Options::default());
        let (mut links, gone) = Links::new(me, Clock::system(), to_engine.into(), phase, outlet);
        Arc::get_mut(&mut links).expect("nobody has them yet").stall_max = Duration::from_secs(5);
        links.start_accepting();
        Self { links, inputs, gone, phase: sender }
    }

    pub(crate) async fn next(&mut self) -> NetEvent {
        let next = tokio::time::timeout(DEADLINE, self.inputs.recv()).await;
        next.expect("an input in time").expect("the links are there")
    }

    async fn up(&mut self) -> LinkCommandSender {
        match self.next().await {
            NetEvent::LinkUp { orders, .. } => orders,
            _ => panic!("not LinkUp"),
        }
    }

    pub(crate) async fn is_down(&mut self) {
        assert!(matches!(self.next().await, NetEvent::LinkDown { .. }));
        assert!(self.inputs.try_recv().is_err(), "nothing after LinkDown");
    }

    async fn frame(&mut self) -> Frame {
        match self.next().await {
            NetEvent::Frames { mut frames, .. } => {
                assert_eq!(frames.len(), 1);
                frames.remove(0)
            }
            NetEvent::LinkDown { .. } => panic!("LinkDown"),
            _ => panic!("no frame"),
        }
    }
}

/// Listens for `side` like a node, on any interface.
async fn listen(side: &Side) -> SocketAddr {
    listen_at(side, "127.0.0.1:0").await
}

async fn listen_at(side: &Side, address: &str) -> SocketAddr {
    let listener = TcpListener::bind(address).await.unwrap();
    let address = listener.local_addr().unwrap();
    let links = Arc::clone(&side.links);
    tokio::spawn(async move {
        let guard = handshake_limiter::HandshakeLimiter::default();
        while let Ok((stream, from)) = listener.accept().await {
            let lease = links.egress().admit(&stream, from);
            let connected = Connected { stream: Stream::Tcp(stream), lease };
            connection::accept(&links, connected, Transport::Address(from), guard.admit(from.ip()));
        }
    });
    address
}

/// Dials `b` from `a`, and has `b` admit the link.
async fn linked(a: &mut Side, b: &mut Side) -> (LinkCommandSender, LinkCommandSender) {
    let address = listen(b).await;
    let links = Arc::clone(&a.links);
    let dialling = tokio::spawn(async move { links.dial(address).await });
    let b_orders = b.up().await;
    b_orders.send(LinkCommand::Admit).unwrap();
    let a_orders = a.up().await;
    let peer = dialling.await.unwrap().unwrap();
    assert_eq!(peer.identity, b.links.me().identity.public());
    (a_orders, b_orders)
}

/// A peer that drives the raw socket.
struct Puppet {
    stream: TcpStream,
    link: Link,
}

impl Puppet {
    /// Dials and sends its `Auth`.
    async fn dial(address: SocketAddr) -> Self {
        let me = LinkSelf {
            identity: IdentitySecret::from_seed([1; 32]).into(),
            device_id: DeviceId::from_bytes([1; 8]),
            instance_id: InstanceId::from_bytes([1; 16]),
        };
        let link = Link::initiator(me, AUTH_TIMEOUT, MonoMillis(0), &mut OsEntropy);
        let mut puppet = Self { stream: TcpStream::connect(address).await.unwrap(), link };
        // Otherwise Nagle's algorithm may hold a byte back.
        puppet.stream.set_nodelay(true).unwrap();
        puppet.write().await;
        let length = puppet.stream.read_u16().await.unwrap();
        let mut second = vec![0; length.into()];
        puppet.stream.read_exact(&mut second).await.unwrap();
        let second = [&length.to_be_bytes(), &second[..]].concat();
        puppet.link.receive(&second, MonoMillis(0)).unwrap();
        puppet.write().await;
        puppet
    }

    async fn write(&mut self) {
        self.stream.write_all(&self.link.take_output()).await.unwrap();
    }

    /// Returns the number of bytes received until EOF.
    async fn read_to_end(&mut self) -> usize {
        let mut all = Vec::new();
        let reading = self.stream.read_to_end(&mut all);
        tokio::time::timeout(DEADLINE, reading).await.unwrap().unwrap()
    }
}

async fn expect_peer_fault(side: &mut Side) {
    let next = side.next().await;
    assert!(matches!(next, NetEvent::Mesh(tortalk_mesh::Input::PeerFault { .. })));
    side.is_down().await;
}

// req: DSC-37
#[tokio::test]
async fn the_engine_is_told_when_a_peer_broke_the_protocol() {
    let mut side = Side::new(2);
    let mut puppet = Puppet::dial(listen(&side).await).await;
    let orders = side.up().await;
    orders.send(LinkCommand::Admit).unwrap();
    puppet.stream.peek(&mut [0]).await.unwrap();
    // The link is admitted. Now send an empty record.
    puppet.stream.write_all(&[0, 0]).await.unwrap();
    expect_peer_fault(&mut side).await;
    assert!(puppet.read_to_end().await > 0, "an Auth at least");

    // Simply disconnecting is not a protocol violation.
    let puppet = Puppet::dial(listen(&side).await).await;
    let orders = side.up().await;
    orders.send(LinkCommand::Admit).unwrap();
    drop(puppet);
    side.is_down().await;
}

// req: LNK-32
#[tokio::test]
async fn a_byte_pending_at_admission_is_a_violation() {
    let mut side = Side::new(2);
    let mut puppet = Puppet::dial(listen(&side).await).await;
    let orders = side.up().await;
    // No await between the two, so the connection sees both at once.
    puppet.stream.try_write(&[0]).unwrap();
    orders.send(LinkCommand::Admit).unwrap();
    expect_peer_fault(&mut side).await;
    assert_eq!(puppet.read_to_end().await, 0, "no Auth was sent");
}

fn numbered(number: u32) -> LinkCommand {
    let mut bytes = vec![7; 8_000];
    bytes[..4].copy_from_slice(&number.to_be_bytes());
    let card = CardBytes::try_from(&bytes[..]).unwrap();
    LinkCommand::Send(vec![Frame::Card(Card { card })])
}

#[tokio::test]
async fn a_link_is_up_once_and_down_once_on_both_sides() {
    let (mut a, mut b) = (Side::new(1), Side::new(2));
    let (a_orders, _b_orders) = linked(&mut a, &mut b).await;
    a_orders.send(numbered(1)).unwrap();
    assert!(matches!(b.frame().await, Frame::Card(_)));
    a_orders.send(LinkCommand::Close(ByeReason::Duplicate)).unwrap();
    let bye = Frame::Bye(Bye { reason: ByeReason::Duplicate });
    assert_eq!(b.frame().await, bye);
    a.is_down().await;
    b.is_down().await;
    for side in [&mut a, &mut b] {
        side.links.close();
        let gone = tokio::time::timeout(DEADLINE, side.gone.recv()).await;
        assert_eq!(gone, Ok(None), "no connection is left");
    }
}

// req: DSC-38
#[tokio::test]
async fn a_link_closes_when_its_local_address_is_removed() {
    let (mut a, mut b) = (Side::new(1), Side::new(2));
    let loopback = tortalk_discovery::interfaces::all().unwrap();
    let (interfaces, watched) = watch::channel(Usable::from(loopback.clone()));
    a.links.egress().set_interfaces(watched);
    let (a_orders, _b_orders) = linked(&mut a, &mut b).await;
    // Remove an unrelated address.
    let rest = loopback.into_iter().filter(|interface| interface.ip.is_loopback());
    interfaces.send_replace(rest.collect::<Vec<_>>().into());
    a_orders.send(numbered(1)).unwrap();
    assert!(matches!(b.frame().await, Frame::Card(_)));
    interfaces.send_replace(Usable::default());
    a.is_down().await;
}

// req: TOR-08
#[tokio::test]
#[ignore = "needs network namespaces"]
async fn safety_resets_the_links_and_handshakes_that_are_still_closing() {
    const NAME: &str =
        "links::tests::safety_resets_the_links_and_handshakes_that_are_still_closing";
    if !namespace::is_inside() {
        return namespace::run(NAME);
    }
    namespace::wait_until_up();
    let (mut side, all) = (Side::new(2), tortalk_discovery::interfaces::all().unwrap());
    let (usable, followed) = watch::channel(Usable::from(all.clone()));
    side.links.egress().set_interfaces(followed);
    let address = listen_at(&side, "10.77.0.1:0").await;
    let mut linked = Puppet::dial(address).await.stream;
    side.up().await.send(LinkCommand::Drop).unwrap();
    side.is_down().await;
    let mut refused = TcpStream::connect(address).await.unwrap();
    refused.write_all(&[0, 0]).await.unwrap();
    for peer in [&mut linked, &mut refused] {
        let end = tokio::time::timeout(DEADLINE, peer.read_to_end(&mut Vec::new())).await;
        end.unwrap().expect("an orderly close");
    }

    usable.send_replace(Usable::with_safety(all, |_| false));
    tokio::time::timeout(DEADLINE, side.links.egress().switch(true)).await.unwrap();
    for peer in [linked, refused] {
        let reset = tokio::time::timeout(DEADLINE, peer.ready(Interest::ERROR)).await;
        reset.expect("the kernel has not been left with the socket").unwrap();
    }
}

#[tokio::test]
async fn a_dropped_peer_learns_nothing() {
    let (a, mut b) = (Side::new(1), Side::new(2));
    let address = listen(&b).await;
    let links = Arc::clone(&a.links);
    let dialling = tokio::spawn(async move { links.dial(address).await });
    b.up().await.send(LinkCommand::Drop).unwrap();
    assert_eq!(dialling.await.unwrap(), Err(DialError::TurnedAway));
    b.is_down().await;
    let mut a = a;
    assert!(a.inputs.try_recv().is_err(), "no link, no word of one");
}

/// Sets the peers with which this side has mutual recognition.
fn acquaint(side: &Side, others: &[u8]) {
    let me = side.links.me().identity;
    let with = |other: &u8| {
        let other = IdentitySecret::from_seed([*other; 32]).public();
        Arc::new(Acquaintance::new(Arc::clone(&me), other))
    };
    let all: Acquaintances = others.iter().map(with).collect();
    all.prepare();
    side.links.set_acquaintances(Arc::new(all));
}

// req: DSC-39
#[tokio::test]
async fn a_contacts_only_dial_reveals_the_identity_only_to_contacts() {
    let (mut a, mut b) = (Side::new(1), Side::new(2));
    let address = listen(&b).await;
    acquaint(&a, &[2]);
    // `b` does not know us, or does not support tags, so it learns nothing.
    let dialled = a.links.dial_for(address, Audience::Contacts).await;
    assert_eq!(dialled, Err(DialError::Unrecognised));
    assert!(b.inputs.try_recv().is_err(), "nobody was authenticated");
    // `b` receives our beacon and dials, so contacts still find each other.
    let (at_b, at_a) = linked(&mut b, &mut a).await;
    drop((at_a, at_b));
    b.is_down().await;
    a.is_down().await;
    // Now it knows us.
    acquaint(&b, &[1, 3]);
    let links = Arc::clone(&a.links);
    let dialling = tokio::spawn(async move { links.dial_for(address, Audience::Contacts).await });
    b.up().await.send(LinkCommand::Admit).unwrap();
    let _orders = a.up().await;
    assert!(dialling.await.unwrap().is_ok());
}

#[tokio::test]
async fn failed_dials_report_the_reason() {
    let a = Side::new(1);
    let listener = TcpListener::bind("127.0.0.1:0").await.unwrap();
    let address = listener.local_addr().unwrap();
    drop(listener);
    let refused = io::ErrorKind::ConnectionRefused;
    assert_eq!(a.links.dial(address).await, Err(DialError::NotReached(refused)));
    let own = listen(&a).await;
    let to_itself = a.links.dial(own).await;
    assert!(matches!(to_itself, Err(DialError::Yourself | DialError::TurnedAway)));
    a.phase.send_replace(Phase::Stopping);
    assert_eq!(a.links.dial(own).await, Err(DialError::Stopping));
}

#[tokio::test]
async fn a_slow_engine_holds_its_peer_back_and_loses_nothing() {
    const FRAMES: u32 = 1_000;
    let (mut a, mut b) = (Side::new(1), Side::new(2));
    let (a_orders, _b_orders) = linked(&mut a, &mut b).await;
    for number in 0..FRAMES {
        a_orders.send(numbered(number)).unwrap();
    }
    let mut next = 0;
    while next < FRAMES {
        let NetEvent::Frames { frames, .. } = b.next().await else { panic!("no frames") };
        for frame in frames {
            let Frame::Card(card) = frame else { panic!("not what was sent") };
            assert_eq!(card.card.as_slice()[..4], next.to_be_bytes());
            next += 1;
        }
        // Backpressure keeps the rest at the peer. Only one input is queued here.
        assert!(b.inputs.len() <= 1);
    }
}

#[tokio::test]
async fn a_peer_that_does_not_read_is_closed() {
    let (mut a, mut b) = (Side::new(1), Side::new(2));
    let (_a_orders, b_orders) = linked(&mut a, &mut b).await;
    // The engine of `a` consumes nothing, so `a` stops reading.
    for number in 0..1_500 {
        b_orders.send(numbered(number)).unwrap();
    }
    b.is_down().await;
}

#[tokio::test]
async fn output_buffered_for_a_peer_is_bounded() {
    const FRAMES: u32 = 4_000;
    let (mut a, mut b) = (Side::new(1), Side::new(2));
    let (_a_orders, b_orders) = linked(&mut a, &mut b).await;
    for number in 0..FRAMES {
        b_orders.send(numbered(number)).unwrap();
    }
    // `a` keeps reading, so it does not count as stalled.
    let read = async {
        let mut read = 0;
        while let NetEvent::Frames { frames, .. } = a.next().await {
            read += frames.len();
        }
        read
    };
    let (read, ()) = tokio::join!(read, b.is_down());
    assert!(read < FRAMES as usize, "all of it was kept");
}

#[tokio::test]
async fn a_link_that_the_engine_forgets_is_closed() {
    let (mut a, mut b) = (Side::new(1), Side::new(2));
    let (a_orders, b_orders) = linked(&mut a, &mut b).await;
    a_orders.send(LinkCommand::Send(vec![Frame::Ping(Ping { nonce: 1 })])).unwrap();
    drop(b_orders);
    b.is_down().await;
    a.is_down().await;
}

#[tokio::test]
async fn link_up_reports_the_role() {
    let (mut a, mut b) = (Side::new(1), Side::new(2));
    let address = listen(&b).await;
    let links = Arc::clone(&a.links);
    tokio::spawn(async move { links.dial(address).await });
    let NetEvent::LinkUp { role, orders, handshake_hash, .. } = b.next().await else {
        panic!("not LinkUp")
    };
    assert_eq!(role, Role::Responder);
    orders.send(LinkCommand::Admit).unwrap();
    let NetEvent::LinkUp { role, handshake_hash: same, way, .. } = a.next().await else {
        panic!("not LinkUp")
    };
    assert_eq!((role, same, way), (Role::Initiator, handshake_hash, Transport::Address(address)));
}

// req: TOR-11
#[cfg(target_os = "linux")]
#[test]
#[ignore = "needs network namespaces"]
fn who_comes_by_an_untrusted_network_is_not_heard_at_a_trusted_address() {
    use tortalk_testkit::namespace::{self, Router};

    use crate::links::listener::{InitialBind, ListenScope, Listeners, Port};
    const NAME: &str =
        "links::tests::who_comes_by_an_untrusted_network_is_not_heard_at_a_trusted_address";
    if !namespace::is_inside() {
        return namespace::run(NAME);
    }
    let router = Router::start();
    // The same host is also on a second link, where it spoofs its address from the first.
    router.plug_in("tb0", "tb1");
    namespace::ip(&["addr", "add", "10.78.0.1/24", "dev", "tb0"]);
    router.run("ip addr add 10.78.0.254/24 dev tb1");
    let runtime = tokio::runtime::Builder::new_multi_thread().enable_all().build().unwrap();
    runtime.block_on(async {
        let side = Side::new(1);
        let all = tortalk_discovery::interfaces::all().unwrap();
        let usable = Usable::with_safety(all, |interface| interface.name == "ta0");
        let (_usable, followed) = watch::channel(usable);
        side.links.egress().set_interfaces(followed);
        side.links.egress().switch(true).await;
        let listeners = Listeners::bind(Port::Exactly(0), InitialBind::Here).unwrap();
        let port = listeners.port();
        listeners.start(&side.links, ListenScope::Everywhere).unwrap();
        let connects = || {
            let script = format!("timeout 5 bash -c 'echo > /dev/tcp/10.77.0.1/{port}'");
            router.command(&script).stderr(std::process::Stdio::null()).status().unwrap().success()
        };
        let started = std::time::Instant::now();
        while !connects() {
            assert!(started.elapsed() < DEADLINE, "nobody listens on the trusted network");
        }
        // This host can connect to that address too.
        TcpStream::connect(("10.77.0.1", port)).await.unwrap();
        router.run("ip route add 10.77.0.1 via 10.78.0.1 dev tb1 src 10.77.0.254");
        assert!(!connects());
        router.run("ip route del 10.77.0.1");
        assert!(connects());
    });
}

#[test]
#[ignore = "needs network namespaces"]
fn who_names_interfaces_is_listened_for_on_those_alone() {
    use tortalk_testkit::namespace;

    use crate::links::listener::{InitialBind, ListenScope, Listeners, Port};
    const NAME: &str = "links::tests::who_names_interfaces_is_listened_for_on_those_alone";
    if !namespace::is_inside() {
        return namespace::run(NAME);
    }
    namespace::wait_until_up();
    let all = tortalk_discovery::interfaces::all().expect("interfaces");
    let runtime = tokio::runtime::Builder::new_multi_thread().enable_all().build().unwrap();
    runtime.block_on(async {
        let side = Side::new(1);
        let named = |name: &str| -> Usable {
            all.iter().filter(|one| one.name == name).cloned().collect::<Vec<_>>().into()
        };
        let (usable, followed) = watch::channel(named("lo"));
        side.links.egress().set_interfaces(followed);
        let listeners = Listeners::bind(Port::Exactly(0), InitialBind::Here).unwrap();
        let port = listeners.port();
        listeners.start(&side.links, ListenScope::Named).unwrap();
        TcpStream::connect(("127.0.0.1", port)).await.unwrap();
        let refused = TcpStream::connect(("10.77.0.1", port)).await.unwrap_err();
        assert_eq!(refused.kind(), std::io::ErrorKind::ConnectionRefused);

        usable.send_replace(named("ta0"));
        let started = std::time::Instant::now();
        while TcpStream::connect(("10.77.0.1", port)).await.is_err() {
            assert!(started.elapsed() < DEADLINE, "nobody listens on the named interface");
            tokio::task::yield_now().await;
        }
        assert!(TcpStream::connect(("127.0.0.1", port)).await.is_err());
    });
}

// req: TOR-51
#[tokio::test]
async fn the_handshake_timeout_is_longer_over_tor() {
    let links = Side::new(1).links;
    let listener = TcpListener::bind("127.0.0.1:0").await.unwrap();
    let near = links.egress().connect_link(listener.local_addr().unwrap()).await.unwrap();
    assert_eq!(connection::auth_timeout(near.lease.as_ref()), AUTH_TIMEOUT);
    assert_eq!(connection::auth_timeout(None), AUTH_TIMEOUT_OVER_TOR);
}

// req: TOR-70
#[tokio::test]
async fn an_idle_onion_link_is_closed_only_to_save_data() {
    let mut side = Side::new(2);
    let loopback = "127.0.0.1:0".parse().unwrap();
    let listener =
        onion::OnionListener::bind_tcp(&side.links, loopback, Transport::Onion).await.unwrap();
    let tortalk_tor::PortAddress::Tcp(address) = listener.address else { panic!("not a port") };
    let mut puppet = Puppet::dial(address).await;
    let orders = side.up().await;
    orders.send(LinkCommand::Admit).unwrap();
    let mut buffer = [0; 1024];
    let read = puppet.stream.read(&mut buffer).await.unwrap();
    puppet.link.receive(&buffer[..read], MonoMillis(0)).unwrap();
    // Steps below the keepalive interval, so that each pong is the only answer to its ping.
    let step = Duration::from_secs(10);
    for nonce in 0..=connection::ONION_IDLE_MAX.as_secs() / step.as_secs() {
        side.links.clock().advance(step.as_millis().try_into().unwrap());
        puppet.link.send(&Frame::Ping(Ping { nonce }));
        puppet.write().await;
        assert!(puppet.stream.read(&mut buffer).await.unwrap() > 0, "it stays open by default");
    }
    side.links.set_save_data(true);
    side.links.clock().advance(1);
    side.is_down().await;
}
