//! The inputs from the packet service and the store.

use std::collections::BTreeSet;

use tortalk_model::{EnvelopeId, IdentityKey, UnixMillis};
use tortalk_records::{ContactStatus, IncomingMessage, Placement, Write};
use tortalk_seal::Body;

use crate::host::Context;
use crate::packet::StatusKind;
use crate::peer::{LinkState, SECOND};
use crate::sending::STALL_WAIT;
use crate::{
    Event, Group, GroupId, Groups, Host, Item, Line, LineKind, Operation, Packet, Payload,
};

/// The groups whose events are collected before any admits the user.
const CANDIDATES_MAX: usize = 4;

impl Groups {
    /// Handles a packet. Nothing tells its sender whether the group is known.
    pub fn receive(&mut self, host: &mut dyn Host, sender: IdentityKey, bytes: &[u8]) {
        let now = host.now().wall;
        self.receive_dated(host, (sender, now), bytes);
    }

    /// Like [`Self::receive`], with the `sent_at` of the packet, which orders a sender's statuses.
    pub fn receive_dated(
        &mut self,
        host: &mut dyn Host,
        (sender, sent_at): (IdentityKey, UnixMillis),
        bytes: &[u8],
    ) {
        let Ok(Packet { group: id, items }) = Packet::parse(bytes) else { return };
        let cx = self.shared.context(host);
        // req: GRP-16
        if cx.retirement(&sender).is_some() {
            return;
        }
        if cx.is_unwelcome(&sender) {
            return self.receive_from_blocked(host, &id, sender, items);
        }
        let asked = self.applications.get(&id).map(|one| one.link.admin);
        let may_invite =
            cx.is_contact(&sender) || asked == Some(sender) || self.was_fellow(&sender);
        // req: GRP-10
        if self.get(&id).is_none() && !may_invite {
            return;
        }
        // A group must not take over a private conversation.
        if sender == self.me || host.contact(&id).is_some() {
            return;
        }
        if !self.all.contains_key(&id) && !self.add_candidate(host, id, sender, &items) {
            return;
        }
        // The removal of a key is shown differently if the reason is known.
        for item in &items {
            if let Item::Statement(bytes) = item
                && let Ok(statement) = tortalk_keys::recovery::Statement::parse(bytes)
                && let Some(group) = self.get(&id)
                && (group.is_member(&sender) || group.is_member(&statement.identity))
            {
                self.learn_statement(host, statement);
            }
        }
        let (cx, Some(group)) = (&mut self.shared.context(host), self.all.get_mut(&id)) else {
            return;
        };
        group.receive_lapsed(cx, sender, &items);
        group.receive_events(cx, sender, &items);
        let is_stored = group.is_kept
            || group.state.admitted.contains(&self.me)
                && (asked.is_some() || self.make_room_for(host, &id));
        let Some(group) = self.all.get_mut(&id).filter(|_| is_stored) else { return };
        let cx = &mut self.shared.context(host);
        if !group.is_kept {
            group.keep(cx, asked.is_some());
        }
        let is_reconnected = asked == Some(sender) && group.is_member(&self.me);
        // Somebody who is out learns why.
        if let Some(peer) =
            group.peers.get_mut(&sender).filter(|_| !group.state.members.contains(&sender))
        {
            peer.is_served = true;
            peer.wake(0);
        }
        if let Some(status) = items
            .iter()
            .find_map(|item| if let Item::Status(status) = item { Some(status) } else { None })
        {
            group.receive_status(cx, sender, (status, sent_at));
        }
        group.receive_file_items(cx, sender, &items);
        group.receive_avatar_items(cx, sender, &items);
        self.receive_people(host, &id, sender, &items);
        if let Some(group) = self.all.get_mut(&id) {
            group.receive_daily_key(&mut self.shared.context(host), sender, &items);
        }
        self.receive_requests(host, &id, sender, &items);
        if is_reconnected {
            self.end_application(host, &id);
        }
    }

    /// Records that an envelope for the user was sealed to a key that is gone. The next card, which
    /// has to be a new one, makes every author send again.
    pub const fn on_unopened(&mut self) {
        self.shared.was_absent = true;
    }

    /// Records that a recipient or their relay has taken a packet.
    pub fn on_taken(&mut self, host: &mut dyn Host, to: &IdentityKey, packet: EnvelopeId) {
        let cx = &mut self.shared.context(host);
        self.all.values_mut().for_each(|group| group.on_taken(cx, to, packet));
        self.applications.values_mut().for_each(|one| one.on_taken(cx, packet));
    }

