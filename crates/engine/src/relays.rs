//! Relay addresses and states in responses and events.

use tortalk_api::protocol::RelayState;
use tortalk_keys::onion_name;
use tortalk_keys::relay::{Authority, RelayAddress, RelayHost};
use tortalk_mesh::Read as _;
use tortalk_mesh::relay_io::RelayDown;
use tortalk_model::RelayKey;
use tortalk_store::StoreError;

use crate::{Driver, Engine};

impl<D: Driver> Engine<D> {
    /// Returns the address of one of our relays, configured or adopted from an invite.
    pub(crate) fn own_relay_address(&self, relay: &RelayKey) -> Result<Option<String>, StoreError> {
        if let Some(url) = self.driver.relay_url(relay) {
            return Ok(Some(url));
        }
        let adopted = self.core.store.adopted_relays()?;
        Ok(adopted.iter().find(|adopted| adopted.key() == *relay).map(format_relay_address))
    }

    /// Returns the start of a web link for an invite with these relays, if one serves the page.
    // req: WEB-19
    pub(crate) fn invite_page(&self, relays: &[RelayAddress]) -> Option<String> {
        let serves = |relay: &&RelayAddress| {
            let is_plain =
                self.driver.relay_url(&relay.key()).is_some_and(|url| url.starts_with("http://"));
            let is_remote = |name: &str| {
                name != "localhost"
                    && !name.parse().is_ok_and(|ip: core::net::IpAddr| ip.is_loopback())
            };
            !is_plain
                && matches!(relay.authority().host(), RelayHost::Name(name) if is_remote(name))
                && self.driver.has_page_at(relay)
        };
        let address = format_relay_address(relays.iter().find(serves)?);
        Some(format!("https://{}/#", address.strip_suffix(":443").unwrap_or(&address)))
    }

    /// Returns the adopted relay that `address` names, with or without a scheme, unless it names a
    /// configured one.
    pub(crate) fn adopted_relay(&self, address: &str) -> Result<Option<RelayKey>, StoreError> {
        let adopted = self.core.store.adopted_relays()?;
        if self.driver.has_configured_relay(address) {
            return Ok(None);
        }
        Ok(adopted.iter().find(|relay| is_named_by(relay, address)).map(RelayAddress::key))
    }
}

/// Returns true if a typed address, with or without a scheme, is that of this relay.
pub(crate) fn is_named_by(relay: &RelayAddress, address: &str) -> bool {
    let address = address.split_once("://").map_or(address, |(_, rest)| rest);
    format_relay_address(relay) == address.trim().trim_end_matches('/')
}

/// Formats the address of a relay that is not in the settings.
pub fn format_relay_address(relay: &RelayAddress) -> String {
    format_authority(&relay.authority())
}

/// Formats a relay's host and port.
pub fn format_authority(relay: &Authority) -> String {
    match relay.host() {
        RelayHost::Name(name) if name.contains(':') => format!("[{name}]:{}", relay.port()),
        RelayHost::Name(name) => format!("{name}:{}", relay.port()),
        RelayHost::Onion(public) => format!("{}:{}", onion_name::of_key(public), relay.port()),
    }
}

/// The state of a relay that is down for this reason.
pub const fn relay_state(why: RelayDown) -> RelayState {
    match why {
        RelayDown::Unreachable => RelayState::Unreachable,
        RelayDown::OtherKey => RelayState::OtherKey,
        RelayDown::Protocol => RelayState::NotARelay,
        RelayDown::NotPrivate => RelayState::NotPrivate,
        RelayDown::NoTor => RelayState::NoTor,
        RelayDown::Safety => RelayState::Safety,
        _ => RelayState::Other,
    }
}
