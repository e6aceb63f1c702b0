//! Uniform access to a node, either already running or started in this process.

use std::path::Path;
use std::time::{Duration, Instant};

use tokio::sync::mpsc;
use tortalk_node::control::claims;
use tortalk_node::control::client::{Client, ClientError};
use tortalk_node::control::event::EventLine;
use tortalk_node::control::protocol::{
    ContactLine, ContactProblem, DirectLink, ErrorKind, NoRoute, Request, RequestError, Response,
    Routes, Safety,
};
use tortalk_node::profile::{OpenError, Profile, migration_progress};
use tortalk_node::{Control, Events, LockError, Network, Node, NodeError, NodeOptions, StartError};

use crate::profiles::{self, NoPassphrase, OpenProfileError, Passphrase, PassphraseAttempt};

pub use tortalk_node::profile::MigrationProgress;

/// The maximum wait while another process holds the profile. A starting node opens its socket
/// within this time, unless it is converting an old database, which does not count.
const IN_USE_FOR: Duration = Duration::from_secs(3);
/// The polling interval for the profile lock and the socket.
const POLL_INTERVAL: Duration = Duration::from_millis(20);

/// A session with a node. Several tasks may make requests concurrently.
#[derive(Debug)]
#[cfg_attr(windows, expect(clippy::large_enum_variant, reason = "a process has one session"))]
pub enum Session {
    /// A node that runs in another process.
    Running(Client),
    /// An in-process node, which stops with the session.
    Own(Node),
}

/// The capabilities of a node started in this process.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Reach {
    /// Profile access only, with no network.
    Profile,
    /// The node listens, discovers peers and serves other clients.
    Network,
}

