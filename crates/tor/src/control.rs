//! A client for Tor's control port: commands, replies, events and liveness.
//!
//! Tor replies to commands in order, with events interleaved. One task does the I/O, and a
//! [`Control`] passes commands to it. The task ends when the connection closes or a command times
//! out, because a hung Tor accepts connections but never replies.

mod cookie;
pub(crate) mod message;
pub(crate) mod text;

use std::collections::VecDeque;
use std::fs::File;
use std::io::{self, Read as _};
use std::path::{Path, PathBuf};
use std::time::Duration;

use data_encoding::HEXUPPER_PERMISSIVE as HEX;
use tokio::io::{AsyncReadExt as _, AsyncWriteExt as _};
use tokio::sync::{mpsc, oneshot};
use tokio::time::{self, MissedTickBehavior};
use zeroize::Zeroizing;

use self::cookie::{COOKIE_BYTES, Proof};
use self::message::{Message, Reader};
use crate::PortAddress;
use crate::socks::Stream;

/// Maximum commands in flight. Further ones wait before being sent.
const WAITING_MAX: usize = 64;
/// Capacity of the event queue. Tor sends few events, and lost state is queried again.
const EVENTS_MAX: usize = 1024;
/// The reply timeout is counted in this many ticks, so that a suspended host or stopped process
/// costs only one tick.
const STEPS: u32 = 30;

/// The commands allowed on a shared Tor.
const SHARED_TOR_COMMANDS: &[&str] = &[
    "PROTOCOLINFO",
    "AUTHCHALLENGE",
    "AUTHENTICATE",
    "GETINFO",
    "SETEVENTS",
    "ADD_ONION",
    "DEL_ONION",
    "ONION_CLIENT_AUTH_ADD",
    "ONION_CLIENT_AUTH_REMOVE",
    "HSFETCH",
    "QUIT",
];

/// The ownership of a Tor.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum TorOwnership {
    /// Started by this process and used only by it.
    Own,
    /// Shared with other users.
    Shared,
}

/// The reason a command failed.
#[derive(Debug, Clone, PartialEq, Eq, thiserror::Error)]
pub(crate) enum ControlError {
    /// The control port is unreachable.
    #[error("cannot connect to Tor's control port ({0})")]
    Unreachable(io::ErrorKind),
    /// Authentication failed.
    #[error("cannot authenticate to Tor's control port ({0})")]
    AuthFailed(String),
    /// The command is not allowed on this Tor.
    #[error("this command is not allowed on a shared Tor")]
    NotAllowed,
    /// Tor rejected the command.
    #[error("Tor rejected the command: {code} {said}")]
    Refused {
        /// The control protocol's status code.
        code: u16,
        /// Tor's message.
        said: String,
    },
    /// The connection has closed, or Tor is hung.
    #[error("the connection to Tor's control port is closed")]
    Closed,
}

impl ControlError {
    /// Returns true if a filter in front of the control port has rejected the command.
    pub(crate) const fn is_filtered(&self) -> bool {
        matches!(self, Self::Refused { code: 510, .. })
    }
}

/// A control port connection. Clones share it.
#[derive(Debug, Clone)]
pub(crate) struct Control {
    commands: mpsc::Sender<PendingCommand>,
    ownership: TorOwnership,
}

/// The event stream of a [`Control`].
#[derive(Debug)]
pub(crate) struct Events(mpsc::Receiver<Message>);

#[derive(Debug)]
struct PendingCommand {
    /// The command, including its line ending.
    line: Zeroizing<String>,
    answer: oneshot::Sender<Message>,
}

