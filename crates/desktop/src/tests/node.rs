//! A fake node that holds one conversation in memory and answers the UI's requests.

use tortalk_node::control::event::{EventLine, NodeEvent};
use tortalk_node::control::protocol::{
    ChatStatus, ChatSummary, ChatView, ContactLine, ErrorKind, EvidenceLine, FileLine, MessageLine,
    Notification, Queued, Request, Response, Severity, Text, TimelineItem,
};

use super::chats::{chat_list, summary};
use crate::state::{BackendEvent, Effect, PersonId, RequestFailure, State};

pub(crate) const BOB: &str = "b0b0b0b0b0b0b0b0";
/// A day in 2026, 16:00 UTC.
pub(crate) const NOW: u64 = 1_773_331_200_000;
const MINUTE: u64 = 60_000;

/// One conversation and a log of the requests received.
#[derive(Default)]
pub(crate) struct FakeNode {
    /// The messages in display order. Rows start at 1.
    pub(crate) messages: Vec<MessageLine>,
    /// The row of a message that has a file, and that file.
    pub(crate) file: Option<(u64, FileLine)>,
    /// The rows of a reply and of its target.
    pub(crate) reply: Option<(u64, u64)>,
    /// The contact.
    pub(crate) contact: Option<ContactLine>,
    pub(crate) last_row: u64,
    /// All effects that are not requests.
    pub(crate) effects: Vec<Effect>,
    /// All requests received.
    pub(crate) requests: Vec<Request>,
    /// If set, sending fails with this error.
    pub(crate) refuses: Option<String>,
    /// If set, requests are queued here instead of being answered.
    pub(crate) deferred: Option<Vec<Effect>>,
}

/// Returns Bob's contact line.
pub(crate) fn bob() -> ContactLine {
    ContactLine {
        identity: BOB.into(),
        name: "Bob".into(),
        standing: "accepted".into(),
        verified: true,
        has_card: true,
        relays: 0,
        linked: false,
        unread: 0,
        missing: 0,
        identity_before: None,
        added_at: 1,
        wanted_name: None,
    }
}

/// Builds a message with Bob: `out` with a delivery state, or `in` and read.
pub(crate) fn message_line(direction: &str, text: &str, minutes_ago: u64) -> MessageLine {
    let at = NOW - minutes_ago * MINUTE;
    MessageLine {
        row: 0,
        under: None,
        message_id: String::new(),
        direction: direction.into(),
        identity: BOB.into(),
        name: "Bob".into(),
        request: false,
        text: Some(text.into()),
        sent_at: at,
        stored_at: at,
        late: false,
        state: (direction == "out").then(|| "queued".to_owned()),
        peers: None,
        read: (direction == "in").then_some(true),
        evidence: Vec::new(),
    }
}

/// Builds delivery evidence dated some minutes ago.
pub(crate) fn evidence(kind: &str, name: Option<&str>, minutes_ago: u64) -> EvidenceLine {
    EvidenceLine {
        kind: kind.into(),
        at: NOW - minutes_ago * MINUTE,
        peer: Some(name.unwrap_or("somebody").to_owned()),
        name: name.map(str::to_owned),
    }
}

impl FakeNode {
    /// Creates a node with these messages, oldest first.
    pub(crate) fn with(messages: impl IntoIterator<Item = MessageLine>) -> Self {
        let mut node = Self::default();
        messages.into_iter().for_each(|message| node.put(message));
        node
    }

    /// Stores a message at the end.
    pub(crate) fn put(&mut self, message: MessageLine) {
        self.put_late(self.messages.len(), message);
    }

    /// Stores a late message with `above` messages before it.
    pub(crate) fn put_late(&mut self, above: usize, mut message: MessageLine) {
        self.last_row += 1;
        message.row = self.last_row;
        message.message_id = format!("m{}", message.row);
        self.messages.insert(above, message);
    }

    /// Returns an open profile with Bob as a contact.
    pub(crate) fn open(&mut self, bob: ContactLine) -> State {
        let mut state = State::default();
        self.contact = Some(bob);
        self.handle_event(&mut state, BackendEvent::Opened { shared: false });
        state
    }

    /// Announces that the views have changed.
    pub(crate) fn announce(&mut self, state: &mut State) {
        let event = NodeEvent::ViewsChanged { chats: None };
        self.handle_event(state, BackendEvent::Node(EventLine { at: NOW, event }));
    }

    /// Passes an event to the state and answers the resulting requests.
    pub(crate) fn handle_event(&mut self, state: &mut State, news: BackendEvent) {
        let orders = state.handle_event(news);
        self.execute(state, orders);
    }

