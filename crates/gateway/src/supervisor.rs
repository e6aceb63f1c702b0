//! Chooses the gateway's address, and serves it while the network and Safety allow that.

use std::collections::BTreeMap;
use std::net::{IpAddr, Ipv4Addr, SocketAddrV4};
use std::ops::RangeInclusive;
use std::sync::Arc;
use std::time::Duration;

use data_encoding::HEXLOWER;
use tokio::sync::{broadcast, watch};
use tokio::task::{JoinHandle, JoinSet};
use tortalk_api::protocol::{PhonesLine, PhonesState};
use tortalk_discovery::DiscoveryEvent;
use tortalk_discovery::beacon::BeaconSender;
use tortalk_discovery::interfaces::{Interface, InterfaceKind};
use tortalk_discovery::networks::Network;
use tortalk_net::egress::lan::{LanConnection, LanListener};
use tortalk_net::links::Links;
use tortalk_webserver::{Policy, Site};
use tortalk_wire::gateway::SECRET_BYTES;
use zeroize::Zeroizing;

use crate::hub::Hub;
use crate::network_name::NetworkName;
use crate::phone;

/// The ports to try in order. The port is part of the page's origin, so it should not change.
const PORTS: RangeInclusive<u16> = 45_480..=45_487;
/// The interval at which the choice of address is checked.
const RECHECK_INTERVAL: Duration = Duration::from_millis(500);
/// Maximum connections that have not shown the secret, in total and from one address.
const VISITORS_MAX: usize = 128;
const VISITORS_PER_ADDRESS_MAX: usize = 16;
/// The interval between the phones' beacons. With the host's own, it stays within DSC-21.
const BEACON_INTERVAL: Duration = Duration::from_millis(160);

pub(crate) type Secret = Zeroizing<[u8; SECRET_BYTES]>;

/// The parts of the node that its gateway uses.
#[derive(Clone)]
#[non_exhaustive]
pub struct LocalNode {
    pub(crate) links: Arc<Links>,
    pub(crate) port: u16,
    pub(crate) beacons: BeaconSender,
    hints: broadcast::Sender<DiscoveryEvent>,
    networks: Option<watch::Receiver<Vec<Network>>>,
}

impl LocalNode {
    /// Describes a node that listens for links on `port`, and publishes its hints on `hints`.
    pub const fn new(
        links: Arc<Links>,
        port: u16,
        beacons: BeaconSender,
        hints: broadcast::Sender<DiscoveryEvent>,
    ) -> Self {
        Self { links, port, beacons, hints, networks: None }
    }

    /// Lets the gateway tell apart networks that use the same addresses.
    #[must_use]
    pub fn with_networks(self, networks: watch::Receiver<Vec<Network>>) -> Self {
        Self { networks: Some(networks), ..self }
    }

    fn network_of(&self, interface: &Interface, ip: Ipv4Addr) -> NetworkName {
        let all = self.networks.as_ref().map(|all| all.borrow().clone()).unwrap_or_default();
        NetworkName::of(interface, ip, &all)
    }
}

/// The user's choices.
#[non_exhaustive]
pub struct GatewayOptions {
    site: Arc<Site>,
    secret: Secret,
    /// The network of `secret`, and the secret for any other.
    home: Option<(NetworkName, Secret)>,
    interface: Option<String>,
}

impl GatewayOptions {
    /// Serves `site` on `interface`, or on the most likely one, to phones that know `secret`.
    pub fn new(site: Site, secret: [u8; SECRET_BYTES], interface: Option<String>) -> Self {
        Self { site: Arc::new(site), secret: Zeroizing::new(secret), home: None, interface }
    }

    /// Limits the secret to the `network` of an earlier [`PhonesLine`]. Any other gets `fresh`.
    #[must_use]
    pub fn with_home(self, network: &str, fresh: [u8; SECRET_BYTES]) -> Self {
        Self { home: Some((NetworkName::parse(network), Zeroizing::new(fresh))), ..self }
    }
}

/// A running gateway. It also ends when its node does.
pub struct Gateway {
    task: JoinHandle<()>,
    status: watch::Receiver<PhonesLine>,
}

