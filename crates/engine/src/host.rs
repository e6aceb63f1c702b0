//! The parts of requests and responses that depend on the host.

use std::collections::{BTreeMap, BTreeSet};

use tortalk_api::event::NodeEvent;
use tortalk_api::protocol::{
    ContactRelay, DirectReason, RelayLine, RelayState, Request, RequestError, Response, Status,
    TorConsent,
};
use tortalk_keys::relay::RelayAddress;
use tortalk_mesh::{Command, PoolTerms, Visibility};
use tortalk_model::RelayKey;
use tortalk_store::StoreError;

use crate::settings::GroupSettings;
use crate::{Core, QueryError, format_relay_address};

/// Host features that the engine does not implement: the settings file, notes, Tor, network
/// diagnosis and the status of relay connections.
///
/// The defaults describe a host without them.
pub trait Host {
    /// A validated change of the settings that waits for its command to be committed.
    type SettingsChange;

    /// Validates a request that changes the settings. Returns the command for the state machine,
    /// or `None` if it needs none; the request then goes to [`Self::handle_request`].
    ///
    /// # Errors
    /// If the change is invalid.
    fn plan_change(
        &self,
        _request: &Request,
    ) -> Result<Option<(Command, Self::SettingsChange)>, RequestError> {
        Ok(None)
    }

    /// Saves a change from [`Self::plan_change`] after its command was committed.
    ///
    /// # Errors
    /// If the change applies but could not be saved.
    fn finish_settings_change(
        &mut self,
        core: &mut Core,
        change: Self::SettingsChange,
    ) -> Result<Response, RequestError>;

    /// Saves the user's new name for the next start.
    ///
    /// # Errors
    /// If it could not be saved.
    fn save_name(&mut self, _name: String) -> Result<(), RequestError> {
        Ok(())
    }

    /// Applies a new visibility to discovery and saves it for the next start.
    ///
    /// # Errors
    /// If it could not be saved.
    fn save_visibility(&mut self, _visibility: Visibility) -> Result<(), RequestError> {
        Ok(())
    }

    /// Handles a request that the engine does not know. No transaction is open.
    ///
    /// # Errors
    /// If the request is refused or the store cannot be read.
    fn handle_request(
        &mut self,
        _core: &mut Core,
        _request: &Request,
    ) -> Result<Response, QueryError> {
        Err(QueryError::unsupported())
    }

    /// Fills in the fields `pid`, `port`, `profile`, `started_at` and `relays`.
    ///
    /// # Errors
    /// If the store cannot be read.
    fn complete_status(&self, _core: &Core, _status: &mut Status) -> Result<(), StoreError> {
        Ok(())
    }

    /// Records the new state of a relay connection. Returns the event to emit, if any.
    fn record_relay_state(
        &mut self,
        _core: &Core,
        _relay: &RelayKey,
        _state: RelayState,
    ) -> Option<NodeEvent> {
        None
    }

    /// The connection status of a relay in a contact's card.
    fn contact_relay_status(&self, _core: &Core, relay: &RelayAddress) -> ContactRelay {
        ContactRelay::new(format_relay_address(relay), None, None)
    }

    /// The connection status of a relay that serves only groups.
    fn group_relay_status(&self, core: &Core, relay: &RelayAddress) -> RelayLine {
        let ContactRelay { address, state, reason, .. } = self.contact_relay_status(core, relay);
        let state = state.unwrap_or(RelayState::Connecting);
        RelayLine { url: address, state, reason, adopted: false }
    }

    /// The URL of a configured relay, as written in the settings.
    fn relay_url(&self, _relay: &RelayKey) -> Option<String> {
        None
    }

    /// The URLs of configured relays that an invite with the relays `named` has room for but lacks.
    fn relays_missing_from_invite(&self, _named: &[RelayAddress]) -> Vec<String> {
        Vec::new()
    }

    /// The reason that this host cannot set up direct links through NATs now, if any.
    fn direct_link_obstacle(&self) -> Option<DirectReason> {
        Some(DirectReason::Offline)
    }

