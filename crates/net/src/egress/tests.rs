#[cfg(target_os = "linux")]
mod untrusted_networks;

use std::pin::pin;
use std::sync::atomic::{AtomicBool, Ordering};
use std::task::{Context, Wake, Waker};
use std::time::Duration;

use tokio::io::{AsyncReadExt as _, AsyncWriteExt as _};
use tokio::net::TcpListener;
use tokio::task::yield_now;
use tokio::time::timeout;
use tortalk_settings::Settings;
use tortalk_testkit::namespace;
use tortalk_tor::PortAddress;
use tortalk_tor::state::State;

use super::*;
use crate::safety::SafetySwitch;

/// A generous timeout, even for a busy host.
const DEADLINE: Duration = Duration::from_secs(30);

fn egress(safety: bool) -> Arc<Egress> {
    Egress::new(safety, Options::default())
}

fn relay(name: &str) -> Authority {
    Authority::new(RelayHost::Name(name.to_owned()), 8_443).expect("an authority")
}

/// Creates an egress that uses the test namespace's interfaces.
fn in_namespace(safety: bool) -> (Arc<Egress>, watch::Sender<Usable>) {
    let outlet = egress(safety);
    namespace::wait_until_up();
    let all = tortalk_discovery::interfaces::all().expect("interfaces");
    let usable = if safety { Usable::with_safety(all, |_| true) } else { all.into() };
    let (usable, followed) = watch::channel(usable);
    outlet.set_interfaces(followed);
    (outlet, usable)
}

fn run(test: impl Future<Output = ()>) {
    let runtime = tokio::runtime::Builder::new_current_thread().enable_all().build();
    runtime.expect("a runtime").block_on(test);
}

#[tokio::test]
async fn with_safety_on_remote_destinations_go_through_tor() {
    let outlet = egress(true);
    let routes = |outlet: &Egress| {
        ["relay.test", "198.51.100.1", "localhost", "127.0.0.1", "::1"]
            .map(|name| outlet.route(&relay(name)))
    };
    use Route::{Direct, Tor};
    assert_eq!(routes(&outlet), [Tor, Tor, Direct, Direct, Direct]);
    outlet.switch(false).await;
    assert_eq!(routes(&outlet), [Direct; 5]);
}

/// Binds one port twice: a black hole on `127.0.0.1` and a working listener on `::1`.
fn black_hole_and_listener() -> (socket2::Socket, std::net::TcpStream, std::net::TcpListener) {
    loop {
        let silent = socket2::Socket::new(socket2::Domain::IPV4, socket2::Type::STREAM, None);
        let silent = silent.expect("a socket");
        silent.bind(&SocketAddr::from((Ipv4Addr::LOCALHOST, 0)).into()).expect("a port");
        silent.listen(0).expect("it listens");
        let address = silent.local_addr().expect("it listens").as_socket().expect("an address");
        let awake = match std::net::TcpListener::bind((Ipv6Addr::LOCALHOST, address.port())) {
            Ok(awake) => awake,
            Err(error) if error.kind() == io::ErrorKind::AddrInUse => continue,
            Err(error) => panic!("there is IPv6 on loopback: {error}"),
        };
        // Fill the backlog of one, so that later connections get no answer.
        let only = std::net::TcpStream::connect(address).expect("the first one");
        return (silent, only, awake);
    }
}

#[tokio::test]
async fn an_address_that_swallows_packets_does_not_keep_the_next_one_from_being_reached() {
    let (_silent, only, awake) = black_hole_and_listener();
    let port = only.peer_addr().expect("it is connected").port();
    let localhost = Authority::new(RelayHost::Name(LOCALHOST.into()), port).expect("an authority");
    let (outlet, credentials) = (egress(false), Credentials::generate());
    let dialling = outlet.connect(&localhost, &localhost, &credentials);
    let mut stream = timeout(Duration::from_secs(9), dialling)
        .await
        .expect("within the time that a relay has")
        .expect("the second address answers");
    let (mut came, _) = awake.accept().expect("it was dialled");
    stream.write_all(b"x").await.expect("it is open");
    std::io::Read::read_exact(&mut came, &mut [0; 1]).expect("it is the same connection");
}

// req: TOR-04
// req: TOR-01
#[tokio::test]
async fn without_tor_there_is_no_direct_fallback() {
    let outlet = egress(true);
    // A real attempt would fail with another error.
    let (far, credentials) = (relay("198.51.100.1"), Credentials::generate());
    let dialling = outlet.connect(&far, &far, &credentials);
    let refused = timeout(DEADLINE, dialling).await.expect("no attempt").err();
    assert_eq!(refused.map(|error| error.kind()), Some(io::ErrorKind::Unsupported));
    let link = outlet.connect_link("198.51.100.1:45454".parse().unwrap()).await;
    assert_eq!(link.err().map(|error| error.kind()), Some(io::ErrorKind::Unsupported));
}