impl Control {
    /// Connects and authenticates. `cookie` is the required path of Tor's cookie file, if known.
    /// Otherwise the path that Tor reports is used.
    pub(crate) async fn open(
        at: &PortAddress,
        whose: TorOwnership,
        cookie: Option<&Path>,
        patience: Duration,
    ) -> Result<(Self, Events), ControlError> {
        let stream = time::timeout(patience, at.open())
            .await
            .map_err(|_| ControlError::Unreachable(io::ErrorKind::TimedOut))?
            .map_err(|error| ControlError::Unreachable(error.kind()))?;
        let (asks, asked) = mpsc::channel(WAITING_MAX);
        let (events, heard) = mpsc::channel(EVENTS_MAX);
        tokio::spawn(async move {
            let end = run_connection(stream, asked, &events, patience).await;
            tracing::debug!(?end, "the connection to Tor's control port is closed");
        });
        let control = Self { commands: asks, ownership: whose };
        control.authenticate(cookie).await?;
        Ok((control, Events(heard)))
    }

    /// Sends a command and waits for the reply.
    pub(crate) async fn command(
        &self,
        command: impl Into<Zeroizing<String>>,
    ) -> Result<Message, ControlError> {
        let mut line = command.into();
        let verb = line.split(' ').next().unwrap_or_default();
        // req: TOR-57
        if self.ownership == TorOwnership::Shared && !SHARED_TOR_COMMANDS.contains(&verb) {
            return Err(ControlError::NotAllowed);
        }
        // Guard against command injection. External input was already validated on entry.
        if line.contains(['\r', '\n']) {
            return Err(ControlError::Refused {
                code: 512,
                said: "a command must be a single line".into(),
            });
        }
        line.push_str("\r\n");
        let (answer, answered) = oneshot::channel();
        self.commands
            .send(PendingCommand { line, answer })
            .await
            .map_err(|_| ControlError::Closed)?;
        let message = answered.await.map_err(|_| ControlError::Closed)?;
        if message.is_success() {
            Ok(message)
        } else {
            Err(ControlError::Refused { code: message.code, said: message.last().into() })
        }
    }

    /// Returns the `GETINFO` value of one key.
    pub(crate) async fn info(&self, key: &str) -> Result<String, ControlError> {
        let answer = self.command(format!("GETINFO {key}")).await?;
        Ok(answer.value(key).unwrap_or_default().to_owned())
    }

    /// Returns true if this Tor is shared with other users.
    pub(crate) fn is_shared(&self) -> bool {
        self.ownership == TorOwnership::Shared
    }

    async fn authenticate(&self, cookie: Option<&Path>) -> Result<(), ControlError> {
        let info = self.command("PROTOCOLINFO 1".to_owned()).await?;
        let auth = info.lines.iter().find(|line| line.starts_with("AUTH "));
        let auth = auth.map_or("", String::as_str);
        let methods = text::named(auth, "METHODS").unwrap_or_default();
        let has = |method| methods.split(',').any(|known| known == method);
        let proof = if has("SAFECOOKIE") {
            let path = match cookie {
                Some(path) => path.to_owned(),
                None => {
                    cookie_file(auth).ok_or_else(|| refusal("it did not name a cookie file"))?
                }
            };
            let cookie = read_cookie(&path)
                .map_err(|error| refusal(&format!("cannot read its cookie file: {error}")))?;
            HEX.encode(&self.prove(cookie).await?)
        } else if has("NULL") {
            String::new()
        } else {
            return Err(refusal("it requires a password"));
        };
        match self.command(format!("AUTHENTICATE {proof}").trim_end().to_owned()).await {
            Err(ControlError::Refused { said, .. }) => Err(ControlError::AuthFailed(said)),
            other => other.map(drop),
        }
    }

    async fn prove(&self, cookie: Zeroizing<[u8; COOKIE_BYTES]>) -> Result<[u8; 32], ControlError> {
        let mut ours = [0; COOKIE_BYTES];
        getrandom::fill(&mut ours)
            .map_err(|_| refusal("the system random number generator failed"))?;
        let nonce = HEX.encode(&ours);
        let answer = self.command(format!("AUTHCHALLENGE SAFECOOKIE {nonce}")).await?;
        let of = |name| {
            let value = text::named(answer.last(), name)?;
            HEX.decode(value.as_bytes()).ok()
        };
        let proof = Proof::new(cookie, ours, of("SERVERNONCE").unwrap_or_default());
        if !proof.verify_server_hash(&of("SERVERHASH").unwrap_or_default()) {
            return Err(refusal("its proof does not match the cookie"));
        }
        Ok(proof.client_hash())
    }
}

