//! The simulator's [`Driver`]: virtual time, seeded randomness, injected failures and checks.

use std::cell::RefCell;
use std::collections::{BTreeMap, VecDeque};
use std::convert::Infallible;
use std::rc::Rc;
use std::sync::Arc;

use tortalk_api::event::{EventLine, NodeEvent};
use tortalk_api::protocol::{
    ChatId, ContactRelay, DirectReason, RelayState, RequestError, Response, TorConsent,
};
use tortalk_engine::files::TransferUpdate;
use tortalk_engine::settings::GroupSettings;
use tortalk_engine::{Core, Driver, EngineInput, Host, NetworkState};
use tortalk_keys::acquaintance::Acquaintances;
use tortalk_keys::relay::RelayAddress;
use tortalk_mesh::errand_io::{ErrandTerms, UplinkAction};
use tortalk_mesh::{
    Access, Dial, LinkAction, LinkId, OnionDial, PunchAction, Ready, RelayAction, Write,
};
use tortalk_model::entropy::Entropy;
use tortalk_model::{Now, RelayKey};
use tortalk_profile::KeySet;
use tortalk_sqlite::SqliteError;
use tortalk_store::{Store, StoreError};

use super::network::NetworkReport;
use super::outbox::{Outbox, Round, SimResponder};
use super::{Disk, Owners};
use crate::byzantine::ByzantineCarrier;
use crate::checks;
use crate::plan::CrashPoint;
use crate::rng::SimRng;

/// The error of an injected commit failure.
pub(super) const DISK_FULL: StoreError = StoreError::Fault(SqliteError::Full);

/// The host of one simulated process.
pub(crate) struct SimDriver {
    pub(super) now: Now,
    pub(super) dice: SimRng,
    pub(super) keys: KeySet,
    /// Changes whenever the profile's files are replaced by copies.
    pub(super) location: u64,
    pub(super) is_web_page: bool,
    pub(super) has_push: bool,
    pub(super) takes_calls: bool,
    pub(super) group_settings: GroupSettings,
    pub(super) pool: Option<tortalk_mesh::PoolTerms>,
    pub(super) errands: ErrandTerms,
    pub(super) direct_link_obstacle: Option<DirectReason>,
    pub(super) network: Option<NetworkReport>,
    pub(super) acquaintances: Arc<Acquaintances>,
    pub(super) inbox: VecDeque<EngineInput<SimResponder>>,
    pub(super) outbox: Rc<RefCell<Outbox>>,
    pub(super) disk: Disk,
    /// The crash point for the next commit of a significant write.
    pub(super) crash_point: Option<CrashPoint>,
    /// The crash point was reached, so nothing more is committed.
    pub(super) has_crashed: bool,
    pub(super) judge: CheckContext,
    /// The `chats` of the `views_changed` events that the observer has not read.
    pub(super) view_events: Vec<Option<Vec<ChatId>>>,
}

/// Context for checking a device's output.
#[derive(Default)]
pub(super) struct CheckContext {
    pub(super) owners: Owners,
    pub(super) peers: BTreeMap<LinkId, usize>,
    pub(super) liar: Option<ByzantineCarrier>,
}

impl Host for SimDriver {
    type SettingsChange = Infallible;

    fn finish_settings_change(
        &mut self,
        _: &mut Core,
        change: Infallible,
    ) -> Result<Response, RequestError> {
        match change {}
    }

    fn direct_link_obstacle(&self) -> Option<DirectReason> {
        self.direct_link_obstacle
    }

    /// Without a report, only the users who have Tor are made to open invites.
    fn tor_consent(&self) -> TorConsent {
        match &self.network {
            Some(report) if !report.has_tor => TorConsent::Unasked,
            _ => TorConsent::On,
        }
    }

    fn network_state(&self, core: &Core) -> Result<NetworkState, StoreError> {
        Ok(self.network.as_ref().map(|report| report.state(core)).unwrap_or_default())
    }

    fn record_relay_state(
        &mut self,
        _: &Core,
        relay: &RelayKey,
        state: RelayState,
    ) -> Option<NodeEvent> {
        self.network.as_mut()?.relays.insert(*relay, state);
        None
    }

    fn contact_relay_status(&self, _: &Core, relay: &RelayAddress) -> ContactRelay {
        let unreported = NetworkReport::default();
        self.network.as_ref().unwrap_or(&unreported).contact_relay(relay)
    }

    fn pool_terms(&self) -> Option<tortalk_mesh::PoolTerms> {
        self.pool
    }

    fn errand_terms(&self) -> ErrandTerms {
        self.errands.clone()
    }

    fn group_settings(&self) -> GroupSettings {
        self.group_settings
    }

    fn has_push(&self) -> bool {
        self.has_push
    }

    fn takes_calls(&self) -> bool {
        self.takes_calls
    }

    fn is_web_page(&self) -> bool {
        self.is_web_page
    }
}

impl Driver for SimDriver {
    type Responder = SimResponder;

    fn now(&self) -> Now {
        self.now
    }

    fn entropy(&mut self) -> Box<dyn Entropy + Send> {
        Box::new(SimRng::new(self.dice.next()))
    }

    fn keys(&mut self) -> &mut KeySet {
        &mut self.keys
    }

    fn location(&self) -> Option<Vec<u8>> {
        Some(self.location.to_be_bytes().to_vec())
    }

    fn next_input(&mut self, _: &Core) -> Option<EngineInput<SimResponder>> {
        self.inbox.pop_front()
    }

