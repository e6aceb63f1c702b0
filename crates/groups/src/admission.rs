//! An admin's link, and the requests to join that a member answers or passes on.

use std::collections::{BTreeMap, BTreeSet, VecDeque};

use tortalk_keys::join_request::JoinRequest;
use tortalk_keys::member_card::MemberCard;
use tortalk_model::limits::groups::{ADMITTED_MAX, JOIN_REQUESTS_MAX, LINK_LIFE};
use tortalk_model::message_id::message_id;
use tortalk_model::{IdentityKey, MailboxKey, UnixMillis};
use tortalk_records::PacketRoute;

use crate::host::Context;
use crate::notes::Note;
use crate::packet::StatusKind;
use crate::peer::{DAY, HOUR, SECOND};
use crate::sets::{Summary, prefix};
use crate::{Group, GroupError, GroupId, Groups, Host, Item, Line, LineKind, Operation};

/// The answered requests that are remembered, so that a repetition has no effect.
const ANSWERED_MAX: usize = 512;
/// The requests that are passed on for one sender, and for all.
const FORWARDED_PER_SENDER_MAX: usize = 32;
const FORWARDED_MAX: usize = 128;

pub(crate) type RequestId = [u8; 16];

/// The treatment of the requests that a link brings.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum LinkMode {
    /// Each waits for the user.
    Approval,
    /// A person who was never removed is admitted at once.
    Open,
}

/// The user's link to a group.
#[derive(Clone)]
#[non_exhaustive]
pub struct OwnLink {
    /// Its secret.
    pub token: [u8; 12],
    /// The end that it states.
    pub expires_at: UnixMillis,
    /// Its mode.
    pub mode: LinkMode,
    /// The key of its onion service, if it has one.
    pub service: Option<[u8; 32]>,
    /// Its real end, which a wrong date does not move.
    pub(crate) until: u64,
    /// It ends with the invite that has this mailbox.
    pub(crate) mailbox: MailboxKey,
    pub(crate) answered: VecDeque<RequestId>,
}

#[derive(Default)]
pub(crate) struct Admission {
    pub(crate) link: Option<OwnLink>,
    /// The requests that wait for the user.
    pub(crate) pending: BTreeMap<IdentityKey, JoinRequest>,
    /// The requests for other admins. They are not stored.
    pub(crate) forwarded: BTreeMap<RequestId, Forwarded>,
}

pub(crate) struct Forwarded {
    pub(crate) request: JoinRequest,
    sender: IdentityKey,
    since: u64,
}

impl Groups {
    /// Creates the user's link or changes its mode. `None` revokes it, and drops its requests.
    ///
    /// # Errors
    ///
    /// If the user is no admin.
    pub fn set_link(
        &mut self,
        host: &mut dyn Host,
        id: &GroupId,
        mode: Option<LinkMode>,
    ) -> Result<(), GroupError> {
        let (cx, group) =
            (&mut self.shared.context(host), self.all.get_mut(id).ok_or(GroupError::NotAMember)?);
        group.check_operation(&Operation::Merge)?;
        group.review_link(cx);
        if let Some(mode) = mode {
            let new = || OwnLink {
                token: cx.random(),
                expires_at: cx.host.now().wall.saturating_add(LINK_LIFE),
                mode,
                service: None,
                until: cx.shared.clock + LINK_LIFE.as_secs() * SECOND,
                mailbox: cx.host.intro_mailbox(),
                answered: VecDeque::new(),
            };
            let link = group.admission.link.get_or_insert_with(new);
            link.mode = mode;
            link.service = cx.host.open_service(link.service);
            group.save_link(cx);
        } else {
            group.end_link(cx);
            group.close_requests(cx, |_, _| true);
        }
        Ok(())
    }

    /// Admits a person who has asked to join.
    ///
    /// # Errors
    ///
    /// If they have not, or as [`Self::change`].
    pub fn approve(
        &mut self,
        host: &mut dyn Host,
        id: &GroupId,
        person: IdentityKey,
    ) -> Result<(), GroupError> {
        let request = self.get(id).and_then(|group| group.admission.pending.get(&person));
        let card = request.ok_or(GroupError::NoSuchRequest)?.card.clone();
        self.change(host, id, Operation::Admit(person))?;
        self.learn_card(host, card);
        self.close_request(host, id, person);
        Ok(())
    }

