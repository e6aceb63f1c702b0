//! Supervises one relay, reconnecting until it is no longer wanted.

use std::sync::{Arc, Mutex};
use std::time::{Duration, Instant};

use tokio::sync::{Notify, mpsc};
use tortalk_mesh::relay::{RelayDown, RelayInput};

use super::backoff::Waits;
use super::connection::Connection;
use super::isolation::{Apart, Kept, Streams};
use super::names::Tries;
use super::open::{NotOpened, Opened};
use super::target::Target;
use super::{Common, EngineGone, Order, Reporter};

pub(super) struct Keeper {
    pub(super) common: Arc<Common>,
    pub(super) target: Arc<Target>,
    pub(super) orders: mpsc::Receiver<Order>,
    /// Notified to force a reconnect.
    pub(super) again: Arc<Notify>,
    pub(super) reporter: Reporter,
}

/// The reason a relay session ended.
pub(super) enum Ended {
    /// The relay is no longer wanted.
    Ordered,
    Broken(RelayDown),
    /// The route has changed between direct and Tor.
    Moved,
}

impl Keeper {
    pub(super) async fn run(mut self) {
        // If the engine has stopped, the relay is no longer needed.
        let _engine_gone = self.keep().await;
    }

    async fn keep(&mut self) -> Result<(), EngineGone> {
        let mut waits = [false, true].map(|tor| Waits::new(self.common.times_of(tor)));
        let (mut tries, mut streams) = (Tries::default(), Streams::new());
        let mut told = None;
        loop {
            self.reporter.connection += 1;
            let authority = self.target.address.authority();
            let through_tor = self.common.dialler.is_through_tor(&authority);
            let first = Mutex::new(Kept::new(&self.common.tor_times, tries));
            let opened = tokio::select! {
                opened = open(&self.common, &self.target, through_tor, &first) => opened,
                () = unwanted(&mut self.orders) => return Ok(()),
            };
            let first = first.into_inner().unwrap_or_else(|poisoned| poisoned.into_inner());
            tries = first.tries;
            // Time spent on a failed attempt does not count as uptime.
            let mut up_since = None;
            let ended = match opened {
                Ok(opened) => {
                    told = None;
                    up_since = Some(Instant::now());
                    self.is_up(&opened, through_tor).await?;
                    if through_tor {
                        let (common, target) = (Arc::clone(&self.common), Arc::clone(&self.target));
                        let reporter = self.reporter.clone();
                        let apart =
                            Apart::new(common, target, reporter, &mut streams, (opened, first));
                        apart.run(&mut self.orders, &self.again).await?
                    } else {
                        self.converse(opened).await?
                    }
                }
                Err(NotOpened::Down(why)) => Ended::Broken(why),
                Err(NotOpened::Moved) => Ended::Moved,
            };
            let why = match ended {
                Ended::Ordered => return Ok(()),
                Ended::Moved => continue,
                Ended::Broken(why) => why,
            };
            // Do not report the same failure twice.
            if told.replace(why) != Some(why) {
                self.lost(why).await?;
            }
            let waits = &mut waits[usize::from(through_tor)];
            let wait = waits.after(up_since.map_or(Duration::ZERO, |since| since.elapsed()));
            tokio::select! {
                () = tokio::time::sleep(NotOpened::Down(why).shorten(wait)) => {}
                () = self.common.way_out_returns(), if through_tor => {}
                () = unwanted(&mut self.orders) => return Ok(()),
            }
        }
    }

    async fn is_up(&self, opened: &Opened, through_tor: bool) -> Result<(), EngineGone> {
        let (now, epoch) = (opened.info.now, opened.info.epoch);
        let relay = self.reporter.relay;
        self.reporter.tell(RelayInput::Up { relay, now, epoch, through_tor }).await
    }

    /// Serves a direct connection until either side ends it. No reports follow afterwards.
    async fn converse(&mut self, opened: Opened) -> Result<Ended, EngineGone> {
        let mut connection = Connection::new(&self.common.times, &self.reporter, opened);
        let ended = loop {
            tokio::select! {
                biased;
                why = connection.ended() => break Ended::Broken(why?),
                () = self.again.notified() => break Ended::Broken(RelayDown::Unreachable),
                order = self.orders.recv() => match order {
                    None => break Ended::Ordered,
                    // Stale: the command was issued for an earlier connection.
                    Some(order) if order.connection != self.reporter.connection => {}
                    Some(order) => {
                        if let Some(why) = connection.obey(order.action).await? {
                            break Ended::Broken(why);
                        }
                    }
                },
            }
        };
        match ended {
            Ended::Ordered => connection.say_goodbye().await,
            _ => connection.end().await,
        }
        Ok(ended)
    }

    async fn lost(&self, why: RelayDown) -> Result<(), EngineGone> {
        let task = self.reporter.life;
        match why {
            RelayDown::OtherKey => tracing::warn!(
                task,
                "the server at a relay's address does not have the relay's key: nothing was sent"
            ),
            RelayDown::NotPrivate => tracing::warn!(
                task,
                "TLS verification of a relay failed: nothing was sent; run `tortalk doctor` for \
                 details"
            ),
            RelayDown::Safety => tracing::warn!(
                task,
                "TLS verification of a relay failed: nothing was sent; `insecure` is ignored while \
                 Safety is on"
            ),
            why => tracing::info!(task, ?why, "a relay is unavailable"),
        }
        self.reporter.tell(RelayInput::Down { relay: self.reporter.relay, why }).await
    }
}

async fn open(
    common: &Common,
    target: &Target,
    through_tor: bool,
    first: &Mutex<Kept>,
) -> Result<Opened, NotOpened> {
    if through_tor {
        target.open_through_tor(common, first).await
    } else {
        target.open_directly(common).await
    }
}

/// Waits until the relay is no longer wanted, discarding commands for closed connections.
async fn unwanted(orders: &mut mpsc::Receiver<Order>) {
    while orders.recv().await.is_some() {}
}
