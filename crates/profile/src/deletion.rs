//! Deletes a whole profile, without its passphrase.
//!
//! ```text
//! 1  lock     the profile, and the copies of it that restores have moved aside
//! 2  mark     create `.deleting` in each; from here on none of them opens
//! 3  keys     erase every identity file, then the key files; the rest is now unreadable
//! 4  data     erase opened copies, databases, attachments, notes, working folders and Tor's state
//! 5  finish   erase the settings, then remove the marker, the lock and the directory
//! ```
//!
//! [`destroy_keys`] takes steps 2 and 3 ahead of the others, without waiting for the lock.
//!
//! The settings go last because they say where the identity and the database are, which a repeated
//! run must still know. If foreign files keep the directory from being removed, the marker becomes
//! `.deleted`, which lets [`crate::create`] use the directory although it is not empty.

mod eraser;
mod keys_first;

use std::fs::{self, File};
use std::path::{Path, PathBuf};

use tortalk_settings::{SAFETY_MARKER_FILE, SETTINGS_FILE, Settings, SettingsError};
use tortalk_sqlite::{DirLock, LOCK_FILE, LockError};

use crate::backup::{self, RESTORE_FOLDER, name_before_restore};
use crate::files::{self, FileError};
use crate::migration::MIGRATING_FILE;
use crate::{
    CREATING_FILE, ProtectedBy, SOCKET_FILE, STORE_FILE, SystemKeyId, attachments, create,
    identity_file, key_files, notes,
};
use eraser::{Eraser, FileKind, base_name, entries};
pub use keys_first::destroy_keys;

/// The marker that exists from the start of a deletion to its end. It holds the name of the
/// profile's entry in the system's key store, if any, because the identity file is erased first.
pub(crate) const DELETING_FILE: &str = ".deleting";
/// The marker of a directory in which a deletion has left only foreign files.
pub(crate) const DELETED_FILE: &str = ".deleted";

/// The directory of a private Tor, its state, and the other files in it (`tortalk-tor`).
const TOR_FOLDER: &str = "tor";
const TOR_DATA_FOLDER: &str = "data";
const TOR_FILES: [&str; 8] =
    ["control", "control-port", "links", "lock", "socks", "torrc", "torrc.defaults", "torrc.more"];
/// The desktop app's preferences, and the files by which a second start finds the running app.
const WINDOW_PREFERENCES: [&str; 3] = ["window.toml", "window.new", "window.guard"];
const WINDOW_LOCK: &str = "window.lock";
const WINDOW_SOCKET: &str = "window.sock";

/// The result of a complete deletion.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
#[non_exhaustive]
pub struct Deleted {
    /// Files and folders that were left, because they are not known to be torTalk's.
    pub foreign: Vec<PathBuf>,
    /// Files that were removed but not overwritten, because they have another hard link, as some
    /// backup programs make. Their content remains under that name.
    pub hard_linked: Vec<PathBuf>,
    /// True if the profile's key may remain in the system's key store, where it opens only copies
    /// that were made before. The host that removes the key sets this.
    pub is_in_key_store: bool,
}

/// An error deleting a profile. Except for [`Self::File`] and [`Self::StillOpen`], nothing has been
/// deleted.
#[derive(Debug, Clone, PartialEq, Eq, thiserror::Error)]
#[non_exhaustive]
pub enum DeleteError {
    /// The directory is missing or contains no profile.
    #[error("{}: no profile found, so nothing was deleted", dir.display())]
    NotThere {
        /// The folder.
        dir: PathBuf,
    },
    /// The profile or a copy of it is locked by another process or is not writable.
    #[error(transparent)]
    Lock(#[from] LockError),
    /// The settings are invalid, and the identity or the database is not in its default place.
    #[error("{0}; nothing was deleted, because the settings say where the profile's files are")]
    Settings(SettingsError),
    /// A file could not be erased. All others were attempted.
    #[error("{0}; the profile is not completely deleted: run `tortalk delete-everything` again")]
    File(FileError),
    /// The keys are destroyed, but the process that has the profile open does not stop.
    #[error(
        "{}: the keys are erased, but {} still has the profile open: end it, and run `tortalk \
         delete-everything` again",
        dir.display(),
        pid.map_or_else(|| "another process".to_owned(), |pid| format!("process {pid}"))
    )]
    StillOpen {
        /// The folder.
        dir: PathBuf,
        /// The id of that process, if it is known.
        pid: Option<u32>,
    },
}

/// Erases the profile in `dir` and its [`copies_before_restore`], keys first. Blocks while the
/// databases are overwritten. An interrupted call can be repeated.
///
/// # Errors
///
/// See [`DeleteError`].
pub fn delete_everything(dir: &Path) -> Result<Deleted, DeleteError> {
    if !can_be_deleted(dir) {
        return Err(DeleteError::NotThere { dir: dir.to_owned() });
    }
    let mut targets = vec![Target::lock(dir)?];
    for copy in copies_before_restore(dir) {
        targets.push(Target::lock(&copy)?);
    }
    let mut eraser = Eraser::default();
    mark_and_erase_keys(&targets, &mut eraser);
    targets.iter().for_each(|target| eraser.record(crate::erase_opened_copies(&target.dir)));
    targets.iter().for_each(|target| target.erase_data(&mut eraser));
    // The profile itself is last, so that a repeated call still finds the copies through it.
    for target in targets.into_iter().rev() {
        eraser.check().map_err(DeleteError::File)?;
        target.finish(&mut eraser);
    }
    eraser.into_result().map_err(DeleteError::File)
}

