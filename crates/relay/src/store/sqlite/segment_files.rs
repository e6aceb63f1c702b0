//! The segment files beside the database: envelopes in order of arrival, without framing.
//!
//! The database is the authority on their contents. It refers to a range only after that range is
//! durable, and a range is erased only after its deletion is committed.

use std::fs::{self, File, OpenOptions, TryLockError};
use std::io::{self, ErrorKind};
use std::path::{Path, PathBuf};
use std::thread::JoinHandle;

use tortalk_model::limits::ENVELOPE_BYTES_MAX;

const NAME_PREFIX: &str = "segment-";
/// A larger write is synced on a second thread while the index is written.
const BACKGROUND_SYNC_BYTES_MIN: usize = 256 * 1024;

/// An advisory lock on the store's directory. It has no effect where a directory cannot be opened.
pub(super) struct FolderLock(Option<File>);

impl FolderLock {
    fn open(folder: &Path) -> Self {
        Self(File::open(folder).ok())
    }
}

impl Drop for FolderLock {
    fn drop(&mut self) {
        // Closing is not enough while a freshly forked child holds a copy of the descriptor.
        let _released_when_closed = self.0.as_ref().map(File::unlock);
    }
}

/// An envelope's position in a segment file.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(super) struct Extent {
    pub(super) segment: i64,
    pub(super) start: u64,
    pub(super) len: u64,
    pub(super) checksum: u32,
}

impl Extent {
    pub(super) fn is_followed_by(&self, next: &Self) -> bool {
        (self.segment, self.start + self.len) == (next.segment, next.start)
    }
}

/// The segment files of one directory.
#[derive(Debug, Clone)]
pub(super) struct SegmentFiles {
    folder: PathBuf,
}

/// A write that may not be durable yet.
#[must_use]
pub(super) struct PendingSync(Option<JoinHandle<io::Result<()>>>);

impl PendingSync {
    pub(super) fn wait(self) -> io::Result<()> {
        let Some(thread) = self.0 else { return Ok(()) };
        thread.join().unwrap_or_else(|_| Err(ErrorKind::Other.into()))
    }
}

impl SegmentFiles {
    pub(super) fn beside(database: &Path) -> Self {
        let folder = database.parent().filter(|folder| !folder.as_os_str().is_empty());
        Self { folder: folder.unwrap_or_else(|| Path::new(".")).to_owned() }
    }

    /// Writes at a segment's committed end, which creates the file if that is 0.
    pub(super) fn append(&self, segment: i64, start: u64, bytes: &[u8]) -> io::Result<PendingSync> {
        let mut options = OpenOptions::new();
        #[cfg(unix)]
        std::os::unix::fs::OpenOptionsExt::mode(&mut options, 0o600);
        let file = options.write(true).create(start == 0).open(self.path(segment))?;
        write_at(&file, bytes, start)?;
        if start == 0 {
            self.sync_folder()?;
        }
        if bytes.len() < BACKGROUND_SYNC_BYTES_MIN {
            return file.sync_data().map(|()| PendingSync(None));
        }
        let thread = std::thread::Builder::new().spawn(move || file.sync_data())?;
        Ok(PendingSync(Some(thread)))
    }

    /// Durably overwrites ranges of a segment with zeros.
    pub(super) fn erase(&self, segment: i64, ranges: &[(u64, u64)]) -> io::Result<()> {
        let Some(file) = unless_missing(OpenOptions::new().write(true).open(self.path(segment)))?
        else {
            return Ok(());
        };
        for &(start, len) in ranges {
            write_at(&file, &vec![0; len as usize], start)?;
        }
        file.sync_data()
    }

    /// Cuts off what a failed transaction has left after a segment's committed end.
    pub(super) fn truncate(&self, segment: i64, size: u64) -> io::Result<()> {
        match unless_missing(fs::metadata(self.path(segment)))? {
            Some(metadata) if metadata.len() > size => {
                OpenOptions::new().write(true).open(self.path(segment))?.set_len(size)
            }
            _ => Ok(()),
        }
    }

    /// Removes a segment's file. Call [`Self::sync_folder`] before forgetting the segment.
    pub(super) fn remove(&self, segment: i64) -> io::Result<()> {
        unless_missing(fs::remove_file(self.path(segment))).map(drop)
    }

    /// Returns the numbers of all files.
    pub(super) fn list(&self) -> io::Result<Vec<i64>> {
        let mut segments = Vec::new();
        for entry in fs::read_dir(&self.folder)? {
            let name = entry?.file_name();
            let number = name.to_str().and_then(|name| name.strip_prefix(NAME_PREFIX));
            segments.extend(number.and_then(|number| number.parse::<i64>().ok()));
        }
        Ok(segments)
    }

