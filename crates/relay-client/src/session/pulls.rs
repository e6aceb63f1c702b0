//! The pull streams of our mailboxes.

use core::time::Duration;
use std::collections::{BTreeMap, VecDeque};

use prost::Message as _;
use tortalk_keys::relay::Authority;
use tortalk_mesh_io::relay_io::{PULLS_MAX, PullEnd, PullProof, RelayDown, RelayInput};
use tortalk_model::entropy::Entropy;
use tortalk_model::limits::relay::{WINDOW_BYTES_MAX, WINDOW_MAX};
use tortalk_model::{Epoch, MailboxKey, MonoMillis, RelayKey};
use tortalk_rpc::admission::RefusalReason;
use tortalk_rpc::v1::{self, PushResult, SetPush};
use tortalk_rpc::{PullAck, PullAnswer, PullEndReason, PullStep};

use super::Event;
use super::push::StreamPush;
use crate::handshake::authority_bytes;
use crate::{
    CallId, ReconnectBackoff, Response, Status, Timing, Transport, VerifiedRelay, code, decode,
};

/// A relay's refusal to register a mailbox.
#[non_exhaustive]
pub struct Refusal {
    /// The mailbox.
    pub mailbox: MailboxKey,
    /// The reason, if the relay gave one.
    pub reason: Option<RefusalReason>,
    /// The invite code that went with the stream.
    presented: Option<String>,
}

impl Refusal {
    /// Returns true if an invite code may change the outcome.
    pub const fn asks_for_code(&self) -> bool {
        match self.reason {
            Some(RefusalReason::InviteRequired) => true,
            // The user may have corrected the code in the meantime.
            Some(RefusalReason::InviteInvalid) => self.presented.is_some(),
            _ => false,
        }
    }
}

pub(super) struct Pulls {
    relay: RelayKey,
    authority: Authority,
    has_push: bool,
    timing: Timing,
    streams: BTreeMap<MailboxKey, Stream>,
    histories: BTreeMap<MailboxKey, History>,
    /// The calls that are over for us, each with the time by which the relay must end it.
    closing: Vec<(CallId, MonoMillis)>,
    subscriptions: BTreeMap<MailboxKey, SetPush>,
}

/// The state of a mailbox that outlasts its streams.
struct History {
    /// Prevents a busy loop if the relay ends every stream immediately.
    backoff: ReconnectBackoff,
    /// The start of the latest stream.
    began: MonoMillis,
    /// The state machine signs one challenge per stream that it requests, so an invite code goes
    /// with the stream after the refused one.
    next_code: Option<String>,
    refusal: Option<RefusalReason>,
}

struct Stream {
    phase: Phase,
    /// The end of the delay before the call, or the timeout of the response that is expected.
    due: Option<MonoMillis>,
    /// The backoff while the relay declines to start the call.
    backoff: ReconnectBackoff,
    invite_code: Option<String>,
    window: Window,
    push: StreamPush,
}

#[derive(Clone, Copy)]
enum Phase {
    Delayed,
    Started(CallId),
    Challenged(CallId, Epoch),
    Proved(CallId, Epoch),
    Open(CallId, Epoch),
}

impl Phase {
    const fn call(self) -> Option<CallId> {
        match self {
            Self::Delayed => None,
            Self::Started(call)
            | Self::Challenged(call, _)
            | Self::Proved(call, _)
            | Self::Open(call, _) => Some(call),
        }
    }
}

impl Pulls {
    pub(super) fn new(relay: &VerifiedRelay, timing: Timing) -> Self {
        let (authority, has_push) = (relay.authority.clone(), relay.operator.has_push);
        let (relay, (streams, histories, closing, subscriptions)) = (relay.key, Default::default());
        Self { relay, authority, has_push, timing, streams, histories, closing, subscriptions }
    }

