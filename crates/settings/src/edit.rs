//! Format-preserving edits of the settings file.

mod examples;
mod implied;
mod relays;
mod trusted;

use std::fs::{self, File, OpenOptions};
use std::io::{self, Write as _};
use std::path::{Path, PathBuf};
use std::sync::{Mutex, MutexGuard, PoisonError};

use toml::Spanned;
use toml::de::{DeTable, DeValue};

use crate::document::{excerpt, find, find_key, section_spans, table};
use crate::safety_marker;
use crate::settings::{SETTINGS_BYTES_MAX, read_text};
use crate::{Applies, Encoding, HostPort, RelayUrl, Settings, SettingsError, TrustedNetwork};

/// A value to write.
#[derive(Debug, Clone, PartialEq, Eq)]
#[non_exhaustive]
pub enum Value {
    /// `true` or `false`.
    Flag(bool),
    /// An integer.
    Number(i64),
    /// A string, escaped as needed.
    Text(String),
    /// A list of strings.
    List(Vec<String>),
}

/// One change to the file.
///
/// Every other byte is preserved, including comments, order and blank lines. The exception is a
/// key's example line from [`TEMPLATE`](crate::TEMPLATE), which the key replaces. The two
/// switches that need carrying for everyone also switch it on, and end with it.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum Change {
    /// Sets a value.
    Set {
        /// The section.
        section: String,
        /// The key.
        key: String,
        /// The value.
        value: Value,
    },
    /// Restores the default by removing the line.
    Reset {
        /// The section.
        section: String,
        /// The key.
        key: String,
    },
    /// Appends a relay.
    AddRelay {
        /// The URL as entered by the user, optionally followed by `#` and an invite code.
        url: String,
        /// True to allow a connection that is open to eavesdropping.
        insecure: bool,
    },
    /// Removes a relay from whichever section has it.
    RemoveRelay {
        /// The relay's URL.
        url: String,
    },
    /// Trusts a network.
    Trust(TrustedNetwork),
    /// Stops trusting a network.
    Distrust(TrustedNetwork),
}

impl Change {
    /// Returns the section and the key that this sets or resets.
    pub fn key(&self) -> Option<(&str, &str)> {
        let (Self::Set { section, key, .. } | Self::Reset { section, key }) = self else {
            return None;
        };
        Some((section, key))
    }

    /// Returns the settings that would result, without writing anything.
    ///
    /// # Errors
    ///
    /// As [`Change::write`], except for [`SetError::Unwritable`].
    pub fn check(&self, file: &Path) -> Result<Settings, SetError> {
        let new = self.text(&read_text(file)?.0)?;
        Ok(Settings::parse(&new)?.in_folder(file.parent().unwrap_or_else(|| Path::new(""))))
    }

    /// Applies the change, replacing the file atomically. Returns the new settings, with paths
    /// resolved as by [`Settings::load`].
    ///
    /// # Errors
    ///
    /// See [`SetError`]. The new text is parsed before it is written, and is rejected unless it
    /// contains exactly this change.
    pub fn write(&self, file: &Path) -> Result<Settings, SetError> {
        let _one_at_a_time = lock_edits();
        let (old, encoding) = read_text(file)?;
        write(file, &self.text(&old)?, encoding)
    }

    /// Returns a file's text with the change applied, for a host that stores the text itself.
    ///
    /// # Errors
    ///
    /// As [`Change::check`].
    pub fn apply(&self, old: &str) -> Result<String, SetError> {
        let new = self.text(old)?;
        Settings::parse(&new)?;
        Ok(new)
    }

    /// Returns the file's text with the change applied.
    fn text(&self, old: &str) -> Result<String, SetError> {
        implied::with_implied(self, self.text_alone(old)?)
    }

