//! The taker's side of spreading: choosing which offers to request, and from which peer.

use std::collections::{BTreeMap, VecDeque};

use tortalk_model::limits::{OFFERS_MAX, SPREAD_ENTRIES_MAX, WANT_LIFE};
use tortalk_model::{EnvelopeId, MonoMillis};
use tortalk_wire::{EnvelopeIds, Frame};

use super::Carrying;
use crate::input::LinkId;
use crate::links::Link;
use crate::mesh::Mesh;
use crate::ready::LinkAction;
use crate::step::Step;
use crate::store_read::Read;

/// Number of stale queue entries tolerated before compaction.
const QUEUE_SLACK: usize = 1024;
/// The offers remembered on a link to someone who is not accepted yet.
const STRANGER_OFFERS_MAX: usize = SPREAD_ENTRIES_MAX;

/// Envelopes that we requested and have not received yet.
#[derive(Default)]
pub(super) struct Wants {
    open: BTreeMap<EnvelopeId, Want>,
    /// Number of open requests per link.
    by_link: BTreeMap<LinkId, usize>,
    /// Requests in time order. An entry is stale unless it is also in `open`.
    queue: VecDeque<(MonoMillis, EnvelopeId)>,
}

#[derive(Debug, Clone, Copy)]
struct Want {
    link: LinkId,
    since: MonoMillis,
}

impl Wants {
    fn is_open(&self, id: &EnvelopeId) -> bool {
        self.open.contains_key(id)
    }

    fn count_for_link(&self, link: LinkId) -> usize {
        self.by_link.get(&link).copied().unwrap_or(0)
    }

    fn start(&mut self, id: EnvelopeId, link: LinkId, since: MonoMillis) {
        self.end(&id);
        self.open.insert(id, Want { link, since });
        *self.by_link.entry(link).or_default() += 1;
        if self.queue.len() > 2 * self.open.len() + QUEUE_SLACK {
            let open = &self.open;
            self.queue.retain(|(since, id)| open.get(id).is_some_and(|w| w.since == *since));
        }
        self.queue.push_back((since, id));
    }

    fn end(&mut self, id: &EnvelopeId) {
        let Some(want) = self.open.remove(id) else { return };
        if let Some(count) = self.by_link.get_mut(&want.link) {
            *count -= 1;
            if *count == 0 {
                self.by_link.remove(&want.link);
            }
        }
    }

    pub(super) fn deadline(&self) -> Option<MonoMillis> {
        self.queue.front().map(|(since, _)| *since + WANT_LIFE)
    }

    /// Removes and returns the requests that have timed out.
    fn expired(&mut self, now: MonoMillis) -> Vec<EnvelopeId> {
        let mut ids = Vec::new();
        while let Some((since, id)) = self.queue.front().copied()
            && now >= since + WANT_LIFE
        {
            self.queue.pop_front();
            if self.open.get(&id).is_some_and(|want| want.since == since) {
                self.end(&id);
                ids.push(id);
            }
        }
        ids
    }

    fn end_all_for_link(&mut self, gone: LinkId) -> Vec<EnvelopeId> {
        let ids: Vec<_> =
            self.open.iter().filter(|(_, want)| want.link == gone).map(|(id, _)| *id).collect();
        for id in &ids {
            self.end(id);
        }
        ids
    }
}

impl Carrying {
    /// Ends the request for an envelope that has arrived from any source.
    pub(crate) fn on_envelope_arrived(&mut self, id: &EnvelopeId) {
        self.wants.end(id);
        for spread in self.per_link.values_mut() {
            spread.peer_offers.remove(id);
        }
    }

    /// Schedules a review of the offers not requested so far, because the user now allows more.
    pub(crate) const fn review_peer_offers(&mut self) {
        self.is_review_due = true;
    }
}

impl Mesh {
    /// Handles the peer's offer of envelopes to carry.
    pub(crate) fn on_have<R: Read>(
        &mut self,
        step: &mut Step<'_, R>,
        id: LinkId,
        ids: &EnvelopeIds,
    ) -> Result<(), R::Error> {
        let spread = self.carrying.per_link.get_mut(&id);
        let in_budget = spread.is_some_and(|spread| spread.rate_limit.take(step.now.mono));
        // req: CAR-33
        if !in_budget {
            return Ok(());
        }
        self.consider_offers(step, id, ids.as_slice())
    }

