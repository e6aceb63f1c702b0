//! The table that pairs the streams of call bridges, and their waiting messages
//! (spec/call-bridges.md).

use std::collections::{BTreeMap, VecDeque};
use std::time::Duration;

use tortalk_keys::call::bridge_stamp_matches;
use tortalk_model::{MailboxKey, MonoMillis, RelayKey, UnixMillis};
use tortalk_rpc::call_bridges::{
    BRIDGE_COST_BYTES_MIN, BRIDGE_IDLE_MAX, BRIDGE_LINGER_TIME, BRIDGE_RATE_BYTES,
    BRIDGE_WAITING_MAX, BRIDGES_PER_MAILBOX_MAX, BridgeData, BridgeOpen, BridgeSide,
};

use super::config::Rate;
use super::connections::Connections;
use super::origin::Origin;
use super::quota::Mailbox;
use super::rate::TokenBucket;

const RATE: Rate =
    Rate { burst: BRIDGE_RATE_BYTES, refill: BRIDGE_RATE_BYTES, per: Duration::from_secs(1) };

/// The operator's settings for call bridges.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
#[non_exhaustive]
pub struct BridgeConfig {
    /// Maximum bridges. With 0, the relay has none.
    pub max: usize,
    /// Maximum bridges that one address has created.
    pub max_per_source: usize,
    /// The port that a load balancer forwards to one process.
    pub port: Option<u16>,
}

impl Default for BridgeConfig {
    fn default() -> Self {
        Self { max: 512, max_per_source: 128, port: None }
    }
}

/// Names a stream that has joined a bridge.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub struct StreamId(u64);

/// The limit that refuses a new bridge.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
#[non_exhaustive]
pub enum BridgeLimit {
    /// The relay's total.
    Total,
    /// The limit for one address.
    Source,
    /// All bridges of the mailbox are paired.
    Mailbox,
}

/// News for one stream.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
#[non_exhaustive]
pub enum StreamEvent {
    /// A message waits for it.
    Readable,
    /// It has ended, because another stream has taken its side.
    Replaced,
    /// It has ended, to make room for another bridge of the mailbox.
    Evicted,
    /// It has ended, because its bridge was unpaired or silent for too long.
    Expired,
}

/// The numbers for the relay's metrics.
#[derive(Debug, Clone, Copy, Default)]
pub(crate) struct BridgeCounts {
    pub(crate) open: u64,
    pub(crate) paired: u64,
    pub(crate) bytes: u64,
    pub(crate) dropped: u64,
}

/// The bridges of one process. It has no `Debug`, because it holds their tokens.
pub struct BridgeTable {
    bridges: BTreeMap<Key, Bridge>,
    /// Each stream's bridge, and the index of its side.
    streams: BTreeMap<StreamId, (Key, usize)>,
    creators: Connections,
    last_stream: u64,
    events: VecDeque<(StreamId, StreamEvent)>,
    counts: BridgeCounts,
}

type Key = (MailboxKey, [u8; 32]);

struct Bridge {
    sides: [Side; 2],
    creator: Origin,
    expires_at: MonoMillis,
}

struct Side {
    stream: Option<StreamId>,
    /// The other side's messages.
    waiting: VecDeque<BridgeData>,
    /// It outlives a stream, so that reconnecting does not refill it.
    allowance: TokenBucket,
}

/// Returns true if `open` has a valid stamp of this mailbox.
pub fn is_stamped(open: &BridgeOpen, mailbox: &Mailbox, relay: &RelayKey, now: UnixMillis) -> bool {
    let key = mailbox.deposit_key.as_ref().filter(|_| mailbox.is_registered(now));
    key.is_some_and(|key| bridge_stamp_matches(key.as_bytes(), relay, &open.token, &open.stamp))
}

impl BridgeTable {
    /// Creates an empty table.
    pub fn new(config: BridgeConfig) -> Self {
        let (bridges, streams, events, counts) = Default::default();
        let creators = Connections::new(config.max, config.max_per_source);
        Self { bridges, streams, creators, last_stream: 0, events, counts }
    }

    /// Gives a side to a new stream, whose request has passed [`is_stamped`]. Messages may already
    /// wait for it.
    ///
    /// # Errors
    ///
    /// The limit that leaves no room for a new bridge.
    pub fn join(
        &mut self,
        open: &BridgeOpen,
        origin: Origin,
        now: MonoMillis,
    ) -> Result<StreamId, BridgeLimit> {
        let (key, side) = ((open.mailbox, open.token), open.side == BridgeSide::Callee);
        if !self.bridges.contains_key(&key) {
            self.make_room(open.mailbox, origin)?;
        }
        self.last_stream += 1;
        let (id, side) = (StreamId(self.last_stream), usize::from(side));
        let bridge = self.bridges.entry(key).or_insert_with(|| Bridge::new(origin, now));
        bridge.expires_at = now + BRIDGE_IDLE_MAX;
        // req: BRG-07
        match bridge.sides[side].stream.replace(id) {
            Some(old) => self.end(old, StreamEvent::Replaced),
            None => self.counts.paired += u64::from(bridge.is_paired()),
        }
        self.streams.insert(id, (key, side));
        Ok(id)
    }

