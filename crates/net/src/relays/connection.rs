//! One connection to an authenticated relay.

use std::collections::BTreeMap;
use std::sync::Arc;
use std::time::{Duration, Instant};

use tokio::sync::{Semaphore, mpsc, oneshot};
use tokio::task::{JoinError, JoinSet};
use tokio::time::timeout;
use tortalk_keys::relay::Authority;
use tortalk_mesh::RelayAction;
use tortalk_mesh::relay_io::{PULLS_MAX, PullEnd, RelayDown, RelayInput};
use tortalk_model::MailboxKey;
use tortalk_model::limits::relay::{CALLS_PER_CONNECTION_MAX, WINDOW_MAX};
use tortalk_rpc::{Deposit, EnvelopeBytes, StampBytes};

use super::admission::Admission;
use super::backoff::ReconnectBackoff;
use super::calls::{Call, Calls};
use super::error::RelayTaskError;
use super::open::{Client, RelayChannel};
use super::pull::{PullHandle, PullTask};
use super::sync::SyncTask;
use super::{EngineGone, Reporter, Timeouts};

/// Maximum concurrent unary calls: those that the pull streams and the deposit stream leave.
const CALLS_MAX: usize = CALLS_PER_CONNECTION_MAX as usize - PULLS_MAX - 1;
/// Maximum queued calls.
const CALLS_WAITING_MAX: usize = 1_024;

pub(super) struct Connection {
    timeouts: Timeouts,
    authority: Authority,
    admission: Admission,
    reporter: Reporter,
    client: Client,
    gone: oneshot::Receiver<()>,
    tasks: JoinSet<Result<(), RelayTaskError>>,
    sync: Option<mpsc::Sender<Deposit>>,
    pulls: BTreeMap<MailboxKey, PullHandle>,
    /// The backoff for each mailbox's next stream, which prevents a busy loop if the relay ends
    /// every stream immediately.
    pull_backoffs: BTreeMap<MailboxKey, (ReconnectBackoff, Instant)>,
    calls: Arc<Semaphore>,
}

impl Connection {
    pub(super) fn new(times: &Timeouts, reporter: &Reporter, opened: RelayChannel) -> Self {
        let RelayChannel { client, info: _, authority, gone, admission } = opened;
        Self {
            timeouts: *times,
            authority,
            admission,
            reporter: reporter.clone(),
            client,
            gone,
            tasks: JoinSet::new(),
            sync: None,
            pulls: BTreeMap::new(),
            pull_backoffs: BTreeMap::new(),
            calls: Arc::new(Semaphore::new(CALLS_MAX)),
        }
    }

    /// Waits until the connection fails and returns the reason. Cancel safe, but must not be called
    /// again after it completes.
    pub(super) async fn ended(&mut self) -> Result<RelayDown, EngineGone> {
        loop {
            tokio::select! {
                biased;
                Some(done) = self.tasks.join_next() => {
                    if let Some(why) = outcome(done)? {
                        return Ok(why);
                    }
                }
                _ = &mut self.gone => return Ok(RelayDown::Unreachable),
            }
        }
    }

    /// Executes an action of the state machine. Returns the reason if the connection must close.
    pub(super) async fn execute(
        &mut self,
        action: RelayAction,
    ) -> Result<Option<RelayDown>, EngineGone> {
        match self.dispatch(action).await {
            Ok(()) => Ok(None),
            Err(RelayTaskError::Down(why)) => Ok(Some(why)),
            Err(RelayTaskError::EngineGone) => Err(EngineGone),
        }
    }

    async fn dispatch(&mut self, action: RelayAction) -> Result<(), RelayTaskError> {
        match action {
            // These are handled before they reach a connection.
            RelayAction::Connect { .. } | RelayAction::Disconnect(_) => Ok(()),
            RelayAction::Deposit { envelope, stamp, .. } => {
                let stamp = StampBytes::try_from(stamp.as_slice());
                let envelope = EnvelopeBytes::try_from(envelope.as_bytes());
                let (Ok(stamp), Ok(envelope)) = (stamp, envelope) else { return Ok(()) };
                self.deposit(Deposit { stamp, envelope })
            }
            RelayAction::Pull { mailbox, .. } => self.pull(mailbox).await,
            RelayAction::Prove { proof, .. } => {
                if let Some(pull) = self.pulls.get(&proof.mailbox) {
                    pull.prove(proof);
                }
                Ok(())
            }
            RelayAction::Ack { mailbox, up_to, .. } => {
                if let Some(pull) = self.pulls.get(&mailbox) {
                    pull.ack(up_to);
                }
                Ok(())
            }
            RelayAction::StopPull { mailbox, .. } => {
                self.pulls.remove(&mailbox);
                Ok(())
            }
            RelayAction::PutCard { mailbox, drop, .. } => self.call(Call::PutCard(mailbox, drop)),
            RelayAction::GetCard { mailbox, .. } => self.call(Call::GetCard(mailbox)),
            RelayAction::Purge { keys, .. } => self.call(Call::Purge(keys)),
        }
    }

