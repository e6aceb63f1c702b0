//! Erases the files that are known to be a profile's, and records the others.
//!
//! A regular file with one of our names in one of our folders is ours. A file that a setting or a
//! symbolic link points to is ours only if its header says so, because the path may be a mistake.

use std::collections::BTreeSet;
use std::fs::{self, File, OpenOptions};
use std::io::{self, Read as _};
use std::path::{Path, PathBuf};

use super::{Deleted, file_name};
use crate::create::STORE_SUFFIXES;
use crate::files::{self, FileError, NEW_SUFFIX, STAGED_SUFFIX};
use crate::repair::{READING_SUFFIX, REPAIRED_SUFFIX, damaged_copies};
use crate::reserved::locate;
use crate::secure_delete::{self, ERASING_SUFFIX};
use crate::{identity_file, key_files, notes};

/// The longest chain of symbolic links that is followed.
const LINKS_MAX: usize = 40;
const SQLITE_MAGIC: &[u8] = b"SQLite format 3\0";
/// The `application_id` of a profile's database, and its offset in SQLite's header.
const DATABASE_ID: &[u8] = b"ttPF";
const DATABASE_ID_OFFSET: usize = 68;

/// The content that a file is expected to have.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum FileKind {
    Identity,
    Key,
    Note,
    Database,
    /// A file without a header that would identify it.
    Other,
}

impl FileKind {
    /// True if `path` is a regular file with this kind's header.
    pub(super) fn matches(self, path: &Path) -> bool {
        let mut header = Vec::new();
        // The identity file's secrets start before the end of a database's header.
        let length =
            if self == Self::Database { DATABASE_ID_OFFSET + DATABASE_ID.len() } else { 8 };
        let read = |file: File| file.take(length as u64).read_to_end(&mut header);
        if !path.is_file() || File::open(path).and_then(read).is_err() {
            return false;
        }
        match self {
            Self::Identity => header == identity_file::MAGIC,
            Self::Key => header == key_files::MAGIC,
            Self::Note => header == notes::MAGIC,
            Self::Database => {
                header.starts_with(SQLITE_MAGIC)
                    && header.get(DATABASE_ID_OFFSET..) == Some(DATABASE_ID)
            }
            Self::Other => false,
        }
    }
}

/// The state of one deletion. After an error it continues with the other files.
#[derive(Debug, Default)]
pub(super) struct Eraser {
    foreign: BTreeSet<PathBuf>,
    hard_linked: Vec<PathBuf>,
    first_error: Option<FileError>,
}

impl Eraser {
    /// Erases a file that has one of our names in one of our folders, with its temporary files.
    pub(super) fn own_file(&mut self, path: &Path, kind: FileKind) {
        if path.is_symlink() && !self.erase_if_recognised(&follow_links(path), kind) {
            self.leave(&follow_links(path));
        }
        // A link is the only way for a repeated run to find its target.
        if !path.is_symlink() || self.first_error.is_none() {
            self.erase_with_companions(path, kind);
        }
    }

    /// Erases the file that a setting names, if it is ours.
    pub(super) fn configured_file(&mut self, path: &Path, kind: FileKind) {
        let target = follow_links(path);
        if !self.erase_if_recognised(&target, kind) {
            self.leave(&target);
        } else if self.first_error.is_none() {
            self.erase_with_companions(path, kind);
        }
    }

    /// Erases the files in `folder` whose names `is_ours` accepts.
    pub(super) fn files_in(&mut self, folder: &Path, is_ours: fn(&str) -> bool, kind: FileKind) {
        let paths = self.list(folder);
        let names = paths.iter().filter_map(|path| file_name(path)).map(base_name);
        for name in names.filter(|name| is_ours(name)).collect::<BTreeSet<_>>() {
            self.own_file(&folder.join(name), kind);
        }
    }

    /// Removes files without overwriting them. They can be very large, and their keys are erased.
    pub(super) fn unlink_files_in(&mut self, folder: &Path, is_ours: fn(&str) -> bool) {
        let mut paths = self.list(folder);
        paths.retain(|path| file_name(path).is_some_and(is_ours) && !path.is_dir());
        for path in &paths {
            self.record(fs::remove_file(path).map_err(|error| FileError::unwritable(path, &error)));
        }
        if let Some(last) = paths.last() {
            let synced = files::sync_folder_of(last);
            self.record(synced.map_err(|error| FileError::unwritable(folder, &error)));
        }
    }

    /// Erases a folder that only torTalk or its Tor writes to. Links are not followed.
    pub(super) fn tree(&mut self, path: &Path) {
        if path.is_symlink() {
            self.leave(&follow_links(path));
        } else if path.is_dir() {
            self.list(path).iter().for_each(|entry| self.tree(entry));
            let removed = fs::remove_dir(path).and_then(|()| files::sync_folder_of(path));
            return self.record(removed.map_err(|error| FileError::unwritable(path, &error)));
        }
        self.wipe(path);
    }

    /// Removes one of our folders, or a link to it, unless it still has foreign files.
    pub(super) fn remove_folder_if_empty(&mut self, folder: &Path) {
        let left = self.list(folder);
        if left.is_empty() && fs::remove_dir(folder).is_err() && folder.is_symlink() {
            files::remove_quietly(folder);
        }
        left.iter().for_each(|path| self.leave(path));
    }

    /// Records a foreign file, or a folder unless files in it are recorded.
    pub(super) fn leave(&mut self, path: &Path) {
        // A path that leads through the profile directory would not outlast it.
        let path = locate(path);
        if !self.foreign.range(path.clone()..).next().is_some_and(|next| next.starts_with(&path)) {
            self.foreign.insert(path);
        }
    }