    fn text_alone(&self, old: &str) -> Result<String, SetError> {
        match self {
            Self::Set { section, key, value } => with_value(old, section, key, value),
            Self::Reset { section, key } => without_value(old, section, key),
            Self::AddRelay { url, insecure } => relays::with_relay(old, url, *insecure),
            Self::RemoveRelay { url } => relays::without_relay(old, url),
            Self::Trust(network) => trusted::with_network(old, network, true),
            Self::Distrust(network) => trusted::with_network(old, network, false),
        }
    }
}

/// An error applying a change. The file is unchanged.
#[derive(Debug, Clone, PartialEq, Eq, thiserror::Error)]
#[non_exhaustive]
pub enum SetError {
    /// The file is already invalid, or would be with this value.
    #[error(transparent)]
    Settings(#[from] SettingsError),
    /// The section's syntax cannot be edited in place.
    #[error(
        "settings.toml: [{section}] uses a syntax that cannot be edited automatically: set `{key}` \
         by hand"
    )]
    Form {
        /// The section.
        section: String,
        /// The key.
        key: String,
    },
    /// The file has no relay with this URL.
    #[error("settings.toml: no relay {url} is configured: give the URL as it appears in the file")]
    NoSuchRelay {
        /// The requested URL, truncated.
        url: String,
    },
    /// A relay with the same host and port is in the file already.
    #[error("this relay is already in your settings")]
    KnownRelay,
    /// The file could not be written.
    #[error("{}: cannot write the file ({reason})", path.display())]
    Unwritable {
        /// The file.
        path: PathBuf,
        /// The OS error.
        reason: String,
    },
}

/// Sets one key in the file; see [`Change::Set`].
///
/// # Errors
///
/// As [`Change::write`].
pub fn set(file: &Path, section: &str, key: &str, value: &Value) -> Result<Settings, SetError> {
    let (section, key, value) = (section.to_owned(), key.to_owned(), value.clone());
    Change::Set { section, key, value }.write(file)
}

/// Stores a relay's key in its entry, preserving every other byte. A relay that is only in
/// `[server]` gets a new entry. Returns the new settings, as [`set`] does.
///
/// # Errors
///
/// See [`SetError`].
pub fn pin_relay(file: &Path, url: &RelayUrl, key: &[u8; 32]) -> Result<Settings, SetError> {
    let _one_at_a_time = lock_edits();
    let (old, encoding) = read_text(file)?;
    write(file, &relays::with_key(&old, url, key)?, encoding)
}

/// Like [`pin_relay`], on a file's text.
///
/// # Errors
///
/// See [`SetError`].
pub fn with_relay_key(old: &str, url: &RelayUrl, key: &[u8; 32]) -> Result<String, SetError> {
    relays::with_key(old, url, key)
}

/// Stores a relay's onion address in its entry, replacing any previous one and preserving every
/// other byte. Returns the new settings, as [`set`] does.
///
/// # Errors
///
/// See [`SetError`].
pub fn keep_onion(file: &Path, url: &RelayUrl, onion: &HostPort) -> Result<Settings, SetError> {
    let _one_at_a_time = lock_edits();
    let (old, encoding) = read_text(file)?;
    write(file, &relays::with_onion(&old, url, onion)?, encoding)
}

/// Takes the lock that is held from reading the file until replacing it. It prevents lost updates
/// within a process, where relays are pinned concurrently.
fn lock_edits() -> MutexGuard<'static, ()> {
    static EDITING: Mutex<()> = Mutex::new(());
    EDITING.lock().unwrap_or_else(PoisonError::into_inner)
}

/// Writes the text in the file's original encoding.
fn write(file: &Path, new: &str, encoding: Encoding) -> Result<Settings, SetError> {
    let settings = Settings::parse(new)?;
    // An edit may reset Safety, but must not confirm that a damaged file has lost it.
    if !settings.server.safety_mode {
        safety_marker::check(file, &read_text(file)?.0)?;
    }
    let bytes = encoding.bytes(new);
    if bytes.len() as u64 > SETTINGS_BYTES_MAX {
        // The file could not be loaded again.
        return Err(SettingsError::TooLarge { max: SETTINGS_BYTES_MAX }.into());
    }
    replace(file, &bytes).and_then(|()| settings.record_safety(file)).map_err(|error| {
        SetError::Unwritable { path: file.to_owned(), reason: error.kind().to_string() }
    })?;
    Ok(settings.in_folder(file.parent().unwrap_or_else(|| Path::new(""))))
}

