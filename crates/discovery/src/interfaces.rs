//! Usable interfaces and on-link checks.
//!
//! [`Usable`] is the node's single source of truth for "is this address on my network?". It governs
//! dialling, accepting and beacons.

use std::collections::BTreeSet;
use std::io;
use std::net::{IpAddr, Ipv4Addr, Ipv6Addr, SocketAddr, SocketAddrV6};
use std::ops::Deref;

use tokio::sync::watch;

pub use device::bind_to_interface;

mod device;
#[cfg_attr(not(windows), path = "interfaces/unix.rs")]
#[cfg_attr(windows, path = "interfaces/windows.rs")]
mod system;

/// Name prefixes of interfaces that do not lead to the LAN: tunnels, virtual machines, containers
/// and bridges.
const VIRTUAL_INTERFACE_PREFIXES: &[&str] = &[
    "tun",
    "tap",
    "utun",
    "wg",
    "ppp",
    "ipsec",
    "gif",
    "stf",
    "sit",
    "gre",
    "ip6tnl",
    "ip6gre",
    "tailscale",
    "zt",
    "nordlynx",
    "docker",
    "podman",
    "veth",
    "virbr",
    "vmnet",
    "vboxnet",
    "vnet",
    "vif",
    "lxc",
    "lxd",
    "cni",
    "flannel",
    "cali",
    "kube",
    "bridge",
    "br-",
    "awdl",
    "llw",
    "vmware",
    "virtualbox",
    "openvpn",
];

/// One address of one interface that is up.
#[derive(Debug, Clone, PartialEq, Eq, PartialOrd, Ord)]
pub struct Interface {
    /// The system's name for the interface.
    pub name: String,
    /// The interface index, which is the scope id of link-local IPv6 addresses.
    pub index: u32,
    /// The address.
    pub ip: IpAddr,
    /// The length of the on-link prefix in bits.
    pub prefix_len: u8,
    /// The kind of interface.
    pub kind: InterfaceKind,
}

/// The kind of an interface.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub enum InterfaceKind {
    /// This host only.
    Loopback,
    /// A multi-access network.
    Network,
    /// A single remote host: tunnels and serial lines.
    PointToPoint,
}

/// The user's interface selection.
#[derive(Debug, Clone, PartialEq, Eq, Default)]
pub enum InterfaceChoice {
    /// Loopback and every network but tunnels, containers and bridges.
    #[default]
    Usual,
    /// Exactly the named interfaces, of any kind.
    Named(BTreeSet<String>),
}

impl InterfaceChoice {
    /// Returns true if the interface is selected.
    // req: DSC-12
    pub fn includes(&self, interface: &Interface) -> bool {
        match self {
            Self::Named(names) => names.contains(&interface.name),
            Self::Usual => {
                interface.kind == InterfaceKind::Loopback
                    || interface.kind == InterfaceKind::Network
                        && !is_virtual_interface(&interface.name)
            }
        }
    }
}

/// Recognises tunnels, containers and bridges by name.
fn is_virtual_interface(name: &str) -> bool {
    let name = name.to_ascii_lowercase();
    // `br0` and `bridge0` are bridges, but `brcm0` could be a network card.
    let numbered_bridge =
        name.strip_prefix("br").is_some_and(|rest| rest.starts_with(|c: char| c.is_ascii_digit()));
    numbered_bridge || VIRTUAL_INTERFACE_PREFIXES.iter().any(|start| name.starts_with(start))
}

impl Interface {
    /// Returns true if `ip` is a host address in this address's on-link prefix.
    pub fn contains(&self, ip: IpAddr) -> bool {
        match (self.ip, ip) {
            (IpAddr::V4(own), IpAddr::V4(ip)) => {
                let (own, ip_bits) = (u32::from(own), u32::from(ip));
                let host = u32::MAX.checked_shr(self.prefix_len.into()).unwrap_or(0);
                // Exclude the network and broadcast addresses.
                let is_host = self.prefix_len >= 31
                    || ip_bits & host != 0 && ip_bits & host != host
                    || ip.is_loopback();
                // A zero-length prefix would make the whole internet on-link.
                self.prefix_len > 0 && (own ^ ip_bits) & !host == 0 && is_host && is_unicast_v4(ip)
            }
            (IpAddr::V6(own), IpAddr::V6(ip)) => {
                let host = u128::MAX.checked_shr(self.prefix_len.into()).unwrap_or(0);
                self.prefix_len > 0
                    && (u128::from(own) ^ u128::from(ip)) & !host == 0
                    && !ip.is_multicast()
                    && !ip.is_unspecified()
            }
            _ => false,
        }
    }

