//! The settings of a profile, and the reading of their file.

use std::fs::File;
use std::io::Read as _;
use std::path::Path;

use crate::document::{Document, line_of};
use crate::keys::SCHEMA;
use crate::{
    Encoding, ExtraSettings, Identity, Messages, Network, Relay, Server, SettingsError, Storage,
    Tor, User,
};

/// The file's name in a profile folder.
pub const SETTINGS_FILE: &str = "settings.toml";
/// The largest file that is read.
pub const SETTINGS_BYTES_MAX: u64 = 64 * 1024;
/// The file for a new profile, with every key commented out and showing its default.
pub const TEMPLATE: &str = include_str!("template.toml");

/// Maximum trusted networks.
pub const TRUSTED_MAX: usize = crate::syntax::LIST_MAX;

/// All that a settings file holds, from one reading of it.
#[derive(Debug, Clone, PartialEq, Eq, Default)]
#[non_exhaustive]
pub struct AllSettings {
    /// The keys of the first release.
    pub base: Settings,
    /// The later ones.
    pub extra: ExtraSettings,
}

impl AllSettings {
    /// Loads a file, resolving its paths against the file's directory.
    ///
    /// # Errors
    ///
    /// As [`Settings::load`].
    pub fn load(file: &Path) -> Result<Self, SettingsError> {
        let read = read_text(file);
        if matches!(read, Err(SettingsError::Missing { .. })) {
            crate::safety_marker::check(file, "")?;
        }
        let (text, _) = read?;
        let folder = file.parent().unwrap_or_else(|| Path::new(""));
        let Self { base, extra } = Self::parse(&text)?;
        crate::safety_marker::check(file, &text)?;
        Ok(Self { base: base.in_folder(folder), extra })
    }

    /// Parses a file's text. Paths are left as written.
    ///
    /// # Errors
    ///
    /// The first error in the text.
    pub fn parse(toml: &str) -> Result<Self, SettingsError> {
        let (mut file, mut all) = (Document::parse(toml, SCHEMA)?, Self::default());
        all.read_keys(&mut file);
        all.extra.invite_codes = all.base.read_relays(&mut file);
        file.finish().map(|()| all)
    }
}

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
        Ok(AllSettings::parse(toml)?.extra)
    }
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

impl Settings {
    /// Loads a file, resolving its paths against the file's directory.
    ///
    /// # Errors
    ///
    /// The first error in the file, or a read error. A missing file is an error too, because
    /// falling back to defaults could switch Safety off.
    pub fn load(file: &Path) -> Result<Self, SettingsError> {
        Ok(AllSettings::load(file)?.base)
    }

    /// Parses a file's text. Paths are left as written.
    ///
    /// # Errors
    ///
    /// The first error in the text.
    pub fn parse(toml: &str) -> Result<Self, SettingsError> {
        Ok(AllSettings::parse(toml)?.base)
    }

    /// Resolves relative paths against `folder`.
    #[must_use]
    pub fn in_folder(mut self, folder: &Path) -> Self {
        for path in [&mut self.identity.path, &mut self.storage.path] {
            *path = folder.join(&*path);
        }
        self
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
