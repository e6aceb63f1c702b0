//! Sealing key rotation.
//!
//! Strangers and contacts get different keys, and contacts an additional one that expires after two
//! days. Each kind is rotated weekly, the short-lived one daily, and whenever the newest key is
//! invalid by the current clock. Nothing is removed here, so a temporarily wrong clock costs an
//! extra key and loses none. Each seed has its own file, so erasing one later
//! ([`Profile::erase_if_due`]) touches no other.
//!
//! [`Profile::erase_if_due`]: super::Profile::erase_if_due

use core::time::Duration;

use tortalk_mesh::{Published, SealingKey};
use tortalk_model::entropy::{self, Entropy};
use tortalk_model::limits::groups::{DAILY_KEY_KEPT, DAILY_KEY_LIFE};
use tortalk_model::limits::{
    DAY_KEY_LIFE, DAY_KEY_ROTATION, SEALING_KEY_LIFE, SEALING_KEY_ROTATION, SEALING_SEED_KEPT,
};
use tortalk_model::{KeyId, UnixMillis};
use tortalk_seal::SealingSecret;
use tortalk_store::vault::ProfileKey;
use zeroize::Zeroizing;

use super::files::FileError;
use super::key_files::KeyFiles;

/// A new key's validity is backdated by this much, because peers whose clocks are behind could not
/// use it otherwise.
const BACKDATED: Duration = Duration::from_secs(3600);
/// The kinds of keys that a profile generates.
pub(crate) const KINDS: [Published; 3] =
    [Published::ToStrangers, Published::ToContacts, Published::ToContactsForDays];

/// The result of [`super::Profile::rotate_if_due`].
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Rotation {
    /// The newest keys are recent and valid.
    NotDue,
    /// New keys were generated. Holds the id of the last one.
    Rotated(KeyId),
}

/// A sealing key as stored in its file.
pub(crate) struct StoredKey {
    /// A sequence number, independent of the clock.
    pub(crate) number: u64,
    pub(crate) key_id: KeyId,
    pub(crate) not_before: UnixMillis,
    pub(crate) not_after: UnixMillis,
    pub(crate) published: Published,
    /// Boxed, so that moving the struct leaves no copy.
    pub(crate) seed: Box<Zeroizing<[u8; 32]>>,
}

impl StoredKey {
    pub(crate) fn new(
        number: u64,
        not_before: UnixMillis,
        not_after: UnixMillis,
        published: Published,
        seed: Zeroizing<[u8; 32]>,
    ) -> Self {
        let key_id = SealingSecret::from_seed(*seed).key_id();
        Self { number, key_id, not_before, not_after, published, seed: Box::new(seed) }
    }

    /// Generates a key that is valid at `now`.
    pub(crate) fn generate(
        number: u64,
        now: UnixMillis,
        published: Published,
        entropy: &mut dyn Entropy,
    ) -> Self {
        Self::from_seed(number, now, published, Zeroizing::new(entropy::array(entropy)))
    }

    /// Builds a key from an existing seed.
    pub(crate) fn from_seed(
        number: u64,
        now: UnixMillis,
        published: Published,
        seed: Zeroizing<[u8; 32]>,
    ) -> Self {
        let not_before = now.saturating_sub(BACKDATED);
        // req: SEA-39
        let not_after = not_before.saturating_add(max_lifetime(published));
        Self::new(number, not_before, not_after, published, seed)
    }

    pub(crate) fn to_sealing_key(&self) -> SealingKey {
        SealingKey {
            secret: SealingSecret::from_seed(**self.seed),
            not_before: self.not_before,
            not_after: self.not_after,
            published: self.published,
        }
    }

    /// Returns the time at which the seed is due for erasure, when no envelope sealed to the key
    /// can still be in transit.
    pub(crate) fn erased_at(&self) -> UnixMillis {
        // req: SEA-42
        self.not_after.saturating_add(SEALING_SEED_KEPT)
    }

    /// Returns true if this reading of the clock says that the seed is due for erasure.
    pub(crate) fn is_over(&self, now: UnixMillis) -> bool {
        match self.published {
            // One that a wrong clock has dated ahead must not stay until that date.
            // req: GKY-02
            Published::InPackets => {
                Duration::from_millis(now.0.abs_diff(self.not_before.0)) >= DAILY_KEY_KEPT
            }
            _ => now >= self.erased_at(),
        }
    }

    /// Returns true if this key is due for rotation.
    fn is_due(&self, now: UnixMillis) -> bool {
        let is_valid = self.not_before <= now && now < self.not_after;
        let made = self.not_before.saturating_add(BACKDATED);
        let lasts = match self.published {
            // req: GKY-01
            Published::ToContactsForDays | Published::InPackets => DAY_KEY_ROTATION,
            _ => SEALING_KEY_ROTATION,
        };
        !is_valid || now >= made.saturating_add(lasts)
    }
}

/// Returns the maximum lifetime of a kind of key.
pub(crate) const fn max_lifetime(published: Published) -> Duration {
    match published {
        Published::ToContactsForDays => DAY_KEY_LIFE,
        Published::InPackets => DAILY_KEY_LIFE,
        _ => SEALING_KEY_LIFE,
    }
}

/// Adds the keys that are due, writing them to disk first.
pub(crate) fn rotate_if_due(
    sealing: &mut Vec<StoredKey>,
    files: &KeyFiles,
    key: &ProfileKey,
    (kinds, now): (&[Published], UnixMillis),
    entropy: &mut dyn Entropy,
) -> Result<Rotation, FileError> {
    let mut rotation = Rotation::NotDue;
    for &kind in kinds {
        let newest = sealing.iter().rev().find(|key| key.published == kind);
        if newest.is_some_and(|newest| !newest.is_due(now)) {
            continue;
        }
        rotation = Rotation::Rotated(add(sealing, files, key, (kind, now), entropy)?);
    }
    Ok(rotation)
}

/// Generates new contact keys, regardless of the current keys' age.
// req: REQ-26
pub(crate) fn renew_for_contacts(
    sealing: &mut Vec<StoredKey>,
    files: &KeyFiles,
    key: &ProfileKey,
    now: UnixMillis,
    entropy: &mut dyn Entropy,
) -> Result<(), FileError> {
    for kind in [Published::ToContacts, Published::ToContactsForDays] {
        add(sealing, files, key, (kind, now), entropy)?;
    }
    Ok(())
}

fn add(
    sealing: &mut Vec<StoredKey>,
    files: &KeyFiles,
    key: &ProfileKey,
    (kind, now): (Published, UnixMillis),
    entropy: &mut dyn Entropy,
) -> Result<KeyId, FileError> {
    // req: SEA-38
    let number = sealing.last().map_or(1, |newest| newest.number.saturating_add(1));
    let stored = StoredKey::generate(number, now, kind, entropy);
    files.write_sealing(&stored, key, entropy)?;
    let key_id = stored.key_id;
    sealing.push(stored);
    Ok(key_id)
}
