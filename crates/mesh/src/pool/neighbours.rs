//! Dials neighbours for pool links, and limits the number of those links.
//!
//! A beacon does not say whether its sender carries, so every neighbour is tried.

use core::net::SocketAddr;
use core::time::Duration;
use std::collections::BTreeMap;

use tortalk_keys::link_auth::Role;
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
const ACCEPTS_PER_S: u32 = 8;
/// A link may be replaced once it is this old, so that everybody in a crowd gets a turn.
const TURN: Duration = Duration::from_secs(60);

pub(super) struct Neighbours {
    known: BTreeMap<SocketAddr, Neighbour>,
    next_dial: MonoMillis,
    accepts: TokenBucket,
}

impl Default for Neighbours {
    fn default() -> Self {
        let accepts = TokenBucket::per_second(ACCEPTS_PER_S);
        Self { known: BTreeMap::new(), next_dial: MonoMillis(0), accepts }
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
        known.heard_at = Some(now);
        known.is_due = known.dialled.is_none_or(|(at, wait)| now >= at + wait);
    }

    pub(super) fn forget_failures(&mut self) {
        self.known.values_mut().for_each(|known| (known.dialled, known.is_due) = (None, true));
    }

    pub(super) fn deadline(&self) -> Option<MonoMillis> {
        self.known.values().any(|known| known.is_due).then_some(self.next_dial)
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
        for (address, known) in self.known.iter_mut().filter(|(_, known)| known.is_due) {
            known.is_due = false;
            let theirs = links.values().filter(|link| link.is_dialled && link.address == *address);
            let is_current = |link: &Exchange| known.replaced_at.is_none_or(|at| at <= link.since);
            // req: WRP-30
            let is_linked =
                theirs.clone().any(is_current) || theirs.count() >= LINKS_PER_ADDRESS_MAX;
            if has_room
                && known.heard_at.is_some_and(|at| now.since(at) <= HEARD_WITHIN)
                && !is_linked
            {
                known.dialled =
                    Some((now, DIAL_BACKOFF.after(known.dialled.map(|(_, wait)| wait))));
                self.next_dial = now + DIAL_INTERVAL;
                return step.ready.events.push(Event::DialPool(*address));
            }
        }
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
