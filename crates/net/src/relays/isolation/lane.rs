//! A lane: the successive connections of one stream key.

use std::sync::{Arc, Mutex, MutexGuard, PoisonError};
use std::time::Duration;

use tokio::sync::mpsc;
use tokio::time::{Instant, sleep_until};
use tortalk_mesh::RelayAction;
use tortalk_mesh::relay::{PullEnd, RelayDown, RelayInput};
use tortalk_model::{EnvelopeId, Epoch};

use super::in_flight::Asked;
use super::stream::{Kept, StreamKey, drawn};
use crate::relays::connection::Connection;
use crate::relays::open::{NotOpened, Opened};
use crate::relays::target::Target;
use crate::relays::{Common, EngineGone, Reporter};

/// After this many consecutive failures, pending requests are handed back for other routes.
const TRIES: u32 = 3;

pub(super) struct Lane {
    pub(super) common: Arc<Common>,
    pub(super) target: Arc<Target>,
    pub(super) key: StreamKey,
    pub(super) kept: Arc<Mutex<Kept>>,
    pub(super) asked: Asked,
    pub(super) reporter: Reporter,
    pub(super) orders: mpsc::Receiver<RelayAction>,
    pub(super) news: mpsc::Sender<(StreamKey, News)>,
}

/// A lane's status event, used to judge if the relay is available.
#[derive(Debug)]
pub(super) enum News {
    Tries,
    Up(Epoch),
    /// The connection was lost. `did_well` is true if it had been healthy.
    Lost {
        did_well: bool,
        why: RelayDown,
    },
    /// A connection attempt failed.
    Failed(NotOpened),
    /// The lane is idle, without a connection.
    Rests,
}

enum Next {
    Connected(Box<Opened>),
    /// No request is in flight any more.
    Rest,
    End,
}

/// The reason a connection ended.
enum Ended {
    /// The relay is no longer wanted.
    Unwanted,
    /// Closed locally because it was idle or its password expired.
    Finished,
    Lost(RelayDown),
}

impl Lane {
    /// Runs until the relay is no longer wanted. `given` is an unused connection.
    pub(super) async fn run(mut self, mut given: Option<Box<Opened>>) -> Result<(), EngineGone> {
        loop {
            while self.asked.is_empty() {
                let Some(action) = self.orders.recv().await else { return Ok(()) };
                self.asked.note(&action, false);
            }
            let next = match given.take() {
                Some(opened) => Next::Connected(opened),
                None => self.connect().await?,
            };
            match next {
                Next::Connected(opened) => {
                    if !self.converse(*opened).await? {
                        return Ok(());
                    }
                }
                Next::Rest => self.tell(News::Rests).await,
                Next::End => return Ok(()),
            }
        }
    }

