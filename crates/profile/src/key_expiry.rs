//! Erases expired sealing seeds and retired mailboxes.

use tortalk_model::entropy::Entropy;
use tortalk_model::{KeyId, MailboxKey, Now};

use super::expiry_timer::{ExpiryTimers, PersistPolicy};
use super::files::FileError;
use super::sealing::StoredKey;
use super::{EraseError, KeySet};

/// A profile's key expiry state.
#[derive(Debug, Default)]
pub(crate) struct KeyExpiry {
    pub(crate) timers: ExpiryTimers,
    pub(crate) leftovers: Leftovers,
}

/// Indicates if discarded key files remain to be erased.
#[derive(Debug, Default, Clone, Copy, PartialEq, Eq)]
pub(crate) enum Leftovers {
    #[default]
    Nothing,
    Something,
}

/// The result of [`KeySet::erase_if_due`].
#[derive(Debug, Default, Clone, PartialEq, Eq)]
#[must_use = "the state machine keeps using the erased keys until it is given a new keyring"]
pub struct Erased {
    /// The erased sealing keys.
    pub keys: Vec<KeyId>,
    /// The erased mailboxes.
    pub mailboxes: Vec<MailboxKey>,
    /// The first error, if any. The next check retries.
    pub trouble: Option<FileError>,
}

impl Erased {
    /// Returns true if nothing was erased.
    pub const fn is_nothing(&self) -> bool {
        self.keys.is_empty() && self.mailboxes.is_empty()
    }

    fn record_error(&mut self, result: Result<(), FileError>) -> bool {
        let failed = result.is_err();
        self.trouble = self.trouble.take().or_else(|| result.err());
        failed
    }
}

impl KeySet {
    /// Looks at the clock and erases what it has said long enough to be due: the
    /// seeds of sealing keys (SEA-43), and mailboxes that were replaced 44 days
    /// ago.
    ///
    /// To be called once a minute: of the time since the last call five minutes
    /// count as running time, at most. What was erased is in no keyring that
    /// [`KeySet::keyring`] makes from then on.
    pub fn erase_if_due(&mut self, now: Now, entropy: &mut dyn Entropy) -> Erased {
        let mut erased = Erased::default();
        if self.erasing.leftovers == Leftovers::Something
            && !erased.record_error(self.files.finish_erasing())
        {
            self.erasing.leftovers = Leftovers::Nothing;
        }
        self.erasing.timers.update(&self.sealing, now);
        // Persist first, so that erasure resumes immediately after a crash.
        // req: SEA-49
        erased.record_error(self.persist_expiry_timers(PersistPolicy::Periodic, entropy));

        let Self { files, sealing, mailboxes, erasing, .. } = self;
        let KeyExpiry { timers: due, leftovers: rest } = erasing;
        let is_over = |key: &StoredKey| due.is_expired(key, now.wall);
        let erase = |key: &StoredKey| files.erase_sealing(key.key_id);
        let gone = erase_each(sealing, is_over, erase, rest, &mut erased);
        erased.keys.extend(gone.iter().map(|key| key.key_id));
        gone.iter().for_each(|key| due.forget(key.key_id));

        let is_over = |retired: &super::mailboxes::Retired| retired.until <= now.wall;
        let erase = |retired: &super::mailboxes::Retired| files.erase(&retired.file);
        let gone = erase_each(&mut mailboxes.retired, is_over, erase, rest, &mut erased);
        erased.mailboxes.extend(gone.iter().map(|retired| retired.mailbox.public()));
        erased.record_error(self.persist_expiry_timers(PersistPolicy::Periodic, entropy));
        erased
    }

    /// Persists the accumulated uptime. Call this at shutdown.
    ///
    /// # Errors
    ///
    /// If it cannot be written. Up to an hour is then lost from the counters.
    pub fn note_running_time(
        &mut self,
        now: Now,
        entropy: &mut dyn Entropy,
    ) -> Result<(), FileError> {
        self.erasing.timers.update(&self.sealing, now);
        self.persist_expiry_timers(PersistPolicy::Shutdown, entropy)
    }

    fn persist_expiry_timers(
        &mut self,
        when: PersistPolicy,
        entropy: &mut dyn Entropy,
    ) -> Result<(), FileError> {
        let Some(counts) = self.erasing.timers.to_persist(when) else { return Ok(()) };
        self.files.write_due(&counts, &self.key, entropy)?;
        self.erasing.timers.persisted(counts);
        Ok(())
    }
}

/// Erases the files of expired keys and returns those keys. A key is removed from memory once its
/// file is marked, and is kept if marking fails.
fn erase_each<K>(
    all: &mut Vec<K>,
    is_over: impl Fn(&K) -> bool,
    erase: impl Fn(&K) -> Result<(), EraseError>,
    rest: &mut Leftovers,
    erased: &mut Erased,
) -> Vec<K> {
    let mut gone = Vec::new();
    let mut at = 0;
    while let Some(key) = all.get(at) {
        if !is_over(key) {
            at += 1;
            continue;
        }
        match erase(key) {
            Ok(()) => gone.push(all.remove(at)),
            Err(EraseError::NotWiped(error)) => {
                gone.push(all.remove(at));
                erased.record_error(Err(error));
                *rest = Leftovers::Something;
            }
            Err(EraseError::NotRemoved(error)) => {
                erased.record_error(Err(error));
                at += 1;
            }
        }
    }
    gone
}
