//! The state that a lock removes, and the state that it restores.

use serde::{Deserialize, Serialize};

use super::{Effect, PersonId, ProfileStage, RecoveryOutcome, Reminder, State};
use crate::i18n::Translator;

/// A way to erase the profile at once.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum EraseTrigger {
    /// The keys.
    Shortcut,
    /// The stroke across the window.
    Gesture,
}

/// The state that outlasts a lock. It waits in the encrypted notes, because the locked process must
/// know nothing.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(default)]
pub struct AfterLock {
    chat: Option<String>,
    was_chat_covered: bool,
    /// The text of each reminder, and whether it reports a problem.
    reminders: Vec<(String, bool)>,
    outcome: Option<RecoveryOutcome>,
}

impl State {
    /// True if the memory may hold keys, texts or a passphrase that a lock would protect.
    pub(crate) const fn has_secrets_to_lock(&self) -> bool {
        match self.stage {
            ProfileStage::Locked { busy, wrong } => busy || wrong || self.node.was_lost,
            ProfileStage::Searching
            | ProfileStage::Choosing(_)
            | ProfileStage::Welcome { .. }
            | ProfileStage::Erasing => false,
            _ => self.can_lock(),
        }
    }

    pub(super) fn note_for_after_lock(&mut self, chat: Option<&PersonId>, was_chat_covered: bool) {
        let localize = |reminder: &Reminder| {
            let words = match &*self.prefs.language {
                "" => Translator::for_system_language(),
                language => Translator::for_language(language),
            };
            (reminder.text().localize(&words), reminder.is_problem())
        };
        self.notes.after_lock = Some(AfterLock {
            chat: chat.map(|who| who.as_str().to_owned()),
            was_chat_covered,
            reminders: self.reminders.iter().map(localize).collect(),
            outcome: self.recovery.after_lock().outcome,
        });
        self.notes.changed = true;
    }

    /// Continues from the note of [`Self::note_for_after_lock`], if there is one.
    pub(super) fn resume_after_lock(&mut self) -> Vec<Effect> {
        let Some(kept) = self.notes.after_lock.take() else { return Vec::new() };
        self.notes.changed = true;
        let reminders = kept.reminders.into_iter();
        self.reminders
            .extend(reminders.map(|(text, is_problem)| Reminder::Kept { text, is_problem }));
        self.recovery.outcome = self.recovery.outcome.or(kept.outcome);
        self.profile.chat_before_lock = kept.chat.as_deref().map(PersonId::new);
        self.profile.was_chat_covered = kept.was_chat_covered;
        // Otherwise the arrival of the chat list does it.
        if self.people.is_empty() { Vec::new() } else { self.reopen_chat_after_unlock() }
    }
}
