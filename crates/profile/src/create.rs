//! Atomic profile creation.
//!
//! The marker file `creating` is created first and removed last, and `identity.bin` is written
//! last. Anything a crash leaves behind is therefore safe to discard, because none of its secrets
//! was ever used.

use std::ffi::OsStr;
use std::fs;
use std::io;
use std::path::{Path, PathBuf};

use tortalk_keys::invite::Invite;
use tortalk_keys::recovery::Code;
use tortalk_keys::{IdentitySecret, name};
use tortalk_model::UnixMillis;
use tortalk_model::entropy::{self, Entropy};
use tortalk_settings::{SETTINGS_FILE, Settings, TEMPLATE, Value};
use tortalk_sqlite::{DirLock, LOCK_FILE};
use tortalk_store::Store;
use tortalk_store::vault::ProfileKey;
use zeroize::{Zeroize, ZeroizeOnDrop};

use super::backup::{ASIDE_SUFFIX, RESTORE_FOLDER};
use super::deletion::DELETED_FILE;
use super::error::CreateError;
use super::files::{self, Created, FileError};
use super::identity_file::{IdentityFile, Protection};
use super::key_files::{self, KeyFiles};
use super::passphrase::{Argon2Cost, Passphrase};
use super::{CREATING_FILE, KeySet, Profile, STORE_FILE, SystemKey, notes, reserved};
use crate::entropy::OsEntropy;

/// The start of the names of the desktop app's files in a profile directory.
pub(crate) const WINDOW_PREFIX: &str = "window.";

/// Parameters for a new profile.
pub struct NewProfile<'a> {
    /// The directory. Created if missing; may contain only settings.
    pub dir: &'a Path,
    /// The name in the user's card; empty for none.
    pub name: &'a str,
    /// The passphrase that protects the profile, if any.
    pub passphrase: Option<&'a Passphrase>,
    /// The cost of one passphrase guess.
    pub cost: Argon2Cost,
    /// Fixed key seeds. Random ones are generated without them.
    pub person: Option<&'a PersonSeeds>,
}

/// The seeds of a user's keys, for the published test identities of a conformance suite.
#[derive(Zeroize, ZeroizeOnDrop)]
pub struct PersonSeeds {
    /// Ed25519 seed of the identity key.
    pub identity: [u8; 32],
    /// Ed25519 seed of the intro mailbox.
    pub intro: [u8; 32],
    /// Ed25519 seed of the contact mailbox.
    pub contact: [u8; 32],
    /// Seed of the first sealing key.
    pub sealing: [u8; 32],
}

impl PersonSeeds {
    /// The short address of the identity, for a recovery sheet that precedes the profile.
    pub fn bare_address(&self) -> String {
        Invite::Bare { identity: IdentitySecret::from_seed(self.identity).public() }.to_text()
    }

    /// Generates random seeds.
    pub fn random(entropy: &mut dyn Entropy) -> Self {
        Self {
            identity: entropy::array(entropy),
            intro: entropy::array(entropy),
            contact: entropy::array(entropy),
            sealing: entropy::array(entropy),
        }
    }
}

/// Creates a profile: directory, settings, keys, an empty database and, last, the identity.
///
/// Existing settings are kept, except for the name.
///
/// # Errors
///
/// See [`CreateError`]. Created files are removed on a best-effort basis. An existing profile is
/// never touched.
pub fn create(
    new: &NewProfile<'_>,
    now: UnixMillis,
    entropy: &mut dyn Entropy,
) -> Result<Profile, CreateError> {
    create_with(new, None, now, entropy)
}

/// As [`create`], but `key` and the recovery code `code` protect the profile, whatever passphrase
/// is given. The caller has put `key` into the system's key store.
///
/// # Errors
///
/// As [`create`].
pub fn create_in_key_store(
    new: &NewProfile<'_>,
    key: SystemKey,
    code: &Code,
    now: UnixMillis,
    entropy: &mut dyn Entropy,
) -> Result<Profile, CreateError> {
    create_with(new, Some((key, code)), now, entropy)
}

