//! The secrets of one identity, independent of where their files are stored.

use std::sync::Arc;

use tortalk_keys::{IdentitySecret, MailboxSecret};
use tortalk_mesh::{Keyring, OwnRecovery, Predecessor, Published};
use tortalk_model::entropy::{self, Entropy};
use tortalk_model::{DeviceId, StoreId, UnixMillis};
use tortalk_store::vault::ProfileKey;
use zeroize::Zeroizing;

use crate::expiry_timer::ExpiryTimers;
use crate::identity_file::{self, IdentityFile, Protection};
use crate::key_expiry::{KeyExpiry, Leftovers};
use crate::key_files::{self, KeyFiles};
use crate::mailboxes::{AddressKeys, ContactKeys, Mailboxes};
use crate::sealing::{self, StoredKey};
use crate::{
    Argon2Cost, FileError, KeyStore, OnionKeys, OpenError, Passphrase, PersonSeeds, recovery,
};

/// The identity, mailbox, sealing, onion and recovery keys of a profile.
///
/// Each change is written to the [`KeyStore`] before it takes effect in memory.
pub struct KeySet {
    pub(crate) files: KeyFiles,
    /// Encrypts the key files.
    pub(crate) key: ProfileKey,
    pub(crate) secrets: Secrets,
    pub(crate) mailboxes: Mailboxes,
    pub(crate) sealing: Vec<StoredKey>,
    pub(crate) onion: Option<OnionKeys>,
    pub(crate) recovery: OwnRecovery,
    /// The keys of earlier identities, oldest first.
    pub(crate) predecessors: Vec<Predecessor>,
    pub(crate) erasing: KeyExpiry,
}

/// The secrets that `identity.bin` holds under the profile key.
pub(crate) struct Secrets {
    pub(crate) identity: IdentitySecret,
    pub(crate) device_id: DeviceId,
    /// The initial key. A renewed one is in `contact.mailbox`.
    pub(crate) deposit_key: Zeroizing<[u8; 32]>,
    /// The initial key. A renewed one is in `address.mailbox`.
    pub(crate) intro_read_key: Zeroizing<[u8; 32]>,
    /// The initial key. A renewed one is in `contact.mailbox`.
    pub(crate) contact_read_key: Zeroizing<[u8; 32]>,
}

impl KeySet {
    /// Generates a new identity in an empty `store`, which also gets the identity file.
    ///
    /// # Errors
    /// If a file cannot be written. The identity file comes last, so the store then does not open.
    pub fn create(
        store: Arc<dyn KeyStore>,
        passphrase: Option<&Passphrase>,
        cost: Argon2Cost,
        now: UnixMillis,
        entropy: &mut dyn Entropy,
    ) -> Result<Self, FileError> {
        let key = ProfileKey::from_bytes(entropy::array(entropy));
        let keys = Self::generate(KeyFiles::new(Arc::clone(&store)), key, None, now, entropy)?;
        let protection = Protection::new(passphrase, cost, entropy);
        let identity = IdentityFile::new(&keys.key, &keys.secrets, &protection, entropy);
        store.replace(identity_file::NAME, &identity.to_bytes())?;
        Ok(keys)
    }

    /// Opens a key set that [`Self::create`] wrote to `store`.
    ///
    /// # Errors
    /// If the passphrase is wrong, or a file is missing, unreadable or damaged.
    pub fn open(
        store: Arc<dyn KeyStore>,
        passphrase: Option<&Passphrase>,
    ) -> Result<Self, OpenError> {
        let path = store.path(identity_file::NAME);
        let Some(bytes) = store.read(identity_file::NAME, identity_file::BYTES_MAX)? else {
            return Err(OpenError::IdentityMissing { path });
        };
        let unlocked = IdentityFile::parse(&bytes).and_then(|file| {
            let (key, _) = file.unlock(passphrase)?;
            Ok((file.secrets(&key)?, key))
        });
        let (secrets, key) = unlocked.map_err(|fault| OpenError::Identity { path, fault })?;
        let mut keys = Self::load(KeyFiles::new(store), key, secrets)?;
        keys.remove_leftovers();
        Ok(keys)
    }

    /// The profile key, which also encrypts the database.
    pub const fn profile_key(&self) -> &ProfileKey {
        &self.key
    }

    /// Builds the keyring for the state machine. `store_id` is the database's id.
    ///
    /// Each call builds a new one, so call it again after a rotation. Costs about 100 µs per
    /// sealing key.
    pub fn keyring(&self, store_id: StoreId) -> Keyring {
        Keyring {
            identity: Arc::new(self.secrets.identity.clone()),
            device_id: self.secrets.device_id,
            store_id,
            intro_mailbox: self.mailboxes.address.mailbox.clone(),
            contact_mailbox: self.mailboxes.contact.mailbox.clone(),
            retired_mailboxes: self.mailboxes.retired(),
            sealing: self.sealing.iter().map(StoredKey::to_sealing_key).collect(),
            deposit_key: *self.mailboxes.contact.deposit_key,
            intro_read_key: *self.mailboxes.address.read_key,
            contact_read_key: *self.mailboxes.contact.read_key,
            recovery: self.recovery.clone(),
        }
    }

