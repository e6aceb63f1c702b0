//! Test support: a running relay, and the engine's end of the driver.

use std::io;
use std::net::SocketAddr;
use std::path::{Path, PathBuf};
use std::sync::Arc;
use std::sync::atomic::{AtomicUsize, Ordering};
use std::time::Duration;

use tempfile::TempDir;
use tokio::net::TcpStream;
use tokio::runtime::Runtime;
use tokio::sync::{Notify, mpsc, watch};
use tokio::time::timeout;
use tortalk_keys::relay::{Authority, RelayAddress, RelayHost};
use tortalk_keys::relay_proof::pull::{self, PullClaim};
use tortalk_keys::relay_proof::receipt::{self, ReceiptClaim};
use tortalk_keys::{MailboxSecret, RelaySecret, Signature, stamp};
use tortalk_mesh::RelayAction;
use tortalk_mesh::relay_io::{PullProof, RelayDown, RelayInput, StorageReceipt};
use tortalk_model::entropy::Entropy as _;
use tortalk_model::envelope::purge_hash;
use tortalk_model::limits::{SUITE_1, SUITE_1_ENC_BYTES, SUITE_1_TAG_BYTES};
use tortalk_model::{
    Envelope, EnvelopeHeader, EnvelopeId, KeyId, MailboxKey, PurgeKey, RelayKey, UnixMillis,
};
use tortalk_profile::entropy::OsEntropy;
use tortalk_relay::authority_text::authority_of;
use tortalk_relay::blobs::{BlobQuotas, DiskStorage};
use tortalk_relay::env::{Clock, SharedEntropy};
use tortalk_relay::rules::config::Config;
use tortalk_relay::server::{TlsFiles, bind, serve};
use tortalk_relay::service::{Environment, Relay, WriterThread};
use tortalk_relay::store::sqlite::SqliteBackend;
use tortalk_tor::socks::Credentials;

use crate::clock::unix_now;
use crate::egress::Egress;
use crate::event::NetEvent;
use crate::relays::dial::{Dialling, Waiting};
use crate::relays::{Dialler, RelayContext, Relays, Timeouts, Tls, TlsPolicies, TorSlots};

/// A generous timeout, even for a slow host.
pub(in crate::relays) const DEADLINE: Duration = Duration::from_secs(60);
/// Short timeouts, so that failures occur quickly.
pub(in crate::relays) const QUICK: Timeouts = Timeouts {
    backoff_min: Duration::from_millis(20),
    backoff_max: Duration::from_millis(100),
    ..Timeouts::DIRECT
};
/// For a test that pauses the clock, during which a ping would time out at once.
pub(in crate::relays) const WITHOUT_PINGS: Timeouts =
    Timeouts { ping_every: Duration::from_secs(24 * 3_600), ..QUICK };
/// Only the relay's confirmation ends a graceful close before the test's deadline.
pub(in crate::relays) const PATIENT_CLOSE: Timeouts =
    Timeouts { close: DEADLINE.saturating_mul(2), ..QUICK };
/// The secret key of the relay in most tests.
pub(in crate::relays) const SECRET: [u8; 32] = [0x77; 32];

/// A relay with a database file, on its own runtime so that it can be killed.
pub(in crate::relays) struct TestRelay {
    runtime: Option<Runtime>,
    thread: Option<WriterThread>,
    relay: Option<Relay>,
    pub(in crate::relays) socket: SocketAddr,
    pub(in crate::relays) address: RelayAddress,
    pub(in crate::relays) folder: Arc<TempDir>,
}

impl TestRelay {
    pub(in crate::relays) async fn start() -> Self {
        let folder = Arc::new(tempfile::tempdir().unwrap());
        Self::start_at(folder, "127.0.0.1:0".parse().unwrap(), None).await
    }

    /// Starts a relay with an onion service that leads to this socket.
    pub(in crate::relays) async fn start_behind(onion: Authority, socket: SocketAddr) -> Self {
        let folder = Arc::new(tempfile::tempdir().unwrap());
        Self::start_with(folder, socket, None, onion, Some(BlobQuotas::default())).await
    }

