//! Verified access to the pieces of one file.

use std::fs::File;
use std::io;
use std::path::Path;
use std::sync::Mutex;

use tortalk_files::{Contents, Layout, PieceCipher, PieceHash, PieceHasher};
use tortalk_model::limits::files::{PAGE_HASHES, PIECE_BYTES};
use tortalk_records::{Attachment, SEALED_PIECE_BYTES};

use super::bulk::{BULK_BYTES, drop_from_cache, raise_trim_threshold};
use super::{DiskError, Folder, open_regular, read_at, write_at};
use crate::context::lock;

/// A file in the profile: piece `i` is encrypted at offset `i` × 65,552.
pub(super) struct SealedFile {
    pub(super) file: File,
    pub(super) cipher: PieceCipher,
}

impl SealedFile {
    fn read(&self, index: u32) -> Result<Vec<u8>, DiskError> {
        let sealed = read_at(&self.file, SEALED_PIECE_BYTES, offset(index))?;
        self.cipher.open(index, sealed).ok_or(DiskError::Changed)
    }

    pub(super) fn write(&self, index: u32, mut piece: Vec<u8>) -> io::Result<()> {
        self.cipher.seal(index, &mut piece);
        write_at(&self.file, &piece, offset(index))
    }
}

/// The pieces of one file. Nothing that fails its hash is read from it or written to it.
pub(crate) struct PieceStore {
    layout: Layout,
    page_hashes: Vec<PieceHash>,
    hasher: PieceHasher,
    /// The pages, and the chunks too unless `plain` has them.
    sealed: SealedFile,
    /// The content outside the profile, without padding.
    plain: Option<File>,
    /// The page that was used last.
    page: Mutex<Option<(u32, Vec<u8>)>>,
    /// All pieces below this index are durable. `None` after a failed sync.
    durable: Mutex<Option<u32>>,
}

impl PieceStore {
    /// Opens a file that this node has in full.
    pub(crate) fn open(
        folder: &Folder,
        contents: &Contents,
        record: &Attachment,
    ) -> Result<Self, DiskError> {
        let open = |path: &Path| {
            open_regular(path).map_err(|error| match error.kind() {
                io::ErrorKind::NotFound
                | io::ErrorKind::NotADirectory
                | io::ErrorKind::InvalidInput => DiskError::Changed,
                _ => error.into(),
            })
        };
        let plain = record.path.as_ref().map(|path| open(Path::new(path))).transpose()?;
        Ok(Self::new(contents, record, open(&folder.path(record.name))?, plain))
    }

    pub(crate) fn new(
        contents: &Contents,
        record: &Attachment,
        sealed: File,
        plain: Option<File>,
    ) -> Self {
        if contents.layout().size() >= BULK_BYTES {
            raise_trim_threshold();
        }
        let cipher = PieceCipher::new(contents.key().storage_key(&record.salt));
        Self {
            layout: contents.layout(),
            page_hashes: contents.page_hashes().to_vec(),
            hasher: contents.key().hasher(),
            sealed: SealedFile { file: sealed, cipher },
            plain,
            page: Mutex::default(),
            durable: Mutex::new(Some(record.held)),
        }
    }

    pub(crate) const fn layout(&self) -> Layout {
        self.layout
    }

    /// Reads a piece, whose index must be in the layout.
    pub(crate) fn read(&self, index: u32) -> Result<Vec<u8>, DiskError> {
        // Only verified pieces are encrypted, so the tag is proof enough.
        let Some((plain, chunk)) = self.plain_chunk(index) else { return self.sealed.read(index) };
        let piece = read_chunk(plain, self.layout, chunk)?;
        let is_intact = self.matches(index, &piece)?;
        // req: ATT-03
        if !is_intact {
            return Err(DiskError::Changed);
        }
        Ok(piece)
    }

    /// Reads a chunk without its padding.
    pub(crate) fn read_content(&self, chunk: u32) -> Result<Vec<u8>, DiskError> {
        let mut piece = self.read(self.layout.pages() + chunk)?;
        piece.truncate(self.layout.extent(chunk).1);
        Ok(piece)
    }

