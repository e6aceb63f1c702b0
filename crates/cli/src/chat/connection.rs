//! The chat's connection to a node.
//!
//! The node may belong to another process, such as a second chat or the desktop app, and exit with
//! it. The conversation then continues with the next node, or with an embedded one.

use std::path::PathBuf;
use std::time::{Duration, Instant};

use tokio::task::JoinHandle;
use tortalk_client::profiles::{OpenProfileError, Passphrase, given};
use tortalk_client::session::{EventStream, Reach, Session, SessionError};
use tortalk_node::control::client::{Client, ClientError};
use tortalk_node::control::event::{EventLine, NodeEvent};
use tortalk_node::control::protocol::{ChatView, ErrorKind, MessageLine, Request, Response};
use tortalk_node::profile::{ProtectedBy, protection};

use crate::context::Context;
use crate::exit::Failure;
use crate::lines::carriers_of;
use crate::output::warn;
use crate::system::stop_signal;
use crate::{items, passphrase};

/// Grace period for another process to start a node. A restarting service could not start next to
/// an embedded node.
const TAKEOVER_DELAY: Duration = Duration::from_secs(1);
/// Polling interval for another node.
const POLL_INTERVAL: Duration = Duration::from_millis(50);
/// Polling interval for waits that may last days.
const SLOW_POLL_INTERVAL: Duration = Duration::from_millis(500);

pub(super) struct NodeConnection<'c> {
    pub(super) context: &'c Context,
    node: Option<Node>,
    /// The reconnection task, while there is no node.
    opening: Option<JoinHandle<Result<Node, SessionError>>>,
    /// True if an embedded node that other clients use should outlive this chat.
    pub(super) stays: bool,
}

struct Node {
    session: Session,
    events: EventStream,
}

/// A node event or a change in the connection.
pub(super) enum ConnectionEvent {
    Event(EventLine),
    /// A node is available again. Events in between were lost.
    Reconnected,
    /// No node is running, and starting one needs a passphrase.
    Locked,
}

/// The reason that a request failed.
pub(super) enum RequestFailure {
    /// No node is available. [`NodeConnection::next`] reports when one is.
    Disconnected,
    Failed(Failure),
}

impl From<Failure> for RequestFailure {
    fn from(failure: Failure) -> Self {
        Self::Failed(failure)
    }
}

impl From<SessionError> for RequestFailure {
    fn from(error: SessionError) -> Self {
        match error {
            SessionError::Client(ClientError::Broken(_)) => Self::Disconnected,
            error if error.kind() == Some(ErrorKind::Stopping) => Self::Disconnected,
            error => Self::Failed(error.into()),
        }
    }
}

impl<'c> NodeConnection<'c> {
    /// Connects to the running node, or starts one.
    pub(super) async fn open(context: &'c Context) -> Result<Self, Failure> {
        let session = context.session(Reach::Network, &mut None).await?;
        let events = session.events().await?;
        Ok(Self { context, node: Some(Node { session, events }), opening: None, stays: false })
    }

    /// True if another process runs the node, which then outlives this one.
    pub(super) fn is_running(&self) -> bool {
        self.node.as_ref().is_some_and(|node| node.session.is_running())
    }

    pub(super) fn session(&self) -> Option<&Session> {
        self.node.as_ref().map(|node| &node.session)
    }

    pub(super) async fn request(&self, request: Request) -> Result<Response, RequestFailure> {
        let Some(node) = &self.node else { return Err(RequestFailure::Disconnected) };
        Ok(node.session.request(request).await?)
    }

    pub(super) async fn view(&self, identity: &str) -> Result<ChatView, RequestFailure> {
        let node = self.node.as_ref().ok_or(RequestFailure::Disconnected)?;
        Ok(tortalk_client::views::fetch(&node.session, identity).await?)
    }

    /// Requests `timeline` or `item`, also from a node of an older version.
    pub(super) async fn request_items(&self, request: Request) -> Result<Response, RequestFailure> {
        let Some(node) = &self.node else { return Err(RequestFailure::Disconnected) };
        Ok(items::request(&node.session, request).await?)
    }

    /// Adds the carriers to a message. If the request fails, it is shown without their names.
    pub(super) async fn name_carriers(&self, message: &mut MessageLine) {
        if let Some(request) = carriers_of(message)
            && let Ok(Response::Message { message: whole }) = self.request(request).await
        {
            message.evidence = whole.evidence;
        }
    }

