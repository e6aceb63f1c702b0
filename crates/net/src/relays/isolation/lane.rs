//! A lane: the successive connections of one stream key.

use std::sync::{Arc, Mutex, MutexGuard, PoisonError};
use std::time::Duration;

use tokio::sync::mpsc;
use tokio::time::{Instant, sleep_until};
use tortalk_mesh::RelayAction;
use tortalk_mesh::relay_io::{PullEnd, RelayDown, RelayInput};
use tortalk_model::{EnvelopeId, Epoch};

use super::in_flight::InFlight;
use super::stream::{LaneState, StreamKey, sample_between};
use crate::relays::connection::Connection;
use crate::relays::open::{RelayChannel, RelayOpenError};
use crate::relays::target::RelayTarget;
use crate::relays::{EngineGone, RelayContext, Reporter};

/// After this many consecutive failures, pending requests are handed back for other routes.
const TRIES: u32 = 3;

pub(super) struct Lane {
    pub(super) common: Arc<RelayContext>,
    pub(super) target: Arc<RelayTarget>,
    pub(super) key: StreamKey,
    pub(super) state: Arc<Mutex<LaneState>>,
    pub(super) in_flight: InFlight,
    pub(super) reporter: Reporter,
    pub(super) actions: mpsc::Receiver<RelayAction>,
    pub(super) events: mpsc::Sender<(StreamKey, LaneEvent)>,
}

/// A lane's status event, used to judge if the relay is available.
#[derive(Debug)]
pub(super) enum LaneEvent {
    Connecting,
    Up(Epoch),
    /// The connection was lost. `did_well` is true if it had been healthy.
    Lost {
        did_well: bool,
        why: RelayDown,
    },
    /// A connection attempt failed.
    Failed(RelayOpenError),
    /// A healthy connection was closed because it was no longer needed.
    Finished,
    /// The lane is idle, without a connection.
    Idle,
}

enum ConnectOutcome {
    Connected(Box<RelayChannel>),
    /// No request is in flight any more.
    Idle,
    End,
}

/// The reason a connection ended.
enum LaneCloseReason {
    /// The relay is no longer wanted.
    Unwanted,
    /// Closed locally because it was idle or its password expired.
    Finished,
    Lost(RelayDown),
}

impl Lane {
    /// Runs until the relay is no longer wanted, or returns the lane once it has neither a
    /// connection nor a request. `given` is an unused connection.
    pub(super) async fn run(
        mut self,
        mut given: Option<Box<RelayChannel>>,
    ) -> Result<Option<Self>, EngineGone> {
        loop {
            while self.in_flight.is_empty() {
                let Ok(action) = self.actions.try_recv() else { return Ok(Some(self)) };
                self.in_flight.record(&action, false);
            }
            let next = match given.take() {
                Some(opened) => ConnectOutcome::Connected(opened),
                None => self.connect().await?,
            };
            match next {
                ConnectOutcome::Connected(opened) => {
                    if !self.run_connection(*opened).await? {
                        return Ok(None);
                    }
                }
                ConnectOutcome::Idle => self.emit(LaneEvent::Idle).await,
                ConnectOutcome::End => return Ok(None),
            }
        }
    }

