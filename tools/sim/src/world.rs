//! The simulated world: devices, the network between them, and a shared virtual clock.

mod adversary;
pub(crate) mod delivery;
mod effects;
pub(crate) mod groups;
mod incidents;
mod life;
pub(crate) mod linked;
mod links;
mod off_grid;
mod phones;
mod profiles;
mod punching;
mod relays;
mod routes;
mod transfers;
pub(crate) mod uplinks;

use std::collections::{BTreeMap, BTreeSet};

use data_encoding::BASE64;
use tempfile::TempDir;
use tortalk_api::protocol::Request;
use tortalk_mesh::{
    DeliveryState, Evidence, Input, OutgoingMessage, Read as _, RelayAction, RelayInput,
    StorageProof, Write,
};
use tortalk_model::limits::EXPIRY_TOLERANCE;
use tortalk_model::{Envelope, IdentityKey, InstanceId, MessageId, RelayKey, UnixMillis};

use crate::checks;
use crate::device::{Device, Owners, PendingCommand, ViewObserver, internal_error, is_significant};
use crate::ledger::Ledger;
use crate::outcome::{MessageResult, Metrics, Outcome};
use crate::plan::{Cards, CrashPoint, FinalPhase, Incident, Plan, StallPolicy};
use crate::queue::Queue;
use crate::relay::{CallId, Relay};
use crate::rng::SimRng;
use crate::time::{DAY, HOUR, Moment};
use crate::trace::{Trace, TraceRetention};
use crate::violation::{CheckFailure, CheckResult, Invariant, Violation};
use life::Life;
use links::{Loss, SimLink};
use punching::Punching;
use relays::Calls;
use transfers::{EventInTransit, Transfers};

/// Maximum number of events at one instant before it counts as a livelock.
const EVENTS_PER_INSTANT_MAX: u64 = 2_000_000;
/// Minimum delay until a state machine's next deadline.
const DEADLINE_DELAY_MIN_MS: u64 = 2;
/// Time for devices to settle before users add each other.
const WARM_UP_MS: u64 = 20_000;
/// Interval between checks that everything has been delivered.
const CONVERGENCE_CHECK_INTERVAL: u64 = 6 * HOUR;
/// Interval between audits of table sizes.
const AUDIT_EVERY: u64 = 3 * HOUR;
/// Longer than any envelope's lifetime, including tolerance and rounding to the hour.
const ALL_EXPIRED_AFTER: u64 = 16 * DAY;

/// A scheduled event.
enum SimEvent {
    /// A device processes its inbox.
    Wake(usize),
    /// A state machine's deadline expires.
    Deadline(usize),
    /// An input for a device's state machine.
    Input(usize, Box<Input>),
    /// The next packet in one direction of a connection arrives.
    Arrive { cable: u64, from: usize },
    /// A connection's timeouts are checked.
    CheckTimeouts(u64),
    /// A device tries to connect to a relay.
    CallRelay { device: usize, key: RelayKey, tries: u64 },
    /// An attempt to connect to a relay fails.
    RelayUnreachable { device: usize, key: RelayKey, tries: u64 },
    /// A request arrives at a relay.
    RelayRequest(CallId, Box<RelayAction>),
    /// A relay's response arrives at a device.
    RelayResponse(CallId, Box<RelayInput>),
    /// A device's transfer service runs the tasks that are due.
    Transfers(usize),
    /// An event of a transfer reaches the engine.
    TransferEvent(Box<EventInTransit>),
    /// A device's sockets for direct links are checked.
    CheckSockets(usize),
    /// A relay pushes for this envelope if it still has it.
    PushDue(usize, Box<Envelope>),
    /// A device writes its pool to the stick once that is idle, and at this time at the latest.
    LeavePool(usize, Moment),
    /// Something is due in a call.
    Phone(phones::PhoneEvent),
    /// A crashed process restarts.
    Start(usize),
    /// A device resumes after a suspend of `ms` milliseconds.
    WakeUp { device: usize, ms: u64, counted: bool },
    /// All devices' tables are audited.
    Audit,
    /// An incident of the plan, by index.
    Incident(usize),
}

