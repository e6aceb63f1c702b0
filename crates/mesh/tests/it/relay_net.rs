//! In-memory relays for the test world. They host mailboxes, sign with real keys, and can be made
//! to fail or misbehave.

use core::time::Duration;
use std::collections::{BTreeMap, BTreeSet};

use tempfile::TempDir;
use tortalk_keys::relay::{Authority, RelayAddress, RelayHost};
use tortalk_keys::relay_proof::pull::{self, PullClaim};
use tortalk_keys::relay_proof::receipt::{self, ReceiptClaim};
use tortalk_keys::{RelaySecret, Signature, relay_proof, stamp};
use tortalk_mesh::relay_io::{
    CardDrop, CardPutResult, DepositRefusal, PullEnd, PullProof, RelayDown, StorageReceipt,
};
use tortalk_mesh::{Command, Input, Read, RelayAction, RelayInput};
use tortalk_model::envelope::Envelope;
use tortalk_model::limits::EXPIRY_TOLERANCE;
use tortalk_model::limits::relay::EXPIRY_AHEAD_MAX;
use tortalk_model::{EnvelopeId, Epoch, KeyId, MailboxKey, Now, PurgeKey, RelayKey, UnixMillis};

use crate::test_node::TestNode;
use crate::world::World;

/// Exceeding this many rounds indicates a livelock in the state machine.
const ROUNDS_MAX: usize = 2_000;

/// The world with relays.
pub(crate) struct RelayNet {
    pub(crate) world: World,
    pub(crate) relays: Vec<FakeRelay>,
    /// Connections by user and relay, with their open streams.
    connections: BTreeMap<(usize, RelayKey), Connection>,
    /// Envelopes that an owner may acknowledge without storing them.
    pub(crate) junk: BTreeSet<EnvelopeId>,
    /// True if any envelope may be acknowledged without being stored.
    pub(crate) allows_discards: bool,
    /// True to rotate and erase keys as a real profile does.
    pub(crate) rotates_keys: bool,
}

#[derive(Default)]
struct Connection {
    up: bool,
    /// True if it goes to a wrong address for the relay.
    wrong_address: bool,
    streams: BTreeMap<MailboxKey, Stream>,
}

#[derive(Default)]
struct Stream {
    challenge: [u8; 32],
    open: bool,
    sent: u64,
}

/// Failures and misbehaviour to inject into a relay.
#[derive(Default)]
pub(crate) struct RelayBehaviour {
    /// The relay does not answer.
    pub(crate) unreachable: bool,
    /// The server has a different key.
    pub(crate) other_key: bool,
    /// Every envelope is rejected with this reason and retry hint.
    pub(crate) refuses: Option<(DepositRefusal, u32)>,
    /// Envelopes are stored without a response.
    pub(crate) silent: bool,
    /// Storage receipts are signed with the wrong key.
    pub(crate) forges: bool,
    /// Each envelope is sent twice, the second time with a lower sequence.
    pub(crate) repeats: bool,
    /// Acknowledgements are lost.
    pub(crate) drops_acks: bool,
    /// `PutCard` is answered as outdated, with this sequence.
    pub(crate) reports_newer_card: Option<u64>,
    /// All clients connect over Tor.
    pub(crate) through_tor: bool,
    /// Clients dial this instead of the relay's address.
    pub(crate) dialled: Option<Authority>,
}

pub(crate) struct FakeRelay {
    pub(crate) secret: RelaySecret,
    pub(crate) address: RelayAddress,
    pub(crate) clock_offset_ms: i64,
    /// Number of times the database was reset.
    pub(crate) epoch_number: u8,
    pub(crate) behaviour: RelayBehaviour,
    pub(crate) mailboxes: BTreeMap<MailboxKey, Mailbox>,
    /// All deposits so far: depositor, envelope and whether it was stamped.
    pub(crate) deposits: Vec<(usize, EnvelopeId, bool)>,
    /// The mailbox and key id of each deposit.
    pub(crate) deposit_headers: Vec<(MailboxKey, KeyId)>,
    pub(crate) proofs: Vec<PullProof>,
    pub(crate) purged: Vec<PurgeKey>,
    /// Number of purge calls.
    pub(crate) purges: usize,
    pub(crate) card_fetches: Vec<MailboxKey>,
    pub(crate) acks: Vec<u64>,
}

