//! Detects changes of the host's path to the internet, which break open connections silently.
//!
//! Unlike discovery, this considers every interface: a VPN changes the path, although no neighbour
//! is ever looked for on it.

use std::collections::{BTreeMap, BTreeSet};
use std::net::{IpAddr, Ipv4Addr};

use tortalk_settings::LinkAddress;

use super::{Gateway, NetworkInfo};
use crate::interfaces::{Interface, InterfaceChoice, InterfaceKind};

/// The state of the host's path to the internet.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq)]
#[non_exhaustive]
pub struct Connectivity {
    /// False if no interface could lead to the internet. True does not mean that one does.
    pub is_online: bool,
}

/// An interface through which connections to the internet may leave.
#[derive(Debug, Default)]
struct Uplink {
    has_default_route: bool,
    gateway: Option<LinkAddress>,
    ipv4: BTreeSet<Ipv4Addr>,
    /// Only the /64 prefixes, because temporary addresses come and go (RFC 8981).
    ipv6: BTreeSet<u128>,
    down_count: Option<u32>,
}

impl Uplink {
    /// Returns true if connections that were opened through `self` still work through `now`.
    fn continues_as(&self, now: &Self) -> bool {
        let is_same_gateway = match (&self.gateway, &now.gateway) {
            (Some(before), Some(now)) => before == now,
            _ => self.has_default_route == now.has_default_route,
        };
        is_same_gateway
            && self.ipv4 == now.ipv4
            && self.ipv6.is_subset(&now.ipv6)
            && self.down_count == now.down_count
    }
}

/// The uplinks at the last scan, by interface index. `None` before the first.
#[derive(Debug, Default)]
pub(super) struct UplinkDetector(Option<BTreeMap<u32, Uplink>>);

impl UplinkDetector {
    /// Records a scan of all interfaces. Returns the new state if the path has changed.
    pub(super) fn update(
        &mut self,
        all: &[Interface],
        attached: &BTreeMap<u32, NetworkInfo>,
    ) -> Option<Connectivity> {
        let before = self.0.take();
        let now = self.0.insert(uplinks(all, attached));
        let before = before?;
        let mut is_same = before.len() == now.len();
        for (index, before) in before {
            match now.get_mut(&index).filter(|now| before.continues_as(now)) {
                // The OS forgets the gateway's address at times.
                Some(now) => now.gateway = now.gateway.take().or(before.gateway),
                None => is_same = false,
            }
        }
        (!is_same).then_some(Connectivity { is_online: !now.is_empty() })
    }
}

/// Returns the tunnels and the interfaces with a default route. If no such route is known, every
/// physical interface takes the place of the latter.
fn uplinks(all: &[Interface], attached: &BTreeMap<u32, NetworkInfo>) -> BTreeMap<u32, Uplink> {
    let info = |interface: &Interface| attached.get(&interface.index).cloned().unwrap_or_default();
    let is_routed = |interface: &Interface| info(interface).gateway != Gateway::None;
    let has_route = all.iter().any(is_routed);
    let mut uplinks = BTreeMap::<u32, Uplink>::new();
    for interface in all {
        let leads_out = match interface.kind {
            InterfaceKind::Loopback => false,
            InterfaceKind::PointToPoint => true,
            InterfaceKind::Network if has_route => is_routed(interface),
            InterfaceKind::Network => InterfaceChoice::Usual.includes(interface),
        };
        let is_link_local = match interface.ip {
            IpAddr::V4(ip) => ip.is_link_local(),
            IpAddr::V6(ip) => ip.is_unicast_link_local(),
        };
        if !leads_out || is_link_local {
            continue;
        }
        let uplink = uplinks.entry(interface.index).or_default();
        match interface.ip {
            IpAddr::V4(ip) => uplink.ipv4.insert(ip),
            IpAddr::V6(ip) => uplink.ipv6.insert(ip.to_bits() >> 64),
        };
        let NetworkInfo { gateway, downs } = info(interface);
        (uplink.has_default_route, uplink.down_count) = (is_routed(interface), downs);
        if let Gateway::At(address) = gateway {
            uplink.gateway = Some(address);
        }
    }
    uplinks
}

#[cfg(test)]
mod tests {
    use super::*;

    /// An interface's name, one of its addresses and its gateway.
    type Line = (&'static str, &'static str, Gateway);

    fn router(last: u8) -> Gateway {
        Gateway::At(LinkAddress::new(&[2, 0, 0, 0, 0, last]).expect("an address"))
    }

    /// Returns `is_online` if the scan is a change.
    fn scan(detector: &mut UplinkDetector, lines: &[Line]) -> Option<bool> {
        let (mut all, mut attached) = (Vec::new(), BTreeMap::new());
        for (name, ip, gateway) in lines {
            let index = name.bytes().map(u32::from).sum();
            let is_tunnel = name.starts_with("wg");
            let kind = if is_tunnel { InterfaceKind::PointToPoint } else { InterfaceKind::Network };
            let (name, ip) = ((*name).to_owned(), ip.parse().expect("an address"));
            all.push(Interface { name, index, ip, prefix_len: 24, kind });
            attached.insert(index, NetworkInfo { gateway: gateway.clone(), downs: None });
        }
        detector.update(&all, &attached).map(|now| now.is_online)
    }

    #[test]
    fn only_what_breaks_connections_is_a_change() {
        let home = ("wlan0", "192.168.1.20", router(1));
        let docker = ("docker0", "172.17.0.1", Gateway::None);
        let with = |other: Line| vec![home.clone(), other];
        for (what, now, expected) in [
            ("a container", with(docker.clone()), None),
            ("a second cable", with(("eth0", "10.0.0.7", Gateway::None)), None),
            ("IPv6 arrives", with(("wlan0", "2001:db8::7", router(1))), None),
            ("a forgotten gateway", vec![("wlan0", "192.168.1.20", Gateway::Unknown)], None),
            ("another address", vec![("wlan0", "192.168.1.21", router(1))], Some(true)),
            ("another gateway", vec![("wlan0", "192.168.1.20", router(2))], Some(true)),
            ("no default route", vec![("wlan0", "192.168.1.20", Gateway::None)], Some(true)),
            ("a second uplink", with(("eth0", "10.0.0.7", router(3))), Some(true)),
            ("a VPN", with(("wg0", "10.8.0.2", Gateway::None)), Some(true)),
            ("only a container", vec![docker.clone()], Some(false)),
            ("only link-local", vec![("wlan0", "fe80::7", Gateway::None)], Some(false)),
        ] {
            let mut detector = UplinkDetector::default();
            assert_eq!(scan(&mut detector, std::slice::from_ref(&home)), None, "the first scan");
            assert_eq!(scan(&mut detector, &now), expected, "{what}");
            assert_eq!(scan(&mut detector, &now), None, "{what}, again");
        }
    }

    #[test]
    fn a_gateway_is_remembered_while_it_is_unknown() {
        let mut detector = UplinkDetector::default();
        let changes = [router(1), Gateway::Unknown, router(2)]
            .map(|gateway| scan(&mut detector, &[("wlan0", "192.168.1.20", gateway)]));
        assert_eq!(changes, [None, None, Some(true)]);
    }
}