/// The complete simulation state.
pub(crate) struct World {
    plan: Plan,
    now: Moment,
    queue: Queue<SimEvent>,
    trace: Trace,
    devices: Vec<Device>,
    relays: Vec<Relay>,
    calls: Calls,
    people: BTreeMap<IdentityKey, usize>,
    owners: Owners,
    cables: BTreeMap<u64, SimLink>,
    next_cable: u64,
    /// The wrappers that each device has left on the shared stick.
    stick: BTreeMap<usize, Vec<tortalk_model::wrapper::Wrapper>>,
    /// The pools on it.
    stick_pools: BTreeMap<usize, Vec<tortalk_model::wrapper::Wrapper>>,
    uplinks: uplinks::Uplinks,
    /// One-way partitions, as (sender, receiver).
    partitions: BTreeSet<(usize, usize)>,
    /// True while all devices must stay off.
    all_off: bool,
    /// Randomness for packets and beacons.
    net: SimRng,
    pub(crate) ledger: Ledger,
    life: Life,
    group: groups::Model,
    transfers: Transfers,
    punching: Punching,
    phones: phones::Phones,
    adversary: adversary::Adversary,
    /// The checks of a run with linked devices.
    watch: Option<linked::Watch>,
    /// True if beacons also reach linked peers, who learn from them where to dial after an outage
    /// (DSC-38). Runs that last for days leave them out to save time.
    hears_linked_peers: bool,
    /// The commits that remain of an [`Incident::CrashLater`].
    later_crash: Option<(u64, CrashPoint)>,
    /// True if an event may have changed the available routes.
    routes_dirty: bool,
    /// Expiry of the newest key that each device has published.
    shown_keys: BTreeMap<usize, UnixMillis>,
    /// Total bytes sent on links.
    bytes: u64,
    /// Number and total size of the envelopes left at relays.
    deposits: (u64, u64),
    happenings: u64,
    commits: u64,
    dir: TempDir,
}

/// Runs a plan to completion.
pub fn run(plan: &Plan, keep: TraceRetention) -> Outcome {
    let mut world = match World::new(plan, keep) {
        Ok(world) => world,
        Err(broken) => return Outcome::setup_failed(plan, broken.into_violation(Moment(0), None)),
    };
    let violation = world.run().err();
    world.outcome(violation)
}

impl World {
    fn new(plan: &Plan, keep: TraceRetention) -> Result<Self, CheckFailure> {
        let dir = scratch().map_err(|e| internal_error(&e))?;
        let relay = |number| Relay::new(number, SimRng::branch(plan.seed, 500 + number as u64));
        let relays: Vec<Relay> = (0..plan.relays).filter_map(relay).collect();
        let mut devices = Vec::new();
        for (index, person) in plan.people.iter().enumerate() {
            let own = person.relays.iter().filter_map(|number| relays.get(*number));
            let own = own.map(|relay: &Relay| relay.address.clone()).collect();
            let mut device = Device::new(index, plan.seed, person, own, dir.path());
            if let (Ok(device), FinalPhase::Reunite(_)) = (&mut device, &plan.then) {
                let has_failures = plan
                    .incidents
                    .iter()
                    .any(|(_, one)| !matches!(one, Incident::Life(_) | Incident::Eavesdrop));
                let dice = SimRng::branch(plan.seed, 9_000 + index as u64);
                device.observer = Some(ViewObserver::new(dice, has_failures));
            }
            devices.push(device?);
        }
        let people = devices.iter().map(|device| (device.identity(), device.index)).collect();
        let owners = devices
            .iter()
            .flat_map(|device| device.mailboxes().map(|mailbox| (mailbox, device.index)))
            .collect();
        Ok(Self {
            plan: plan.clone(),
            now: Moment(0),
            queue: Queue::default(),
            trace: Trace::new(keep),
            devices,
            relays,
            calls: Calls::default(),
            people,
            owners,
            cables: BTreeMap::new(),
            next_cable: 1,
            stick: BTreeMap::new(),
            stick_pools: BTreeMap::new(),
            uplinks: uplinks::Uplinks::default(),
            partitions: BTreeSet::new(),
            all_off: false,
            net: SimRng::branch(plan.seed, 1),
            ledger: Ledger::default(),
            life: Life::default(),
            group: groups::Model::default(),
            transfers: Transfers::default(),
            punching: Punching::default(),
            phones: phones::Phones::default(),
            adversary: adversary::Adversary::default(),
            watch: None,
            hears_linked_peers: false,
            later_crash: None,
            routes_dirty: false,
            shown_keys: BTreeMap::new(),
            bytes: 0,
            deposits: (0, 0),
            happenings: 0,
            commits: 0,
            dir,
        })
    }

