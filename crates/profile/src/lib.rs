//! The profile: one user's directory and the secrets in it.
//!
//! ```text
//! settings.toml        the user's settings (tortalk-settings)
//! identity.bin         the identity, sealed under the profile key (`identity_file`)
//! keys/                one file per key, sealed under the profile key (`key_files`)
//!   intro.mailbox        the mailbox key for strangers
//!   address.mailbox      supersedes it after an address renewal
//!   contact.mailbox      the mailbox key for contacts
//!   retired-<id>.mailbox a former mailbox key, used until its envelopes have expired
//!   sealing-<id>.seed    the seed of one sealing key; excluded from backups
//!   onion.keys           onion service and client authorisation keys; created on first use
//!   recovery.known       the recovery data that cards publish (`recovery`)
//!   moving.person        exists only during an identity rotation
//!   seeds.due            the uptime for which each seed has been due for erasure
//!   key-change.due       exists only while a change of the profile key is scheduled
//!   <name>.erasing       a discarded key, erased at the next start
//! notes/               private data of client programs (`notes`); created on first use
//!   <hash>.note          one note, sealed under the profile key
//! store.sqlite         contacts and messages (tortalk-store)
//! store.sqlite.damaged a database that was replaced (`repair`)
//! .<name>.rekey        staged beside each sealed file during a key change (`key_change`)
//! .store.sqlite.backup/, .restoring/   working folders, while a [`backup`] or restore runs
//! .opened-<id>         where a plaintext copy for another program is (`opened_copies`)
//! control.sock         exists while a node runs
//! lock                 excludes other processes
//! creating             exists only while `create` or a restore installs files
//! .migrating           exists only while the database is converted (`migration`)
//! .deleting, .deleted  exist during and after [`delete_everything`]
//! ```
//!
//! Files are replaced atomically: write a temporary file, sync it, rename it, sync the directory.
//! Expired keys are overwritten before they are unlinked (`secure_delete`). In memory, keys are
//! held by the [`Profile`] and by the keyrings it built. A directory that `create` did not finish
//! has no `identity.bin` and is not a profile. [`open`] writes only the lock until everything has
//! been read and validated, except to finish a committed change of key or identity. Files with
//! other names are never changed or removed.
//!
//! Without a passphrase or a [`SystemKey`], `identity.bin` holds the profile key in plaintext,
//! protected only by the directory's permissions.
//!
//! [`Profile`] is this directory. Its secrets, with their rotation, expiry and recovery, are a
//! [`KeySet`], which reaches its files only through the [`KeyStore`] trait. The engine needs only
//! the key set, so it also runs on hosts without a file system.
//!
//! This crate never opens a socket or reads a clock, and never logs a secret.
#![forbid(unsafe_code)]
#![deny(missing_docs)]

use std::fmt;
use std::path::{Path, PathBuf};
use std::sync::Mutex;

use tortalk_model::entropy::Entropy;
use tortalk_settings::{SETTINGS_FILE, Settings};
use tortalk_sqlite::DirLock;
use tortalk_store::vault::ProfileKey;

use entropy::OsEntropy;
use identity_file::{IdentityFile, Protection};
use key_files::KeyFiles;
use key_set::Secrets;
use notes::Notes;
use recovery::IdentityRotation;

pub mod access;
pub mod attachments;
pub mod backup;
mod compat;
mod create;
mod deletion;
pub mod entropy;
mod erasure;
mod error;
mod expiry_timer;
mod files;
mod identity_file;
mod key_change;
mod key_expiry;
mod key_files;
mod key_set;
mod key_shortcuts;
mod key_store;
mod location;
mod mailboxes;
mod migration;
mod notes;
mod onion_keys;
mod onion_urls;
mod opened_copies;
mod owner;
mod passphrase;
mod recovery;
mod repair;
mod reserved;
pub mod sealing;
mod secure_delete;
mod staging;
pub mod strength;
mod system_key;

pub use create::{NewProfile, PersonSeeds, create, create_in_key_store};
pub use deletion::{
    DeleteError, Deleted, announce_deletion, can_be_deleted, copies_before_restore,
    delete_everything, destroy_keys, is_being_deleted, system_key_to_remove, withdraw_deletion,
};
pub use erasure::{erase_file, overwrite_file};
pub use error::{
    CreateError, IdentityFault, MisspeltOnion, OpenError, PassphraseError, RecoveryError,
    ReservedPath,
};
pub use files::FileError;
pub use key_change::KeyChangeProgress;
pub use key_expiry::Erased;
pub use key_set::KeySet;
pub use key_store::{EraseError, KeyStore, MemoryKeyStore};
pub use migration::{MigrationProgress, migration_progress};
pub use notes::NoteError;
pub use onion_keys::OnionKeys;
pub use onion_urls::check_onions;
pub use opened_copies::{CopyFolder, erase_abandoned_copies, erase_opened_copies};
pub use owner::Owner;
pub use passphrase::{Argon2Cost, Passphrase};
pub use recovery::{PreparedSuccessor, generate_code};
pub use repair::{RepairError, Salvage};
pub use system_key::{ProtectedBy, SystemKey, SystemKeyId, protection};
pub use tortalk_store::{Count, Salvaged};

