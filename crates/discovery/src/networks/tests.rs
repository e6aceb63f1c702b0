use std::future::Future;
use std::task::{Context, Waker};

use super::*;

const WLAN0: u32 = 3;
const ETH0: u32 = 4;

fn interface(name: &str, index: u32, ip: &str, prefix_len: u8) -> Interface {
    let ip: IpAddr = ip.parse().expect("an address");
    let kind = if ip.is_loopback() { InterfaceKind::Loopback } else { InterfaceKind::Network };
    Interface { name: name.to_owned(), index, ip, prefix_len, kind }
}

/// Wi-Fi and Ethernet on the same network.
fn chosen() -> Vec<Interface> {
    vec![
        interface("lo", 1, "127.0.0.1", 8),
        interface("wlan0", WLAN0, "192.168.1.20", 24),
        interface("wlan0", WLAN0, "fe80::20", 64),
        interface("eth0", ETH0, "192.168.1.21", 24),
    ]
}

fn router(last: u8) -> Gateway {
    Gateway::At(LinkAddress::new(&[2, 0, 0, 0, 0, last]).expect("an address"))
}

fn attached(wlan0: Gateway, eth0: Gateway) -> Option<BTreeMap<u32, NetworkInfo>> {
    let attached = |gateway| NetworkInfo { gateway, downs: Some(7) };
    Some([(WLAN0, attached(wlan0)), (ETH0, attached(eth0))].into())
}

/// Creates the state with Safety on and these networks trusted.
fn networks(trusted: &[&str]) -> Networks {
    let trusted: Vec<_> = trusted.iter().map(|text| text.parse().expect("a network")).collect();
    Networks::new(true, &trusted)
}

/// Returns the names of the usable interfaces, except loopback.
fn used(networks: &Networks) -> Vec<String> {
    let usable = networks.usable();
    let usable = usable.borrow();
    assert!(usable.is_strict() && usable.iter().any(|found| found.name == "lo"));
    let others = usable.iter().filter(|found| found.name != "lo").map(|found| found.name.clone());
    others.collect::<BTreeSet<_>>().into_iter().collect()
}

// req: TOR-13
#[test]
fn a_network_is_trusted_by_its_interface_and_its_gateway_alone() {
    let networks = networks(&["wlan0 02:00:00:00:00:01"]);
    networks.update(Some(chosen()), attached(router(1), router(1)));
    assert_eq!(used(&networks), ["wlan0"], "the cable leads there too, and is not trusted");
    for (other, why) in [
        (router(2), "another network with the same addresses"),
        (Gateway::Unknown, "it is not known yet who the gateway is"),
        (Gateway::None, "a network without a gateway"),
    ] {
        networks.update(Some(chosen()), attached(other, router(1)));
        assert_eq!(used(&networks), [""; 0], "{why}");
        networks.update(None, attached(router(1), router(1)));
        assert_eq!(used(&networks), ["wlan0"]);
    }
    networks.update(None, None);
    assert_eq!(used(&networks), [""; 0], "the system does not tell");
}

#[test]
fn trust_holds_when_it_is_given_and_ends_when_it_is_taken() {
    let networks = networks(&[]);
    networks.update(Some(chosen()), attached(router(1), router(1)));
    assert_eq!(used(&networks), [""; 0]);
    let kept = networks.trust("eth0", true).expect("it is known").expect("it has a gateway");
    assert_eq!(kept.to_string(), "eth0 02:00:00:00:00:01");
    assert_eq!(used(&networks), ["eth0"]);
    let list = networks.list().borrow().clone();
    let line = |network: &Network| {
        let identity = network.identity.as_ref().map(ToString::to_string);
        (network.interface.clone(), identity, network.trusted)
    };
    let router = Some("02:00:00:00:00:01".to_owned());
    assert_eq!(
        list.iter().map(line).collect::<Vec<_>>(),
        [("wlan0".to_owned(), router.clone(), false), ("eth0".to_owned(), router, true)]
    );
    assert_eq!(networks.trust("eth0", false), Ok(Some(kept)));
    assert_eq!(used(&networks), [""; 0]);
}

