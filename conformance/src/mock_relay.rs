//! A mock relay for testing the target as a relay client (`spec/relaying.md`). It records all
//! calls, and can be made to lie, refuse or stay silent.

mod blobs;
mod bridges;
mod counted;
mod service;
mod tls;

use std::collections::BTreeMap;
use std::io;
use std::net::{Ipv4Addr, SocketAddr};
use std::sync::{Arc, Mutex, MutexGuard, PoisonError};
use std::time::Duration;

use serde_json::{Value, json};
use tokio::net::TcpListener;
use tokio::sync::Notify;
use tokio::task::AbortHandle;
use tokio::time::{Instant, timeout_at};
use tonic::transport::Server;

pub use counted::Connections;
pub use tls::{Certificate, Signer};

use crate::ctx::Ctx;
use crate::nearby::own_address;
use crate::peer::{Direction, Log};
use crate::stack::crypto::public;
use crate::stack::relay::{Authority, RelayEntry};
use crate::stack::v1::blob_service_server::BlobServiceServer;
use crate::stack::v1::call_bridge_service_server::CallBridgeServiceServer;
use crate::stack::v1::relay_service_server::RelayServiceServer;
use crate::stack::v1::{self, PullEndReason};
use crate::verdict::Verdict;

/// A recorded call from the target.
#[derive(Debug, Clone)]
pub enum Call {
    /// It started TLS, and then either sent data or closed.
    Tls {
        /// True if it sent any data inside TLS.
        spoke: bool,
    },
    /// It requested the relay's info.
    Info,
    /// It opened a pull stream.
    Pull,
    /// It proved a mailbox.
    Proof(v1::PullProof),
    /// It acknowledged fetched envelopes.
    PullAck {
        /// The mailbox.
        mailbox: Vec<u8>,
        /// The highest acknowledged sequence number.
        up_to: u64,
    },
    /// It deposited an envelope.
    Deposit {
        /// The envelope's id.
        id: [u8; 32],
        /// The request as received.
        request: v1::SyncRequest,
    },
    /// It sent purge keys.
    Purge(Vec<Vec<u8>>),
    /// It uploaded a card.
    PutCard(v1::PutCardRequest),
    /// It requested a card.
    GetCard(Vec<u8>),
    /// It finished the upload of a blob.
    Upload(v1::BlobOpen, Vec<v1::BlobPiece>),
    /// It opened a bridge for a voice call.
    Bridge(v1::BridgeOpen),
}

/// The mock relay's response to deposits.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum DepositBehaviour {
    /// Stores the envelope.
    Store,
    /// Returns a receipt signed by another key.
    OtherSigner,
    /// Returns a receipt for another envelope.
    OtherEnvelope,
    /// Does not respond.
    Silent,
    /// Refuses, with this reason and `retry_after_s`.
    Refuse(v1::DepositRefusal, u32),
}

/// The mock relay's behaviour, which may be changed at any time.
#[derive(Debug, Clone)]
pub struct RelayBehaviour {
    /// True to answer proofs; otherwise they wait until this is set.
    pub opens: bool,
    /// The response to deposits.
    pub deposits: DepositBehaviour,
    /// If set, card uploads get `OLD` with this sequence number.
    pub newer_card: Option<u64>,
    /// Offset by which its clock is ahead of true time, in ms.
    pub ahead: i64,
    /// If set, each stream ends with this reason right after it opens.
    pub ends: Option<PullEndReason>,
    /// If set, the relay's proof of its key has this defect.
    pub lie: Option<InfoDefect>,
    /// If set, the relay announces this UDP port for STUN (NAT-20).
    pub stun_port: Option<u16>,
    /// True to offer the blob service.
    pub takes_blobs: bool,
    /// True to offer call bridges.
    pub has_bridges: bool,
}

/// A defect in a relay's proof of its key.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum InfoDefect {
    /// A different key, with a valid proof for it.
    OtherKey,
    /// The right key, signed by another.
    OtherSigner,
    /// Signed for another nonce.
    OtherNonce,
    /// Signed for another authority.
    OtherAuthority,
    /// A valid proof, but it supports only version 9.
    OtherVersion,
}

