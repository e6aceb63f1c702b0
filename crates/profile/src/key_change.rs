//! Replaces the profile key, so that an old copy of the profile opens nothing written later.
//!
//! ```text
//! 1  stage    write `.<name>.rekey` beside the database, each key file, each note and the
//!             identity file, all under the new key, and sync them
//! 2  commit   rename the staged identity file into place
//! 3  install  rename the other staged files into place and overwrite the replaced ones
//! ```
//!
//! No journal is needed: a staged file opens with the key in the identity file exactly if the
//! change was committed. After a crash, [`super::open`] installs the staged files that open
//! and discards the others. Neither key is ever sealed under the other, except inside a note
//! of format 1 (see [`super::notes`]).

use std::fs;
use std::io;
use std::path::Path;
use std::sync::PoisonError;

use tortalk_mesh::OwnRecovery;
use tortalk_model::entropy::{self, Entropy};
use tortalk_settings::Settings;
use tortalk_store::vault::ProfileKey;
use tortalk_store::{Store, StoreError};

use super::Profile;
use super::create::STORE_SUFFIXES;
use super::error::{OpenError, PassphraseError};
use super::files::{self, FileError};
use super::identity_file::{IdentityFile, Protection};
use super::key_files::{self, KEY_CHANGE_DUE, KeyFiles, LAYOUT};
use super::notes::{self, Notes};
use super::passphrase::{Argon2Cost, Passphrase};
use super::recovery::{self, IdentityRotation};
use super::staging::Staged;
use crate::entropy::OsEntropy;

/// Below this many rows a key change is too short for a progress display.
const NOTICEABLE_ROWS: u64 = 20_000;

/// Progress of a change of the profile key.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
#[non_exhaustive]
pub struct KeyChangeProgress {
    /// Database rows re-encrypted so far.
    pub done: u64,
    /// All database rows. Once `done` reaches it, the old files are replaced and overwritten.
    pub total: u64,
}

impl KeyChangeProgress {
    /// The share of rows that are done, from 0 to 100.
    pub fn percent(self) -> u8 {
        let percent = self.done.saturating_mul(100).checked_div(self.total).unwrap_or(100);
        u8::try_from(percent).unwrap_or(100)
    }

    /// True if the database is large enough for a progress display to be useful.
    pub const fn is_noticeable(self) -> bool {
        self.total >= NOTICEABLE_ROWS
    }
}

/// A failed key change.
#[derive(Debug)]
pub(crate) enum KeyChangeFailure {
    /// Before the commit: the profile is unchanged.
    Unchanged(OpenError),
    /// After the commit: the next open finishes the change.
    Unfinished(OpenError),
}

impl From<KeyChangeFailure> for PassphraseError {
    fn from(failure: KeyChangeFailure) -> Self {
        match failure {
            KeyChangeFailure::Unchanged(OpenError::File(error @ FileError::Unwritable { .. })) => {
                Self::Write(error)
            }
            KeyChangeFailure::Unchanged(error) => Self::Open(error),
            KeyChangeFailure::Unfinished(error) => Self::Unfinished(error),
        }
    }
}

