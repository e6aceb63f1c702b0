//! Choosing the key and the mailbox for a packet.

use core::time::Duration;

use tortalk_keys::card::{Card, SealingKeyEntry};
use tortalk_keys::relay::RelayAddress;
use tortalk_keys::stamp;
use tortalk_model::envelope::Urgency;
use tortalk_model::limits::reach::TTL_OFF_GRID;
use tortalk_model::limits::{ENVELOPE_LIFE_MAX, FEATURE_GROUPS, FEATURE_PUSH, TTL_AGAIN};
use tortalk_model::{ChainId, EnvelopeId, IdentityKey, MailboxKey, Now, PurgeKey, entropy};
use tortalk_records::PacketRoute;
use tortalk_seal::{Body, BodyType, Encapsulation, SealingPublic, seal_bell, seal_marked};
use tortalk_wire::{EnvelopeBytes, Frame, Msg, StampBytes};

use crate::links::Link;
use crate::links::handover::HandoverKind;
use crate::step::Step;
use crate::{Event, HeldEnvelope, LinkAction, LinkId, Mesh, Purpose, Read, Ready};

pub(super) struct Destination<'a> {
    route: PacketRoute,
    key: &'a SealingKeyEntry,
    mailbox: MailboxKey,
    way: Way,
}

#[derive(Clone, Copy)]
enum Way {
    Link(LinkId),
    /// A link at the onion service that a link to a group names.
    Invite(LinkId),
    /// An intro mailbox has no deposit key.
    Held {
        deposit_key: Option<[u8; 32]>,
    },
}

impl Mesh {
    /// Returns the way that a packet to this person would take now.
    pub fn packet_route(&self, to: &IdentityKey, now: Now) -> PacketRoute {
        self.packet_destination(to, 0, now).map_or(PacketRoute::Missing, |found| found.route)
    }

    /// Returns true if we have a relay, whether or not it works.
    pub const fn has_own_relay(&self) -> bool {
        self.relays.has_own()
    }

    /// Looks for a newer card of this person in their drops.
    pub fn fetch_member_card(&mut self, of: &IdentityKey, now: Now) {
        if self.contact_book.is_accepted(of) {
            self.relays.fetch_card_when_due(*of);
        }
        if let Some((link, _)) = self.contact_book.members.admins.get(of) {
            self.relays.fetch_admin_card(link, now.mono);
        }
        if let Some(card) = self.contact_book.members.cards.get(of)
            && !self.contact_book.is_blocked(of)
        {
            self.relays.fetch_member_card(card, now.mono);
        }
    }

    /// Seals a packet and starts its delivery, unless there is no route or the link is full. An odd
    /// `attempt` prefers the contact mailbox, which a restored profile has even without the group.
    pub fn send_packet<R: Read>(
        &mut self,
        to: IdentityKey,
        packet: Vec<u8>,
        urgency: Urgency,
        attempt: u8,
        now: Now,
        store: &R,
    ) -> Option<(EnvelopeId, Ready)> {
        self.send_packet_with_key((to, None), packet, urgency, attempt, now, store)
    }

    /// Like [`Self::send_packet`], but a public key that is given takes the place of the card's.
    pub fn send_packet_with_key<R: Read>(
        &mut self,
        to: (IdentityKey, Option<&[u8]>),
        packet: Vec<u8>,
        urgency: Urgency,
        attempt: u8,
        now: Now,
        store: &R,
    ) -> Option<(EnvelopeId, Ready)> {
        self.seal_packet(Step::new(now, store), to, packet, (urgency, None), attempt)
    }

    /// Sends a packet that causes a push, unless it is purged with this key first.
    pub fn send_bell_packet<R: Read>(
        &mut self,
        to: IdentityKey,
        (packet, key): (Vec<u8>, PurgeKey),
        now: Now,
        store: &R,
    ) -> Option<(EnvelopeId, Ready)> {
        self.seal_packet(Step::new(now, store), (to, None), packet, (Urgency::Normal, Some(key)), 0)
    }