#[derive(Default)]
pub(crate) struct Mailbox {
    deposit_key: Option<[u8; 32]>,
    pub(crate) queue: BTreeMap<u64, Vec<u8>>,
    ids: BTreeMap<EnvelopeId, u64>,
    next_seq: u64,
    pub(crate) card: Option<CardDrop>,
    pub(crate) cards_put: usize,
}

impl FakeRelay {
    pub(crate) fn new(number: u8) -> Self {
        let secret = RelaySecret::from_seed([0x80 | number; 32]);
        let host = RelayHost::Name(format!("relay{number}.example"));
        let address = RelayAddress::new(host, 8443, secret.public()).expect("an address");
        Self {
            secret,
            address,
            clock_offset_ms: 0,
            epoch_number: 0,
            behaviour: RelayBehaviour::default(),
            mailboxes: BTreeMap::new(),
            deposits: Vec::new(),
            deposit_headers: Vec::new(),
            proofs: Vec::new(),
            purged: Vec::new(),
            purges: 0,
            card_fetches: Vec::new(),
            acks: Vec::new(),
        }
    }

    pub(crate) fn key(&self) -> RelayKey {
        self.secret.public()
    }

    fn authority(&self) -> Authority {
        self.behaviour.dialled.clone().unwrap_or_else(|| self.address.authority())
    }

    fn now(&self, world: Now) -> UnixMillis {
        UnixMillis(world.wall.0.saturating_add_signed(self.clock_offset_ms))
    }

    pub(crate) fn receipt(&self, time: UnixMillis, ids: Vec<EnvelopeId>) -> StorageReceipt {
        let store_until = time.saturating_add(Duration::from_secs(30 * 24 * 3600));
        let claim = ReceiptClaim { time, store_until, ids: &ids };
        let forger = RelaySecret::from_seed([1; 32]);
        let signer = if self.behaviour.forges { &forger } else { &self.secret };
        let signature = *receipt::sign(signer, &claim).as_bytes();
        StorageReceipt { time, store_until, ids, signature }
    }

    fn deposit(&mut self, from: usize, envelope: &Envelope, found: &[u8], now: Now) -> Answer {
        let now = self.now(now);
        let id = envelope.id();
        let header = envelope.header();
        let known = self.mailboxes.get(&header.mailbox);
        let deposit_key = known.and_then(|mailbox| mailbox.deposit_key);
        let stamped = deposit_key.is_some_and(|key| stamp(&key, &id)[..] == *found);
        self.deposits.push((from, id, stamped));
        self.deposit_headers.push((header.mailbox, header.key_id));
        if let Some((reason, retry_after_s)) = self.behaviour.refuses {
            return Answer::Refused(reason, retry_after_s);
        }
        let expires = header.expires_at;
        if expires < now.saturating_sub(EXPIRY_TOLERANCE)
            || expires > now.saturating_add(EXPIRY_AHEAD_MAX)
        {
            return Answer::Refused(DepositRefusal::Expiry, 0);
        }
        let Some(mailbox) = self.mailboxes.get_mut(&header.mailbox) else {
            return Answer::Refused(DepositRefusal::NoRoom, 0);
        };
        if !mailbox.ids.contains_key(&id) {
            mailbox.next_seq += 1;
            mailbox.ids.insert(id, mailbox.next_seq);
            mailbox.queue.insert(mailbox.next_seq, envelope.as_bytes().to_vec());
        }
        Answer::Stored
    }

    /// Inserts bytes directly into a mailbox, bypassing deposit.
    pub(crate) fn plant(&mut self, mailbox: MailboxKey, bytes: Vec<u8>) -> u64 {
        let mailbox = self.mailboxes.entry(mailbox).or_default();
        mailbox.next_seq += 1;
        mailbox.ids.insert(Envelope::id_of(&bytes), mailbox.next_seq);
        mailbox.queue.insert(mailbox.next_seq, bytes);
        mailbox.next_seq
    }

    pub(crate) fn held(&self) -> usize {
        self.mailboxes.values().map(|mailbox| mailbox.queue.len()).sum()
    }
}

enum Answer {
    Stored,
    Refused(DepositRefusal, u32),
}

