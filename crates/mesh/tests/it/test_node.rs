//! A test node: keys, state machine and store, driven according to the driver contract.

use core::time::Duration;
use std::sync::Arc;

use tempfile::TempDir;
use tortalk_keys::acquaintance::Acquaintances;
use tortalk_keys::relay::RelayAddress;
use tortalk_keys::{IdentitySecret, MailboxSecret};
use tortalk_mesh::{
    Access, Answer, Command, CommandError, Contact, Dial, Event, Input, Keyring, LinkAction, Mesh,
    MeshConfig, OnionDial, Outcome, OwnRecovery, Predecessor, Published, Ready, RelayAction,
    RequestId, SealingKey, Visibility, Write,
};
use tortalk_model::entropy::Entropy;
use tortalk_model::limits::{SEALING_KEY_LIFE, SEALING_KEY_ROTATION, SEALING_SEED_KEPT};
use tortalk_model::{DeviceId, EnvelopeId, IdentityKey, InstanceId, Now, UnixMillis};
use tortalk_seal::SealingSecret;
use tortalk_store::Store;
use tortalk_store::vault::ProfileKey;
use tortalk_testkit::Seeded;

use crate::invariants;

pub(crate) const WEEK_MS: u64 = 7 * 24 * 3_600_000;
const WEEK: Duration = SEALING_KEY_ROTATION;
/// Initial time of the virtual wall clocks.
pub(crate) const START_MS: u64 = 1_800_000_000_000;

pub(crate) struct TestNode {
    pub(crate) keyring: Arc<Keyring>,
    /// The keys of earlier identities, supplied at each restart.
    pub(crate) predecessors: Vec<Predecessor>,
    pub(crate) instance_id: InstanceId,
    pub(crate) mesh: Mesh,
    pub(crate) store: Store,
    pub(crate) events: Vec<Event>,
    pub(crate) dials: Vec<Dial>,
    pub(crate) onion_dials: Vec<OnionDial>,
    /// The last emitted access list of the onion service.
    pub(crate) access: Option<Access>,
    /// The last emitted acquaintances, until the test takes them.
    pub(crate) acquaintances: Option<Arc<Acquaintances>>,
    /// Relay actions that the test has not taken yet.
    pub(crate) relay_actions: Vec<RelayAction>,
    pub(crate) beacons: u32,
    /// This node's wall clock minus the world's, in milliseconds.
    pub(crate) clock_offset_ms: i64,
    pub(crate) config: MeshConfig,
    /// True if the host is switched off and gets no ticks.
    pub(crate) offline: bool,
    /// True to fail the next commit.
    pub(crate) fails_next: bool,
    key: ProfileKey,
    seed: u64,
    starts: u64,
    requests: u64,
    ledger: invariants::Ledger,
    dir: TempDir,
}

impl TestNode {
    pub(crate) fn new(name: &str, seed: u64) -> Self {
        Self::with_visibility(name, seed, Visibility::Everyone)
    }

    /// Creates a node whose clock is off by this much, and was when its keys were generated.
    pub(crate) fn with_clock(name: &str, seed: u64, clock_offset_ms: i64) -> Self {
        let made = START_MS.saturating_add_signed(clock_offset_ms) - 3_600_000;
        let person = Self::made_at(name, seed, Visibility::Everyone, made);
        Self { clock_offset_ms, ..person }
    }

    pub(crate) fn with_visibility(name: &str, seed: u64, visibility: Visibility) -> Self {
        Self::made_at(name, seed, visibility, START_MS - 3_600_000)
    }

