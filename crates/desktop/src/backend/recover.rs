//! Recovery operations in two steps: prepare a sheet, then commit once the user has confirmed it.

use std::path::Path;

use tortalk_client::profiles::{self, KeyChangeProgress, Passphrase, ProtectError, key_store};
use tortalk_node::entropy::OsEntropy;
use tortalk_node::invite::Invite;
use tortalk_node::profile::{self, Owner, PreparedSuccessor, RecoveryError};
use tortalk_node::recovery::Code;

use crate::notice_text::{NoticeText, void_sheet};
use crate::state::{RecoveryOp, RecoverySheet, Secret};

/// A recovery operation that has not changed the profile yet.
pub(super) enum PendingRecovery {
    /// Store a new recovery code.
    NewCode(Code),
    /// Use the system's key store, with this recovery code.
    KeyStore(Code),
    /// Replace the stolen identity.
    Stolen(Box<PreparedSuccessor>),
    /// Succeed the identity of a lost device.
    Lost {
        earlier: Box<Invite>,
        code: Code,
        /// This profile's own new code, if it has none.
        own: Option<Code>,
    },
}

impl PendingRecovery {
    /// Checks the request against the profile, which no node may have open.
    pub(super) fn prepare(
        dir: &Path,
        passphrase: Option<Passphrase>,
        what: &RecoveryOp,
    ) -> Result<(Self, Option<RecoverySheet>), NoticeText> {
        let profile = profiles::open(dir, profiles::given(passphrase))?;
        Ok(match what {
            RecoveryOp::Make => Self::new_code(profile.bare_address()),
            RecoveryOp::UseKeyStore { code, .. } => {
                key_store::check().map_err(ProtectError::from)?;
                match code.as_ref().map(parse_code).transpose()? {
                    Some(code) if profile.is_own_code(&code) => (Self::KeyStore(code), None),
                    None if !profile.has_recovery() => {
                        let code = profile::generate_code(&mut OsEntropy);
                        let sheet = sheet(&code, profile.bare_address());
                        (Self::KeyStore(code), Some(sheet))
                    }
                    _ => return Err(NoticeText::Message("protect-code-wrong")),
                }
            }
            RecoveryOp::Stolen { code, greeting } => {
                let code = parse_code(code)?;
                let next = profile.prepare_successor(&code, greeting, &mut OsEntropy)?;
                let sheet = sheet(next.code(), next.bare_address());
                (Self::Stolen(Box::new(next)), Some(sheet))
            }
            RecoveryOp::Lost { address, code } => {
                let earlier =
                    Invite::find(address).map_err(|_| NoticeText::Message("people-invite-none"))?;
                let owner = profile
                    .owner()
                    .map_err(|error| NoticeText::detailed("error-database", error))?;
                if let Some(owner) = owner {
                    return Self::succeed_main_device(&owner, &earlier, &parse_code(code)?);
                }
                // Checked now, because `commit` stores a new recovery code before it claims.
                let bare = Invite::Bare { identity: earlier.identity() };
                if bare.to_text() == profile.bare_address() {
                    return Err(RecoveryError::Itself.into());
                }
                let code = parse_code(code)?;
                let own = (!profile.has_recovery()).then(|| profile::generate_code(&mut OsEntropy));
                let sheet = own.as_ref().map(|own| sheet(own, profile.bare_address()));
                (Self::Lost { earlier: Box::new(earlier), code, own }, sheet)
            }
        })
    }

    /// Prepares a linked device to take the place of its lost main device, with a new key.
    fn succeed_main_device(
        owner: &Owner,
        lost: &Invite,
        code: &Code,
    ) -> Result<(Self, Option<RecoverySheet>), NoticeText> {
        if lost.identity() != owner.identity {
            return Err(NoticeText::Message("devices-recover-other"));
        }
        let next = owner.prepare_successor(code, &mut OsEntropy)?;
        let sheet = sheet(next.code(), next.bare_address());
        Ok((Self::Stolen(Box::new(next)), Some(sheet)))
    }

    /// Prepares a new code for the identity at `address`. This needs no access to the profile.
    pub(super) fn new_code(address: String) -> (Self, Option<RecoverySheet>) {
        let code = profile::generate_code(&mut OsEntropy);
        let sheet = sheet(&code, address);
        (Self::NewCode(code), Some(sheet))
    }

    /// Applies the operation to the profile, which no node may have open.
    pub(super) fn commit(
        self,
        dir: &Path,
        passphrase: Option<Passphrase>,
        progress: impl FnMut(KeyChangeProgress),
    ) -> Result<(), NoticeText> {
        let mut profile = profiles::open(dir, profiles::given(passphrase))?;
        let has_sheet = !matches!(&self, Self::KeyStore(code) if profile.is_own_code(code));
        let failed = |error| match error {
            ProtectError::KeyStore(_) if has_sheet => void_sheet(error),
            error => error.into(),
        };
        match self {
            Self::NewCode(code) => profiles::set_recovery(profile, &code, progress).map_err(failed),
            Self::KeyStore(code) => {
                profiles::use_key_store(profile, &code, progress).map_err(failed)
            }
            Self::Stolen(next) => {
                profiles::rotate_identity(profile, *next, progress).map_err(Into::into)
            }
            Self::Lost { earlier, code, own } => {
                if let Some(own) = own {
                    profile.set_recovery(&own, &mut OsEntropy)?;
                }
                let done = profile.claim_succession(earlier.identity(), &code, &mut OsEntropy);
                done.map(drop).map_err(Into::into)
            }
        }
    }
}

pub(super) fn sheet(code: &Code, address: String) -> RecoverySheet {
    RecoverySheet { code: Secret::new(code.to_text().to_string()), address }
}

fn parse_code(code: &Secret) -> Result<Code, NoticeText> {
    Code::find(code.as_str()).map_err(|_| NoticeText::Message("settings-recovery-wrong"))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_restored_profile_is_not_offered_a_sheet_for_succeeding_itself() {
        let home = tempfile::tempdir().expect("a folder");
        let dir = home.path().join("alice");
        let address = profiles::create(&dir, "Alice", None).expect("a profile").bare_address();
        let code = Secret::new(profile::generate_code(&mut OsEntropy).to_text().to_string());
        let prepared = PendingRecovery::prepare(&dir, None, &RecoveryOp::Lost { address, code });
        assert_eq!(prepared.err(), Some(NoticeText::Message("error-recovery-itself")));
    }
}
