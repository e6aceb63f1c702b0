//! Reads gateways on platforms whose network state is polled. No query sends a packet.

use std::collections::{BTreeMap, BTreeSet};
use std::io;

use super::{Gateway, NetworkInfo};

/// Returns the network state of these interfaces.
pub(crate) fn query_networks(indices: &BTreeSet<u32>) -> io::Result<BTreeMap<u32, NetworkInfo>> {
    let mut gateways = gateways()?;
    let info = |&index: &u32| {
        (index, NetworkInfo { gateway: gateways.remove(&index).unwrap_or_default(), downs: None })
    };
    Ok(indices.iter().map(info).collect())
}

#[cfg(windows)]
fn gateways() -> io::Result<BTreeMap<u32, Gateway>> {
    let routes = netroute::list_routes()?.into_iter();
    let routes = routes.filter(|route| route.destination.prefix_len == 0);
    let mut routes: Vec<_> =
        routes.filter_map(|route| Some((route.ifindex?, route.gateway?, route.metric))).collect();
    // The preferred route comes last and replaces the others: IPv4, then the lowest metric.
    routes.sort_by_key(|&(_, ip, metric)| std::cmp::Reverse((ip.is_ipv6(), metric, ip)));
    let neighbours = netneighbours::get_table();
    // The table does not name interfaces, so the entries for the gateway on all of them count.
    let gateway = |ip| {
        let entries = neighbours.iter().filter(|(neighbour, _)| *neighbour == ip);
        identify(entries.map(|(_, address)| address.into_array()))
    };
    Ok(routes.into_iter().map(|(index, ip, _)| (index, gateway(ip))).collect())
}

#[cfg(target_os = "macos")]
fn gateways() -> io::Result<BTreeMap<u32, Gateway>> {
    let interfaces = netdev::interfaces().filter(netdev::Interface::is_broadcast);
    let gateways = interfaces.filter_map(|interface| {
        // If macOS hides the neighbour table, it may report the interface's own address.
        let address = Some(interface.gateway?.mac_addr).filter(|a| Some(*a) != interface.mac_addr);
        Some((interface.index, identify(address.map(|address| address.octets()))))
    });
    Ok(gateways.collect())
}

/// Elsewhere networks are identified by their prefixes.
#[cfg(not(any(windows, target_os = "macos")))]
fn gateways() -> io::Result<BTreeMap<u32, Gateway>> {
    Ok(BTreeMap::new())
}

/// Returns the gateway's address if its neighbour entries agree on one.
#[cfg(any(windows, target_os = "macos"))]
fn identify(entries: impl IntoIterator<Item = [u8; 6]>) -> Gateway {
    /// An unresolved entry, and the address that macOS reports in place of a hidden one. Accepting
    /// either would give all networks the same identity.
    const PLACEHOLDERS: [[u8; 6]; 2] = [[0; 6], [2, 0, 0, 0, 0, 0]];
    let mut known: BTreeSet<_> =
        entries.into_iter().filter(|address| !PLACEHOLDERS.contains(address)).collect();
    let only = known.pop_first().filter(|_| known.is_empty());
    let address = only.and_then(|address| tortalk_settings::LinkAddress::new(&address));
    address.map_or(Gateway::Unknown, Gateway::At)
}

/// There are no change notifications, so the monitor polls.
#[derive(Debug)]
pub(crate) enum Changes {}

impl Changes {
    pub(crate) fn start() -> io::Result<Self> {
        Err(io::ErrorKind::Unsupported.into())
    }

    pub(crate) async fn next(&mut self) -> io::Result<()> {
        match *self {}
    }
}

#[cfg(all(test, any(windows, target_os = "macos")))]
mod tests {
    use super::*;

    #[test]
    fn a_gateway_is_identified_only_by_one_real_address() {
        let (home, cafe) = ([2, 1, 2, 3, 4, 5], [4; 6]);
        let at_home = Gateway::At(tortalk_settings::LinkAddress::new(&home).expect("an address"));
        assert_eq!(identify([home, [0; 6], home]), at_home);
        for entries in [&[][..], &[[0; 6]], &[[2, 0, 0, 0, 0, 0]], &[home, cafe]] {
            assert_eq!(identify(entries.iter().copied()), Gateway::Unknown, "{entries:?}");
        }
    }
}
