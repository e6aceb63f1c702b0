#[cfg(target_os = "linux")]
use tortalk_testkit::namespace;

use super::*;

/// Returns groups that no other test, test run or node uses.
pub(crate) fn groups(port: u16) -> Groups {
    let [_, high, middle, low] = std::process::id().to_be_bytes();
    Groups { v4: [239, 192 | (high & 0x3f), middle, low].into(), port, ..Groups::PROTOCOL }
}

fn options(interfaces: InterfaceChoice, udp_port: u16) -> DiscoveryOptions {
    DiscoveryOptions {
        interfaces,
        safety: watch::channel(false).1,
        trusted: Vec::new(),
        beacons: Use::Always,
        mdns: Use::Never,
        tcp_port: 4000,
        instance_id: InstanceId::from_bytes([7; 16]),
        groups: groups(udp_port),
    }
}

fn only_loopback() -> InterfaceChoice {
    let all = interfaces::all().expect("interfaces");
    let loopback = all.into_iter().find(|i| i.kind == interfaces::InterfaceKind::Loopback);
    InterfaceChoice::Named([loopback.expect("a loopback interface").name].into())
}

async fn next(events: &mut mpsc::Receiver<DiscoveryEvent>) -> Option<DiscoveryEvent> {
    tokio::time::timeout(Duration::from_secs(20), events.recv()).await.expect("in time")
}

// req: DSC-22
#[tokio::test]
async fn a_node_that_hides_sends_nothing_until_it_shows_itself_again() {
    let (sender, mut events) = mpsc::channel(8);
    let mut discovery = Discovery::start(options(only_loopback(), 54_611), sender);
    let beacons = discovery.sender();
    assert_eq!(beacons.send(), 0, "it starts hidden");
    for _ in 0..2 {
        discovery.show();
        assert_eq!(next(&mut events).await, Some(DiscoveryEvent::AddressUp));
        assert_eq!(beacons.send(), 1);
        discovery.hide();
        assert_eq!(beacons.send(), 0);
    }
}

/// Returns the interfaces on which this host has joined the mDNS group.
#[cfg(target_os = "linux")]
fn on_mdns() -> Vec<String> {
    let known = std::fs::read_to_string("/proc/net/igmp").expect("the system says it");
    let (mut interface, mut found) = (String::new(), Vec::new());
    for line in known.lines().skip(1) {
        match line.split_whitespace().collect::<Vec<_>>()[..] {
            // 224.0.0.251 in memory byte order.
            ["FB0000E0", ..] => found.push(interface.clone()),
            [_, name, ":", ..] => name.clone_into(&mut interface),
            _ => {}
        }
    }
    found
}

// req: DSC-12, DSC-31
#[cfg(target_os = "linux")]
#[tokio::test]
#[ignore = "needs network namespaces"]
async fn mdns_is_used_on_chosen_networks_alone() {
    if !namespace::is_inside() {
        return namespace::run("tests::mdns_is_used_on_chosen_networks_alone");
    }
    for (name, ip) in [("docker0", "10.78.0.1/24"), ("wg0", "10.79.0.1/24")] {
        namespace::ip(&["link", "add", name, "type", "veth", "peer", "name", &format!("x{name}")]);
        namespace::ip(&["addr", "add", ip, "dev", name]);
        namespace::ip(&["link", "set", name, "up"]);
        namespace::ip(&["link", "set", &format!("x{name}"), "up"]);
    }
    namespace::wait_until_up();
    let named = InterfaceChoice::Named(["wg0".to_owned(), "lo".to_owned()].into());
    for (choice, used) in [(InterfaceChoice::Usual, "ta0"), (named, "wg0")] {
        let (sender, _events) = mpsc::channel(8);
        let options = DiscoveryOptions { mdns: Use::Always, ..options(choice, 54_612) };
        let mut discovery = Discovery::start(options, sender);
        discovery.show();
        let started = std::time::Instant::now();
        while on_mdns() != [used] {
            assert!(started.elapsed().as_secs() < 20, "{:?} in place of {used}", on_mdns());
            tokio::time::sleep(Duration::from_millis(5)).await;
        }
        // Any other interface in use would have joined by now.
        tokio::time::sleep(Duration::from_millis(300)).await;
        assert_eq!(on_mdns(), [used]);
    }
}

#[tokio::test]
async fn beacons_can_be_switched_off() {
    let (sender, mut events) = mpsc::channel(8);
    let options = DiscoveryOptions { beacons: Use::Never, ..options(only_loopback(), 54_613) };
    let mut discovery = Discovery::start(options, sender);
    discovery.show();
    drop(discovery);
    // Without a driver the channel has no sender.
    assert_eq!(next(&mut events).await, None);
}
