//! Presents a running node of an earlier release as a current one.
//!
//! After an update, the previous release's node may still be running. The [`Adapter`] answers the
//! requests that such a node lacks from those that it has, and announces changes of its views.

mod chat_list;
#[cfg(all(test, unix))]
mod tests;

use std::collections::{BTreeSet, VecDeque};
use std::path::Path;
use std::sync::{Mutex, MutexGuard, PoisonError};

use tortalk_node::control::claims;
use tortalk_node::control::event::{EventLine, NodeEvent};
use tortalk_node::control::protocol::{
    ALL_CHATS, ChatAction, ChatStatus, ChatView, ErrorKind, MessageChange, NOTE_TO_SELF_IDENTITY,
    Notice, Request, Response, Safety, Severity, Text, TimelineItem,
};
use tortalk_node::{Clock, ExtraSettings, SETTINGS_FILE};

use crate::session::{Session, SessionError};
use crate::strings::asks_for_carriers;
use crate::views::POLL_INTERVAL_MS;

/// The number of chats whose latest reaction is remembered. Each costs a request per chat list.
const REACTIONS_MAX: usize = 16;
/// The number of messages in a page whose carriers are looked up, with a request each.
const CARRIER_LOOKUPS_MAX: usize = 32;

/// The translation for one session. It changes nothing for a current node.
#[derive(Debug)]
pub struct Adapter {
    has_chat_state: bool,
    observed: Mutex<Observed>,
}

/// The facts that an older node reports only as events.
#[derive(Debug, Default)]
struct Observed {
    /// The contacts whose keys are revoked, which would otherwise seem merely blocked.
    revoked: BTreeSet<String>,
    /// The latest reactions to the user's messages, newest first.
    reactions: VecDeque<Reaction>,
}

#[derive(Debug, Clone)]
struct Reaction {
    identity: String,
    message_id: String,
    at: u64,
}

impl Adapter {
    /// Finds out what the session's node supports.
    pub async fn new(session: &Session) -> Self {
        let probe = Request::ChatView { who: NOTE_TO_SELF_IDENTITY.to_owned() };
        let is_older = session.is_running() && is_unknown(&session.request(probe).await);
        Self { has_chat_state: !is_older, observed: Mutex::default() }
    }

    /// Returns false if the node stores no drafts, mutes or notices. Its chats then have none.
    pub const fn has_chat_state(&self) -> bool {
        self.has_chat_state
    }

    /// Takes each of the session's events, and returns the `views_changed` that it implies if the
    /// node sends none.
    pub fn observe(&self, line: &EventLine) -> Option<EventLine> {
        match &line.event {
            NodeEvent::ContactRevoked { identity, .. } => {
                self.observed().revoked.insert(identity.clone());
            }
            NodeEvent::MessageChanged { change: MessageChange::Reacted, item }
                if item.is_mine() =>
            {
                let (identity, message_id) =
                    (item.message.identity.clone(), item.message.message_id.clone());
                let reactions = &mut self.observed().reactions;
                reactions.retain(|other| other.identity != identity);
                reactions.push_front(Reaction { identity, message_id, at: line.at });
                reactions.truncate(REACTIONS_MAX);
            }
            _ => {}
        }
        let event = NodeEvent::ViewsChanged { chats: None };
        (!self.has_chat_state).then_some(EventLine { at: line.at, event })
    }

    /// Sends a request, or its predecessors if the node does not know it.
    ///
    /// # Errors
    /// As [`Session::request`].
    pub async fn request(
        &self,
        session: &Session,
        mut request: Request,
    ) -> Result<Response, SessionError> {
        if !session.is_running() {
            return session.request(request).await;
        }
        match &mut request {
            Request::ChatList => {
                return Ok(Response::ChatList { chats: self.list(session).await? });
            }
            Request::ChatView { who } if !self.has_chat_state => {
                return Ok(Response::ChatView(Box::new(chat_view(session, who).await)));
            }
            Request::Delete { id } => return delete(session, id).await,
            // Such a node has no groups, so its private chats are all that it has.
            Request::Timeline { with, .. } | Request::Files { with, .. }
                if !self.has_chat_state =>
            {
                with.take_if(|with| with == ALL_CHATS);
            }
            _ => {}
        }
        let mut response = request_or_predecessor(session, request).await?;
        if let Response::Timeline { items } = &mut response {
            add_carriers(session, items.iter_mut().collect()).await;
        }
        Ok(response)
    }

    fn observed(&self) -> MutexGuard<'_, Observed> {
        self.observed.lock().unwrap_or_else(PoisonError::into_inner)
    }
}

