//! Background work, and the searches that wait for it.
//!
//! After startup the history texts are loaded into memory incrementally. An earlier search would
//! have to decrypt every message and would block all other work.

use std::collections::BTreeSet;

use tortalk_api::protocol::{MediaSection, Request};
use tortalk_model::IdentityKey;
use tortalk_store::{Rows, StoreError, TimelineEntry};

use crate::{Driver, Engine};

impl<D: Driver> Engine<D> {
    /// Returns true if the request is a search that must wait until all texts are loaded.
    pub(crate) const fn waits_for_texts(&self, request: &Request) -> bool {
        matches!(
            request,
            Request::History { search: Some(_), .. }
                | Request::Timeline { search: Some(_), .. }
                | Request::Media { section: MediaSection::Links, .. }
        ) && self.core.store.is_reading_texts()
    }

    /// Searches one chat or all. A mention is found by the name that it shows.
    pub(crate) fn search_with_mentions(
        &self,
        words: &str,
        chat: Option<&IdentityKey>,
        rows: Rows,
        limit: usize,
    ) -> Result<Vec<TimelineEntry>, StoreError> {
        let groups = self.core.groups.iter().filter(|one| chat.is_none_or(|id| *id == one.id()));
        let people = groups.flat_map(|one| one.people().copied().chain([self.core.mesh.person()]));
        let people = BTreeSet::from_iter(people).into_iter();
        let names = Vec::from_iter(people.map(|one| (one, self.member_name(&one))));
        self.core.store.search_with_names(words, &names, chat, rows, limit)
    }

    /// True if [`Self::do_background_work`] has something to do.
    pub fn has_background_work(&self) -> bool {
        self.core.mesh.has_work_ahead() || self.core.store.has_work() || self.core.mesh.is_mining()
    }

    /// Runs one step of background work.
    pub fn do_background_work(&mut self) {
        if self.core.mesh.has_work_ahead() {
            self.core.mesh.work_ahead();
        } else if self.core.mesh.is_mining() && !self.core.store.has_work() {
            self.core.mesh.mine();
        } else {
            self.do_store_work();
        }
    }

    /// Runs one step of the store's background work. Once all texts are loaded, requeues the
    /// waiting searches as ordinary queries.
    pub(crate) fn do_store_work(&mut self) {
        let failure = self.core.store.work().err();
        if let Some(error) = &failure {
            tracing::error!("{error}");
        }
        let changes = self.core.store.take_changes();
        self.commit_withdrawals(&changes);
        let files = self.update_transfers(&changes);
        if !changes.is_empty() {
            self.views.invalidate_all();
        }
        self.emit_changes(changes);
        self.emit_file_changes(files);
        self.answer_clears(failure.as_ref());
        if !self.core.store.is_reading_texts() {
            for (asker, search) in self.searches.drain(..) {
                self.query_queue.add(asker, search);
            }
        }
    }
}
