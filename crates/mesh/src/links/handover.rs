//! Handing envelopes over on links.

use std::collections::BTreeSet;

use tortalk_model::limits::UNACKED_BYTES_MAX;
use tortalk_model::{EnvelopeId, IdentityKey, MonoMillis};
use tortalk_wire::{EnvelopeBytes, Frame, Msg, Push, StampBytes};

use super::{Link, Links};
use crate::input::LinkId;
use crate::mesh::Mesh;
use crate::ready::LinkAction;
use crate::step::Step;
use crate::store_read::Read;
use crate::store_write::{HeldEnvelope, Purpose};

/// Page size for reading the ids of held envelopes.
const PAGE: usize = 512;

/// The kind of an envelope handover.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum HandoverKind {
    /// To its recipient.
    Direct,
    /// To a carrier, with this `ttl`.
    Spread {
        /// The `ttl` sent to the carrier.
        ttl: u8,
    },
}

/// An envelope that was handed over and is not yet acknowledged.
#[derive(Debug, Clone, Copy)]
pub(crate) struct Unacked {
    pub(crate) purpose: Purpose,
    len: usize,
    pub(crate) kind: HandoverKind,
}

/// The result of one backlog scan for a link.
#[derive(Default)]
struct BacklogBatch {
    /// Envelopes to hand over.
    ready: Vec<HeldEnvelope>,
    /// Envelopes for mailboxes that the peer has not proved. There may be many.
    unproved: Vec<EnvelopeId>,
}

impl Links {
    /// Hands a new envelope to its recipient immediately if a link is ready. Otherwise it is read
    /// from the store when a link comes up or has capacity.
    pub(crate) fn offer<R: Read>(&mut self, step: &mut Step<'_, R>, held: &HeldEnvelope) {
        let links = self.values_mut();
        let mut links: Vec<_> = links
            .filter(|link| link.peer.identity == held.contact && link.takes_envelopes())
            .collect();
        let ready = links.iter_mut().find(|link| {
            !link.backlog
                && link.retry_at.is_none()
                && link.has_proved_mailbox_of(held)
                && link.has_room(held)
        });
        match ready {
            Some(link) => link.hand_over(step, held, HandoverKind::Direct),
            None => links.iter_mut().for_each(|link| link.backlog = true),
        }
    }

    /// Marks the peer as ready to receive envelopes and returns its identity.
    pub(crate) fn record_pull(&mut self, id: LinkId, now: MonoMillis) -> Option<IdentityKey> {
        let link = self.get_mut(&id)?;
        link.pulled = true;
        link.pull_unanswered = true;
        link.backlog = true;
        link.ready_at.get_or_insert(now);
        Some(link.peer.identity)
    }

    /// Clears the backoff that a peer requested before it accepted us.
    pub(crate) fn clear_backoff_for(&mut self, identity: &IdentityKey) {
        for link in self.values_mut().filter(|link| link.peer.identity == *identity) {
            link.retry_at = None;
        }
    }

    /// Schedules a rescan of all envelopes held for this contact, including skipped ones.
    pub(crate) fn rescan_backlog_for(&mut self, identity: &IdentityKey) {
        for link in self.values_mut().filter(|link| link.peer.identity == *identity) {
            link.rescan_backlog();
        }
    }
}

impl Mesh {
    /// Handles the `Push` that starts the response to our pull. `count` is only an upper bound;
    /// `End` terminates the response.
    pub(crate) fn on_push<R: Read>(&mut self, step: &mut Step<'_, R>, id: LinkId, count: u32) {
        let Some(link) = self.links.get_mut(&id) else { return };
        let already_open = link.push_open.replace(count).is_some();
        // req: GSP-13
        if already_open {
            self.close_for_protocol_error(step, id);
        }
    }

    /// Handles the `End` that terminates the response to our pull.
    pub(crate) fn on_end<R: Read>(&mut self, step: &mut Step<'_, R>, id: LinkId) {
        let Some(link) = self.links.get_mut(&id) else { return };
        let was_open = link.push_open.take().is_some();
        // req: GSP-14
        if !was_open {
            self.close_for_protocol_error(step, id);
        }
    }

    /// Hands over as many stored envelopes as the link's window allows and answers its pull.
    /// Returns the ids of envelopes for unproved mailboxes.
    // req: GSP-59, GSP-60
    pub(crate) fn hand_over_backlog<R: Read>(
        &mut self,
        step: &mut Step<'_, R>,
        id: LinkId,
    ) -> Result<Vec<EnvelopeId>, R::Error> {
        let Some(link) = self.links.get(&id).filter(|link| link.takes_envelopes()) else {
            return Ok(Vec::new());
        };
        // A requester may receive the receipt for their contact request.
        let peer = link.peer.identity;
        let accepted =
            self.contact_book.may_link(&peer) || self.contact_book.request_of(&peer).is_some();
        let looks = accepted && link.backlog && link.retry_at.is_none();
        let BacklogBatch { ready, unproved } =
            if looks { self.read_backlog(step, id)? } else { BacklogBatch::default() };
        let Some(link) = self.links.get_mut(&id) else { return Ok(unproved) };
        let answer = core::mem::take(&mut link.pull_unanswered);
        if answer {
            let count = u32::try_from(ready.len()).unwrap_or(u32::MAX);
            step.ready.links.push(LinkAction::Send(id, Frame::Push(Push { count })));
        }
        for held in &ready {
            link.hand_over(step, held, HandoverKind::Direct);
        }
        if answer {
            step.ready.links.push(LinkAction::Send(id, Frame::End));
        }
        for held in &ready {
            self.links.direct_first(held, step.now.mono);
        }
        Ok(unproved)
    }

