//! The start of a backup's payload: the small files. Attachments and the database follow.

use std::collections::BTreeMap;
use std::io::Read;
use std::sync::Arc;

use tortalk_model::UnixMillis;
use tortalk_model::bytes::Writer;
use tortalk_settings::{Encoding, SETTINGS_BYTES_MAX, SETTINGS_FILE, Settings};
use zeroize::Zeroizing;

use super::BackupError;
use super::container::Decryptor;
use crate::identity_file::{self, IdentityFile};
use crate::key_files::{self, KeyFiles};
use crate::{IdentityFault, KeySet, KeyStore as _, MemoryKeyStore, OpenError, notes};

/// The maximum size of all files together, which are held in memory. Notes take at most 17 MB.
const FILES_BYTES_MAX: usize = 32 * 1024 * 1024;

/// Files by their path in the profile, such as `keys/intro.mailbox`.
pub type Files = BTreeMap<String, Zeroizing<Vec<u8>>>;

/// The small files of a profile, and the facts about its backup.
pub(super) struct Contents {
    pub(super) created: UnixMillis,
    pub(super) had_passphrase: bool,
    /// Only paths that [`size_limit`] accepts. The identity file has no passphrase.
    pub(super) files: Files,
}

impl Contents {
    pub(super) fn to_bytes(&self) -> Zeroizing<Vec<u8>> {
        // Allocate once, so that reallocation leaves no copy of a secret in memory.
        let files: usize = self.files.iter().map(|(name, file)| 5 + name.len() + file.len()).sum();
        let writer = Writer::with_capacity(16 + files).u64(self.created.0);
        let mut writer = writer.u8(self.had_passphrase.into());
        for (name, bytes) in &self.files {
            writer = writer.bytes8(name.as_bytes()).bytes32(bytes);
        }
        Zeroizing::new(writer.u8(0).into_vec())
    }

    pub(super) fn read(payload: &mut Decryptor<'_, impl Read>) -> Result<Self, BackupError> {
        let at_start = payload.remaining();
        let created = UnixMillis(u64::from_be_bytes(payload.array()?));
        let had_passphrase = match payload.array()? {
            [0] => false,
            [1] => true,
            _ => return Err(payload.damaged()),
        };
        let mut files = Files::new();
        while let [length @ 1..=u8::MAX] = payload.array()? {
            let name = payload.exactly(length.into())?;
            let name = str::from_utf8(&name).map_err(|_| payload.damaged())?;
            let length = u32::from_be_bytes(payload.array()?) as usize;
            if size_limit(name).is_none_or(|limit| length > limit)
                || at_start - payload.remaining() + length as u64 > FILES_BYTES_MAX as u64
                || files.insert(name.to_owned(), payload.exactly(length)?).is_some()
            {
                return Err(payload.damaged());
            }
        }
        Ok(Self { created, had_passphrase, files })
    }

    /// Parses the settings. Returns `None` if they are missing or invalid.
    pub(super) fn settings(&self) -> Option<Settings> {
        let (text, _) = Encoding::read(self.files.get(SETTINGS_FILE)?).ok()?;
        Settings::parse(&text).ok()
    }

    /// Decrypts the identity and every key file.
    pub(super) fn keys(&self) -> Result<KeySet, OpenError> {
        let failed = |fault| OpenError::Identity { path: identity_file::NAME.into(), fault };
        let identity = self.files.get(identity_file::NAME).ok_or(IdentityFault::Damaged);
        let identity = identity.and_then(|bytes| IdentityFile::parse(bytes)).map_err(failed)?;
        let (key, _) = identity.unlock(None).map_err(failed)?;
        let secrets = identity.secrets(&key).map_err(failed)?;
        let store = MemoryKeyStore::default();
        for (path, bytes) in &self.files {
            if let Some((key_files::FOLDER, name)) = path.split_once('/') {
                store.replace(name, bytes)?;
            }
        }
        KeySet::load(KeyFiles::new(Arc::new(store)), key, secrets)
    }
}

/// Returns the maximum size of the file at `path`, or `None` if it does not belong in a backup.
pub(super) fn size_limit(path: &str) -> Option<usize> {
    match path.split_once('/') {
        None if path == SETTINGS_FILE => Some(SETTINGS_BYTES_MAX as usize),
        None if path == identity_file::NAME => Some(identity_file::BYTES_MAX),
        Some((key_files::FOLDER, name)) if key_files::is_backed_up(name) => {
            Some(key_files::BYTES_MAX)
        }
        Some((notes::FOLDER, name)) if notes::is_ours(name) => Some(notes::FILE_BYTES_MAX),
        _ => None,
    }
}
