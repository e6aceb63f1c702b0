//! A fake Tor whose connections can be cut and inspected.

use std::io;
use std::net::SocketAddr;
use std::sync::{Arc, Mutex};

use tokio::io::{AsyncReadExt as _, AsyncWriteExt as _, DuplexStream};
use tokio::net::TcpStream;
use tokio::sync::{Notify, watch};
use tortalk_keys::relay::{Authority, RelayHost};
use tortalk_model::MailboxKey;
use tortalk_testkit::contains_bytes;
use tortalk_tor::socks::{ConnectError, Credentials};

use crate::egress::{Guarded, StreamGuard};
use crate::relays::Dialler;
use crate::relays::dial::{Dialling, Waiting};

#[derive(Clone)]
pub(super) struct FakeTor(Arc<Inner>);

struct Inner {
    is_used: bool,
    relay: SocketAddr,
    /// The target of onion services. Defaults to the relay.
    onions: Mutex<Option<SocketAddr>>,
    streams: Mutex<Vec<Arc<TorStream>>>,
    /// The behaviour for new connections.
    behaviour: Mutex<TorBehaviour>,
    /// The number of dials to refuse before the behaviour applies.
    refusals: Mutex<u32>,
    circuits: watch::Sender<u64>,
    works: watch::Sender<bool>,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum TorBehaviour {
    Connects,
    Refuses,
    RefusesOnions,
    /// Tor is unavailable.
    Unavailable,
}

/// One connection.
pub(super) struct TorStream {
    pub(super) dialled: Authority,
    pub(super) credentials: Credentials,
    /// The bytes the node has sent.
    sent: Mutex<Vec<u8>>,
    cut: Notify,
    open: watch::Sender<bool>,
}

impl TorStream {
    /// Returns true if the node mentioned this mailbox.
    pub(super) fn mentions(&self, mailbox: &MailboxKey) -> bool {
        contains_bytes(&self.sent.lock().unwrap(), mailbox.as_bytes())
    }

    pub(super) fn is_open(&self) -> bool {
        *self.open.borrow()
    }

    pub(super) fn cut(&self) {
        self.cut.notify_one();
    }

    /// Waits until either side closes the connection.
    pub(super) async fn ended(&self) {
        self.open.subscribe().wait_for(|open| !open).await.unwrap();
    }
}

/// A guard that signals as soon as the node closes its end.
struct NodesEnd(Arc<TorStream>);

impl StreamGuard<DuplexStream> for NodesEnd {}

impl Drop for NodesEnd {
    fn drop(&mut self) {
        self.0.open.send_replace(false);
    }
}

impl FakeTor {
    pub(super) fn new(relay: SocketAddr) -> Self {
        Self::with(relay, true)
    }

    /// Only records the connections, which the node takes for direct ones.
    pub(super) fn bypassed(relay: SocketAddr) -> Self {
        Self::with(relay, false)
    }

    fn with(relay: SocketAddr, is_used: bool) -> Self {
        Self(Arc::new(Inner {
            is_used,
            relay,
            onions: Mutex::default(),
            streams: Mutex::default(),
            behaviour: Mutex::new(TorBehaviour::Connects),
            refusals: Mutex::default(),
            circuits: watch::channel(0).0,
            works: watch::channel(true).0,
        }))
    }

    /// Returns all connections ever made.
    pub(super) fn streams(&self) -> Vec<Arc<TorStream>> {
        self.0.streams.lock().unwrap().clone()
    }

    pub(super) fn open(&self) -> Vec<Arc<TorStream>> {
        self.streams().into_iter().filter(|stream| stream.is_open()).collect()
    }

    /// Returns the connections that mentioned this mailbox.
    pub(super) fn about(&self, mailbox: &MailboxKey) -> Vec<Arc<TorStream>> {
        self.streams().into_iter().filter(|stream| stream.mentions(mailbox)).collect()
    }