    fn made_at(name: &str, seed: u64, visibility: Visibility, made: u64) -> Self {
        let mut random = Seeded::new(seed);
        let dir = tortalk_testkit::folder_in_memory();
        let key = ProfileKey::from_bytes(random.bytes());
        let store = Store::create(
            &dir.path().join("store.sqlite"),
            key.clone(),
            Box::new(Seeded::new(seed ^ 1 << 40)),
        )
        .expect("a new store");
        let keyring = Arc::new(Keyring {
            identity: Arc::new(IdentitySecret::from_seed(random.bytes())),
            device_id: DeviceId::from_bytes(random.bytes()),
            store_id: store.store_id(),
            intro_mailbox: MailboxSecret::from_seed(random.bytes()),
            contact_mailbox: MailboxSecret::from_seed(random.bytes()),
            retired_mailboxes: Vec::new(),
            sealing: vec![SealingKey {
                secret: SealingSecret::from_seed(random.bytes()),
                not_before: UnixMillis(made),
                not_after: UnixMillis(made + 4 * WEEK_MS),
                published: Published::ToAll,
            }],
            deposit_key: random.bytes(),
            intro_read_key: random.bytes(),
            contact_read_key: random.bytes(),
            recovery: OwnRecovery::default(),
        });
        let instance_id = InstanceId::from_bytes(random.bytes());
        let config = MeshConfig {
            name: name.to_owned(),
            visibility,
            read_receipts: false,
            instance_id,
            relays: Vec::new(),
            request_receipts: false,
            carry: true,
            awaits_relays: false,
        };
        let mesh = build_mesh(&keyring, &config, seed, 0, &store);
        Self {
            keyring,
            predecessors: Vec::new(),
            instance_id,
            mesh,
            store,
            events: Vec::new(),
            dials: Vec::new(),
            onion_dials: Vec::new(),
            access: None,
            acquaintances: None,
            relay_actions: Vec::new(),
            beacons: 0,
            clock_offset_ms: 0,
            config,
            offline: false,
            fails_next: false,
            key,
            seed,
            starts: 0,
            requests: 0,
            ledger: invariants::Ledger::default(),
            dir,
        }
    }

    pub(crate) fn identity(&self) -> IdentityKey {
        self.keyring.identity.public()
    }

    pub(crate) fn set_request_receipts(&mut self, on: bool) {
        self.config.request_receipts = on;
    }

    pub(crate) fn set_read_receipts(&mut self, on: bool) {
        self.config.read_receipts = on;
        self.mesh = build_mesh(&self.keyring, &self.config, self.seed, 99, &self.store);
    }

    /// Configures different relays. Call before a start.
    pub(crate) fn set_relays(&mut self, relays: Vec<RelayAddress>) {
        self.config.relays = relays;
        self.rebuild();
    }

    /// Adds or removes a configured relay that has never answered, without a restart.
    pub(crate) fn set_awaits_relays(&mut self, awaits: bool, now: Now) {
        self.config.awaits_relays = awaits;
        self.call(now, |mesh, store| mesh.set_awaits_relays(awaits, now, store).expect("readable"));
    }

    /// Runs a method of the state machine like an input.
    pub(crate) fn call(&mut self, now: Now, method: impl FnOnce(&mut Mesh, &Store) -> Ready) {
        self.store.begin().expect("a transaction");
        let ready = method(&mut self.mesh, &self.store);
        self.store.apply(&ready.writes).expect("a writable store");
        self.ledger.check(&ready, &self.store, now.mono);
        self.store.commit().expect("a commit");
        self.relay_actions.extend(ready.relays);
        self.step(Vec::new(), now);
    }

    /// Restarts with only a new sealing key, as if the seeds had been erased.
    pub(crate) fn forget_sealing_keys(&mut self) {
        self.rekey(|keys, random| {
            keys.sealing[0].secret = SealingSecret::from_seed(random.bytes());
        });
    }

    /// Restarts with different keys.
    pub(crate) fn rekey(&mut self, change: impl FnOnce(&mut Keyring, &mut Seeded)) {
        let mut keys = self.keyring_copy();
        change(&mut keys, &mut Seeded::new(self.seed ^ 5 << 40 ^ self.starts << 8));
        self.keyring = Arc::new(keys);
        self.restart();
    }

    /// Changes the keys of the running node and returns the input that reports it.
    pub(crate) fn rotated(&mut self, change: impl FnOnce(&mut Keyring, &mut Seeded)) -> Input {
        let mut keys = self.keyring_copy();
        change(&mut keys, &mut Seeded::new(self.seed ^ 6 << 40 ^ self.requests << 8));
        self.keyring = Arc::new(keys);
        Input::KeyringChanged(Arc::clone(&self.keyring))
    }

    fn keyring_copy(&self) -> Keyring {
        let old = &self.keyring;
        let copy = |key: &SealingKey| SealingKey {
            secret: SealingSecret::from_seed(*key.secret.seed()),
            not_before: key.not_before,
            not_after: key.not_after,
            published: key.published,
        };
        Keyring {
            identity: old.identity.clone(),
            device_id: old.device_id,
            store_id: old.store_id,
            intro_mailbox: old.intro_mailbox.clone(),
            contact_mailbox: old.contact_mailbox.clone(),
            retired_mailboxes: Vec::new(),
            sealing: old.sealing.iter().map(copy).collect(),
            deposit_key: old.deposit_key,
            intro_read_key: old.intro_read_key,
            contact_read_key: old.contact_read_key,
            recovery: old.recovery.clone(),
        }
    }