#[derive(Debug)]
struct State {
    manner: RelayBehaviour,
    calls: Vec<(Instant, Call)>,
    /// Queued envelopes with their sequence numbers, by mailbox.
    queues: BTreeMap<Vec<u8>, Vec<(u64, Vec<u8>)>>,
    drops: BTreeMap<Vec<u8>, v1::GetCardResponse>,
}

#[derive(Debug)]
struct Shared {
    seed: [u8; 32],
    epoch: [u8; 16],
    name: String,
    state: Mutex<State>,
    /// Notified on every call or state change.
    more: Notify,
    log: Log,
}

/// A mock relay that serves until dropped.
#[derive(Debug)]
pub struct MockRelay {
    shared: Arc<Shared>,
    /// Its listen address.
    pub address: SocketAddr,
    /// Its connection counter.
    pub connections: Connections,
    scheme: &'static str,
    task: AbortHandle,
}

impl Drop for MockRelay {
    fn drop(&mut self) {
        self.task.abort();
    }
}

impl Shared {
    fn state(&self) -> MutexGuard<'_, State> {
        self.state.lock().unwrap_or_else(PoisonError::into_inner)
    }

    fn add(&self, call: Call, bytes: &[u8]) {
        let word = format!("{call:?}");
        let word = word.split([' ', '(', '{']).next().unwrap_or_default().to_owned();
        self.log.add(Direction::Received, format!("{}: {word}", self.name), bytes);
        self.state().calls.push((Instant::now(), call));
        self.more.notify_waiters();
    }
}

impl MockRelay {
    /// Serves on a free port of the suite's address.
    ///
    /// # Errors
    ///
    /// `not-tested` if the target is not on loopback, the only place where a relay without TLS is
    /// used (RLY-09).
    pub async fn start(ctx: &mut Ctx, name: &str) -> Result<Self, Verdict> {
        Self::start_counted(ctx, name, Connections::default()).await
    }

    /// The same, with a connection counter that is shared with other relays.
    ///
    /// # Errors
    ///
    /// As [`Self::start`].
    pub async fn start_counted(
        ctx: &mut Ctx,
        name: &str,
        connections: Connections,
    ) -> Result<Self, Verdict> {
        Self::serve(ctx, name, connections, None).await
    }

    /// As [`Self::start`], over TLS with this certificate.
    ///
    /// # Errors
    /// As [`Self::start`].
    pub async fn start_tls(
        ctx: &mut Ctx,
        name: &str,
        certificate: Certificate,
    ) -> Result<Self, Verdict> {
        Self::serve(ctx, name, Connections::default(), Some(certificate)).await
    }

    async fn serve(
        ctx: &mut Ctx,
        name: &str,
        connections: Connections,
        certificate: Option<Certificate>,
    ) -> Result<Self, Verdict> {
        let lacking =
            |error: io::Error| Verdict::NotTested(format!("cannot start the mock relay: {error}"));
        if own_address(ctx.target).map_err(lacking)? != Ipv4Addr::LOCALHOST {
            return Err(Verdict::NotTested("the target is not on loopback".to_owned()));
        }
        let listener = TcpListener::bind((Ipv4Addr::LOCALHOST, 0)).await.map_err(lacking)?;
        let address = listener.local_addr().map_err(lacking)?;
        let (seed, epoch, log) = (ctx.fresh.array(), ctx.fresh.array(), ctx.log.clone());
        let manner = RelayBehaviour {
            opens: true,
            deposits: DepositBehaviour::Store,
            newer_card: None,
            ahead: 0,
            ends: None,
            lie: None,
            stun_port: None,
            takes_blobs: false,
            has_bridges: false,
        };
        let state =
            State { manner, calls: Vec::new(), queues: BTreeMap::new(), drops: BTreeMap::new() };
        let (state, more, name) = (Mutex::new(state), Notify::new(), name.to_owned());
        let shared = Arc::new(Shared { seed, epoch, name, state, more, log });
        let service = RelayServiceServer::new(service::Service(Arc::clone(&shared)));
        let blobs = BlobServiceServer::new(service::Service(Arc::clone(&shared)));
        let bridges = CallBridgeServiceServer::new(service::Service(Arc::clone(&shared)));
        let server = Server::builder().add_service(service).add_service(blobs).add_service(bridges);
        let scheme = if certificate.is_some() { "https" } else { "http" };
        let (counts, calls) = (connections.clone(), Arc::clone(&shared));
        // A server error shows up in the target's behaviour.
        let task = tokio::spawn(async move {
            drop(match certificate {
                None => server.serve_with_incoming(counts.accept(listener)).await,
                Some(certificate) => {
                    let incoming = certificate.accept(listener, counts, calls);
                    server.serve_with_incoming(incoming).await
                }
            });
        });
        Ok(Self { shared, address, connections, scheme, task: task.abort_handle() })
    }