    pub(super) fn behave(&self, manners: TorBehaviour) {
        *self.0.behaviour.lock().unwrap() = manners;
        self.0.works.send_replace(manners != TorBehaviour::Unavailable);
    }

    pub(super) fn refuse_next(&self, dials: u32) {
        *self.0.refusals.lock().unwrap() = dials;
    }

    /// Redirects onion services to another server.
    pub(super) fn lead_onions_to(&self, other: SocketAddr) {
        *self.0.onions.lock().unwrap() = Some(other);
    }

    pub(super) fn want_new_circuits(&self) {
        self.0.circuits.send_modify(|circuits| *circuits += 1);
    }
}

impl Dialler for FakeTor {
    fn is_through_tor(&self, _: &Authority) -> bool {
        self.0.is_used
    }

    fn connect<'a>(
        &'a self,
        _: &'a Authority,
        authority: &'a Authority,
        credentials: &'a Credentials,
    ) -> Dialling<'a> {
        Box::pin(async move {
            if let left @ 1.. = &mut *self.0.refusals.lock().unwrap() {
                *left -= 1;
                return Err(io::ErrorKind::HostUnreachable.into());
            }
            match *self.0.behaviour.lock().unwrap() {
                TorBehaviour::RefusesOnions if matches!(authority.host(), RelayHost::Onion(_)) => {
                    return Err(io::ErrorKind::HostUnreachable.into());
                }
                TorBehaviour::Connects | TorBehaviour::RefusesOnions => {}
                TorBehaviour::Refuses => return Err(io::ErrorKind::HostUnreachable.into()),
                TorBehaviour::Unavailable => return Err(io::Error::other(ConnectError::NoTor)),
            }
            let is_onion = matches!(authority.host(), RelayHost::Onion(_));
            let other = self.0.onions.lock().unwrap().filter(|_| is_onion);
            let relay = TcpStream::connect(other.unwrap_or(self.0.relay)).await?;
            relay.set_nodelay(true)?;
            let stream = Arc::new(TorStream {
                dialled: authority.clone(),
                credentials: credentials.clone(),
                sent: Mutex::default(),
                cut: Notify::new(),
                open: watch::channel(true).0,
            });
            self.0.streams.lock().unwrap().push(Arc::clone(&stream));
            let (ours, theirs) = tokio::io::duplex(64 * 1024);
            let ours = Guarded::new(ours, NodesEnd(Arc::clone(&stream)));
            tokio::spawn(async move {
                tokio::select! {
                    _ = forward(theirs, relay, &stream.sent) => {}
                    () = stream.cut.notified() => {}
                }
                stream.open.send_replace(false);
            });
            Ok(Box::new(ours) as _)
        })
    }

    fn circuits(&self) -> watch::Receiver<u64> {
        self.0.circuits.subscribe()
    }

    fn tor_recovered(&self) -> Waiting<'_> {
        Box::pin(async {
            let mut works = self.0.works.subscribe();
            works.wait_for(|works| !works).await.map(drop).unwrap();
            works.wait_for(|works| *works).await.map(drop).unwrap();
        })
    }
}

/// Forwards both directions until one ends, recording what the node sends.
async fn forward(node: DuplexStream, relay: TcpStream, said: &Mutex<Vec<u8>>) -> io::Result<()> {
    let (mut from_node, mut to_node) = tokio::io::split(node);
    let (mut from_relay, mut to_relay) = relay.into_split();
    let there = async {
        let mut buffer = vec![0; 16 * 1024];
        loop {
            match from_node.read(&mut buffer).await? {
                0 => return io::Result::Ok(()),
                read => {
                    said.lock().unwrap().extend(&buffer[..read]);
                    to_relay.write_all(&buffer[..read]).await?;
                }
            }
        }
    };
    let back = async { tokio::io::copy(&mut from_relay, &mut to_node).await.map(drop) };
    tokio::select! {
        ended = there => ended,
        ended = back => ended,
    }
}
