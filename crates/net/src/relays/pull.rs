//! The pull stream of one of our mailboxes.

use std::collections::VecDeque;
use std::time::Duration;

use tokio::sync::{mpsc, watch};
use tokio::time::{timeout, timeout_at};
use tokio_stream::wrappers::ReceiverStream;
use tonic::{Code, Status, Streaming};
use tortalk_keys::relay::Authority;
use tortalk_mesh::relay_io::{PullEnd, PullProof, RelayDown, RelayInput};
use tortalk_model::limits::relay::{WINDOW_BYTES_MAX, WINDOW_MAX};
use tortalk_model::{Epoch, MailboxKey};
use tortalk_rpc::admission::{RefusalReason, set_invite_code};
use tortalk_rpc::{AuthorityBytes, PullAck, PullAnswer, PullEndReason, PullStep, v1};
use tortalk_settings::InviteCode;

use super::admission::Admission;
use super::backoff::ReconnectBackoff;
use super::error::{RelayTaskError, classify_status, malformed};
use super::open::Client;
use super::{Reporter, Timeouts};

/// The connection's handle to a stream. Dropping it ends the stream without further reports.
pub(super) struct PullHandle {
    proof: mpsc::Sender<PullProof>,
    acks: watch::Sender<u64>,
}

/// The stream task's end of the handle.
pub(super) struct PullCommands {
    proof: mpsc::Receiver<PullProof>,
    acks: watch::Receiver<u64>,
}

impl PullHandle {
    pub(super) fn new() -> (Self, PullCommands) {
        let (proof, proof_receiver) = mpsc::channel(1);
        let (acks, acks_receiver) = watch::channel(0);
        (Self { proof, acks }, PullCommands { proof: proof_receiver, acks: acks_receiver })
    }

    pub(super) fn prove(&self, proof: PullProof) {
        // A second proof for the same challenge is useless.
        let _one_is_enough = self.proof.try_send(proof);
    }

    pub(super) fn ack(&self, up_to: u64) {
        self.acks.send_if_modified(|last| {
            let more = up_to > *last;
            *last = up_to.max(*last);
            more
        });
    }

    pub(super) fn has_ended(&self) -> bool {
        self.acks.is_closed()
    }
}

pub(super) struct PullTask {
    pub(super) client: Client,
    pub(super) reporter: Reporter,
    pub(super) authority: Authority,
    pub(super) admission: Admission,
    /// The code to present, once the relay has asked for it.
    pub(super) invite_code: Option<InviteCode>,
    pub(super) mailbox: MailboxKey,
    pub(super) commands: PullCommands,
    pub(super) timeouts: Timeouts,
}

/// The reason a stream ended.
enum StreamEnd {
    /// Closed locally.
    Ours,
    Theirs(PullEnd),
    /// It never opened, because the relay is rate-limiting or has too many streams.
    Busy,
}

struct PullStream {
    requests: mpsc::Sender<v1::PullRequest>,
    answers: Streaming<v1::PullResponse>,
}

impl PullTask {
    /// Opens the stream after `wait` and runs it to its end.
    pub(super) async fn run(mut self, mut wait: Duration) -> Result<(), RelayTaskError> {
        let mut waits = ReconnectBackoff::new(&self.timeouts);
        let end = loop {
            let unwanted = self.commands.acks.wait_for(|_| false);
            if timeout(wait, unwanted).await.is_ok() {
                return Ok(());
            }
            match self.open().await? {
                Ok((open, epoch)) => break self.read(open, epoch).await?,
                // Mail may be waiting, so retry here. A rejected open does not count as a
                // short-lived stream.
                // req: RLC-27
                Err(StreamEnd::Busy) => wait = waits.next_delay(),
                Err(end) => break end,
            }
        };
        match end {
            StreamEnd::Ours | StreamEnd::Busy => Ok(()),
            StreamEnd::Theirs(why) => {
                let (relay, mailbox) = (self.reporter.relay, self.mailbox);
                let ended = RelayInput::PullEnded { relay, mailbox, why };
                // Do not report a stream that is no longer wanted.
                if self.commands.acks.has_changed().is_ok() {
                    self.reporter.send(ended).await?;
                }
                Ok(())
            }
        }
    }

