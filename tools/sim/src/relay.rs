//! A simulated relay: the real rules on the in-memory store, without gRPC.
//!
//! Callers pass the true time, which the relay converts to its own clock.

mod bridges;
mod errands;
mod losses;

use std::collections::{BTreeMap, BTreeSet};

use tortalk_keys::RelaySecret;
use tortalk_keys::relay::{Authority, RelayAddress, RelayHost};
use tortalk_mesh::relay_io::{
    CardDrop, CardPutResult, DepositRefusal as Refusal, PullEnd, PullProof, RelayDown,
    StorageReceipt,
};
use tortalk_mesh::{RelayAction, RelayInput};
use tortalk_model::entropy::Entropy as _;
use tortalk_model::limits::relay::STREAM_LIFE_MAX;
use tortalk_model::{Envelope, EnvelopeId, Epoch, MailboxKey, PurgeKey, RelayKey, UnixMillis};
use tortalk_relay::engine::{Batch, Registered, Sweep, check_card};
use tortalk_relay::rules::config::Quotas;
use tortalk_relay::rules::errand::Position;
use tortalk_relay::rules::pull::{SendWindow, check_proof};
use tortalk_relay::rules::quota::DepositKey;
use tortalk_relay::rules::sync::{self, Incoming, Outcome, Window};
use tortalk_relay::store::{Reader as _, StoreError, Writer as _};
use tortalk_relay_memory::MemoryBackend;
use tortalk_rpc::{DepositRefusal, PullAck, PutCard, PutCardResult};
use tortalk_wire::{EnvelopeBytes, StampBytes};

use crate::device::internal_error;
use crate::rng::SimRng;
use crate::violation::CheckFailure;
use losses::OpLog;

/// Maximum sweep passes per run; each covers many rows.
const SWEEPS_MAX: usize = 64;

/// Unique id of a connection between a device and a relay.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) struct CallId(pub(crate) u64);

/// A simulated relay.
pub(crate) struct Relay {
    pub(crate) address: RelayAddress,
    pub(crate) is_up: bool,
    /// Set once it is permanently down, to the failure that its clients see.
    pub(crate) gone: Option<RelayDown>,
    /// True while it signs receipts for envelopes it does not store.
    pub(crate) lies: bool,
    /// True if it has ever lied.
    pub(crate) has_lied: bool,
    /// Offset of its clock from true time, in milliseconds.
    pub(crate) clock_offset_ms: i64,
    /// All envelopes it has ever committed.
    pub(crate) committed: BTreeSet<EnvelopeId>,
    /// False if it is older than calls.
    pub(crate) has_bridges: bool,
    bridges: bridges::Bridges,
    secret: RelaySecret,
    authorities: Vec<Authority>,
    backend: MemoryBackend,
    epoch: Epoch,
    quotas: Quotas,
    calls: BTreeMap<CallId, BTreeMap<MailboxKey, PullState>>,
    past: OpLog,
    /// Expiry of each mailbox's registration, by the relay's clock.
    registered: BTreeMap<MailboxKey, UnixMillis>,
    dice: SimRng,
}

/// An owner's pull stream.
struct PullState {
    challenge: [u8; 32],
    /// Set once the owner has proved ownership of the mailbox.
    window: Option<SendWindow>,
    /// True time of the request.
    opened_at: UnixMillis,
}

/// An operation on the store.
#[derive(Clone)]
enum StoreOp {
    Deposit(Box<Incoming>),
    Register(MailboxKey, Option<DepositKey>),
    Fetch(MailboxKey, Vec<Position>),
    Acknowledge(MailboxKey, u64),
    Purge(Vec<PurgeKey>),
    PutCard(PutCard),
    Sweep,
}

/// The result of a store operation.
enum StoreOpResult {
    Deposited(Outcome),
    Registered(Registered),
    Card(CardPutResult),
    Copied(Vec<u64>),
    Nothing,
}