impl RelayNet {
    /// Creates users with the given relay indices in their settings and no contacts.
    pub(crate) fn new(people: &[(&str, &[usize])], relays: u8) -> Self {
        let relays: Vec<FakeRelay> = (0..relays).map(FakeRelay::new).collect();
        let made = people.iter().zip(1..).map(|((name, own), seed)| {
            let mut person = TestNode::new(name, seed);
            person.set_relays(own.iter().map(|&n| relays[n].address.clone()).collect());
            person
        });
        let mut world = World::of(made.collect());
        world.pace = Duration::from_secs(1);
        let junk = BTreeSet::new();
        let mut net = Self {
            world,
            relays,
            connections: BTreeMap::new(),
            junk,
            allows_discards: false,
            rotates_keys: false,
        };
        net.run();
        net
    }

    /// Creates Alice and Bob, who have each other's cards and are never linked.
    pub(crate) fn pair(own: [&[usize]; 2], relays: u8) -> Self {
        let mut net = Self::new(&[("alice", own[0]), ("bob", own[1])], relays);
        net.introduce(0, 1);
        net
    }

    /// Makes two users import each other's contact cards.
    pub(crate) fn introduce(&mut self, a: usize, b: usize) {
        for (me, other) in [(a, b), (b, a)] {
            let card = self.world.people[other].mesh.own_contact_card().expect("a card");
            let import =
                Command::ImportCard { card: card.as_bytes().to_vec(), name: String::new() };
            self.world.command(me, import).expect("a contact");
        }
        self.run();
    }

    pub(crate) fn relay_of(&mut self, key: RelayKey) -> Option<&mut FakeRelay> {
        self.relays.iter_mut().find(|relay| relay.key() == key)
    }

    /// Runs until quiescent, without advancing time.
    pub(crate) fn run(&mut self) {
        for _ in 0..ROUNDS_MAX {
            self.world.run();
            let mut moved = false;
            for person in 0..self.world.people.len() {
                let now = self.world.now;
                let someone = &mut self.world.people[person];
                if someone.offline {
                    continue;
                }
                let wall = UnixMillis(now.wall.0.saturating_add_signed(someone.clock_offset_ms));
                if someone.mesh.next_deadline(Now { wall, ..now }) <= now.mono {
                    moved = true;
                    self.world.feed(person, vec![Input::Tick]);
                }
                let actions = core::mem::take(&mut self.world.people[person].relay_actions);
                moved |= !actions.is_empty();
                let inputs = self.act(person, actions);
                self.feed(person, inputs);
                let live = self.stream_inputs(person);
                moved |= !live.is_empty();
                self.feed(person, live);
            }
            if !moved {
                return;
            }
        }
        panic!("the relays do not come to rest");
    }

    /// Advances time in steps of the world's pace.
    pub(crate) fn advance(&mut self, duration: Duration) {
        let until = self.world.now.mono + duration;
        while self.world.now.mono < until {
            let step = until.since(self.world.now.mono).min(self.world.pace);
            self.world.advance(step);
            self.expire();
            self.maintain_keys();
            self.run();
        }
    }

    /// Feeds relay inputs to a user in one transaction.
    pub(crate) fn feed(&mut self, person: usize, inputs: Vec<RelayInput>) {
        if inputs.is_empty() {
            return;
        }
        let fails = self.world.people[person].fails_next;
        self.world.feed(person, inputs.into_iter().map(Input::Relay).collect());
        if fails {
            // The driver closes all connections and rebuilds the state machine.
            self.connections.retain(|(who, _), _| *who != person);
        }
    }

    /// Restarts a user's process.
    pub(crate) fn restart(&mut self, person: usize) {
        self.connections.retain(|(who, _), _| *who != person);
        self.world.people[person].relay_actions.clear();
        self.world.restart(person);
        self.run();
    }

    /// Stops a user's process and restores the profile from a copy.
    pub(crate) fn restore(&mut self, person: usize, copy: TempDir) {
        self.connections.retain(|(who, _), _| *who != person);
        self.world.people[person].relay_actions.clear();
        self.world.restore(person, copy);
        self.run();
    }

    /// Switches a user's host off.
    pub(crate) fn go_offline(&mut self, person: usize) {
        self.run();
        self.connections.retain(|(who, _), _| *who != person);
        self.world.people[person].relay_actions.clear();
        self.world.people[person].offline = true;
    }

