//! The settings, their defaults and their parsing.

use std::fs::File;
use std::io::Read as _;
use std::path::{Path, PathBuf};

use crate::document::{
    Document, Schema, flag, integer, line_of, lines, list, nearest, optional, or_none, text, word,
};
use crate::networks::{TrustedNetwork, trusted};
use crate::values::{interface, path, peer, server_url, tor_line, tor_port, tor_socks, username};
use crate::{Encoding, Hint, HostPort, Relay, SettingsError, TorPort};

/// The file's name in a profile folder.
pub const SETTINGS_FILE: &str = "settings.toml";
/// The largest file that is read.
pub const SETTINGS_BYTES_MAX: u64 = 64 * 1024;
/// The file for a new profile, with every key commented out and showing its default.
pub const TEMPLATE: &str = include_str!("template.toml");

/// Maximum trusted networks.
pub const TRUSTED_MAX: usize = LIST_MAX;

/// Maximum entries in a list.
const LIST_MAX: usize = 64;

pub(crate) const SCHEMA: Schema = &[
    ("identity", &["path"]),
    ("storage", &["path"]),
    (
        "network",
        &[
            "tcp_port",
            "interfaces",
            "beacons",
            "mdns",
            "visibility",
            "peers",
            "carry",
            "carry_for_everyone",
            "trusted",
            "stun",
        ],
    ),
    ("server", &["url", "safety_mode", "tor_socks"]),
    ("tor", &["control", "listen", "bridges", "transports", "save_data", "far_contacts"]),
    ("user", &["username"]),
    ("messages", &["read_receipts", "request_receipts"]),
    ("files", &["auto_download"]),
];

/// A profile's settings. [`Settings::default`] corresponds to an empty file.
#[derive(Debug, Clone, PartialEq, Eq, Default)]
pub struct Settings {
    /// `[identity]`
    pub identity: Identity,
    /// `[storage]`
    pub storage: Storage,
    /// `[network]`
    pub network: Network,
    /// `[server]`
    pub server: Server,
    /// `[tor]`
    pub tor: Tor,
    /// `[user]`
    pub user: User,
    /// `[messages]`
    pub messages: Messages,
    /// `[[relays]]`, in the order of the file; at most [`RELAYS_MAX`](crate::RELAYS_MAX).
    pub relays: Vec<Relay>,
}

/// The settings that [`Settings`] has no fields for, because its layout is public and fixed.
#[derive(Debug, Clone, PartialEq, Eq)]
#[non_exhaustive]
pub struct ExtraSettings {
    /// `save_data` under `[tor]`: keep no idle links over Tor, and rely on a relay instead.
    pub save_data: bool,
    /// `far_contacts` under `[tor]`: use Tor for people who are far away, even with Safety off.
    /// `None` until the user has been asked.
    pub far_contacts: Option<bool>,
    /// `carry_for_everyone` under `[network]`: exchange wrappers with strangers nearby.
    pub carry_for_everyone: bool,
    /// `auto_download` under `[files]`: fetch contacts' small files without being asked.
    pub auto_download: bool,
    /// `invite` under `[[relays]]`: the relays that have an invite code.
    pub invite_codes: Vec<(crate::RelayUrl, crate::InviteCode)>,
    /// `stun` under `[network]`: STUN servers to ask besides those of the user's relays.
    pub stun: Vec<crate::HostPort>,
}

impl Default for ExtraSettings {
    fn default() -> Self {
        Self {
            save_data: false,
            far_contacts: None,
            carry_for_everyone: false,
            auto_download: true,
            invite_codes: Vec::new(),
            stun: Vec::new(),
        }
    }
}

impl ExtraSettings {
    /// Loads them from the settings file.
    ///
    /// # Errors
    ///
    /// As [`Settings::load`].
    pub fn load(file: &Path) -> Result<Self, SettingsError> {
        Self::parse(&read_text(file)?.0)
    }

    /// Parses them from the text of a settings file.
    ///
    /// # Errors
    ///
    /// As [`Settings::parse`].
    pub fn parse(toml: &str) -> Result<Self, SettingsError> {
        Ok(Settings::parse_all(toml)?.1)
    }
}

