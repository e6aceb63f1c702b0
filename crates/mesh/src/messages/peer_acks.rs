//! Handling of peers' acknowledgements and their effect on messages.

use core::time::Duration;
use std::collections::BTreeSet;

use tortalk_model::{IdentityKey, MessageId, MonoMillis};
use tortalk_seal::BodyType;
use tortalk_wire::{Ack, AckResult, RefusalReason};

use crate::clocks::offset_ms;
use crate::delivery::{DeliveryState, RetryCause};
use crate::input::LinkId;
use crate::links::handover::{HandoverKind, Unacked};
use crate::mesh::Mesh;
use crate::ready::Event;
use crate::step::Step;
use crate::store_read::Read;
use crate::store_write::{Evidence, Purpose, Write};

/// Retry delay after a refusal that gives no hint.
const RETRY_AFTER_S: u32 = 60;
const RETRY_AFTER_S_MAX: u32 = 24 * 3600;

impl Mesh {
    /// Hands over stored envelopes on all links with capacity, and answers pulls.
    pub(crate) fn hand_over_backlogs<R: Read>(
        &mut self,
        step: &mut Step<'_, R>,
    ) -> Result<(), R::Error> {
        let ids = self.links.ids();
        let mut unproved = BTreeSet::new();
        for id in ids {
            unproved.extend(self.hand_over_backlog(step, id)?);
        }
        // Handle each once, even if several links to one user found it.
        for envelope_id in unproved {
            let Some(held) = step.envelope(&envelope_id)? else { continue };
            match held.purpose {
                Purpose::Message(message_id) => {
                    self.review_message(step, &message_id, RetryCause::Unproved)?;
                }
                // Receipts are never resealed (DLV-14).
                Purpose::Receipt if self.is_outdated(step.now, &held, BodyType::RECEIPT) => {
                    self.drop_envelope(step, envelope_id);
                }
                Purpose::Receipt | Purpose::Carried => {}
            }
        }
        Ok(())
    }

    /// Handles a peer's `Ack`.
    pub(crate) fn on_ack<R: Read>(
        &mut self,
        step: &mut Step<'_, R>,
        id: LinkId,
        ack: &Ack,
    ) -> Result<(), R::Error> {
        let Some(link) = self.links.get_mut(&id) else { return Ok(()) };
        let peer = link.peer.identity;
        // req: GSP-15
        let Some(unacked) = link.remove_unacked(&ack.id, step.now.mono) else { return Ok(()) };
        if let HandoverKind::Spread { .. } = unacked.kind {
            let acknowledged = !matches!(ack.result, AckResult::Refused(_));
            self.carrying.on_spread_answered(ack.id, acknowledged.then_some(id));
        }
        self.carrying.serve_stalled(id);
        match (ack.result, unacked.kind) {
            (AckResult::Stored | AckResult::Duplicate, _) => {
                self.on_stored_by_peer(step, peer, ack, unacked)
            }
            (AckResult::Refused(reason), HandoverKind::Direct) => {
                self.on_refused_by_recipient(step, id, ack, unacked.purpose, reason)
            }
            (AckResult::Refused(reason), HandoverKind::Spread { .. }) => {
                self.on_refused_by_carrier(step, id, ack, unacked.purpose, reason)
            }
        }
    }

    fn on_stored_by_peer<R: Read>(
        &mut self,
        step: &mut Step<'_, R>,
        peer: IdentityKey,
        ack: &Ack,
        unacked: Unacked,
    ) -> Result<(), R::Error> {
        let envelope_id = ack.id;
        step.write(Write::HandedOver { peer, envelope_id });
        if let (HandoverKind::Spread { ttl }, AckResult::Stored) = (unacked.kind, ack.result)
            && let Some(held) = step.envelope(&envelope_id)?
            && held.ttl > ttl
        {
            // req: CAR-05
            step.write(Write::SetTtl { envelope_id, ttl });
        }
        let message_id = match (unacked.purpose, unacked.kind) {
            (Purpose::Message(message_id), _) => message_id,
            // Nobody else needs the receipt now.
            (Purpose::Receipt, HandoverKind::Direct) => return self.purge_own(step, envelope_id),
            (Purpose::Receipt | Purpose::Carried, _) => return Ok(()),
        };
        if unacked.kind == HandoverKind::Direct {
            self.links.start_direct_first(envelope_id, step.now.mono);
        }
        self.record_handover(step, peer, message_id)
    }