/// Returns a plain view of a chat, which says that the node is older.
pub(crate) async fn chat_view(session: &Session, identity: &str) -> ChatView {
    let mut view = ChatView::default();
    view.identity = identity.to_owned();
    if identity == NOTE_TO_SELF_IDENTITY {
        view.status = ChatStatus::new(Severity::Neutral, "view-notes");
        return view;
    }
    view.status = ChatStatus::new(Severity::Neutral, "view-stranger");
    view.valid_until = Some(Clock::system().wall().0 + POLL_INTERVAL_MS);
    if let Ok(Response::Contact { contact }) =
        session.request(Request::Contact { who: identity.to_owned() }).await
    {
        view.status = match contact.standing.as_str() {
            "accepted" if contact.linked && contact.has_card => {
                ChatStatus::new(Severity::Good, "view-connected")
            }
            "accepted" => ChatStatus::new(Severity::Neutral, "view-not-connected"),
            _ => ChatStatus::new(Severity::Danger, "view-blocked"),
        };
        let notice = |severity, id| {
            Notice::new(severity, Text::new(id).with("name", &*contact.name))
                .with_action(ChatAction::Verify)
        };
        let claimed = session.request(claims::request()).await;
        if claimed.is_ok_and(|claimed| claims::identities(&claimed).contains(identity)) {
            view.notices.push(notice(Severity::Danger, "view-claimed"));
        } else if contact.identity_before.is_some() {
            view.notices.push(notice(Severity::Warning, "view-key-changed"));
        }
    }
    view.notices.push(Notice::new(Severity::Warning, Text::new("view-older-node")));
    view
}

fn is_unknown(outcome: &Result<Response, SessionError>) -> bool {
    outcome.as_ref().is_err_and(|error| error.kind() == Some(ErrorKind::BadRequest))
}

async fn request_or_predecessor(
    session: &Session,
    request: Request,
) -> Result<Response, SessionError> {
    let Some(older) = predecessor(&request) else { return session.request(request).await };
    let outcome = session.request(request).await;
    if !is_unknown(&outcome) {
        return outcome;
    }
    Ok(match session.request(older).await? {
        Response::Message { message } => Response::Item { item: Box::new((*message).into()) },
        Response::History { messages } => {
            Response::Timeline { items: messages.into_iter().map(TimelineItem::from).collect() }
        }
        // Safety was a setting then, which applies from the node's next start.
        Response::Settings(settings) => {
            let on = settings.safety_mode && !settings.restart;
            let switching = settings.safety_mode != on;
            Response::Safety(Box::new(Safety { on, switching, ..Safety::default() }))
        }
        // Of the keys that `settings` lacks, this is the one that a front end shows.
        Response::Status(status) => {
            let file = ExtraSettings::load(&Path::new(&status.profile).join(SETTINGS_FILE));
            let value = file.map(|it| ("files.auto_download".to_owned(), it.auto_download.into()));
            Response::SettingValues { values: value.into_iter().collect() }
        }
        other => other,
    })
}

fn predecessor(request: &Request) -> Option<Request> {
    Some(match request {
        Request::Item { id } => Request::Message { id: id.clone() },
        Request::Timeline { with, before, below, after, limit, search } => Request::History {
            with: with.clone(),
            before: *before,
            below: *below,
            after: *after,
            limit: *limit,
            search: search.clone(),
        },
        Request::AllStorage => Request::Storage,
        Request::SettingValues => Request::Status,
        Request::Safety => Request::Settings,
        Request::SetSafety { on } => {
            Request::Set { key: "server.safety_mode".to_owned(), value: (*on).into() }
        }
        _ => return None,
    })
}

async fn fetch_item(session: &Session, id: &str) -> Option<TimelineItem> {
    match request_or_predecessor(session, Request::Item { id: id.to_owned() }).await {
        Ok(Response::Item { item }) => Some(*item),
        _ => None,
    }
}

/// An older node refuses to delete a contact request that it is still sending.
async fn delete(session: &Session, id: &str) -> Result<Response, SessionError> {
    let delete = || session.request(Request::Delete { id: id.to_owned() });
    let outcome = delete().await;
    let is_refused =
        outcome.as_ref().is_err_and(|error| error.kind() == Some(ErrorKind::NotAllowed));
    if !is_refused || !fetch_item(session, id).await.is_some_and(|item| item.message.request) {
        return outcome;
    }
    session.request(Request::Cancel { id: id.to_owned() }).await?;
    delete().await
}

/// Adds the evidence from which [`TimelineItem::view`] names the carriers of a message.
async fn add_carriers(session: &Session, items: Vec<&mut TimelineItem>) {
    let mut lacking = Vec::new();
    for TimelineItem { message, view, .. } in items {
        let state = message.state.as_deref().unwrap_or_default();
        if view.is_none() && asks_for_carriers(state, message.peers, &message.evidence) {
            lacking.push(message);
        }
    }
    lacking.truncate(CARRIER_LOOKUPS_MAX);
    for message in lacking {
        if let Some(item) = fetch_item(session, &message.message_id).await {
            message.evidence = item.message.evidence;
        }
    }
}
