//! Settings that rule out every Tor, because none would honour them.
//!
//! Bridges and proxies hide from the local network that Tor is in use. Only a private Tor can be
//! configured with them, so a running Tor is never used in its place (TOR-64).

use std::fs;

use crate::Options;
use crate::private::bridges::{BridgeError, Bridges};
use crate::private::folder::EXTRA_TORRC;
use crate::supervisor::System;

/// Options of Tor that decide how it enters the Tor network.
const ENTRY_OPTIONS: [&str; 6] =
    ["Bridge", "UseBridges", "Socks4Proxy", "Socks5Proxy", "HTTPSProxy", "TCPProxy"];

impl Options {
    /// The reason why no Tor can be used with these options, as one line that includes the remedy.
    /// Starts nothing and opens no connection.
    pub fn problem(&self) -> Option<String> {
        let system = System::new();
        self.conflict(&system).or_else(|| {
            if self.socks.is_some() || !system.may_start {
                return None;
            }
            match Bridges::new(&self.bridges, &self.transports, &system.programs) {
                // A missing program is not an error in the settings.
                Ok(_) | Err(BridgeError::NoProgram { .. }) => None,
                Err(error) => Some(error.to_string()),
            }
        })
    }

    /// The names of the options that `torrc.more` sets for a private Tor, in file order.
    pub fn extra_options(&self) -> Vec<String> {
        if self.folder.as_os_str().is_empty() {
            return Vec::new();
        }
        let text = fs::read(self.folder.join(EXTRA_TORRC)).unwrap_or_default();
        option_names(&String::from_utf8_lossy(&text))
    }

    /// The reason why the Tor that these options select on `system` must not be used.
    pub(crate) fn conflict(&self, system: &System) -> Option<String> {
        if self.mistake.is_some() {
            return self.mistake.clone();
        }
        let setting = self.entry_setting()?;
        if self.socks.is_some() && self.kept.is_none() {
            return Some(format!(
                "{setting} cannot be applied to the Tor that `tor_socks` names, so that Tor is \
                 not used: remove `tor_socks`, or move the setting to that Tor's own configuration"
            ));
        }
        (!system.may_start).then(|| {
            format!(
                "{setting} cannot be applied because this system allows only its own Tor (Tails, \
                 or TOR_SKIP_LAUNCH=1), so that Tor is not used: move the setting to the system's \
                 Tor configuration"
            )
        })
    }

    /// The first setting that asks for bridges or a proxy, named for a message.
    pub(crate) fn entry_setting(&self) -> Option<String> {
        if !self.bridges.is_empty() {
            return Some("`bridges` in settings.toml".to_owned());
        }
        let is_entry =
            |name: &String| ENTRY_OPTIONS.iter().any(|known| known.eq_ignore_ascii_case(name));
        let name = self.extra_options().into_iter().find(is_entry)?;
        Some(format!("`{name}` in tor/{EXTRA_TORRC}"))
    }
}

/// The option names in a torrc, except for `UseBridges 0`, which is Tor's default.
fn option_names(torrc: &str) -> Vec<String> {
    let name = |line: &str| {
        let mut words = line.split('#').next()?.split_whitespace();
        // A leading `+` appends to a list option.
        let name = words.next()?.trim_start_matches('+');
        let is_default = name.eq_ignore_ascii_case("UseBridges") && words.next() == Some("0");
        (!is_default).then(|| name.to_owned())
    };
    torrc.lines().filter_map(name).collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn comments_and_the_default_are_not_options() {
        let torrc = "# Bridge 192.0.2.1:443\n\n  +bridge 192.0.2.2:443 # two\nUseBridges 0\nLog x";
        assert_eq!(option_names(torrc), ["bridge", "Log"]);
    }
}
