#[cfg(target_os = "linux")]
mod packets;

use tortalk_testkit::namespace;

use super::*;

fn interface(index: u32, ip: &str, prefix_len: u8, kind: InterfaceKind) -> Interface {
    let ip = ip.parse().expect("an address");
    Interface { name: format!("eth{index}"), index, ip, prefix_len, kind }
}

fn lan() -> Vec<Interface> {
    vec![
        interface(1, "127.0.0.1", 8, InterfaceKind::Loopback),
        interface(2, "192.168.1.20", 24, InterfaceKind::Network),
        interface(2, "fe80::1", 64, InterfaceKind::Network),
    ]
}

fn named(address: &str, peer: &str) -> AnnouncedAddress {
    let address = address.parse().expect("an address");
    AnnouncedAddress { peer: peer.to_owned(), address, ttl: Duration::from_secs(120) }
}

// req: DSC-34
#[test]
fn only_what_can_be_dialled_on_the_lan_is_reported() {
    let read = |from: &str, text: &str| {
        let source = from.parse().expect("an address");
        dial_address(&named(text, "x"), source, &lan()).map(|address| address.to_string())
    };
    let v4 = |text| read("192.168.1.7:5353", text);
    assert_eq!(v4("192.168.1.7:4000").as_deref(), Some("192.168.1.7:4000"));
    assert_eq!(read("[fe80::9%2]:5353", "[fe80::9]:4000").as_deref(), Some("[fe80::9%2]:4000"));
    // A responder cannot redirect us to another host.
    assert_eq!(v4("192.168.1.8:4000").as_deref(), Some("192.168.1.7:4000"));
    for no in ["8.8.8.8:4000", "192.168.1.7:1023", "[2001:db8::1]:4000"] {
        assert_eq!(v4(no), None, "{no}");
    }
}

// req: DSC-35
#[test]
fn announcements_are_bounded() {
    let (mut neighbours, start) = (Neighbours::default(), Instant::now());
    let at = |port: usize| SocketAddr::from(([10, 0, 0, 1], port as u16));
    let one = named("10.0.0.1:1", "one");
    for port in 0..2 * RECORDS_MAX {
        assert!(neighbours.record(at(port), &one, start));
    }
    assert!(!neighbours.record(at(1), &one, start));
    assert!(neighbours.record(at(1), &named("10.0.0.1:1", "another start"), start));
    assert_eq!(neighbours.all(start).len(), RECORDS_MAX);
    assert_eq!(neighbours.all(start + RECORD_TTL), []);

    let mut reports = ReportRateLimiter::default();
    assert_eq!((0..1000).filter(|_| reports.admit(start)).count(), REPORTS_MAX);
    assert!(!reports.admit(start + Duration::from_secs(9)));
    assert!(reports.admit(start + Duration::from_secs(10)));
}

#[test]
fn a_goodbye_removes_only_the_announcement_of_its_own_peer_id() {
    let (mut neighbours, now) = (Neighbours::default(), Instant::now());
    let goodbye = |peer| AnnouncedAddress { ttl: Duration::ZERO, ..named("10.0.0.1:4000", peer) };
    let announced = named("10.0.0.1:4000", "new");
    neighbours.record(announced.address, &announced, now);
    assert!(!neighbours.record(announced.address, &goodbye("old"), now));
    assert_eq!(neighbours.all(now), [announced.address]);
    assert!(!neighbours.record(announced.address, &goodbye("new"), now));
    assert_eq!(neighbours.all(now), []);
}

async fn next(events: &mut mpsc::Receiver<DiscoveryEvent>) -> DiscoveryEvent {
    tokio::time::timeout(Duration::from_secs(20), events.recv())
        .await
        .expect("an event in time")
        .expect("a running driver")
}

