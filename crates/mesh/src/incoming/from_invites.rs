//! The exchange on a link at the service of a Tor invite (spec/invites.md, section 3).

use tortalk_keys::card::{Card, CardKind};
use tortalk_keys::link_auth::Role;
use tortalk_model::{Envelope, IdentityKey};
use tortalk_seal::{Body, OpenError, Unsealed};
use tortalk_wire::{
    Ack, AckResult, CardBytes, EnvelopeBytes, Frame, Msg, RefusalReason, StampBytes,
};

use super::requests::EnvelopeSource;
use crate::contact_book::CardSource;
use crate::delivery::RetryCause;
use crate::packets::PacketNews;
use crate::step::Step;
use crate::verdict::Verdict;
use crate::{LinkAction, LinkId, Mesh, Read};

impl Mesh {
    pub(crate) fn on_invite_link_up<R: Read>(
        &mut self,
        step: &mut Step<'_, R>,
        id: LinkId,
        role: Role,
        peer: IdentityKey,
    ) {
        if !self.admit_invite_link(id, role, peer, step.now.mono) {
            step.ready.links.push(LinkAction::Drop(id));
        } else if role == Role::Responder {
            step.ready.links.push(LinkAction::Admit(id));
            self.show_card(step, id, CardKind::Intro);
        }
    }

    /// Handles the next frame of the exchange. The last one, and any other, closes the link.
    pub(super) fn on_invite_frame<R: Read>(
        &mut self,
        step: &mut Step<'_, R>,
        id: LinkId,
        frame: Frame,
    ) -> Result<(), R::Error> {
        let Some(link) = self.links.invites.links.get_mut(&id) else { return Ok(()) };
        let peer = link.peer;
        match (link.role, frame) {
            (Role::Responder, Frame::Msg(msg)) => {
                let was_packet = self.answer_invite_request(step, id, peer, msg)?;
                if was_packet {
                    return Ok(());
                }
            }
            (Role::Initiator, Frame::Card(frame)) => {
                let is_first = !core::mem::replace(&mut link.has_card, true);
                let card = Card::parse(&frame.card).ok().filter(|card| card.identity() == peer);
                if let Some(card) = card
                    && self.on_inviter_card(step, card)?
                    && is_first
                {
                    return Ok(());
                }
            }
            (Role::Initiator, Frame::Ack(ack)) => {
                let request = link.unacked.take_if(|(_, sent)| *sent == ack.id);
                if self.on_packet_ack(id, &ack, step.now.mono) {
                    return Ok(());
                }
                if let Some((message_id, _)) = request {
                    if let AckResult::Refused(_) = ack.result {
                        self.messages.queue_messages(vec![message_id], RetryCause::Refused);
                    } else {
                        self.links.invites.slow_down(&peer, step.now.mono);
                        self.record_handover(step, peer, message_id)?;
                    }
                    return Ok(());
                }
            }
            _ => {}
        }
        self.links.invites.close_links(step, |other, _| other == id);
        Ok(())
    }

    /// Sends our pending requests on the links whose intro card has arrived.
    pub(crate) fn send_invite_requests<R: Read>(
        &mut self,
        step: &mut Step<'_, R>,
    ) -> Result<(), R::Error> {
        for (id, mut link) in self.links.invites.links.clone() {
            if !link.has_card || link.is_sent || !self.contact_book.is_accepted(&link.peer) {
                continue;
            }
            let Some(request) = self.open_request(step, &link.peer)? else {
                self.links.invites.slow_down(&link.peer, step.now.mono);
                self.links.invites.close_links(step, |other, _| other == id);
                continue;
            };
            if let Some(envelope_id) = request.envelope_id
                && let Some(held) = step.envelope(&envelope_id)?
            {
                (link.is_sent, link.unacked) = (true, Some((request.message_id, envelope_id)));
                self.links.invites.links.insert(id, link);
                let (stamp, envelope) =
                    (StampBytes::default(), EnvelopeBytes::from(&held.envelope));
                step.ready
                    .links
                    .push(LinkAction::Send(id, Frame::Msg(Msg { ttl: 0, stamp, envelope })));
            }
        }
        Ok(())
    }

