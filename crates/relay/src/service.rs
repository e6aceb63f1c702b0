//! The gRPC service, which connects the streams, the rules and the store.

use std::sync::atomic::{AtomicU64, Ordering};
use std::sync::{Arc, Mutex, OnceLock, PoisonError, RwLock};

use tokio::sync::Semaphore;
use tonic::{Request, Response, Status, Streaming};
use tortalk_keys::RelaySecret;
use tortalk_keys::relay::Authority;
use tortalk_keys::relay_proof::tls;
use tortalk_model::limits::relay::{CARD_LIFE, PURGE_KEYS_MAX};
use tortalk_rpc::admission::{invite_code, set_tls_proof};
use tortalk_rpc::v1::relay_service_server::RelayService;
use tortalk_rpc::{BodyError, CardDrop, InfoQuestion, PurgeKeys, PutCard, requested_mailbox, v1};
use tortalk_webserver::Site;

use crate::engine::check_card;
use crate::env::{Clock, SharedEntropy};
use crate::health::Readiness;
use crate::hub::Hub;
use crate::metrics::{Metrics, set};
use crate::notices::ProblemLog;
use crate::push::Push;
use crate::readers::ReaderPool;
use crate::rules::access::{Access, Registration};
use crate::rules::config::{Bounds, Config};
use crate::rules::info;
use crate::rules::limit::Limit;
use crate::server::Tls;
use crate::service::cluster::Follower;
use crate::service::limits::RateLimiters;
use crate::service::outbox::Outbox;
use crate::service::shutdown::ShutdownSignal;
use crate::service::slots::SourceSlots;
use crate::service::sync_slots::SyncSlots;
use crate::store::sqlite::OVERHEAD_BYTES;
use crate::store::{Backend, Reader, StoreError, Writer as _};
use crate::writer::{self, Context, Job, Jobs, RemoteChanges, Unavailable};

pub(crate) mod blobs;
mod call_bridges;
mod cluster;
mod errands;
mod limits;
mod outbox;
pub(crate) mod peer;
mod pull;
mod push;
mod refusal;
mod shutdown;
pub(crate) mod slots;
mod sync;
mod sync_slots;

/// Number of read connections, in addition to the writer.
const READERS: usize = 2;
/// The rate limit cost of a `Purge`, in calls (RLY-61).
const PURGE_CALLS: u32 = 4;
/// Maximum bytes of envelopes in flight to owners, across all streams.
const SENDING_BYTES: usize = 64 * 1024 * 1024;
/// Maximum size of a request message.
pub(crate) const MESSAGE_BYTES_MAX: usize = 128 * 1024;

/// A relay's dependencies other than its configuration.
#[derive(Debug, Clone)]
pub struct Environment {
    /// Its clocks.
    pub clock: Clock,
    /// Its randomness.
    pub entropy: SharedEntropy,
}

/// The relay service. Clones refer to the same relay.
#[derive(Clone)]
pub struct Relay {
    shared: Arc<Shared>,
}

pub(crate) struct Shared {
    /// Authorities can be added at run time; quotas and bounds are fixed.
    config: RwLock<Arc<Config>>,
    bounds: Bounds,
    access: Access,
    secret: RelaySecret,
    follower: Arc<Follower>,
    environment: Environment,
    jobs: Jobs,
    readers: ReaderPool,
    hub: Arc<Hub>,
    metrics: Arc<Metrics>,
    meters: Mutex<RateLimiters>,
    streams: AtomicU64,
    sync_streams: Arc<SyncSlots>,
    pull_streams: SourceSlots,
    /// Byte budget for envelopes queued for writing.
    waiting: Arc<Semaphore>,
    /// Byte budget for outgoing envelopes.
    sending: Arc<Semaphore>,
    blobs: OnceLock<Arc<blobs::Blobs>>,
    call_bridges: call_bridges::CallBridges,
    web_app: OnceLock<Arc<Site>>,
    tls: OnceLock<Tls>,
    push: OnceLock<Push>,
}

/// The writer thread. It exits when the last handle to the relay is dropped.
#[derive(Debug)]
pub struct WriterThread(std::thread::JoinHandle<()>);

impl WriterThread {
    /// Waits until all submitted jobs are done.
    pub fn join(self) {
        // The panic hook has already reported any panic in it.
        drop(self.0.join());
    }
}