    pub(super) fn record(&mut self, result: Result<(), FileError>) {
        self.first_error = self.first_error.take().or_else(|| result.err());
    }

    pub(super) fn check(&self) -> Result<(), FileError> {
        self.first_error.clone().map_or(Ok(()), Err)
    }

    pub(super) fn into_result(self) -> Result<Deleted, FileError> {
        self.check()?;
        // A link's target may have been erased later, under its own name.
        let foreign = self.foreign.into_iter().filter(|path| path.symlink_metadata().is_ok());
        Ok(Deleted {
            foreign: foreign.collect(),
            hard_linked: self.hard_linked,
            is_in_key_store: false,
        })
    }

    /// Returns false if `path` is something else than a file of this kind or its remains.
    fn erase_if_recognised(&mut self, path: &Path, kind: FileKind) -> bool {
        let is_ours = match path.symlink_metadata() {
            Err(error) if error.kind() == io::ErrorKind::NotFound => kind != FileKind::Other,
            // An unreadable file may be ours, so the deletion must not count as complete.
            _ if kind != FileKind::Other
                && (path.is_file() || !path.exists())
                && let Err(error) = File::open(path) =>
            {
                let (path, reason) = (path.to_owned(), error.kind());
                self.record(Err(FileError::Unreadable { path, reason }));
                false
            }
            _ => kind.matches(path),
        };
        if is_ours {
            self.erase_with_companions(path, kind);
        }
        is_ours
    }

    fn erase_with_companions(&mut self, path: &Path, kind: FileKind) {
        let temporary = [NEW_SUFFIX, STAGED_SUFFIX].map(|end| files::hidden_sibling(path, end));
        let mut bases = vec![path.to_owned()];
        bases.extend(temporary);
        if kind != FileKind::Database {
            return bases.iter().for_each(|path| self.erase(path));
        }
        bases.extend([REPAIRED_SUFFIX, READING_SUFFIX].map(|end| files::with_suffix(path, end)));
        bases.extend(damaged_copies(path));
        for base in &bases {
            STORE_SUFFIXES.iter().for_each(|end| self.erase(&files::with_suffix(base, end)));
        }
    }

    /// Renames the file first, so that a repeated run recognises it without its header.
    fn erase(&mut self, path: &Path) {
        let marked = files::with_suffix(path, ERASING_SUFFIX);
        self.wipe(&marked);
        if !path.symlink_metadata().is_ok_and(|found| found.is_file()) || is_hard_linked(path) {
            return self.wipe(path);
        }
        match secure_delete::mark(path) {
            Ok(_) => self.wipe(&marked),
            // A full disk can refuse the new name.
            Err(_) => [path, &marked].into_iter().for_each(|path| self.wipe(path)),
        }
    }

    /// Overwrites and removes a file. Only removes a link or a socket, and ignores a folder.
    fn wipe(&mut self, path: &Path) {
        let Some(found) = path.symlink_metadata().ok().filter(|found| !found.is_dir()) else {
            return;
        };
        let mut overwritten = Ok(());
        if found.is_file() && is_hard_linked(path) {
            self.hard_linked.push(locate(path));
        } else if found.is_file() {
            overwritten = open_for_writing(path).and_then(|file| secure_delete::overwrite(&file));
        }
        let removed = match overwritten {
            // A full copy-on-write file system cannot overwrite, and never does so in place.
            Err(error) if error.kind() != io::ErrorKind::StorageFull => Err(error),
            _ => fs::remove_file(path).and_then(|()| files::sync_folder_of(path)),
        };
        self.record(removed.map_err(|error| FileError::unwritable(path, &error)));
    }

    fn list(&mut self, folder: &Path) -> Vec<PathBuf> {
        entries(folder).unwrap_or_else(|error| {
            if !matches!(error.kind(), io::ErrorKind::NotFound | io::ErrorKind::NotADirectory) {
                let (path, reason) = (folder.to_owned(), error.kind());
                self.record(Err(FileError::Unreadable { path, reason }));
            }
            Vec::new()
        })
    }
}

/// The name of the file that `name` is, is to replace, or was before its erasure began.
pub(super) fn base_name(name: &str) -> &str {
    let name = secure_delete::original_name(name).unwrap_or(name);
    files::temporary_for(name).unwrap_or(name)
}

/// The paths in a folder, sorted.
pub(super) fn entries(folder: &Path) -> io::Result<Vec<PathBuf>> {
    let paths = fs::read_dir(folder)?.map(|entry| Ok(entry?.path()));
    let mut paths = paths.collect::<io::Result<Vec<_>>>()?;
    paths.sort();
    Ok(paths)
}

/// The end of a chain of symbolic links. Unlike a canonical path, it need not exist.
pub(super) fn follow_links(path: &Path) -> PathBuf {
    let next = |link: &PathBuf| Some(link.parent()?.join(fs::read_link(link).ok()?));
    let chain = std::iter::successors(Some(path.to_owned()), next);
    chain.take(LINKS_MAX).last().unwrap_or_default()
}

#[cfg(unix)]
fn is_hard_linked(path: &Path) -> bool {
    path.metadata().is_ok_and(|found| std::os::unix::fs::MetadataExt::nlink(&found) > 1)
}

#[cfg(not(unix))]
fn is_hard_linked(path: &Path) -> bool {
    File::open(path).and_then(|file| files::link_count(&file)).is_ok_and(|links| links > 1)
}

/// Users write-protect their key files.
fn open_for_writing(path: &Path) -> io::Result<File> {
    #[cfg(unix)]
    let _open_reports_it =
        fs::set_permissions(path, std::os::unix::fs::PermissionsExt::from_mode(0o600));
    OpenOptions::new().write(true).open(path)
}
