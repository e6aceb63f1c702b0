//! The Tor that a program uses.

use std::fmt;
use std::path::PathBuf;
use std::sync::Arc;
use std::time::Duration;

use data_encoding::BASE64;
use tokio::sync::{mpsc, oneshot, watch};
use tokio::time;
use zeroize::Zeroizing;

use crate::control::Control;
use crate::keeper::{Board, Keeper, System, Times, Way, Wish, Wishes};
use crate::onion_name;
use crate::private::Kept;
use crate::service::{Service, ServiceState};
use crate::socks::{self, ConnectError, Credentials, Destination, Stream};
use crate::state::State;
use crate::{Near, PortAddress};

/// For how long a stream may wait for a Tor that is starting, and for its circuit.
const CONNECT_MAX: Duration = Duration::from_secs(120);
/// For how long Tor may look for a descriptor.
const FIND_MAX: Duration = Duration::from_secs(60);
/// Wishes that may wait; what does not fit is one of many that say the same.
const WISHES_MAX: usize = 64;

/// Which Tor is to be used, and how.
#[derive(Debug, Clone, Default)]
pub struct Options {
    /// The folder of a private Tor; only this program's user can open it. What people who know
    /// Tor write into `torrc.more` there is added to its configuration. Without one no Tor is
    /// looked for but the one that `socks` names.
    pub folder: PathBuf,
    /// What is wrong with the settings, one line of what and what to do. No Tor is used then.
    pub mistake: Option<String>,
    /// The SOCKS port that the user names: no other is tried then.
    pub socks: Option<PortAddress>,
    /// The control port that goes with it.
    pub control: Option<PortAddress>,
    /// Where those two may be, besides this machine.
    pub near: Near,
    /// Lines of bridges, as Tor's `Bridge` takes them.
    pub bridges: Vec<String>,
    /// Programs of transports, `obfs4 exec /usr/bin/obfs4proxy`; those that are not named
    /// are looked for in the usual places.
    pub transports: Vec<String>,
    /// An onion service whose key stays in the folder. With it there is a private Tor or none,
    /// and [`Tor::service`] tells of this service.
    pub kept: Option<Kept>,
}

/// A handle on the Tor that is in use. Clones are of the same one. When the last is gone a
/// private Tor ends.
#[derive(Clone)]
pub struct Tor(Arc<Handle>);

struct Handle {
    ended: watch::Sender<bool>,
    wanted: watch::Sender<Option<Service>>,
    wishes: mpsc::Sender<Wish>,
    state: watch::Receiver<State>,
    service: watch::Receiver<ServiceState>,
    way: watch::Receiver<Way>,
}

impl fmt::Debug for Tor {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.debug_struct("Tor").field("state", &*self.0.state.borrow()).finish_non_exhaustive()
    }
}

impl Tor {
    /// Begins to look for a Tor, or to start one, and sees to it from then on.
    ///
    /// # Panics
    /// Outside a tokio runtime with timers and sockets.
    pub fn start(options: Options) -> Self {
        Self::start_with(options, System::new(), Times::USUAL)
    }

    pub(crate) fn start_with(options: Options, system: System, times: Times) -> Self {
        let (ended, ends) = watch::channel(false);
        let (wanted, wants) = watch::channel(None);
        let (wishes, asked) = mpsc::channel(WISHES_MAX);
        let (state, now) = watch::channel(State::Looking);
        let (service, service_now) = watch::channel(ServiceState::None);
        let (way, way_now) = watch::channel(Way::Looking);
        let board = Board { state, service, way };
        let keeper =
            Keeper { options, system, times, board, wishes: Wishes { service: wants, asked } };
        tokio::spawn(keeper.keep(ends));
        let (state, service, way) = (now, service_now, way_now);
        Self(Arc::new(Handle { ended, wanted, wishes, state, service, way }))
    }

    /// How it stands, now and after each change.
    pub fn state(&self) -> watch::Receiver<State> {
        self.0.state.clone()
    }

    /// How it stands with the service, now and after each change.
    pub fn service(&self) -> watch::Receiver<ServiceState> {
        self.0.service.clone()
    }

    /// A stream to a host, or to a relay's onion service. One that is asked for while Tor is
    /// starting waits for it.
    ///
    /// # Errors
    /// Why there is none. It takes up to 120 s (TOR-21) where Tor does not say so before.
    pub async fn connect(
        &self,
        to: &Destination,
        credentials: &Credentials,
    ) -> Result<Stream, ConnectError> {
        let connected = async {
            let (socks, _) = self.way().await?;
            self.through(&socks, to, credentials).await
        };
        time::timeout(CONNECT_MAX, connected).await.unwrap_or(Err(ConnectError::TimedOut))
    }

