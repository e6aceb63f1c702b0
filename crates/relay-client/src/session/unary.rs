//! The calls with one request and one response: cards and purges.

use std::collections::VecDeque;

use prost::Message;
use tortalk_mesh_io::relay_io::{CardDrop, CardPutResult, PULLS_MAX, RelayDown, RelayInput};
use tortalk_model::entropy::Entropy;
use tortalk_model::limits::relay::CALLS_PER_CONNECTION_MAX;
use tortalk_model::{MailboxKey, MonoMillis, PurgeKey, RelayKey};
use tortalk_rpc::{PurgeKeys, PutCard, PutCardAnswer, PutCardResult, v1};

use super::Event;
use crate::{CallId, ReconnectBackoff, Response, Status, Timing, Transport, code, decode};

/// Maximum concurrent calls: those that the pull streams and the deposit stream leave.
const RUNNING_MAX: usize = CALLS_PER_CONNECTION_MAX as usize - PULLS_MAX - 1;
/// Maximum calls, including those that wait for their turn.
const QUEUED_MAX: usize = 1_024;
/// Maximum attempts at a call that the relay rate-limits.
const ATTEMPTS_MAX: u32 = 5;

pub(super) struct UnaryCalls {
    relay: RelayKey,
    timing: Timing,
    /// In order of arrival. The first [`RUNNING_MAX`] have their turn, also during a backoff.
    queue: VecDeque<Call>,
}

struct Call {
    subject: Subject,
    method: &'static str,
    request: Vec<u8>,
    /// The attempt in progress.
    id: Option<CallId>,
    /// The timeout of that attempt, or else the earliest time for the next.
    due: MonoMillis,
    /// It counts only once the status has confirmed it.
    response: Option<Vec<u8>>,
    attempts: u32,
    backoff: ReconnectBackoff,
}

enum Subject {
    PutCard(MailboxKey),
    GetCard(MailboxKey),
    Purge(Vec<(MailboxKey, PurgeKey)>),
}

impl UnaryCalls {
    pub(super) const fn new(relay: RelayKey, timing: Timing) -> Self {
        Self { relay, timing, queue: VecDeque::new() }
    }

    pub(super) fn put_card(
        &mut self,
        mailbox: MailboxKey,
        drop: CardDrop,
    ) -> Result<(), RelayDown> {
        let CardDrop { seq, blob, signature } = drop;
        let Ok(blob) = blob.try_into() else { return Ok(()) };
        let put = PutCard { mailbox, card: tortalk_rpc::CardDrop { seq, blob, signature } };
        let request = v1::PutCardRequest::from(put).encode_to_vec();
        self.enqueue(Subject::PutCard(mailbox), "RelayService/PutCard", request)
    }

    pub(super) fn get_card(&mut self, mailbox: MailboxKey) -> Result<(), RelayDown> {
        let request = v1::GetCardRequest { mailbox: mailbox.as_bytes().to_vec() }.encode_to_vec();
        self.enqueue(Subject::GetCard(mailbox), "RelayService/GetCard", request)
    }

    pub(super) fn purge(&mut self, purged: Vec<(MailboxKey, PurgeKey)>) -> Result<(), RelayDown> {
        let keys = purged.iter().map(|(_, key)| key.clone()).collect();
        let Ok(keys) = PurgeKeys::new(keys) else { return Ok(()) };
        let request = v1::PurgeRequest::from(keys).encode_to_vec();
        self.enqueue(Subject::Purge(purged), "RelayService/Purge", request)
    }

    /// Interprets the outcome of a call.
    fn conclude(&self, call: Call, status: Status) -> Result<Event, RelayDown> {
        let relay = self.relay;
        let response = call.response.as_deref().ok_or(RelayDown::Protocol);
        Ok(match (call.subject, status.code) {
            (Subject::PutCard(mailbox), code::OK) => {
                let PutCardAnswer { result, seq } = decode::<v1::PutCardResponse, _>(response?)?;
                let result = match result {
                    PutCardResult::Stored => CardPutResult::Stored,
                    PutCardResult::Old => CardPutResult::Old { seq },
                    PutCardResult::Unregistered => CardPutResult::Unregistered,
                };
                Event::Input(RelayInput::CardPut { relay, mailbox, result })
            }
            (Subject::GetCard(mailbox), code::OK) => {
                let tortalk_rpc::CardDrop { seq, blob, signature } =
                    decode::<v1::GetCardResponse, _>(response?)?;
                let drop = Some(CardDrop { seq, blob: blob.into_vec(), signature });
                Event::Input(RelayInput::CardFound { relay, mailbox, drop })
            }
            (Subject::GetCard(mailbox), code::NOT_FOUND) => {
                Event::Input(RelayInput::CardFound { relay, mailbox, drop: None })
            }
            (Subject::Purge(keys), code::OK) => {
                decode::<v1::PurgeResponse, v1::PurgeResponse>(response?)?;
                Event::Purged(keys)
            }
            _ => return Err(status.failure()),
        })
    }

    fn enqueue(
        &mut self,
        subject: Subject,
        method: &'static str,
        request: Vec<u8>,
    ) -> Result<(), RelayDown> {
        if self.queue.len() >= QUEUED_MAX {
            return Err(RelayDown::Unreachable);
        }
        let (id, due, response, attempts) = Default::default();
        let backoff = ReconnectBackoff::new(&self.timing);
        self.queue.push_back(Call {
            subject,
            method,
            request,
            id,
            due,
            response,
            attempts,
            backoff,
        });
        Ok(())
    }

    pub(super) fn owns(&self, id: CallId) -> bool {
        self.position(id).is_some()
    }

    fn position(&self, id: CallId) -> Option<usize> {
        self.queue.iter().take(RUNNING_MAX).position(|call| call.id == Some(id))
    }

    pub(super) fn deadlines(&self) -> impl Iterator<Item = MonoMillis> {
        self.queue.iter().take(RUNNING_MAX).map(|call| call.due)
    }

    pub(super) fn poll(
        &mut self,
        now: MonoMillis,
        transport: &mut dyn Transport,
    ) -> Result<(), RelayDown> {
        for call in self.queue.iter_mut().take(RUNNING_MAX).filter(|call| call.due <= now) {
            if call.id.is_some() {
                return Err(RelayDown::Unreachable);
            }
            let id = transport.start(call.method, None);
            transport.send(id, call.request.clone());
            transport.end(id);
            (call.id, call.due) = (Some(id), now + self.timing.call);
            call.attempts += 1;
        }
        Ok(())
    }

    pub(super) fn on_response(
        &mut self,
        id: CallId,
        response: Response<'_>,
        now: MonoMillis,
        entropy: &mut dyn Entropy,
    ) -> Result<Option<Event>, RelayDown> {
        let Some(index) = self.position(id) else { return Ok(None) };
        let call = &mut self.queue[index];
        match response {
            Response::Message(_) if call.response.is_some() => return Err(RelayDown::Protocol),
            Response::Message(bytes) => call.response = Some(bytes.to_vec()),
            Response::Status(status)
                if status.code == code::RESOURCE_EXHAUSTED && call.attempts < ATTEMPTS_MAX =>
            {
                (call.id, call.response) = (None, None);
                call.due = now + call.backoff.next_delay(entropy);
            }
            Response::Status(status) => {
                return self
                    .queue
                    .remove(index)
                    .map(|call| self.conclude(call, status))
                    .transpose();
            }
        }
        Ok(None)
    }
}