/// Returns the text with one value changed or added.
pub(crate) fn with_value(
    old: &str,
    section: &str,
    key: &str,
    value: &Value,
) -> Result<String, SetError> {
    Settings::parse(old)?;
    let before = table(old)?;
    let written = write_value(value);
    let new = match find(&before, section, key) {
        Some(present) => {
            let span = present.span();
            format!("{}{written}{}", &old[..span.start], &old[span.end..])
        }
        None => match examples::replace_example(old, &before, section, key, &written) {
            Some(new) => new,
            None => insert(old, &before, section, &format!("{key} = {written}")),
        },
    };
    let form = || SetError::Form { section: excerpt(section), key: excerpt(key) };
    // An invalid value is the caller's error and is reported as such.
    Settings::parse(&new).map_err(|error| match error {
        SettingsError::Syntax { .. } | SettingsError::OutsideOfSection { .. } => form(),
        other => SetError::Settings(other),
    })?;
    let after = table(&new)?;
    if only_change(&before, &after, section, key, Some(&written)) { Ok(new) } else { Err(form()) }
}

/// Returns the text with one value's line removed, keeping any comment.
fn without_value(old: &str, section: &str, key: &str) -> Result<String, SetError> {
    Settings::parse(old)?;
    if Applies::of(section, key).is_none() {
        // Set a dummy value to get the error for the unknown name.
        return with_value(old, section, key, &Value::Flag(false));
    }
    let before = table(old)?;
    let Some((name, value)) = find_key(&before, section, key) else { return Ok(old.to_owned()) };
    let form = || SetError::Form { section: excerpt(section), key: excerpt(key) };
    let start = line_start(old, name.span().start);
    let end = line_end(old, value.span().end);
    let rest = old[value.span().end..end].trim_start_matches([' ', '\t']);
    let kept = match rest.trim_end() {
        "" => String::new(),
        comment if comment.starts_with('#') => {
            match examples::with_comment(section, key, comment) {
                Some(example) => format!("{example}{}", &rest[comment.len()..]),
                None => rest.to_owned(),
            }
        }
        _ => return Err(form()),
    };
    let new = format!("{}{kept}{}", &old[..start], &old[end..]);
    let after = table(&new).map_err(|_| form())?;
    if only_change(&before, &after, section, key, None) { Ok(new) } else { Err(form()) }
}

/// Returns the start of the line that contains offset `at`.
fn line_start(text: &str, at: usize) -> usize {
    text[..at].rfind('\n').map_or(0, |before| before + 1)
}

/// Returns the end of the line that contains offset `at`, including its newline.
fn line_end(text: &str, at: usize) -> usize {
    text[at..].find('\n').map_or(text.len(), |length| at + length + 1)
}

/// Returns the file's line ending.
fn line_ending(text: &str) -> &'static str {
    if text.contains("\r\n") { "\r\n" } else { "\n" }
}

fn write_value(value: &Value) -> String {
    let value = match value {
        Value::Flag(flag) => toml::Value::Boolean(*flag),
        Value::Number(number) => toml::Value::Integer(*number),
        Value::Text(text) => toml::Value::String(text.clone()),
        Value::List(texts) => {
            toml::Value::Array(texts.iter().cloned().map(toml::Value::String).collect())
        }
    };
    value.to_string()
}

/// Adds a line at the end of its section, or a section at the end of the file.
fn insert(old: &str, table: &DeTable<'_>, section: &str, line: &str) -> String {
    let ending = line_ending(old);
    let Some((header, last)) = section_spans(table, section) else {
        let gap = match old {
            "" => String::new(),
            old if old.ends_with('\n') => ending.to_owned(),
            _ => ending.repeat(2),
        };
        return format!("{old}{gap}[{section}]{ending}{line}{ending}");
    };
    let from = last.map_or(header.end, |last| last.end);
    match old[from..].find('\n') {
        Some(length) => {
            let at = from + length + 1;
            format!("{}{line}{ending}{}", &old[..at], &old[at..])
        }
        None => format!("{old}{ending}{line}{ending}"),
    }
}

