use tortalk_testkit::namespace;

use super::*;
use crate::interfaces;

#[test]
fn arbitrary_messages_parse_without_panicking() {
    // A default route with a gateway, and every truncation and mutation of it.
    let mut entry = vec![FAMILY_V4, 0, 0, 0, 254, 0, 0, UNICAST, 0, 0, 0, 0];
    for (kind, value) in [
        (attribute::ROUTE_INTERFACE, vec![3, 0, 0, 0]),
        (attribute::ROUTE_GATEWAY, vec![10, 0, 0, 1]),
        (attribute::ROUTE_MULTIPATH, vec![8, 0, 0, 0, 4, 0, 0, 0]),
        (attribute::ROUTE_VIA, vec![FAMILY_V4, 0, 10, 0, 0, 2]),
        (attribute::NEIGHBOUR_ADDRESS, vec![1; 6]),
    ] {
        let length = u16::try_from(value.len() + 4).expect("it is short");
        entry.extend([length.to_ne_bytes(), kind.to_ne_bytes()].concat());
        entry.extend(&value);
        entry.resize(entry.len().next_multiple_of(4), 0);
    }
    let gateway = IpAddr::from([10, 0, 0, 2]);
    let route = Route { is_v6: false, metric: 0, gateway };
    assert_eq!(default_routes(&entry), [(3_u32.to_le(), route)]);
    for cut in 0..entry.len() {
        for byte in [0, 1, 4, 5, 0x7f, 0xff] {
            let mut changed = entry.clone();
            changed[cut] = byte;
            for entry in [&entry[..cut], &changed] {
                let _whatever = (default_routes(entry), neighbour(entry), link(entry));
            }
        }
    }
}

/// Returns the network state of `ta0`.
fn ta0() -> NetworkInfo {
    let all = interfaces::all().expect("interfaces");
    let ta0 = all.iter().find(|found| found.name == "ta0").expect("it is up").index;
    query_networks(&[ta0].into()).expect("the kernel answers").remove(&ta0).expect("it is there")
}

fn ip(command: &str) {
    namespace::ip(&command.split(' ').collect::<Vec<_>>());
}

#[test]
#[ignore = "needs network namespaces"]
fn the_kernel_says_who_the_gateway_is() {
    const NAME: &str = "networks::linux::tests::the_kernel_says_who_the_gateway_is";
    if !namespace::is_inside() {
        return namespace::run(NAME);
    }
    namespace::wait_until_up();
    let at = |last: u8| Gateway::At(LinkAddress::new(&[2, 0, 0, 0, 0, last]).expect("one"));
    assert_eq!(ta0().gateway, Gateway::None);
    ip("-6 route add default via fe80::99 dev ta0");
    assert_eq!(ta0().gateway, Gateway::Unknown);
    ip("neigh replace fe80::99 lladdr 02:00:00:00:00:06 dev ta0 nud stale");
    assert_eq!(ta0().gateway, at(6));
    // IPv4 takes precedence if both families have a gateway.
    ip("route add default via 10.77.0.254 dev ta0 metric 20");
    assert_eq!(ta0().gateway, Gateway::Unknown);
    ip("neigh replace 10.77.0.254 lladdr 02:00:00:00:00:01 dev ta0 nud reachable");
    assert_eq!(ta0().gateway, at(1));
    ip("neigh replace 10.77.0.253 lladdr 02:00:00:00:00:02 dev ta0 nud reachable");
    assert_eq!(ta0().gateway, at(1));
    ip("route add default via 10.77.0.253 dev ta0 metric 10");
    assert_eq!(ta0().gateway, at(2), "it is the nearer one");
    ip("route del default via 10.77.0.253 dev ta0");
    ip("route replace default metric 20 nexthop via 10.77.0.254 dev ta0 \
         nexthop via 10.77.0.253 dev ta0");
    assert_eq!(ta0().gateway, at(2), "of two that share the load it is always the same");
    ip("-4 route replace default via inet6 fe80::99 dev ta0 metric 20");
    assert_eq!(ta0().gateway, at(6));
    let before = ta0().downs.expect("the kernel counts");
    ip("link set ta1 down");
    ip("link set ta1 up");
    namespace::wait_until_up();
    assert!(ta0().downs.expect("the kernel counts") > before);
    assert_eq!(ta0().gateway, Gateway::Unknown, "somebody else may be there now");
}

// req: TOR-14
#[test]
#[ignore = "needs network namespaces"]
fn the_kernel_tells_of_changes() {
    const NAME: &str = "networks::linux::tests::the_kernel_tells_of_changes";
    if !namespace::is_inside() {
        return namespace::run(NAME);
    }
    namespace::wait_until_up();
    let runtime = tokio::runtime::Builder::new_current_thread().enable_all().build();
    runtime.expect("a runtime").block_on(async {
        let mut changes = Changes::start().expect("netlink is there");
        for change in [
            "neigh replace 10.77.0.254 lladdr 02:00:00:00:00:01 dev ta0 nud permanent",
            "neigh replace 10.77.0.254 lladdr 02:00:00:00:00:02 dev ta0 nud permanent",
            "route add default via 10.77.0.254 dev ta0",
            "-6 route add default via fe80::99 dev ta0",
            "addr add 10.77.1.1/24 dev ta0",
            "link set ta0 down",
        ] {
            // Drain the notifications of earlier changes.
            while tokio::time::timeout(Duration::from_millis(100), changes.next()).await.is_ok() {}
            ip(change);
            let told = tokio::time::timeout(Duration::from_secs(20), changes.next()).await;
            told.expect("in time").expect("netlink goes on");
        }
    });
}
