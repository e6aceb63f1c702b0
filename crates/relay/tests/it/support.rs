//! Test fixtures: envelopes, mailbox owners, stores and relays.

use std::net::{IpAddr, SocketAddr};
use std::sync::atomic::{AtomicU64, Ordering};
use std::sync::{Arc, Mutex};
use std::time::Duration;

use tempfile::TempDir;
use tokio::sync::oneshot;
use tokio::task::JoinHandle;
use tonic::transport::{Channel, Endpoint};
use tortalk_keys::relay::Authority;
use tortalk_keys::{MailboxSecret, RelaySecret, stamp};
use tortalk_model::entropy::Entropy;
use tortalk_model::envelope::purge_hash;
use tortalk_model::limits::{SUITE_1, SUITE_1_ENC_BYTES, SUITE_1_TAG_BYTES};
use tortalk_model::{
    Envelope, EnvelopeHeader, EnvelopeId, KeyId, MailboxKey, MonoMillis, Now, PurgeKey, RelayKey,
    UnixMillis,
};
use tortalk_relay::authority_text::authority_of;
use tortalk_relay::blobs::{BLOBS_FOLDER, BlobQuotas, DiskStorage};
use tortalk_relay::env::{Clock, SharedEntropy};
use tortalk_relay::rules::config::Config;
use tortalk_relay::rules::sync::Incoming;
use tortalk_relay::server::{Listeners, OnionListener, Tls, bind, serve_listeners};
use tortalk_relay::service::{Environment, Relay, WriterThread};
use tortalk_relay::store::sqlite::SqliteBackend;
use tortalk_rpc::v1::relay_service_client::RelayServiceClient;
use tortalk_testkit::Seeded;

pub(crate) mod blobs;
pub(crate) mod circuits;
pub(crate) mod client;
pub(crate) mod disk;
pub(crate) mod load;

pub(crate) type Client = RelayServiceClient<Channel>;

/// Start time of most tests.
pub(crate) const START: UnixMillis = UnixMillis(1_800_000_000_000);
pub(crate) const HOUR: Duration = Duration::from_secs(3600);
pub(crate) const DAY: Duration = Duration::from_secs(24 * 3600);
/// Test timeout, long enough for a slow host.
pub(crate) const TEST_TIMEOUT: Duration = Duration::from_secs(60);

/// Waits until a condition holds.
pub(crate) async fn eventually(what: &str, mut holds: impl AsyncFnMut() -> bool) {
    let deadline = std::time::Instant::now() + TEST_TIMEOUT;
    while !holds().await {
        assert!(std::time::Instant::now() < deadline, "never happened: {what}");
        tokio::time::sleep(Duration::from_millis(20)).await;
    }
}

/// Returns a client that connects from 127.0.0.`last`.
pub(crate) async fn connect_from(address: SocketAddr, last: u8) -> Client {
    let endpoint = Endpoint::from_shared(format!("http://{address}")).expect("a URI");
    let endpoint = endpoint.tcp_nodelay(true).local_address(Some([127, 0, 0, last].into()));
    RelayServiceClient::new(endpoint.connect().await.expect("a relay that listens"))
}

/// A mailbox owner.
pub(crate) struct Owner {
    pub(crate) secret: MailboxSecret,
    pub(crate) deposit_key: [u8; 32],
}

impl Owner {
    pub(crate) fn new(i: u8) -> Self {
        Self { secret: MailboxSecret::from_seed([i; 32]), deposit_key: [i ^ 0xff; 32] }
    }

    pub(crate) fn mailbox(&self) -> MailboxKey {
        self.secret.public()
    }

    pub(crate) fn stamp(&self, envelope: &Envelope) -> Vec<u8> {
        stamp(&self.deposit_key, &envelope.id()).to_vec()
    }
}

/// Generator of distinct, minimum-size envelopes.
pub(crate) struct EnvelopeFactory {
    seeded: Seeded,
    pub(crate) expires_at: UnixMillis,
}

impl EnvelopeFactory {
    pub(crate) fn new(seed: u64) -> Self {
        Self {
            seeded: Seeded::new(seed),
            expires_at: START.saturating_add(DAY * 10).ceil_to_hour(),
        }
    }

    /// Returns an envelope and its purge key.
    pub(crate) fn with_purge_key(&mut self, mailbox: MailboxKey) -> (Envelope, PurgeKey) {
        let key = PurgeKey::from_bytes(self.seeded.bytes());
        (self.purged_by(mailbox, &key, 256), key)
    }

    pub(crate) fn envelope(&mut self, mailbox: MailboxKey) -> Envelope {
        self.with_purge_key(mailbox).0
    }

