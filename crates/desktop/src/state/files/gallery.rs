//! The list of a chat's pictures, files or links, for its page and for the viewer.

use std::cmp::Reverse;

use tortalk_node::control::protocol::{ErrorKind, MediaSection, Request, Response, TimelineItem};

use super::{FileTag, Files};
use crate::notice_text::NoticeText;
use crate::state::paging::request_reads;
use crate::state::timeline::request_unread;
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
    /// The state of its newer end.
    newer: LoadState,
    /// Tells its pages from those of an earlier list.
    number: u64,
}

impl Gallery {
    /// True if a page has to be requested, given that the view shows the item at `index`.
    pub fn wants_page(&self, index: usize) -> bool {
        let is_near_end = index + FIRST_PAGE_SIZE / 4 >= self.items.len();
        ![self.older, self.newer].contains(&LoadState::Loading)
            && (self.newer == LoadState::MayHaveMore
                || self.older == LoadState::MayHaveMore && is_near_end)
    }

    /// True until the first page has arrived.
    pub fn is_loading(&self) -> bool {
        self.items.is_empty() && self.older != LoadState::Complete
    }

    fn merge(&mut self, page: Vec<TimelineItem>, is_newest: bool) {
        // A page of long texts is cut short, so only an empty one proves the end.
        let end = if page.is_empty() { LoadState::Complete } else { LoadState::MayHaveMore };
        let oldest = page.last().map_or(0, |item| item.message.row);
        if !is_newest {
            self.older = end;
        } else if self.items.first().is_none_or(|known| known.message.row < oldest) {
            // There may be a gap between the page and the known items.
            (self.items, self.older) = (Vec::new(), end);
        } else {
            self.items.retain(|item| item.message.row < oldest);
        }
        self.items.extend(page);
        self.items.sort_by_key(|item| Reverse(item.message.row));
    }
}

impl Files {
    /// Makes the view request the newest page again.
    pub(in crate::state) fn refresh_gallery(&mut self, who: &PersonId) {
        if let Some(gallery) = self.gallery.as_mut().filter(|gallery| gallery.who == *who) {
            gallery.newer = LoadState::MayHaveMore;
        }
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
            let (older, newer) = Default::default();
            Gallery { who, section, items: Vec::new(), older, newer, number: *lists_started }
        });
        let last = gallery.items.last().filter(|_| gallery.newer != LoadState::MayHaveMore);
        let before = last.map(|item| item.message.row);
        *if before.is_some() { &mut gallery.older } else { &mut gallery.newer } =
            LoadState::Loading;
        let limit = Some(if before.is_some() { PAGE_SIZE } else { FIRST_PAGE_SIZE });
        let request = Request::Media { with: gallery.who.selector(), section, before, limit };
        let tag = FileTag::Gallery { number: gallery.number, is_newest: before.is_none() };
        Effect::Request(request, RequestTag::File(tag))
    }

    pub(super) fn on_gallery_page(
        &mut self,
        (number, is_newest): (u64, bool),
        outcome: Result<Response, RequestFailure>,
    ) {
        let Some(gallery) = self.files.gallery.as_mut().filter(|one| one.number == number) else {
            return;
        };
        if gallery.newer == LoadState::Loading {
            gallery.newer = LoadState::Complete;
        }
        match outcome {
            Ok(Response::Timeline { items }) => gallery.merge(items, is_newest),
            failure => {
                (gallery.older, gallery.newer) = (LoadState::Complete, LoadState::Complete);
                let error = failure.err().filter(|error| error.kind != ErrorKind::BadRequest);
                // The viewer falls back to the loaded messages.
                if matches!(self.page, Page::Media(_)) {
                    let error = error.map_or(NoticeText::Message("error-version"), Into::into);
                    self.show_error(NoticeScope::App, error);
                }
            }
        }
    }

    pub(in crate::state) fn drop_unused_gallery(&mut self) {
        self.files.gallery.take_if(|gallery| self.page != Page::Media(gallery.who.clone()));
    }

    /// Marks a message as read, which may be listed here without being loaded in its chat.
    pub(in crate::state) fn mark_row_read(&mut self, who: &PersonId, row: u64) -> Vec<Effect> {
        let effects = self.mark_read(who, |other| other == row);
        let listed = self.files.gallery.iter_mut().flat_map(|gallery| &mut gallery.items);
        let mut lines = listed.map(|item| &mut item.message);
        let Some(line) = lines.find(|line| line.row == row && line.read == Some(false)) else {
            return effects;
        };
        line.read = Some(true);
        if !effects.is_empty() {
            return effects;
        }
        let reads = request_reads(who, [line.message_id.clone()]);
        reads.into_iter().chain([request_unread(who.clone())]).collect()
    }
}