    /// Rebuilds the state machine from the open store.
    pub(crate) fn rebuild(&mut self) {
        self.starts += 1;
        self.ledger = invariants::Ledger::default();
        self.mesh = build_mesh(&self.keyring, &self.config, self.seed, self.starts, &self.store);
    }

    /// Simulates a process restart, reloading the state machine and store from disk.
    pub(crate) fn restart(&mut self) {
        self.starts += 1;
        // The old store is still open and locked, so use a copy.
        let dir = self.copy_store();
        let path = dir.path().join("store.sqlite");
        let entropy = Box::new(Seeded::new(self.seed ^ self.starts << 48));
        self.store = Store::open(&path, self.key.clone(), entropy).expect("its own store");
        self.dir = dir;
        self.ledger = invariants::Ledger::default();
        // Each start gets a new instance id.
        self.instance_id =
            InstanceId::from_bytes(Seeded::new(self.seed ^ self.starts << 24).bytes());
        self.config.instance_id = self.instance_id;
        self.mesh = build_mesh(&self.keyring, &self.config, self.seed, self.starts, &self.store);
        self.mesh.set_predecessors(self.predecessors.clone());
    }

    /// Returns a copy of the store's current files.
    pub(crate) fn copy_store(&self) -> TempDir {
        let copy = tortalk_testkit::folder_in_memory();
        // These two files hold everything that was committed.
        for name in ["store.sqlite", "store.sqlite-wal"] {
            let from = self.dir.path().join(name);
            if from.exists() {
                std::fs::copy(from, copy.path().join(name)).expect("copied");
            }
        }
        copy
    }

    /// Restarts from a backup of the store and returns the input that reports it. Backups contain
    /// no seeds.
    pub(crate) fn restore(&mut self, copy: TempDir, now: Now) -> Input {
        self.dir = copy;
        self.rekey(|keys, random| keys.sealing = vec![new_key(now, random)]);
        self.store.renew_id().expect("a writable store");
        let mut keys = self.keyring_copy();
        keys.store_id = self.store.store_id();
        self.keyring = Arc::new(keys);
        Input::Copied(Arc::clone(&self.keyring))
    }

    /// Reinstalls on a new host from a backup with the identity, mailboxes and `contacts`, but no
    /// seeds or history.
    pub(crate) fn reinstall(&mut self, contacts: &[Contact], now: Now) {
        self.starts += 1;
        let dir = tortalk_testkit::folder_in_memory();
        let entropy = Box::new(Seeded::new(self.seed ^ self.starts << 48 ^ 1 << 47));
        let path = dir.path().join("store.sqlite");
        self.store = Store::create(&path, self.key.clone(), entropy).expect("a new store");
        self.dir = dir;
        self.store.begin().expect("a transaction");
        for contact in contacts {
            let contact = Write::PutContact(Box::new(contact.clone()));
            self.store.apply(&[contact]).expect("a writable store");
        }
        self.store.commit().expect("a commit");
        let store_id = self.store.store_id();
        self.rekey(|keys, random| {
            keys.store_id = store_id;
            keys.sealing.clear();
            keys.sealing.push(new_key(now, random));
        });
    }

    /// Returns true if a profile's schedule would now generate a key or erase a seed.
    pub(crate) fn keys_are_due(&self, now: Now) -> bool {
        let keys = &self.keyring.sealing;
        keys.last().is_none_or(|newest| now.wall >= newest.not_before.saturating_add(WEEK))
            || keys.iter().any(|key| is_erased(key, now))
    }

    /// Returns the key maintenance that a profile performs at `now`.
    pub(crate) fn maintain_keys(now: Now) -> impl Fn(&mut Keyring, &mut Seeded) {
        move |keys, random| {
            let newest = keys.sealing.last();
            if newest.is_none_or(|key| now.wall >= key.not_before.saturating_add(WEEK)) {
                keys.sealing.push(new_key(now, random));
            }
            keys.sealing.retain(|key| !is_erased(key, now));
        }
    }

