//! Going on when the database is damaged or gone: with who one is, and with the contacts and
//! messages that can still be read.
//!
//! ```text
//! store.sqlite              damaged, until a new one is whole
//! store.sqlite.repaired     the new one, until it takes that place
//! store.sqlite.reading      at work; removed again
//! store.sqlite.damaged      what was damaged; nothing of ours ever removes it
//! ```

use std::fs;
use std::io;
use std::path::{Path, PathBuf};

use tortalk_store::{Salvaged, StoreError};

use super::Profile;
use super::create::STORE_ENDS;
use super::files::{self, FileError, with_suffix};
use crate::entropy::OsEntropy;

pub(crate) const REPAIRED_END: &str = ".repaired";
pub(crate) const READING_END: &str = ".reading";

/// Why a profile was not repaired. What was there is there.
#[derive(Debug, Clone, PartialEq, Eq, thiserror::Error)]
#[non_exhaustive]
pub enum RepairError {
    /// A newer torTalk has written the database, or no new one can be made.
    #[error(transparent)]
    Store(#[from] StoreError),
    /// A file could not be moved.
    #[error(transparent)]
    File(#[from] FileError),
}

/// A new database, made of what could be read and not yet in its place. It is gone again
/// when this is dropped.
#[derive(Debug)]
#[must_use = "the profile is unchanged until this is adopted"]
pub struct Salvage<'p> {
    profile: &'p Profile,
    /// What is in it, and what is not.
    pub found: Salvaged,
    /// Where the new one lies.
    repaired: PathBuf,
}

impl Profile {
    /// Reads what can be read of the database, or of the one that was damaged last where
    /// there is none. Nothing of the profile is changed.
    ///
    /// # Errors
    /// See [`RepairError`].
    pub fn salvage(&self) -> Result<Salvage<'_>, RepairError> {
        let store = self.store_path();
        let (repaired, reading) =
            (with_suffix(store, REPAIRED_END), with_suffix(store, READING_END));
        // A crash may have left them.
        [&repaired, &reading].into_iter().for_each(|path| remove(path));
        let is_there = |path: &Path| fs::metadata(path).is_ok_and(|found| found.len() > 0);
        let before = asides(store).take_while(|path| path.exists()).last();
        let source = Some(store.to_owned()).filter(|path| is_there(path)).or(before);
        let mut salvage = Salvage { profile: self, found: Salvaged::default(), repaired };
        salvage.found = tortalk_store::salvage(
            source.as_deref().unwrap_or(store),
            &salvage.repaired,
            &reading,
            self.key().clone(),
            Box::new(OsEntropy),
        )?;
        // However sound another file is, there is nothing in this one's place.
        salvage.found.is_sound &= source.is_some_and(|source| source == store);
        Ok(salvage)
    }
}

impl Salvage<'_> {
    /// Puts the new database in its place, and what is there aside. Gives the name that it
    /// has now; `None` where there was nothing.
    ///
    /// After a crash either of the two is in the place, whole, or none is: then the next repair
    /// reads what was put aside.
    ///
    /// # Errors
    /// When the disk does not do it.
    pub fn adopt(self) -> Result<Option<PathBuf>, RepairError> {
        let store = self.profile.store_path();
        let failed = |error: &io::Error| FileError::unwritable(store, error);
        let aside = store.exists().then(|| asides(store).find(|path| !path.exists())).flatten();
        if let Some(aside) = &aside {
            for end in STORE_ENDS {
                let (from, to) = (with_suffix(store, end), with_suffix(aside, end));
                // There are disks on which a file has one name only.
                let kept = fs::hard_link(&from, &to).or_else(|_| fs::rename(&from, &to));
                kept.or_else(unless_missing).map_err(|error| failed(&error))?;
            }
            files::sync_folder_of(store).map_err(|error| failed(&error))?;
        }
        // What belongs to the old one would be taken for the new one's. The old one goes before
        // it: alone it would lack what was written last, and nobody would see that.
        for end in STORE_ENDS {
            let removed = fs::remove_file(with_suffix(store, end)).or_else(unless_missing);
            removed.map_err(|error| failed(&error))?;
        }
        fs::rename(&self.repaired, store)
            .and_then(|()| files::sync_folder_of(store))
            .map_err(|error| failed(&error))?;
        Ok(aside)
    }
}

impl Drop for Salvage<'_> {
    fn drop(&mut self) {
        remove(&self.repaired);
    }
}

/// The names for what was damaged, the first time and later.
fn asides(store: &Path) -> impl Iterator<Item = PathBuf> {
    let further = (2..).map(|count: u32| format!(".damaged-{count}"));
    std::iter::once(".damaged".to_owned()).chain(further).map(|end| with_suffix(store, &end))
}

fn remove(database: &Path) {
    STORE_ENDS.iter().for_each(|end| files::remove_quietly(&with_suffix(database, end)));
}

fn unless_missing(error: io::Error) -> io::Result<()> {
    if error.kind() == io::ErrorKind::NotFound { Ok(()) } else { Err(error) }
}