    /// Starts a relay with a certificate for `relay.test`.
    pub(in crate::relays) async fn start_with_tls() -> Self {
        let tls = Path::new(env!("CARGO_MANIFEST_DIR")).join("../relay/tests/it/tls");
        let read = |name: &str| std::fs::read_to_string(tls.join(name)).unwrap();
        let files = TlsFiles { certificate: read("relay.pem"), key: read("relay-key.pem") };
        let folder = Arc::new(tempfile::tempdir().unwrap());
        Self::start_at(folder, "127.0.0.1:0".parse().unwrap(), Some(files)).await
    }

    pub(in crate::relays) async fn start_at(
        folder: Arc<TempDir>,
        socket: SocketAddr,
        tls: Option<TlsFiles>,
    ) -> Self {
        Self::start_with(folder, socket, tls, onion(), Some(BlobQuotas::default())).await
    }

    /// Starts a relay with these limits for blobs, or without the blob service.
    pub(in crate::relays) async fn start_with_blobs(blobs: Option<BlobQuotas>) -> Self {
        let folder = Arc::new(tempfile::tempdir().unwrap());
        Self::start_with(folder, "127.0.0.1:0".parse().unwrap(), None, onion(), blobs).await
    }

    async fn start_with(
        folder: Arc<TempDir>,
        socket: SocketAddr,
        tls: Option<TlsFiles>,
        onion: Authority,
        blobs: Option<BlobQuotas>,
    ) -> Self {
        let runtime = tokio::runtime::Builder::new_multi_thread()
            .worker_threads(1)
            .enable_all()
            .build()
            .unwrap();
        let path = folder.path().to_owned();
        let starting = runtime.spawn(async move {
            let listener = bind(socket).await.unwrap();
            let socket = listener.local_addr().unwrap();
            let authority = authority_of(socket).unwrap();
            let named = Authority::new(named("relay.test"), socket.port()).unwrap();
            let mut config = Config::new(vec![authority.clone(), named, onion]);
            config.bounds.calls_per_source.burst = 100_000;
            config.bounds.connections_per_source = 512;
            let mut entropy = tortalk_relay::env::OsEntropy;
            let backend = SqliteBackend::open(&path, &mut entropy).unwrap();
            let environment =
                Environment { clock: Clock::system(), entropy: SharedEntropy::new(entropy) };
            let secret = RelaySecret::from_seed(SECRET);
            let key = secret.public();
            let (relay, thread) = Relay::start(&backend, config, secret, environment).unwrap();
            if let Some(quotas) = blobs {
                relay.enable_blobs(DiskStorage::new(path.join("blobs")), quotas).unwrap();
            }
            let stop = std::future::pending();
            tokio::spawn(serve(relay.clone(), listener, tls, Duration::ZERO, stop));
            (socket, address(&authority, key), thread, relay)
        });
        let (socket, address, thread, relay) = starting.await.unwrap();
        let (runtime, thread) = (Some(runtime), Some(thread));
        Self { runtime, thread, relay: Some(relay), socket, address, folder }
    }

    pub(in crate::relays) fn relay(&self) -> &Relay {
        self.relay.as_ref().unwrap()
    }

    /// Kills the relay abruptly.
    pub(in crate::relays) async fn kill(mut self) -> (Arc<TempDir>, SocketAddr) {
        let (runtime, thread) = (self.runtime.take().unwrap(), self.thread.take().unwrap());
        self.relay = None;
        let ending = tokio::task::spawn_blocking(move || {
            runtime.shutdown_timeout(DEADLINE);
            thread.join();
        });
        ending.await.unwrap();
        (Arc::clone(&self.folder), self.socket)
    }
}

impl Drop for TestRelay {
    fn drop(&mut self) {
        if let Some(runtime) = self.runtime.take() {
            runtime.shutdown_background();
        }
    }
}

/// Returns the onion address that the relay advertises.
pub(in crate::relays) fn onion() -> Authority {
    Authority::new(RelayHost::Onion([0x99; 32]), 80).unwrap()
}

pub(in crate::relays) fn named(name: &str) -> RelayHost {
    RelayHost::Name(name.to_owned())
}

pub(in crate::relays) fn address(authority: &Authority, key: RelayKey) -> RelayAddress {
    RelayAddress::new(authority.host().clone(), authority.port(), key).unwrap()
}

/// A dialler that always connects to one socket and counts the dials.
#[derive(Clone)]
pub(in crate::relays) struct FixedDialler {
    pub(in crate::relays) socket: SocketAddr,
    pub(in crate::relays) dials: Arc<AtomicUsize>,
}