    /// Returns the on-link prefix as network address and length.
    pub(crate) fn network(&self) -> (IpAddr, u8) {
        let first = match self.ip {
            IpAddr::V4(v4) => {
                let host = u32::MAX.checked_shr(self.prefix_len.into()).unwrap_or(0);
                Ipv4Addr::from(u32::from(v4) & !host).into()
            }
            IpAddr::V6(v6) => {
                let host = u128::MAX.checked_shr(self.prefix_len.into()).unwrap_or(0);
                Ipv6Addr::from(u128::from(v6) & !host).into()
            }
        };
        (first, self.prefix_len)
    }

    /// Returns true if the prefix is so short that a router could use it to make remote addresses
    /// look on-link.
    const fn is_wide(&self) -> bool {
        match self.ip {
            IpAddr::V4(_) => self.prefix_len < 8,
            IpAddr::V6(_) => self.prefix_len < 32,
        }
    }
}

const fn is_unicast_v4(ip: Ipv4Addr) -> bool {
    !ip.is_multicast() && !ip.is_broadcast() && !ip.is_unspecified()
}

/// Returns true if `address` is on the LAN: in an on-link prefix of one of `interfaces`,
/// link-local, or loopback (DSC-18).
///
/// A link-local IPv6 address counts only with the scope id of one of `interfaces`, because it is
/// unreachable otherwise.
pub fn is_on_link(address: &SocketAddr, interfaces: &[Interface]) -> bool {
    match address {
        SocketAddr::V4(v4) => {
            let ip = *v4.ip();
            is_unicast_v4(ip) && (ip.is_loopback() || ip.is_link_local())
                || interfaces.iter().any(|interface| interface.contains(ip.into()))
        }
        SocketAddr::V6(v6) if v6.ip().is_unicast_link_local() => {
            interfaces.iter().any(|interface| interface.index == v6.scope_id())
        }
        SocketAddr::V6(v6) => match v6.ip().to_ipv4_mapped() {
            Some(v4) => is_on_link(&SocketAddr::from((v4, v6.port())), interfaces),
            None => {
                v6.ip().is_loopback()
                    || interfaces.iter().any(|interface| interface.contains((*v6.ip()).into()))
            }
        },
    }
}

/// The interfaces that may currently be used.
///
/// With Safety off these are all chosen interfaces. With Safety on, only those that are loopback or
/// on trusted networks.
///
/// Code that opens sockets based on this list keeps a clone until they are closed.
/// [`Usable::previous_lists_released`] waits for that.
#[derive(Debug, Clone, Default)]
pub struct Usable {
    interfaces: Vec<Interface>,
    strict: bool,
    /// A guard that is released when the last clone of this list is dropped.
    _held: Option<watch::Receiver<()>>,
    /// Earlier lists that were still held.
    previous_lists: Vec<watch::Sender<()>>,
}

impl PartialEq for Usable {
    fn eq(&self, other: &Self) -> bool {
        (self.strict, &self.interfaces) == (other.strict, &other.interfaces)
    }
}

impl Eq for Usable {}

impl Usable {
    /// Returns the subset that may be used with Safety on.
    pub fn with_safety(chosen: Vec<Interface>, is_trusted: impl Fn(&Interface) -> bool) -> Self {
        let mut interfaces = chosen;
        interfaces.retain(|found| {
            // req: TOR-10, TOR-11
            if found.kind != InterfaceKind::Loopback && !is_trusted(found) {
                return false;
            }
            // req: TOR-15
            if found.is_wide() {
                return false;
            }
            true
        });
        Self { interfaces, strict: true, ..Self::default() }
    }

