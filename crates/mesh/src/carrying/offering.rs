//! The giver's side of spreading: offering envelopes and handing out copies.

use tortalk_model::entropy::{self, Entropy};
use tortalk_model::limits::SPREAD_ENTRIES_MAX;
use tortalk_model::limits::reach::LATE_CARRIERS_MAX;
use tortalk_model::{EnvelopeId, IdentityKey, MonoMillis};
use tortalk_wire::{EnvelopeIds, Frame, PurgeKeys};

use super::{BUNDLE_INTERVAL, Carrying, Offer};
use crate::input::LinkId;
use crate::links::Link;
use crate::links::handover::HandoverKind;
use crate::mesh::Mesh;
use crate::ready::LinkAction;
use crate::step::Step;
use crate::store_read::Read;
use crate::store_write::{HeldEnvelope, Purpose};

/// Page size for reading the ids of held envelopes.
const PAGE: usize = 512;
/// Maximum stalled envelopes retried each time capacity becomes available.
const STALLED_RETRIES_MAX: usize = 16;

impl Carrying {
    /// Handles the peer's request for offered envelopes.
    pub(crate) fn on_want<R: Read>(&mut self, step: &Step<'_, R>, id: LinkId, ids: &EnvelopeIds) {
        let Some(spread) = self.per_link.get_mut(&id) else { return };
        let in_budget = spread.rate_limit.take(step.now.mono);
        // req: CAR-33
        if !in_budget {
            return;
        }
        for envelope_id in ids.as_slice() {
            let offer = spread.offered.get_mut(envelope_id);
            // req: CAR-07, CAR-08
            let Some(offer) = offer.filter(|offer| **offer == Offer::Offered) else { continue };
            *offer = Offer::Wanted;
            self.to_serve.insert(*envelope_id);
        }
    }

    /// Completes a spread, so that the next requester can get a copy.
    pub(crate) fn on_spread_answered(&mut self, id: EnvelopeId, acknowledged_on: Option<LinkId>) {
        self.spreading.remove(&id);
        self.to_serve.insert(id);
        // From now on the store records that the peer has it.
        if let Some(spread) = acknowledged_on.and_then(|link| self.per_link.get_mut(&link)) {
            spread.offered.remove(&id);
        }
    }

    /// Defers a spread because the peer accepts nothing to carry until `at`.
    pub(crate) fn defer_spread(&mut self, link: LinkId, id: EnvelopeId, at: MonoMillis) {
        if let Some(spread) = self.per_link.get_mut(&link) {
            spread.retry_at = Some(at);
            spread.offered.insert(id, Offer::Wanted);
            spread.stalled.insert(id);
        }
    }

    /// Requeues stalled envelopes when a link has capacity again.
    pub(crate) fn serve_stalled(&mut self, link: LinkId) {
        let Some(spread) = self.per_link.get_mut(&link) else { return };
        if spread.retry_at.is_some() {
            return;
        }
        for _ in 0..STALLED_RETRIES_MAX {
            let Some(id) = spread.stalled.pop_first() else { return };
            self.to_serve.insert(id);
        }
    }

    /// Reoffers an envelope whose copy allowance has increased.
    pub(crate) fn reoffer(&mut self, id: EnvelopeId) {
        self.to_serve.insert(id);
        self.per_link.values_mut().for_each(|spread| spread.backlog = true);
    }
}

impl Mesh {
    /// Offers a new envelope to every eligible carrier.
    pub(crate) fn offer_to_carriers(&mut self, held: &HeldEnvelope, now: MonoMillis) {
        let id = held.envelope.id();
        for link_id in self.link_ids() {
            let may = self.may_spread(held, link_id, now) && self.takes_envelopes(link_id);
            if let Some(spread) = self.carrying.per_link.get_mut(&link_id).filter(|_| may)
                && !spread.is_known(&id)
            {
                if spread.has_capacity() {
                    spread.queue.insert(id);
                } else {
                    spread.backlog = true;
                }
            }
        }
    }

    /// Returns true if `peer` is eligible as a carrier.
    fn may_carry(&self, peer: &IdentityKey) -> bool {
        self.contact_book.is_accepted(peer)
    }

