//! A host's reports to its engine about its network, Tor and relays.

use std::collections::BTreeMap;

use tortalk_api::protocol::{ContactRelay, RelayLine, RelayState, Unreached};
use tortalk_engine::{Core, NetworkState, format_relay_address};
use tortalk_keys::relay::RelayAddress;
use tortalk_model::RelayKey;

/// The reports of one process. The advice of a chat depends on them.
#[derive(Default)]
pub(super) struct NetworkReport {
    pub(super) is_offline: bool,
    pub(super) lacks_internet: bool,
    pub(super) has_tor: bool,
    pub(super) has_safety: bool,
    pub(super) relays: BTreeMap<RelayKey, RelayState>,
}

impl NetworkReport {
    pub(super) fn state(&self, core: &Core) -> NetworkState {
        let line = |relay: &RelayAddress| RelayLine {
            url: format_relay_address(relay),
            state: self.relays.get(&relay.key()).copied().unwrap_or(RelayState::Connecting),
            reason: None,
            adopted: false,
        };
        let mut state = NetworkState::default();
        (state.is_offline, state.has_safety) = (self.is_offline, self.has_safety);
        state.own_relays = core.config().relays.iter().map(line).collect();
        state
    }

    pub(super) fn contact_relay(&self, relay: &RelayAddress) -> ContactRelay {
        let state = self.relays.get(&relay.key()).copied();
        let is_cut_off = self.lacks_internet && state == Some(RelayState::Unreachable);
        ContactRelay::new(
            format_relay_address(relay),
            state,
            is_cut_off.then_some(Unreached::TimedOut),
        )
    }
}