#[allow(deprecated, reason = "the re-export of a deprecated alias")]
pub use crate::compat::NextPerson;

/// The socket's file name in the profile directory.
pub const SOCKET_FILE: &str = "control.sock";
/// The database's default file name.
const STORE_FILE: &str = "store.sqlite";
/// The marker file that exists while `create` is running.
const CREATING_FILE: &str = "creating";

/// An open profile. The directory is locked until this is dropped.
pub struct Profile {
    dir: PathBuf,
    settings: Settings,
    /// Behind a mutex because `set_passphrase` takes `&self`.
    protection: Mutex<Protection>,
    keys: KeySet,
    /// `None` in a restore, whose working folder holds the lock.
    _lock: Option<DirLock>,
}

/// Opens the profile in `dir`.
///
/// Under the system's key store, `passphrase` is [`SystemKey::to_text`] or the recovery code.
/// An unneeded passphrase is ignored. Existing data is never modified, whatever the outcome, and
/// leftovers of an interrupted write are removed only after everything has been read. The exception
/// is an interrupted change of the profile key ([`Profile::replace_passphrase`]) or of the identity
/// ([`Profile::rotate_identity`]), which is finished first.
///
/// # Errors
///
/// The first failing check, in this order: directory or profile missing, in use, settings,
/// identity, passphrase, keys.
pub fn open(dir: &Path, passphrase: Option<&Passphrase>) -> Result<Profile, OpenError> {
    if !is_profile_or_remains(dir) {
        return Err(OpenError::NotThere { dir: dir.to_owned() });
    }
    let lock = DirLock::acquire(dir)?;
    if is_being_deleted(dir) {
        return Err(OpenError::Deleting { dir: dir.to_owned() });
    }
    // req: TOR-07
    let settings = Settings::load(&dir.join(SETTINGS_FILE))?;
    check_onions(&settings)?;
    reserved::check(dir, &settings)?;
    let identity_path = &settings.identity.path;
    let Some(bytes) = files::read(identity_path, identity_file::BYTES_MAX)? else {
        return Err(without_identity(dir, &settings));
    };
    let identity_error = |fault| OpenError::Identity { path: identity_path.clone(), fault };
    let file = IdentityFile::parse(&bytes).map_err(identity_error)?;
    let (key, protection) = file.unlock(passphrase).map_err(identity_error)?;
    let keys = KeyFiles::in_profile(dir);
    let was_committed = key_change::install_files(dir, &settings, &key)?;
    let secrets = match IdentityRotation::read(&keys, &key)? {
        Some(moving) => {
            // Released versions started an identity rotation without changing the profile key.
            if !was_committed {
                key_change::mark_due(&keys, &key, &mut OsEntropy)?;
            }
            moving.execute(&keys, &key, identity_path, &mut OsEntropy)?.0
        }
        None => file.secrets(&key).map_err(identity_error)?,
    };
    let mut keys = KeySet::load(keys, key, secrets)?;
    key_change::resume_store(&settings, &keys.key)?;
    key_change::discard_files(dir, &settings, &keys.key);
    for marker in [CREATING_FILE, deletion::DELETED_FILE, migration::MIGRATING_FILE] {
        files::remove_quietly(&dir.join(marker));
    }
    if let Err(error) = settings.record_safety(&dir.join(SETTINGS_FILE)) {
        tracing::warn!("cannot record the state of Safety: {error}");
    }
    keys.remove_leftovers();
    backup::remove_stale(dir, &settings.storage.path);
    Notes::in_profile(dir).finish_erasing();
    let mut profile = Profile {
        dir: dir.to_owned(),
        settings,
        protection: protection.into(),
        keys,
        _lock: Some(lock),
    };
    profile.change_key_if_due()?;
    Ok(profile)
}

/// Returns true if `dir` contains a profile: intact, damaged or partly deleted.
pub fn exists(dir: &Path) -> bool {
    dir.join(identity_file::NAME).exists()
        || is_being_deleted(dir)
        || Settings::load(&dir.join(SETTINGS_FILE))
            .is_ok_and(|settings| settings.identity.path.exists())
}

/// Returns true if the profile in `dir` requires a passphrase, or a [`SystemKey`] in its place.
/// Read-only, so the profile may be in use.
///
/// # Errors
///
/// The first failing check: settings, then identity.
pub fn needs_passphrase(dir: &Path) -> Result<bool, OpenError> {
    Ok(!opens_with(dir, None)?)
}

