//! The files in `keys/`.
//!
//! ```text
//! offset  length  field
//!      0       8  magic      "torTkey" and a zero byte
//!      8       2  version    2 for a sealing key, otherwise 1
//!     10       …  sealed     nonce 24, ciphertext, tag 16, to the end of the file
//!
//! plaintext: mailbox                plaintext: sealing key
//!      0   1  layout 1                   0   1  layout 1
//!      1  32  Ed25519 seed               1   8  sequence number
//!                                        9   8  not_before, unix ms
//! contact mailbox                       17   8  not_after, unix ms
//! after a renewal                       25  32  seed
//!      0   1  layout 2                  57   1  published (absent in version 1)
//!      1  32  Ed25519 seed
//!     33  32  deposit key            counters of due seeds
//!     65  32  read key                   0   1  layout 1
//!                                        1   2  count, then per seed:
//! retired mailbox                             8  key id
//!      0   1  layout 1                        8  uptime, ms
//!      1  32  Ed25519 seed                       then optionally, per seed:
//!     33   8  until, unix ms                  8  due since, unix ms
//!     41  32  read key, optional
//! ```
//!
//! Integers are big-endian. The sealing context is the file's name, so no file opens under another
//! name. A contact mailbox with layout 1 uses the initial deposit key and read key from
//! `identity.bin`. `published` is an index into `KINDS`, and 0 if absent. A daily key of groups is
//! stored as a key of the member card with a short window, which released programs can open.

use core::time::Duration;
use std::path::{Path, PathBuf};
use std::sync::Arc;

use tortalk_keys::MailboxSecret;
use tortalk_mesh::Published;
use tortalk_model::bytes::{LayoutError, Reader, Writer};
use tortalk_model::entropy::{self, Entropy};
use tortalk_model::{KeyId, UnixMillis};
use tortalk_store::vault::ProfileKey;
use zeroize::Zeroizing;

use super::error::OpenError;
use super::expiry_timer::{Due, DueTimes, PERSISTED_MAX};
use super::files::{self, FileError};
use super::key_store::{DirectoryKeyStore, EraseError, KeyStore};
use super::mailboxes::{AddressKeys, ContactKeys, Retired};
use super::sealing::{StoredKey, max_lifetime};
use super::staging::Staged;

pub(crate) const INTRO: &str = "intro.mailbox";
pub(crate) const CONTACT: &str = "contact.mailbox";
/// Supersedes the intro mailbox and its read key after a renewal. The intro file is kept, because
/// it identifies the profile's location.
const ADDRESS: &str = "address.mailbox";
pub(crate) const FOLDER: &str = "keys";
const DUE: &str = "seeds.due";
pub(crate) const ONION: &str = "onion.keys";
pub(crate) const RECOVERY: &str = "recovery.known";
pub(crate) const ROTATION: &str = "moving.person";
pub(crate) const KEY_CHANGE_DUE: &str = "key-change.due";

pub(crate) const MAGIC: &[u8; 8] = b"torTkey\0";
const VERSION: u16 = 1;
/// The version of seed files. Earlier torTalk versions must reject them, or they would publish the
/// keys in the wrong cards.
const SEED_VERSION: u16 = 2;
pub(crate) const LAYOUT: u8 = 1;
const LAYOUT_RENEWED: u8 = 2;
const PURPOSE: &str = "keys";
pub(crate) const BYTES_MAX: usize = 8192;
/// Magic and version.
const HEADER_BYTES: usize = 10;
const SEED_PREFIX: &str = "sealing-";
const SEED_SUFFIX: &str = ".seed";
const RETIRED_PREFIX: &str = "retired-";
const RETIRED_SUFFIX: &str = ".mailbox";

/// True for the names that a profile gives to files in `keys/`. No other file there is ever
/// read, changed or removed.
pub(crate) fn is_ours(name: &str) -> bool {
    [INTRO, CONTACT, ADDRESS, DUE, ONION, RECOVERY, ROTATION, KEY_CHANGE_DUE].contains(&name)
        || files::is_hex_between(name, SEED_PREFIX, SEED_SUFFIX)
        || files::is_hex_between(name, RETIRED_PREFIX, RETIRED_SUFFIX)
}

/// True for the files in `keys/` that a backup holds. It omits the seeds of sealing keys, which
/// must not outlive their erasure, with their timers, and an unfinished identity rotation.
pub(crate) fn is_backed_up(name: &str) -> bool {
    is_ours(name) && !name.starts_with(SEED_PREFIX) && ![DUE, ROTATION].contains(&name)
}

