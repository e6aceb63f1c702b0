#[cfg(target_os = "linux")]
mod packets;
#[cfg(target_os = "linux")]
mod peers;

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