/// Responses, each with the connection to send it on.
pub(crate) type Answers = Vec<(CallId, RelayInput)>;

impl Relay {
    pub(crate) fn new(number: usize, dice: SimRng) -> Option<Self> {
        Self::at_host(RelayHost::Name(format!("relay{number}.example")), dice)
    }

    pub(crate) fn at_host(host: RelayHost, mut dice: SimRng) -> Option<Self> {
        let secret = RelaySecret::from_seed(dice.bytes());

        let address = RelayAddress::new(host, 443, secret.public()).ok()?;
        let epoch = Epoch::from_bytes(dice.bytes());
        Some(Self {
            authorities: vec![address.authority()],
            address,
            is_up: true,
            gone: None,
            lies: false,
            has_lied: false,
            clock_offset_ms: 0,
            committed: BTreeSet::new(),
            has_bridges: true,
            bridges: bridges::Bridges::default(),
            secret,
            backend: MemoryBackend::new(epoch),
            epoch,
            quotas: Quotas::default(),
            calls: BTreeMap::new(),
            past: OpLog::default(),
            registered: BTreeMap::new(),
            dice,
        })
    }

    pub(crate) fn key(&self) -> RelayKey {
        self.address.key()
    }

    /// Converts true time to the relay's clock.
    fn clock(&self, now: UnixMillis) -> UnixMillis {
        UnixMillis(now.0.saturating_add_signed(self.clock_offset_ms))
    }

    /// Accepts a connection and returns the first input for the client.
    pub(crate) fn connect(&mut self, call: CallId, now: UnixMillis) -> RelayInput {
        let now = self.clock(now);
        self.calls.insert(call, BTreeMap::new());
        RelayInput::Up { relay: self.key(), now, epoch: self.epoch, through_tor: false }
    }

    pub(crate) fn disconnect(&mut self, call: CallId) {
        self.calls.remove(&call);
    }

    /// Stops the relay and drops all connections.
    pub(crate) fn stop(&mut self) {
        self.is_up = false;
        self.calls.clear();
        self.bridges = bridges::Bridges::default();
    }

    /// Returns the quota cost of all stored envelopes, in bytes.
    pub(crate) fn held_bytes(&mut self) -> Result<u64, CheckFailure> {
        self.backend.totals().map(|totals| totals.bytes).map_err(|e| internal_error(&e))
    }

    /// Returns true if one of these envelopes is queued for the mailbox.
    pub(crate) fn holds_any(&self, mailbox: &MailboxKey, ids: &BTreeSet<EnvelopeId>) -> bool {
        // The clone is a handle to the same store. A failing store counts as empty.
        let all = self.backend.clone().queued(mailbox, 0, usize::MAX, usize::MAX);
        all.is_ok_and(|all| {
            all.iter().any(|one| ids.contains(&Envelope::id_of(one.envelope.as_slice())))
        })
    }

    /// Returns true if the mailbox is registered, so that deposits are accepted.
    pub(crate) fn has_registered(&self, mailbox: &MailboxKey, now: UnixMillis) -> bool {
        self.registered.get(mailbox).is_some_and(|until| self.clock(now) < *until)
    }

    /// Deletes expired data.
    pub(crate) fn sweep(&mut self, now: UnixMillis) -> Result<(), CheckFailure> {
        self.apply(now, StoreOp::Sweep).map(|_| ())
    }

    /// Ends the pull streams that have reached their maximum age. Their owners then renew the
    /// registrations.
    pub(crate) fn end_old_pulls(&mut self, now: UnixMillis) -> Answers {
        let (relay, why, mut answers) = (self.key(), PullEnd::Again, Vec::new());
        for (call, pulls) in &mut self.calls {
            let is_old = |pull: &PullState| pull.opened_at.saturating_add(STREAM_LIFE_MAX) <= now;
            let old = pulls.extract_if(.., |_, pull| is_old(pull));
            answers.extend(
                old.map(|(mailbox, _)| (*call, RelayInput::PullEnded { relay, mailbox, why })),
            );
        }
        answers
    }

