//! The parts that hold a file's pieces on a drive. They are small, so that a nearly full drive
//! still takes some, and FAT32 takes a file of any size.

use core::ops::Range;
use std::collections::BTreeSet;
use std::io::Write as _;
use std::sync::atomic::{AtomicBool, Ordering};

use tortalk_engine::files::FileJob;
use tortalk_files::{Contents, PieceCipher};
use tortalk_mesh::Keyring;
use tortalk_model::limits::pool::BUNDLE_PART_PIECES;
use tortalk_records::SEALED_PIECE_BYTES;

use super::folder::{BundleFolder, Kind, Name};
use crate::disk::{self, DiskError, PieceStore};

/// Files and pools leave this much free, so that the others who share the drive can still leave
/// messages.
pub(super) const RESERVED_BYTES: u64 = 4 * 1024 * 1024;

/// Returns the parts with a piece that the recipient lacks. A file that is larger than the drive
/// therefore crosses in several trips.
pub(super) fn wanted_parts(job: &FileJob, author: &Keyring) -> Vec<Name> {
    let all = core::iter::once(0..job.record.layout.pieces()).collect();
    let wanted: Vec<_> = if job.record.is_in_group { all } else { job.wanted_pieces() };
    let numbers = wanted.into_iter().filter(|range| !range.is_empty());
    let numbers = BTreeSet::from_iter(
        numbers.flat_map(|range| part_of(range.start)..=part_of(range.end - 1)),
    );
    let id = job.contents.key().bundle_name();
    numbers.into_iter().map(|number| Name::new(Kind::Pieces, id, number, author)).collect()
}

impl BundleFolder {
    /// Reads a piece, if a part has it intact. The caller verifies it against the manifest.
    pub(crate) fn piece(&self, contents: &Contents, index: u32) -> Option<Vec<u8>> {
        let mut parts = self.parts(contents.key().bundle_name(), part_of(index), part_of(index));
        parts.find_map(|part| {
            self.read_piece(part, contents, index).or_else(|| {
                self.record_damage(part);
                None
            })
        })
    }

    /// Writes a part, unless the drive has it intact already.
    pub(super) fn leave_part(
        &self,
        part: Name,
        (contents, store): (&Contents, &PieceStore),
        is_cancelled: &AtomicBool,
    ) -> Result<(), DiskError> {
        let pieces = pieces_of(part, contents);
        if pieces.clone().all(|index| self.read_piece(part, contents, index).is_some()) {
            return Ok(());
        }
        self.remove(&[part])?;
        if self.free_bytes() < pieces.len() as u64 * SEALED_PIECE_BYTES as u64 + RESERVED_BYTES {
            return Err(DiskError::Full);
        }
        let (cipher, mut file) =
            (PieceCipher::new(contents.key().bundle_key()), self.create(part)?);
        for index in pieces {
            if is_cancelled.load(Ordering::Relaxed) {
                return Err(DiskError::Cancelled);
            }
            let mut piece = store.read(index)?;
            cipher.seal(index, &mut piece);
            file.write_all(&piece)?;
        }
        Ok(file.finish()?)
    }

    fn read_piece(&self, part: Name, contents: &Contents, index: u32) -> Option<Vec<u8>> {
        let offset = u64::from(index % BUNDLE_PART_PIECES) * SEALED_PIECE_BYTES as u64;
        let file = disk::open_regular(&self.path_of(part)).ok()?;
        let sealed = disk::read_at(&file, SEALED_PIECE_BYTES, offset).ok()?;
        PieceCipher::new(contents.key().bundle_key()).open(index, sealed)
    }
}

fn part_of(index: u32) -> u16 {
    u16::try_from(index / BUNDLE_PART_PIECES).expect("a file has far fewer than 2^26 pieces")
}

fn pieces_of(part: Name, contents: &Contents) -> Range<u32> {
    let first = u32::from(part.number) * BUNDLE_PART_PIECES;
    first..contents.layout().pieces().min(first + BUNDLE_PART_PIECES)
}
