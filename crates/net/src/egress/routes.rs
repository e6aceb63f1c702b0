//! The routes shown to the user: that of an open connection, or else the one the next would take.

use std::collections::{BTreeMap, BTreeSet};
use std::net::{IpAddr, SocketAddr};
use std::sync::Arc;

use tortalk_api::protocol::Way;
use tortalk_keys::relay::{Authority, RelayHost};

use super::{Egress, Route, Stream, StreamGuard};
use crate::relays::is_loopback;

/// Maximum destinations whose last dial is remembered, per kind. Contacts choose their relays.
const REMEMBERED_MAX: usize = 256;
/// The routes, from the one that reveals the most about this host to the one that reveals least.
const BY_EXPOSURE: [Way; 4] = [Way::Direct, Way::Network, Way::Tor, Way::Onion];

/// The open relay connections, and the outcome of route choices that the rules do not determine.
#[derive(Debug, Default)]
pub(super) struct RouteTable {
    /// The route of each open connection, by the relay's address in cards and settings.
    open: BTreeMap<Authority, Vec<Way>>,
    /// Relays whose last dial through Tor went to their adopted onion service.
    via_onion: BTreeSet<Authority>,
    /// Peer addresses whose last successful dial went through a Tor exit.
    via_exit: BTreeSet<SocketAddr>,
}

impl RouteTable {
    /// Returns the route to each connected relay. Of several, the most revealing one counts.
    pub(super) fn connected(&self) -> BTreeMap<Authority, Way> {
        let route = |ways: &Vec<Way>| BY_EXPOSURE.into_iter().find(|way| ways.contains(way));
        self.open.iter().filter_map(|(relay, ways)| Some((relay.clone(), route(ways)?))).collect()
    }
}

/// The entry of one open relay connection in the [`RouteTable`], removed on drop.
pub(crate) struct RouteEntry {
    egress: Arc<Egress>,
    relay: Authority,
    way: Way,
}

impl StreamGuard<Stream> for RouteEntry {}

impl Drop for RouteEntry {
    fn drop(&mut self) {
        self.egress.routes.send_modify(|routes| {
            let Some(ways) = routes.open.get_mut(&self.relay) else { return };
            if let Some(index) = ways.iter().position(|way| *way == self.way) {
                ways.swap_remove(index);
            }
            if ways.is_empty() {
                routes.open.remove(&self.relay);
            }
        });
    }
}

impl Egress {
    /// Returns the route that the next connection to a relay would take.
    // req: TOR-66
    pub fn planned_route(&self, relay: &Authority) -> Way {
        match self.route(relay) {
            Route::Nowhere => Way::None,
            Route::Direct if self.is_local_host(relay) => Way::Network,
            Route::Direct => default_route(relay, false),
            Route::Tor if self.routes.borrow().via_onion.contains(relay) => Way::Onion,
            Route::Tor => default_route(relay, true),
        }
    }

    /// Returns the route of an established link with the peer at `address`.
    pub fn link_route(&self, address: &SocketAddr) -> Way {
        if self.routes.borrow().via_exit.contains(address) {
            return Way::Tor;
        }
        self.direct_route(address)
    }

    /// Returns the route of a connection to `address` that does not use Tor.
    pub(super) fn direct_route(&self, address: &SocketAddr) -> Way {
        let is_near = self.is_local_address(address) || is_private_ip(address.ip());
        if is_near { Way::Network } else { Way::Direct }
    }

    /// Records an open connection to a relay.
    pub(super) fn record_open(self: &Arc<Self>, relay: &Authority, way: Way) -> RouteEntry {
        self.clear_relay_error(relay);
        self.routes.send_modify(|routes| routes.open.entry(relay.clone()).or_default().push(way));
        RouteEntry { egress: Arc::clone(self), relay: relay.clone(), way }
    }

    /// Records the name under which a relay is dialled through Tor.
    pub(super) fn record_tor_dial(&self, relay: &Authority, dialled: &Authority) {
        let is_adopted = relay != dialled;
        self.routes.send_if_modified(|routes| remember(&mut routes.via_onion, relay, is_adopted));
    }

    /// Records the route of a successful dial to a peer.
    pub(super) fn record_link_dial(&self, address: &SocketAddr, route: Route) {
        let via_exit = route == Route::Tor;
        self.routes.send_if_modified(|routes| remember(&mut routes.via_exit, address, via_exit));
    }
}