    /// Replaces the mailbox's stream. Only its first on this connection starts without a delay.
    pub(super) fn open(
        &mut self,
        mailbox: MailboxKey,
        now: MonoMillis,
        entropy: &mut dyn Entropy,
        transport: &mut dyn Transport,
    ) -> Option<RelayInput> {
        self.half_close(&mailbox, now, transport);
        if self.streams.len() >= PULLS_MAX {
            return Some(RelayInput::PullEnded {
                relay: self.relay,
                mailbox,
                why: PullEnd::NoPlace,
            });
        }
        let delay = self.histories.get_mut(&mailbox).map_or(Duration::ZERO, |history| {
            history.backoff.delay_after(now.since(history.began), entropy)
        });
        let backoff = ReconnectBackoff::new(&self.timing);
        let new = History { backoff: backoff.clone(), began: now, next_code: None, refusal: None };
        let history = self.histories.entry(mailbox).or_insert(new);
        history.began = now + delay;
        let (due, invite_code) = (Some(history.began), history.next_code.take());
        let (phase, (window, push)) = (Phase::Delayed, Default::default());
        self.streams.insert(mailbox, Stream { phase, due, backoff, invite_code, window, push });
        None
    }

    pub(super) fn prove(
        &mut self,
        proof: PullProof,
        now: MonoMillis,
        transport: &mut dyn Transport,
    ) {
        let PullProof { mailbox, client_nonce, consumer, deposit_key, signature } = proof;
        let Some(stream) = self.streams.get_mut(&mailbox) else { return };
        let Phase::Challenged(call, epoch) = stream.phase else { return };
        (stream.phase, stream.due) = (Phase::Proved(call, epoch), Some(now + self.timing.call));
        stream.push.update(call, self.subscriptions.get(&mailbox), now, transport);
        let authority = authority_bytes(&self.authority);
        let proof = tortalk_rpc::PullProof {
            mailbox,
            client_nonce,
            authority,
            consumer,
            deposit_key,
            signature,
        };
        transport.send(call, v1::PullRequest::from(PullStep::Proof(proof)).encode_to_vec());
    }

    pub(super) fn ack(&mut self, mailbox: &MailboxKey, up_to: u64, transport: &mut dyn Transport) {
        if let Some(Stream { phase: Phase::Open(call, epoch), window, .. }) =
            self.streams.get_mut(mailbox)
            && let Some(up_to) = window.release(up_to)
        {
            // req: RLC-12
            let ack = PullAck { epoch: *epoch, up_to };
            transport.send(*call, v1::PullRequest::from(PullStep::Ack(ack)).encode_to_vec());
        }
    }

    /// Ends the stream of a mailbox that is no longer used, and withdraws its subscription.
    pub(super) fn stop(
        &mut self,
        mailbox: &MailboxKey,
        now: MonoMillis,
        transport: &mut dyn Transport,
    ) {
        if let Some(stream) = self.streams.get_mut(mailbox)
            && let Some(call) = stream.phase.call()
        {
            stream.push.update(call, None, now, transport);
        }
        self.half_close(mailbox, now, transport);
        self.record_refusal(mailbox, None);
    }

    pub(super) fn stop_all(&mut self, now: MonoMillis, transport: &mut dyn Transport) {
        while let Some(&mailbox) = self.streams.keys().next() {
            self.half_close(&mailbox, now, transport);
        }
    }

    /// Envelopes that still arrive are ignored, and will be redelivered.
    fn half_close(&mut self, mailbox: &MailboxKey, now: MonoMillis, transport: &mut dyn Transport) {
        if let Some(call) = self.streams.remove(mailbox).and_then(|stream| stream.phase.call()) {
            transport.end(call);
            self.closing.push((call, now + self.timing.close));
        }
    }

    pub(super) fn is_idle(&self) -> bool {
        self.streams.is_empty()
    }

    pub(super) fn deadlines(&self) -> impl Iterator<Item = MonoMillis> {
        let streams = self.streams.values().filter_map(|stream| match stream.phase {
            Phase::Open(..) => stream.push.retry_at,
            _ => stream.due,
        });
        streams.chain(self.closing.iter().map(|(_, until)| *until))
    }

