use super::*;

fn interface(name: &str, ip: &str, prefix_len: u8, kind: InterfaceKind) -> Interface {
    let ip = ip.parse().expect("a literal address");
    Interface { name: name.to_owned(), index: 7, ip, prefix_len, kind }
}

fn lan() -> Vec<Interface> {
    use InterfaceKind::{Loopback, Network};
    vec![
        interface("lo", "127.0.0.1", 8, Loopback),
        interface("eth0", "192.168.1.20", 24, Network),
        interface("eth0", "fe80::1234", 64, Network),
        interface("eth0", "2001:db8:1::5", 64, Network),
    ]
}

#[test]
fn a_link_local_address_is_meant_on_its_interface_or_on_every_network() {
    let mut here = lan();
    let wlan = interface("wlan0", "fe80::9", 64, InterfaceKind::Network);
    here.push(Interface { index: 8, ..wlan });
    let meant = |host| {
        let all = expand_ip_literal(host, 1, &here)?;
        Some(all.iter().map(SocketAddr::to_string).collect::<Vec<_>>())
    };
    let list = |all: &[&str]| Some(all.iter().map(|one| (*one).to_owned()).collect::<Vec<_>>());
    assert_eq!(meant("fe80::1%wlan0"), list(&["[fe80::1%8]:1"]));
    assert_eq!(meant("fe80::1%7"), list(&["[fe80::1%7]:1"]));
    assert_eq!(meant("fe80::1"), list(&["[fe80::1%7]:1", "[fe80::1%8]:1"]));
    assert_eq!(meant("fe80::1%eth9"), list(&[]));
    assert_eq!(meant("2001:db8::1"), list(&["[2001:db8::1]:1"]));
    assert_eq!(meant("192.0.2.1"), list(&["192.0.2.1:1"]));
    assert_eq!(meant("relay.test"), None);
}

// req: DSC-12
#[test]
fn tunnels_containers_and_bridges_are_left_out_unless_named() {
    use InterfaceKind::{Loopback, Network, PointToPoint};
    let usual = InterfaceChoice::Usual;
    for name in ["eth0", "enp3s0", "wlan0", "wlp2s0", "en0", "Ethernet 2", "brcm0"] {
        assert!(usual.includes(&interface(name, "10.0.0.2", 24, Network)), "{name}");
    }
    assert!(usual.includes(&interface("lo", "127.0.0.1", 8, Loopback)));
    let left_out = [
        "tun0",
        "tap1",
        "utun4",
        "wg0",
        "docker0",
        "veth12ab",
        "br-9f",
        "br0",
        "bridge0",
        "virbr0",
        "tailscale0",
        "ztabc",
        "vmnet8",
        "vboxnet0",
        "lxcbr0",
        "cni0",
        "podman1",
        "ppp0",
    ];
    for name in left_out {
        let virtual_one = interface(name, "10.0.0.2", 24, Network);
        assert!(!usual.includes(&virtual_one), "{name}");
        assert!(InterfaceChoice::Named([name.to_owned()].into()).includes(&virtual_one), "{name}");
    }
    // The point-to-point flag decides if the name is not recognised.
    assert!(!usual.includes(&interface("corp", "10.0.0.2", 24, PointToPoint)));
    // Naming one interface excludes all others.
    let only_lo = InterfaceChoice::Named(["lo".to_owned()].into());
    assert!(!only_lo.includes(&interface("eth0", "10.0.0.2", 24, Network)));
}

// req: DSC-18
#[test]
fn on_link_is_prefix_link_local_or_loopback() {
    let on_link = |text: &str| is_on_link(&text.parse().expect("an address"), &lan());
    for yes in [
        "192.168.1.1:2000",
        "192.168.1.254:2000",
        "127.0.0.1:2000",
        "127.9.9.9:2000",
        "169.254.3.3:2000",
        "[::1]:2000",
        "[fe80::99%7]:2000",
        "[2001:db8:1::77]:2000",
        "[::ffff:192.168.1.9]:2000",
    ] {
        assert!(on_link(yes), "{yes}");
    }
    for no in [
        "192.168.2.1:2000",
        "192.168.1.0:2000",
        "192.168.1.255:2000",
        "8.8.8.8:2000",
        "0.0.0.0:2000",
        "255.255.255.255:2000",
        "239.1.2.3:2000",
        "[fe80::99]:2000",
        "[fe80::99%8]:2000",
        "[2001:db8:2::77]:2000",
        "[::]:2000",
        "[ff02::1]:2000",
        "[::ffff:8.8.8.8]:2000",
    ] {
        assert!(!on_link(no), "{no}");
    }
}

