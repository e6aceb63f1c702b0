//! The page's `settings.toml`. It is kept as text, so that a backup returns it to a desktop whole.

use tortalk_api::protocol::{
    ErrorKind, RelaySetting, RequestError, Response, SettingsLine, Visible,
};
use tortalk_keys::onion_name;
use tortalk_keys::relay::{Authority, RelayAddress, RelayHost};
use tortalk_model::RelayKey;
use tortalk_settings::{
    AllSettings, Change, Encoding, ExtraSettings, InviteCode, Relay, RelayUrl, SETTINGS_FILE,
    Scheme, SetError, Settings, Value,
};

use crate::records::Damaged;
use crate::{Failure, Records};

pub(crate) struct SettingsFile {
    records: Records,
    text: String,
    pub(crate) values: Settings,
    pub(crate) extra: ExtraSettings,
    /// The configured relays that a card can name.
    pub(crate) relays: Vec<OwnRelay>,
}

pub(crate) struct OwnRelay {
    pub(crate) url: RelayUrl,
    pub(crate) authority: Authority,
    /// `None` until the relay has presented its key.
    pub(crate) address: Option<RelayAddress>,
    /// True if the user has allowed a connection without TLS.
    pub(crate) is_plain: bool,
    pub(crate) invite_code: Option<InviteCode>,
}

impl SettingsFile {
    pub(crate) fn load(records: &Records) -> Result<Self, Failure> {
        let bytes = records.get(SETTINGS_FILE)?.ok_or(Damaged)?;
        let (text, _) = Encoding::read(&bytes).map_err(|_| Damaged)?;
        Self::parse(records, text).map_err(Failure::damaged)
    }

    pub(crate) fn parse(records: &Records, text: String) -> Result<Self, SetError> {
        let AllSettings { base: values, extra, .. } = AllSettings::parse(&text)?;
        let relays =
            values.all_relays().into_iter().filter_map(|it| own_relay(it, &extra)).collect();
        Ok(Self { records: records.clone(), text, values, extra, relays })
    }

    /// Returns the settings that a change would result in.
    pub(crate) fn check(&self, change: &Change) -> Result<Settings, RequestError> {
        let text = change.apply(&self.text);
        text.and_then(|text| Ok(Settings::parse(&text)?)).map_err(bad_setting)
    }

    pub(crate) fn change(&mut self, change: &Change) -> Result<(), RequestError> {
        self.replace(change.apply(&self.text))
    }

    pub(crate) fn set(
        &mut self,
        section: &str,
        key: &str,
        value: Value,
    ) -> Result<(), RequestError> {
        self.change(&Change::Set { section: section.to_owned(), key: key.to_owned(), value })
    }

    pub(crate) fn set_name(&mut self, name: String) -> Result<(), RequestError> {
        self.set("user", "username", Value::Text(name))
    }

    pub(crate) fn turn_safety_off(&mut self) -> Result<(), RequestError> {
        if !self.values.server.safety_mode {
            return Ok(());
        }
        self.set("server", "safety_mode", Value::Flag(false))
    }

    /// Stores the key that a relay has presented on first use.
    pub(crate) fn pin(&mut self, url: &RelayUrl, key: &RelayKey) -> Result<(), RequestError> {
        self.replace(tortalk_settings::with_relay_key(&self.text, url, key.as_bytes()))
    }

    fn replace(&mut self, text: Result<String, SetError>) -> Result<(), RequestError> {
        let new = text.and_then(|text| Self::parse(&self.records, text));
        let new = new.map_err(bad_setting)?;
        let stored = self.records.put(SETTINGS_FILE, Some(new.text.as_bytes()));
        stored.map_err(|error| RequestError::new(ErrorKind::StoreFailed, error.to_string()))?;
        *self = new;
        Ok(())
    }

    /// Returns the relays whose keys are known, and the number of all.
    pub(crate) fn relay_addresses(&self) -> (Vec<RelayAddress>, usize) {
        (self.relays.iter().filter_map(|own| own.address.clone()).collect(), self.relays.len())
    }

    pub(crate) fn relay(&self, key: &RelayKey) -> Option<&OwnRelay> {
        self.relays.iter().find(|own| own.address.as_ref().is_some_and(|at| at.key() == *key))
    }

    pub(crate) fn invite_code(&self, relay: &Authority) -> Option<&InviteCode> {
        self.relays.iter().find(|own| own.authority == *relay)?.invite_code.as_ref()
    }

    pub(crate) fn lists_relay(&self, address: &str) -> bool {
        Change::RemoveRelay { url: address.to_owned() }.apply(&self.text).is_ok()
    }

    pub(crate) fn setting_values(&self) -> Response {
        let mut all = AllSettings::default();
        (all.base, all.extra) = (self.values.clone(), self.extra.clone());
        tortalk_engine::settings::setting_values(&all)
    }

    const fn visibility(&self) -> Visible {
        match self.values.network.visibility {
            tortalk_settings::Visibility::Everyone => Visible::Everyone,
            tortalk_settings::Visibility::Contacts => Visible::Contacts,
            tortalk_settings::Visibility::Nobody => Visible::Nobody,
        }
    }

    /// Describes the settings that apply to a page.
    pub(crate) fn line(&self) -> SettingsLine {
        let relay = |own: &OwnRelay| RelaySetting {
            url: own.url.to_string(),
            key: own.address.as_ref().map(|address| address.key().to_string()),
            insecure: own.is_plain,
        };
        SettingsLine {
            tcp_port: None,
            interfaces: None,
            interfaces_here: Vec::new(),
            beacons: true,
            mdns: false,
            peers: Vec::new(),
            visibility: self.visibility(),
            carry: self.values.network.carry,
            read_receipts: self.values.messages.read_receipts,
            request_receipts: self.values.messages.request_receipts,
            safety_mode: false,
            tor_socks: None,
            bridges: Vec::new(),
            relays: self.relays.iter().map(relay).collect(),
            restart: false,
        }
    }
}

fn bad_setting(error: SetError) -> RequestError {
    RequestError::new(ErrorKind::BadSetting, error.to_string())
}

fn own_relay(Relay { url, key, insecure, .. }: Relay, extra: &ExtraSettings) -> Option<OwnRelay> {
    let host = match url.at.host.ends_with(".onion") {
        true => RelayHost::Onion(onion_name::to_key(&url.at.host)?),
        false => RelayHost::Name(url.at.host.clone()),
    };
    let authority = Authority::new(host.clone(), url.at.port).ok()?;
    // A pinned key that is invalid must not lead to trust on first use.
    let pinned = key.map(tortalk_keys::relay_from_bytes).transpose().ok()?;
    let address = pinned.and_then(|key| RelayAddress::new(host, url.at.port, key).ok());
    let is_plain = url.scheme == Scheme::Http && (insecure || url.is_loopback_or_onion());
    let invite_code =
        extra.invite_codes.iter().find(|(of, _)| *of == url).map(|(_, code)| code.clone());
    Some(OwnRelay { url, authority, address, is_plain, invite_code })
}