/// An error in a session.
#[derive(Debug, thiserror::Error)]
#[non_exhaustive]
pub enum SessionError {
    /// The profile could not be opened.
    #[error(transparent)]
    Open(#[from] OpenProfileError),
    /// No node could be started on it.
    #[error(transparent)]
    Start(#[from] StartError),
    /// The node rejected the request. Nothing has changed.
    #[error(transparent)]
    Refused(#[from] RequestError),
    /// Communication with the running node failed.
    #[error(transparent)]
    Client(ClientError),
    /// The in-process node stopped with an error.
    #[error(transparent)]
    Ended(#[from] NodeError),
}

impl SessionError {
    /// Returns the error kind if the node rejected the request.
    pub const fn kind(&self) -> Option<ErrorKind> {
        match self {
            Self::Refused(error) => Some(error.kind),
            _ => None,
        }
    }
}

impl From<ClientError> for SessionError {
    fn from(error: ClientError) -> Self {
        match error {
            ClientError::Refused(error) => Self::Refused(error),
            error => Self::Client(error),
        }
    }
}

impl Session {
    /// Finds the node that runs on the profile in `dir`, or starts one. `ask` is as
    /// in [`profiles::open`].
    ///
    /// # Errors
    /// See [`SessionError`].
    pub async fn open(
        dir: &Path,
        reach: Reach,
        ask: impl FnMut(PassphraseAttempt) -> Result<Passphrase, NoPassphrase>,
    ) -> Result<Self, SessionError> {
        Self::open_with(dir, reach, &mut None, ask).await
    }

    /// As [`Session::open`], but stores the correct passphrase in `known` for callers that must
    /// reopen the profile.
    ///
    /// # Errors
    ///
    /// See [`SessionError`].
    pub async fn open_with(
        dir: &Path,
        reach: Reach,
        known: &mut Option<Passphrase>,
        ask: impl FnMut(PassphraseAttempt) -> Result<Passphrase, NoPassphrase>,
    ) -> Result<Self, SessionError> {
        Self::open_with_progress(dir, reach, known, ask, |_| {}).await
    }

    /// As [`Session::open_with`], and calls `progress` while this process or another converts a
    /// database from an older version.
    ///
    /// # Errors
    ///
    /// See [`SessionError`].
    pub async fn open_with_progress(
        dir: &Path,
        reach: Reach,
        known: &mut Option<Passphrase>,
        ask: impl FnMut(PassphraseAttempt) -> Result<Passphrase, NoPassphrase>,
        mut progress: impl FnMut(MigrationProgress) + Send + 'static,
    ) -> Result<Self, SessionError> {
        match find_with(dir, known, ask, &mut progress).await? {
            Found::Node(client) => Ok(Self::Running(client)),
            Found::Profile(profile) => Self::start_with_progress(*profile, reach, progress).await,
        }
    }

    /// Starts a node on a profile that is open.
    ///
    /// # Errors
    /// [`SessionError::Start`]
    pub async fn start(profile: Profile, reach: Reach) -> Result<Self, SessionError> {
        Self::start_with_progress(profile, reach, |_| {}).await
    }

    /// As [`Session::start`], and calls `progress` on another thread while a database from an older
    /// version is converted.
    ///
    /// # Errors
    /// [`SessionError::Start`]
    pub async fn start_with_progress(
        profile: Profile,
        reach: Reach,
        progress: impl FnMut(MigrationProgress) + Send + 'static,
    ) -> Result<Self, SessionError> {
        let options = match reach {
            Reach::Profile => NodeOptions {
                network: Network::Off,
                control: Control::Off,
                ..NodeOptions::default()
            },
            Reach::Network => NodeOptions::default(),
        };
        Ok(Self::Own(Node::start_with_progress(profile, options, progress).await?))
    }

    /// Runs `work` with the session, then closes it.
    ///
    /// # Errors
    ///
    /// Those of `work`, then those of [`Session::close`].
    pub async fn with<T, E: From<SessionError>>(
        self,
        work: impl AsyncFnOnce(&Self) -> Result<T, E>,
    ) -> Result<T, E> {
        let result = work(&self).await;
        let closed = self.close().await;
        let value = result?;
        closed?;
        Ok(value)
    }

    /// Returns true if the node runs in another process and outlives the session.
    pub const fn is_running(&self) -> bool {
        matches!(self, Self::Running(_))
    }

    /// Returns the number of event subscribers of an in-process node, across all processes. Returns
    /// 0 for a node in another process.
    pub fn listeners(&self) -> usize {
        match self {
            Self::Running(_) => 0,
            Self::Own(node) => node.listeners(),
        }
    }

    /// Sends a request and waits for the response.
    ///
    /// # Errors
    ///
    /// [`SessionError::Refused`], or [`SessionError::Client`] if the running node is gone.
    pub async fn request(&self, request: Request) -> Result<Response, SessionError> {
        match self {
            Self::Running(client) => Ok(client.request(request).await?),
            Self::Own(node) => Ok(node.handle().request(request).await?),
        }
    }

    /// Returns the state of Safety, or `None` if the node is too old to support it.
    ///
    /// # Errors
    ///
    /// As [`Session::request`].
    pub async fn safety(&self) -> Result<Option<Safety>, SessionError> {
        match self.request(Request::Safety).await {
            Ok(Response::Safety(safety)) => Ok(Some(*safety)),
            Ok(_) => Err(ClientError::Answer.into()),
            Err(error) if error.kind() == Some(ErrorKind::BadRequest) => Ok(None),
            Err(error) => Err(error),
        }
    }

    /// Returns the contacts whom messages may not reach. Empty if the node is too old to tell.
    ///
    /// # Errors
    ///
    /// As [`Session::request`].
    pub async fn problems(&self) -> Result<Vec<ContactProblem>, SessionError> {
        match self.request(Request::Problems).await {
            Ok(Response::Problems { problems }) => Ok(problems),
            Ok(_) => Err(ClientError::Answer.into()),
            Err(error) if error.kind() == Some(ErrorKind::BadRequest) => Ok(Vec::new()),
            Err(error) => Err(error),
        }
    }

    /// Returns the routes to and from the node, or `None` if it is too old to tell.
    ///
    /// # Errors
    ///
    /// As [`Session::request`].
    pub async fn routes(&self) -> Result<Option<Routes>, SessionError> {
        match self.request(Request::Routes).await {
            Ok(Response::Routes(routes)) => Ok(Some(routes)),
            Ok(_) => Err(ClientError::Answer.into()),
            Err(error) if error.kind() == Some(ErrorKind::BadRequest) => Ok(None),
            Err(error) => Err(error),
        }
    }

    /// Returns why something waits for this contact without a route, if the node can tell.
    pub async fn no_route(&self, identity: &str) -> Option<NoRoute> {
        self.routes().await.ok()??.waiting.into_iter().find(|one| one.identity == identity)
    }

    /// Returns the state of direct links with each contact. Empty if the node is too old for them.
    ///
    /// # Errors
    ///
    /// As [`Session::request`].
    pub async fn direct_links(&self) -> Result<Vec<DirectLink>, SessionError> {
        match self.request(Request::DirectLinks).await {
            Ok(Response::DirectLinks { links }) => Ok(links),
            Ok(_) => Err(ClientError::Answer.into()),
            Err(error) if error.kind() == Some(ErrorKind::BadRequest) => Ok(Vec::new()),
            Err(error) => Err(error),
        }
    }

    /// Lists the contacts whom a second identity has claimed to succeed, until the user next
    /// verifies their safety number.
    ///
    /// # Errors
    ///
    /// As [`Session::request`].
    pub async fn claimed_contacts(&self) -> Result<Vec<ContactLine>, SessionError> {
        let claimed = claims::identities(&self.request(claims::request()).await?);
        if claimed.is_empty() {
            return Ok(Vec::new());
        }
        let Response::Contacts { mut contacts } = self.request(Request::Contacts).await? else {
            return Err(ClientError::Answer.into());
        };
        contacts.retain(|contact| claimed.contains(&contact.identity));
        Ok(contacts)
    }

    /// Subscribes to events. A slow consumer blocks nothing and is told how many it missed. A
    /// session with another process's node has one stream, and a new one ends the previous.
    ///
    /// # Errors
    ///
    /// As [`Session::request`].
    pub async fn events(&self) -> Result<EventStream, SessionError> {
        Ok(match self {
            Self::Running(client) => EventStream::Running(client.events().await?),
            Self::Own(node) => EventStream::Own(node.handle().events()),
        })
    }

    /// Stops an in-process node and waits for it.
    ///
    /// # Errors
    ///
    /// [`SessionError::Ended`]
    pub async fn close(self) -> Result<(), SessionError> {
        match self {
            Self::Running(_) => Ok(()),
            Self::Own(node) => Ok(node.stop().await?),
        }
    }
}

/// The result of looking for a node on a profile.
#[derive(Debug)]
pub enum Found {
    /// A running node.
    Node(Client),
    /// No node is running, so this process has locked the profile.
    Profile(Box<Profile>),
}

/// Connects to the running node, or opens the profile. `ask` is as in [`profiles::open`].
///
/// # Errors
///
/// [`SessionError::Open`], or [`SessionError::Client`] if a node is running but unreachable.
pub async fn find(
    dir: &Path,
    ask: impl FnMut(PassphraseAttempt) -> Result<Passphrase, NoPassphrase>,
) -> Result<Found, SessionError> {
    find_with(dir, &mut None, ask, &mut |_| {}).await
}

async fn find_with(
    dir: &Path,
    known: &mut Option<Passphrase>,
    mut ask: impl FnMut(PassphraseAttempt) -> Result<Passphrase, NoPassphrase>,
    progress: &mut (dyn FnMut(MigrationProgress) + Send),
) -> Result<Found, SessionError> {
    let mut began = Instant::now();
    loop {
        match Client::connect(dir).await {
            Ok(client) => return Ok(Found::Node(client)),
            Err(ClientError::NotRunning) => {}
            Err(error) => return Err(error.into()),
        }
        match profiles::open_with(dir, known, &mut ask) {
            Ok(profile) => return Ok(Found::Profile(Box::new(profile))),
            Err(OpenProfileError::Open(OpenError::Lock(LockError::InUse { .. })))
                if let Some(converted) = migration_progress(dir) =>
            {
                progress(converted);
                began = Instant::now();
            }
            // A node that is starting or stopping, or a short command.
            Err(OpenProfileError::Open(OpenError::Lock(LockError::InUse { .. })))
                if began.elapsed() < IN_USE_FOR => {}
            Err(error) => return Err(error.into()),
        }
        tokio::time::sleep(POLL_INTERVAL).await;
    }
}

/// A node's event stream.
#[derive(Debug)]
pub enum EventStream {
    /// From a node in another process.
    Running(mpsc::Receiver<EventLine>),
    /// From an in-process node.
    Own(Events),
}

impl EventStream {
    /// Returns the next event, or `None` once the node is gone. Cancel safe.
    pub async fn next(&mut self) -> Option<EventLine> {
        match self {
            Self::Running(events) => events.recv().await,
            Self::Own(events) => events.next().await,
        }
    }
}
