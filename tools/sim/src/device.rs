//! One device: the real engine with its store, keys and clock.

mod direct;
mod driver;
mod network;
pub(crate) mod off_grid;
mod onions;
mod outbox;
mod pieces;
mod profile;
mod views;

use core::net::SocketAddr;
use std::collections::{BTreeMap, VecDeque};
use std::path::{Path, PathBuf};
use std::rc::Rc;
use std::sync::Arc;
use tortalk_engine::files::scheduler::TransferId;

use tortalk_api::protocol::Request;
use tortalk_engine::{ClientId, Core, Engine, EngineInput};
use tortalk_keys::acquaintance::Acquaintances;
use tortalk_keys::relay::RelayAddress;
use tortalk_link::LinkSelf;
use tortalk_mesh::{
    Access, Input, Keyring, LinkAction, LinkId, MeshConfig, Published, RelayInput, Visibility,
};
use tortalk_model::entropy::Entropy as _;
use tortalk_model::{IdentityKey, InstanceId, MailboxKey, Now, UnixMillis};
use tortalk_profile::{Argon2Cost, KeySet, MemoryKeyStore};
use tortalk_store::Store;

use crate::byzantine::ByzantineCarrier;
use crate::plan::{CrashPoint, Person};
use crate::rng::SimRng;
use crate::time::{Clock, Moment};
use crate::violation::{CheckFailure, Invariant};
use direct::DirectSettings;
pub(crate) use driver::is_significant;
use driver::{CheckContext, DISK_FULL, SimDriver};
pub(crate) use outbox::Round;
use outbox::SimResponder;
pub(crate) use pieces::Pieces;
use profile::ProfileCopy;
pub(crate) use profile::SealingKeys;
pub(crate) use views::ViewObserver;

/// Disk state, which determines whether commits succeed.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum Disk {
    Works,
    Full,
}

/// The result of running a device's engine until its inbox is empty.
pub(crate) struct Activity {
    pub(crate) rounds: Vec<Round>,
    /// The keyring has changed.
    pub(crate) has_new_keys: bool,
    /// The process has crashed, and restarts after this many milliseconds.
    pub(crate) crashed_for_ms: Option<u64>,
}

pub(crate) struct Device {
    pub(crate) index: usize,
    /// The user whose profile it runs. It differs from `index` only on a thief's device.
    pub(crate) user: usize,
    /// The identity of its user, if it has taken the place of their main device.
    pub(crate) acts_for: Option<IdentityKey>,
    running: Option<Engine<SimDriver>>,
    pub(crate) clock: Clock,
    pub(crate) place: Option<usize>,
    /// Number of times its address has changed.
    pub(crate) lease: u8,
    pub(crate) disk: Disk,
    pub(crate) attachments: pieces::Folder,
    /// True if downloads do not fit. The database still works, because they leave a reserve.
    pub(crate) is_out_of_space: bool,
    pub(crate) liar: Option<ByzantineCarrier>,
    /// True while the device is suspended.
    pub(crate) asleep: bool,
    /// True if envelopes received on links are silently dropped.
    pub(crate) drops_envelopes: bool,
    /// The terms on which it carries for everyone, if it does.
    pub(crate) pool: Option<tortalk_mesh::PoolTerms>,
    pub(crate) errands: tortalk_mesh::errand_io::ErrandTerms,
    pub(crate) has_push: bool,
    /// False for a program that is older than calls. It applies from the next start.
    pub(crate) takes_calls: bool,
    /// True if it is a web page whatever its number.
    pub(crate) is_page: bool,
    pub(crate) group_settings: tortalk_engine::settings::GroupSettings,
    /// True if it answers each request on a pool link without the wrappers.
    pub(crate) withholds_wrappers: bool,
    /// True if inbox processing is already scheduled.
    pub(crate) woken: bool,
    /// The earliest deadline in the event queue.
    pub(crate) deadline: Moment,
    /// Pending crash: the point in the next commit at which it happens, and the downtime.
    pub(crate) crash: Option<(CrashPoint, u64)>,
    /// Established links, by remote instance.
    pub(crate) linked: BTreeMap<InstanceId, u32>,
    /// The user at the other end of each established link.
    pub(crate) peers: BTreeMap<LinkId, usize>,
    pub(crate) dice: SimRng,
    key_files: Arc<MemoryKeyStore>,
    /// The keyring that the engine had last.
    keyring: Arc<Keyring>,
    path: PathBuf,
    backup: Option<ProfileCopy>,
    /// Changes whenever the profile's files are replaced by copies.
    location: u64,
    passphrase: Option<String>,
    read_receipts: bool,
    relays: Vec<RelayAddress>,
    /// The visibility in the settings.
    pub(crate) visibility: Visibility,
    pub(crate) direct: DirectSettings,
    /// True if the user has switched Tor on. It applies from the next start.
    pub(crate) tor: bool,
    /// True if its network has no way to Tor or a relay.
    pub(crate) lacks_internet: bool,
    /// True for a computer that tells its engine about its network, Tor and relays.
    pub(crate) reports_network: bool,
    /// The number of its commits.
    pub(crate) commits: u64,
    onion: Option<onions::OnionIdentity>,
    /// Clients authorised to connect to its onion service.
    pub(crate) access: Access,
    /// The onion services of its open invites.
    pub(crate) invites: Vec<[u8; 32]>,
    pub(crate) observer: Option<ViewObserver>,
}