    /// Switches a user's host on again.
    pub(crate) fn go_online(&mut self, person: usize) {
        let now = self.world.now;
        let someone = &mut self.world.people[person];
        someone.offline = false;
        if someone.keys_are_due(now) {
            someone.rekey(TestNode::maintain_keys(now));
        }
        self.restart(person);
    }

    /// Makes the relays delete expired envelopes.
    fn expire(&mut self) {
        for relay in &mut self.relays {
            let now = relay.now(self.world.now);
            for mailbox in relay.mailboxes.values_mut() {
                mailbox.queue.retain(|_, bytes| {
                    let envelope = Envelope::parse(bytes.clone());
                    envelope.is_ok_and(|envelope| envelope.header().expires_at > now)
                });
            }
        }
    }

    /// Rotates keys weekly, if enabled.
    fn maintain_keys(&mut self) {
        let now = self.world.now;
        for person in 0..self.world.people.len() {
            let someone = &mut self.world.people[person];
            if self.rotates_keys && !someone.offline && someone.keys_are_due(now) {
                let changed = someone.rotated(TestNode::maintain_keys(now));
                self.world.feed(person, vec![changed]);
            }
        }
    }

    /// Breaks a relay's connections. It may or may not be reachable again at once.
    pub(crate) fn break_connections(&mut self, relay: usize) {
        let key = self.relays[relay].key();
        let with = self.connections.iter().filter(|((_, other), c)| *other == key && c.up);
        let people: Vec<usize> = with.map(|((person, _), _)| *person).collect();
        for person in people {
            self.connections.insert((person, key), Connection::default());
            self.feed(person, vec![RelayInput::Down { relay: key, why: RelayDown::Unreachable }]);
        }
        self.connect_again();
        self.run();
    }

    /// Retries failed connections, as the driver would.
    pub(crate) fn connect_again(&mut self) {
        let down = self.connections.iter().filter(|(_, connection)| !connection.up);
        let down: Vec<(usize, RelayKey)> = down.map(|(which, _)| *which).collect();
        for (person, key) in down {
            let inputs = self.connect(person, key);
            self.feed(person, inputs);
        }
    }

    pub(crate) fn is_connected(&self, person: usize, relay: usize) -> bool {
        self.connections.contains_key(&(person, self.relays[relay].key()))
    }

    pub(crate) fn connections_of(&self, person: usize) -> usize {
        self.connections.keys().filter(|(who, _)| *who == person).count()
    }

    fn connect(&mut self, person: usize, key: RelayKey) -> Vec<RelayInput> {
        let now = self.world.now;
        let connection = self.connections.entry((person, key)).or_default();
        let relay =
            self.relays.iter().find(|relay| relay.key() == key && !connection.wrong_address);
        let why = match relay.map(|relay| &relay.behaviour) {
            Some(manners) if manners.other_key => RelayDown::OtherKey,
            Some(manners) if !manners.unreachable => {
                connection.up = true;
                let now = relay.map_or(now.wall, |relay| relay.now(now));
                let epoch = Epoch::from_bytes([relay.map_or(0, |relay| relay.epoch_number); 16]);
                let through_tor = manners.through_tor;
                return vec![RelayInput::Up { relay: key, now, epoch, through_tor }];
            }
            _ => RelayDown::Unreachable,
        };
        vec![RelayInput::Down { relay: key, why }]
    }

