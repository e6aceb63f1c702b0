//! The facilities that all tasks of the service share.

use std::sync::{Mutex, MutexGuard, OnceLock, PoisonError};

use tokio::sync::{mpsc, oneshot, watch};
use tortalk_api::protocol::{ErrorKind, RequestError, Response};
use tortalk_engine::files::budget::DailyBudget;
use tortalk_engine::files::{FileInput, Reply};
use tortalk_net::blobs::Blobs;
use tortalk_net::clock::Clock;

use crate::disk::Folder;

/// The channel for the response to a request.
pub type ResponseSender = oneshot::Sender<Result<Response, RequestError>>;
/// An input from the service to the engine.
pub type EngineRequest = FileInput<ResponseSender>;

pub(crate) struct Context {
    pub(crate) folder: Folder,
    /// Empty without a network.
    pub(crate) blobs: OnceLock<Blobs>,
    pub(crate) clock: Clock,
    pub(crate) runtime: tokio::runtime::Handle,
    pub(crate) to_engine: mpsc::Sender<EngineRequest>,

    pub(crate) inline_budget: Mutex<DailyBudget>,
    /// True once the node stops. All work on the disk holds a receiver, so that the node can wait
    /// for it before it unlocks the profile.
    pub(crate) stopping: watch::Sender<bool>,
}

impl Context {
    /// Runs a task until it ends or the node stops.
    pub(crate) fn spawn(&self, task: impl Future<Output = ()> + Send + 'static) {
        let mut stopping = self.stopping.subscribe();
        self.runtime.spawn(async move {
            tokio::select! {
                biased;
                _ = stopping.wait_for(|&stopping| stopping) => {}
                () = task => {}
            }
        });
    }

    /// Starts work on a blocking thread. It runs to its end even if the result is not awaited.
    pub(crate) fn blocking<T: Send + 'static, F: FnOnce() -> T + Send + 'static>(
        &self,
        work: F,
    ) -> impl Future<Output = T> + Send + use<T, F> {
        let running = self.stopping.subscribe();
        let handle = self.runtime.spawn_blocking(move || {
            let result = work();
            drop(running);
            result
        });
        async move {
            match handle.await.map_err(tokio::task::JoinError::try_into_panic) {
                Ok(result) => result,
                Err(Ok(panic)) => std::panic::resume_unwind(panic),
                // The runtime is shutting down.
                Err(Err(_)) => std::future::pending().await,
            }
        }
    }

    /// Sends an input that the engine answers like a client's request.
    pub(crate) async fn request(
        &self,
        input: impl FnOnce(ResponseSender) -> EngineRequest,
    ) -> Result<Response, RequestError> {
        let (answer, answered) = oneshot::channel();
        let _stopped = self.to_engine.send(input(answer)).await;
        answered.await.unwrap_or_else(|_| Err(stopping()))
    }

    /// Asks the engine for a value that clients do not get.
    pub(crate) async fn look_up<T: Send + 'static>(
        &self,
        input: impl FnOnce(Reply<T>) -> EngineRequest,
    ) -> Result<T, RequestError> {
        let (answer, answered) = oneshot::channel();
        let reply = Box::new(move |result| drop(answer.send(result)));
        let _stopped = self.to_engine.send(input(reply)).await;
        answered.await.unwrap_or_else(|_| Err(stopping()))
    }
}

/// Locks a mutex whose value stays consistent even if a holder has panicked.
pub(crate) fn lock<T>(mutex: &Mutex<T>) -> MutexGuard<'_, T> {
    mutex.lock().unwrap_or_else(PoisonError::into_inner)
}

fn stopping() -> RequestError {
    RequestError::new(ErrorKind::Stopping, "torTalk is shutting down: restart it and try again")
}
