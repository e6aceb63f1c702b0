//! The addresses that the user enters, and this node's own for others to enter.

use std::net::{IpAddr, SocketAddr};

use tortalk_api::protocol::{ErrorKind, RequestError};
use tortalk_discovery::interfaces;
use tortalk_mesh::Command;
use tortalk_net::links::listener::DEFAULT_PORT;
use tortalk_settings::{Change, HostPort, Settings, Value, Visibility};

use super::NodeDriver;
use super::settings::refused;

impl NodeDriver {
    /// Returns the change that adds an address to `peers` or removes it, with its command.
    pub(super) fn change_of_peers(
        &self,
        typed: &str,
        is_added: bool,
    ) -> Result<(Change, Command), RequestError> {
        let bad = |message: &str| RequestError::new(ErrorKind::BadAddress, message);
        let peer =
            HostPort::parse_peer(typed, DEFAULT_PORT).map_err(|error| bad(&error.to_string()))?;
        if is_added && peer.host.ends_with(".onion") {
            return Err(bad("an onion address cannot be a peer: ask for a Tor invite instead"));
        }
        let settings = Settings::load(&self.settings_file());
        let mut peers = settings.map_err(|error| refused(&error.into()))?.network.peers;
        if !is_added && !peers.contains(&peer) {
            return Err(bad("this address is not in the list: `tortalk peers` shows it"));
        }
        let ip = peer.host.split('%').next().and_then(|ip| ip.parse().ok());
        let command = Command::ForgetAddress { ip, port: peer.port };
        peers.retain(|other| *other != peer);
        peers.extend(is_added.then_some(peer));
        let value = Value::List(peers.iter().map(ToString::to_string).collect());
        Ok((Change::Set { section: "network".to_owned(), key: "peers".to_owned(), value }, command))
    }

    pub(super) fn apply_peers(&mut self, settings: &Settings) {
        self.active_settings.network.peers.clone_from(&settings.network.peers);
        self.context.peers.send_replace(settings.network.peers.clone());
    }

    /// Lists where this node listens, except on addresses that discovery finds anyway.
    pub(super) fn listening_addresses(&self) -> Vec<String> {
        let network = &self.active_settings.network;
        let links =
            self.context.links.as_ref().filter(|_| network.visibility != Visibility::Nobody);
        let Some(egress) = links.map(|links| links.egress()) else { return Vec::new() };
        let interfaces = match egress.is_strict() || network.interfaces.is_some() {
            true => egress.usable().map(|usable| usable.borrow().to_vec()),
            false => interfaces::all().ok(),
        };
        let is_routable = |ip: &IpAddr| {
            !ip.is_loopback() && !matches!(ip, IpAddr::V6(ip) if ip.is_unicast_link_local())
        };
        let ips = interfaces.into_iter().flatten().map(|found| found.ip).filter(is_routable);
        ips.map(|ip| SocketAddr::new(ip, self.context.about.port).to_string()).collect()
    }
}
