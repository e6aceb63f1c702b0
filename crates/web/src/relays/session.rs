//! The calls of the relay service on one channel.

use core::time::Duration;
use std::collections::{BTreeMap, VecDeque};

use tortalk_mesh::relay_io::{CardDrop, CardPutResult, PullEnd, RelayDown, StorageReceipt};
use tortalk_mesh::{RelayAction, RelayInput};
use tortalk_model::{Backoff, Epoch, MailboxKey, MonoMillis, RelayKey};
use tortalk_rpc::admission::RefusalReason;
use tortalk_rpc::{
    Deposit, PullAck, PullAnswer, PullEndReason, PullProof, PullStep, PurgeKeys, PutCard,
    PutCardAnswer, PutCardResult, SyncAnswer, v1,
};
use tortalk_settings::InviteCode;

use super::channel::{Channel, ChannelEvent, code, decode};
use super::push::StreamPush;
use crate::io::Retry;
use crate::push::Subscriptions;

/// Maximum unary calls at once, which leaves most of the 16 to streams (RLY-60).
const UNARY_CALLS_MAX: usize = 2;
const CALL_TIMEOUT: Duration = Duration::from_secs(35);
/// The delays after a rate limit, and between streams of a mailbox that end quickly (RLC-27).
const AGAIN: Backoff = Backoff::new(Duration::from_secs(1), Duration::from_secs(60));
const STABLE_AFTER: Duration = Duration::from_secs(60);

type Reports = Result<Vec<RelayInput>, RelayDown>;

pub(crate) struct Session {
    pub(crate) channel: Channel,
    pub(super) invite_code: Option<InviteCode>,
    /// True if the relay has answered a `SetPush` since the front end was last told.
    pub(super) has_push_news: bool,
    /// The `Sync` call, and the number of its unanswered deposits.
    sync: Option<(u32, usize)>,
    pulls: BTreeMap<MailboxKey, Pull>,
    waiting: VecDeque<Unary>,
    running: BTreeMap<u32, (Unary, MonoMillis)>,
    throttle: Retry,
}

#[derive(Default)]
struct Pull {
    is_wanted: bool,
    /// The call, and its start.
    call: Option<(u32, MonoMillis)>,
    /// Known from the challenge on.
    epoch: Option<Epoch>,
    is_open: bool,
    last_seq: u64,
    retry: Retry,
    /// True if the relay has asked for an invite code for this mailbox, and has not judged it.
    sends_code: bool,
    refusal: Option<RefusalReason>,
    push: StreamPush,
}

enum Unary {
    PutCard(MailboxKey, v1::PutCardRequest),
    GetCard(MailboxKey),
    Purge(v1::PurgeRequest),
}

impl Session {
    pub(super) fn new(channel: Channel, invite_code: Option<InviteCode>) -> Self {
        let (pulls, waiting, running, throttle) = Default::default();
        Self {
            channel,
            invite_code,
            has_push_news: false,
            sync: None,
            pulls,
            waiting,
            running,
            throttle,
        }
    }

    /// Returns the reason for which the relay has refused one of our mailboxes.
    pub(super) fn refusal(&self) -> Option<RefusalReason> {
        self.pulls.values().find_map(|pull| pull.refusal)
    }

    pub(crate) fn push_result(&self, mailbox: &MailboxKey) -> Option<v1::PushResult> {
        self.pulls.get(mailbox)?.push.result
    }

    pub(super) fn test_push(&mut self, mailbox: &MailboxKey) {
        self.pulls.entry(*mailbox).and_modify(|pull| pull.push.wants_test = true);
    }

    /// Executes an action. The engine repeats those that come too early, or cannot be encoded.
    pub(super) fn apply(&mut self, action: RelayAction, push: &Subscriptions) {
        // req: RLY-08
        if self.channel.is_up() {
            self.try_apply(action, push);
        }
    }

