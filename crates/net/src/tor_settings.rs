//! Converts the Tor settings of a profile into options for `tortalk_tor`.

use std::net::{IpAddr, Ipv4Addr, SocketAddr};
use std::path::Path;

use tortalk_settings::{HostPort, Settings, TorPort};
use tortalk_tor::PortAddress;

use crate::egress::LOCALHOST;

/// The private Tor's directory within the profile.
pub const TOR_FOLDER: &str = "tor";

/// Builds the Tor options from the settings.
pub fn tor_options(settings: &Settings, profile: &Path) -> tortalk_tor::Options {
    let socks = settings.server.tor_socks.as_ref();
    // Resolving a name would reveal the use of Tor to an eavesdropper.
    let name = socks.filter(|socks| port_address(socks).is_none());
    tortalk_tor::Options {
        folder: profile.join(TOR_FOLDER),
        mistake: name.map(|name| {
            format!(
                "`tor_socks` in settings.toml is the host name {name}, and torTalk resolves no \
                 names for Tor: use the IP address, and restart torTalk"
            )
        }),
        socks: socks.and_then(port_address),
        control: settings
            .tor
            .control
            .as_ref()
            .map(|control| port_address(control).unwrap_or(PortAddress::Tcp(UNREACHABLE))),
        bridges: settings.tor.bridges.clone(),
        transports: settings.tor.transports.clone(),
        ..tortalk_tor::Options::default()
    }
}

/// An unreachable address that replaces an unusable configured one, so that no default is tried.
const UNREACHABLE: SocketAddr = SocketAddr::new(IpAddr::V4(Ipv4Addr::UNSPECIFIED), 0);

/// Returns a port's address, or `None` for a host name other than `localhost`.
pub fn port_address(port: &TorPort) -> Option<PortAddress> {
    match port {
        TorPort::Unix(path) => Some(PortAddress::Unix(path.clone())),
        TorPort::Tcp(at) => address(at).map(PortAddress::Tcp),
    }
}

/// Returns the socket address in a setting, if it needs no resolving.
fn address(at: &HostPort) -> Option<SocketAddr> {
    let ip =
        if at.host == LOCALHOST { Ipv4Addr::LOCALHOST.into() } else { at.host.parse().ok()? };
    Some(SocketAddr::new(ip, at.port))
}

/// The address at which a running Tor delivers links, if `listen` is set and usable.
pub fn listen_address(settings: &Settings) -> Option<SocketAddr> {
    // The unspecified address would open the listener on every network.
    settings.tor.listen.as_ref().and_then(address).filter(|at| !at.ip().is_unspecified())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_host_name_as_tor_address_is_reported_with_a_remedy() {
        let options = |host: &str| {
            let text = format!("[server]\ntor_socks = \"socks5h://{host}:9050\"\n");
            tor_options(&Settings::parse(&text).expect("profiles have it"), Path::new("p"))
        };
        for host in ["localhost", "127.0.0.1", "10.152.152.10"] {
            let options = options(host);
            assert!(options.socks.is_some() && options.mistake.is_none(), "{host}");
        }
        let said = options("torbox").mistake.expect("a name has to be asked for");
        assert!(said.contains("torbox:9050") && said.contains("use the IP address"), "{said}");
    }
}