    /// A stream to an onion service that opens to `client_secret` (X25519) alone (TOR-50).
    ///
    /// # Errors
    /// As [`Tor::connect`]; [`ConnectError::NoTor`] also where Tor's control port does not let
    /// this program in.
    pub async fn connect_as(
        &self,
        to: &Destination,
        credentials: &Credentials,
        client_secret: &Zeroizing<[u8; 32]>,
    ) -> Result<Stream, ConnectError> {
        let connected = async {
            let (socks, control) = self.way().await?;
            let control = control.ok_or(ConnectError::NoTor)?;
            // req: TOR-50
            give_key(&control, &to.host, client_secret).await?;
            let mut connected = self.through(&socks, to, credentials).await;
            if connected.as_ref().is_err_and(|error| *error == ConnectError::NotAllowed) {
                // Something wiped the key in between.
                give_key(&control, &to.host, client_secret).await?;
                connected = self.through(&socks, to, credentials).await;
            }
            take_key_back(&control, &to.host).await;
            connected
        };
        time::timeout(CONNECT_MAX, connected).await.unwrap_or(Err(ConnectError::TimedOut))
    }

    /// The onion service that is wanted from now on, in place of the one before.
    pub fn offer(&self, service: Option<Service>) {
        self.0.wanted.send_if_modified(|wanted| {
            let is_new = *wanted != service;
            *wanted = service;
            is_new
        });
    }

    /// Has Tor look for the own service's descriptor, where others look for it (TOR-52). That
    /// it is there does not say yet that the service is reached.
    pub async fn is_service_found(&self) -> bool {
        let (answer, answered) = oneshot::channel();
        if self.0.wishes.send(Wish::Find(answer)).await.is_err() {
            return false;
        }
        matches!(time::timeout(FIND_MAX, answered).await, Ok(Ok(true)))
    }

    /// Adds the service again, under the same name: others do not find or not reach it.
    pub fn offer_again(&self) {
        self.wish(Wish::Announce);
    }

    /// To be called when the network is another one, when the machine has slept, and when a
    /// person wants it: what waits for a better moment is tried at once.
    pub fn look_again(&self) {
        self.wish(Wish::LookAgain);
    }

    /// Ends it, a private Tor too, and returns when that is gone.
    pub async fn stop(&self) {
        self.0.ended.send_replace(true);
        let mut state = self.state();
        while state.changed().await.is_ok() {}
    }

    /// Tor's ports, once they are known.
    async fn way(&self) -> Result<(PortAddress, Option<Control>), ConnectError> {
        let mut way = self.0.way.clone();
        let known = way.wait_for(|way| !matches!(way, Way::Looking)).await;
        match known.as_deref() {
            Ok(Way::Here { socks, control }) => Ok((socks.clone(), control.clone())),
            _ => Err(ConnectError::NoTor),
        }
    }

    async fn through(
        &self,
        socks: &PortAddress,
        to: &Destination,
        credentials: &Credentials,
    ) -> Result<Stream, ConnectError> {
        let connected = socks::connect(socks, to, credentials).await;
        match &connected {
            Ok(_) if !matches!(*self.0.state.borrow(), State::Working { .. }) => {
                self.wish(Wish::Connected);
            }
            // req: TOR-27
            Err(ConnectError::NoTor) => self.wish(Wish::NotReached),
            _ => {}
        }
        connected
    }

    fn wish(&self, wish: Wish) {
        if self.0.wishes.try_send(wish).is_err() {
            tracing::trace!("the Tor supervisor's request queue is full");
        }
    }
}

/// Tor forgets client keys whenever its configuration is read anew.
async fn give_key(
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
    match control.ask(command).await {
        Ok(_) => Ok(()),
        Err(error) => {
            tracing::debug!(%error, "cannot add a client authorisation key to Tor");
            Err(ConnectError::NoTor)
        }
    }
}

/// Others who use the same Tor have no business with the key. What is open stays so.
async fn take_key_back(control: &Control, host: &str) {
    if let Some(name) = service_name(host).filter(|_| control.is_of_others())
        && let Err(error) = control.ask(format!("ONION_CLIENT_AUTH_REMOVE {name}")).await
    {
        tracing::debug!(%error, "cannot remove a client authorisation key from Tor");
    }
}

/// The name as the control port has it. Nothing else may get into a command.
fn service_name(host: &str) -> Option<&str> {
    host.strip_suffix(".onion").filter(|_| onion_name::to_key(host).is_some())
}

#[cfg(all(test, unix))]
mod tests;
