//! The task that chooses the primary for this process and follows the other processes' changes.
//!
//! Its connection holds the advisory lock on the process's number. Whenever that connection fails,
//! changes may be missed, so it reports the store as lost, which ends all streams.

use std::collections::BTreeSet;
use std::convert::Infallible;
use std::sync::{Arc, Mutex, OnceLock, PoisonError};
use std::time::Duration;

use tokio::runtime::Handle;
use tokio::sync::{Notify, oneshot, watch};
use tokio::time::{MissedTickBehavior, timeout};
use tortalk_model::entropy;
use tortalk_model::{Epoch, MailboxKey, RelayKey};

use super::rows::{array, get, number, only, totals};
use super::session::{Session, query};
use super::{PostgresConfig, sql};
use crate::env::OsEntropy;
use crate::store::{Event, EventSink, MailboxId, StoreError};

const SCHEMA: &str = include_str!("schema.sql");
const SCHEMA_VERSION: i32 = 1;
/// Interval between checks of the primary. It is also the delay after a lost notification.
const CHECK_INTERVAL: Duration = Duration::from_secs(1);
/// Time for connecting to one host, and for one check.
const CHECK_TIMEOUT: Duration = Duration::from_secs(5);
/// Pause after every host has failed.
const RETRY_DELAY: Duration = Duration::from_millis(250);
/// Maximum number of processes per database.
const PROCESSES_MAX: i32 = 1_024;

/// The primary that this process uses.
#[derive(Debug, Clone, PartialEq, Eq)]
pub(super) struct Link {
    /// Counts the monitor's connections.
    pub(super) generation: u64,
    pub(super) host: usize,
    /// The cluster's system identifier and timeline.
    pub(super) life: String,
    pub(super) process: i32,
}

/// The handle to the task, which ends when this is dropped.
pub(super) struct Monitor {
    pub(super) shared: Arc<Shared>,
    pub(super) runtime: Handle,
    _stop: oneshot::Sender<()>,
}

pub(super) struct Shared {
    pub(super) config: PostgresConfig,
    relay: RelayKey,
    pub(super) link: watch::Sender<Result<Link, StoreError>>,
    sink: OnceLock<EventSink>,
    /// The processes to notify.
    to_ring: Mutex<BTreeSet<i32>>,
    has_to_ring: Notify,
}

impl Monitor {
    /// Starts the task on a thread of its own, and waits for its first attempt. The store's callers
    /// block, so its connections must not depend on their runtime.
    pub(super) fn start(config: PostgresConfig, relay: RelayKey) -> Result<Self, StoreError> {
        let failed = |error: std::io::Error| StoreError::Unreachable(error.to_string());
        let runtime = tokio::runtime::Builder::new_current_thread().enable_all().build();
        let runtime = runtime.map_err(failed)?;
        let (link, mut changes) = watch::channel(Err(StoreError::Unreachable(String::new())));
        let (sink, to_ring, has_to_ring) = (OnceLock::new(), Mutex::default(), Notify::new());
        let shared = Arc::new(Shared { config, relay, link, sink, to_ring, has_to_ring });
        let (stop, stopped) = oneshot::channel();
        let monitor =
            Self { shared: Arc::clone(&shared), runtime: runtime.handle().clone(), _stop: stop };
        let run = async move {
            tokio::select! {
                never = shared.run() => match never {},
                _ = stopped => {}
            }
        };
        let thread = std::thread::Builder::new().name("postgres".to_owned());
        thread.spawn(move || runtime.block_on(run)).map_err(failed)?;
        let _sender_is_alive = monitor.block_on(changes.changed());
        let first = changes.borrow().clone();
        first.map(|_| monitor)
    }

    pub(super) fn subscribe(&self, sink: EventSink) {
        self.shared.sink.get_or_init(|| sink);
    }

    /// Tells these processes that they have rows in `wake`. `NOTIFY` inside the group would hold a
    /// global lock while its commit waits for a standby.
    pub(super) fn ring(&self, processes: impl IntoIterator<Item = i32>) {
        self.shared.to_ring.lock().unwrap_or_else(PoisonError::into_inner).extend(processes);
        self.shared.has_to_ring.notify_one();
    }

    /// Runs a future on the calling thread, which may belong to another runtime.
    pub(super) fn block_on<T>(&self, future: impl Future<Output = T>) -> T {
        let _timers_and_sockets = self.runtime.enter();
        futures_lite::future::block_on(tokio::task::unconstrained(future))
    }
}

impl Shared {
    async fn run(&self) -> Infallible {
        let mut generation = 0;
        loop {
            generation += 1;
            let (error, was_up) = match self.find_primary(generation).await {
                Ok((session, link, epoch)) => {
                    // Streams of the old epoch must end before anything of the new one is read.
                    self.emit(Event::Ready(epoch));
                    drop(self.link.send_replace(Ok(link.clone())));
                    let Err(error) = self.follow(&session, link.process, epoch).await;
                    (error, true)
                }
                Err(error) => (error, false),
            };
            drop(self.link.send_replace(Err(error)));
            if was_up {
                self.emit(Event::Lost);
            }
            tokio::time::sleep(RETRY_DELAY).await;
        }
    }

    async fn find_primary(&self, generation: u64) -> Result<(Session, Link, Epoch), StoreError> {
        let mut reasons = Vec::new();
        for host in 0..self.config.hosts.len() {
            match within_timeout(self.connect(host, generation)).await {
                Err(StoreError::Unreachable(reason)) if self.config.hosts.len() > 1 => {
                    reasons.push(format!("host {}: {reason}", host + 1));
                }
                result => return result,
            }
        }
        Err(StoreError::Unreachable(reasons.join("; ")))
    }

