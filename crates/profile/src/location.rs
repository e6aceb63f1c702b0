//! Fingerprints a profile's location in the file system, to detect copies.
//!
//! Copying creates new files or overwrites existing ones. The OS timestamps both, and programs
//! cannot set those timestamps. The fingerprint combines the ctime of a key file that is never
//! rewritten with the creation time of the database, because some programs replace only the
//! database. Inode numbers are not used, since some systems reassign them on every mount.
//!
//! Moving a profile within a disk keeps the fingerprint. Changing its permissions gives a harmless
//! false positive. Restoring a whole disk image goes undetected here, but contacts and relays
//! reveal it.

use std::io;
use std::path::Path;

#[cfg(any(unix, windows))]
use tortalk_model::bytes::Writer;

/// Returns the opaque location fingerprint, or `None` if the OS does not provide one.
pub(crate) fn fingerprint(marker: &Path, store: &Path) -> Option<Vec<u8>> {
    read_fingerprint(marker, store).ok()
}

#[cfg(unix)]
fn read_fingerprint(marker: &Path, store: &Path) -> io::Result<Vec<u8>> {
    use std::os::unix::fs::MetadataExt;
    use std::time::UNIX_EPOCH;

    let marker = std::fs::metadata(marker)?;
    let changed = [marker.ctime(), marker.ctime_nsec()].map(i64::cast_unsigned);
    // Not every file system records the creation time.
    let made = std::fs::metadata(store)?.created().ok();
    let made = made.and_then(|made| made.duration_since(UNIX_EPOCH).ok()).unwrap_or_default();
    let writer = Writer::with_capacity(32).u64(changed[0]).u64(changed[1]);
    Ok(writer.u64(made.as_secs()).u64(u64::from(made.subsec_nanos())).into_vec())
}

/// On Windows, programs can set all of a file's times, so its id is used instead. Files that are
/// overwritten keep theirs.
#[cfg(windows)]
fn read_fingerprint(marker: &Path, store: &Path) -> io::Result<Vec<u8>> {
    let id = |path| {
        winapi_util::file::information(&std::fs::File::open(path)?).map(|file| file.file_index())
    };
    Ok(Writer::with_capacity(16).u64(id(marker)?).u64(id(store)?).into_vec())
}

#[cfg(not(any(unix, windows)))]
fn read_fingerprint(_: &Path, _: &Path) -> io::Result<Vec<u8>> {
    Err(io::ErrorKind::Unsupported.into())
}
