//! Reading a backup: its header, its key and its contents.

use std::fs::File;
use std::io::Read;
use std::path::{Path, PathBuf};

use tortalk_store::vault::ProfileKey;

use super::attached::{self, Part};
use super::container::{CHUNK_BYTES, Decryptor, HEADER_BYTES, Header, read_up_to};
use super::contents::Contents;
use super::{BackupError, FormatError, Observer, Step, Summary, report};
use crate::{Argon2Cost, IdentityFault, KeySet, OpenError, Passphrase};

/// A backup whose header is valid.
pub struct BackupReader<R> {
    source: R,
    pub(super) path: PathBuf,
    header: Header,
    /// The passphrase of the profile that a restore replaces, if it is known.
    pub(super) existing_passphrase: Option<Passphrase>,
    pub(super) outbox: super::Outbox,
}

/// The key of one backup, from [`BackupReader::unlock`].
pub struct BackupKey {
    key: ProfileKey,
    pub(super) passphrase: Passphrase,
}

/// The authenticated and validated contents of a backup, without the database.
pub(super) struct Unpacked {
    pub(super) contents: Contents,
    pub(super) keys: KeySet,
    pub(super) summary: Summary,
}

impl BackupReader<File> {
    /// Opens a backup file. Needs no passphrase.
    ///
    /// # Errors
    ///
    /// If the file is unreadable, not a backup, from a newer version or too short, or if its header
    /// is damaged.
    pub fn open(path: &Path) -> Result<Self, BackupError> {
        let unreadable = |error| BackupError::unreadable(path, &error);
        let file = File::open(path).map_err(unreadable)?;
        let metadata = file.metadata().map_err(unreadable)?;
        let reader = Self::new(file, path)?;
        if metadata.is_file() && metadata.len() < reader.header.file_bytes() {
            return Err(FormatError::Truncated.at(path));
        }
        Ok(reader)
    }
}

impl<R: Read> BackupReader<R> {
    /// Reads the header from a stream. `path` names the stream in error messages.
    ///
    /// # Errors
    ///
    /// As [`BackupReader::open`], except that a missing end is found only later.
    pub fn new(mut source: R, path: &Path) -> Result<Self, BackupError> {
        let header = Header::parse(&read_up_to(&mut source, HEADER_BYTES, path)?);
        let header = header.map_err(|fault| fault.at(path))?;
        Ok(Self {
            source,
            path: path.to_owned(),
            header,
            existing_passphrase: None,
            outbox: super::Outbox::Send,
        })
    }

    /// Supplies the passphrase of the profile that [`Self::restore`] is to replace.
    #[must_use]
    pub fn with_existing_passphrase(self, existing_passphrase: Option<Passphrase>) -> Self {
        Self { existing_passphrase, ..self }
    }

    /// Chooses what a restore does with undelivered messages.
    #[must_use]
    pub fn with_outbox(self, outbox: super::Outbox) -> Self {
        Self { outbox, ..self }
    }

    /// The cost of one attempt at the passphrase.
    pub const fn cost(&self) -> Argon2Cost {
        self.header.cost
    }

    /// Derives the backup's key.
    ///
    /// # Errors
    ///
    /// [`FormatError::WrongPassphrase`].
    pub fn unlock(&self, passphrase: &Passphrase) -> Result<BackupKey, BackupError> {
        let key = self.header.unlock(passphrase);
        let key = key.ok_or_else(|| FormatError::WrongPassphrase.at(&self.path))?;
        Ok(BackupKey { key, passphrase: passphrase.duplicate() })
    }

    /// Authenticates the whole backup, and opens its keys and settings. Writes nothing.
    ///
    /// # Errors
    ///
    /// If the backup is damaged, incomplete, unreadable or from a newer version.
    pub fn check(self, key: &BackupKey, observer: Observer<'_>) -> Result<Summary, BackupError> {
        Ok(self.unpack(key, Step::Verifying, observer, &mut |_| Ok(()))?.summary)
    }

    /// Decrypts the backup, passing the attachments and the database to `sink` in pieces.
    pub(super) fn unpack(
        self,
        key: &BackupKey,
        step: Step,
        observer: Observer<'_>,
        sink: &mut dyn FnMut(Part<'_>) -> Result<(), BackupError>,
    ) -> Result<Unpacked, BackupError> {
        let (path, total) = (&self.path, self.header.payload_bytes);
        let mut payload = Decryptor::new(self.source, path, &self.header, key.key.clone());
        let contents = Contents::read(&mut payload)?;
        let keys = contents.keys().map_err(|error| match error {
            OpenError::KeyNewer { .. }
            | OpenError::Identity { fault: IdentityFault::Newer(_), .. } => {
                FormatError::Newer.at(path)
            }
            _ => FormatError::Damaged.at(path),
        })?;
        // The writer has parsed these settings, so they fail only if they use a newer key or value.
        let settings = contents.settings().ok_or_else(|| FormatError::Newer.at(path))?;
        if self.header.has_attachments {
            attached::read(&mut payload, &mut |part, remaining| {
                sink(part)?;
                report(observer, step, total - remaining, total)
            })?;
        }
        sink(Part::Database)?;
        while let piece @ [_, ..] = payload.next(CHUNK_BYTES)? {
            sink(Part::Bytes(piece))?;
            report(observer, step, total - payload.remaining(), total)?;
        }
        let summary = Summary {
            is_of_linked_device: false,
            lost: Vec::new(),
            created: contents.created,
            identity: keys.secrets.identity.public(),
            name: settings.user.username.unwrap_or_default(),
            had_passphrase: contents.had_passphrase,
            bytes: self.header.file_bytes(),
        };
        Ok(Unpacked { contents, keys, summary })
    }
}
