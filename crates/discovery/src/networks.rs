//! The networks this host is attached to, and which of them the user trusts (spec/tor.md).
//!
//! A network is identified by its gateway's link-layer address, read from the OS. No packet is sent
//! to obtain it, so a network is untrusted until the host has communicated with the gateway.

use std::collections::{BTreeMap, BTreeSet};
use std::fmt;
use std::net::IpAddr;
use std::sync::{Arc, Mutex, PoisonError};

use tokio::sync::watch;
use tortalk_api::protocol::NetworkLine;
use tortalk_settings::{LinkAddress, TRUSTED_MAX, TrustedNetwork};

use super::interfaces::{Interface, InterfaceChoice, InterfaceKind, Usable};
use move_detection::{Attachment, MoveDetector};
pub use uplinks::Connectivity;
use uplinks::UplinkDetector;

#[cfg(target_os = "linux")]
mod linux;
mod move_detection;
#[cfg(not(target_os = "linux"))]
mod polled;
mod uplinks;

#[cfg(target_os = "linux")]
pub(crate) use linux::{Changes, query_networks};
#[cfg(not(target_os = "linux"))]
pub(crate) use polled::{Changes, query_networks};

/// A network this host is attached to.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Network {
    /// The name of the interface attached to it.
    pub interface: String,
    /// `None` until the gateway's link-layer address is known.
    pub identity: Option<Identity>,
    /// True if the user trusts it.
    pub trusted: bool,
}

impl From<&Network> for NetworkLine {
    fn from(network: &Network) -> Self {
        Self {
            interface: network.interface.clone(),
            identity: network.identity.as_ref().map(ToString::to_string).unwrap_or_default(),
            trusted: network.trusted,
        }
    }
}

/// The identifier of a network.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum Identity {
    /// The interface and its gateway.
    Gateway(TrustedNetwork),
    /// The on-link prefixes, if there is no gateway. Another network may have the same ones.
    Prefixes(BTreeSet<(IpAddr, u8)>),
}

impl fmt::Display for Identity {
    /// Omits the interface.
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Gateway(network) => network.gateway.fmt(f),
            Self::Prefixes(prefixes) => {
                for (i, (ip, len)) in prefixes.iter().enumerate() {
                    write!(f, "{}{ip}/{len}", if i == 0 { "" } else { ", " })?;
                }
                Ok(())
            }
        }
    }
}

/// The OS's view of the network on an interface.
#[derive(Debug, Clone, PartialEq, Eq, Default)]
#[non_exhaustive]
pub struct NetworkInfo {
    /// The gateway of its default route.
    pub gateway: Gateway,
    /// The number of times the interface has gone down, if the OS counts it.
    pub downs: Option<u32>,
}

/// The gateway of the default route through an interface.
#[derive(Debug, Clone, PartialEq, Eq, Default)]
#[non_exhaustive]
pub enum Gateway {
    /// The interface has no default route.
    #[default]
    None,
    /// A gateway exists, but its link-layer address is unknown.
    Unknown,
    /// The gateway has this link-layer address.
    At(LinkAddress),
}

/// An error changing a network's trust.
#[derive(Debug, Clone, PartialEq, Eq, thiserror::Error)]
#[non_exhaustive]
pub enum TrustError {
    /// No such interface is up, or it is loopback.
    #[error("`{interface}` is not connected to a network: {}", interface_hint(there))]
    NoNetwork {
        /// The requested interface.
        interface: String,
        /// The interfaces that are on a network.
        there: Vec<String>,
    },
    /// The gateway's link-layer address is not known.
    #[error(
        "cannot identify the network on `{interface}` yet: this computer does not know its \
         router's MAC address; ping the router or open its web page, then try again"
    )]
    NotKnownYet {
        /// The interface.
        interface: String,
    },
    /// Several trusted networks match the name, and the host is not known to be on one of them.
    #[error("`{name}` matches several trusted networks: name one of {}", trusted.join(", "))]
    Ambiguous {
        /// The requested interface or link-layer address.
        name: String,
        /// The matching entries of the settings, each in quotes.
        trusted: Vec<String>,
    },
    /// No more networks can be trusted.
    #[error(
        "too many trusted networks (limit {TRUSTED_MAX}): remove one from `trusted` in \
         settings.toml"
    )]
    TooMany,
}

fn interface_hint(there: &[String]) -> String {
    match there {
        [] => "connect it to one".to_owned(),
        there => format!("choose one of {}", there.join(", ")),
    }
}

/// The host's networks and usable interfaces. Clones share their state.
#[derive(Debug, Clone)]
pub struct Networks(Arc<Shared>);

#[derive(Debug)]
struct Shared {
    state: Mutex<State>,
    usable: watch::Sender<Usable>,
    networks: watch::Sender<Vec<Network>>,
    /// The number of times the host has moved to different networks.
    moved: watch::Sender<u64>,
    connectivity: watch::Sender<Connectivity>,
}