impl Gateway {
    /// Starts a gateway, and returns once it has its first state.
    pub async fn start(node: LocalNode, options: GatewayOptions) -> Self {
        let (publish, mut status) = watch::channel(PhonesLine::default());
        let links = Arc::clone(&node.links);
        let task = tokio::spawn(async move {
            tokio::select! {
                () = links.stopping() => {}
                () = supervise(node, Arc::new(options), publish) => {}
            }
        });
        drop(status.wait_for(|line| line.state != PhonesState::Off).await);
        Self { task, status }
    }

    /// Subscribes to the state. The channel closes when the gateway ends.
    pub fn status(&self) -> watch::Receiver<PhonesLine> {
        self.status.clone()
    }

    /// Disconnects all phones, and returns once the port is free.
    pub async fn stop(self) {
        self.task.abort();
        let _aborted = self.task.await;
    }
}

async fn supervise(
    node: LocalNode,
    options: Arc<GatewayOptions>,
    status: watch::Sender<PhonesLine>,
) {
    let egress = node.links.egress();
    let candidates = || {
        let usable = egress.usable();
        usable.map_or_else(Vec::new, |usable| rank(&usable.borrow()))
    };
    // The network that the user has shared with, which is the first one served.
    let mut shared: Option<(NetworkName, Secret)> = None;
    loop {
        let all = candidates();
        let is_wanted = |name: &String| options.interface.as_ref().is_none_or(|only| only == name);
        // req: WEB-17
        let is_shared = |interface, ip| {
            shared
                .as_ref()
                .is_none_or(|(network, _)| network.covers(&node.network_of(interface, ip)))
        };
        let chosen = all
            .iter()
            .find(|(interface, ip)| is_wanted(&interface.name) && is_shared(interface, *ip));
        let bound = chosen.and_then(|(interface, ip)| {
            let listen = |port| Some((egress.listen_on_lan(interface, port).ok()?, port));
            let (listener, port) = PORTS.into_iter().find_map(listen)?;
            Some((listener, interface.clone(), SocketAddrV4::new(*ip, port)))
        });
        let mut line = PhonesLine::default();
        let Some((listener, interface, address)) = bound else {
            line.state = match chosen {
                Some(_) => PhonesState::NoPort,
                None if shared.is_some() && !all.is_empty() => PhonesState::OtherNetwork,
                None if *egress.strict().borrow() => PhonesState::Untrusted,
                None => PhonesState::NoNetwork,
            };
            line.other_interfaces = other_names(&all, None);
            status.send_if_modified(|shown| core::mem::replace(shown, line.clone()) != line);
            tokio::time::sleep(RECHECK_INTERVAL).await;
            continue;
        };
        let current = || node.network_of(&interface, *address.ip());
        let (network, secret) = shared.get_or_insert_with(|| match &options.home {
            Some((home, fresh)) if !home.covers(&current()) => (current(), fresh.clone()),
            _ => (current(), options.secret.clone()),
        });
        line.network = Some(network.to_string());
        (line.state, line.address) = (PhonesState::On, Some(address.to_string()));
        line.url = Some(format!("http://{address}/#{}", HEXLOWER.encode(&**secret)));
        line.other_interfaces = other_names(&all, Some(&interface));
        line.interface = Some(interface.name.clone());
        status.send_replace(line);
        let hub =
            Hub::new(node.clone(), secret.clone(), (interface.clone(), address), status.clone());
        let is_gone = async {
            while candidates().iter().any(|(other, _)| *other == interface)
                && !network.excludes(&current())
            {
                if network.learn_router(current()) {
                    status.send_modify(|line| line.network = Some(network.to_string()));
                }
                tokio::time::sleep(RECHECK_INTERVAL).await;
            }
        };
        let policy = Policy::Gateway(Arc::clone(&options.site), address.to_string());
        tokio::select! {
            () = is_gone => {}
            () = serve(listener, &hub, policy, node.hints.subscribe()) => {}
        }
        hub.close();
    }
}

/// Returns the IPv4 networks, wireless ones first, since that is where phones are.
fn rank(usable: &[Interface]) -> Vec<(Interface, Ipv4Addr)> {
    let ipv4 = |interface: &Interface| match interface.ip {
        IpAddr::V4(ip) if interface.kind == InterfaceKind::Network => Some((interface.clone(), ip)),
        _ => None,
    };
    let mut all: Vec<_> = usable.iter().filter_map(ipv4).collect();
    let is_wireless =
        |name: &str| ["wl", "ap", "Wi-Fi"].iter().any(|start| name.starts_with(start));
    all.sort_by_key(|(interface, ip)| (!is_wireless(&interface.name), ip.is_link_local()));
    all
}