    /// Runs the challenge, the proof and the relay's verdict.
    async fn open(&mut self) -> Result<Result<(PullStream, Epoch), StreamEnd>, RelayTaskError> {
        let (relay, mailbox) = (self.reporter.relay, self.mailbox);
        let (requests, outgoing) = mpsc::channel(2);
        let mut request = tonic::Request::new(ReceiverStream::new(outgoing));
        if let Some(code) = &self.invite_code {
            set_invite_code(request.metadata_mut(), code.as_str());
        }
        let opening = timeout(self.timeouts.call, self.client.pull(request));
        let answers = match opening.await.map_err(|_| RelayDown::Unreachable)? {
            Ok(answers) => answers.into_inner(),
            Err(status) if status.code() == Code::ResourceExhausted => {
                return Ok(Err(StreamEnd::Busy));
            }
            Err(status) => return Err(classify_status(&status).into()),
        };
        let mut open = PullStream { requests, answers };
        let (challenge, epoch) = match self.next_response(&mut open).await? {
            Ok(PullAnswer::Challenge { challenge, epoch, .. }) => (challenge, epoch),
            Ok(_) => return Err(RelayDown::Protocol.into()),
            Err(status) => return Ok(Err(StreamEnd::Theirs(end_of(&status)?))),
        };
        let authority = self.authority.clone();
        let challenged = RelayInput::Challenged { relay, mailbox, challenge, authority };
        self.reporter.send(challenged).await?;
        let Some(proof) = self.commands.proof.recv().await else { return Ok(Err(StreamEnd::Ours)) };
        // A closed stream reports its error on the response side.
        let _ended = open.requests.send(self.proof(proof)).await;
        match self.next_response(&mut open).await? {
            Ok(PullAnswer::Opened { registered_until }) => {
                self.admission.record_registration(mailbox);
                let opened = RelayInput::PullOpened { relay, mailbox, registered_until };
                self.reporter.send(opened).await?;
                Ok(Ok((open, epoch)))
            }
            Ok(PullAnswer::End(reason)) => Ok(Err(StreamEnd::Theirs(end_for(reason)?))),
            Ok(_) => Err(RelayDown::Protocol.into()),
            Err(status) if status.code() == Code::ResourceExhausted => {
                Ok(Err(StreamEnd::Theirs(self.on_refusal(&status).await)))
            }
            Err(status) => Ok(Err(StreamEnd::Theirs(end_of(&status)?))),
        }
    }

    /// Handles a refused registration. The state machine signs one challenge per stream that it
    /// requests, so the invite code goes with the next stream.
    async fn on_refusal(&self, status: &Status) -> PullEnd {
        let is_asked = match RefusalReason::of(status) {
            Some(RefusalReason::InviteRequired) => true,
            // The user may have corrected the code in the meantime.
            Some(RefusalReason::InviteInvalid) => self.invite_code.is_some(),
            _ => false,
        };
        // req: RLY-90
        if is_asked && self.admission.want_code(self.mailbox, self.invite_code.as_ref()).await {
            return PullEnd::CodeWanted;
        }
        self.admission.record_refusal(self.mailbox, status);
        PullEnd::NoPlace
    }

    fn proof(&self, proof: PullProof) -> v1::PullRequest {
        let authority = AuthorityBytes::try_from(self.authority.to_bytes());
        let proof = tortalk_rpc::PullProof {
            mailbox: proof.mailbox,
            client_nonce: proof.client_nonce,
            authority: authority.expect("an authority's length"),
            consumer: proof.consumer,
            deposit_key: proof.deposit_key,
            signature: proof.signature,
        };
        PullStep::Proof(proof).into()
    }

    /// Reads a response within the call timeout.
    async fn next_response(
        &self,
        open: &mut PullStream,
    ) -> Result<Result<PullAnswer, Status>, RelayTaskError> {
        let message = timeout(self.timeouts.call, open.answers.message()).await;
        match message.map_err(|_| RelayDown::Unreachable)? {
            Ok(Some(message)) => Ok(Ok(PullAnswer::try_from(message).map_err(malformed)?)),
            Ok(None) => Ok(Ok(PullAnswer::End(PullEndReason::Unspecified))),
            Err(status) => Ok(Err(status)),
        }
    }

