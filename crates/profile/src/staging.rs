//! Staged files: replacements that wait beside their targets until a key change commits.

use std::collections::BTreeSet;
use std::fs::{self, File};
use std::io;
use std::path::{Path, PathBuf};

use super::files::{self, FileError, STAGED_SUFFIX};
use super::secure_delete;

/// The replacement for one file. It may not exist.
#[derive(Debug)]
pub(crate) struct Staged {
    path: PathBuf,
    target: PathBuf,
}

impl Staged {
    /// The replacement for `path`. A symbolic link is kept, and its target is replaced.
    pub(crate) fn of(path: &Path) -> Self {
        let target = files::resolve(path);
        Self { path: files::hidden_sibling(&target, STAGED_SUFFIX), target }
    }

    /// The existing replacements for files in `folder` that `is_ours` accepts, by file name.
    pub(crate) fn in_folder(
        folder: &Path,
        is_ours: fn(&str) -> bool,
    ) -> Result<Vec<(String, Self)>, FileError> {
        let names = files::names_in(folder)?;
        let names = names.iter().map(|name| files::unhide(name, STAGED_SUFFIX).unwrap_or(name));
        let names: BTreeSet<&str> = names.filter(|name| is_ours(name)).collect();
        let all = names.into_iter().map(|name| (name.to_owned(), Self::of(&folder.join(name))));
        Ok(all.filter(|(_, staged)| staged.exists()).collect())
    }

    pub(crate) fn path(&self) -> &Path {
        &self.path
    }

    pub(crate) fn target(&self) -> &Path {
        &self.target
    }

    /// Staged files are always regular files; anything else with the name is not ours.
    pub(crate) fn exists(&self) -> bool {
        self.path.symlink_metadata().is_ok_and(|found| found.is_file())
    }

    /// Writes the replacement durably.
    pub(crate) fn write(&self, bytes: &[u8]) -> Result<(), FileError> {
        files::write_new(&self.path, bytes)
            .and_then(|()| files::sync_folder_of(&self.path))
            .map_err(|error| FileError::unwritable(&self.target, &error))
    }

    /// Moves the replacement into place and overwrites the replaced file.
    pub(crate) fn install(&self) -> Result<(), FileError> {
        self.rename()?.finish()
    }

    /// The atomic half of [`Self::install`]. After an error the target is unchanged.
    pub(crate) fn rename(&self) -> Result<Replaced<'_>, FileError> {
        let old = files::replace_keeping_old(&self.target, || fs::rename(&self.path, &self.target))
            .map_err(|error| FileError::unwritable(&self.target, &error))?;
        Ok(Replaced { target: &self.target, old })
    }

    /// Erases the replacement. One that stays is found again by the next open.
    pub(crate) fn discard(&self) {
        if self.exists() {
            secure_delete::wipe_quietly(&self.path);
        }
    }
}

/// A file whose replacement has its name, though not durably yet.
#[must_use = "the rename is not durable before `finish`"]
pub(crate) struct Replaced<'a> {
    target: &'a Path,
    old: Option<File>,
}

impl Replaced<'_> {
    /// Makes the rename durable, then overwrites the old content as far as the disk allows.
    pub(crate) fn finish(self) -> Result<(), FileError> {
        files::sync_folder_of(self.target)
            .map_err(|error| FileError::unwritable(self.target, &error))?;
        if let Some(old) = &self.old
            && let Err(error) = overwrite_if_unlinked(old)
        {
            let path = self.target.display();
            tracing::warn!(%path, %error, "the replaced file was not overwritten");
        }
        Ok(())
    }
}

/// A file that still has a name is part of a hard-linked backup, which must stay usable.
fn overwrite_if_unlinked(file: &File) -> io::Result<()> {
    if files::link_count(file)? > 0 {
        return Ok(());
    }
    secure_delete::overwrite(file)
}