    /// Reads the peer's pending envelopes in store order until the window is full. Clears the
    /// link's backlog flag if none remain.
    fn read_backlog<R: Read>(
        &mut self,
        step: &Step<'_, R>,
        id: LinkId,
    ) -> Result<BacklogBatch, R::Error> {
        let mut batch = BacklogBatch::default();
        let Some(identity) = self.links.get(&id).map(|link| link.peer.identity) else {
            return Ok(batch);
        };
        // Skip envelopes in flight on another link to this peer.
        let links = self.links.values().filter(|link| link.peer.identity == identity);
        let on_its_way: BTreeSet<EnvelopeId> =
            links.flat_map(|link| link.unacked.keys().copied()).collect();
        let accepted = self.contact_book.is_accepted(&identity);
        let Some(link) = self.links.get_mut(&id) else { return Ok(batch) };
        let mut bytes = 0;
        let mut after = None;
        // Our own envelopes first, then those we carry for the peer's mailboxes. Strangers get no
        // carried envelopes, which would reveal our contacts.
        let proved = if accepted { link.proved.clone() } else { Vec::new() };
        let mut sources = core::iter::once(None).chain(proved.into_iter().map(Some));
        let mut source = sources.next().flatten();
        loop {
            if link.unacked.len() + batch.ready.len() >= link.unacked_max {
                return Ok(batch);
            }
            let page = match &source {
                None => step.store.pending_for(&identity, after, PAGE)?,
                // req: CAR-09
                Some(mailbox) => step.store.carried_for(mailbox, &identity, after, PAGE)?,
            };
            for envelope_id in &page {
                if on_its_way.contains(envelope_id) || link.skipped.contains(envelope_id) {
                    continue;
                }
                if self.contact_book.partings.contains_key(&identity)
                    && !self.contact_book.may_send(&identity, envelope_id)
                {
                    continue;
                }
                let Some(held) = step.envelope(envelope_id)? else { continue };
                // req: GSP-35
                if !link.has_proved_mailbox_of(&held) {
                    link.skipped.insert(*envelope_id);
                    batch.unproved.push(*envelope_id);
                    continue;
                }
                if !link.has_room_for(&held, batch.ready.len(), bytes) {
                    return Ok(batch);
                }
                bytes += held.envelope.as_bytes().len();
                batch.ready.push(held);
            }
            after = page.last().copied();
            if page.len() < PAGE {
                let Some(next) = sources.next() else {
                    link.backlog = false;
                    return Ok(batch);
                };
                (source, after) = (next, None);
            }
        }
    }
}

impl Link {
    /// Returns true if the peer has proved the envelope's mailbox.
    fn has_proved_mailbox_of(&self, held: &HeldEnvelope) -> bool {
        self.proved.contains(&held.envelope.header().mailbox)
    }

    pub(crate) fn has_room(&self, held: &HeldEnvelope) -> bool {
        self.has_room_for(held, 0, 0)
    }

    /// Returns true if `held` fits the window on top of `envelopes` and `bytes`.
    // req: GSP-16
    fn has_room_for(&self, held: &HeldEnvelope, envelopes: usize, bytes: usize) -> bool {
        let len = held.envelope.as_bytes().len();
        self.unacked.len() + envelopes < self.unacked_max
            && self.unacked_bytes + bytes + len <= UNACKED_BYTES_MAX
    }

    pub(crate) fn hand_over<R: Read>(
        &mut self,
        step: &mut Step<'_, R>,
        held: &HeldEnvelope,
        handing: HandoverKind,
    ) {
        let (purpose, len) = (held.purpose, held.envelope.as_bytes().len());
        self.unacked.insert(held.envelope.id(), Unacked { purpose, len, kind: handing });
        self.unacked_bytes += len;
        self.awaiting_ack_since.get_or_insert(step.now.mono);
        let (ttl, stamp) = match handing {
            // The recipient forwards nothing, so it needs neither (GSP-18).
            HandoverKind::Direct => (0, StampBytes::default()),
            HandoverKind::Spread { ttl } => {
                (ttl, StampBytes::try_from(&held.stamp[..]).unwrap_or_default())
            }
        };
        let msg = Msg { ttl, stamp, envelope: EnvelopeBytes::from(&held.envelope) };
        step.ready.links.push(LinkAction::Send(self.id, Frame::Msg(msg)));
    }

    /// Removes an answered envelope from the window, if it was outstanding.
    pub(crate) fn remove_unacked(&mut self, id: &EnvelopeId, now: MonoMillis) -> Option<Unacked> {
        let unacked = self.unacked.remove(id)?;
        self.unacked_bytes -= unacked.len;
        self.awaiting_ack_since = (!self.unacked.is_empty()).then_some(now);
        Some(unacked)
    }
}