    /// Marks this list as superseding `others`. Returns a sender that closes when the last clone of
    /// this list is dropped.
    pub(crate) fn supersede(&mut self, others: Vec<watch::Sender<()>>) -> watch::Sender<()> {
        let (hold, held) = watch::channel(());
        (self._held, self.previous_lists) = (Some(held), others);
        hold
    }

    /// Waits until all earlier lists are released, which means that every socket that is no longer
    /// allowed has been closed.
    pub async fn previous_lists_released(&self) {
        for other in &self.previous_lists {
            other.closed().await;
        }
    }

    /// Returns true if this list was built under Safety's rules. Switching Safety on waits for such
    /// a list.
    pub const fn is_strict(&self) -> bool {
        self.strict
    }

    /// Returns true if `other` has a non-loopback interface that this list lacks.
    pub(crate) fn lacks_network_of(&self, other: &Self) -> bool {
        let leads_out = |found: &&Interface| found.kind != InterfaceKind::Loopback;
        other.iter().filter(leads_out).any(|found| !self.interfaces.contains(found))
    }

    /// Returns true if an address is local and may be reached directly.
    ///
    /// With Safety off this is [`is_on_link`]. With Safety on, the address must be loopback or
    /// on-link for an interface in this list.
    pub fn is_local(&self, address: &SocketAddr) -> bool {
        if !self.strict {
            return is_on_link(address, &self.interfaces);
        }
        address.ip().to_canonical().is_loopback() || self.interface_to(address).is_some()
    }

    /// Returns the interface on which an address is on-link.
    pub fn interface_to(&self, address: &SocketAddr) -> Option<&Interface> {
        self.interfaces.iter().find(|interface| match address {
            SocketAddr::V6(v6) if v6.ip().is_unicast_link_local() => {
                interface.index == v6.scope_id() && is_link_local_v6(interface.ip).is_some()
            }
            _ => interface.contains(address.ip().to_canonical()),
        })
    }
}

impl From<Vec<Interface>> for Usable {
    /// Builds the list for Safety off.
    fn from(chosen: Vec<Interface>) -> Self {
        Self { interfaces: chosen, ..Self::default() }
    }
}

impl Deref for Usable {
    type Target = [Interface];

    fn deref(&self) -> &[Interface] {
        &self.interfaces
    }
}

/// Returns all addresses of the interfaces that are up, in a stable order.
///
/// # Errors
///
/// If the OS query fails.
pub fn all() -> io::Result<Vec<Interface>> {
    let mut all = system::list()?;
    all.sort();
    all.dedup();
    Ok(all)
}

/// Returns the socket addresses that an IP literal can denote, or `None` for a host name.
///
/// A link-local IPv6 address needs an interface, given by name or index after `%`. Without one, it
/// expands to every network interface that has a link-local address.
pub fn expand_ip_literal(host: &str, port: u16, here: &[Interface]) -> Option<Vec<SocketAddr>> {
    let (ip, scope) = host.split_once('%').map_or((host, None), |(ip, scope)| (ip, Some(scope)));
    let ip: IpAddr = ip.parse().ok()?;
    let Some(v6) = is_link_local_v6(ip) else {
        return scope.is_none().then(|| vec![SocketAddr::new(ip, port)]);
    };
    let is_meant = |found: &&Interface| match scope {
        Some(scope) => found.name == scope || found.index.to_string() == scope,
        None => found.kind == InterfaceKind::Network,
    };
    let there = here.iter().filter(|found| is_link_local_v6(found.ip).is_some()).filter(is_meant);
    let scopes: BTreeSet<u32> = there.map(|found| found.index).collect();
    Some(scopes.into_iter().map(|scope| SocketAddrV6::new(v6, port, 0, scope).into()).collect())
}

/// Returns the address if it is link-local IPv6, and so needs an interface.
pub(crate) const fn is_link_local_v6(ip: IpAddr) -> Option<Ipv6Addr> {
    match ip {
        IpAddr::V6(v6) if v6.is_unicast_link_local() => Some(v6),
        _ => None,
    }
}

#[cfg(test)]
mod tests;
