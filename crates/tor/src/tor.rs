//! The application's handle to Tor.

use std::fmt;
use std::path::PathBuf;
use std::sync::Arc;
use std::time::Duration;

use data_encoding::BASE64;
use tokio::sync::{mpsc, oneshot, watch};
use tokio::time;
use zeroize::Zeroizing;

use crate::control::Control;
use crate::onion_name;
use crate::private::PersistentService;
use crate::service::{PublicService, Service, ServiceState};
use crate::socks::{self, ConnectError, Credentials, Destination, Stream};
use crate::state::{NetworkState, State};
use crate::supervisor::{
    HandleInputs, StatusPublisher, System, Timeouts, TorEndpoints, TorRequest, TorSupervisor,
};
use crate::{Near, PortAddress};

/// The timeout for a stream, including waiting for Tor to start and for a circuit.
const CONNECT_MAX: Duration = Duration::from_secs(120);
/// A stream that is pending for this long makes the supervisor check Tor's uplink.
const SLOW_STREAM: Duration = Duration::from_secs(15);
/// The timeout for a descriptor lookup.
const FIND_MAX: Duration = Duration::from_secs(60);
/// The maximum wait for the supervisor to act on a network change.
const NETWORK_CHANGE_MAX: Duration = Duration::from_secs(5);
/// Capacity of the request queue. Excess requests are duplicates and are dropped.
const REQUESTS_MAX: usize = 64;

/// Options for selecting and configuring a Tor.
#[derive(Debug, Clone, Default)]
pub struct Options {
    /// A private Tor's directory, accessible only to this user. A `torrc.more` file there is added
    /// to its configuration. If empty, only the Tor at `socks` is tried.
    pub folder: PathBuf,
    /// An error in the settings, as one line with the remedy. If set, no Tor is used.
    pub mistake: Option<String>,
    /// The user's SOCKS port. If set, no other is tried.
    pub socks: Option<PortAddress>,
    /// The corresponding control port.
    pub control: Option<PortAddress>,
    /// The addresses, besides this host, at which those ports may be.
    pub near: Near,
    /// Bridge lines, in the syntax of Tor's `Bridge` option.
    pub bridges: Vec<String>,
    /// Transport lines, such as `obfs4 exec /usr/bin/obfs4proxy`. Other transports are searched for
    /// in the usual locations.
    pub transports: Vec<String>,
    /// A persistent onion service, whose key is stored in the directory. It requires a private Tor,
    /// and [`Tor::service`] reports its state.
    pub kept: Option<PersistentService>,
}

/// A cloneable handle to the Tor in use. A private Tor exits when the last clone is dropped.
#[derive(Clone)]
pub struct Tor(Arc<Handle>);

struct Handle {
    ended: watch::Sender<bool>,
    wanted: watch::Sender<Option<Service>>,
    public: watch::Sender<Vec<PublicService>>,
    public_up: watch::Receiver<Vec<[u8; 32]>>,
    requests: mpsc::Sender<TorRequest>,
    state: watch::Receiver<State>,
    service: watch::Receiver<ServiceState>,
    endpoints: watch::Receiver<TorEndpoints>,
}

impl fmt::Debug for Tor {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.debug_struct("Tor").field("state", &*self.0.state.borrow()).finish_non_exhaustive()
    }
}

impl Tor {
    /// Finds or starts a Tor in the background, and supervises it.
    ///
    /// # Panics
    ///
    /// Outside a tokio runtime with timers and sockets.
    pub fn start(options: Options) -> Self {
        Self::start_with(options, System::new(), Timeouts::DEFAULT)
    }

    pub(crate) fn start_with(options: Options, system: System, times: Timeouts) -> Self {
        let (ended, ends) = watch::channel(false);
        let (wanted, wants) = watch::channel(None);
        let (wishes, asked) = mpsc::channel(REQUESTS_MAX);
        let (state, now) = watch::channel(State::Looking);
        let (service, service_now) = watch::channel(ServiceState::None);
        let (way, way_now) = watch::channel(TorEndpoints::Pending);
        let (public, wants_public) = watch::channel(Vec::new());
        let (published, public_up) = watch::channel(Vec::new());
        let board = StatusPublisher { state, service, public: published, endpoints: way };
        let keeper = TorSupervisor {
            options,
            system,
            timeouts: times,
            status: board,
            inputs: HandleInputs { service: wants, public: wants_public, requests: asked },
        };
        tokio::spawn(keeper.run(ends));
        let (state, service, way) = (now, service_now, way_now);
        Self(Arc::new(Handle {
            ended,
            wanted,
            public,
            public_up,
            requests: wishes,
            state,
            service,
            endpoints: way,
        }))
    }

