//! Deleting delivered envelopes and propagating their purge keys.

use std::collections::BTreeSet;

use tortalk_model::envelope::purge_hash;
use tortalk_model::limits::OFFERS_MAX;
use tortalk_model::{EnvelopeId, IdentityKey, PurgeKey};
use tortalk_wire::PurgeKeys;

use crate::delivery::remember_until;
use crate::input::LinkId;
use crate::links::Link;
use crate::mesh::Mesh;
use crate::step::Step;
use crate::store_read::Read;
use crate::store_write::{HeldEnvelope, Purpose, Write};

impl Mesh {
    /// Queues a purge key for the link's next batch. A peer that misses it wastes storage until the
    /// envelope expires.
    pub(crate) fn queue_purge(&mut self, link: LinkId, id: EnvelopeId, key: PurgeKey) {
        let accepted =
            self.links.get(&link).is_some_and(|l| self.contact_book.is_accepted(&l.peer.identity));
        if let Some(spread) = self.carrying.per_link.get_mut(&link).filter(|_| accepted)
            && spread.purges.len() < OFFERS_MAX
        {
            spread.purges.insert(id, key);
        }
    }

    /// Handles purge keys from a peer by deleting the matching envelopes.
    pub(crate) fn on_purge<R: Read>(
        &mut self,
        step: &mut Step<'_, R>,
        id: LinkId,
        keys: &PurgeKeys,
    ) -> Result<(), R::Error> {
        let Some(link) = self.links.get(&id) else { return Ok(()) };
        let peer = link.peer.identity;
        let spread = self.carrying.per_link.get_mut(&id);
        let in_budget = spread.is_some_and(|spread| spread.rate_limit.take(step.now.mono));
        // req: CAR-33
        if !in_budget {
            return Ok(());
        }
        let accepted = self.contact_book.is_accepted(&peer);
        // req: CAR-32
        if !accepted {
            return Ok(());
        }
        let mut gone = BTreeSet::new();
        for key in keys.as_slice() {
            // req: CAR-28, CAR-29
            for envelope_id in step.store.purged_by(&purge_hash(key))? {
                let Some(held) = step.envelope(&envelope_id)? else { continue };
                // req: CAR-30
                if matches!(held.purpose, Purpose::Message(_)) {
                    continue;
                }
                if gone.insert(envelope_id) {
                    self.purge(step, &held, key, Some(peer))?;
                }
            }
        }
        Ok(())
    }

    /// Deletes a delivered envelope and notifies its other holders.
    fn purge<R: Read>(
        &mut self,
        step: &mut Step<'_, R>,
        held: &HeldEnvelope,
        key: &PurgeKey,
        told_by: Option<IdentityKey>,
    ) -> Result<(), R::Error> {
        let envelope_id = held.envelope.id();
        let mut holders = step.store.handed_to(&envelope_id)?;
        // `contact` is the recipient of our own envelopes and the giver of carried ones.
        match held.purpose {
            Purpose::Carried => holders.push(held.contact),
            Purpose::Message(_) | Purpose::Receipt => holders.retain(|who| *who != held.contact),
        }
        // Keep the key only if another holder may need it later.
        if !holders.is_empty() {
            let until = remember_until(held.envelope.header().expires_at, step.now.wall);
            let purge_key = Some(key.clone());
            step.write(Write::Seen { envelope_id, until, purge_key });
        }
        // req: CAR-27, CAR-31
        for peer in holders.into_iter().filter(|who| Some(*who) != told_by) {
            let is_open = |link: &&Link| link.peer.identity == peer && link.exchanges_offers();
            let open = self.links.values().find(is_open).map(|link| link.id);
            match open {
                Some(link) => self.queue_purge(link, envelope_id, key.clone()),
                // req: CAR-35
                None => step.write(Write::OwePurge { peer, envelope_id }),
            }
        }
        if held.purpose == Purpose::Carried {
            self.carrying.usage.remove(&held.contact, held.envelope.as_bytes().len());
        }
        self.drop_envelope(step, envelope_id);
        Ok(())
    }

    /// Queues the purge keys that newly connected contacts have missed.
    pub(super) fn queue_owed_purges<R: Read>(
        &mut self,
        step: &mut Step<'_, R>,
    ) -> Result<(), R::Error> {
        for id in self.link_ids() {
            let Some(link) = self.links.get(&id) else { continue };
            let peer = link.peer.identity;
            let ready = link.takes_envelopes() && self.contact_book.is_accepted(&peer);
            let Some(spread) = self.carrying.per_link.get_mut(&id).filter(|_| ready) else {
                continue;
            };
            if !core::mem::take(&mut spread.owes_purges) {
                continue;
            }
            let owed = step.store.owed_purges(&peer, OFFERS_MAX)?;
            for (envelope_id, key) in owed {
                self.queue_purge(id, envelope_id, key);
                step.write(Write::PurgeTold { peer, envelope_id });
            }
        }
        Ok(())
    }

    /// Deletes one of our own envelopes that needs no further action.
    pub(crate) fn purge_own<R: Read>(
        &mut self,
        step: &mut Step<'_, R>,
        envelope_id: EnvelopeId,
    ) -> Result<(), R::Error> {
        let held = step.envelope(&envelope_id)?;
        match held.as_ref().and_then(|held| Some((held, held.purge_key.as_ref()?))) {
            Some((held, key)) => self.purge(step, held, key, None),
            None => {
                self.drop_envelope(step, envelope_id);
                Ok(())
            }
        }
    }
}
