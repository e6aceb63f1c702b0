//! Batching: many inputs share one transaction, and nothing is dispatched before its commit.

use std::collections::BTreeMap;
use std::sync::Arc;

use tortalk_api::protocol::{Request, RequestError};
use tortalk_mesh::{CommandError, Input, LinkAction, Mesh, Outcome, Ready, RequestId, Write};
use tortalk_model::MessageId;
use tortalk_records::DevicePeer;
use tortalk_store::StoreError;
use tortalk_wire::ByeReason;

use crate::requests::PostCommit;
use crate::restore::RestoreState;
use crate::{Driver, Engine, EngineInput, LinkPeer};

/// Maximum inputs per commit.
const BATCH_INPUTS_MAX: usize = 1024;
/// Maximum bytes from links per commit.
const BATCH_BYTES_MAX: usize = 4 * 1024 * 1024;
/// Maximum requests per batch that are deferred until after the commit. Most write a file.
const BATCH_DEFERRED_MAX: usize = 8;

/// The work of one transaction.
pub(crate) struct Batch<D: Driver> {
    /// A transaction is open.
    pub(crate) open: bool,
    /// The state machine has been brought up to date.
    pub(crate) awake: bool,
    pub(crate) ready: Ready,
    /// Requests that the state machine answers.
    pub(crate) commands: Commands<D>,
    /// Requests that are executed in order after the commit.
    pub(crate) deferred: Vec<(Request, D::Responder)>,
    pub(crate) refused: Vec<(RequestError, D::Responder)>,
    /// Inputs that get an empty response after the commit.
    pub(crate) confirmations: Vec<D::Responder>,
    /// The call that the user has placed.
    pub(crate) call: Option<(crate::calls::Placed, D::Responder)>,
    /// Messages whose files have made progress.
    pub(crate) progressed: Vec<MessageId>,
    /// The applied writes that the groups have yet to follow.
    pub(crate) for_groups: Vec<Write>,
}

/// The commands of a batch that wait for their outcome.
pub(crate) type Commands<D> =
    BTreeMap<RequestId, (PostCommit<<D as crate::Host>::SettingsChange>, <D as Driver>::Responder)>;

impl<D: Driver> Default for Batch<D> {
    fn default() -> Self {
        Self {
            open: false,
            awake: false,
            ready: Ready::default(),
            commands: BTreeMap::new(),
            deferred: Vec::new(),
            refused: Vec::new(),
            confirmations: Vec::new(),
            call: None,
            progressed: Vec::new(),
            for_groups: Vec::new(),
        }
    }
}

impl<D: Driver> Batch<D> {
    pub(crate) fn outcome_of(&self, id: RequestId) -> Option<Result<Outcome, CommandError>> {
        let answer = self.ready.answers.iter().rev().find(|answer| answer.request == id)?;
        Some(answer.outcome.clone())
    }
}

impl<D: Driver> Engine<D> {
    /// Handles expired timers and the driver's pending inputs in one transaction, commits it and
    /// dispatches the results. Inputs beyond the batch limits stay pending.
    ///
    /// # Errors
    /// If the store is damaged.
    pub fn run_batch(&mut self) -> Result<(), StoreError> {
        self.run_batch_with(None)
    }

    /// Processes an input and all other queued inputs in one commit.
    pub(crate) fn run_batch_with(
        &mut self,
        first: Option<EngineInput<D::Responder>>,
    ) -> Result<(), StoreError> {
        let mut batch = Batch::default();
        match self.fill_batch(&mut batch, first).and_then(|()| self.commit_batch(&mut batch)) {
            Ok(()) => self.dispatch(batch),
            Err(error) => self.fail(batch, error),
        }
    }

    pub(crate) fn fill_batch(
        &mut self,
        batch: &mut Batch<D>,
        first: Option<EngineInput<D::Responder>>,
    ) -> Result<(), StoreError> {
        if !self.is_broken() {
            self.wake(batch)?;
        }
        let (mut inputs, mut bytes) = (0, 0);
        let mut next = first.or_else(|| self.driver.next_input(&self.core));
        while let Some(input) = next {
            inputs += 1;
            match &input {
                EngineInput::Frames { frames, weight, .. } => {
                    inputs += frames.len();
                    bytes += weight;
                }
                EngineInput::Relay { weight, .. } | EngineInput::Handled { weight } => {
                    bytes += weight
                }
                _ => {}
            }
            self.handle_input(batch, input)?;
            let full = inputs >= BATCH_INPUTS_MAX
                || bytes >= BATCH_BYTES_MAX
                || batch.deferred.len() >= BATCH_DEFERRED_MAX;
            next = if full { None } else { self.driver.next_input(&self.core) };
        }
        Ok(())
    }

