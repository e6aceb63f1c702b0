//! The search in one conversation or in all of them.

use tortalk_node::control::protocol::{ALL_CHATS, Request, TimelineItem};

use super::views::Refresh;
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
    pub(super) refresh: Refresh,
}

impl State {
    pub(super) fn start_search(&mut self, query: String, with: Option<PersonId>) -> Vec<Effect> {
        self.search = Search { query, with, jump: self.search.jump, ..Search::default() };
        Vec::from_iter(self.refresh_search())
    }

    /// Requests the results of the active search, if there is one.
    pub(super) fn refresh_search(&mut self) -> Option<Effect> {
        let Search { query, with, refresh, .. } = &mut self.search;
        if query.trim().is_empty() || !refresh.start() {
            return None;
        }
        let request = Request::Timeline {
            with: Some(with.as_ref().map_or_else(|| ALL_CHATS.to_owned(), PersonId::selector)),
            before: None,
            below: None,
            after: None,
            limit: Some(RESULTS_MAX),
            search: Some(query.clone()),
        };
        Some(Effect::Request(request, RequestTag::Search(query.clone())))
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
        Vec::from_iter(self.search.refresh.finish().then(|| self.refresh_search()).flatten())
    }
}