    /// Handles a request from a connected client.
    pub(crate) fn handle_request(
        &mut self,
        call: CallId,
        action: RelayAction,
        now: UnixMillis,
    ) -> Result<Answers, CheckFailure> {
        if !self.calls.contains_key(&call) {
            return Ok(Vec::new());
        }
        let relay = self.key();
        match action {
            RelayAction::Deposit { envelope, stamp, .. } => {
                self.deposit(call, &envelope, stamp, now)
            }
            RelayAction::Pull { mailbox, .. } => {
                let challenge = self.dice.bytes();
                let pulling = PullState { challenge, window: None, opened_at: now };
                if let Some(call) = self.calls.get_mut(&call) {
                    call.insert(mailbox, pulling);
                }
                let authority = self.address.authority();
                let input = RelayInput::Challenged { relay, mailbox, challenge, authority };
                Ok(vec![(call, input)])
            }
            RelayAction::Prove { proof, .. } => self.prove(call, proof, now),
            RelayAction::Ack { mailbox, up_to, .. } => self.acknowledge(call, mailbox, up_to, now),
            RelayAction::StopPull { mailbox, .. } => {
                if let Some(call) = self.calls.get_mut(&call) {
                    call.remove(&mailbox);
                }
                Ok(Vec::new())
            }
            RelayAction::PutCard { mailbox, drop, .. } => {
                let result = self.put_card(mailbox, drop, now)?;
                let put = result.map(|result| RelayInput::CardPut { relay, mailbox, result });
                Ok(put.map(|put| (call, put)).into_iter().collect())
            }
            RelayAction::GetCard { mailbox, .. } => {
                let stored = self.backend.card(&mailbox).map_err(|e| internal_error(&e))?;
                let drop = stored.map(|stored| CardDrop {
                    seq: stored.card.seq,
                    blob: stored.card.blob.as_slice().to_vec(),
                    signature: stored.card.signature,
                });
                Ok(vec![(call, RelayInput::CardFound { relay, mailbox, drop })])
            }
            RelayAction::Purge { keys, .. } => {
                let keys = keys.into_iter().map(|(_, key)| key).collect();
                self.apply(now, StoreOp::Purge(keys))?;
                Ok(Vec::new())
            }
            RelayAction::Connect { .. } | RelayAction::Disconnect(_) => Ok(Vec::new()),
        }
    }

    fn deposit(
        &mut self,
        call: CallId,
        envelope: &Envelope,
        stamp: Vec<u8>,
        now: UnixMillis,
    ) -> Result<Answers, CheckFailure> {
        let id = envelope.id();
        let clock = self.clock(now);
        let stamp = StampBytes::try_from(stamp).unwrap_or_default();
        let deposit = tortalk_rpc::Deposit { stamp, envelope: EnvelopeBytes::from(envelope) };
        let outcome = match Window::default().take(deposit, clock) {
            Ok(Ok(incoming)) if self.lies => {
                drop(incoming);
                Outcome::Stored
            }
            Ok(Ok(incoming)) => match self.apply(now, StoreOp::Deposit(Box::new(incoming)))? {
                StoreOpResult::Deposited(outcome) => outcome,
                _ => Outcome::Refused(DepositRefusal::Busy),
            },
            Ok(Err(refusal)) => Outcome::Refused(refusal.reason),
            Err(_) => Outcome::Refused(DepositRefusal::Malformed),
        };
        if outcome == Outcome::Stored && !self.lies {
            self.committed.insert(id);
        }
        let relay = self.key();
        let answer = sync::answer(&self.secret, clock, &[(id, outcome)]);
        let mut answers = Vec::new();
        if let Some(receipt) = answer.receipt {
            let receipt = StorageReceipt {
                time: receipt.time,
                store_until: receipt.store_until,
                ids: receipt.ids(),
                signature: receipt.signature,
            };
            answers.push((call, RelayInput::Stored { relay, receipt }));
        }
        for refusal in answer.refusals {
            let (envelope_id, retry_after_s) = (refusal.id, refusal.retry_after_s);
            let reason = refusal_of(refusal.reason);
            let refused =
                RelayInput::Refused { relay, envelope_id, reason, retry_after_s, now: clock };
            answers.push((call, refused));
        }
        answers.extend(self.push(envelope.header().mailbox)?);
        Ok(answers)
    }