    /// Records that a peer has stored a message's envelope.
    pub(crate) fn record_handover<R: Read>(
        &mut self,
        step: &mut Step<'_, R>,
        peer: IdentityKey,
        message_id: MessageId,
    ) -> Result<(), R::Error> {
        let Some(mut message) = step.outgoing(&message_id)? else { return Ok(()) };
        if DeliveryState::of(&message).is_final() {
            return Ok(());
        }
        self.messages.schedule_retry_after_ack(step, &message);
        let first = !message.evidence.iter().any(
            |evidence| matches!(evidence, Evidence::Handed { peer: other, .. } if *other == peer),
        );
        if first {
            let evidence = Evidence::Handed { peer, at: step.now.wall };
            step.add_evidence(&mut message, evidence);
        }
        Ok(())
    }

    fn on_refused_by_recipient<R: Read>(
        &mut self,
        step: &mut Step<'_, R>,
        id: LinkId,
        ack: &Ack,
        purpose: Purpose,
        reason: RefusalReason,
    ) -> Result<(), R::Error> {
        let Some(link) = self.links.get_mut(&id) else { return Ok(()) };
        if matches!(reason, RefusalReason::Busy | RefusalReason::Quota) {
            link.retry_at = Some(retry_at(step.now.mono, ack));
            link.backlog = true;
            return Ok(());
        }
        // It is retried on the next link, mailbox proof, card or timed retry.
        link.skipped.insert(ack.id);
        match (reason, purpose) {
            (RefusalReason::UnknownKey, Purpose::Message(message_id)) => {
                self.review_message(step, &message_id, RetryCause::Refused)?;
            }
            // Receipts are never resealed (DLV-14).
            (RefusalReason::UnknownKey | RefusalReason::Malformed, Purpose::Receipt) => {
                self.drop_envelope(step, ack.id);
            }
            _ => {}
        }
        Ok(())
    }

    /// Handles a carrier's refusal. Claims about the contents are ignored, since a carrier cannot
    /// open the envelope.
    fn on_refused_by_carrier<R: Read>(
        &mut self,
        step: &mut Step<'_, R>,
        id: LinkId,
        ack: &Ack,
        purpose: Purpose,
        reason: RefusalReason,
    ) -> Result<(), R::Error> {
        let Some(contact) = self.links.get(&id).map(|link| link.peer.identity) else {
            return Ok(());
        };
        match (reason, purpose) {
            (RefusalReason::Busy | RefusalReason::Quota, _) => {
                self.carrying.defer_spread(id, ack.id, retry_at(step.now.mono, ack));
            }
            (RefusalReason::Expired, Purpose::Message(message_id)) => {
                let offset_ms = offset_ms(ack.now, step.now.wall);
                step.ready.events.push(Event::ClockDiffers { contact, offset_ms });
                self.reseal_for_carrier_clock(step, &message_id, &ack.id, ack.now)?;
            }
            (RefusalReason::Expired, _) if let Some(held) = step.envelope(&ack.id)? => {
                self.contact_book.members.record_expiry_refusal(&held.envelope, ack.now, step.now);
            }
            _ => {}
        }
        Ok(())
    }
}

/// Returns the retry time for a refusal's hint.
fn retry_at(now: MonoMillis, ack: &Ack) -> MonoMillis {
    let seconds = match ack.retry_after_s {
        0 => RETRY_AFTER_S,
        hint => hint.min(RETRY_AFTER_S_MAX),
    };
    now + Duration::from_secs(u64::from(seconds))
}
