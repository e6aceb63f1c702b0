//! The node's implementation of [`Host`]: routes requests to settings, notes, Safety and relays.

use tortalk_api::protocol::{RelayLine, TorConsent};
use tortalk_engine::settings::{GroupSettings, errand_terms};
use tortalk_engine::{Core, Host, NetworkState, NotedWarnings, QueryError};
use tortalk_keys::relay::RelayAddress;
use tortalk_mesh::errand_io::ErrandTerms;
use tortalk_mesh::{Command, PoolTerms, Visibility};
use tortalk_model::RelayKey;
use tortalk_net::relays::{Relays, has_onion};
use tortalk_settings::{Change, Settings, Value};
use tortalk_store::StoreError;
use tortalk_tor::state::State;

use super::NodeDriver;
use super::settings::{local_interface_names, refused, visibility_str};
use crate::control::claims;
use crate::control::event::NodeEvent;
use crate::control::protocol::{
    ContactRelay, DirectReason, ErrorKind, RelayState, Request, RequestError, Response, Status,
};
use crate::entropy::OsEntropy;
use crate::profile::NoteError;

impl Host for NodeDriver {
    /// The change, and the settings that result from it.
    type SettingsChange = Box<(Change, Settings)>;

    fn plan_change(
        &self,
        request: &Request,
    ) -> Result<Option<(Command, Self::SettingsChange)>, RequestError> {
        self.validate_change(request)
    }

    fn finish_settings_change(
        &mut self,
        core: &mut Core,
        change: Self::SettingsChange,
    ) -> Result<Response, RequestError> {
        self.save_change(core, *change)
    }

    fn save_name(&mut self, name: String) -> Result<(), RequestError> {
        self.active_settings.user.username = Some(name.clone());
        self.persist_setting("user", "username", name)
    }

    fn save_visibility(&mut self, visibility: Visibility) -> Result<(), RequestError> {
        self.publish_visibility(visibility);
        self.persist_setting("network", "visibility", visibility_str(visibility).to_owned())
    }

    fn handle_request(
        &mut self,
        core: &mut Core,
        request: &Request,
    ) -> Result<Response, QueryError> {
        match request {
            Request::Diagnose => Ok(self.diagnosis(core)?),
            Request::TryAgain => {
                self.context.relays.iter_mut().for_each(Relays::try_again);
                Ok(Response::Done {})
            }
            Request::LoginPage => Ok(Response::LoginPage { url: self.login_page() }),
            Request::RelayOperators => {
                Ok(Response::RelayOperators { operators: self.relay_operators(core)? })
            }
            Request::Keep { key, text } => {
                self.profile.keep_note(key, text, &mut OsEntropy).map_err(note_error)?;
                Ok(Response::Done {})
            }
            Request::Kept { key } => {
                Ok(Response::Kept { text: self.profile.note(key).map_err(note_error)? })
            }
            Request::Settings => self.settings(),
            Request::SettingValues => self.setting_values(),
            Request::UnsavedSettings => {
                Ok(Response::UnsavedSettings { unsaved: !self.unsaved.is_empty() })
            }
            Request::Set { .. } | Request::AddRelay { .. } | Request::RemoveRelay { .. } => {
                self.change_settings(core, request)
            }
            Request::Safety => Ok(self.safety_response(core)),
            Request::SetSafety { on } => self.set_safety(core, *on),
            Request::NewCircuits => self.new_circuits(core),
            Request::Trust { interface, yes } => self.trust(core, interface, *yes),
            _ => Err(QueryError::unsupported()),
        }
    }

    fn complete_status(&self, core: &Core, status: &mut Status) -> Result<(), StoreError> {
        let about = &self.context.about;
        status.pid = std::process::id();
        status.port = about.port;
        status.profile = about.dir.display().to_string();
        status.started_at = about.started_at;
        status.relays = self.own_relays(core)?;
        Ok(())
    }

    fn record_relay_state(
        &mut self,
        core: &Core,
        relay: &RelayKey,
        state: RelayState,
    ) -> Option<NodeEvent> {
        self.update_relay_state(core, relay, state)
    }

    fn group_relay_status(&self, core: &Core, relay: &RelayAddress) -> RelayLine {
        self.relay_line(core, relay)
    }

    fn contact_relay_status(&self, core: &Core, relay: &RelayAddress) -> ContactRelay {
        self.contact_relay(core, relay)
    }

    fn relay_url(&self, relay: &RelayKey) -> Option<String> {
        self.own_relay_url(relay)
    }

    fn relays_missing_from_invite(&self, named: &[RelayAddress]) -> Vec<String> {
        self.relays_omitted_from_invite(named)
    }

