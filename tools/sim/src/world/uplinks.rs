//! The driver of an uplink, and the ways in which an uplink or a server can misbehave.

mod stage;

use std::collections::BTreeMap;

use tortalk_errands::{Answer, ReplyKey};
use tortalk_keys::RelaySecret;
use tortalk_keys::relay::{RelayAddress, RelayHost};
use tortalk_mesh::Input;
use tortalk_mesh::errand_io::{
    ErrandBatch, ErrandReply, ErrandReport, UplinkDial, UplinkFailure, UplinkTerms,
};
use tortalk_model::entropy::Entropy as _;
use tortalk_model::wrapper::Wrapper;
use tortalk_model::{EnvelopeId, RelayKey};

use super::{SimEvent, World};
use crate::time::Moment;
use crate::violation::{CheckFailure, CheckResult};
pub use stage::Stage;

/// The traffic of a connection with its handshakes, and of the headers of a call.
const CONNECTION_BYTES: u64 = 8000;
const CALL_BYTES: u64 = 400;
/// The headers of packets add this part to a payload.
const OVERHEAD_DIVISOR: u64 = 16;
/// The round trips before the first call.
const SETUP_ROUND_TRIPS: usize = 3;
const POOL_KIB: usize = 32 * 1024;
const DAILY_BYTES: u64 = 100_000_000;

/// The way in which an uplink treats errands.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq)]
#[non_exhaustive]
pub enum Conduct {
    /// It follows the protocol.
    #[default]
    Honest,
    /// It runs them, and discards the answers.
    Drops,
    /// It runs none, and answers with altered answers and with receipts of its own.
    Forges,
    /// It runs none, and answers with earlier answers.
    Replays,
}

/// A connection that an uplink has made for a batch.
#[derive(Debug, Clone)]
#[non_exhaustive]
pub struct Dialled {
    /// The time.
    pub at: Moment,
    /// The address.
    pub relay: RelayAddress,
    /// True if it went through Tor.
    pub is_through_tor: bool,
    /// The traffic.
    pub bytes: u64,
}

/// What has passed between the uplinks and the servers.
#[derive(Default)]
pub(super) struct Uplinks {
    conduct: BTreeMap<usize, Conduct>,
    /// The key of the servers that fill all the room of every call with junk.
    junk_key: Option<RelayKey>,
    dialled: Vec<Dialled>,
    /// Each errand that a relay has run, with the number of that relay.
    errands: BTreeMap<Vec<u8>, usize>,
    /// The answers of relays, by fingerprint.
    answers: BTreeMap<u64, Wrapper>,
}

/// Returns the default limit, with any relay dialled directly.
pub(super) const fn usual_terms() -> UplinkTerms {
    UplinkTerms::new(DAILY_BYTES, UplinkDial::Any)
}

impl World {
    pub(super) fn use_neighbours(&mut self, device: usize, is_on: bool) {
        self.devices[device].errands.uses_neighbours = is_on;
        self.on_errand_switch(device, is_on);
    }

    pub(super) fn share_internet(&mut self, device: usize, terms: Option<UplinkTerms>) {
        self.on_errand_switch(device, terms.is_some());
        self.devices[device].errands.uplink = terms;
    }

    /// Either switch turns on carrying for everyone, as in the settings.
    fn on_errand_switch(&mut self, device: usize, is_on: bool) {
        if is_on && self.devices[device].pool.is_none() {
            self.switch_pool(device, Some(POOL_KIB));
        }
        self.wake_soon(device);
    }

    /// Makes the calls of a batch at once, and reports after the time that they would take.
    pub(super) fn run_errands(&mut self, device: usize, batch: ErrandBatch) -> CheckResult {
        let mut report = ErrandReport::default();
        report.id = batch.id;
        if batch.needs_tor && !self.devices[device].tor {
            report.failure = Some(UplinkFailure::NoTor);
        } else {
            self.make_calls(device, &batch, &mut report)?;
            let (at, bytes, is_through_tor) = (self.now, report.bytes, batch.needs_tor);
            self.uplinks.dialled.push(Dialled { at, relay: batch.relay, is_through_tor, bytes });
        }
        let counts = Vec::from_iter(report.replies.iter().map(|reply| reply.answers.len()));
        let (calls, failure) = (batch.calls.len(), report.failure);
        self.record_trace(format_args!("n{device} runs {calls} errands: {counts:?} {failure:?}"));
        let at = self.now + 2 * self.latency() * (SETUP_ROUND_TRIPS + counts.len()) as u64;
        self.queue.add(at, SimEvent::Input(device, Box::new(Input::Uplink(Box::new(report)))));
        Ok(())
    }

