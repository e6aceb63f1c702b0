//! The folder of attachments in a profile, and files outside it. All functions block.

mod archive;
mod bulk;
mod export;
mod import;
mod pieces;

use std::collections::BTreeSet;
use std::fs::{self, File, OpenOptions};
use std::io;
use std::path::{Path, PathBuf};

use tortalk_profile::attachments;
use tortalk_records::StorageName;

pub use archive::FolderListing;
pub(crate) use export::{Content, free_path, part_path, read_part, rename_new, save};
pub(crate) use import::{Import, Source};
pub(crate) use pieces::PieceStore;

/// The space that attachments leave free for the database.
const RESERVED_BYTES: u64 = 256 * 1024 * 1024;

/// A failure to read or write a file's content.
#[derive(Debug, thiserror::Error)]
pub(crate) enum DiskError {
    #[error("the disk is full")]
    Full,
    /// The stored content is missing, or does not match the manifest.
    #[error("the file was moved, changed or deleted")]
    Changed,
    /// A received piece does not match the manifest.
    #[error("the received data does not match the message")]
    BadPiece,
    #[error("the request was cancelled")]
    Cancelled,
    #[error(transparent)]
    Io(io::Error),
}

impl From<io::Error> for DiskError {
    fn from(error: io::Error) -> Self {
        match error.kind() {
            io::ErrorKind::StorageFull | io::ErrorKind::QuotaExceeded => Self::Full,
            io::ErrorKind::UnexpectedEof => Self::Changed,
            _ => Self::Io(error),
        }
    }
}

/// The folder of a profile's attachments. It is created with its first file.
#[derive(Clone)]
pub(crate) struct Folder {
    profile: PathBuf,
}

impl Folder {
    pub(crate) const fn new(profile: PathBuf) -> Self {
        Self { profile }
    }

    pub(crate) fn path(&self, name: StorageName) -> PathBuf {
        attachments::path(&self.profile, name)
    }

    /// Opens a file for reading and writing, and creates it if it is missing.
    pub(crate) fn create(&self, name: StorageName) -> io::Result<File> {
        attachments::create_folder(&self.profile)?;
        let mut options = OpenOptions::new();
        #[cfg(unix)]
        std::os::unix::fs::OpenOptionsExt::mode(&mut options, 0o600);
        options.read(true).write(true).create(true).truncate(false).open(self.path(name))
    }

    /// Removes a file. Its key is gone by then, so it is not overwritten.
    // req: ATT-09
    pub(crate) fn erase(&self, name: StorageName) {
        attachments::remove_part(&self.profile, name);
        remove(&self.path(name));
    }

    /// Records where a partial file is about to be created, so that it is found after a crash.
    pub(crate) fn record_part(&self, name: StorageName, folder: &Path) -> io::Result<()> {
        attachments::record_part(&self.profile, name, folder)
    }

    pub(crate) fn forget_part(&self, name: StorageName) {
        attachments::forget_part(&self.profile, name);
    }

    /// Removes the files of a run that ended between a deletion and [`Self::erase`], or before a
    /// message was stored.
    pub(crate) fn erase_orphans<E>(
        &self,
        known: impl FnOnce() -> Result<Vec<StorageName>, E>,
    ) -> Result<(), E> {
        let mut present = attachments::list(&self.profile).unwrap_or_default();
        present.extend(attachments::list_parts(&self.profile));
        if !present.is_empty() {
            let known = BTreeSet::from_iter(known()?);
            present.into_iter().filter(|name| !known.contains(name)).for_each(|n| self.erase(n));
        }
        Ok(())
    }

    /// Checks that `bytes` more fit into a folder, or into the profile if none is given.
    pub(crate) fn check_space(&self, folder: Option<&Path>, bytes: u64) -> Result<(), DiskError> {
        let folder = folder.unwrap_or(&self.profile);
        let reserved = if is_same_volume(folder, &self.profile) { RESERVED_BYTES } else { 0 };
        if free_bytes(folder) < bytes + reserved { Err(DiskError::Full) } else { Ok(()) }
    }
}

