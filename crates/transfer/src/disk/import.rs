//! Hashes a file for sending, and copies it into the profile unless it is large.

use std::fs::File;
use std::num::NonZero;
use std::sync::atomic::{AtomicBool, AtomicU32, Ordering::Relaxed};

use tortalk_files::location::Findings;
use tortalk_files::{Contents, FileKey, Layout, PieceCipher, PieceHash, PieceHasher};
use tortalk_model::limits::files::PIECE_BYTES;
use tortalk_records::Attachment;

use super::pieces::{SealedFile, read_chunk};
use super::{Content, DiskError, Folder, read_part, sync_entry};

/// Maximum threads that hash one file. More would only make a disk seek.
const THREADS_MAX: usize = 4;

/// The content of a file to send.
pub(crate) enum Source {
    File(File),
    /// Staged bytes, or another message's file.
    Content(Content),
    /// Another source without its location data.
    Blanked(Box<Self>, Findings),
    Folder(super::archive::Archive),
}

impl Source {
    /// Searches the content for location data. Returns `None` if it cannot be read.
    pub(crate) fn find_location(&self, size: u64) -> Option<Findings> {
        Findings::scan(size, &mut |at, len| match self {
            Self::File(file) => super::read_at(file, len, at).ok(),
            Self::Content(content) => read_part(content, at, len).ok(),
            Self::Blanked(..) | Self::Folder(_) => None,
        })
    }

    fn chunk(&self, layout: Layout, chunk: u32) -> Result<Vec<u8>, DiskError> {
        match self {
            Self::File(file) => Ok(read_chunk(file, layout, chunk)?),
            Self::Folder(archive) => {
                let (offset, len) = layout.extent(chunk);
                let mut piece = archive.read(offset, len)?;
                piece.resize(PIECE_BYTES, 0);
                Ok(piece)
            }
            Self::Blanked(source, found) => {
                let mut piece = source.chunk(layout, chunk)?;
                found.remove(layout.extent(chunk).0, &mut piece);
                Ok(piece)
            }
            Self::Content(content) => {
                let mut piece = read_part(content, layout.extent(chunk).0, PIECE_BYTES)?;
                piece.resize(PIECE_BYTES, 0);
                Ok(piece)
            }
        }
    }
}

/// One file to import.
pub(crate) struct Import<'a> {
    pub(crate) source: &'a Source,
    /// The new record. If it has a path, only the pages are written.
    pub(crate) record: &'a Attachment,
    /// Ends the work early when it is set.
    pub(crate) is_cancelled: &'a AtomicBool,
}

impl Import<'_> {
    /// Returns the contents for the manifest once the file in the profile is durable.
    pub(crate) fn run(&self, folder: &Folder, key: FileKey) -> Result<Contents, DiskError> {
        let (layout, name) = (self.record.layout, self.record.name);
        if self.record.is_inline {
            let mut bytes = Vec::new();
            if layout.chunks() > 0 {
                bytes = self.source.chunk(layout, 0)?;
                bytes.truncate(layout.extent(0).1);
            }
            return Ok(Contents::with_inline(key, bytes).expect("the caller checks the size"));
        }
        folder.check_space(None, self.record.stored_bytes())?;
        let cipher = PieceCipher::new(key.storage_key(&self.record.salt));
        let sealed = SealedFile { file: folder.create(name)?, cipher };
        let hashes = self.write_pages(&sealed, &key.hasher())?;
        sealed.file.sync_data()?;
        sync_entry(&folder.path(name))?;
        Ok(Contents::with_pages(key, layout.size(), hashes).expect("there is a hash for each page"))
    }

    /// Nothing is sent before the last hash is known, so the pages are hashed in parallel.
    fn write_pages(
        &self,
        sealed: &SealedFile,
        hasher: &PieceHasher,
    ) -> Result<Vec<PieceHash>, DiskError> {
        let (pages, next) = (self.record.layout.pages(), AtomicU32::new(0));
        let work = || {
            let mine = core::iter::repeat_with(|| next.fetch_add(1, Relaxed));
            mine.take_while(|&page| page < pages)
                .map(|page| Ok((page, self.write_page(sealed, hasher, page)?)))
                .collect::<Result<Vec<_>, DiskError>>()
                .inspect_err(|_| next.store(pages, Relaxed))
        };
        let cores = std::thread::available_parallelism().map_or(1, NonZero::get);
        let mut hashes = std::thread::scope(|scope| {
            let others: Vec<_> = (1..cores.min(THREADS_MAX).min(pages as usize))
                .filter_map(|_| std::thread::Builder::new().spawn_scoped(scope, work).ok())
                .collect();
            let mut hashes = work()?;
            for other in others {
                hashes
                    .extend(other.join().unwrap_or_else(|panic| std::panic::resume_unwind(panic))?);
            }
            Ok::<_, DiskError>(hashes)
        })?;
        hashes.sort_unstable();
        Ok(hashes.into_iter().map(|(_, hash)| hash).collect())
    }

    fn write_page(
        &self,
        sealed: &SealedFile,
        hasher: &PieceHasher,
        number: u32,
    ) -> Result<PieceHash, DiskError> {
        let (layout, mut page) = (self.record.layout, Vec::with_capacity(PIECE_BYTES));
        for chunk in layout.chunks_of(number) {
            if self.is_cancelled.load(Relaxed) {
                return Err(DiskError::Cancelled);
            }
            let piece = self.source.chunk(layout, chunk)?;
            page.extend(hasher.chunk(&piece));
            if self.record.path.is_none() {
                sealed.write(layout.pages() + chunk, piece)?;
            }
        }
        page.resize(PIECE_BYTES, 0);
        let hash = hasher.page(&page);
        sealed.write(number, page)?;
        Ok(hash)
    }
}
