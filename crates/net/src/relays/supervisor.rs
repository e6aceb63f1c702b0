//! Supervises one relay, reconnecting until it is no longer wanted.

use std::sync::{Arc, Mutex, PoisonError};
use std::time::{Duration, Instant};

use tokio::sync::{Notify, mpsc};
use tortalk_mesh::relay_io::{RelayDown, RelayInput};
use tortalk_profile::entropy::OsEntropy;
use tortalk_relay_client::ReconnectBackoff;

use super::direct::DirectRelay;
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

impl From<RelayOpenError> for SessionEnd {
    fn from(error: RelayOpenError) -> Self {
        match error {
            RelayOpenError::Down(why) => Self::Broken(why),
            RelayOpenError::RouteChanged => Self::RouteChanged,
        }
    }
}

/// The state that a supervisor keeps between attempts on one path.
struct Attempts {
    through_tor: bool,
    backoff: ReconnectBackoff,
    onion: OnionAttempts,
    streams: Streams,
}

/// The state that the engine last learned.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
enum Reported {
    Connecting,
    Up,
    Down(RelayDown),
}

impl RelaySupervisor {
    pub(super) async fn run(mut self) {
        // If the engine has stopped, the relay is no longer needed.
        let _engine_gone = self.supervise().await;
    }

    /// Starts again, without any backoff, whenever the path to the relay changes.
    async fn supervise(&mut self) -> Result<(), EngineGone> {
        let (common, authority) = (Arc::clone(&self.common), self.target.address.authority());
        let mut reported = Reported::Connecting;
        loop {
            let through_tor = common.dialler.is_through_tor(&authority);
            let timing = common.timeouts_for(through_tor).timing();
            let mut attempts = Attempts {
                through_tor,
                backoff: if through_tor {
                    ReconnectBackoff::new(&timing)
                } else {
                    ReconnectBackoff::for_direct_connection(&timing)
                },
                onion: OnionAttempts::default(),
                streams: Streams::new(),
            };
            let ended = tokio::select! {
                biased;
                () = common.dialler.path_changed(&authority, through_tor) => {
                    SessionEnd::RouteChanged
                }
                ended = self.serve_path(&mut attempts, &mut reported) => ended?,
            };
            if let SessionEnd::Unwanted = ended {
                return Ok(());
            }
            // What happened on the previous path says nothing about this one.
            common.failure_reasons.forget(&authority);
            common.portals.clear(&authority);
            match core::mem::replace(&mut reported, Reported::Connecting) {
                Reported::Connecting => {}
                Reported::Up => self.reporter.send_reconnecting(RelayDown::Unreachable).await?,
                Reported::Down(why) => self.reporter.send_reconnecting(why).await?,
            }
        }
    }

    /// Reconnects with backoff until the relay is no longer wanted or its route changes.
    async fn serve_path(
        &mut self,
        attempts: &mut Attempts,
        reported: &mut Reported,
    ) -> Result<SessionEnd, EngineGone> {
        loop {
            let (ended, uptime) = self.run_session(attempts, reported).await?;
            let SessionEnd::Broken(why) = ended else { return Ok(ended) };
            // Do not report the same failure twice.
            if *reported != Reported::Down(why) {
                self.report_down(why).await?;
                *reported = Reported::Down(why);
            }
            let wait = attempts.backoff.delay_after(uptime, &mut OsEntropy);
            let (authority, own) = (self.target.address.authority(), self.target.own);
            tokio::select! {
                () = tokio::time::sleep(RelayOpenError::Down(why).cap_backoff(wait)) => {}
                () = self.common.connectivity_recovered(), if attempts.through_tor => {}
                () = self.common.portal_passed(&authority, own, why), if !attempts.through_tor => {}
                () = wait_until_released(&mut self.commands) => return Ok(SessionEnd::Unwanted),
            }
        }
    }

    /// Connects and serves the relay. Also returns the time for which it was up.
    async fn run_session(
        &mut self,
        attempts: &mut Attempts,
        reported: &mut Reported,
    ) -> Result<(SessionEnd, Duration), EngineGone> {
        self.reporter.connection += 1;
        let through_tor = attempts.through_tor;
        let first = Mutex::new(LaneState::new(&self.common.tor_timeouts, attempts.onion));
        let opened = tokio::select! {
            opened = open(&self.common, &self.target, through_tor, &first) => {
                opened.map_err(SessionEnd::from)
            }
            () = wait_until_released(&mut self.commands) => Err(SessionEnd::Unwanted),
        };
        let first = first.into_inner().unwrap_or_else(PoisonError::into_inner);
        attempts.onion = first.tries;
        let opened = match opened {
            Ok(opened) => opened,
            // Time spent on a failed attempt does not count as uptime.
            Err(ended) => return Ok((ended, Duration::ZERO)),
        };
        let up_since = Instant::now();
        self.report_up(&opened, through_tor).await?;
        *reported = Reported::Up;
        let (common, target) = (Arc::clone(&self.common), Arc::clone(&self.target));
        let reporter = self.reporter.clone();
        let ended = if through_tor {
            let streams = &mut attempts.streams;
            let isolated = IsolatedRelay::new(common, target, reporter, streams, (opened, first));
            isolated.run(&mut self.commands, &self.reconnect).await?
        } else {
            let direct = DirectRelay::new(common, target, reporter, opened);
            direct.run(&mut self.commands, &self.reconnect).await?
        };
        Ok((ended, up_since.elapsed()))
    }

    async fn report_up(&self, opened: &RelayChannel, through_tor: bool) -> Result<(), EngineGone> {
        let (now, epoch) = (opened.relay.info.now, opened.relay.info.epoch);
        let relay = self.reporter.relay;
        self.reporter.send(RelayInput::Up { relay, now, epoch, through_tor }).await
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
        target.open_directly(common, super::open::Traffic::Envelopes).await
    }
}

/// Waits until the relay is no longer wanted, discarding commands for closed connections.
async fn wait_until_released(orders: &mut mpsc::Receiver<RelayCommand>) {
    while orders.recv().await.is_some() {}
}
