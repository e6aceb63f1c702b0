//! Keeps the pictures of an album together when they are forwarded one after another.

use core::time::Duration;
use std::collections::VecDeque;

use data_encoding::HEXLOWER;
use tortalk_files::{Manifest, name};
use tortalk_model::{IdentityKey, MessageId, MonoMillis, entropy};

use super::{LocatedFile, forwarded_manifest};
use crate::requests::PlanError;
use crate::{Driver, Engine};

/// The albums that are remembered. One is forwarded to each recipient in turn or to all at once.
const COPIES_MAX: usize = 64;
/// The longest time for reading one picture or video of a copy.
const READING_MAX: Duration = Duration::from_secs(300);
/// The longest pause after a picture of a copy. A client asks for the next one at once, whereas a
/// person needs longer to forward something else.
const PAUSE_MAX: Duration = Duration::from_secs(2);

/// The albums that are being forwarded, the latest last.
#[derive(Default)]
pub(crate) struct ForwardedAlbums(VecDeque<AlbumCopy>);

struct AlbumCopy {
    /// The original's chat and its `album`, which includes the author.
    source: (IdentityKey, String),
    to: IdentityKey,
    id: String,
    pictures: Vec<MessageId>,
    open_until: MonoMillis,
}

impl ForwardedAlbums {
    /// Starts the pause after which a picture no longer joins the copy that this file is part of.
    pub(super) fn record_sent(&mut self, file: &Manifest, now: MonoMillis) {
        let album = name::split_album(&file.name).0;
        if let Some(copy) = self.0.iter_mut().find(|copy| Some(&*copy.id) == album) {
            copy.open_until = now + PAUSE_MAX;
        }
    }
}

impl<D: Driver> Engine<D> {
    /// Looks up a file, and drafts the manifest of its copy for a chat.
    // req: ATT-29
    pub(super) fn locate_to_forward(
        &mut self,
        id: &str,
        to: &str,
    ) -> Result<(LocatedFile, Manifest), PlanError> {
        let file = self.locate(id)?;
        let mut draft = forwarded_manifest(&file.manifest);
        let entry = self.resolve_entry(id)?;
        let album = self.render_item(&entry)?.file.and_then(|line| line.album);
        // The host reports an unknown recipient when it resolves them.
        if let (Some(album), Ok(to)) = (album, self.resolve_conversation(to)) {
            let source = (entry.message.contact, album);
            let id = self.album_of_copy(source, to, entry.message.message_id);
            draft.name = name::in_album(&id, &draft.name).unwrap_or(draft.name);
        }
        Ok((file, draft))
    }

    /// A picture that is forwarded again starts another copy.
    fn album_of_copy(
        &mut self,
        source: (IdentityKey, String),
        to: IdentityKey,
        picture: MessageId,
    ) -> String {
        let (now, copies) = (self.driver.now().mono, &mut self.forwarded_albums.0);
        let place = copies.iter().position(|copy| copy.source == source && copy.to == to);
        let open = place.and_then(|place| copies.remove(place));
        let open = open.filter(|copy| now < copy.open_until && !copy.pictures.contains(&picture));
        let mut copy = open.unwrap_or_else(|| {
            let id = HEXLOWER.encode(&entropy::array::<8>(&mut *self.entropy));
            AlbumCopy { source, to, id, pictures: Vec::new(), open_until: now }
        });
        copy.pictures.push(picture);
        copy.open_until = now + READING_MAX;
        let id = copy.id.clone();
        if copies.len() == COPIES_MAX {
            copies.pop_front();
        }
        copies.push_back(copy);
        id
    }
}
