//! The node that a conversation goes through.
//!
//! It may be that of another program, a second chat or the window, and end with it. The
//! conversation goes on then: with the next node, or with one of its own.

use std::path::PathBuf;
use std::time::{Duration, Instant};

use tokio::task::JoinHandle;
use tortalk_client::profiles::{OpenProfileError, Passphrase, given};
use tortalk_client::session::{EventStream, Reach, Session, SessionError};
use tortalk_node::control::client::{Client, ClientError};
use tortalk_node::control::event::{EventLine, NodeEvent};
use tortalk_node::control::protocol::{ErrorKind, MessageLine, Request, Response};
use tortalk_node::profile::needs_passphrase;

use crate::context::Context;
use crate::exit::Failure;
use crate::lines::carriers_of;
use crate::output::warn;
use crate::passphrase;
use crate::system::stop_signal;

/// Whoever starts torTalk anew comes first: a service that is restarted would not start
/// beside a node of ours.
const OTHERS_FIRST: Duration = Duration::from_secs(1);
/// How often it is looked whether another node is there.
const LOOK_EVERY: Duration = Duration::from_millis(50);
/// The same where that may take days.
const LOOK_SOMETIMES: Duration = Duration::from_millis(500);

pub(super) struct Link<'c> {
    context: &'c Context,
    node: Option<Node>,
    /// While there is none.
    opening: Option<JoinHandle<Result<Node, SessionError>>>,
    /// Whether an own node that others use goes on when this chat is over.
    pub(super) stays: bool,
}

struct Node {
    session: Session,
    events: EventStream,
}

/// What comes from the node, or becomes of it.
pub(super) enum News {
    Event(EventLine),
    /// There is a node again. What happened meanwhile was not told.
    Back,
    /// There is none, and a passphrase would be needed to start one.
    Locked,
}

/// Why a request was not answered.
pub(super) enum Trouble {
    /// There is no node at the moment: [`Link::next`] tells when there is.
    Gone,
    Failed(Failure),
}

impl From<Failure> for Trouble {
    fn from(failure: Failure) -> Self {
        Self::Failed(failure)
    }
}

impl<'c> Link<'c> {
    /// Finds the node that runs, or starts one.
    pub(super) async fn open(context: &'c Context) -> Result<Self, Failure> {
        let session = Session::open(&context.dir, Reach::Network, context.asking()).await?;
        let events = session.events().await?;
        Ok(Self { context, node: Some(Node { session, events }), opening: None, stays: false })
    }

    /// Whether the node is another program's, and stays when this one ends.
    pub(super) fn is_running(&self) -> bool {
        self.node.as_ref().is_some_and(|node| node.session.is_running())
    }

    pub(super) async fn request(&self, request: Request) -> Result<Response, Trouble> {
        let Some(node) = &self.node else { return Err(Trouble::Gone) };
        node.session.request(request).await.map_err(|error| match error {
            SessionError::Client(ClientError::Broken(_)) => Trouble::Gone,
            error if error.kind() == Some(ErrorKind::Stopping) => Trouble::Gone,
            error => Trouble::Failed(error.into()),
        })
    }

    /// Adds who has a message with them. Without an answer it is shown without names.
    pub(super) async fn name_carriers(&self, message: &mut MessageLine) {
        if let Some(request) = carriers_of(message)
            && let Ok(Response::Message { message: whole }) = self.request(request).await
        {
            message.evidence = whole.evidence;
        }
    }

    /// What happens next. Nothing is lost when the future is dropped.
    pub(super) async fn next(&mut self) -> Result<News, Failure> {
        if let Some(node) = &mut self.node {
            match node.events.next().await {
                Some(line) if line.event != NodeEvent::Stopped => return Ok(News::Event(line)),
                _ if node.session.is_running() => self.node = None,
                _ => {
                    return Err(Failure::world("torTalk has stopped: start it with `tortalk run`"));
                }
            }
        }
        let context = self.context;
        let opening = self.opening.get_or_insert_with(|| {
            // Standard input, or another pipe, has been read to the end of the passphrase.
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
                Ok(News::Back)
            }
            Ok(Err(SessionError::Open(
                OpenProfileError::NeedsPassphrase { .. } | OpenProfileError::WrongPassphrase { .. },
            ))) => {
                self.opening = Some(tokio::spawn(another(context.dir.clone(), None)));
                Ok(News::Locked)
            }
            Ok(Err(error)) => Err(error.into()),
            Err(error) => Err(Failure::world(error.to_string())),
        }
    }

    /// Ends the node if it is this process's own, and nobody depends on it.
    pub(super) async fn close(self) -> Result<(), Failure> {
        let (dir, stays) = (&self.context.dir, self.stays);
        let mut node = self.node;
        if let Some(opening) = self.opening {
            opening.abort();
            // It may have been done already.
            node = opening.await.ok().and_then(Result::ok);
        }
        match node {
            Some(Node { session, events }) => {
                drop(events);
                // Without one the others start a node of their own.
                if stays && session.listeners() > 0 && needs_passphrase(dir).unwrap_or(false) {
                    wait_for_others(&session).await?;
                }
                Ok(session.close().await?)
            }
            None => Ok(()),
        }
    }
}

/// Waits until no other program uses our node, or somebody wants an end.
async fn wait_for_others(session: &Session) -> Result<(), Failure> {
    let stop = stop_signal()?;
    tokio::pin!(stop);
    warn(
        "another client is using this torTalk process, which keeps running until that client \
         closes; press Ctrl-C to stop it now",
    );
    while session.listeners() > 0 {
        tokio::select! {
            () = tokio::time::sleep(LOOK_SOMETIMES) => {}
            () = &mut stop => break,
        }
    }
    Ok(())
}

/// The next node of another program, or one of our own.
async fn open(dir: PathBuf, known: Vec<Passphrase>) -> Result<Node, SessionError> {
    match another(dir.clone(), Some(Instant::now() + OTHERS_FIRST)).await {
        Err(SessionError::Client(ClientError::NotRunning)) => {}
        found => return found,
    }
    let session = Session::open(&dir, Reach::Network, given(known)).await?;
    let events = session.events().await?;
    Ok(Node { session, events })
}

/// The next node of another program, waited for until then or for ever.
async fn another(dir: PathBuf, until: Option<Instant>) -> Result<Node, SessionError> {
    loop {
        let connecting = async {
            let session = Session::Running(Client::connect(&dir).await?);
            let events = session.events().await?;
            Ok(Node { session, events })
        };
        match connecting.await {
            // The one that ends may still have taken the connection.
            Err(SessionError::Client(ClientError::NotRunning | ClientError::Broken(_))) => {}
            found => return found,
        }
        let pause = match until {
            Some(until) if until < Instant::now() => return Err(ClientError::NotRunning.into()),
            Some(_) => LOOK_EVERY,
            None => LOOK_SOMETIMES,
        };
        tokio::time::sleep(pause).await;
    }
}
