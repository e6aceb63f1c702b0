//! Connects the switchboard to the call bridges at relays.

use std::collections::BTreeMap;

use tortalk_call::{BridgeFailure, BridgeId, BridgeTarget, Route};
use tortalk_model::MonoMillis;
use tortalk_net::relays::{BridgeEvent, CallBridge, CallBridges};

use super::{Calls, State};
use crate::control::protocol::CallRoute;

#[derive(Default)]
pub(super) struct Bridges {
    /// `None` while the node has no network, and once it stops.
    client: Option<CallBridges>,
    pub(super) open: BTreeMap<BridgeId, CallBridge>,
}

impl Calls {
    /// Lets calls use relays.
    pub(crate) fn use_relays(&self, client: CallBridges) {
        self.update(|state, _| state.bridges.client = Some(client));
    }
}

impl State {
    pub(super) fn open_bridge(
        &mut self,
        calls: &Calls,
        id: BridgeId,
        target: BridgeTarget,
        now: MonoMillis,
    ) {
        let Some(client) = &self.bridges.client else {
            return self.switchboard.on_bridge_closed(id, BridgeFailure::Temporary, now);
        };
        let calls = calls.clone();
        let bridge = client.open(target, move |event, kind| {
            calls.update(|state, now| state.on_bridge_event(id, event, kind, now));
        });
        self.bridges.open.insert(id, bridge);
    }

    fn on_bridge_event(
        &mut self,
        id: BridgeId,
        event: BridgeEvent,
        kind: CallRoute,
        now: MonoMillis,
    ) {
        if !self.bridges.open.contains_key(&id) {
            return;
        }
        match event {
            BridgeEvent::Opened => self.switchboard.on_bridge_opened(id, kind, now),
            BridgeEvent::Data(data) => self.switchboard.receive(Route::Bridge(id), &data, now),
            BridgeEvent::Closed(failure) => {
                self.bridges.open.remove(&id);
                self.switchboard.on_bridge_closed(id, failure, now);
            }
            _ => {}
        }
    }
}
