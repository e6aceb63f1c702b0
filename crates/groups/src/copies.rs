//! Groups on linked devices (spec/devices.md, section 8).
//!
//! A linked device keeps a replica: it follows the control events, and signs and forwards nothing.
//! What it writes is a copy, an event without a signature, which its main device signs later.

use tortalk_keys::member_card::MemberCard;
use tortalk_keys::recovery::Statement;
use tortalk_model::{IdentityKey, MessageId, SignedHash};
use tortalk_records::{Annotations, GroupAction, GroupWrite, Revised};
use tortalk_seal::Content;

use crate::content::revision_of;
use crate::host::Context;
use crate::readers::Past;
use crate::{Event, Group, GroupId, Groups, Host, Item, Packet, Payload, Rejection, Stored};

/// A change that the user's devices or those of the members have to learn.
#[non_exhaustive]
#[expect(clippy::large_enum_variant, reason = "content is the most frequent change")]
pub enum DeviceNews {
    /// The user has written this content here. It is, or acts on, this message.
    Written(Event, MessageId),
    /// A control event was stored. True if it was signed here.
    Control(GroupId, SignedHash, bool),
    /// A person has a new member card or recovery statement.
    Person(IdentityKey),
    /// A group has a new picture.
    Picture(GroupId),
    /// Somebody in a group has confirmed more of the user's content.
    Confirmed(GroupId),
}

/// The result of [`Groups::receive_copies`].
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
#[non_exhaustive]
pub enum Reception {
    /// Everything was accepted or refused for good.
    Done,
    /// An item depends on an event that has not arrived.
    Early,
}

impl Groups {
    /// Makes these the groups of a linked device.
    #[must_use]
    pub const fn into_replica(mut self) -> Self {
        self.shared.is_replica = true;
        self
    }

    /// Returns the changes since the last call.
    pub fn take_device_news(&mut self) -> Vec<DeviceNews> {
        core::mem::take(&mut self.shared.device_news)
    }

    /// Returns the items with which a device learns a person's card and the end of their key.
    pub fn items_about(&self, person: &IdentityKey) -> Vec<Item> {
        let card = self.shared.cards.get(person).map(|card| Item::Card(card.as_bytes().to_vec()));
        let statement = self.shared.statements.get(person);
        card.into_iter()
            .chain(statement.map(|one| Item::Statement(one.to_bytes().to_vec())))
            .collect()
    }

    /// Handles a packet from a device of `sender`. Without one, it takes only member cards.
    // req: DEV-29
    pub fn receive_copies(
        &mut self,
        host: &mut dyn Host,
        sender: Option<IdentityKey>,
        Packet { group: id, items }: &Packet,
    ) -> Reception {
        let (is_from_main, mut result) =
            (self.shared.is_replica && sender == Some(self.me), Reception::Done);
        for item in items {
            match item {
                Item::Card(bytes) => {
                    if self.receive_copied_card(host, id, bytes, is_from_main) == Reception::Early {
                        result = Reception::Early;
                    }
                }
                Item::Statement(bytes) if is_from_main => {
                    Statement::parse(bytes)
                        .into_iter()
                        .for_each(|it| self.learn_statement(host, it));
                }
                Item::Avatar(picture) if is_from_main => {
                    let cx = &mut self.shared.context(host);
                    match self.all.get_mut(id).filter(|group| group.wants_avatar(picture)) {
                        Some(group) => group.keep_avatar(cx, picture),
                        None => result = Reception::Early,
                    }
                }
                Item::Event(bytes) => {
                    let event = Event::parse(bytes).ok().filter(|event| event.group() == *id);
                    let Some(event) = event.filter(|_| host.contact(id).is_none()) else {
                        continue;
                    };
                    let accepted = sender.ok_or(Rejection::Early);
                    let accepted = accepted.and_then(|one| self.accept_copy(host, one, &event));
                    if accepted == Err(Rejection::Early) {
                        result = Reception::Early;
                    }
                }
                _ => {}
            }
        }
        result
    }

