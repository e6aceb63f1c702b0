//! Carrying for everyone: the wrappers that strangers exchange (spec/wrappers.md).
//!
//! - `index`: which wrappers the pool holds, and which give way
//! - `exchange`: the frames on one pool link
//! - `neighbours`: dialling, and the limit on links
//! - `wrapping`: our own wrappers
//! - `clock`: what neighbours' wrappers show about the time
//! - `keys`: the read keys, and recognising wrappers by them
//! - `drive`: the pool on a drive
//! - `errands`: our requests to relays that we cannot reach
//! - `uplink`: running the errands of neighbours

mod clock;
mod drive;
mod errands;
mod exchange;
mod index;
mod keys;
mod neighbours;
mod uplink;
mod wrapping;

use core::net::IpAddr;
use core::time::Duration;
use std::collections::{BTreeMap, BTreeSet};

use tortalk_model::{MonoMillis, Now};
use tortalk_records::PoolWrite;
use tortalk_seal::wrapping::ReadKey;
use tortalk_wire::ByeReason;

use crate::errand_io::{ErrandReport, ErrandTerms, UplinkAction, UplinkStatus};
use crate::step::Step;
use crate::{
    Event, Input, LinkAction, LinkId, Mesh, PoolStatus, PoolTerms, Read, RelayInput, Visibility,
    Write,
};
pub(crate) use errands::{Task, Topic};
use exchange::Exchange;
use index::Index;
use uplink::Uplink;

/// The interval between reviews of what is due, while nothing changes.
const REVIEW_INTERVAL: Duration = Duration::from_secs(60);
/// The wait before a review after a change, so that a burst shares one.
const REVIEW_DELAY: Duration = Duration::from_millis(200);

#[derive(Default)]
pub(crate) struct Pooling {
    /// `None` while the switch is off.
    pool: Option<Pool>,
    neighbours: neighbours::Neighbours,
    /// True if the driver has been told to accept pool links.
    is_served: bool,
    retired_keys: Vec<ReadKey>,
    errand_terms: ErrandTerms,
}

struct Pool {
    index: Index,
    links: BTreeMap<LinkId, Exchange>,
    own: wrapping::OwnWrappers,
    cards: keys::CardSearch,
    clocks: clock::NeighbourClocks,
    errands: errands::OwnErrands,
    /// `None` unless the user shares their internet.
    uplink: Option<Uplink>,
    next_review: MonoMillis,
}

impl Pooling {
    const fn uses_neighbours(&self) -> bool {
        self.errand_terms.uses_neighbours && self.pool.is_some()
    }

    fn set_terms<R: Read>(
        &mut self,
        step: &mut Step<'_, R>,
        terms: Option<PoolTerms>,
    ) -> Result<(), R::Error> {
        self.close_links(step);
        let entries = step.store.pool()?;
        if terms.is_none() && !entries.is_empty() {
            write(step, PoolWrite::Clear);
        }
        self.pool = terms.map(|terms| Pool {
            index: Index::load(terms, entries, step.now),
            links: BTreeMap::new(),
            own: wrapping::OwnWrappers::default(),
            cards: keys::CardSearch::default(),
            clocks: clock::NeighbourClocks::default(),
            errands: errands::OwnErrands::default(),
            uplink: None,
            next_review: step.now.mono,
        });
        Ok(())
    }

    /// Notes the inputs that other components handle too.
    pub(crate) fn observe(&mut self, input: &Input, now: MonoMillis) {
        match *input {
            Input::Heard { address, instance_id } => {
                self.neighbours.hear(address, Some(instance_id), now)
            }
            Input::Neighbour { address } | Input::Named { address } => {
                self.neighbours.hear(address, None, now)
            }
            Input::Announced { address } => self.neighbours.hear_announced(address, now),
            Input::SlowHandshake { ip } => self.neighbours.on_slow_handshake(ip, now),
            Input::LinkDown { link } => {
                self.pool.as_mut().and_then(|pool| pool.links.remove(&link));
                self.review_soon(now);
            }
            Input::Relay(RelayInput::Down { .. } | RelayInput::Up { .. }) | Input::Command(..) => {
                self.review_soon(now);
            }
            Input::AddressUp | Input::Tor { works: true } => {
                let uplink = self.pool.as_mut().and_then(|pool| pool.uplink.as_mut());
                uplink.into_iter().for_each(|uplink| uplink.on_network_change(now));
            }
            _ => {}
        }
    }

