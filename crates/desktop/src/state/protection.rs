//! Choosing what protects the profile, and opening one that the system's key store protects.

use std::path::PathBuf;

use tortalk_client::profiles::KeyStoreFault;

use super::{
    Action, Dialog, Effect, NoticeScope, ProfileStage, Recovery, RecoveryOp, Secret, State,
};

/// The chosen protection of a profile.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum ProtectionChoice {
    /// Nothing.
    Nothing,
    /// This passphrase.
    Passphrase(Secret),
    /// The system's key store, with the recovery code if the profile has one already.
    KeyStore(Option<Secret>),
}

/// A user action on the protection.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum ProtectionAction {
    /// Change it.
    Change {
        /// The current passphrase.
        old: Option<Secret>,
        /// The new protection.
        new: ProtectionChoice,
    },
    /// Answer the offer to protect the profile, which is then not made again.
    AnswerOffer {
        /// True to see the choices.
        accepts: bool,
    },
    /// Open the profile through the key store.
    AskKeyStore,
    /// Open it with this recovery code.
    UseCode(Secret),
}

/// A report of the backend about the protection.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum ProtectionEvent {
    /// True if the system's key store protects the profile.
    UsesKeyStore(bool),
    /// The profile is unprotected, and the user has never been asked.
    Offer,
    /// The key store gave no key.
    NoKey(KeyStoreFault),
}

impl State {
    /// True if the bar that offers to protect the profile is shown.
    pub const fn offers_protection(&self) -> bool {
        self.profile.is_protection_offered
            && !self.profile.passphrase.is_protected()
            && !self.node.is_shared
    }

    pub(super) fn create_profile(&mut self, name: &str, with: ProtectionChoice) -> Vec<Effect> {
        self.stage = ProfileStage::Welcome { busy: true, trouble: None };
        if matches!(with, ProtectionChoice::KeyStore(_)) {
            // A warning about a cancelled sheet would seem to be about the new one.
            self.recovery = Recovery::default();
        }
        vec![Effect::Create { name: name.trim().to_owned(), protection: with }]
    }

    pub(super) fn handle_protection_action(&mut self, action: ProtectionAction) -> Vec<Effect> {
        match action {
            ProtectionAction::Change { .. } if self.is_reopening() => Vec::new(),
            ProtectionAction::Change { old, new } => {
                self.drop_notice(&NoticeScope::Dialog);
                self.handle_action(match new {
                    ProtectionChoice::Nothing => Action::ChangePassphrase { old, new: None },
                    ProtectionChoice::Passphrase(new) => {
                        Action::ChangePassphrase { old, new: Some(new) }
                    }
                    ProtectionChoice::KeyStore(code) => {
                        Action::Recover(RecoveryOp::UseKeyStore { passphrase: old, code })
                    }
                })
            }
            ProtectionAction::AnswerOffer { accepts } => {
                self.profile.is_protection_offered = false;
                let opened = if accepts { self.open_dialog(Dialog::Protect) } else { Vec::new() };
                opened.into_iter().chain([Effect::RecordProtectionOffer]).collect()
            }
            ProtectionAction::AskKeyStore => self.unlock_by(Effect::Open(PathBuf::new(), None)),
            ProtectionAction::UseCode(code) => self.unlock_by(Effect::OpenWithCode(code)),
        }
    }

    pub(super) const fn on_protection_event(&mut self, event: ProtectionEvent) {
        let profile = &mut self.profile;
        match event {
            ProtectionEvent::UsesKeyStore(uses) => {
                profile.passphrase.uses_key_store = uses;
                profile.passphrase.is_set &= !uses;
            }
            ProtectionEvent::Offer => profile.is_protection_offered = true,
            ProtectionEvent::NoKey(fault) => profile.key_store_fault = Some(fault),
        }
    }

    fn unlock_by(&mut self, effect: Effect) -> Vec<Effect> {
        self.node.was_lost = false;
        self.stage = ProfileStage::Locked { busy: true, wrong: false };
        vec![effect]
    }
}
