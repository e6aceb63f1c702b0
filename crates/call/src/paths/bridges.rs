//! Decides when the bridges of one leg are opened and closed.

use core::time::Duration;

use tortalk_api::protocol::CallRoute;
use tortalk_keys::call::bridge_stamp;
use tortalk_keys::relay::RelayAddress;
use tortalk_model::{IdentityKey, MailboxKey, MonoMillis};

use super::{Lane, Network};
use crate::keys::bridge_token;
use crate::{Action, BridgeFailure, BridgeId, BridgeTarget, Peer, Route, Side};

const RETRY_AFTER: Duration = Duration::from_secs(2);
/// The same while another route works.
const SPARE_RETRY_AFTER: Duration = Duration::from_secs(10);
/// A caller gives each relay this long before it also tries the next.
const NEXT_RELAY_AFTER: Duration = Duration::from_secs(3);
const UNNEEDED_MAX: Duration = Duration::from_secs(30);
/// A connection can die without a sign, so a bridge that falls silent is replaced after this long.
const SILENT_MAX: Duration = Duration::from_secs(2);
/// A relay counts as unreachable after this many attempts in a row.
const FAILURES_MAX: u8 = 2;

/// The relays at which one leg can be bridged.
pub(super) struct Bridges {
    side: Side,
    /// The offer's token, and the callee's device.
    meeting: ([u8; 32], IdentityKey),
    mailbox: (MailboxKey, [u8; 32]),
    all: Vec<Bridge>,
    /// Since when a bridge is needed and none works.
    sought_since: Option<MonoMillis>,
}

struct Bridge {
    relay: RelayAddress,
    stream: Option<Stream>,
    retry_at: MonoMillis,
    failures: u8,
    /// The reason that the latest attempt has ended.
    failure: Option<BridgeFailure>,
}

struct Stream {
    id: BridgeId,
    /// Its kind and the time at which it has opened.
    opened: Option<(CallRoute, MonoMillis)>,
    heard_at: Option<MonoMillis>,
    needed_at: MonoMillis,
}

/// The leg's need for a bridge.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Need {
    /// A link outside Tor works.
    None,
    /// This bridge works.
    Keep(Route),
    /// Only a link through Tor works.
    Spare,
    /// The other side has not been heard yet.
    First,
    /// The other side was heard, and has fallen silent.
    Urgent,
}

impl Bridges {
    pub(super) fn new(side: Side, meeting: ([u8; 32], IdentityKey), peer: &Peer) -> Self {
        let all = peer.relays.iter().map(Bridge::new).collect();
        Self { side, meeting, mailbox: peer.mailbox, all, sought_since: None }
    }

    /// Follows a change of the callee's mailbox or relays.
    pub(super) fn update(&mut self, peer: &Peer, network: &mut Network) {
        let mut before = core::mem::take(&mut self.all);
        let is_same = core::mem::replace(&mut self.mailbox, peer.mailbox) == peer.mailbox;
        for relay in &peer.relays {
            let kept = before.iter().position(|bridge| is_same && bridge.relay == *relay);
            self.all.push(kept.map_or_else(|| Bridge::new(relay), |at| before.remove(at)));
        }
        before.iter_mut().for_each(|bridge| bridge.close(network));
    }

    pub(super) fn lanes(&self) -> impl Iterator<Item = Lane> {
        self.all.iter().filter_map(|bridge| {
            let Stream { id, opened, heard_at, .. } = *bridge.stream.as_ref()?;
            Some(Lane { route: Route::Bridge(id), kind: opened?.0, heard_at })
        })
    }

    pub(super) fn on_opened(&mut self, id: BridgeId, kind: CallRoute, now: MonoMillis) {
        if let Some(Bridge { stream: Some(stream), failures, .. }) = self.find(id) {
            (stream.opened, *failures) = (Some((kind, now)), 0);
        }
    }

    pub(super) fn on_heard(&mut self, id: BridgeId, now: MonoMillis) {
        if let Some(Bridge { stream: Some(stream), .. }) = self.find(id) {
            stream.heard_at = Some(now);
        }
    }