impl FixedDialler {
    pub(in crate::relays) fn new(socket: SocketAddr) -> Self {
        Self { socket, dials: Arc::default() }
    }

    pub(in crate::relays) fn dials(&self) -> usize {
        self.dials.load(Ordering::SeqCst)
    }
}

impl Dialler for FixedDialler {
    fn is_through_tor(&self, _: &Authority) -> bool {
        false
    }

    fn circuits(&self) -> watch::Receiver<u64> {
        watch::channel(0).1
    }

    fn tor_recovered(&self) -> Waiting<'_> {
        Box::pin(std::future::pending())
    }

    fn connect<'a>(
        &'a self,
        _: &'a Authority,
        _: &'a Authority,
        _: &'a Credentials,
    ) -> Dialling<'a> {
        self.dials.fetch_add(1, Ordering::SeqCst);
        Box::pin(async move {
            let stream = TcpStream::connect(self.socket).await?;
            stream.set_nodelay(true)?;
            Ok::<_, io::Error>(Box::new(stream) as _)
        })
    }
}

pub(in crate::relays) fn common(times: Timeouts) -> RelayContext {
    RelayContext {
        admissions: Arc::default(),
        failure_reasons: crate::relays::FailureReasons::default(),
        portals: crate::relays::Portals::default(),
        dialler: Box::new(Egress::new(false, tortalk_tor::Options::default())),
        tls_policies: TlsPolicies::default(),
        tls: Tls::with_native_roots(),
        timeouts: times,
        tor_timeouts: times,
        slots: TorSlots::default(),
        lanes: Default::default(),
        network_recovered: Notify::new(),
        settings_file: PathBuf::new(),
    }
}

/// The engine's end of the driver.
pub(in crate::relays) struct Bench {
    pub(in crate::relays) relays: Relays,
    pub(in crate::relays) inputs: mpsc::Receiver<NetEvent>,
    pub(in crate::relays) gone: mpsc::Receiver<()>,
}

impl Bench {
    pub(in crate::relays) fn new(common: RelayContext) -> Self {
        let (to_engine, inputs) = mpsc::channel(1_024);
        let runtime = tokio::runtime::Handle::current();
        let (relays, gone) = Relays::new(Arc::new(common), to_engine.into(), runtime);
        Self { relays, inputs, gone }
    }

    /// Creates a bench that is connected to a relay.
    pub(in crate::relays) async fn up(common: RelayContext, address: &RelayAddress) -> Self {
        let mut bench = Self::new(common);
        bench.connect(address).await;
        bench
    }

    pub(in crate::relays) async fn connect(&mut self, address: &RelayAddress) {
        self.relays.apply(RelayAction::Connect { address: address.clone(), own: true });
        let up = self.next().await;
        assert!(matches!(up, RelayInput::Up { relay, .. } if relay == address.key()), "{up:?}");
    }

    /// Returns the next input for the state machine.
    pub(in crate::relays) async fn next(&mut self) -> RelayInput {
        loop {
            let input = timeout(DEADLINE, self.inputs.recv()).await.expect("something to happen");
            let Some(NetEvent::Relay(report)) = input else { panic!("no report") };
            if let Some(input) = self.relays.accept_report(report) {
                return input;
            }
        }
    }

    /// Returns true if nothing arrives within `moment`.
    pub(in crate::relays) async fn is_quiet(&mut self, moment: Duration) -> bool {
        timeout(moment, self.inputs.recv()).await.is_err()
    }

    pub(in crate::relays) async fn down(&mut self) -> RelayDown {
        match self.next().await {
            RelayInput::Down { why, .. } => why,
            other => panic!("{other:?} in place of the end"),
        }
    }

    pub(in crate::relays) async fn receipt(&mut self) -> StorageReceipt {
        match self.next().await {
            RelayInput::Stored { receipt, .. } => receipt,
            other => panic!("{other:?} in place of a receipt"),
        }
    }

    /// Collects receipts until the given number of envelopes is stored.
    pub(in crate::relays) async fn stored(
        &mut self,
        key: RelayKey,
        count: usize,
    ) -> Vec<EnvelopeId> {
        let mut stored = Vec::new();
        while stored.len() < count {
            let receipt = self.receipt().await;
            verify(&key, &receipt);
            stored.extend(receipt.ids);
        }
        stored
    }