    fn try_apply(&mut self, action: RelayAction, push: &Subscriptions) -> Option<()> {
        match action {
            RelayAction::Deposit { envelope, stamp, .. } => {
                let envelope = envelope.as_bytes().to_vec().try_into().ok()?;
                let deposit = Deposit { stamp: stamp.try_into().ok()?, envelope };
                let (call, unanswered) =
                    self.sync.get_or_insert_with(|| (self.channel.start("RelayService/Sync"), 0));
                *unanswered += 1;
                self.channel.send(*call, &v1::SyncRequest::from(deposit));
            }
            RelayAction::Pull { mailbox, .. } => {
                self.pulls.entry(mailbox).or_default().is_wanted = true
            }
            RelayAction::Prove { proof, .. } => {
                let pull = self.pulls.get_mut(&proof.mailbox)?;
                let (call, since) = pull.call?;
                pull.push.update(&self.channel, call, push.get(&proof.mailbox), since);
                let proof = PullProof {
                    mailbox: proof.mailbox,
                    client_nonce: proof.client_nonce,
                    authority: self.channel.authority_bytes(),
                    consumer: proof.consumer,
                    deposit_key: proof.deposit_key,
                    signature: proof.signature,
                };
                self.channel.send(call, &v1::PullRequest::from(PullStep::Proof(proof)));
            }
            RelayAction::Ack { mailbox, up_to, .. } => {
                let pull = self.pulls.get(&mailbox).filter(|pull| pull.last_seq > 0)?;
                let ack = PullAck { epoch: pull.epoch?, up_to: up_to.min(pull.last_seq) };
                self.channel.send(pull.call?.0, &v1::PullRequest::from(PullStep::Ack(ack)));
            }
            RelayAction::StopPull { mailbox, .. } => {
                let mut pull = self.pulls.remove(&mailbox)?;
                let (call, since) = pull.call?;
                pull.push.update(&self.channel, call, None, since);
                self.channel.end(call);
            }
            RelayAction::PutCard { mailbox, drop: CardDrop { seq, blob, signature }, .. } => {
                let card = tortalk_rpc::CardDrop { seq, blob: blob.try_into().ok()?, signature };
                self.waiting.push_back(Unary::PutCard(mailbox, PutCard { mailbox, card }.into()));
            }
            RelayAction::GetCard { mailbox, .. } => self.waiting.push_back(Unary::GetCard(mailbox)),
            RelayAction::Purge { keys, .. } => {
                let keys = PurgeKeys::new(keys.into_iter().map(|(_, key)| key).collect()).ok()?;
                self.waiting.push_back(Unary::Purge(keys.into()));
            }
            RelayAction::Connect { .. } | RelayAction::Disconnect(_) => {}
        }
        Some(())
    }

    /// Starts the calls that are due.
    pub(super) fn poll(&mut self, now: MonoMillis, push: &Subscriptions) -> Result<(), RelayDown> {
        let opening = self.pulls.values().filter(|pull| !pull.is_open).filter_map(|pull| pull.call);
        let mut starts = opening.map(|(_, at)| at).chain(self.running.values().map(|(_, at)| *at));
        if self.channel.is_silent() || starts.any(|at| now.since(at) >= CALL_TIMEOUT) {
            return Err(RelayDown::Unreachable);
        }
        for (mailbox, pull) in &mut self.pulls {
            if let Some((call, _)) = pull.call.filter(|_| pull.is_open) {
                pull.push.update(&self.channel, call, push.get(mailbox), now);
            }
            if pull.is_wanted && pull.call.is_none() && pull.retry.is_due(now) {
                // req: RLY-90
                self.channel.send_metadata(self.invite_code.as_ref().filter(|_| pull.sends_code));
                pull.call = Some((self.channel.start("RelayService/Pull"), now));
            }
        }
        while self.running.len() < UNARY_CALLS_MAX
            && self.throttle.is_due(now)
            && let Some(unary) = self.waiting.pop_front()
        {
            let call = match &unary {
                Unary::PutCard(_, request) => self.channel.call("RelayService/PutCard", request),
                Unary::Purge(request) => self.channel.call("RelayService/Purge", request),
                Unary::GetCard(mailbox) => {
                    let request = v1::GetCardRequest { mailbox: mailbox.as_bytes().to_vec() };
                    self.channel.call("RelayService/GetCard", &request)
                }
            };
            self.running.insert(call, (unary, now));
        }
        Ok(())
    }