    /// Returns the relay key.
    #[must_use]
    pub fn key(&self) -> [u8; 32] {
        public(&self.shared.seed)
    }

    /// Returns its entry for a contact card.
    #[must_use]
    pub fn entry(&self) -> RelayEntry {
        let authority = Authority::host(&self.address.ip().to_string(), self.address.port());
        RelayEntry { authority, key: self.key() }
    }

    /// Returns its entry for `settings` (annex-targets.md, section 4).
    #[must_use]
    pub fn setting(&self) -> Value {
        let key = data_encoding::HEXLOWER.encode(&self.key());
        json!({"url": format!("{}://{}", self.scheme, self.address), "key": key})
    }

    /// Changes its behaviour from now on.
    pub fn set_behaviour(&self, change: impl FnOnce(&mut RelayBehaviour)) {
        change(&mut self.shared.state().manner);
        self.shared.more.notify_waiters();
    }

    /// Queues an envelope for a mailbox, with this sequence number.
    pub fn put(&self, mailbox: &[u8; 32], seq: u64, envelope: Vec<u8>) {
        self.shared.log.add(Direction::Sent, format!("{}: has", self.shared.name), &envelope);
        self.shared.state().queues.entry(mailbox.to_vec()).or_default().push((seq, envelope));
        self.shared.more.notify_waiters();
    }

    /// Stores a card drop for a mailbox.
    pub fn drop_card(&self, mailbox: &[u8; 32], drop: v1::GetCardResponse) {
        self.shared.state().drops.insert(mailbox.to_vec(), drop);
    }

    /// Returns all calls so far that `pick` accepts.
    pub fn calls<T>(&self, pick: impl Fn(&Call) -> Option<T>) -> Vec<(Instant, T)> {
        let state = self.shared.state();
        state.calls.iter().filter_map(|(at, call)| Some((*at, pick(call)?))).collect()
    }

    /// Waits for `count` calls that `pick` accepts, and returns those received by then or by the
    /// timeout.
    pub async fn wait<T>(
        &self,
        count: usize,
        patience: Duration,
        pick: impl Fn(&Call) -> Option<T>,
    ) -> Vec<(Instant, T)> {
        let until = Instant::now() + patience;
        loop {
            let more = self.shared.more.notified();
            tokio::pin!(more);
            // Register before checking, so that no notification is missed.
            more.as_mut().enable();
            let found = self.calls(&pick);
            if found.len() >= count || timeout_at(until, more).await.is_err() {
                return found;
            }
        }
    }

    /// Returns the first call that `pick` accepts.
    ///
    /// # Errors
    ///
    /// `inconclusive` if there is none.
    pub async fn first<T>(
        &self,
        what: &str,
        patience: Duration,
        pick: impl Fn(&Call) -> Option<T>,
    ) -> Result<(Instant, T), Verdict> {
        let mut found = self.wait(1, patience, pick).await;
        if found.is_empty() {
            return Err(Verdict::Inconclusive(format!("{}: {what}", self.shared.name)));
        }
        Ok(found.swap_remove(0))
    }
}