/// The `keys/` directory of one profile.
pub(crate) struct KeyFiles {
    store: Arc<dyn KeyStore>,
}

/// An error decoding a key file.
pub(crate) enum DecodeError {
    Newer,
    Damaged,
}

impl From<LayoutError> for DecodeError {
    fn from(_: LayoutError) -> Self {
        Self::Damaged
    }
}

impl KeyFiles {
    pub(crate) fn new(store: Arc<dyn KeyStore>) -> Self {
        Self { store }
    }

    pub(crate) fn in_profile(dir: &Path) -> Self {
        Self::new(Arc::new(DirectoryKeyStore::new(dir.join(FOLDER))))
    }

    pub(crate) fn path(&self, name: &str) -> PathBuf {
        self.store.path(name)
    }

    pub(crate) fn read_mailbox(
        &self,
        name: &str,
        key: &ProfileKey,
    ) -> Result<MailboxSecret, OpenError> {
        let path = self.path(name);
        let Some(bytes) = self.store.read(name, BYTES_MAX)? else {
            return Err(OpenError::KeyMissing { path });
        };
        read_mailbox(&bytes, name, key).map_err(|fault| fault.at(path, Replaceable::No))
    }

    pub(crate) fn write_mailbox(
        &self,
        name: &str,
        mailbox: &MailboxSecret,
        key: &ProfileKey,
        entropy: &mut dyn Entropy,
    ) -> Result<(), FileError> {
        let plaintext =
            Zeroizing::new(Writer::with_capacity(64).u8(LAYOUT).raw(mailbox.seed()).into_vec());
        self.write(name, &plaintext, key, entropy)
    }

    /// Reads the renewed intro mailbox and the read key of its drop, if any.
    pub(crate) fn read_address(&self, key: &ProfileKey) -> Result<Option<AddressKeys>, OpenError> {
        self.read_optional(ADDRESS, |bytes| {
            let plaintext = open(bytes, ADDRESS, key)?;
            let mut reader = layout(&plaintext)?;
            let mailbox = MailboxSecret::from_seed(*Zeroizing::new(reader.array("seed")?));
            let read_key = Zeroizing::new(reader.array("read_key")?);
            reader.finish()?;
            Ok(AddressKeys { mailbox, read_key })
        })
    }

    pub(crate) fn write_address(
        &self,
        keys: &AddressKeys,
        key: &ProfileKey,
        entropy: &mut dyn Entropy,
    ) -> Result<(), FileError> {
        let writer = Writer::with_capacity(128).u8(LAYOUT).raw(keys.mailbox.seed());
        let plaintext = Zeroizing::new(writer.raw(&*keys.read_key).into_vec());
        self.write(ADDRESS, &plaintext, key, entropy)
    }

    /// Reads the contact secrets. `first` holds the initial deposit and read keys, which apply if
    /// the mailbox was never renewed.
    pub(crate) fn read_contact(
        &self,
        key: &ProfileKey,
        first: [&[u8; 32]; 2],
    ) -> Result<ContactKeys, OpenError> {
        let path = self.path(CONTACT);
        let Some(bytes) = self.store.read(CONTACT, BYTES_MAX)? else {
            return Err(OpenError::KeyMissing { path });
        };
        read_contact(&bytes, key, first).map_err(|fault| fault.at(path, Replaceable::No))
    }

    /// Replaces the contact secrets and overwrites the old file's contents.
    pub(crate) fn replace_contact(
        &self,
        keys: &ContactKeys,
        key: &ProfileKey,
        entropy: &mut dyn Entropy,
    ) -> Result<(), FileError> {
        let plaintext = Zeroizing::new(
            Writer::with_capacity(128)
                .u8(LAYOUT_RENEWED)
                .raw(keys.mailbox.seed())
                .raw(&*keys.deposit_key)
                .raw(&*keys.read_key)
                .into_vec(),
        );
        self.store.replace_and_wipe(CONTACT, &encode(VERSION, CONTACT, &plaintext, key, entropy))
    }

    /// Reads the retired mailboxes, sorted by expiry.
    pub(crate) fn read_retired(&self, key: &ProfileKey) -> Result<Vec<Retired>, OpenError> {
        let mut all = self.read_all((RETIRED_PREFIX, RETIRED_SUFFIX), |bytes, name| {
            read_retired(bytes, name, key)
        })?;
        all.sort_by(|a, b| (a.until, &a.file).cmp(&(b.until, &b.file)));
        Ok(all)
    }

