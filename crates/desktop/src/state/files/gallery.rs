//! The list of a chat's pictures, files or links, for its page and for the viewer.

use std::cmp::Reverse;

use tortalk_node::control::protocol::{ErrorKind, MediaSection, Request, Response, TimelineItem};

use super::{FileTag, Files};
use crate::notice_text::NoticeText;
use crate::state::paging::request_read;
use crate::state::thread::{PAGE_SIZE_MAX, is_unread};
use crate::state::views::Refresh;
use crate::state::{
    Effect, LoadState, NoticeScope, Page, PersonId, RequestFailure, RequestTag, State,
};

/// The first page only has to fill the screen.
const FIRST_PAGE_SIZE: usize = 60;
const PAGE_SIZE: usize = 200;

/// The loaded part of one list.
#[derive(Debug)]
pub struct Gallery {
    /// The chat.
    pub who: PersonId,
    /// The list.
    pub section: MediaSection,
    /// Its messages, newest first.
    pub items: Vec<TimelineItem>,
    /// The state of its older end.
    pub older: LoadState,
    refresh: Refresh,
    /// True if a refresh has to follow the page in flight.
    is_outdated: bool,
    /// Tells its pages from those of an earlier list.
    number: u64,
}

impl Gallery {
    /// True if a page has to be requested, given that the view shows the item at `index`.
    pub fn wants_page(&self, index: usize) -> bool {
        let is_near_end = index + FIRST_PAGE_SIZE / 4 >= self.items.len();
        self.older == LoadState::MayHaveMore && is_near_end
    }

    /// True until the first page has arrived.
    pub fn is_loading(&self) -> bool {
        self.items.is_empty() && self.older != LoadState::Complete
    }

    fn request(&self, before: Option<u64>, limit: usize, is_refresh: bool) -> Effect {
        let (with, limit) = (self.who.selector(), Some(limit));
        let request = Request::Media { with, section: self.section, before, limit };
        let tag = FileTag::Gallery { number: self.number, before, is_refresh };
        Effect::Request(request, RequestTag::File(tag))
    }

    /// Requests the loaded items below a row again.
    fn refresh_from(&self, before: Option<u64>) -> Effect {
        let left = self.items.iter().filter(|item| before.is_none_or(|row| item.message.row < row));
        self.request(before, left.count().clamp(FIRST_PAGE_SIZE, PAGE_SIZE_MAX), true)
    }

    /// Replaces the rows that a page covers. Returns its oldest row if loaded items follow it.
    fn replace(&mut self, page: Vec<TimelineItem>, before: Option<u64>) -> Option<u64> {
        // A page of long texts is cut short, so only an empty one proves the end.
        let oldest = page.last().map(|item| item.message.row);
        if oldest.is_none() {
            self.older = LoadState::Complete;
        } else if self.items.is_empty() {
            self.older = LoadState::MayHaveMore;
        }
        let covered = oldest.unwrap_or(0)..before.unwrap_or(u64::MAX);
        self.items.retain(|item| !covered.contains(&item.message.row));
        self.items.extend(page);
        self.items.sort_by_key(|item| Reverse(item.message.row));
        oldest.filter(|row| self.items.last().is_some_and(|last| last.message.row < *row))
    }
}

impl State {
    /// Returns the list of a chat, if one has been requested.
    pub fn gallery_of(&self, who: &PersonId) -> Option<&Gallery> {
        self.files.gallery.as_ref().filter(|gallery| gallery.who == *who)
    }

    /// Starts a list, or requests its next page.
    pub(super) fn list_media(&mut self, who: PersonId, section: MediaSection) -> Effect {
        let Files { gallery, lists_started, .. } = &mut self.files;
        gallery.take_if(|known| known.who != who || known.section != section);
        let gallery = gallery.get_or_insert_with(|| {
            *lists_started += 1;
            let (items, older, refresh, is_outdated) = Default::default();
            Gallery { who, section, items, older, refresh, is_outdated, number: *lists_started }
        });
        gallery.older = LoadState::Loading;
        let before = gallery.items.last().map(|item| item.message.row);
        gallery.request(before, if before.is_some() { PAGE_SIZE } else { FIRST_PAGE_SIZE }, false)
    }

    pub(in crate::state) fn refresh_gallery(&mut self) -> Option<Effect> {
        let gallery = self.files.gallery.as_mut()?;
        // A page in flight may predate the change, so the refresh waits for it.
        if gallery.older == LoadState::Loading {
            gallery.is_outdated = true;
            return None;
        }
        gallery.refresh.start().then(|| gallery.refresh_from(None))
    }

    pub(super) fn on_gallery_page(
        &mut self,
        (number, before, is_refresh): (u64, Option<u64>, bool),
        outcome: Result<Response, RequestFailure>,
    ) -> Option<Effect> {
        let gallery = self.files.gallery.as_mut().filter(|one| one.number == number)?;
        if !is_refresh {
            gallery.older = LoadState::MayHaveMore;
        }
        match outcome {
            Ok(Response::Timeline { items }) => {
                if let Some(row) = gallery.replace(items, before).filter(|_| is_refresh) {
                    return Some(gallery.refresh_from(Some(row)));
                }
            }
            failure => {
                // After a failed refresh, any of the items may have been deleted.
                gallery.items.retain(|_| !is_refresh);
                (gallery.older, gallery.refresh) = (LoadState::Complete, Refresh::Idle);
                let error = failure.err().filter(|error| error.kind != ErrorKind::BadRequest);
                // The viewer falls back to the loaded messages.
                if matches!(self.page, Page::Media(_)) {
                    let error = error.map_or(NoticeText::Message("error-version"), Into::into);
                    self.show_error(NoticeScope::App, error);
                }
                return None;
            }
        }
        let is_outdated = if is_refresh {
            gallery.refresh.finish()
        } else {
            std::mem::take(&mut gallery.is_outdated)
        };
        is_outdated.then(|| self.refresh_gallery()).flatten()
    }

    pub(in crate::state) fn drop_unused_gallery(&mut self) {
        self.files.gallery.take_if(|gallery| self.page != Page::Media(gallery.who.clone()));
    }

    /// Marks a message as read, which may be listed here without being loaded in its chat.
    pub(in crate::state) fn mark_row_read(&mut self, who: &PersonId, row: u64) -> Vec<Effect> {
        let mut effects = self.mark_read(who, |other| other == row);
        let mut listed = self.files.gallery.iter().flat_map(|gallery| &gallery.items);
        let listed = listed.find(|item| item.message.row == row && is_unread(item));
        if effects.is_empty() {
            effects.extend(listed.map(|item| request_read(item.message.message_id.clone())));
        }
        effects
    }
}