/// The part of a user command that is needed to handle its response.
#[derive(Debug, Clone)]
pub(crate) enum PendingCommand {
    /// A text message.
    Text { to: usize, text: String },
    /// A command whose response the world waits for.
    Awaited,
    /// An event of the transfer with this id.
    Transfer(TransferId),
    /// Any other command.
    Other,
}

impl Device {
    /// Creates a profile without starting the device.
    pub(crate) fn new(
        index: usize,
        seed: u64,
        person: &Person,
        relays: Vec<RelayAddress>,
        dir: &Path,
    ) -> Result<Self, CheckFailure> {
        let mut dice = SimRng::branch(seed, 1_000 + index as u64);
        let mut clock = Clock::default();
        clock.set(Moment(0), person.clock_offset_ms);
        clock.drift(Moment(0), person.drift);
        let path = dir.join(format!("n{index}.sqlite"));
        let (key_files, keyring) = create_profile(&path, clock.now(Moment(0)).wall, &mut dice)?;
        Ok(Self {
            index,
            user: index,
            acts_for: None,
            running: None,
            clock,
            place: person.place,
            lease: 0,
            disk: Disk::Works,
            attachments: pieces::Folder::new(),
            is_out_of_space: false,
            liar: person.lie.map(|lie| ByzantineCarrier::new(lie, SimRng::new(dice.next()))),
            asleep: false,
            drops_envelopes: false,
            pool: None,
            errands: Default::default(),
            has_push: false,
            takes_calls: false,
            is_page: false,
            group_settings: Default::default(),
            withholds_wrappers: false,
            peers: BTreeMap::new(),
            woken: false,
            deadline: Moment(u64::MAX),
            crash: None,
            linked: BTreeMap::new(),
            dice,
            key_files,
            keyring,
            path,
            backup: None,
            location: 0,
            passphrase: None,
            visibility: Visibility::Everyone,
            read_receipts: person.read_receipts,
            relays,
            direct: DirectSettings::default(),
            tor: person.tor,
            lacks_internet: false,
            reports_network: false,
            commits: 0,
            onion: None,
            access: Access::Nobody,
            invites: Vec::new(),
            observer: None,
        })
    }

    /// Replaces the profile with a new one that has the same settings. The process must be stopped.
    pub(crate) fn replace_profile(&mut self, at: Moment) -> Result<(), CheckFailure> {
        self.location += 1;
        self.path.set_file_name(format!("n{}-{}.sqlite", self.index, self.location));
        (self.key_files, self.keyring) =
            create_profile(&self.path, self.now(at).wall, &mut self.dice)?;
        (self.backup, self.passphrase) = (None, None);
        self.attachments.clear();
        self.direct.consents.clear();
        Ok(())
    }

    /// Returns true if it runs a stolen copy of a user's profile.
    pub(crate) const fn is_thief(&self) -> bool {
        self.user != self.index
    }

    /// Returns true for every third device, so that a restored profile may move to or from a web
    /// page. Runs with direct links have fewer, because a page has no such links.
    pub(crate) const fn is_web_page(&self) -> bool {
        let turn = self.index as u64 + self.location;
        self.is_page
            || !self.tor
                && !self.reports_network
                && if self.direct.is_simulated { turn % 4 == 3 } else { turn % 3 == 1 }
    }

    /// The keyring that the engine had last.
    pub(crate) fn keyring(&self) -> &Keyring {
        &self.keyring
    }

    /// The relays in the settings.
    pub(crate) fn relays(&self) -> &[RelayAddress] {
        &self.relays
    }