    fn seal_packet<R: Read>(
        &mut self,
        mut step: Step<'_, R>,
        (to, daily_key): (IdentityKey, Option<&[u8]>),
        packet: Vec<u8>,
        (urgency, bell): (Urgency, Option<PurgeKey>),
        attempt: u8,
    ) -> Option<(EnvelopeId, Ready)> {
        let now = step.now;
        let Destination { route, key, mailbox, way } =
            self.packet_destination(&to, attempt, now)?;
        let key = SealingPublic::from_bytes(daily_key.unwrap_or(&key.public[..])).ok()?;
        let signed =
            self.sign_new(&step, to, (ChainId::from_bytes([0; 8]), 0), Body::Group(packet))?;
        // Expiries are rounded up to the hour.
        let start = self.contact_book.members.time_for_expiry(&to, self.their_now(&to, now), now);
        let expires_at = start.saturating_add(ENVELOPE_LIFE_MAX - Duration::from_secs(3600));
        let (member, contact) =
            (self.contact_book.members.cards.get(&to), self.contact_book.accepted(&to));
        let contact = contact.and_then(|known| known.card.as_ref());
        let has_push = member.is_some_and(|card| card.details.has_push)
            || contact.is_some_and(|card| card.has_feature(FEATURE_PUSH));
        // req: PSH-11
        let urgency = if has_push { urgency } else { Urgency::Normal };
        let key = Encapsulation::new(&key, &mut *self.entropy).ok()?;
        let sealed = match bell {
            Some(purge_key) => seal_bell(&signed, mailbox, key, expires_at, purge_key),
            None => seal_marked(&signed, (mailbox, urgency), key, expires_at, &mut *self.entropy),
        };
        let id = sealed.envelope.id();
        let mut held = HeldEnvelope {
            envelope: sealed.envelope,
            contact: to,
            purpose: Purpose::Receipt,
            ttl: 0,
            stamp: Vec::new(),
            purge_key: Some(sealed.purge_key),
        };
        match way {
            Way::Link(link) => {
                self.links.get_mut(&link).filter(|link| link.has_room(&held))?.hand_over(
                    &mut step,
                    &held,
                    HandoverKind::Direct,
                );
                self.packets.unacked.insert(id, (to, link));
                step.ready.events.push(Event::PacketSent(id));
            }
            Way::Invite(link) => {
                self.links.invites.links.get_mut(&link)?.has_packet = true;
                let (stamp, envelope) =
                    (StampBytes::default(), EnvelopeBytes::from(&held.envelope));
                let frame = Frame::Msg(Msg { ttl: 0, stamp, envelope });
                step.ready.links.push(LinkAction::Send(link, frame));
                self.packets.unacked.insert(id, (to, link));
                step.ready.events.push(Event::PacketSent(id));
            }
            Way::Held { deposit_key } => {
                if let Some(deposit_key) = deposit_key {
                    let [random] = entropy::array(&mut *self.entropy);
                    held.ttl = (random & 1)
                        + if route == PacketRoute::Relay { TTL_AGAIN } else { TTL_OFF_GRID };
                    held.stamp = stamp(&deposit_key, &id).to_vec();
                }
                self.contact_book.members.held.insert(id, to);
                self.hold_and_dispatch(&mut step, held);
                self.track_onion_writes(&step);
                self.packets.held_changes.push(id);
            }
        }
        Some((id, step.ready))
    }

