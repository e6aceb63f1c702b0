//! Discovery between running nodes, in a network namespace.

use tortalk_testkit::namespace;

use super::super::*;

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
#[ignore = "needs network namespaces"]
async fn nodes_with_libp2p_and_ours_find_each_other() {
    if !namespace::is_inside() {
        return namespace::run("mdns::tests::peers::nodes_with_libp2p_and_ours_find_each_other");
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
#[ignore = "needs network namespaces"]
async fn nodes_find_each_other_and_stop_at_once() {
    if !namespace::is_inside() {
        return namespace::run("mdns::tests::peers::nodes_find_each_other_and_stop_at_once");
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