    /// Returns the addresses of the relays that it has adopted from invites.
    pub(crate) fn adopted_relays(&self) -> Vec<String> {
        let relays = self.running.iter().flat_map(|engine| engine.core().mesh().adopted_relays());
        relays.map(tortalk_engine::format_relay_address).collect()
    }

    /// Changes the relays in the settings.
    pub(crate) fn set_relays(&mut self, relays: Vec<RelayAddress>) {
        if let Some(engine) = &mut self.running {
            engine.set_relays(relays.clone(), relays.len());
        }
        self.relays = relays;
    }

    /// Returns the users whom it recognises in a handshake.
    pub(crate) fn acquaintances(&self) -> Arc<Acquaintances> {
        let engine = self.running.as_ref();
        let all = engine.map(|engine| Arc::clone(&engine.driver().acquaintances));
        all.inspect(|all| all.prepare()).unwrap_or_default()
    }

    pub(crate) const fn is_on(&self) -> bool {
        self.running.is_some()
    }

    /// The state machine and the store, while the process runs.
    pub(crate) fn core(&self) -> Option<&Core> {
        self.running.as_ref().map(Engine::core)
    }

    pub(crate) fn identity(&self) -> IdentityKey {
        self.keyring.identity.public()
    }

    /// Returns the validity period of its newest sealing key.
    pub(crate) fn newest_key(&self) -> Option<(UnixMillis, UnixMillis)> {
        let mut keys = self.keyring.sealing.iter().rev();
        let newest = keys.find(|key| key.published == Published::ToContacts)?;
        Some((newest.not_before, newest.not_after))
    }

    /// Returns its mailbox keys.
    pub(crate) fn mailboxes(&self) -> [MailboxKey; 2] {
        [self.keyring.intro_mailbox.public(), self.keyring.contact_mailbox.public()]
    }

    pub(crate) fn now(&self, at: Moment) -> Now {
        self.clock.now(at)
    }

    /// Returns its network, if it is in one and awake.
    pub(crate) fn network(&self) -> Option<usize> {
        self.place.filter(|_| !self.asleep)
    }

    pub(crate) fn has_internet(&self) -> bool {
        self.network().is_some() && !self.lacks_internet
    }

    /// Returns its address, if it is in a network.
    pub(crate) fn address(&self) -> Option<SocketAddr> {
        self.network().map(|place| address_of(self.index, place, self.lease))
    }

    /// Returns its identity for link handshakes.
    pub(crate) fn link_self(&self) -> Option<LinkSelf> {
        Some(LinkSelf {
            identity: Arc::clone(&self.keyring.identity),
            device_id: self.keyring.device_id,
            instance_id: self.core()?.config().instance_id,
        })
    }

    /// Starts the process, loading the store and the state machine from disk.
    pub(crate) fn start(&mut self, at: Moment) -> Result<(), CheckFailure> {
        let mut keys = self.open_keys()?;
        self.onion = self.tor.then(|| onions::OnionIdentity::load(&mut keys)).transpose()?;
        let store = self.open_store_with(&keys)?;
        let config = MeshConfig {
            name: format!("n{}", self.user),
            visibility: self.visibility,
            read_receipts: self.read_receipts,
            request_receipts: false,
            carry: true,
            awaits_relays: false,
            instance_id: InstanceId::from_bytes(self.dice.bytes()),
            relays: self.relays.clone(),
        };
        let driver = SimDriver {
            now: self.now(at),
            dice: SimRng::new(self.dice.next()),
            keys,
            location: self.location,
            is_web_page: self.is_web_page(),
            direct_link_obstacle: self.direct.obstacle(self.is_web_page()),
            network: self.reports_network.then(|| network::NetworkReport {
                is_offline: self.place.is_none(),
                lacks_internet: self.lacks_internet,
                has_tor: self.tor,
                has_safety: self.direct.is_safety_on,
                relays: BTreeMap::new(),
            }),
            acquaintances: Arc::default(),
            inbox: VecDeque::new(),
            outbox: Rc::default(),
            disk: self.disk,
            pool: self.pool,
            errands: self.errands.clone(),
            has_push: self.has_push,
            takes_calls: self.takes_calls,
            group_settings: self.group_settings,
            crash_point: None,
            has_crashed: false,
            judge: CheckContext::default(),
            // A client fetches everything when it connects.
            view_events: vec![None],
        };
        self.running = Some(Engine::new(store, config, driver).map_err(|e| internal_error(&e))?);
        if self.place.is_some() {
            for input in [Input::AddressUp].into_iter().chain(self.tor_reconnect_inputs()) {
                self.push(input);
            }
        }
        Ok(())
    }

