//! Chat lists as the engine builds them, for tests and examples.

use std::cmp::Reverse;

use tortalk_node::control::protocol::{
    ActionSupport, ChatStanding, ChatSummary, ContactLine, NOTE_TO_SELF_IDENTITY, Response,
    TimelineItem,
};

/// Returns the chat with a contact, whose newest message is `last`.
pub(crate) fn summary(contact: ContactLine, last: Option<TimelineItem>) -> ChatSummary {
    let mut chat = ChatSummary::default();
    chat.standing = match contact.standing.as_str() {
        "blocked" => ChatStanding::Blocked,
        _ if contact.has_card => ChatStanding::Accepted,
        _ => ChatStanding::Pending,
    };
    chat.can_write = chat.standing != ChatStanding::Blocked;
    (chat.identity, chat.unread) = (contact.identity.clone(), contact.unread);
    let line = &mut chat.conversation;
    (line.identity, line.name) = (contact.identity.clone(), contact.name.clone());
    if last.is_some() {
        (line.last, line.actions) = (last, ActionSupport::Available);
    }
    chat.contact = Some(Box::new(contact));
    chat
}

/// Returns the list of these chats and an unused "Note to self", the most recent first.
pub(crate) fn chat_list(chats: impl IntoIterator<Item = ChatSummary>) -> Response {
    let mut notes = ChatSummary::default();
    (notes.identity, notes.standing) = (NOTE_TO_SELF_IDENTITY.into(), ChatStanding::Accepted);
    (notes.can_write, notes.hidden) = (true, true);
    let mut chats = Vec::from_iter(chats.into_iter().chain([notes]));
    chats.sort_by_cached_key(|ChatSummary { conversation, contact, .. }| {
        let last = conversation.last.as_ref().map(|last| last.message.stored_at);
        let at = last.or_else(|| contact.as_ref().map(|contact| contact.added_at));
        (Reverse((conversation.pinned, at)), conversation.name.clone())
    });
    Response::ChatList { chats }
}