    /// Signs the copies that a linked device of the user has left in a message.
    // req: DEV-20
    pub fn sign_copies(&mut self, host: &mut dyn Host, message: &MessageId) {
        let Stored::Found(id, Annotations { group: Some(part), .. }) = host.message(message) else {
            return;
        };
        let (cx, Some(group)) = (&mut self.shared.context(host), self.all.get_mut(&id)) else {
            return;
        };
        let events = [&part.event].into_iter().chain(part.actions.iter().map(|one| &one.event));
        for event in events.filter_map(|bytes| Event::parse(bytes).ok()) {
            if event.is_copy() && event.author == self.me {
                group.sign_copy(cx, &event);
            }
        }
    }

    /// Deletes the replica of a group that the main device has deleted.
    pub fn erase_replica(&mut self, host: &mut dyn Host, id: &GroupId) {
        if self.shared.is_replica
            && let Some(mut group) = self.all.remove(id)
        {
            let cx = &mut self.shared.context(host);
            group.discard(cx);
            group.erase(cx);
            self.shared.has_new_people = true;
            self.erase_strangers(host);
        }
    }

    fn receive_copied_card(
        &mut self,
        host: &mut dyn Host,
        id: &GroupId,
        bytes: &[u8],
        is_from_main: bool,
    ) -> Reception {
        let Ok(MemberCard { identity, seq, .. }) = MemberCard::parse_trusted(bytes) else {
            return Reception::Done;
        };
        let is_newer = (self.shared.card_seq(&identity)..u64::MAX).contains(&seq.wrapping_sub(1));
        if !is_newer || identity == self.me && !is_from_main {
            return Reception::Done;
        }
        // A member sends their card only once, and may be quicker than the main device.
        if !is_from_main && !self.get(id).is_some_and(|it| it.state.admitted.contains(&identity)) {
            return Reception::Early;
        }
        if let Ok(card) = MemberCard::parse(bytes) {
            self.store_card(host, card);
        }
        Reception::Done
    }

    fn accept_copy(
        &mut self,
        host: &mut dyn Host,
        sender: IdentityKey,
        event: &Event,
    ) -> Result<(), Rejection> {
        let (id, is_own, cx) = (event.group(), sender == self.me, &mut self.shared.context(host));
        if is_own && cx.shared.is_replica && event.stamp.heads.is_empty() && event.is_authentic() {
            self.all.entry(id).or_insert_with(|| Group::new(id, self.me)).is_kept = true;
        }
        let group = self.all.get_mut(&id).filter(|group| group.is_kept).ok_or(Rejection::Early)?;
        match &event.payload {
            // req: GRP-16
            _ if !is_own && cx.retirement(&sender).is_some() => Err(Rejection::Forbidden),
            Payload::Control(_) if group.log.node(&event.hash).is_some() => Ok(()),
            Payload::Control(_) if event.is_authentic() => group.accept_control(cx, event),
            Payload::Control(_) => Err(Rejection::Forbidden),
            // req: GRP-32
            _ if event.author != sender || !is_own && cx.is_unwelcome(&sender) => {
                Err(Rejection::Forbidden)
            }
            _ if is_own && !cx.shared.is_replica => {
                group.sign_copy(cx, event);
                Ok(())
            }
            _ if !matches!(cx.host.message(&event.id()), Stored::Unknown) => Ok(()),
            // A signature that is not valid must not keep the real one from replacing it.
            _ if !event.is_copy() && !event.is_authentic() => Err(Rejection::Forbidden),
            _ => group.accept_unrecorded(cx, &sender, event).map(drop),
        }
    }
}

impl Group {
    /// Returns the hashes of the control events that do not precede these heads, oldest first.
    pub fn controls_after(&self, heads: &[SignedHash]) -> Vec<SignedHash> {
        let known = Vec::from_iter(heads.iter().filter_map(|head| self.log.node(head)));
        let is_new = |index| !known.iter().any(|head| head.closure.contains(index));
        self.log.nodes.iter().filter(|node| is_new(node.index)).map(|it| it.event.hash).collect()
    }

