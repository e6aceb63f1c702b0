//! Finding neighbours: the sockets of spec/discovery.md.
//!
//! What is here sends and hears; when to send and whom to dial is decided by
//! `tortalk_mesh::discovery`. Nothing that a driver reports is proved: every
//! [`DiscoveryEvent`] is a hint that can lead to one bounded dial.
//!
//! - [`interfaces`]: which interfaces may be used, and what is on-link
//! - [`networks`]: which networks these are on, and which are trusted
//! - [`beacon`]: the hello beacons, sent and heard
//! - [`mdns`]: the same by mDNS
//! - `group`: the sockets of both, on the interfaces that may be used
//!
//! [`Discovery`] holds the three together and can make the node vanish.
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
use follow::InterfaceWatch;
use interfaces::{InterfaceChoice, Usable};
use mdns::Mdns;
use networks::Networks;

#[allow(deprecated, reason = "the re-export of a deprecated alias")]
pub use crate::compat::BeaconUse;

pub mod beacon;
mod compat;
mod follow;
mod group;
pub mod interfaces;
pub mod mdns;
pub mod networks;
mod random;

/// Systems say for so long, more than once, that a group was left.
const LEAVING: Duration = Duration::from_millis(1500);

/// What the drivers report, into one bounded channel.
///
/// When the channel is full an event is dropped: each is a hint that comes again.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum DiscoveryEvent {
    /// A beacon was heard.
    Heard {
        /// The packet's source address with the beacon's TCP port; a link-local
        /// IPv6 address has its scope id.
        address: SocketAddr,
        /// Which start of which node sent it.
        instance_id: InstanceId,
    },
    /// mDNS names this on-link address.
    Neighbour {
        /// Where.
        address: SocketAddr,
    },
    /// An address of ours has become usable; its sockets are ready for beacons.
    AddressUp,
}

/// Whether one way to find others is used.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Use {
    /// On every chosen interface.
    Always,
    /// Nowhere.
    Never,
}

/// What [`Discovery`] is started with.
#[derive(Debug, Clone)]
pub struct DiscoveryOptions {
    /// The interfaces to be used.
    pub interfaces: InterfaceChoice,
    /// Whether Safety's rules hold, now and after each change.
    pub safety: watch::Receiver<bool>,
    /// The networks that may be used with Safety on.
    pub trusted: Vec<TrustedNetwork>,
    /// Whether to send and hear beacons.
    pub beacons: Use,
    /// Whether to use mDNS; never on loopback.
    pub mdns: Use,
    /// The TCP port that is announced, where the node listens.
    pub tcp_port: u16,
    /// What this node is called until [`BeaconSender::rename`] says otherwise.
    pub instance_id: InstanceId,
    /// The beacons' groups and port; only tests have others than the default.
    pub groups: Groups,
}

/// The drivers of one node. Dropping it closes every socket at once.
#[derive(Debug)]
pub struct Discovery {
    options: DiscoveryOptions,
    events: mpsc::Sender<DiscoveryEvent>,
    watch: InterfaceWatch,
    sender: BeaconSender,
    shown: Option<Shown>,
}

/// What a node does that lets itself be found.
#[derive(Debug)]
struct Shown {
    _beacons: Option<Beacons>,
    mdns: Option<Mdns>,
    /// The value of [`Networks::moves`] when mDNS was started.
    moves: u64,
}

impl DiscoveryOptions {
    fn start_mdns(
        &self,
        watch: &InterfaceWatch,
        events: &mpsc::Sender<DiscoveryEvent>,
    ) -> Option<Mdns> {
        // req: DSC-31
        (self.mdns == Use::Always)
            .then(|| Mdns::start(self.tcp_port, watch.subscribe(), events.clone()))
    }
}

impl Discovery {
    /// Starts hidden: nothing is sent, joined or heard before [`Discovery::show`].
    ///
    /// # Panics
    /// Outside a tokio runtime with timers and sockets.
    pub fn start(options: DiscoveryOptions, events: mpsc::Sender<DiscoveryEvent>) -> Self {
        let (choice, safety) = (options.interfaces.clone(), options.safety.clone());
        let watch = InterfaceWatch::start(choice, safety, &options.trusted);
        let sender = BeaconSender::new(options.tcp_port, options.instance_id, options.groups);
        Self { options, events, watch, sender, shown: None }
    }

    /// Joins the groups and starts mDNS. [`DiscoveryEvent::AddressUp`] follows
    /// when there is an address. Does nothing when it was done already.
    pub fn show(&mut self) {
        if self.shown.is_some() {
            return;
        }
        let beacons = (self.options.beacons == Use::Always).then(|| {
            Beacons::start(self.sender.clone(), self.watch.subscribe(), self.events.clone())
        });
        let mdns = self.options.start_mdns(&self.watch, &self.events);
        let moves = *self.networks().moves().borrow();
        self.shown = Some(Shown { _beacons: beacons, mdns, moves });
    }

    /// Leaves the groups and ends mDNS: visibility `nobody` (DSC-22).
    pub fn hide(&mut self) {
        self.shown = None;
    }

    /// Lets nothing remind others of what was said so far: mDNS names another peer.
    // req: DSC-33
    pub fn begin_anew(&mut self) {
        if let Some(shown) = &mut self.shown {
            // The old one ends first: two would answer each question.
            shown.mdns = None;
            shown.moves = *self.watch.networks().moves().borrow();
            shown.mdns = self.options.start_mdns(&self.watch, &self.events);
        }
    }

    /// Stops discovery, and sends mDNS goodbye packets wherever the node is announcing itself.
    pub async fn shut_down(mut self) {
        let Some(Shown { mdns: Some(mdns), moves, .. }) = self.shown.take() else { return };
        // The old PeerId would identify this node on its new network.
        // req: DSC-47
        if moves != *self.networks().moves().borrow() {
            return;
        }
        mdns.shut_down().await;
    }

    /// What sends beacons; it stays valid while the node hides, and then sends
    /// nothing.
    pub fn sender(&self) -> BeaconSender {
        self.sender.clone()
    }

    /// The interfaces that may be used, now and after each change.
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