    /// The terms on which this host carries for everyone, if the user has switched that on.
    fn pool_terms(&self) -> Option<PoolTerms> {
        None
    }

    /// The user's settings for sending through neighbours and for sharing the internet.
    fn errand_terms(&self) -> tortalk_mesh::errand_io::ErrandTerms {
        tortalk_mesh::errand_io::ErrandTerms::default()
    }

    /// Whether a relay runs errands, if it has been connected to in this run.
    fn runs_errands(&self, _relay: &RelayAddress) -> Option<bool> {
        None
    }

    /// True if neighbours' errands have to go through Tor, which does not work now.
    fn lacks_tor_for_uplink(&self) -> bool {
        false
    }

    /// The user's settings for groups.
    fn group_settings(&self) -> GroupSettings {
        GroupSettings::default()
    }

    /// True if a typed address names a relay in the settings.
    fn has_configured_relay(&self, _address: &str) -> bool {
        false
    }

    /// The user's consent to Tor for people who are far away.
    fn tor_consent(&self) -> TorConsent {
        TorConsent::Unavailable
    }

    /// Switches Tor on for people who are far away, and saves that.
    ///
    /// # Errors
    /// If it could not be saved.
    fn enable_tor_for_contacts(&mut self) -> Result<(), RequestError> {
        Ok(())
    }

    /// True if the onion service of a Tor invite is published.
    fn is_invite_online(&self, _service: &[u8; 32]) -> bool {
        false
    }

    /// The addresses at which other hosts can dial this one.
    fn own_addresses(&self) -> Vec<String> {
        Vec::new()
    }

    /// The state of the host's network, for the status of chats.
    ///
    /// # Errors
    /// If the store cannot be read.
    fn network_state(&self, _core: &Core) -> Result<NetworkState, StoreError> {
        Ok(NetworkState::default())
    }

    /// True if [`Self::network_state`], or the state of a relay or of Tor, may have changed since
    /// the last call.
    fn take_network_change(&mut self, _core: &Core) -> bool {
        false
    }

    /// The warnings that earlier versions kept in notes.
    fn noted_warnings(&self) -> NotedWarnings {
        NotedWarnings::default()
    }

    /// True if the node runs in a web page, which its contacts are told.
    fn is_web_page(&self) -> bool {
        false
    }

    /// True if the host runs a switchboard and can have a microphone, which contacts are told.
    fn takes_calls(&self) -> bool {
        false
    }

    /// True if the user has switched Web Push on, which contacts and fellow members are told.
    fn has_push(&self) -> bool {
        false
    }

    /// True if one of the user's relays has said that anybody can use the web app at its address.
    fn has_page_at(&self, _relay: &RelayAddress) -> bool {
        false
    }

    /// True if Safety is on and Tor works, so that a contact's onion service would be dialled.
    fn dials_onion_services(&self) -> bool {
        false
    }
}

/// The facts about the host that decide whether messages can leave it.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
#[non_exhaustive]
pub struct NetworkState {
    /// The host has no network.
    pub is_offline: bool,
    /// The host cannot make links, and so depends on relays.
    pub needs_relays: bool,
    /// The settings rule out being found on a local network.
    pub is_undiscoverable: bool,
    /// Safety is on.
    pub has_safety: bool,
    /// Safety is closing the connections, which makes every relay look failed.
    pub is_closing_connections: bool,
    /// Safety is on, and Tor is not connected.
    pub waits_for_tor: bool,
    /// The user trusts a network that the host is on.
    pub has_trusted_network: bool,
    /// The user's relays.
    pub own_relays: Vec<RelayLine>,
}

/// Warnings from the notes of earlier versions. Identities are hexadecimal.
#[derive(Debug, Clone, Default)]
#[non_exhaustive]
pub struct NotedWarnings {
    /// The number of delivered messages that each contact has requested again.
    pub resent: BTreeMap<String, u64>,
    /// The contacts whose recovery code was used twice.
    pub claimed: BTreeSet<String>,
    /// The identities whose claims were reported.
    pub claimants: BTreeSet<String>,
}
