//! The types of files, and the lists of a chat's media.

use serde::{Deserialize, Serialize};

use super::{FileKind, FileLine};

/// One of the lists of a chat's media.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
#[non_exhaustive]
pub enum MediaSection {
    /// Pictures and videos.
    #[default]
    Pictures,
    /// All other files, including voice messages.
    Files,
    /// Messages with a web link.
    Links,
}

/// The group of a file's type.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
#[non_exhaustive]
pub enum FileCategory {
    /// A picture.
    Picture,
    /// A video.
    Video,
    /// A sound.
    Audio,
    /// A text or an office document.
    Document,
    /// An archive.
    Archive,
    /// Anything else.
    #[default]
    #[serde(other)]
    Other,
}

/// The type of a file that may be opened, as its content shows it.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
#[non_exhaustive]
pub struct FileType {
    /// Its group.
    pub category: FileCategory,
    /// The extension that an opened copy must have, without a dot.
    pub extension: String,
    /// Its media type.
    pub media_type: String,
}

impl FileLine {
    /// Returns the list that has this file.
    pub const fn section(&self) -> MediaSection {
        match (self.kind, self.category) {
            (FileKind::Picture | FileKind::Animation, _)
            | (FileKind::File, FileCategory::Video) => MediaSection::Pictures,
            _ => MediaSection::Files,
        }
    }
}
