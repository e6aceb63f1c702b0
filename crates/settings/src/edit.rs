//! Changing one thing in the file.

mod examples;
mod relays;
mod trusted;

use std::fs::{self, File, OpenOptions};
use std::io::{self, Write as _};
use std::path::{Path, PathBuf};
use std::sync::{Mutex, MutexGuard, PoisonError};

use toml::Spanned;
use toml::de::{DeTable, DeValue};

use crate::document::{find, find_key, section_spans, shown, table};
use crate::settings::{KNOWN, SETTINGS_BYTES_MAX, read_text};
use crate::{Encoding, HostPort, RelayUrl, Settings, SettingsError, TrustedNetwork};

/// A value to write.
#[derive(Debug, Clone, PartialEq, Eq)]
#[non_exhaustive]
pub enum Value {
    /// `true` or `false`.
    Flag(bool),
    /// A whole number.
    Number(i64),
    /// A text; what needs it is escaped.
    Text(String),
    /// A list of texts.
    List(Vec<String>),
}

/// One change of the file.
///
/// Every other byte stays as it is: comments, order and blank lines. Only the line with which
/// [`TEMPLATE`](crate::TEMPLATE) shows a key gives its place to the key itself.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum Change {
    /// This value holds from now on.
    Set {
        /// The section.
        section: String,
        /// The key.
        key: String,
        /// The value.
        value: Value,
    },
    /// The default holds from now on: the line is taken out.
    Reset {
        /// The section.
        section: String,
        /// The key.
        key: String,
    },
    /// One more relay, behind all others.
    AddRelay {
        /// Where it is, as a person writes it.
        url: String,
        /// Whether others may listen on the way to it.
        insecure: bool,
    },
    /// A relay less, wherever it stands.
    RemoveRelay {
        /// Where it is.
        url: String,
    },
    /// A network that is trusted from now on.
    Trust(TrustedNetwork),
    /// A network that is trusted no more.
    Distrust(TrustedNetwork),
}

impl Change {
    /// The settings as the file would have them. Nothing is written.
    ///
    /// # Errors
    ///
    /// As [`Change::write`], but for [`SetError::Unwritable`].
    pub fn check(&self, file: &Path) -> Result<Settings, SetError> {
        let new = self.text(&read_text(file)?.0)?;
        Ok(Settings::parse(&new)?.in_folder(file.parent().unwrap_or_else(|| Path::new(""))))
    }

    /// Writes it. The new file replaces the old one as a whole, so that a crash leaves
    /// one or the other. Returns the new settings, with paths as [`Settings::load`]
    /// gives them.
    ///
    /// # Errors
    ///
    /// See [`SetError`]. What is written is parsed first, and anything but exactly
    /// this change is refused.
    pub fn write(&self, file: &Path) -> Result<Settings, SetError> {
        let _one_at_a_time = one_at_a_time();
        let (old, encoding) = read_text(file)?;
        write(file, &self.text(&old)?, encoding)
    }

