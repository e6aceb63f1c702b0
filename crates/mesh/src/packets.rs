//! The packet service of groups (spec/groups.md): it seals and routes bytes that it does not read.
//!
//! A packet has no message, receipt or retry. On a link it is not even held, because its sender can
//! build it again.

mod own_card;
mod routes;

use core::time::Duration;
use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;
use tortalk_keys::invite::GroupLink;

use tortalk_keys::card::{Card, CardKind};
use tortalk_keys::member_card::MemberCard;
use tortalk_model::limits::groups::REPAIR_INTERVAL;
use tortalk_model::{Envelope, EnvelopeId, IdentityKey, MailboxKey, MonoMillis, Now, UnixMillis};
use tortalk_records::PacketRoute;
use tortalk_seal::{Body, OpenedMessage};
use tortalk_wire::{Ack, AckResult};

use crate::delivery::remember_until;
use crate::rate_limit::TokenBucket;
use crate::step::Step;
use crate::{LinkId, Mesh, Read, Ready, Write};

/// The envelopes whose ids are remembered per day. A repeated packet does no harm.
const REMEMBERED_PER_DAY: u64 = 16_384;

/// An event of the packet service.
#[non_exhaustive]
pub enum PacketNews {
    /// A packet has arrived from this sender, who may be anybody but a blocked person outside our
    /// groups.
    Received(IdentityKey, Vec<u8>),
    /// This recipient, or their relay, has taken a packet.
    Taken(IdentityKey, EnvelopeId),
    /// A packet on a link was refused, or the link has closed.
    Lost(IdentityKey, EnvelopeId),
    /// A held packet is gone, because a new one gets an expiry or a relay that works.
    Outdated(IdentityKey, EnvelopeId),
    /// A link with this person is ready or has closed, or another route may have opened.
    LinkChanged(IdentityKey),
    /// A drop held this card.
    Card(Box<MemberCard>),
    /// The `sent_at` of the packet that is [`Self::Received`] next.
    Dated(UnixMillis),
    /// A relay has held an envelope for a key that is gone. The next member card is a new one.
    Unopened,
    /// A packet for this person is held, and none of their relays works.
    Delayed(IdentityKey),
}

pub(crate) struct Packets {
    pub(crate) news: Vec<PacketNews>,
    unacked: BTreeMap<EnvelopeId, (IdentityKey, LinkId)>,
    /// The ready links, as last reported.
    links: BTreeSet<(IdentityKey, LinkId)>,
    remembered: TokenBucket,
    /// The intro mailbox from which the member mailbox in use derives.
    intro_mailbox: Option<MailboxKey>,
    /// True if a relay has lost the member mailbox since the card was signed.
    pub(crate) is_mailbox_lost: bool,
    /// The earliest time to answer more envelopes without a key, which any member can send.
    repairs_from: MonoMillis,
    /// The packets that were held or withdrawn since the last batch, in steps of their own.
    pub(crate) held_changes: Vec<EnvelopeId>,
}

impl Default for Packets {
    fn default() -> Self {
        let remembered = TokenBucket::per(Duration::from_secs(24 * 3600), REMEMBERED_PER_DAY);
        Self {
            news: Vec::new(),
            unacked: BTreeMap::new(),
            links: BTreeSet::new(),
            remembered,
            intro_mailbox: None,
            is_mailbox_lost: false,
            repairs_from: MonoMillis(0),
            held_changes: Vec::new(),
        }
    }
}

impl Mesh {
    /// Supplies the known member cards, and the current members of our groups.
    pub fn set_members(
        &mut self,
        cards: BTreeMap<IdentityKey, Arc<MemberCard>>,
        fellows: BTreeSet<IdentityKey>,
    ) {
        let book = &mut self.contact_book;
        for person in Vec::from_iter(book.members.fellows.union(&fellows).copied()) {
            let before = book.members.fellow_card(&person).map(|card| card.seq);
            let after =
                cards.get(&person).filter(|_| fellows.contains(&person)).map(|card| card.seq);
            if before != after && book.is_known_by_identity(&person) {
                book.members.changed_routes.insert(person, before.and(after).is_some());
            }
        }
        (book.members.cards, book.members.fellows) = (cards, fellows);
    }

    /// Sets if the user takes contact requests through groups. The next member card says so.
    pub const fn set_member_requests(&mut self, takes_requests: bool) {
        self.contact_book.members.refuses_requests = !takes_requests;
    }

