//! The thread that owns the protocol machine and the store.
//!
//! ```text
//! wait for an input or a deadline
//! begin a transaction
//!   every input that is there, up to a limit:  handle → apply
//!   once:                                      settle → apply
//! commit, durably
//! only now: orders to links, answers, events, dials, beacon
//! ```
//!
//! When the store fails, everything that was made ready is thrown away, every
//! request in it is answered with the fault, the links are closed (a peer that
//! is not answered sends again), and the machine is built anew from the store.

mod contacts;
mod copies;
mod diagnosis;
mod dispatch;
mod failure;
mod hex;
mod links;
mod moving;
mod onions;
mod queries;
mod questions;
mod relays;
mod render;
mod requests;
mod rotation;
mod safety;
mod searches;
mod settings;
mod state;
mod who;

#[cfg(test)]
mod tests;

use std::collections::BTreeMap;
use std::sync::Arc;
use std::time::{Duration, Instant};

use tokio::sync::{OwnedSemaphorePermit, broadcast, mpsc, oneshot, watch};
use tortalk_keys::link_auth::Role;
use tortalk_keys::relay::{Authority, RelayAddress};
use tortalk_mesh::relay::RelayDown;
use tortalk_mesh::{
    Contact, Input, Keyring, LinkId, Mesh, MeshConfig, PeerAuth, Ready, RequestId, Way, Write,
};
use tortalk_model::{IdentityKey, InstanceId, RelayKey};
use tortalk_settings::Settings;
use tortalk_store::{Store, StoreError};
use tortalk_wire::{ByeReason, Frame};

use crate::clock::Clock;
use crate::control::event::EventLine;
use crate::control::protocol::{RelayState, Request, RequestError, Response};
use crate::discovery::networks::Networks;
use crate::entropy::OsEntropy;
use crate::handle::Phase;
use crate::links::{Links, Orders};
use crate::onions::Onions;
use crate::profile::Profile;
use crate::relays::{OwnRelay, RelayReport, Relays};
use crate::safety::Switch;
use contacts::Contacts;
use copies::Copied;
use links::LinkTable;
use onions::OverTor;
pub(crate) use questions::Asker;
use questions::{Question, Questions};
use rotation::KeyLooks;
pub(crate) use settings::seen_by;
use state::State;

/// Inputs that one commit is shared by.
const BATCH_INPUTS_MAX: usize = 1024;
/// Bytes from links that one commit is shared by.
const BATCH_BYTES_MAX: usize = 4 * 1024 * 1024;
/// Requests in one batch that are carried out behind its commit: most write a file.
const BATCH_ERRANDS_MAX: usize = 8;
/// Deadlines are kept to this; no deadline can keep the thread from resting.
const REST: Duration = Duration::from_millis(2);
/// Inputs that wait for the engine.
pub(crate) const INPUTS_WAITING_MAX: usize = 1024;

/// Where the answer to a request goes.
pub(crate) type Answering = oneshot::Sender<Result<Response, RequestError>>;

/// What the engine is told.
pub(crate) enum EngineInput {
    /// Something that the machine takes as it is.
    Mesh(Input),
    /// A link's peer is authenticated.
    LinkUp {
        link: LinkId,
        orders: Orders,
        /// What we are called on it.
        own: InstanceId,
        role: Role,
        peer: PeerAuth,
        handshake_hash: [u8; 64],
        way: Way,
    },
    /// Frames came in.
    Frames { link: LinkId, frames: Vec<Frame>, weight: usize, _room: OwnedSemaphorePermit },
    /// A link has ended; comes once for each that was up.
    LinkDown { link: LinkId },
    /// None of the networks is there any more that this machine was on: this is what the node is
    /// called from now on.
    Moved(InstanceId),
    /// A relay said something.
    Relay(RelayReport),
    /// The key of a relay of ours is known now, or why it is not.
    OwnRelay { authority: Authority, learned: Result<RelayAddress, RelayDown> },
    /// There is a Tor that links can use, and it needs the profile's keys.
    WantOnionKeys,
    /// A user or program asks for something.
    Request(Asker, Box<Request>, Answering),
}