    /// Writes a file for a retired mailbox; returns its name.
    pub(crate) fn write_retired(
        &self,
        old: &ContactKeys,
        until: UnixMillis,
        key: &ProfileKey,
        entropy: &mut dyn Entropy,
    ) -> Result<String, FileError> {
        let plaintext = Zeroizing::new(
            Writer::with_capacity(128)
                .u8(LAYOUT)
                .raw(old.mailbox.seed())
                .u64(until.0)
                .raw(&*old.read_key)
                .into_vec(),
        );
        // Use a fresh random name that reveals nothing.
        let id = KeyId::from_bytes(entropy::array(entropy));
        let name = format!("{RETIRED_PREFIX}{id}{RETIRED_SUFFIX}");
        self.write(&name, &plaintext, key, entropy)?;
        Ok(name)
    }

    /// Reads the sealing keys in creation order. There may be none, because backups exclude seeds.
    pub(crate) fn read_sealing(&self, key: &ProfileKey) -> Result<Vec<StoredKey>, OpenError> {
        let mut keys = self
            .read_all((SEED_PREFIX, SEED_SUFFIX), |bytes, name| read_sealing(bytes, name, key))?;
        keys.sort_by_key(|stored| (stored.number, stored.key_id));
        Ok(keys)
    }

    /// Reads every key whose file name has this prefix and suffix.
    fn read_all<K>(
        &self,
        (start, end): (&str, &str),
        read: impl Fn(&[u8], &str) -> Result<K, DecodeError>,
    ) -> Result<Vec<K>, OpenError> {
        let mut keys = Vec::new();
        for name in self.names()?.iter().filter(|name| files::is_hex_between(name, start, end)) {
            let path = self.path(name);
            let Some(bytes) = self.store.read(name, BYTES_MAX)? else { continue };
            keys.push(read(&bytes, name).map_err(|fault| fault.at(path, Replaceable::Yes))?);
        }
        Ok(keys)
    }

    /// The names of the files that [`is_ours`] accepts.
    pub(crate) fn names(&self) -> Result<Vec<String>, FileError> {
        Ok(self.store.names()?.into_iter().filter(|name| is_ours(name)).collect())
    }

    /// True if the file exists and is sealed under `key`.
    pub(crate) fn opens(&self, name: &str, key: &ProfileKey) -> bool {
        matches!(self.read_optional(name, |bytes| open(bytes, name, key)), Ok(Some(_)))
    }

    /// Stages every key file under the key `new`, with the same version and content.
    pub(crate) fn stage_all(
        &self,
        old: &ProfileKey,
        new: &ProfileKey,
        entropy: &mut dyn Entropy,
    ) -> Result<(), OpenError> {
        for name in self.names()? {
            // Damaged counts are not an error (see `read_due`).
            if name == KEY_CHANGE_DUE || name == DUE && !self.opens(DUE, old) {
                continue;
            }
            let resealed = self.read_optional(&name, |bytes| {
                let plaintext = open(bytes, &name, old)?;
                let sealed = seal(&name, &plaintext, new, entropy);
                Ok([&bytes[..HEADER_BYTES], &sealed].concat())
            })?;
            if let Some(bytes) = resealed {
                Staged::of(&self.path(&name)).write(&bytes)?;
            }
        }
        Ok(())
    }

    /// Like [`Self::write`], but only stages the file.
    pub(crate) fn stage(
        &self,
        name: &str,
        plaintext: &[u8],
        key: &ProfileKey,
        entropy: &mut dyn Entropy,
    ) -> Result<(), FileError> {
        Staged::of(&self.path(name)).write(&encode(VERSION, name, plaintext, key, entropy))
    }

    /// Reads the counters of due seeds. An unusable file resets them, which delays erasure and
    /// loses no seed.
    pub(crate) fn read_due(&self, key: &ProfileKey) -> DueTimes {
        let Ok(Some(bytes)) = self.store.read(DUE, BYTES_MAX) else {
            return DueTimes::new();
        };
        read_due(&bytes, key).unwrap_or_else(|_| {
            tracing::warn!("{DUE} is damaged: restarting the expiry timers of the seeds");
            DueTimes::new()
        })
    }

    pub(crate) fn write_due(
        &self,
        counts: &DueTimes,
        key: &ProfileKey,
        entropy: &mut dyn Entropy,
    ) -> Result<(), FileError> {
        let count = u16::try_from(counts.len()).expect("few are noted");
        let mut writer = Writer::with_capacity(64).u8(LAYOUT).u16(count);
        for (key_id, Due { ran, .. }) in counts {
            let ran = u64::try_from(ran.as_millis()).unwrap_or(u64::MAX);
            writer = writer.raw(key_id.as_bytes()).u64(ran);
        }
        let writer = counts.values().fold(writer, |writer, due| writer.u64(due.since.0));
        self.write(DUE, writer.as_slice(), key, entropy)
    }

