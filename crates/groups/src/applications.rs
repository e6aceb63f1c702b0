//! The user's requests to join. A link is not signed, so its group has no conversation until the
//! events that admit the user have arrived.

use std::collections::BTreeSet;

use tortalk_keys::invite::GroupLink;
use tortalk_keys::join_request::JoinRequest;
use tortalk_keys::member_card::MemberCard;
use tortalk_model::envelope::Urgency;
use tortalk_model::limits::groups::{INVITATIONS_MAX, LINK_LIFE};
use tortalk_model::{EnvelopeId, IdentityKey, Nonce};
use tortalk_records::PacketRoute;

use crate::host::Context;
use crate::peer::{DAY, HOUR, SECOND};
use crate::sending::STALL_WAIT;
use crate::{Group, GroupError, GroupId, Groups, Host, Item, Operation, Packet, Standing};

/// The times at which a request is repeated, from the first attempt.
const REPEATS: [u64; 4] = [HOUR, DAY, 3 * DAY, 6 * DAY];
/// Contacts are asked to pass a request on only after this long without another route.
const DISCOVERY_WAIT: u64 = 3 * SECOND;
const RELAY_WAIT: u64 = 60 * SECOND;
/// The time for which an approval is followed.
const AWAITED_FOR: u64 = 30 * DAY;

/// The progress of the user's request. The order is part of the stored format.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub enum ApplicationState {
    /// It has not left.
    Waiting,
    /// It was given to contacts, who pass it on if they are members.
    WithContacts,
    /// The admin or their relay has taken it.
    Sent,
    /// The link's time has passed. Only a request that has arrived can still be approved.
    Ended,
}

/// The user's request to join one group.
#[non_exhaustive]
pub struct Application {
    /// The link that it uses.
    pub link: GroupLink,
    /// Its progress.
    pub state: ApplicationState,
    pub(crate) nonce: Nonce,
    pub(crate) since: u64,
    /// The number of repeats that have begun.
    pub(crate) round: u8,
    /// True once the admin or their relay has taken it in this round.
    pub(crate) is_taken: bool,
    /// A packet for the admin that is held.
    pub(crate) held: Option<EnvelopeId>,
    /// True once a contact request has gone to the link's onion service.
    pub(crate) has_used_tor: bool,
    // The rest is not stored.
    pub(crate) due: u64,
    on_link: Option<EnvelopeId>,
    contacts_from: Option<u64>,
    told: BTreeSet<IdentityKey>,
}

impl Groups {
    /// Asks to join the group of a link. The user joins as soon as they are admitted. A member asks
    /// in the same way to be reconnected.
    ///
    /// # Errors
    ///
    /// If the link has expired or is the user's own, if it has nothing new for a member, or at a
    /// limit.
    pub fn apply(&mut self, host: &mut dyn Host, link: GroupLink) -> Result<(), GroupError> {
        let id = link.group;
        match self.get(&id).map(Group::standing) {
            Some(Standing::Member) if self.is_in_touch(host, &link) => {
                return Err(GroupError::AlreadyMember);
            }
            // req: GRP-38
            Some(Standing::Member) => {}
            Some(Standing::Invited) => return self.change(host, &id, Operation::Join),
            _ => self.check_count()?,
        }
        let cx = self.shared.context(host);
        if link.admin == self.me
            || cx.retirement(&link.admin).is_some()
            || !link.expires_at.is_unset() && link.expires_at.0 + HOUR <= cx.host.now().wall.0
        {
            return Err(GroupError::LinkExpired);
        }
        if cx.is_unwelcome(&link.admin) {
            return Err(GroupError::AdminBlocked);
        }
        if self.applications.len() >= INVITATIONS_MAX && !self.applications.contains_key(&id) {
            return Err(GroupError::TooManyRequests);
        }
        self.end_application(host, &id);
        let cx = &mut self.shared.context(host);
        let application = Application::new(link, Nonce::from_bytes(cx.random()), cx.shared.clock);
        cx.save_application(&id, Some(&application));
        self.applications.insert(id, application);
        Ok(())
    }

    /// Returns the user's requests that have no answer yet.
    pub fn applications(&self) -> impl Iterator<Item = &Application> {
        self.applications.values()
    }

    /// Stops asking to join a group. An approval then no longer makes the user a member.
    pub fn end_application(&mut self, host: &mut dyn Host, id: &GroupId) {
        if let Some(ended) = self.applications.remove(id) {
            ended.held.into_iter().for_each(|packet| host.withdraw(packet));
            self.shared.context(host).save_application(id, None);
        }
    }

    pub(crate) fn review_applications(&mut self, host: &mut dyn Host) {
        for (id, admin, since) in Vec::from_iter(
            self.applications.iter().map(|(id, one)| (*id, one.link.admin, one.since)),
        ) {
            // The request of a member ends with the admin's answer.
            let is_admitted = self.get(&id).map(Group::standing) == Some(Standing::Invited);
            if is_admitted {
                let _stays_an_invitation = self.change(host, &id, Operation::Join);
            }
            if is_admitted
                || self.shared.context(host).is_unwelcome(&admin)
                || since + AWAITED_FOR <= self.shared.clock
            {
                self.end_application(host, &id);
            }
        }
        let cx = &mut self.shared.context(host);
        self.applications.values_mut().for_each(|one| one.try_tor(cx));
    }