/// What the engine needs from the rest of the node.
pub(crate) struct Surroundings {
    pub(crate) inputs: mpsc::Receiver<EngineInput>,
    pub(crate) to_self: mpsc::Sender<EngineInput>,
    pub(crate) phase: watch::Receiver<Phase>,
    pub(crate) events: broadcast::Sender<EventLine>,
    pub(crate) runtime: tokio::runtime::Handle,
    pub(crate) clock: Clock,
    pub(crate) links: Option<Arc<Links>>,
    /// `None` without a network.
    pub(crate) relays: Option<Relays>,
    /// Those of the settings.
    pub(crate) own_relays: Vec<OwnRelay>,
    /// The last state of each relay that was tried, kept after its connection is closed.
    pub(crate) relay_states: BTreeMap<RelayKey, RelayState>,
    /// Told when the machine wants a beacon sent.
    pub(crate) beacon: Arc<tokio::sync::Notify>,
    /// Told who may see the node.
    pub(crate) visibility: watch::Sender<tortalk_mesh::Visibility>,
    pub(crate) safety: Switch,
    /// Where this machine is; `None` without a network.
    pub(crate) networks: Option<Networks>,
    pub(crate) onions: Arc<Onions>,
    pub(crate) about: About,
}

/// What never changes while a node runs.
pub(crate) struct About {
    pub(crate) dir: std::path::PathBuf,
    pub(crate) port: u16,
    pub(crate) started_at: u64,
}

/// The protocol machine, the store and everything between them.
pub(crate) struct Engine {
    mesh: Mesh,
    store: Store,
    profile: Profile,
    keyring: Arc<Keyring>,
    config: MeshConfig,
    /// The settings that hold in this run, whatever the file says meanwhile.
    in_force: Settings,
    /// The next Tor gets other settings than the one in use.
    tor_change_pending: bool,
    around: Surroundings,
    table: LinkTable,
    /// `None` until they are read.
    contacts: Option<Contacts>,
    last_request: u64,
    state: State,
    questions: Questions,
    /// What was found while nothing could be taken back any more.
    beyond_use: Option<StoreError>,
    /// Discovery has said that an address is usable.
    addresses_up: bool,
    over_tor: OverTor,
    key_looks: KeyLooks,
    copied: Copied,
    /// Searches that wait for the texts of the history.
    searches: Vec<(Asker, Question)>,
    /// No deadline wakes the thread before this.
    rested: Instant,
}

/// What is done in one transaction.
#[derive(Default)]
struct Batch {
    /// A transaction is open.
    open: bool,
    /// The machine is up to the moment.
    awake: bool,
    ready: Ready,
    /// Requests whose answer the machine gives.
    commands: BTreeMap<RequestId, (requests::Then, Answering)>,
    /// Requests that are carried out once all else is committed, in their order.
    errands: Vec<(Request, Answering)>,
    refused: Vec<(RequestError, Answering)>,
}

/// What ended the wait.
enum Woken {
    Input(Box<EngineInput>),
    Deadline,
    /// Somebody waits for an answer.
    Question,
    /// Something about Safety, which is looked at after each round.
    Safety,
    /// There is nothing else to do than what is done beside other work.
    Spare,
    Stop,
}

impl Engine {
    pub(crate) fn new(
        store: Store,
        mut profile: Profile,
        config: MeshConfig,
        around: Surroundings,
    ) -> Result<Self, StoreError> {
        let copied = Copied::look(&store, &profile)?;
        let key_looks = KeyLooks::begin(&mut profile, around.clock.now());
        let keyring = Arc::new(profile.keyring(store.store_id()));
        let in_force = profile.settings().clone();
        let mesh = Mesh::new(Arc::clone(&keyring), config.clone(), Box::new(OsEntropy), &store)?;
        Ok(Self {
            mesh,
            store,
            profile,
            keyring,
            config,
            in_force,
            tor_change_pending: false,
            around,
            table: LinkTable::default(),
            contacts: None,
            last_request: 0,
            state: State::begin(),
            questions: Questions::default(),
            beyond_use: None,
            addresses_up: false,
            over_tor: OverTor::default(),
            key_looks,
            copied,
            searches: Vec::new(),
            rested: Instant::now(),
        })
    }