/// `[identity]`: the identity file.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Identity {
    /// The identity file's path. [`Settings::parse`] leaves it relative to the profile directory,
    /// and [`Settings::load`] joins it to that directory.
    pub path: PathBuf,
}

/// `[storage]`: the message database.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Storage {
    /// The database's path, resolved like [`Identity::path`].
    pub path: PathBuf,
}

/// `[network]`: links and local discovery.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Network {
    /// The port for links. `None` means 45454, or any free port if that is taken. It is an error if
    /// an explicit port is taken.
    pub tcp_port: Option<u16>,
    /// The interfaces to use. `None`: all but tunnels, containers and bridges.
    pub interfaces: Option<Vec<String>>,
    /// True to send and receive hello beacons.
    pub beacons: bool,
    /// True to use mDNS.
    pub mdns: bool,
    /// The node's visibility.
    pub visibility: Visibility,
    /// Static peers to link with in addition to discovered ones.
    pub peers: Vec<HostPort>,
    /// True to store and forward envelopes for others.
    pub carry: bool,
    /// Networks that may be used with Safety on; at most [`TRUSTED_MAX`].
    pub trusted: Vec<TrustedNetwork>,
}

/// A node's visibility on the local network.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Default)]
pub enum Visibility {
    /// Sends beacons, dials, and accepts all peers.
    #[default]
    Everyone,
    /// Sends beacons and dials, but accepts only contacts.
    Contacts,
    /// Sends no beacons, dials no discovered peers, and accepts none.
    Nobody,
}

/// `[server]`: the relay and the route to it.
#[derive(Debug, Clone, PartialEq, Eq, Default)]
pub struct Server {
    /// A relay URL: `http` or `https`, host and port, with no path. Equivalent to a `[[relays]]`
    /// entry with only `url`.
    pub url: Option<String>,
    /// True to send all traffic that leaves the local network through Tor.
    pub safety_mode: bool,
    /// Tor's SOCKS port. If `None`, a private Tor is started or a running one is detected.
    pub tor_socks: Option<TorPort>,
}

/// `[tor]`: settings for networks that block Tor, and for a Tor on another host.
#[derive(Debug, Clone, PartialEq, Eq, Default)]
pub struct Tor {
    /// The control port of the Tor that `tor_socks` names.
    pub control: Option<TorPort>,
    /// The address to which that Tor forwards links, if it is on another host.
    pub listen: Option<HostPort>,
    /// Bridges, in the syntax of Tor's `Bridge` option.
    pub bridges: Vec<String>,
    /// Their pluggable transports, in the syntax of Tor's `ClientTransportPlugin` option.
    pub transports: Vec<String>,
}

/// `[user]`: the user's public details.
#[derive(Debug, Clone, PartialEq, Eq, Default)]
pub struct User {
    /// The name in the user's card. `None` or empty means no name.
    pub username: Option<String>,
}

/// `[messages]`: receipts.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub struct Messages {
    /// True to send read receipts.
    pub read_receipts: bool,
    /// True to acknowledge a contact request before it is accepted or declined.
    pub request_receipts: bool,
}

impl Default for Identity {
    fn default() -> Self {
        Self { path: "identity.bin".into() }
    }
}

impl Default for Storage {
    fn default() -> Self {
        Self { path: "store.sqlite".into() }
    }
}

impl Default for Network {
    fn default() -> Self {
        Self {
            tcp_port: None,
            interfaces: None,
            beacons: true,
            mdns: true,
            visibility: Visibility::Everyone,
            peers: Vec::new(),
            carry: true,
            trusted: Vec::new(),
        }
    }
}

impl Settings {
    /// Loads a file, resolving its paths against the file's directory.
    ///
    /// # Errors
    ///
    /// The first error in the file, or a read error. A missing file is an error too, because
    /// falling back to defaults could switch Safety off.
    pub fn load(file: &Path) -> Result<Self, SettingsError> {
        let read = read_text(file);
        if matches!(read, Err(SettingsError::Missing { .. })) {
            crate::safety_marker::check(file, "")?;
        }
        let (text, _) = read?;
        let folder = file.parent().unwrap_or_else(|| Path::new(""));
        let settings = Self::parse(&text)?;
        crate::safety_marker::check(file, &text)?;
        Ok(settings.in_folder(folder))
    }

