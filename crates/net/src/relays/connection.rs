//! One connection to an authenticated relay, which drives a [`Session`].

use std::sync::Arc;
use std::time::Duration;

use tokio::sync::oneshot;
use tokio::time::{Instant, sleep_until, timeout};
use tortalk_mesh::RelayAction;
use tortalk_mesh::relay_io::RelayDown;
use tortalk_profile::entropy::OsEntropy;
use tortalk_relay_client::{Session, Transport as _};

use super::calls::{GrpcCalls, Shared};
use super::error::RelayTaskError;
use super::open::RelayChannel;
use super::{EngineGone, Reporter, Timeouts};

pub(super) struct Connection {
    shared: Arc<Shared>,
    calls: GrpcCalls,
    gone: oneshot::Receiver<()>,
    close_timeout: Duration,
    /// True once it has ended without a call that was open or had failed.
    pub(super) has_ended_idle: bool,
}

impl Connection {
    pub(super) fn new(times: &Timeouts, reporter: &Reporter, opened: RelayChannel) -> Self {
        let RelayChannel { channel, relay, gone, admission } = opened;
        let session = Session::new(&relay, times.timing());
        let shared = Arc::new(Shared::new(session, reporter.clone(), admission));
        let calls = GrpcCalls::new(Arc::clone(&shared), channel);
        Self { shared, calls, gone, close_timeout: times.close, has_ended_idle: false }
    }

    /// Drives the session until the connection fails, and returns the reason. Cancel safe, but must
    /// not be called again after it completes.
    pub(super) async fn ended(&mut self) -> Result<RelayDown, EngineGone> {
        loop {
            if let Err(why) = self.poll() {
                return Ok(why);
            }
            tokio::select! {
                biased;
                progress = wait_for_progress(&self.shared, &mut self.calls) => match progress {
                    Ok(()) => {}
                    Err(RelayTaskError::Down(why)) => return Ok(why),
                    Err(RelayTaskError::EngineGone) => return Err(EngineGone),
                },
                _ = &mut self.gone => {
                    self.has_ended_idle =
                        self.calls.tasks.is_empty() && self.shared.session().is_idle();
                    return Ok(RelayDown::Unreachable);
                }
            }
        }
    }

    /// Executes an action of the state machine. Returns the reason if the connection must close.
    pub(super) async fn execute(
        &mut self,
        action: RelayAction,
    ) -> Result<Option<RelayDown>, EngineGone> {
        let now = self.shared.now();
        let applied = self.shared.session().apply(action, now, &mut OsEntropy, &mut self.calls);
        match applied {
            Ok(Some(input)) => self.shared.reporter.send(input).await.map(|()| None),
            other => Ok(other.err()),
        }
    }

    /// Half-closes all streams and waits for the relay to close them, so that acknowledgements take
    /// effect. No reports follow.
    pub(super) async fn close_gracefully(mut self) {
        self.shared.session().close(self.shared.now(), &mut self.calls);
        let limit = self.close_timeout;
        let streams = async {
            while self.poll().is_ok() && !self.calls.tasks.is_empty() {
                // One call's failure must not cut off the acknowledgements of another.
                let _failed = wait_for_progress(&self.shared, &mut self.calls).await;
            }
        };
        if timeout(limit, streams).await.is_err() {
            let task = self.shared.reporter.task_id;
            tracing::debug!(task, "a relay did not close its streams");
        }
        self.abort().await;
    }

    /// Closes immediately. No reports follow.
    pub(super) async fn abort(mut self) {
        self.calls.tasks.shutdown().await;
    }

    fn poll(&mut self) -> Result<(), RelayDown> {
        self.shared.session().poll(self.shared.now(), &mut self.calls)?;
        if self.calls.is_overrun { Err(RelayDown::Unreachable) } else { Ok(()) }
    }
}

/// Waits until a call has ended or the session needs to be polled.
async fn wait_for_progress(shared: &Shared, calls: &mut GrpcCalls) -> Result<(), RelayTaskError> {
    let deadline = shared.next_deadline();
    tokio::select! {
        biased;
        Some(done) = calls.tasks.join_next() => {
            let Ok(done) = done else {
                tracing::error!("a relay connection panicked: please report it");
                return Err(RelayDown::Protocol.into());
            };
            calls.cancel(done?);
        }
        () = shared.changed.notified() => {}
        () = sleep_until(deadline.unwrap_or_else(Instant::now)), if deadline.is_some() => {}
    }
    Ok(())
}
