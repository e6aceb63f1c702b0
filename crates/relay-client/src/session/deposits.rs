//! The deposit stream. The state machine owns its timeout (RLC-28).

use std::collections::btree_map::Entry;
use std::collections::{BTreeMap, VecDeque};

use prost::Message as _;
use tortalk_mesh_io::relay_io::{DepositRefusal, RelayDown, RelayInput, StorageReceipt};
use tortalk_model::limits::relay::{WINDOW_BYTES_MAX, WINDOW_MAX};
use tortalk_model::{Envelope, EnvelopeId, RelayKey};
use tortalk_rpc::{Deposit, SyncAnswer, v1};

use super::Event;
use crate::{CallId, Response, Transport, code, decode};

pub(super) struct Deposits {
    relay: RelayKey,
    call: Option<CallId>,
    /// The deposits for which the window has no room yet.
    waiting: VecDeque<(EnvelopeId, Deposit)>,
    window: Window,
    is_closing: bool,
}

impl Deposits {
    pub(super) fn new(relay: RelayKey) -> Self {
        let (waiting, window) = Default::default();
        Self { relay, call: None, waiting, window, is_closing: false }
    }

    pub(super) fn owns(&self, call: CallId) -> bool {
        self.call == Some(call)
    }

    pub(super) fn deposit(
        &mut self,
        envelope: &Envelope,
        stamp: Vec<u8>,
        transport: &mut dyn Transport,
    ) -> Result<(), RelayDown> {
        // This would be a third unanswered window. The state machine keeps to one.
        if self.waiting.len() >= WINDOW_MAX {
            return Err(RelayDown::Unreachable);
        }
        if let (Ok(stamp), Ok(bytes)) = (stamp.try_into(), envelope.as_bytes().try_into()) {
            self.waiting.push_back((envelope.id(), Deposit { stamp, envelope: bytes }));
        }
        self.poll(transport);
        Ok(())
    }

    pub(super) fn is_idle(&self) -> bool {
        self.call.is_none() && self.waiting.is_empty()
    }

    /// Ends the stream once all deposits are answered.
    pub(super) const fn close(&mut self) {
        self.is_closing = true;
    }

    pub(super) fn poll(&mut self, transport: &mut dyn Transport) {
        while self.window.has_room()
            && let Some((id, deposit)) = self.waiting.pop_front()
        {
            let call = *self.call.get_or_insert_with(|| transport.start("RelayService/Sync", None));
            self.window.record_sent(id, deposit.envelope.len());
            transport.send(call, v1::SyncRequest::from(deposit).encode_to_vec());
        }
        if let Some(call) = self.call.take_if(|_| self.is_closing && self.window.count == 0) {
            transport.cancel(call);
        }
    }

    pub(super) fn on_response(&mut self, response: Response<'_>) -> Result<Vec<Event>, RelayDown> {
        let SyncAnswer { now, receipt, refusals } = match response {
            Response::Message(bytes) => decode::<v1::SyncResponse, _>(bytes)?,
            // req: RLY-84
            Response::Status(status) if status.code == code::OK && self.window.count == 0 => {
                self.call = None;
                return Ok(Vec::new());
            }
            Response::Status(status) => return Err(status.failure()),
        };
        let (relay, mut events) = (self.relay, Vec::new());
        if let Some(receipt) = receipt {
            let (ids, tortalk_rpc::Receipt { time, store_until, signature, .. }) =
                (receipt.ids(), receipt);
            ids.iter().for_each(|id| self.window.record_answer(*id));
            let receipt = StorageReceipt { time, store_until, ids, signature };
            events.push(Event::Input(RelayInput::Stored { relay, receipt }));
        }
        for tortalk_rpc::Refusal { id: envelope_id, reason, retry_after_s } in refusals {
            self.window.record_answer(envelope_id);
            let reason = convert_reason(reason);
            let refused = RelayInput::Refused { relay, envelope_id, reason, retry_after_s, now };
            events.push(Event::Input(refused));
        }
        Ok(events)
    }
}

const fn convert_reason(reason: tortalk_rpc::DepositRefusal) -> DepositRefusal {
    use tortalk_rpc::DepositRefusal as R;
    match reason {
        R::Malformed => DepositRefusal::Malformed,
        R::Expiry => DepositRefusal::Expiry,
        R::Busy => DepositRefusal::Busy,
        R::NoRoom => DepositRefusal::NoRoom,
        R::Full => DepositRefusal::Full,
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

    fn record_sent(&mut self, id: EnvelopeId, len: usize) {
        self.open.entry(id).or_insert(Unanswered { copies: 0, len }).copies += 1;
        self.count += 1;
        self.bytes += len;
    }

    /// Removes an answered deposit. An unknown or already answered id is ignored, as in the state
    /// machine (RLY-26), since it proves nothing and costs nothing.
    fn record_answer(&mut self, id: EnvelopeId) {
        let Entry::Occupied(mut unanswered) = self.open.entry(id) else { return };
        unanswered.get_mut().copies -= 1;
        self.count -= 1;
        self.bytes -= unanswered.get().len;
        if unanswered.get().copies == 0 {
            unanswered.remove();
        }
    }
}