    fn deposit(&mut self, deposit: Deposit) -> Result<(), RelayTaskError> {
        let sync = self.sync.get_or_insert_with(|| {
            let (sender, deposits) = mpsc::channel(WINDOW_MAX);
            let (client, reporter) = (self.client.clone(), self.reporter.clone());
            let task = SyncTask { client, reporter, deposits };
            self.tasks.spawn(task.run());
            sender
        });
        // Full means two unanswered windows. The state machine keeps to one, so this never happens.
        sync.try_send(deposit).map_err(|_| RelayTaskError::Down(RelayDown::Unreachable))
    }

    async fn pull(&mut self, mailbox: MailboxKey) -> Result<(), RelayTaskError> {
        // Dropping the handle ends the existing stream.
        self.pulls.remove(&mailbox);
        self.pulls.retain(|_, pull| !pull.has_ended());
        if self.pulls.len() >= PULLS_MAX {
            tracing::info!(task = self.reporter.task_id, "too many mailboxes for one connection");
            let why = PullEnd::NoPlace;
            let relay = self.reporter.relay;
            return Ok(self.reporter.send(RelayInput::PullEnded { relay, mailbox, why }).await?);
        }
        let wait = self.pull_wait(mailbox);
        let (handle, orders) = PullHandle::new();
        let task = PullTask {
            client: self.client.clone(),
            reporter: self.reporter.clone(),
            authority: self.authority.clone(),
            admission: self.admission.clone(),
            invite_code: self.admission.take_code(mailbox),
            mailbox,
            commands: orders,
            timeouts: self.timeouts,
        };
        self.tasks.spawn(task.run(wait));
        self.pulls.insert(mailbox, handle);
        Ok(())
    }

    /// Returns the delay before opening a stream, which is zero for a mailbox's first on this
    /// connection.
    fn pull_wait(&mut self, mailbox: MailboxKey) -> Duration {
        let now = Instant::now();
        let Some((waits, began)) = self.pull_backoffs.get_mut(&mailbox) else {
            self.pull_backoffs.insert(mailbox, (ReconnectBackoff::new(&self.timeouts), now));
            return Duration::ZERO;
        };
        let wait = waits.delay_after(began.elapsed());
        *began = now + wait;
        wait
    }

    fn call(&mut self, call: Call) -> Result<(), RelayTaskError> {
        if self.tasks.len() >= CALLS_WAITING_MAX {
            return Err(RelayTaskError::Down(RelayDown::Unreachable));
        }
        let calls = Calls {
            client: self.client.clone(),
            reporter: self.reporter.clone(),
            permits: Arc::clone(&self.calls),
            timeouts: self.timeouts,
        };
        self.tasks.spawn(calls.run(call));
        Ok(())
    }

    /// Half-closes all streams and waits for the relay to close them, so that acknowledgements take
    /// effect. No reports follow.
    pub(super) async fn close_gracefully(mut self) {
        self.sync = None;
        self.pulls.clear();
        let streams = async { while self.tasks.join_next().await.is_some() {} };
        if timeout(self.timeouts.close, streams).await.is_err() {
            tracing::debug!(task = self.reporter.task_id, "a relay did not close its streams");
        }
        self.abort().await;
    }

    /// Closes immediately. No reports follow.
    pub(super) async fn abort(mut self) {
        self.tasks.shutdown().await;
    }
}

/// Maps a finished task's result to the reason the connection must close, if any.
fn outcome(
    done: Result<Result<(), RelayTaskError>, JoinError>,
) -> Result<Option<RelayDown>, EngineGone> {
    match done {
        Ok(Ok(())) => Ok(None),
        Ok(Err(RelayTaskError::Down(why))) => Ok(Some(why)),
        Ok(Err(RelayTaskError::EngineGone)) => Err(EngineGone),
        Err(_) => {
            tracing::error!("a relay connection panicked: please report it");
            Ok(Some(RelayDown::Protocol))
        }
    }
}