    pub(super) fn on_event(
        &mut self,
        relay: RelayKey,
        event: ChannelEvent<'_>,
        now: MonoMillis,
    ) -> Reports {
        let (call, answer) = match event {
            ChannelEvent::Up(info) => {
                let (now, epoch) = (info.now, info.epoch);
                return Ok(vec![RelayInput::Up { relay, now, epoch, through_tor: false }]);
            }
            ChannelEvent::Message(call, bytes) => (call, Ok(bytes)),
            ChannelEvent::Status(call, code) => (call, Err(code)),
        };
        if self.sync.is_some_and(|(sync, _)| sync == call) {
            return self.on_sync(relay, answer);
        }
        if let Some((unary, _)) = self.running.remove(&call) {
            return self.on_unary(relay, unary, answer, now);
        }
        let mut pulls = self.pulls.iter_mut();
        let Some((&mailbox, pull)) =
            pulls.find(|(_, pull)| pull.call.is_some_and(|(own, _)| own == call))
        else {
            return Ok(Vec::new());
        };
        let answer = match answer {
            Ok(bytes) => match decode::<v1::PullResponse, v1::PullResponse>(bytes)? {
                v1::PullResponse { step: Some(v1::pull_response::Step::Push(status)) } => {
                    self.has_push_news = true;
                    return pull
                        .push
                        .on_answer(status.result(), now)
                        .then(Vec::new)
                        .ok_or(RelayDown::Protocol);
                }
                response => Ok(PullAnswer::try_from(response).map_err(|_| RelayDown::Protocol)?),
            },
            Err(code) => Err(code),
        };
        let refusal = self.channel.reason.filter(|_| answer.is_err());
        let sends_code = refusal == Some(RefusalReason::InviteRequired)
            && self.invite_code.is_some()
            && !pull.sends_code;
        let why = match (answer, pull.epoch.is_some(), pull.is_open) {
            (Ok(PullAnswer::Challenge { challenge, epoch, .. }), false, _) => {
                pull.epoch = Some(epoch);
                let authority = self.channel.authority().clone();
                return Ok(vec![RelayInput::Challenged { relay, mailbox, challenge, authority }]);
            }
            (Ok(PullAnswer::Opened { registered_until }), true, false) => {
                (pull.is_open, pull.refusal) = (true, None);
                return Ok(vec![RelayInput::PullOpened { relay, mailbox, registered_until }]);
            }
            (Ok(PullAnswer::Envelope { seq, envelope }), _, true) if seq > pull.last_seq => {
                pull.last_seq = seq;
                return Ok(vec![RelayInput::Pulled {
                    relay,
                    mailbox,
                    seq,
                    envelope: envelope.into_vec(),
                }]);
            }
            (Ok(PullAnswer::End(PullEndReason::Drain)) | Err(code::UNAVAILABLE), ..) => {
                return Err(RelayDown::Unreachable);
            }
            (Ok(PullAnswer::End(PullEndReason::Superseded)), ..) => Some(PullEnd::Superseded),
            (Err(_), true, false) if sends_code => Some(PullEnd::CodeWanted),
            // A rate limit before the challenge is retried here.
            (Err(code::RESOURCE_EXHAUSTED), false, _) => None,
            (Err(code::RESOURCE_EXHAUSTED), true, false) => Some(PullEnd::NoPlace),
            (Ok(PullAnswer::End(_)) | Err(_), ..) => Some(PullEnd::Again),
            (Ok(_), ..) => return Err(RelayDown::Protocol),
        };
        let refusal = if sends_code { pull.refusal } else { refusal };
        let ended = core::mem::replace(
            pull,
            Pull { is_wanted: why.is_none(), sends_code, refusal, ..Pull::default() },
        );
        // req: RLC-27
        if ended.call.is_some_and(|(_, since)| now.since(since) < STABLE_AFTER) {
            pull.retry = ended.retry;
            pull.retry.fail(AGAIN, now);
        }
        Ok(why.map(|why| RelayInput::PullEnded { relay, mailbox, why }).into_iter().collect())
    }

