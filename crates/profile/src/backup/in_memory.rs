//! Backups for a host without a file system, which holds the parts of its profile itself.

use std::io::{Read, Write};
use std::ops::ControlFlow;
use std::path::Path;

use tortalk_model::UnixMillis;
use tortalk_records::StorageName;
use tortalk_store::{Store, StoreError};

use super::attached::{self, Part};
use super::contents::{Contents, Files, size_limit};
use super::restore::RESTORED_LOCATION;
use super::{BackupError, BackupKey, BackupReader, Step, Summary, writer};
use crate::{Argon2Cost, Passphrase};

/// The parts of a profile that go into a backup.
#[derive(Default)]
#[non_exhaustive]
pub struct ProfileParts<'a> {
    /// The small files by their path in a profile directory, such as `keys/intro.mailbox`. Those
    /// that belong in no backup are left out. `identity.bin` must have no passphrase.
    pub files: Files,
    /// True if a restore should protect the profile with a passphrase.
    pub has_passphrase: bool,
    /// Each attachment's length and content.
    pub attachments: Vec<(StorageName, u64, Box<dyn Read + 'a>)>,
    /// The database, without its disappearing messages.
    pub database: Vec<u8>,
}

impl ProfileParts<'_> {
    /// Writes a backup to `output`.
    ///
    /// # Errors
    /// If an attachment cannot be read, or the output cannot be written.
    pub fn write(
        mut self,
        output: impl Write,
        protection: (&Passphrase, Argon2Cost),
        now: UnixMillis,
    ) -> Result<(), BackupError> {
        let path = Path::new("backup");
        self.files.retain(|name, _| size_limit(name).is_some());
        let contents =
            Contents { created: now, had_passphrase: self.has_passphrase, files: self.files };
        let contents = contents.to_bytes();
        let section = attached::section_bytes(self.attachments.iter().map(|(_, len, _)| *len));
        let total = (contents.len() + self.database.len()) as u64 + section;
        let observer = &mut |_| ControlFlow::Continue(());
        writer::encrypt((output, path), (total, section > 0), protection, observer, |append| {
            append(&mut contents.as_slice(), contents.len() as u64, path)?;
            for (name, length, content) in self.attachments {
                attached::write_entry(append, (name, length), Some(content), path)?;
            }
            if section > 0 {
                attached::write_end(append, path)?;
            }
            append(&mut self.database.as_slice(), self.database.len() as u64, path)
        })
    }
}

impl<R: Read> BackupReader<R> {
    /// Decrypts the backup, passes its attachments and its database to `sink`, and returns its
    /// small files. After an error, the caller discards what `sink` has received.
    ///
    /// # Errors
    /// As [`BackupReader::check`].
    pub fn read_parts(
        self,
        key: &BackupKey,
        sink: &mut dyn FnMut(Part<'_>),
    ) -> Result<(Files, Summary), BackupError> {
        let observer = &mut |_| ControlFlow::Continue(());
        let unpacked = self.unpack(key, Step::Restoring, observer, &mut |part| {
            sink(part);
            Ok(())
        })?;
        Ok((unpacked.contents.files, unpacked.summary))
    }
}

/// Makes the next engine treat a restored database as an outdated copy.
///
/// # Errors
/// If the store cannot be written.
pub fn mark_as_restored(store: &mut Store) -> Result<(), StoreError> {
    store.begin()?;
    store.put_location(RESTORED_LOCATION)?;
    store.commit()
}