    /// Returns the read keys of the retired mailboxes, under which contacts may still wrap.
    pub fn retired_read_keys(&self) -> Vec<tortalk_seal::wrapping::ReadKey> {
        let keys = self.mailboxes.retired.iter().filter_map(|retired| retired.read_key.as_deref());
        keys.map(tortalk_seal::wrapping::ReadKey::new).collect()
    }

    /// Returns the keys of this profile's earlier identities, oldest first.
    pub fn predecessors(&self) -> &[Predecessor] {
        &self.predecessors
    }

    /// Generates a new sealing key if one is due; see [`sealing`].
    ///
    /// # Errors
    ///
    /// If the new key's file cannot be written. Nothing changes in that case.
    pub fn rotate_if_due(
        &mut self,
        now: UnixMillis,
        entropy: &mut dyn Entropy,
    ) -> Result<sealing::Rotation, FileError> {
        sealing::rotate_if_due(
            &mut self.sealing,
            &self.files,
            &self.key,
            (&sealing::KINDS, now),
            entropy,
        )
    }

    /// Like [`Self::rotate_if_due`] for the key of the member card and the daily key, which only
    /// groups need.
    ///
    /// # Errors
    /// If the new key's file cannot be written.
    pub fn rotate_member_key_if_due(
        &mut self,
        now: UnixMillis,
        entropy: &mut dyn Entropy,
    ) -> Result<sealing::Rotation, FileError> {
        sealing::rotate_if_due(
            &mut self.sealing,
            &self.files,
            &self.key,
            (&[Published::ToMembers, Published::InPackets], now),
            entropy,
        )
    }

    /// Generates a new mailbox, deposit key, read key and sealing keys for contacts, after a
    /// contact is removed or blocked. They are durable before this returns, and later keyrings
    /// contain them.
    ///
    /// The old mailbox stays in the keyring's `retired_mailboxes` for 44 days, after which
    /// [`Self::erase_if_due`] erases it.
    ///
    /// # Errors
    /// If a file cannot be written. The old secrets then stay in use while the profile is open, and
    /// the next start may find either set.
    pub fn renew_contact_secrets(
        &mut self,
        now: UnixMillis,
        entropy: &mut dyn Entropy,
    ) -> Result<(), FileError> {
        // While the clock is unset, cards also list the last key that has a real date (SEA-56).
        let dated = self.sealing.iter().map(|key| key.not_before).filter(|at| !at.is_unset()).max();
        if let Some(then) = dated.filter(|_| now.is_unset()) {
            sealing::renew_for_contacts(&mut self.sealing, &self.files, &self.key, then, entropy)?;
        }
        // If a later step fails, the new sealing keys were merely unnecessary.
        sealing::renew_for_contacts(&mut self.sealing, &self.files, &self.key, now, entropy)?;
        self.mailboxes.renew(&self.files, &self.key, now, entropy)
    }

    /// Replaces the mailbox and read key for strangers, which invalidates earlier addresses. The
    /// new keys are durable before this returns.
    ///
    /// # Errors
    ///
    /// If their file cannot be written. The old keys stay in use.
    pub fn renew_address(&mut self, entropy: &mut dyn Entropy) -> Result<(), FileError> {
        self.mailboxes.renew_address(&self.files, &self.key, entropy)
    }

    /// Returns the keys for our onion service and for accessing those of contacts. The first call
    /// generates them and writes them durably.
    ///
    /// # Errors
    ///
    /// If their file cannot be written.
    pub fn onion_keys(&mut self, entropy: &mut dyn Entropy) -> Result<&OnionKeys, FileError> {
        let keys = match self.onion.take() {
            Some(keys) => keys,
            None => OnionKeys::generate(&self.files, &self.key, entropy)?,
        };
        Ok(self.onion.insert(keys))
    }

    /// Returns the client keys with which to dial a contact's onion service, newest first. A
    /// contact who has not received our current card still authorises an earlier one.
    // req: TOR-72
    pub fn onion_client_keys(&self) -> Vec<Zeroizing<[u8; 32]>> {
        let earlier = self.predecessors.iter().rev().filter_map(|keys| keys.onion_client.clone());
        self.onion.iter().map(|keys| keys.client.clone()).chain(earlier).collect()
    }

