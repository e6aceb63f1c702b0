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

mod health;
mod in_flight;
mod lane;
mod stream;

use std::collections::BTreeMap;
use std::sync::{Arc, Mutex, PoisonError};

use tokio::sync::{Notify, mpsc};
use tokio::task::JoinSet;
use tokio::time::{Instant, sleep_until, timeout};
use tortalk_mesh::RelayAction;
use tortalk_mesh::relay::{RelayDown, RelayInput};
use tortalk_model::Epoch;

use health::Standing;
pub(super) use in_flight::Asked;
use lane::{Lane, News};
pub(super) use stream::{Kept, Purpose, StreamKey, drawn};

use super::names::Tries;
use super::open::{NotOpened, Opened};
use super::supervisor::Ended;
use super::target::Target;
use super::{Common, EngineGone, Order, Reporter};

/// Capacity of a lane's action queue: two windows, plus other actions.
const ACTIONS_WAITING_MAX: usize = 1_024;
const NEWS_WAITING_MAX: usize = 64;
/// Maximum stream keys per relay whose state is kept while they have no connection.
const STREAMS_MAX: usize = 256;

/// Per-stream state that survives a relay's downtime.
pub(super) type Streams = BTreeMap<StreamKey, Arc<Mutex<Kept>>>;

/// An unused connection, given to the first lane that needs one.
struct Spare {
    opened: Opened,
    kept: Kept,
    until: Instant,
}

pub(super) struct Apart<'a> {
    common: Arc<Common>,
    target: Arc<Target>,
    reporter: Reporter,
    streams: &'a mut Streams,
    spare: Option<Spare>,
    tries: Tries,
    lanes: BTreeMap<StreamKey, mpsc::Sender<RelayAction>>,
    tasks: JoinSet<Result<(), EngineGone>>,
    to_self: mpsc::Sender<(StreamKey, News)>,
    news: mpsc::Receiver<(StreamKey, News)>,
    standing: Standing,
    /// The relay's confirmed database epoch.
    epoch: Epoch,
    /// Epoch checks on fresh connections that are tied to no mailbox.
    looks: JoinSet<Result<Opened, NotOpened>>,
    /// An epoch that was reported to the lanes but not on a fresh connection.
    disbelieved: Option<Epoch>,
}

impl<'a> Apart<'a> {
    /// `first` is an authenticated connection and the state it was opened with.
    pub(super) fn new(
        common: Arc<Common>,
        target: Arc<Target>,
        reporter: Reporter,
        streams: &'a mut Streams,
        first: (Opened, Kept),
    ) -> Self {
        let (opened, kept) = first;
        let (epoch, tries) = (opened.info.epoch, kept.tries);
        let until = Instant::now() + target.idle(&common.tor_times);
        let (to_self, news) = mpsc::channel(NEWS_WAITING_MAX);
        Self {
            common,
            target,
            reporter,
            streams,
            spare: Some(Spare { opened, kept, until }),
            tries,
            lanes: BTreeMap::new(),
            tasks: JoinSet::new(),
            to_self,
            news,
            standing: Standing::default(),
            epoch,
            looks: JoinSet::new(),
            disbelieved: None,
        }
    }

    /// Runs until the relay is unavailable or no longer wanted. No reports follow afterwards.
    pub(super) async fn run(
        mut self,
        orders: &mut mpsc::Receiver<Order>,
        again: &Notify,
    ) -> Result<Ended, EngineGone> {
        let ended = self.converse(orders, again).await?;
        if let Ended::Ordered = ended {
            // Each lane closes gracefully when its channel closes.
            self.lanes.clear();
            self.news.close();
            let goodbyes = async { while self.tasks.join_next().await.is_some() {} };
            let _some_take_longer = timeout(self.common.tor_times.goodbye * 2, goodbyes).await;
        }
        self.tasks.shutdown().await;
        Ok(ended)
    }

    async fn converse(
        &mut self,
        orders: &mut mpsc::Receiver<Order>,
        again: &Notify,
    ) -> Result<Ended, EngineGone> {
        loop {
            tokio::select! {
                biased;
                Some(done) = self.tasks.join_next() => match done {
                    Ok(done) => done?,
                    Err(_) => {
                        tracing::error!("a relay connection panicked: please report it");
                        return Ok(Ended::Broken(RelayDown::Protocol));
                    }
                },
                Some((key, news)) = self.news.recv() => {
                    if let Some(ended) = self.hear(key, news) {
                        return Ok(ended);
                    }
                    self.look_at_life();
                }
                Some(looked) = self.looks.join_next() => {
                    if let Ok(Ok(newcomer)) = looked {
                        self.compare_life(&newcomer).await?;
                    }
                }
                () = is_over(&mut self.spare) => self.spare = None,
                () = again.notified() => return Ok(Ended::Broken(RelayDown::Unreachable)),
                order = orders.recv() => match order {
                    None => return Ok(Ended::Ordered),
                    // Stale: the command was issued for an earlier connection.
                    Some(order) if order.connection != self.reporter.connection => {}
                    Some(order) => {
                        if !self.hand_out(order.action) {
                            tracing::info!(task = self.reporter.life, "the relay is not keeping \
                                up");
                            return Ok(Ended::Broken(RelayDown::Unreachable));
                        }
                    }
                },
            }
        }
    }