impl Relay {
    /// Starts a relay on a store.
    ///
    /// # Errors
    ///
    /// [`StoreError`] if the store cannot be opened.
    pub fn start(
        backend: &impl Backend,
        config: Config,
        secret: RelaySecret,
        environment: Environment,
    ) -> Result<(Self, WriterThread), StoreError> {
        Self::start_with(backend, config, Access::default(), secret, environment)
    }

    pub(crate) fn start_with(
        backend: &impl Backend,
        config: Config,
        access: Access,
        secret: RelaySecret,
        environment: Environment,
    ) -> Result<(Self, WriterThread), StoreError> {
        let writer = backend.writer()?;
        let mut readers: Vec<Box<dyn Reader>> = Vec::with_capacity(READERS);
        for _ in 0..READERS {
            readers.push(Box::new(backend.reader()?));
        }
        let mut reader = backend.reader()?;
        let (hub, metrics) = (Arc::new(Hub::default()), Arc::new(Metrics::default()));
        let (remote_changes, now) = (Arc::new(RemoteChanges::default()), environment.clock.now());
        let follower = Arc::new(Follower {
            epoch: Mutex::new(reader.epoch()?),
            lost_at: Mutex::default(),
            shutdown: ShutdownSignal::new(now),
            hub: Arc::clone(&hub),
            metrics: Arc::clone(&metrics),
            remote_changes: Arc::clone(&remote_changes),
        });
        let sink = Arc::clone(&follower);
        backend.subscribe(Box::new(move |event| sink.on_event(event)));
        let (totals, bounds) = (reader.totals()?, &config.bounds);
        set(&metrics.waiting, reader.waiting()?);
        set(&metrics.held_bytes, totals.bytes);
        set(&metrics.mailboxes, totals.mailboxes);
        set(&metrics.held_bytes_max, config.quotas.total_bytes);
        set(&metrics.store_bytes_max, config.quotas.total_bytes.saturating_add(OVERHEAD_BYTES));
        set(&metrics.disk_room_bytes, u64::MAX);
        set(&metrics.mailboxes_max, config.quotas.mailboxes);
        set(&metrics.connections_max, bounds.connections as u64);
        let (notices, clock) = (Arc::new(ProblemLog::default()), &environment.clock);
        let context = Context {
            clock: clock.clone(),
            quotas: config.quotas,
            hub: Arc::clone(&hub),
            metrics: Arc::clone(&metrics),
            notices: Arc::clone(&notices),
            remote_changes,
        };
        let recent = writer.recent();
        let (jobs, thread) = writer::start(writer, context);
        let readers =
            ReaderPool::new(readers, recent, notices, Arc::clone(&metrics), clock.clone());
        let semaphore = |room: usize| Arc::new(Semaphore::new(room));
        let shared = Shared {
            secret,
            follower,
            environment,
            jobs,
            readers,
            hub,
            metrics,
            meters: Mutex::new(RateLimiters::new(bounds, now.mono)),
            streams: AtomicU64::new(0),
            sync_streams: SyncSlots::new(bounds.sync_streams, bounds.sync_streams_per_source),
            pull_streams: SourceSlots::new(bounds.pull_streams, access.pull_streams_per_source),
            access,
            waiting: semaphore(bounds.waiting_bytes),
            sending: semaphore(SENDING_BYTES),
            blobs: OnceLock::new(),
            call_bridges: call_bridges::CallBridges::new(),
            web_app: OnceLock::new(),
            tls: OnceLock::new(),
            push: OnceLock::new(),
            bounds: bounds.clone(),
            config: RwLock::new(Arc::new(config)),
        };
        shared.export_levels();
        Ok((Self { shared: Arc::new(shared) }, WriterThread(thread)))
    }

    /// Ends all streams gracefully: received requests are answered, and no more are read.
    pub fn drain(&self) {
        self.shared.metrics.health.set(Readiness::Stopping);
        self.shared.follower.shutdown.stop();
    }

    /// Adds an address that clients may use to dial this relay.
    pub fn add_authority(&self, authority: Authority) {
        self.shared.configure(|config| {
            if !config.authorities.contains(&authority) {
                config.authorities.push(authority);
            }
        });
    }

    /// Advertises this onion service to clients from now on.
    pub fn advertise_onion(&self, public: [u8; 32], port: u16) {
        self.shared.configure(|config| config.onion = Some((public, port)));
    }

    /// Serves the web app on every listener. Call it once, before serving.
    pub fn serve_web_app(&self, site: Site) {
        self.shared.web_app.get_or_init(|| Arc::new(site));
    }

