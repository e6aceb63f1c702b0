//! Destroys a profile's keys without waiting for a process that has it open.
//!
//! That process may be hung, or of an earlier release, so it cannot be asked to stop writing. The
//! file system refuses its writes instead: `keys/` is removed, and folders take the names of the
//! temporary files through which every identity file is written.

use std::fs;
use std::path::{Path, PathBuf};

use tortalk_sqlite::{DirLock, LockError};

use super::eraser::Eraser;
use super::{
    DeleteError, Deleted, Target, can_be_deleted, copies_before_restore, is_being_deleted,
};
use crate::files::{self, NEW_SUFFIX, STAGED_SUFFIX};
use crate::key_files;
use crate::secure_delete::ERASING_SUFFIX;

/// Each pass erases what the other process has written during the one before.
const PASSES_MAX: usize = 4;

/// Erases the identity files and keys of the profile in `dir` and its [`copies_before_restore`],
/// even if they are in use. From then on none of them opens, and [`super::delete_everything`]
/// erases the rest.
///
/// # Errors
///
/// See [`DeleteError`], except that a profile in use is no error.
pub fn destroy_keys(dir: &Path) -> Result<Deleted, DeleteError> {
    if !can_be_deleted(dir) {
        return Err(DeleteError::NotThere { dir: dir.to_owned() });
    }
    let mut targets = vec![Target::lock_if_free(dir)?];
    for copy in copies_before_restore(dir) {
        targets.push(Target::lock_if_free(&copy)?);
    }
    // Its holder may be another deletion, which would report the barriers as foreign files.
    targets.retain(|target| target.lock.is_some() || !target.has_lost_its_keys());
    let mut eraser = Eraser::default();
    super::mark_and_erase_keys(&targets, &mut eraser);
    for target in targets.iter().filter(|target| target.lock.is_none()) {
        for _ in 0..PASSES_MAX {
            let is_barred = target.bar_writes(&mut eraser);
            target.erase_identity(&mut eraser);
            target.erase_keys(&mut eraser);
            if is_barred {
                break;
            }
        }
    }
    eraser.into_result().map_err(DeleteError::File)
}

impl Target {
    fn lock_if_free(dir: &Path) -> Result<Self, DeleteError> {
        match DirLock::acquire(dir) {
            Err(LockError::InUse { .. }) => Self::locate(dir, None),
            lock => Self::locate(dir, Some(lock?)),
        }
    }

    fn has_lost_its_keys(&self) -> bool {
        // An interrupted erasure leaves the file under this name.
        let unfinished = files::with_suffix(&self.identity, ERASING_SUFFIX);
        is_being_deleted(&self.dir)
            && !self.identity.exists()
            && !unfinished.exists()
            && !super::has_key_files(&self.dir)
    }

    /// Returns true if neither the identity nor a key can be written any more.
    fn bar_writes(&self, eraser: &mut Eraser) -> bool {
        let keys = self.dir.join(key_files::FOLDER);
        eraser.remove_folder_if_empty(&keys);
        let barred = self.barriers().map(|path| fs::create_dir(&path).is_ok() || path.is_dir());
        !keys.exists() && !barred.contains(&false)
    }

    /// Requires the lock.
    pub(super) fn remove_barriers(&self) {
        // A write that was under way can have renamed one to the identity file's name.
        for path in self.barriers().iter().chain([&self.identity]) {
            let _not_a_barrier = fs::remove_dir(path);
        }
    }

    fn barriers(&self) -> [PathBuf; 2] {
        [NEW_SUFFIX, STAGED_SUFFIX].map(|end| files::hidden_sibling(&self.identity, end))
    }
}
