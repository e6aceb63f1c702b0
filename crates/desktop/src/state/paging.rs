//! The messages of the open conversation: loading them, jumping, and marking them as read.

use tortalk_node::control::protocol::{Request, TimelineItem};

use super::retries::Operation;
use super::thread::{PAGE_SIZE, PageDirection, is_unread};
use super::views::Refresh;
use super::{
    Effect, LoadState, NoticeScope, Page, PersonId, RequestFailure, RequestTag, State, Thread,
};

impl State {
    /// Returns the loaded messages of a conversation that is open, or to which Back leads.
    pub fn thread_of(&self, who: &PersonId) -> Option<&Thread> {
        (self.thread.who.as_ref() == Some(who)).then_some(&self.thread)
    }

    /// Loads a conversation that is about to be shown.
    pub(super) fn open_thread(&mut self, who: &PersonId) -> Option<Effect> {
        self.reset_unread_divider(who);
        // Discard a range from the middle of the history that a search jumped to.
        let is_loaded = self.thread_of(who).is_some_and(|it| it.newer != LoadState::MayHaveMore);
        if is_loaded { None } else { self.load_range(who, Thread::latest()) }
    }

    /// Drops the messages and the quotes of the chats that the user has left.
    pub(super) fn drop_closed_chats(&mut self) {
        let mut pages = self.back_stack.iter().chain([&self.page]);
        if let Some(who) = &self.thread.who
            && !pages.any(|page| matches!(page, Page::Chat(open) if open == who))
        {
            self.thread.switch(None, Thread::default());
        }
        for (who, composing) in &mut self.composing {
            if self.thread.who.as_ref() != Some(who) {
                composing.drop_quote();
            }
        }
    }

    /// Requests the next page of a conversation, unless one is in flight or none is left.
    pub(super) fn request_page(&mut self, who: &PersonId, toward: PageDirection) -> Option<Effect> {
        self.thread_of(who)?;
        self.thread.extend(toward);
        self.continue_loading()
    }

    /// Fetches the loaded range again.
    pub(super) fn refresh_thread(&mut self) -> Option<Effect> {
        self.thread.is_outdated = self.thread.who.is_some();
        self.continue_loading()
    }

    /// Fetches a message that the node has stored, without waiting for `views_changed`.
    pub(super) fn refresh_after_sending(&mut self, to: &PersonId) -> Vec<Effect> {
        Vec::from_iter(self.thread_of(to).is_some().then(|| self.refresh_thread()).flatten())
    }

    pub(super) fn load_range(&mut self, who: &PersonId, range: Thread) -> Option<Effect> {
        self.thread.switch(Some(who.clone()), range);
        self.continue_loading()
    }

    pub(super) fn on_page(&mut self, page: Vec<TimelineItem>, is_refresh: bool) -> Vec<Effect> {
        if !is_refresh || self.thread.messages.is_empty() {
            self.drop_error_of(Operation::LoadMessages);
        }
        if let Some(next) = self.thread.receive(page) {
            return vec![next];
        }
        if !self.host.is_attended && self.thread.first_unread.is_none() {
            self.thread.update_unread_divider();
        }
        self.continue_loading().into_iter().chain(self.check_copies()).collect()
    }

    pub(super) fn on_page_failed(&mut self, refusal: RequestFailure) -> Option<Effect> {
        self.thread.fail();
        self.show_error(NoticeScope::Chat(self.thread.who.clone()?), refusal.into());
        self.attempts.failed = Some(Operation::LoadMessages);
        self.thread.next_request(0)
    }

    /// Returns the next request for messages that is due.
    pub(super) fn continue_loading(&mut self) -> Option<Effect> {
        let unread = self.people.get(self.thread.who.as_ref()?).map_or(0, |person| person.unread);
        // A late unread message may be above the range. Only current counts can be compared.
        let is_current = [self.list.refresh, self.views.chat_refresh] == [Refresh::Idle; 2]
            && self.thread.is_idle()
            && !self.thread.is_outdated;
        if is_current && self.thread.lacks_unread(unread) {
            self.thread.extend(PageDirection::Older);
        }
        self.thread.next_request(unread)
    }

