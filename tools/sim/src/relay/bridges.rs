//! The relay's bridges for calls: the real table and the real check of the stamp.

use std::collections::BTreeMap;

use tortalk_call::{BridgeFailure, BridgeTarget, Side};
use tortalk_relay::rules::call_bridges::{
    BridgeConfig, BridgeTable, StreamEvent, StreamId, is_stamped,
};
use tortalk_relay::rules::origin::Origin;
use tortalk_relay::store::Writer as _;
use tortalk_rpc::call_bridges::{BridgeOpen, BridgeSide};

use super::Relay;
use crate::time::Moment;

/// The table, and its id for each stream of the world.
pub(super) struct Bridges {
    table: BridgeTable,
    streams: BTreeMap<u64, StreamId>,
}

impl Default for Bridges {
    fn default() -> Self {
        Self { table: BridgeTable::new(BridgeConfig::default()), streams: BTreeMap::new() }
    }
}

impl Relay {
    pub(crate) fn open_bridge(
        &mut self,
        stream: u64,
        target: &BridgeTarget,
        now: Moment,
    ) -> Result<(), BridgeFailure> {
        if !self.has_bridges {
            return Err(BridgeFailure::Unsupported);
        }
        let side =
            if target.side == Side::Callee { BridgeSide::Callee } else { BridgeSide::Caller };
        let open = BridgeOpen::new(target.mailbox, target.token, side, target.stamp);
        let found = self.backend.group().and_then(|mut group| group.find(&open.mailbox));
        let (key, clock) = (self.key(), self.clock(now.wall()));
        if !self.is_up || !matches!(found, Ok(Some((_, it))) if is_stamped(&open, &it, &key, clock))
        {
            return Err(BridgeFailure::Temporary);
        }
        let origin = Origin::of_address([192, 0, 2, 1].into(), &[]);
        self.bridges.table.expire(now.mono());
        let id = self.bridges.table.join(&open, origin, now.mono());
        self.bridges.streams.insert(stream, id.map_err(|_| BridgeFailure::Full)?);
        Ok(())
    }

    pub(crate) fn forward(&mut self, stream: u64, data: Vec<u8>, now: Moment) {
        if let (Some(id), Ok(data)) = (self.bridges.streams.get(&stream), data.try_into()) {
            self.bridges.table.send(*id, data, now.mono());
        }
    }

    pub(crate) fn close_bridge(&mut self, stream: u64, now: Moment) {
        if let Some(id) = self.bridges.streams.remove(&stream) {
            self.bridges.table.leave(id, now.mono());
        }
    }

    /// Returns the messages that wait for each stream, and `None` for one that has ended.
    pub(crate) fn take_bridged(&mut self) -> Vec<(u64, Option<Vec<u8>>)> {
        let (Bridges { table, streams }, mut output) = (&mut self.bridges, Vec::new());
        while let Some((id, event)) = table.next_event() {
            let is_ended =
                |_: &u64, one: &mut StreamId| *one == id && event != StreamEvent::Readable;
            output.extend(streams.extract_if(.., is_ended).map(|(stream, _)| (stream, None)));
        }
        for (stream, id) in streams {
            let waiting = core::iter::from_fn(|| table.receive(*id));
            output.extend(waiting.map(|data| (*stream, Some(data.as_slice().to_vec()))));
        }
        output
    }
}
