//! The recovery sheet for a lost or stolen device.

use super::{Dialog, Effect, NoticeKind, NoticeScope, PlatformCommand, Secret, State};
use crate::notice_text::NoticeText;

/// State of the recovery UI.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub struct Recovery {
    /// True while an operation is in progress.
    pub busy: bool,
    /// The new sheet, until the user confirms or cancels it.
    pub sheet: Option<RecoverySheet>,
    /// The result to report, until the user dismisses it.
    pub outcome: Option<RecoveryOutcome>,
    /// The sheet on screen was printed, saved or copied.
    pub(super) is_exported: bool,
    /// The user has confirmed the sheet of the operation under way.
    is_confirmed: bool,
    /// The result to report if the operation under way succeeds.
    pub(super) on_success: Option<RecoveryOutcome>,
}

/// A result of a recovery operation that the user has to act on.
#[derive(Debug, Clone, Copy, PartialEq, Eq, serde::Serialize, serde::Deserialize)]
pub enum RecoveryOutcome {
    /// A new recovery code is in effect.
    CodeCreated,
    /// The profile claims to succeed a lost device.
    SuccessionClaimed,
    /// The stolen key was replaced.
    KeyReplaced,
    /// The system's key store protects the profile.
    KeyStoreChosen,
    /// A sheet was cancelled after copies of it were made.
    SheetVoid,
}

/// A sheet that is shown once.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct RecoverySheet {
    /// The recovery code.
    pub code: Secret,
    /// The `mesh:…` address of the sheet's owner.
    pub address: String,
}

/// A recovery operation. The profile's node is closed while it runs.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum RecoveryOp {
    /// Generate a recovery code.
    Make,
    /// Protect the profile with the system's key store, which needs a recovery code.
    UseKeyStore {
        /// The current passphrase.
        passphrase: Option<Secret>,
        /// The code, if the profile has one. Otherwise it gets one.
        code: Option<Secret>,
    },
    /// Replace a stolen key.
    Stolen {
        /// This profile's recovery code.
        code: Secret,
        /// The message shown to contacts who run an older torTalk.
        greeting: String,
    },
    /// Succeed a lost device, so that its contacts recognise this profile.
    Lost {
        /// The address on the lost device's sheet.
        address: String,
        /// The code on the lost device's sheet.
        code: Secret,
    },
}

impl Recovery {
    /// True while a confirmed recovery code is being written to the profile.
    pub(crate) fn is_saving_code(&self) -> bool {
        self.is_confirmed && self.on_success == Some(RecoveryOutcome::CodeCreated)
    }

    /// True if the open sheet was printed, saved or copied.
    pub(super) const fn has_unconfirmed_copies(&self) -> bool {
        self.sheet.is_some() && self.is_exported
    }

    /// The state after locking, which cancels an open sheet and so voids any copies of it.
    pub(super) fn after_lock(&self) -> Self {
        Self {
            outcome: self
                .has_unconfirmed_copies()
                .then_some(RecoveryOutcome::SheetVoid)
                .or(self.outcome),
            ..Self::default()
        }
    }
}

impl State {
    /// True if the code on the open sheet also opens the profile.
    pub(crate) fn sheet_opens_profile(&self) -> bool {
        matches!(self.stage, super::ProfileStage::Welcome { .. })
            || self.profile.passphrase.uses_key_store
            || self.recovery.on_success == Some(RecoveryOutcome::KeyStoreChosen)
    }

    pub(super) fn recover(&mut self, what: RecoveryOp) -> Vec<Effect> {
        self.drop_notice(&NoticeScope::Page);
        let on_success = Some(match what {
            RecoveryOp::Make => RecoveryOutcome::CodeCreated,
            RecoveryOp::UseKeyStore { .. } => RecoveryOutcome::KeyStoreChosen,
            RecoveryOp::Stolen { .. } => RecoveryOutcome::KeyReplaced,
            RecoveryOp::Lost { .. } => RecoveryOutcome::SuccessionClaimed,
        });
        self.recovery = Recovery { busy: true, on_success, ..Recovery::default() };
        self.after_saving_notes(Effect::Recover(what))
    }

    pub(super) fn show_sheet(&mut self, sheet: RecoverySheet) {
        self.drop_notice(&NoticeScope::Dialog);
        self.recovery.sheet = Some(sheet);
        self.dialog = Some(Dialog::Sheet);
        self.record_open_sheet(true);
    }

    pub(super) const fn record_open_sheet(&mut self, is_open: bool) {
        self.notes.changed |= self.notes.is_sheet_open != is_open;
        self.notes.is_sheet_open = is_open;
    }

    /// Reports a sheet that was open at a crash or logout, of which the user may have copies. The
    /// text does not call it void, because the note also stays if only its own update has failed.
    pub(super) fn report_interrupted_sheet(&mut self) {
        if self.notes.is_sheet_open && self.recovery.sheet.is_none() {
            self.record_open_sheet(false);
            // A lock has cancelled it, which has its own text.
            if self.recovery.outcome == Some(RecoveryOutcome::SheetVoid) {
                return;
            }
            self.report_at_start(
                NoticeText::Message("side-sheet-interrupted"),
                NoticeKind::Problem,
            );
        }
    }

    /// Closes the sheet and commits or discards its operation.
    pub(super) fn finish_recovery(&mut self, confirmed: bool) -> Vec<Effect> {
        self.drop_notice(&NoticeScope::Dialog);
        (self.recovery.sheet, self.dialog) = (None, None);
        self.record_open_sheet(false);
        self.recovery.is_confirmed = confirmed;
        if !confirmed {
            self.recovery.on_success = None;
            self.recovery.outcome = self.recovery.is_exported.then_some(RecoveryOutcome::SheetVoid);
        }
        let mut orders = self.after_saving_notes(Effect::FinishRecovery { confirmed });
        orders.push(Effect::Platform(PlatformCommand::DiscardSheet));
        orders
    }
}
