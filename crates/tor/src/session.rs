//! Monitors a Tor through its control port and manages its onion service.

mod recovery;
mod uplink;

use std::future;
use std::time::Duration;

use tokio::sync::oneshot;
use tokio::time::{self, MissedTickBehavior};

use self::recovery::Recovery;
use crate::PortAddress;
use crate::check;
use crate::control::message::Message;
use crate::control::text::words;
use crate::control::{Control, ControlError, Events};
use crate::private::bridges::Bridges;
use crate::progress::Progress;
use crate::service::ServiceState;
use crate::service::announce::PublishedService;
use crate::service::public::PublicServices;
use crate::state::{StallReason, State, TorInstance};
use crate::supervisor::{HandleInputs, StatusPublisher, Timeouts, TorEndpoints, TorRequest};

/// The event sets to subscribe to, in order of preference. A control port filter may allow only the
/// last.
const EVENTS: &[&str] = &["STATUS_CLIENT STATUS_GENERAL ORCONN WARN HS_DESC", "HS_DESC"];
/// Tor is polled after this many ticks without an event.
const POLL_STEPS: u32 = 10;

/// The kind of Tor in a session.
#[derive(Debug, Clone)]
pub(crate) enum Tor<'a> {
    /// Started by this process.
    Private {
        /// The bridges it uses.
        bridges: &'a Bridges,
        /// The address of its persistent onion service.
        kept: Option<String>,
    },
    /// Shared with other users.
    Running {
        /// Its SOCKS port.
        socks: PortAddress,
    },
}

/// The reason a session ended.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum SessionEnd {
    /// Tor has exited or is hung.
    Gone,
    /// Tor made no progress for so long that a restart may help.
    Stuck,
}

/// One control connection, from authentication until it closes.
pub(crate) struct Session<'a> {
    tor: Tor<'a>,
    control: Control,
    events: Events,
    status: &'a StatusPublisher,
    timeouts: &'a Timeouts,
    progress: Progress,
    service: PublishedService,
    public: PublicServices,
    /// True if the desired service has yet to be sent to Tor.
    needs_offer: bool,
    /// The same for the public services.
    needs_public_offer: bool,
    /// Callers waiting for the result of a descriptor lookup.
    searches: Vec<oneshot::Sender<bool>>,
    /// True if a stream through this Tor has succeeded.
    has_carried: bool,
    /// True if a filter has rejected the onion service, so that links over Tor are impossible.
    is_filtered: bool,
    /// The time without progress when Tor was last told to retry.
    nudged: Duration,
    /// The SOCKS port, while Tor has one.
    socks: Option<PortAddress>,
    /// Set from a network change until Tor is known to work on the new network.
    recovery: Option<Recovery>,
    /// The ticks since a stream was slow, until Tor extends a circuit.
    silent_steps: Option<u32>,
}

impl<'a> Session<'a> {
    pub(crate) fn new(
        tor: Tor<'a>,
        (control, events): (Control, Events),
        board: &'a StatusPublisher,
        times: &'a Timeouts,
    ) -> Self {
        let service = match &tor {
            Tor::Private { kept: Some(name), .. } => PublishedService::persistent(name),
            _ => PublishedService::default(),
        };
        let is_owed = service.state() == ServiceState::None;
        Self {
            tor,
            control,
            events,
            status: board,
            timeouts: times,
            progress: Progress::default(),
            service,
            public: PublicServices::default(),
            needs_offer: is_owed,
            needs_public_offer: true,
            searches: Vec::new(),
            has_carried: false,
            is_filtered: false,
            nudged: Duration::ZERO,
            socks: None,
            recovery: None,
            silent_steps: None,
        }
    }

    /// Monitors this Tor until the session ends.
    pub(crate) async fn run(mut self, wishes: &mut HandleInputs) -> SessionEnd {
        let over = self.watch(wishes).await.unwrap_or_else(|error| {
            tracing::debug!(%error, "lost the control connection to Tor");
            SessionEnd::Gone
        });
        self.status.service(ServiceState::None);
        self.status.public.send_replace(Vec::new());
        over
    }

