//! Addresses of Tor's ports.

use std::fmt;
use std::net::{IpAddr, SocketAddr};
use std::path::PathBuf;
use std::sync::Arc;

/// The address of one of Tor's ports, or of the target to which Tor forwards connections.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum PortAddress {
    /// A TCP port.
    Tcp(SocketAddr),
    /// A Unix socket.
    Unix(PathBuf),
}

impl PortAddress {
    /// Returns true if a listener on this address is reachable at `other`.
    pub(crate) fn is_reachable_at(&self, other: &Self) -> bool {
        match (self, other) {
            (Self::Tcp(here), Self::Tcp(there)) => {
                here.port() == there.port()
                    && (here.ip() == there.ip() || here.ip().is_unspecified())
            }
            // `/var/run` is `/run` on most systems.
            (Self::Unix(here), Self::Unix(there)) => {
                here == there
                    || matches!(
                        (here.canonicalize(), there.canonicalize()),
                        (Ok(here), Ok(there)) if here == there
                    )
            }
            _ => false,
        }
    }

    /// Parses the format of `GETINFO net/listeners/socks`.
    pub(crate) fn read(text: &str) -> Option<Self> {
        match text.strip_prefix("unix:") {
            Some(path) => Some(Self::Unix(path.into())),
            None => text.parse().ok().map(Self::Tcp),
        }
    }
}

impl fmt::Display for PortAddress {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Tcp(address) => address.fmt(f),
            Self::Unix(path) => path.display().fmt(f),
        }
    }
}

/// A predicate for local destinations other than loopback (spec/tor.md, section 1). The default
/// accepts none.
#[derive(Clone)]
pub struct Near(Arc<dyn Fn(IpAddr) -> bool + Send + Sync>);

impl Near {
    /// Wraps a predicate, which is evaluated on every use because networks change.
    pub fn new(is_near: impl Fn(IpAddr) -> bool + Send + Sync + 'static) -> Self {
        Self(Arc::new(is_near))
    }

    /// Returns true if the port is on this host or on a network that the user allows.
    pub(crate) fn allows(&self, port: &PortAddress) -> bool {
        match port {
            PortAddress::Unix(_) => true,
            PortAddress::Tcp(address) => {
                let ip = address.ip().to_canonical();
                ip.is_loopback() || (self.0)(ip)
            }
        }
    }
}

impl Default for Near {
    fn default() -> Self {
        Self::new(|_| false)
    }
}

impl fmt::Debug for Near {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str("Near")
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    // req: TOR-23
    #[test]
    fn a_port_is_on_this_machine_or_where_the_user_allows_it() {
        let port = |text: &str| PortAddress::read(text).expect("it is one");
        let [gateway, other] = ["10.152.152.10:9050", "10.152.152.11:9050"].map(port);
        let near = Near::new(|ip| ip.to_string() == "10.152.152.10");
        let here = ["127.0.0.1:9050", "[::1]:9050", "[::ffff:127.0.0.1]:9", "unix:/run/tor/socks"];
        for near in [&near, &Near::default()] {
            assert!(here.iter().all(|text| near.allows(&port(text))));
            assert!(!near.allows(&other) && !near.allows(&port("0.0.0.0:9050")));
        }
        assert!(near.allows(&gateway) && !Near::default().allows(&gateway));
    }

    #[test]
    fn a_listener_is_known_by_where_it_is_reached() {
        let port = |text: &str| PortAddress::read(text).expect("it is one");
        let socks = port("127.0.0.1:9050");
        assert!(
            port("127.0.0.1:9050").is_reachable_at(&socks)
                && port("0.0.0.0:9050").is_reachable_at(&socks)
        );
        assert!(
            !port("127.0.0.1:9150").is_reachable_at(&socks)
                && !port("unix:/a").is_reachable_at(&socks)
        );
        assert!(port("unix:/a b").is_reachable_at(&PortAddress::Unix("/a b".into())));
        assert_eq!(PortAddress::read("elsewhere"), None);
    }
}
