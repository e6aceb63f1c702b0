//! A relay that is reached without Tor, on one connection for each [`Lane`] in use.
//!
//! The connections share their fate: if one fails with work outstanding, the relay is down, and the
//! state machine repeats what was unanswered. A relay may close an idle one (RLY-59).

use std::collections::BTreeMap;
use std::sync::Arc;

use tokio::sync::{Notify, mpsc};
use tokio::task::JoinSet;
use tokio::time::timeout;
use tortalk_mesh::RelayAction;
use tortalk_mesh::relay_io::RelayDown;
use tortalk_model::Epoch;
use tortalk_relay_client::Lane;

use super::connection::Connection;
use super::open::{RelayChannel, RelayOpenError, Traffic};
use super::supervisor::SessionEnd;
use super::target::RelayTarget;
use super::{COMMANDS_WAITING_MAX, EngineGone, RelayCommand, RelayContext, Reporter};

pub(super) struct DirectRelay {
    dial: Dial,
    /// The connection with which the relay came up, until a lane takes it.
    first: Option<RelayChannel>,
    lanes: BTreeMap<Lane, mpsc::Sender<RelayAction>>,
    tasks: JoinSet<Result<LaneEnd, EngineGone>>,
}

/// The state with which a lane's task opens and serves a connection.
#[derive(Clone)]
struct Dial {
    common: Arc<RelayContext>,
    target: Arc<RelayTarget>,
    reporter: Reporter,
    /// The epoch that the state machine was told.
    epoch: Epoch,
}

enum LaneEnd {
    /// The connection was lost with nothing outstanding, but actions may have been queued since.
    Idle(Lane, mpsc::Receiver<RelayAction>),
    Session(SessionEnd),
}

impl DirectRelay {
    pub(super) fn new(
        common: Arc<RelayContext>,
        target: Arc<RelayTarget>,
        reporter: Reporter,
        first: RelayChannel,
    ) -> Self {
        let dial = Dial { common, target, reporter, epoch: first.relay.info.epoch };
        Self { dial, first: Some(first), lanes: BTreeMap::new(), tasks: JoinSet::new() }
    }

    /// Runs until the relay is unavailable or no longer wanted.
    pub(super) async fn run(
        mut self,
        commands: &mut mpsc::Receiver<RelayCommand>,
        reconnect: &Notify,
    ) -> Result<SessionEnd, EngineGone> {
        let ended = self.serve(commands, reconnect).await?;
        if let SessionEnd::Unwanted = ended {
            // Each lane executes its queue and closes gracefully when its channel closes.
            self.lanes.clear();
            let closed = async { while self.tasks.join_next().await.is_some() {} };
            let _one_is_still_dialling = timeout(self.dial.common.timeouts.close * 2, closed).await;
        }
        self.tasks.shutdown().await;
        Ok(ended)
    }

    async fn serve(
        &mut self,
        commands: &mut mpsc::Receiver<RelayCommand>,
        reconnect: &Notify,
    ) -> Result<SessionEnd, EngineGone> {
        while self.first.is_some() || !self.lanes.is_empty() {
            tokio::select! {
                biased;
                Some(done) = self.tasks.join_next() => {
                    let Ok(done) = done else {
                        tracing::error!("a relay connection panicked: please report it");
                        return Ok(SessionEnd::Broken(RelayDown::Protocol));
                    };
                    match done? {
                        LaneEnd::Session(ended) => return Ok(ended),
                        LaneEnd::Idle(lane, queue) if queue.is_empty() => {
                            self.lanes.remove(&lane);
                        }
                        LaneEnd::Idle(lane, queue) => {
                            self.tasks.spawn(self.dial.clone().run_lane(lane, None, queue));
                        }
                    }
                }
                () = closed(&mut self.first) => self.first = None,
                () = reconnect.notified() => return Ok(SessionEnd::Broken(RelayDown::Unreachable)),
                command = commands.recv() => match command {
                    None => return Ok(SessionEnd::Unwanted),
                    // Stale: the command was issued for an earlier session.
                    Some(command) if command.connection != self.dial.reporter.connection => {}
                    Some(RelayCommand { lane, action, .. }) => {
                        if self.queue_of(lane).try_send(action).is_err() {
                            let task = self.dial.reporter.task_id;
                            tracing::info!(task, "the relay is not keeping up");
                            return Ok(SessionEnd::Broken(RelayDown::Unreachable));
                        }
                    }
                },
            }
        }
        Ok(SessionEnd::Broken(RelayDown::Unreachable))
    }

    fn queue_of(&mut self, lane: Lane) -> &mpsc::Sender<RelayAction> {
        self.lanes.entry(lane).or_insert_with(|| {
            let (sender, queue) = mpsc::channel(COMMANDS_WAITING_MAX);
            let given = self.first.take_if(|_| lane.takes_first_connection());
            self.tasks.spawn(self.dial.clone().run_lane(lane, given, queue));
            sender
        })
    }
}

impl Dial {
    async fn run_lane(
        self,
        lane: Lane,
        given: Option<RelayChannel>,
        mut queue: mpsc::Receiver<RelayAction>,
    ) -> Result<LaneEnd, EngineGone> {
        let opened = match given {
            Some(opened) => opened,
            None => match self.open(lane).await {
                Ok(opened) => opened,
                Err(error) => return Ok(LaneEnd::Session(error.into())),
            },
        };
        let mut connection = Connection::new(&self.common.timeouts, &self.reporter, opened);
        let ended = loop {
            let action = tokio::select! {
                biased;
                why = connection.ended() => match why? {
                    _ if connection.has_ended_idle => break LaneEnd::Idle(lane, queue),
                    why => break LaneEnd::Session(SessionEnd::Broken(why)),
                },
                action = queue.recv() => action,
            };
            let Some(action) = action else {
                connection.close_gracefully().await;
                return Ok(LaneEnd::Session(SessionEnd::Unwanted));
            };
            if let Some(why) = connection.execute(action).await? {
                break LaneEnd::Session(SessionEnd::Broken(why));
            }
        };
        connection.abort().await;
        Ok(ended)
    }

    async fn open(&self, lane: Lane) -> Result<RelayChannel, RelayOpenError> {
        let traffic = if lane == Lane::Intro { Traffic::Secondary } else { Traffic::Envelopes };
        let opened = self.target.open_directly(&self.common, traffic).await?;
        // The state machine learns of a new database (RLC-29) when the relay comes up again.
        let is_same = opened.relay.info.epoch == self.epoch;
        is_same.then_some(opened).ok_or(RelayOpenError::Down(RelayDown::Unreachable))
    }
}

async fn closed(connection: &mut Option<RelayChannel>) {
    let Some(connection) = connection else { return std::future::pending().await };
    let _either_way = (&mut connection.gone).await;
}
