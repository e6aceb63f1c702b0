//! Conversation paging: requesting pages, merging them and marking messages as read.

use tortalk_node::control::protocol::{MessageLine, Request};

use super::thread::{PAGE, Toward};
use super::{End, Order, Page, PersonId, State, Thread, Why};

impl State {
    /// Requests the next page of a conversation, unless one is in flight or none is left.
    pub(super) fn more(&mut self, who: &PersonId, toward: Toward) -> Vec<Order> {
        let unread = self.people.get(who).map_or(0, |person| person.unread);
        let thread = self.threads.entry(who.clone()).or_default();
        if !thread.ask(toward) {
            return Vec::new();
        }
        let (mut before, mut below, mut after, mut limit) = (None, None, None, PAGE);
        match toward {
            Toward::Older => before = thread.first_row(),
            Toward::Newer => {
                below = thread.last_row();
                if below.is_none() {
                    // Load all unread messages, plus some context before them.
                    limit += usize::try_from(unread).unwrap_or(PAGE).min(4 * PAGE);
                }
            }
            Toward::Since => after = thread.known_to,
        }
        let (with, search) = (Some(who.as_str().to_owned()), None);
        let request = Request::History { with, before, below, after, limit: Some(limit), search };
        vec![Order::Ask(request, Why::Page(who.clone(), toward, limit, thread.part))]
    }

    /// Requests the messages stored since the conversation was loaded.
    pub(super) fn follow(&mut self, who: &PersonId) -> Vec<Order> {
        let known = self.threads.get(who).is_some_and(|thread| thread.known_to.is_some());
        self.more(who, if known { Toward::Since } else { Toward::Newer })
    }

    /// Reloads the conversation from the newest message.
    pub(super) fn latest(&mut self, who: &PersonId) -> Vec<Order> {
        self.threads.entry(who.clone()).or_default().turn_to(Thread::default());
        self.more(who, Toward::Newer)
    }

    /// Merges a received page.
    pub(super) fn read(
        &mut self,
        who: &PersonId,
        toward: Toward,
        asked: usize,
        page: Vec<MessageLine>,
    ) -> Vec<Order> {
        let thread = self.threads.entry(who.clone()).or_default();
        let first = thread.messages.is_empty() && toward == Toward::Newer;
        let is_unread = |message: &MessageLine| message.read == Some(false);
        let has_unread = page.iter().any(is_unread);
        let again = thread.take(page, toward, asked);
        // A late message may sort above messages already read, so move the unread divider there.
        let moves = match toward {
            Toward::Newer => first,
            Toward::Older => has_unread,
            Toward::Since => thread.came_late,
        };
        if moves || (!self.looking && thread.first_unread.is_none()) {
            thread.note_unread();
        }
        let unread = thread.messages.iter().filter(|message| is_unread(message)).count() as u64;
        let person = self.people.get_mut(who);
        // A late unread message may be above the loaded range.
        let is_above = !again
            && person.as_ref().is_some_and(|person| person.unread > unread)
            && (thread.older, thread.newer) == (End::Open, End::Reached)
            && thread.has_room();
        if let Some(person) = person
            && thread.newer == End::Reached
            && let Some(last) = thread.messages.iter().max_by_key(|message| message.row)
            && person.last.as_ref().is_none_or(|known| known.row <= last.row)
        {
            person.last = Some(Box::new(last.clone()));
        }
        let mut orders = Vec::new();
        if again {
            orders.extend(if first { self.follow(who) } else { self.more(who, toward) });
        }
        if is_above {
            orders.extend(self.more(who, Toward::Older));
        }
        orders
    }

    /// Marks the message at `row` and the unread run above it as read. Unread messages further up
    /// arrived late, and stay unread until they are in view.
    pub(super) fn seen(&mut self, who: &PersonId, row: u64) -> Vec<Order> {
        let Some(thread) = self.threads.get_mut(who) else { return Vec::new() };
        let mut orders = Vec::new();
        let from = thread.messages.iter().rposition(|message| message.row == row);
        let upward = thread.messages.iter_mut().take(from.map_or(0, |from| from + 1)).rev();
        for message in upward.take_while(|message| message.read == Some(false)) {
            message.read = Some(true);
            let request = Request::MarkRead { id: message.message_id.clone() };
            orders.push(Order::Ask(request, Why::Read(who.clone())));
        }
        if let Some(person) = self.people.get_mut(who) {
            person.unread = person.unread.saturating_sub(orders.len() as u64);
        }
        orders
    }

    /// Loads the conversation around a search result, unless that part is already loaded.
    pub(super) fn jump(&mut self, who: PersonId, row: u64) -> Vec<Order> {
        self.search.jump = Some(row);
        let known = self.threads.get(&who);
        let here = known.is_some_and(|thread| thread.messages.iter().any(|m| m.row == row));
        let mut orders = Vec::new();
        if !here {
            let hit = self.search.hits.iter().flatten().find(|hit| hit.row == row).cloned();
            let last = self.people.get(&who).and_then(|person| person.last.as_ref());
            let last = last.map_or(row, |last| last.row.max(row));
            match hit {
                Some(hit) => {
                    let thread = self.threads.entry(who.clone()).or_default();
                    thread.turn_to(Thread::around(hit, last));
                    orders = self.more(&who, Toward::Older);
                }
                None => orders = self.latest(&who),
            }
        }
        self.page = Page::Chat(who);
        orders
    }
}
