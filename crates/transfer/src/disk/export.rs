//! Copies a file's content out of the profile.

use std::fs::File;
use std::io::{self, Write as _};
use std::path::{Path, PathBuf};
use std::sync::atomic::{AtomicBool, Ordering::Relaxed};

use tempfile::TempPath;
use tortalk_files::name::numbered;
use tortalk_model::limits::files::PIECE_BYTES;
use tortalk_records::StorageName;
use zeroize::Zeroizing;

use super::{DiskError, PieceStore, remove, sync_entry};

/// Content that this node has in full, and that cannot change unnoticed.
pub(crate) enum Content {
    Memory(Zeroizing<Vec<u8>>),
    Stored(Box<PieceStore>),
}

/// Returns where a file is written until it is complete. `name` is sanitised.
pub(crate) fn part_path(folder: &Path, name: &str, unique: StorageName) -> PathBuf {
    folder.join(format!("{name}{}", tortalk_profile::attachments::part_suffix(unique)))
}

/// Returns the first path for `name` in a folder that nothing occupies, not even a broken link.
pub(crate) fn free_path(folder: &Path, name: &str) -> PathBuf {
    let mut paths = (0..).map(|number| folder.join(numbered(name, number)));
    paths.find(|path| path.symlink_metadata().is_err()).expect("a folder has fewer than 2^32 files")
}

/// Renames a file durably. Returns false if the target exists.
// req: ATT-07
pub(crate) fn rename_new(from: &Path, to: &Path) -> io::Result<bool> {
    // Before the rename, so that the file never has its final name without the mark.
    if let Err(error) = mark_as_download(from) {
        tracing::debug!(%error, "this file system cannot mark a file as downloaded");
    }
    let mut from = TempPath::try_from_path(from)?;
    from.disable_cleanup(true);
    match from.persist_noclobber(to) {
        Ok(()) => sync_entry(to)?,
        Err(failed) if failed.error.kind() == io::ErrorKind::AlreadyExists => return Ok(false),
        Err(failed) => return Err(failed.error),
    }
    Ok(true)
}

/// Makes SmartScreen or Gatekeeper check a file before it is opened. The mark names no sender.
fn mark_as_download(path: &Path) -> io::Result<()> {
    if cfg!(windows) {
        let mut stream = path.as_os_str().to_owned();
        stream.push(":Zone.Identifier");
        // Zone 3 is the internet.
        std::fs::write(stream, "[ZoneTransfer]\r\nZoneId=3\r\n")?;
    }
    #[cfg(target_os = "macos")]
    {
        // The flags of a browser's download, a time, the application and an event id.
        let value = b"0081;00000000;torTalk;";
        rustix::fs::setxattr(path, "com.apple.quarantine", value, rustix::fs::XattrFlags::empty())?;
    }
    Ok(())
}

/// Writes the content to a new file in `folder`, and returns its path. A failure leaves nothing.
pub(crate) fn save(
    content: &Content,
    (folder, name, unique): (&Path, &str, StorageName),
    is_cancelled: &AtomicBool,
) -> Result<PathBuf, DiskError> {
    let part = part_path(folder, name, unique);
    let mut file = File::create_new(&part)?;
    let copy = || {
        for offset in (0..).step_by(PIECE_BYTES) {
            let bytes = read_part(content, offset, PIECE_BYTES)?;
            if bytes.is_empty() {
                break;
            }
            if is_cancelled.load(Relaxed) {
                return Err(DiskError::Cancelled);
            }
            file.write_all(&bytes)?;
        }
        file.sync_data()?;
        drop(file);
        loop {
            let path = free_path(folder, name);
            match rename_new(&part, &path) {
                Ok(true) => return Ok(path),
                Ok(false) => {}
                Err(error) => {
                    // The rename happened, but may not last.
                    if !part.exists() {
                        remove(&path);
                    }
                    return Err(error.into());
                }
            }
        }
    };
    copy().inspect_err(|_| remove(&part))
}

/// Reads up to `len` bytes from `offset`; fewer only at the end of the content.
pub(crate) fn read_part(content: &Content, offset: u64, len: usize) -> Result<Vec<u8>, DiskError> {
    let store = match content {
        Content::Stored(store) => store,
        Content::Memory(bytes) => {
            let rest = usize::try_from(offset).ok().and_then(|offset| bytes.get(offset..));
            return Ok(rest.unwrap_or_default().iter().copied().take(len).collect());
        }
    };
    let end = offset.saturating_add(len as u64).min(store.layout().size());
    let (mut bytes, piece) = (Vec::with_capacity(len), PIECE_BYTES as u64);
    let mut at = offset;
    while at < end {
        let chunk = store.read_content((at / piece) as u32)?;
        let chunk = &chunk[(at % piece) as usize..];
        let chunk = &chunk[..chunk.len().min((end - at) as usize)];
        bytes.extend_from_slice(chunk);
        at += chunk.len() as u64;
    }
    Ok(bytes)
}