/// The last observed state and the user's trust settings.
#[derive(Debug, Default)]
struct State {
    safety: bool,
    chosen: Vec<Interface>,
    /// Keyed by interface index. `None` if the OS query failed.
    attached: Option<BTreeMap<u32, NetworkInfo>>,
    marked: BTreeSet<TrustedNetwork>,
    /// Temporarily trusted networks, which have no gateway.
    temporarily_trusted: Vec<TemporaryTrust>,
    moves: MoveDetector,
    uplinks: UplinkDetector,
    /// Published lists of usable interfaces that may still be held, newest last.
    lists: Vec<watch::Sender<()>>,
}

/// A network that is trusted until its interface goes down.
#[derive(Debug)]
struct TemporaryTrust {
    index: u32,
    down_count: Option<u32>,
    identity: Identity,
}

impl Networks {
    /// Starts with no networks; [`Networks::update`] supplies them.
    pub fn new(safety: bool, trusted: &[TrustedNetwork]) -> Self {
        let marked = trusted.iter().cloned().collect();
        let state = State { safety, marked, ..State::default() };
        let usable = watch::channel(state.usable()).0; // Empty, so it opens no sockets.
        let networks = watch::channel(Vec::new()).0;
        let moved = watch::channel(0).0;
        let connectivity = watch::channel(Connectivity::default()).0;
        Self(Arc::new(Shared { state: Mutex::new(state), usable, networks, moved, connectivity }))
    }

    /// Returns the host's current networks, without monitoring them. Sends no packet.
    pub fn scan(choice: &InterfaceChoice, trusted: &[TrustedNetwork]) -> Self {
        let networks = Self::new(true, trusted);
        if let Err(error) = super::monitor::scan_interfaces(&networks, choice) {
            tracing::debug!(%error, "cannot list the network interfaces");
        }
        networks
    }

    /// Subscribes to the usable interfaces.
    pub fn usable(&self) -> watch::Receiver<Usable> {
        self.0.usable.subscribe()
    }

    /// Subscribes to the list of networks.
    pub fn list(&self) -> watch::Receiver<Vec<Network>> {
        self.0.networks.subscribe()
    }

    /// Subscribes to network moves, in which the host has left all its previous networks.
    /// Subscribers are notified before the new interfaces become usable.
    pub fn moves(&self) -> watch::Receiver<u64> {
        self.0.moved.subscribe()
    }

    /// Subscribes to changes of the host's path to the internet. The value is meaningful only after
    /// a notification.
    pub fn connectivity(&self) -> watch::Receiver<Connectivity> {
        self.0.connectivity.subscribe()
    }

    /// Trusts or distrusts an interface's current network. Takes effect before returning.
    ///
    /// A network that the host is not on can be distrusted too: by its entry in the settings, by
    /// its gateway's link-layer address, or by its interface if no other trusted network has it.
    ///
    /// Returns the entry to add to or remove from the settings. Returns `None` for a network
    /// without a gateway, which stays trusted only while its interface is up.
    ///
    /// # Errors
    ///
    /// See [`TrustError`].
    pub fn trust(
        &self,
        interface: &str,
        trusted: bool,
    ) -> Result<Option<TrustedNetwork>, TrustError> {
        self.change(|state| match state.trust(interface, trusted) {
            Err(error) if !trusted => state.distrust_absent(interface)?.ok_or(error).map(Some),
            result => result,
        })
    }

    /// Enables or disables Safety's rules.
    pub(crate) fn set_safety(&self, safety: bool) {
        self.change(|state| state.safety = safety);
    }

    /// Applies the result of an OS scan.
    pub fn update(
        &self,
        chosen: Option<Vec<Interface>>,
        attached: Option<BTreeMap<u32, NetworkInfo>>,
    ) {
        self.change(|state| {
            state.update(chosen, attached);
            let places = state.attachments();
            if state.moves.update(places) {
                self.0.moved.send_modify(|moves| *moves += 1);
            }
        });
    }

    /// Applies the result of an OS scan of all interfaces, chosen or not.
    pub(crate) fn update_uplinks(&self, all: &[Interface], attached: &BTreeMap<u32, NetworkInfo>) {
        let mut state = self.0.state.lock().unwrap_or_else(PoisonError::into_inner);
        if let Some(now) = state.uplinks.update(all, attached) {
            self.0.connectivity.send_replace(now);
        }
    }

    fn change<T>(&self, change: impl FnOnce(&mut State) -> T) -> T {
        let mut state = self.0.state.lock().unwrap_or_else(PoisonError::into_inner);
        let changed = change(&mut state);
        // Publish under the lock, so that the last published value is the current one.
        let mut usable = state.usable();
        self.0.usable.send_if_modified(|old| {
            if *old == usable {
                return false;
            }
            state.lists.retain(|list| list.receiver_count() > 0);
            let list = usable.supersede(state.lists.clone());
            state.lists.push(list);
            *old = core::mem::take(&mut usable);
            true
        });
        let networks = state.networks();
        self.0.networks.send_if_modified(|old| {
            let changed = *old != networks;
            *old = networks;
            changed
        });
        changed
    }
}

