//! Which interfaces may be used, and what is on-link.
//!
//! [`Usable`] is the one answer to "is this on my network?" in the whole node: what is
//! dialled, who is let in, where beacons go.

use std::collections::BTreeSet;
use std::io;
use std::net::{IpAddr, Ipv4Addr, Ipv6Addr, SocketAddr, SocketAddrV6};
use std::ops::Deref;

use tokio::sync::watch;

pub use device::tie;

mod device;

/// Starts of the names of interfaces that lead elsewhere than to the LAN:
/// tunnels, virtual machines' and containers' ends, bridges.
const LEFT_OUT: &[&str] = &[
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
];

/// One address of one interface that is up.
#[derive(Debug, Clone, PartialEq, Eq, PartialOrd, Ord)]
pub struct Interface {
    /// The system's name for the interface.
    pub name: String,
    /// The system's number for it: the scope id of link-local IPv6 addresses.
    pub index: u32,
    /// The address.
    pub ip: IpAddr,
    /// How many leading bits of the address are the on-link prefix.
    pub prefix_len: u8,
    /// What the interface leads to.
    pub kind: InterfaceKind,
}

/// What an interface leads to.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub enum InterfaceKind {
    /// This machine only.
    Loopback,
    /// A network with many machines.
    Network,
    /// One machine: tunnels and serial lines.
    PointToPoint,
}

/// Which interfaces the user wants.
#[derive(Debug, Clone, PartialEq, Eq, Default)]
pub enum InterfaceChoice {
    /// Loopback and every network but tunnels, containers and bridges.
    #[default]
    Usual,
    /// Exactly these, whatever they are.
    Named(BTreeSet<String>),
}

impl InterfaceChoice {
    /// Whether the user wants this interface.
    // req: DSC-12
    pub fn includes(&self, interface: &Interface) -> bool {
        match self {
            Self::Named(names) => names.contains(&interface.name),
            Self::Usual => {
                interface.kind == InterfaceKind::Loopback
                    || interface.kind == InterfaceKind::Network && !is_left_out(&interface.name)
            }
        }
    }
}

/// Tunnels, containers and bridges, by what systems call them.
fn is_left_out(name: &str) -> bool {
    let name = name.to_ascii_lowercase();
    // `br0` is a bridge, `bridge0` too; `brcm0` could be a card.
    let numbered_bridge =
        name.strip_prefix("br").is_some_and(|rest| rest.starts_with(|c: char| c.is_ascii_digit()));
    numbered_bridge || LEFT_OUT.iter().any(|start| name.starts_with(start))
}

impl Interface {
    /// Whether `ip` is a host inside this address's on-link prefix.
    pub fn contains(&self, ip: IpAddr) -> bool {
        match (self.ip, ip) {
            (IpAddr::V4(own), IpAddr::V4(ip)) => {
                let (own, ip_bits) = (u32::from(own), u32::from(ip));
                let host = u32::MAX.checked_shr(self.prefix_len.into()).unwrap_or(0);
                // The first and the last address of a network are no hosts.
                let is_host = self.prefix_len >= 31
                    || ip_bits & host != 0 && ip_bits & host != host
                    || ip.is_loopback();
                // A prefix of no bits would make the whole internet on-link.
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

    /// The on-link prefix: its first address and its bits.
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

    /// Whether so much is on-link here that a router could mean far addresses by it.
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

/// Whether `address` is on the LAN: in an on-link prefix of one of
/// `interfaces`, link-local, or loopback (DSC-18).
///
/// A link-local IPv6 address counts with the scope id of one of `interfaces`
/// only: without it nobody can be reached there.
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

/// The interfaces that may be used at the moment.
///
/// With Safety off these are the chosen ones. With Safety on, of the chosen ones only
/// loopback and those on trusted networks.
///
/// Who has opened sockets by such a list keeps a clone of it until they are closed:
/// [`Usable::others_gone`] waits for that.
#[derive(Debug, Clone, Default)]
pub struct Usable {
    interfaces: Vec<Interface>,
    strict: bool,
    /// Gone when the last clone of this list is.
    _held: Option<watch::Receiver<()>>,
    /// Lists before this one that somebody still had.
    others: Vec<watch::Sender<()>>,
}

impl PartialEq for Usable {
    fn eq(&self, other: &Self) -> bool {
        (self.strict, &self.interfaces) == (other.strict, &other.interfaces)
    }
}

impl Eq for Usable {}

impl Usable {
    /// Those that may be used with Safety on.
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

    /// The same list, in the place of `others`. Returns what is closed when nobody has it.
    pub(crate) fn after(&mut self, others: Vec<watch::Sender<()>>) -> watch::Sender<()> {
        let (hold, held) = watch::channel(());
        (self._held, self.others) = (Some(held), others);
        hold
    }

    /// Returns when nobody acts on an earlier list any more: what was open because of it and
    /// may not be now is closed.
    pub async fn others_gone(&self) {
        for other in &self.others {
            other.closed().await;
        }
    }

    /// Whether Safety's rules have made this list. Who switches Safety on waits for it.
    pub const fn is_strict(&self) -> bool {
        self.strict
    }

    /// Whether another list has an interface to a network that this one has not.
    pub(crate) fn lacks_network_of(&self, other: &Self) -> bool {
        let leads_out = |found: &&Interface| found.kind != InterfaceKind::Loopback;
        other.iter().filter(leads_out).any(|found| !self.interfaces.contains(found))
    }

    /// Whether an address may be reached directly as one of this network.
    ///
    /// With Safety off that is [`is_on_link`]. With Safety on, an address is local by an
    /// interface of this list or not at all.
    pub fn is_local(&self, address: &SocketAddr) -> bool {
        if !self.strict {
            return is_on_link(address, &self.interfaces);
        }
        address.ip().to_canonical().is_loopback() || self.interface_to(address).is_some()
    }

    /// The interface that an address is on-link by.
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
    /// With Safety off.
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

/// All addresses of the system's interfaces that are up, in a stable order.
///
/// # Errors
/// When the system does not tell.
pub fn all() -> io::Result<Vec<Interface>> {
    let mut all: Vec<Interface> = if_addrs::get_if_addrs()?
        .into_iter()
        .filter(|found| found.is_oper_up())
        .filter_map(|found| {
            let kind = match &found {
                found if found.is_loopback() => InterfaceKind::Loopback,
                found if found.is_p2p() => InterfaceKind::PointToPoint,
                _ => InterfaceKind::Network,
            };
            let prefix_len = match &found.addr {
                if_addrs::IfAddr::V4(v4) => v4.prefixlen,
                if_addrs::IfAddr::V6(v6) => v6.prefixlen,
            };
            // An interface without an index went away while we asked.
            let index = found.index?;
            Some(Interface { ip: found.ip(), name: found.name, index, prefix_len, kind })
        })
        .collect();
    all.sort();
    all.dedup();
    Ok(all)
}

/// The addresses that a host written as an IP address can mean; `None` for a name.
///
/// A link-local one of IPv6 is reached by its interface alone, which may stand behind a `%`, by
/// its name or number. Where none does, each network is meant that has such addresses.
pub fn meant_by(host: &str, port: u16, here: &[Interface]) -> Option<Vec<SocketAddr>> {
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

/// An IPv6 address that is worth nothing without its interface.
pub(crate) const fn is_link_local_v6(ip: IpAddr) -> Option<Ipv6Addr> {
    match ip {
        IpAddr::V6(v6) if v6.is_unicast_link_local() => Some(v6),
        _ => None,
    }
}

#[cfg(test)]
mod tests;