// req: TOR-02
#[tokio::test]
async fn with_safety_on_no_name_is_resolved() {
    let outlet = egress(true);
    let refused = outlet.resolve_name("localhost".to_owned(), 1).await.unwrap_err();
    assert_eq!(refused.kind(), io::ErrorKind::Unsupported);
    outlet.switch(false).await;
    assert!(!outlet.resolve_name("localhost".to_owned(), 1).await.unwrap().is_empty());
}

// req: TOR-06
#[tokio::test]
async fn an_onion_name_is_never_resolved() {
    let refused = egress(false).resolve_name("peer.onion".to_owned(), 1).await.unwrap_err();
    assert_eq!(refused.kind(), io::ErrorKind::Unsupported);
}

// req: TOR-06
#[tokio::test]
async fn an_onion_service_is_unreachable_while_tor_is_unused() {
    let outlet = egress(false);
    let onion = Authority::new(RelayHost::Onion([1; 32]), 80).expect("an authority");
    assert_eq!(outlet.route(&onion), Route::Nowhere);
    outlet.set_has_onion_relay(true);
    assert_eq!(outlet.route(&onion), Route::Tor);
}

// req: TOR-54
#[tokio::test]
async fn tor_is_used_only_where_it_is_wanted() {
    let outlet = egress(false);
    let (usable, followed) = watch::channel(Usable::default());
    outlet.set_interfaces(followed);
    outlet.maintain_tor();
    assert!(outlet.current_tor().is_none(), "who sees the network would learn of it");
    outlet.set_has_onion_relay(true);
    assert!(outlet.current_tor().is_some());
    outlet.set_has_onion_relay(false);
    assert!(outlet.current_tor().is_none());
    usable.send_replace(Usable::with_safety(Vec::new(), |_| false));
    timeout(DEADLINE, outlet.switch(true)).await.unwrap();
    assert!(outlet.current_tor().is_some());
    timeout(DEADLINE, outlet.switch(false)).await.unwrap();
    assert!(outlet.current_tor().is_none());
}

#[tokio::test]
async fn requesting_safety_again_retries_tor_immediately() {
    let not_tor = TcpListener::bind("127.0.0.1:0").await.unwrap();
    let socks = Some(PortAddress::Tcp(not_tor.local_addr().unwrap()));
    let outlet = Egress::new(true, Options { socks, ..Options::default() });
    let (_usable, followed) = watch::channel(Usable::with_safety(Vec::new(), |_| false));
    outlet.set_interfaces(followed);
    outlet.maintain_tor();
    let settings = Settings::parse("[server]\nsafety_mode = true").unwrap();
    let (switch, wanted, show) = SafetySwitch::new(&settings);
    tokio::spawn(Arc::clone(&outlet).serve(wanted, show));
    // With exponential backoff alone this would take over four minutes.
    let looks = async {
        for _ in 0..9 {
            drop(not_tor.accept().await.unwrap());
            switch.update_desired(|wanted| wanted.on = true);
        }
    };
    timeout(DEADLINE, looks).await.expect("it is looked for when somebody wants it");
}

#[tokio::test]
async fn the_tor_status_task_does_not_busy_loop() {
    struct WakeReason(AtomicBool);
    impl Wake for WakeReason {
        fn wake(self: Arc<Self>) {
            self.0.store(true, Ordering::Relaxed);
        }
    }
    let outlet = Egress::new(true, Options::default());
    let (_usable, followed) = watch::channel(Usable::with_safety(Vec::new(), |_| false));
    outlet.set_interfaces(followed);
    outlet.maintain_tor();
    let mut tor = outlet.tor();
    tor.wait_for(Option::is_some).await.unwrap();
    let mut state = outlet.current_tor().unwrap().state();
    timeout(DEADLINE, state.wait_for(|state| *state != State::Looking)).await.unwrap().unwrap();
    let mut telling = pin!(Arc::clone(&outlet).publish_tor_status());
    let woken = Arc::new(WakeReason(AtomicBool::new(false)));
    let waker = Waker::from(Arc::clone(&woken));
    assert!(telling.as_mut().poll(&mut Context::from_waker(&waker)).is_pending());
    // A task that has used up its budget is woken only after a yield.
    yield_now().await;
    assert!(!woken.0.load(Ordering::Relaxed), "it goes round and round");
}