    /// Passes a stream's message to the other side, or drops it.
    // req: BRG-06
    pub fn send(&mut self, stream: StreamId, data: BridgeData, now: MonoMillis) {
        let Some(&(key, side)) = self.streams.get(&stream) else { return };
        let bridge = self.bridges.get_mut(&key).expect("a stream ends with its bridge");
        let cost = (data.len() as u32).max(BRIDGE_COST_BYTES_MIN);
        // req: BRG-09
        if !bridge.sides[side].allowance.take(cost, now) {
            self.counts.dropped += 1;
            return;
        }
        if bridge.is_paired() {
            bridge.expires_at = now + BRIDGE_IDLE_MAX;
        }
        let other = &mut bridge.sides[1 - side];
        // req: BRG-10
        if other.waiting.len() >= BRIDGE_WAITING_MAX {
            other.waiting.pop_front();
            self.counts.dropped += 1;
        }
        other.waiting.push_back(data);
        self.events.extend(other.stream.map(|other| (other, StreamEvent::Readable)));
    }

    /// Takes the oldest message that waits for a stream.
    pub fn receive(&mut self, stream: StreamId) -> Option<BridgeData> {
        let (key, side) = self.streams.get(&stream)?;
        let data = self.bridges.get_mut(key)?.sides[*side].waiting.pop_front()?;
        self.counts.bytes += data.len() as u64;
        Some(data)
    }

    /// Removes a stream that has half-closed or failed. Its messages remain.
    // req: BRG-08
    pub fn leave(&mut self, stream: StreamId, now: MonoMillis) {
        let Some((key, side)) = self.streams.remove(&stream) else { return };
        let bridge = self.bridges.get_mut(&key).expect("a stream ends with its bridge");
        let was_paired = bridge.is_paired();
        bridge.sides[side].stream = None;
        if was_paired {
            self.counts.paired -= 1;
        } else if bridge.sides.iter().all(|side| side.waiting.is_empty()) {
            self.remove(key, StreamEvent::Expired);
        } else {
            bridge.expires_at = now + BRIDGE_LINGER_TIME;
        }
    }

    /// Removes the bridges that have expired. Call it about once a second.
    // req: BRG-12
    pub fn expire(&mut self, now: MonoMillis) {
        let due = self.bridges.iter().filter(|(_, bridge)| bridge.expires_at <= now);
        for key in Vec::from_iter(due.map(|(key, _)| *key)) {
            self.remove(key, StreamEvent::Expired);
        }
    }

    /// Takes the next event. Take them all after each change of the table.
    pub fn next_event(&mut self) -> Option<(StreamId, StreamEvent)> {
        self.events.pop_front()
    }

    pub(crate) fn counts(&self) -> BridgeCounts {
        BridgeCounts { open: self.bridges.len() as u64, ..self.counts }
    }

    /// Counts a new bridge, and evicts one of the mailbox if necessary.
    fn make_room(&mut self, mailbox: MailboxKey, origin: Origin) -> Result<(), BridgeLimit> {
        let same = || self.bridges.range((mailbox, [0; 32])..=(mailbox, [0xff; 32]));
        let mut evicted = None;
        // req: BRG-11
        if same().count() >= BRIDGES_PER_MAILBOX_MAX {
            let unpaired = same().filter(|(_, bridge)| !bridge.is_paired());
            let first = unpaired.min_by_key(|(_, bridge)| bridge.expires_at);
            evicted = Some(*first.ok_or(BridgeLimit::Mailbox)?.0);
        }
        // req: BRG-13
        if !self.creators.open(origin) {
            let is_own = self.creators.is_source_full(origin);
            return Err(if is_own { BridgeLimit::Source } else { BridgeLimit::Total });
        }
        if let Some(key) = evicted {
            self.remove(key, StreamEvent::Evicted);
        }
        Ok(())
    }

    fn remove(&mut self, key: Key, why: StreamEvent) {
        let Some(bridge) = self.bridges.remove(&key) else { return };
        self.creators.close(bridge.creator);
        self.counts.paired -= u64::from(bridge.is_paired());
        for stream in bridge.sides.iter().filter_map(|side| side.stream) {
            self.end(stream, why);
        }
    }

    fn end(&mut self, stream: StreamId, why: StreamEvent) {
        self.streams.remove(&stream);
        self.events.push_back((stream, why));
    }
}

impl Bridge {
    fn new(creator: Origin, now: MonoMillis) -> Self {
        let allowance = TokenBucket::full(RATE, now);
        let side = |()| Side { stream: None, waiting: VecDeque::new(), allowance };
        Self { sides: [(); 2].map(side), creator, expires_at: now }
    }

    fn is_paired(&self) -> bool {
        self.sides.iter().all(|side| side.stream.is_some())
    }
}

#[cfg(test)]
mod tests;