    pub(super) fn poll(
        &mut self,
        now: MonoMillis,
        transport: &mut dyn Transport,
    ) -> Result<(), RelayDown> {
        for (call, _) in self.closing.extract_if(.., |(_, until)| *until <= now) {
            transport.cancel(call);
        }
        for (mailbox, stream) in &mut self.streams {
            match stream.phase {
                Phase::Open(call, _) => {
                    stream.push.update(call, self.subscriptions.get(mailbox), now, transport);
                }
                _ if stream.due.is_none_or(|due| now < due) => {}
                Phase::Delayed => {
                    let call = transport.start("RelayService/Pull", stream.invite_code.as_deref());
                    (stream.phase, stream.due) =
                        (Phase::Started(call), Some(now + self.timing.call));
                }
                _ => return Err(RelayDown::Unreachable),
            }
        }
        Ok(())
    }

    pub(super) fn on_response(
        &mut self,
        call: CallId,
        response: Response<'_>,
        now: MonoMillis,
        entropy: &mut dyn Entropy,
    ) -> Result<Option<Event>, RelayDown> {
        let owner = self.streams.iter().find(|(_, stream)| stream.phase.call() == Some(call));
        match (response, owner.map(|(mailbox, _)| *mailbox)) {
            (Response::Message(bytes), Some(mailbox)) => self.on_message(mailbox, bytes, now),
            (Response::Status(status), Some(mailbox)) => {
                self.on_status(mailbox, status, now, entropy)
            }
            (Response::Message(_), None) => Ok(None),
            (Response::Status(_), None) => {
                self.closing.retain(|(closing, _)| *closing != call);
                Ok(None)
            }
        }
    }

    fn on_message(
        &mut self,
        mailbox: MailboxKey,
        bytes: &[u8],
        now: MonoMillis,
    ) -> Result<Option<Event>, RelayDown> {
        let (relay, Some(stream)) = (self.relay, self.streams.get_mut(&mailbox)) else {
            return Ok(None);
        };
        let response: v1::PullResponse = decode::<v1::PullResponse, _>(bytes)?;
        if let Some(v1::pull_response::Step::Push(status)) = &response.step {
            stream.push.on_answer(status.result(), now)?;
            return Ok(Some(Event::PushAnswered));
        }
        let answer = PullAnswer::try_from(response).map_err(|_| RelayDown::Protocol)?;
        let input = match (answer, stream.phase) {
            (PullAnswer::Challenge { challenge, epoch, .. }, Phase::Started(call)) => {
                // The next step is the state machine's, so the relay cannot be late.
                (stream.phase, stream.due) = (Phase::Challenged(call, epoch), None);
                let authority = self.authority.clone();
                RelayInput::Challenged { relay, mailbox, challenge, authority }
            }
            (PullAnswer::Opened { registered_until }, Phase::Proved(call, epoch)) => {
                (stream.phase, stream.due) = (Phase::Open(call, epoch), None);
                self.record_refusal(&mailbox, None);
                RelayInput::PullOpened { relay, mailbox, registered_until }
            }
            (PullAnswer::Envelope { seq, envelope }, Phase::Open(..)) => {
                stream.window.record_received(seq, envelope.len())?;
                RelayInput::Pulled { relay, mailbox, seq, envelope: envelope.into_vec() }
            }
            // The relay is shutting down, which ends the whole connection.
            (PullAnswer::End(PullEndReason::Drain), _) => return Err(RelayDown::Unreachable),
            (
                PullAnswer::End(reason),
                Phase::Challenged(call, _) | Phase::Proved(call, _) | Phase::Open(call, _),
            ) => {
                self.streams.remove(&mailbox);
                self.closing.push((call, now + self.timing.close));
                let is_superseded = reason == PullEndReason::Superseded;
                let why = if is_superseded { PullEnd::Superseded } else { PullEnd::Again };
                RelayInput::PullEnded { relay, mailbox, why }
            }
            _ => return Err(RelayDown::Protocol),
        };
        Ok(Some(Event::Input(input)))
    }

