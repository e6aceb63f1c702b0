//! Decides which pictures are shown together as an album.

use tortalk_api::protocol::MediaSection;
use tortalk_model::IdentityKey;
use tortalk_seal::Content;
use tortalk_store::{Direction, StoreError, TimelineEntry};

use crate::{Driver, Engine};

/// The messages before a picture among which its album is sought. In a group, several albums and
/// texts can arrive at once.
const GAP_MAX: usize = 32;
/// A picture that is written this much later, and after another message, starts a new bubble. It
/// would otherwise appear in a place that the user has scrolled past.
const PAUSE_MS_MAX: u64 = 5 * 60_000;

impl<D: Driver> Engine<D> {
    /// Returns true if a picture belongs in the bubble of an earlier one.
    pub(super) fn joins_album(&self, entry: &TimelineEntry) -> Result<bool, StoreError> {
        let Some(album) = album_of(entry) else { return Ok(false) };
        let (mut row, mut is_adjacent) = (entry.message.row, true);
        for _ in 0..GAP_MAX {
            let earlier = self.core.store.entry_stored_before(&entry.message.contact, Some(row))?;
            let Some(earlier) = earlier else { break };
            if album_of(&earlier) == Some(album) {
                let pause = entry.message.at.0.abs_diff(earlier.message.at.0);
                return Ok(is_adjacent || pause <= PAUSE_MS_MAX);
            }
            is_adjacent &= matches!(earlier.content, Content::Deleted);
            row = earlier.message.row;
        }
        Ok(false)
    }
}

/// An album belongs to one author, so that nobody can hide a picture's arrival behind another's.
fn album_of(entry: &TimelineEntry) -> Option<(&str, Direction, Option<IdentityKey>)> {
    let Content::File(manifest) = &entry.content else { return None };
    let author = entry.annotations.group.as_ref().map(|part| part.author);
    let album = tortalk_files::name::split_album(&manifest.name).0?;
    let is_tile = crate::files::describe(manifest).section() == MediaSection::Pictures;
    is_tile.then_some((album, entry.message.direction, author))
}