    /// Signs this acceptor's certificate in each answer to `GetInfo`.
    pub(crate) fn vouch_for(&self, tls: &Tls) {
        self.shared.tls.get_or_init(|| tls.clone());
    }

    pub(crate) fn enable_push(&self, push: Push) {
        self.shared.push.get_or_init(|| push);
    }

    pub(crate) fn web_app(&self) -> Option<Arc<Site>> {
        self.shared.web_app.get().cloned()
    }

    pub(crate) fn authorities(&self) -> Vec<Authority> {
        self.shared.config().authorities.clone()
    }

    /// Returns the relay's metrics.
    pub fn metrics(&self) -> Arc<Metrics> {
        Arc::clone(&self.shared.metrics)
    }

    /// Returns the resource limits for unauthenticated clients.
    pub fn bounds(&self) -> &Bounds {
        &self.shared.bounds
    }

    pub(crate) fn access(&self) -> &Access {
        &self.shared.access
    }

    /// Updates the metrics for the store's size and the oldest envelope, which takes a scan of all
    /// mailboxes.
    pub(crate) async fn measure_oldest(&self) {
        if let Ok(Some(bytes)) = self.shared.readers.read(|reader| reader.used_bytes()).await {
            set(&self.shared.metrics.store_bytes, bytes);
        }
        if let Ok(oldest) = self.shared.readers.read(|reader| reader.oldest_expiry()).await {
            set(&self.shared.metrics.oldest_expiry_s, oldest.map_or(0, |time| time.0 / 1_000));
        }
    }

    /// Returns the relay's clocks.
    pub fn clock(&self) -> &Clock {
        &self.shared.environment.clock
    }

    /// Completes when the writer has failed, after which the relay is unusable.
    pub(crate) async fn broken(&self) {
        self.shared.jobs.closed().await;
    }

    /// Deletes everything that is due, and detects a jump of the wall clock.
    pub async fn sweep(&self) {
        self.shared.follower.shutdown.detect_clock_jump(self.clock().now());
        while let Ok(crate::engine::Sweep::More) = self.shared.jobs.submit(Job::Sweep).await {}
    }
}

impl Shared {
    /// Returns the current configuration.
    fn config(&self) -> Arc<Config> {
        Arc::clone(&self.config.read().unwrap_or_else(PoisonError::into_inner))
    }

    fn configure(&self, change: impl FnOnce(&mut Config)) {
        change(Arc::make_mut(&mut self.config.write().unwrap_or_else(PoisonError::into_inner)));
    }

    fn export_levels(&self) {
        let Self { metrics, bounds, .. } = self;
        let (streams, queue) = (Arc::clone(&self.sync_streams), Arc::clone(&self.waiting));
        metrics.watch(Limit::SyncStreams, bounds.sync_streams, move || streams.count());
        metrics.watch(Limit::PullStreams, bounds.pull_streams, self.pull_streams.counter());
        let max = bounds.waiting_bytes;
        metrics.watch(Limit::QueueBytes, max, move || max - queue.available_permits());
    }

    fn next_stream(&self) -> u64 {
        self.streams.fetch_add(1, Ordering::Relaxed)
    }
}

#[tonic::async_trait]
impl RelayService for Relay {
    async fn get_info(
        &self,
        request: Request<v1::GetInfoRequest>,
    ) -> Result<Response<v1::GetInfoResponse>, Status> {
        let peer = self.shared.peer_of(&request);
        let _call = peer.call();
        let shared = &self.shared;
        shared.admit(&peer, 1)?;
        let question = InfoQuestion::try_from(request.into_inner()).map_err(malformed)?;
        let now = shared.environment.clock.now().wall;
        let epoch = shared.follower.epoch();
        info::answer(&question, &shared.config(), &shared.secret, epoch, now)
            .map(|info| {
                let mut response = Response::new(info.into());
                let mut operator = shared.access.operator.clone();
                // req: PSH-17
                operator.has_push = shared.push.get().is_some();
                operator.has_page = shared.web_app.get().is_some()
                    && shared.access.registration == Registration::Open;
                // req: ERD-15
                operator.has_errands = true;
                shared.call_bridges.announce(&mut operator);
                operator.write(response.metadata_mut());
                // req: RLY-96
                if let Some(certificate) = shared.tls.get().map(Tls::certificate) {
                    let proof = tls::sign(&shared.secret, &question.nonce, &certificate);
                    set_tls_proof(response.metadata_mut(), proof.as_bytes());
                }
                response
            })
            .map_err(|error| match error {
                info::InfoError::MalformedAuthority => Status::invalid_argument(error.to_string()),
                info::InfoError::OtherAuthority => Status::failed_precondition(error.to_string()),
            })
    }