    /// Subscribes to the state of Tor.
    pub fn state(&self) -> watch::Receiver<State> {
        self.0.state.clone()
    }

    /// Subscribes to the state of the onion service.
    pub fn service(&self) -> watch::Receiver<ServiceState> {
        self.0.service.clone()
    }

    /// Opens a stream to a host or to a relay's onion service. Waits for Tor if it is starting.
    ///
    /// # Errors
    ///
    /// The reason the stream failed, which can take up to 120 s (TOR-21).
    pub async fn connect(
        &self,
        to: &Destination,
        credentials: &Credentials,
    ) -> Result<Stream, ConnectError> {
        let deadline = time::Instant::now() + CONNECT_MAX;
        // If Tor never became ready, the destination is not to blame.
        let endpoints = time::timeout_at(deadline, self.endpoints()).await;
        let (socks, _) = endpoints.unwrap_or(Err(ConnectError::NoTor))?;
        let connected = time::timeout_at(deadline, self.connect_via(&socks, to, credentials));
        connected.await.unwrap_or(Err(ConnectError::TimedOut))
    }

    /// Opens a stream to an onion service that requires client authorisation with `client_secret`
    /// (X25519, TOR-50).
    ///
    /// # Errors
    ///
    /// As [`Tor::connect`]. Also [`ConnectError::NoTor`] without access to Tor's control port.
    pub async fn connect_as(
        &self,
        to: &Destination,
        credentials: &Credentials,
        client_secret: &Zeroizing<[u8; 32]>,
    ) -> Result<Stream, ConnectError> {
        let connected = async {
            let (socks, control) = self.endpoints().await?;
            let control = control.ok_or(ConnectError::NoTor)?;
            // req: TOR-50
            add_client_key(&control, &to.host, client_secret).await?;
            let mut connected = self.connect_via(&socks, to, credentials).await;
            if connected.as_ref().is_err_and(|error| *error == ConnectError::NotAllowed) {
                // Tor dropped the key in the meantime.
                add_client_key(&control, &to.host, client_secret).await?;
                connected = self.connect_via(&socks, to, credentials).await;
            }
            remove_client_key(&control, &to.host).await;
            connected
        };
        time::timeout(CONNECT_MAX, connected).await.unwrap_or(Err(ConnectError::TimedOut))
    }

    /// As [`Tor::connect_as`], with the first of `client_secrets` that the service authorises.
    ///
    /// # Errors
    ///
    /// The error of the last attempt.
    // req: TOR-72
    pub async fn connect_as_any(
        &self,
        to: &Destination,
        credentials: &Credentials,
        client_secrets: &[Zeroizing<[u8; 32]>],
    ) -> Result<Stream, ConnectError> {
        let (last, others) = client_secrets.split_last().ok_or(ConnectError::NotAllowed)?;
        for secret in others {
            match self.connect_as(to, credentials, secret).await {
                Err(ConnectError::NotAllowed) => {}
                // Without extended errors, a wrong key looks like an offline service.
                Err(ConnectError::NotReached) if !self.has_extended_errors().await => {}
                result => return result,
            }
        }
        self.connect_as(to, credentials, last).await
    }

    async fn has_extended_errors(&self) -> bool {
        let Ok((port, _)) = self.endpoints().await else { return false };
        socks::has_extended_errors(socks::SocksTimeouts::DEFAULT, &port).await
    }

    /// Sets the desired onion service, replacing the previous one.
    pub fn offer(&self, service: Option<Service>) {
        self.0.wanted.send_if_modified(|wanted| {
            let is_new = *wanted != service;
            *wanted = service;
            is_new
        });
    }

    /// Sets the onion services without client authorisation, replacing the previous ones.
    pub fn offer_public(&self, services: Vec<PublicService>) {
        self.0.public.send_replace(services);
    }

    /// Returns true if Tor works and has published the public service with this key.
    pub fn is_published(&self, public: &[u8; 32]) -> bool {
        matches!(*self.0.state.borrow(), State::Working { .. })
            && self.0.public_up.borrow().contains(public)
    }

    /// Returns true if Tor can fetch our service's descriptor as a client would (TOR-52). That does
    /// not prove that the service is reachable.
    pub async fn is_service_found(&self) -> bool {
        let (answer, answered) = oneshot::channel();
        if self.0.requests.send(TorRequest::Find(answer)).await.is_err() {
            return false;
        }
        matches!(time::timeout(FIND_MAX, answered).await, Ok(Ok(true)))
    }