/// Returns the route to a relay as far as its address alone determines it.
pub(crate) fn default_route(relay: &Authority, safety: bool) -> Way {
    match (relay.host(), is_private_host(relay), safety) {
        (RelayHost::Onion(_), ..) => Way::Onion,
        (RelayHost::Name(name), ..) if is_loopback(name) => Way::Network,
        (_, true, true) => Way::None,
        (_, true, false) => Way::Network,
        (_, false, true) => Way::Tor,
        (_, false, false) => Way::Direct,
    }
}

/// Returns true if a relay's host exists only within a local network, where no Tor exit is.
pub(crate) fn is_private_host(relay: &Authority) -> bool {
    let RelayHost::Name(name) = relay.host() else { return false };
    match name.parse() {
        Ok(ip) => is_private_ip(ip),
        // Public DNS resolves none of these (RFC 6762, RFC 8375).
        Err(_) => {
            let is_local_name = !name.contains('.')
                || [".local", ".home.arpa", ".internal"].iter().any(|end| name.ends_with(end));
            is_local_name && !is_loopback(name)
        }
    }
}

fn is_private_ip(ip: IpAddr) -> bool {
    match ip.to_canonical() {
        IpAddr::V4(ip) => ip.is_private() || ip.is_link_local(),
        IpAddr::V6(ip) => ip.is_unique_local() || ip.is_unicast_link_local(),
    }
}

/// Adds `item` to a bounded set or removes it. Returns true if the set changed.
fn remember<T: Ord + Clone>(set: &mut BTreeSet<T>, item: &T, is_member: bool) -> bool {
    if !is_member {
        return set.remove(item);
    }
    if set.len() >= REMEMBERED_MAX && !set.contains(item) {
        set.pop_first();
    }
    set.insert(item.clone())
}

#[cfg(test)]
mod tests {
    use tortalk_tor::Options;

    use super::*;

    fn relay(name: &str) -> Authority {
        Authority::new(RelayHost::Name(name.to_owned()), 8_443).expect("an authority")
    }

    fn onion() -> Authority {
        Authority::new(RelayHost::Onion([1; 32]), 80).expect("an authority")
    }

    #[tokio::test]
    async fn the_planned_route_follows_safety() {
        let [off, on] = [false, true].map(|safety| Egress::new(safety, Options::default()));
        for (relay, expected) in [
            (relay("relay.test"), [Way::Direct, Way::Tor]),
            (relay("198.51.100.7"), [Way::Direct, Way::Tor]),
            (relay("localhost"), [Way::Network, Way::Network]),
            (relay("192.168.1.7"), [Way::Network, Way::None]),
            (relay("fd00::7"), [Way::Network, Way::None]),
            (relay("box.local"), [Way::Network, Way::None]),
            (onion(), [Way::None, Way::Onion]),
        ] {
            assert_eq!([&off, &on].map(|egress| egress.planned_route(&relay)), expected);
        }
    }

    #[tokio::test]
    async fn an_adopted_onion_service_is_the_route_while_it_is_dialled() {
        let (egress, named) = (Egress::new(true, Options::default()), relay("192.168.1.7"));
        egress.record_tor_dial(&named, &onion());
        assert_eq!(egress.planned_route(&named), Way::Onion);
        egress.record_tor_dial(&named, &named);
        assert_eq!(egress.planned_route(&named), Way::None);
    }

    #[tokio::test]
    async fn the_most_revealing_open_connection_is_shown() {
        let (egress, named) = (Egress::new(true, Options::default()), relay("relay.test"));
        let shown = || egress.routes.borrow().connected().get(&named).copied();
        let onion = egress.record_open(&named, Way::Onion);
        let exit = egress.record_open(&named, Way::Tor);
        assert_eq!(shown(), Some(Way::Tor));
        drop(exit);
        assert_eq!(shown(), Some(Way::Onion));
        drop(onion);
        assert_eq!(shown(), None);
    }

    #[tokio::test]
    async fn a_link_keeps_its_route_when_safety_is_switched() {
        let egress = Egress::new(true, Options::default());
        let peer = SocketAddr::from(([198, 51, 100, 7], 45_454));
        egress.record_link_dial(&peer, Route::Tor);
        egress.switch(false).await;
        assert_eq!(egress.link_route(&peer), Way::Tor);
        egress.record_link_dial(&peer, Route::Direct);
        egress.switch(true).await;
        assert_eq!(egress.link_route(&peer), Way::Direct);
    }
}