    /// Parses a file's text. Paths are left as written.
    ///
    /// # Errors
    ///
    /// The first error in the text.
    pub fn parse(toml: &str) -> Result<Self, SettingsError> {
        Ok(Self::parse_all(toml)?.0)
    }

    pub(crate) fn parse_all(toml: &str) -> Result<(Self, ExtraSettings), SettingsError> {
        let mut file = Document::parse(toml, SCHEMA)?;
        let mut settings = Self::default();
        settings.read_paths(&mut file);
        settings.read_network(&mut file);
        settings.read_server(&mut file);
        settings.read_tor(&mut file);
        settings.read_person(&mut file);
        let invite_codes = settings.read_relays(&mut file);
        let save_data = file.read("tor", "save_data", FLAG, flag).unwrap_or_default();
        let far_contacts = file.read("tor", "far_contacts", FLAG, flag);
        let carry_for_everyone =
            file.read("network", "carry_for_everyone", FLAG, flag).unwrap_or_default();
        let auto_download = file.read("files", "auto_download", FLAG, flag).unwrap_or(true);
        const STUN: &str = "a list of at most 4 host:port such as [\"stun.example:3478\"]";
        let stun = file.read("network", "stun", STUN, |v| or_none(v, |v| list(v, 4, peer)));
        let stun = stun.unwrap_or_default();
        file.finish()?;
        Ok((
            settings,
            ExtraSettings {
                save_data,
                far_contacts,
                carry_for_everyone,
                auto_download,
                invite_codes,
                stun,
            },
        ))
    }

    /// Resolves relative paths against `folder`.
    #[must_use]
    pub fn in_folder(mut self, folder: &Path) -> Self {
        for path in [&mut self.identity.path, &mut self.storage.path] {
            *path = folder.join(&*path);
        }
        self
    }

    fn read_paths(&mut self, file: &mut Document<'_>) {
        const PATH: &str =
            "an absolute path or one relative to the profile folder (`~` is not expanded)";
        let mut place = |section: &'static str| file.read(section, "path", PATH, |v| text(v, path));
        if let Some(path) = place("identity") {
            self.identity.path = path;
        }
        if let Some(path) = place("storage") {
            self.storage.path = path;
        }
    }

    fn read_network(&mut self, file: &mut Document<'_>) {
        const SECTION: &str = "network";
        let network = &mut self.network;
        network.tcp_port = file
            .read(SECTION, "tcp_port", "a whole number from 1024 to 65535", |v| {
                integer(v, 1024..65_536)
            })
            .and_then(|port| u16::try_from(port).ok());
        network.interfaces =
            file.read(SECTION, "interfaces", "a list of names such as [\"wlan0\", \"lo\"]", |v| {
                list(v, LIST_MAX, interface)
            });
        if let Some(on) = file.read(SECTION, "beacons", FLAG, flag) {
            network.beacons = on;
        }
        if let Some(on) = file.read(SECTION, "mdns", FLAG, flag) {
            network.mdns = on;
        }
        const VISIBILITY: &str = "\"everyone\", \"contacts\" or \"nobody\"";
        if let Some(visibility) =
            file.read(SECTION, "visibility", VISIBILITY, |v| word(v, visibility))
        {
            network.visibility = visibility;
        }
        const PEERS: &str = "a list of host:port such as [\"192.168.1.7:45454\"]";
        if let Some(peers) =
            file.read(SECTION, "peers", PEERS, |v| or_none(v, |v| list(v, LIST_MAX, peer)))
        {
            network.peers = peers;
        }
        if let Some(on) = file.read(SECTION, "carry", FLAG, flag) {
            network.carry = on;
        }
        const TRUSTED: &str = "a list of interfaces with their router's MAC address, such as \
                               [\"wlan0 00:11:22:33:44:55\"]";
        if let Some(networks) = file
            .read(SECTION, "trusted", TRUSTED, |v| or_none(v, |v| list(v, TRUSTED_MAX, trusted)))
        {
            network.trusted = networks;
        }
    }