    /// Returns true for an intro card, which a request has to follow.
    fn on_inviter_card<R: Read>(
        &mut self,
        step: &mut Step<'_, R>,
        card: Card,
    ) -> Result<bool, R::Error> {
        self.apply_card_statements(step, &card)?;
        let (peer, kind) = (card.identity(), card.kind());
        if !self.contact_book.is_accepted(&peer) {
            return Ok(false);
        }
        self.record_answer_route(&peer);
        self.mark_checked(step, &peer);
        match kind {
            CardKind::Intro => {
                // A request to join has to use this link before the contact request does.
                self.learn_admin_card(&card);
                self.packets.news.push(PacketNews::LinkChanged(peer));
                self.handle_intro_card(step, &peer, card, CardSource::Owner)
            }
            CardKind::Contact => {
                self.handle_contact_card(step, &peer, card, CardSource::Owner);
                self.dial_onion_soon(peer);
            }
        }
        Ok(kind == CardKind::Intro)
    }

    /// Returns true if it was a packet, which a contact request follows.
    fn answer_invite_request<R: Read>(
        &mut self,
        step: &mut Step<'_, R>,
        id: LinkId,
        peer: IdentityKey,
        msg: Msg,
    ) -> Result<bool, R::Error> {
        let has_packet =
            |mesh: &Self| mesh.links.invites.links.get(&id).is_some_and(|link| link.has_packet);
        let had_packet = has_packet(self);
        let envelope_id = Envelope::id_of(&msg.envelope);
        let Verdict { result, retry_after_s } = match Envelope::parse(msg.envelope.into_vec()) {
            Ok(envelope) => self.process_invite_request(step, id, peer, &envelope)?,
            Err(_) => Verdict::refused(RefusalReason::Malformed),
        };
        let ack = Ack { id: envelope_id, result, retry_after_s, now: step.now.wall };
        step.ready.links.push(LinkAction::Send(id, Frame::Ack(ack)));
        if has_packet(self) && !had_packet {
            return Ok(true);
        }
        // They may have been offline when we dialled them with the acceptance.
        // req: INV-06
        if self.contact_book.is_accepted(&peer) {
            self.show_card(step, id, CardKind::Contact);
            self.dial_onion_soon(peer);
        }
        Ok(false)
    }

    fn process_invite_request<R: Read>(
        &mut self,
        step: &mut Step<'_, R>,
        id: LinkId,
        peer: IdentityKey,
        envelope: &Envelope,
    ) -> Result<Verdict, R::Error> {
        // req: INV-05
        if envelope.header().mailbox != self.keyring.intro_mailbox.public() {
            return Ok(Verdict::refused(RefusalReason::NotForMe));
        }
        if !self.strangers_opens.take(step.now.mono) {
            return Ok(Verdict::refused(RefusalReason::Busy));
        }
        let opened = match self.open(envelope) {
            Ok(Unsealed::Message(opened)) => opened,
            Ok(Unsealed::Capsule(_)) => return Ok(Verdict::refused(RefusalReason::NotForMe)),
            Err(OpenError::UnknownSuite(_) | OpenError::OtherKey) => {
                return Ok(Verdict::refused(RefusalReason::UnknownKey));
            }
            Err(_) => return Ok(Verdict::refused(RefusalReason::Malformed)),
        };
        if opened.sender() == peer
            && matches!(opened.body(), Body::Group(_))
            && let Some(link) = self.links.invites.links.get_mut(&id).filter(|one| !one.has_packet)
        {
            link.has_packet = true;
            self.receive_packet(step, envelope, &opened);
            return Ok(Verdict::STORED);
        }
        // req: INV-05
        if opened.sender() != peer || !matches!(opened.body(), Body::ContactRequest { .. }) {
            return Ok(Verdict::refused(RefusalReason::NotForMe));
        }
        self.handle_contact_request(step, EnvelopeSource::Invite, envelope, &opened)
    }

    fn show_card<R: Read>(&self, step: &mut Step<'_, R>, id: LinkId, kind: CardKind) {
        let Some(card) = self.contact_book.own_card(kind) else { return };
        let card = CardBytes::try_from(card.as_bytes()).expect("a card is within its own limit");
        step.ready.links.push(LinkAction::Send(id, Frame::Card(tortalk_wire::Card { card })));
    }
}