impl Events {
    /// Returns the next event, or `None` if the connection has closed or Tor is hung.
    pub(crate) async fn next(&mut self) -> Option<Message> {
        self.0.recv().await
    }

    /// Returns an already queued event without waiting.
    pub(crate) fn try_next(&mut self) -> Option<Message> {
        self.0.try_recv().ok()
    }
}

fn refusal(why: &str) -> ControlError {
    ControlError::AuthFailed(why.to_owned())
}

fn cookie_file(auth: &str) -> Option<PathBuf> {
    let mut words = text::words(auth).into_iter();
    let value = words.find(|word| word.name.as_deref() == Some("COOKIEFILE"))?.value;
    #[cfg(unix)]
    return Some(std::os::unix::ffi::OsStringExt::from_vec(value))
        .map(|path: std::ffi::OsString| path.into());
    #[cfg(not(unix))]
    return String::from_utf8(value).ok().map(PathBuf::from);
}

/// The server chooses the path. It could name any file, to test guesses at its first bytes, or a
/// pipe, which would block us.
fn read_cookie(path: &Path) -> io::Result<Zeroizing<[u8; COOKIE_BYTES]>> {
    let metadata = path.metadata()?;
    // req: TOR-57
    if !metadata.is_file() || metadata.len() != COOKIE_BYTES as u64 {
        return Err(io::Error::other("it is not a file of exactly 32 bytes"));
    }
    let mut cookie = Zeroizing::new([0; COOKIE_BYTES]);
    File::open(path)?.read_exact(&mut *cookie)?;
    Ok(cookie)
}

/// The reason a connection ended.
#[derive(Debug)]
enum CloseReason {
    /// All handles were dropped.
    Unused,
    /// Tor closed it.
    Closed,
    /// A reply timed out.
    Hung,
    /// The server does not speak the control protocol.
    Garbled,
}

async fn run_connection(
    mut stream: Stream,
    mut asks: mpsc::Receiver<PendingCommand>,
    events: &mpsc::Sender<Message>,
    patience: Duration,
) -> CloseReason {
    let mut reader = Reader::default();
    let mut waiting = VecDeque::new();
    let mut buffer = vec![0; 4096];
    let mut steps = time::interval(patience / STEPS);
    steps.set_missed_tick_behavior(MissedTickBehavior::Delay);
    let mut silent = 0;
    loop {
        tokio::select! {
            biased;
            read = stream.read(&mut buffer) => {
                let Ok(read @ 1..) = read else { return CloseReason::Closed };
                let understood = reader.read(&buffer[..read], |message| {
                    if message.is_event() {
                        if events.try_send(message).is_err() {
                            tracing::debug!("dropped an event from Tor");
                        }
                    } else {
                        silent = 0;
                        if let Some(asked) = waiting.pop_front() {
                            answer(asked, message);
                        }
                    }
                });
                if understood.is_err() {
                    return CloseReason::Garbled;
                }
            }
            ask = asks.recv(), if waiting.len() < WAITING_MAX => {
                let Some(PendingCommand { line, answer }) = ask else { return CloseReason::Unused };
                if waiting.is_empty() {
                    silent = 0;
                }
                waiting.push_back(answer);
                match time::timeout(patience, stream.write_all(line.as_bytes())).await {
                    Ok(Ok(())) => {}
                    Ok(Err(_)) => return CloseReason::Closed,
                    Err(_) => return CloseReason::Hung,
                }
            }
            _ = steps.tick(), if !waiting.is_empty() => {
                silent += 1;
                // req: TOR-32
                if silent > STEPS {
                    return CloseReason::Hung;
                }
            }
        }
    }
}

fn answer(asked: oneshot::Sender<Message>, message: Message) {
    if asked.send(message).is_err() {
        tracing::trace!("discarded a reply from Tor: the caller is gone");
    }
}