    fn read_server(&mut self, file: &mut Document<'_>) {
        const SECTION: &str = "server";
        const URL: &str = "an address such as \"https://relay.example:8443\"";
        self.server.url = file.read(SECTION, "url", URL, |v| optional(v, server_url)).flatten();
        if let Some(on) = file.read(SECTION, "safety_mode", FLAG, flag) {
            self.server.safety_mode = on;
        }
        const SOCKS: &str = "an address such as \"socks5h://127.0.0.1:9050\"";
        self.server.tor_socks =
            file.read(SECTION, "tor_socks", SOCKS, |v| optional(v, tor_socks)).flatten();
    }

    fn read_tor(&mut self, file: &mut Document<'_>) {
        const SECTION: &str = "tor";
        const CONTROL: &str = "an address such as \"127.0.0.1:9051\" or \"unix:/run/tor/control\"";
        self.tor.control =
            file.read(SECTION, "control", CONTROL, |v| optional(v, tor_port)).flatten();
        const LISTEN: &str = "an address of this computer such as \"10.152.152.11:45455\"";
        self.tor.listen = file.read(SECTION, "listen", LISTEN, |v| optional(v, peer)).flatten();
        const BRIDGES: &str =
            "a list of lines such as [\"obfs4 192.0.2.7:443 FINGERPRINT cert=…\"]";
        // An entry may be a pasted text of several lines, which is searched for bridges later.
        let pasted = |text: &str| tor_line(&text.replace(['\r', '\n', '\t'], " "));
        if let Some(lines) =
            file.read(SECTION, "bridges", BRIDGES, |v| or_none(v, |v| lines(v, LIST_MAX, pasted)))
        {
            self.tor.bridges = lines;
        }
        const PROGRAMS: &str = "a list such as [\"obfs4 exec /usr/bin/obfs4proxy\"]";
        if let Some(lines) = file
            .read(SECTION, "transports", PROGRAMS, |v| or_none(v, |v| lines(v, LIST_MAX, tor_line)))
        {
            self.tor.transports = lines;
        }
    }

    fn read_person(&mut self, file: &mut Document<'_>) {
        const NAME: &str = "a name of at most 64 bytes without control characters";
        self.user.username = file.read("user", "username", NAME, |v| text(v, username));
        if let Some(on) = file.read("messages", "read_receipts", FLAG, flag) {
            self.messages.read_receipts = on;
        }
        if let Some(on) = file.read("messages", "request_receipts", FLAG, flag) {
            self.messages.request_receipts = on;
        }
    }
}

const FLAG: &str = "true or false";

fn visibility(text: &str) -> Result<Visibility, Hint> {
    match text.to_lowercase().as_str() {
        "everyone" => Ok(Visibility::Everyone),
        "contacts" => Ok(Visibility::Contacts),
        "nobody" => Ok(Visibility::Nobody),
        other => Err(nearest(other, ["everyone", "contacts", "nobody"].into_iter())
            .map_or(Hint::None, |near| Hint::DidYouMean(near.to_owned()))),
    }
}

/// Reads a file within the size limit and returns its text and encoding.
pub(crate) fn read_text(path: &Path) -> Result<(String, Encoding), SettingsError> {
    let unreadable = |error: std::io::Error| match error.kind() {
        std::io::ErrorKind::NotFound => SettingsError::Missing { path: path.to_owned() },
        kind => SettingsError::Unreadable { path: path.to_owned(), reason: kind.to_string() },
    };
    let mut bytes = Vec::new();
    let file = File::open(path).map_err(unreadable)?;
    file.take(SETTINGS_BYTES_MAX + 1).read_to_end(&mut bytes).map_err(unreadable)?;
    if bytes.len() as u64 > SETTINGS_BYTES_MAX {
        return Err(SettingsError::TooLarge { max: SETTINGS_BYTES_MAX });
    }
    Encoding::read(&bytes)
        .map_err(|before| SettingsError::NotText { line: line_of(&before, before.len()) })
}