    fn act(&mut self, person: usize, actions: Vec<RelayAction>) -> Vec<RelayInput> {
        let mut inputs = Vec::new();
        let mut stored: BTreeMap<RelayKey, Vec<EnvelopeId>> = BTreeMap::new();
        for action in actions {
            match action {
                RelayAction::Connect { address, .. } => {
                    let right = self.relays.iter().any(|relay| relay.address == address);
                    let connection = self.connections.entry((person, address.key()));
                    connection.or_default().wrong_address = !right;
                    inputs.extend(self.connect(person, address.key()));
                }
                RelayAction::Disconnect(key) => {
                    self.connections.remove(&(person, key));
                }
                RelayAction::Deposit { relay: key, envelope, stamp } => {
                    let now = self.world.now;
                    if !self.up(person, key) {
                        continue;
                    }
                    let Some(relay) = self.relay_of(key) else { continue };
                    let answer = relay.deposit(person, &envelope, &stamp, now);
                    let envelope_id = envelope.id();
                    match answer {
                        _ if relay.behaviour.silent => {}
                        Answer::Stored => stored.entry(key).or_default().push(envelope_id),
                        Answer::Refused(reason, retry_after_s) => {
                            let now = relay.now(now);
                            inputs.push(RelayInput::Refused {
                                relay: key,
                                envelope_id,
                                reason,
                                retry_after_s,
                                now,
                            });
                        }
                    }
                }
                other => inputs.extend(self.act_on_mailbox(person, other)),
            }
        }
        for (key, ids) in stored {
            let now = self.world.now;
            let Some(relay) = self.relay_of(key) else { continue };
            let now = relay.now(now);
            for ids in ids.chunks(256) {
                let receipt = relay.receipt(now, ids.to_vec());
                inputs.push(RelayInput::Stored { relay: key, receipt });
            }
        }
        inputs
    }

    fn up(&self, person: usize, key: RelayKey) -> bool {
        self.connections.get(&(person, key)).is_some_and(|connection| connection.up)
    }

    fn act_on_mailbox(&mut self, person: usize, action: RelayAction) -> Option<RelayInput> {
        match action {
            RelayAction::Pull { relay: key, mailbox } => {
                let connection = self.connections.get_mut(&(person, key)).filter(|c| c.up)?;
                let challenge = *Envelope::id_of(mailbox.as_bytes()).as_bytes();
                connection.streams.insert(mailbox, Stream { challenge, ..Stream::default() });
                let authority = self.relay_of(key)?.authority();
                Some(RelayInput::Challenged { relay: key, mailbox, challenge, authority })
            }
            RelayAction::Prove { relay: key, proof } => self.prove(person, key, proof),
            RelayAction::Ack { relay: key, mailbox, up_to } => {
                self.acknowledge(person, key, mailbox, up_to);
                None
            }
            RelayAction::StopPull { relay: key, mailbox } => {
                self.connections.get_mut(&(person, key))?.streams.remove(&mailbox);
                None
            }
            RelayAction::PutCard { relay: key, mailbox, drop } => {
                let signature = Signature::from_bytes(drop.signature);
                relay_proof::card_drop::verify(&mailbox, drop.seq, &drop.blob, &signature)
                    .expect("owners sign what they put");
                let relay = self.relay_of(key)?;
                let says_old = relay.behaviour.reports_newer_card;
                let Some(known) = relay.mailboxes.get_mut(&mailbox) else {
                    let result = CardPutResult::Unregistered;
                    return Some(RelayInput::CardPut { relay: key, mailbox, result });
                };
                known.cards_put += 1;
                let held = known.card.as_ref().map(|card| card.seq).max(says_old);
                let result = match held {
                    Some(seq) if seq >= drop.seq => CardPutResult::Old { seq },
                    _ => {
                        known.card = Some(drop);
                        CardPutResult::Stored
                    }
                };
                Some(RelayInput::CardPut { relay: key, mailbox, result })
            }
            RelayAction::GetCard { relay: key, mailbox } => {
                let relay = self.relay_of(key)?;
                relay.card_fetches.push(mailbox);
                let drop = relay.mailboxes.get(&mailbox).and_then(|known| known.card.clone());
                Some(RelayInput::CardFound { relay: key, mailbox, drop })
            }
            RelayAction::Purge { relay: key, keys } => {
                let relay = self.relay_of(key)?;
                for (mailbox, known) in &mut relay.mailboxes {
                    let theirs = || keys.iter().filter(|(of, _)| of == mailbox);
                    known.queue.retain(|_, bytes| {
                        let envelope = Envelope::parse(bytes.clone()).ok();
                        let purges = |key| envelope.as_ref().is_some_and(|e| e.is_purged_by(key));
                        !theirs().any(|(_, key)| purges(key))
                    });
                }
                relay.purged.extend(keys.into_iter().map(|(_, key)| key));
                relay.purges += 1;
                None
            }
            _ => None,
        }
    }

