//! A bounded cache of decoded pictures and waveforms.
//!
//! Views ask for what they show and lack, so the pictures in view are loaded first.

use std::collections::VecDeque;

use super::FileJob;
use crate::picture::Frames;
use crate::state::{Effect, PersonId, State};

/// Memory for still pictures. It is several times what the largest window shows.
const CACHE_BYTES_MAX: usize = 64 * 1024 * 1024;
const ENTRIES_MAX: usize = 512;
/// More than the tallest grid shows. They are quick to decode again.
const TILES_MAX: usize = 192;
/// The number of loads at a time. Each holds a file's content and a worker process.
const LOADS_MAX: usize = 3;
/// Previews are small, and a screen of them must not wait for a frame after every third.
const TILE_LOADS_MAX: usize = 48;

/// A rendition of a file.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Variant {
    /// The small picture that came with the message.
    Preview,
    /// A large preview, for the viewer.
    LargePreview,
    /// The bars of a voice message.
    Waveform,
    /// The picture, or its first frame, at the size of its bubble.
    Still,
    /// All frames at the size of its bubble.
    Animation,
    /// The picture or all its frames, for the viewer.
    Full,
    /// The preview, for a tile of any size.
    TilePreview,
    /// The picture, for a tile that is larger than its preview.
    Tile,
    /// An attachment that has not been sent.
    Thumbnail,
    /// Such an attachment at its full size, for the editor.
    Editable,
}

impl Variant {
    /// True if it comes from the message instead of the file's content.
    pub const fn is_preview(self) -> bool {
        matches!(self, Self::Preview | Self::LargePreview | Self::TilePreview | Self::Waveform)
    }

    /// True if it can take as much memory as the whole cache, so that only one is kept.
    const fn is_large(self) -> bool {
        matches!(self, Self::Animation | Self::Full | Self::Editable)
    }
}

/// The name of a cache entry.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct MediaKey {
    /// A message id, or the key of an attachment that has not been sent.
    pub id: String,
    /// The rendition.
    pub variant: Variant,
}

/// The value of a cache entry.
#[derive(Debug, Clone, PartialEq)]
pub enum Media {
    /// It is being read and decoded.
    Loading,
    /// A picture or animation.
    Picture(Frames),
    /// One byte per bar.
    Waveform(Vec<u8>),
    /// It cannot be read or decoded.
    Failed,
}

/// The entries, oldest first.
#[derive(Debug, Default)]
pub struct MediaCache(VecDeque<(MediaKey, Media)>);

impl MediaCache {
    /// Returns an entry.
    pub fn get(&self, id: &str, variant: Variant) -> Option<&Media> {
        let found = self.0.iter().rev().find(|(key, _)| key.variant == variant && key.id == id);
        found.map(|(_, media)| media)
    }

    /// True if a load of this kind can start now.
    pub fn can_load(&self, variant: Variant) -> bool {
        let loading = || self.0.iter().filter(|(_, media)| *media == Media::Loading);
        let is_tile = variant == Variant::TilePreview;
        let alike = loading().filter(|(key, _)| (key.variant == Variant::TilePreview) == is_tile);
        let limit = if is_tile { TILE_LOADS_MAX } else { LOADS_MAX };
        alike.count() < limit
            && !(variant.is_large() && loading().any(|(key, _)| key.variant.is_large()))
    }

    /// Returns the memory that the pictures take.
    pub fn bytes(&self) -> usize {
        self.0.iter().map(|(_, media)| bytes(media)).sum()
    }

    pub(super) fn retain(&mut self, keep: impl Fn(&MediaKey) -> bool) {
        self.0.retain(|(key, _)| keep(key));
    }

    /// Adds an entry that is loading. Returns false if it exists or has to wait.
    fn start(&mut self, key: &MediaKey) -> bool {
        if self.get(&key.id, key.variant).is_some() || !self.can_load(key.variant) {
            return false;
        }
        if key.variant.is_large() {
            self.retain(|other| !other.variant.is_large());
        }
        self.0.push_back((key.clone(), Media::Loading));
        true
    }

