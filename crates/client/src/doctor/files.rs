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
            return Err(says!("profile-out-of-reach", dir = shown()));
        }
        Err(_) => return Ok(()),
    };
    if !metadata.is_dir() {
        return Err(says!("profile-no-folder", dir = shown()));
    }
    if let Some(user) = system::belongs_to_another(&metadata) {
        return Err(says!("profile-of-another", dir = shown(), user = u64::from(user)));
    }
    if fs::read_dir(dir).is_err() || fs::metadata(dir.join(".")).is_err() {
        return Err(says!("profile-closed", dir = shown()));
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
            says!("unprotected-copy", folder = folder)
        } else {
            says!("copy-with-own-passphrase", folder = folder)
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
            found.note(Check::Profile, says!("profile-locked"));
            return None;
        }
        Err(error) => {
            found.wrong(Check::Profile, says!("profile-fails", error = error.to_string()));
            return None;
        }
    };
    let shown = dir.display().to_string();
    found.good(Check::Profile, says!("profile-opens", dir = shown));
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
            found.good(Check::Messages, says!("messages-readable"));
            latest
        }
        Err(error) => {
            found.wrong(Check::Messages, says!("messages-fail", error = error.to_string()));
            None
        }
    }
}

pub(super) fn check_folder(dir: &Path, settings: Option<&Settings>, found: &mut Findings) {
    let Ok(metadata) = fs::metadata(dir) else { return };
    if system::is_closed_to_others(&metadata) {
        found.good(Check::Rights, says!("folder-closed"));
    } else {
        found.wrong(Check::Rights, says!("folder-open", dir = dir.display().to_string()));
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
                found.wrong(Check::Disk, says!("disk-full", free_mib = free / MIB));
                // That the last small write has succeeded says nothing about the next message.
                found.0.retain(|finding| free >= MIB || finding.id != "store-works");
            } else {
                found.good(Check::Disk, says!("disk-free", free_mib = free / MIB));
            }
        }
        Err(error) => {
            found.note(Check::Disk, says!("disk-unknown", error = error.to_string()));
        }
    }
}