    fn kept(&self) -> MutexGuard<'_, Kept> {
        self.kept.lock().unwrap_or_else(PoisonError::into_inner)
    }

    async fn tell(&self, news: News) {
        // The receiver is closed once the relay is no longer wanted.
        let _nobody = self.news.send((self.key, news)).await;
    }

    /// Retries until a connection is open or no request remains.
    async fn connect(&mut self) -> Result<Next, EngineGone> {
        loop {
            let opening = self.open_when_due();
            tokio::pin!(opening);
            let opened = loop {
                tokio::select! {
                    biased;
                    order = self.orders.recv() => {
                        let Some(action) = order else { return Ok(Next::End) };
                        self.asked.note(&action, false);
                        if self.asked.is_empty() {
                            return Ok(Next::Rest);
                        }
                    }
                    opened = &mut opening => break opened,
                }
            };
            let failed = match opened {
                Ok(opened) => return Ok(Next::Connected(Box::new(opened))),
                Err(failed) => failed,
            };
            let failures = {
                let mut kept = self.kept();
                kept.failed(failed);
                kept.failures
            };
            self.tell(News::Failed(failed)).await;
            if failures >= TRIES {
                self.hand_back(self.asked.give_up()).await?;
                if self.asked.is_empty() {
                    return Ok(Next::Rest);
                }
            }
        }
    }

    /// Makes one connection attempt after the current backoff.
    fn open_when_due(&self) -> impl Future<Output = Result<Opened, NotOpened>> + use<> {
        let (common, target) = (Arc::clone(&self.common), Arc::clone(&self.target));
        let (key, kept, news) = (self.key, Arc::clone(&self.kept), self.news.clone());
        let due = self.kept().not_before;
        async move {
            sleep_until(due).await;
            let _nobody = news.send((key, News::Tries)).await;
            target.open_through_tor(&common, &kept).await
        }
    }

    /// Serves a connection until it ends. Returns true if another may be needed.
    async fn converse(&mut self, opened: Opened) -> Result<bool, EngineGone> {
        let began = Instant::now();
        self.target.is_told(&self.common, self.key, &opened.info);
        self.tell(News::Up(opened.info.epoch)).await;
        let times = self.common.tor_times;
        let mut connection = Connection::new(&times, &self.reporter, opened);
        match self.work(&mut connection).await? {
            Ended::Unwanted => {
                connection.say_goodbye().await;
                return Ok(false);
            }
            Ended::Finished => {
                connection.say_goodbye().await;
                self.tell(News::Rests).await;
            }
            Ended::Lost(why) => {
                connection.end().await;
                let lived = began.elapsed();
                self.kept().lost(lived);
                let did_well = lived >= times.steady || self.asked.is_served();
                self.tell(News::Lost { did_well, why }).await;
            }
        }
        // The state machine decides when to reopen the pull stream.
        if let Some((relay, mailbox)) = self.asked.pulled() {
            let why = PullEnd::Again;
            self.reporter.tell(RelayInput::PullEnded { relay, mailbox, why }).await?;
        }
        Ok(true)
    }

    async fn work(&mut self, connection: &mut Connection) -> Result<Ended, EngineGone> {
        let times = self.common.tor_times;
        let (mut ends, made_with) = {
            let kept = self.kept();
            (kept.ends(), kept.circuits())
        };
        let mut circuits = self.common.dialler.circuits();
        if *circuits.borrow_and_update() != made_with {
            ends = ends.min(soon(&times));
        }
        // Resend the previous connection's requests in order.
        for action in self.asked.again() {
            if let Some(why) = connection.obey(action).await? {
                return Ok(Ended::Lost(why));
            }
        }
        let idle = self.target.idle(&times);
        loop {
            let (now, rests) = (Instant::now(), self.asked.is_empty());
            let overdue = self.asked.patience_ends(times.answer);
            tokio::select! {
                biased;
                why = connection.ended() => return Ok(Ended::Lost(why?)),
                order = self.orders.recv() => {
                    let Some(action) = order else { return Ok(Ended::Unwanted) };
                    self.asked.note(&action, true);
                    if let Some(why) = connection.obey(action).await? {
                        return Ok(Ended::Lost(why));
                    }
                }
                // req: TOR-17
                () = sleep_until(ends) => return Ok(Ended::Finished),
                Ok(()) = circuits.changed() => ends = ends.min(soon(&times)),
                () = sleep_until(overdue.unwrap_or(now)), if overdue.is_some() => {
                    let late = self.asked.overdue(times.answer);
                    // req: RLC-28
                    if !late.is_empty() {
                        self.hand_back(late).await?;
                        return Ok(Ended::Lost(RelayDown::Unreachable));
                    }
                }
                () = sleep_until(self.asked.touched() + idle), if rests => {
                    return Ok(Ended::Finished);
                }
                () = self.common.places.wanted(), if rests && !self.target.own => {
                    return Ok(Ended::Finished);
                }
                () = self.asked.come_to_rest(), if !rests => {}
            }
        }
    }

    /// Reports envelopes as unanswered, so that they are rerouted or retried later.
    async fn hand_back(&self, ids: Vec<EnvelopeId>) -> Result<(), EngineGone> {
        let relay = self.target.address.key();
        for envelope_id in ids {
            self.reporter.tell(RelayInput::Unanswered { relay, envelope_id }).await?;
        }
        Ok(())
    }
}

/// Returns a random deadline for replacing a connection at the user's request. Closing all at once
/// would show the relay that they belong to one node.
fn soon(times: &crate::relays::Times) -> Instant {
    Instant::now() + drawn(Duration::ZERO, times.renewal)
}