    /// Brings the state machine up to date: at startup, after a failure, and when a deadline has
    /// passed.
    pub(crate) fn wake(&mut self, batch: &mut Batch<D>) -> Result<(), StoreError> {
        if core::mem::replace(&mut batch.awake, true) {
            return Ok(());
        }
        self.renew_store(batch)?;
        if self.core.state.is_stale() {
            let (keyring, config) = (Arc::clone(&self.core.keyring), self.core.config.clone());
            self.core.mesh = Mesh::new(keyring, config, self.driver.entropy(), &self.core.store)?;
            self.core.mesh.set_predecessors(self.driver.keys().predecessors().to_vec());
            self.core.mesh.set_web_page(self.driver.is_web_page());
            self.core.mesh.set_push(self.driver.has_push());
            self.core.mesh.set_calls(self.driver.takes_calls());
            self.core.mesh.set_retired_read_keys(self.driver.keys().retired_read_keys());
            self.core.devices =
                crate::devices::DeviceState::load(&self.core.store, self.core.mesh.me())?;
            self.core.devices.supply(&mut self.core.mesh);
            self.core.groups =
                crate::groups::load(&self.core.store, &self.core.keyring, &self.core.devices)?;
            self.core.loans = crate::relay_loans::RelayLoans::load(&self.core.store)?;
            self.core.state.mark_rebuilt();
        }
        self.core.mesh.set_member_requests(self.driver.group_settings().member_requests);
        let fresh = self.core.state.is_fresh();
        if fresh {
            self.import_noted_warnings(batch)?;
            self.resume_packets();
            self.core.mesh.expect_errand_terms(&self.driver.errand_terms());
            self.step(batch, Input::Started)?;
            if self.addresses_up {
                // Replay: the address came up before this state machine was built.
                self.step(batch, Input::AddressUp)?;
            }
            self.replay_tor_state(batch)?;
        }
        if fresh || self.restore_state == RestoreState::Renewed {
            self.apply_restore(batch)?;
        }
        self.load_transfers()?;
        self.sync_punching(batch)?;
        // The switch may have been turned off while no node ran, which leaves a pool to delete.
        if fresh || self.is_pool_outdated() {
            self.step(batch, Input::Pool(self.driver.pool_terms()))?;
        }
        if self.are_errands_outdated() {
            self.step(batch, Input::Errands(self.driver.errand_terms()))?;
        }
        if self.is_push_outdated() {
            self.step(batch, Input::Push(self.driver.has_push()))?;
        }
        if self.is_relay_wait_outdated() {
            self.update_relay_wait(batch)?;
        }
        let now = self.driver.now();
        if self.core.mesh.next_deadline(now) <= now.mono {
            self.step(batch, Input::Tick)?;
        }
        Ok(())
    }

    /// Applies the addition or removal of a relay that has never answered. No link depends on it.
    fn update_relay_wait(&mut self, batch: &mut Batch<D>) -> Result<(), StoreError> {
        let (core, now) = (&mut self.core, self.driver.now());
        let ready = core.mesh.set_awaits_relays(core.config.awaits_relays, now, &core.store)?;
        self.transfers.forget_group_routes();
        // While one was awaited, it was unknown if a removed relay knows the contact mailbox.
        self.key_schedule.secrets_exposed();
        self.absorb(batch, ready)
    }

