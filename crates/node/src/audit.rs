//! Finds settings that are valid but have no effect (TOR-65).
//!
//! A syntax error or an unknown key stops the profile from opening. The cases here cannot, because
//! released versions accepted them. A node logs them when it starts, and clients show them in
//! `doctor`, `safety` and `status`. Nothing here resolves a name or contacts another host.

use std::net::{IpAddr, Ipv4Addr};
use std::path::Path;

use serde::Serialize;
use tortalk_net::relays;
use tortalk_net::tor_settings::{listen_address, port_address, tor_options};
use tortalk_settings::{
    ExtraSettings, HostPort, RelayUrl, SETTINGS_FILE, Settings, UplinkDial, Visibility,
};

use crate::control::protocol::{TorLine, WhichTor};
use crate::discovery::interfaces::{self, Interface, InterfaceKind};

/// A setting that has no effect.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
#[non_exhaustive]
pub struct Issue {
    /// The setting with its section, such as `tor.control`; `tor` if no Tor can be used at all.
    pub key: &'static str,
    /// Indicates if the user has to act.
    pub severity: Severity,
    /// One line with the cause and, for an error, the remedy.
    pub message: String,
}

/// The severity of an [`Issue`].
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize)]
#[serde(rename_all = "snake_case")]
#[non_exhaustive]
pub enum Severity {
    /// The setting cannot work as written.
    Error,
    /// The setting is unused because of another one, which may be intended.
    Unused,
}

/// Checks the settings of the profile in `dir`. `tor` is the state of Tor in a running node.
// req: TOR-65
pub fn check(settings: &Settings, dir: &Path, tor: Option<&TorLine>) -> Vec<Issue> {
    let mut audit = Audit { settings, issues: Vec::new() };
    audit.tor_choice(dir, tor);
    audit.tor_ports(tor);
    let extra = ExtraSettings::load(&dir.join(SETTINGS_FILE)).unwrap_or_default();
    audit.tor_without_safety(&extra);
    audit.save_data(&extra);
    audit.relays();
    audit.peers();
    audit.trusted_networks();
    audit.issues
}

/// Returns the state in which a node would find Tor, if it needs Tor and none would be available.
/// For use while no node is running.
pub async fn missing_tor(settings: &Settings, dir: &Path) -> Option<TorLine> {
    let extra = ExtraSettings::load(&dir.join(SETTINGS_FILE)).unwrap_or_default();
    if extra.far_contacts != Some(true)
        && !settings.server.safety_mode
        && !relays::has_onion(&relays::own_relays(settings))
    {
        return None;
    }
    tor_options(settings, dir).find_obstacle().await.as_ref().map(crate::driver::tor_line)
}

struct Audit<'a> {
    settings: &'a Settings,
    issues: Vec<Issue>,
}