fn other_names(all: &[(Interface, Ipv4Addr)], chosen: Option<&Interface>) -> Vec<String> {
    let mut names: Vec<_> = all.iter().map(|(interface, _)| interface.name.clone()).collect();
    names.retain(|name| chosen.is_none_or(|chosen| chosen.name != *name));
    names.dedup();
    names
}

/// Serves one address until Safety revokes its listener.
async fn serve(
    listener: LanListener,
    hub: &Arc<Hub>,
    policy: Policy,
    mut hints: broadcast::Receiver<DiscoveryEvent>,
) {
    let (mut tasks, mut visitors) = (JoinSet::new(), Visitors::default());
    let mut beacons = tokio::time::interval(BEACON_INTERVAL);
    beacons.set_missed_tick_behavior(tokio::time::MissedTickBehavior::Delay);
    loop {
        tokio::select! {
            accepted = listener.accept() => {
                let Some(connection) = accepted else { return };
                hub.record_visit(connection.peer().ip());
                if let Some(slot) = visitors.admit(connection.peer().ip()) {
                    tasks.spawn(visit(connection, Arc::clone(hub), policy.clone(), slot));
                }
            }
            // Hints that were missed will recur.
            hint = hints.recv() => hint.into_iter().for_each(|hint| hub.on_hint(hint)),
            _ = beacons.tick() => hub.send_next_beacon(),
            Some(_) = tasks.join_next() => {}
        }
    }
}

async fn visit(connection: LanConnection, hub: Arc<Hub>, policy: Policy, slot: Slot) {
    let work = async |stream| {
        if let Some(socket) = tortalk_webserver::serve(stream, &policy).await {
            phone::run(socket, &hub, slot).await;
        }
    };
    connection.run(work).await;
}

/// A place among the connections of one address, which is free again once this is dropped.
pub(crate) type Slot = Arc<()>;

/// Counts connections by their address.
#[derive(Default)]
pub(crate) struct AddressSlots<const ALL_MAX: usize, const EACH_MAX: usize>(BTreeMap<IpAddr, Slot>);

type Visitors = AddressSlots<VISITORS_MAX, VISITORS_PER_ADDRESS_MAX>;

impl<const ALL_MAX: usize, const EACH_MAX: usize> AddressSlots<ALL_MAX, EACH_MAX> {
    pub(crate) fn admit(&mut self, from: IpAddr) -> Option<Slot> {
        let taken = |slot: &Slot| Arc::strong_count(slot) - 1;
        self.0.retain(|_, slot| taken(slot) > 0);
        let all: usize = self.0.values().map(taken).sum();
        let slot = self.0.entry(from).or_default();
        // req: WEB-09
        (all < ALL_MAX && taken(slot) < EACH_MAX).then(|| Arc::clone(slot))
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    // req: WEB-09
    #[test]
    fn slots_are_bounded_per_address_and_in_total() {
        let mut slots = AddressSlots::<3, 2>::default();
        let mut admit = |last| slots.admit(IpAddr::from([192, 0, 2, last]));
        let held = [admit(1), admit(1), admit(1), admit(2), admit(3)];
        assert_eq!(held.each_ref().map(Option::is_some), [true, true, false, true, false]);
        drop(held);
        assert!(admit(1).is_some());
    }

    #[test]
    fn a_wireless_network_comes_first() {
        let at = |name: &str, ip: &str, kind| Interface {
            name: name.to_owned(),
            index: 1,
            ip: ip.parse().unwrap(),
            prefix_len: 24,
            kind,
        };
        let usable = [
            at("lo", "127.0.0.1", InterfaceKind::Loopback),
            at("eth0", "192.0.2.1", InterfaceKind::Network),
            at("wlan0", "fe80::1", InterfaceKind::Network),
            at("wlan0", "198.51.100.1", InterfaceKind::Network),
        ];
        assert_eq!(other_names(&rank(&usable), None), ["wlan0", "eth0"]);
    }
}