    fn run(&mut self) -> Result<(), Violation> {
        if let FinalPhase::Reunite(route) = self.plan.then {
            return self.run_life(route);
        }
        for device in 0..self.devices.len() {
            self.start(device)?;
        }
        // Let devices register with their relays first, so that their cards list them.
        self.run_until(Moment(WARM_UP_MS))?;
        self.befriend()?;
        for (number, (at, _)) in self.plan.incidents.iter().enumerate() {
            self.queue.add(*at, SimEvent::Incident(number));
        }
        self.queue.add(self.now + AUDIT_EVERY, SimEvent::Audit);
        self.run_until(self.plan.heal_at)?;
        if self.plan.then == FinalPhase::Expire {
            self.heal()?;
            self.converge()?;
            return self.expire();
        }
        if self.plan.waits == StallPolicy::Enforced { self.check_no_stalls() } else { Ok(()) }
    }

    /// Makes all users add their contacts, some with the card already known.
    fn befriend(&mut self) -> Result<(), Violation> {
        for friends in self.plan.friends.clone() {
            for (me, other) in [(friends.a, friends.b), (friends.b, friends.a)] {
                let (identity, name) = (self.devices[other].identity(), format!("n{other}"));
                let card =
                    self.devices[other].core().and_then(|core| core.mesh().own_contact_card());
                let request = match (friends.cards, card) {
                    (Cards::Exchanged, Some(card)) => {
                        Request::Import { card: BASE64.encode(card.as_bytes()), name }
                    }
                    _ => Request::Add { address: identity.to_string(), name, text: String::new() },
                };
                self.devices[me].submit(request, PendingCommand::Other);
            }
        }
        for device in 0..self.devices.len() {
            self.wake(device)?;
        }
        Ok(())
    }

    fn run_until(&mut self, until: Moment) -> Result<(), Violation> {
        let mut rush = 0;
        while let Some((at, happening)) = self.queue.next_by(until) {
            rush = if at > self.now { 0 } else { rush + 1 };
            self.now = self.now.max(at);
            self.happenings += 1;
            if rush > EVENTS_PER_INSTANT_MAX {
                let broken = CheckFailure::new(
                    Invariant::NoInternalError,
                    "the simulation does not terminate",
                );
                return Err(broken.into_violation(self.now, None));
            }
            self.handle_event(happening)?;
            self.phones.failure.take().map_or(Ok(()), Err)?;
            if core::mem::take(&mut self.routes_dirty) && self.plan.waits != StallPolicy::Ignored {
                self.update_open_routes();
            }
        }
        self.now = until;
        Ok(())
    }

