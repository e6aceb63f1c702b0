//! The folder of a profile's attachments. Its files are encrypted under keys from the database.

use std::fs;
use std::io;
use std::path::{Path, PathBuf};

use tortalk_records::StorageName;

pub use crate::files::sync_folder_of;

/// The folder's name in the profile directory.
pub const FOLDER: &str = "attachments";
const SUFFIX: &str = ".sealed";
/// The suffix of a file that names the folder of a partial download outside the profile.
const POINTER_SUFFIX: &str = ".target";

/// Returns the path of an attachment in the profile directory `dir`.
pub fn path(dir: &Path, name: StorageName) -> PathBuf {
    dir.join(FOLDER).join(format!("{name}{SUFFIX}"))
}

/// Returns the attachment that a file in the folder belongs to, or `None` if it is not ours.
pub fn parse_name(file_name: &str) -> Option<StorageName> {
    StorageName::parse(file_name.strip_suffix(SUFFIX)?)
}

pub(crate) fn is_ours(file_name: &str) -> bool {
    parse_name(file_name).is_some() || parse_pointer(file_name).is_some()
}

/// Lists the attachments that are on disk.
///
/// # Errors
/// If the folder exists and cannot be read.
pub fn list(dir: &Path) -> io::Result<Vec<StorageName>> {
    let entries = match fs::read_dir(dir.join(FOLDER)) {
        Err(error) if error.kind() == io::ErrorKind::NotFound => return Ok(Vec::new()),
        entries => entries?,
    };
    let name = |entry: fs::DirEntry| parse_name(entry.file_name().to_str()?);
    entries.filter_map(|entry| entry.map(name).transpose()).collect()
}

/// Creates the folder, for its owner only, unless it exists.
///
/// # Errors
/// If it cannot be created.
pub fn create_folder(dir: &Path) -> io::Result<()> {
    let (folder, builder) = (dir.join(FOLDER), &mut fs::DirBuilder::new());
    #[cfg(unix)]
    std::os::unix::fs::DirBuilderExt::mode(builder, 0o700);
    match builder.create(&folder) {
        Ok(()) => sync_folder_of(&folder),
        Err(error) if error.kind() == io::ErrorKind::AlreadyExists => Ok(()),
        Err(error) => Err(error),
    }
}

/// Returns the end of the name of an attachment's partial download.
pub fn part_suffix(name: StorageName) -> String {
    format!(".{}.part", &name.to_string()[..12])
}

/// Durably records the folder of a partial download. It is stored in clear, because a profile is
/// erased without its passphrase.
///
/// # Errors
/// If the record cannot be written.
pub fn record_part(dir: &Path, name: StorageName, folder: &Path) -> io::Result<()> {
    let (pointer, folder) = (pointer_path(dir, name), folder.display().to_string());
    if fs::read_to_string(&pointer).is_ok_and(|known| known == folder) {
        return Ok(());
    }
    create_folder(dir)?;
    crate::files::replace(&pointer, folder.as_bytes()).map_err(io::Error::other)
}

/// Removes an attachment's partial download, if it has one, and the record of its folder.
pub fn remove_part(dir: &Path, name: StorageName) {
    let (pointer, suffix) = (pointer_path(dir, name), part_suffix(name));
    let Ok(folder) = fs::read_to_string(&pointer) else { return };
    for entry in fs::read_dir(folder).into_iter().flatten().flatten() {
        if entry.file_name().as_encoded_bytes().ends_with(suffix.as_bytes()) {
            crate::files::remove_quietly(&entry.path());
        }
    }
    forget_part(dir, name);
}

/// Removes only the record, once the download has its final name.
pub fn forget_part(dir: &Path, name: StorageName) {
    crate::files::remove_quietly(&pointer_path(dir, name));
}

/// Lists the attachments that have a partial download outside the profile.
pub fn list_parts(dir: &Path) -> Vec<StorageName> {
    let names = crate::files::names_in(&dir.join(FOLDER)).unwrap_or_default();
    names.iter().filter_map(|name| parse_pointer(name)).collect()
}

fn pointer_path(dir: &Path, name: StorageName) -> PathBuf {
    dir.join(FOLDER).join(format!("{name}{POINTER_SUFFIX}"))
}

fn parse_pointer(file_name: &str) -> Option<StorageName> {
    StorageName::parse(file_name.strip_suffix(POINTER_SUFFIX)?)
}
