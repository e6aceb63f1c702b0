//! A driver with a manual clock that records what the engine dispatches.

use std::cell::Cell;
use std::collections::{BTreeMap, VecDeque};
use std::convert::Infallible;
use std::rc::{Rc, Weak};
use std::sync::mpsc::TryRecvError;

use tortalk_api::event::EventLine;
use tortalk_api::protocol::{RelayLine, TorConsent};
use tortalk_keys::acquaintance::Acquaintances;
use tortalk_mesh::{Access, Dial, OnionDial, RelayAction};
use tortalk_model::entropy::Entropy;
use tortalk_model::{MonoMillis, Now};
use tortalk_profile::{KeySet, Profile};

use super::*;
use crate::files::TransferUpdate;

/// The wall clock when a test starts.
pub(super) const START: UnixMillis = UnixMillis(1_790_000_000_000);

/// A host without relays, Tor or discovery.
pub(super) struct TestDriver {
    pub(super) profile: Profile,
    pub(super) now: Now,
    pub(super) inputs: VecDeque<EngineInput<TestResponder>>,
    pub(super) links: BTreeMap<LinkId, mpsc::Sender<LinkAction>>,
    pub(super) events: Vec<NodeEvent>,
    pub(super) transfers: Vec<TransferUpdate>,
    pub(super) tor: TorConsent,
    pub(super) own_relays: Vec<RelayLine>,
}

impl TestDriver {
    pub(super) fn new(profile: Profile) -> Self {
        let now = Now { wall: START, mono: MonoMillis(1_000) };
        let (inputs, links) = (VecDeque::new(), BTreeMap::new());
        let (tor, own_relays) = (TorConsent::Unavailable, Vec::new());
        Self {
            profile,
            now,
            inputs,
            links,
            events: Vec::new(),
            transfers: Vec::new(),
            tor,
            own_relays,
        }
    }

    pub(super) fn advance(&mut self, time: Duration) {
        self.now = Now { wall: self.now.wall.saturating_add(time), mono: self.now.mono + time };
    }
}

impl Host for TestDriver {
    type SettingsChange = Infallible;

    fn finish_settings_change(
        &mut self,
        _: &mut Core,
        change: Infallible,
    ) -> Result<Response, RequestError> {
        match change {}
    }

    fn tor_consent(&self) -> TorConsent {
        self.tor
    }

    fn network_state(&self, _: &Core) -> Result<crate::NetworkState, tortalk_store::StoreError> {
        Ok(crate::NetworkState { own_relays: self.own_relays.clone(), ..Default::default() })
    }
}

impl Driver for TestDriver {
    type Responder = TestResponder;

    fn now(&self) -> Now {
        self.now
    }

    fn entropy(&mut self) -> Box<dyn Entropy + Send> {
        Box::new(OsEntropy)
    }

    fn keys(&mut self) -> &mut KeySet {
        self.profile.keys_mut()
    }

    fn location(&self) -> Option<Vec<u8>> {
        self.profile.location()
    }

    fn next_input(&mut self, _: &Core) -> Option<EngineInput<TestResponder>> {
        self.inputs.pop_front()
    }

    fn apply_links(&mut self, actions: Vec<LinkAction>) {
        for action in actions {
            let _test_ignores_it = self.links[&dispatch::link_of(&action)].send(action);
        }
    }

    fn apply_relays(&mut self, _: Vec<RelayAction>) {}

    fn disconnect_relays(&mut self) {}

    fn dial(&mut self, _: Dial) {}

    fn dial_onion(&mut self, _: OnionDial) {}

    fn set_acquaintances(&mut self, _: Arc<Acquaintances>) {}

    fn set_onion_access(&mut self, _: Access) {}

    fn send_beacon(&mut self) {}

    fn update_transfers(&mut self, updates: Vec<TransferUpdate>) {
        self.transfers.extend(updates);
    }

    fn emit(&mut self, line: EventLine) {
        self.events.push(line.event);
    }
}

type Slot = Cell<Option<Result<Response, RequestError>>>;

pub(super) struct TestResponder(Weak<Slot>);

/// The client's end of a [`TestResponder`].
pub(super) struct ResponseReceiver(Rc<Slot>);

impl TestResponder {
    pub(super) fn new() -> (Self, ResponseReceiver) {
        let slot = Rc::default();
        (Self(Rc::downgrade(&slot)), ResponseReceiver(slot))
    }
}

impl Responder for TestResponder {
    fn respond(self, result: Result<Response, RequestError>) {
        if let Some(slot) = self.0.upgrade() {
            slot.set(Some(result));
        }
    }

    fn is_closed(&self) -> bool {
        self.0.strong_count() == 0
    }
}

impl ResponseReceiver {
    pub(super) fn try_recv(&mut self) -> Result<Result<Response, RequestError>, TryRecvError> {
        self.0.take().ok_or(TryRecvError::Empty)
    }
}
