//! Notifications for what arrives while the app is still loading.
//!
//! The node receives messages as soon as it starts. The earliest come before the app has
//! subscribed to events, and show only in the list of chats; later ones come before the app
//! knows their sender's name or whether that contact is muted.

use std::collections::BTreeMap;

use tortalk_node::control::event::NodeEvent;
use tortalk_node::control::protocol::{
    ContentKind, ConversationLine, MessageLine, RequestedLine, Response,
};

use crate::state::{BackendEvent, Effect, PersonId, State};

/// Messages and contact requests that have not been notified yet.
#[derive(Default)]
pub(super) struct Backlog {
    /// Unix time in milliseconds. Anything stored earlier belongs to a previous run.
    started_at: u64,
    /// The newest row of each contact that was notified or is in `messages`.
    newest_row: BTreeMap<PersonId, u64>,
    /// The storage time of the newest contact request that was notified or is in `requests`.
    newest_request: u64,
    messages: BTreeMap<PersonId, MessageLine>,
    requests: Vec<PersonId>,
}

impl Backlog {
    pub(super) fn new(started_at: u64) -> Self {
        Self { started_at, ..Self::default() }
    }

    /// Inspects `news` before `state` handles it.
    pub(super) fn observe(&mut self, news: &BackendEvent, state: &State) {
        match news {
            BackendEvent::Response(_, Ok(Response::Conversations { conversations })) => {
                conversations.iter().for_each(|line| self.add_conversation(line));
            }
            BackendEvent::Response(_, Ok(Response::Requests { requests })) => {
                self.add_requests(requests)
            }
            BackendEvent::Node(line) => match &line.event {
                NodeEvent::Received { message } => {
                    self.add_message(message);
                    // The state notifies of messages from contacts that it knows, unless it waits
                    // for the muted chats.
                    let who = PersonId::new(&message.identity);
                    if state.people.contains_key(&who) && state.knows_muted() {
                        self.messages.remove(&who);
                    }
                }
                NodeEvent::MessageChanged { item, .. } => {
                    let who = PersonId::new(&item.message.identity);
                    let is_waiting = self.is_waiting(&who, &item.message.message_id);
                    if is_waiting && item.kind == ContentKind::Deleted {
                        self.messages.remove(&who);
                    } else if is_waiting {
                        self.messages.insert(who, item.message.clone());
                    }
                }
                NodeEvent::MessageDeleted { identity, message_id } => {
                    let who = PersonId::new(identity);
                    if self.is_waiting(&who, message_id) {
                        self.messages.remove(&who);
                    }
                }
                NodeEvent::ConversationCleared { identity } => {
                    self.messages.remove(&PersonId::new(identity));
                }
                NodeEvent::ContactRequest { request } => {
                    self.newest_request = self.newest_request.max(request.stored_at);
                }
                _ => {}
            },
            _ => {}
        }
    }

    /// Removes and returns the notifications that can be shown now.
    pub(super) fn take_ready(&mut self, state: &State) -> Vec<Effect> {
        let mut orders: Vec<Effect> =
            self.requests.drain(..).map(Effect::notify_of_request).collect();
        if !state.knows_muted() {
            return orders;
        }
        self.messages.retain(|who, message| {
            let Some(person) = state.people.get(who) else { return true };
            let is_in_view = state.is_attended && state.open_chat() == Some(who);
            if !is_in_view && !state.notes.is_muted(who) {
                orders.push(Effect::Notify {
                    who: who.clone(),
                    name: person.name.clone(),
                    text: message.text.take().unwrap_or_default(),
                    message_id: message.message_id.clone(),
                });
            }
            false
        });
        orders
    }

    fn is_waiting(&self, who: &PersonId, id: &str) -> bool {
        self.messages.get(who).is_some_and(|message| message.message_id == id)
    }

    fn add_conversation(&mut self, line: &ConversationLine) {
        if let Some(last) = &line.last
            && !matches!(last.kind, ContentKind::Timer | ContentKind::Deleted)
        {
            self.add_message(&last.message);
        }
    }

    fn add_message(&mut self, message: &MessageLine) {
        if message.read != Some(false) || message.request || message.stored_at < self.started_at {
            return;
        }
        let who = PersonId::new(&message.identity);
        if self.newest_row.get(&who).is_none_or(|row| *row < message.row) {
            self.newest_row.insert(who.clone(), message.row);
            self.messages.insert(who, message.clone());
        }
    }

