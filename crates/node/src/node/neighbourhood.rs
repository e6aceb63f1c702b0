//! Sources of peer addresses: discovery and the configured static peers.

use std::collections::BTreeSet;
use std::net::SocketAddr;
use std::sync::Arc;
use std::time::Duration;

use tokio::sync::{Notify, broadcast, mpsc, watch};
use tortalk_api::protocol::NetworkLine;
use tortalk_discovery::networks::Network;
use tortalk_gateway::LocalNode;
use tortalk_mesh::{Input, MeshConfig, PunchInput, Visibility};
use tortalk_model::{InstanceId, entropy, hash};
use tortalk_net::links::Links;
use tortalk_settings::{HostPort, Settings};

use crate::discovery::beacon::Groups;
use crate::discovery::interfaces::{InterfaceChoice, Usable};
use crate::discovery::networks::Networks;
use crate::discovery::{Discovery, DiscoveryEvent, DiscoveryOptions, Use};
use crate::driver::{DriverEvent, EngineContext};
use crate::entropy::OsEntropy;

/// The retry interval for configured peers.
const PEER_RETRY_INTERVAL: Duration = Duration::from_secs(30);
/// Capacity of the discovery hint queue. Excess hints are dropped and will recur.
const HINTS_WAITING_MAX: usize = 256;

/// Connects discovery to the engine.
pub(super) struct Neighbourhood {
    discovery: Discovery,
    hints: mpsc::Receiver<DiscoveryEvent>,
    /// Copies of the hints, for the gateway while it runs.
    to_gateway: broadcast::Sender<DiscoveryEvent>,
    to_engine: mpsc::Sender<DriverEvent>,
    beacon: Arc<Notify>,
    visibility: watch::Receiver<Visibility>,
    has_beacons: bool,
}

impl Neighbourhood {
    pub(super) fn start(
        settings: &Settings,
        config: &MeshConfig,
        context: &EngineContext,
        safety: watch::Receiver<bool>,
        groups: Groups,
    ) -> Self {
        let network = &settings.network;
        let interfaces = interface_choice(network);
        let [beacons, mdns] = [network.beacons, network.mdns].map(|is_used| match is_used {
            true => Use::Always,
            false => Use::Never,
        });
        let options = DiscoveryOptions {
            interfaces,
            safety,
            trusted: network.trusted.clone(),
            beacons,
            mdns,
            tcp_port: context.about.port,
            instance_id: config.instance_id,
            groups,
        };
        let (events, hints) = mpsc::channel(HINTS_WAITING_MAX);
        Self {
            discovery: Discovery::start(options, events),
            hints,
            to_gateway: broadcast::Sender::new(HINTS_WAITING_MAX),
            to_engine: context.to_self.clone(),
            beacon: Arc::clone(&context.beacon),
            visibility: context.visibility.subscribe(),
            has_beacons: network.beacons,
        }
    }

    pub(super) fn interfaces(&self) -> watch::Receiver<Usable> {
        self.discovery.interfaces()
    }

    pub(super) fn for_gateway(&self, links: &Arc<Links>, port: u16) -> LocalNode {
        LocalNode::new(Arc::clone(links), port, self.discovery.sender(), self.to_gateway.clone())
            .with_networks(self.networks().list())
    }

    pub(super) fn networks(&self) -> Networks {
        self.discovery.networks().clone()
    }

    /// Runs until shutdown begins.
    pub(super) async fn run(mut self, links: Arc<Links>) {
        let connectivity = self.networks().connectivity();
        tokio::select! {
            () = self.serve(&links) => {}
            () = links.egress().follow_connectivity(connectivity) => {}
        }
        // A pending change to `nobody` rules out goodbye packets too.
        // req: DSC-22
        if *self.visibility.borrow() != Visibility::Nobody {
            self.discovery.shut_down().await;
        }
    }