// req: TOR-55
#[test]
fn a_network_without_a_gateway_is_trusted_until_its_interface_goes_down() {
    let networks = networks(&[]);
    let quiet = || attached(Gateway::None, router(1));
    let trust = || {
        networks.update(Some(chosen()), quiet());
        assert_eq!(networks.trust("wlan0", true), Ok(None), "nothing for the settings");
        assert_eq!(used(&networks), ["wlan0"]);
    };
    trust();
    let identity = networks.list().borrow()[0].identity.as_ref().map(ToString::to_string);
    assert_eq!(identity.as_deref(), Some("192.168.1.0/24, fe80::/64"));
    // One failed OS query does not revoke the trust.
    networks.update(None, None);
    networks.update(None, quiet());
    assert_eq!(used(&networks), ["wlan0"]);

    let without = chosen().into_iter().filter(|found| found.name != "wlan0").collect();
    networks.update(Some(without), quiet());
    networks.update(Some(chosen()), quiet());
    assert_eq!(used(&networks), [""; 0], "it was down");

    trust();
    let mut again = quiet();
    again.as_mut().and_then(|all| all.get_mut(&WLAN0)).expect("it is there").downs = Some(8);
    networks.update(None, again);
    assert_eq!(used(&networks), [""; 0], "it was down for less than it takes to look");

    trust();
    let mut moved = chosen();
    moved[1].ip = "192.168.2.20".parse().expect("an address");
    networks.update(Some(moved), quiet());
    assert_eq!(used(&networks), [""; 0], "it has other addresses");
}

#[test]
fn trust_errors_give_the_reason() {
    let networks = networks(&[]);
    networks.update(Some(chosen()), attached(Gateway::Unknown, router(1)));
    let says = |name: &str| networks.trust(name, true).expect_err("it cannot").to_string();
    assert_eq!(says("lo"), "`lo` is not connected to a network: choose one of wlan0, eth0");
    assert_eq!(says("wlan1"), "`wlan1` is not connected to a network: choose one of wlan0, eth0");
    assert!(says("wlan0").starts_with("cannot identify the network on `wlan0` yet"));
    networks.update(Some(Vec::new()), attached(router(1), router(1)));
    assert_eq!(says("wlan0"), "`wlan0` is not connected to a network: connect it to one");
}

#[test]
fn no_more_networks_are_trusted_than_the_settings_hold() {
    let many: Vec<String> = (1..=64).map(|i| format!("wlan0 02:00:00:00:00:{i:02x}")).collect();
    let networks = networks(&many.iter().map(String::as_str).collect::<Vec<_>>());
    networks.update(Some(chosen()), attached(router(64), router(1)));
    assert!(networks.trust("wlan0", true).is_ok(), "it is one of them");
    assert_eq!(networks.trust("eth0", true), Err(TrustError::TooMany));
    networks.trust("wlan0", false).expect("it is known");
    assert!(networks.trust("eth0", true).is_ok());
}

#[test]
fn switching_safety_on_waits_until_the_old_list_is_released() {
    let networks = Networks::new(false, &[]);
    networks.update(Some(chosen()), attached(router(1), router(1)));
    let mut usable = networks.usable();
    let sockets = usable.borrow_and_update().clone();
    networks.set_safety(true);
    let strict = usable.borrow_and_update().clone();
    assert!(!sockets.is_strict() && strict.is_strict());
    let mut gone = std::pin::pin!(strict.previous_lists_released());
    let mut context = Context::from_waker(Waker::noop());
    assert!(gone.as_mut().poll(&mut context).is_pending());
    drop(sockets);
    assert!(gone.as_mut().poll(&mut context).is_ready());
}