    /// Checks each step's output against the store, with its writes applied and no later ones.
    fn apply(&mut self, store: &mut Store, step: &mut Ready) -> Result<(), StoreError> {
        let CheckContext { owners, peers, liar } = &self.judge;
        step.writes.retain(|write| !liar.as_ref().is_some_and(|liar| liar.drops(write)));
        if !step.writes.is_empty() {
            store.apply(&step.writes)?;
        }
        let mut outbox = self.outbox.borrow_mut();
        outbox.uncommitted.extend(step.writes.iter().cloned());
        // The output of a Byzantine node is not checked.
        if liar.is_none() && outbox.broken.is_none() {
            outbox.broken = checks::check_output_is_stored(step, store)
                .and_then(|()| checks::check_gossip_ttl(step, store, owners, peers))
                .err();
        }
        Ok(())
    }

    fn commit(&mut self, store: &mut Store) -> Result<(), StoreError> {
        let mut outbox = self.outbox.borrow_mut();
        let writes = core::mem::take(&mut outbox.uncommitted);
        let crash = self.crash_point.take_if(|_| writes.iter().any(is_significant));
        if self.has_crashed || crash == Some(CrashPoint::BeforeCommit) {
            (self.has_crashed, outbox.is_dead) = (true, true);
            return Err(DISK_FULL);
        }
        if self.disk == Disk::Full {
            outbox.rounds.push(Round { disk_was_full: true, ..Round::default() });
            return Err(DISK_FULL);
        }
        store.commit()?;
        let is_cut_short = crash == Some(CrashPoint::MidOutput);
        outbox.rounds.push(Round { writes, is_cut_short, ..Round::default() });
        self.has_crashed = crash.is_some();
        outbox.is_dead = crash == Some(CrashPoint::BeforeOutput);
        Ok(())
    }

    fn apply_links(&mut self, actions: Vec<LinkAction>) {
        let mut outbox = self.outbox.borrow_mut();
        if actions.iter().all(|action| matches!(action, LinkAction::Close(..))) {
            outbox.record_unchecked(|round| round.links.extend(actions));
        } else {
            outbox.record(|round| round.links.extend(actions));
        }
    }

    fn apply_relays(&mut self, actions: Vec<RelayAction>) {
        self.outbox.borrow_mut().record(|round| round.relays.extend(actions));
    }

    fn disconnect_relays(&mut self) {
        self.inbox.retain(|input| !matches!(input, EngineInput::Relay { .. }));
        self.outbox.borrow_mut().record_unchecked(|round| {
            round.relays.clear();
            round.disconnects_relays = true;
        });
    }

    fn dial(&mut self, dial: Dial) {
        self.outbox.borrow_mut().record(|round| round.dials.push(dial));
    }

    fn dial_pool(&mut self, address: core::net::SocketAddr) {
        self.outbox.borrow_mut().record(|round| round.pool_dials.push(address));
    }

    /// A stop needs no action, since a report for an unknown batch is ignored.
    fn run_errands(&mut self, action: UplinkAction) {
        if let UplinkAction::Run(batch) = action {
            self.outbox.borrow_mut().record(|round| round.errands.push(*batch));
        }
    }

    fn dial_onion(&mut self, dial: OnionDial) {
        self.outbox.borrow_mut().record(|round| round.onion_dials.push(dial));
    }

    fn set_acquaintances(&mut self, acquaintances: Arc<Acquaintances>) {
        self.acquaintances = acquaintances;
    }

    fn dial_invite(&mut self, dial: OnionDial) {
        self.outbox.borrow_mut().record(|round| round.invite_dials.push(dial));
    }

    fn serve_invites(&mut self, invites: Vec<tortalk_mesh::OpenInvite>) {
        let services = invites.iter().map(|invite| invite.public).collect();
        self.outbox.borrow_mut().record(|round| round.invites = Some(services));
    }

    fn set_onion_access(&mut self, access: Access) {
        self.outbox.borrow_mut().record(|round| round.access = Some(access));
    }

    fn send_beacon(&mut self) {
        self.outbox.borrow_mut().record(|round| round.beacon = true);
    }

    fn update_transfers(&mut self, updates: Vec<TransferUpdate>) {
        self.outbox.borrow_mut().record(|round| round.transfers.extend(updates));
    }

    fn order_call(&mut self, order: tortalk_call::Order) {
        self.outbox.borrow_mut().record(|round| round.calls.push(order));
    }

    fn punch(&mut self, action: PunchAction) {
        let mut outbox = self.outbox.borrow_mut();
        if matches!(action, PunchAction::Stop(_)) {
            outbox.record_unchecked(|round| round.punches.push(action));
        } else {
            outbox.record(|round| round.punches.push(action));
        }
    }

    fn emit(&mut self, line: EventLine) {
        match line.event {
            NodeEvent::ViewsChanged { chats } => self.view_events.push(chats),
            event => self.outbox.borrow_mut().record(|round| round.events.push(event)),
        }
    }
}

/// Returns true if losing this write would be noticeable.
pub(crate) const fn is_significant(write: &Write) -> bool {
    matches!(
        write,
        Write::PutIncoming(_)
            | Write::PutOutgoing(_)
            | Write::PutEnvelope(_)
            | Write::AddEvidence { .. }
            | Write::Group(_)
            | Write::Device(_)
            | Write::HandedOver { .. }
    )
}
