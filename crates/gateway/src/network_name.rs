//! Tells the network that the user has shared with from others.

use std::fmt;
use std::net::Ipv4Addr;

use tortalk_discovery::interfaces::Interface;
use tortalk_discovery::networks::{Identity, Network};

/// A network's addresses, and its router if that is known. Many networks use the same addresses.
pub(crate) struct NetworkName {
    prefix: String,
    router: Option<String>,
}

impl NetworkName {
    pub(crate) fn of(interface: &Interface, ip: Ipv4Addr, networks: &[Network]) -> Self {
        let hosts = u32::MAX.checked_shr(interface.prefix_len.into()).unwrap_or(0);
        let prefix = format!("{}/{}", ip & Ipv4Addr::from(!hosts), interface.prefix_len);
        let network = networks.iter().find(|network| network.interface == interface.name);
        let identity = network.and_then(|network| network.identity.as_ref());
        let router = identity.filter(|identity| matches!(identity, Identity::Gateway(_)));
        Self { prefix, router: router.map(ToString::to_string) }
    }

    /// Parses the output of `Display`.
    pub(crate) fn parse(text: &str) -> Self {
        let mut parts = text.splitn(2, ' ').map(str::to_owned);
        Self { prefix: parts.next().unwrap_or_default(), router: parts.next() }
    }

    /// Returns true if `other` has everything that is known about this network.
    pub(crate) fn covers(&self, other: &Self) -> bool {
        self.prefix == other.prefix && (self.router.is_none() || self.router == other.router)
    }

    /// Returns true if `other` has another router. A system can forget a router for a moment.
    pub(crate) fn excludes(&self, other: &Self) -> bool {
        other.router.is_some() && !self.covers(other)
    }

    /// Takes the router from a later look at the same network. Returns true if it is new.
    pub(crate) fn learn_router(&mut self, later: Self) -> bool {
        let is_new = self.router.is_none() && later.router.is_some();
        self.router = self.router.take().or(later.router);
        is_new
    }
}

impl fmt::Display for NetworkName {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(&self.prefix)?;
        self.router.iter().try_for_each(|router| write!(f, " {router}"))
    }
}