    /// Returns true if the admin of a link answers by the route that the link names.
    fn is_in_touch(&self, host: &dyn Host, link: &GroupLink) -> bool {
        let peer = self.get(&link.group).and_then(|group| group.peers.get(&link.admin));
        let is_known = self.shared.cards.get(&link.admin).is_some_and(|card| {
            link.relays.first().is_some_and(|relay| card.details.relays.contains(relay))
        });
        link.admin == self.me
            || host.route(&link.admin) == PacketRoute::Link
            || is_known && peer.is_some_and(|peer| peer.retry.is_none())
    }
}

impl Application {
    pub(crate) const fn new(link: GroupLink, nonce: Nonce, since: u64) -> Self {
        Self {
            link,
            state: ApplicationState::Waiting,
            nonce,
            since,
            round: 0,
            is_taken: false,
            held: None,
            has_used_tor: false,
            due: 0,
            on_link: None,
            contacts_from: None,
            told: BTreeSet::new(),
        }
    }

    pub(crate) fn flush(&mut self, cx: &mut Context<'_>, me: &IdentityKey) {
        let (now, before) = (cx.shared.clock, (self.state, self.held));
        let end = self.since + LINK_LIFE.as_secs() * SECOND;
        let round = REPEATS.iter().filter(|wait| self.since + **wait <= now).count();
        self.due = REPEATS.get(round).map_or(end, |wait| self.since + wait);
        if end <= now {
            (self.state, self.due) = (ApplicationState::Ended, self.since + AWAITED_FOR);
        } else {
            if core::mem::replace(&mut self.round, round as u8) != self.round {
                // A packet that waits for a stick cannot be sealed again without the admin's card.
                let held = self.held.take();
                self.repeat(cx);
                self.held = held;
                cx.host.fetch_card(&self.link.admin);
            }
            if !self.is_taken {
                self.due = self.due.min(now + STALL_WAIT);
                self.send(cx, me);
            }
        }
        if before != (self.state, self.held) {
            cx.save_application(&self.link.group, Some(self));
        }
    }

    pub(crate) fn repeat(&mut self, cx: &mut Context<'_>) {
        self.held.take().into_iter().for_each(|packet| cx.host.withdraw(packet));
        (self.is_taken, self.on_link, self.contacts_from, self.due) = (false, None, None, 0);
        self.told.clear();
        cx.save_application(&self.link.group, Some(self));
    }

    pub(crate) fn on_taken(&mut self, cx: &mut Context<'_>, packet: EnvelopeId) {
        if self
            .held
            .take_if(|id| *id == packet)
            .or_else(|| self.on_link.take_if(|id| *id == packet))
            .is_some()
        {
            (self.is_taken, self.state) = (true, self.state.max(ApplicationState::Sent));
            cx.save_application(&self.link.group, Some(self));
        }
    }

    pub(crate) fn on_lost(&mut self, packet: EnvelopeId) {
        self.on_link.take_if(|id| *id == packet);
    }

    pub(crate) fn on_link_changed(&mut self, person: &IdentityKey) {
        self.told.remove(person);
        self.due = 0;
    }

    // req: GRP-37
    fn try_tor(&mut self, cx: &mut Context<'_>) {
        if self.link.service.is_some()
            && !self.has_used_tor
            && self.state < ApplicationState::Sent
            && self.since + DISCOVERY_WAIT <= cx.shared.clock
            && cx.host.request_contact(&self.link)
        {
            self.has_used_tor = true;
            cx.save_application(&self.link.group, Some(self));
        }
    }

    fn send(&mut self, cx: &mut Context<'_>, me: &IdentityKey) -> Option<()> {
        let (admin, now) = (self.link.admin, cx.shared.clock);
        let (card, route) = (MemberCard::clone(cx.shared.cards.get(me)?), cx.host.route(&admin));
        let can_be_answered =
            !card.details.relays_for([self.link.group]).is_empty() || cx.is_contact(&admin);
        let request = JoinRequest::sign(&self.link, self.nonce, card, &*cx.host.secret(me)?);
        let packet =
            Packet::new(self.link.group, vec![Item::JoinRequest(request.to_bytes())]).to_bytes();
        if route == PacketRoute::Link {
            self.on_link =
                self.on_link.or_else(|| cx.host.send(admin, packet, Urgency::Normal, self.round));
            return None;
        }
        if route != PacketRoute::Relay {
            cx.host.fetch_card(&admin);
        }
        // The answer to a request that strangers or a stick carry comes back the same way.
        if self.held.is_none() && (can_be_answered || route == PacketRoute::Deferred) {
            self.held = cx.host.send(admin, packet.clone(), Urgency::Normal, self.round);
        }
        let wait = if self.link.relays.is_empty() { DISCOVERY_WAIT } else { RELAY_WAIT };
        let from = *self.contacts_from.get_or_insert(now + wait);
        if now < from {
            self.due = self.due.min(from);
            return None;
        }
        for contact in cx.host.linked_contacts() {
            if !self.told.contains(&contact)
                && cx.host.send(contact, packet.clone(), Urgency::Quiet, 0).is_some()
            {
                self.told.insert(contact);
                self.state = self.state.max(ApplicationState::WithContacts);
            }
        }
        Some(())
    }
}