    fn handle_event(&mut self, happening: SimEvent) -> Result<(), Violation> {
        match happening {
            SimEvent::Wake(device) => {
                self.devices[device].woken = false;
                self.wake(device)
            }
            SimEvent::Deadline(device) => {
                let due = self.devices[device].deadline <= self.now;
                if due {
                    self.devices[device].deadline = Moment(u64::MAX);
                    self.wake(device)?;
                }
                Ok(())
            }
            SimEvent::Input(device, input) => {
                self.enqueue_input(device, *input);
                Ok(())
            }
            SimEvent::Arrive { cable, from } => self.arrive(cable, from),
            SimEvent::CheckTimeouts(cable) => {
                self.check_timeouts(cable);
                Ok(())
            }
            SimEvent::Start(device) => {
                // It may be running already, or be meant to stay off.
                let starts = !self.devices[device].is_on() && !self.all_off;
                if starts { self.start(device) } else { Ok(()) }
            }
            SimEvent::WakeUp { device, ms, counted } => {
                self.wake_up(device, ms, counted);
                Ok(())
            }
            SimEvent::CallRelay { device, key, tries } => {
                self.call_relay(device, key, tries);
                Ok(())
            }
            SimEvent::RelayUnreachable { device, key, tries } => {
                self.on_relay_unreachable(device, key, tries);
                Ok(())
            }
            SimEvent::RelayRequest(call, action) => self.deliver_relay_request(call, *action),
            SimEvent::RelayResponse(call, input) => {
                self.deliver_relay_response(call, *input);
                Ok(())
            }
            SimEvent::Transfers(device) => {
                self.step_transfers(device);
                Ok(())
            }
            SimEvent::TransferEvent(event) => {
                self.deliver_transfer_event(*event);
                Ok(())
            }
            SimEvent::CheckSockets(device) => self
                .check_sockets_closed(device)
                .map_err(|broken| broken.into_violation(self.now, Some(device))),
            SimEvent::PushDue(relay, envelope) => {
                self.push_if_waiting(relay, &envelope);
                Ok(())
            }
            SimEvent::LeavePool(device, deadline) => self.leave_pool(device, deadline),
            SimEvent::Phone(event) => {
                self.handle_phone_event(event);
                Ok(())
            }
            SimEvent::Audit => self.audit(),
            SimEvent::Incident(number) => {
                let incident = self.plan.incidents[number].1.clone();
                self.record_trace(format_args!("{incident:?}"));
                self.incident(incident)
            }
        }
    }

    /// Checks that tables stay bounded, regardless of who fills them.
    fn audit(&mut self) -> Result<(), Violation> {
        self.queue.add(self.now + AUDIT_EVERY, SimEvent::Audit);
        self.routes_dirty = true;
        for relay in &mut self.relays {
            relay.sweep(self.now.wall()).map_err(|broken| broken.into_violation(self.now, None))?;
        }
        for relay in 0..self.relays.len() {
            let ends = self.relays[relay].end_old_pulls(self.now.wall());
            self.send_relay_responses(ends);
        }
        for device in &self.devices {
            if let Some(core) = device.core() {
                checks::check_carry_quotas(core.store())
                    .map_err(|broken| broken.into_violation(self.now, Some(device.index)))?;
            }
        }
        Ok(())
    }

    /// Queues an input for a device. It is processed shortly, batched with any that arrive
    /// meanwhile.
    fn enqueue_input(&mut self, device: usize, input: Input) {
        if self.devices[device].is_on() {
            self.devices[device].push(input);
            self.wake_soon(device);
        }
    }

    fn wake_soon(&mut self, device: usize) {
        let (least, most) = self.plan.commit_ms;
        if !core::mem::replace(&mut self.devices[device].woken, true) {
            let at = self.now + self.net.between(least..=most);
            self.queue.add(at, SimEvent::Wake(device));
        }
    }

