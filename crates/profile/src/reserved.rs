//! Keeps `identity.path` and `storage.path` away from files that a profile overwrites or erases.

use std::path::{Path, PathBuf};

use tortalk_settings::{SETTINGS_FILE, Settings};
use tortalk_sqlite::LOCK_FILE;

use super::create::STORE_SUFFIXES;
use super::error::ReservedPath;
use super::repair::{READING_SUFFIX, REPAIRED_SUFFIX};
use super::{CREATING_FILE, attachments, files, key_files, notes, secure_delete};
use crate::SOCKET_FILE;

/// Checks that neither setting names a file that the profile uses for something else.
pub(crate) fn check(dir: &Path, settings: &Settings) -> Result<(), ReservedPath> {
    let (identity, store) = (&settings.identity.path, &settings.storage.path);
    for (setting, path, other) in
        [("identity.path", identity, store), ("storage.path", store, identity)]
    {
        // Both the link and its target count.
        let collides = |path: PathBuf| {
            is_reserved(dir, &path)
                || [locate(other), locate(&files::resolve(other))]
                    .iter()
                    .any(|other| is_companion(&path, other))
        };
        if collides(locate(path)) || collides(locate(&files::resolve(path))) {
            return Err(ReservedPath { setting, path: path.clone() });
        }
    }
    Ok(())
}

fn is_reserved(dir: &Path, path: &Path) -> bool {
    let Some(name) = path.file_name().and_then(|name| name.to_str()) else { return false };
    let name =
        secure_delete::original_name(name).or_else(|| files::temporary_for(name)).unwrap_or(name);
    let is_in = |folder: &Path| path.parent() == Some(&locate(&files::resolve(folder)));
    is_in(dir) && [SETTINGS_FILE, LOCK_FILE, CREATING_FILE, SOCKET_FILE].contains(&name)
        || is_in(&dir.join(key_files::FOLDER)) && key_files::is_ours(name)
        || is_in(&dir.join(notes::FOLDER)) && notes::is_ours(name)
        || is_in(&dir.join(attachments::FOLDER)) && attachments::is_ours(name)
}

/// True if `path` is `other`, or a temporary file or SQLite log that belongs to it.
fn is_companion(path: &Path, other: &Path) -> bool {
    let bases = [
        other.to_owned(),
        files::with_suffix(other, REPAIRED_SUFFIX),
        files::with_suffix(other, READING_SUFFIX),
        files::hidden_sibling(other, files::NEW_SUFFIX),
        files::hidden_sibling(other, files::STAGED_SUFFIX),
    ];
    bases.iter().any(|base| STORE_SUFFIXES.iter().any(|end| files::with_suffix(base, end) == path))
}

/// `path` with its folder resolved, as far as that exists.
pub(crate) fn locate(path: &Path) -> PathBuf {
    match (path.parent(), path.file_name()) {
        (Some(folder), Some(name)) => {
            dunce::canonicalize(folder).unwrap_or_else(|_| locate(folder)).join(name)
        }
        _ => path.to_owned(),
    }
}