impl State {
    fn update(
        &mut self,
        chosen: Option<Vec<Interface>>,
        attached: Option<BTreeMap<u32, NetworkInfo>>,
    ) {
        if let Some(chosen) = chosen {
            self.chosen = chosen;
        }
        self.attached = attached;
        let Some(attached) = &self.attached else { return };
        self.temporarily_trusted.retain(|network| {
            let is_up = self.chosen.iter().any(|interface| interface.index == network.index);
            let downs = attached.get(&network.index).and_then(|attached| attached.downs);
            // req: TOR-55
            if !is_up || downs != network.down_count {
                return false;
            }
            true
        });
    }

    fn usable(&self) -> Usable {
        if !self.safety {
            return self.chosen.clone().into();
        }
        Usable::with_safety(self.chosen.clone(), |interface| self.is_trusted(interface.index))
    }

    fn networks(&self) -> Vec<Network> {
        let others = self.chosen.iter().filter(|found| found.kind != InterfaceKind::Loopback);
        let others: BTreeMap<u32, &str> =
            others.map(|found| (found.index, found.name.as_str())).collect();
        let network = |(index, interface): (u32, &str)| Network {
            interface: interface.to_owned(),
            identity: self.identity(index),
            trusted: self.is_trusted(index),
        };
        others.into_iter().map(network).collect()
    }

    /// Returns the attachment of every chosen interface except loopback.
    fn attachments(&self) -> BTreeMap<u32, Attachment> {
        let mut places = BTreeMap::<u32, Attachment>::new();
        for found in self.chosen.iter().filter(|found| found.kind != InterfaceKind::Loopback) {
            places.entry(found.index).or_default().ips.insert(found.ip);
        }
        for (index, place) in &mut places {
            place.identity = self.identity(*index);
            let attached = self.attached.as_ref().and_then(|all| all.get(index));
            place.down_count = attached.and_then(|attached| attached.downs);
        }
        places
    }

    fn identity(&self, index: u32) -> Option<Identity> {
        let attached = self.attached.as_ref()?.get(&index)?;
        let here = || self.chosen.iter().filter(|interface| interface.index == index);
        let interface = here().next()?.name.clone();
        match &attached.gateway {
            Gateway::Unknown => None,
            Gateway::At(gateway) => {
                let gateway = gateway.clone();
                Some(Identity::Gateway(TrustedNetwork { interface, gateway }))
            }
            Gateway::None => Some(Identity::Prefixes(here().map(Interface::network).collect())),
        }
    }

    fn is_trusted(&self, index: u32) -> bool {
        let Some(identity) = self.identity(index) else { return false };
        let is_marked = match &identity {
            Identity::Gateway(network) => self.marked.contains(network),
            Identity::Prefixes(_) => self
                .temporarily_trusted
                .iter()
                .any(|one| one.index == index && one.identity == identity),
        };
        // req: TOR-13
        if !is_marked {
            return false;
        }
        true
    }

    /// Distrusts the only trusted network that `name` can mean, and returns it.
    fn distrust_absent(&mut self, name: &str) -> Result<Option<TrustedNetwork>, TrustError> {
        let is_named = |network: &&TrustedNetwork| {
            network.interface == name
                || network.gateway.to_string().eq_ignore_ascii_case(name)
                || name.parse::<TrustedNetwork>().is_ok_and(|named| named == **network)
        };
        let named: Vec<TrustedNetwork> = self.marked.iter().filter(is_named).cloned().collect();
        if named.len() > 1 {
            let trusted = named.iter().map(|network| format!("\"{network}\"")).collect();
            return Err(TrustError::Ambiguous { name: name.to_owned(), trusted });
        }
        Ok(named.first().and_then(|network| self.marked.take(network)))
    }

    fn trust(&mut self, name: &str, trusted: bool) -> Result<Option<TrustedNetwork>, TrustError> {
        let networks = self.networks();
        if !networks.iter().any(|network| network.interface == name) {
            let there = networks.into_iter().map(|network| network.interface).collect();
            return Err(TrustError::NoNetwork { interface: name.to_owned(), there });
        }
        let index = self.chosen.iter().find(|found| found.name == name).map(|found| found.index);
        let known = index.and_then(|index| Some((index, self.identity(index)?)));
        let Some((index, identity)) = known else {
            return Err(TrustError::NotKnownYet { interface: name.to_owned() });
        };
        match identity {
            Identity::Gateway(network) if !trusted => {
                self.marked.remove(&network);
                Ok(Some(network))
            }
            Identity::Gateway(network) => {
                if self.marked.len() >= TRUSTED_MAX && !self.marked.contains(&network) {
                    return Err(TrustError::TooMany);
                }
                self.marked.insert(network.clone());
                Ok(Some(network))
            }
            Identity::Prefixes(_) => {
                self.temporarily_trusted.retain(|one| one.index != index);
                if trusted {
                    let attached = self.attached.as_ref().and_then(|all| all.get(&index));
                    let downs = attached.and_then(|attached| attached.downs);
                    self.temporarily_trusted.push(TemporaryTrust {
                        index,
                        down_count: downs,
                        identity,
                    });
                }
                Ok(None)
            }
        }
    }
}

#[cfg(test)]
mod tests;
