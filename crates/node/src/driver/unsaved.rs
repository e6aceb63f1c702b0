//! Settings that are in effect but could not be written, for example because the disk is full.

use std::path::Path;
use std::time::{Duration, Instant};

use tortalk_settings::{Change, SetError, Settings};

use crate::control::event::NodeEvent;

const RETRY_INTERVAL: Duration = Duration::from_secs(2);

/// The changes that `settings.toml` lacks: at most one per setting.
#[derive(Default)]
pub(super) struct UnsavedChanges {
    changes: Vec<Change>,
    /// The time of the next attempt, once the failure has been reported.
    pub(super) retry_at: Option<Instant>,
}

impl UnsavedChanges {
    pub(super) const fn is_empty(&self) -> bool {
        self.changes.is_empty()
    }

    /// Writes a change that applies only if it is saved, and then the unsaved ones.
    pub(super) fn write(&mut self, change: &Change, file: &Path) -> Result<Settings, SetError> {
        let settings = change.write(file)?;
        self.forget(change);
        Ok(self.retry(file).unwrap_or(settings))
    }

    /// Like [`Self::write`], for a change that applies in any case. If it fails, it is retried.
    pub(super) fn write_or_keep(
        &mut self,
        change: Change,
        file: &Path,
    ) -> Result<Settings, SetError> {
        self.write(&change, file).inspect_err(|_| {
            self.forget(&change);
            self.changes.push(change.clone());
        })
    }

    /// Writes the unsaved changes. Returns the file's new settings if any was written.
    pub(super) fn retry(&mut self, file: &Path) -> Option<Settings> {
        let mut written = None;
        self.changes.retain(|change| change.write(file).map(|new| written = Some(new)).is_err());
        written
    }

    /// Retries if that is due. Returns an event when the failure has begun or ended.
    pub(super) fn poll(&mut self, file: &Path, now: Instant) -> Option<NodeEvent> {
        let was_reported = self.retry_at.is_some();
        if self.retry_at.take_if(|at| *at <= now).is_some() {
            self.retry(file);
        }
        if self.is_empty() {
            self.retry_at = None;
            return was_reported.then_some(NodeEvent::SettingsSaved);
        }
        self.retry_at.get_or_insert(now + RETRY_INTERVAL);
        (!was_reported).then_some(NodeEvent::SettingsUnsaved)
    }

    /// Puts the values that are in effect but unsaved into `settings`, which are from the file.
    /// Safety has its own status. `newer` is a change that `settings` already has.
    pub(super) fn overlay(
        &self,
        settings: &mut Settings,
        active: &Settings,
        newer: Option<&Change>,
    ) {
        for change in &self.changes {
            let Some(key) = change.key() else { continue };
            let (network, messages) = (&mut settings.network, &mut settings.messages);
            match key {
                _ if newer.is_some_and(|newer| is_same_setting(change, newer)) => {}
                ("network", "visibility") => network.visibility = active.network.visibility,
                ("network", "carry") => network.carry = active.network.carry,
                ("messages", "read_receipts") => {
                    messages.read_receipts = active.messages.read_receipts;
                }
                ("messages", "request_receipts") => {
                    messages.request_receipts = active.messages.request_receipts;
                }
                _ => {}
            }
        }
    }

    fn forget(&mut self, newer: &Change) {
        self.changes.retain(|older| !is_same_setting(older, newer));
    }
}

fn is_same_setting(a: &Change, b: &Change) -> bool {
    use Change::{Distrust, Trust};
    match (a, b) {
        (Trust(a) | Distrust(a), Trust(b) | Distrust(b)) => a == b,
        _ => a.key().is_some() && a.key() == b.key(),
    }
}
