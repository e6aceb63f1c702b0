//! Checks the profile, its directory and its disk.

use std::fs;
use std::io::ErrorKind;
use std::path::Path;

use tortalk_node::Settings;
use tortalk_node::control::client::ClientError;
use tortalk_node::control::protocol::{Request, Response};

use super::{Check, FindingText, Findings, says};
use crate::profiles::{self, NoPassphrase, OpenProfileError, Passphrase, PassphraseAttempt};
use crate::session::{Reach, Session, SessionError};
use crate::system;

const MIB: u64 = 1024 * 1024;
/// The minimum free space.
const DISK_BYTES_MIN: u64 = 50 * MIB;

/// Checks that this user can access the directory. A missing directory passes.
pub(super) fn check_access(dir: &Path) -> Result<(), FindingText> {
    let shown = || dir.display().to_string();
    let metadata = match fs::metadata(dir) {
        Ok(metadata) => metadata,
        Err(error) if error.kind() == ErrorKind::PermissionDenied => {
            return Err(says!(
                "profile-out-of-reach",
                "{dir}: permission denied on a parent folder: run this as the profile's owner, or \
                 choose another --profile",
                dir = shown(),
            ));
        }
        Err(_) => return Ok(()),
    };
    if !metadata.is_dir() {
        return Err(says!(
            "profile-no-folder",
            "{dir}: not a folder: specify the profile's folder",
            dir = shown(),
        ));
    }
    if let Some(user) = system::belongs_to_another(&metadata) {
        return Err(says!(
            "profile-of-another",
            "{dir}: this profile belongs to another user (uid {user}): run this as that user, or \
             choose another --profile",
            dir = shown(),
            user = u64::from(user),
        ));
    }
    if fs::read_dir(dir).is_err() || fs::metadata(dir.join(".")).is_err() {
        return Err(says!(
            "profile-closed",
            "{dir}: permission denied: chmod 700 '{dir}'",
            dir = shown(),
        ));
    }
    Ok(())
}

/// Reports the copies that undermine the profile's passphrase.
pub(super) fn check_copies(dir: &Path, found: &mut Findings) {
    if !matches!(tortalk_node::profile::needs_passphrase(dir), Ok(true)) {
        return;
    }
    let unprotected = profiles::unprotected_copies(dir);
    for copy in profiles::copies_before_restore(dir) {
        let folder = copy.display().to_string();
        let finding = if unprotected.contains(&copy) {
            let line = crate::strings::unprotected_copy(&copy);
            says!("unprotected-copy", "{line}", folder = folder)
        } else {
            let line = crate::strings::copy_with_own_passphrase(&copy);
            says!("copy-with-own-passphrase", "{line}", folder = folder)
        };
        found.note(Check::Rights, finding);
    }
}

/// Opens the profile as a node would and returns the time of the latest message.
pub(super) async fn check_profile(
    dir: &Path,
    ask: impl FnMut(PassphraseAttempt) -> Result<Passphrase, NoPassphrase>,
    found: &mut Findings,
) -> Option<u64> {
    let profile = match profiles::open(dir, ask) {
        Ok(profile) => profile,
        Err(OpenProfileError::NeedsPassphrase { .. }) => {
            let said = says!("profile-locked", "not checked because it needs a passphrase");
            found.note(Check::Profile, said);
            return None;
        }
        Err(error) => {
            let said = says!("profile-fails", "{error}", error = error.to_string());
            found.wrong(Check::Profile, said);
            return None;
        }
    };
    let shown = dir.display().to_string();
    found.good(Check::Profile, says!("profile-opens", "{dir} can be opened", dir = shown));
    let latest = async {
        let session = Session::start(profile, Reach::Profile).await?;
        session
            .with(async |session| {
                super::contacts::check(session, found).await;
                latest_message(session).await
            })
            .await
    };
    let latest = latest.await;
    report_messages(latest, found)
}

/// Returns the time of the latest message through a running node.
pub(super) async fn check_messages(session: &Session, found: &mut Findings) -> Option<u64> {
    super::contacts::check(session, found).await;
    report_messages(latest_message(session).await, found)
}

async fn latest_message(session: &Session) -> Result<Option<u64>, SessionError> {
    let request = Request::History {
        with: None,
        before: None,
        below: None,
        after: None,
        limit: Some(1),
        search: None,
    };
    match session.request(request).await? {
        Response::History { messages } => Ok(messages.first().map(|message| message.stored_at)),
        _ => Err(ClientError::Answer.into()),
    }
}

fn report_messages(latest: Result<Option<u64>, SessionError>, found: &mut Findings) -> Option<u64> {
    match latest {
        Ok(latest) => {
            found.good(Check::Messages, says!("messages-readable", "readable"));
            latest
        }
        Err(error) => {
            let said = says!("messages-fail", "{error}", error = error.to_string());
            found.wrong(Check::Messages, said);
            None
        }
    }
}

pub(super) fn check_folder(dir: &Path, settings: Option<&Settings>, found: &mut Findings) {
    let Ok(metadata) = fs::metadata(dir) else { return };
    if system::is_closed_to_others(&metadata) {
        found.good(Check::Rights, says!("folder-closed", "only you can access the profile folder"));
    } else {
        let said = says!(
            "folder-open",
            "other users can access the profile folder: chmod 700 '{dir}'",
            dir = dir.display().to_string(),
        );
        found.wrong(Check::Rights, said);
    }
    // The database may be on another disk.
    let store = settings.and_then(|settings| settings.storage.path.parent());
    let store = store.filter(|store| store.is_dir());
    let free = [Some(dir), store].into_iter().flatten().map(system::free_bytes);
    // Report the smallest.
    match free.collect::<Result<Vec<u64>, _>>().map(|free| free.into_iter().min()) {
        Ok(free) => {
            let free = free.unwrap_or(u64::MAX);
            if free < DISK_BYTES_MIN {
                let full = if free < MIB { "full" } else { "nearly full" };
                let said = says!(
                    "disk-full",
                    "the profile's disk is {full}, with only {free_mib} MiB left: free some space",
                    free_mib = free / MIB,
                );
                found.wrong(Check::Disk, said);
                // That the last small write has succeeded says nothing about the next message.
                found.0.retain(|finding| free >= MIB || finding.id != "store-works");
            } else {
                let said = says!("disk-free", "{free_mib} MiB free", free_mib = free / MIB);
                found.good(Check::Disk, said);
            }
        }
        Err(error) => {
            let said = says!(
                "disk-unknown",
                "cannot determine the free space ({error})",
                error = error.to_string(),
            );
            found.note(Check::Disk, said);
        }
    }
}
