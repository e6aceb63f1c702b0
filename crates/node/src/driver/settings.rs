//! Reads and changes `settings.toml`.

use std::path::PathBuf;
use std::time::Instant;

use tortalk_engine::settings::{change_of, command_for, configure, errand_terms, setting_values};
use tortalk_engine::{Core, Host, QueryError};
use tortalk_mesh::errand_io::UplinkDial;
use tortalk_mesh::{Command, Visibility};
use tortalk_net::tor_settings::tor_options;
use tortalk_settings::{
    AllSettings, Change, ExtraSettings, Relay, SETTINGS_FILE, SetError, Settings, SettingsError,
    Tor, Value,
};
use tortalk_tor::check_bridge;
use tortalk_transfer::AutoDownload;

use super::NodeDriver;
use crate::control::protocol::{
    ErrorKind, RelaySetting, Request, RequestError, Response, SettingsLine, Visible,
};
use crate::discovery::interfaces;
use crate::profile::check_onions;

impl NodeDriver {
    /// Returns the settings in the file, with the changes that could not be written to it.
    pub(super) fn settings(&self) -> Result<Response, QueryError> {
        let settings = Settings::load(&self.settings_file());
        let settings = settings.map_err(|error| QueryError::Refused(refused(&error.into())))?;
        Ok(self.settings_line(&settings))
    }

    /// Like [`Self::settings`], with every key.
    pub(super) fn setting_values(&self) -> Result<Response, QueryError> {
        let all = AllSettings::load(&self.settings_file());
        let mut all = all.map_err(|error| QueryError::Refused(refused(&error.into())))?;
        self.unsaved.overlay(&mut all.base, &self.active_settings, None);
        Ok(setting_values(&all))
    }

    /// Validates a change and returns its state machine command, or `None` if it only needs to be
    /// written.
    pub(super) fn validate_change(
        &self,
        request: &Request,
    ) -> Result<Option<(Command, <Self as Host>::SettingsChange)>, RequestError> {
        let (change, forget) = match request {
            Request::AddPeer { address } | Request::RemovePeer { address } => {
                let (change, forget) =
                    self.change_of_peers(address, matches!(request, Request::AddPeer { .. }))?;
                (change, Some(forget))
            }
            _ => (change_of(request)?, None),
        };
        let settings = change.check(&self.settings_file());
        let mut settings = settings.map_err(|error| refused(&error))?;
        self.unsaved.overlay(&mut settings, &self.active_settings, Some(&change));
        let bad =
            |error: &dyn ToString| RequestError::new(ErrorKind::BadSetting, error.to_string());
        check_onions(&settings).map_err(|error| bad(&error))?;
        // Accept the bridges already in effect, so that invalid ones can be fixed one at a time.
        let known = &self.active_settings.tor.bridges;
        for bridge in settings.tor.bridges.iter().filter(|bridge| !known.contains(bridge)) {
            check_bridge(bridge).map_err(|error| bad(&error))?;
        }
        let command = forget.or_else(|| command_for(&change, &settings));
        Ok(command.map(|command| (command, Box::new((change, settings)))))
    }

    /// Persists a change that the state machine has applied, for rebuilt state machines and for the
    /// next start.
    pub(super) fn save_change(
        &mut self,
        core: &mut Core,
        (change, settings): (Change, Settings),
    ) -> Result<Response, RequestError> {
        self.apply_change(core, &change, &settings);
        let written = self.unsaved.write_or_keep(change, &self.settings_file());
        written.map(|settings| self.settings_line(&settings)).map_err(|error| not_persisted(&error))
    }

    /// Applies a change that does not involve the state machine.
    pub(super) fn change_settings(
        &mut self,
        core: &mut Core,
        request: &Request,
    ) -> Result<Response, QueryError> {
        let change = change_of(request).map_err(QueryError::Refused)?;
        let settings = self.unsaved.write(&change, &self.settings_file());
        let mut settings = settings.map_err(|error| QueryError::Refused(refused(&error)))?;
        if changes_relays(&change) {
            for (url, key) in self.keys_of_adopted(core, &settings)? {
                let pinned =
                    tortalk_settings::pin_relay(&self.settings_file(), &url, key.as_bytes());
                settings = pinned.map_err(|error| QueryError::Refused(refused(&error)))?;
            }
        }
        self.apply_change(core, &change, &settings);
        Ok(self.settings_line(&settings))
    }