    /// Runs until the node is to end, or the store is beyond use. Gives the
    /// profile back when everything else is let go of.
    pub(crate) fn run(mut self) -> (Profile, Result<(), StoreError>) {
        let mut result = self.batch(None);
        while result.is_ok() {
            result = match self.wait() {
                Woken::Input(input) => self.batch(Some(*input)),
                Woken::Deadline => {
                    self.rested = Instant::now() + REST;
                    self.batch(None)
                }
                Woken::Question | Woken::Safety => Ok(()),
                Woken::Spare => {
                    self.work_beside();
                    Ok(())
                }
                Woken::Stop => break,
            };
            if result.is_ok() && !self.searches.is_empty() {
                // Somebody waits, however much else there is to do.
                self.read_texts();
            }
            self.look_after_relays();
            self.look_after_safety();
            result = result.and_then(|()| self.look_after_keys());
            result = result.and_then(|()| self.look_after_copies());
            result = result.and_then(|()| self.answer(questions::FOR));
        }
        // Whoever asked before the end has an answer, if that is soon.
        result = result.and_then(|()| self.answer(questions::AT_THE_END_FOR));
        self.leave_keys();
        self.table.close_all(ByeReason::Shutdown);
        (self.profile, result)
    }

    fn wait(&mut self) -> Woken {
        if *self.around.phase.borrow() >= Phase::Stopping {
            return Woken::Stop;
        }
        if let Ok(input) = self.around.inputs.try_recv() {
            return Woken::Input(Box::new(input));
        }
        let deadline = self.deadline();
        if !self.questions.is_empty() {
            return if deadline <= Instant::now() { Woken::Deadline } else { Woken::Question };
        }
        let is_spare = self.has_spare_work() && Instant::now() < deadline;
        let Surroundings { inputs, phase, runtime, safety, .. } = &mut self.around;
        runtime.block_on(async {
            tokio::select! {
                biased;
                _ = phase.wait_for(|&phase| phase >= Phase::Stopping) => Woken::Stop,
                input = inputs.recv() => match input {
                    Some(input) => Woken::Input(Box::new(input)),
                    None => Woken::Stop,
                },
                () = safety.moves() => Woken::Safety,
                () = std::future::ready(()), if is_spare => Woken::Spare,
                () = tokio::time::sleep_until(deadline.into()) => Woken::Deadline,
            }
        })
    }

    /// When the machine wants to be asked again.
    fn deadline(&self) -> Instant {
        let now = self.around.clock.now();
        let due = self.state.next_try(now.mono).unwrap_or_else(|| self.mesh.next_deadline(now));
        self.around.clock.instant(due.min(self.key_looks.next)).max(self.rested)
    }

    /// Deals with an input and everything else that is there, in one commit.
    fn batch(&mut self, first: Option<EngineInput>) -> Result<(), StoreError> {
        let mut batch = Batch::default();
        match self.fill(&mut batch, first).and_then(|()| self.make_durable(&mut batch)) {
            Ok(()) => self.dispatch(batch),
            Err(error) => self.fail(batch, error),
        }
    }

    fn fill(&mut self, batch: &mut Batch, first: Option<EngineInput>) -> Result<(), StoreError> {
        if !self.is_broken() {
            self.wake(batch)?;
        }
        let (mut inputs, mut bytes) = (0, 0);
        let mut next = first;
        while let Some(input) = next {
            inputs += 1;
            match &input {
                EngineInput::Frames { frames, weight, .. } => {
                    inputs += frames.len();
                    bytes += weight;
                }
                EngineInput::Relay(report) => bytes += report.weight(),
                _ => {}
            }
            self.take(batch, input)?;
            let full = inputs >= BATCH_INPUTS_MAX
                || bytes >= BATCH_BYTES_MAX
                || batch.errands.len() >= BATCH_ERRANDS_MAX;
            next = if full { None } else { self.around.inputs.try_recv().ok() };
        }
        Ok(())
    }

    /// Brings the machine up to the moment: at the start, after a failure, and
    /// when one of its deadlines has come.
    fn wake(&mut self, batch: &mut Batch) -> Result<(), StoreError> {
        if core::mem::replace(&mut batch.awake, true) {
            return Ok(());
        }
        self.renew_store(batch)?;
        if self.state.is_stale() {
            let (keyring, config) = (Arc::clone(&self.keyring), self.config.clone());
            self.mesh = Mesh::new(keyring, config, Box::new(OsEntropy), &self.store)?;
            self.state.built();
        }
        let fresh = self.state.is_fresh();
        if fresh {
            self.step(batch, Input::Started)?;
            if self.addresses_up {
                // Since before this machine was there to be told.
                self.step(batch, Input::AddressUp)?;
            }
            self.tell_of_tor(batch)?;
        }
        if fresh || self.copied == Copied::Renewed {
            self.settle_in(batch)?;
        }
        let now = self.around.clock.now();
        if self.mesh.next_deadline(now) <= now.mono {
            self.step(batch, Input::Tick)?;
        }
        Ok(())
    }