    pub(crate) fn erase(&self, name: &str) -> Result<(), EraseError> {
        self.store.erase(name)
    }

    pub(crate) fn erase_sealing(&self, key_id: KeyId) -> Result<(), EraseError> {
        self.erase(&seed_name(key_id))
    }

    /// Resumes interrupted erasures.
    pub(crate) fn finish_erasing(&self) -> Result<(), FileError> {
        self.store.finish_erasing()
    }

    pub(crate) fn write_sealing(
        &self,
        stored: &StoredKey,
        key: &ProfileKey,
        entropy: &mut dyn Entropy,
    ) -> Result<(), FileError> {
        let plaintext = Zeroizing::new(
            Writer::with_capacity(64)
                .u8(LAYOUT)
                .u64(stored.number)
                .u64(stored.not_before.0)
                .u64(stored.not_after.0)
                .raw(&**stored.seed)
                .u8(number_of(stored.published))
                .into_vec(),
        );
        let name = seed_name(stored.key_id);
        self.write_as(SEED_VERSION, &name, &plaintext, key, entropy)
    }

    /// Reads an optional key file.
    pub(crate) fn read_optional<K>(
        &self,
        name: &str,
        read: impl FnOnce(&[u8]) -> Result<K, DecodeError>,
    ) -> Result<Option<K>, OpenError> {
        let path = self.path(name);
        let Some(bytes) = self.store.read(name, BYTES_MAX)? else { return Ok(None) };
        read(&bytes).map(Some).map_err(|fault| fault.at(path, Replaceable::Yes))
    }

    pub(crate) fn write(
        &self,
        name: &str,
        plaintext: &[u8],
        key: &ProfileKey,
        entropy: &mut dyn Entropy,
    ) -> Result<(), FileError> {
        self.write_as(VERSION, name, plaintext, key, entropy)
    }

    fn write_as(
        &self,
        version: u16,
        name: &str,
        plaintext: &[u8],
        key: &ProfileKey,
        entropy: &mut dyn Entropy,
    ) -> Result<(), FileError> {
        self.store.replace(name, &encode(version, name, plaintext, key, entropy))
    }
}

fn encode(
    version: u16,
    name: &str,
    plaintext: &[u8],
    key: &ProfileKey,
    entropy: &mut dyn Entropy,
) -> Vec<u8> {
    Writer::new().raw(MAGIC).u16(version).raw(&seal(name, plaintext, key, entropy)).into_vec()
}

fn seal(name: &str, plaintext: &[u8], key: &ProfileKey, entropy: &mut dyn Entropy) -> Vec<u8> {
    key.seal(PURPOSE, name.as_bytes(), plaintext, entropy::array(entropy))
}

/// Indicates if a profile works without a key.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Replaceable {
    Yes,
    No,
}

impl DecodeError {
    fn at(self, path: PathBuf, replaceable: Replaceable) -> OpenError {
        match self {
            Self::Newer => OpenError::KeyNewer { path },
            Self::Damaged => {
                OpenError::KeyDamaged { path, replaceable: replaceable == Replaceable::Yes }
            }
        }
    }
}

fn read_mailbox(bytes: &[u8], name: &str, key: &ProfileKey) -> Result<MailboxSecret, DecodeError> {
    let plaintext = open(bytes, name, key)?;
    let mut reader = layout(&plaintext)?;
    let seed = Zeroizing::new(reader.array("seed")?);
    reader.finish()?;
    Ok(MailboxSecret::from_seed(*seed))
}

fn read_contact(
    bytes: &[u8],
    key: &ProfileKey,
    [deposit_key, read_key]: [&[u8; 32]; 2],
) -> Result<ContactKeys, DecodeError> {
    let plaintext = open(bytes, CONTACT, key)?;
    let mut reader = Reader::new(&plaintext);
    let layout = reader.u8("layout")?;
    let mut secret = |field| reader.array::<32>(field).map(Zeroizing::new);
    let mailbox = MailboxSecret::from_seed(*secret("seed")?);
    let (deposit_key, read_key) = match layout {
        LAYOUT => (Zeroizing::new(*deposit_key), Zeroizing::new(*read_key)),
        LAYOUT_RENEWED => (secret("deposit_key")?, secret("read_key")?),
        _ => return Err(DecodeError::Damaged),
    };
    reader.finish()?;
    Ok(ContactKeys { mailbox, deposit_key, read_key })
}