    /// Drops a person's request to join. They are not told.
    pub fn close_request(&mut self, host: &mut dyn Host, id: &GroupId, person: IdentityKey) {
        if let Some(group) = self.all.get_mut(id) {
            group.close_requests(&mut self.shared.context(host), |_, one| *one == person);
        }
    }

    /// Only contacts can link through Tor, so a person who has come that way has to become one.
    // req: GRP-37
    pub(crate) fn accept_applicants_as_contacts(&self, host: &mut dyn Host) {
        for group in
            self.iter().filter(|group| group.link().is_some_and(|one| one.service.is_some()))
        {
            for person in host.contact_requests() {
                // The user can invite no other stranger but the successor of a member.
                if group.invitees.contains(&person)
                    && group.state.admitted.contains(&person)
                    && !self.is_fellow(&person)
                    && !group.readers.is_successor(&person)
                {
                    host.accept_contact(person);
                }
            }
        }
    }

    pub(crate) fn receive_requests(
        &mut self,
        host: &mut dyn Host,
        id: &GroupId,
        sender: IdentityKey,
        items: &[Item],
    ) {
        let all = items.iter().filter_map(|item| {
            if let Item::JoinRequest(bytes) = item { JoinRequest::parse(bytes).ok() } else { None }
        });
        for (index, request) in all.enumerate() {
            let (cx, Some(group)) = (&mut self.shared.context(host), self.all.get_mut(id)) else {
                return;
            };
            let person = request.card.identity;
            let may_bring = group.is_member(&sender) || (index, person) == (0, sender);
            // req: GRP-25
            if !may_bring || !group.is_member(&self.me) || !request.is_authentic(id) {
                return;
            }
            if cx.is_unwelcome(&person) {
                continue;
            }
            if group.state.admitted.contains(&person) {
                if person == sender {
                    group.invite_again(cx, &person);
                    self.learn_card(host, request.card);
                }
            } else if request.admin != self.me {
                group.forward_request(cx, sender, request);
            } else if group.keep_request(cx, request) {
                let _waits_otherwise = self.approve(host, id, person);
            }
        }
    }
}

impl Group {
    /// Returns the user's link.
    pub const fn link(&self) -> Option<&OwnLink> {
        self.admission.link.as_ref()
    }

    /// Returns the cards of those whose requests wait for the user.
    pub fn applicants(&self) -> impl Iterator<Item = &MemberCard> {
        self.admission.pending.values().map(|request| &request.card)
    }

    /// Returns true if an admin has ever removed or purged a person.
    pub fn has_removed(&self, person: &IdentityKey) -> bool {
        self.log.nodes.iter().any(|node| node.operation == Operation::Remove(*person))
            || self.state.purges.iter().any(|(purged, _)| purged == person)
    }

    // req: GRP-26
    pub(crate) fn review_link(&mut self, cx: &mut Context<'_>) {
        if self.link().is_some_and(|link| {
            link.until <= cx.shared.clock
                || link.mailbox != cx.host.intro_mailbox()
                || !self.may_admit()
        }) {
            self.end_link(cx);
        }
    }

    pub(crate) fn end_link(&mut self, cx: &mut Context<'_>) {
        if let Some(link) = self.admission.link.take() {
            link.service.into_iter().for_each(|service| cx.host.close_service(service));
            self.save_link(cx);
        }
    }

    /// Drops the requests that a change of the members has settled.
    pub(crate) fn review_requests(&mut self, cx: &mut Context<'_>) {
        let is_settled = |one: &IdentityKey| !self.may_admit() || self.state.admitted.contains(one);
        let settled =
            BTreeSet::from_iter(self.admission.pending.keys().copied().filter(is_settled));
        self.close_requests(cx, |cx, one| settled.contains(one) || cx.is_unwelcome(one));
        let granted = self
            .admission
            .forwarded
            .extract_if(.., |_, one| self.state.admitted.contains(&one.request.card.identity));
        for person in Vec::from_iter(granted.map(|(_, one)| one.request.card.identity)) {
            // The admin may have no route to our contact.
            if cx.is_contact(&person) && !self.is_member(&person) {
                self.invite_again(cx, &person);
            }
        }
    }

