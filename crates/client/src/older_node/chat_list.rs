//! The chat list of an older node, joined from its contacts, conversations and groups.

use std::cmp::Reverse;
use std::collections::BTreeMap;

use tortalk_node::control::client::ClientError;
use tortalk_node::control::protocol::{
    ChatStanding, ChatSummary, ContactLine, ContentKind, ConversationLine, NOTE_TO_SELF_IDENTITY,
    Notification, ProblemKind, Request, Response, TimelineItem,
};

use super::{Adapter, add_carriers, fetch_item, is_unknown};
use crate::session::{Session, SessionError};

/// Returns the request for the conversation of one chat.
type Lookup = fn(String) -> Request;

impl Adapter {
    pub(super) async fn list(&self, session: &Session) -> Result<Vec<ChatSummary>, SessionError> {
        let mut chats = if self.has_chat_state {
            let Response::ChatList { mut chats } = session.request(Request::ChatList).await? else {
                return Err(ClientError::Answer.into());
            };
            if chats.iter().all(|chat| !chat.conversation.identity.is_empty()) {
                return Ok(chats);
            }
            add_contacts_and_groups(session, &mut chats).await?;
            chats
        } else {
            self.list_contacts(session).await?
        };
        add_conversations(session, &mut chats).await?;
        for chat in &mut chats {
            let ConversationLine { last, deleted, pinned, .. } = &chat.conversation;
            let is_unused = *deleted || chat.identity == NOTE_TO_SELF_IDENTITY && last.is_none();
            chat.hidden = is_unused && !pinned && chat.draft.is_none();
            chat.can_write |= !chat.is_group
                && matches!(chat.standing, ChatStanding::Accepted | ChatStanding::Pending);
            chat.notification = self.notification(session, chat).await.map(Box::new);
        }
        if !self.has_chat_state {
            chats.sort_by_cached_key(|ChatSummary { conversation, contact, .. }| {
                let last = conversation.last.as_ref().map(|last| last.message.stored_at);
                let at = last.or_else(|| contact.as_ref().map(|contact| contact.added_at));
                (Reverse((conversation.pinned, at)), conversation.name.clone())
            });
        }
        Ok(chats)
    }

    /// Returns a chat for each contact, and "Note to self".
    async fn list_contacts(&self, session: &Session) -> Result<Vec<ChatSummary>, SessionError> {
        let (contacts, problems) = (contacts(session).await?, session.problems().await?);
        // The node lists no problems while it cannot write, so revocations are remembered.
        let revoked = &mut self.observed().revoked;
        let revocations = problems.iter().filter(|problem| problem.kind.is_revocation());
        revoked.extend(revocations.map(|problem| problem.identity.clone()));
        let summary = |contact: ContactLine| {
            // After a key change on either side, the card follows without anyone's consent.
            let has_changed = contact.identity_before.is_some()
                || problems.iter().any(|problem| {
                    (&problem.identity, problem.kind)
                        == (&contact.identity, ProblemKind::NewKeyUnconfirmed)
                });
            let mut chat = ChatSummary::default();
            chat.standing = match contact.standing.as_str() {
                "blocked" if revoked.contains(&contact.identity) => ChatStanding::Revoked,
                "blocked" => ChatStanding::Blocked,
                _ if contact.has_card || has_changed && !contact.linked => ChatStanding::Accepted,
                _ => ChatStanding::Pending,
            };
            (chat.identity, chat.unread) = (contact.identity.clone(), contact.unread);
            chat.contact = Some(Box::new(contact));
            chat
        };
        let mut notes = ChatSummary::default();
        (notes.identity, notes.standing) = (NOTE_TO_SELF_IDENTITY.into(), ChatStanding::Accepted);
        Ok(contacts.into_iter().map(summary).chain([notes]).collect())
    }

