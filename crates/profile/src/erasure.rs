//! Erases a file outside the profile, where others may have put links or devices.

use std::fs::{self, File, Metadata, OpenOptions};
use std::io::{self, Write as _};
use std::path::Path;

use crate::files;

/// Bytes overwritten with one system call.
const BLOCK_BYTES: u64 = 1 << 20;

/// Overwrites a file with zeros, durably, and removes it. A missing file is no error. A link, a
/// device and a file with a second name are only removed, because their content is not ours.
///
/// # Errors
///
/// If the file cannot be overwritten or removed. It then keeps its name, for another attempt.
pub fn erase_file(path: &Path) -> io::Result<()> {
    overwrite_file(path)?;
    ignore_missing(fs::remove_file(path))
}

/// Like [`erase_file`], but leaves the removal to the caller.
///
/// # Errors
///
/// If the file cannot be overwritten.
pub fn overwrite_file(path: &Path) -> io::Result<()> {
    match write_zeros(path) {
        // A full copy-on-write file system cannot overwrite, and never does so in place.
        Err(error) if error.kind() == io::ErrorKind::StorageFull => Ok(()),
        other => ignore_missing(other),
    }
}

pub(crate) fn ignore_missing(result: io::Result<()>) -> io::Result<()> {
    match result {
        Err(error) if error.kind() == io::ErrorKind::NotFound => Ok(()),
        other => other,
    }
}

fn write_zeros(path: &Path) -> io::Result<()> {
    let found = path.symlink_metadata()?;
    if !found.is_file() || found.len() == 0 && !found.permissions().readonly() {
        return Ok(());
    }
    let reader = open_unfollowed(path, OpenOptions::new().read(true))?;
    if files::link_count(&reader)? > 1 {
        return Ok(());
    }
    if found.permissions().readonly() {
        make_writable(path, &reader, &found)?;
    }
    let mut file = open_unfollowed(path, OpenOptions::new().write(true))?;
    let zeros = vec![0; found.len().min(BLOCK_BYTES) as usize];
    let mut left = file.metadata()?.len().min(found.len());
    while left > 0 {
        let length = left.min(BLOCK_BYTES);
        file.write_all(&zeros[..length as usize])?;
        left -= length;
    }
    // Otherwise the removal would discard the zeros before they reach the disk.
    file.sync_all()
}

/// Does not follow a link, or wait for a pipe, that has replaced the file since it was examined.
fn open_unfollowed(path: &Path, options: &mut OpenOptions) -> io::Result<File> {
    #[cfg(unix)]
    {
        let flags = rustix::fs::OFlags::NOFOLLOW | rustix::fs::OFlags::NONBLOCK;
        std::os::unix::fs::OpenOptionsExt::custom_flags(options, flags.bits().cast_signed());
    }
    options.open(path)
}

#[cfg(unix)]
fn make_writable(_: &Path, file: &File, _: &Metadata) -> io::Result<()> {
    file.set_permissions(std::os::unix::fs::PermissionsExt::from_mode(0o600))
}

#[cfg(not(unix))]
#[allow(clippy::permissions_set_readonly_false, reason = "here it only clears an attribute")]
fn make_writable(path: &Path, _: &File, found: &Metadata) -> io::Result<()> {
    let mut permissions = found.permissions();
    permissions.set_readonly(false);
    fs::set_permissions(path, permissions)
}
