//! Reads and changes `settings.toml`.
//!
//! Name, visibility, receipts, carrying, relays, peers, downloads, Safety and the use of Tor take
//! effect immediately, as does the choice of Tor while none is in use. Everything else needs a
//! restart, because sockets and discovery are built from it.

use std::path::PathBuf;
use std::time::Instant;

use serde_json::Value as Json;
use tortalk_engine::{Core, Host, QueryError};
use tortalk_mesh::{Command, MeshConfig, Visibility};
use tortalk_net::tor_settings::tor_options;
use tortalk_settings::{
    Change, ExtraSettings, Relay, SETTINGS_FILE, SetError, Settings, SettingsError, Tor, Value,
};
use tortalk_tor::check_bridge;
use tortalk_transfer::AutoDownload;

use super::NodeDriver;
use crate::control::protocol::{
    ErrorKind, RelaySetting, Request, RequestError, Response, SettingsLine, Visible,
};
use crate::discovery::interfaces;
use crate::profile::check_onions;

/// The category of a settings change.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
enum ChangeKind {
    Name,
    Visibility,
    Receipts,
    Carrying,
    Peers,
    Relays,
    Safety,
    /// A setting that takes effect after a restart.
    NeedsRestart,
}

impl ChangeKind {
    fn of(change: &Change) -> Self {
        let (section, key) = match change {
            Change::Set { section, key, .. } | Change::Reset { section, key } => (section, key),
            Change::AddRelay { .. } | Change::RemoveRelay { .. } => return Self::Relays,
            Change::Trust(_) | Change::Distrust(_) => return Self::NeedsRestart,
        };
        match (section.as_str(), key.as_str()) {
            ("user", "username") => Self::Name,
            ("network", "visibility") => Self::Visibility,
            ("network", "carry") => Self::Carrying,
            ("network", "peers") => Self::Peers,
            ("messages", _) => Self::Receipts,
            ("server", "url") => Self::Relays,
            ("server", "safety_mode") => Self::Safety,
            _ => Self::NeedsRestart,
        }
    }
}

impl NodeDriver {
    /// Returns the settings in the file, with the changes that could not be written to it.
    pub(super) fn settings(&self) -> Result<Response, QueryError> {
        let settings = Settings::load(&self.settings_file());
        let settings = settings.map_err(|error| QueryError::Refused(refused(&error.into())))?;
        Ok(self.settings_line(&settings))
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
        let command = match ChangeKind::of(&change) {
            ChangeKind::Name => {
                Command::SetOwnName { name: settings.user.username.clone().unwrap_or_default() }
            }
            ChangeKind::Visibility => {
                Command::SetVisibility(mesh_visibility(settings.network.visibility))
            }
            ChangeKind::Carrying => Command::SetCarry(settings.network.carry),
            ChangeKind::Receipts => Command::SetReceipts {
                read: settings.messages.read_receipts,
                requests: settings.messages.request_receipts,
            },
            ChangeKind::Peers if let Some(forget) = forget => forget,
            ChangeKind::Peers
            | ChangeKind::Relays
            | ChangeKind::Safety
            | ChangeKind::NeedsRestart => return Ok(None),
        };
        Ok(Some((command, Box::new((change, settings)))))
    }