fn create_with(
    new: &NewProfile<'_>,
    key_store: Option<(SystemKey, &Code)>,
    now: UnixMillis,
    entropy: &mut dyn Entropy,
) -> Result<Profile, CreateError> {
    name::check(new.name)?;
    if super::is_being_deleted(new.dir) {
        return Err(CreateError::Deleting { dir: new.dir.to_owned() });
    }
    if super::exists(new.dir) {
        return Err(CreateError::AlreadyThere { dir: new.dir.to_owned() });
    }
    refuse_other_folders(new.dir)?;
    if settings_origin(new.dir) == SettingsFile::Theirs {
        reserved::check(new.dir, &Settings::load(&new.dir.join(SETTINGS_FILE))?)?;
    }
    let folder = files::private_folder(new.dir)?;
    let lock = match DirLock::acquire(new.dir) {
        Ok(lock) => lock,
        Err(error) => {
            if folder == Created::Now {
                remove_folder(new.dir);
            }
            return Err(error.into());
        }
    };
    // Check again, because another process may have won the race before we took the lock.
    if super::exists(new.dir) {
        return Err(CreateError::AlreadyThere { dir: new.dir.to_owned() });
    }
    refuse_other_folders(new.dir)?;
    let settings = settings_origin(new.dir);
    let work = CreationGuard { dir: new.dir, folder, settings, store: None, done: false };
    build(new, key_store, lock, now, entropy, work)
}

fn build(
    new: &NewProfile<'_>,
    key_store: Option<(SystemKey, &Code)>,
    lock: DirLock,
    now: UnixMillis,
    entropy: &mut dyn Entropy,
    mut work: CreationGuard<'_>,
) -> Result<Profile, CreateError> {
    let dir = new.dir;
    files::replace(&dir.join(CREATING_FILE), b"")?;
    work.remove_secrets();

    let settings_path = dir.join(SETTINGS_FILE);
    if work.settings == SettingsFile::Ours {
        files::replace(&settings_path, TEMPLATE.as_bytes())?;
    }
    let mut settings = Settings::load(&settings_path)?;
    if !new.name.is_empty() && settings.user.username.as_deref() != Some(new.name) {
        let name = Value::Text(new.name.to_owned());
        settings = tortalk_settings::set(&settings_path, "user", "username", &name)?;
    }

    let key = ProfileKey::from_bytes(entropy::array(entropy));
    files::private_folder(&dir.join(key_files::FOLDER))?;
    let mut keys = KeySet::generate(KeyFiles::in_profile(dir), key, new.person, now, entropy)?;
    work.store = Some(settings.storage.path.clone()).filter(|path| !path.exists());
    drop(Store::create(&settings.storage.path, keys.key.clone(), Box::new(OsEntropy))?);

    let protection = match key_store {
        Some((key, code)) => {
            keys.set_recovery(code, entropy)?;
            Protection::key_store(key, code, entropy)
        }
        None => Protection::new(new.passphrase, new.cost, entropy),
    };
    let identity = IdentityFile::new(&keys.key, &keys.secrets, &protection, entropy);
    files::replace(&settings.identity.path, &identity.to_bytes())?;
    work.done = true;
    files::remove_quietly(&dir.join(CREATING_FILE));
    files::remove_quietly(&dir.join(DELETED_FILE));
    Ok(Profile {
        dir: dir.to_owned(),
        settings,
        protection: protection.into(),
        keys,
        _lock: Some(lock),
    })
}