    async fn watch(&mut self, wishes: &mut HandleInputs) -> Result<SessionEnd, ControlError> {
        self.subscribe().await?;
        let mut steps = time::interval(self.timeouts.step);
        steps.set_missed_tick_behavior(MissedTickBehavior::Delay);
        let mut until_look = 0;
        loop {
            // req: TOR-46
            if self.needs_offer {
                self.offer(wishes).await?;
            }
            if core::mem::take(&mut self.needs_public_offer) {
                let wanted = wishes.public.borrow_and_update().clone();
                self.public.offer(&self.control, &wanted).await?;
            }
            if until_look == 0 {
                self.poll_status().await?;
                until_look = POLL_STEPS;
            }
            self.publish();
            tokio::select! {
                event = self.events.next() => {
                    let Some(event) = event else { return Ok(SessionEnd::Gone) };
                    let mut says = self.on_event(&event);
                    while let Some(event) = self.events.try_next() {
                        says |= self.on_event(&event);
                    }
                    if says {
                        until_look = 0;
                    }
                }
                _ = steps.tick() => {
                    // No event reports that a connection through a transport has failed.
                    until_look = if self.progress.is_trying() { 0 } else { until_look - 1 };
                    self.progress.advance(self.timeouts.step);
                    if self.service.has_lookup_failed() {
                        self.found(false);
                    }
                    self.advance_recovery().await?;
                    if self.advance_silence().await? {
                        until_look = 0;
                    }
                    if let Some(over) = self.nudge_if_stalled().await? {
                        return Ok(over);
                    }
                }
                changed = wishes.service.changed(), if !self.has_persistent_service() => {
                    match changed {
                        Ok(()) => self.needs_offer = true,
                        // All handles are gone, so this task is about to be cancelled.
                        Err(_) => future::pending().await,
                    }
                }
                Ok(()) = wishes.public.changed() => self.needs_public_offer = true,
                wish = wishes.requests.recv() => {
                    if !self.handle_request(wish).await? {
                        return Ok(SessionEnd::Gone);
                    }
                    until_look = 0;
                }
            }
        }
    }

    const fn is_private(&self) -> bool {
        matches!(self.tor, Tor::Private { .. })
    }

    /// Returns true if Tor manages a persistent service, in which case no other is offered.
    fn has_persistent_service(&self) -> bool {
        matches!(self.tor, Tor::Private { kept: Some(_), .. })
    }

    async fn subscribe(&self) -> Result<(), ControlError> {
        // A shared Tor's circuits are those of other programs too.
        let circuits = if self.is_private() { " CIRC" } else { "" };
        for events in EVENTS {
            match self.control.command(format!("SETEVENTS {events}{circuits}")).await {
                Err(ControlError::Refused { said, .. }) => {
                    tracing::debug!(said, "cannot subscribe to {events} on Tor's control port");
                }
                other => return other.map(drop),
            }
        }
        Ok(())
    }

    async fn offer(&mut self, wishes: &mut HandleInputs) -> Result<(), ControlError> {
        let service = wishes.service.borrow_and_update().clone();
        self.needs_offer = false;
        match self.service.offer(&self.control, service.as_ref()).await {
            Err(error @ ControlError::Refused { .. }) => {
                tracing::warn!(%error, "onion service unavailable");
                self.is_filtered |= error.is_filtered();
                Ok(())
            }
            other => other,
        }
    }

    /// Queries Tor's status and its SOCKS port.
    async fn poll_status(&mut self) -> Result<(), ControlError> {
        let phase = self.query_info("status/bootstrap-phase").await?;
        let has_circuits = match self.query_info("status/circuit-established").await?.as_str() {
            // req: TOR-26
            "1" => !self.is_cut_off(),
            "0" => false,
            // A control port filter blocks the query.
            _ => self.has_carried,
        };
        let connections = match self.progress.is_trying() {
            true => self.query_info("orconn-status").await?,
            false => String::new(),
        };
        let has = |status: &str| connections.lines().any(|line| line.ends_with(status));
        let is_connected = has(" CONNECTED");
        self.progress.set_connecting(has(" LAUNCHED") || has(" NEW"));
        self.progress.on_status(&phase, has_circuits, is_connected);
        if has_circuits && self.is_private() {
            self.recovery = None;
        }
        // req: TOR-33
        let listeners = listeners(&self.query_info("net/listeners/socks").await?);
        self.socks = match &self.tor {
            // Listeners added by the user come after ours.
            Tor::Private { .. } => listeners.into_iter().next(),
            Tor::Running { socks } => Some(socks.clone()),
        };
        Ok(())
    }

    /// Returns a `GETINFO` value, or an empty string if Tor or a filter refuses.
    async fn query_info(&self, key: &str) -> Result<String, ControlError> {
        match self.control.info(key).await {
            Err(ControlError::Refused { .. }) => Ok(String::new()),
            other => other,
        }
    }

