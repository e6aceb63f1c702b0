//! Handlers for link events and incoming frames.

use tortalk_keys::card::{Card, CardKind};
use tortalk_model::MonoMillis;
use tortalk_wire::{ByeReason, Frame, Hello};

use crate::clocks::offset_ms;
use crate::delivery::Cause;
use crate::input::LinkId;
use crate::links::Link;
use crate::mesh::Mesh;
use crate::people::CardSource;
use crate::read::Read;
use crate::ready::Event;
use crate::step::Step;

/// Clock skew above which the user is notified.
const CLOCK_DIFFERENCE_SHOWN_MS: u64 = 3_600_000;

impl Mesh {
    pub(crate) fn link_up<R: Read>(&mut self, step: &mut Step<'_, R>, link: Link) {
        let id = link.id;
        self.look_for_ourselves(step, link.peer);
        if self.admit(step, link) {
            self.carrying.begin_carrying_on(id);
        }
    }

    pub(crate) fn link_down<R: Read>(&mut self, step: &mut Step<'_, R>, id: LinkId) {
        let Some(peer) = self.forget_link(step, id) else { return };
        self.end_carrying_on(step, id);
        // Envelopes reserved for this peer may now take indirect routes.
        self.carrying.look_for_offers_again();
        self.relays.came_or_went(&peer);
    }

    pub(crate) fn frame<R: Read>(
        &mut self,
        step: &mut Step<'_, R>,
        link: LinkId,
        frame: Frame,
    ) -> Result<(), R::Error> {
        let Some(open) = self.links.get(&link) else {
            return Ok(()); // The link closed in the meantime.
        };
        // req: GSP-43
        if open.is_closing() {
            return Ok(());
        }
        let identity = open.peer.identity;
        self.note_peer_clock(&identity, step.now);
        match frame {
            Frame::Mailboxes(proofs) => self.mailboxes(step, link, &proofs),
            Frame::Hello(hello) => self.hello(step, link, &hello),
            Frame::Card(card) => self.peer_card(step, link, &card)?,
            Frame::Pull => self.pull(link, step.now.mono),
            Frame::Push(push) => self.push(step, link, push.count),
            Frame::Msg(msg) => self.receive(step, link, msg)?,
            Frame::End => self.end(step, link),
            Frame::Ack(ack) => self.acked(step, link, &ack)?,
            Frame::Have(ids) => self.offered_by_peer(step, link, &ids)?,
            Frame::Want(ids) => self.carrying.wanted_by_peer(step, link, &ids),
            Frame::Purge(keys) => self.purged_by_peer(step, link, &keys)?,
            // The link closes itself; `LinkDown` follows.
            Frame::Bye(bye) if bye.reason == ByeReason::Protocol => {
                self.note_fault(link, step.now.mono);
            }
            Frame::Bye(_) => {}
            Frame::Auth(_) | Frame::Ping(_) | Frame::Pong(_) => {} // Handled by link.
        }
        Ok(())
    }

    fn hello<R: Read>(&mut self, step: &mut Step<'_, R>, id: LinkId, hello: &Hello) {
        let Some(link) = self.links.get_mut(&id) else { return };
        let identity = link.peer.identity;
        let first = link.take_hello(hello, step.now.mono);
        let offset_ms = offset_ms(hello.now, step.now.wall);
        self.send_own_card(step, id, hello.your_card_seq);
        if !self.people.is_accepted(&identity) {
            return;
        }
        // Only once per link, or a malicious peer could make us sign cards endlessly.
        if first {
            self.own_card_seen(step, CardKind::Contact, hello.your_card_seq);
        }
        self.note_peer_clock(&identity, step.now);
        if offset_ms.unsigned_abs() > CLOCK_DIFFERENCE_SHOWN_MS {
            step.ready.events.push(Event::ClockDiffers { contact: identity, offset_ms });
        }
        self.note_store(step, &identity, hello.store_id);
        // The contact's clock may show that a key we considered invalid is usable.
        self.messages.consider(&identity, Cause::Change);
    }

    /// Handles a `Card` frame.
    fn peer_card<R: Read>(
        &mut self,
        step: &mut Step<'_, R>,
        id: LinkId,
        frame: &tortalk_wire::Card,
    ) -> Result<(), R::Error> {
        let Some(link) = self.links.get_mut(&id) else { return Ok(()) };
        let identity = link.peer.identity;
        // req: LIM-07
        if !link.cards.take(step.now.mono) {
            return Ok(());
        }
        let card = Card::parse(frame.card.as_slice()).ok();
        let Some(card) = card.filter(|card| card.identity() == identity) else {
            // req: GSP-11
            self.protocol_fault(step, id);
            return Ok(());
        };
        self.follow(step, &card)?;
        let Some(link) = self.links.get_mut(&id).filter(|link| !link.is_closing()) else {
            return Ok(());
        };
        let for_contacts = card.contact().is_some();
        let name = card.called().to_owned();
        // An intro card must not mask that the peer has accepted us.
        if link.card.as_ref().is_none_or(|held| card.supersedes(held)) {
            link.card = Some(card.clone());
        }
        step.ready.events.push(Event::PeerNamed { identity, name: name.clone() });
        if self.people.is_accepted(&identity) {
            if for_contacts {
                self.take_contact_card(step, &identity, card, CardSource::Owner);
            } else {
                self.take_intro_card(step, &identity, card, CardSource::Owner);
            }
        } else if for_contacts {
            step.ready.events.push(Event::WantsContact { identity, name });
        }
        Ok(())
    }

    /// Handles a `Pull` frame: the peer is ready to receive envelopes.
    fn pull(&mut self, id: LinkId, now: MonoMillis) {
        let Some(peer) = self.links.take_pull(id, now) else { return };
        self.carrying.look_for_offers_on(id);
        self.relays.came_or_went(&peer);
    }
}