/// Marks a profile that another process has open as being deleted, so that this process does not
/// open it again when its node stops. Returns true if this call has set the mark.
pub fn announce_deletion(dir: &Path) -> bool {
    // With the mark, a deletion would go ahead although it cannot tell where the files are.
    let settings = Settings::load(&dir.join(SETTINGS_FILE));
    matches!(settings, Ok(_) | Err(SettingsError::Missing { .. }))
        && !is_being_deleted(dir)
        && write_marker(dir).is_ok()
}

/// Undoes [`announce_deletion`], after a failure that has deleted nothing.
///
/// # Errors
/// If the mark cannot be removed.
pub fn withdraw_deletion(dir: &Path) -> std::io::Result<()> {
    std::fs::remove_file(dir.join(DELETING_FILE))
}

/// Returns true if `dir` contains a profile or any remains of one.
pub fn can_be_deleted(dir: &Path) -> bool {
    let has = |name: &str| dir.join(name).exists();
    let has_own_file = |name, kind: FileKind| kind.matches(&dir.join(name));
    // `settings.toml` and `keys` are common names, so they alone prove nothing.
    is_being_deleted(dir)
        || has_key_files(dir)
        || has_own_file(identity_file::NAME, FileKind::Identity)
        || has_own_file(STORE_FILE, FileKind::Database)
        || has(CREATING_FILE) && has(LOCK_FILE)
        || Settings::load(&dir.join(SETTINGS_FILE))
            .is_ok_and(|settings| FileKind::Identity.matches(&settings.identity.path))
}

/// Returns true if a deletion of the profile in `dir` is running or was interrupted.
pub fn is_being_deleted(dir: &Path) -> bool {
    dir.join(DELETING_FILE).exists()
}

/// Returns the entry in the system's key store that the host removes after it has deleted the
/// profile in `dir`. The deletion may have begun.
pub fn system_key_to_remove(dir: &Path) -> Option<SystemKeyId> {
    if let Ok(ProtectedBy::KeyStore(id)) = crate::protection(dir) {
        return Some(id);
    }
    let marker = files::read(&dir.join(DELETING_FILE), size_of::<SystemKeyId>()).ok()??;
    marker.as_slice().try_into().ok().map(SystemKeyId)
}

/// Lists the profiles that restores into `dir` have moved aside.
pub fn copies_before_restore(dir: &Path) -> Vec<PathBuf> {
    let resolved = files::resolve(dir);
    let (Some(parent), Some(name)) = (resolved.parent(), file_name(&resolved)) else {
        return Vec::new();
    };
    let is_copy = |path: &PathBuf| {
        file_name(path).is_some_and(|other| was_moved_aside_from(other, name))
            && !path.is_symlink()
            && can_be_deleted(path)
    };
    entries(parent).unwrap_or_default().into_iter().filter(is_copy).collect()
}

fn has_key_files(dir: &Path) -> bool {
    let names = files::names_in(&dir.join(key_files::FOLDER)).unwrap_or_default();
    names.iter().any(|name| key_files::is_ours(base_name(name)))
}

fn write_marker(dir: &Path) -> std::io::Result<()> {
    let entry = system_key_to_remove(dir);
    files::write_new(&dir.join(DELETING_FILE), entry.as_ref().map_or(&[][..], |id| &id.0[..]))
}

fn mark_and_erase_keys(targets: &[Target], eraser: &mut Eraser) {
    // A full disk must not protect the keys. Erasing them frees the space for a second attempt.
    let unmarked: Vec<_> = targets.iter().filter(|target| target.mark().is_err()).collect();
    targets.iter().for_each(|target| target.erase_identity(eraser));
    targets.iter().for_each(|target| target.erase_keys(eraser));
    unmarked.iter().for_each(|target| eraser.record(target.mark()));
}

/// A profile directory that is to be deleted.
struct Target {
    dir: PathBuf,
    identity: PathBuf,
    store: PathBuf,
    /// `None` if another process has it open, so that only its keys may be erased.
    lock: Option<DirLock>,
}

impl Target {
    fn lock(dir: &Path) -> Result<Self, DeleteError> {
        Self::locate(dir, Some(DirLock::acquire(dir)?))
    }

