//! The search in one conversation or in all of them.

use tortalk_node::control::protocol::{ALL_CHATS, Request, TimelineItem};

use super::{Effect, PersonId, RequestTag, State};

/// Maximum number of search results.
const RESULTS_MAX: usize = 100;

/// A search over all conversations, or in one.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub struct Search {
    /// The query; empty if no search is active.
    pub query: String,
    /// Restricts the search to this conversation.
    pub with: Option<PersonId>,
    /// The results, newest first; `None` while the search runs.
    pub hits: Option<Vec<TimelineItem>>,
    /// True if older matches may have been left out.
    pub is_truncated: bool,
    /// Row of the result or quoted message that the conversation should scroll to.
    pub jump: Option<u64>,
    refresh: Refresh,
}

/// The repetition of a search for new messages. One runs at a time, however many arrive.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq)]
enum Refresh {
    #[default]
    Idle,
    Running,
    /// Another message has arrived since the running one began.
    Stale,
}

impl State {
    pub(super) fn start_search(&mut self, query: String, with: Option<PersonId>) -> Vec<Effect> {
        self.search = Search { query, with, jump: self.search.jump, ..Search::default() };
        self.request_search().into_iter().collect()
    }

    /// Requests the results of the active search, if there is one.
    pub(super) fn request_search(&self) -> Option<Effect> {
        let Search { query, with, .. } = &self.search;
        let request = Request::Timeline {
            // An older node, which has no groups, does not know this selector.
            with: with
                .as_ref()
                .map(PersonId::selector)
                .or_else(|| (!self.groups.is_empty()).then(|| ALL_CHATS.to_owned())),
            before: None,
            below: None,
            after: None,
            limit: Some(RESULTS_MAX),
            search: Some(query.clone()),
        };
        (!query.trim().is_empty())
            .then(|| Effect::Request(request, RequestTag::Search(query.clone())))
    }

    /// Repeats the active search if it covers the conversation that has a new message.
    pub(super) fn refresh_search(&mut self, who: &PersonId) -> Option<Effect> {
        let is_covered = self.search.with.as_ref().is_none_or(|with| with == who);
        let request = self.request_search().filter(|_| is_covered)?;
        let is_idle = self.search.refresh == Refresh::Idle;
        self.search.refresh = if is_idle { Refresh::Running } else { Refresh::Stale };
        is_idle.then_some(request)
    }

    pub(super) fn on_search_results(
        &mut self,
        query: &str,
        hits: Vec<TimelineItem>,
    ) -> Vec<Effect> {
        if self.search.query != query {
            return Vec::new();
        }
        self.search.is_truncated = hits.len() >= RESULTS_MAX;
        self.search.hits = Some(hits);
        let is_stale = self.search.refresh == Refresh::Stale;
        self.search.refresh = if is_stale { Refresh::Running } else { Refresh::Idle };
        self.request_search().filter(|_| is_stale).into_iter().collect()
    }
}