    fn state(&self) -> MutexGuard<'_, LaneState> {
        self.state.lock().unwrap_or_else(PoisonError::into_inner)
    }

    async fn emit(&self, news: LaneEvent) {
        // The receiver is closed once the relay is no longer wanted.
        let _nobody = self.events.send((self.key, news)).await;
    }

    /// Retries until a connection is open or no request remains.
    async fn connect(&mut self) -> Result<ConnectOutcome, EngineGone> {
        loop {
            let opening = self.open_when_due();
            tokio::pin!(opening);
            let opened = loop {
                tokio::select! {
                    biased;
                    order = self.actions.recv() => {
                        let Some(action) = order else { return Ok(ConnectOutcome::End) };
                        self.in_flight.record(&action, false);
                        if self.in_flight.is_empty() {
                            return Ok(ConnectOutcome::Idle);
                        }
                    }
                    opened = &mut opening => break opened,
                }
            };
            let failed = match opened {
                Ok(opened) => return Ok(ConnectOutcome::Connected(Box::new(opened))),
                Err(failed) => failed,
            };
            let failures = {
                let mut kept = self.state();
                kept.failed(failed);
                kept.failures
            };
            self.emit(LaneEvent::Failed(failed)).await;
            if failures >= TRIES {
                self.report_unanswered(self.in_flight.give_up()).await?;
                if self.in_flight.is_empty() {
                    return Ok(ConnectOutcome::Idle);
                }
            }
        }
    }

    /// Makes one connection attempt after the current backoff.
    fn open_when_due(&self) -> impl Future<Output = Result<RelayChannel, RelayOpenError>> + use<> {
        let (common, target) = (Arc::clone(&self.common), Arc::clone(&self.target));
        let (key, kept, news) = (self.key, Arc::clone(&self.state), self.events.clone());
        let due = self.state().not_before;
        async move {
            sleep_until(due).await;
            let _nobody = news.send((key, LaneEvent::Connecting)).await;
            target.open_through_tor(&common, &kept).await
        }
    }

    /// Serves a connection until it ends. Returns true if another may be needed.
    async fn run_connection(&mut self, opened: RelayChannel) -> Result<bool, EngineGone> {
        let began = Instant::now();
        self.target.on_info(&self.common, self.key, &opened.relay.info);
        self.emit(LaneEvent::Up(opened.relay.info.epoch)).await;
        let times = self.common.tor_timeouts;
        let mut connection = Connection::new(&times, &self.reporter, opened);
        match self.serve_requests(&mut connection).await? {
            LaneCloseReason::Unwanted => {
                connection.close_gracefully().await;
                return Ok(false);
            }
            LaneCloseReason::Finished => {
                connection.close_gracefully().await;
                self.state().finished();
                self.emit(LaneEvent::Finished).await;
            }
            LaneCloseReason::Lost(why) => {
                connection.abort().await;
                let lived = began.elapsed();
                self.state().lost(lived);
                let did_well = lived >= times.stable_after || self.in_flight.is_served();
                self.emit(LaneEvent::Lost { did_well, why }).await;
            }
        }
        // The state machine decides when to reopen the pull stream.
        if let Some((relay, mailbox)) = self.in_flight.pull_mailbox() {
            let why = PullEnd::Again;
            self.reporter.send(RelayInput::PullEnded { relay, mailbox, why }).await?;
        }
        Ok(true)
    }

    async fn serve_requests(
        &mut self,
        connection: &mut Connection,
    ) -> Result<LaneCloseReason, EngineGone> {
        let times = self.common.tor_timeouts;
        let (mut ends, made_with) = {
            let kept = self.state();
            (kept.expires_at(), kept.circuits())
        };
        let mut circuits = self.common.dialler.circuits();
        if *circuits.borrow_and_update() != made_with {
            ends = ends.min(renewal_deadline(&times));
        }
        // Resend the previous connection's requests in order.
        for action in self.in_flight.resend_all() {
            if let Some(why) = connection.execute(action).await? {
                return Ok(LaneCloseReason::Lost(why));
            }
        }
        let idle = self.target.idle_timeout(&times);
        loop {
            let (now, rests) = (Instant::now(), self.in_flight.is_empty());
            let overdue = self.in_flight.next_deadline(times.answer);
            tokio::select! {
                biased;
                why = connection.ended() => return Ok(LaneCloseReason::Lost(why?)),
                order = self.actions.recv() => {
                    let Some(action) = order else { return Ok(LaneCloseReason::Unwanted) };
                    self.in_flight.record(&action, true);
                    if let Some(why) = connection.execute(action).await? {
                        return Ok(LaneCloseReason::Lost(why));
                    }
                }
                // req: TOR-17
                () = sleep_until(ends) => return Ok(LaneCloseReason::Finished),
                Ok(()) = circuits.changed() => ends = ends.min(renewal_deadline(&times)),
                () = sleep_until(overdue.unwrap_or(now)), if overdue.is_some() => {
                    let late = self.in_flight.overdue(times.answer);
                    // req: RLC-28
                    if !late.is_empty() {
                        self.report_unanswered(late).await?;
                        return Ok(LaneCloseReason::Lost(RelayDown::Unreachable));
                    }
                }
                () = sleep_until(self.in_flight.last_activity() + idle), if rests => {
                    return Ok(LaneCloseReason::Finished);
                }
                () = self.common.slots.wanted(), if rests && !self.target.own => {
                    return Ok(LaneCloseReason::Finished);
                }
                () = self.in_flight.wait_drained(), if !rests => {}
            }
        }
    }

    /// Reports envelopes as unanswered, so that they are rerouted or retried later.
    async fn report_unanswered(&self, ids: Vec<EnvelopeId>) -> Result<(), EngineGone> {
        let relay = self.target.address.key();
        for envelope_id in ids {
            self.reporter.send(RelayInput::Unanswered { relay, envelope_id }).await?;
        }
        Ok(())
    }
}

/// Returns a random deadline for replacing a connection at the user's request. Closing all at once
/// would show the relay that they belong to one node.
fn renewal_deadline(times: &crate::relays::Timeouts) -> Instant {
    Instant::now() + sample_between(Duration::ZERO, times.renewal)
}
