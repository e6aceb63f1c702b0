//! Stream isolation for a relay reached through Tor: one independent connection per mailbox and
//! purpose (spec/tor.md, section 4).
//!
//! ```text
//! supervisor ── command ──► here ── RelayAction ──► Lane (own, mailbox) ──────► connection
//!                            │   ── RelayAction ──► Lane (deposit, mailbox) ──► connection
//!                            ◄────────── events ────────┘
//! ```
//!
//! The relay must not be able to link connections to one node. No connection therefore starts or
//! ends because another did: each lane reconnects on its own schedule. A claim that the relay makes
//! on only one connection is not trusted either.

mod directory;
mod health;
mod in_flight;
mod lane;
mod stream;

use std::collections::BTreeMap;
use std::sync::atomic::Ordering;
use std::sync::{Arc, Mutex, PoisonError};

use tokio::sync::{Notify, mpsc};
use tokio::task::JoinSet;
use tokio::time::{Instant, sleep_until, timeout};
use tortalk_mesh::RelayAction;
use tortalk_mesh::relay_io::{RelayDown, RelayInput};
use tortalk_model::Epoch;

pub(crate) use directory::LaneDirectory;
use health::RelayHealth;
pub(super) use in_flight::InFlight;
use lane::{Lane, LaneEvent};
pub(super) use stream::{LaneState, Purpose, StreamKey, sample_between};

use super::names::OnionAttempts;
use super::open::{RelayChannel, RelayOpenError};
use super::supervisor::SessionEnd;
use super::target::RelayTarget;
use super::{EngineGone, RelayCommand, RelayContext, Reporter};

/// Capacity of a lane's action queue: two windows, plus other actions.
const ACTIONS_WAITING_MAX: usize = 1_024;
const EVENTS_WAITING_MAX: usize = 64;
/// Maximum stream keys per relay whose state is kept while they have no connection.
const STREAMS_MAX: usize = 256;

/// Per-stream state that survives a relay's downtime.
pub(super) type Streams = BTreeMap<StreamKey, Arc<Mutex<LaneState>>>;

/// An unused connection, given to the first lane that needs one.
struct SpareConnection {
    opened: RelayChannel,
    kept: LaneState,
    until: Instant,
}

pub(super) struct IsolatedRelay<'a> {
    common: Arc<RelayContext>,
    target: Arc<RelayTarget>,
    reporter: Reporter,
    streams: &'a mut Streams,
    spare: Option<SpareConnection>,
    tries: OnionAttempts,
    lanes: BTreeMap<StreamKey, mpsc::Sender<RelayAction>>,
    /// A lane's task returns the lane when it has become idle.
    tasks: JoinSet<Result<Option<Lane>, EngineGone>>,
    to_self: mpsc::Sender<(StreamKey, LaneEvent)>,
    events: mpsc::Receiver<(StreamKey, LaneEvent)>,
    health: RelayHealth,
    /// The relay's confirmed database epoch.
    epoch: Epoch,
    /// Epoch checks on fresh connections that are tied to no mailbox.
    epoch_checks: JoinSet<Result<RelayChannel, RelayOpenError>>,
    /// An epoch that was reported to the lanes but not on a fresh connection.
    unconfirmed_epoch: Option<Epoch>,
}

impl<'a> IsolatedRelay<'a> {
    /// `first` is an authenticated connection and the state it was opened with.
    pub(super) fn new(
        common: Arc<RelayContext>,
        target: Arc<RelayTarget>,
        reporter: Reporter,
        streams: &'a mut Streams,
        first: (RelayChannel, LaneState),
    ) -> Self {
        let (opened, kept) = first;
        let (epoch, tries) = (opened.relay.info.epoch, kept.tries);
        let until = Instant::now() + target.idle_timeout(&common.tor_timeouts);
        let (to_self, news) = mpsc::channel(EVENTS_WAITING_MAX);
        Self {
            common,
            target,
            reporter,
            streams,
            spare: Some(SpareConnection { opened, kept, until }),
            tries,
            lanes: BTreeMap::new(),
            tasks: JoinSet::new(),
            to_self,
            events: news,
            health: RelayHealth::default(),
            epoch,
            epoch_checks: JoinSet::new(),
            unconfirmed_epoch: None,
        }
    }

