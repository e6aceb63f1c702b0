//! The files of one download, and the pieces that they hold. All functions block.

use core::ops::Range;
use std::collections::VecDeque;
use std::fs::{File, OpenOptions};
use std::io;
use std::path::{Path, PathBuf};
use std::sync::Arc;

use tortalk_engine::files::FileJob;
use tortalk_records::SEALED_PIECE_BYTES;

use crate::disk::{self, DiskError, Folder, PieceStore};

/// How far a download has come.
#[derive(Clone, Copy)]
pub(super) struct Holding {
    /// All pieces below this index are written.
    pub(super) prefix: u32,
    /// The number of pieces that are written.
    pub(super) count: u32,
}

pub(super) struct Sink {
    pub(super) store: Arc<PieceStore>,
    folder: Folder,
    /// The folder outside the profile that the content goes to.
    target: Option<PathBuf>,
    /// True if the content already has its final name.
    pub(super) is_renamed: bool,
    is_held: Vec<bool>,
    pub(super) holding: Holding,
}

impl Sink {
    /// Opens or creates the files, and finds the pieces written after the last checkpoint.
    pub(super) fn open(folder: &Folder, job: &FileJob) -> Result<Self, DiskError> {
        let (record, pieces) = (&job.record, job.record.layout.pieces());
        let (mut plain, mut is_renamed) = (None, false);
        if let Some((part, path)) = part_path(job).zip(record.path.as_ref()) {
            target_folder(job).map(|target| folder.record_part(record.name, target)).transpose()?;
            // A run can end between the renaming and its commit.
            is_renamed = record.held == pieces && !part.exists() && Path::new(path).is_file();
            plain = Some(if is_renamed { File::open(path)? } else { open_part(&part)? });
        }
        let store = PieceStore::new(&job.contents, record, folder.create(record.name)?, plain);
        // The files may be shorter than the record says: after a restore, or if one was removed.
        let extent = store.extent()?;
        let trusted = if is_renamed { 0 } else { record.held.min(extent) };
        let mut is_held = vec![false; pieces as usize];
        is_held[..trusted as usize].fill(true);
        for index in trusted..extent {
            is_held[index as usize] = match store.read(index) {
                Ok(_) => true,
                Err(DiskError::Changed) => false,
                Err(error) => return Err(error),
            };
        }
        let count = is_held.iter().filter(|&&is_held| is_held).count() as u32;
        if let Some(part) = part_path(job).filter(|_| is_renamed && count < pieces) {
            // The file of that name is not ours, and must not be written to.
            open_part(&part)?;
            return Self::open(folder, job);
        }
        let mut sink = Self {
            store: Arc::new(store),
            folder: folder.clone(),
            target: target_folder(job).map(Path::to_owned),
            is_renamed,
            is_held,
            holding: Holding { prefix: trusted, count },
        };
        sink.advance();
        Ok(sink)
    }

    /// Checks that the rest of the file fits.
    pub(super) fn check_space(&self) -> Result<(), DiskError> {
        self.check_space_for(self.is_held.len() - self.holding.count as usize)
    }

    /// Verifies and writes pieces. Those before a failure are kept.
    pub(super) fn write(&mut self, pieces: Vec<(u32, Vec<u8>)>) -> Result<Holding, DiskError> {
        self.check_space_for(pieces.len())?;
        for (index, piece) in pieces {
            if !*self.is_held.get(index as usize).ok_or(DiskError::BadPiece)? {
                self.store.write(index, piece)?;
                self.is_held[index as usize] = true;
                self.holding.count += 1;
                self.advance();
            }
        }
        Ok(self.holding)
    }

    /// Returns the missing pieces in at most `limit` ranges. The last then covers all the rest.
    pub(super) fn missing(&self, limit: usize) -> VecDeque<Range<u32>> {
        let mut ranges = VecDeque::<Range<u32>>::new();
        let indices = self.holding.prefix..self.is_held.len() as u32;
        for index in indices.filter(|&index| !self.is_held[index as usize]) {
            let is_full = ranges.len() == limit;
            match ranges.back_mut() {
                Some(last) if last.end == index || is_full => last.end = index + 1,
                _ => ranges.push_back(index..index + 1),
            }
        }
        ranges
    }

    fn advance(&mut self) {
        let rest = &self.is_held[self.holding.prefix as usize..];
        self.holding.prefix += rest.iter().take_while(|&&is_held| is_held).count() as u32;
    }

    fn check_space_for(&self, pieces: usize) -> Result<(), DiskError> {
        let bytes = pieces as u64 * SEALED_PIECE_BYTES as u64;
        if bytes == 0 { Ok(()) } else { self.folder.check_space(self.target.as_deref(), bytes) }
    }
}

/// Returns the folder of a download that goes outside the profile.
pub(super) fn target_folder(job: &FileJob) -> Option<&Path> {
    Path::new(job.record.path.as_ref()?).parent()
}

/// Returns where such a download is written until it is complete.
pub(crate) fn part_path(job: &FileJob) -> Option<PathBuf> {
    Some(disk::part_path(target_folder(job)?, &job.file_name, job.record.name))
}

fn open_part(path: &Path) -> io::Result<File> {
    let mut options = OpenOptions::new();
    options.read(true).write(true);
    match path.symlink_metadata() {
        Ok(metadata) if metadata.is_file() => options.open(path),
        // This fails for a symbolic link, instead of following it.
        _ => options.create_new(true).open(path),
    }
}