    /// The card that a peer shows on a link is always current, so no member card is needed there.
    pub(super) fn destination_on<'a>(
        &'a self,
        link: &'a Link,
        now: Now,
    ) -> Option<Destination<'a>> {
        let their_now = link.clock.filter(|_| link.takes_envelopes())?.now(now);
        let card = link
            .card
            .as_ref()
            .or_else(|| self.contact_book.accepted(&link.peer.identity)?.card.as_ref())?;
        let mailbox = card.contact_mailbox().unwrap_or_else(|| card.intro_mailbox());
        let key = card
            .newest_sealing_key(their_now)
            .filter(|_| takes_packets(card) && link.proved.contains(&mailbox))?;
        Some(Destination { route: PacketRoute::Link, key, mailbox, way: Way::Link(link.id) })
    }

    /// The admin closes such a link after the contact request, so a packet has to come before it.
    fn destination_at_service(&self, admin: &IdentityKey, now: Now) -> Option<Destination<'_>> {
        let (link, card) = self.contact_book.members.admins.get(admin)?;
        let mut links = self.links.invites.links.iter();
        let (id, _) = links.find(|(_, one)| {
            one.peer == *admin && one.has_card && !one.is_sent && !one.has_packet
        })?;
        let key = card.as_ref()?.newest_sealing_key(self.their_now(admin, now))?;
        let (mailbox, way) = (link.intro_mailbox, Way::Invite(*id));
        link.service.as_ref().map(|_| Destination { route: PacketRoute::Link, key, mailbox, way })
    }

    fn packet_destination(
        &self,
        to: &IdentityKey,
        attempt: u8,
        now: Now,
    ) -> Option<Destination<'_>> {
        if self.contact_book.is_blocked(to) {
            return None;
        }
        let mut links = self.links.values().filter(|link| link.peer.identity == *to);
        let linked = links.find_map(|link| self.destination_on(link, now));
        if let Some(found) = linked.or_else(|| self.destination_at_service(to, now)) {
            return Some(found);
        }
        let contact = self.contact_book.accepted(to);
        // After a restore, the key may be one that its owner has since reported stolen (REQ-51).
        if contact.is_some_and(|known| known.repair.unchecked) {
            return None;
        }
        let their_now = self.their_now(to, now);
        let held = |key, mailbox, deposit_key, relays: &[RelayAddress]| {
            let works = relays.iter().any(|relay| !self.relays.has_failed(&relay.key()));
            let route = if works { PacketRoute::Relay } else { PacketRoute::Deferred };
            Destination { route, key, mailbox, way: Way::Held { deposit_key } }
        };
        let as_contact = contact.and_then(|known| {
            let (card, _) =
                known.destination(BodyType::GROUP).filter(|(card, _)| takes_packets(card))?;
            let part = card.contact()?;
            Some(held(
                card.newest_sealing_key(their_now)?,
                card.contact_mailbox()?,
                Some(part.deposit_key),
                &part.relays,
            ))
        });
        let card = self
            .contact_book
            .members
            .cards
            .get(to)
            .filter(|card| card.details.key.is_valid_at(their_now));
        let as_member = card.map(|card| {
            held(
                &card.details.key,
                card.mailbox,
                Some(card.details.deposit_key()),
                &card.details.relays,
            )
        });
        let prefers_member = attempt.is_multiple_of(2)
            || as_contact.as_ref().is_none_or(|found| found.route != PacketRoute::Relay);
        let known = match as_member {
            Some(found) if found.route == PacketRoute::Relay && prefers_member => Some(found),
            as_member => as_contact.or(as_member),
        };
        let as_admin = self.contact_book.members.admins.get(to).and_then(|(link, card)| {
            Some(held(
                card.as_ref()?.newest_sealing_key(their_now)?,
                link.intro_mailbox,
                None,
                &link.relays,
            ))
        });
        let members = &self.contact_book.members;
        // A link with a new relay shows that the member card leads nowhere.
        let is_new = |relay: &RelayAddress| {
            !self.relays.has_failed(&relay.key())
                && members.cards.get(to).is_some_and(|card| !card.details.relays.contains(relay))
        };
        if contact.is_none()
            && members.admins.get(to).is_some_and(|(link, _)| link.relays.iter().any(is_new))
        {
            return as_admin;
        }
        // The card of an admin whose group the user has left may be outdated.
        let is_current = contact.is_some() || members.fellows.contains(to);
        if is_current { known.or(as_admin) } else { as_admin.or(known) }
    }
}

/// An older program would display a contact's packet. It refuses a stranger's, to whom it shows an
/// intro card.
// req: GRP-12
fn takes_packets(card: &Card) -> bool {
    card.contact().is_none() || card.has_feature(FEATURE_GROUPS)
}