    /// Deletes an envelope from the store, as a malicious carrier would.
    pub(crate) fn forget_envelope(&mut self, id: &EnvelopeId) {
        self.store.begin().expect("a transaction");
        self.store.apply(&[Write::DropEnvelope(*id)]).expect("a writable store");
        self.store.commit().expect("a commit");
    }

    /// Handles a batch of inputs in one transaction and returns the link actions and answers.
    pub(crate) fn step(&mut self, inputs: Vec<Input>, now: Now) -> (Vec<LinkAction>, Vec<Answer>) {
        let wall = UnixMillis(now.wall.0.saturating_add_signed(self.clock_offset_ms));
        let now = Now { wall, ..now };
        self.store.begin().expect("a transaction");
        let mut all = Ready::default();
        for input in inputs {
            self.ledger.record_input(&input);
            let ready = self.mesh.handle(input, now, &self.store).expect("a readable store");
            self.store.apply(&ready.writes).expect("a writable store");
            invariants::check_ready(&ready, &self.store, wall);
            self.ledger.check(&ready, &self.store, now.mono);
            all.merge(ready);
        }
        let ready = self.mesh.settle(now, &self.store).expect("a readable store");
        self.store.apply(&ready.writes).expect("a writable store");
        invariants::check_ready(&ready, &self.store, wall);
        self.ledger.check(&ready, &self.store, now.mono);
        all.merge(ready);
        if core::mem::take(&mut self.fails_next) {
            // No output is performed; it is discarded with the state machine.
            self.store.rollback().expect("taken back");
            self.rebuild();
            return (Vec::new(), Vec::new());
        }
        self.store.commit().expect("a commit");
        self.events.extend(all.events);
        self.dials.extend(all.dials);
        self.onion_dials.extend(all.onion_dials);
        self.access = all.access.or_else(|| self.access.take());
        self.acquaintances = all.acquaintances.or_else(|| self.acquaintances.take());
        self.relay_actions.extend(all.relays);
        self.beacons += u32::from(all.beacon);
        (all.links, all.answers)
    }

    /// Runs a command and returns its outcome and link actions.
    pub(crate) fn command(
        &mut self,
        command: Command,
        now: Now,
    ) -> (Result<Outcome, CommandError>, Vec<LinkAction>) {
        self.requests += 1;
        let request = RequestId(self.requests);
        let (links, mut answers) = self.step(vec![Input::Command(request, command)], now);
        let answer = answers.pop().expect("every command is answered");
        assert!(answers.is_empty() && answer.request == request);
        (answer.outcome, links)
    }

    /// Runs several commands in one transaction and returns their outcomes in order.
    pub(crate) fn commands(
        &mut self,
        commands: Vec<Command>,
        now: Now,
    ) -> (Vec<Outcome>, Vec<LinkAction>) {
        let inputs = (1000..).zip(commands).map(|(i, c)| Input::Command(RequestId(i), c));
        let (links, answers) = self.step(inputs.collect(), now);
        (answers.into_iter().map(|answer| answer.outcome.expect("it can be done")).collect(), links)
    }

    /// Returns the texts received so far, according to the events.
    pub(crate) fn received(&self) -> Vec<String> {
        let texts = self.events.iter().filter_map(|event| match event {
            Event::Received(message) => match &message.body {
                tortalk_seal::Body::Text(text) => Some(text.clone()),
                _ => None,
            },
            _ => None,
        });
        texts.collect()
    }

    pub(crate) fn relays_for_invite(&self) -> Vec<RelayAddress> {
        let mailbox = self.keyring.intro_mailbox.public();
        self.config.relays_for_invite(mailbox, &self.store).expect("the store is read")
    }
}

/// Returns a sealing key valid for the next four weeks.
fn new_key(now: Now, random: &mut Seeded) -> SealingKey {
    SealingKey {
        secret: SealingSecret::from_seed(random.bytes()),
        not_before: now.wall,
        not_after: now.wall.saturating_add(SEALING_KEY_LIFE),
        published: Published::ToAll,
    }
}

fn is_erased(key: &SealingKey, now: Now) -> bool {
    now.wall >= key.not_after.saturating_add(SEALING_SEED_KEPT)
}

fn build_mesh(
    keyring: &Arc<Keyring>,
    config: &MeshConfig,
    seed: u64,
    starts: u64,
    store: &Store,
) -> Mesh {
    let entropy = Box::new(Seeded::new(seed ^ 7 << 32 ^ starts << 20));
    Mesh::new(keyring.clone(), config.clone(), entropy, store).expect("a readable store")
}
