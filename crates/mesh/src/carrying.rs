//! Store-and-forward: holding envelopes for others and giving copies to carriers
//! (spec/carrying.md).
//!
//! *Spreading* is handing an envelope to a peer other than its recipient. It has three steps: the
//! giver offers ids, the taker requests some of them, and the giver hands over one copy at a time,
//! lowering its `ttl` once the copy is stored.
//!
//! - `offering`: the giver's side, which sends `Have` and answers `Want`
//! - `wanting`: the taker's side, which answers `Have`
//! - `admission`: admission of envelopes to carry
//! - `purging`: deletion of delivered envelopes
//! - `drops`: the card drops that contacts hold for each other

mod admission;
mod drops;
mod offering;
mod purging;
mod wanting;

use core::time::Duration;
use std::collections::{BTreeMap, BTreeSet};

use tortalk_model::limits::{
    CARRY_BYTES_MAX, CARRY_ENVELOPES_MAX, CARRY_GIVERS, OFFERS_MAX, SPREAD_FRAMES_PER_S,
};
use tortalk_model::{EnvelopeId, IdentityKey, MonoMillis, PurgeKey};

use crate::input::LinkId;
use crate::links::Link;
use crate::mesh::Mesh;
use crate::rate_limit::TokenBucket;
use crate::step::Step;
use crate::store_read::{Carried, Read};
use crate::store_write::Write;

pub(crate) use admission::ForwardingMeta;
use wanting::Wants;

/// Minimum interval between batches of `Have` and `Purge` on one link, so that a burst of messages
/// does not exhaust the peer's rate limit.
const BUNDLE_INTERVAL: Duration = Duration::from_millis(100);

/// Store-and-forward state across all links.
#[derive(Default)]
pub(crate) struct Carrying {
    usage: CarryUsage,
    /// Per-link state.
    per_link: BTreeMap<LinkId, LinkSpread>,
    /// Unacknowledged spreads and their links.
    spreading: BTreeMap<EnvelopeId, LinkId>,
    /// Envelopes that a peer may be waiting for, to be served when the batch is settled.
    to_serve: BTreeSet<EnvelopeId>,
    wants: Wants,
    /// True if some of the peers' remembered offers may have become acceptable.
    is_review_due: bool,
    pub(crate) drops: drops::Drops,
}

/// Store-and-forward state of one link.
struct LinkSpread {
    /// Rate limit for incoming `Have`, `Want` and `Purge` frames.
    rate_limit: TokenBucket,
    /// True if the store may hold envelopes not yet offered on this link.
    backlog: bool,
    /// True if the store may hold purge keys owed to the peer.
    owes_purges: bool,
    /// Envelopes to offer.
    queue: BTreeSet<EnvelopeId>,
    /// Our offers on this link and their states.
    offered: BTreeMap<EnvelopeId, Offer>,
    /// Requested envelopes that are waiting for capacity.
    stalled: BTreeSet<EnvelopeId>,
    /// Time until which the peer asked to be given nothing to carry.
    retry_at: Option<MonoMillis>,
    /// The peer's offers that we have not requested yet.
    peer_offers: BTreeSet<EnvelopeId>,
    /// Purge keys to send to the peer.
    purges: BTreeMap<EnvelopeId, PurgeKey>,
    /// Earliest time for the next batch.
    bundle_at: MonoMillis,
}

/// State of one of our offers on a link.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
enum Offer {
    Offered,
    Wanted,
    /// The envelope was handed over, or must not be sent on this link.
    Done,
}

impl LinkSpread {
    fn new() -> Self {
        Self {
            rate_limit: TokenBucket::per_second(SPREAD_FRAMES_PER_S),
            backlog: false,
            owes_purges: false,
            queue: BTreeSet::new(),
            offered: BTreeMap::new(),
            stalled: BTreeSet::new(),
            retry_at: None,
            peer_offers: BTreeSet::new(),
            purges: BTreeMap::new(),
            bundle_at: MonoMillis(0),
        }
    }