    fn take(&mut self, batch: &mut Batch, input: EngineInput) -> Result<(), StoreError> {
        match input {
            // While nothing can be stored, requests alone are worth a try.
            EngineInput::Request(asker, request, answering) => {
                self.request(batch, asker, *request, answering)
            }
            // One that began before this node was called otherwise: both ends would judge by
            // other ids which of two links to keep.
            EngineInput::LinkUp { orders, own, .. }
                if self.is_broken() || own != self.config.instance_id =>
            {
                LinkTable::turn_away(&orders);
                Ok(())
            }
            EngineInput::Moved(instance_id) => self.rename(batch, instance_id),
            EngineInput::Mesh(input) => {
                if matches!(input, Input::AddressUp) {
                    self.addresses_up = true;
                    self.around.relays.iter().for_each(Relays::try_now);
                }
                self.over_tor.note(&input);
                if self.is_broken() { Ok(()) } else { self.step(batch, input) }
            }
            EngineInput::LinkUp { link, orders, role, peer, handshake_hash, way, .. } => {
                let (identity, instance_id) = (peer.identity, peer.instance_id);
                let since = Instant::now();
                let to = links::LinkedTo { way, identity, instance_id, role, since };
                self.table.insert(link, orders, to);
                self.step(batch, Input::LinkUp { link, role, peer, handshake_hash, way })
            }
            EngineInput::Frames { link, frames, .. } => {
                for frame in frames {
                    // A link that the machine was not built with is closing.
                    if self.table.contains(link) {
                        self.step(batch, Input::Frame { link, frame })?;
                    }
                }
                Ok(())
            }
            EngineInput::Relay(report) => self.take_report(batch, report),
            EngineInput::WantOnionKeys => {
                self.give_onion_keys();
                Ok(())
            }
            EngineInput::OwnRelay { authority, learned } => {
                self.learned(&authority, learned);
                Ok(())
            }
            EngineInput::LinkDown { link } => {
                if self.table.remove(link) {
                    self.step(batch, Input::LinkDown { link })?;
                }
                Ok(())
            }
        }
    }

    /// One input, with its writes applied before the next.
    fn step(&mut self, batch: &mut Batch, input: Input) -> Result<(), StoreError> {
        let ready = self.mesh.handle(input, self.around.clock.now(), &self.store)?;
        self.absorb(batch, ready)
    }

    fn absorb(&mut self, batch: &mut Batch, mut ready: Ready) -> Result<(), StoreError> {
        let writes = core::mem::take(&mut ready.writes);
        batch.ready.merge(ready);
        if writes.is_empty() {
            return Ok(());
        }
        if !batch.open {
            self.store.begin()?;
            batch.open = true;
        }
        self.store.apply(&writes)?;
        // What is read later has it.
        let Some(contacts) = &mut self.contacts else { return Ok(()) };
        for write in writes {
            match write {
                Write::PutContact(contact) => contacts.put(*contact),
                Write::DropContact(identity) => contacts.remove(&identity),
                _ => {}
            }
        }
        Ok(())
    }

    // req: GSP-01
    fn make_durable(&mut self, batch: &mut Batch) -> Result<(), StoreError> {
        if batch.awake {
            let ready = self.mesh.settle(self.around.clock.now(), &self.store)?;
            self.absorb(batch, ready)?;
        }
        if batch.open {
            self.store.commit()?;
        }
        Ok(())
    }

    /// Whether nothing is tried unasked, because the store has just failed.
    fn is_broken(&self) -> bool {
        self.state.is_broken(self.around.clock.mono())
    }

    fn contacts(&mut self) -> Result<&Contacts, StoreError> {
        if self.contacts.is_none() {
            self.contacts = Some(Contacts::of(tortalk_mesh::Read::contacts(&self.store)?));
        }
        Ok(self.contacts.get_or_insert_default())
    }

    fn contact(&mut self, identity: &IdentityKey) -> Result<Option<&Contact>, StoreError> {
        Ok(self.contacts()?.get(identity))
    }
}
