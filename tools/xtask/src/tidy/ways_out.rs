//! With Safety on nothing leaves a machine but through Tor. One place sees to that; what
//! opened a connection or asked for a name beside it would not be held to its rules.

use super::product_sources;
use crate::repo::Tree;
use crate::report::Report;
use crate::rust::is_word;

/// Crates that people's programs are made of, and where in them sockets are opened.
const PLACES: &[(&str, &[&str])] = &[
    // Beacons and mDNS speak with groups on this network, by sockets that `group` opens.
    (
        "discovery",
        &[
            "crates/discovery/src/beacon",
            "crates/discovery/src/group.rs",
            "crates/discovery/src/mdns",
        ],
    ),
    ("net", &["crates/net/src/egress"]),
    ("node", &[]),
    // The doctor looks for itself, while no node runs.
    ("client", &["crates/client/src/doctor/reach.rs"]),
    ("cli", &[]),
    ("desktop", &[]),
];

/// What opens one, or asks for a name: starts of words, so that `connect_timeout` counts too.
const WAYS: &[&str] = &[
    "TcpStream::connect",
    "TcpSocket",
    "UdpSocket",
    "lookup_host",
    "to_socket_addrs",
    "ToSocketAddrs",
];

pub(super) fn check(tree: &Tree, report: &mut Report) {
    for (name, places) in PLACES {
        for (path, source) in product_sources(tree, name) {
            if places.iter().any(|place| path.starts_with(place)) {
                continue;
            }
            let tests = source.test_regions();
            for way in WAYS {
                for (offset, _) in source.code.match_indices(way) {
                    let bytes = source.code.as_bytes();
                    let begins = offset == 0 || !is_word(bytes[offset - 1]);
                    let in_tests = tests.iter().any(|region| region.contains(&offset));
                    if !in_tests && begins {
                        let text =
                            format!("`{way}` bypasses egress routing; connect through net::egress");
                        report.fault(path, source.line(offset), text);
                    }
                }
            }
        }
    }
}