    /// Returns an envelope with the given plaintext size bucket.
    pub(crate) fn of_bucket(&mut self, mailbox: MailboxKey, bucket: usize) -> Envelope {
        let key = PurgeKey::from_bytes(self.seeded.bytes());
        self.purged_by(mailbox, &key, bucket)
    }

    pub(crate) fn purged_by(
        &mut self,
        mailbox: MailboxKey,
        key: &PurgeKey,
        bucket: usize,
    ) -> Envelope {
        let header = EnvelopeHeader {
            suite: SUITE_1,
            mailbox,
            key_id: KeyId::from_bytes([7; 8]),
            expires_at: self.expires_at,
            purge_hash: purge_hash(key),
            ext: Vec::new(),
        };
        let mut sealed = vec![0; SUITE_1_ENC_BYTES + bucket + SUITE_1_TAG_BYTES];
        let random: [u8; 32] = self.seeded.bytes();
        sealed[..32].copy_from_slice(&random);
        Envelope::build(&header, &sealed).expect("a well-formed envelope")
    }

    pub(crate) fn unstamped(&mut self, owner: &Owner) -> Incoming {
        Incoming { envelope: self.envelope(owner.mailbox()), stamp: Vec::new() }
    }

    pub(crate) fn stamped(&mut self, owner: &Owner) -> Incoming {
        let envelope = self.envelope(owner.mailbox());
        let stamp = owner.stamp(&envelope);
        Incoming { envelope, stamp }
    }
}

pub(crate) fn ids(envelopes: &[Envelope]) -> Vec<EnvelopeId> {
    envelopes.iter().map(Envelope::id).collect()
}

/// A clock that runs in real time, but can be advanced and have its wall time set.
#[derive(Clone, Default)]
pub(crate) struct TestClock {
    gone_by: Arc<AtomicU64>,
    set_ahead: Arc<AtomicU64>,
}

impl TestClock {
    pub(crate) fn advance(&self, by: Duration) {
        let millis = u64::try_from(by.as_millis()).expect("a duration of tests");
        self.gone_by.fetch_add(millis, Ordering::SeqCst);
    }

    /// Sets the wall clock ahead.
    pub(crate) fn set_ahead(&self, by: Duration) {
        let millis = u64::try_from(by.as_millis()).expect("a duration of tests");
        self.set_ahead.store(millis, Ordering::SeqCst);
    }

    /// Returns a clock that follows the runtime's time, even if the test has paused it.
    pub(crate) fn clock(&self) -> Clock {
        let (start, clock) = (tokio::time::Instant::now(), self.clone());
        Clock::new(move || {
            let millis = |of: &AtomicU64| Duration::from_millis(of.load(Ordering::SeqCst));
            let elapsed = start.elapsed() + millis(&clock.gone_by);
            let mono = u64::try_from(elapsed.as_millis()).expect("a short test");
            let wall = START.saturating_add(elapsed + millis(&clock.set_ahead));
            Now { wall, mono: MonoMillis(mono) }
        })
    }
}

/// Limits a paused clock to ten times the real speed, for the rest of the test.
///
/// Tokio skips to the next timer whenever all tasks wait, even for a socket. The peer of a closed
/// socket may see the end late, for example while another test's child process holds a copy of it
/// between fork and exec. Without a limit, a few milliseconds of that would count as minutes.
pub(crate) fn limit_clock_speed() {
    const STEP: Duration = Duration::from_millis(100);
    tokio::spawn(async {
        loop {
            tokio::time::sleep(STEP).await;
            std::thread::sleep(STEP / 10);
        }
    });
}

/// A relay on a loopback socket with a database file.
pub(crate) struct TestRelay {
    pub(crate) relay: Option<Relay>,
    pub(crate) address: SocketAddr,
    /// Its TCP address, even when clients connect through the onion service.
    pub(crate) port: SocketAddr,
    pub(crate) authority: Authority,
    pub(crate) key: RelayKey,
    pub(crate) clock: TestClock,
    pub(crate) folder: Arc<TempDir>,
    stop: Option<oneshot::Sender<()>>,
    server: JoinHandle<()>,
    thread: Option<WriterThread>,
}

/// Options for a [`TestRelay`].
#[derive(Default)]
pub(crate) struct Options {
    pub(crate) folder: Option<Arc<TempDir>>,
    pub(crate) clock: TestClock,
    pub(crate) tls: Option<Tls>,
    pub(crate) edit: Option<fn(&mut Config)>,
    pub(crate) edit_blobs: Option<fn(&mut BlobQuotas)>,
    pub(crate) way: ClientRoute,
}

