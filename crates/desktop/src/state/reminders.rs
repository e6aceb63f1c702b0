//! Notices that stay until the user dismisses them, whatever else is reported, and across a lock.

use std::mem::discriminant;

use super::State;
use crate::notice_text::NoticeText;

/// A notice that stays until it is dismissed.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum Reminder {
    /// A backup was restored, with these consequences.
    Restored(NoticeText),
    /// The database was repaired.
    Repaired {
        /// True if the damaged database stays next to the new one.
        keeps_copy: bool,
    },
    /// The relay in an invite was added to the user's relays.
    RelayAdopted,
    /// A reminder from before a lock.
    Kept {
        /// Its text, in the language of that time.
        text: String,
        /// True if it reports a problem.
        is_problem: bool,
    },
    /// Locking has cancelled a backup.
    BackupCancelled,
    /// Locking has discarded an edit that was not sent.
    EditDiscarded,
    /// Closing the profile has cancelled an export or the saving of a file.
    SaveCancelled,
    /// A passphrase change or a recovery operation has failed, with this error.
    ProfileChangeFailed(NoticeText),
}

impl Reminder {
    /// Returns its text.
    pub fn text(&self) -> NoticeText {
        match self {
            Self::Restored(text) => text.clone(),
            Self::Repaired { keeps_copy: false } => NoticeText::Message("people-repaired"),
            Self::Repaired { keeps_copy: true } => NoticeText::Several(
                ["people-repaired", "people-repaired-aside"].map(NoticeText::Message).into(),
            ),
            Self::RelayAdopted => NoticeText::Message("view-relay-adopted"),
            Self::Kept { text, .. } => NoticeText::Literal(text.clone()),
            Self::BackupCancelled => NoticeText::Message("backup-cancelled-by-lock"),
            Self::EditDiscarded => NoticeText::Message("settings-lock-discarded"),
            Self::SaveCancelled => NoticeText::Message("error-save-cancelled"),
            Self::ProfileChangeFailed(error) => NoticeText::Several(vec![
                NoticeText::Message("error-profile-change"),
                error.clone(),
            ]),
        }
    }

    /// True if it reports that something has gone wrong.
    pub const fn is_problem(&self) -> bool {
        if let Self::Kept { is_problem, .. } = self {
            return *is_problem;
        }
        !matches!(self, Self::Restored(_) | Self::Repaired { .. } | Self::RelayAdopted)
    }
}

impl State {
    pub(super) fn remind(&mut self, reminder: Reminder) {
        self.reminders.retain(|other| discriminant(other) != discriminant(&reminder));
        self.reminders.push(reminder);
    }

    pub(super) fn dismiss_reminder(&mut self, reminder: &Reminder) {
        self.reminders.retain(|other| other != reminder);
    }

    /// Removes an outdated sentence from the notice about a restore.
    pub(super) fn drop_restore_advice(&mut self, id: &'static str) {
        for reminder in &mut self.reminders {
            if let Reminder::Restored(NoticeText::Several(parts)) = reminder {
                parts.retain(|part| *part != NoticeText::Message(id));
            }
        }
    }
}