    /// Marks the loaded messages whose rows are `chosen` as read. Those that the user has skipped
    /// stay unread, because their sender would be told that they were read.
    pub(super) fn mark_read(
        &mut self,
        who: &PersonId,
        chosen: impl Fn(u64) -> bool,
    ) -> Vec<Effect> {
        let is_loaded = self.thread_of(who).is_some();
        let ids = if is_loaded { self.thread.mark_read(chosen) } else { Vec::new() };
        // Until the next list, they would count as unread messages below the view.
        if let Some(person) = self.people.get_mut(who) {
            person.unread = person.unread.saturating_sub(ids.len() as u64);
        }
        ids.into_iter().map(request_read).collect()
    }

    /// Repeats the requests to mark messages as read that failed with the store. The messages
    /// already show as read, and their timers have not started.
    pub(super) fn retry_reads(&mut self) -> Vec<Effect> {
        std::mem::take(&mut self.pending.reads).into_iter().map(request_read).collect()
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
        let unread = page.iter().filter(|item| is_unread(item)).map(|item| &item.message);
        let mut unread: Vec<_> = unread.collect();
        let mut effects = self.mark_read(who, |row| unread.iter().any(|one| one.row == row));
        let thread = self.thread_of(who);
        unread.retain(|one| thread.is_none_or(|thread| thread.find(&one.message_id).is_none()));
        effects.extend(unread.iter().map(|one| request_read(one.message_id.clone())));
        let left = left.saturating_sub(effects.len() as u64);
        let oldest = page.last().map(|item| item.message.row);
        effects.extend(oldest.and_then(|row| request_unread_page(who, Some(row), left)));
        effects
    }

    /// Shows a search result, or an item of the gallery, in its conversation.
    pub(super) fn jump(&mut self, who: PersonId, row: u64) -> Vec<Effect> {
        let listed = self.files.gallery.iter().flat_map(|gallery| &gallery.items);
        let mut hits = self.search.hits.iter().flatten().chain(listed);
        let hit = hits.find(|hit| hit.message.row == row).cloned();
        self.reset_unread_divider(&who);
        let mut orders = Vec::from_iter(self.load_around(&who, row, hit));
        if self.open_chat() != Some(&who) {
            orders.extend(self.enter_page(Page::Chat(who)));
        }
        orders
    }

    /// Shows the target of a reply, fetching it first if it is not loaded.
    pub(super) fn jump_to_quote(&mut self, who: &PersonId, id: String) -> Option<Effect> {
        match self.thread_of(who).and_then(|thread| thread.find(&id)) {
            Some(item) => self.load_around(who, item.message.row, None),
            None => Some(Effect::Request(Request::Item { id }, RequestTag::Quoted(who.clone()))),
        }
    }

    /// Loads the conversation around `item`, which is at `row`, unless that part is already loaded.
    pub(super) fn load_around(
        &mut self,
        who: &PersonId,
        row: u64,
        item: Option<TimelineItem>,
    ) -> Option<Effect> {
        self.search.jump = Some(row);
        let has_row = |thread: &Thread| thread.messages.iter().any(|item| item.message.row == row);
        if self.thread_of(who).is_some_and(has_row) {
            return None;
        }
        // The actions on a selection cover only loaded messages.
        self.selection = None;
        self.load_range(who, item.map_or_else(Thread::latest, Thread::around))
    }

    /// Moves the unread divider of a covered conversation to what is unread now.
    fn reset_unread_divider(&mut self, who: &PersonId) {
        if self.open_chat() != Some(who) {
            self.thread.update_unread_divider();
        }
    }
}

pub(super) fn request_read(id: String) -> Effect {
    Effect::Request(Request::MarkRead { id: id.clone() }, RequestTag::Read(id))
}

/// Requests the messages before a row, unless no unread one is `left` to find.
fn request_unread_page(who: &PersonId, before: Option<u64>, left: u64) -> Option<Effect> {
    let (with, limit) = (Some(who.selector()), Some(PAGE_SIZE));
    let request = Request::Timeline { with, before, below: None, after: None, limit, search: None };
    (left > 0).then(|| Effect::Request(request, RequestTag::UnreadPage(who.clone(), left)))
}