// req: TOR-08
#[tokio::test]
async fn safety_is_on_only_when_the_resolver_has_ended() {
    let outlet = egress(false);
    let mut safety = outlet.safety();
    let asking = outlet.lease(Endpoints::Resolver).expect("allowed with Safety off");
    let switching = tokio::spawn({
        let outlet = Arc::clone(&outlet);
        async move { outlet.switch(true).await }
    });
    safety.wait_for(|&safety| safety == SafetyPhase::Closing).await.unwrap();
    tokio::task::yield_now().await;
    assert_eq!(*safety.borrow(), SafetyPhase::Closing);
    drop(asking);
    timeout(DEADLINE, switching).await.unwrap().unwrap();
    assert_eq!(*safety.borrow(), SafetyPhase::On);
}

// req: TOR-08
#[test]
#[ignore = "needs network namespaces"]
fn what_is_open_is_cut_before_safety_is_on() {
    const NAME: &str = "egress::tests::what_is_open_is_cut_before_safety_is_on";
    if !namespace::is_inside() {
        return namespace::run(NAME);
    }
    run(async {
        let (outlet, usable) = in_namespace(false);
        let listener = TcpListener::bind("10.77.0.1:0").await.unwrap();
        let there = listener.local_addr().unwrap();
        let authority = Authority::new(RelayHost::Name("10.77.0.1".into()), there.port()).unwrap();
        let mut relay =
            outlet.connect(&authority, &authority, &Credentials::generate()).await.unwrap();
        let (mut other_end, _) = listener.accept().await.unwrap();
        relay.write_all(b"before").await.unwrap();
        other_end.read_exact(&mut [0; 6]).await.unwrap();
        // This network is untrusted, so only loopback remains.
        namespace::wait_until_up();
        usable.send_replace(Usable::with_safety(
            tortalk_discovery::interfaces::all().expect("interfaces"),
            |_| false,
        ));
        let reading = tokio::spawn(async move { relay.read(&mut [0; 1]).await });
        timeout(DEADLINE, outlet.switch(true)).await.unwrap();
        let ended = reading.await.unwrap().unwrap_err();
        assert_eq!(ended.kind(), io::ErrorKind::ConnectionAborted);
        // Expect a reset. A graceful close would send packets later.
        let end = other_end.read(&mut [0; 1]).await.unwrap_err();
        assert_eq!(end.kind(), io::ErrorKind::ConnectionReset);
        let again = outlet.connect(&authority, &authority, &Credentials::generate()).await.err();
        assert!(again.is_some(), "it is far now");
    });
}

// req: TOR-08
#[test]
#[ignore = "needs network namespaces"]
fn a_closed_connection_delivers_its_last_bytes_unless_safety_comes_first() {
    const NAME: &str =
        "egress::tests::a_closed_connection_delivers_its_last_bytes_unless_safety_comes_first";
    if !namespace::is_inside() {
        return namespace::run(NAME);
    }
    run(async {
        let (outlet, usable) = in_namespace(false);
        let listener = TcpListener::bind("10.77.0.1:0").await.unwrap();
        let port = listener.local_addr().unwrap().port();
        let authority = Authority::new(RelayHost::Name("10.77.0.1".into()), port).unwrap();
        // The peer does not read, so most of what was written is still in our kernel.
        let close_with_backlog = async || {
            let connected = outlet.connect(&authority, &authority, &Credentials::generate()).await;
            let (mut ours, mut written) = (connected.unwrap(), 0);
            while let Ok(count) = timeout(Duration::from_secs(1), ours.write(&[7; 65_536])).await {
                written += count.unwrap();
            }
            (listener.accept().await.unwrap().0, written)
        };

        let (mut peer, written) = close_with_backlog().await;
        assert_eq!(peer.read_to_end(&mut Vec::new()).await.unwrap(), written);
        drop(peer);
        let released = outlet.leases.wait_until_none(|_| true);
        timeout(DEADLINE / 2, released).await.expect("the peer's close ends it");

        let ((mut peer, written), mut received) = (close_with_backlog().await, Vec::new());
        let interfaces = tortalk_discovery::interfaces::all().expect("interfaces");
        usable.send_replace(Usable::with_safety(interfaces, |_| false));
        timeout(DEADLINE / 2, outlet.switch(true)).await.unwrap();
        let end = peer.read_to_end(&mut received).await.unwrap_err();
        assert_eq!(end.kind(), io::ErrorKind::ConnectionReset);
        assert!(received.len() < written);
    });
}