    fn locate(dir: &Path, lock: Option<DirLock>) -> Result<Self, DeleteError> {
        let defaults = (dir.join(identity_file::NAME), dir.join(STORE_FILE));
        let (identity, store) = match Settings::load(&dir.join(SETTINGS_FILE)) {
            Ok(settings) => (settings.identity.path, settings.storage.path),
            Err(SettingsError::Missing { .. } | SettingsError::SafetyLost { .. }) => defaults,
            Err(_) if is_being_deleted(dir) || defaults.0.exists() && defaults.1.exists() => {
                defaults
            }
            Err(error) => return Err(DeleteError::Settings(error)),
        };
        Ok(Self { dir: dir.to_owned(), identity, store, lock })
    }

    fn mark(&self) -> Result<(), FileError> {
        let marker = self.dir.join(DELETING_FILE);
        let created = if marker.exists() { Ok(()) } else { write_marker(&self.dir) };
        created
            .and_then(|()| files::sync_folder_of(&marker))
            .map_err(|error| FileError::unwritable(&marker, &error))
    }

    /// Files with the default names are erased even if the settings now name others.
    fn erase_identity(&self, eraser: &mut Eraser) {
        let default = self.dir.join(identity_file::NAME);
        eraser.own_file(&default, FileKind::Identity);
        if self.identity != default {
            eraser.configured_file(&self.identity, FileKind::Identity);
        }
        let restoring = self.dir.join(RESTORE_FOLDER);
        if !restoring.is_symlink() {
            eraser.own_file(&restoring.join(identity_file::NAME), FileKind::Identity);
        }
    }

    fn erase_keys(&self, eraser: &mut Eraser) {
        eraser.files_in(&self.dir.join(key_files::FOLDER), key_files::is_ours, FileKind::Key);
    }

    fn erase_data(&self, eraser: &mut Eraser) {
        self.remove_barriers();
        let default = self.dir.join(STORE_FILE);
        for store in [&self.store, &default] {
            eraser.tree(&backup::snapshot_folder(&eraser::follow_links(store)));
        }
        eraser.own_file(&default, FileKind::Database);
        if self.store != default {
            eraser.configured_file(&self.store, FileKind::Database);
        }
        for name in attachments::list_parts(&self.dir) {
            attachments::remove_part(&self.dir, name);
        }
        eraser.unlink_files_in(&self.dir.join(attachments::FOLDER), attachments::is_ours);
        eraser.files_in(&self.dir.join(notes::FOLDER), notes::is_ours, FileKind::Note);
        eraser.tree(&self.dir.join(RESTORE_FOLDER));
        let tor = self.dir.join(TOR_FOLDER);
        eraser.tree(&tor.join(TOR_DATA_FOLDER));
        eraser.files_in(&tor, |name| TOR_FILES.contains(&name), FileKind::Other);
        let is_ours = |name: &str| {
            [SOCKET_FILE, CREATING_FILE, MIGRATING_FILE, DELETED_FILE, SAFETY_MARKER_FILE]
                .contains(&name)
                || WINDOW_PREFERENCES.contains(&name)
                || was_moved_aside_from(name, SETTINGS_FILE)
        };
        eraser.files_in(&self.dir, is_ours, FileKind::Other);
        let window_lock = File::open(self.dir.join(WINDOW_LOCK));
        if !window_lock.is_ok_and(|lock| lock.try_lock().is_err()) {
            let is_ours = |name: &str| [WINDOW_LOCK, WINDOW_SOCKET].contains(&name);
            eraser.files_in(&self.dir, is_ours, FileKind::Other);
        }
    }

    fn finish(self, eraser: &mut Eraser) {
        eraser.own_file(&self.dir.join(SETTINGS_FILE), FileKind::Other);
        if eraser.check().is_err() {
            return;
        }
        for folder in [key_files::FOLDER, notes::FOLDER, attachments::FOLDER, TOR_FOLDER] {
            eraser.remove_folder_if_empty(&self.dir.join(folder));
        }
        let mut left = entries(&self.dir).unwrap_or_default();
        let expected = [DELETING_FILE, LOCK_FILE, WINDOW_LOCK, WINDOW_SOCKET, "lost+found"];
        left.retain(|path| !file_name(path).is_some_and(|name| expected.contains(&name)));
        let marker = self.dir.join(DELETING_FILE);
        let unmarked = if left.is_empty() {
            fs::remove_file(&marker)
        } else {
            fs::rename(&marker, self.dir.join(DELETED_FILE))
        };
        let unmarked = unmarked.and_then(|()| files::sync_folder_of(&marker));
        eraser.record(unmarked.map_err(|error| FileError::unwritable(&marker, &error)));
        left.iter().for_each(|path| eraser.leave(path));
        files::remove_quietly(&self.dir.join(LOCK_FILE));
        // Windows may keep the name of an open file.
        drop(self.lock);
        create::remove_folder(&self.dir);
    }
}

/// True if one or more restores can have renamed `original` to `name`.
fn was_moved_aside_from(name: &str, original: &str) -> bool {
    let mut earlier = std::iter::successors(name_before_restore(name), |n| name_before_restore(n));
    earlier.any(|name| name == original)
}

fn file_name(path: &Path) -> Option<&str> {
    path.file_name()?.to_str()
}
