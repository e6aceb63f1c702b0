//! Holds the folders of [`CopyFolder`], and erases them without blocking the window.

use std::io;
use std::path::Path;
use std::sync::{Mutex, PoisonError};
use std::thread::{self, JoinHandle};

use tortalk_node::profile::{self, CopyFolder};

/// The erasures that have to end before the process does.
static ERASURES: Mutex<Vec<JoinHandle<()>>> = Mutex::new(Vec::new());

/// The folder of a copy for another program. Dropping it starts its erasure.
pub(crate) struct PrivateFolder(Option<CopyFolder>);

impl PrivateFolder {
    /// Creates the folder for a copy of this size from a profile.
    pub(crate) fn create(profile: Option<&Path>, size: u64) -> io::Result<Self> {
        CopyFolder::create(profile, size).map(|folder| Self(Some(folder)))
    }

    pub(crate) fn path(&self) -> &Path {
        self.0.as_ref().expect("only `drop` takes it").path()
    }
}

impl Drop for PrivateFolder {
    fn drop(&mut self) {
        let folder = self.0.take();
        erase_in_background(move || drop(folder));
    }
}

/// Erases the copies that crashed instances have left, before any profile is unlocked.
pub(crate) fn erase_abandoned() {
    erase_in_background(|| {
        if let Err(error) = profile::erase_abandoned_copies(None) {
            tracing::warn!("cannot erase an abandoned copy: {error}");
        }
    });
}

/// Waits until the folders that were dropped are erased.
pub(crate) fn finish_erasing() {
    let running = std::mem::take(&mut *ERASURES.lock().unwrap_or_else(PoisonError::into_inner));
    running.into_iter().for_each(|thread| drop(thread.join()));
}

/// Without a thread, `erase` is dropped, and so is a folder that it holds.
fn erase_in_background(erase: impl FnOnce() + Send + 'static) {
    let thread = thread::Builder::new().name("erase".to_owned()).spawn(erase);
    let mut running = ERASURES.lock().unwrap_or_else(PoisonError::into_inner);
    running.retain(|thread| !thread.is_finished());
    running.extend(thread);
}