    /// Handles a lane event. Returns the reason if the relay session must end.
    fn hear(&mut self, key: StreamKey, news: News) -> Option<Ended> {
        let (is_away, why) = match news {
            News::Tries => {
                self.standing.tries(key);
                return None;
            }
            News::Up(epoch) => {
                self.standing.is_up(key, epoch);
                return None;
            }
            News::Rests => {
                self.standing.rests(key);
                return None;
            }
            News::Lost { did_well, why } => (self.standing.lost(key, did_well), why),
            News::Failed(NotOpened::Down(why)) => (self.standing.failed(key), why),
            News::Failed(NotOpened::Moved) => return Some(Ended::Moved),
        };
        (is_away && self.spare.is_none()).then_some(Ended::Broken(why))
    }

    /// Routes an action to its lanes. Returns false if a queue is full.
    fn hand_out(&mut self, action: RelayAction) -> bool {
        if let Some(key) = StreamKey::of(&action) {
            return self.hand(key, action);
        }
        let RelayAction::Purge { relay, keys } = action else { return true };
        let mut apart = BTreeMap::<_, Vec<_>>::new();
        for (mailbox, key) in keys {
            apart.entry(mailbox).or_default().push((mailbox, key));
        }
        apart.into_iter().all(|(mailbox, keys)| {
            let key = StreamKey { purpose: Purpose::Leave, mailbox };
            self.hand(key, RelayAction::Purge { relay, keys })
        })
    }

    fn hand(&mut self, key: StreamKey, action: RelayAction) -> bool {
        // req: TOR-18
        let lane = match self.lanes.get(&key) {
            Some(lane) => lane.clone(),
            None => self.begin(key),
        };
        lane.try_send(action).is_ok()
    }

    fn begin(&mut self, key: StreamKey) -> mpsc::Sender<RelayAction> {
        let lanes = &self.lanes;
        if self.streams.len() >= STREAMS_MAX {
            self.streams.retain(|key, _| lanes.contains_key(key));
        }
        let new = || Arc::new(Mutex::new(Kept::new(&self.common.tor_times, self.tries)));
        let kept = Arc::clone(self.streams.entry(key).or_insert_with(new));
        let given = self.spare.take().map(|spare| {
            kept.lock().unwrap_or_else(PoisonError::into_inner).take_over(spare.kept);
            Box::new(spare.opened)
        });
        let (sender, orders) = mpsc::channel(ACTIONS_WAITING_MAX);
        let asked = Asked::new();
        let lane = Lane {
            common: Arc::clone(&self.common),
            target: Arc::clone(&self.target),
            key,
            kept,
            reporter: self.reporter.clone().with(asked.clone()),
            asked,
            orders,
            news: self.to_self.clone(),
        };
        self.tasks.spawn(lane.run(given));
        self.lanes.insert(key, sender.clone());
        sender
    }

    /// A malicious relay could report a new epoch to one mailbox only and watch which other
    /// connections resynchronise. Confirm the epoch on a fresh connection that is tied to no
    /// mailbox.
    fn look_at_life(&mut self) {
        let told = self.standing.another_life(self.epoch);
        if told.is_none() || told == self.disbelieved || !self.looks.is_empty() {
            return;
        }
        let (common, target) = (Arc::clone(&self.common), Arc::clone(&self.target));
        let kept = Mutex::new(Kept::new(&common.tor_times, self.tries));
        self.looks.spawn(async move { target.open_through_tor(&common, &kept).await });
    }

    async fn compare_life(&mut self, newcomer: &Opened) -> Result<(), EngineGone> {
        let (now, epoch) = (newcomer.info.now, newcomer.info.epoch);
        let told = self.standing.another_life(self.epoch);
        // req: TOR-63
        if told != Some(epoch) {
            self.disbelieved = told;
            return Ok(());
        }
        self.epoch = epoch;
        self.reporter.tell(RelayInput::Anew { relay: self.reporter.relay, now, epoch }).await
    }
}

/// Waits until the spare connection closes or its idle timeout expires.
async fn is_over(spare: &mut Option<Spare>) {
    let Some(spare) = spare else { return std::future::pending().await };
    tokio::select! {
        _ = &mut spare.opened.gone => {}
        () = sleep_until(spare.until) => {}
    }
}