/// Returns no limit where the system cannot tell, so that the write itself decides. Some drivers
/// report only zeros.
pub(crate) fn free_bytes(folder: &Path) -> u64 {
    let known = fs4::statvfs(folder).ok().filter(|disk| disk.total_space() > 0);
    known.map_or(u64::MAX, |disk| disk.available_space())
}

pub(crate) fn remove(path: &Path) {
    match fs::remove_file(path) {
        Err(error) if error.kind() != io::ErrorKind::NotFound => {
            tracing::warn!("cannot remove an attachment: {error}");
        }
        _ => {}
    }
}

/// Opens a regular file for reading. Opening a pipe or a device could block indefinitely.
pub(crate) fn open_regular(path: &Path) -> io::Result<File> {
    let metadata = fs::metadata(path)?;
    if !metadata.is_file() {
        let what = if metadata.is_dir() { "it is a folder" } else { "it is not a regular file" };
        return Err(io::Error::new(io::ErrorKind::InvalidInput, what));
    }
    File::open(path)
}

/// Makes a file's directory entry durable, unless its file system cannot sync folders.
pub(crate) fn sync_entry(path: &Path) -> io::Result<()> {
    use io::ErrorKind::{InvalidInput, PermissionDenied, Unsupported};
    match attachments::sync_folder_of(path) {
        // A drop box may be written to, but not opened.
        Err(error) if matches!(error.kind(), InvalidInput | Unsupported | PermissionDenied) => {
            Ok(())
        }
        synced => synced,
    }
}

#[cfg(unix)]
fn is_same_volume(one: &Path, other: &Path) -> bool {
    use std::os::unix::fs::MetadataExt as _;
    let device = |path| fs::metadata(path).map(|metadata| metadata.dev()).ok();
    device(one) == device(other)
}

#[cfg(not(unix))]
fn is_same_volume(one: &Path, other: &Path) -> bool {
    one.components().next() == other.components().next()
}

/// Reads exactly `len` bytes, into memory that is not cleared first.
#[cfg(unix)]
pub(crate) fn read_at(file: &File, len: usize, offset: u64) -> io::Result<Vec<u8>> {
    let mut bytes = Vec::with_capacity(len);
    while bytes.len() < len {
        let at = offset + bytes.len() as u64;
        let read = || rustix::io::pread(file, rustix::buffer::spare_capacity(&mut bytes), at);
        if rustix::io::retry_on_intr(read)? == 0 {
            return Err(io::ErrorKind::UnexpectedEof.into());
        }
    }
    bytes.truncate(len);
    Ok(bytes)
}

#[cfg(unix)]
fn write_at(file: &File, bytes: &[u8], offset: u64) -> io::Result<()> {
    std::os::unix::fs::FileExt::write_all_at(file, bytes, offset)
}

#[cfg(windows)]
pub(crate) fn read_at(file: &File, len: usize, offset: u64) -> io::Result<Vec<u8>> {
    let (mut buffer, mut done) = (vec![0; len], 0);
    while done < buffer.len() {
        let at = offset + done as u64;
        match std::os::windows::fs::FileExt::seek_read(file, &mut buffer[done..], at)? {
            0 => return Err(io::ErrorKind::UnexpectedEof.into()),
            count => done += count,
        }
    }
    Ok(buffer)
}

#[cfg(windows)]
fn write_at(file: &File, bytes: &[u8], offset: u64) -> io::Result<()> {
    let mut done = 0;
    while done < bytes.len() {
        let at = offset + done as u64;
        match std::os::windows::fs::FileExt::seek_write(file, &bytes[done..], at)? {
            0 => return Err(io::ErrorKind::WriteZero.into()),
            count => done += count,
        }
    }
    Ok(())
}