    fn make_calls(
        &mut self,
        device: usize,
        batch: &ErrandBatch,
        report: &mut ErrandReport,
    ) -> CheckResult {
        let relay = self.relays.iter().position(|it| it.is_up && it.address == batch.relay);
        let is_junk = self.uplinks.junk_key == Some(batch.relay.key());
        if !self.devices[device].has_internet() || relay.is_none() && !is_junk {
            report.failure = Some(UplinkFailure::Unreachable);
            return Ok(());
        }
        report.bytes = CONNECTION_BYTES;
        let mut room = batch.room;
        for call in &batch.calls {
            if room < batch.call_room {
                break;
            }
            let reply = match relay {
                Some(relay) => self.call_as(device, relay, call, batch.call_room)?,
                None => self.junk_reply(batch.call_room),
            };
            let answered: usize = reply.answers.iter().map(Vec::len).sum();
            let payload = (call.0.len() + size_of_val(&call.1[..]) + answered) as u64;
            report.bytes += CALL_BYTES + payload + payload / OVERHEAD_DIVISOR;
            if report.bytes > batch.bytes_max {
                (report.bytes, report.failure) =
                    (batch.bytes_max, Some(UplinkFailure::Unreachable));
                break;
            }
            room = room.saturating_sub(answered);
            report.replies.push(reply);
        }
        Ok(())
    }

    /// Returns the reply that an uplink passes on, according to its conduct.
    fn call_as(
        &mut self,
        device: usize,
        relay: usize,
        call: &(Vec<u8>, Vec<u64>),
        room: usize,
    ) -> Result<ErrandReply, CheckFailure> {
        let conduct = self.uplinks.conduct.get(&device).copied().unwrap_or_default();
        let earlier = self.uplinks.answers.values().map(|answer| answer.as_bytes().to_vec());
        let mut reply = ErrandReply::default();
        match conduct {
            Conduct::Honest => reply = self.call_errand(relay, call, room)?,
            Conduct::Drops => reply.slot = self.call_errand(relay, call, room)?.slot,
            Conduct::Replays => reply.answers.extend(earlier),
            Conduct::Forges => {
                reply.answers.extend(earlier);
                reply.answers.iter_mut().for_each(|bytes| bytes[Wrapper::LEN_MIN / 2] ^= 1);
                let secret = RelaySecret::from_seed(self.net.bytes());
                let (key, now) = (ReplyKey::new(self.net.bytes()), self.now.wall());
                let forge =
                    |id: &EnvelopeId| Answer::stored(&secret, &key, *id, now).wrap(&key, now);
                let forged = self.ledger.envelopes.keys().map(forge);
                reply.answers.extend(forged.map(|answer| answer.as_bytes().to_vec()));
            }
        }
        Ok(reply)
    }

    fn call_errand(
        &mut self,
        relay: usize,
        call: &(Vec<u8>, Vec<u64>),
        room: usize,
    ) -> Result<ErrandReply, CheckFailure> {
        let mut pushes = Vec::new();
        let reply = self.relays[relay].run_errand(call, room, self.now.wall(), &mut pushes)?;
        self.send_relay_responses(pushes);
        self.routes_dirty = true;
        self.uplinks.errands.insert(call.0.clone(), relay);
        let answers = reply.answers.iter().filter_map(|bytes| Wrapper::parse(bytes.clone()).ok());
        self.uplinks.answers.extend(answers.map(|answer| (answer.fingerprint(), answer)));
        Ok(reply)
    }

    /// Returns new answers that fill the room, and promises more.
    fn junk_reply(&mut self, room: usize) -> ErrandReply {
        let (mut reply, now) = (ErrandReply::default(), self.now.wall());
        let junk =
            |_| Answer::Registered { drop_seq: 0 }.wrap(&ReplyKey::new(self.net.bytes()), now);
        let junk = (0..room / Wrapper::LEN_MIN).map(junk);
        reply.answers.extend(junk.map(|answer| answer.as_bytes().to_vec()));
        (reply.slot, reply.has_more) = (self.net.next().max(1), true);
        reply
    }

    /// Returns an address under which a server answers with junk.
    fn junk_server(&mut self, host: &str) -> Option<RelayAddress> {
        let key = RelaySecret::from_seed([7; 32]).public();
        self.uplinks.junk_key = Some(key);
        RelayAddress::new(RelayHost::Name(host.to_owned()), 443, key).ok()
    }
}