    /// Returns true if the peer of `link` may be given this envelope to carry.
    fn may_spread(&self, held: &HeldEnvelope, link: LinkId, now: MonoMillis) -> bool {
        let Some(link) = self.links.get(&link) else { return false };
        let peer = link.peer.identity;
        // req: CAR-02
        if !self.may_carry(&peer) {
            return false;
        }
        // req: CAR-03
        if held.ttl == 0 && !self.gives_late_copy(held, link.id) {
            return false;
        }
        // `contact` is the recipient of our own envelopes and the giver of carried ones.
        // req: CAR-06
        if held.contact == peer {
            return false;
        }
        let mailbox = held.envelope.header().mailbox;
        let card = self.contact_book.get(&peer).and_then(|known| known.card.as_ref());
        let is_recipient = link.proved.contains(&mailbox)
            || card.is_some_and(|card| card.contact_mailbox() == Some(mailbox));
        // Never spread our own envelopes to a blocked recipient.
        let welcome = held.purpose == Purpose::Carried
            || self.contact_book.may_send(&held.contact, &held.envelope.id());
        if is_recipient || !welcome {
            return false;
        }
        // req: CAR-15
        if !self.links.may_send_indirectly(held, now) {
            return false;
        }
        true
    }

    /// Returns true if we give out this envelope although its `ttl` is used up.
    fn gives_late_copy(&self, held: &HeldEnvelope, link: LinkId) -> bool {
        // Anyone who has seen the invite knows whose intro mailbox it is.
        // req: CAR-45
        if held.is_for_stranger() && !self.carrying.drops.has_found(link, &held.contact) {
            return false;
        }
        // req: CAR-38
        held.purpose != Purpose::Carried && !self.has_working_relay(&held.contact)
    }

    /// Scans the store for envelopes not yet offered on each link.
    pub(super) fn queue_backlogs<R: Read>(
        &mut self,
        step: &mut Step<'_, R>,
    ) -> Result<(), R::Error> {
        for id in self.link_ids() {
            let Some(link) = self.links.get(&id).filter(|link| link.takes_envelopes()) else {
                continue;
            };
            let peer = link.peer.identity;
            let Some(spread) = self.carrying.per_link.get_mut(&id) else { continue };
            // Skip the scan if the offer table is full.
            if !core::mem::take(&mut spread.backlog) || !spread.has_capacity() {
                continue;
            }
            // req: CAR-02
            if !self.may_carry(&peer) {
                continue;
            }
            for read in [R::to_spread, R::to_spread_late] {
                let mut after = None;
                loop {
                    let page = read(step.store, &peer, after, PAGE)?;
                    if !self.queue_page(step, id, &page)? || page.len() < PAGE {
                        break;
                    }
                    after = page.last().copied();
                }
            }
        }
        Ok(())
    }

    /// Queues the eligible envelopes in `page`. Returns true if there is room for more.
    fn queue_page<R: Read>(
        &mut self,
        step: &Step<'_, R>,
        id: LinkId,
        page: &[EnvelopeId],
    ) -> Result<bool, R::Error> {
        for envelope_id in page {
            let Some(spread) = self.carrying.per_link.get(&id) else { return Ok(false) };
            if spread.is_known(envelope_id) {
                continue;
            }
            if !spread.has_capacity() {
                return Ok(false);
            }
            let Some(held) = step.envelope(envelope_id)? else { continue };
            if self.may_spread(&held, id, step.now.mono)
                && has_copies_left(step, &held)?
                && let Some(spread) = self.carrying.per_link.get_mut(&id)
            {
                spread.queue.insert(*envelope_id);
            }
        }
        Ok(true)
    }

