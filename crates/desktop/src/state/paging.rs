//! Conversation paging: requesting pages, merging them and marking messages as read.

use tortalk_node::control::protocol::{Request, TimelineItem};

use super::thread::{PAGE_SIZE, PageDirection};
use super::{Effect, LoadState, Page, PersonId, RequestTag, State, Thread};

impl State {
    /// Requests the next page of a conversation, unless one is in flight or none is left.
    pub(super) fn request_page(&mut self, who: &PersonId, toward: PageDirection) -> Vec<Effect> {
        let unread = self.people.get(who).map_or(0, |person| person.unread);
        let thread = self.threads.entry(who.clone()).or_default();
        if !thread.start_request(toward) {
            return Vec::new();
        }
        let (mut before, mut below, mut after, mut limit) = (None, None, None, PAGE_SIZE);
        match toward {
            PageDirection::Older => before = thread.first_row(),
            PageDirection::Newer => {
                below = thread.last_row();
                if below.is_none() {
                    // Load all unread messages, plus some context before them.
                    limit += usize::try_from(unread).unwrap_or(PAGE_SIZE).min(4 * PAGE_SIZE);
                }
            }
            PageDirection::Since => after = thread.loaded_up_to,
        }
        let (with, search) = (Some(who.selector()), None);
        let request = Request::Timeline { with, before, below, after, limit: Some(limit), search };
        vec![Effect::Request(
            request,
            RequestTag::Page(who.clone(), toward, limit, thread.generation),
        )]
    }

    /// Requests the messages stored since the conversation was loaded.
    pub(super) fn catch_up(&mut self, who: &PersonId) -> Vec<Effect> {
        let known = self.threads.get(who).is_some_and(|thread| thread.loaded_up_to.is_some());
        self.request_page(who, if known { PageDirection::Since } else { PageDirection::Newer })
    }

    /// Reloads the conversation from the newest message.
    pub(super) fn load_latest(&mut self, who: &PersonId) -> Vec<Effect> {
        self.threads.entry(who.clone()).or_default().start_jump(Thread::default());
        self.request_page(who, PageDirection::Newer)
    }

    /// Merges a received page.
    pub(super) fn on_page(
        &mut self,
        who: &PersonId,
        toward: PageDirection,
        asked: usize,
        page: Vec<TimelineItem>,
    ) -> Vec<Effect> {
        let thread = self.threads.entry(who.clone()).or_default();
        let first = thread.messages.is_empty() && toward == PageDirection::Newer;
        let is_unread = |item: &TimelineItem| item.message.read == Some(false);
        let has_unread = page.iter().any(is_unread);
        let again = thread.merge_page(page, toward, asked);
        // A late message may sort above messages already read, so move the unread divider there.
        let moves = match toward {
            PageDirection::Newer => first,
            PageDirection::Older => has_unread,
            PageDirection::Since => thread.came_late,
        };
        if moves || (!self.is_attended && thread.first_unread.is_none()) {
            thread.update_unread_divider();
        }
        let unread = thread.messages.iter().filter(|item| is_unread(item)).count() as u64;
        let person = if who.is_note_to_self() {
            Some(&mut self.note_to_self.0)
        } else {
            self.people.get_mut(who)
        };
        // A late unread message may be above the loaded range.
        let is_above = !again
            && person.as_ref().is_some_and(|person| person.unread > unread)
            && (thread.older, thread.newer) == (LoadState::MayHaveMore, LoadState::Complete)
            && thread.has_room();
        if let Some(person) = person
            && thread.newer == LoadState::Complete
            && let Some(last) = thread.messages.iter().max_by_key(|item| item.message.row)
            && person.chat.last.as_ref().is_none_or(|known| known.message.row < last.message.row)
        {
            let end = thread.messages.back().filter(|end| end.message.row != last.message.row);
            person.chat.final_item = end.cloned().map(Box::new);
            person.chat.last = Some(Box::new(last.clone()));
        }
        let mut orders = Vec::new();
        if again {
            orders.extend(if first { self.catch_up(who) } else { self.request_page(who, toward) });
        }
        if is_above {
            orders.extend(self.request_page(who, PageDirection::Older));
        }
        orders
    }

    /// Marks the loaded messages whose rows are `chosen` as read. Those that the user has skipped
    /// stay unread, because their sender would be told that they were read.
    pub(super) fn mark_read(
        &mut self,
        who: &PersonId,
        chosen: impl Fn(u64) -> bool,
    ) -> Vec<Effect> {
        let Some(thread) = self.threads.get_mut(who) else { return Vec::new() };
        let mut ids = Vec::new();
        let messages = thread.messages.iter_mut().map(|item| &mut item.message);
        for message in messages.filter(|message| message.read == Some(false) && chosen(message.row))
        {
            message.read = Some(true);
            ids.push(message.message_id.clone());
        }
        let orders = request_reads(who, ids);
        if let Some(person) = self.people.get_mut(who) {
            person.unread = person.unread.saturating_sub(orders.len() as u64);
        }
        orders
    }

