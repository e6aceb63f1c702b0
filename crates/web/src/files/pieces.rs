//! Reads and writes the encrypted pieces of attachments.

use core::cell::Cell;
use core::ops::Range;
use std::collections::BTreeMap;
use std::rc::Rc;

use tortalk_files::{Contents, FileKey, PieceCipher};
use tortalk_model::limits::files::{PAGE_HASHES, PIECE_BYTES};
use tortalk_records::{Attachment, SEALED_PIECE_BYTES};

use crate::io::Io;
use crate::{Output, Write};

/// The largest file that a web page sends or downloads, because a browser holds it in memory to
/// save it. One page of hashes covers it.
pub(crate) const FILE_BYTES_MAX: u64 = PAGE_HASHES as u64 * PIECE_BYTES as u64;
/// Pieces that are read together.
pub(super) const BATCH_PIECES: u32 = 8;

/// Pieces with their indices.
type Pieces = Vec<(u32, Vec<u8>)>;
type Slot = Rc<Cell<Option<Vec<u8>>>>;

/// The reads that the worker has not answered yet.
pub(super) struct Loader {
    io: Io,
    pending: BTreeMap<u32, Slot>,
}

/// A read in progress.
pub(super) struct Load {
    slot: Slot,
    cipher: PieceCipher,
    pub(super) pieces: Range<u32>,
}

/// A piece is missing or damaged.
pub(super) struct Lost;

impl Loader {
    pub(super) fn new(io: &Io) -> Self {
        Self { io: io.clone(), pending: BTreeMap::new() }
    }

    pub(super) fn load(
        &mut self,
        contents: &Contents,
        record: &Attachment,
        pieces: Range<u32>,
    ) -> Load {
        let (token, slot) = (self.io.next_id(), Slot::default());
        self.pending.insert(token, Rc::clone(&slot));
        self.io.output(Output::Load(token, record.name, pieces.clone()));
        Load { slot, cipher: cipher(contents.key(), record), pieces }
    }

    pub(super) fn deliver(&mut self, token: u32, sealed: Vec<u8>) {
        if let Some(slot) = self.pending.remove(&token) {
            slot.set(Some(sealed));
        }
    }
}

impl Load {
    /// Returns the pieces once they have been read.
    pub(super) fn take(&self) -> Option<Result<Pieces, Lost>> {
        let sealed = self.slot.take()?;
        let mut sealed = sealed.chunks(SEALED_PIECE_BYTES);
        let open = |index| Some((index, self.cipher.open(index, sealed.next()?.to_vec())?));
        Some(self.pieces.clone().map(open).collect::<Option<_>>().ok_or(Lost))
    }
}

pub(super) fn write(io: &Io, key: &FileKey, record: &Attachment, index: u32, mut piece: Vec<u8>) {
    cipher(key, record).seal(index, &mut piece);
    io.write(Write::Piece(record.name, index, piece));
}

/// Writes the pieces of a new file of at most [`FILE_BYTES_MAX`].
pub(super) fn import(io: &Io, key: FileKey, record: &Attachment, bytes: Vec<u8>) -> Contents {
    if record.is_inline {
        return Contents::with_inline(key, bytes).expect("the caller checks the size");
    }
    let (hasher, mut page) = (key.hasher(), Vec::with_capacity(PIECE_BYTES));
    let mut chunks = bytes.chunks(PIECE_BYTES);
    for index in 1..record.layout.pieces() {
        let mut piece = chunks.next().unwrap_or_default().to_vec();
        piece.resize(PIECE_BYTES, 0);
        page.extend(hasher.chunk(&piece));
        write(io, &key, record, index, piece);
    }
    page.resize(PIECE_BYTES, 0);
    let hashes = vec![hasher.page(&page)];
    write(io, &key, record, 0, page);
    Contents::with_pages(key, record.layout.size(), hashes).expect("one page covers the file")
}

fn cipher(key: &FileKey, record: &Attachment) -> PieceCipher {
    PieceCipher::new(key.storage_key(&record.salt))
}