    pub(super) fn on_closed(&mut self, id: BridgeId, failure: BridgeFailure, now: MonoMillis) {
        let Some(bridge) = self.find(id) else { return };
        let has_worked = bridge.stream.take().is_some_and(|stream| stream.heard_at.is_some());
        bridge.retry_at = if has_worked { now } else { now + RETRY_AFTER };
        bridge.failures = bridge.failures.saturating_add(1);
        bridge.failure = Some(failure);
    }

    /// Returns true if every relay has failed, or there is none.
    pub(super) fn have_failed(&self) -> bool {
        self.all.iter().all(Bridge::has_failed)
    }

    /// Returns true if there are relays, and each of them has no bridges or none to spare.
    pub(super) fn are_refused(&self) -> bool {
        let is_refused = |bridge: &Bridge| {
            matches!(bridge.failure, Some(BridgeFailure::Unsupported | BridgeFailure::Full))
        };
        !self.all.is_empty() && self.all.iter().all(is_refused)
    }

    // req: CAL-14, CAL-15
    pub(super) fn maintain(&mut self, need: Need, network: &mut Network) {
        let (now, is_sought) = (network.now, !matches!(need, Need::None | Need::Keep(_)));
        self.sought_since = is_sought.then(|| self.sought_since.unwrap_or(now));
        let mut due = self.sought_since;
        for bridge in &mut self.all {
            if let Some(stream) = &mut bridge.stream {
                if is_sought || need == Need::Keep(Route::Bridge(stream.id)) {
                    stream.needed_at = now;
                }
                if now.since(stream.needed_at) >= UNNEEDED_MAX
                    || need == Need::Urgent && stream.seems_dead(now)
                {
                    bridge.close(network);
                }
            }
            let is_spare = need == Need::Spare && bridge.has_failed();
            let retry_at =
                bridge.retry_at + if is_spare { SPARE_RETRY_AFTER } else { Duration::ZERO };
            if bridge.stream.is_none()
                && !bridge.is_unsupported()
                && due.is_some_and(|due| due.max(retry_at) <= now)
                && let Some(id) =
                    network.new_bridge(self.side == Side::Callee && need == Need::First)
            {
                let (relay, side, key) = (bridge.relay.clone(), self.side, bridge.relay.key());
                let token = bridge_token(&self.meeting.0, &self.meeting.1, &key);
                let (mailbox, stamp) =
                    (self.mailbox.0, bridge_stamp(&self.mailbox.1, &key, &token));
                let target = Box::new(BridgeTarget { relay, mailbox, token, side, stamp });
                network.actions.push(Action::OpenBridge(id, target));
                bridge.stream = Some(Stream { id, opened: None, heard_at: None, needed_at: now });
            }
            if self.side == Side::Caller && bridge.failures == 0 {
                due = due.map(|due| due + NEXT_RELAY_AFTER);
            }
        }
    }

    pub(super) fn close(&mut self, network: &mut Network) {
        self.all.iter_mut().for_each(|bridge| bridge.close(network));
    }

    fn find(&mut self, id: BridgeId) -> Option<&mut Bridge> {
        self.all.iter_mut().find(|bridge| bridge.stream.as_ref().is_some_and(|it| it.id == id))
    }
}

impl Bridge {
    fn new(relay: &RelayAddress) -> Self {
        let (relay, retry_at) = (relay.clone(), MonoMillis(0));
        Self { relay, stream: None, retry_at, failures: 0, failure: None }
    }

    const fn is_unsupported(&self) -> bool {
        matches!(self.failure, Some(BridgeFailure::Unsupported))
    }

    const fn has_failed(&self) -> bool {
        self.is_unsupported() || self.failures >= FAILURES_MAX
    }

    fn close(&mut self, network: &mut Network) {
        network.actions.extend(self.stream.take().map(|stream| Action::CloseBridge(stream.id)));
    }
}

impl Stream {
    fn seems_dead(&self, now: MonoMillis) -> bool {
        let Some((kind, opened_at)) = self.opened else { return false };
        let limit = if kind == CallRoute::Tor { 5 * SILENT_MAX } else { SILENT_MAX };
        // The other side may need a while to come back to a new one.
        now >= self.heard_at.unwrap_or(opened_at + 2 * limit) + limit
    }
}