    /// Decides if a status ends only the stream, or the whole connection.
    fn on_status(
        &mut self,
        mailbox: MailboxKey,
        status: Status,
        now: MonoMillis,
        entropy: &mut dyn Entropy,
    ) -> Result<Option<Event>, RelayDown> {
        let Some(mut stream) = self.streams.remove(&mailbox) else { return Ok(None) };
        let event = match (status.code, stream.phase) {
            // Mail may be waiting, so retry here. A declined call does not count as a short-lived
            // stream.
            // req: RLC-27
            (code::RESOURCE_EXHAUSTED, Phase::Started(_)) => {
                let due = now + stream.backoff.next_delay(entropy);
                (stream.phase, stream.due) = (Phase::Delayed, Some(due));
                self.streams.insert(mailbox, stream);
                None
            }
            (code::OK, Phase::Started(_)) => return Err(RelayDown::Protocol),
            (_, Phase::Started(_)) => return Err(status.failure()),
            (code::RESOURCE_EXHAUSTED, Phase::Challenged(..) | Phase::Proved(..)) => {
                let (reason, presented) = (status.reason, stream.invite_code);
                return Ok(Some(Event::Refused(Refusal { mailbox, reason, presented })));
            }
            // We were too slow, or the proof was for another stream's challenge.
            (
                code::OK
                | code::DEADLINE_EXCEEDED
                | code::RESOURCE_EXHAUSTED
                | code::UNAUTHENTICATED
                | code::INVALID_ARGUMENT,
                _,
            ) => Some(RelayInput::PullEnded { relay: self.relay, mailbox, why: PullEnd::Again }),
            _ => return Err(status.failure()),
        };
        self.record_refusal(&mailbox, status.reason);
        Ok(event.map(Event::Input))
    }

    pub(super) fn settle_refusal(&mut self, refusal: &Refusal, code: Option<&str>) -> RelayInput {
        let (relay, mailbox) = (self.relay, refusal.mailbox);
        let is_untried = code.is_some() && code != refusal.presented.as_deref();
        // req: RLY-90
        if refusal.asks_for_code() && is_untried {
            let next_code = code.map(str::to_owned);
            self.histories.entry(mailbox).and_modify(|history| history.next_code = next_code);
            return RelayInput::PullEnded { relay, mailbox, why: PullEnd::CodeWanted };
        }
        self.record_refusal(&mailbox, refusal.reason);
        RelayInput::PullEnded { relay, mailbox, why: PullEnd::NoPlace }
    }

    fn record_refusal(&mut self, mailbox: &MailboxKey, reason: Option<RefusalReason>) {
        self.histories.entry(*mailbox).and_modify(|history| history.refusal = reason);
    }

    pub(super) fn refusal(&self) -> Option<RefusalReason> {
        self.histories.values().find_map(|history| history.refusal)
    }

    pub(super) fn set_subscriptions(&mut self, subscriptions: &BTreeMap<MailboxKey, SetPush>) {
        if self.has_push && self.subscriptions != *subscriptions {
            self.subscriptions = subscriptions.clone();
        }
    }

    pub(super) fn test_push(&mut self, mailbox: &MailboxKey) {
        self.streams.entry(*mailbox).and_modify(|stream| stream.push.wants_test = self.has_push);
    }

    pub(super) fn push_result(&self, mailbox: &MailboxKey) -> Option<PushResult> {
        self.streams.get(mailbox)?.push.result
    }
}

/// The received but unacknowledged envelopes.
#[derive(Default)]
struct Window {
    unacked: VecDeque<(u64, usize)>,
    bytes: usize,
    last: u64,
    acked: u64,
}

impl Window {
    /// Records an envelope. Fails unless sequence numbers ascend and the window is respected.
    fn record_received(&mut self, seq: u64, len: usize) -> Result<(), RelayDown> {
        self.unacked.push_back((seq, len));
        self.bytes += len;
        let overfull = self.unacked.len() > WINDOW_MAX || self.bytes > WINDOW_BYTES_MAX;
        if seq <= self.last || overfull {
            return Err(RelayDown::Protocol);
        }
        self.last = seq;
        Ok(())
    }

    /// Returns the sequence number to acknowledge, unless the relay already has it.
    fn release(&mut self, up_to: u64) -> Option<u64> {
        self.acked = Some(up_to.min(self.last)).filter(|up_to| *up_to > self.acked)?;
        while let Some((_, len)) = self.unacked.pop_front_if(|(seq, _)| *seq <= self.acked) {
            self.bytes -= len;
        }
        Some(self.acked)
    }
}