    /// Republishes the service under the same address, for when clients cannot find or reach it.
    pub fn offer_again(&self) {
        self.request(TorRequest::Announce);
    }

    /// Retries immediately, skipping any backoff. Call this after a suspend, after a change of
    /// the local networks, or at the user's request.
    pub fn retry_now(&self) {
        self.request(TorRequest::Retry);
    }

    /// Reports that the host's path to the internet has changed, and waits until streams opened
    /// from now on no longer depend on the old one as far as this process can arrange that.
    ///
    /// A private Tor drops its connections. A shared Tor is left alone, and does not count as
    /// working until a new stream succeeds.
    pub async fn network_changed(&self, network: NetworkState) {
        let (done, is_done) = oneshot::channel();
        let handled = async {
            self.0.requests.send(TorRequest::NetworkChanged(network, done)).await.ok()?;
            // The supervisor answers by dropping the sender.
            is_done.await.ok()
        };
        if time::timeout(NETWORK_CHANGE_MAX, handled).await.is_err() {
            tracing::debug!("Tor is slow to react to a network change");
        }
    }

    /// Stops supervision and any private Tor, and waits for it to exit.
    pub async fn stop(&self) {
        self.0.ended.send_replace(true);
        let mut state = self.state();
        while state.changed().await.is_ok() {}
    }

    /// Waits until Tor's ports are known.
    async fn endpoints(&self) -> Result<(PortAddress, Option<Control>), ConnectError> {
        let mut way = self.0.endpoints.clone();
        let known = way.wait_for(|way| !matches!(way, TorEndpoints::Pending)).await;
        match known.as_deref() {
            Ok(TorEndpoints::Available { socks, control }) => Ok((socks.clone(), control.clone())),
            _ => Err(ConnectError::NoTor),
        }
    }

    async fn connect_via(
        &self,
        socks: &PortAddress,
        to: &Destination,
        credentials: &Credentials,
    ) -> Result<Stream, ConnectError> {
        let mut connecting = std::pin::pin!(socks::connect(socks, to, credentials));
        let connected = match time::timeout(SLOW_STREAM, &mut connecting).await {
            Ok(connected) => connected,
            Err(_) => {
                self.request(TorRequest::SlowStream);
                connecting.await
            }
        };
        match &connected {
            Ok(_) if !matches!(*self.0.state.borrow(), State::Working { .. }) => {
                self.request(TorRequest::Connected);
            }
            // req: TOR-27
            Err(ConnectError::NoTor) => self.request(TorRequest::NotReached),
            _ => {}
        }
        connected
    }

    fn request(&self, wish: TorRequest) {
        if self.0.requests.try_send(wish).is_err() {
            tracing::trace!("the Tor supervisor's wish queue is full");
        }
    }
}

/// Registers a client key. Tor forgets these whenever it reloads its configuration.
async fn add_client_key(
    control: &Control,
    host: &str,
    secret: &Zeroizing<[u8; 32]>,
) -> Result<(), ConnectError> {
    let name = service_name(host).ok_or(ConnectError::BadName)?;
    let mut command = Zeroizing::new(String::with_capacity(256 + name.len()));
    command.push_str("ONION_CLIENT_AUTH_ADD ");
    command.push_str(name);
    command.push_str(" x25519:");
    BASE64.encode_append(&**secret, &mut command);
    match control.command(command).await {
        Ok(_) => Ok(()),
        Err(error) => {
            tracing::debug!(%error, "cannot add a client authorisation key to Tor");
            Err(ConnectError::NoTor)
        }
    }
}

/// Removes a client key from a shared Tor, so that its other users cannot use it. Open streams are
/// unaffected.
async fn remove_client_key(control: &Control, host: &str) {
    if let Some(name) = service_name(host).filter(|_| control.is_shared())
        && let Err(error) = control.command(format!("ONION_CLIENT_AUTH_REMOVE {name}")).await
    {
        tracing::debug!(%error, "cannot remove a client authorisation key from Tor");
    }
}

/// Returns the validated service id for the control port, so that nothing else can be injected into
/// a command.
fn service_name(host: &str) -> Option<&str> {
    host.strip_suffix(".onion").filter(|_| onion_name::to_key(host).is_some())
}

#[cfg(all(test, unix))]
mod tests;