    fn handle_input(
        &mut self,
        batch: &mut Batch<D>,
        input: EngineInput<D::Responder>,
    ) -> Result<(), StoreError> {
        match input {
            // While the store is failing, only requests trigger an attempt.
            EngineInput::Request(asker, request, responder) => {
                self.handle_request(batch, asker, *request, responder)
            }
            EngineInput::File(input) => self.handle_file_input(batch, input),
            EngineInput::Call(report) => self.handle_call_report(batch, report),
            // Reject a link that began under the previous instance id, because the two ends would
            // use different ids to decide which duplicate link to keep.
            EngineInput::LinkUp { link, own, .. }
                if self.is_broken() || own != self.core.config.instance_id =>
            {
                self.driver.apply_links(vec![LinkAction::Close(link, ByeReason::Unspecified)]);
                Ok(())
            }
            EngineInput::Moved(instance_id) => self.rotate_instance_id(batch, instance_id),
            EngineInput::Mesh(input) => {
                if matches!(input, Input::AddressUp) {
                    self.addresses_up = true;
                }
                self.over_tor.record(&input);
                if self.is_broken() { Ok(()) } else { self.step(batch, input) }
            }
            EngineInput::LinkUp { link, role, peer, handshake_hash, way, .. } => {
                let (identity, instance_id) = (peer.identity, peer.instance_id);
                let since = self.driver.now().mono;
                let to = LinkPeer { way, identity, instance_id, role, since };
                self.core.links.insert(link, to);
                self.step(batch, Input::LinkUp { link, role, peer, handshake_hash, way })
            }
            EngineInput::Frames { link, frames, .. } => {
                for frame in frames {
                    // A link from before the state machine was rebuilt is closing.
                    if self.core.links.contains_key(&link) {
                        self.receive(batch, Input::Frame { link, frame })?;
                    }
                }
                Ok(())
            }
            EngineInput::Relay { input, .. } if !self.is_broken() => {
                self.receive(batch, Input::Relay(input))
            }
            EngineInput::Relay { .. } | EngineInput::Handled { .. } => Ok(()),
            EngineInput::LinkDown { link } => {
                if self.core.links.remove(&link).is_some() {
                    self.step(batch, Input::LinkDown { link })?;
                }
                Ok(())
            }
        }
    }

    /// Handles an input from the network. A block or an unlinking in it holds for the next one.
    fn receive(&mut self, batch: &mut Batch<D>, input: Input) -> Result<(), StoreError> {
        self.step(batch, input)?;
        if self.core.mesh.has_device_news() { self.receive_from_devices(batch) } else { Ok(()) }
    }

    /// Handles one input and applies its writes before the next.
    pub(crate) fn step(&mut self, batch: &mut Batch<D>, input: Input) -> Result<(), StoreError> {
        self.views.record_input(&input);
        let now = self.driver.now();
        if self.core.mesh.has_clock_jumped(now) {
            self.views.invalidate_all();
        }
        if matches!(input, Input::Tick) {
            self.spare_arriving_files(batch, now.wall)?;
        }
        let ready = self.core.mesh.handle(input, now, &self.core.store)?;
        self.absorb(batch, ready)
    }

    /// Opens the batch's transaction unless it is open.
    pub(crate) fn begin(&mut self, batch: &mut Batch<D>) -> Result<(), StoreError> {
        if !batch.open {
            self.core.store.begin()?;
            batch.open = true;
        }
        Ok(())
    }

    pub(crate) fn absorb(
        &mut self,
        batch: &mut Batch<D>,
        mut ready: Ready,
    ) -> Result<(), StoreError> {
        if !ready.writes.is_empty() {
            self.begin(batch)?;
        }
        self.follow_edited_mentions(&ready.writes)?;
        let first_change = self.before_writes(&ready.writes)?;
        self.driver.apply(&mut self.core.store, &mut ready)?;
        self.after_writes(&ready.writes, &ready.events, first_change);
        self.core.appearances.record_writes(&ready.writes);
        self.gaps.record_writes(&ready.writes);
        self.views.record_output(&ready);
        self.places.record_output(&ready);
        self.store_notices(batch, &ready.events)?;
        let writes = core::mem::take(&mut ready.writes);
        batch.ready.merge(ready);
        self.queue_for_groups(batch, &writes);
        // A cache that is loaded later already includes these writes.
        let Some(contacts) = &mut self.core.contacts else { return Ok(()) };
        for write in writes {
            match write {
                Write::PutContact(contact) if DevicePeer::person_of(&contact).is_none() => {
                    contacts.put(*contact)
                }
                Write::DropContact(identity) => contacts.remove(&identity),
                _ => {}
            }
        }
        Ok(())
    }

    // req: GSP-01
    pub(crate) fn commit_batch(&mut self, batch: &mut Batch<D>) -> Result<(), StoreError> {
        if batch.awake {
            self.receive_from_devices(batch)?;
            // A note can make this device report to a group.
            self.follow_device_files(batch)?;
            self.settle_groups(batch)?;
            self.follow_group_changes(batch)?;
            self.settle_devices(batch)?;
            let ready = self.core.mesh.settle(self.driver.now(), &self.core.store)?;
            self.absorb(batch, ready)?;
        }
        if batch.open {
            let changes = self.core.store.changes().to_vec();
            self.record_withdrawals(batch, &changes)?;
            self.driver.commit(&mut self.core.store)?;
        }
        Ok(())
    }

    /// Returns true during the backoff after a store failure, when only requests are attempted.
    pub(crate) fn is_broken(&self) -> bool {
        self.core.state.is_broken(self.driver.now().mono)
    }
}
