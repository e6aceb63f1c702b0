//! The single writer thread, which does group commit: it takes up to 1,024 queued items, applies
//! them in one transaction and replies after the commit.
//!
//! It never waits to fill a group. The next one accumulates during the fsync.
//!
//! A failed group is reported to its callers, and the next one proceeds. If writing fails
//! permanently, the thread exits and the relay stops ([`Jobs::closed`]).

use std::collections::BTreeMap;
use std::panic::{AssertUnwindSafe, catch_unwind};
use std::sync::Arc;
use std::thread::JoinHandle;

use tokio::sync::{OwnedSemaphorePermit, mpsc, oneshot};
use tortalk_model::limits::ENVELOPE_BYTES_MAX;
use tortalk_model::limits::relay::GROUP_MAX;
use tortalk_model::{EnvelopeId, MailboxKey, MonoMillis, PurgeKey, UnixMillis};
use tortalk_rpc::{DepositRefusal, PutCard, PutCardAnswer};
use tortalk_sqlite::SqliteError;

use crate::engine::{Batch, FoundMailbox, Registered, Shares, Sweep};
use crate::env::Clock;
use crate::hub::Hub;
use crate::metrics::{Metrics, add, set};
use crate::notices::ProblemLog;
use crate::rules::config::Quotas;
use crate::rules::origin::Origin;
use crate::rules::quota::DepositKey;
use crate::rules::sync::{Incoming, Outcome};
use crate::store::{Room, StoreError, Totals, Writer};

/// Maximum number of queued jobs.
const WAITING_MAX: usize = 4_096;
/// Approximate bytes of envelopes per transaction. The disk needs room for this twice, in the WAL
/// and in the file.
const GROUP_BYTES: usize = 8 * 1024 * 1024;
/// Number of consecutive panicking groups after which the thread exits.
const PANICS_MAX: usize = 3;

/// The job had no effect, because the store failed or the relay is stopping.
#[derive(Debug, Clone, Copy, PartialEq, Eq, thiserror::Error)]
#[error("the relay is temporarily unavailable")]
pub(crate) struct Unavailable;

pub(crate) type Reply<T> = oneshot::Sender<Result<T, Unavailable>>;

/// A write request.
pub(crate) enum Job {
    Deposits(Deposits),
    Register(MailboxKey, Option<DepositKey>, Origin, Reply<Registered>),
    /// Like registering, but only for an existing mailbox. An unknown one gets no slot.
    Renew(MailboxKey, Option<DepositKey>, Origin, Reply<Registered>),
    Acknowledge(MailboxKey, u64, Reply<()>),
    Purge(Vec<PurgeKey>, Reply<()>),
    PutCard(PutCard, Reply<PutCardAnswer>),
    Sweep(Reply<Sweep>),
    /// Only reads. It goes through the writer, which alone knows the origins of mailboxes.
    FindMailbox(MailboxKey, Reply<Option<FoundMailbox>>),
}

/// Envelopes of one stream.
pub(crate) struct Deposits {
    /// The stream's id.
    pub(crate) stream: u64,
    pub(crate) items: Vec<Incoming>,
    /// Their share of the byte budget, held while they are queued.
    pub(crate) room: OwnedSemaphorePermit,
    /// Bounded by the stream's window.
    pub(crate) reply: mpsc::UnboundedSender<Committed>,
}

/// The result of one commit for one stream.
#[derive(Debug)]
pub(crate) struct Committed {
    /// The relay's clock at the commit.
    pub(crate) now: UnixMillis,
    /// The outcomes, in arrival order.
    pub(crate) outcomes: Vec<(EnvelopeId, Outcome)>,
    /// The total bytes of these envelopes.
    pub(crate) bytes: usize,
}

