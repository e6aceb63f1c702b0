//! A consistent snapshot of a profile that another process may be changing.
//!
//! The key files are read before and after the database is copied, and the attempt is repeated if
//! they differ. The result is a state that a crash could have left. Finally every part is opened
//! with the profile key, which fails if a key change has replaced some of the files.

use std::io;
use std::path::{Path, PathBuf};

use tortalk_model::UnixMillis;
use tortalk_model::entropy::Entropy;
use tortalk_records::StorageName;
use tortalk_settings::{SETTINGS_BYTES_MAX, SETTINGS_FILE, Settings};
use tortalk_sqlite::{CopyError, LiveDatabase, LockError, SqliteError, consolidate};
use tortalk_store::vault::ProfileKey;
use tortalk_store::{Store, StoreError};
use zeroize::Zeroizing;

use super::attached::AttachedFiles;
use super::contents::{Contents, Files, size_limit};
use super::scratch::Scratch;
use super::{BackupError, LostFile, Observer, Progress, Step, find_lost_files, report};
use crate::entropy::OsEntropy;
use crate::identity_file::{self, IdentityFile, Protection};
use crate::key_files::{self, ROTATION};
use crate::key_set::Secrets;
use crate::staging::Staged;
use crate::{FileError, OpenError, Owner, Passphrase, STORE_FILE, files, notes};

/// Attempts at a snapshot. One fails if the node writes 4 MiB, or a key file, while it runs.
const ATTEMPTS_MAX: usize = 32;

/// A profile that is unlocked for a backup.
///
/// If this process also runs the profile's node, drop the value only after stopping the node; see
/// [`LiveDatabase`].
pub struct BackupSource {
    pub(super) dir: PathBuf,
    settings: Settings,
    /// The identity file that `key` came from.
    identity: Zeroizing<Vec<u8>>,
    key: ProfileKey,
    secrets: Secrets,
    has_passphrase: bool,
    database: LiveDatabase,
}

/// A verified copy of a profile.
pub(super) struct Snapshot {
    pub(super) contents: Contents,
    /// The copy of the database, as a single file.
    pub(super) database: PathBuf,
    pub(super) attached: AttachedFiles,
    pub(super) lost: Vec<LostFile>,
    pub(super) is_of_linked_device: bool,
    _scratch: Scratch,
}

impl BackupSource {
    /// Unlocks the profile in `dir`, which may be in use. An unneeded passphrase is ignored.
    ///
    /// # Errors
    ///
    /// [`BackupError::Profile`] as for [`crate::open`], or a missing or unreadable database.
    pub fn open(dir: &Path, passphrase: Option<&Passphrase>) -> Result<Self, BackupError> {
        if !crate::is_profile_or_remains(dir) {
            return Err(OpenError::NotThere { dir: dir.to_owned() }.into());
        }
        let settings = Settings::load(&dir.join(SETTINGS_FILE)).map_err(OpenError::from)?;
        if is_changing_key(dir, &settings) {
            // Opening finishes a change that a crash has interrupted.
            match crate::open(dir, passphrase) {
                Ok(_) | Err(OpenError::Lock(LockError::InUse { .. })) => {}
                Err(error) => return Err(error.into()),
            }
        }
        let path = &settings.identity.path;
        let identity = files::read(path, identity_file::BYTES_MAX)?;
        let identity = identity.ok_or_else(|| crate::without_identity(dir, &settings))?;
        let unlocked = IdentityFile::parse(&identity).and_then(|file| {
            let (key, protection) = file.unlock(passphrase)?;
            Ok((file.secrets(&key)?, key, !matches!(protection, Protection::None)))
        });
        let (secrets, key, has_passphrase) =
            unlocked.map_err(|fault| OpenError::Identity { path: path.clone(), fault })?;
        let store = &settings.storage.path;
        let database = LiveDatabase::open(store).map_err(|error| match error.kind() {
            io::ErrorKind::NotFound => BackupError::DatabaseDamaged,
            _ => BackupError::unreadable(store, &error),
        })?;
        Ok(Self { dir: dir.to_owned(), settings, identity, key, secrets, has_passphrase, database })
    }

    /// Returns true if the profile has a passphrase.
    pub const fn has_passphrase(&self) -> bool {
        self.has_passphrase
    }

    pub(super) fn snapshot(
        &self,
        now: UnixMillis,
        entropy: &mut dyn Entropy,
        observer: Observer<'_>,
    ) -> Result<Snapshot, BackupError> {
        let scratch = Scratch::for_snapshot(&self.settings.storage.path)?;
        let database = scratch.path().join(STORE_FILE);
        let mut attempts = (0..ATTEMPTS_MAX).map(|_| self.try_copy(&database, observer));
        let mut files = attempts.find_map(Result::transpose).ok_or(BackupError::TooBusy)??;

        let identity = IdentityFile::new(&self.key, &self.secrets, &Protection::None, entropy);
        files.insert(identity_file::NAME.to_owned(), identity.to_bytes());
        let contents = Contents { created: now, had_passphrase: self.has_passphrase, files };
        report(observer, Step::Checking, 0, database.metadata().map_or(0, |file| file.len()))?;
        let checked = self.check(&contents, &database);
        let (names, lost, is_of_linked_device) = checked.map_err(|error| {
            if self.has_key_changed() { BackupError::KeyChanging } else { error }
        })?;
        let attached = AttachedFiles::list(&self.dir, names)?;
        Ok(Snapshot { contents, database, attached, lost, is_of_linked_device, _scratch: scratch })
    }