/// Rejects a directory that contains unrelated files.
pub(crate) fn refuse_other_folders(dir: &Path) -> Result<(), CreateError> {
    let unreadable =
        |error: io::Error| FileError::Unreadable { path: dir.to_owned(), reason: error.kind() };
    let entries = match fs::read_dir(dir) {
        Ok(entries) => entries,
        Err(error) if error.kind() == io::ErrorKind::NotFound => return Ok(()),
        Err(error) => return Err(unreadable(error).into()),
    };
    // The user has chosen this directory before, and the deletion left its other files on purpose.
    let was_deleted = dir.join(DELETED_FILE).exists();
    if was_deleted && !super::can_be_deleted(dir) {
        return Ok(());
    }
    let was_at_work = dir.join(CREATING_FILE).exists();
    for entry in entries {
        let name = entry.map_err(unreadable)?.file_name();
        let is_secret = name == key_files::FOLDER || is_store_file(&name);
        if is_secret && !was_at_work {
            return Err(CreateError::Remains { dir: dir.to_owned() });
        }
        // The desktop app runs before its profile exists and keeps its own files here.
        let is_ours = [SETTINGS_FILE, LOCK_FILE, CREATING_FILE].iter().any(|ours| name == *ours)
            || name == RESTORE_FOLDER
            || (name == notes::FOLDER || name == crate::attachments::FOLDER) && was_at_work
            || name.to_str().is_some_and(|name| {
                name.strip_prefix(SETTINGS_FILE).is_some_and(|end| end.starts_with(ASIDE_SUFFIX))
                    || name.starts_with(WINDOW_PREFIX)
                    || name.starts_with('.') && name.ends_with(".new")
            });
        if !is_ours && !is_secret && name != "lost+found" && !was_deleted {
            return Err(CreateError::NotEmpty { dir: dir.to_owned() });
        }
    }
    Ok(())
}

/// The suffixes of a SQLite database and its auxiliary files.
pub(crate) const STORE_SUFFIXES: [&str; 4] = ["", "-wal", "-shm", "-journal"];

/// Returns true for the database and its auxiliary files.
fn is_store_file(name: &OsStr) -> bool {
    name.to_str()
        .and_then(|name| name.strip_prefix(STORE_FILE))
        .is_some_and(|rest| STORE_SUFFIXES.contains(&rest))
}

/// The origin of the directory's `settings.toml`.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
enum SettingsFile {
    Theirs,
    Ours,
}

fn settings_origin(dir: &Path) -> SettingsFile {
    if dir.join(SETTINGS_FILE).exists() { SettingsFile::Theirs } else { SettingsFile::Ours }
}

/// A guard that removes a partly created profile on drop.
struct CreationGuard<'a> {
    dir: &'a Path,
    folder: Created,
    settings: SettingsFile,
    /// The database's path, if it did not exist before.
    store: Option<PathBuf>,
    done: bool,
}

impl CreationGuard<'_> {
    /// Removes the keys and database of this attempt or of a crashed one.
    fn remove_secrets(&self) {
        self.store.iter().for_each(|store| remove_store(store));
        remove_unfinished(self.dir);
    }
}

impl Drop for CreationGuard<'_> {
    fn drop(&mut self) {
        if self.done {
            return;
        }
        self.remove_secrets();
        if self.settings == SettingsFile::Ours {
            files::remove_quietly(&self.dir.join(SETTINGS_FILE));
        }
        files::remove_quietly(&self.dir.join(CREATING_FILE));
        if self.folder == Created::Now {
            files::remove_quietly(&self.dir.join(LOCK_FILE));
            remove_folder(self.dir);
        }
    }
}

/// Removes the database, keys and notes of a profile whose creation or restore did not finish.
pub(crate) fn remove_unfinished(dir: &Path) {
    remove_store(&dir.join(STORE_FILE));
    let is_key_file: fn(&str) -> bool = key_files::is_ours;
    for (folder, is_ours) in [
        (key_files::FOLDER, is_key_file),
        (notes::FOLDER, notes::is_ours),
        (crate::attachments::FOLDER, crate::attachments::is_ours),
    ] {
        let folder = dir.join(folder);
        for name in files::names_in(&folder).unwrap_or_default() {
            if is_ours(files::temporary_for(&name).unwrap_or(&name)) {
                files::remove_quietly(&folder.join(name));
            }
        }
        remove_folder(&folder);
    }
}

fn remove_store(path: &Path) {
    STORE_SUFFIXES.iter().for_each(|end| files::remove_quietly(&files::with_suffix(path, end)));
}

/// Removes one of our directories if it is empty.
pub(crate) fn remove_folder(path: &Path) {
    if let Err(error) = fs::remove_dir(path) {
        tracing::debug!(path = %path.display(), %error, "cannot remove a folder");
    }
}