    fn is_known(&self, id: &EnvelopeId) -> bool {
        self.queue.contains(id) || self.offered.contains_key(id)
    }

    // req: CAR-34
    fn has_capacity(&self) -> bool {
        self.queue.len() + self.offered.len() < OFFERS_MAX
    }

    fn wants(&self, id: &EnvelopeId) -> bool {
        self.offered.get(id) == Some(&Offer::Wanted)
    }

    /// Removes an envelope that is no longer held.
    fn forget(&mut self, id: &EnvelopeId) {
        self.queue.remove(id);
        self.offered.remove(id);
        self.stalled.remove(id);
    }

    fn has_bundle(&self) -> bool {
        self.backlog || self.owes_purges || !self.queue.is_empty() || !self.purges.is_empty()
    }
}

/// In-memory totals of carried envelopes per giver, so that quota checks need no store read.
#[derive(Default)]
struct CarryUsage {
    by_giver: BTreeMap<IdentityKey, Amount>,
    /// True if expired envelopes are being deleted and the totals must be reloaded afterwards.
    /// Until then they can only overestimate.
    stale: bool,
}

#[derive(Debug, Default, Clone, Copy)]
struct Amount {
    envelopes: u64,
    bytes: u64,
}

impl Amount {
    const fn plus(self, envelopes: u64, bytes: u64) -> Self {
        Self { envelopes: self.envelopes + envelopes, bytes: self.bytes + bytes }
    }

    const fn fits(self, envelopes_max: u64, bytes_max: u64) -> bool {
        self.envelopes <= envelopes_max && self.bytes <= bytes_max
    }
}

impl CarryUsage {
    fn from_totals(carried: Vec<Carried>) -> Self {
        let amount = |c: Carried| (c.giver, Amount { envelopes: c.envelopes, bytes: c.bytes });
        Self { by_giver: carried.into_iter().map(amount).collect(), stale: false }
    }

    /// Returns true if one more envelope from `giver` fits the quotas.
    fn fits(&self, giver: &IdentityKey, len: usize) -> bool {
        let bytes = len as u64;
        let amounts = self.by_giver.values();
        let all = amounts.fold(Amount::default(), |sum, of| sum.plus(of.envelopes, of.bytes));
        let one = self.by_giver.get(giver).copied().unwrap_or_default();
        all.plus(1, bytes).fits(CARRY_ENVELOPES_MAX, CARRY_BYTES_MAX)
            && one
                .plus(1, bytes)
                .fits(CARRY_ENVELOPES_MAX / CARRY_GIVERS, CARRY_BYTES_MAX / CARRY_GIVERS)
    }

    fn add(&mut self, giver: IdentityKey, len: usize) {
        let amount = self.by_giver.entry(giver).or_default();
        *amount = amount.plus(1, len as u64);
    }

    fn remove(&mut self, giver: &IdentityKey, len: usize) {
        if let Some(amount) = self.by_giver.get_mut(giver) {
            amount.envelopes = amount.envelopes.saturating_sub(1);
            amount.bytes = amount.bytes.saturating_sub(len as u64);
        }
    }
}

impl Carrying {
    pub(crate) fn load<R: Read>(store: &R) -> Result<Self, R::Error> {
        Ok(Self { usage: CarryUsage::from_totals(store.carried()?), ..Self::default() })
    }

    /// Marks the usage totals stale because expired envelopes are about to be deleted.
    pub(crate) fn mark_usage_stale(&mut self) {
        self.usage.stale = true;
    }

    /// Schedules a rescan for offers on all links, because more peers may now be eligible.
    pub(crate) fn rescan_offers(&mut self) {
        for spread in self.per_link.values_mut() {
            spread.backlog = true;
            let wanted = spread.offered.iter().filter(|(_, offer)| **offer == Offer::Wanted);
            self.to_serve.extend(wanted.map(|(id, _)| *id));
        }
    }

