//! Where a profile lies, as its file system tells: by that a copy is known.
//!
//! Whoever copies files makes new ones or writes into those that are there. The system
//! notes the time of both, and lets no program set what it noted. Taken are the last
//! change of a key's file that is never written again, and the making of the database,
//! which some programs replace alone. Numbers of files are not taken: some systems give
//! out others each time a disk is connected.
//!
//! A profile that is moved on one disk stays the same. Other rights for its files look
//! like a copy, and the picture of a whole disk that is put back does not: what follows
//! does no harm, and contacts and relays tell of the other.

use std::io;
use std::path::Path;

#[cfg(unix)]
use tortalk_model::bytes::Writer;

/// The place of a profile in bytes that say nothing else; `None` where the system does
/// not tell.
pub(crate) fn of(marker: &Path, store: &Path) -> Option<Vec<u8>> {
    told_by(marker, store).ok()
}

#[cfg(unix)]
fn told_by(marker: &Path, store: &Path) -> io::Result<Vec<u8>> {
    use std::os::unix::fs::MetadataExt;
    use std::time::UNIX_EPOCH;

    let marker = std::fs::metadata(marker)?;
    let changed = [marker.ctime(), marker.ctime_nsec()].map(i64::cast_unsigned);
    // Not every file system knows.
    let made = std::fs::metadata(store)?.created().ok();
    let made = made.and_then(|made| made.duration_since(UNIX_EPOCH).ok()).unwrap_or_default();
    let writer = Writer::with_capacity(32).u64(changed[0]).u64(changed[1]);
    Ok(writer.u64(made.as_secs()).u64(u64::from(made.subsec_nanos())).into_vec())
}

#[cfg(not(unix))]
fn told_by(_: &Path, _: &Path) -> io::Result<Vec<u8>> {
    Err(io::ErrorKind::Unsupported.into())
}
