//! Admission of envelopes to carry: the checks of spec/carrying.md section 5.

use tortalk_model::limits::{CARRY_AHEAD_MAX, EXPIRY_TOLERANCE, TTL_MAX};
use tortalk_model::{Envelope, IdentityKey};
use tortalk_wire::{Msg, RefusalReason};

use crate::input::LinkId;
use crate::mesh::Mesh;
use crate::step::Step;
use crate::store_read::Read;
use crate::store_write::{HeldEnvelope, Purpose, Write};
use crate::verdict::Verdict;

/// Retry delay for a giver that has exhausted its quota.
const QUOTA_RETRY_AFTER_S: u32 = 600;

impl Mesh {
    /// Handles an envelope from an accepted contact for a mailbox that is not ours.
    pub(crate) fn carry<R: Read>(
        &mut self,
        step: &mut Step<'_, R>,
        id: LinkId,
        giver: IdentityKey,
        envelope: &Envelope,
        beside: &ForwardingMeta,
    ) -> Result<Verdict, R::Error> {
        let envelope_id = envelope.id();
        // req: CAR-23
        let ttl = beside.ttl.min(TTL_MAX);
        if let Some(held) = step.envelope(&envelope_id)? {
            // A malicious peer must not suppress spreading by sending a low `ttl` first.
            // req: CAR-19
            if held.purpose == Purpose::Carried && ttl > held.ttl {
                step.write(Write::SetTtl { envelope_id, ttl });
                self.carrying.reoffer(envelope_id);
            }
            return Ok(Verdict::DUPLICATE);
        }
        if step.seen(&envelope_id)? {
            // req: CAR-26
            if let Some(key) = step.store.purge_key(&envelope_id)? {
                self.queue_purge(id, envelope_id, key);
            }
            return Ok(Verdict::DUPLICATE);
        }
        // req: CAR-37
        if !self.config.carry {
            return Ok(Verdict::refused(RefusalReason::NotForMe));
        }
        let (expires_at, now) = (envelope.header().expires_at, step.now.wall);
        // req: CAR-20
        if expires_at < now.saturating_sub(EXPIRY_TOLERANCE) {
            return Ok(Verdict::refused(RefusalReason::Expired));
        }
        // req: CAR-21
        if expires_at > now.saturating_add(CARRY_AHEAD_MAX) {
            return Ok(Verdict::refused(RefusalReason::Expired));
        }
        let len = envelope.as_bytes().len();
        // req: CAR-22
        if !self.carrying.usage.fits(&giver, len) {
            return Ok(Verdict::refused_for(RefusalReason::Quota, QUOTA_RETRY_AFTER_S));
        }
        let held = HeldEnvelope {
            envelope: envelope.clone(),
            contact: giver,
            purpose: Purpose::Carried,
            ttl,
            stamp: beside.stamp.clone(),
            purge_key: None,
        };
        self.carrying.usage.add(giver, len);
        step.write(Write::PutEnvelope(Box::new(held.clone())));
        for link in self.links.values_mut() {
            // The recipient may be connected.
            link.backlog |= link.proved.contains(&envelope.header().mailbox);
        }
        self.offer_to_carriers(&held, step.now.mono);
        self.deposit_at_relays(&held, step.now.mono);
        Ok(Verdict::STORED)
    }
}

/// The `ttl` and stamp that accompany an envelope.
pub(crate) struct ForwardingMeta {
    ttl: u8,
    stamp: Vec<u8>,
}

impl ForwardingMeta {
    pub(crate) fn of(msg: &Msg) -> Self {
        Self { ttl: msg.ttl, stamp: msg.stamp.to_vec() }
    }
}