    /// Puts a change into effect, unless it needs a restart. `settings` already have it.
    fn apply_change(&mut self, core: &mut Core, change: &Change, settings: &Settings) {
        configure(core.config_mut(), change, settings);
        self.apply_tor_settings(settings);
        match change.key() {
            Some(("user", _)) => self.active_settings.user.clone_from(&settings.user),
            Some(("messages", _)) => self.active_settings.messages.clone_from(&settings.messages),
            Some(("network", "visibility")) => self.publish_visibility(core.config().visibility),
            Some(("network", "carry")) => {
                self.active_settings.network.carry = settings.network.carry;
            }
            Some(("network", "peers")) => self.apply_peers(settings),
            Some(("server", "safety_mode")) => {
                self.request_safety(core, settings.server.safety_mode);
            }
            _ if changes_relays(change) => {
                self.change_own_relays(settings);
                self.active_settings.relays.clone_from(&settings.relays);
                self.active_settings.server.url.clone_from(&settings.server.url);
            }
            _ => {}
        }
        self.apply_extra_settings();
    }

    /// Applies the [`ExtraSettings`]. Without a relay `save_data` is ignored, because no contact
    /// could reach this node.
    pub(super) fn apply_extra_settings(&mut self) {
        let Ok(extra) = ExtraSettings::load(&self.settings_file()) else { return };
        let auto = if extra.auto_download { AutoDownload::default() } else { AutoDownload::OFF };
        self.context.transfers.set_auto_download(auto);
        if let Some(links) = &self.context.links {
            links.set_save_data(extra.save_data && !self.context.own_relays.is_empty());
            let _runtime = self.context.runtime.enter();
            links.egress().set_far_contacts(extra.far_contacts == Some(true));
            let uplink = errand_terms(&extra).uplink;
            links.egress().set_tor_uplink(uplink.is_some_and(|it| it.dial == UplinkDial::Tor));
        }
        self.extra_settings = extra;
    }

    /// Passes changed Tor settings on. Without this, bridges that were added after the start
    /// would be missing from the Tor that Safety starts.
    // req: TOR-64
    pub(super) fn apply_tor_settings(&mut self, settings: &Settings) {
        let Some(links) = &self.context.links else { return };
        // `listen` is read only at the start.
        let tor = Tor { listen: self.active_settings.tor.listen.clone(), ..settings.tor.clone() };
        let socks = &settings.server.tor_socks;
        let is_changed =
            tor != self.active_settings.tor || *socks != self.active_settings.server.tor_socks;
        // A change that could not be applied yet may have been reverted since.
        if !is_changed && !self.tor_change_pending {
            return;
        }
        let _runtime = self.context.runtime.enter();
        let applied = links.egress().configure_tor(tor_options(settings, self.profile.dir()));
        self.tor_change_pending = is_changed && !applied;
        if applied {
            self.active_settings.tor = tor;
            self.active_settings.server.tor_socks.clone_from(socks);
        }
    }

    /// Applies a new visibility.
    pub(super) fn publish_visibility(&mut self, visibility: Visibility) {
        self.active_settings.network.visibility = match visibility {
            Visibility::Everyone => tortalk_settings::Visibility::Everyone,
            Visibility::Contacts => tortalk_settings::Visibility::Contacts,
            Visibility::Nobody => tortalk_settings::Visibility::Nobody,
        };
        self.context.visibility.send_replace(visibility);
    }

    /// Persists a setting that is already in effect.
    pub(super) fn persist_setting(
        &mut self,
        section: &str,
        key: &str,
        value: String,
    ) -> Result<(), RequestError> {
        let (section, key, value) = (section.to_owned(), key.to_owned(), Value::Text(value));
        let change = Change::Set { section, key, value };
        let written = self.unsaved.write_or_keep(change, &self.settings_file());
        written.map(drop).map_err(|error| not_persisted(&error))
    }