    /// Records that a packet on a link did not arrive.
    pub fn on_lost(&mut self, host: &mut dyn Host, to: &IdentityKey, packet: EnvelopeId) {
        let again = self.shared.context(host).shared.clock + STALL_WAIT;
        self.lose_packet(to, packet, again);
    }

    /// Records that a packet is gone, and that a new one can be sent at once.
    pub fn on_outdated(&mut self, to: &IdentityKey, packet: EnvelopeId) {
        self.lose_packet(to, packet, 0);
        for one in self.applications.values_mut().filter(|one| one.held == Some(packet)) {
            (one.held, one.due) = (None, 0);
        }
    }

    fn lose_packet(&mut self, to: &IdentityKey, packet: EnvelopeId, again: u64) {
        self.applications.values_mut().for_each(|one| one.on_lost(packet));
        for peer in self.all.values_mut().filter_map(|group| group.peers.get_mut(to)) {
            if peer.flight.as_ref().is_some_and(|flight| flight.id == packet) {
                peer.lose_flight();
                peer.wake(again);
            }
        }
    }

    /// Records that a link with a person is ready, or has closed.
    pub fn on_link_changed(&mut self, person: &IdentityKey) {
        self.applications.values_mut().for_each(|one| one.on_link_changed(person));
        for peer in self.all.values_mut().filter_map(|group| group.peers.get_mut(person)) {
            peer.link = LinkState::default();
            peer.wake(0);
        }
    }

    /// Follows a write that the node has applied for another reason.
    pub fn on_write(&mut self, host: &mut dyn Host, write: &Write) {
        let cx = &mut self.shared.context(host);
        for group in self.all.values_mut() {
            match write {
                Write::DeleteMessage(id) => {
                    group.wanted_files.remove(id);
                    group.drop_entries(cx, |entry| entry.target == *id && entry.deletion.is_empty())
                }
                Write::ClearConversation(id) if *id == group.id => {
                    group.wanted_files.clear();
                    group.drop_entries(cx, |entry| entry.deletion.is_empty())
                }
                Write::SetPlacement { contact, placement: Placement::Deleted }
                    if *contact == group.id
                        && (!group.state.admitted.contains(&self.me)
                            || group.state.admitted.len() == 1) =>
                {
                    group.discard(cx)
                }
                // Nothing will be written that would bring the chat back.
                Write::SetPlacement { contact, placement: Placement::Deleted }
                    if *contact == group.id && group.state.is_closed =>
                {
                    group.leave_and_discard(cx)
                }
                Write::PutContact(contact) => {
                    cx.shared.revision += 1;
                    group.needs_upkeep |= group.admission.pending.contains_key(&contact.identity);
                    if cx.is_blocked(&contact.identity) {
                        group.drop_if_invited_by(cx, &contact.identity);
                    }
                    if let Some(peer) = group.peers.get_mut(&contact.identity) {
                        if contact.standing != ContactStatus::Accepted {
                            peer.withdraw(cx);
                            group.needs_upkeep = true;
                        }
                        peer.wake(0);
                    }
                }
                Write::PutIncoming(message) => group.ask_if_restored(cx, message),
                _ => {}
            }
        }
        if let Write::PutContact(contact) = write
            && contact.recovery.before.is_some()
            && let Some(card) = contact
                .card
                .as_deref()
                .and_then(|card| tortalk_keys::card::Card::parse_trusted(card).ok())
        {
            for statement in card.predecessors() {
                self.learn_statement(host, statement);
            }
        }
    }

    /// Starts again as a restored or moved copy of the profile.
    pub fn start_as_copy(&mut self, host: &mut dyn Host) {
        // The user may have withdrawn them since.
        for id in Vec::from_iter(self.applications.keys().copied()) {
            self.end_application(host, &id);
        }
        let cx = &mut self.shared.context(host);
        // The next card is sent to everybody, because the keys of the last one may be lost.
        (cx.shared.urgent_seq, cx.shared.saved_clock) = (u64::MAX, None);
        self.all.values_mut().for_each(|group| group.start_as_copy(cx));
    }

    /// Returns the packets that an earlier run has held, with their recipients.
    pub fn held_packets(&self) -> impl Iterator<Item = (IdentityKey, EnvelopeId)> {
        self.all
            .values()
            .flat_map(|group| &group.peers)
            .filter_map(|(to, peer)| Some((*to, peer.flight.as_ref()?.id)))
            .chain(self.applications().filter_map(|one| Some((one.link.admin, one.held?))))
    }