    pub(crate) fn has_link(&self, link: LinkId) -> bool {
        self.pool.as_ref().is_some_and(|pool| pool.links.contains_key(&link))
    }

    pub(crate) fn deadline(&self) -> Option<MonoMillis> {
        let pool = self.pool.as_ref()?;
        let links = pool.links.values().filter_map(Exchange::deadline);
        let is_due =
            pool.own.is_mined() || pool.cards.is_searching() || pool.errands.is_searching();
        let dial = self.neighbours.deadline().filter(|_| self.is_served);
        let others = dial.into_iter().chain(pool.uplink.as_ref().map(Uplink::deadline));
        let others = others.chain(pool.errands.deadline());
        links.chain(others).chain([if is_due { MonoMillis(0) } else { pool.next_review }]).min()
    }

    pub(crate) fn review_soon(&mut self, now: MonoMillis) {
        if let Some(pool) = &mut self.pool {
            pool.next_review = pool.next_review.min(now + REVIEW_DELAY);
        }
    }

    fn close_links<R: Read>(&mut self, step: &mut Step<'_, R>) {
        let links = self.pool.iter_mut().flat_map(|pool| core::mem::take(&mut pool.links));
        step.ready.links.extend(links.map(|(link, _)| LinkAction::Close(link, ByeReason::Policy)));
    }
}

impl Mesh {
    /// Returns the terms of the last [`Input::Pool`].
    pub fn pool_terms(&self) -> Option<PoolTerms> {
        self.pool.pool.as_ref().map(|pool| pool.index.terms)
    }

    /// Returns the terms of the last [`Input::Errands`].
    pub const fn errand_terms(&self) -> &ErrandTerms {
        &self.pool.errand_terms
    }

    /// Announces the terms that will follow [`Input::Started`], for the retries that it runs.
    pub const fn expect_errand_terms(&mut self, terms: &ErrandTerms) {
        self.relays.uses_neighbours = terms.uses_neighbours;
    }

    /// Returns the state of the uplink, if this node is one.
    pub fn uplink_status(&self, now: Now) -> Option<UplinkStatus> {
        Some(self.pool.pool.as_ref()?.uplink.as_ref()?.status(now))
    }

    /// Returns the state of the pool, if this node carries for everyone.
    pub fn pool_status(&self) -> Option<PoolStatus> {
        let (pool, mut status) = (self.pool.pool.as_ref()?, PoolStatus::default());
        (status.wrappers, status.bytes) = (pool.index.len(), pool.index.bytes());
        // A neighbour is anonymous, and can have two links from each kind of address.
        let mut kinds = BTreeMap::<_, BTreeSet<_>>::new();
        for ip in pool.links.values().map(|link| link.address.ip().to_canonical()) {
            let is_link_local = matches!(ip, IpAddr::V6(ip) if ip.is_unicast_link_local());
            kinds.entry((ip.is_ipv4(), is_link_local)).or_default().insert(ip);
        }
        status.neighbours = kinds.values().map(BTreeSet::len).max().unwrap_or(0);
        status.preparing = pool.own.waiting();
        status.clock_offset_ms = pool.clocks.offset_ms;
        Some(status)
    }

    /// Returns true if a wrapper of one of our envelopes is on offer to neighbours.
    pub fn is_pooled(&self, id: &tortalk_model::EnvelopeId) -> bool {
        let mark = || self.keyring.author_mark(id.as_bytes());
        let mut held = self.pool.pool.iter().flat_map(|pool| pool.index.marked(mark()));
        self.config.visibility != Visibility::Nobody && held.next().is_some()
    }

    pub(crate) fn set_pool_terms<R: Read>(
        &mut self,
        step: &mut Step<'_, R>,
        terms: Option<PoolTerms>,
    ) -> Result<(), R::Error> {
        self.stop_uplink(step);
        self.pool.set_terms(step, terms)?;
        self.relays.uses_neighbours = self.pool.uses_neighbours();
        self.start_uplink(step)
    }

