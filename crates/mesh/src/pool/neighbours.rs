//! Dials neighbours for pool links, and limits the number of those links.
//!
//! A beacon does not say whether its sender carries, so every neighbour is tried.

use core::net::{IpAddr, SocketAddr};
use core::time::Duration;
use std::collections::BTreeMap;

use tortalk_keys::link_auth::Role;
use tortalk_model::limits::KEY_EXCHANGE_TIMEOUT;
use tortalk_model::limits::pool::POOL_LINKS_MAX;
use tortalk_model::{Backoff, InstanceId, MonoMillis};
use tortalk_wire::ByeReason;

use super::Pooling;
use super::exchange::Exchange;
use crate::rate_limit::TokenBucket;
use crate::step::Step;
use crate::{Event, LinkAction, LinkId, Read};

const NEIGHBOURS_MAX: usize = 256;
/// A neighbour who has not been heard for this long is not dialled.
const HEARD_WITHIN: Duration = Duration::from_secs(60);
const DIAL_BACKOFF: Backoff = Backoff::new(Duration::from_secs(10), Duration::from_secs(600));
const DIAL_INTERVAL: Duration = Duration::from_millis(250);
/// The links to one address. Those with an earlier instance there may be dead, but only a beacon
/// says so, and anybody can forge that.
const LINKS_PER_ADDRESS_MAX: usize = 3;
/// Two dials within this time of each other were made without knowing of the other.
const CROSSING: Duration = Duration::from_secs(5);
/// The time in which a beacon says whose address an mDNS hint is.
const BEACON_WAIT: Duration = Duration::from_secs(5);
const ACCEPTS_PER_S: u32 = 8;
/// A link may be replaced once it is this old, so that everybody in a crowd gets a turn.
const TURN: Duration = Duration::from_secs(60);

pub(super) struct Neighbours {
    known: BTreeMap<SocketAddr, Neighbour>,
    next_dial: MonoMillis,
    accepts: TokenBucket,
    has_new_link: bool,
}

impl Default for Neighbours {
    fn default() -> Self {
        let accepts = TokenBucket::per_second(ACCEPTS_PER_S);
        Self { known: BTreeMap::new(), next_dial: MonoMillis(0), accepts, has_new_link: false }
    }
}

#[derive(Default)]
struct Neighbour {
    instance: Option<InstanceId>,
    /// The time at which that instance replaced another.
    replaced_at: Option<MonoMillis>,
    heard_at: Option<MonoMillis>,
    /// The time of the last dial, and the wait after it.
    dialled: Option<(MonoMillis, Duration)>,
    is_due: bool,
    pause: Option<Pause>,
}

/// A time before which a neighbour is not dialled, because a link may be on its way.
#[derive(Clone, Copy)]
enum Pause {
    ForBeacon(MonoMillis),
    ForHandshake(MonoMillis),
}

impl Neighbour {
    fn due_at(&self) -> Option<MonoMillis> {
        let until = self.pause.map(|(Pause::ForBeacon(at) | Pause::ForHandshake(at))| at);
        self.is_due.then_some(until.unwrap_or(MonoMillis(0)))
    }
}

impl Neighbours {
    pub(super) fn hear(
        &mut self,
        address: SocketAddr,
        instance: Option<InstanceId>,
        now: MonoMillis,
    ) {
        if self.known.len() >= NEIGHBOURS_MAX && !self.known.contains_key(&address) {
            let oldest = self.known.iter().min_by_key(|(_, known)| known.heard_at);
            oldest.map(|(address, _)| *address).and_then(|oldest| self.known.remove(&oldest));
        }
        let known = self.known.entry(address).or_default();
        if instance.is_some() && known.instance != instance {
            known.replaced_at = core::mem::replace(&mut known.instance, instance).map(|_| now);
            known.dialled = None;
        }
        known.pause.take_if(|pause| matches!(pause, Pause::ForBeacon(_)) && instance.is_some());
        known.heard_at = Some(now);
        known.is_due = known.dialled.is_none_or(|(at, wait)| now >= at + wait);
    }

