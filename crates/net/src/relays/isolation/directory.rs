//! Lets a call bridge find the lane whose circuit it may share.

use std::collections::BTreeMap;
use std::sync::{Arc, Mutex, PoisonError, Weak};

use tortalk_keys::relay::RelayAddress;
use tortalk_model::RelayKey;

use super::{LaneState, StreamKey};
use crate::relays::target::RelayTarget;

/// The stream keys of all relays. An entry lasts as long as its relay's task keeps the state.
#[derive(Default)]
pub(crate) struct LaneDirectory(Mutex<BTreeMap<(RelayKey, StreamKey), Entry>>);

type Entry = (Weak<RelayTarget>, Weak<Mutex<LaneState>>);

impl LaneDirectory {
    pub(super) fn insert(
        &self,
        relay: &Arc<RelayTarget>,
        key: StreamKey,
        state: &Arc<Mutex<LaneState>>,
    ) {
        let mut all = self.0.lock().unwrap_or_else(PoisonError::into_inner);
        all.retain(|_, (_, state)| state.strong_count() > 0);
        all.insert((relay.address.key(), key), (Arc::downgrade(relay), Arc::downgrade(state)));
    }

    pub(in crate::relays) fn find(
        &self,
        address: &RelayAddress,
        key: StreamKey,
    ) -> Option<(Arc<RelayTarget>, Arc<Mutex<LaneState>>)> {
        let all = self.0.lock().unwrap_or_else(PoisonError::into_inner);
        let (relay, state) = all.get(&(address.key(), key))?;
        relay.upgrade().filter(|relay| relay.address == *address).zip(state.upgrade())
    }
}
