//! The files of a folder, and the user's download folder.

use std::fs;
use std::path::{Path, PathBuf};

use super::FileError;

/// Maximum entries of a folder that is sent, including those of its subfolders.
pub const FOLDER_FILES_MAX: usize = 100_000;

/// The result of [`expand`]. Its paths are absolute and sorted.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
#[non_exhaustive]
pub struct Expansion {
    /// The regular files.
    pub files: Vec<PathBuf>,
    /// The symbolic links, pipes, sockets and devices in the folder.
    pub skipped: Vec<PathBuf>,
}

/// Lists the files that a path stands for: itself, or those of a folder and its subfolders. Links
/// inside a folder are skipped, because they may lead to files that the user does not mean to send.
///
/// # Errors
/// If the path is neither a file nor a folder, or a folder is unreadable or too large.
pub fn expand(path: &Path) -> Result<Expansion, FileError> {
    let metadata = path.metadata().map_err(FileError::io(path))?;
    let root = std::path::absolute(path).map_err(FileError::io(path))?;
    if metadata.is_file() {
        return Ok(Expansion { files: vec![root], skipped: Vec::new() });
    }
    if !metadata.is_dir() {
        return Err(FileError::NotAFile(path.to_owned()));
    }
    let (mut found, mut folders, mut entries) = (Expansion::default(), vec![root], 0);
    while let Some(folder) = folders.pop() {
        let failed = FileError::io(&folder);
        for entry in fs::read_dir(&folder).map_err(&failed)? {
            entries += 1;
            if entries > FOLDER_FILES_MAX {
                return Err(FileError::TooManyFiles(path.to_owned()));
            }
            let entry = entry.map_err(&failed)?;
            match entry.file_type().map_err(&failed)? {
                kind if kind.is_dir() => folders.push(entry.path()),
                kind if kind.is_file() => found.files.push(entry.path()),
                _ => found.skipped.push(entry.path()),
            }
        }
    }
    found.files.sort();
    found.skipped.sort();
    Ok(found)
}

/// Returns the user's download folder, which may not exist yet, or `None` without a home folder.
pub fn download_folder() -> Option<PathBuf> {
    let home = std::env::home_dir().filter(|home| home.is_absolute())?;
    let config = std::env::var_os("XDG_CONFIG_HOME").map(PathBuf::from);
    let config = config.filter(|dir| dir.is_absolute()).unwrap_or_else(|| home.join(".config"));
    let user_dirs = fs::read_to_string(config.join("user-dirs.dirs")).unwrap_or_default();
    Some(configured_folder(&user_dirs, &home).unwrap_or_else(|| home.join("Downloads")))
}

/// Reads the folder from the file of xdg-user-dirs, where the home folder itself means none.
fn configured_folder(user_dirs: &str, home: &Path) -> Option<PathBuf> {
    let mut lines = user_dirs.lines().rev();
    let value = lines.find_map(|line| line.trim().strip_prefix("XDG_DOWNLOAD_DIR=\""))?;
    let value = value.strip_suffix('"').filter(|value| !value.contains('\\'))?;
    let folder = value.strip_prefix("$HOME/").map_or_else(|| value.into(), |rest| home.join(rest));
    (folder.is_absolute() && folder != home).then_some(folder)
}

#[cfg(all(test, unix))]
mod tests {
    use super::*;

    #[test]
    fn the_download_folder_is_read_from_user_dirs() {
        for (value, folder) in [
            ("\"$HOME/Téléchargements\"", Some("/users/a/Téléchargements")),
            ("\"/data/in box\"", Some("/data/in box")),
            ("\"$HOME/\"", None),
            ("\"relative\"", None),
            ("\"/unterminated", None),
        ] {
            let file = format!("# XDG_DOWNLOAD_DIR=\"/old\"\nXDG_DOWNLOAD_DIR={value}\n");
            let found = configured_folder(&file, Path::new("/users/a"));
            assert_eq!(found, folder.map(PathBuf::from), "{value}");
        }
    }
}