    /// Opens the store on disk. The process must be stopped.
    pub(crate) fn open_store(&mut self) -> Result<Store, CheckFailure> {
        let keys = self.open_keys()?;
        self.open_store_with(&keys)
    }

    fn open_store_with(&mut self, keys: &KeySet) -> Result<Store, CheckFailure> {
        let entropy = Box::new(SimRng::new(self.dice.next()));
        Store::open(&self.path, keys.profile_key().clone(), entropy).map_err(|e| internal_error(&e))
    }

    /// Stops the process, losing uncommitted writes and pending input.
    pub(crate) fn stop(&mut self) {
        self.invites.clear();
        self.running = None;
        self.asleep = false;
        self.linked.clear();
        self.peers.clear();
        self.crash = None;
    }

    /// Returns the inputs for the state machine when this device regains a network.
    pub(crate) fn tor_reconnect_inputs(&self) -> Vec<Input> {
        let Some(onion) = &self.onion else { return Vec::new() };
        vec![Input::OnionUp(onion.address.clone()), Input::Tor { works: !self.lacks_internet }]
    }

    /// Queues an input for the engine, if the process runs.
    pub(crate) fn push(&mut self, input: Input) {
        let Some(engine) = &mut self.running else { return };
        let input = match input {
            Input::LinkUp { link, role, peer, handshake_hash, way } => {
                let own = engine.core().config().instance_id;
                EngineInput::LinkUp { link, own, role, peer, handshake_hash, way }
            }
            Input::Frame { link, frame } => {
                EngineInput::Frames { link, weight: frame.encode().len(), frames: vec![frame] }
            }
            Input::LinkDown { link } => EngineInput::LinkDown { link },
            Input::Relay(input) => {
                let weight = match &input {
                    RelayInput::Pulled { envelope, .. } => envelope.len(),
                    _ => 0,
                };
                EngineInput::Relay { input, weight }
            }
            other => EngineInput::Mesh(other),
        };
        engine.driver_mut().inbox.push_back(input);
    }

    /// Reports a move to another network, if the process runs.
    pub(crate) fn report_move(&mut self, instance_id: InstanceId) {
        if let Some(engine) = &mut self.running {
            engine.driver_mut().inbox.push_back(EngineInput::Moved(instance_id));
        }
    }

    /// Queues a request of the user, if the process runs.
    pub(crate) fn submit(&mut self, request: Request, asked: PendingCommand) {
        self.observer.iter_mut().for_each(|observer| observer.on_request(&request));
        let request = Box::new(request);
        self.submit_input(asked, |answer| EngineInput::Request(ClientId::new(0), request, answer));
    }

    /// Queues an input that may be answered, if the process runs.
    pub(crate) fn submit_input(
        &mut self,
        asked: PendingCommand,
        input: impl FnOnce(SimResponder) -> EngineInput<SimResponder>,
    ) {
        let Some(driver) = self.running.as_mut().map(Engine::driver_mut) else { return };
        let responder = SimResponder { asked, outbox: Rc::clone(&driver.outbox) };
        driver.inbox.push_back(input(responder));
    }

    /// Runs the engine until its inbox is empty or it crashes. Returns `None` if it is off.
    pub(crate) fn run(
        &mut self,
        at: Moment,
        owners: &mut Owners,
    ) -> Result<Option<Activity>, CheckFailure> {
        let now = self.now(at);
        let Some(engine) = &mut self.running else { return Ok(None) };
        let driver = engine.driver_mut();
        (driver.now, driver.disk, driver.pool) = (now, self.disk, self.pool);
        (driver.has_push, driver.group_settings) = (self.has_push, self.group_settings);
        driver.errands.clone_from(&self.errands);
        driver.direct_link_obstacle = self.direct.obstacle(driver.is_web_page);
        driver.crash_point = self.crash.map(|(point, _)| point);
        // The driver borrows these for the duration of the run.
        let (peers, liar) = (core::mem::take(&mut self.peers), self.liar.take());
        driver.judge = CheckContext { owners: core::mem::take(owners), peers, liar };
        let result = drain(engine).and_then(|()| {
            self.observer.as_mut().map_or(Ok(()), |observer| observer.observe(engine))
        });
        let driver = engine.driver_mut();
        let judge = core::mem::take(&mut driver.judge);
        (*owners, self.peers, self.liar) = (judge.owners, judge.peers, judge.liar);
        result?;

        let crashed_for_ms = self.crash.filter(|_| driver.has_crashed).map(|(_, ms)| ms);
        self.crash = self.crash.filter(|_| driver.crash_point.is_some());
        let outbox = driver.outbox.take();
        self.commits += outbox.rounds.iter().filter(|one| !one.writes.is_empty()).count() as u64;
        if let Some(broken) = outbox.broken {
            return Err(broken);
        }
        owners.extend(
            engine
                .core()
                .groups()
                .cards()
                .get(&self.keyring.identity.public())
                .map(|card| (card.mailbox, self.user)),
        );
        let has_new_keys = !Arc::ptr_eq(&self.keyring, engine.core().keyring());
        if has_new_keys {
            self.keyring = Arc::clone(engine.core().keyring());
            owners.extend(self.mailboxes().map(|mailbox| (mailbox, self.user)));
        }
        Ok(Some(Activity { rounds: outbox.rounds, has_new_keys, crashed_for_ms }))
    }