    pub(crate) fn close_requests(
        &mut self,
        cx: &mut Context<'_>,
        is_selected: impl Fn(&Context<'_>, &IdentityKey) -> bool,
    ) {
        for (person, request) in
            Vec::from_iter(self.admission.pending.extract_if(.., |one, _| is_selected(cx, one)))
        {
            if let Some(link) = &mut self.admission.link {
                link.answered.truncate(ANSWERED_MAX - 1);
                link.answered.push_front(id_of(&request));
                self.save_link(cx);
            }
            self.save_request(cx, &person);
        }
    }

    fn may_admit(&self) -> bool {
        self.is_member(&self.me) && self.state.is_staff(&self.me) && !self.state.is_closed
    }

    /// Stores a request that was made with our link. Returns true if it needs no approval.
    fn keep_request(&mut self, cx: &mut Context<'_>, request: JoinRequest) -> bool {
        self.review_link(cx);
        let (person, pending) = (request.card.identity, &self.admission.pending);
        let Some(link) = self.link() else { return false };
        // req: GRP-26
        if !request.proves(&self.id, &link.token) || link.answered.contains(&id_of(&request)) {
            return false;
        }
        // req: GRP-19
        if pending.get(&person).map_or(pending.len() >= JOIN_REQUESTS_MAX, |old| {
            *old == request || old.card.seq > request.card.seq
        }) {
            return false;
        }
        // New identities that join and leave must not use up the control events.
        let has_room = link.answered.len().max(self.state.admitted.len()) < ADMITTED_MAX;
        // req: GRP-27
        let is_welcome = link.mode == LinkMode::Open && has_room && !self.has_removed(&person);
        let line = Line {
            value: request.card.details.name.clone(),
            ..Line::new(LineKind::Requested, person)
        };
        if self.admission.pending.insert(person, request).is_none() && !is_welcome {
            self.show_line(cx, person, &line);
        }
        self.save_request(cx, &person);
        is_welcome
    }

    fn forward_request(&mut self, cx: &Context<'_>, sender: IdentityKey, request: JoinRequest) {
        let (id, admin, now) = (id_of(&request), request.admin, cx.shared.clock);
        if !self.state.is_staff(&admin) || !self.is_member(&sender) && !cx.is_contact(&sender) {
            return;
        }
        let all = &mut self.admission.forwarded;
        // Nothing is evicted early, or two members could pass requests back and forth without end.
        all.retain(|other, one| now < one.since + if *other == id { HOUR / 2 } else { DAY });
        let theirs = all.values().filter(|one| one.sender == sender).count();
        if all.contains_key(&id) || theirs >= FORWARDED_PER_SENDER_MAX || all.len() >= FORWARDED_MAX
        {
            return;
        }
        all.insert(id, Forwarded { request, sender, since: now });
        let others = if cx.host.route(&admin) == PacketRoute::Link {
            Vec::new()
        } else {
            self.neighbours(cx)
        };
        for person in others.into_iter().chain([admin]).filter(|one| *one != sender) {
            self.tell(&person, Note::Request(id));
        }
    }

    /// Answers a person who asks although they are admitted, and so lacks the group.
    fn invite_again(&mut self, cx: &mut Context<'_>, person: &IdentityKey) {
        let is_member = self.is_member(person);
        let Some(peer) = self.peers.get_mut(person) else { return };
        peer.rewind(cx);
        if is_member {
            peer.owe(StatusKind::Ask, 0);
        } else {
            (peer.confirmed, peer.is_served) = (Summary::default(), true);
        }
    }
}

fn id_of(request: &JoinRequest) -> RequestId {
    prefix(message_id(&request.card.identity, &request.admin, &request.nonce).as_bytes())
}