    /// Runs until the relay is unavailable or no longer wanted. No reports follow afterwards.
    pub(super) async fn run(
        mut self,
        orders: &mut mpsc::Receiver<RelayCommand>,
        again: &Notify,
    ) -> Result<SessionEnd, EngineGone> {
        let ended = self.run_lanes(orders, again).await?;
        self.reporter.is_reconnecting.store(false, Ordering::Relaxed);
        if let SessionEnd::Unwanted = ended {
            // Each lane closes gracefully when its channel closes.
            self.lanes.clear();
            self.events.close();
            let goodbyes = async { while self.tasks.join_next().await.is_some() {} };
            let _some_take_longer = timeout(self.common.tor_timeouts.close * 2, goodbyes).await;
        }
        self.tasks.shutdown().await;
        Ok(ended)
    }

    async fn run_lanes(
        &mut self,
        orders: &mut mpsc::Receiver<RelayCommand>,
        again: &Notify,
    ) -> Result<SessionEnd, EngineGone> {
        loop {
            tokio::select! {
                biased;
                Some(done) = self.tasks.join_next() => match done {
                    Ok(done) => done?.into_iter().for_each(|lane| self.on_lane_idle(lane)),
                    Err(_) => {
                        tracing::error!("a relay connection panicked: please report it");
                        return Ok(SessionEnd::Broken(RelayDown::Protocol));
                    }
                },
                Some((key, news)) = self.events.recv() => {
                    if let Some(ended) = self.on_lane_event(key, news) {
                        return Ok(ended);
                    }
                    self.start_epoch_check();
                }
                Some(looked) = self.epoch_checks.join_next() => {
                    if let Ok(Ok(newcomer)) = looked {
                        self.confirm_epoch(&newcomer).await?;
                    }
                }
                () = spare_expired(&mut self.spare) => self.spare = None,
                () = again.notified() => return Ok(SessionEnd::Broken(RelayDown::Unreachable)),
                order = orders.recv() => match order {
                    None => return Ok(SessionEnd::Unwanted),
                    // Stale: the command was issued for an earlier connection.
                    Some(order) if order.connection != self.reporter.connection => {}
                    Some(order) => {
                        if !self.route_action(order.action) {
                            tracing::info!(task = self.reporter.task_id, "the relay is not keeping \
                                up");
                            return Ok(SessionEnd::Broken(RelayDown::Unreachable));
                        }
                    }
                },
            }
        }
    }

    /// Removes an idle lane, unless an action for it has arrived in the meantime.
    fn on_lane_idle(&mut self, lane: Lane) {
        if lane.actions.is_empty() {
            self.lanes.remove(&lane.key);
        } else {
            self.tasks.spawn(lane.run(None));
        }
    }

    /// Handles a lane event. Returns the reason if the relay session must end.
    fn on_lane_event(&mut self, key: StreamKey, news: LaneEvent) -> Option<SessionEnd> {
        let (is_away, why) = match news {
            LaneEvent::Connecting => {
                self.health.on_connecting(key);
                return None;
            }
            LaneEvent::Up(epoch) => {
                self.health.on_up(key, epoch);
                self.reporter.is_reconnecting.store(false, Ordering::Relaxed);
                return None;
            }
            LaneEvent::Idle => {
                self.health.on_idle(key);
                return None;
            }
            LaneEvent::Finished => {
                self.health.on_finished(key);
                return None;
            }
            LaneEvent::Lost { did_well, why } => (self.health.on_lost(key, did_well), why),
            LaneEvent::Failed(RelayOpenError::Down(why)) => (self.health.on_failed(key), why),
            LaneEvent::Failed(RelayOpenError::RouteChanged) => {
                return Some(SessionEnd::RouteChanged);
            }
        };
        self.reporter.is_reconnecting.store(!self.health.is_connected(), Ordering::Relaxed);
        (is_away && self.spare.is_none()).then_some(SessionEnd::Broken(why))
    }