// req: TOR-08
#[tokio::test]
#[ignore = "needs network namespaces"]
async fn safety_resets_a_lan_connection_that_is_still_closing() {
    const NAME: &str = "egress::tests::safety_resets_a_lan_connection_that_is_still_closing";
    if !namespace::is_inside() {
        return namespace::run(NAME);
    }
    let (outlet, usable) = in_namespace(false);
    let listener = TcpListener::bind("10.77.0.1:0").await.unwrap();
    drop(outlet.connect_on_lan(listener.local_addr().unwrap()).await.unwrap());
    let (mut peer, _) = listener.accept().await.unwrap();
    assert_eq!(peer.read(&mut [0]).await.unwrap(), 0, "an orderly close");

    let interfaces = tortalk_discovery::interfaces::all().expect("interfaces");
    usable.send_replace(Usable::with_safety(interfaces, |_| false));
    timeout(DEADLINE, outlet.switch(true)).await.unwrap();
    let reset = timeout(DEADLINE, peer.ready(tokio::io::Interest::ERROR)).await;
    reset.expect("the kernel has not been left with the socket").unwrap();
}

// req: TOR-12
#[test]
#[ignore = "needs network namespaces"]
fn a_connection_ends_with_the_trust_in_its_network() {
    const NAME: &str = "egress::tests::a_connection_ends_with_the_trust_in_its_network";
    if !namespace::is_inside() {
        return namespace::run(NAME);
    }
    run(async {
        let (outlet, usable) = in_namespace(true);
        let listener = TcpListener::bind("10.77.0.1:0").await.unwrap();
        let there = listener.local_addr().unwrap();
        let _theirs = tokio::net::TcpStream::connect(there).await.unwrap();
        let (came, from) = listener.accept().await.unwrap();
        let lease = outlet.admit(&came, from).expect("its network is trusted");
        assert!(timeout(Duration::from_millis(50), lease.revoked()).await.is_err());
        namespace::wait_until_up();
        usable.send_replace(Usable::with_safety(
            tortalk_discovery::interfaces::all().expect("interfaces"),
            |_| false,
        ));
        timeout(DEADLINE, lease.revoked()).await.expect("it may not be any more");
        assert!(outlet.admit(&came, from).is_none());
    });
}

#[tokio::test]
async fn the_last_error_names_a_relay_and_ends_with_its_next_connection() {
    let egress = egress(true);
    let last_error = || egress.last_error.borrow().clone().map(|(_, line)| line);
    // Neither leaves this host: there is no Tor.
    assert!(egress.connect_link(([192, 0, 2, 1], 45454).into()).await.is_err());
    assert_eq!(last_error(), None);
    let relay = relay("relay.example");
    assert!(egress.connect(&relay, &relay, &Credentials::generate()).await.is_err());
    assert!(last_error().is_some_and(|line| line.starts_with("relay relay.example:")));
    for (host, remains) in [("other.example", true), ("relay.example", false)] {
        // By any route, as after its network has been trusted.
        drop(egress.record_open(&self::relay(host), Way::Network));
        assert_eq!(last_error().is_some(), remains);
    }
}

#[tokio::test]
async fn the_last_error_says_that_a_relay_has_a_private_address() {
    let (egress, relay) = (egress(true), relay("relay.internal"));
    // It does not leave this host: there is no Tor.
    assert!(egress.connect(&relay, &relay, &Credentials::generate()).await.is_err());
    let (_, line) = egress.last_error.borrow().clone().expect("an error");
    assert!(line.ends_with("an address in a private network"), "{line}");
}

#[tokio::test]
async fn the_last_error_ends_when_tor_begins_to_work() {
    use tortalk_tor::state::{State, TorInstance};
    let (egress, relay) = (egress(true), relay("relay.example"));
    // It does not leave this host: there is no Tor.
    assert!(egress.connect(&relay, &relay, &Credentials::generate()).await.is_err());
    let (_wish, wanted) = watch::channel(crate::safety::DesiredSafety { on: true, circuits: 0 });
    let (show, mut shown) = watch::channel(crate::safety::SafetyStatus::initial(true));
    tokio::spawn(Arc::clone(&egress).serve(wanted, show));
    for has_error in [true, false] {
        let reached = shown.wait_for(|status| status.last_error.is_some() == has_error);
        assert!(timeout(DEADLINE, reached).await.is_ok_and(|status| status.is_ok()));
        egress
            .tor_status
            .send_modify(|tor| tor.state = State::Working { which: TorInstance::Private });
    }
}
