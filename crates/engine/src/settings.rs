//! The meaning of the settings for requests and for the state machine. A [`crate::Host`] stores
//! the file, and applies the keys that concern only itself.

use tortalk_api::protocol::{ErrorKind, Request, RequestError, Response};
use tortalk_keys::relay::{Authority, RelayHost};
use tortalk_mesh::errand_io::{ErrandTerms, UplinkDial, UplinkTerms};
use tortalk_mesh::{Command, MeshConfig, Visibility};
use tortalk_model::InstanceId;
use tortalk_settings::{
    AllSettings, Applies, Change, ExtraSettings, HostPort, Settings, UplinkDial as Dial, Value,
};

/// The settings under `[groups]`.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
#[non_exhaustive]
pub struct GroupSettings {
    /// True if fellow members may send contact requests through a group.
    pub member_requests: bool,
    /// The limit for the stored messages of one group.
    pub storage_bytes_max: u64,
    /// The limit for the stored messages of all groups together.
    pub total_storage_bytes_max: u64,
}

impl From<&ExtraSettings> for GroupSettings {
    fn from(settings: &ExtraSettings) -> Self {
        Self {
            member_requests: settings.member_requests,
            storage_bytes_max: u64::from(settings.storage_mib) << 20,
            total_storage_bytes_max: u64::from(settings.total_storage_mib) << 20,
        }
    }
}

impl Default for GroupSettings {
    fn default() -> Self {
        Self::from(&ExtraSettings::default())
    }
}

/// Returns the terms for sending through neighbours and for sharing the internet.
pub fn errand_terms(settings: &ExtraSettings) -> ErrandTerms {
    let authority = |at: &HostPort| Authority::new(RelayHost::Name(at.host.clone()), at.port).ok();
    let dial = match settings.dial {
        Dial::Listed => {
            UplinkDial::Listed(settings.listed_relays.iter().filter_map(authority).collect())
        }
        Dial::Any => UplinkDial::Any,
        _ => UplinkDial::Tor,
    };
    let mut terms = ErrandTerms::default();
    terms.uses_neighbours = settings.carry_for_everyone && settings.through_neighbours;
    terms.uplink = (settings.carry_for_everyone && settings.share_internet)
        .then(|| UplinkTerms::new(u64::from(settings.daily_mb) * 1_000_000, dial));
    terms
}

/// Returns the state machine's configuration, without relays.
pub fn mesh_config(settings: &Settings, instance_id: InstanceId) -> MeshConfig {
    MeshConfig {
        name: settings.user.username.clone().unwrap_or_default(),
        visibility: visibility(settings),
        read_receipts: settings.messages.read_receipts,
        request_receipts: settings.messages.request_receipts,
        carry: settings.network.carry,
        instance_id,
        relays: Vec::new(),
        awaits_relays: false,
    }
}

/// Converts `set`, `add_relay` or `remove_relay` to a change of the file.
///
/// # Errors
/// For any other request, a key that a node cannot change, or a kind of value that no key has.
pub fn change_of(request: &Request) -> Result<Change, RequestError> {
    let bad = |message: &str| RequestError::new(ErrorKind::BadSetting, message);
    let (key, json) = match request {
        Request::AddRelay { url, insecure } => {
            return Ok(Change::AddRelay { url: url.clone(), insecure: *insecure });
        }
        Request::RemoveRelay { url } => return Ok(Change::RemoveRelay { url: url.clone() }),
        Request::Set { key, value } => (key, value),
        _ => return Err(bad("this request does not change a setting")),
    };
    let (section, key) = key
        .split_once('.')
        .ok_or_else(|| bad("name the setting with its section, such as `network.tcp_port`"))?;
    if Applies::of(section, key) == Some(Applies::ByHand) {
        return Err(bad(
            "file paths can only be changed by hand while torTalk is stopped: move the file, then \
             update settings.toml",
        ));
    }
    let (section, key) = (section.to_owned(), key.to_owned());
    if json.is_null() {
        return Ok(Change::Reset { section, key });
    }
    let texts = || json.as_array()?.iter().map(|one| one.as_str().map(str::to_owned)).collect();
    let value = json
        .as_bool()
        .map(Value::Flag)
        .or_else(|| json.as_i64().map(Value::Number))
        .or_else(|| json.as_str().map(|text| Value::Text(text.to_owned())))
        .or_else(|| Option::map(texts(), Value::List));
    value.map(|value| Change::Set { section, key, value }).ok_or_else(|| {
        bad("a setting must be a boolean, an integer, a string, a list of strings, or null for \
             the default")
    })
}

/// Returns the command that applies a change, or `None` if it does not concern the state machine.
/// `settings` already have the change.
pub fn command_for(change: &Change, settings: &Settings) -> Option<Command> {
    Some(match change.key()? {
        ("user", "username") => {
            Command::SetOwnName { name: settings.user.username.clone().unwrap_or_default() }
        }
        ("network", "visibility") => Command::SetVisibility(visibility(settings)),
        ("network", "carry") => Command::SetCarry(settings.network.carry),
        ("messages", _) => Command::SetReceipts {
            read: settings.messages.read_receipts,
            requests: settings.messages.request_receipts,
        },
        _ => return None,
    })
}

/// Records the effect of [`command_for`] in the configuration of rebuilt state machines.
pub fn configure(config: &mut MeshConfig, change: &Change, settings: &Settings) {
    match command_for(change, settings) {
        Some(Command::SetOwnName { name }) => config.name = name,
        Some(Command::SetVisibility(visibility)) => config.visibility = visibility,
        Some(Command::SetCarry(carry)) => config.carry = carry,
        Some(Command::SetReceipts { read, requests }) => {
            (config.read_receipts, config.request_receipts) = (read, requests);
        }
        _ => {}
    }
}

/// Returns the response to `setting_values`.
pub fn setting_values(settings: &AllSettings) -> Response {
    let values = settings.values().into_iter().map(|(key, value)| {
        let json = match value {
            Some(Value::Flag(flag)) => flag.into(),
            Some(Value::Number(number)) => number.into(),
            Some(Value::Text(text)) => text.into(),
            Some(Value::List(texts)) => texts.into(),
            _ => ().into(),
        };
        (key.to_owned(), json)
    });
    Response::SettingValues { values: values.collect() }
}

const fn visibility(settings: &Settings) -> Visibility {
    match settings.network.visibility {
        tortalk_settings::Visibility::Everyone => Visibility::Everyone,
        tortalk_settings::Visibility::Contacts => Visibility::Contacts,
        tortalk_settings::Visibility::Nobody => Visibility::Nobody,
    }
}
