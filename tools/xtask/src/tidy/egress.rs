//! Checks that all network access goes through the one module that enforces Safety. With Safety on,
//! traffic may leave a host only through Tor, and a connection or name lookup elsewhere would
//! bypass that rule.

use super::product_sources;
use crate::repo::Tree;
use crate::report::Report;
use crate::rust::is_word;

/// The crates of user-facing programs, each with the paths that may open sockets.
const ALLOWED_PATHS: &[(&str, &[&str])] = &[
    // Beacons and mDNS use local multicast groups, on sockets that `group` opens.
    (
        "discovery",
        &[
            "crates/discovery/src/beacon",
            "crates/discovery/src/multicast.rs",
            "crates/discovery/src/mdns",
        ],
    ),
    ("net", &["crates/net/src/egress"]),
    ("gateway", &[]),
    ("webserver", &[]),
    ("node", &[]),
    // The doctor probes on its own, while no node is running.
    ("client", &["crates/client/src/doctor/reach.rs"]),
    ("cli", &[]),
    ("desktop", &[]),
];

/// Calls that open a socket or resolve a name. Matched as prefixes, so `connect_timeout` counts
/// too.
const NETWORK_CALLS: &[&str] = &[
    "TcpStream::connect",
    "TcpSocket",
    "UdpSocket",
    "lookup_host",
    "to_socket_addrs",
    "ToSocketAddrs",
];

pub(super) fn check(tree: &Tree, report: &mut Report) {
    for (name, places) in ALLOWED_PATHS {
        for (path, source) in product_sources(tree, name) {
            if places.iter().any(|place| path.starts_with(place)) {
                continue;
            }
            let tests = source.test_regions();
            for way in NETWORK_CALLS {
                for (offset, _) in source.code.match_indices(way) {
                    let bytes = source.code.as_bytes();
                    let begins = offset == 0 || !is_word(bytes[offset - 1]);
                    let in_tests = tests.iter().any(|region| region.contains(&offset));
                    if !in_tests && begins {
                        let text =
                            format!("`{way}` bypasses egress routing; connect through net::egress");
                        report.error(path, source.line(offset), text);
                    }
                }
            }
        }
    }
}