    fn prove(
        &mut self,
        call: CallId,
        proof: PullProof,
        now: UnixMillis,
    ) -> Result<Answers, CheckFailure> {
        let (relay, mailbox) = (self.key(), proof.mailbox);
        let pulling = self.calls.get(&call).and_then(|call| call.get(&mailbox));
        let Some(challenge) = pulling.map(|pulling| pulling.challenge) else {
            return Ok(Vec::new());
        };
        let proof = tortalk_rpc::PullProof {
            mailbox,
            client_nonce: proof.client_nonce,
            authority: authority_bytes(&self.address.authority())?,
            consumer: proof.consumer,
            deposit_key: proof.deposit_key,
            signature: proof.signature,
        };
        let end = |why| RelayInput::PullEnded { relay, mailbox, why };
        let Ok(proved) = check_proof(&proof, &challenge, relay, &self.authorities) else {
            return Ok(vec![(call, end(PullEnd::Again))]);
        };
        let registered = self.apply(now, StoreOp::Register(proved.mailbox, proved.deposit_key))?;
        let StoreOpResult::Registered(Registered::New(until) | Registered::Again(until)) =
            registered
        else {
            return Ok(vec![(call, end(PullEnd::NoPlace))]);
        };
        let mut answers = Vec::new();
        for (other, pulls) in &mut self.calls {
            let replaced = *other != call && pulls.remove(&mailbox).is_some();
            if replaced {
                answers.push((*other, end(PullEnd::Superseded)));
            }
        }
        let window = Some(SendWindow::new(self.epoch));
        if let Some(call) = self.calls.get_mut(&call) {
            call.insert(mailbox, PullState { challenge, window, opened_at: now });
        }
        let registered_until = until;
        answers.push((call, RelayInput::PullOpened { relay, mailbox, registered_until }));
        answers.extend(self.push(mailbox)?);
        Ok(answers)
    }

    fn acknowledge(
        &mut self,
        call: CallId,
        mailbox: MailboxKey,
        up_to: u64,
        now: UnixMillis,
    ) -> Result<Answers, CheckFailure> {
        let relay = self.key();
        let pulls = self.calls.get_mut(&call).and_then(|call| call.get_mut(&mailbox));
        let Some(window) = pulls.and_then(|pulling| pulling.window.as_mut()) else {
            return Ok(Vec::new());
        };
        match window.ack(&PullAck { epoch: self.epoch, up_to }) {
            Ok(Some(up_to)) => {
                self.apply(now, StoreOp::Acknowledge(mailbox, up_to))?;
                self.push(mailbox)
            }
            Ok(None) => Ok(Vec::new()),
            Err(_) => {
                if let Some(call) = self.calls.get_mut(&call) {
                    call.remove(&mailbox);
                }
                let why = PullEnd::Again;
                Ok(vec![(call, RelayInput::PullEnded { relay, mailbox, why })])
            }
        }
    }

    fn put_card(
        &mut self,
        mailbox: MailboxKey,
        drop: CardDrop,
        now: UnixMillis,
    ) -> Result<Option<CardPutResult>, CheckFailure> {
        let Ok(blob) = drop.blob.try_into() else { return Ok(None) };
        let card = tortalk_rpc::CardDrop { seq: drop.seq, blob, signature: drop.signature };
        let put = PutCard { mailbox, card };
        if check_card(&put).is_err() {
            return Ok(None);
        }
        match self.apply(now, StoreOp::PutCard(put))? {
            StoreOpResult::Card(result) => Ok(Some(result)),
            _ => Ok(None),
        }
    }