    /// Lets the engine finish its background work, for which a search waits.
    pub(crate) fn finish_background_work(&mut self) {
        let Some(engine) = &mut self.running else { return };
        while engine.core().store().has_work() {
            engine.do_background_work();
        }
    }

    /// The link actions that the device really performs: a liar alters them.
    pub(crate) fn apply_lies(&mut self, actions: Vec<LinkAction>) -> Vec<LinkAction> {
        match (&mut self.liar, &self.running) {
            (Some(liar), Some(engine)) => liar.tamper(actions, engine.core().store()),
            _ => actions,
        }
    }

    /// When the engine wants to run again.
    pub(crate) fn next_deadline(&self) -> Moment {
        let deadline = self.running.as_ref().map(Engine::next_deadline);
        deadline.map_or(Moment(u64::MAX), |deadline| self.clock.moment_of(deadline))
    }
}

/// Creates key files in memory and a database at `path`.
fn create_profile(
    path: &Path,
    now: UnixMillis,
    dice: &mut SimRng,
) -> Result<(Arc<MemoryKeyStore>, Arc<Keyring>), CheckFailure> {
    let files = Arc::new(MemoryKeyStore::default());
    let keys = KeySet::create(files.clone(), None, Argon2Cost::MIN, now, dice);
    let keys = keys.map_err(|e| internal_error(&e))?;
    let store = Store::create(path, keys.profile_key().clone(), Box::new(SimRng::new(dice.next())));
    let keyring = keys.keyring(store.map_err(|e| internal_error(&e))?.store_id());
    Ok((files, Arc::new(keyring)))
}

/// The driver's loop. A store failure that was not injected is a violation.
fn drain(engine: &mut Engine<SimDriver>) -> Result<(), CheckFailure> {
    loop {
        for step in [Engine::run_batch, Engine::maintain] {
            step(engine).map_err(|e| internal_error(&e))?;
            let error = engine.core().store_error();
            if let Some(error) = error.filter(|error| *error != DISK_FULL.to_string()) {
                return Err(CheckFailure::new(Invariant::NoInternalError, error));
            }
            if engine.driver().has_crashed {
                return Ok(());
            }
        }
        while engine.has_queries() {
            engine.answer_next_query().map_err(|e| internal_error(&e))?;
        }
        let was_mining = engine.core().mesh().is_mining() && engine.core().store_error().is_none();
        while was_mining && engine.core().mesh().is_mining() {
            engine.do_background_work();
        }
        if engine.driver().inbox.is_empty() && !was_mining {
            return Ok(());
        }
    }
}

/// Map from mailbox to owning user.
pub(crate) type Owners = BTreeMap<MailboxKey, usize>;

pub(crate) fn internal_error(error: &(impl core::error::Error + ?Sized)) -> CheckFailure {
    CheckFailure::new(Invariant::NoInternalError, error.to_string())
}

/// Returns an address that is unique to the device, network and lease.
fn address_of(device: usize, place: usize, lease: u8) -> SocketAddr {
    let [_, _, high, low] = u32::try_from(device).unwrap_or(0).to_be_bytes();
    let place = u8::try_from(place).unwrap_or(0);
    SocketAddr::from(([10 + lease % 100, place, high, low], 4000))
}

/// Returns the device that has or had this address.
pub(crate) fn device_at(address: SocketAddr) -> Option<usize> {
    match address {
        SocketAddr::V4(address) => {
            let [_, _, high, low] = address.ip().octets();
            Some(usize::from(u16::from_be_bytes([high, low])))
        }
        SocketAddr::V6(_) => None,
    }
}