impl Job {
    fn weight(&self) -> usize {
        match self {
            Self::Deposits(deposits) => deposits.items.len(),
            Self::Purge(keys, _) => keys.len(),
            Self::Sweep(_) => GROUP_MAX / 4,
            Self::Register(..) | Self::Renew(..) | Self::Acknowledge(..) | Self::PutCard(..) => 1,
            Self::FindMailbox(..) => 1,
        }
    }

    fn bytes(&self) -> usize {
        match self {
            Self::Deposits(deposits) => {
                deposits.items.iter().map(|item| item.envelope.as_bytes().len()).sum()
            }
            _ => 0,
        }
    }
}

/// A handle for submitting jobs to the thread.
#[derive(Debug, Clone)]
pub(crate) struct Jobs(mpsc::Sender<Job>);

impl Jobs {
    /// Submits a job, waiting while the queue is full.
    pub(crate) async fn send(&self, job: Job) -> Result<(), Unavailable> {
        self.0.send(job).await.map_err(|_| Unavailable)
    }

    /// Submits a job and waits for its result.
    pub(crate) async fn submit<T>(
        &self,
        job: impl FnOnce(Reply<T>) -> Job,
    ) -> Result<T, Unavailable> {
        let (reply, answer) = oneshot::channel();
        self.send(job(reply)).await?;
        answer.await.map_err(|_| Unavailable)?
    }

    /// Completes when the thread has exited, which it does by itself only if it can no longer
    /// write.
    pub(crate) async fn closed(&self) {
        self.0.closed().await;
    }
}

/// The thread's dependencies.
pub(crate) struct Context {
    pub(crate) clock: Clock,
    pub(crate) quotas: Quotas,
    pub(crate) hub: Arc<Hub>,
    pub(crate) metrics: Arc<Metrics>,
    pub(crate) notices: Arc<ProblemLog>,
}

/// Starts the thread. It exits once every [`Jobs`] is dropped and all jobs are done.
pub(crate) fn start(writer: impl Writer, context: Context) -> (Jobs, JoinHandle<()>) {
    let (sender, receiver) = mpsc::channel(WAITING_MAX);
    let thread = std::thread::Builder::new()
        .name("writer".to_owned())
        .spawn(move || run(writer, &context, receiver))
        .expect("the system starts one more thread");
    (Jobs(sender), thread)
}

fn run(mut writer: impl Writer, context: &Context, mut jobs: mpsc::Receiver<Job>) {
    let (mut left, mut panics, mut shares) = (None, 0, Shares::default());
    while let Some(first) = left.take().or_else(|| jobs.blocking_recv()) {
        let (mut weight, mut bytes) = (first.weight(), first.bytes());
        let mut group = vec![first];
        while weight < GROUP_MAX
            && let Ok(job) = jobs.try_recv()
        {
            if weight + job.weight() > GROUP_MAX || bytes + job.bytes() > GROUP_BYTES {
                left = Some(job);
                break;
            }
            weight += job.weight();
            bytes += job.bytes();
            group.push(job);
        }
        panics = if write_group(&mut writer, context, &mut shares, group) { 0 } else { panics + 1 };
        if panics == PANICS_MAX {
            return;
        }
    }
}

/// A job's result, before it is sent.
enum JobResult {
    Deposits(Vec<Outcome>),
    Registered(Registered),
    Nothing,
    PutCard(PutCardAnswer),
    Sweep(Sweep),
    Mailbox(Option<FoundMailbox>),
    /// There is no room for it.
    NoRoom,
}

/// The durable result of a group.
struct Written {
    results: Vec<JobResult>,
    fresh: Vec<MailboxKey>,
    totals: Totals,
    /// Net change in the number of waiting envelopes.
    waiting: i64,
    room: Room,
}