    /// Notes an mDNS hint, which does not say which addresses belong to one neighbour.
    // req: THN-10
    pub(super) fn hear_announced(&mut self, address: SocketAddr, now: MonoMillis) {
        let is_new = !self.known.contains_key(&address);
        self.hear(address, None, now);
        if let Some(known) = self.known.get_mut(&address).filter(|_| is_new) {
            known.pause = Some(Pause::ForBeacon(now + BEACON_WAIT));
        }
    }

    /// Gives a pool link with this host as long as its ordinary link may need. A second link would
    /// fetch the same wrappers over the same slow path.
    // req: THN-10
    pub(super) fn on_slow_handshake(&mut self, ip: IpAddr, now: MonoMillis) {
        let there = self.known.keys().find(|at| at.ip().to_canonical() == ip.to_canonical());
        let theirs = there.into_iter().flat_map(|at| self.addresses_of(*at));
        let theirs = Vec::from_iter(theirs.map(|(at, _)| at));
        for (address, known) in &mut self.known {
            let should_pause = match known.pause {
                Some(Pause::ForBeacon(until)) => now < until,
                // Renewing it would let a stream of handshakes prevent the dial.
                Some(Pause::ForHandshake(_)) => false,
                None => theirs.contains(address),
            };
            if should_pause {
                known.pause = Some(Pause::ForHandshake(now + KEY_EXCHANGE_TIMEOUT));
            }
        }
    }

    pub(super) fn forget_failures(&mut self) {
        self.known.values_mut().for_each(|known| (known.dialled, known.is_due) = (None, true));
    }

    pub(super) fn deadline(&self) -> Option<MonoMillis> {
        self.known.values().filter_map(Neighbour::due_at).min().map(|at| at.max(self.next_dial))
    }

    pub(super) fn dial<R: Read>(
        &mut self,
        step: &mut Step<'_, R>,
        links: &BTreeMap<LinkId, Exchange>,
    ) {
        let now = step.now.mono;
        if now < self.next_dial {
            return;
        }
        let has_room = place_among(links, true, now).is_some();
        let is_due = |known: &Neighbour| known.due_at().is_some_and(|at| at <= now);
        while let Some((&address, _)) = self.known.iter().find(|(_, known)| is_due(known)) {
            let is_wanted = has_room && !self.is_reached(address, links, now);
            let known = self.known.entry(address).or_default();
            (known.is_due, known.pause) = (false, None);
            if is_wanted && known.heard_at.is_some_and(|at| now.since(at) <= HEARD_WITHIN) {
                known.dialled =
                    Some((now, DIAL_BACKOFF.after(known.dialled.map(|(_, wait)| wait))));
                self.next_dial = now + DIAL_INTERVAL;
                return step.ready.events.push(Event::DialPool(address));
            }
        }
    }

    /// Closes our half of a pair of links that both ends dialled at once.
    // req: THN-10
    pub(super) fn close_crossed<R: Read>(
        &mut self,
        step: &mut Step<'_, R>,
        own: InstanceId,
        links: &mut BTreeMap<LinkId, Exchange>,
    ) {
        if !core::mem::take(&mut self.has_new_link) {
            return;
        }
        let is_crossed = |ours: &Exchange| {
            let is_theirs = |link: &Exchange| {
                let gap = link.since.since(ours.since).max(ours.since.since(link.since));
                gap < CROSSING && self.is_accepted_from(ours.address, link)
            };
            let instance = self.known.get(&ours.address).and_then(|known| known.instance);
            instance.is_some_and(|theirs| theirs < own) && links.values().any(is_theirs)
        };
        let crossed = links.iter().filter(|(_, link)| link.is_dialled && is_crossed(link));
        for id in Vec::from_iter(crossed.map(|(id, _)| *id)) {
            links.remove(&id);
            step.ready.links.push(LinkAction::Close(id, ByeReason::Duplicate));
        }
    }