    /// Repeats the requests to mark messages as read that failed with the store. The messages
    /// already show as read, and their timers have not started.
    pub(super) fn retry_reads(&mut self) -> Vec<Effect> {
        let failed = std::mem::take(&mut self.unsaved_reads).into_iter();
        failed.flat_map(|(who, ids)| request_reads(&who, ids)).collect()
    }

    /// Marks a whole conversation as read, including the messages that are not loaded.
    pub(super) fn mark_all_read(&mut self, who: &PersonId) -> Vec<Effect> {
        let mut effects = self.mark_read(who, |_| true);
        let left = self.people.get(who).map_or(0, |person| person.unread);
        effects.extend(request_unread_page(who, None, left));
        effects.push(Effect::WithdrawNotification(who.clone()));
        effects
    }

    /// Marks the unread messages of a page, and goes on until `left` have been found.
    pub(super) fn on_unread_page(
        &mut self,
        who: &PersonId,
        left: u64,
        page: &[TimelineItem],
    ) -> Vec<Effect> {
        let unread = page.iter().map(|item| &item.message).filter(|one| one.read == Some(false));
        let mut unread: Vec<_> = unread.collect();
        let mut effects = self.mark_read(who, |row| unread.iter().any(|one| one.row == row));
        let thread = self.threads.get(who);
        unread.retain(|one| thread.is_none_or(|thread| thread.find(&one.message_id).is_none()));
        effects.extend(request_reads(who, unread.iter().map(|one| one.message_id.clone())));
        let left = left.saturating_sub(effects.len() as u64);
        let oldest = page.last().map(|item| item.message.row);
        effects.extend(oldest.and_then(|row| request_unread_page(who, Some(row), left)));
        effects
    }

    /// Moves the unread divider of a conversation that is about to be opened to what is unread now.
    pub(super) fn reset_unread_divider(&mut self, who: &PersonId) {
        if self.page != Page::Chat(who.clone())
            && let Some(thread) = self.threads.get_mut(who)
        {
            thread.update_unread_divider();
        }
    }

    /// Shows a search result, or an item of the gallery, in its conversation.
    pub(super) fn jump(&mut self, who: PersonId, row: u64) -> Vec<Effect> {
        let listed = self.files.gallery.iter().flat_map(|gallery| &gallery.items);
        let mut hits = self.search.hits.iter().flatten().chain(listed);
        let hit = hits.find(|hit| hit.message.row == row).cloned();
        self.reset_unread_divider(&who);
        let mut orders = self.load_around(&who, row, hit);
        if self.open_chat() != Some(&who) {
            orders.extend(self.enter_page(Page::Chat(who)));
        }
        orders
    }

    /// Shows the target of a reply, fetching it first if it is not loaded.
    pub(super) fn jump_to_quote(&mut self, who: &PersonId, id: String) -> Vec<Effect> {
        match self.threads.get(who).and_then(|thread| thread.find(&id)) {
            Some(item) => self.load_around(who, item.message.row, None),
            None => vec![Effect::Request(Request::Item { id }, RequestTag::Quoted(who.clone()))],
        }
    }

    /// Loads the conversation around `item`, which is at `row`, unless that part is already loaded.
    pub(super) fn load_around(
        &mut self,
        who: &PersonId,
        row: u64,
        item: Option<TimelineItem>,
    ) -> Vec<Effect> {
        self.search.jump = Some(row);
        let has_row = |thread: &Thread| thread.messages.iter().any(|item| item.message.row == row);
        if self.threads.get(who).is_some_and(has_row) {
            return Vec::new();
        }
        // The actions on a selection cover only loaded messages.
        self.selection = None;
        let Some(item) = item else { return self.load_latest(who) };
        let last = self.person(who).and_then(|person| person.chat.last.as_ref());
        let last = last.map_or(row, |last| last.message.row.max(row));
        self.threads.entry(who.clone()).or_default().start_jump(Thread::around(item, last));
        self.request_page(who, PageDirection::Older)
    }
}

/// Requests the messages before a row, unless no unread one is `left` to find.
fn request_unread_page(who: &PersonId, before: Option<u64>, left: u64) -> Option<Effect> {
    let (with, limit) = (Some(who.selector()), Some(PAGE_SIZE));
    let request = Request::Timeline { with, before, below: None, after: None, limit, search: None };
    (left > 0).then(|| Effect::Request(request, RequestTag::UnreadPage(who.clone(), left)))
}

/// Returns the requests that mark these messages as read. The last one refreshes the unread count.
pub(super) fn request_reads(who: &PersonId, ids: impl IntoIterator<Item = String>) -> Vec<Effect> {
    let mut ids = ids.into_iter().peekable();
    let mut effects = Vec::new();
    while let Some(id) = ids.next() {
        let tag = if ids.peek().is_some() { RequestTag::Read } else { RequestTag::LastRead };
        effects.push(Effect::Request(Request::MarkRead { id: id.clone() }, tag(who.clone(), id)));
    }
    effects
}