/// The reason that a group had no effect.
#[derive(Debug, PartialEq, Eq, thiserror::Error)]
enum GroupError {
    #[error("{0}")]
    Store(#[from] StoreError),
    #[error("internal error: please report the log lines above")]
    Panic,
}

/// Writes a group and replies to all of its jobs. Returns true unless it panicked.
fn write_group(
    writer: &mut impl Writer,
    context: &Context,
    shares: &mut Shares,
    jobs: Vec<Job>,
) -> bool {
    let now = context.clock.now();
    let mut written = attempt(writer, context, shares, now.wall, &jobs, true);
    if let Err(error @ GroupError::Store(StoreError::Fault(SqliteError::Full))) = &written {
        // Other processes have filled the disk. Operations that free space write little and may
        // still succeed.
        context.notices.failed(error, now.mono);
        written = attempt(writer, context, shares, now.wall, &jobs, false);
    }
    match written {
        Ok(written) => {
            add(&context.metrics.commits, 1);
            // A negative change is added with wrapping.
            add(&context.metrics.waiting, written.waiting.cast_unsigned());
            set(&context.metrics.held_bytes, written.totals.bytes);
            set(&context.metrics.mailboxes, written.totals.mailboxes);
            warn_if_full(context, &written, now.mono);
            context.notices.succeeded(now.mono);
            context.hub.wake(&written.fresh);
            send_replies(context, now.wall, jobs, written.results);
            true
        }
        Err(error) => {
            add(&context.metrics.commits_failed, 1);
            context.notices.failed(&error, now.mono);
            jobs.into_iter().for_each(|job| fail(context, now.wall, job));
            error != GroupError::Panic
        }
    }
}

/// Applies all jobs in one transaction. New data is refused unless `takes_new`.
fn attempt(
    writer: &mut impl Writer,
    context: &Context,
    shares: &mut Shares,
    now: UnixMillis,
    jobs: &[Job],
    takes_new: bool,
) -> Result<Written, GroupError> {
    // Unwinding rolls the transaction back, so the writer's state is unchanged.
    let written = catch_unwind(AssertUnwindSafe(|| {
        let batch = Batch::new(writer.group()?, now, context.quotas)?;
        let mut batch = batch.with_shares(shares);
        if !takes_new {
            batch.refuse_new_data();
        }
        let said: Vec<JobResult> =
            jobs.iter().map(|job| apply(&mut batch, job)).collect::<Result<_, StoreError>>()?;
        let (totals, waiting, room) = (*batch.totals(), batch.waiting(), batch.room());
        Ok::<_, StoreError>(Written {
            results: said,
            fresh: batch.commit()?,
            totals,
            waiting,
            room,
        })
    }));
    Ok(written.map_err(|_| GroupError::Panic)??)
}

/// Logs a warning if the relay is full.
fn warn_if_full(context: &Context, written: &Written, now: MonoMillis) {
    let largest = ENVELOPE_BYTES_MAX as u64;
    let allowed = context.quotas.total_bytes.saturating_sub(written.totals.bytes);
    if written.room.on_disk < largest {
        let line = "the disk is nearly full: refusing new messages until space is freed or \
                    messages are fetched";
        context.notices.shortage(line, now);
    } else if written.room.allowed.min(allowed) < largest {
        let line = "the --total-mib limit is reached: refusing new messages until some are fetched";
        context.notices.shortage(line, now);
    }
}

fn apply(batch: &mut Batch<'_>, job: &Job) -> Result<JobResult, StoreError> {
    Ok(match job {
        Job::Deposits(deposits) => {
            let outcomes = deposits.items.iter().map(|item| batch.deposit(item));
            JobResult::Deposits(outcomes.collect::<Result<_, _>>()?)
        }
        Job::Register(key, deposit_key, origin, _) if batch.has_slot_for(*origin) => {
            let registered = batch.register(key, deposit_key.clone())?;
            batch.record_origin(key, *origin)?;
            JobResult::Registered(registered)
        }
        Job::Register(key, deposit_key, origin, _) | Job::Renew(key, deposit_key, origin, _) => {
            let registered = batch.renew(key, deposit_key.clone())?;
            batch.record_origin(key, *origin)?;
            JobResult::Registered(registered)
        }
        Job::Acknowledge(key, up_to, _) => {
            batch.acknowledge(key, *up_to)?;
            JobResult::Nothing
        }
        Job::Purge(keys, _) => {
            batch.purge(keys)?;
            JobResult::Nothing
        }
        Job::PutCard(put, _) if batch.has_room_for_card(&put.mailbox)? => {
            JobResult::PutCard(batch.put_card(put)?)
        }
        Job::PutCard(..) => JobResult::NoRoom,
        Job::Sweep(_) => JobResult::Sweep(batch.sweep()?),
        Job::FindMailbox(key, _) => JobResult::Mailbox(batch.peek(key)?),
    })
}

/// Sends each job's durable result. Callers that have gone are skipped.
fn send_replies(context: &Context, now: UnixMillis, jobs: Vec<Job>, said: Vec<JobResult>) {
    let mut streams: BTreeMap<u64, (mpsc::UnboundedSender<Committed>, Committed)> = BTreeMap::new();
    for pair in jobs.into_iter().zip(said) {
        match pair {
            (Job::Deposits(deposits), JobResult::Deposits(outcomes)) => {
                let (_, committed) = streams.entry(deposits.stream).or_insert_with(|| {
                    (deposits.reply.clone(), Committed { now, outcomes: Vec::new(), bytes: 0 })
                });
                record_outcomes(context, committed, deposits, outcomes);
            }
            (Job::Register(.., reply) | Job::Renew(.., reply), JobResult::Registered(said)) => {
                answer(reply, Ok(said));
            }
            (Job::Acknowledge(.., reply) | Job::Purge(_, reply), JobResult::Nothing) => {
                answer(reply, Ok(()));
            }
            (Job::PutCard(_, reply), JobResult::PutCard(said)) => answer(reply, Ok(said)),
            (Job::PutCard(_, reply), JobResult::NoRoom) => answer(reply, Err(Unavailable)),
            (Job::Sweep(reply), JobResult::Sweep(said)) => answer(reply, Ok(said)),
            (Job::FindMailbox(_, reply), JobResult::Mailbox(found)) => answer(reply, Ok(found)),
            _ => unreachable!("`apply` says of each job what belongs to it"),
        }
    }
    for (reply, committed) in streams.into_values() {
        let _gone = reply.send(committed);
    }
}

fn record_outcomes(
    context: &Context,
    committed: &mut Committed,
    deposits: Deposits,
    outcomes: Vec<Outcome>,
) {
    let Deposits { items, room, .. } = deposits;
    for (item, outcome) in items.into_iter().zip(outcomes) {
        context.metrics.count(outcome);
        committed.bytes += item.envelope.as_bytes().len();
        committed.outcomes.push((item.envelope.id(), outcome));
    }
    drop(room);
}

fn fail(context: &Context, now: UnixMillis, job: Job) {
    match job {
        Job::Deposits(deposits) => {
            let outcomes = vec![Outcome::Refused(DepositRefusal::Busy); deposits.items.len()];
            let reply = deposits.reply.clone();
            let mut committed = Committed { now, outcomes: Vec::new(), bytes: 0 };
            record_outcomes(context, &mut committed, deposits, outcomes);
            let _gone = reply.send(committed);
        }
        Job::Register(.., reply) | Job::Renew(.., reply) => answer(reply, Err(Unavailable)),
        Job::Acknowledge(.., reply) | Job::Purge(_, reply) => answer(reply, Err(Unavailable)),
        Job::PutCard(_, reply) => answer(reply, Err(Unavailable)),
        Job::Sweep(reply) => answer(reply, Err(Unavailable)),
        Job::FindMailbox(_, reply) => answer(reply, Err(Unavailable)),
    }
}

fn answer<T>(reply: Reply<T>, said: Result<T, Unavailable>) {
    let _gone = reply.send(said);
}