    type SyncStream = Outbox<v1::SyncResponse>;

    async fn sync(
        &self,
        request: Request<Streaming<v1::SyncRequest>>,
    ) -> Result<Response<Self::SyncStream>, Status> {
        let peer = self.shared.peer_of(&request);
        let call = peer.call();
        let now = self.shared.environment.clock.now().mono;
        peer.refusal().map_or(Ok(()), |limit| Err(limit.status()))?;
        if let Some(limit) = self.shared.sync_streams.reached_limit(peer.origin()) {
            self.shared.hit(limit);
        }
        let turn = self.shared.sync_streams.take(peer.origin(), now);
        // req: RLY-64
        let Some((place, turn)) = turn else { return Err(Limit::SyncStreams.status()) };
        let (sender, outbox) = outbox::outbox((place, call));
        tokio::spawn(sync::run(Arc::clone(&self.shared), request.into_inner(), turn, sender));
        Ok(Response::new(outbox))
    }

    type PullStream = Outbox<v1::PullResponse>;

    async fn pull(
        &self,
        request: Request<Streaming<v1::PullRequest>>,
    ) -> Result<Response<Self::PullStream>, Status> {
        let peer = self.shared.peer_of(&request);
        let call = peer.call();
        self.shared.admit(&peer, 1)?;
        let (shared, origin) = (Arc::clone(&self.shared), peer.origin());
        let limits = [Limit::PullStreams, Limit::PullStreamsPerSource];
        // req: RLY-64
        let place = shared.take_slot(&shared.pull_streams, origin, limits)?;
        self.shared.follower.wait_for_store().await?;
        let (sender, outbox) = outbox::outbox((place, call));
        let permit = shared.access.registration.admit(invite_code(request.metadata()));
        tokio::spawn(pull::run(shared, origin, permit, request.into_inner(), sender));
        Ok(Response::new(outbox))
    }

    async fn purge(
        &self,
        request: Request<v1::PurgeRequest>,
    ) -> Result<Response<v1::PurgeResponse>, Status> {
        let peer = self.shared.peer_of(&request);
        let _call = peer.call();
        self.shared.admit(&peer, PURGE_CALLS)?;
        let keys = PurgeKeys::try_from(request.into_inner()).map_err(malformed)?.into_vec();
        debug_assert!(keys.len() <= PURGE_KEYS_MAX);
        self.shared.follower.wait_for_store().await?;
        self.shared.jobs.submit(|reply| Job::Purge(keys, reply)).await.map_err(unavailable)?;
        // req: RLY-45
        Ok(Response::new(v1::PurgeResponse {}))
    }

    async fn put_card(
        &self,
        request: Request<v1::PutCardRequest>,
    ) -> Result<Response<v1::PutCardResponse>, Status> {
        let peer = self.shared.peer_of(&request);
        let _call = peer.call();
        self.shared.admit(&peer, 1)?;
        let put = PutCard::try_from(request.into_inner()).map_err(malformed)?;
        check_card(&put).map_err(|error| Status::unauthenticated(error.to_string()))?;
        self.shared.follower.wait_for_store().await?;
        let answer = self.shared.jobs.submit(|reply| Job::PutCard(put, reply)).await;
        Ok(Response::new(answer.map_err(unavailable)?.into()))
    }

    async fn get_card(
        &self,
        request: Request<v1::GetCardRequest>,
    ) -> Result<Response<v1::GetCardResponse>, Status> {
        let peer = self.shared.peer_of(&request);
        let _call = peer.call();
        self.shared.admit(&peer, 1)?;
        let mailbox = requested_mailbox(request.get_ref()).map_err(malformed)?;
        self.shared.follower.wait_for_store().await?;
        let now = self.shared.environment.clock.now().wall;
        let stored = self.shared.readers.read(move |reader| reader.card(&mailbox)).await;
        let card: Option<CardDrop> = stored
            .map_err(unavailable)?
            .filter(|stored| stored.put_at.saturating_add(CARD_LIFE) > now)
            .map(|stored| stored.card);
        // req: RLY-39, RLY-51
        card.map(|card| Response::new(card.into()))
            .ok_or_else(|| Status::not_found("card not found"))
    }
}

fn malformed(error: BodyError) -> Status {
    Status::invalid_argument(error.to_string())
}

fn unavailable(error: Unavailable) -> Status {
    Status::unavailable(error.to_string())
}