    /// Runs a device's engine, then executes what it has committed and dispatched.
    fn wake(&mut self, device: usize) -> Result<(), Violation> {
        if self.devices[device].asleep {
            return Ok(());
        }
        self.model_clock(device);
        let at = self.now;
        let by = |broken: CheckFailure| broken.into_violation(at, Some(device));
        let activity = self.devices[device].run(at, &mut self.owners).map_err(by)?;
        let Some(activity) = activity else { return Ok(()) };
        if activity.has_new_keys {
            self.record_trace(format_args!("n{device} new keyring"));
            self.routes_dirty = true;
        }
        let has_changed =
            activity.rounds.iter().any(|one| !one.writes.is_empty() || !one.transfers.is_empty());
        for round in activity.rounds {
            self.committed(device, &round.writes).map_err(by)?;
            self.check_packets(device, &round).map_err(by)?;
            self.eavesdrop(device, &round).map_err(by)?;
            self.watch_round(device, &round).map_err(by)?;
            self.execute(device, round).map_err(by)?;
        }
        self.record_members(device);
        match activity.crashed_for_ms {
            Some(gone_ms) => self.crash(device, gone_ms),
            None => self.schedule_deadline(device),
        }
        if has_changed {
            self.check_jobs(device).map_err(by)?;
            self.consider_seizure(device).map_err(by)?;
        }
        Ok(())
    }

    fn schedule_deadline(&mut self, device: usize) {
        let next = self.devices[device].next_deadline().max(self.now + DEADLINE_DELAY_MIN_MS);
        if next < self.devices[device].deadline {
            self.devices[device].deadline = next;
            self.queue.add(next, SimEvent::Deadline(device));
        }
    }

    fn committed(&mut self, device: usize, writes: &[Write]) -> CheckResult {
        if writes.is_empty() {
            return Ok(());
        }
        self.commits += 1;
        if writes.iter().any(is_significant) {
            self.routes_dirty = true;
            self.count_down_crash(device);
        }
        let people = &self.people;
        let whose =
            |message: &OutgoingMessage| people.get(&message.contact).copied().unwrap_or(usize::MAX);
        if self.devices[device].is_thief() {
            self.ledger.record_commit_by_thief(self.devices[device].user, self.now, writes, whose);
        } else {
            self.ledger.record_commit(device, self.now, writes, whose);
        }
        self.observe_writes(device, writes)?;
        self.observe_reports(device, writes);
        self.check_no_signal_stored(device, writes)?;
        self.model_writes(device, writes)?;
        for write in writes {
            if let Write::AddEvidence {
                message_id,
                evidence: Evidence::AtRelay { relay, proof, .. },
            } = write
            {
                self.check_relay_evidence(message_id, relay, proof)?;
            }
            if let Write::HandedOver { peer, envelope_id } = write
                && let Some(&peer) = self.people.get(peer)
                && self.devices[peer].liar.is_none()
                // The ledger does not see that a request to be linked is stored.
                && self.watch.is_none()
            {
                self.ledger.check_peer_stored(peer, envelope_id)?;
            }
        }
        Ok(())
    }

    /// Checks that an honest relay has committed what it signed for.
    fn check_relay_evidence(
        &mut self,
        id: &MessageId,
        key: &RelayKey,
        proof: &[u8],
    ) -> CheckResult {
        let Some(number) = self.relays.iter().position(|relay| relay.key() == *key) else {
            return Err(CheckFailure::new(
                Invariant::Evidence,
                "the evidence names an unknown relay",
            ));
        };
        // A linked device's copy is at the relay, or another device holds the proof.
        if proof.is_empty() && self.watch.is_some() {
            return Ok(());
        }
        let relay = &self.relays[number];
        let proof = StorageProof::parse(proof).ok().filter(|proof| proof.is_signed_by(key));
        let has = proof.as_ref().is_some_and(|p| relay.committed.contains(&p.envelope_id));
        if let (Some(fate), Some(proof)) = (self.ledger.messages.get_mut(id), proof) {
            // It may have been sealed only for this relay's clock.
            fate.sealed.insert(proof.envelope_id);
        }
        if relay.has_lied || has {
            return Ok(());
        }
        let name = self.ledger.message_name(id);
        let seen = format!("{name} is recorded as stored at r{number}, but never was");
        Err(CheckFailure::new(Invariant::Evidence, seen))
    }