    fn direct_link_obstacle(&self) -> Option<DirectReason> {
        // req: NAT-02
        if self.context.safety.desired().on {
            return Some(DirectReason::Safety);
        }
        match &self.context.links {
            None => Some(DirectReason::Offline),
            Some(links) => links.egress().is_strict().then_some(DirectReason::Safety),
        }
    }

    fn pool_terms(&self) -> Option<PoolTerms> {
        self.extra_settings.carry_for_everyone.then(PoolTerms::default)
    }

    fn errand_terms(&self) -> ErrandTerms {
        errand_terms(&self.extra_settings)
    }

    fn runs_errands(&self, relay: &RelayAddress) -> Option<bool> {
        self.context.relays.as_ref()?.runs_errands(&relay.authority())
    }

    fn lacks_tor_for_uplink(&self) -> bool {
        self.context.links.as_ref().is_some_and(|links| links.egress().lacks_tor_for_uplink())
    }

    fn group_settings(&self) -> GroupSettings {
        GroupSettings::from(&self.extra_settings)
    }

    fn has_configured_relay(&self, address: &str) -> bool {
        self.validate_change(&Request::RemoveRelay { url: address.to_owned() }).is_ok()
    }

    fn tor_consent(&self) -> TorConsent {
        match self.extra_settings.far_contacts {
            _ if self.context.safety.desired().on => TorConsent::On,
            Some(true) => TorConsent::On,
            Some(false) => TorConsent::Off,
            None if has_onion(&self.context.own_relays) => TorConsent::Implied,
            None => TorConsent::Unasked,
        }
    }

    fn enable_tor_for_contacts(&mut self) -> Result<(), RequestError> {
        let (section, key) = ("tor".to_owned(), "far_contacts".to_owned());
        let change = Change::Set { section, key, value: Value::Flag(true) };
        self.unsaved.write(&change, &self.settings_file()).map_err(|error| refused(&error))?;
        self.apply_extra_settings();
        Ok(())
    }

    fn is_invite_online(&self, service: &[u8; 32]) -> bool {
        self.context.links.as_ref().is_some_and(|links| links.egress().is_invite_online(service))
    }

    fn network_state(&self, core: &Core) -> Result<NetworkState, StoreError> {
        let (shown, is_wanted) = (self.context.safety.status(), self.context.safety.desired().on);
        let mut state = NetworkState::default();
        state.is_offline =
            matches!(&local_interface_names()[..], [only] if only == "lo" || only == "lo0");
        let network = &self.active_settings.network;
        let is_usable = |name: &String| name != "lo" && name != "lo0";
        state.is_undiscoverable = !(network.beacons || network.mdns)
            || network.interfaces.as_ref().is_some_and(|named| !named.iter().any(is_usable));
        state.has_safety = shown.on;
        state.is_closing_connections = is_wanted && !shown.on;
        state.waits_for_tor = is_wanted && shown.on && !matches!(shown.tor, State::Working { .. });
        state.has_trusted_network = shown.networks.iter().any(|network| network.trusted);
        state.own_relays = self.own_relays(core)?;
        Ok(state)
    }

    fn take_network_change(&mut self, _: &Core) -> bool {
        core::mem::take(&mut self.has_network_changed)
    }

    fn has_page_at(&self, relay: &RelayAddress) -> bool {
        self.context.relays.as_ref().is_some_and(|relays| relays.has_page(&relay.authority()))
    }

    fn noted_warnings(&self) -> NotedWarnings {
        // A note that cannot be read is tried again at the next start.
        let note = |name| self.profile.note(name).ok().flatten().unwrap_or_default();
        let lines = |name| note(name).lines().map(str::to_owned).collect();
        let window: serde_json::Value = serde_json::from_str(&note("window")).unwrap_or_default();
        let mut noted = NotedWarnings::default();
        noted.resent =
            serde_json::from_value(window["resend_warnings"].clone()).unwrap_or_default();
        (noted.claimed, noted.claimants) = (lines(claims::NOTE), lines("tortalk.claimants"));
        noted
    }

    fn own_addresses(&self) -> Vec<String> {
        self.listening_addresses()
    }

    fn takes_calls(&self) -> bool {
        true
    }

    fn dials_onion_services(&self) -> bool {
        let shown = self.context.safety.status();
        shown.on && matches!(shown.tor, State::Working { .. })
    }
}

fn note_error(error: NoteError) -> QueryError {
    let kind = match error {
        NoteError::Name => ErrorKind::BadName,
        NoteError::TooLong { .. } => ErrorKind::TextTooLong,
        _ => ErrorKind::NoteFailed,
    };
    QueryError::Refused(RequestError::new(kind, error.to_string()))
}