    /// Sends queued envelopes to the mailbox's owner, as far as the send window allows.
    fn push(&mut self, mailbox: MailboxKey) -> Result<Answers, CheckFailure> {
        let relay = self.address.key();
        let mut answers = Vec::new();
        for (call, pulls) in &mut self.calls {
            let Some(window) = pulls.get_mut(&mailbox).and_then(|pulling| pulling.window.as_mut())
            else {
                continue;
            };
            let (count, bytes) = window.room();
            let queued = self.backend.queued(&mailbox, window.last_sent(), count, bytes);
            for one in queued.map_err(|e| internal_error(&e))? {
                window.sent(one.seq, one.envelope.len());
                let (seq, envelope) = (one.seq, one.envelope.to_vec());
                answers.push((*call, RelayInput::Pulled { relay, mailbox, seq, envelope }));
            }
        }
        Ok(answers)
    }

    /// Commits an operation and appends it to the log.
    fn apply(&mut self, now: UnixMillis, deed: StoreOp) -> Result<StoreOpResult, CheckFailure> {
        let clock = self.clock(now);
        let done = self.execute(clock, &deed).map_err(|e| internal_error(&e))?;
        self.past.push(now, clock, deed);
        Ok(done)
    }

    fn execute(&mut self, clock: UnixMillis, deed: &StoreOp) -> Result<StoreOpResult, StoreError> {
        let mut batch = Batch::new(self.backend.group()?, clock, self.quotas)?;
        let done = match deed {
            StoreOp::Deposit(incoming) => StoreOpResult::Deposited(batch.deposit(incoming)?),
            StoreOp::Fetch(mailbox, oldest) => StoreOpResult::Copied(batch.fetch(mailbox, oldest)?),
            StoreOp::Register(mailbox, deposit_key) => {
                let done = batch.register(mailbox, deposit_key.clone())?;
                if let Registered::New(until) | Registered::Again(until) = done {
                    self.registered.insert(*mailbox, until);
                }
                StoreOpResult::Registered(done)
            }
            StoreOp::Acknowledge(mailbox, up_to) => {
                batch.acknowledge(mailbox, *up_to)?;
                StoreOpResult::Nothing
            }
            StoreOp::Purge(keys) => {
                batch.purge(keys)?;
                StoreOpResult::Nothing
            }
            StoreOp::PutCard(put) => {
                let answer = batch.put_card(put)?;
                StoreOpResult::Card(match answer.result {
                    PutCardResult::Stored => CardPutResult::Stored,
                    PutCardResult::Old => CardPutResult::Old { seq: answer.seq },
                    PutCardResult::Unregistered => CardPutResult::Unregistered,
                })
            }
            StoreOp::Sweep => {
                for _ in 0..SWEEPS_MAX {
                    if batch.sweep()? == Sweep::Done {
                        break;
                    }
                }
                StoreOpResult::Nothing
            }
        };
        batch.commit()?;
        Ok(done)
    }
}

const fn refusal_of(reason: DepositRefusal) -> Refusal {
    match reason {
        DepositRefusal::Malformed => Refusal::Malformed,
        DepositRefusal::Expiry => Refusal::Expiry,
        DepositRefusal::Busy => Refusal::Busy,
        DepositRefusal::NoRoom => Refusal::NoRoom,
        DepositRefusal::Full => Refusal::Full,
    }
}

fn authority_bytes(authority: &Authority) -> Result<tortalk_rpc::AuthorityBytes, CheckFailure> {
    authority.to_bytes().try_into().map_err(|e: tortalk_wire::LengthError| internal_error(&e))
}