    pub(super) fn sync_folder(&self) -> io::Result<()> {
        if cfg!(unix) { File::open(&self.folder)?.sync_all() } else { Ok(()) }
    }

    /// Locks the files for erasure. Returns `None` while an export reads them.
    pub(super) fn lock_for_erasure(&self) -> Option<FolderLock> {
        let lock = FolderLock::open(&self.folder);
        let result = lock.0.as_ref().map(File::try_lock);
        (!matches!(result, Some(Err(TryLockError::WouldBlock)))).then_some(lock)
    }

    /// Waits for a running erasure and keeps further ones away.
    pub(super) fn lock_for_export(&self) -> FolderLock {
        let lock = FolderLock::open(&self.folder);
        // Without the lock, envelopes that are fetched meanwhile only count as damaged.
        let _unsupported = lock.0.as_ref().map(File::lock_shared);
        lock
    }

    pub(super) fn path(&self, segment: i64) -> PathBuf {
        self.folder.join(format!("{NAME_PREFIX}{segment:08}"))
    }

    pub(super) const fn reader(&self) -> SegmentReader<'_> {
        SegmentReader { files: self, open: None }
    }
}

/// Reads extents, and keeps the last file open.
pub(super) struct SegmentReader<'f> {
    files: &'f SegmentFiles,
    open: Option<(i64, File)>,
}

impl SegmentReader<'_> {
    /// Returns `None` if the bytes are missing, erased or damaged.
    pub(super) fn read(&mut self, extent: Extent) -> io::Result<Option<Vec<u8>>> {
        Ok(self.read_all(&[extent])?.and_then(|mut all| all.pop()))
    }

    /// Like [`Self::read`] for several extents, with one system call for those that are adjacent.
    pub(super) fn read_all(&mut self, extents: &[Extent]) -> io::Result<Option<Vec<Vec<u8>>>> {
        // The lengths come from a file that may be damaged.
        if extents.iter().any(|extent| extent.len > ENVELOPE_BYTES_MAX as u64) {
            return Ok(None);
        }
        let (mut all, mut buffer) = (Vec::with_capacity(extents.len()), Vec::new());
        for run in extents.chunk_by(Extent::is_followed_by) {
            let Extent { segment, start, .. } = run[0];
            if self.open.as_ref().is_none_or(|(open, _)| *open != segment) {
                let file = unless_missing(File::open(self.files.path(segment)))?;
                self.open = file.map(|file| (segment, file));
            }
            let Some((_, file)) = &self.open else { return Ok(None) };
            buffer.resize(run.iter().map(|extent| extent.len as usize).sum(), 0);
            if unless_missing(read_at(file, &mut buffer, start))?.is_none() {
                return Ok(None);
            }
            for extent in run {
                let bytes = &buffer[(extent.start - start) as usize..][..extent.len as usize];
                if crc32fast::hash(bytes) != extent.checksum {
                    return Ok(None);
                }
                all.push(bytes.to_vec());
            }
        }
        Ok(Some(all))
    }
}

fn unless_missing<T>(result: io::Result<T>) -> io::Result<Option<T>> {
    match result {
        Err(error) if matches!(error.kind(), ErrorKind::NotFound | ErrorKind::UnexpectedEof) => {
            Ok(None)
        }
        result => result.map(Some),
    }
}

#[cfg(unix)]
pub(super) fn write_at(file: &File, bytes: &[u8], start: u64) -> io::Result<()> {
    std::os::unix::fs::FileExt::write_all_at(file, bytes, start)
}

#[cfg(not(unix))]
pub(super) fn write_at(mut file: &File, bytes: &[u8], start: u64) -> io::Result<()> {
    io::Seek::seek(&mut file, io::SeekFrom::Start(start))?;
    io::Write::write_all(&mut file, bytes)
}

#[cfg(unix)]
fn read_at(file: &File, bytes: &mut [u8], start: u64) -> io::Result<()> {
    std::os::unix::fs::FileExt::read_exact_at(file, bytes, start)
}

#[cfg(not(unix))]
fn read_at(mut file: &File, bytes: &mut [u8], start: u64) -> io::Result<()> {
    io::Seek::seek(&mut file, io::SeekFrom::Start(start))?;
    io::Read::read_exact(&mut file, bytes)
}

#[cfg(all(test, unix))]
mod tests {
    use super::*;

    #[test]
    fn a_copy_of_the_descriptor_does_not_keep_the_lock() {
        let folder = tempfile::tempdir().expect("a folder");
        let files = SegmentFiles::beside(&folder.path().join("store"));
        let lock = files.lock_for_export();
        let _inherited = lock.0.as_ref().expect("a lock").try_clone().expect("a copy");
        assert!(files.lock_for_erasure().is_none());
        drop(lock);
        assert!(files.lock_for_erasure().is_some());
    }
}