    /// Generates the first keys and writes their files.
    pub(crate) fn generate(
        files: KeyFiles,
        key: ProfileKey,
        person: Option<&PersonSeeds>,
        now: UnixMillis,
        entropy: &mut dyn Entropy,
    ) -> Result<Self, FileError> {
        let drawn;
        let person = match person {
            Some(person) => person,
            None => {
                drawn = PersonSeeds::random(entropy);
                &drawn
            }
        };
        let secrets = Secrets {
            identity: IdentitySecret::from_seed(person.identity),
            device_id: DeviceId::from_bytes(entropy::array(entropy)),
            deposit_key: Zeroizing::new(entropy::array(entropy)),
            intro_read_key: Zeroizing::new(entropy::array(entropy)),
            contact_read_key: Zeroizing::new(entropy::array(entropy)),
        };
        let mailboxes = Mailboxes {
            address: AddressKeys {
                mailbox: MailboxSecret::from_seed(person.intro),
                read_key: secrets.intro_read_key.clone(),
            },
            contact: ContactKeys {
                mailbox: MailboxSecret::from_seed(person.contact),
                deposit_key: secrets.deposit_key.clone(),
                read_key: secrets.contact_read_key.clone(),
            },
            retired: Vec::new(),
        };
        let sealing = vec![StoredKey::from_seed(
            1,
            now,
            Published::ToContacts,
            Zeroizing::new(person.sealing),
        )];

        files.write_mailbox(key_files::INTRO, &mailboxes.address.mailbox, &key, entropy)?;
        files.write_mailbox(key_files::CONTACT, &mailboxes.contact.mailbox, &key, entropy)?;
        for stored in &sealing {
            files.write_sealing(stored, &key, entropy)?;
        }
        let (recovery, erasing) = (OwnRecovery::default(), KeyExpiry::default());
        let (onion, predecessors) = (None, Vec::new());
        Ok(Self { files, key, secrets, mailboxes, sealing, onion, recovery, predecessors, erasing })
    }

    /// Reads all key files without changing any.
    pub(crate) fn load(
        files: KeyFiles,
        key: ProfileKey,
        secrets: Secrets,
    ) -> Result<Self, OpenError> {
        let first = [&*secrets.deposit_key, &*secrets.contact_read_key];
        let first_mailbox = files.read_mailbox(key_files::INTRO, &key)?;
        let read_key = secrets.intro_read_key.clone();
        let mailboxes = Mailboxes {
            address: files
                .read_address(&key)?
                .unwrap_or(AddressKeys { mailbox: first_mailbox, read_key }),
            contact: files.read_contact(&key, first)?,
            retired: files.read_retired(&key)?,
        };
        let sealing = files.read_sealing(&key)?;
        let onion = OnionKeys::read(&files, &key)?;
        let (recovery, predecessors) = recovery::read(&files, &key)?;
        let erasing = KeyExpiry {
            timers: ExpiryTimers::resume(files.read_due(&key)),
            leftovers: Leftovers::Nothing,
        };
        Ok(Self { files, key, secrets, mailboxes, sealing, onion, recovery, predecessors, erasing })
    }

    /// Erases the remains of an interrupted renewal or erasure.
    pub(crate) fn remove_leftovers(&mut self) {
        for double in self.mailboxes.take_duplicates() {
            // If this fails, the next start finds the duplicate again.
            let _stays = self.files.erase(&double.file);
        }
        if let Err(error) = self.files.finish_erasing() {
            tracing::warn!("{error}");
            self.erasing.leftovers = Leftovers::Something;
        }
    }
}

#[cfg(test)]
mod tests {
    use tortalk_model::limits::SEALING_KEY_ROTATION;
    use tortalk_testkit::Seeded;

    use super::*;
    use crate::{IdentityFault, MemoryKeyStore};

    const NOW: UnixMillis = UnixMillis(1_790_000_000_000);

    fn public_keys(keys: &KeySet) -> impl PartialEq + core::fmt::Debug + use<> {
        let keyring = keys.keyring(StoreId::from_bytes([0; 16]));
        let sealing: Vec<_> = keyring.sealing.iter().map(|key| key.secret.key_id()).collect();
        let retired: Vec<_> =
            keyring.retired_mailboxes.iter().map(|old| old.secret.public()).collect();
        (keyring.identity.public(), keyring.contact_mailbox.public(), sealing, retired)
    }

    #[test]
    fn a_key_set_in_memory_reopens_with_its_changes_and_a_snapshot_without() {
        let (store, entropy) = (Arc::new(MemoryKeyStore::default()), &mut Seeded::new(1));
        let passphrase = Passphrase::new("secret".to_owned());
        let passphrase = passphrase.as_ref();
        let mut keys =
            KeySet::create(store.clone(), passphrase, Argon2Cost::MIN, NOW, entropy).unwrap();
        let (before, snapshot) = (public_keys(&keys), Arc::new(MemoryKeyStore::clone(&store)));

        keys.rotate_if_due(NOW.saturating_add(SEALING_KEY_ROTATION), entropy).unwrap();
        keys.renew_contact_secrets(NOW, entropy).unwrap();

        assert_ne!(public_keys(&keys), before);
        assert_eq!(
            public_keys(&KeySet::open(store.clone(), passphrase).unwrap()),
            public_keys(&keys)
        );
        assert_eq!(public_keys(&KeySet::open(snapshot, passphrase).unwrap()), before);
        assert!(matches!(
            KeySet::open(store, None),
            Err(OpenError::Identity { fault: IdentityFault::NeedsPassphrase, .. })
        ));
    }
}
