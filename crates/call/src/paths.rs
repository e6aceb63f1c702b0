//! The routes of one leg: on which of them packets are sent, and which one is asked for
//! (spec/calls.md, section 5).

mod bridges;

use core::time::Duration;
use std::collections::BTreeMap;

use tortalk_api::protocol::CallRoute;
use tortalk_model::{IdentityKey, MonoMillis};

use crate::packet::{Arrival, Packet};
use crate::{Action, BridgeFailure, BridgeId, Peer, Route, Side};
use bridges::{Bridges, Need};

/// After this long without a packet, packets go on every route.
const SILENCE: Duration = Duration::from_millis(400);
/// A link outside Tor that has been silent for this long no longer makes a bridge needless.
const LINK_SILENT_MAX: Duration = Duration::from_secs(1);
/// The interval of the packets that go on the route that was not asked for, too.
const PROBE_INTERVAL: Duration = Duration::from_secs(1);
/// A route that has carried nothing for this long has missed a probe.
const WORKING_FOR: Duration = Duration::from_millis(1500);
/// The packets running that have to arrive first on the other route before it is asked for.
const WINS_NEEDED: u8 = 3;
/// The bridges that offers can make this node open: 16 at once, and two a second after that.
const JOIN_BRIDGE_COST: Duration = Duration::from_millis(500);
const JOIN_BRIDGE_CREDIT: Duration = Duration::from_secs(8);

/// The time, the host's links, and the actions for its driver.
#[derive(Default)]
pub(crate) struct Network {
    pub(crate) now: MonoMillis,
    pub(crate) links: BTreeMap<u64, (IdentityKey, CallRoute)>,
    pub(crate) actions: Vec<Action>,
    last_bridge: u64,
    /// The time until which the rate of bridges for offers is spent.
    spent_until: MonoMillis,
}

impl Network {
    /// Returns a new id, unless the bridge is for an offer and those come too fast.
    fn new_bridge(&mut self, is_for_offer: bool) -> Option<BridgeId> {
        if is_for_offer {
            if self.spent_until.since(self.now) >= JOIN_BRIDGE_CREDIT {
                return None;
            }
            self.spent_until = self.spent_until.max(self.now) + JOIN_BRIDGE_COST;
        }
        self.last_bridge += 1;
        Some(BridgeId(self.last_bridge))
    }
}

/// An open route.
#[derive(Clone, Copy)]
struct Lane {
    route: Route,
    kind: CallRoute,
    heard_at: Option<MonoMillis>,
}

impl Lane {
    fn was_heard_within(&self, time: Duration, now: MonoMillis) -> bool {
        self.heard_at.is_some_and(|at| now.since(at) < time)
    }
}

/// The links and bridges to one device.
pub(crate) struct Paths {
    pub(crate) device: IdentityKey,
    has_onion: bool,
    bridges: Bridges,
    links_heard: BTreeMap<u64, MonoMillis>,
    /// When a new packet or the join last arrived.
    pub(crate) heard_at: Option<MonoMillis>,
    started_at: MonoMillis,
    /// The route that we ask for.
    choice: Option<Lane>,
    /// The packets running that have arrived first on the other kind of route.
    wins: u8,
    /// Counts the changes of `choice`.
    pub(crate) changes: u32,
    /// The flags of the other side's latest packet.
    pub(crate) their_flags: u8,
    next_probe: MonoMillis,
}

impl Paths {
    pub(crate) fn new(
        side: Side,
        meeting: ([u8; 32], IdentityKey),
        peer: &Peer,
        now: MonoMillis,
    ) -> Self {
        Self {
            device: peer.device,
            has_onion: peer.has_onion,
            bridges: Bridges::new(side, meeting, peer),
            links_heard: BTreeMap::new(),
            heard_at: None,
            started_at: now,
            choice: None,
            wins: 0,
            changes: 0,
            their_flags: 0,
            next_probe: now,
        }
    }

    pub(crate) fn update(&mut self, peer: &Peer, network: &mut Network) {
        self.has_onion = peer.has_onion;
        self.bridges.update(peer, network);
    }

    pub(crate) fn on_bridge_opened(&mut self, id: BridgeId, kind: CallRoute, now: MonoMillis) {
        self.bridges.on_opened(id, kind, now);
    }

    pub(crate) fn on_bridge_closed(&mut self, id: BridgeId, why: BridgeFailure, now: MonoMillis) {
        self.bridges.on_closed(id, why, now);
    }

    /// Returns the open routes.
    pub(crate) fn routes(&self, network: &Network) -> Vec<Route> {
        self.lanes(network).map(|lane| lane.route).collect()
    }

    /// Returns true if there is no link, and nothing is left to try.
    pub(crate) fn is_hopeless(&self, network: &Network) -> bool {
        !self.has_onion && self.bridges.have_failed() && self.lanes(network).next().is_none()
    }

    pub(crate) fn lacks_bridges(&self) -> bool {
        self.bridges.are_refused()
    }

    /// Returns the time since the last packet, or since the start.
    pub(crate) fn silence(&self, now: MonoMillis) -> Duration {
        now.since(self.heard_at.unwrap_or(self.started_at))
    }