fn read_retired(bytes: &[u8], name: &str, key: &ProfileKey) -> Result<Retired, DecodeError> {
    let plaintext = open(bytes, name, key)?;
    let mut reader = layout(&plaintext)?;
    let seed = Zeroizing::new(reader.array("seed")?);
    let until = UnixMillis(reader.u64("until")?);
    let read_key = (!reader.rest().is_empty())
        .then(|| reader.array("read_key"))
        .transpose()?
        .map(Zeroizing::new);
    reader.finish()?;
    Ok(Retired { mailbox: MailboxSecret::from_seed(*seed), until, read_key, file: name.to_owned() })
}

fn read_due(bytes: &[u8], key: &ProfileKey) -> Result<DueTimes, DecodeError> {
    let plaintext = open(bytes, DUE, key)?;
    let mut reader = layout(&plaintext)?;
    let count = reader.u16("count")?;
    if usize::from(count) > PERSISTED_MAX {
        return Err(DecodeError::Damaged);
    }
    let mut counts = DueTimes::new();
    for _ in 0..count {
        let key_id = KeyId::from_bytes(reader.array("key_id")?);
        let ran = Duration::from_millis(reader.u64("running time")?);
        counts.insert(key_id, Due { ran, since: Due::NEVER });
    }
    // Earlier versions stored only the running times.
    if !reader.rest().is_empty() {
        for due in counts.values_mut() {
            due.since = UnixMillis(reader.u64("since")?);
        }
    }
    reader.finish()?;
    Ok(counts)
}

fn read_sealing(bytes: &[u8], name: &str, key: &ProfileKey) -> Result<StoredKey, DecodeError> {
    let plaintext = open(bytes, name, key)?;
    let mut reader = layout(&plaintext)?;
    let number = reader.u64("number")?;
    let not_before = UnixMillis(reader.u64("not_before")?);
    let not_after = UnixMillis(reader.u64("not_after")?);
    let seed = Zeroizing::new(reader.array("seed")?);
    // Version 1 files have no kind byte.
    let published = if reader.rest().is_empty() { 0 } else { reader.u8("published")? };
    let published = KINDS.get(usize::from(published)).copied().ok_or(DecodeError::Damaged)?;
    reader.finish()?;
    let is_daily = published == Published::ToMembers
        && not_after <= not_before.saturating_add(max_lifetime(Published::InPackets));
    let published = if is_daily { Published::InPackets } else { published };
    let stored = StoredKey::new(number, not_before, not_after, published, seed);
    let window =
        not_before < not_after && not_after <= not_before.saturating_add(max_lifetime(published));
    if !window || seed_name(stored.key_id) != name {
        return Err(DecodeError::Damaged);
    }
    Ok(stored)
}

pub(crate) fn open(
    bytes: &[u8],
    name: &str,
    key: &ProfileKey,
) -> Result<Zeroizing<Vec<u8>>, DecodeError> {
    let mut reader = Reader::new(bytes);
    if reader.array("magic")? != *MAGIC {
        return Err(DecodeError::Damaged);
    }
    let latest = if name.starts_with(SEED_PREFIX) { SEED_VERSION } else { VERSION };
    match reader.u16("version")? {
        0 => return Err(DecodeError::Damaged),
        newer if newer > latest => return Err(DecodeError::Newer),
        _ => {}
    }
    key.open(PURPOSE, name.as_bytes(), reader.rest())
        .map(Zeroizing::new)
        .map_err(|_| DecodeError::Damaged)
}

pub(crate) fn layout(plaintext: &[u8]) -> Result<Reader<'_>, DecodeError> {
    let mut reader = Reader::new(plaintext);
    if reader.u8("layout")? != LAYOUT {
        return Err(DecodeError::Damaged);
    }
    Ok(reader)
}

/// The kinds of sealing keys, indexed by the number in their files.
const KINDS: [Published; 5] = [
    Published::ToAll,
    Published::ToStrangers,
    Published::ToContacts,
    Published::ToContactsForDays,
    Published::ToMembers,
];

fn number_of(published: Published) -> u8 {
    let published =
        if published == Published::InPackets { Published::ToMembers } else { published };
    let number = KINDS.iter().position(|kind| *kind == published);
    number.and_then(|number| u8::try_from(number).ok()).unwrap_or_default()
}

fn seed_name(key_id: KeyId) -> String {
    format!("{SEED_PREFIX}{key_id}{SEED_SUFFIX}")
}