    /// Copies the database and returns the other files, or `None` if something changed meanwhile.
    fn try_copy(&self, copy: &Path, observer: Observer<'_>) -> Result<Option<Files>, BackupError> {
        let is_rotating = || self.dir.join(key_files::FOLDER).join(ROTATION).exists();
        let keys = self.read_folder(key_files::FOLDER)?;
        let mut progress = |done, total| observer(Progress { step: Step::Copying, done, total });
        match self.database.copy_to(copy, &mut progress) {
            Ok(()) => {}
            Err(CopyError::Cancelled) => return Err(BackupError::Cancelled),
            Err(CopyError::Replaced) => return Err(BackupError::KeyChanging),
            Err(CopyError::Write(fault)) => return Err(self.unwritable(fault)),
            Err(CopyError::Read(reason)) => {
                let path = self.settings.storage.path.clone();
                return Err(FileError::Unreadable { path, reason }.into());
            }
            Err(_) => return Ok(None),
        }
        // A replaced file is overwritten, so a single read could return its remains.
        let mut files = self.read_notes_and_settings()?;
        if files != self.read_notes_and_settings()?
            || keys != self.read_folder(key_files::FOLDER)?
        {
            return Ok(None);
        }
        if is_rotating() || !self.has_same_identity() {
            return Err(BackupError::KeyChanging);
        }
        files.extend(keys);
        Ok(Some(files))
    }

    fn read_notes_and_settings(&self) -> Result<Files, BackupError> {
        let mut all = self.read_folder(notes::FOLDER)?;
        let settings = files::read(&self.dir.join(SETTINGS_FILE), SETTINGS_BYTES_MAX as usize)?;
        all.extend(settings.map(|bytes| (SETTINGS_FILE.to_owned(), bytes)));
        Ok(all)
    }

    /// Reads the files of `keys/` or `notes/` that belong in a backup.
    fn read_folder(&self, folder: &str) -> Result<Files, FileError> {
        let mut all = Files::new();
        for name in files::names_in(&self.dir.join(folder))? {
            let path = format!("{folder}/{name}");
            let (Some(limit), Ok(_)) = (size_limit(&path), u8::try_from(path.len())) else {
                continue;
            };
            if let Some(mut bytes) = files::read(&self.dir.join(&path), limit)? {
                // A longer file is damaged, and stays so.
                bytes.truncate(limit);
                all.insert(path, bytes);
            }
        }
        Ok(all)
    }

    /// Checks everything that a restore will check, and removes the disappearing messages. Returns
    /// the attachments of the others, those of them that are lost, and true for a linked device.
    fn check(
        &self,
        contents: &Contents,
        database: &Path,
    ) -> Result<(Vec<StorageName>, Vec<LostFile>, bool), BackupError> {
        if contents.settings().is_none() {
            // The file was edited since `open`. Loading it gives the line of the error.
            Settings::load(&self.dir.join(SETTINGS_FILE)).map_err(OpenError::from)?;
            return Err(BackupError::TooBusy);
        }
        contents.keys()?;
        let opened = Store::open(database, self.key.clone(), Box::new(OsEntropy));
        let opened = opened.and_then(|mut store| {
            store.delete_timed_messages()?;
            let open = |name| std::fs::File::open(crate::attachments::path(&self.dir, name)).ok();
            let owner = Owner::read(&store, self.secrets.identity.public());
            Ok((store.file_names()?, find_lost_files(&store, open)?, matches!(owner, Ok(Some(_)))))
        });
        opened.and_then(|names| Ok(consolidate(database).map(|()| names)?)).map_err(|error| {
            match error {
                error if error.is_damage() => BackupError::DatabaseDamaged,
                StoreError::Fault(fault)
                | StoreError::Open(tortalk_sqlite::OpenError::Fault { fault, .. }) => {
                    self.unwritable(fault)
                }
                error => OpenError::Store(error).into(),
            }
        })
    }

    fn has_key_changed(&self) -> bool {
        !self.has_same_identity()
            || is_changing_key(&self.dir, &self.settings)
            || self.database.is_replaced()
    }

    fn has_same_identity(&self) -> bool {
        let now = files::read(&self.settings.identity.path, identity_file::BYTES_MAX);
        now.is_ok_and(|now| now.as_ref() == Some(&self.identity))
    }

    /// An error on the disk that holds the snapshot.
    fn unwritable(&self, fault: SqliteError) -> BackupError {
        let path = self.settings.storage.path.parent().unwrap_or(&self.dir).to_owned();
        FileError::Unwritable { path, fault }.into()
    }
}

/// True while a key change or an identity rotation has files to install. The database is staged
/// first and installed last.
fn is_changing_key(dir: &Path, settings: &Settings) -> bool {
    Staged::of(&settings.storage.path).exists()
        || dir.join(key_files::FOLDER).join(ROTATION).exists()
}