    /// Sends each link its queued offers and purge keys.
    pub(super) fn send_bundles<R: Read>(&mut self, step: &mut Step<'_, R>) -> Result<(), R::Error> {
        let now = step.now.mono;
        for id in self.link_ids() {
            let Some(link) = self.links.get(&id) else { continue };
            // req: CAR-02
            if !self.may_carry(&link.peer.identity) {
                continue;
            }
            let takes = link.takes_envelopes();
            let Some(spread) = self.carrying.per_link.get_mut(&id).filter(|_| takes) else {
                continue;
            };
            if now < spread.bundle_at {
                continue;
            }
            let mut ids = Vec::new();
            while ids.len() < SPREAD_ENTRIES_MAX
                && let Some(envelope_id) = spread.queue.pop_first()
            {
                // Skip envelopes that have expired in the meantime.
                // req: CAR-11
                if step.holds(&envelope_id)? {
                    spread.offered.insert(envelope_id, Offer::Offered);
                    ids.push(envelope_id);
                }
            }
            let mut keys = Vec::new();
            while keys.len() < SPREAD_ENTRIES_MAX
                && let Some((_, key)) = spread.purges.pop_first()
            {
                keys.push(key);
            }
            if !(ids.is_empty() && keys.is_empty()) {
                spread.bundle_at = now + BUNDLE_INTERVAL;
            }
            if let Ok(ids) = EnvelopeIds::new(ids) {
                step.ready.links.push(LinkAction::Send(id, Frame::Have(ids)));
            }
            if let Ok(keys) = PurgeKeys::new(keys) {
                step.ready.links.push(LinkAction::Send(id, Frame::Purge(keys)));
            }
        }
        Ok(())
    }

    /// Hands out copies of requested envelopes, each to one link at a time.
    pub(super) fn serve_wants<R: Read>(&mut self, step: &mut Step<'_, R>) -> Result<(), R::Error> {
        for envelope_id in core::mem::take(&mut self.carrying.to_serve) {
            let on_its_way = self.carrying.spreading.contains_key(&envelope_id);
            // req: CAR-10
            if on_its_way {
                continue;
            }
            let wanting =
                self.carrying.per_link.iter().filter(|(_, spread)| spread.wants(&envelope_id));
            let mut links: Vec<LinkId> = wanting.map(|(link, _)| *link).collect();
            if links.is_empty() {
                continue;
            }
            let Some(held) = step.envelope(&envelope_id)? else { continue };
            if !has_copies_left(step, &held)? {
                continue;
            }
            // req: CAR-36
            shuffle(&mut links, &mut *self.entropy);
            for id in links {
                if !self.may_spread(&held, id, step.now.mono) {
                    continue;
                }
                let Some(link) = self.links.get_mut(&id).filter(|link| link.takes_envelopes())
                else {
                    continue;
                };
                let Some(spread) = self.carrying.per_link.get_mut(&id) else { continue };
                if spread.retry_at.is_some() || !link.has_room(&held) {
                    spread.stalled.insert(envelope_id);
                    continue;
                }
                // req: CAR-04
                let ttl = held.ttl.saturating_sub(1);
                link.hand_over(step, &held, HandoverKind::Spread { ttl });
                spread.offered.insert(envelope_id, Offer::Done);
                self.carrying.spreading.insert(envelope_id, id);
                break;
            }
        }
        Ok(())
    }

    pub(super) fn link_ids(&self) -> Vec<LinkId> {
        self.links.values().filter(|link| !link.is_closing()).map(|link| link.id).collect()
    }
}

impl Link {
    /// Returns true if envelopes may be offered or requested on this link.
    pub(super) const fn exchanges_offers(&self) -> bool {
        !self.is_retired()
    }
}

// req: CAR-38
fn has_copies_left<R: Read>(step: &Step<'_, R>, held: &HeldEnvelope) -> Result<bool, R::Error> {
    Ok(held.ttl > 0 || step.store.handed_to(&held.envelope.id())?.len() < LATE_CARRIERS_MAX)
}

pub(super) fn shuffle<T>(items: &mut [T], entropy: &mut dyn Entropy) {
    for last in (1..items.len()).rev() {
        let random = u64::from_be_bytes(entropy::array(entropy));
        // The modulo bias of a 64-bit value is negligible here.
        let other = usize::try_from(random % (last as u64 + 1)).unwrap_or(last);
        items.swap(last, other);
    }
}
