//! Writing a backup: into a temporary file, which gets its name once it has been read back.

use std::fs::{self, File};
use std::io::{self, Read, Write};
use std::path::{Path, PathBuf};

use data_encoding::HEXLOWER;
use tortalk_model::UnixMillis;
use tortalk_model::entropy::{self, Entropy};
use zeroize::Zeroizing;

use super::attached::PartWriter;
use super::container::{CHUNK_BYTES, Encryptor, Header, MAGIC, read_up_to};
use super::snapshot::Snapshot;
use super::{BackupError, BackupReader, BackupSource, Existing, Observer, Step, Summary, report};
use crate::entropy::OsEntropy;
use crate::{Argon2Cost, Passphrase, files};

impl BackupSource {
    /// Checks that [`Self::write`] may use the name `file` for a backup of the profile in `dir`.
    /// A client calls this before it asks for passphrases.
    ///
    /// # Errors
    ///
    /// If the folder is missing or part of the profile, or the name is taken. Only a backup is ever
    /// replaced.
    pub fn check_target(dir: &Path, file: &Path, existing: Existing) -> Result<(), BackupError> {
        let path = file.to_owned();
        if file.is_dir() || file.as_os_str().as_encoded_bytes().ends_with(b"/") {
            return Err(BackupError::IsFolder { path });
        }
        let target = files::resolve(file);
        let folder = target.parent().filter(|folder| !folder.as_os_str().is_empty());
        let folder = folder.unwrap_or_else(|| Path::new("."));
        if !folder.is_dir() {
            return Err(BackupError::NotFound { path: folder.to_owned() });
        }
        if files::resolve(folder).starts_with(files::resolve(dir)) {
            return Err(BackupError::InsideProfile { path });
        }
        match target.symlink_metadata() {
            Err(error) if error.kind() == io::ErrorKind::NotFound => Ok(()),
            Err(error) => Err(BackupError::unwritable(file, &error)),
            Ok(found) if !found.is_file() || !is_backup(&target)? => {
                Err(BackupError::OtherFileExists { path })
            }
            Ok(_) if existing != Existing::Keep => Ok(()),
            Ok(_) => Err(BackupError::BackupExists { path }),
        }
    }

    /// Writes a backup to `file`, which only its owner can read, and verifies it. Needs free space
    /// for a temporary copy of the database beside the original. Memory use does not depend on the
    /// size of the database or the attachments.
    ///
    /// # Errors
    ///
    /// See [`BackupError`]. `file` is then unchanged.
    pub fn write(
        &self,
        file: &Path,
        existing: Existing,
        (passphrase, cost): (&Passphrase, Argon2Cost),
        now: UnixMillis,
        observer: Observer<'_>,
    ) -> Result<Summary, BackupError> {
        Self::check_target(&self.dir, file, existing)?;
        let unwritable = |error: io::Error| BackupError::unwritable(file, &error);
        let target = files::resolve(file);
        let partial = PartialFile::beside(&target, &mut OsEntropy);
        let output = files::create_private(&partial.0).map_err(unwritable)?;
        let mut snapshot = self.snapshot(now, &mut OsEntropy, observer)?;
        if !snapshot.lost.is_empty() {
            // The running node may have deleted them just after the snapshot.
            drop(snapshot);
            snapshot = self.snapshot(now, &mut OsEntropy, observer)?;
        }
        let lost = std::mem::take(&mut snapshot.lost);
        let is_of_linked_device = snapshot.is_of_linked_device;
        if !lost.is_empty() && target.metadata().is_ok_and(|earlier| earlier.len() > 0) {
            return Err(BackupError::FilesLost(lost));
        }
        write_snapshot(snapshot, (&output, file), (passphrase, cost), observer)?;
        output.sync_all().map_err(unwritable)?;
        evict_from_cache(&output);
        drop(output);

        let verified = BackupReader::open(&partial.0).and_then(|reader| {
            let key = reader.unlock(passphrase)?;
            reader.check(&key, observer)
        });
        let summary = verified.map_err(|error| match error {
            BackupError::Cancelled => error,
            _ => BackupError::NotVerified { path: file.to_owned() },
        })?;
        // The name may have been taken meanwhile.
        Self::check_target(&self.dir, file, existing)?;
        partial.publish(&target, existing).map_err(|error| match error.kind() {
            io::ErrorKind::AlreadyExists => BackupError::BackupExists { path: file.to_owned() },
            _ => unwritable(error),
        })?;
        Ok(Summary { lost, is_of_linked_device, ..summary })
    }
}