    /// Returns the control events that no other follows.
    pub fn heads(&self) -> Vec<SignedHash> {
        self.log.heads()
    }

    /// Returns a control event.
    pub fn control(&self, hash: &SignedHash) -> Option<&Event> {
        self.log.node(hash).map(|node| &node.event)
    }

    /// Returns true if a person's devices may get the user's content. An action also needs the
    /// message that it acts on.
    // req: DEV-28
    pub fn shares_with(&self, person: &IdentityKey, event: &Event, target: Option<&Event>) -> bool {
        let reads = |event: &Event| {
            let origin = self.origin(&Past::of(event, event.stamp.sent_at));
            origin.is_some_and(|origin| self.readers.include(person, &origin))
        };
        self.is_member(person)
            && (event.is_deletion() || [event].into_iter().chain(target).all(reads))
    }

    fn sign_copy(&mut self, cx: &mut Context<'_>, copy: &Event) {
        let id = copy.id();
        if self.entries.values().any(|entry| entry.id == id) {
            return;
        }
        let mut stamp = copy.stamp.clone();
        // Later heads would let newcomers read what was written before them.
        if self.log.state_at(&stamp.heads).is_err() {
            stamp.heads = self.log.heads();
        }
        let _stays_a_copy = self.sign_content(cx, stamp, &copy.payload);
    }

    /// Puts the signed event in the place of the copy that is stored for a message. Returns false
    /// if another event has its id.
    // req: DEV-18
    pub(crate) fn replace_copy(
        cx: &mut Context<'_>,
        event: &Event,
        mut annotations: Annotations,
    ) -> bool {
        let Some(part) = annotations.group.as_mut() else { return false };
        let Some(copy) = Event::parse(&part.event).ok().filter(Event::is_copy) else {
            return part.event == event.as_bytes();
        };
        part.event = event.as_bytes().to_vec();
        if let Payload::Content(body) = &event.payload
            && let Some(Content::Text { text, .. }) = body.content()
            && copy.payload != event.payload
        {
            annotations.edit.get_or_insert_with(|| Revised::new(0, &text));
        }
        cx.write(GroupWrite::Annotate(event.id(), annotations, cx.host.now().wall));
        true
    }
}

/// Adds to a message's annotations those that another device of the user has.
// req: DEV-22
pub fn merge_annotations(ours: &mut Annotations, theirs: &Annotations) {
    let was_deleted = ours.deleted;
    ours.merge(theirs);
    let (Some(part), Some(other)) = (&mut ours.group, &theirs.group) else { return };
    if theirs.deleted && !was_deleted {
        part.clone_from(other);
    }
    if ours.deleted {
        return;
    }
    if Event::parse(&part.event).is_ok_and(|event| event.is_copy()) && !other.event.is_empty() {
        part.event.clone_from(&other.event);
    }
    for action in &other.actions {
        let Some((kind, rank)) = rank_of(action) else { continue };
        let same = |one: &GroupAction| rank_of(one).filter(|it| it.0 == kind).map(|it| it.1);
        match part.actions.iter_mut().find_map(|one| Some((same(one)?, one))) {
            Some((held, one)) if held < rank => one.clone_from(action),
            Some(_) => {}
            None => part.actions.push(action.clone()),
        }
    }
}

/// An action's author, and whether it is a reaction or a report.
type ActionKind = (IdentityKey, bool, bool);

/// Returns an action's kind, and the value by which it replaces another of that kind.
fn rank_of(action: &GroupAction) -> Option<(ActionKind, (Revised, bool))> {
    let event = Event::parse(&action.event).ok()?;
    let kind = (action.author, action.reaction.is_some(), event.is_report());
    Some((kind, (revision_of(&event)?, !event.is_copy())))
}