    /// Considers the remembered offers again, if that is due.
    pub(super) fn reconsider_offers<R: Read>(
        &mut self,
        step: &mut Step<'_, R>,
    ) -> Result<(), R::Error> {
        if !core::mem::take(&mut self.carrying.is_review_due) {
            return Ok(());
        }
        for id in self.link_ids() {
            let Some(spread) = self.carrying.per_link.get_mut(&id) else { continue };
            let ids = Vec::from_iter(core::mem::take(&mut spread.peer_offers));
            self.consider_offers(step, id, &ids)?;
        }
        Ok(())
    }

    /// Requests the offered envelopes that can be carried now, and remembers those that have to
    /// wait, because the peer does not repeat an offer.
    fn consider_offers<R: Read>(
        &mut self,
        step: &mut Step<'_, R>,
        id: LinkId,
        ids: &[EnvelopeId],
    ) -> Result<(), R::Error> {
        // If this is a duplicate link, the surviving one repeats the offer.
        let link = self.links.get(&id).filter(|link| link.exchanges_offers());
        let Some(peer) = link.map(|link| link.peer.identity) else { return Ok(()) };
        if !self.contact_book.is_accepted(&peer) {
            if let Some(spread) = self.carrying.per_link.get_mut(&id) {
                let free = STRANGER_OFFERS_MAX.saturating_sub(spread.peer_offers.len());
                spread.peer_offers.extend(ids.iter().take(free));
            }
            return Ok(());
        }
        let room = self.carrying.usage.fits(&peer, 0);
        let mut wanted = Vec::new();
        for envelope_id in ids {
            // req: CAR-26
            if let Some(key) = step.store.purge_key(envelope_id)? {
                self.queue_purge(id, *envelope_id, key);
                continue;
            }
            let known = step.seen(envelope_id)? || step.holds(envelope_id)?;
            // req: CAR-12
            if known {
                continue;
            }
            let Some(spread) = self.carrying.per_link.get_mut(&id) else { break };
            let remembered = spread.peer_offers.len() + self.carrying.wants.count_for_link(id);
            // req: CAR-34
            if remembered >= OFFERS_MAX {
                continue;
            }
            if !room {
                continue;
            }
            // req: CAR-37
            if !self.config.carry {
                spread.peer_offers.insert(*envelope_id);
                continue;
            }
            // req: CAR-13
            if self.carrying.wants.is_open(envelope_id) {
                spread.peer_offers.insert(*envelope_id);
                continue;
            }
            self.carrying.wants.start(*envelope_id, id, step.now.mono);
            wanted.push(*envelope_id);
        }
        send_wants(step, id, wanted);
        Ok(())
    }

    /// Moves a closed link's open requests to other links.
    pub(super) fn reassign_link_wants<R: Read>(&mut self, step: &mut Step<'_, R>, gone: LinkId) {
        let ids = self.carrying.wants.end_all_for_link(gone);
        self.request_from_other_links(step, &ids);
    }

    /// Moves timed-out requests to other links.
    pub(super) fn reassign_expired_wants<R: Read>(&mut self, step: &mut Step<'_, R>) {
        let ids = self.carrying.wants.expired(step.now.mono);
        self.request_from_other_links(step, &ids);
    }

    /// Requests envelopes from other links that also offered them.
    // req: CAR-14
    fn request_from_other_links<R: Read>(&mut self, step: &mut Step<'_, R>, ids: &[EnvelopeId]) {
        // req: CAR-37
        if !self.config.carry {
            return;
        }
        let mut wanted: BTreeMap<LinkId, Vec<EnvelopeId>> = BTreeMap::new();
        let may_ask = |link: &Link| {
            link.exchanges_offers() && self.contact_book.is_accepted(&link.peer.identity)
        };
        for id in ids {
            let exchanges = |link: &LinkId| self.links.get(link).is_some_and(may_ask);
            let spreads = self.carrying.per_link.iter_mut().filter(|(link, _)| exchanges(link));
            // An offer is used once.
            let offered = spreads.map(|(link, spread)| (*link, spread.peer_offers.remove(id)));
            if let Some((link, _)) = offered.into_iter().find(|(_, offered)| *offered) {
                self.carrying.wants.start(*id, link, step.now.mono);
                wanted.entry(link).or_default().push(*id);
            }
        }
        for (link, ids) in wanted {
            send_wants(step, link, ids);
        }
    }
}

fn send_wants<R: Read>(step: &mut Step<'_, R>, link: LinkId, ids: Vec<EnvelopeId>) {
    for ids in ids.chunks(SPREAD_ENTRIES_MAX) {
        if let Ok(ids) = EnvelopeIds::new(ids.to_vec()) {
            step.ready.links.push(LinkAction::Send(link, Frame::Want(ids)));
        }
    }
}