/// Starts a node that uses libp2p's mDNS, as the first releases do. Returns the ports it discovers.
fn with_libp2p(tcp_port: u16) -> mpsc::Receiver<u16> {
    use libp2p_core::Multiaddr;
    use libp2p_core::multiaddr::Protocol;
    use libp2p_core::transport::ListenerId;
    use libp2p_mdns::{Config, Event, tokio::Behaviour};
    use libp2p_swarm::behaviour::NewListenAddr;
    use libp2p_swarm::{FromSwarm, NetworkBehaviour as _, ToSwarm};
    let mut node = Behaviour::new(Config::default(), libp2p_identity::PeerId::random())
        .expect("the system tells of interfaces");
    let addr = Multiaddr::from(Ipv4Addr::new(10, 77, 0, 1)).with(Protocol::Tcp(tcp_port));
    let listener_id = ListenerId::next();
    node.on_swarm_event(FromSwarm::NewListenAddr(NewListenAddr { listener_id, addr: &addr }));
    let (sender, found) = mpsc::channel(64);
    tokio::spawn(async move {
        loop {
            let event = std::future::poll_fn(|cx| node.poll(cx)).await;
            let ToSwarm::GenerateEvent(Event::Discovered(all)) = event else { continue };
            for (_, address) in all {
                if let Some(Protocol::Tcp(port)) = address.iter().nth(1) {
                    sender.send(port).await.expect("the test listens");
                }
            }
        }
    });
    found
}

#[tokio::test]
async fn nodes_with_libp2p_and_ours_find_each_other() {
    if !namespace::is_inside() {
        return namespace::run("mdns::tests::nodes_with_libp2p_and_ours_find_each_other");
    }
    namespace::wait_until_up();
    let (_watch, receiver) =
        watch::channel(Usable::from(crate::interfaces::all().expect("interfaces")));
    let mut found = with_libp2p(4001);
    let (sender, mut events) = mpsc::channel(64);
    let _ours = Mdns::start(4002, receiver, sender);
    let DiscoveryEvent::Neighbour { address } = next(&mut events).await else { panic!("no hint") };
    assert_eq!(address, "10.77.0.1:4001".parse().expect("an address"));
    let theirs = tokio::time::timeout(Duration::from_secs(20), found.recv()).await;
    assert_eq!(theirs.expect("in time"), Some(4002));
}

// req: DSC-33
#[tokio::test]
async fn nodes_find_each_other_and_stop_at_once() {
    if !namespace::is_inside() {
        return namespace::run("mdns::tests::nodes_find_each_other_and_stop_at_once");
    }
    namespace::wait_until_up();
    let interfaces = crate::interfaces::all().expect("interfaces");
    let (_watch, receiver) = watch::channel(Usable::from(interfaces.clone()));
    let start = |port| {
        let (sender, events) = mpsc::channel(64);
        (Mdns::start(port, receiver.clone(), sender), events)
    };
    let port = |event| match event {
        DiscoveryEvent::Neighbour { address } => {
            assert!(is_on_link(&address, &interfaces), "{address}");
            address.port()
        }
        other => panic!("{other:?}"),
    };
    let (alice, mut alice_events) = start(4001);
    let (bob, mut bob_events) = start(4002);
    assert_eq!(port(next(&mut alice_events).await), 4002);
    assert_eq!(port(next(&mut bob_events).await), 4001);

    // Carol starts after Bob has stopped, and discovers only Alice.
    drop(bob);
    while bob_events.recv().await.is_some() {}
    let (_carol, mut carol_events) = start(4003);
    assert_eq!(port(next(&mut carol_events).await), 4001);

    // Alice restarts, which makes her a new peer at a known address.
    drop(alice);
    while carol_events.try_recv().is_ok() {}
    let (_alice, _alice_events) = start(4001);
    let started = Instant::now();
    assert_eq!(port(next(&mut carol_events).await), 4001);
    assert!(started.elapsed() < REPORT_INTERVAL / 2, "it was not a report of what was known");
    while let Ok(event) = carol_events.try_recv() {
        assert_ne!(port(event), 4002, "who has stopped is not found");
    }
}