    /// Writes a received piece, whose index must be in the layout. A chunk's page comes first.
    pub(crate) fn write(&self, index: u32, piece: Vec<u8>) -> Result<(), DiskError> {
        let is_valid = match self.matches(index, &piece) {
            Err(DiskError::Changed) => false,
            checked => checked?,
        };
        // req: ATT-02
        if !is_valid {
            return Err(DiskError::BadPiece);
        }
        match self.plain_chunk(index) {
            Some((plain, chunk)) => {
                let (offset, len) = self.layout.extent(chunk);
                // Other padding would give a file that cannot be verified again once it is cut off.
                if piece[len..].iter().any(|&byte| byte != 0) {
                    return Err(DiskError::BadPiece);
                }
                write_at(plain, &piece[..len], offset)?;
            }
            None => self.sealed.write(index, piece)?,
        }
        Ok(())
    }

    /// Returns the number of pieces up to the end of the files. None beyond it has been written.
    pub(crate) fn extent(&self) -> io::Result<u32> {
        let sealed = self.sealed.file.metadata()?.len() / SEALED_PIECE_BYTES as u64;
        let pages = u64::from(self.layout.pages());
        let pieces = match self.plain.as_ref().map(File::metadata).transpose()? {
            Some(plain) if sealed >= pages && plain.len() >= self.layout.size() => u64::MAX,
            Some(plain) if sealed >= pages => pages + plain.len() / PIECE_BYTES as u64,
            _ => sealed,
        };
        Ok(pieces.min(self.layout.pieces().into()) as u32)
    }

    /// Makes all writes so far durable. The pieces below `prefix` have been written.
    ///
    /// After a failed `fsync` the page cache still returns data that the disk lacks, and the next
    /// `fsync` succeeds. A failure therefore discards the unsynced pieces, and is permanent for
    /// this value.
    // req: ATT-13
    pub(crate) fn sync(&self, prefix: u32) -> io::Result<()> {
        let mut durable = lock(&self.durable);
        let before =
            durable.take().ok_or_else(|| io::Error::other("an earlier sync has failed"))?;
        let files = core::iter::once(&self.sealed.file).chain(&self.plain);
        files.into_iter().try_for_each(File::sync_data).inspect_err(|_| self.truncate(before))?;
        *durable = Some(prefix);
        if self.layout.size() >= BULK_BYTES {
            core::iter::once(&self.sealed.file).chain(&self.plain).for_each(drop_from_cache);
        }
        Ok(())
    }

    /// Discards all pieces from `index` on.
    fn truncate(&self, index: u32) {
        let chunks = u64::from(index.saturating_sub(self.layout.pages()));
        let plain = self.plain.iter().map(|plain| (plain, chunks * PIECE_BYTES as u64));
        for (file, len) in plain.chain([(&self.sealed.file, offset(index))]) {
            let is_longer = file.metadata().map_or(true, |metadata| metadata.len() > len);
            if is_longer && let Err(error) = file.set_len(len) {
                tracing::warn!("cannot discard the unsynced part of a download: {error}");
            }
        }
    }

    fn plain_chunk(&self, index: u32) -> Option<(&File, u32)> {
        self.plain.as_ref().zip(index.checked_sub(self.layout.pages()))
    }

    fn matches(&self, index: u32, piece: &[u8]) -> Result<bool, DiskError> {
        Ok(match index.checked_sub(self.layout.pages()) {
            None => self.hasher.page(piece) == self.page_hashes[index as usize],
            Some(chunk) => self.hasher.chunk(piece) == self.chunk_hash(chunk)?,
        })
    }

    fn chunk_hash(&self, chunk: u32) -> Result<PieceHash, DiskError> {
        let (number, position) = (chunk / PAGE_HASHES, (chunk % PAGE_HASHES) as usize);
        let mut cached = lock(&self.page);
        let (_, page) = match cached.take() {
            Some(page) if page.0 == number => cached.insert(page),
            _ => cached.insert((number, self.sealed.read(number)?)),
        };
        Ok(page.as_chunks().0[position])
    }
}

/// Reads a chunk from a file that holds the content, and pads it.
pub(super) fn read_chunk(file: &File, layout: Layout, chunk: u32) -> io::Result<Vec<u8>> {
    let (offset, len) = layout.extent(chunk);
    let mut piece = read_at(file, len, offset)?;
    piece.resize(PIECE_BYTES, 0);
    Ok(piece)
}

fn offset(index: u32) -> u64 {
    u64::from(index) * SEALED_PIECE_BYTES as u64
}

#[cfg(test)]
mod tests;
