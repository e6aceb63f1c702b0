//! A fake node that holds one conversation in memory and answers the UI's requests.

use tortalk_node::control::protocol::{
    ContactLine, ConversationLine, ErrorKind, EvidenceLine, MessageLine, Queued, Request, Response,
    Text, TimelineItem,
};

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
        message.row = self.messages.len() as u64 + 1;
        message.message_id = format!("m{}", message.row);
        self.messages.insert(above, message);
    }

    /// Returns an open profile with Bob as a contact.
    pub(crate) fn open(&mut self, bob: ContactLine) -> State {
        let mut state = State::default();
        self.handle_event(&mut state, BackendEvent::Opened { shared: false });
        let contacts = Response::Contacts { contacts: vec![bob] };
        self.handle_event(
            &mut state,
            BackendEvent::Response(crate::state::RequestTag::Contacts, Ok(contacts)),
        );
        state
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
            let Effect::Request(request, why) = order else { continue };
            let answer = self.answer(&request);
            self.requests.push(request);
            if let Some(answer) = answer {
                self.handle_event(state, BackendEvent::Response(why, answer));
            }
        }
    }

    fn answer(&mut self, request: &Request) -> Option<Result<Response, RequestFailure>> {
        let find = |id: &str| self.find(id[1..].parse().expect("an id of ours"));
        Some(Ok(match request {
            Request::Timeline { after: Some(row), limit, .. } => {
                let limit = limit.expect("the window says how many");
                timeline(self.since(*row, limit))
            }
            Request::Timeline { before, below, limit, search, .. } => {
                let limit = limit.expect("the window says how many");
                timeline(self.page(*before, *below, limit, search.as_deref()))
            }
            Request::Item { id } => {
                let mut item = TimelineItem::from(self.messages[find(id)].clone());
                item.protection.get_or_insert_default().label =
                    Text::new("view-protection-own-key");
                Response::Item { item: Box::new(item) }
            }
            Request::Conversation { who } if self.is_last_late() => {
                let mut line = ConversationLine::default();
                line.identity.clone_from(who);
                line.last =
                    Some(self.messages[self.find(self.messages.len() as u64)].clone().into());
                line.final_item = self.messages.last().cloned().map(Into::into);
                Response::Conversation { conversation: Box::new(line) }
            }
            Request::Cancel { id } => {
                let at = find(id);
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
                let message_id = format!("m{}", self.messages.len());
                Response::Queued(Queued { message_id, state: "queued".into() })
            }
            _ => return None,
        }))
    }

    fn is_last_late(&self) -> bool {
        self.messages.last().is_some_and(|end| end.row != self.messages.len() as u64)
    }

    /// Returns the index of a row.
    fn find(&self, row: u64) -> usize {
        let is_it = |at: &usize| self.messages.get(*at).is_some_and(|message| message.row == row);
        // Without late messages, the index follows from the row.
        let usual = Some(row as usize - 1).filter(is_it);
        usual.or_else(|| (0..self.messages.len()).find(is_it)).expect("a row of ours")
    }

    /// Returns the messages stored after a row, latest first, each with the row that precedes it in
    /// display order.
    fn since(&self, row: u64, limit: usize) -> Vec<MessageLine> {
        let last = (row + limit as u64).min(self.messages.len() as u64);
        let line = |row| {
            let at = self.find(row);
            let above = self.messages[..at].iter().rev().find(|message| message.row < row);
            let under = Some(above.map_or(0, |message| message.row));
            MessageLine { under, ..self.messages[at].clone() }
        };
        (row + 1..=last).rev().map(line).collect()
    }

    /// Returns a page as the node does: newest first and without evidence.
    fn page(
        &self,
        before: Option<u64>,
        below: Option<u64>,
        limit: usize,
        search: Option<&str>,
    ) -> Vec<MessageLine> {
        let len = self.messages.len();
        let end = before.map_or(len, |row| self.find(row));
        let start = below.map_or(0, |row| self.find(row) + 1);
        let range = match below {
            Some(_) => start..(start + limit).min(len),
            None => 0..end,
        };
        let found = self.messages[range].iter().rev().filter(|message| {
            search
                .is_none_or(|words| message.text.as_ref().is_some_and(|text| text.contains(words)))
        });
        let bare = |message: &MessageLine| MessageLine { evidence: Vec::new(), ..message.clone() };
        found.take(limit).map(bare).collect()
    }
}

fn timeline(messages: Vec<MessageLine>) -> Response {
    Response::Timeline { items: messages.into_iter().map(Into::into).collect() }
}

/// Returns Bob's id.
pub(crate) fn bob_id() -> PersonId {
    PersonId::new(BOB)
}
