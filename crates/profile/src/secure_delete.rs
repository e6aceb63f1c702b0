//! Secure deletion: overwrites a file before unlinking it.
//!
//! ```text
//! 1  rename to `<name>.erasing`, sync the folder     from here on it is not a key
//! 2  overwrite in place with random bytes, sync
//! 3  overwrite in place with zeros, sync
//! 4  unlink, sync the folder
//! ```
//!
//! Nothing is overwritten until step 1 is durable, so a crash leaves either an intact key or a file
//! marked as partly erased, for which [`finish`] resumes at step 2. A file is never truncated,
//! because that would free its blocks with their content intact.

use std::fs::{self, File, OpenOptions};
use std::io::{self, Seek as _, SeekFrom, Write as _};
use std::path::{Path, PathBuf};

use tortalk_model::entropy::Entropy;

use super::files::{self, FileError};
use crate::entropy::OsEntropy;

pub(crate) const ERASING_SUFFIX: &str = ".erasing";
/// Bytes overwritten with one system call.
const BLOCK_BYTES: usize = 64 * 1024;

/// A discarded key file that has yet to be erased.
#[derive(Debug)]
pub(crate) struct MarkedFile(PathBuf);

/// Step 1. The file is unchanged unless this succeeds.
pub(crate) fn mark(path: &Path) -> Result<MarkedFile, FileError> {
    let marked = files::with_suffix(path, ERASING_SUFFIX);
    let renamed = match fs::rename(path, &marked) {
        // Either an earlier attempt renamed it and then failed to sync the directory, or it was
        // removed externally.
        Err(error) if error.kind() == io::ErrorKind::NotFound => Ok(()),
        other => other,
    };
    renamed
        .and_then(|()| files::sync_folder_of(&marked))
        .map_err(|error| FileError::unwritable(path, &error))?;
    Ok(MarkedFile(marked))
}

impl MarkedFile {
    /// Steps 2 to 4. [`finish`] retries after a failure.
    // req: SEA-44, SEA-50
    pub(crate) fn erase(self) -> Result<(), FileError> {
        wipe(&self.0).map_err(|error| FileError::unwritable(&self.0, &error))
    }
}

/// Erases the leftovers of a crash or error: partly erased files, and temporary files that were
/// never renamed.
///
/// Only touches leftovers whose original name `is_ours` accepts. Requires that nothing else writes
/// to the directory. Tries all files and returns the first error.
// req: SEA-51
pub(crate) fn finish(folder: &Path, is_ours: fn(&str) -> bool) -> Result<(), FileError> {
    let mut result = Ok(());
    for name in files::names_in(folder)? {
        let original = original_name(&name).or_else(|| files::unhide(&name, files::NEW_SUFFIX));
        if original.is_some_and(is_ours) {
            let path = folder.join(&name);
            let done = wipe(&path).map_err(|error| FileError::unwritable(&path, &error));
            result = result.and(done);
        }
    }
    result
}

/// The name that a file had before [`mark`], if `name` is that of a marked file.
pub(crate) fn original_name(name: &str) -> Option<&str> {
    name.strip_suffix(ERASING_SUFFIX)
}

/// Overwrites and unlinks a file that does not have a key's name. After a failure it is left for
/// [`finish`].
pub(crate) fn wipe_quietly(path: &Path) {
    match wipe(path) {
        Err(error) if error.kind() != io::ErrorKind::NotFound => {
            tracing::debug!(path = %path.display(), %error, "cannot erase a file yet");
        }
        _ => {}
    }
}

fn wipe(path: &Path) -> io::Result<()> {
    // A key may be a symlink created by the user, but our temporary files never are.
    let name = path.file_name().and_then(|name| name.to_str());
    if !(name.and_then(files::temporary_for).is_some() && path.is_symlink())
        && let Ok(target) = fs::canonicalize(path)
        && target.is_file()
    {
        overwrite(&OpenOptions::new().write(true).open(&target)?)?;
        fs::remove_file(&target)?;
        files::sync_folder_of(&target)?;
    }
    match fs::remove_file(path) {
        Err(error) if error.kind() == io::ErrorKind::NotFound => Ok(()),
        Err(error) => Err(error),
        Ok(()) => files::sync_folder_of(path),
    }
}

/// Steps 2 and 3, on a file that may already be unlinked.
pub(crate) fn overwrite(mut file: &File) -> io::Result<()> {
    let length = file.metadata()?.len();
    let fills: [fn(&mut [u8]); 2] = [|block| OsEntropy.fill(block), |block| block.fill(0)];
    for fill in fills {
        file.seek(SeekFrom::Start(0))?;
        let mut block = vec![0; BLOCK_BYTES];
        let mut left = length;
        while left > 0 {
            let block = &mut block[..left.min(BLOCK_BYTES as u64) as usize];
            fill(block);
            file.write_all(block)?;
            left -= block.len() as u64;
        }
        file.sync_all()?;
    }
    Ok(())
}