// req: DSC-18
#[test]
fn odd_prefixes_do_not_make_the_world_on_link() {
    use InterfaceKind::{Network, PointToPoint};
    let far: IpAddr = "8.8.8.8".parse().expect("an address");
    assert!(!interface("eth0", "10.0.0.2", 0, Network).contains(far));
    assert!(!interface("eth0", "10.0.0.2", 200, Network).contains(far));
    let other: IpAddr = "10.0.0.3".parse().expect("an address");
    assert!(interface("ppp0", "10.0.0.2", 31, PointToPoint).contains(other));
    assert!(!interface("ppp0", "10.0.0.2", 32, PointToPoint).contains(other));
    let v6: IpAddr = "2001:db8::1".parse().expect("an address");
    assert!(!interface("eth0", "fd00::1", 0, Network).contains(v6));
}

#[test]
fn the_systems_loopback_is_found() {
    let all = all().expect("a system that lists its interfaces");
    let loopback = all.iter().find(|i| i.ip == IpAddr::V4(Ipv4Addr::LOCALHOST));
    assert_eq!(loopback.map(|i| (i.kind, i.prefix_len)), Some((InterfaceKind::Loopback, 8)));
}

// req: TOR-15
#[test]
fn with_safety_on_an_address_is_local_by_a_trusted_interface_alone() {
    let address = |text: &str| text.parse::<SocketAddr>().expect("an address");
    let everywhere = ["127.9.9.9:2000", "[::1]:2000", "[::ffff:127.0.0.1]:2000"];
    let on_eth0 =
        ["192.168.1.7:2000", "[::ffff:192.168.1.7]:2000", "[fe80::9%7]:2000", "[2001:db8:1::9]:2"];
    let nowhere = ["169.254.3.3:2000", "[fe80::9]:2000", "[fe80::9%8]:2000", "8.8.8.8:53"];
    let (none, all) = (Usable::with_safety(lan(), |_| false), Usable::with_safety(lan(), |_| true));
    for there in everywhere {
        assert!(none.is_local(&address(there)) && all.is_local(&address(there)), "{there}");
    }
    for there in on_eth0 {
        assert!(!none.is_local(&address(there)) && all.is_local(&address(there)), "{there}");
    }
    for there in nowhere {
        assert!(!all.is_local(&address(there)), "{there}");
    }
    assert!(Usable::from(lan()).is_local(&address("169.254.3.3:2000")), "with Safety off it is");
}

// req: TOR-15
#[test]
fn a_router_that_gives_out_half_the_internet_makes_none_of_it_local() {
    use InterfaceKind::Network;
    for (own, prefix_len, far) in [
        ("1.2.3.4", 1, "8.8.8.8:53"),
        ("8.2.3.4", 7, "8.8.8.8:53"),
        ("2001:db8::1", 31, "[2001:db8::2]:53"),
        ("2001:db8::1", 3, "[2001:4860::2]:53"),
    ] {
        let usable = |prefix_len| {
            Usable::with_safety(vec![interface("eth0", own, prefix_len, Network)], |_| true)
        };
        let far = far.parse().expect("an address");
        assert!(!usable(prefix_len).is_local(&far), "{own}/{prefix_len}");
        assert!(usable(prefix_len).is_empty(), "nothing is sent or heard there either");
    }
    let just_enough = |own, prefix_len, near: &str| {
        let usable = vec![interface("eth0", own, prefix_len, Network)];
        Usable::with_safety(usable, |_| true).is_local(&near.parse().expect("an address"))
    };
    assert!(just_enough("10.0.0.2", 8, "10.200.0.1:53"));
    assert!(just_enough("2001:db8::1", 32, "[2001:db8:9::1]:53"));
}