    fn on_sync(&mut self, relay: RelayKey, answer: Result<&[u8], u8>) -> Reports {
        let SyncAnswer { now, receipt, refusals } = match (answer, self.sync) {
            (Ok(bytes), _) => decode::<v1::SyncResponse, _>(bytes)?,
            // req: RLY-84
            (Err(code::OK), Some((_, 0))) => {
                self.sync = None;
                return Ok(Vec::new());
            }
            (Err(_), _) => return Err(RelayDown::Unreachable),
        };
        let receipt = receipt.map(|receipt| StorageReceipt {
            time: receipt.time,
            store_until: receipt.store_until,
            ids: receipt.ids(),
            signature: receipt.signature,
        });
        if let Some((_, unanswered)) = &mut self.sync {
            let answered = receipt.as_ref().map_or(0, |receipt| receipt.ids.len()) + refusals.len();
            *unanswered = unanswered.saturating_sub(answered);
        }
        let refused = refusals.into_iter().map(|refusal| RelayInput::Refused {
            relay,
            envelope_id: refusal.id,
            reason: refusal_reason(refusal.reason),
            retry_after_s: refusal.retry_after_s,
            now,
        });
        Ok(receipt
            .map(|receipt| RelayInput::Stored { relay, receipt })
            .into_iter()
            .chain(refused)
            .collect())
    }

    fn on_unary(
        &mut self,
        relay: RelayKey,
        unary: Unary,
        answer: Result<&[u8], u8>,
        now: MonoMillis,
    ) -> Reports {
        if answer == Err(code::RESOURCE_EXHAUSTED) {
            self.throttle.fail(AGAIN, now);
            self.waiting.push_front(unary);
            return Ok(Vec::new());
        }
        self.throttle = Retry::default();
        Ok(vec![match (unary, answer) {
            (Unary::PutCard(mailbox, _), Ok(bytes)) => {
                let PutCardAnswer { result, seq } = decode::<v1::PutCardResponse, _>(bytes)?;
                let result = match result {
                    PutCardResult::Stored => CardPutResult::Stored,
                    PutCardResult::Old => CardPutResult::Old { seq },
                    PutCardResult::Unregistered => CardPutResult::Unregistered,
                };
                RelayInput::CardPut { relay, mailbox, result }
            }
            (Unary::GetCard(mailbox), Ok(bytes)) => {
                let tortalk_rpc::CardDrop { seq, blob, signature } =
                    decode::<v1::GetCardResponse, _>(bytes)?;
                let drop = Some(CardDrop { seq, blob: blob.into_vec(), signature });
                RelayInput::CardFound { relay, mailbox, drop }
            }
            (Unary::GetCard(mailbox), Err(code::NOT_FOUND)) => {
                RelayInput::CardFound { relay, mailbox, drop: None }
            }
            (Unary::Purge(_), Ok(_)) => return Ok(Vec::new()),
            (_, Err(_)) => return Err(RelayDown::Unreachable),
        }])
    }
}

const fn refusal_reason(
    reason: tortalk_rpc::DepositRefusal,
) -> tortalk_mesh::relay_io::DepositRefusal {
    use tortalk_mesh::relay_io::DepositRefusal as To;
    use tortalk_rpc::DepositRefusal as From;
    match reason {
        From::Malformed => To::Malformed,
        From::Expiry => To::Expiry,
        From::Busy => To::Busy,
        From::NoRoom => To::NoRoom,
        From::Full => To::Full,
    }
}

#[cfg(test)]
mod tests;