/// The data that is committed together with a new profile key.
#[derive(Clone, Copy)]
pub(crate) enum Also<'a> {
    Nothing,
    /// A new identity, whose secrets must never be on disk under the old key.
    Successor(&'a IdentityRotation),
    /// A new recovery code, which must be the one that opens the identity file.
    Recovery(&'a OwnRecovery),
}

impl Profile {
    /// Sets, changes or (with `None`) removes the passphrase, and re-encrypts the profile
    /// under a new profile key. Needs free space for a second copy of the database, which
    /// must not be open.
    ///
    /// A crash leaves either the old passphrase or the new one, with all data.
    ///
    /// # Errors
    /// See [`PassphraseError`].
    pub fn replace_passphrase(
        mut self,
        new: Option<&Passphrase>,
        cost: Argon2Cost,
        entropy: &mut dyn Entropy,
        progress: &mut dyn FnMut(KeyChangeProgress),
    ) -> Result<(), PassphraseError> {
        let protection = Protection::new(new, cost, entropy);
        Ok(self.change_key(protection, Also::Nothing, entropy, progress)?)
    }

    /// Runs a key change that `mark_due` has scheduled. If it cannot be staged, the profile
    /// stays usable and the change stays due.
    ///
    /// # Errors
    /// When the change was committed and could not be finished.
    pub fn change_key_if_due(&mut self) -> Result<(), OpenError> {
        if !self.keys.files.opens(KEY_CHANGE_DUE, &self.keys.key) {
            return Ok(());
        }
        match self.change_key(self.protection(), Also::Nothing, &mut OsEntropy, &mut |_| {}) {
            Ok(()) => Ok(()),
            Err(KeyChangeFailure::Unchanged(error)) => {
                tracing::warn!("the profile still uses its old storage key: {error}");
                Ok(())
            }
            Err(KeyChangeFailure::Unfinished(error)) => Err(error),
        }
    }

    /// Returns the identity file's current protection.
    pub(crate) fn protection(&self) -> Protection {
        self.protection.lock().unwrap_or_else(PoisonError::into_inner).clone()
    }

    /// Changes the profile key.
    pub(crate) fn change_key(
        &mut self,
        protection: Protection,
        also: Also<'_>,
        entropy: &mut dyn Entropy,
        progress: &mut dyn FnMut(KeyChangeProgress),
    ) -> Result<(), KeyChangeFailure> {
        let key = ProfileKey::from_bytes(entropy::array(entropy));
        let identity = Staged::of(&self.settings.identity.path);
        let file = IdentityFile::new(&key, &self.keys.secrets, &protection, entropy);
        let committed = self.stage_store(&key, progress).and_then(|was_copied| {
            self.keys.files.stage_all(&self.keys.key, &key, entropy)?;
            Notes::in_profile(&self.dir).stage_all(&self.keys.key, &key, entropy)?;
            match also {
                Also::Nothing => {}
                Also::Successor(successor) => successor.stage(&self.keys.files, &key, entropy)?,
                Also::Recovery(known) => recovery::stage(known, &self.keys, &key, entropy)?,
            }
            identity.write(&file.to_bytes())?;
            Ok((identity.rename()?, was_copied))
        });
        let (replaced, was_copied) = committed.map_err(|error| {
            discard_files(&self.dir, &self.settings, &self.keys.key);
            discard_store(&Staged::of(self.store_path()));
            KeyChangeFailure::Unchanged(error)
        })?;
        (self.keys.key, self.protection) = (key, protection.into());

        replaced
            .finish()
            .and_then(|()| install_files(&self.dir, &self.settings, &self.keys.key))
            .and_then(|_| install_store(&Staged::of(self.store_path())))
            .map_err(|error| KeyChangeFailure::Unfinished(error.into()))?;
        files::remove_quietly(&self.keys.files.path(KEY_CHANGE_DUE));
        // A successor starts like a restored copy: it asks contacts for missed messages.
        if !was_copied
            && !matches!(also, Also::Successor(_))
            && let Err(error) = self.record_location()
        {
            tracing::debug!(%error, "the next start will treat the profile as a copy");
        }
        Ok(())
    }

    /// Stages the database. Returns true if the profile is a copy that no node has run on yet.
    fn stage_store(
        &self,
        key: &ProfileKey,
        progress: &mut dyn FnMut(KeyChangeProgress),
    ) -> Result<bool, OpenError> {
        let mut store = self.open_store(&mut |_| {})?;
        let was_copied = store.location()?.is_some_and(|place| Some(place) != self.location());
        let staged = Staged::of(self.store_path());
        discard_store(&staged);
        let mut report = |done, total| progress(KeyChangeProgress { done, total });
        store.copy_with_key(staged.path(), key.clone(), &mut report)?;
        // Makes the removal of the copy's early write-ahead log durable.
        files::sync_folder_of(staged.path())
            .map_err(|error| FileError::unwritable(staged.target(), &error))?;
        Ok(was_copied)
    }

    /// Records the replaced files as the profile's own, or they would look like a restore.
    fn record_location(&self) -> Result<(), StoreError> {
        let mut store = open_store(self.store_path(), &self.keys.key)?;
        let Some(place) = self.location() else { return Ok(()) };
        store.begin()?;
        store.put_location(&place)?;
        store.commit()
    }
}

/// Schedules a key change for the next open or node start. The marker is sealed, so it stops
/// counting the moment the key changes.
pub(crate) fn mark_due(
    keys: &KeyFiles,
    key: &ProfileKey,
    entropy: &mut dyn Entropy,
) -> Result<(), FileError> {
    keys.write(KEY_CHANGE_DUE, &[LAYOUT], key, entropy)
}

/// Installs the staged key files and notes that open with `key`. Returns true if there were any.
pub(crate) fn install_files(
    dir: &Path,
    settings: &Settings,
    key: &ProfileKey,
) -> Result<bool, FileError> {
    let mut committed = staged_files(dir, key)?;
    committed.retain(|(_, opens)| *opens);
    if !committed.is_empty() {
        sync_commit(settings)?;
    }
    committed.iter().try_for_each(|(staged, _)| staged.install())?;
    Ok(!committed.is_empty())
}

/// Erases the staged files of a change that was not committed.
pub(crate) fn discard_files(dir: &Path, settings: &Settings, key: &ProfileKey) {
    Staged::of(&settings.identity.path).discard();
    match staged_files(dir, key) {
        Ok(all) => all.iter().filter(|(_, opens)| !opens).for_each(|(staged, _)| staged.discard()),
        Err(error) => tracing::warn!("{error}"),
    }
}

/// Installs or discards a staged database that a crash left. It is removed only if the
/// database in place is known to open.
pub(crate) fn resume_store(settings: &Settings, key: &ProfileKey) -> Result<(), OpenError> {
    let staged = Staged::of(&settings.storage.path);
    if !staged.exists() {
        return Ok(());
    }
    let probe = |path| open_store(path, key).map(drop);
    match (probe(staged.path()), probe(staged.target())) {
        (Ok(()), Err(_)) => {
            sync_commit(settings)?;
            install_store(&staged)?;
        }
        (Err(_), Ok(())) => discard_store(&staged),
        (Err(error), Err(StoreError::WrongKey { .. })) if !error.is_damage() => {
            return Err(error.into());
        }
        _ => {}
    }
    Ok(())
}

/// The process that committed may have died before the rename was durable.
fn sync_commit(settings: &Settings) -> Result<(), FileError> {
    let identity = files::resolve(&settings.identity.path);
    files::sync_folder_of(&identity).map_err(|error| FileError::unwritable(&identity, &error))
}

/// Returns the staged key files and notes, each with a flag that is true if it opens with `key`.
fn staged_files(dir: &Path, key: &ProfileKey) -> Result<Vec<(Staged, bool)>, FileError> {
    let mut all = Vec::new();
    for (name, staged) in Staged::in_folder(&dir.join(key_files::FOLDER), key_files::is_ours)? {
        let bytes = files::read(staged.path(), key_files::BYTES_MAX)?;
        all.push((staged, bytes.is_some_and(|bytes| key_files::open(&bytes, &name, key).is_ok())));
    }
    // An unreadable `notes/` must not keep the profile from opening; staging refuses it.
    let staged_notes = Staged::in_folder(Notes::in_profile(dir).folder(), notes::is_ours);
    for (_, staged) in staged_notes.unwrap_or_default() {
        let opens = notes::opens(staged.path(), key)?;
        all.push((staged, opens));
    }
    Ok(all)
}

fn install_store(staged: &Staged) -> Result<(), FileError> {
    let target = staged.target();
    // SQLite would replay a log of the old database into the new one.
    for end in STORE_SUFFIXES.iter().filter(|end| !end.is_empty()) {
        match fs::remove_file(files::with_suffix(target, end)) {
            Err(error) if error.kind() != io::ErrorKind::NotFound => {
                return Err(FileError::unwritable(target, &error));
            }
            _ => {}
        }
    }
    files::sync_folder_of(target).map_err(|error| FileError::unwritable(target, &error))?;
    staged.install()
}

/// Unlinking is enough: the only copy of its key is in the staged identity file.
fn discard_store(staged: &Staged) {
    for end in STORE_SUFFIXES.iter().rev() {
        files::remove_quietly(&files::with_suffix(staged.path(), end));
    }
}

fn open_store(path: &Path, key: &ProfileKey) -> Result<Store, StoreError> {
    Store::open(path, key.clone(), Box::new(OsEntropy))
}
