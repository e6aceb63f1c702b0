//! Opens the database, and publishes the progress of converting one from an older version.
//!
//! A migration can take many seconds, during which the profile is locked and has no socket. The
//! file `.migrating` tells other processes to keep waiting. It holds two decimal numbers, `done`
//! and `total`, and is only a hint, so it is never synced.

use std::io::{Seek as _, Write as _};
use std::path::Path;

use tortalk_store::{Store, StoreError};

use crate::entropy::OsEntropy;
use crate::{Profile, files};

/// The file that exists while the database is being converted.
pub(crate) const MIGRATING_FILE: &str = ".migrating";
/// Two padded numbers and a space.
const FILE_BYTES: usize = 41;

/// Progress of converting a database that an older version wrote.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq)]
#[non_exhaustive]
pub struct MigrationProgress {
    /// Rows converted so far, including those of an interrupted earlier run.
    pub done: u64,
    /// All rows to convert.
    pub total: u64,
}

impl MigrationProgress {
    /// The share of rows that are done, from 0 to 100.
    pub fn percent(self) -> u8 {
        let percent = self.done.saturating_mul(100).checked_div(self.total).unwrap_or(0);
        u8::try_from(percent.min(100)).unwrap_or(100)
    }
}

/// Returns the progress of the process that is converting the database of the profile in `dir`.
/// The result is meaningful only while another process holds the profile's lock.
pub fn migration_progress(dir: &Path) -> Option<MigrationProgress> {
    let bytes = files::read(&dir.join(MIGRATING_FILE), FILE_BYTES).ok()??;
    let numbers = str::from_utf8(&bytes).ok().and_then(|text| text.split_once(' '));
    let parse = |(done, total): (&str, &str)| {
        Some(MigrationProgress { done: done.parse().ok()?, total: total.parse().ok()? })
    };
    // The file is empty for a moment after its creation.
    Some(numbers.and_then(parse).unwrap_or_default())
}

impl Profile {
    /// Opens the database. One from an older version is converted first, which blocks for seconds
    /// with a long history, and resumes after a crash. `progress` is called only in that case.
    ///
    /// # Errors
    ///
    /// As [`Store::open`].
    pub fn open_store(
        &self,
        progress: &mut dyn FnMut(MigrationProgress),
    ) -> Result<Store, StoreError> {
        let path = self.dir.join(MIGRATING_FILE);
        let mut published = None;
        let mut report = |done, total| {
            if let Ok(file) = published.get_or_insert_with(|| files::create_private(&path)) {
                let line = format!("{done:020} {total:020}");
                let _only_a_hint = file.rewind().and_then(|()| file.write_all(line.as_bytes()));
            }
            progress(MigrationProgress { done, total });
        };
        let (key, entropy) = (self.key().clone(), Box::new(OsEntropy));
        let opened = Store::open_with_progress(self.store_path(), key, entropy, &mut report);
        if published.is_some() {
            files::remove_quietly(&path);
        }
        opened
    }
}
