//! The write requests, their application to a batch, and their replies.

use std::collections::BTreeMap;

use tokio::sync::{OwnedSemaphorePermit, mpsc, oneshot};
use tortalk_model::envelope::purge_hash;
use tortalk_model::limits::relay::GROUP_MAX;
use tortalk_model::{EnvelopeId, Epoch, MailboxKey, PurgeKey, UnixMillis};
use tortalk_rpc::{DepositRefusal, PutCard, PutCardAnswer};

use super::Unavailable;
use crate::engine::{Admitted, Batch, FoundMailbox, Proof, Registered, Sweep};
use crate::metrics::Metrics;
use crate::rules::errand::Position;
use crate::rules::sync::{Incoming, Outcome};
use crate::store::{StoreError, Wants};

pub(crate) type Reply<T> = oneshot::Sender<Result<T, Unavailable>>;

/// A write request.
pub(crate) enum Job {
    Deposits(Deposits),
    Register(Proof, Reply<Admitted>),
    /// The sequence number is valid only in this epoch.
    Acknowledge(MailboxKey, (Epoch, u64), Reply<()>),
    Purge(Vec<PurgeKey>, Reply<()>),
    PutCard(PutCard, Reply<PutCardAnswer>),
    /// The positions are valid only in this epoch. The result lists the envelopes to copy.
    Fetch(Proof, (Epoch, Vec<Position>), Reply<(Registered, Vec<u64>)>),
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

/// A job's result, before it is sent.
pub(super) enum JobResult {
    Deposits(Vec<Outcome>),
    Admitted(Admitted),
    Nothing,
    PutCard(PutCardAnswer),
    Fetched(Registered, Vec<u64>),
    Sweep(Sweep),
    Mailbox(Option<FoundMailbox>),
    /// The job had no effect.
    Failed,
}

impl Job {
    pub(super) fn weight(&self) -> usize {
        match self {
            Self::Deposits(deposits) => deposits.items.len(),
            Self::Purge(keys, _) => keys.len(),
            Self::Fetch(_, (_, oldest), _) => 1 + oldest.len() / 4,
            Self::Sweep(_) => GROUP_MAX / 4,
            Self::Register(..) | Self::Acknowledge(..) | Self::PutCard(..) => 1,
            Self::FindMailbox(..) => 1,
        }
    }

    pub(super) fn bytes(&self) -> usize {
        self.envelopes().iter().map(|item| item.envelope.as_bytes().len()).sum()
    }

    pub(super) fn envelopes(&self) -> &[Incoming] {
        if let Self::Deposits(deposits) = self { &deposits.items } else { &[] }
    }

    pub(super) fn apply(&self, batch: &mut Batch<'_>) -> Result<JobResult, StoreError> {
        Ok(match self {
            Self::Deposits(deposits) => {
                let outcomes = deposits.items.iter().map(|item| batch.deposit(item));
                JobResult::Deposits(outcomes.collect::<Result<_, _>>()?)
            }
            Self::Register(proof, _) => JobResult::Admitted(batch.admit(proof)?),
            // The number may belong to another envelope by now.
            // req: RLY-41
            Self::Acknowledge(_, (epoch, _), _) if !batch.has_epoch(*epoch) => JobResult::Failed,
            Self::Acknowledge(key, (_, up_to), _) => {
                batch.acknowledge(key, *up_to)?;
                JobResult::Nothing
            }
            Self::Purge(keys, _) => {
                batch.purge(keys)?;
                JobResult::Nothing
            }
            Self::PutCard(put, _) if batch.has_room_for_card(&put.mailbox)? => {
                JobResult::PutCard(batch.put_card(put)?)
            }
            Self::PutCard(..) => JobResult::Failed,
            Self::Fetch(_, (epoch, _), _) if !batch.has_epoch(*epoch) => JobResult::Failed,
            Self::Fetch(proof, (_, oldest), _) => {
                JobResult::Fetched(batch.admit_fetch(proof)?, batch.fetch(&proof.mailbox, oldest)?)
            }
            Self::Sweep(_) => JobResult::Sweep(batch.sweep()?),
            Self::FindMailbox(key, _) => JobResult::Mailbox(batch.peek(key)?),
        })
    }
}

/// Lists the data that these jobs will read.
pub(super) fn wants(jobs: &[Job]) -> Wants {
    let mut wants = Wants::default();
    for job in jobs {
        match job {
            Job::Deposits(deposits) => {
                for Incoming { envelope, .. } in &deposits.items {
                    wants.mailboxes.push(envelope.header().mailbox);
                    wants.envelopes.push((envelope.id(), envelope.header().purge_hash));
                }
            }
            Job::Register(Proof { mailbox, .. }, _)
            | Job::Fetch(Proof { mailbox, .. }, ..)
            | Job::PutCard(PutCard { mailbox, .. }, _)
            | Job::FindMailbox(mailbox, _) => wants.mailboxes.push(*mailbox),
            Job::Acknowledge(mailbox, (_, up_to), _) => {
                wants.mailboxes.push(*mailbox);
                wants.acknowledgements.push((*mailbox, *up_to));
            }
            Job::Purge(keys, _) => wants.purge_hashes.extend(keys.iter().map(purge_hash)),
            Job::Sweep(_) => {}
        }
    }
    wants.mailboxes.sort_unstable();
    wants.mailboxes.dedup();
    wants
}

/// Sends each job's result. Callers that have gone are skipped.
pub(super) fn send_replies(
    metrics: &Metrics,
    now: UnixMillis,
    jobs: Vec<Job>,
    results: impl IntoIterator<Item = JobResult>,
) {
    let mut streams: BTreeMap<u64, (mpsc::UnboundedSender<Committed>, Committed)> = BTreeMap::new();
    for pair in jobs.into_iter().zip(results) {
        match pair {
            (Job::Deposits(Deposits { stream, items, room, reply }), result) => {
                let outcomes = match result {
                    JobResult::Deposits(outcomes) => outcomes,
                    _ => vec![Outcome::Refused(DepositRefusal::Busy); items.len()],
                };
                let empty = || (reply, Committed { now, outcomes: Vec::new(), bytes: 0 });
                let (_, committed) = streams.entry(stream).or_insert_with(empty);
                for (item, outcome) in items.into_iter().zip(outcomes) {
                    metrics.count(outcome);
                    committed.bytes += item.envelope.as_bytes().len();
                    committed.outcomes.push((item.envelope.id(), outcome));
                }
                drop(room);
            }
            (Job::Register(_, reply), JobResult::Admitted(admitted)) => answer(reply, admitted),
            (Job::Acknowledge(.., reply) | Job::Purge(_, reply), JobResult::Nothing) => {
                answer(reply, ());
            }
            (Job::PutCard(_, reply), JobResult::PutCard(stored)) => answer(reply, stored),
            (Job::Fetch(.., reply), JobResult::Fetched(registered, copied)) => {
                answer(reply, (registered, copied));
            }
            (Job::Sweep(reply), JobResult::Sweep(sweep)) => answer(reply, sweep),
            (Job::FindMailbox(_, reply), JobResult::Mailbox(found)) => answer(reply, found),
            // A dropped reply reads as `Unavailable`.
            (_, JobResult::Failed) => {}
            _ => unreachable!("`apply` returns each job's own kind of result"),
        }
    }
    for (reply, committed) in streams.into_values() {
        let _gone = reply.send(committed);
    }
}

fn answer<T>(reply: Reply<T>, value: T) {
    let _gone = reply.send(Ok(value));
}
