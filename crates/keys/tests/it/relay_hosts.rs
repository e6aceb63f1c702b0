//! Which relay addresses can be on the public internet.

use tortalk_keys::RelaySecret;
use tortalk_keys::relay::{RelayAddress, RelayHost};

fn may_be_public(host: RelayHost) -> bool {
    let key = RelaySecret::from_seed([1; 32]).public();
    RelayAddress::new(host, 443, key).expect("a valid host").may_be_public()
}

// req: ERD-22
#[test]
fn private_addresses_and_local_names_are_not_public() {
    let hosts = "127.0.0.1 192.168.1.1 ::1 ::ffff:10.0.0.1 localhost localhost. router 2130706433 \
        a.localhost Printer.LOCAL printer.local. nas.home.arpa db.internal";
    for host in hosts.split(' ') {
        assert!(!may_be_public(RelayHost::Name(host.into())), "{host}");
    }
}

#[test]
fn other_hosts_may_be_public() {
    for host in ["11.0.0.1", "2003::1", "relay.example", "relay.example.", "local.example"] {
        assert!(may_be_public(RelayHost::Name(host.into())), "{host}");
    }
    assert!(may_be_public(RelayHost::Onion([7; 32])));
}