/// Returns true if the two tables are equivalent except for this value, which `after` has as
/// `written` or lacks.
fn only_change(
    before: &DeTable<'_>,
    after: &DeTable<'_>,
    section: &str,
    key: &str,
    written: Option<&str>,
) -> bool {
    let flat = |table: &DeTable<'_>| -> Vec<(String, String, String)> {
        let mut all = Vec::new();
        for (name, keys) in table {
            let DeValue::Table(keys) = keys.get_ref() else {
                all.push((
                    name.get_ref().to_string(),
                    String::new(),
                    canonical_form(keys.get_ref()),
                ));
                continue;
            };
            for (inner, value) in keys {
                if name.get_ref() != section || inner.get_ref() != key {
                    let value = canonical_form(value.get_ref());
                    all.push((name.get_ref().to_string(), inner.get_ref().to_string(), value));
                }
            }
        }
        all
    };
    let wanted = written.and_then(|written| {
        let text = format!("v = {written}");
        let table = DeTable::parse(&text).ok()?;
        table.get_ref().get("v").map(|value| canonical_form(value.get_ref()))
    });
    let found = find(after, section, key).map(|value| canonical_form(value.get_ref()));
    flat(before) == flat(after) && found.is_some() == written.is_some() && found == wanted
}

/// Returns a value's canonical form, without spans.
fn canonical_form(value: &DeValue<'_>) -> String {
    match value {
        DeValue::Array(values) => {
            let parts: Vec<_> =
                values.iter().map(|value| canonical_form(value.get_ref())).collect();
            format!("{parts:?}")
        }
        DeValue::Table(keys) => {
            let pair = |(key, value): (&Spanned<_>, &Spanned<DeValue<'_>>)| {
                format!("{:?}={}", key.get_ref(), canonical_form(value.get_ref()))
            };
            let parts: Vec<_> = keys.iter().map(pair).collect();
            format!("{parts:?}")
        }
        DeValue::String(text) => format!("{text:?}"),
        DeValue::Integer(integer) => integer.to_string(),
        DeValue::Float(float) => float.to_string(),
        DeValue::Boolean(flag) => flag.to_string(),
        DeValue::Datetime(date) => date.to_string(),
    }
}

/// Replaces a file atomically: writes a temporary file, fsyncs it and renames it.
fn replace(file: &Path, contents: &[u8]) -> io::Result<()> {
    // Preserve a symlink and replace its target.
    let file = fs::canonicalize(file)?;
    let folder = file.parent().unwrap_or_else(|| Path::new("/"));
    let mut name = std::ffi::OsString::from(".");
    name.push(file.file_name().unwrap_or_default());
    name.push(".new");
    let beside = folder.join(name);
    let written = write_beside(&beside, &file, contents).and_then(|()| fs::rename(&beside, &file));
    if let Err(error) = written {
        let _leftover = fs::remove_file(&beside);
        return Err(error);
    }
    if cfg!(unix) { File::open(folder)?.sync_all() } else { Ok(()) }
}

fn write_beside(beside: &Path, file: &Path, contents: &[u8]) -> io::Result<()> {
    // A crash may have left the temporary file. `create_new` never follows a symlink, and fails
    // if the name is still taken.
    let _absent = fs::remove_file(beside);
    let mut options = OpenOptions::new();
    options.write(true).create_new(true);
    #[cfg(unix)]
    std::os::unix::fs::OpenOptionsExt::mode(&mut options, 0o600);
    let mut new = options.open(beside)?;
    new.set_permissions(fs::metadata(file)?.permissions())?;
    new.write_all(contents)?;
    new.sync_all()
}