    /// Creates the state for a new link.
    pub(crate) fn add_link(&mut self, link: LinkId) {
        self.per_link.insert(link, LinkSpread::new());
    }

    /// Schedules offers and owed purge keys for a link whose peer has started to accept envelopes.
    pub(crate) fn rescan_offers_on(&mut self, link: LinkId) {
        if let Some(spread) = self.per_link.get_mut(&link) {
            (spread.backlog, spread.owes_purges) = (true, true);
        }
    }
}

impl Mesh {
    /// Queues offers and owed purge keys, once per batch of inputs. Must run before this batch's
    /// envelopes are created, since those are not in the store yet.
    pub(crate) fn queue_offers_and_purges<R: Read>(
        &mut self,
        step: &mut Step<'_, R>,
    ) -> Result<(), R::Error> {
        if self.carrying.usage.stale {
            self.carrying.usage = CarryUsage::from_totals(step.store.carried()?);
        }
        self.queue_owed_purges(step)?;
        self.queue_backlogs(step)
    }

    /// Second half of the per-batch work: requests and serves envelopes, and sends the queued
    /// offers and purge keys.
    pub(crate) fn spread<R: Read>(&mut self, step: &mut Step<'_, R>) -> Result<(), R::Error> {
        self.reconsider_offers(step)?;
        self.serve_wants(step)?;
        self.send_bundles(step)
    }

    /// Deletes a held envelope.
    pub(crate) fn drop_envelope<R: Read>(&mut self, step: &mut Step<'_, R>, id: EnvelopeId) {
        step.write(Write::DropEnvelope(id));
        self.relays.forget_envelope(&id);
        self.carrying.to_serve.remove(&id);
        self.links.forget_envelope(&id);
        self.carrying.per_link.values_mut().for_each(|spread| spread.forget(&id));
    }

    /// Runs any store-and-forward timers that are due.
    pub(crate) fn wake_carrying<R: Read>(&mut self, step: &mut Step<'_, R>) {
        let now = step.now.mono;
        for spread in self.carrying.per_link.values_mut() {
            if spread.retry_at.is_some_and(|at| now >= at) {
                spread.retry_at = None;
                self.carrying.to_serve.append(&mut spread.stalled);
            }
        }
        if self.links.wake_direct_first(now) {
            self.carrying.rescan_offers();
        }
        self.reassign_expired_wants(step);
    }

    /// Returns when [`Mesh::wake_carrying`] or a batch is next due.
    pub(crate) fn carrying_deadline(&self) -> MonoMillis {
        let links = self.links.values().filter_map(|link| {
            let spread = self.carrying.per_link.get(&link.id)?;
            let ready =
                link.takes_envelopes() && self.contact_book.is_accepted(&link.peer.identity);
            let bundle = (ready && spread.has_bundle()).then_some(spread.bundle_at);
            [bundle, spread.retry_at].into_iter().flatten().min()
        });
        let timers = [self.links.direct_first_deadline(), self.carrying.wants.deadline()];
        links.chain(timers.into_iter().flatten()).min().unwrap_or(MonoMillis(u64::MAX))
    }

    /// Returns true if envelopes may be handed over on `link`.
    fn takes_envelopes(&self, link: LinkId) -> bool {
        self.links.get(&link).is_some_and(Link::takes_envelopes)
    }

    /// Cleans up after a closed link and reschedules the transfers that were in flight on it.
    pub(crate) fn remove_carrying_link<R: Read>(&mut self, step: &mut Step<'_, R>, gone: LinkId) {
        self.carrying.per_link.remove(&gone);
        self.carrying.drops.remove_link(gone);
        let Carrying { spreading, to_serve, .. } = &mut self.carrying;
        spreading.retain(|id, link| {
            let stays = *link != gone;
            if !stays {
                to_serve.insert(*id);
            }
            stays
        });
        self.reassign_link_wants(step, gone);
    }
}
