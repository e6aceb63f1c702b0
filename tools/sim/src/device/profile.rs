//! Operations on a stopped device's profile: copying, restoring, and changing its keys.

use std::fs;
use std::io;
use std::path::{Path, PathBuf};
use std::sync::Arc;

use tortalk_keys::recovery::Code;
use tortalk_keys::relay::RelayAddress;
use tortalk_mesh::Visibility;

use tortalk_profile::{
    Argon2Cost, KeySet, KeyStore as _, MemoryKeyStore, Passphrase, Profile, RecoveryError,
};
use tortalk_store::Store;

use super::direct::DirectSettings;
use super::pieces::Folder;
use super::{Device, Disk, internal_error};
use crate::rng::SimRng;
use crate::violation::{CheckFailure, CheckResult};

/// Suffixes of SQLite's sidecar files.
const SIDECAR_SUFFIXES: [&str; 2] = ["-wal", "-shm"];
/// Names in a profile directory.
const IDENTITY_FILE: &str = "identity.bin";
const KEYS_FOLDER: &str = "keys";
const STORE_FILE: &str = "store.sqlite";

/// A copy of a profile, including its settings.
#[derive(Clone)]
pub(crate) struct ProfileCopy {
    store: PathBuf,
    attachments: Folder,
    key_files: MemoryKeyStore,
    passphrase: Option<String>,
    relays: Vec<RelayAddress>,
    visibility: Visibility,
    direct: DirectSettings,
}

/// The treatment of the sealing keys in a backup.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum SealingKeys {
    Included,
    /// As `docs/guide/backup.md` describes.
    Omitted,
}

impl Device {
    /// Copies the profile, replacing any earlier copy of this name.
    pub(crate) fn copy_profile(&self, name: &str) -> Result<ProfileCopy, CheckFailure> {
        let store = self.path.with_extension(name);
        copy_database(&self.path, &store).map_err(|e| internal_error(&e))?;
        Ok(ProfileCopy {
            store,
            attachments: self.attachments.clone(),
            key_files: MemoryKeyStore::clone(&self.key_files),
            passphrase: self.passphrase.clone(),
            relays: self.relays.clone(),
            visibility: self.visibility,
            direct: self.direct.clone(),
        })
    }

    /// Replaces the profile with a copy.
    pub(crate) fn install_profile(&mut self, copy: ProfileCopy) -> CheckResult {
        copy_database(&copy.store, &self.path).map_err(|e| internal_error(&e))?;
        (self.key_files, self.passphrase) = (Arc::new(copy.key_files), copy.passphrase);
        (self.relays, self.visibility) = (copy.relays, copy.visibility);
        (self.attachments, self.direct) = (copy.attachments, copy.direct);
        self.location += 1;
        Ok(())
    }

    /// Backs up the profile.
    pub(crate) fn back_up(&mut self, sealing_keys: SealingKeys) -> CheckResult {
        let copy = self.copy_profile("backup")?;
        for name in copy.key_files.names().map_err(|e| internal_error(&e))? {
            if sealing_keys == SealingKeys::Omitted && name.starts_with("sealing-") {
                copy.key_files.erase(&name).map_err(|e| internal_error(&e))?;
            }
        }
        self.backup = Some(copy);
        Ok(())
    }

    /// Deletes the timed messages in the backup, as `tortalk backup` does.
    pub(crate) fn delete_timed_messages_in_backup(&mut self) -> CheckResult {
        let Some(backup) = &self.backup else { return Ok(()) };
        let key = self.open_keys()?.profile_key().clone();
        let store = Store::open(&backup.store, key, Box::new(SimRng::new(self.dice.next())));
        store.and_then(|mut store| store.delete_timed_messages()).map_err(|e| internal_error(&e))
    }

    /// Restores the backup, or returns false if there is none.
    pub(crate) fn restore_backup(&mut self) -> Result<bool, CheckFailure> {
        let Some(backup) = self.backup.clone() else { return Ok(false) };
        self.install_profile(backup).map(|()| true)
    }