    /// Stores a result, unless its message was deleted meanwhile.
    pub(super) fn finish(&mut self, key: &MediaKey, media: Media) {
        let Some((_, entry)) = self.0.iter_mut().find(|(other, _)| other == key) else { return };
        *entry = media;
        let is_evictable =
            |(key, media): &(MediaKey, Media)| !key.variant.is_large() && *media != Media::Loading;
        let evictable = self.0.iter().filter(|entry| is_evictable(entry));
        let mut total: usize = evictable.map(|(_, media)| bytes(media)).sum();
        let is_tile = |(key, _): &(MediaKey, Media)| key.variant == Variant::TilePreview;
        if self.0.iter().filter(|entry| is_tile(entry)).count() > TILES_MAX
            && let Some(oldest) =
                self.0.iter().position(|entry| is_tile(entry) && is_evictable(entry))
        {
            total -= self.0.remove(oldest).map_or(0, |(_, media)| bytes(&media));
        }
        while (total > CACHE_BYTES_MAX || self.0.len() > ENTRIES_MAX)
            && let Some(oldest) = self.0.iter().position(is_evictable)
        {
            total -= self.0.remove(oldest).map_or(0, |(_, media)| bytes(&media));
        }
    }
}

fn bytes(media: &Media) -> usize {
    match media {
        Media::Picture(frames) => frames.bytes(),
        _ => 0,
    }
}

impl State {
    pub(super) fn load_media(
        &mut self,
        who: &PersonId,
        key: MediaKey,
        size: [u32; 2],
    ) -> Vec<Effect> {
        let mut source = None;
        if matches!(key.variant, Variant::Thumbnail | Variant::Editable) {
            let items = self.files.outboxes.get(who).into_iter().flat_map(|outbox| &outbox.items);
            source = items.into_iter().find(|item| item.key.to_string() == key.id);
            if source.is_none() {
                return Vec::new();
            }
        }
        let source = source.map(|item| item.source.clone());
        let has_started = self.files.media.start(&key);
        has_started.then_some(Effect::File(FileJob::Load(key, size, source))).into_iter().collect()
    }

    /// Frees the picture of the viewer or the editor.
    pub(in crate::state) fn drop_full_picture(&mut self) {
        self.files.media.0.retain(|(key, media)| {
            !matches!(key.variant, Variant::Full | Variant::Editable) || *media == Media::Loading
        });
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::picture::{Pixels, Shared};

    fn key(id: usize, variant: Variant) -> MediaKey {
        MediaKey { id: id.to_string(), variant }
    }

    #[test]
    fn memory_entries_and_loads_are_bounded() {
        let pixels = Shared::new(Pixels::filled([512, 512], Default::default()));
        let picture = || Media::Picture(Frames(vec![(pixels.clone(), Default::default())]));
        let mut cache = MediaCache::default();
        let mut load = |key: MediaKey, media| {
            assert!(cache.start(&key));
            cache.finish(&key, media);
        };
        (0..100).for_each(|id| load(key(id, Variant::Still), picture()));
        (0..3).for_each(|id| load(key(id, Variant::Animation), picture()));
        assert_eq!(cache.bytes(), CACHE_BYTES_MAX + 512 * 512 * 4, "and one animation");
        assert!(cache.get("0", Variant::Still).is_none());
        assert!(cache.get("99", Variant::Still).is_some());

        for id in 0..2 * ENTRIES_MAX {
            cache.start(&key(id, Variant::Preview));
            cache.finish(&key(id, Variant::Preview), Media::Failed);
        }
        assert_eq!(cache.0.len(), ENTRIES_MAX);
        let started = (0..10).filter(|id| cache.start(&key(*id, Variant::Waveform))).count();
        assert_eq!(started, LOADS_MAX);
    }

    #[test]
    fn a_picture_that_is_decoded_after_its_deletion_is_dropped() {
        let (mut cache, key) = (MediaCache::default(), key(1, Variant::Still));
        cache.start(&key);
        cache.retain(|_| false);
        cache.finish(&key, Media::Failed);
        assert!(cache.0.is_empty());
    }
}