    fn prove(&mut self, person: usize, key: RelayKey, proof: PullProof) -> Option<RelayInput> {
        let challenge =
            self.connections.get(&(person, key))?.streams.get(&proof.mailbox)?.challenge;
        let now = self.world.now.wall;
        let relay = self.relay_of(key)?;
        let authority = relay.authority();
        let claim = PullClaim {
            relay: key,
            authority: &authority,
            challenge: &challenge,
            client_nonce: &proof.client_nonce,
            mailbox: proof.mailbox,
            consumer: proof.consumer,
            deposit_key: proof.deposit_key.as_ref(),
        };
        pull::verify(&claim, &Signature::from_bytes(proof.signature)).expect("a proof that holds");
        let mailbox = proof.mailbox;
        let known = relay.mailboxes.entry(mailbox).or_default();
        known.deposit_key = proof.deposit_key.or(known.deposit_key);
        relay.proofs.push(proof);
        let registered_until = now.saturating_add(Duration::from_secs(60 * 24 * 3600));
        self.connections.get_mut(&(person, key))?.streams.get_mut(&mailbox)?.open = true;
        Some(RelayInput::PullOpened { relay: key, mailbox, registered_until })
    }

    /// Checks RLY-40: everything the owner acknowledges must be on its disk.
    fn acknowledge(&mut self, person: usize, key: RelayKey, mailbox: MailboxKey, up_to: u64) {
        let Some(connection) = self.connections.get_mut(&(person, key)) else { return };
        let Some(stream) = connection.streams.get(&mailbox) else { return };
        assert!(up_to <= stream.sent, "acknowledged and never sent");
        let store = &self.world.people[person].store;
        let is_junk = |id| self.allows_discards || self.junk.contains(&id);
        let relay = self.relays.iter_mut().find(|relay| relay.key() == key).expect("a relay");
        if relay.behaviour.drops_acks {
            return;
        }
        relay.acks.push(up_to);
        let Some(known) = relay.mailboxes.get_mut(&mailbox) else { return };
        for bytes in known.queue.range(..=up_to).map(|(_, bytes)| bytes) {
            let id = Envelope::id_of(bytes);
            let seen = store.seen(&id).expect("readable");
            let kept = store.unopened_envelope(&id).expect("readable").is_some();
            assert!(seen || kept || is_junk(id), "acknowledged and not durable");
        }
        known.queue.retain(|seq, _| *seq > up_to);
    }

    /// Returns the envelopes to send on a user's open streams.
    fn stream_inputs(&mut self, person: usize) -> Vec<RelayInput> {
        let mut inputs = Vec::new();
        for ((who, key), connection) in &mut self.connections {
            if *who != person {
                continue;
            }
            let Some(relay) = self.relays.iter().find(|relay| relay.key() == *key) else {
                continue;
            };
            for (mailbox, stream) in connection.streams.iter_mut().filter(|(_, s)| s.open) {
                let Some(known) = relay.mailboxes.get(mailbox) else { continue };
                let new: Vec<_> = known.queue.range(stream.sent + 1..).collect();
                for (&seq, envelope) in new {
                    stream.sent = seq;
                    let pulled = |seq| RelayInput::Pulled {
                        relay: *key,
                        mailbox: *mailbox,
                        seq,
                        envelope: envelope.clone(),
                    };
                    inputs.push(pulled(seq));
                    if relay.behaviour.repeats {
                        inputs.push(pulled(seq.saturating_sub(1)));
                    }
                }
            }
        }
        inputs
    }

    /// Resets a relay's database.
    pub(crate) fn reset_relay(&mut self, relay: usize) {
        self.relays[relay].mailboxes.clear();
        self.relays[relay].epoch_number += 1;
        self.break_connections(relay);
    }

    /// Ends a user's stream.
    pub(crate) fn end_stream(
        &mut self,
        person: usize,
        relay: usize,
        mailbox: MailboxKey,
        why: PullEnd,
    ) {
        let relay = self.relays[relay].key();
        if let Some(connection) = self.connections.get_mut(&(person, relay)) {
            connection.streams.remove(&mailbox);
        }
        self.feed(person, vec![RelayInput::PullEnded { relay, mailbox, why }]);
        self.run();
    }

    pub(crate) fn has_stream(&self, person: usize, relay: usize, mailbox: MailboxKey) -> bool {
        let key = self.relays[relay].key();
        let connection = self.connections.get(&(person, key));
        connection.is_some_and(|c| c.streams.get(&mailbox).is_some_and(|stream| stream.open))
    }
}