    async fn serve(&mut self, links: &Links) {
        let (mut networks, mut moves) = (self.networks().list(), self.networks().moves());
        let mut connectivity = self.networks().connectivity();
        let sender = self.discovery.sender();
        links.net_stats().set_beacon_source(sender.clone());
        self.apply_visibility();
        let (mut strict, mut reported) = (links.egress().strict(), None);
        loop {
            links.egress().record_networks(&networks.borrow_and_update());
            // With Safety on, a remembered address could be dialled through a Tor exit.
            let id = networks_id(&networks.borrow()).filter(|_| !*strict.borrow_and_update());
            if core::mem::replace(&mut reported, id) != id
                && self.to_engine.send(DriverEvent::Mesh(Input::Networks(id))).await.is_err()
            {
                return;
            }
            tokio::select! {
                biased;
                () = links.stopping() => return,
                // Handle this before sending a beacon or reporting an address on the new network.
                Ok(()) = moves.changed() => {
                    // req: DSC-40
                    let instance_id = InstanceId::from_bytes(entropy::array(&mut OsEntropy));
                    sender.rename(instance_id);
                    self.discovery.rotate_mdns_peer_id();
                    if self.to_engine.send(DriverEvent::Moved(instance_id)).await.is_err() {
                        return;
                    }
                }
                Ok(()) = connectivity.changed() => {
                    let input = Input::Punch(PunchInput::NetworkChanged);
                    if self.to_engine.send(DriverEvent::Mesh(input)).await.is_err() {
                        return;
                    }
                }
                Ok(()) = networks.changed() => {}
                Ok(()) = strict.changed() => {}
                changed = self.visibility.changed() => {
                    if changed.is_err() {
                        return; // The engine has stopped.
                    }
                    self.apply_visibility();
                }
                () = self.beacon.notified() => {
                    sender.send();
                }
                Some(hint) = self.hints.recv() => {
                    let _not_running = self.to_gateway.send(hint);
                    let input = match hint {
                        DiscoveryEvent::Heard { address, instance_id } => {
                            links.net_stats().record_beacon(address, instance_id);
                            Input::Heard { address, instance_id }
                        }
                        DiscoveryEvent::Neighbour { address } if self.has_beacons => {
                            Input::Announced { address }
                        }
                        DiscoveryEvent::Neighbour { address } => Input::Neighbour { address },
                        DiscoveryEvent::AddressUp => Input::AddressUp,
                    };
                    if self.to_engine.send(DriverEvent::Mesh(input)).await.is_err() {
                        return;
                    }
                }
            }
        }
    }

    fn apply_visibility(&mut self) {
        let visibility = *self.visibility.borrow_and_update();
        match visibility {
            Visibility::Everyone | Visibility::Contacts => self.discovery.show(),
            Visibility::Nobody => self.discovery.hide(),
        }
    }
}

/// Returns a hash of the networks' identities, or `None` if none is known.
fn networks_id(networks: &[Network]) -> Option<[u8; 32]> {
    let known = networks.iter().map(NetworkLine::from).filter(|line| !line.identity.is_empty());
    let names =
        BTreeSet::from_iter(known.map(|line| format!("{} {}\n", line.interface, line.identity)));
    (!names.is_empty()).then(|| hash::unlabelled(&[String::from_iter(names).as_bytes()]))
}

/// Converts the configured interfaces to discovery's type.
pub(crate) fn interface_choice(network: &tortalk_settings::Network) -> InterfaceChoice {
    match &network.interfaces {
        Some(names) => InterfaceChoice::Named(names.iter().cloned().collect()),
        None => InterfaceChoice::Usual,
    }
}

/// Periodically reports the configured peers to the state machine, which dials those that are not
/// linked. With Safety on, names are not resolved, because the DNS query would leave the network in
/// cleartext.
pub(super) async fn report_static_peers(
    mut peers: watch::Receiver<Vec<HostPort>>,
    to_engine: mpsc::Sender<DriverEvent>,
    links: Arc<Links>,
) {
    let mut reported = BTreeSet::new();
    loop {
        let current = peers.borrow_and_update().clone();
        for peer in &current {
            let addresses = tokio::select! {
                addresses = addresses_of(peer, &links) => addresses,
                () = links.stopping() => return,
            };
            // req: TOR-65
            if addresses.is_empty() && reported.insert(peer.clone()) {
                tracing::warn!("{peer} in `peers` has no usable address now and is not dialled");
            }
            for address in addresses {
                let input = DriverEvent::Mesh(Input::Named { address });
                if to_engine.send(input).await.is_err() {
                    return;
                }
            }
        }
        tokio::select! {
            () = tokio::time::sleep(PEER_RETRY_INTERVAL), if !current.is_empty() => {}
            Ok(()) = peers.changed() => {}
            () = links.stopping() => return,
        }
    }
}

async fn addresses_of(peer: &HostPort, links: &Links) -> Vec<SocketAddr> {
    if let Some(addresses) = links.egress().expand_ip_literal(&peer.host, peer.port) {
        return addresses;
    }
    match links.egress().resolve_name(peer.host.clone(), peer.port).await {
        Ok(addresses) => addresses,
        Err(error) => {
            tracing::debug!(%error, "cannot resolve an entry in `peers`");
            Vec::new()
        }
    }
}

#[cfg(all(test, target_os = "linux"))]
mod tests;