    /// Waits for the next event. Cancel safe.
    pub(super) async fn next(&mut self) -> Result<ConnectionEvent, Failure> {
        if let Some(node) = &mut self.node {
            match node.events.next().await {
                Some(line) if line.event != NodeEvent::Stopped => {
                    return Ok(ConnectionEvent::Event(line));
                }
                _ if node.session.is_running() => self.node = None,
                _ => {
                    return Err(Failure::environment(
                        "torTalk has stopped: start it with `tortalk run`",
                    ));
                }
            }
        }
        let context = self.context;
        let opening = self.opening.get_or_insert_with(|| {
            // Only a regular file can be reread: stdin or another pipe has already been consumed.
            let file = context.passphrase_file.as_deref().filter(|file| file.is_file());
            let known = file.and_then(|file| passphrase::read(file).ok());
            let known = known.into_iter().flat_map(|(one, other)| [Some(one), other]).flatten();
            tokio::spawn(open(context.dir.clone(), known.collect()))
        });
        let opened = opening.await;
        self.opening = None;
        match opened {
            Ok(Ok(node)) => {
                self.node = Some(node);
                Ok(ConnectionEvent::Reconnected)
            }
            Ok(Err(SessionError::Open(
                OpenProfileError::NeedsPassphrase { .. } | OpenProfileError::WrongPassphrase { .. },
            ))) => {
                self.opening = Some(tokio::spawn(wait_for_other_node(context.dir.clone(), None)));
                Ok(ConnectionEvent::Locked)
            }
            Ok(Err(error)) => Err(error.into()),
            Err(error) => Err(Failure::environment(error.to_string())),
        }
    }

    /// Stops the node if it is embedded and no other client depends on it.
    pub(super) async fn close(self) -> Result<(), Failure> {
        let (dir, stays) = (&self.context.dir, self.stays);
        let mut node = self.node;
        if let Some(opening) = self.opening {
            opening.abort();
            // The task may already have finished.
            node = opening.await.ok().and_then(Result::ok);
        }
        match node {
            Some(Node { session, events }) => {
                drop(events);
                // Without a passphrase, the other clients can start their own node.
                if stays
                    && session.listeners() > 0
                    && protection(dir) == Ok(ProtectedBy::Passphrase)
                {
                    wait_for_others(&session).await?;
                }
                Ok(session.close().await?)
            }
            None => Ok(()),
        }
    }
}

/// Waits until no other client uses the embedded node, or a stop signal arrives.
async fn wait_for_others(session: &Session) -> Result<(), Failure> {
    let stop = stop_signal()?;
    tokio::pin!(stop);
    warn(
        "another client is using this torTalk process, which keeps running until that client \
         closes; press Ctrl-C to stop it now",
    );
    while session.listeners() > 0 {
        tokio::select! {
            () = tokio::time::sleep(SLOW_POLL_INTERVAL) => {}
            () = &mut stop => break,
        }
    }
    Ok(())
}

/// Connects to another process's node, or else starts an embedded one.
async fn open(dir: PathBuf, known: Vec<Passphrase>) -> Result<Node, SessionError> {
    match wait_for_other_node(dir.clone(), Some(Instant::now() + TAKEOVER_DELAY)).await {
        Err(SessionError::Client(ClientError::NotRunning)) => {}
        found => return found,
    }
    let session = Session::open(&dir, Reach::Network, given(known)).await?;
    let events = session.events().await?;
    Ok(Node { session, events })
}

/// Waits for another process's node, until the deadline or indefinitely.
async fn wait_for_other_node(dir: PathBuf, until: Option<Instant>) -> Result<Node, SessionError> {
    loop {
        let connecting = async {
            let session = Session::Running(Client::connect(&dir).await?);
            let events = session.events().await?;
            Ok(Node { session, events })
        };
        match connecting.await {
            // The exiting node may still have accepted the connection.
            Err(SessionError::Client(ClientError::NotRunning | ClientError::Broken(_))) => {}
            found => return found,
        }
        let pause = match until {
            Some(until) if until < Instant::now() => return Err(ClientError::NotRunning.into()),
            Some(_) => POLL_INTERVAL,
            None => SLOW_POLL_INTERVAL,
        };
        tokio::time::sleep(pause).await;
    }
}