    fn add_requests(&mut self, requests: &[RequestedLine]) {
        let since = self.started_at.max(self.newest_request + 1);
        for request in requests.iter().filter(|request| request.stored_at >= since) {
            self.newest_request = self.newest_request.max(request.stored_at);
            self.requests.push(PersonId::new(&request.identity));
        }
    }
}

#[cfg(test)]
mod tests {
    use serde_json::{Value, from_value, json};
    use tortalk_node::control::event::EventLine;

    use super::*;
    use crate::state::RequestTag;

    const STARTED_AT: u64 = 1000;

    /// Feeds answers to a fresh state and returns the identities that were notified.
    fn notified(answers: Vec<(RequestTag, Response)>) -> Vec<String> {
        notified_of(answers.into_iter().map(|(why, it)| BackendEvent::Response(why, Ok(it))))
    }

    fn notified_of(events: impl IntoIterator<Item = BackendEvent>) -> Vec<String> {
        let (mut backlog, mut state) = (Backlog::new(STARTED_AT), State::default());
        state.handle_event(BackendEvent::Opened { shared: false });
        let mut all = Vec::new();
        for news in events {
            backlog.observe(&news, &state);
            let mut orders = state.handle_event(news);
            orders.extend(backlog.take_ready(&state));
            all.extend(orders.into_iter().filter_map(|order| match order {
                Effect::Notify { who, .. } => Some(who.as_str().to_owned()),
                _ => None,
            }));
        }
        all
    }

    fn chat(who: &str, stored_at: u64) -> Value {
        let message = json!({
            "row": stored_at, "message_id": who, "direction": "in", "identity": who, "name": who,
            "text": "hi", "sent_at": 1, "stored_at": stored_at, "read": false,
        });
        json!({
            "identity": who, "name": who, "last": { "message": message, "kind": "text" },
            "pinned": false, "archived": false, "deleted": false, "timer_s": 0,
            "actions": "available",
        })
    }

    fn contact(who: &str) -> Value {
        json!({
            "identity": who, "name": who, "standing": "accepted", "verified": false,
            "has_card": true, "linked": true, "unread": 1, "added_at": 1,
        })
    }

    #[test]
    fn a_message_without_an_event_is_notified_once_unless_it_is_old_or_muted() {
        let chats = json!([chat("new", 1001), chat("old", 999), chat("muted", 1002)]);
        let chats = (
            RequestTag::Chats,
            Response::Conversations { conversations: from_value(chats).expect("chats") },
        );
        let contacts = from_value(json!(["new", "old", "muted"].map(contact))).expect("contacts");
        let mut notes = crate::state::Notes::default();
        notes.muted.insert("muted".to_owned());
        let answers = vec![
            chats.clone(),
            (RequestTag::Contacts, Response::Contacts { contacts }),
            (RequestTag::LoadNotes, Response::Kept { text: Some(notes.to_text()) }),
            chats,
        ];
        assert_eq!(notified(answers), ["new"]);
    }

    #[test]
    fn a_message_that_precedes_the_notes_is_notified_once_unless_it_is_muted() {
        let node = |event| BackendEvent::Node(EventLine { at: 0, event });
        let mut events = Vec::new();
        for who in ["new", "muted"] {
            let contact = from_value(contact(who)).expect("a contact");
            let message = from_value(chat(who, 1001)["last"]["message"].take()).expect("a message");
            events.extend(
                [NodeEvent::Contact { contact }, NodeEvent::Received { message }].map(node),
            );
        }
        let mut notes = crate::state::Notes::default();
        notes.muted.insert("muted".to_owned());
        let kept = Response::Kept { text: Some(notes.to_text()) };
        events.push(BackendEvent::Response(RequestTag::LoadNotes, Ok(kept)));
        assert_eq!(notified_of(events), ["new"]);
    }

    #[test]
    fn a_contact_request_without_an_event_is_notified_once_unless_it_is_old() {
        let request = |(who, stored_at): (&str, u64)| {
            json!({
                "identity": who, "own_name": who, "text": "", "sent_at": 1,
                "stored_at": stored_at, "from": "link",
            })
        };
        let requests = from_value(json!([("new", 1001), ("old", 999)].map(request)));
        let answer =
            (RequestTag::Requests, Response::Requests { requests: requests.expect("requests") });
        assert_eq!(notified(vec![answer.clone(), answer]), ["new"]);
    }
}