    /// Delivers a beacon to all devices in the same network, except those linked with the sender,
    /// which would ignore it.
    fn beacon(&mut self, device: usize) {
        let (Some(address), Some(instance_id)) = (
            self.devices[device].address(),
            self.devices[device].core().map(|core| core.config().instance_id),
        ) else {
            return;
        };
        for hearer in 0..self.devices.len() {
            if hearer == device || !self.receives_beacon(hearer, device, instance_id) {
                continue;
            }
            if self.net.chance(self.plan.beacons_lost) {
                continue;
            }
            let at = self.now + self.latency();
            let heard = Input::Heard { address, instance_id };
            self.queue.add(at, SimEvent::Input(hearer, Box::new(heard)));
        }
    }

    fn receives_beacon(&self, hearer: usize, sender: usize, instance_id: InstanceId) -> bool {
        let other = &self.devices[hearer];
        let is_needed = other.pool.is_some() || !other.linked.contains_key(&instance_id);
        other.is_on() && (is_needed || self.hears_linked_peers) && !self.is_blocked(sender, hearer)
    }

    /// Returns true if no packets get from one device to the other.
    fn is_blocked(&self, from: usize, to: usize) -> bool {
        let (a, b) = (self.devices[from].network(), self.devices[to].network());
        a.is_none() || a != b || self.partitions.contains(&(from, to))
    }

    fn latency(&mut self) -> u64 {
        let (least, most) = self.plan.latency_ms;
        self.net.between(least..=most)
    }

    fn start(&mut self, device: usize) -> Result<(), Violation> {
        let at = self.now;
        self.devices[device].start(at).map_err(|broken| broken.into_violation(at, Some(device)))?;
        self.routes_dirty = true;
        self.start_transfers(device).map_err(|broken| broken.into_violation(at, Some(device)))?;
        self.model_start(device);
        self.reset_punching(device);
        self.start_phone(device);
        self.wake(device)
    }

    fn crash(&mut self, device: usize, gone_ms: u64) {
        self.record_trace(format_args!("n{device} crashes"));
        self.routes_dirty = true;
        let how = if self.net.chance(500) { Loss::Notified } else { Loss::Silent };
        self.crash_phone(device);
        self.devices[device].stop();
        self.lose_links(device, how);
        self.end_calls(device);
        self.queue.add(self.now + gone_ms, SimEvent::Start(device));
    }

    fn record_trace(&mut self, line: core::fmt::Arguments<'_>) {
        self.trace.record(self.now, line);
    }

    /// Runs until everything is delivered or the deadline passes.
    fn converge(&mut self) -> Result<(), Violation> {
        loop {
            self.run_until((self.now + CONVERGENCE_CHECK_INTERVAL).min(self.plan.converged_by))?;
            self.read_states()?;
            let left = self.ledger.undelivered().next();
            let Some((id, fate)) = left else {
                self.record_trace(format_args!("all delivered"));
                return Ok(());
            };
            if self.now >= self.plan.converged_by {
                let (from, to, state) = (fate.from, fate.to, fate.state.word());
                let name = self.ledger.message_name(id);
                let there = if fate.stored.is_some() { "is" } else { "is not" };
                let seen = format!(
                    "{name} of {} from n{from} to n{to} {there} there; its sender sees: {state}",
                    fate.written
                );
                return Err(CheckFailure::new(Invariant::NothingLost, seen)
                    .into_violation(self.now, Some(from)));
            }
        }
    }