    /// Saves the changes that a crash would otherwise undo, as soon as the file can be written.
    pub(super) fn poll_unsaved_settings(&mut self) {
        if let Some(event) = self.unsaved.poll(&self.settings_file(), Instant::now()) {
            self.emit_event(event);
        }
    }

    pub(super) fn settings_file(&self) -> PathBuf {
        self.profile.dir().join(SETTINGS_FILE)
    }

    fn settings_line(&self, settings: &Settings) -> Response {
        let settings = &mut settings.clone();
        self.unsaved.overlay(settings, &self.active_settings, None);
        let (network, server) = (&settings.network, &settings.server);
        let relay = |relay: Relay| RelaySetting {
            url: relay.url.to_string(),
            key: relay.key.map(|key| data_encoding::HEXLOWER.encode(&key)),
            insecure: relay.insecure,
        };
        Response::Settings(Box::new(SettingsLine {
            tcp_port: network.tcp_port,
            interfaces: network.interfaces.clone(),
            interfaces_here: local_interface_names(),
            beacons: network.beacons,
            mdns: network.mdns,
            peers: network.peers.iter().map(ToString::to_string).collect(),
            visibility: match network.visibility {
                tortalk_settings::Visibility::Everyone => Visible::Everyone,
                tortalk_settings::Visibility::Contacts => Visible::Contacts,
                tortalk_settings::Visibility::Nobody => Visible::Nobody,
            },
            carry: network.carry,
            read_receipts: settings.messages.read_receipts,
            request_receipts: settings.messages.request_receipts,
            safety_mode: server.safety_mode,
            tor_socks: server.tor_socks.as_ref().map(ToString::to_string),
            bridges: settings.tor.bridges.clone(),
            relays: settings.all_relays().into_iter().map(relay).collect(),
            // A restart could undo an unsaved change, and so turn Safety off.
            restart: self.unsaved.is_empty()
                && comparable(settings) != comparable(&self.active_settings),
        }))
    }
}

/// Normalises settings for comparison. Also drops the relays' keys and onion addresses, which are
/// learned and written while the node runs.
fn comparable(settings: &Settings) -> Settings {
    let mut settings = settings.clone();
    settings.user.username = settings.user.username.filter(|name| !name.is_empty());
    settings.relays = settings.all_relays();
    settings.server.url = None;
    for relay in &mut settings.relays {
        (relay.key, relay.onion) = (None, None);
    }
    settings
}

fn changes_relays(change: &Change) -> bool {
    matches!(change, Change::AddRelay { .. } | Change::RemoveRelay { .. })
        || change.key() == Some(("server", "url"))
}

/// Returns the visibility's string in the settings file.
pub(super) const fn visibility_str(value: Visibility) -> &'static str {
    match value {
        Visibility::Everyone => "everyone",
        Visibility::Contacts => "contacts",
        Visibility::Nobody => "nobody",
    }
}

/// Builds the error for a change that was not applied.
pub(super) fn refused(error: &SetError) -> RequestError {
    let kind = match error {
        SetError::Unwritable { .. }
        | SetError::Settings(SettingsError::Missing { .. } | SettingsError::Unreadable { .. }) => {
            ErrorKind::SettingsFailed
        }
        _ => ErrorKind::BadSetting,
    };
    RequestError::new(kind, error.to_string())
}

/// Builds the error for a change that is in effect but could not be persisted.
pub(super) fn not_persisted(error: &SetError) -> RequestError {
    let message = format!(
        "the change applies only until torTalk stops, unless it can be saved by then: {error}"
    );
    RequestError::new(ErrorKind::SettingsFailed, message)
}

/// Returns the names of the interfaces that are up, or none if the OS query fails.
pub(super) fn local_interface_names() -> Vec<String> {
    let mut names: Vec<String> =
        interfaces::all().unwrap_or_default().into_iter().map(|found| found.name).collect();
    names.dedup();
    names
}
