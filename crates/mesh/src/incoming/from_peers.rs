//! Handlers for link events and incoming frames.

use tortalk_keys::card::{Card, CardKind};
use tortalk_model::MonoMillis;
use tortalk_wire::{ByeReason, Frame, Hello};

use crate::clocks::offset_ms;
use crate::contact_book::CardSource;
use crate::delivery::RetryCause;
use crate::input::LinkId;
use crate::links::Link;
use crate::mesh::Mesh;
use crate::ready::{Event, LinkAction};
use crate::step::Step;
use crate::store_read::Read;

/// Clock skew above which the user is notified.
const CLOCK_DIFFERENCE_SHOWN_MS: u64 = 3_600_000;

impl Mesh {
    pub(crate) fn on_link_up<R: Read>(&mut self, step: &mut Step<'_, R>, link: Link) {
        let (id, peer) = (link.id, link.peer.identity);
        // req: NAT-16
        if link.is_punched() && !self.punching.expects_link(&peer) {
            return step.ready.links.push(LinkAction::Drop(id));
        }
        self.check_peer_is_clone(step, link.peer);
        if self.admit(step, link) {
            self.carrying.add_link(id);
            self.on_peer_linked(step, &peer);
        }
    }

    pub(crate) fn on_link_down<R: Read>(&mut self, step: &mut Step<'_, R>, id: LinkId) {
        self.links.invites.links.remove(&id);
        self.links.crowd.take(id);
        let clock = self.links.get(&id).and_then(|link| link.clock);
        let Some(peer) = self.remove_link(step, id) else { return };
        self.remove_carrying_link(step, id);
        self.on_peer_unlinked(&peer, step.now.mono);
        // What was sealed by a clock of 1970, or to a fellow member's intro card, is of no use to
        // relays and carriers.
        let is_unset = clock.is_some_and(|clock| clock.now(step.now).is_unset());
        // req: REQ-60
        if is_unset || self.contact_book.member_route(&peer).is_some() {
            self.messages.queue_review(&peer, RetryCause::Change);
        }
        // Envelopes reserved for this peer may now take indirect routes.
        self.carrying.rescan_offers();
        self.relays.on_link_readiness_changed(&peer);
    }

    pub(crate) fn on_frame<R: Read>(
        &mut self,
        step: &mut Step<'_, R>,
        link: LinkId,
        frame: Frame,
    ) -> Result<(), R::Error> {
        if self.links.invites.links.contains_key(&link) {
            return self.on_invite_frame(step, link, frame);
        }
        if let Some(parked) = self.links.crowd.take(link)
            && self.unpark(step, parked, &frame)
        {
            self.carrying.add_link(link);
        }
        let Some(open) = self.links.get(&link) else {
            return Ok(()); // The link closed in the meantime.
        };
        // req: GSP-43
        if open.is_closing() {
            return Ok(());
        }
        let identity = open.peer.identity;
        let is_greeted = open.clock.is_some();
        self.record_peer_clock(&identity, step.now);
        match frame {
            Frame::Mailboxes(proofs) => self.on_mailboxes(step, link, &proofs),
            Frame::Hello(hello) => self.on_hello(step, link, &hello),
            Frame::Card(card) => self.on_card_frame(step, link, &card)?,
            Frame::Pull => self.on_pull(link, step.now.mono),
            Frame::Push(push) => self.on_push(step, link, push.count),
            Frame::Msg(msg) => self.receive(step, link, msg)?,
            Frame::End => self.on_end(step, link),
            Frame::Ack(ack) if self.on_packet_ack(link, &ack, step.now.mono) => {}
            Frame::Ack(ack) => self.on_ack(step, link, &ack)?,
            Frame::Have(ids) => self.on_have(step, link, &ids)?,
            Frame::Want(ids) => self.carrying.on_want(step, link, &ids),
            Frame::Purge(keys) => self.on_purge(step, link, &keys)?,
            Frame::Drop(frame) => {
                if let Some(card) = self.on_drop_frame(step, link, frame) {
                    let owner = card.identity();
                    self.learn_admin_card(&card);
                    self.record_answer_route(&owner);
                    self.on_fetched_card(step, card, owner)?;
                }
            }
            // The link closes itself; `LinkDown` follows.
            Frame::Bye(bye) if bye.reason == ByeReason::Protocol => {
                self.record_protocol_error(link, step.now.mono);
            }
            Frame::Bye(bye) if bye.reason == ByeReason::Policy && !is_greeted => {
                self.links.crowd.record_refusal(step.now.mono)
            }
            Frame::Bye(_) => {}
            Frame::Auth(_) | Frame::Ping(_) | Frame::Pong(_) => {} // Handled by link.
            Frame::Pool(_) | Frame::Fragment(_) => self.close_for_protocol_error(step, link),
            Frame::File(_) | Frame::Call(_) => {} // Handled by the driver.
        }
        Ok(())
    }

