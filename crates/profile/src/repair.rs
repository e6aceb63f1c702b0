//! Recovers from a damaged or missing database, keeping the identity and all readable contacts and
//! messages.
//!
//! ```text
//! store.sqlite              the damaged database, until a new one is complete
//! store.sqlite.repaired     the new database, until it is moved into place
//! store.sqlite.reading      a temporary working file
//! store.sqlite.damaged      the damaged database afterwards; kept until the profile is deleted
//! ```

use std::collections::BTreeSet;
use std::fs;
use std::io;
use std::path::{Path, PathBuf};

use tortalk_store::{Salvaged, StoreError};

use super::Profile;
use super::create::STORE_SUFFIXES;
use super::files::{self, FileError, with_suffix};
use crate::entropy::OsEntropy;

pub(crate) const REPAIRED_SUFFIX: &str = ".repaired";
pub(crate) const READING_SUFFIX: &str = ".reading";
const DAMAGED_SUFFIX: &str = ".damaged";

/// An error repairing a profile. No existing data is lost.
#[derive(Debug, Clone, PartialEq, Eq, thiserror::Error)]
#[non_exhaustive]
pub enum RepairError {
    /// The database was written by a newer torTalk, or a new one cannot be created.
    #[error(transparent)]
    Store(#[from] StoreError),
    /// A file could not be moved.
    #[error(transparent)]
    File(#[from] FileError),
}

/// A new database built from the readable data and not yet installed. Removed on drop.
#[derive(Debug)]
#[must_use = "the profile is unchanged until this is adopted"]
pub struct Salvage<'p> {
    profile: &'p Profile,
    /// A summary of the recovered and the lost data.
    pub found: Salvaged,
    /// The new database's path.
    repaired: PathBuf,
}

impl Profile {
    /// Salvages the readable data from the database or, if it is missing, from the most recent
    /// damaged one. The profile is unchanged.
    ///
    /// # Errors
    ///
    /// See [`RepairError`].
    pub fn salvage(&self) -> Result<Salvage<'_>, RepairError> {
        let store = self.store_path();
        let (repaired, reading) =
            (with_suffix(store, REPAIRED_SUFFIX), with_suffix(store, READING_SUFFIX));
        // A crash may have left them.
        [&repaired, &reading].into_iter().for_each(|path| remove(path));
        let is_there = |path: &Path| fs::metadata(path).is_ok_and(|found| found.len() > 0);
        let before = damaged_paths(store).take_while(|path| path.exists()).last();
        let source = Some(store.to_owned()).filter(|path| is_there(path)).or(before);
        let mut salvage = Salvage { profile: self, found: Salvaged::default(), repaired };
        salvage.found = tortalk_store::salvage(
            source.as_deref().unwrap_or(store),
            &salvage.repaired,
            &reading,
            self.key().clone(),
            Box::new(OsEntropy),
        )?;
        // An earlier database, even an intact one, cannot tell what the missing one had.
        if source.is_none_or(|source| source != store) {
            let found = &mut salvage.found;
            (found.is_sound, found.contacts.lost, found.messages.lost) = (false, None, None);
        }
        Ok(salvage)
    }

    /// True while a database that a repair has replaced is kept. It may hold the keys of
    /// attachments that the current database does not know.
    pub fn keeps_damaged_store(&self) -> bool {
        damaged_copies(self.store_path()).iter().any(|path| path.exists())
    }
}

impl Salvage<'_> {
    /// Installs the new database and moves the existing one aside. Returns the old one's new path,
    /// or `None` if there was none.
    ///
    /// After a crash the path holds one of the two databases intact, or none. In that case the next
    /// repair reads the one that was moved aside.
    ///
    /// # Errors
    ///
    /// If a file operation fails.
    pub fn adopt(self) -> Result<Option<PathBuf>, RepairError> {
        let store = self.profile.store_path();
        let failed = |error: &io::Error| FileError::unwritable(store, error);
        let aside =
            store.exists().then(|| damaged_paths(store).find(|path| !path.exists())).flatten();
        if let Some(aside) = &aside {
            for end in STORE_SUFFIXES {
                let (from, to) = (with_suffix(store, end), with_suffix(aside, end));
                // Some file systems have no hard links.
                let kept = fs::hard_link(&from, &to).or_else(|_| fs::rename(&from, &to));
                kept.or_else(unless_missing).map_err(|error| failed(&error))?;
            }
            files::sync_folder_of(store).map_err(|error| failed(&error))?;
        }
        // SQLite would apply the old auxiliary files to the new database. Remove the main file
        // first, because without its log it would silently lack the latest writes.
        for end in STORE_SUFFIXES {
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

/// Returns the sequence of names for damaged databases.
fn damaged_paths(store: &Path) -> impl Iterator<Item = PathBuf> {
    let further = (2..).map(|count: u32| format!("{DAMAGED_SUFFIX}-{count}"));
    std::iter::once(DAMAGED_SUFFIX.to_owned()).chain(further).map(|end| with_suffix(store, &end))
}

/// Returns the databases that repairs have moved aside, even if only their logs remain.
pub(crate) fn damaged_copies(store: &Path) -> BTreeSet<PathBuf> {
    let first = with_suffix(store, DAMAGED_SUFFIX);
    let siblings = store.parent().and_then(|folder| files::names_in(folder).ok());
    let numbered = |name: &String| {
        let rest = name.strip_prefix(first.file_name()?.to_str()?)?.strip_prefix('-')?;
        let number: u32 = rest.split(['-', '.']).next()?.parse().ok()?;
        Some(with_suffix(&first, &format!("-{number}")))
    };
    siblings.iter().flatten().filter_map(numbered).chain([first.clone()]).collect()
}

fn remove(database: &Path) {
    STORE_SUFFIXES.iter().for_each(|end| files::remove_quietly(&with_suffix(database, end)));
}

fn unless_missing(error: io::Error) -> io::Result<()> {
    if error.kind() == io::ErrorKind::NotFound { Ok(()) } else { Err(error) }
}