    /// Reads states from the senders' stores, because a change committed just before a crash is
    /// never shown.
    fn read_states(&mut self) -> Result<(), Violation> {
        let open: Vec<(MessageId, usize)> =
            self.ledger.undelivered().map(|(id, fate)| (*id, fate.from)).collect();
        for (id, from) in open {
            let Some(core) = self.devices[from].core() else { continue };
            let by = |broken: CheckFailure| broken.into_violation(self.now, Some(from));
            let message = core.store().outgoing(&id).map_err(|e| by(internal_error(&e)))?;
            if let Some(message) = message {
                self.ledger.record_state_shown(&id, DeliveryState::of(&message)).map_err(by)?;
            }
        }
        Ok(())
    }

    /// Stops all devices until every envelope has expired, then runs them for a while.
    fn expire(&mut self) -> Result<(), Violation> {
        self.all_off = true;
        for device in 0..self.devices.len() {
            self.devices[device].stop();
            self.lose_links(device, Loss::Notified);
            self.end_calls(device);
        }
        self.run_until(self.now + ALL_EXPIRED_AFTER)?;
        self.all_off = false;
        for device in 0..self.devices.len() {
            self.devices[device].place = None;
            self.start(device)?;
        }
        self.run_until(self.now + 4 * HOUR)?;
        for (number, relay) in self.relays.iter_mut().enumerate() {
            let by = |broken: CheckFailure| broken.into_violation(self.now, None);
            let bytes = relay.held_bytes().map_err(by)?;
            if bytes > 0 {
                let seen = format!("r{number} still holds {bytes} bytes");
                return Err(by(CheckFailure::new(Invariant::PurgedInTheEnd, seen)));
            }
        }
        for device in &self.devices {
            let Some(core) = device.core() else { continue };
            for (id, fate) in &self.ledger.envelopes {
                // Envelopes sealed under a wrong clock may live longer.
                if fate.expires_at.saturating_add(EXPIRY_TOLERANCE) >= self.now.wall() {
                    continue;
                }
                let held = core.store().envelope(id);
                let broken = match held {
                    Ok(None) => continue,
                    Ok(Some(_)) => {
                        let seen = format!("e{} is still held", fate.number);
                        CheckFailure::new(Invariant::PurgedInTheEnd, seen)
                    }
                    Err(error) => internal_error(&error),
                };
                return Err(broken.into_violation(self.now, Some(device.index)));
            }
        }
        Ok(())
    }

    /// Returns the result for each message.
    fn message_results(&self) -> Vec<MessageResult> {
        let mut written = Vec::new();
        for fate in self.ledger.order.iter().filter_map(|id| self.ledger.messages.get(id)) {
            written.push(MessageResult {
                from: fate.from,
                to: fate.to,
                written: fate.written,
                arrived: fate.stored,
                was_lost: fate.lost,
                state: fate.state,
                at_relay: self.relay_with(fate).is_some(),
                waited: fate.stalls.waited(self.now),
            });
        }
        written
    }

    fn outcome(mut self, violation: Option<Violation>) -> Outcome {
        Outcome {
            messages: self.message_results(),
            was_repaired: self.life.was_repaired,
            direct: self.punching.coverage,
            secrecy: self.adversary.tally,
            has_unused_crash: self.later_crash.is_some(),
            seed: self.plan.seed,
            violation,
            trace_hash: self.trace.hash(),
            lines: self.trace.lines(),
            last: self.trace.last(),
            trace: self.trace.take_whole(),
            figures: Metrics::of(&self.ledger, self.bytes, self.deposits),
            happenings: self.happenings,
            commits: self.commits,
            ended: self.now,
        }
    }
}

/// Creates a temporary directory, in memory if possible: disk speed is irrelevant here, and nothing
/// outlives the simulation.
fn scratch() -> std::io::Result<TempDir> {
    let memory = std::path::Path::new("/dev/shm");
    let builder = || {
        let mut builder = tempfile::Builder::new();
        builder.prefix("tortalk-sim-");
        builder
    };
    builder().tempdir_in(memory).or_else(|_| builder().tempdir())
}
