//! Contacts and nearby peers, as the UI sees them.

use std::sync::Arc;

use tortalk_node::control::protocol::{
    ActionSupport, ChatId, ChatStanding, ChatSummary, ConversationLine, NOTE_TO_SELF,
    NOTE_TO_SELF_IDENTITY, NearbyLine, Notification, TimelineItem,
};

/// A user's identity, as a string of digits.
#[derive(Debug, Clone, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct PersonId(Arc<str>);

impl PersonId {
    /// Wraps the digits of an identity.
    pub fn new(identity: &str) -> Self {
        Self(identity.into())
    }

    /// Returns the id of the conversation "Note to self".
    pub fn note_to_self() -> Self {
        Self::new(NOTE_TO_SELF_IDENTITY)
    }

    /// True for the conversation "Note to self".
    pub fn is_note_to_self(&self) -> bool {
        self.as_str() == NOTE_TO_SELF_IDENTITY
    }

    /// Returns the value that selects this conversation in a request.
    pub fn selector(&self) -> String {
        if self.is_note_to_self() { NOTE_TO_SELF } else { self.as_str() }.to_owned()
    }

    /// Returns the digits.
    pub fn as_str(&self) -> &str {
        &self.0
    }
}

impl Default for PersonId {
    fn default() -> Self {
        Self::new("")
    }
}

/// An entry of the chat list: a contact, a group or "Note to self".
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub struct Person {
    /// The contact's identity.
    pub id: PersonId,
    /// The local display name.
    pub name: String,
    /// True if everything from this contact is rejected.
    pub blocked: bool,
    /// True if the safety numbers were compared.
    pub verified: bool,
    /// True if the contact has accepted us too.
    pub has_card: bool,
    /// Number of relays through which the contact is reachable.
    pub relays: usize,
    /// True if currently linked.
    pub linked: bool,
    /// Number of unread messages.
    pub unread: u64,
    /// Number of messages still missing although later ones have arrived.
    pub missing: u64,
    /// The time at which the contact was added.
    pub added_at: u64,
    /// The conversation with this contact.
    pub chat: ConversationLine,
    /// The chat's place in the list.
    pub position: usize,
    /// Whether the two can write to each other.
    pub standing: ChatStanding,
    /// True for a group.
    pub is_group: bool,
    /// True if the user may write in this chat.
    pub can_write: bool,
    /// True if an unread message mentions the user.
    pub mentioned: bool,
    /// True if only a search lists it.
    pub(super) hidden: bool,
    /// True if the node has it as muted.
    pub(super) muted: bool,
    /// The chat's number, which outlasts a key change.
    pub(super) chat_id: Option<ChatId>,
    /// The hue of its colour, and the version of its picture.
    pub(super) avatar: (Option<u16>, Option<String>),
    /// The notification that it should show.
    pub(super) notification: Option<Box<Notification>>,
}

impl Person {
    /// False if their card names no relay. Without a card, their invite may name one.
    pub const fn may_have_relays(&self) -> bool {
        self.relays > 0 || !self.has_card
    }

    /// Converts the engine's summary, apart from its draft.
    pub(super) fn from_summary(position: usize, chat: ChatSummary) -> Self {
        let contact = chat.contact.as_deref();
        Self {
            id: PersonId::new(&chat.identity),
            name: contact.map_or(&chat.conversation.name, |line| &line.name).clone(),
            blocked: matches!(chat.standing, ChatStanding::Blocked | ChatStanding::Revoked),
            verified: contact.is_some_and(|line| line.verified),
            has_card: contact.is_none_or(|line| line.has_card),
            relays: contact.map_or(0, |line| line.relays),
            linked: contact.is_some_and(|line| line.linked),
            unread: chat.unread,
            missing: contact.map_or(0, |line| line.missing),
            added_at: contact.map_or(0, |line| line.added_at),
            chat: chat.conversation,
            position,
            standing: chat.standing,
            is_group: chat.is_group,
            can_write: chat.can_write,
            mentioned: chat.mentioned,
            hidden: chat.hidden,
            muted: chat.muted,
            chat_id: chat.id,
            avatar: (chat.hue, chat.avatar),
            notification: chat.notification,
        }
    }

    /// Returns the message that the chat list shows.
    pub fn preview(&self) -> Option<&TimelineItem> {
        self.chat.final_item.as_ref().or(self.chat.last.as_ref())
    }

    /// True if reactions, edits, deletion for everyone and timers are available.
    pub fn has_actions(&self) -> bool {
        self.chat.actions == ActionSupport::Available
    }

    /// True if the contact is blocked.
    pub const fn is_blocked(&self) -> bool {
        self.blocked
    }

    /// True if messages wait for an acceptance that no request asks for any more.
    pub const fn is_unasked(&self) -> bool {
        self.chat.request_ended && !self.has_card && !self.blocked
    }

    /// True if the contact is linked and has accepted us, so that a message arrives immediately.
    pub const fn is_online(&self) -> bool {
        self.linked && self.has_card && !self.blocked
    }
}

/// A linked peer that is not a contact.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct NearbyPeer {
    /// The contact's identity.
    pub id: PersonId,
    /// The peer's self-chosen name; empty until it is known.
    pub name: String,
    /// True if the peer has already accepted us.
    pub wants_contact: bool,
}

impl NearbyPeer {
    /// Converts the node's nearby line.
    pub fn from_line(line: &NearbyLine) -> Self {
        Self {
            id: PersonId::new(&line.identity),
            name: line.own_name.clone().unwrap_or_default(),
            wants_contact: line.wants_contact,
        }
    }
}