    /// Returns the value of [`Self::set_member_requests`], which is true at first.
    pub const fn takes_member_requests(&self) -> bool {
        !self.contact_book.members.refuses_requests
    }

    /// Supplies the links with which the user asks to join groups.
    pub fn set_join_links<'a>(&mut self, links: impl Iterator<Item = &'a GroupLink>) {
        let before = core::mem::take(&mut self.contact_book.members.admins);
        for link in links {
            let known = before.get(&link.admin).filter(|(old, _)| {
                (old.intro_mailbox, &old.relays) == (link.intro_mailbox, &link.relays)
            });
            if known.is_none() {
                self.relays.forget_admin_fetch(link.admin);
                self.carrying.drops.rescan();
            }
            self.contact_book
                .members
                .admins
                .insert(link.admin, (link.clone(), known.and_then(|(_, card)| card.clone())));
        }
    }

    /// Takes the intro card of an admin whom the user asks to join, if it is that of their link.
    pub(crate) fn learn_admin_card(&mut self, card: &Card) {
        if let Some((link, known)) = self.contact_book.members.admins.get_mut(&card.identity())
            && (card.kind(), card.intro_mailbox()) == (CardKind::Intro, link.intro_mailbox)
            && known.as_ref().is_none_or(|old| card.supersedes(old))
        {
            *known = Some(card.clone());
            self.packets.news.push(PacketNews::LinkChanged(link.admin));
        }
    }

    /// Returns the links that are ready for packets, as of the last [`Self::take_packet_news`].
    pub fn packet_links(&self) -> impl Iterator<Item = (IdentityKey, LinkId)> + Clone {
        self.packets.links.iter().copied()
    }

    /// Returns the events since the last call. The driver handles them before it commits, because
    /// the commit acknowledges the packets.
    pub fn take_packet_news(&mut self, now: Now) -> Vec<PacketNews> {
        let mut news = Vec::new();
        if self.contact_book.members.own.is_some() {
            let ready = self.links.values().filter(|link| self.destination_on(link, now).is_some());
            let ready = BTreeSet::from_iter(ready.map(|link| (link.peer.identity, link.id)));
            news.extend(
                ready
                    .symmetric_difference(&self.packets.links)
                    .map(|(peer, _)| PacketNews::LinkChanged(*peer)),
            );
            self.packets.links = ready;
            // req: GKY-13
            if self.packets.repairs_from <= now.mono
                && core::mem::take(&mut self.contact_book.members.has_unopened)
            {
                self.packets.is_mailbox_lost = true;
                self.packets.repairs_from = now.mono + REPAIR_INTERVAL;
                news.push(PacketNews::Unopened);
            }
        }
        let lost = self.packets.unacked.extract_if(.., |_, (_, link)| {
            self.links.get(link).is_none() && !self.links.invites.links.contains_key(link)
        });
        // Another link may have replaced it, and has been reported before.
        lost.flat_map(|(id, (to, _))| [PacketNews::Lost(to, id), PacketNews::LinkChanged(to)])
            .chain(news)
            .chain(self.packets.news.drain(..))
            .collect()
    }

    /// Returns true if [`Self::take_packet_news`] has something that no input will bring up.
    pub const fn has_packet_news(&self) -> bool {
        !self.packets.news.is_empty()
    }

    /// Continues the delivery of a packet that an earlier run has held.
    pub fn resume_packet(&mut self, to: IdentityKey, id: EnvelopeId) {
        self.contact_book.members.held.insert(id, to);
        self.relays.queue_store_scan(to);
    }

    /// Leaves a held packet to links and carriers. When a relay could take it, it is given up as
    /// [`PacketNews::Outdated`].
    pub fn keep_from_relays(&mut self, id: EnvelopeId) {
        self.contact_book.members.kept_from_relays.insert(id);
    }

    /// Deletes a held packet, and has its carriers delete it.
    ///
    /// # Errors
    /// See [`Mesh::handle`].
    pub fn withdraw_packet<R: Read>(
        &mut self,
        id: EnvelopeId,
        now: Now,
        store: &R,
    ) -> Result<Ready, R::Error> {
        let mut step = Step::new(now, store);
        if self.contact_book.members.held.remove(&id).is_some() {
            self.purge_own(&mut step, id)?;
            self.packets.held_changes.push(id);
        }
        Ok(step.ready)
    }

    /// Hands up a packet.
    pub(crate) fn receive_packet<R: Read>(
        &mut self,
        step: &mut Step<'_, R>,
        envelope: &Envelope,
        opened: &OpenedMessage,
    ) {
        let (sender, Body::Group(packet)) = (opened.sender(), opened.body()) else { return };
        if !self.contact_book.is_blocked(&sender)
            || self.contact_book.members.fellows.contains(&sender)
        {
            self.packets.news.push(PacketNews::Dated(opened.sent_at()));
            self.packets.news.push(PacketNews::Received(sender, packet.clone()));
            self.relays.on_contact_active(&sender, step.now.mono);
        }
        if self.packets.remembered.take(step.now.mono) {
            let until = remember_until(envelope.header().expires_at, step.now.wall);
            step.write(Write::Seen {
                envelope_id: envelope.id(),
                until,
                purge_key: Some(opened.purge_key().clone()),
            });
        }
    }

    /// Handles an acknowledgement and returns true, if it is that of a packet which is not held.
    pub(crate) fn on_packet_ack(&mut self, id: LinkId, ack: &Ack, now: MonoMillis) -> bool {
        let sent = self.packets.unacked.get(&ack.id).filter(|(_, link)| *link == id);
        let Some(&(to, _)) = sent else { return false };
        self.packets.unacked.remove(&ack.id);
        if let Some(link) = self.links.get_mut(&id) {
            link.remove_unacked(&ack.id, now);
            self.carrying.serve_stalled(id);
        }
        self.packets.news.push(match ack.result {
            AckResult::Refused(_) => PacketNews::Lost(to, ack.id),
            _ => PacketNews::Taken(to, ack.id),
        });
        true
    }

    /// Gives up the held packets that no relay can take, if a new one would have a relay.
    // req: GRP-43
    pub(crate) fn reroute_packets(&mut self, now: Now, is_selected: impl Fn(&IdentityKey) -> bool) {
        let stranded = self.contact_book.members.held.iter().filter(|(id, to)| {
            is_selected(to)
                && !self.relays.can_deposit(id)
                && self.packet_route(to, now) == PacketRoute::Relay
        });
        let stranded = Vec::from_iter(stranded.map(|(id, _)| *id));
        self.contact_book.members.outdated.extend(stranded);
    }

    /// Reports the held packets that are left to carriers, after a relay has failed.
    pub(crate) fn report_delayed_packets(&mut self, now: Now) {
        let held = self.contact_book.members.held.values();
        let delayed = held.filter(|to| self.packet_route(to, now) == PacketRoute::Deferred);
        let delayed = BTreeSet::from_iter(delayed.copied());
        self.packets.news.extend(delayed.into_iter().map(PacketNews::Delayed));
    }

    /// Reports the held packets whose delivery this step has ended.
    pub(crate) fn track_packet_writes<R: Read>(&mut self, step: &mut Step<'_, R>) {
        let changed = step.ready.writes.iter().filter_map(|write| match write {
            Write::PutContact(contact) => Some(contact.identity),
            _ => None,
        });
        let changed = BTreeSet::from_iter(changed);
        if !changed.is_empty() {
            self.reroute_packets(step.now, |to| changed.contains(to));
        }
        for id in core::mem::take(&mut self.contact_book.members.outdated) {
            if let Some(to) = self.contact_book.members.held.remove(&id) {
                self.drop_envelope(step, id);
                self.packets.news.push(PacketNews::Outdated(to, id));
            }
        }
        let members = &mut self.contact_book.members;
        members.kept_from_relays.retain(|id| members.held.contains_key(id));
        for at in 0..step.ready.writes.len() {
            // After a restore, a contact has no route until their card is checked (REQ-51).
            if let Write::PutRepairState { contact, .. } = step.ready.writes[at]
                && self.contact_book.members.own.is_some()
                && self.links.open_ids_for(&contact).is_empty()
            {
                self.packets.news.push(PacketNews::LinkChanged(contact));
            }
            if let Write::DropEnvelope(id) | Write::LeftAtRelay(id) = step.ready.writes[at]
                && let Some(to) = self.contact_book.members.held.remove(&id)
            {
                self.drop_envelope(step, id);
                self.packets.news.push(PacketNews::Taken(to, id));
            }
        }
    }
}