    /// Of a chat's messages, only the newest is known here.
    async fn notification(&self, session: &Session, chat: &ChatSummary) -> Option<Notification> {
        if matches!(chat.standing, ChatStanding::Blocked | ChatStanding::Revoked) {
            return None;
        }
        // A reaction does not displace the notification of a message, nor follow it later.
        if chat.muted || chat.unread > 0 {
            self.observed().reactions.retain(|it| it.identity != chat.identity);
        }
        let notifies = |item: &&TimelineItem| {
            item.message.read == Some(false)
                && matches!(
                    item.kind,
                    ContentKind::Text
                        | ContentKind::Request
                        | ContentKind::File
                        | ContentKind::Unsupported
                )
                && (!chat.muted || item.mentions_me)
        };
        if let Some(last) = chat.conversation.last.as_ref().filter(notifies) {
            return Some(Notification::new(last.clone(), None, last.message.stored_at));
        }
        let known =
            self.observed().reactions.iter().find(|it| it.identity == chat.identity).cloned();
        let known = known?;
        let item = fetch_item(session, &known.message_id).await?;
        let mut reactions = item.view().into_owned().reactions.into_iter();
        let reaction = reactions.find(|one| one.authors.iter().any(|author| !author.is_me))?;
        Some(Notification::new(item, Some(reaction), known.at))
    }
}

async fn contacts(session: &Session) -> Result<Vec<ContactLine>, SessionError> {
    match session.request(Request::Contacts).await? {
        Response::Contacts { contacts } => Ok(contacts),
        _ => Err(ClientError::Answer.into()),
    }
}

async fn add_contacts_and_groups(
    session: &Session,
    chats: &mut [ChatSummary],
) -> Result<(), SessionError> {
    let contacts = contacts(session).await?.into_iter();
    let mut contacts = BTreeMap::from_iter(contacts.map(|line| (line.identity.clone(), line)));
    let Response::Groups { groups, .. } = session.request(Request::Groups).await? else {
        return Err(ClientError::Answer.into());
    };
    let mut groups = BTreeMap::from_iter(groups.into_iter().map(|it| (it.identity.clone(), it)));
    for chat in chats {
        chat.contact = contacts.remove(&chat.identity).map(Box::new);
        if let Some(group) = groups.remove(&chat.identity) {
            (chat.conversation, chat.can_write) = (group.conversation, group.can_write);
            chat.conversation.name = group.name;
        }
    }
    Ok(())
}

/// Adds the conversations of the private chats.
async fn add_conversations(
    session: &Session,
    chats: &mut [ChatSummary],
) -> Result<(), SessionError> {
    let mut listed = session.request(Request::Conversations).await;
    if is_unknown(&listed) {
        listed = session.request(Request::Chats).await;
    }
    // Each release leaves some chats out: the oldest has no list, and the others omit empty ones.
    let (lines, lookup): (_, Option<Lookup>) = match listed {
        _ if is_unknown(&listed) => (Vec::new(), Some(newest_message)),
        Ok(Response::Conversations { conversations }) => {
            (conversations, Some(|who| Request::Conversation { who }))
        }
        Ok(Response::Chats { chats }) => {
            (chats.into_iter().map(|chat| ending_with(chat.last.into())).collect(), None)
        }
        other => return Err(other.err().unwrap_or_else(|| ClientError::Answer.into())),
    };
    let mut lines = BTreeMap::from_iter(lines.into_iter().map(|it| (it.identity.clone(), it)));
    for chat in chats.iter_mut().filter(|chat| !chat.is_group) {
        chat.conversation = match (lines.remove(&chat.identity), lookup) {
            (Some(line), _) => line,
            (None, Some(lookup)) => match session.request(lookup(chat.identity.clone())).await {
                Ok(Response::Conversation { conversation }) => *conversation,
                Ok(Response::History { mut messages }) => {
                    messages.pop().map(|last| ending_with(last.into())).unwrap_or_default()
                }
                Err(error) if error.kind().is_none() => return Err(error),
                _ => ConversationLine::default(),
            },
            (None, None) => ConversationLine::default(),
        };
        chat.conversation.identity.clone_from(&chat.identity);
        if let Some(contact) = &chat.contact {
            chat.conversation.name.clone_from(&contact.name);
        }
    }
    let previews =
        Vec::from_iter(chats.iter_mut().filter_map(|chat| chat.conversation.last.as_mut()));
    add_carriers(session, previews).await;
    Ok(())
}

fn newest_message(who: String) -> Request {
    let (before, below, after, search) = (None, None, None, None);
    Request::History { with: Some(who), before, below, after, limit: Some(1), search }
}

fn ending_with(last: TimelineItem) -> ConversationLine {
    let mut line = ConversationLine::default();
    (line.identity, line.last) = (last.message.identity.clone(), Some(last));
    line
}
