//! The folder of a profile's attachments. Its files are encrypted under keys from the database.

use std::fs;
use std::io;
use std::path::{Path, PathBuf};

use tortalk_records::StorageName;

pub use crate::files::sync_folder_of;

/// The folder's name in the profile directory.
pub const FOLDER: &str = "attachments";
const SUFFIX: &str = ".sealed";

/// Returns the path of an attachment in the profile directory `dir`.
pub fn path(dir: &Path, name: StorageName) -> PathBuf {
    dir.join(FOLDER).join(format!("{name}{SUFFIX}"))
}

/// Returns the attachment that a file in the folder belongs to, or `None` if it is not ours.
pub fn parse_name(file_name: &str) -> Option<StorageName> {
    StorageName::parse(file_name.strip_suffix(SUFFIX)?)
}

pub(crate) fn is_ours(file_name: &str) -> bool {
    parse_name(file_name).is_some()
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