    /// Returns true if the neighbour at this address has a link, or is being dialled at another.
    // req: THN-10
    fn is_reached(
        &self,
        address: SocketAddr,
        links: &BTreeMap<LinkId, Exchange>,
        now: MonoMillis,
    ) -> bool {
        let dialled = |at| links.values().filter(move |link| link.is_dialled && link.address == at);
        let is_linked = |at, known: &Neighbour| {
            // req: WRP-30
            let is_current = |link: &&Exchange| known.replaced_at.is_none_or(|at| at <= link.since);
            let accepted = links.values().filter(|link| self.is_accepted_from(at, link));
            dialled(at).chain(accepted).any(|link| is_current(&link))
        };
        let is_dialling =
            |known: &Neighbour| known.dialled.is_some_and(|(at, _)| now.since(at) < CROSSING);
        dialled(address).count() >= LINKS_PER_ADDRESS_MAX
            || self.addresses_of(address).any(|(at, known)| {
                // Beacons can be forged, so another IPv4 address is no reason to skip one.
                let counts = at == address || address.is_ipv6() || at.is_ipv6();
                counts && (is_linked(at, known) || at != address && is_dialling(known))
            })
    }

    /// Returns true if the neighbour who listens at `address` has probably dialled this link.
    fn is_accepted_from(&self, address: SocketAddr, link: &Exchange) -> bool {
        let ip = link.address.ip().to_canonical();
        let there = || self.known.keys().filter(|at| at.ip().to_canonical() == ip);
        !link.is_dialled
            && !ip.is_loopback()
            && self.addresses_of(address).any(|(at, _)| at.ip().to_canonical() == ip)
            && there().count() == 1
    }

    /// Returns `address`, and the others at which its instance has been heard.
    fn addresses_of(&self, address: SocketAddr) -> impl Iterator<Item = (SocketAddr, &Neighbour)> {
        let instance = self.known.get(&address).and_then(|known| known.instance);
        let all = self.known.iter().map(|(at, known)| (*at, known));
        all.filter(move |(at, known)| {
            *at == address || instance.is_some() && known.instance == instance
        })
    }
}

impl Pooling {
    pub(crate) fn on_link_up<R: Read>(
        &mut self,
        step: &mut Step<'_, R>,
        id: LinkId,
        (role, address): (Role, SocketAddr),
        handshake_hash: &[u8; 64],
    ) {
        let (now, is_dialled) = (step.now.mono, role == Role::Initiator);
        let is_allowed = self.is_served && (is_dialled || self.neighbours.accepts.take(now));
        // req: WRP-12
        let pool = self.pool.as_mut().filter(|_| is_allowed);
        let place = pool.and_then(|pool| Some((place_among(&pool.links, is_dialled, now)?, pool)));
        let Some((replaced, pool)) = place else {
            return step.ready.links.push(LinkAction::Drop(id));
        };
        if let Some(oldest) = replaced {
            pool.links.remove(&oldest);
            step.ready.links.push(LinkAction::Close(oldest, ByeReason::Unspecified));
        }
        match self.neighbours.known.get_mut(&address) {
            _ if !is_dialled => step.ready.links.push(LinkAction::Admit(id)),
            Some(known) => known.dialled = None,
            None => {}
        }
        pool.uplink.iter_mut().for_each(|uplink| uplink.on_visitor(now));
        self.neighbours.has_new_link = true;
        pool.links.insert(id, Exchange::new(address, is_dialled, handshake_hash, now));
    }
}

/// Returns the link that a new one in this direction replaces, if any, or `None` without room.
// req: WRP-19
fn place_among(
    links: &BTreeMap<LinkId, Exchange>,
    is_dialled: bool,
    now: MonoMillis,
) -> Option<Option<LinkId>> {
    let same = links.iter().filter(|(_, link)| link.is_dialled == is_dialled);
    if same.clone().count() < POOL_LINKS_MAX {
        return Some(None);
    }
    let (id, oldest) = same.min_by_key(|(_, link)| link.since)?;
    (now.since(oldest.since) >= TURN).then_some(Some(*id))
}
