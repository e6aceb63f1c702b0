//! Contacts and nearby peers, as the UI sees them.

use std::sync::Arc;

use tortalk_node::control::protocol::{
    ActionSupport, ContactLine, ConversationLine, NOTE_TO_SELF, NOTE_TO_SELF_IDENTITY, NearbyLine,
    TimelineItem,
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

/// A contact, or the user as the other party of "Note to self".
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
    /// True if the contact replaced their key after a loss or theft, and the safety numbers have
    /// not been compared since.
    pub moved: bool,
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
    pub chat: Conversation,
}

/// The summary and the settings of a conversation.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub struct Conversation {
    /// The most recently stored message.
    pub last: Option<Box<TimelineItem>>,
    /// The message at the end, if `last` arrived late and is placed above it.
    pub final_item: Option<Box<TimelineItem>>,
    /// True if it is listed above the others.
    pub pinned: bool,
    /// True if it is listed in the archive.
    pub archived: bool,
    /// True if the user has deleted it, so that only a search finds it.
    pub deleted: bool,
    /// The lifetime of new messages in seconds; 0 if they do not disappear.
    pub timer_s: u32,
    /// The availability of reactions, edits, deletion for everyone and timers.
    pub actions: ActionSupport,
    /// True if the contact runs torTalk in a web page.
    pub is_web: bool,
    /// The name that the contact has chosen.
    pub own_name: Option<String>,
    /// True if the contact has not accepted the user, and no request is being sent any more.
    pub request_ended: bool,
    /// The storage time of a deleted `last`. It holds the conversation's place in the list until
    /// the node has named the message before it.
    pub(super) placeholder_at: Option<u64>,
}

impl Conversation {
    /// Returns the message that the chat list shows.
    pub fn preview(&self) -> Option<&TimelineItem> {
        self.final_item.as_deref().or(self.last.as_deref())
    }

    /// Records a newly stored message. Returns true if it may be placed above an earlier one, which
    /// only the node can tell.
    pub(super) fn add(&mut self, item: TimelineItem) -> bool {
        if self.last.as_ref().is_some_and(|last| last.message.row > item.message.row) {
            return false;
        }
        let new = &item.message;
        let may_be_above = !item.is_mine()
            && self.preview().map_or(new.late, |end| {
                end.message.row != new.row && (new.late || new.sent_at <= end.message.sent_at)
            });
        let before = self.last.replace(Box::new(item));
        self.final_item = self.final_item.take().or(before).filter(|_| may_be_above);
        may_be_above
    }

    /// True if reactions, edits, deletion for everyone and timers are available.
    pub fn has_actions(&self) -> bool {
        self.actions == ActionSupport::Available
    }
}

impl From<ConversationLine> for Conversation {
    fn from(line: ConversationLine) -> Self {
        Self {
            last: line.last.map(Box::new),
            final_item: line.final_item.map(Box::new),
            pinned: line.pinned,
            archived: line.archived,
            deleted: line.deleted,
            timer_s: line.timer_s,
            actions: line.actions,
            is_web: line.web,
            own_name: line.own_name,
            request_ended: line.request_ended,
            placeholder_at: None,
        }
    }
}

/// The other party of the conversation "Note to self". Views supply its translated name.
#[derive(Debug)]
pub(super) struct NoteToSelf(pub(super) Person);

impl Default for NoteToSelf {
    fn default() -> Self {
        Self(Person { id: PersonId::note_to_self(), has_card: true, ..Person::default() })
    }
}

impl Person {
    /// False if their card names no relay. Without a card, their invite may name one.
    pub const fn may_have_relays(&self) -> bool {
        self.relays > 0 || !self.has_card
    }

    /// Converts the node's contact line, which does not include the conversation.
    pub fn from_line(line: &ContactLine, chat: Conversation) -> Self {
        Self {
            id: PersonId::new(&line.identity),
            name: line.name.clone(),
            blocked: line.standing == "blocked",
            verified: line.verified,
            moved: line.identity_before.is_some(),
            has_card: line.has_card,
            relays: line.relays,
            linked: line.linked,
            unread: line.unread,
            missing: line.missing,
            added_at: line.added_at,
            chat,
        }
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

    /// Returns the sort key for the chat list.
    pub(super) fn sort_key(&self) -> (bool, u64) {
        let last_at = self.chat.last.as_ref().map(|last| last.message.stored_at);
        (self.chat.pinned, last_at.or(self.chat.placeholder_at).unwrap_or(self.added_at))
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
