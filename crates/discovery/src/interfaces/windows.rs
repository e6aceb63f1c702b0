//! Lists interfaces with `GetAdaptersAddresses`.
//!
//! `if-addrs` is not used here. It hides the adapter type, which identifies a VPN, and it requests
//! prefixes, for which Wine 10 returns `ERROR_INVALID_DATA` (`.ci/wine/prefixes.c`).

use std::io;

use netdev::interface::types::InterfaceType;

use super::{Interface, InterfaceKind};

pub(super) fn list() -> io::Result<Vec<Interface>> {
    let adapters = Vec::from_iter(netdev::interfaces());
    // The library drops the error, but every host has a loopback adapter.
    if adapters.is_empty() {
        return Err(io::Error::other("Windows did not list the network adapters"));
    }
    Ok(adapters.iter().filter(|adapter| adapter.is_up()).flat_map(addresses).collect())
}

fn addresses(adapter: &netdev::Interface) -> impl Iterator<Item = Interface> {
    let kind = match adapter.if_type {
        InterfaceType::Loopback => InterfaceKind::Loopback,
        // The second is the type of Wintun and TAP adapters, whose names users choose freely.
        InterfaceType::Ppp | InterfaceType::ProprietaryVirtual | InterfaceType::Tunnel => {
            InterfaceKind::PointToPoint
        }
        _ => InterfaceKind::Network,
    };
    let v4 = adapter.ipv4.iter().map(|net| (net.addr().into(), net.prefix_len()));
    let v6 = adapter.ipv6.iter().zip(&adapter.ipv6_addr_flags);
    let v6 = v6.filter(|(_, state)| !state.tentative && !state.duplicated);
    let v6 = v6.map(|(net, _)| (net.addr().into(), net.prefix_len()));
    v4.chain(v6).map(move |(ip, prefix_len)| Interface {
        name: adapter.friendly_name.as_ref().unwrap_or(&adapter.name).clone(),
        index: adapter.index,
        ip,
        prefix_len,
        kind,
    })
}