    /// Persists a change that the state machine has applied, for rebuilt state machines and for the
    /// next start.
    pub(super) fn save_change(
        &mut self,
        config: &mut MeshConfig,
        (change, settings): (Change, Settings),
    ) -> Result<Response, RequestError> {
        match ChangeKind::of(&change) {
            ChangeKind::Name => {
                config.name = settings.user.username.clone().unwrap_or_default();
                self.active_settings.user = settings.user;
            }
            ChangeKind::Visibility => {
                config.visibility = mesh_visibility(settings.network.visibility);
                self.publish_visibility(config.visibility);
            }
            ChangeKind::Carrying => {
                config.carry = settings.network.carry;
                self.active_settings.network.carry = settings.network.carry;
            }
            ChangeKind::Receipts => {
                config.read_receipts = settings.messages.read_receipts;
                config.request_receipts = settings.messages.request_receipts;
                self.active_settings.messages = settings.messages;
            }
            ChangeKind::Peers => self.apply_peers(&settings),
            ChangeKind::Relays | ChangeKind::Safety | ChangeKind::NeedsRestart => {}
        }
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
        self.apply_tor_settings(&settings);
        match ChangeKind::of(&change) {
            ChangeKind::Relays => {
                for (url, key) in self.keys_of_adopted(core, &settings)? {
                    let pinned =
                        tortalk_settings::pin_relay(&self.settings_file(), &url, key.as_bytes());
                    settings = pinned.map_err(|error| QueryError::Refused(refused(&error)))?;
                }
                self.change_own_relays(&settings);
                self.active_settings.relays.clone_from(&settings.relays);
                self.active_settings.server.url.clone_from(&settings.server.url);
            }
            ChangeKind::Peers => self.apply_peers(&settings),
            ChangeKind::Safety => self.request_safety(core, settings.server.safety_mode),
            _ => {}
        }
        self.apply_extra_settings();
        Ok(self.settings_line(&settings))
    }

    /// Applies `auto_download`, `stun`, `far_contacts`, `carry_for_everyone` and `save_data`.
    /// Without a relay `save_data` is ignored, because no contact could reach this node.
    pub(super) fn apply_extra_settings(&mut self) {
        let Ok(extra) = ExtraSettings::load(&self.settings_file()) else { return };
        let auto = if extra.auto_download { AutoDownload::default() } else { AutoDownload::OFF };
        self.context.transfers.set_auto_download(auto);
        self.stun_servers = extra.stun;
        self.far_contacts = extra.far_contacts;
        self.carries_for_everyone = extra.carry_for_everyone;
        if let Some(links) = &self.context.links {
            links.set_save_data(extra.save_data && !self.context.own_relays.is_empty());
            let _runtime = self.context.runtime.enter();
            links.egress().set_far_contacts(extra.far_contacts == Some(true));
        }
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

/// Converts a request to a settings change.
fn change_of(request: &Request) -> Result<Change, RequestError> {
    let bad = |message: &str| RequestError::new(ErrorKind::BadSetting, message);
    Ok(match request {
        Request::AddRelay { url, insecure } => {
            Change::AddRelay { url: url.clone(), insecure: *insecure }
        }
        Request::RemoveRelay { url } => Change::RemoveRelay { url: url.clone() },
        Request::Set { key, value } => {
            let (section, key) = key.split_once('.').ok_or_else(|| {
                bad("name the setting with its section, such as `network.tcp_port`")
            })?;
            if key == "path" {
                return Err(bad(
                    "file paths can only be changed by hand while torTalk is stopped: move the \
                     file, then update settings.toml",
                ));
            }
            let (section, key) = (section.to_owned(), key.to_owned());
            match value_of(value) {
                Some(Some(value)) => Change::Set { section, key, value },
                Some(None) => Change::Reset { section, key },
                None => {
                    return Err(bad(
                        "a setting must be a boolean, an integer, a string, a list of strings, or \
                         null for the default",
                    ));
                }
            }
        }
        _ => return Err(bad("this request does not change a setting")),
    })
}

/// Converts JSON to a setting's value. `Some(None)` means the default.
fn value_of(json: &Json) -> Option<Option<Value>> {
    Some(Some(match json {
        Json::Null => return Some(None),
        Json::Bool(flag) => Value::Flag(*flag),
        Json::Number(number) => Value::Number(number.as_i64()?),
        Json::String(text) => Value::Text(text.clone()),
        Json::Array(values) => {
            let texts = values.iter().map(|value| value.as_str().map(ToOwned::to_owned));
            Value::List(texts.collect::<Option<_>>()?)
        }
        Json::Object(_) => return None,
    }))
}

/// Converts the configured visibility to the state machine's type.
pub(crate) const fn mesh_visibility(visibility: tortalk_settings::Visibility) -> Visibility {
    match visibility {
        tortalk_settings::Visibility::Everyone => Visibility::Everyone,
        tortalk_settings::Visibility::Contacts => Visibility::Contacts,
        tortalk_settings::Visibility::Nobody => Visibility::Nobody,
    }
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