    /// Receives envelopes and sends acknowledgements. Reading pauses while the engine's queue is
    /// full.
    async fn read(&mut self, open: PullStream, epoch: Epoch) -> Result<StreamEnd, RelayTaskError> {
        let PullStream { requests, mut answers } = open;
        let mut window = Window::default();
        let mut acked = 0;
        loop {
            let ack = (*self.commands.acks.borrow_and_update()).min(window.last);
            window.acked(ack);
            tokio::select! {
                biased;
                permit = requests.reserve(), if ack > acked => {
                    // A closed stream reports its error on the response side.
                    if let Ok(permit) = permit {
                        // req: RLC-12
                        permit.send(PullStep::Ack(PullAck { epoch, up_to: ack }).into());
                    }
                    acked = ack;
                }
                changed = self.commands.acks.changed() => {
                    if changed.is_err() {
                        break;
                    }
                }
                message = answers.message() => match message {
                    Ok(Some(message)) => match PullAnswer::try_from(message).map_err(malformed)? {
                        PullAnswer::Envelope { seq, envelope } => {
                            let envelope = envelope.into_vec();
                            window.record_received(seq, envelope.len())?;
                            let (relay, mailbox) = (self.reporter.relay, self.mailbox);
                            let pulled = RelayInput::Pulled { relay, mailbox, seq, envelope };
                            self.reporter.send(pulled).await?;
                        }
                        PullAnswer::End(reason) => return Ok(StreamEnd::Theirs(end_for(reason)?)),
                        _ => return Err(RelayDown::Protocol.into()),
                    },
                    Ok(None) => return Ok(StreamEnd::Theirs(PullEnd::Again)),
                    Err(status) => return Ok(StreamEnd::Theirs(end_of(&status)?)),
                },
            }
        }
        let last = (*self.commands.acks.borrow()).min(window.last);
        let ack = (last > acked).then_some(PullAck { epoch, up_to: last });
        self.close(requests, answers, ack).await;
        Ok(StreamEnd::Ours)
    }

    /// Half-closes the stream and waits for the relay to close it, so that acknowledgements take
    /// effect. Envelopes that still arrive will be redelivered.
    async fn close(
        &self,
        requests: mpsc::Sender<v1::PullRequest>,
        mut answers: Streaming<v1::PullResponse>,
        ack: Option<PullAck>,
    ) {
        let until = tokio::time::Instant::now() + self.timeouts.close;
        if let Some(ack) = ack {
            let _ended = timeout_at(until, requests.send(PullStep::Ack(ack).into())).await;
        }
        drop(requests);
        while let Ok(Ok(Some(_))) = timeout_at(until, answers.message()).await {}
    }
}

/// Maps the relay's end reason to the state machine's.
fn end_for(reason: PullEndReason) -> Result<PullEnd, RelayTaskError> {
    match reason {
        PullEndReason::Superseded => Ok(PullEnd::Superseded),
        // The relay is shutting down, which ends the whole connection.
        PullEndReason::Drain => Err(RelayDown::Unreachable.into()),
        PullEndReason::Unspecified | PullEndReason::Closed | PullEndReason::Age => {
            Ok(PullEnd::Again)
        }
    }
}

/// Classifies an error status as affecting only the stream or the whole connection.
fn end_of(status: &Status) -> Result<PullEnd, RelayTaskError> {
    match status.code() {
        // We were too slow, or the proof was for another stream's challenge.
        Code::DeadlineExceeded
        | Code::ResourceExhausted
        | Code::Unauthenticated
        | Code::InvalidArgument => Ok(PullEnd::Again),
        _ => Err(classify_status(status).into()),
    }
}

/// The received but unacknowledged envelopes.
#[derive(Default)]
struct Window {
    unacked: VecDeque<(u64, usize)>,
    bytes: usize,
    last: u64,
}

impl Window {
    /// Records an envelope. Fails unless sequence numbers ascend and the window is respected.
    fn record_received(&mut self, seq: u64, len: usize) -> Result<(), RelayTaskError> {
        self.unacked.push_back((seq, len));
        self.bytes += len;
        let overfull = self.unacked.len() > WINDOW_MAX || self.bytes > WINDOW_BYTES_MAX;
        if seq <= self.last || overfull {
            return Err(RelayDown::Protocol.into());
        }
        self.last = seq;
        Ok(())
    }

    fn acked(&mut self, up_to: u64) {
        while let Some(&(seq, len)) = self.unacked.front()
            && seq <= up_to
        {
            self.unacked.pop_front();
            self.bytes -= len;
        }
    }
}