    /// Routes an action to its lanes. Returns false if a queue is full.
    fn route_action(&mut self, action: RelayAction) -> bool {
        if let Some(key) = StreamKey::of(&action) {
            return self.send_to_lane(key, action);
        }
        let RelayAction::Purge { relay, keys } = action else { return true };
        let mut apart = BTreeMap::<_, Vec<_>>::new();
        for (mailbox, key) in keys {
            apart.entry(mailbox).or_default().push((mailbox, key));
        }
        apart.into_iter().all(|(mailbox, keys)| {
            let key = StreamKey { purpose: Purpose::Deposit, mailbox };
            self.send_to_lane(key, RelayAction::Purge { relay, keys })
        })
    }

    fn send_to_lane(&mut self, key: StreamKey, action: RelayAction) -> bool {
        // req: TOR-18
        if let Some(lane) = self.lanes.get(&key) {
            return lane.try_send(action).is_ok();
        }
        // Any other action refers to a stream that no longer exists.
        if InFlight::is_request(&action) {
            self.start_lane(key, &action);
        }
        true
    }

    fn start_lane(&mut self, key: StreamKey, request: &RelayAction) {
        let lanes = &self.lanes;
        if self.streams.len() >= STREAMS_MAX {
            self.streams.retain(|key, _| lanes.contains_key(key));
        }
        let new = || Arc::new(Mutex::new(LaneState::new(&self.common.tor_timeouts, self.tries)));
        let kept = Arc::clone(self.streams.entry(key).or_insert_with(new));
        self.common.lanes.insert(&self.target, key, &kept);
        let given = self.spare.take().map(|spare| {
            kept.lock().unwrap_or_else(PoisonError::into_inner).take_over(spare.kept);
            Box::new(spare.opened)
        });
        let (sender, orders) = mpsc::channel(ACTIONS_WAITING_MAX);
        let asked = InFlight::new();
        asked.record(request, false);
        let lane = Lane {
            common: Arc::clone(&self.common),
            target: Arc::clone(&self.target),
            key,
            state: kept,
            reporter: self.reporter.clone().with_in_flight(asked.clone()),
            in_flight: asked,
            actions: orders,
            events: self.to_self.clone(),
        };
        self.tasks.spawn(lane.run(given));
        self.lanes.insert(key, sender);
    }

    /// A malicious relay could report a new epoch to one mailbox only and watch which other
    /// connections resynchronise. Confirm the epoch on a fresh connection that is tied to no
    /// mailbox.
    fn start_epoch_check(&mut self) {
        let told = self.health.new_epoch(self.epoch);
        if told.is_none() || told == self.unconfirmed_epoch || !self.epoch_checks.is_empty() {
            return;
        }
        let (common, target) = (Arc::clone(&self.common), Arc::clone(&self.target));
        let kept = Mutex::new(LaneState::new(&common.tor_timeouts, self.tries));
        self.epoch_checks.spawn(async move { target.open_through_tor(&common, &kept).await });
    }

    async fn confirm_epoch(&mut self, newcomer: &RelayChannel) -> Result<(), EngineGone> {
        let (now, epoch) = (newcomer.relay.info.now, newcomer.relay.info.epoch);
        let told = self.health.new_epoch(self.epoch);
        // req: TOR-63
        if told != Some(epoch) {
            self.unconfirmed_epoch = told;
            return Ok(());
        }
        self.epoch = epoch;
        self.reporter.send(RelayInput::Anew { relay: self.reporter.relay, now, epoch }).await
    }
}

/// Waits until the spare connection closes or its idle timeout expires.
async fn spare_expired(spare: &mut Option<SpareConnection>) {
    let Some(spare) = spare else { return std::future::pending().await };
    tokio::select! {
        _ = &mut spare.opened.gone => {}
        () = sleep_until(spare.until) => {}
    }
}