    /// Opens the key files.
    pub(crate) fn open_keys(&self) -> Result<KeySet, CheckFailure> {
        let passphrase = self.passphrase.clone().and_then(Passphrase::new);
        KeySet::open(self.key_files.clone(), passphrase.as_ref()).map_err(|e| internal_error(&e))
    }

    /// Sets a new passphrase, which re-encrypts the profile, unless the disk is full.
    #[allow(clippy::result_large_err, reason = "the profile crate's error, passed through")]
    pub(crate) fn change_passphrase(&mut self) -> CheckResult {
        if self.disk == Disk::Full {
            return Ok(());
        }
        let text = format!("passphrase {}", self.dice.next());
        let new = Passphrase::new(text.clone());
        let changed = self.in_directory(|profile, dice| {
            profile.replace_passphrase(new.as_ref(), Argon2Cost::MIN, dice, &mut |_| {})
        })?;
        self.passphrase = Some(text);
        changed.map_err(|e| internal_error(&e))
    }

    /// Moves to a new identity as `tortalk recovery stolen` does, and returns its recovery code.
    #[allow(clippy::result_large_err, reason = "the profile crate's error, passed through")]
    pub(crate) fn rotate_identity(
        &mut self,
        code: &Code,
    ) -> Result<Result<Code, RecoveryError>, CheckFailure> {
        let rotated = self.in_directory(|mut profile, dice| {
            let next = profile.prepare_successor(code, "", dice)?;
            let code = next.code().clone();
            profile.rotate_identity(next, dice, &mut |_| {}).map(|()| code)
        })?;
        // The rotation replaces the files from which a real profile's location is computed.
        self.location += u64::from(rotated.is_ok());
        Ok(rotated)
    }

    /// Runs an operation that needs a real profile directory, and takes over its result.
    fn in_directory<T>(
        &mut self,
        operation: impl FnOnce(Profile, &mut SimRng) -> T,
    ) -> Result<T, CheckFailure> {
        let dir = self.path.with_extension("profile");
        self.export(&dir).map_err(|e| internal_error(&*e))?;
        let passphrase = self.passphrase.clone().and_then(Passphrase::new);
        let profile = tortalk_profile::open(&dir, passphrase.as_ref());
        let mut dice = SimRng::new(self.dice.next());
        let result = operation(profile.map_err(|e| internal_error(&e))?, &mut dice);
        self.import(&dir).map_err(|e| internal_error(&*e))?;
        Ok(result)
    }

    fn export(&self, dir: &Path) -> Result<(), Box<dyn core::error::Error>> {
        fs::create_dir_all(dir.join(KEYS_FOLDER))?;
        fs::write(dir.join("settings.toml"), "")?;
        for name in self.key_files.names()? {
            let folder = if name == IDENTITY_FILE { dir.to_owned() } else { dir.join(KEYS_FOLDER) };
            let bytes = self.key_files.read(&name, usize::MAX)?.unwrap_or_default();
            fs::write(folder.join(name), bytes)?;
        }
        Ok(copy_database(&self.path, &dir.join(STORE_FILE))?)
    }

    fn import(&mut self, dir: &Path) -> Result<(), Box<dyn core::error::Error>> {
        let files = MemoryKeyStore::default();
        files.replace(IDENTITY_FILE, &fs::read(dir.join(IDENTITY_FILE))?)?;
        for entry in fs::read_dir(dir.join(KEYS_FOLDER))? {
            let entry = entry?;
            files.replace(&entry.file_name().to_string_lossy(), &fs::read(entry.path())?)?;
        }
        self.key_files = Arc::new(files);
        copy_database(&dir.join(STORE_FILE), &self.path)?;
        Ok(fs::remove_dir_all(dir)?)
    }
}

/// Copies a closed database.
fn copy_database(from: &Path, to: &Path) -> io::Result<()> {
    for end in SIDECAR_SUFFIXES {
        let (from, to) = (with_suffix(from, end), with_suffix(to, end));
        if to.exists() {
            fs::remove_file(&to)?;
        }
        if from.exists() {
            fs::copy(&from, &to)?;
        }
    }
    fs::copy(from, to).map(|_| ())
}

fn with_suffix(path: &Path, end: &str) -> PathBuf {
    let mut name = path.as_os_str().to_owned();
    name.push(end);
    name.into()
}