    /// Returns true if a person is a fellow member of the user's key, or of an earlier one.
    fn was_fellow(&self, person: &IdentityKey) -> bool {
        let has_old_key = |group: &Group| group.predecessor(&self.shared).is_some();
        self.is_fellow(person) || self.iter().any(|one| one.is_member(person) && has_old_key(one))
    }

    /// Takes only the changes to the group from a blocked member, who may be its only admin.
    // req: GRP-32
    fn receive_from_blocked(
        &mut self,
        host: &mut dyn Host,
        id: &GroupId,
        sender: IdentityKey,
        mut items: Vec<Item>,
    ) {
        let are_members =
            |group: &&mut Group| group.is_member(&sender) && group.is_member(&self.me);
        let Some(group) = self.all.get_mut(id).filter(are_members).filter(|one| one.is_kept) else {
            return;
        };
        items.retain(|item| match item {
            Item::Event(bytes) => {
                Event::parse(bytes).is_ok_and(|event| matches!(event.payload, Payload::Control(_)))
            }
            item => matches!(item, Item::Card(_) | Item::Statement(_)),
        });
        group.receive_events(&mut self.shared.context(host), sender, &items);
        self.receive_people(host, id, sender, &items);
    }

    /// Begins to collect an unknown group's events, unless the packet only confirms something.
    fn add_candidate(
        &mut self,
        host: &mut dyn Host,
        id: GroupId,
        sender: IdentityKey,
        items: &[Item],
    ) -> bool {
        let asks = items
            .iter()
            .any(|item| matches!(item, Item::Status(status) if status.kind == StatusKind::Ask));
        if !asks && !items.iter().any(|item| matches!(item, Item::Event(_))) {
            return false;
        }
        let cx = &mut self.shared.context(host);
        let candidates =
            Vec::from_iter(self.all.values().filter(|group| !group.is_kept).map(Group::id));
        if candidates.len() >= CANDIDATES_MAX
            && let Some(evicted) =
                self.all.remove(&candidates[usize::from(cx.random::<1>()[0]) % CANDIDATES_MAX])
        {
            evicted.erase(cx);
        }
        let peer = self
            .all
            .entry(id)
            .or_insert_with(|| Group::new(id, self.me))
            .peers
            .entry(sender)
            .or_default();
        // The sender takes us for a member, so the group may be missing from a restored backup.
        if asks {
            peer.owe(StatusKind::Ask, 0);
        }
        true
    }
}

impl Group {
    /// Asks a member who requests all missed messages, because their backup may lack the group.
    fn ask_if_restored(&mut self, cx: &Context<'_>, message: &IncomingMessage) {
        let person = message.contact;
        let is_open =
            matches!(message.body, Body::ResendRequest(request) if request.to == u64::MAX);
        // req: GRP-28
        if is_open && self.is_member(&person) && self.is_member(&self.me) {
            let peer = self.peers.entry(person).or_default();
            peer.doubted_card = Some(cx.shared.card_seq(&person));
            peer.owe(StatusKind::Ask, 0);
        }
    }

    /// The owner cannot leave, and keeps the group without its messages.
    fn leave_and_discard(&mut self, cx: &mut Context<'_>) {
        if self.check_operation(&Operation::Leave).is_ok()
            && self.sign_all(cx, [Operation::Leave]).is_ok()
        {
            self.discard(cx);
        }
    }

    /// Stores a candidate whose events admit the user.
    fn keep(&mut self, cx: &mut Context<'_>, has_asked: bool) {
        self.is_kept = true;
        self.peers.retain(|person, peer| {
            peer.withdraw(cx);
            self.log.nodes.iter().any(|node| node.subject == *person)
        });
        match self.admission_of(&self.me).filter(|_| !self.is_member(&self.me)) {
            // The user's join follows at once, with a line of its own.
            Some(_) if has_asked && !self.state.is_closed => {}
            Some(admit) => {
                self.show_change(cx, &admit.event, &Line::new(LineKind::Invited, self.me))
            }
            None => self.show_line(cx, self.me, &Line::new(LineKind::Joined, self.me)),
        }
        self.retry_early(cx, BTreeSet::new());
        if self.is_member(&self.me) {
            self.meta.exchange = Some((cx.shared.clock + 60 * SECOND, 0));
            self.doubt = None;
        }
        (self.needs_upkeep, cx.shared.has_new_people) = (true, true);
        self.report_change(cx.shared);
    }
}