    fn on_hello<R: Read>(&mut self, step: &mut Step<'_, R>, id: LinkId, hello: &Hello) {
        let Some(link) = self.links.get_mut(&id) else { return };
        let identity = link.peer.identity;
        let first = link.record_hello(hello, step.now.mono);
        // Only once more per link, or a malicious peer could make us sign cards endlessly.
        let is_reported = first
            || hello.your_card_seq > self.contact_book.own_seq(CardKind::Contact)
                && !core::mem::replace(&mut link.has_reported_again, true);
        let offset_ms = offset_ms(hello.now, step.now.wall);
        self.send_own_card(step, id, hello.your_card_seq);
        if !self.contact_book.is_accepted(&identity) {
            return;
        }
        if is_reported {
            self.on_own_card_reported(step, CardKind::Contact, hello.your_card_seq);
        }
        self.record_peer_clock(&identity, step.now);
        if offset_ms.unsigned_abs() > CLOCK_DIFFERENCE_SHOWN_MS {
            step.ready.events.push(Event::ClockDiffers { contact: identity, offset_ms });
        }
        self.mark_checked(step, &identity);
        self.record_peer_store(step, &identity, hello.store_id);
        // The contact's clock may show that a key we considered invalid is usable.
        self.messages.queue_review(&identity, RetryCause::Change);
    }

    /// Handles a `Card` frame.
    fn on_card_frame<R: Read>(
        &mut self,
        step: &mut Step<'_, R>,
        id: LinkId,
        frame: &tortalk_wire::Card,
    ) -> Result<(), R::Error> {
        let Some(link) = self.links.get_mut(&id) else { return Ok(()) };
        let identity = link.peer.identity;
        // req: LIM-07
        if !link.card_limit.take(step.now.mono) {
            return Ok(());
        }
        let card = Card::parse(frame.card.as_slice()).ok();
        let Some(card) = card.filter(|card| card.identity() == identity) else {
            // req: GSP-11
            self.close_for_protocol_error(step, id);
            return Ok(());
        };
        self.apply_card_statements(step, &card)?;
        let Some(link) = self.links.get_mut(&id).filter(|link| !link.is_closing()) else {
            return Ok(());
        };
        let for_contacts = card.contact().is_some();
        let name = card.display_name().to_owned();
        // An intro card must not mask that the peer has accepted us.
        if link.card.as_ref().is_none_or(|held| card.supersedes(held)) {
            link.card = Some(card.clone());
        }
        if !card.is_of_device() {
            step.ready.events.push(Event::PeerNamed { identity, name: name.clone() });
        }
        let members = &self.contact_book.members;
        // req: REQ-64
        let is_unwanted = members.refuses_requests && members.fellows.contains(&identity);
        if self.contact_book.is_accepted(&identity) {
            if for_contacts {
                self.handle_contact_card(step, &identity, card, CardSource::Owner);
            } else {
                self.handle_intro_card(step, &identity, card, CardSource::Owner);
            }
        } else if card.is_of_device() {
            self.learn_endpoint_card(step, card, CardSource::Owner)?;
        } else if for_contacts && !is_unwanted {
            step.ready.events.push(Event::WantsContact { identity, name });
        }
        Ok(())
    }

    /// Handles a `Pull` frame: the peer is ready to receive envelopes.
    fn on_pull(&mut self, id: LinkId, now: MonoMillis) {
        let Some(peer) = self.links.record_pull(id, now) else { return };
        self.carrying.rescan_offers_on(id);
        self.contact_flow.check_keys_soon();
        self.relays.on_link_readiness_changed(&peer);
    }
}