impl Audit<'_> {
    fn error(&mut self, key: &'static str, message: String) {
        self.issues.push(Issue { key, severity: Severity::Error, message });
    }

    fn unused(&mut self, key: &'static str, message: String) {
        self.issues.push(Issue { key, severity: Severity::Unused, message });
    }

    /// Settings that apply to a private Tor only.
    fn tor_choice(&mut self, dir: &Path, tor: Option<&TorLine>) {
        let options = tor_options(self.settings, dir);
        if let Some(problem) = options.problem() {
            return self.error("tor", problem);
        }
        let extra = options.extra_options();
        let is_external =
            options.socks.is_some() || tor.is_some_and(|tor| tor.which == Some(WhichTor::Running));
        if is_external && !extra.is_empty() {
            let message = "tor/torrc.more has no effect on a Tor that torTalk did not start";
            self.unused("tor", message.to_owned());
        }
        // Bridges in torrc.more, or in a file that it includes, may use any transport.
        let is_bridge = |name: &String| matches!(&*name.to_lowercase(), "bridge" | "%include");
        if !is_external && extra.iter().any(is_bridge) {
            return;
        }
        for transport in &options.transports {
            let names = transport_names(transport);
            let uses_it = |bridge: &String| {
                let lines = format!("{bridge} {}", tortalk_tor::find_bridges(bridge).join(" "));
                lines.split_whitespace().any(|word| names.split(',').any(|name| name == word))
            };
            if !options.bridges.iter().any(uses_it) {
                let message = format!("`{names}` in `transports` has no effect: no bridge uses it");
                self.unused("tor.transports", message);
            }
        }
    }

    /// Settings that apply to a running Tor only.
    fn tor_ports(&mut self, tor: Option<&TorLine>) {
        let settings = self.settings;
        if let Some(control) = &settings.tor.control {
            if port_address(control).is_none() {
                let message = format!(
                    "`control` under [tor] is the host name {control}, and torTalk resolves no \
                     names for Tor, so contacts reach you only through relays: use the IP address"
                );
                self.error("tor.control", message);
            } else if tor.is_some_and(|tor| tor.control == Some(false)) {
                let message = format!(
                    "`control` under [tor] is {control}, which is unreachable, refuses torTalk or \
                     is on an untrusted network, so contacts reach you only through relays: check \
                     the address and your access to Tor's cookie file, then restart torTalk"
                );
                self.error("tor.control", message);
            } else {
                self.needs_running_tor("tor.control", tor);
            }
        }
        if let Some(listen) = &settings.tor.listen {
            if listen_address(settings).is_none() {
                let message = format!(
                    "`listen` under [tor] is {listen}, which is not a single IP address, so \
                     torTalk listens on loopback instead: use an IP address of this computer"
                );
                self.error("tor.listen", message);
            } else {
                self.needs_running_tor("tor.listen", tor);
            }
        }
    }

    fn needs_running_tor(&mut self, key: &'static str, tor: Option<&TorLine>) {
        let is_running = tor.is_some_and(|tor| tor.which == Some(WhichTor::Running));
        if self.settings.server.tor_socks.is_none() && !is_running {
            let name = key.trim_start_matches("tor.");
            let message = format!(
                "`{name}` under [tor] has no effect when torTalk starts its own Tor, which it \
                 prefers unless `tor_socks` is set"
            );
            self.unused(key, message);
        }
    }

    /// `tor_socks` and `bridges` look like protection, but do not switch Safety on.
    fn tor_without_safety(&mut self, extra: &ExtraSettings) {
        let Settings { server, tor, .. } = self.settings;
        if server.safety_mode {
            return;
        }
        let is_tor_uplink = extra.share_internet && extra.dial == UplinkDial::Tor;
        let has_onion_relay = relays::has_onion(&relays::own_relays(self.settings));
        let effect = if is_tor_uplink && (extra.far_contacts == Some(true) || has_onion_relay) {
            "applies only to onion services and neighbours' messages"
        } else if extra.far_contacts == Some(true) {
            "applies only to onion services"
        } else if has_onion_relay {
            "applies only to onion relays"
        } else if is_tor_uplink {
            "applies only to neighbours' messages"
        } else {
            "has no effect"
        };
        for (key, name, is_set) in [
            ("server.tor_socks", "tor_socks", server.tor_socks.is_some()),
            ("tor.bridges", "bridges", !tor.bridges.is_empty()),
        ] {
            if is_set {
                self.unused(key, format!("`{name}` {effect} while Safety is off"));
            }
        }
    }

    fn save_data(&mut self, extra: &ExtraSettings) {
        if extra.save_data && relays::own_relays(self.settings).is_empty() {
            let message = "`save_data` has no effect without a relay, because contacts could not \
                           reach you";
            self.unused("tor.save_data", message.to_owned());
        }
    }

    fn relays(&mut self) {
        let settings = self.settings;
        if let Some(text) = &settings.server.url {
            match text.parse::<RelayUrl>() {
                Err(_) => self.error("server.url", unusable_relay(text)),
                Ok(url) => {
                    let mut others = settings.relays.iter().map(|relay| &relay.url);
                    if let Some(other) = others.find(|other| other.at == url.at && **other != url) {
                        let message = format!(
                            "`url` under [server] overrides the relay entry {other}, which has \
                             the same host and port: remove one of them"
                        );
                        self.error("server.url", message);
                    }
                }
            }
        }
        for relay in settings.all_relays() {
            let url = &relay.url;
            if relays::authority(&url.at).is_none() {
                self.error("relays.url", unusable_relay(&url.to_string()));
            }
            let Some(onion) = &relay.onion else { continue };
            if relays::authority(onion).is_none() {
                let message = format!(
                    "`onion` of the relay {url} has a typo and is not used: correct it, or remove \
                     it so that torTalk asks the relay"
                );
                self.error("relays.onion", message);
            } else if relays::is_loopback(&url.at.host) {
                let message = format!(
                    "`onion` of the relay {url} has no effect: loopback is dialled directly"
                );
                self.unused("relays.onion", message);
            }
        }
    }

    fn peers(&mut self) {
        let settings = self.settings;
        if settings.network.visibility == Visibility::Nobody && !settings.network.peers.is_empty() {
            let message = "`peers` has no effect while `visibility` is \"nobody\"";
            self.unused("network.peers", message.to_owned());
        }
        let is_name =
            |peer: &&HostPort| interfaces::expand_ip_literal(&peer.host, peer.port, &[]).is_none();
        for peer in settings.network.peers.iter().filter(is_name) {
            if peer.host.ends_with(".onion") {
                let message = format!(
                    "{peer} in `peers` is an onion service and is never dialled: remove it, and \
                     add its owner as a contact"
                );
                self.error("network.peers", message);
            } else if settings.server.safety_mode {
                let message = format!(
                    "{peer} in `peers` is not dialled, because no name is resolved while Safety is \
                     on: use the IP address"
                );
                self.error("network.peers", message);
            }
        }
    }

    fn trusted_networks(&mut self) {
        let network = &self.settings.network;
        let choice = crate::node::interface_choice(network);
        for trusted in &network.trusted {
            // The interface may be down, so only its name is known.
            let interface = Interface {
                name: trusted.interface.clone(),
                index: 0,
                ip: IpAddr::V4(Ipv4Addr::UNSPECIFIED),
                prefix_len: 0,
                kind: InterfaceKind::Network,
            };
            if !choice.includes(&interface) {
                let message = format!(
                    "`{trusted}` in `trusted` has no effect unless `interfaces` lists {}",
                    trusted.interface
                );
                self.unused("network.trusted", message);
            }
        }
    }
}

/// The comma-separated transport names of a `ClientTransportPlugin` line.
fn transport_names(line: &str) -> &str {
    let mut words = line.split_whitespace();
    words.find(|word| !word.eq_ignore_ascii_case("ClientTransportPlugin")).unwrap_or(line)
}

fn unusable_relay(url: &str) -> String {
    format!(
        "the relay {url} is not used: its host must be a valid name of at most 64 bytes without \
         underscores, an IP address, or a complete onion address with http://"
    )
}

#[cfg(test)]
mod tests;
