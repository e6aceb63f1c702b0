//! Key rotation and expiry while a node runs.

use std::sync::Arc;
use std::time::Duration;

use tortalk_mesh::Input;
use tortalk_model::entropy::Entropy;
use tortalk_model::{MonoMillis, Now};
use tortalk_profile::sealing::Rotation;
use tortalk_profile::{FileError, KeySet};
use tortalk_store::StoreError;

use crate::{Driver, Engine, EngineInput};

/// The check interval. Rotation is weekly, but erasure depends on observing the clock continuously.
const CHECK_INTERVAL: Duration = Duration::from_secs(60);
/// A jump of the wall clock by this much triggers a check, because it may invalidate the keys.
const CLOCK_JUMP_MS: u64 = 60_000;
/// The minimum interval between logged key file errors.
const ERROR_LOG_INTERVAL: Duration = Duration::from_secs(3600);
/// The minimum interval between forced renewals, because each old contact mailbox is still polled
/// for 44 days after its successor is created.
const RENEW_AGAIN_AFTER: Duration = Duration::from_secs(24 * 3600);

/// The schedule for key maintenance.
pub(crate) struct KeySchedule {
    pub(crate) next: MonoMillis,
    checked_at: Now,
    renew_from: MonoMillis,
    quiet_until: MonoMillis,
    /// True if the profile has keys that the state machine lacks.
    has_new: bool,
}

/// Indicates if maintenance changed the keys.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
enum Keys {
    Same,
    Changed,
}

impl KeySchedule {
    /// Runs the first check, before the state machine exists.
    pub(crate) fn start(profile: &mut KeySet, now: Now, entropy: &mut dyn Entropy) -> Self {
        let mut looks = Self {
            next: now.mono,
            checked_at: now,
            renew_from: now.mono,
            quiet_until: now.mono,
            has_new: false,
        };
        looks.check(profile, now, entropy);
        looks
    }

    /// Schedules an immediate check to pass the profile's new keys to the state machine.
    pub(crate) const fn renewed(&mut self) {
        (self.next, self.has_new) = (MonoMillis(0), true);
    }

    /// Schedules an immediate check, because a thief may know the contact secrets.
    pub(crate) const fn secrets_exposed(&mut self) {
        self.next = MonoMillis(0);
    }

    /// Like [`Self::secrets_exposed`] for the user's own action, which no interval holds back.
    pub(crate) const fn device_unlinked(&mut self) {
        (self.next, self.renew_from) = (MonoMillis(0), MonoMillis(0));
    }

    /// Returns true if the interval has passed or the wall clock has jumped.
    fn is_due(&self, now: Now) -> bool {
        let expected = self.checked_at.wall.saturating_add(now.mono.since(self.checked_at.mono));
        now.mono >= self.next || now.wall.0.abs_diff(expected.0) >= CLOCK_JUMP_MS
    }

    /// Rotates the sealing key and erases expired keys when due. After a disk error the existing
    /// keys stay in use.
    fn check(&mut self, profile: &mut KeySet, now: Now, entropy: &mut dyn Entropy) -> Keys {
        (self.next, self.checked_at) = (now.mono + CHECK_INTERVAL, now);
        // Rotate first, so that a key remains when the last old one is erased.
        let rotated = profile.rotate_if_due(now.wall, entropy);
        let erased = profile.erase_if_due(now, entropy);
        for key_id in &erased.keys {
            tracing::info!("erased sealing key {key_id}");
        }
        let nothing_erased = erased.is_nothing();
        if let Some(error) = erased.trouble {
            self.log_error("cannot erase old keys yet", &error, now);
        }
        match rotated {
            Ok(Rotation::NotDue) if nothing_erased => Keys::Same,
            Ok(_) => Keys::Changed,
            Err(error) => {
                self.log_error("cannot create a new sealing key", &error, now);
                if nothing_erased { Keys::Same } else { Keys::Changed }
            }
        }
    }

    fn log_error(&mut self, what: &str, error: &FileError, now: Now) {
        if now.mono >= self.quiet_until {
            self.quiet_until = now.mono + ERROR_LOG_INTERVAL;
            tracing::error!("{what}: {error}");
        }
    }
}

impl<D: Driver> Engine<D> {
    /// Runs key maintenance if it is due.
    pub(crate) fn maintain_keys(&mut self) -> Result<(), StoreError> {
        if !self.key_schedule.is_due(self.driver.now()) {
            return Ok(());
        }
        let now = self.driver.now();
        let has_new = core::mem::take(&mut self.key_schedule.has_new);
        let mut keys = self.key_schedule.check(self.driver.keys(), now, &mut *self.entropy);
        if has_new {
            keys = Keys::Changed;
        }
        // req: REQ-46
        let is_stolen =
            self.core.mesh.are_secrets_exposed() && now.mono >= self.key_schedule.renew_from;
        if is_stolen || self.core.mesh.is_known_to_former_relay() {
            match self.driver.keys().renew_contact_secrets(now.wall, &mut *self.entropy) {
                Ok(()) => {
                    keys = Keys::Changed;
                    if is_stolen {
                        self.key_schedule.renew_from = now.mono + RENEW_AGAIN_AFTER;
                    }
                }
                Err(error) => self.key_schedule.log_error(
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

    /// Passes the profile's current secrets to the state machine. Links stay up, and new cards are
    /// sent once stored.
    ///
    /// After a store failure, the state machine receives them when it is rebuilt.
    pub(crate) fn change_keyring(&mut self) -> Result<(), StoreError> {
        self.reload_keyring();
        let changed = Input::KeyringChanged(Arc::clone(&self.core.keyring));
        self.run_batch_with(Some(EngineInput::Mesh(changed)))
    }

    /// Persists the accumulated uptime for the next start.
    pub(crate) fn persist_uptime(&mut self) {
        let now = self.driver.now();
        if let Err(error) = self.driver.keys().note_running_time(now, &mut *self.entropy) {
            tracing::warn!("cannot save the running time: {error}");
        }
    }
}