fn write_snapshot(
    snapshot: Snapshot,
    output: (&File, &Path),
    protection: (&Passphrase, Argon2Cost),
    observer: Observer<'_>,
) -> Result<(), BackupError> {
    let unreadable = |error: io::Error| BackupError::unreadable(&snapshot.database, &error);
    let contents = snapshot.contents.to_bytes();
    let database = File::open(&snapshot.database).map_err(unreadable)?;
    let database_bytes = database.metadata().map_err(unreadable)?.len();
    let total = contents.len() as u64 + snapshot.attached.payload_bytes() + database_bytes;
    encrypt(output, (total, !snapshot.attached.is_empty()), protection, observer, |append| {
        append(&mut contents.as_slice(), contents.len() as u64, &snapshot.database)?;
        snapshot.attached.copy(append)?;
        append(&mut &database, database_bytes, &snapshot.database)
    })
}

/// Writes the header, and seals the `total` bytes of payload that `fill` appends.
pub(super) fn encrypt(
    (output, path): (impl Write, &Path),
    (total, has_attachments): (u64, bool),
    (passphrase, cost): (&Passphrase, Argon2Cost),
    observer: Observer<'_>,
    fill: impl FnOnce(&mut PartWriter<'_>) -> Result<(), BackupError>,
) -> Result<(), BackupError> {
    let unwritable = |error: io::Error| BackupError::unwritable(path, &error);
    let (header, key) = Header::new(passphrase, cost, (total, has_attachments), &mut OsEntropy);
    let mut encryptor = Encryptor::start(output, &header, key).map_err(unwritable)?;
    let mut chunk = Zeroizing::new(vec![0; CHUNK_BYTES]);
    let (mut filled, mut done) = (0, 0);
    fill(&mut |source: &mut dyn Read, length: u64, path: &Path| {
        let end = done + length;
        while done < end {
            let count = (end - done).min((CHUNK_BYTES - filled) as u64) as usize;
            let read = source.read_exact(&mut chunk[filled..filled + count]);
            read.map_err(|error| BackupError::unreadable(path, &error))?;
            (filled, done) = (filled + count, done + count as u64);
            if filled == CHUNK_BYTES || done == total {
                let full = &chunk[..std::mem::take(&mut filled)];
                encryptor.write(full, &mut OsEntropy).map_err(unwritable)?;
                report(observer, Step::Writing, done, total)?;
            }
        }
        Ok(())
    })
}

/// True for a backup, or for an empty file such as `mktemp` and some file dialogs create.
fn is_backup(path: &Path) -> Result<bool, BackupError> {
    let file = File::open(path).map_err(|error| BackupError::unreadable(path, &error))?;
    let start = read_up_to(file, MAGIC.len(), path)?;
    Ok(start.is_empty() || start == MAGIC)
}

/// Makes the verification read the disk instead of the page cache, where the OS allows that.
fn evict_from_cache(file: &File) {
    #[cfg(target_os = "linux")]
    let _advisory = rustix::fs::fadvise(file, 0, None, rustix::fs::Advice::DontNeed);
    #[cfg(not(target_os = "linux"))]
    let _unsupported = file;
}

/// The temporary name of a backup. It is unlinked on drop.
struct PartialFile(PathBuf);

impl PartialFile {
    fn beside(target: &Path, entropy: &mut dyn Entropy) -> Self {
        let id: [u8; 8] = entropy::array(entropy);
        Self(target.with_file_name(format!("tortalk-{}.partial", HEXLOWER.encode(&id))))
    }

    /// Gives the file its final name, durably.
    fn publish(self, target: &Path, existing: Existing) -> io::Result<()> {
        // Unlike a rename, a link fails if the name is taken. FAT has no links.
        match (existing == Existing::Keep).then(|| fs::hard_link(&self.0, target)) {
            Some(Ok(())) => {}
            Some(Err(error)) if error.kind() == io::ErrorKind::AlreadyExists => return Err(error),
            _ => fs::rename(&self.0, target)?,
        }
        drop(self);
        match files::sync_folder_of(target) {
            // Some network file systems cannot sync a folder.
            Err(error) if error.kind() == io::ErrorKind::InvalidInput => Ok(()),
            synced => synced,
        }
    }
}

impl Drop for PartialFile {
    fn drop(&mut self) {
        files::remove_quietly(&self.0);
    }
}