    /// Handles an event. Returns true if it concerns Tor's status.
    fn on_event(&mut self, event: &Message) -> bool {
        let text = event.last();
        if let Some(circuit) = text.strip_prefix("CIRC ") {
            return self.on_circuit_event(circuit);
        }
        if text.starts_with("HS_DESC ") {
            self.public.on_event(event);
            if self.service.on_event(event) {
                self.found(true);
            }
            return false;
        }
        if let Tor::Private { bridges, .. } = &self.tor
            && text.contains("Managed proxy")
            && text.contains("terminated")
            && let Some(name) = bridges.named_in(text)
        {
            self.progress.lost_transport(name);
        }
        self.progress.on_event(event);
        true
    }

    fn publish(&self) {
        let which = match &self.tor {
            Tor::Private { .. } => TorInstance::Private,
            Tor::Running { socks } => {
                TorInstance::Running { socks: socks.clone(), control: !self.is_filtered }
            }
        };
        let socks = self.socks.clone().filter(|_| self.progress.is_working());
        // Withhold the port until Tor has circuits, because an earlier stream may never be retried
        // once they exist.
        self.status.endpoints(match socks {
            Some(socks) => TorEndpoints::Available { socks, control: Some(self.control.clone()) },
            None => TorEndpoints::Pending,
        });
        // req: TOR-68
        self.status.state(if self.is_offline() {
            let held_up = Some(StallReason::NoNetwork);
            State::Starting { percent: self.progress.percent(), held_up }
        } else if self.progress.is_working() && self.recovery.is_none() {
            State::Working { which }
        } else {
            State::Starting {
                percent: self.progress.percent(),
                held_up: self.progress.held_up(self.timeouts.stalled),
            }
        });
        self.status.service(self.service.state());
        self.status.public.send_replace(self.public.up());
    }

    /// Nudges a stalled private Tor, which backs off after each failure and does not notice when
    /// the network returns.
    async fn nudge_if_stalled(&mut self) -> Result<Option<SessionEnd>, ControlError> {
        if !self.is_private() {
            return Ok(None);
        }
        let still = self.progress.stalled_for();
        self.nudged = self.nudged.min(still);
        // A reload would enable Tor's network again.
        if still >= self.nudged + self.timeouts.nudge && !self.is_offline() {
            self.nudged = still;
            self.control.command("SIGNAL RELOAD".to_owned()).await?;
        }
        // req: TOR-34
        if still < self.timeouts.stuck {
            return Ok(None);
        }
        Ok(Some(SessionEnd::Stuck))
    }

    /// Executes a handle's request. Returns `false` if this Tor is gone.
    async fn handle_request(&mut self, wish: Option<TorRequest>) -> Result<bool, ControlError> {
        match wish {
            None => future::pending().await,
            Some(TorRequest::Connected) => {
                self.has_carried = true;
                if !self.is_private() {
                    self.recovery = None;
                }
            }
            Some(TorRequest::NetworkChanged(network, _done)) => {
                self.on_network_change(network).await?;
                self.publish();
            }
            Some(TorRequest::SlowStream) => self.on_slow_stream(),
            Some(TorRequest::NotReached) => {
                if let Tor::Running { socks } = &self.tor {
                    return Ok(check::is_tor(socks).await.is_ok());
                }
                // Tor does not notice if its socket is unlinked, and nothing can connect then.
                let listed = self.control.info("net/listeners/socks").await?;
                let is_unlinked = |port: &_| matches!(port, PortAddress::Unix(at) if !at.exists());
                return Ok(!listeners(&listed).iter().any(is_unlinked));
            }
            Some(TorRequest::Retry) => {
                self.progress.reset_problems();
                if self.is_private() && !self.progress.is_working() && !self.is_reconnecting() {
                    self.control.command("SIGNAL RELOAD".to_owned()).await?;
                }
            }
            Some(TorRequest::Announce) => {
                self.needs_offer = !self.has_persistent_service();
                self.public.offer(&self.control, &[]).await?;
                self.needs_public_offer = true;
            }
            Some(TorRequest::Find(answer)) => {
                self.searches.push(answer);
                if !self.service.find(&self.control).await? {
                    self.found(false);
                }
            }
        }
        Ok(true)
    }

    fn found(&mut self, is_found: bool) {
        for search in self.searches.drain(..) {
            if search.send(is_found).is_err() {
                tracing::trace!(
                    "discarded the result of an onion service lookup: the caller is gone"
                );
            }
        }
    }
}

/// Parses a listener list such as `"unix:/a b/socks" "127.0.0.1:9050"`.
pub(crate) fn listeners(text: &str) -> Vec<PortAddress> {
    words(text).iter().filter_map(|word| PortAddress::read(&word.text())).collect()
}