    /// Answers requests until no more follow.
    pub(crate) fn execute(&mut self, state: &mut State, orders: Vec<Effect>) {
        for order in orders {
            if let Some(late) = &mut self.deferred {
                late.push(order);
                continue;
            }
            let Effect::Request(request, why) = order else {
                self.effects.push(order);
                continue;
            };
            let answer = self.answer(&request);
            let is_change = matches!(request, Request::Send { .. } | Request::Cancel { .. });
            self.requests.push(request);
            if let Some(answer) = answer {
                self.handle_event(state, BackendEvent::Response(why, answer));
            }
            if is_change {
                self.announce(state);
            }
        }
    }

    fn answer(&mut self, request: &Request) -> Option<Result<Response, RequestFailure>> {
        let find = |id: &str| self.find(id.get(1..)?.parse().ok()?);
        Some(Ok(match request {
            Request::ChatList => chat_list(self.summary()),
            Request::ChatView { .. } => {
                let mut view = ChatView::default();
                view.status = ChatStatus::new(Severity::Neutral, "view-not-connected");
                Response::ChatView(Box::new(view))
            }
            Request::Timeline { before, below, limit, search, .. } => {
                let limit = limit.expect("the window says how many");
                Response::Timeline { items: self.page(*before, *below, limit, search.as_deref()) }
            }
            Request::Media { before, limit, .. } => {
                Response::Timeline { items: self.page(*before, None, (*limit)?, None) }
            }
            Request::Item { id } => {
                let Some(at) = find(id) else {
                    let (kind, line) = (ErrorKind::NoSuchMessage, String::new());
                    return Some(Err(RequestFailure { kind, line }));
                };
                let mut item = self.item(&self.messages[at]);
                item.protection.get_or_insert_default().label =
                    Text::new("view-protection-own-key");
                Response::Item { item: Box::new(item) }
            }
            Request::MarkRead { id } => {
                let at = find(id)?;
                self.messages[at].read = Some(true);
                Response::Done {}
            }
            Request::Cancel { id } => {
                let at = find(id)?;
                self.messages[at].state = Some("cancelled".into());
                Response::Done {}
            }
            Request::Send { text, .. } => {
                if let Some(line) = &self.refuses {
                    return Some(Err(RequestFailure {
                        kind: ErrorKind::Other,
                        line: line.clone(),
                    }));
                }
                self.put(message_line("out", text, 0));
                let message_id = format!("m{}", self.last_row);
                Response::Queued(Queued { message_id, state: "queued".into() })
            }
            _ => return None,
        }))
    }

    fn summary(&self) -> Option<ChatSummary> {
        let unread = self.messages.iter().filter(|message| message.read == Some(false));
        let contact =
            ContactLine { unread: unread.clone().count() as u64, ..self.contact.clone()? };
        let last = self.messages.iter().max_by_key(|message| message.row);
        let end = self.messages.last().filter(|end| Some(*end) != last);
        let mut chat = summary(contact, last.map(|last| self.item(last)));
        chat.conversation.final_item = end.map(|end| self.item(end));
        let notification =
            |new: &MessageLine| Notification::new(self.item(new), None, new.stored_at);
        chat.notification = unread.max_by_key(|new| new.row).map(notification).map(Box::new);
        Some(chat)
    }

    fn item(&self, message: &MessageLine) -> TimelineItem {
        let mut item = TimelineItem::from(message.clone());
        let file = self.file.as_ref().filter(|(row, _)| *row == message.row);
        item.file = file.map(|(_, file)| Box::new(file.clone()));
        let target = self.reply.filter(|(row, _)| *row == message.row);
        let target = target.and_then(|(_, target)| self.find(target));
        item.reply_to = target.map(|at| self.item(&self.messages[at]).quote());
        item
    }

    /// Returns the index of a row.
    fn find(&self, row: u64) -> Option<usize> {
        let is_it = |at: &usize| self.messages.get(*at).is_some_and(|message| message.row == row);
        // Without late messages, the index follows from the row.
        let usual = Some(row as usize - 1).filter(is_it);
        usual.or_else(|| (0..self.messages.len()).find(is_it))
    }

    /// Returns a page as the node does: newest first.
    fn page(
        &self,
        before: Option<u64>,
        below: Option<u64>,
        limit: usize,
        search: Option<&str>,
    ) -> Vec<TimelineItem> {
        let len = self.messages.len();
        let index = |row| self.find(row).expect("a row of ours");
        let end = before.map_or(len, index);
        let start = below.map_or(0, |row| index(row) + 1);
        let range = match below {
            Some(_) => start..(start + limit).min(len),
            None => 0..end,
        };
        let found = self.messages[range].iter().rev().filter(|message| {
            search
                .is_none_or(|words| message.text.as_ref().is_some_and(|text| text.contains(words)))
        });
        found.take(limit).map(|message| self.item(message)).collect()
    }
}

/// Returns Bob's id.
pub(crate) fn bob_id() -> PersonId {
    PersonId::new(BOB)
}
