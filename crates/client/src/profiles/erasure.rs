//! Erasing a profile: the keys at once, and the rest when its node has stopped.

use std::path::Path;
use std::time::{Duration, Instant};

use tortalk_node::LockError;
use tortalk_node::control::client::Client;
use tortalk_node::control::protocol::Request;
use tortalk_node::profile::{self, DeleteError, Deleted};

use super::key_store;

/// The time for a node to stop and release a profile that is to be deleted.
const STOP_TIMEOUT: Duration = Duration::from_secs(15);
/// The polling interval for that release. A restarting service must not get the lock first.
const STOP_POLL_INTERVAL: Duration = Duration::from_millis(10);

/// Erases the profile in `dir` and its [`profile::copies_before_restore`], without the passphrase.
/// The keys go first, as in [`erase_keys`], and then the opened copies; only then is a node that
/// runs on it stopped. Entries in the system's key store go last, so that the store delays nothing.
/// An interrupted call can be repeated.
///
/// # Errors
///
/// See [`DeleteError`].
pub async fn delete_everything(dir: &Path) -> Result<Deleted, DeleteError> {
    let all = std::iter::once(dir.to_owned()).chain(profile::copies_before_restore(dir));
    let entries: Vec<_> = all.filter_map(|dir| profile::system_key_to_remove(&dir)).collect();
    let mut deleted = delete_files(dir).await;
    // After any other error the profile is intact.
    if matches!(deleted, Ok(_) | Err(DeleteError::File(_) | DeleteError::StillOpen { .. })) {
        let remove = move || entries.into_iter().filter(|id| !key_store::release(*id)).count();
        let is_removed = matches!(tokio::task::spawn_blocking(remove).await, Ok(0));
        deleted.iter_mut().for_each(|deleted| deleted.is_in_key_store = !is_removed);
    }
    deleted
}

/// Destroys the keys of the profile in `dir`, without waiting for a process that has it open.
/// Blocks briefly. The profile then counts as partly deleted until [`delete_everything`] has run.
///
/// # Errors
///
/// See [`profile::destroy_keys`].
pub fn erase_keys(dir: &Path) -> Result<Deleted, DeleteError> {
    profile::destroy_keys(dir)
}

async fn delete_files(dir: &Path) -> Result<Deleted, DeleteError> {
    let keys = match run_blocking(erase_keys, dir).await {
        // The rest must still go, and that pass tries this file again.
        Err(error @ DeleteError::File(_)) => Err(error),
        keys => Ok(keys?),
    };
    // A hung node must not keep these. The last pass tries again, and reports what is left.
    let profile_dir = dir.to_owned();
    let _left =
        tokio::task::spawn_blocking(move || profile::erase_opened_copies(&profile_dir)).await;
    let began = Instant::now();
    let mut deleted = loop {
        match run_blocking(profile::delete_everything, dir).await {
            Err(DeleteError::Lock(LockError::InUse { dir: held, pid })) => {
                let Some(left) = STOP_TIMEOUT.checked_sub(began.elapsed()) else {
                    return keys.and(Err(DeleteError::StillOpen { dir: held, pid }));
                };
                let stop = async { Client::connect(&held).await?.request(Request::Stop).await };
                // The holder may have no socket, or not respond. The lock decides.
                let _outcome = tokio::time::timeout(left, stop).await;
                tokio::time::sleep(STOP_POLL_INTERVAL).await;
            }
            // The process that was stopped has finished the deletion itself.
            Err(DeleteError::NotThere { .. }) => break Deleted::default(),
            result => break result?,
        }
    };
    if let Ok(keys) = keys {
        deleted.hard_linked.splice(..0, keys.hard_linked);
        deleted.foreign.extend(keys.foreign.into_iter().filter(|path| path.exists()));
        deleted.foreign.sort();
        deleted.foreign.dedup();
    }
    Ok(deleted)
}

async fn run_blocking(
    work: fn(&Path) -> Result<Deleted, DeleteError>,
    dir: &Path,
) -> Result<Deleted, DeleteError> {
    let dir = dir.to_owned();
    let done = tokio::task::spawn_blocking(move || work(&dir)).await;
    done.unwrap_or_else(|error| std::panic::resume_unwind(error.into_panic()))
}
