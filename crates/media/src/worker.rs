//! The child process that runs all decoders, and the caller's handle to it.

mod child;
#[cfg(target_os = "linux")]
pub(crate) mod converter;
mod limits;
pub(crate) mod message;
mod process;
#[cfg(target_os = "linux")]
mod sandbox;

use std::io;
use std::path::PathBuf;
use std::sync::{Arc, Condvar, Mutex, MutexGuard, PoisonError};
use std::time::Duration;

pub use child::serve_if_worker;
pub(crate) use process::Process;

/// The time after which a worker that has not answered is killed.
pub const TIMEOUT: Duration = Duration::from_secs(10);

/// The same for the user's own pictures, which are larger and have to be encoded too.
const OWN_TIMEOUT: Duration = Duration::from_secs(120);
/// The first argument of a process that is started as a worker.
const ARGUMENT: &str = "--media-worker";
/// Pictures that are decoded at once. Further callers wait, which bounds the total memory.
const JOBS_MAX: usize = 4;

/// A handle that starts worker processes. Each picture gets a new process, so that one file cannot
/// affect or read another.
///
/// Its methods block, and can be called from several threads. A handle and its clones run at most
/// four pictures at once.
#[derive(Clone, Debug)]
pub struct Worker {
    /// `None` is the running executable.
    program: Option<PathBuf>,
    timeout: Duration,
    own_timeout: Duration,
    slots: Arc<Slots>,
}

/// A failure of the worker process itself.
#[derive(Clone, Copy, Debug, PartialEq, Eq, thiserror::Error)]
#[non_exhaustive]
pub enum WorkerError {
    /// The operating system did not start the process.
    #[error("the decoder could not be started: {0}")]
    Start(io::ErrorKind),
    /// The process was killed because it did not answer in time.
    #[error("decoding took too long")]
    TimedOut,
    /// The process ended without an answer.
    #[error("the decoder crashed or ran out of memory")]
    Crashed,
    /// The answer was malformed or too large.
    #[error("the decoder returned an invalid result")]
    InvalidReply,
}

impl Worker {
    /// Returns a handle whose workers are the running executable. On Linux that also works after an
    /// upgrade has replaced or removed the file.
    pub fn new() -> Self {
        Self { program: None, timeout: TIMEOUT, own_timeout: OWN_TIMEOUT, slots: Arc::default() }
    }

    /// Returns a handle whose workers are another executable that calls [`serve_if_worker`].
    pub fn with_program(path: impl Into<PathBuf>) -> Self {
        Self { program: Some(path.into()), ..Self::new() }
    }

    /// Replaces [`TIMEOUT`], and the longer time for preparing a picture.
    #[must_use]
    pub fn with_timeout(self, timeout: Duration) -> Self {
        Self { timeout, own_timeout: timeout, ..self }
    }

    pub(crate) fn for_own_files(&self) -> Self {
        self.clone().with_timeout(self.own_timeout)
    }

    /// Waits until fewer than [`JOBS_MAX`] jobs run.
    pub(crate) fn acquire_slot(&self) -> Slot<'_> {
        let running = lock(&self.slots.running);
        let waited = self.slots.freed.wait_while(running, |running| *running >= JOBS_MAX);
        *waited.unwrap_or_else(PoisonError::into_inner) += 1;
        Slot(&self.slots)
    }
}

impl Default for Worker {
    fn default() -> Self {
        Self::new()
    }
}

/// Locks a mutex whose value stays valid even if a holder panicked.
pub(crate) fn lock<T>(mutex: &Mutex<T>) -> MutexGuard<'_, T> {
    mutex.lock().unwrap_or_else(PoisonError::into_inner)
}

/// A counting semaphore.
#[derive(Debug, Default)]
struct Slots {
    running: Mutex<usize>,
    freed: Condvar,
}

/// A permit to run one job.
pub(crate) struct Slot<'a>(&'a Slots);

impl Drop for Slot<'_> {
    fn drop(&mut self) {
        *lock(&self.0.running) -= 1;
        self.0.freed.notify_one();
    }
}
