//! The lists of a chat's media, the jump to a date, and the files that may be opened.

use data_encoding::BASE64;
use tortalk_api::protocol::{
    DeliveryIcon, ErrorKind, FileCategory, FileType, MediaSection, Response, TimelineItem,
};
use tortalk_files::opening::{self, Category};
use tortalk_model::UnixMillis;
use tortalk_seal::Content;

use crate::conversations::refused;
use crate::files::describe;
use crate::markup::has_web_link;
use crate::requests::PlanError;
use crate::{Driver, Engine};

/// The most files that a program sends at once.
const ALBUM_MAX: usize = 10_000;

impl<D: Driver> Engine<D> {
    /// Returns up to `page.1` messages below the row `page.0`.
    pub(crate) fn media(
        &mut self,
        with: &str,
        section: MediaSection,
        page: (Option<u64>, usize),
    ) -> Result<Vec<TimelineItem>, PlanError> {
        let (party, store) = (self.resolve_conversation(with)?, &self.core.store);
        let entries = match section {
            MediaSection::Links => {
                let words = &tortalk_markup::links::FIRST_WORDS;
                store.select_texts(&party, words, page, |one| one.text().is_some_and(has_web_link))?
            }
            _ => store.select_files(&party, page, |content| {
                matches!(content, Content::File(file) if describe(file).section() == section)
            })?,
        };
        Ok(self.render_page(&entries)?)
    }

    pub(crate) fn album(&mut self, id: &str) -> Result<Vec<TimelineItem>, PlanError> {
        let entry = self.resolve_entry(id)?;
        let own = self.render_item(&entry)?;
        let album_of = |item: &TimelineItem| item.file.as_ref()?.album.clone();
        let Some(album) = album_of(&own) else { return Ok(vec![own]) };
        let is_named = |content: &Content| {
            let Content::File(file) = content else { return false };
            tortalk_files::name::split_album(&file.name).0.is_some_and(|id| album.starts_with(id))
        };
        let found =
            self.core.store.select_files(&entry.message.contact, (None, ALBUM_MAX), is_named)?;
        let items = found.iter().rev().map(|entry| self.render_item(entry));
        let mut items = items.collect::<Result<Vec<_>, _>>()?;
        // Another author can use the same name.
        items.retain(|item| album_of(item).as_ref() == Some(&album));
        Ok(items)
    }

    pub(crate) fn item_at(&mut self, with: &str, at: u64) -> Result<Response, PlanError> {
        let party = self.resolve_conversation(with)?;
        let entry = self.core.store.entry_at(&party, UnixMillis(at))?;
        let entry = entry.ok_or_else(|| refused(ErrorKind::NoSuchMessage, "this chat is empty"))?;
        Ok(Response::Item { item: Box::new(self.render_item(&entry)?) })
    }
}

/// A message with anything else to read leaves its album's bubble, so that nothing is hidden.
pub(crate) fn mark_tile(item: &mut TimelineItem) {
    let Some(view) = &mut item.view else { return };
    view.tile = item.file.as_ref().is_some_and(|file| file.album.is_some())
        && item.message.text.as_ref().is_none_or(String::is_empty)
        && item.reply_to.is_none()
        && view.reactions.is_empty()
        && view.change.is_none()
        && view.delivery.as_ref().is_none_or(|delivery| delivery.icon != DeliveryIcon::Failed);
}

pub(crate) fn identify_file(data: &str) -> Result<Response, PlanError> {
    let file_type = opening::identify(&decode_data(data)?).map(|found| {
        let mut line = FileType::default();
        (line.category, line.extension) = (category(Some(found.category)), found.extension.into());
        line.media_type = found.media_type.into();
        line
    });
    Ok(Response::FileType { file_type })
}

pub(crate) fn decode_data(data: &str) -> Result<Vec<u8>, PlanError> {
    BASE64
        .decode(data.as_bytes())
        .map_err(|_| refused(ErrorKind::BadRequest, "`data` is not base64"))
}

pub(crate) const fn category(category: Option<Category>) -> FileCategory {
    match category {
        Some(Category::Picture) => FileCategory::Picture,
        Some(Category::Video) => FileCategory::Video,
        Some(Category::Audio) => FileCategory::Audio,
        Some(Category::Document) => FileCategory::Document,
        Some(Category::Archive) => FileCategory::Archive,
        _ => FileCategory::Other,
    }
}