    /// The file's text with it.
    fn text(&self, old: &str) -> Result<String, SetError> {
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

/// Why a change was not written. The file is as it was.
#[derive(Debug, Clone, PartialEq, Eq, thiserror::Error)]
#[non_exhaustive]
pub enum SetError {
    /// The file has a mistake already, or would have one with this value.
    #[error(transparent)]
    Settings(#[from] SettingsError),
    /// The section is written in a way that cannot be changed in one place.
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
    /// None of the relays in the file is there.
    #[error("settings.toml: no relay {url} is configured: give the URL as it appears in the file")]
    NoSuchRelay {
        /// What was looked for, cut short.
        url: String,
    },
    /// The file could not be written.
    #[error("{}: cannot write the file ({reason})", path.display())]
    Unwritable {
        /// The file.
        path: PathBuf,
        /// What the system says.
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

/// Writes the key of a relay beside its address, or both where the address
/// stands in `[server]`, and leaves every other byte as it is. Returns the new
/// settings as [`set`] does.
///
/// # Errors
///
/// See [`SetError`].
pub fn pin_relay(file: &Path, url: &RelayUrl, key: &[u8; 32]) -> Result<Settings, SetError> {
    let _one_at_a_time = one_at_a_time();
    let (old, encoding) = read_text(file)?;
    write(file, &relays::with_key(&old, url, key)?, encoding)
}

/// Writes the onion service of a relay beside its address, in place of another one, and
/// leaves every other byte as it is. Returns the new settings as [`set`] does.
///
/// # Errors
///
/// See [`SetError`].
pub fn keep_onion(file: &Path, url: &RelayUrl, onion: &HostPort) -> Result<Settings, SetError> {
    let _one_at_a_time = one_at_a_time();
    let (old, encoding) = read_text(file)?;
    write(file, &relays::with_onion(&old, url, onion)?, encoding)
}

/// Held from reading the file to replacing it, so that two changes of one
/// process do not undo each other: relays are pinned all at the same time.
fn one_at_a_time() -> MutexGuard<'static, ()> {
    static EDITING: Mutex<()> = Mutex::new(());
    EDITING.lock().unwrap_or_else(PoisonError::into_inner)
}

/// Writes the text as the file was saved before.
fn write(file: &Path, new: &str, encoding: Encoding) -> Result<Settings, SetError> {
    let settings = Settings::parse(new)?;
    let bytes = encoding.bytes(new);
    if bytes.len() as u64 > SETTINGS_BYTES_MAX {
        // Nobody could read it again.
        return Err(SettingsError::TooLarge { max: SETTINGS_BYTES_MAX }.into());
    }
    replace(file, &bytes).map_err(|error| SetError::Unwritable {
        path: file.to_owned(),
        reason: error.kind().to_string(),
    })?;
    Ok(settings.in_folder(file.parent().unwrap_or_else(|| Path::new(""))))
}

/// The text with one value changed or added.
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
        None => match examples::filled_in(old, &before, section, key, &written) {
            Some(new) => new,
            None => insert(old, &before, section, &format!("{key} = {written}")),
        },
    };
    let form = || SetError::Form { section: shown(section), key: shown(key) };
    // A mistake in the value is the caller's, with its own line.
    Settings::parse(&new).map_err(|error| match error {
        SettingsError::Syntax { .. } | SettingsError::OutsideOfSection { .. } => form(),
        other => SetError::Settings(other),
    })?;
    let after = table(&new)?;
    if only_change(&before, &after, section, key, Some(&written)) { Ok(new) } else { Err(form()) }
}

/// The text without one value, and without the rest of its line but for a comment.
fn without_value(old: &str, section: &str, key: &str) -> Result<String, SetError> {
    Settings::parse(old)?;
    if !KNOWN.iter().any(|(known, keys)| *known == section && keys.contains(&key)) {
        // Whatever it would be: this says what is wrong with the name.
        return with_value(old, section, key, &Value::Flag(false));
    }
    let before = table(old)?;
    let Some((name, value)) = find_key(&before, section, key) else { return Ok(old.to_owned()) };
    let form = || SetError::Form { section: shown(section), key: shown(key) };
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

/// Where the line of a byte begins.
fn line_start(text: &str, at: usize) -> usize {
    text[..at].rfind('\n').map_or(0, |before| before + 1)
}

/// Where the line of a byte ends, its newline included.
fn line_end(text: &str, at: usize) -> usize {
    text[at..].find('\n').map_or(text.len(), |length| at + length + 1)
}

/// What this file ends its lines with.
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

/// Whether the two texts mean the same but for this one value, which is `written` in
/// the second or not there.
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
                all.push((name.get_ref().to_string(), String::new(), meaning(keys.get_ref())));
                continue;
            };
            for (inner, value) in keys {
                if name.get_ref() != section || inner.get_ref() != key {
                    let value = meaning(value.get_ref());
                    all.push((name.get_ref().to_string(), inner.get_ref().to_string(), value));
                }
            }
        }
        all
    };
    let wanted = written.and_then(|written| {
        let text = format!("v = {written}");
        let table = DeTable::parse(&text).ok()?;
        table.get_ref().get("v").map(|value| meaning(value.get_ref()))
    });
    let found = find(after, section, key).map(|value| meaning(value.get_ref()));
    flat(before) == flat(after) && found.is_some() == written.is_some() && found == wanted
}

/// A value without its place in the file.
fn meaning(value: &DeValue<'_>) -> String {
    match value {
        DeValue::Array(values) => {
            let parts: Vec<_> = values.iter().map(|value| meaning(value.get_ref())).collect();
            format!("{parts:?}")
        }
        DeValue::Table(keys) => {
            let pair = |(key, value): (&Spanned<_>, &Spanned<DeValue<'_>>)| {
                format!("{:?}={}", key.get_ref(), meaning(value.get_ref()))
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

/// Puts new contents in a file's place: written beside it, synced, renamed.
fn replace(file: &Path, contents: &[u8]) -> io::Result<()> {
    // A link stays one; what it points to is replaced.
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
