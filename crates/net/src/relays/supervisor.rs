//! Supervises one relay, reconnecting until it is no longer wanted.

use std::sync::{Arc, Mutex};
use std::time::{Duration, Instant};

use tokio::sync::{Notify, mpsc};
use tortalk_mesh::relay_io::{RelayDown, RelayInput};

use super::backoff::ReconnectBackoff;
use super::connection::Connection;
use super::isolation::{IsolatedRelay, LaneState, Streams};
use super::names::OnionAttempts;
use super::open::{RelayChannel, RelayOpenError};
use super::target::RelayTarget;
use super::{EngineGone, RelayCommand, RelayContext, Reporter};

pub(super) struct RelaySupervisor {
    pub(super) common: Arc<RelayContext>,
    pub(super) target: Arc<RelayTarget>,
    pub(super) commands: mpsc::Receiver<RelayCommand>,
    /// Notified to force a reconnect.
    pub(super) reconnect: Arc<Notify>,
    pub(super) reporter: Reporter,
}

/// The reason a relay session ended.
pub(super) enum SessionEnd {
    /// The relay is no longer wanted.
    Unwanted,
    Broken(RelayDown),
    /// The route has changed between direct and Tor.
    RouteChanged,
}

impl RelaySupervisor {
    pub(super) async fn run(mut self) {
        // If the engine has stopped, the relay is no longer needed.
        let _engine_gone = self.supervise().await;
    }

    async fn supervise(&mut self) -> Result<(), EngineGone> {
        let mut waits =
            [false, true].map(|tor| ReconnectBackoff::new(self.common.timeouts_for(tor)));
        let (mut tries, mut streams) = (OnionAttempts::default(), Streams::new());
        let mut told = None;
        loop {
            self.reporter.connection += 1;
            let authority = self.target.address.authority();
            let through_tor = self.common.dialler.is_through_tor(&authority);
            let first = Mutex::new(LaneState::new(&self.common.tor_timeouts, tries));
            let opened = tokio::select! {
                opened = open(&self.common, &self.target, through_tor, &first) => opened,
                () = wait_until_released(&mut self.commands) => return Ok(()),
            };
            let first = first.into_inner().unwrap_or_else(|poisoned| poisoned.into_inner());
            tries = first.tries;
            // Time spent on a failed attempt does not count as uptime.
            let mut up_since = None;
            let ended = match opened {
                Ok(opened) => {
                    told = None;
                    up_since = Some(Instant::now());
                    self.report_up(&opened, through_tor).await?;
                    if through_tor {
                        let (common, target) = (Arc::clone(&self.common), Arc::clone(&self.target));
                        let reporter = self.reporter.clone();
                        let apart = IsolatedRelay::new(
                            common,
                            target,
                            reporter,
                            &mut streams,
                            (opened, first),
                        );
                        apart.run(&mut self.commands, &self.reconnect).await?
                    } else {
                        self.run_direct(opened).await?
                    }
                }
                Err(RelayOpenError::Down(why)) => SessionEnd::Broken(why),
                Err(RelayOpenError::RouteChanged) => SessionEnd::RouteChanged,
            };
            let why = match ended {
                SessionEnd::Unwanted => return Ok(()),
                SessionEnd::RouteChanged => continue,
                SessionEnd::Broken(why) => why,
            };
            // Do not report the same failure twice.
            if told.replace(why) != Some(why) {
                self.report_down(why).await?;
            }
            let waits = &mut waits[usize::from(through_tor)];
            let wait = waits.delay_after(up_since.map_or(Duration::ZERO, |since| since.elapsed()));
            tokio::select! {
                () = tokio::time::sleep(RelayOpenError::Down(why).cap_backoff(wait)) => {}
                () = self.common.connectivity_recovered(), if through_tor => {}
                () = wait_until_released(&mut self.commands) => return Ok(()),
            }
        }
    }

    async fn report_up(&self, opened: &RelayChannel, through_tor: bool) -> Result<(), EngineGone> {
        let (now, epoch) = (opened.info.now, opened.info.epoch);
        let relay = self.reporter.relay;
        self.reporter.send(RelayInput::Up { relay, now, epoch, through_tor }).await
    }

    /// Serves a direct connection until either side ends it. No reports follow afterwards.
    async fn run_direct(&mut self, opened: RelayChannel) -> Result<SessionEnd, EngineGone> {
        let mut connection = Connection::new(&self.common.timeouts, &self.reporter, opened);
        let ended = loop {
            tokio::select! {
                biased;
                why = connection.ended() => break SessionEnd::Broken(why?),
                () = self.reconnect.notified() => break SessionEnd::Broken(RelayDown::Unreachable),
                order = self.commands.recv() => match order {
                    None => break SessionEnd::Unwanted,
                    // Stale: the command was issued for an earlier connection.
                    Some(order) if order.connection != self.reporter.connection => {}
                    Some(order) => {
                        if let Some(why) = connection.execute(order.action).await? {
                            break SessionEnd::Broken(why);
                        }
                    }
                },
            }
        };
        match ended {
            SessionEnd::Unwanted => connection.close_gracefully().await,
            _ => connection.abort().await,
        }
        Ok(ended)
    }

    async fn report_down(&self, why: RelayDown) -> Result<(), EngineGone> {
        let task = self.reporter.task_id;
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
        self.reporter.send(RelayInput::Down { relay: self.reporter.relay, why }).await
    }
}

async fn open(
    common: &RelayContext,
    target: &RelayTarget,
    through_tor: bool,
    first: &Mutex<LaneState>,
) -> Result<RelayChannel, RelayOpenError> {
    if through_tor {
        target.open_through_tor(common, first).await
    } else {
        target.open_directly(common).await
    }
}

/// Waits until the relay is no longer wanted, discarding commands for closed connections.
async fn wait_until_released(orders: &mut mpsc::Receiver<RelayCommand>) {
    while orders.recv().await.is_some() {}
}
