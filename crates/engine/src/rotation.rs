//! Keys that change while a node runs.

use std::sync::Arc;
use std::time::Duration;

use tortalk_mesh::Input;
use tortalk_model::entropy::Entropy;
use tortalk_model::{MonoMillis, Now};
use tortalk_profile::sealing::Rotation;
use tortalk_profile::{FileError, KeySet};
use tortalk_store::StoreError;

use crate::{Driver, Engine, EngineInput};

/// How often the clock is looked at. A key is due each week, but what is erased
/// depends on what the clock said all the time.
const LOOK_EVERY: Duration = Duration::from_secs(60);
/// A disk that takes no keys is not complained about more often.
const COMPLAIN_EVERY: Duration = Duration::from_secs(3600);
/// Each mailbox for contacts is emptied for 44 days after the next one was made.
const RENEW_AGAIN_AFTER: Duration = Duration::from_secs(24 * 3600);

/// When the keys are looked at again.
pub(crate) struct KeyLooks {
    pub(crate) next: MonoMillis,
    /// Somebody who is no contact knows the secrets for contacts.
    known_to_others: bool,
    renew_from: MonoMillis,
    quiet_until: MonoMillis,
    /// The profile has keys that the machine does not know of.
    has_new: bool,
}

/// Whether there are other keys now.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
enum Keys {
    Same,
    Changed,
}

impl KeyLooks {
    /// Looks for the first time, before there is a machine.
    pub(crate) fn begin(profile: &mut KeySet, now: Now, entropy: &mut dyn Entropy) -> Self {
        let mut looks = Self {
            next: now.mono,
            known_to_others: false,
            renew_from: now.mono,
            quiet_until: now.mono,
            has_new: false,
        };
        looks.look(profile, now, entropy);
        looks
    }

    /// The profile has other keys: the machine is to know them as soon as that may be.
    pub(crate) const fn renewed(&mut self) {
        (self.next, self.has_new) = (MonoMillis(0), true);
    }

    /// Somebody who is no contact knows the secrets for contacts: there are to be other ones.
    pub(crate) const fn known_to_others(&mut self) {
        (self.next, self.known_to_others) = (MonoMillis(0), true);
    }

    /// Makes a new sealing key where one is due, and erases what is. Where the
    /// disk does not do it, everything goes on as it was.
    fn look(&mut self, profile: &mut KeySet, now: Now, entropy: &mut dyn Entropy) -> Keys {
        self.next = now.mono + LOOK_EVERY;
        // A new key first: there is one when the last is erased.
        let rotated = profile.rotate_if_due(now.wall, entropy);
        let erased = profile.erase_if_due(now, entropy);
        for key_id in &erased.keys {
            tracing::info!("erased sealing key {key_id}");
        }
        let nothing_erased = erased.is_nothing();
        if let Some(error) = erased.trouble {
            self.complain("cannot erase old keys yet", &error, now);
        }
        match rotated {
            Ok(Rotation::NotDue) if nothing_erased => Keys::Same,
            Ok(_) => Keys::Changed,
            Err(error) => {
                self.complain("cannot create a new sealing key", &error, now);
                if nothing_erased { Keys::Same } else { Keys::Changed }
            }
        }
    }

    fn complain(&mut self, what: &str, error: &FileError, now: Now) {
        if now.mono >= self.quiet_until {
            self.quiet_until = now.mono + COMPLAIN_EVERY;
            tracing::error!("{what}: {error}");
        }
    }
}

impl<D: Driver> Engine<D> {
    /// Looks at the keys when it is time to.
    pub(crate) fn look_after_keys(&mut self) -> Result<(), StoreError> {
        if self.driver.now().mono < self.key_looks.next {
            return Ok(());
        }
        let now = self.driver.now();
        let has_new = core::mem::take(&mut self.key_looks.has_new);
        let mut keys = self.key_looks.look(self.driver.keys(), now, &mut *self.entropy);
        if has_new {
            keys = Keys::Changed;
        }
        // req: REQ-46
        let is_stolen = self.key_looks.known_to_others && now.mono >= self.key_looks.renew_from;
        if is_stolen || self.core.mesh.is_known_to_former_relay() {
            match self.driver.keys().renew_contact_secrets(now.wall, &mut *self.entropy) {
                Ok(()) => {
                    keys = Keys::Changed;
                    self.key_looks.known_to_others = false;
                    if is_stolen {
                        self.key_looks.renew_from = now.mono + RENEW_AGAIN_AFTER;
                    }
                }
                Err(error) => self.key_looks.complain(
                    "cannot replace the contact mailbox, which non-contacts know",
                    &error,
                    now,
                ),
            }
        }
        match keys {
            Keys::Same => Ok(()),
            Keys::Changed => self.change_keyring(),
        }
    }

    /// Gives the machine the secrets that the profile has now. Links stay; new
    /// cards leave when they are stored.
    ///
    /// A machine that is to be built anew, because the store failed, gets them
    /// then.
    pub(crate) fn change_keyring(&mut self) -> Result<(), StoreError> {
        self.reload_keyring();
        let changed = Input::KeyringChanged(Arc::clone(&self.core.keyring));
        self.batch(Some(EngineInput::Mesh(changed)))
    }

    /// Writes down what the next start goes on from.
    pub(crate) fn leave_keys(&mut self) {
        let now = self.driver.now();
        if let Err(error) = self.driver.keys().note_running_time(now, &mut *self.entropy) {
            tracing::warn!("cannot save the running time: {error}");
        }
    }
}