    async fn connect(
        &self,
        host: usize,
        generation: u64,
    ) -> Result<(Session, Link, Epoch), StoreError> {
        let mut session = Session::open(&self.config, host, &Handle::current()).await?;
        // Its writes need no standby: a failover that loses them also changes the epoch again.
        session.execute(sql::SESSION_SETTINGS).await?;
        session.execute("SET synchronous_commit = local").await?;
        self.check_primary(&session).await?;
        let life: String = get(only(&session.query(query!(sql::LIFE)).await?)?, 0)?;
        self.prepare_schema(&session, &life).await?;
        // Even a correct failover can lose a sequence number that an owner has already read.
        // req: RLY-92
        session.query(query!(sql::RENEW_IF_MOVED, new_epoch(), life.clone())).await?;
        session.execute(sql::PLANNER_SETTINGS).await?;
        session.prepare(&[sql::PRIMARY, sql::STORE, sql::WOKEN, sql::RING]).await?;
        let process = take_number(&session).await?;
        session.execute(&format!("LISTEN relay_{process}")).await?;
        let (epoch, ..) = totals(only(&session.query(query!(sql::STORE)).await?)?)?;
        Ok((session, Link { generation, host, life, process }, epoch))
    }

    /// A deposed primary still accepts writes, but has no standby to confirm them.
    async fn check_primary(&self, session: &Session) -> Result<(), StoreError> {
        let rows = session.query(query!(sql::PRIMARY)).await?;
        let (is_standby, has_standby): (bool, bool) =
            (get(only(&rows)?, 0)?, get(only(&rows)?, 1)?);
        let reason = if is_standby {
            "it is a standby"
        } else if self.config.needs_standby && !has_standby {
            "it has no synchronous standby (for a single server, pass --store-single)"
        } else {
            return Ok(());
        };
        Err(StoreError::Unreachable(reason.to_owned()))
    }

    async fn prepare_schema(&self, session: &Session, life: &str) -> Result<(), StoreError> {
        let key = self.relay.as_bytes().to_vec();
        session.execute(sql::BEGIN_SETUP).await?;
        if !get::<bool>(only(&session.query(query!(sql::HAS_SCHEMA)).await?)?, 0)? {
            session.execute(SCHEMA).await?;
            let life = life.to_owned();
            let insert = query!(sql::CREATE_STORE, SCHEMA_VERSION, key.clone(), new_epoch(), life);
            session.query(insert).await?;
        }
        let rows = session.query(query!("SELECT version, relay_key FROM store")).await?;
        session.execute(sql::COMMIT).await?;
        let reason = if get::<i32>(only(&rows)?, 0)? != SCHEMA_VERSION {
            "the database was written by a newer torTalk: update this relay"
        } else if get::<Vec<u8>>(only(&rows)?, 1)? != key {
            "the database belongs to a relay with another key: copy that relay's relay.key, or use \
             another database"
        } else {
            return Ok(());
        };
        Err(StoreError::Refused(reason.to_owned()))
    }

    /// Passes on changes until the connection fails or its host is no longer usable.
    async fn follow(
        &self,
        session: &Session,
        process: i32,
        epoch: Epoch,
    ) -> Result<Infallible, StoreError> {
        let mut ticks = tokio::time::interval(CHECK_INTERVAL);
        ticks.set_missed_tick_behavior(MissedTickBehavior::Delay);
        loop {
            tokio::select! {
                _ = ticks.tick() => within_timeout(self.check(session, epoch)).await?,
                () = session.bell.notified() => {}
                () = self.has_to_ring.notified() => {
                    within_timeout(self.ring(session)).await?;
                    continue;
                }
            }
            for row in within_timeout(session.query(query!(sql::WOKEN, process))).await? {
                let is_ours = get::<i32>(&row, 2)? == process;
                self.emit(Event::Changed {
                    id: MailboxId(get(&row, 0)?),
                    key: MailboxKey::from_bytes(array(&row, 1)?),
                    claim: number(&row, 3)?,
                    bytes: is_ours.then_some(number(&row, 4)?),
                });
            }
        }
    }

    async fn check(&self, session: &Session, epoch: Epoch) -> Result<(), StoreError> {
        self.check_primary(session).await?;
        let (current, totals, waiting) = totals(only(&session.query(query!(sql::STORE)).await?)?)?;
        if current != epoch {
            return Err(StoreError::Unreachable("it has a new epoch".to_owned()));
        }
        self.emit(Event::Totals(totals, waiting));
        Ok(())
    }

    async fn ring(&self, session: &Session) -> Result<(), StoreError> {
        let take =
            || std::mem::take(&mut *self.to_ring.lock().unwrap_or_else(PoisonError::into_inner));
        let processes: Vec<i32> = take().into_iter().collect();
        session.query(query!(sql::RING, processes)).await.map(drop)
    }

    fn emit(&self, event: Event) {
        if let Some(sink) = self.sink.get() {
            sink(event);
        }
    }
}

/// Locks the lowest free process number for the life of the session.
async fn take_number(session: &Session) -> Result<i32, StoreError> {
    for process in 1..=PROCESSES_MAX {
        if get(only(&session.query(query!(sql::TAKE_NUMBER, process)).await?)?, 0)? {
            return Ok(process);
        }
    }
    Err(StoreError::Refused(format!("{PROCESSES_MAX} relay processes already use the database")))
}

pub(super) async fn within_timeout<T>(
    future: impl Future<Output = Result<T, StoreError>>,
) -> Result<T, StoreError> {
    let timed_out = |_| Err(StoreError::Unreachable("it does not respond".to_owned()));
    timeout(CHECK_TIMEOUT, future).await.unwrap_or_else(timed_out)
}

pub(super) fn new_epoch() -> Vec<u8> {
    entropy::array::<16>(&mut OsEntropy).to_vec()
}