/// The route by which clients reach a [`TestRelay`].
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq)]
pub(crate) enum ClientRoute {
    #[default]
    Port,
    /// Through its onion service, with one circuit per loopback address.
    Onion,
}

impl ClientRoute {
    /// All routes. The rules for strangers apply on each.
    pub(crate) const ALL: [Self; 2] = [Self::Port, Self::Onion];
}

impl TestRelay {
    pub(crate) async fn start() -> Self {
        Self::with(Options::default()).await
    }

    pub(crate) async fn with(options: Options) -> Self {
        let folder =
            options.folder.unwrap_or_else(|| Arc::new(tortalk_testkit::folder_in_memory()));
        let listener = bind("127.0.0.1:0".parse().expect("an address")).await.expect("a port");
        let port = listener.local_addr().expect("bound");
        let mut doors = Listeners { port: Some((listener, options.tls)), ..Listeners::default() };
        let address = match options.way {
            ClientRoute::Port => port,
            ClientRoute::Onion => {
                let bound = OnionListener::bind(&folder.path().join("tor")).await;
                let (listener, target) = bound.expect("a socket");
                doors.onion = Some(listener);
                circuits::spawn_proxy(target).await
            }
        };
        let authority = authority_of(address).expect("a port");
        let mut config = Config::new(vec![authority.clone()]);
        // Tests make many calls from one address.
        config.bounds.calls_per_source.burst = 100_000;
        config.bounds.calls.burst = 100_000;
        config.bounds.mailboxes_per_source.burst = 100_000;
        config.bounds.mailboxes.burst = 100_000;
        if let Some(edit) = options.edit {
            edit(&mut config);
        }
        let secret = RelaySecret::from_seed([0x77; 32]);
        let key = secret.public();
        static SEED: Mutex<u64> = Mutex::new(0);
        let seed = {
            let mut seed = SEED.lock().expect("no test panics here");
            *seed += 1;
            *seed
        };
        let mut entropy = Seeded::new(seed);
        let backend = SqliteBackend::open(folder.path(), &mut entropy).expect("an empty folder");
        let environment =
            Environment { clock: options.clock.clock(), entropy: SharedEntropy::new(entropy) };
        let (relay, thread) = Relay::start(&backend, config, secret, environment).expect("a store");
        let mut quotas = BlobQuotas::default();
        if let Some(edit) = options.edit_blobs {
            edit(&mut quotas);
        }
        let storage = DiskStorage::new(folder.path().join(BLOBS_FOLDER));
        relay.enable_blobs(storage, quotas).expect("readable blobs");
        let (stop, stopped) = oneshot::channel::<()>();
        let served = relay.clone();
        let server = tokio::spawn(async move {
            let stop = async {
                let _dropped = stopped.await;
            };
            let served = serve_listeners(served, doors, Duration::from_secs(5), stop);
            served.await.expect("the server runs");
        });
        let clock = options.clock;
        let (relay, stop, thread) = (Some(relay), Some(stop), Some(thread));
        Self { relay, address, port, authority, key, clock, folder, stop, server, thread }
    }

    pub(crate) async fn client(&self) -> Client {
        self.client_at(self.address).await
    }

    pub(crate) async fn client_at(&self, address: SocketAddr) -> Client {
        self.client_at_from(address, [127, 0, 0, 1].into()).await
    }

    /// Returns a client that connects from 127.0.0.`last`, or on the matching circuit.
    pub(crate) async fn client_from(&self, last: u8) -> Client {
        self.client_at_from(self.address, [127, 0, 0, last].into()).await
    }

    pub(crate) async fn client_at_from(&self, address: SocketAddr, from: IpAddr) -> Client {
        let endpoint = Endpoint::from_shared(format!("http://{address}")).expect("a URI");
        let endpoint = endpoint.tcp_nodelay(true).local_address(Some(from));
        let channel = endpoint.connect().await.expect("a relay that listens");
        RelayServiceClient::new(channel).max_decoding_message_size(1024 * 1024)
    }

    pub(crate) fn relay(&self) -> &Relay {
        self.relay.as_ref().expect("not stopped")
    }

    /// Shuts down gracefully and waits for the writer.
    pub(crate) async fn stop(mut self) -> Arc<TempDir> {
        drop(self.stop.take());
        (&mut self.server).await.expect("the server ends");
        drop(self.relay.take());
        let thread = self.thread.take().expect("stopped once");
        tokio::task::spawn_blocking(|| thread.join()).await.expect("the writer ends");
        Arc::clone(&self.folder)
    }
}