    pub(crate) fn set_errand_terms<R: Read>(
        &mut self,
        step: &mut Step<'_, R>,
        terms: ErrandTerms,
    ) -> Result<(), R::Error> {
        let before = core::mem::replace(&mut self.pool.errand_terms, terms);
        self.relays.uses_neighbours = self.pool.uses_neighbours();
        self.pool.pool.iter_mut().for_each(|pool| pool.next_review = step.now.mono);
        let after = &self.pool.errand_terms.uplink;
        if before.uplink == *after {
            return Ok(());
        }
        if let (Some(before), Some(after)) = (&before.uplink, after)
            && before.dial == after.dial
        {
            let uplink = self.pool.pool.iter_mut().filter_map(|pool| pool.uplink.as_mut());
            uplink.for_each(|uplink| uplink.set_limit(after.daily_bytes, step.now.mono));
            return Ok(());
        }
        self.stop_uplink(step);
        self.start_uplink(step)
    }

    pub(crate) fn on_errand_report<R: Read>(
        &mut self,
        step: &mut Step<'_, R>,
        report: ErrandReport,
    ) -> Result<(), R::Error> {
        let Some(Pool { index, uplink: Some(uplink), .. }) = &mut self.pool.pool else {
            return Ok(());
        };
        uplink.on_report(step, index, report)
    }

    fn stop_uplink<R: Read>(&mut self, step: &mut Step<'_, R>) {
        if self.pool.pool.as_mut().and_then(|pool| pool.uplink.take()).is_some() {
            step.ready.events.push(Event::Uplink(UplinkAction::Stop));
        }
    }

    // req: ERD-20
    fn start_uplink<R: Read>(&mut self, step: &Step<'_, R>) -> Result<(), R::Error> {
        if let (Some(pool), Some(terms)) = (&mut self.pool.pool, &self.pool.errand_terms.uplink) {
            let usage = step.store.uplink_usage()?;
            pool.uplink = Some(Uplink::load(terms.clone(), (&pool.index, &self.keyring), usage));
        }
        Ok(())
    }

    /// Does the pool's work for this batch.
    pub(crate) fn serve_pool<R: Read>(&mut self, step: &mut Step<'_, R>) -> Result<(), R::Error> {
        // req: WRP-12
        let is_served = self.pool.pool.is_some() && self.config.visibility != Visibility::Nobody;
        if core::mem::replace(&mut self.pool.is_served, is_served) != is_served {
            step.ready.events.push(Event::ServePool(is_served));
            self.pool.close_links(step);
            self.pool.neighbours.forget_failures();
        }
        let Some(pool) = &mut self.pool.pool else { return Ok(()) };
        pool.errands.resume_early(step.now.mono);
        // A wrapper that is added below can be read only in the next step.
        pool.serve_links(step, &mut *self.entropy)?;
        if let Some(uplink) = &mut pool.uplink {
            uplink.serve(step, &pool.index, &mut *self.entropy)?;
        }
        if is_served {
            let own = self.links.own_instance_id();
            self.pool.neighbours.close_crossed(step, own, &mut pool.links);
            self.pool.neighbours.dial(step, &pool.links);
        }
        if pool.next_review <= step.now.mono {
            pool.next_review = step.now.mono + REVIEW_INTERVAL;
            pool.index.expire(step);
            pool.clocks.review(step.now);
            self.review_card_search(step)?;
            self.review_own_wrappers(step)?;
        }
        self.advance_own_wrappers(step)
    }

    pub(crate) fn track_pool_writes<R: Read>(&mut self, step: &mut Step<'_, R>) {
        let packets = core::mem::take(&mut self.packets.held_changes);
        if self.pool.pool.is_none() {
            return;
        }
        for id in packets {
            if self.contact_book.members.held.contains_key(&id) {
                self.pool.review_soon(step.now.mono);
            } else {
                self.withdraw_wrappers(step, id);
            }
        }
        for at in 0..step.ready.writes.len() {
            match step.ready.writes[at] {
                Write::DropEnvelope(id) => self.withdraw_wrappers(step, id),
                Write::PutEnvelope(_)
                | Write::PutOutgoing(_)
                | Write::PutContact(_)
                | Write::PutRepairState { .. }
                | Write::PutOwnCards(_)
                | Write::Group(_) => self.pool.review_soon(step.now.mono),
                _ => {}
            }
        }
    }
}

fn write<R: Read>(step: &mut Step<'_, R>, write: PoolWrite) {
    step.write(Write::Pool(Box::new(write)));
}