/// Returns true if `passphrase` unlocks the profile in `dir`. Read-only, so the profile may be in
/// use.
///
/// # Errors
///
/// As [`needs_passphrase`].
pub fn opens_with(dir: &Path, passphrase: Option<&Passphrase>) -> Result<bool, OpenError> {
    let (path, file) = IdentityFile::of_profile(dir)?;
    match file.unlock(passphrase) {
        Ok(_) => Ok(true),
        Err(
            IdentityFault::NeedsPassphrase
            | IdentityFault::WrongPassphrase
            | IdentityFault::NeedsKeyStore
            | IdentityFault::WrongRecoveryCode,
        ) => Ok(false),
        Err(fault) => Err(OpenError::Identity { path, fault }),
    }
}

/// Sets, changes or (with `None`) removes the passphrase of a profile.
///
/// Opens it and calls [`Profile::replace_passphrase`].
///
/// # Errors
/// See [`PassphraseError`].
pub fn change_passphrase(
    dir: &Path,
    old: Option<&Passphrase>,
    new: Option<&Passphrase>,
    entropy: &mut dyn Entropy,
) -> Result<(), PassphraseError> {
    open(dir, old)?.replace_passphrase(new, Argon2Cost::DEFAULT, entropy, &mut |_| {})
}

/// Returns the platform's default directory for the profile `name`, such as
/// `~/.local/share/torTalk/alice`.
///
/// Returns `None` if there is no home directory, or if `name` is not a single plain path component.
pub fn default_dir(name: &str) -> Option<PathBuf> {
    let plain = !name.is_empty()
        && !name.starts_with('.')
        && !name.contains(['/', '\\', ':'])
        && !name.chars().any(char::is_control);
    if !plain {
        return None;
    }
    let dirs = directories::BaseDirs::new()?;
    Some(dirs.data_local_dir().join("torTalk").join(name))
}

impl Profile {
    /// Returns the profile directory.
    pub fn dir(&self) -> &Path {
        &self.dir
    }

    /// The settings as they were when the profile was opened.
    pub const fn settings(&self) -> &Settings {
        &self.settings
    }

    /// Returns the key that seals all secrets in the profile.
    pub const fn key(&self) -> &ProfileKey {
        &self.keys.key
    }

    /// Returns the database's path.
    pub fn store_path(&self) -> &Path {
        &self.settings.storage.path
    }

    /// Returns a fingerprint of the profile's location for [`tortalk_store::Store::put_location`].
    /// It changes when the profile is copied or restored. `None` if the OS does not provide one.
    pub fn location(&self) -> Option<Vec<u8>> {
        location::fingerprint(&self.keys.files.path(key_files::INTRO), self.store_path())
    }

    /// The profile's secrets.
    pub const fn keys(&self) -> &KeySet {
        &self.keys
    }

    /// The profile's secrets, for rotating and erasing keys.
    pub const fn keys_mut(&mut self) -> &mut KeySet {
        &mut self.keys
    }

    /// Durably stores a client-defined note, replacing any with the same name. An empty note is
    /// deleted.
    ///
    /// # Errors
    ///
    /// See [`NoteError`]. A damaged note can be replaced.
    pub fn keep_note(
        &self,
        name: &str,
        note: &str,
        entropy: &mut dyn Entropy,
    ) -> Result<(), NoteError> {
        Notes::in_profile(&self.dir).write(name, note, self.key(), entropy)
    }

    /// Returns the note with this name, if any.
    ///
    /// # Errors
    ///
    /// See [`NoteError`].
    pub fn note(&self, name: &str) -> Result<Option<String>, NoteError> {
        Notes::in_profile(&self.dir).read(name, self.key())
    }
}

impl fmt::Debug for Profile {
    /// Prints only the directory.
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "Profile({})", self.dir.display())
    }
}

/// Returns true if `dir` contains any trace of a profile. An unrelated directory, or one with only
/// settings, must not even get a lock file.
fn is_profile_or_remains(dir: &Path) -> bool {
    if dir.join(deletion::DELETED_FILE).exists() {
        return can_be_deleted(dir);
    }
    [identity_file::NAME, key_files::FOLDER, CREATING_FILE, deletion::DELETING_FILE]
        .iter()
        .any(|name| dir.join(name).exists())
}

/// Returns the error for a directory without an identity.
fn without_identity(dir: &Path, settings: &Settings) -> OpenError {
    if dir.join(CREATING_FILE).exists() {
        OpenError::Unfinished { dir: dir.to_owned() }
    } else {
        OpenError::IdentityMissing { path: settings.identity.path.clone() }
    }
}

#[cfg(test)]
mod tests;