    /// Opens a pull stream and proves the mailbox.
    pub(in crate::relays) async fn pull(&mut self, address: &RelayAddress, owner: &Owner) {
        let (relay, mailbox) = (address.key(), owner.mailbox());
        self.relays.apply(RelayAction::Pull { relay, mailbox });
        let proof = match self.next().await {
            RelayInput::Challenged { mailbox: of, challenge, authority, .. } if of == mailbox => {
                owner.proof(address, &authority, challenge)
            }
            other => panic!("{other:?} in place of a challenge"),
        };
        self.relays.apply(RelayAction::Prove { relay, proof });
        match self.next().await {
            RelayInput::PullOpened { mailbox: of, registered_until, .. } => {
                assert_eq!(of, mailbox);
                assert!(registered_until > UnixMillis(unix_now()));
            }
            other => panic!("{other:?} in place of the opening"),
        }
    }

    /// Returns the next pulled envelope.
    pub(in crate::relays) async fn pulled(&mut self) -> (u64, EnvelopeId) {
        match self.next().await {
            RelayInput::Pulled { seq, envelope, .. } => (seq, Envelope::id_of(&envelope)),
            other => panic!("{other:?} in place of an envelope"),
        }
    }

    pub(in crate::relays) fn deposit(
        &mut self,
        relay: RelayKey,
        envelope: &Envelope,
        stamp: &[u8],
    ) {
        let (envelope, stamp) = (envelope.clone(), stamp.to_vec());
        self.relays.apply(RelayAction::Deposit { relay, envelope, stamp });
    }
}

pub(in crate::relays) fn verify(key: &RelayKey, receipt: &StorageReceipt) {
    let claim =
        ReceiptClaim { time: receipt.time, store_until: receipt.store_until, ids: &receipt.ids };
    receipt::verify(key, &claim, &Signature::from_bytes(receipt.signature)).unwrap();
}

/// An owner of a mailbox.
pub(in crate::relays) struct Owner {
    pub(in crate::relays) secret: MailboxSecret,
    pub(in crate::relays) deposit_key: [u8; 32],
}

impl Owner {
    pub(in crate::relays) fn new(i: u8) -> Self {
        Self { secret: MailboxSecret::from_seed([i; 32]), deposit_key: [i ^ 0xff; 32] }
    }

    pub(in crate::relays) fn mailbox(&self) -> MailboxKey {
        self.secret.public()
    }

    pub(in crate::relays) fn stamp(&self, envelope: &Envelope) -> Vec<u8> {
        stamp(&self.deposit_key, &envelope.id()).to_vec()
    }

    pub(in crate::relays) fn proof(
        &self,
        address: &RelayAddress,
        authority: &Authority,
        challenge: [u8; 32],
    ) -> PullProof {
        let claim = PullClaim {
            relay: address.key(),
            authority,
            challenge: &challenge,
            client_nonce: &[9; 32],
            mailbox: self.mailbox(),
            consumer: [0; 8],
            deposit_key: Some(&self.deposit_key),
        };
        PullProof {
            mailbox: claim.mailbox,
            client_nonce: *claim.client_nonce,
            consumer: claim.consumer,
            deposit_key: Some(self.deposit_key),
            signature: *pull::sign(&self.secret, &claim).as_bytes(),
        }
    }

    /// Returns a new envelope for this owner, with its purge key.
    pub(in crate::relays) fn envelope(&self) -> (Envelope, PurgeKey) {
        let key = PurgeKey::from_bytes(OsEntropy.bytes());
        let header = EnvelopeHeader {
            suite: SUITE_1,
            mailbox: self.mailbox(),
            key_id: KeyId::from_bytes([7; 8]),
            expires_at: UnixMillis(unix_now())
                .saturating_add(Duration::from_secs(10 * 24 * 3600))
                .ceil_to_hour(),
            purge_hash: purge_hash(&key),
            ext: Vec::new(),
        };
        let mut sealed = vec![0; SUITE_1_ENC_BYTES + 256 + SUITE_1_TAG_BYTES];
        OsEntropy.fill(&mut sealed[..32]);
        (Envelope::build(&header, &sealed).unwrap(), key)
    }
}
