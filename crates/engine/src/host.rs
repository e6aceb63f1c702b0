//! The parts of requests and responses that depend on the host.

use tortalk_api::event::NodeEvent;
use tortalk_api::protocol::{
    ContactRelay, DirectReason, RelayState, Request, RequestError, Response, Status, TorConsent,
};
use tortalk_keys::relay::RelayAddress;
use tortalk_mesh::{Command, Visibility};
use tortalk_model::RelayKey;
use tortalk_store::StoreError;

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

    /// True if the node runs in a web page, which its contacts are told.
    fn is_web_page(&self) -> bool {
        false
    }

    /// True if Safety is on and Tor works, so that a contact's onion service would be dialled.
    fn dials_onion_services(&self) -> bool {
        false
    }
}
