//! Neighbour discovery: the sockets of spec/discovery.md.
//!
//! This crate sends and receives; `tortalk_mesh::discovery` decides when to send and which peers to
//! dial. Reports are unauthenticated: a [`DiscoveryEvent`] is a hint that can cause one bounded
//! dial.
//!
//! - [`interfaces`]: usable interfaces and on-link checks
//! - [`networks`]: the networks of those interfaces, and trusted networks
//! - [`beacon`]: sending and receiving beacons
//! - [`mdns`]: discovery by mDNS
//! - `multicast`: the sockets of both protocols on the usable interfaces
//!
//! [`Discovery`] owns the drivers and can hide the node.
//!
//! This crate never sends anything beyond the local link, and never logs an address.
#![forbid(unsafe_code)]
#![deny(missing_docs)]

use std::net::SocketAddr;
use std::time::Duration;

use tokio::sync::{mpsc, watch};
use tortalk_model::InstanceId;
use tortalk_settings::TrustedNetwork;

use beacon::{BeaconSender, Beacons, Groups};
use interfaces::{InterfaceChoice, Usable};
use mdns::Mdns;
use monitor::InterfaceWatch;
use networks::Networks;

#[allow(deprecated, reason = "the re-export of a deprecated alias")]
pub use crate::compat::BeaconUse;

pub mod beacon;
mod compat;
pub mod interfaces;
pub mod mdns;
mod monitor;
mod multicast;
pub mod networks;
mod random;

/// The OS keeps repeating its multicast leave reports for this long.
const GROUP_LEAVE_DELAY: Duration = Duration::from_millis(1500);

/// An event that the drivers send into one bounded channel.
///
/// Events are dropped when the channel is full, because each is a hint that will recur.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum DiscoveryEvent {
    /// A beacon was received.
    Heard {
        /// The packet's source address with the beacon's TCP port; a link-local
        /// IPv6 address has its scope id.
        address: SocketAddr,
        /// The id of the sending node's run.
        instance_id: InstanceId,
    },
    /// mDNS announced this on-link address.
    Neighbour {
        /// The neighbour's address.
        address: SocketAddr,
    },
    /// A local address became usable, and its sockets are ready for beacons.
    AddressUp,
}

/// Enables or disables a discovery mechanism.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Use {
    /// On every chosen interface.
    Always,
    /// Nowhere.
    Never,
}

/// Options for [`Discovery`].
#[derive(Debug, Clone)]
pub struct DiscoveryOptions {
    /// The interfaces to be used.
    pub interfaces: InterfaceChoice,
    /// True while Safety's rules apply.
    pub safety: watch::Receiver<bool>,
    /// The networks that may be used with Safety on.
    pub trusted: Vec<TrustedNetwork>,
    /// Enables sending and receiving beacons.
    pub beacons: Use,
    /// Enables mDNS, which never runs on loopback.
    pub mdns: Use,
    /// The TCP listening port to announce.
    pub tcp_port: u16,
    /// The instance id to announce until [`BeaconSender::rename`] changes it.
    pub instance_id: InstanceId,
    /// The beacons' multicast groups and port. Only tests override the default.
    pub groups: Groups,
}

/// The drivers of one node. Dropping it closes every socket at once.
#[derive(Debug)]
pub struct Discovery {
    options: DiscoveryOptions,
    events: mpsc::Sender<DiscoveryEvent>,
    watch: InterfaceWatch,
    sender: BeaconSender,
    active: Option<ActiveDrivers>,
}

/// The drivers that run while the node is visible.
#[derive(Debug)]
struct ActiveDrivers {
    _beacons: Option<Beacons>,
    mdns: Option<Mdns>,
    /// The value of [`Networks::moves`] when mDNS was started.
    moves: u64,
}

impl DiscoveryOptions {
    fn start_mdns(
        &self,
        (watch, beacons): (&InterfaceWatch, &BeaconSender),
        events: &mpsc::Sender<DiscoveryEvent>,
    ) -> Option<Mdns> {
        // req: DSC-31
        (self.mdns == Use::Always).then(|| {
            let beacons = Some(beacons.clone());
            Mdns::start_beside(beacons, self.tcp_port, watch.subscribe(), events.clone())
        })
    }
}

impl Discovery {
    /// Starts hidden: nothing is sent, joined or received before [`Discovery::show`].
    ///
    /// # Panics
    ///
    /// Outside a tokio runtime with timers and sockets.
    pub fn start(options: DiscoveryOptions, events: mpsc::Sender<DiscoveryEvent>) -> Self {
        let (choice, safety) = (options.interfaces.clone(), options.safety.clone());
        let watch = InterfaceWatch::start(choice, safety, &options.trusted);
        let sender = BeaconSender::new(options.tcp_port, options.instance_id, options.groups);
        Self { options, events, watch, sender, active: None }
    }

    /// Joins the groups and starts mDNS. [`DiscoveryEvent::AddressUp`] follows once there is an
    /// address. Idempotent.
    pub fn show(&mut self) {
        if self.active.is_some() {
            return;
        }
        let beacons = (self.options.beacons == Use::Always).then(|| {
            Beacons::start(self.sender.clone(), self.watch.subscribe(), self.events.clone())
        });
        let mdns = self.options.start_mdns((&self.watch, &self.sender), &self.events);
        let moves = *self.networks().moves().borrow();
        self.active = Some(ActiveDrivers { _beacons: beacons, mdns, moves });
    }

    /// Leaves the groups and stops mDNS, for visibility `nobody` (DSC-22).
    pub fn hide(&mut self) {
        self.active = None;
    }

    /// Restarts mDNS with a new peer id, so that new announcements are unlinkable to earlier ones.
    // req: DSC-33
    pub fn rotate_mdns_peer_id(&mut self) {
        if let Some(shown) = &mut self.active {
            // Stop the old responder first, or both would answer each query.
            shown.mdns = None;
            shown.moves = *self.watch.networks().moves().borrow();
            shown.mdns = self.options.start_mdns((&self.watch, &self.sender), &self.events);
        }
    }

    /// Stops discovery, and sends mDNS goodbye packets wherever the node is announcing itself.
    pub async fn shut_down(mut self) {
        let Some(ActiveDrivers { mdns: Some(mdns), moves, .. }) = self.active.take() else {
            return;
        };
        // The old PeerId would identify this node on its new network.
        // req: DSC-47
        if moves != *self.networks().moves().borrow() {
            return;
        }
        mdns.shut_down().await;
    }

    /// Returns the beacon sender. It stays valid while the node is hidden, but sends nothing.
    pub fn sender(&self) -> BeaconSender {
        self.sender.clone()
    }

    /// Subscribes to the usable interfaces.
    pub fn interfaces(&self) -> watch::Receiver<Usable> {
        self.watch.subscribe()
    }

    /// The networks that these interfaces are on.
    pub const fn networks(&self) -> &Networks {
        self.watch.networks()
    }
}

#[cfg(test)]
mod tests;
