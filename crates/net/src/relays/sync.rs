//! The deposit stream.

use std::collections::BTreeMap;
use std::collections::btree_map::Entry;
use std::future::Future;
use std::pin::Pin;

use tokio::sync::mpsc;
use tokio_stream::wrappers::ReceiverStream;
use tonic::{Status, Streaming};
use tortalk_mesh::relay_io::{DepositRefusal, RelayDown, RelayInput, StorageReceipt};
use tortalk_model::limits::relay::{WINDOW_BYTES_MAX, WINDOW_MAX};
use tortalk_model::{Envelope, EnvelopeId};
use tortalk_rpc::{Deposit, SyncAnswer, v1};

use super::Reporter;
use super::error::{RelayTaskError, classify_status, malformed};
use super::open::Client;

pub(super) struct SyncTask {
    pub(super) client: Client,
    pub(super) reporter: Reporter,
    pub(super) deposits: mpsc::Receiver<Deposit>,
}

impl SyncTask {
    /// Runs until the sender of `deposits` is dropped and all deposits are answered. Any other end
    /// of the stream ends the connection, unless the relay closes it with nothing in flight. The
    /// state machine owns the deposit timeout (RLC-28).
    pub(super) async fn run(mut self) -> Result<(), RelayTaskError> {
        let (mut requests, mut answers) = self.open();
        let mut window = Window::default();
        let mut is_wanted = true;
        loop {
            if !is_wanted && window.count == 0 {
                return Ok(());
            }
            tokio::select! {
                biased;
                answer = answers.next() => {
                    let answer = match answer {
                        Ok(Some(answer)) => SyncAnswer::try_from(answer).map_err(malformed)?,
                        // req: RLY-84
                        Ok(None) if window.count == 0 => {
                            answers = SyncResponses::Ended;
                            continue;
                        }
                        Ok(None) => return Err(RelayDown::Unreachable.into()),
                        Err(status) => return Err(classify_status(&status).into()),
                    };
                    window.answered(&answer);
                    self.report(answer).await?;
                }
                deposit = self.deposits.recv(), if is_wanted && window.has_room() => {
                    let Some(deposit) = deposit else {
                        is_wanted = false;
                        requests = None;
                        continue;
                    };
                    if matches!(answers, SyncResponses::Ended) {
                        (requests, answers) = self.open();
                    }
                    window.sent(&deposit);
                    if let Some(requests) = &requests {
                        // The channel holds a full window. A closed stream reports its error on the
                        // response side.
                        let _ended = requests.try_send(v1::SyncRequest::from(deposit));
                    }
                }
            }
        }
    }

    /// Opens a new stream. Dropping the sender half-closes it.
    fn open(&self) -> (Option<mpsc::Sender<v1::SyncRequest>>, SyncResponses) {
        let (requests, outgoing) = mpsc::channel(WINDOW_MAX);
        (Some(requests), SyncResponses::open(self.client.clone(), outgoing))
    }

    async fn report(&self, answer: SyncAnswer) -> Result<(), RelayTaskError> {
        let relay = self.reporter.relay;
        if let Some(receipt) = answer.receipt {
            let receipt = StorageReceipt {
                time: receipt.time,
                store_until: receipt.store_until,
                ids: receipt.ids(),
                signature: receipt.signature,
            };
            self.reporter.send(RelayInput::Stored { relay, receipt }).await?;
        }
        for refusal in answer.refusals {
            let refused = RelayInput::Refused {
                relay,
                envelope_id: refusal.id,
                reason: reason(refusal.reason),
                retry_after_s: refusal.retry_after_s,
                now: answer.now,
            };
            self.reporter.send(refused).await?;
        }
        Ok(())
    }
}

const fn reason(relay_failure_reason: tortalk_rpc::DepositRefusal) -> DepositRefusal {
    use tortalk_rpc::DepositRefusal as R;
    match relay_failure_reason {
        R::Malformed => DepositRefusal::Malformed,
        R::Expiry => DepositRefusal::Expiry,
        R::Busy => DepositRefusal::Busy,
        R::NoRoom => DepositRefusal::NoRoom,
        R::Full => DepositRefusal::Full,
    }
}

type Opening = Pin<Box<dyn Future<Output = Result<Streaming<v1::SyncResponse>, Status>> + Send>>;

/// The relay's response stream. The relay may delay its headers until the first response, so
/// deposits do not wait for them.
enum SyncResponses {
    Opening(Opening),
    Open(Box<Streaming<v1::SyncResponse>>),
    /// The relay closed the stream with nothing in flight.
    Ended,
}

impl SyncResponses {
    fn open(mut client: Client, outgoing: mpsc::Receiver<v1::SyncRequest>) -> Self {
        Self::Opening(Box::pin(async move {
            Ok(client.sync(ReceiverStream::new(outgoing)).await?.into_inner())
        }))
    }

    /// Returns the next response. Cancel safe.
    async fn next(&mut self) -> Result<Option<v1::SyncResponse>, Status> {
        if let Self::Opening(opening) = self {
            *self = Self::Open(Box::new(opening.await?));
        }
        match self {
            Self::Open(answers) => answers.message().await,
            Self::Opening(_) => Ok(None),
            Self::Ended => std::future::pending().await,
        }
    }
}

/// The deposits in flight.
#[derive(Default)]
struct Window {
    open: BTreeMap<EnvelopeId, Unanswered>,
    count: usize,
    bytes: usize,
}

/// The number of in-flight copies of an envelope, and its length.
struct Unanswered {
    copies: usize,
    len: usize,
}

impl Window {
    const fn has_room(&self) -> bool {
        self.count < WINDOW_MAX && self.bytes < WINDOW_BYTES_MAX
    }

    fn sent(&mut self, deposit: &Deposit) {
        let (id, len) = (Envelope::id_of(&deposit.envelope), deposit.envelope.len());
        self.open.entry(id).or_insert(Unanswered { copies: 0, len }).copies += 1;
        self.count += 1;
        self.bytes += len;
    }

    /// Removes answered deposits. Unknown or already answered ids are ignored, as in the state
    /// machine (RLY-26), since they prove nothing and cost nothing.
    fn answered(&mut self, answer: &SyncAnswer) {
        let receipt = answer.receipt.iter();
        let stored = receipt.flat_map(|receipt| receipt.stored.iter().chain(&receipt.duplicates));
        let refused = answer.refusals.iter().map(|refusal| &refusal.id);
        for id in stored.chain(refused) {
            let Entry::Occupied(mut unanswered) = self.open.entry(*id) else { continue };
            unanswered.get_mut().copies -= 1;
            self.count -= 1;
            self.bytes -= unanswered.get().len;
            if unanswered.get().copies == 0 {
                unanswered.remove();
            }
        }
    }
}