    /// Returns the route to show.
    pub(crate) fn kind(&self) -> Option<CallRoute> {
        let is_slow = self.their_flags & Packet::SLOW != 0;
        self.choice.map(|lane| if is_slow { CallRoute::Tor } else { lane.kind })
    }

    /// Returns the flags of our packets that concern the routes.
    pub(crate) fn flags(&self, now: MonoMillis) -> u8 {
        let is_slow = self.choice.is_some_and(|lane| lane.kind == CallRoute::Tor);
        let wanted = match self.choice.filter(|_| self.silence(now) < SILENCE) {
            Some(lane) => flag_of(lane.route),
            None => Packet::LINK | Packet::BRIDGE,
        };
        wanted | (u8::from(is_slow) * Packet::SLOW)
    }

    /// Records that an authentic message has arrived on a route.
    // req: CAL-16
    pub(crate) fn on_heard(&mut self, route: Route, arrival: Arrival, network: &Network) {
        let (now, is_first) = (network.now, arrival == Arrival::Latest);
        match route {
            Route::Link(link) => drop(self.links_heard.insert(link, now)),
            Route::Bridge(id) => self.bridges.on_heard(id, now),
        }
        self.links_heard.retain(|link, _| network.links.contains_key(link));
        self.heard_at = is_first.then_some(now).or(self.heard_at);
        let find = |route| self.lanes(network).find(|lane| lane.route == route);
        let (Some(lane), current) = (find(route), self.choice.and_then(|it| find(it.route))) else {
            return;
        };
        let is_better = match current {
            None => true,
            Some(current) if current.route == route => return,
            Some(current) if current.kind == CallRoute::Local => {
                is_first && !current.was_heard_within(SILENCE, now)
            }
            Some(_) if lane.kind == CallRoute::Local => true,
            Some(_) => {
                self.wins = if is_first { self.wins + 1 } else { 0 };
                self.wins >= WINS_NEEDED
            }
        };
        if is_better {
            (self.choice, self.wins, self.changes) = (Some(lane), 0, self.changes.wrapping_add(1));
        }
    }

    // req: CAL-16
    pub(crate) fn send(&mut self, bytes: &[u8], network: &mut Network) {
        let now = network.now;
        let is_silent = self.heard_at.is_none() || self.silence(now) >= SILENCE;
        let is_probe = now >= self.next_probe;
        if is_probe {
            self.next_probe = now + PROBE_INTERVAL;
        }
        let mut lanes = Vec::from_iter(self.lanes(network));
        if !is_silent {
            lanes.sort_by_key(|lane| (!lane.was_heard_within(WORKING_FOR, now), lane.kind));
            let best = |flag| lanes.iter().find(|lane| flag_of(lane.route) == flag).copied();
            let both = Vec::from_iter([Packet::LINK, Packet::BRIDGE].into_iter().filter_map(best));
            let is_asked = |lane: &Lane| self.their_flags & flag_of(lane.route) != 0;
            let has_asked = both.iter().any(is_asked);
            lanes.retain(|lane| match both.iter().any(|best| best.route == lane.route) {
                true => is_probe || !has_asked || is_asked(lane),
                // A second link may be the better one, but a second bridge is left to close.
                false => is_probe && matches!(lane.route, Route::Link(_)),
            });
        }
        network.actions.extend(lanes.iter().map(|lane| Action::Send(lane.route, bytes.to_vec())));
    }

    /// Opens and closes bridges.
    pub(crate) fn maintain(&mut self, network: &mut Network) {
        let now = network.now;
        let is_new = now.since(self.started_at) < LINK_SILENT_MAX;
        let is_fast = |lane: Lane| {
            matches!(lane.kind, CallRoute::Local | CallRoute::Direct)
                && (is_new || lane.was_heard_within(LINK_SILENT_MAX, now))
        };
        let is_bridged = self.their_flags & Packet::LINK == 0 && self.heard_at.is_some()
            || self.choice.is_some_and(|lane| matches!(lane.route, Route::Bridge(_)));
        let working = self.bridges.lanes().find(|lane| lane.was_heard_within(WORKING_FOR, now));
        let need = match (self.lanes(network).any(is_fast), working) {
            (true, Some(bridge)) if is_bridged => Need::Keep(bridge.route),
            (true, _) => Need::None,
            (false, Some(bridge)) => Need::Keep(bridge.route),
            (false, None) if self.heard_at.is_none() => Need::First,
            (false, None) if self.silence(now) < LINK_SILENT_MAX => Need::Spare,
            (false, None) => Need::Urgent,
        };
        self.bridges.maintain(need, network);
    }

    pub(crate) fn close(&mut self, network: &mut Network) {
        self.bridges.close(network);
    }

    /// Returns the links, newest first, and then the open bridges.
    fn lanes(&self, network: &Network) -> impl Iterator<Item = Lane> {
        let links = network.links.iter().rev().filter(|(_, (peer, _))| *peer == self.device);
        let links = links.map(|(link, (_, kind))| Lane {
            route: Route::Link(*link),
            kind: *kind,
            heard_at: self.links_heard.get(link).copied(),
        });
        links.chain(self.bridges.lanes())
    }
}

const fn flag_of(route: Route) -> u8 {
    match route {
        Route::Link(_) => Packet::LINK,
        Route::Bridge(_) => Packet::BRIDGE,
    }
}
