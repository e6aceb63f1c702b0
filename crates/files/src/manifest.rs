//! The body of a message with a file (spec/attachments.md, section 2).

use core::fmt;

use tortalk_model::MessageId;
use tortalk_model::bytes::{Reader, Writer};
use tortalk_model::limits::files::{
    CAPTION_BYTES_MAX, FILE_NAME_BYTES_MAX, INLINE_BYTES_MAX, PREVIEW_BYTES_MAX,
};

use crate::error::check_len;
use crate::{Contents, FormatError};

const NO_REPLY: [u8; 32] = [0; 32];

/// The presentation that a sender asks for. An unknown number is treated as [`Self::FILE`].
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct FileKind(pub u8);

impl FileKind {
    /// A file that is only saved.
    pub const FILE: Self = Self(0);
    /// A still picture.
    pub const PICTURE: Self = Self(1);
    /// An animated picture.
    pub const ANIMATION: Self = Self(2);
    /// A voice message.
    pub const VOICE: Self = Self(3);
    /// A still picture whose preview is a readable small version.
    pub const CARRIED_PICTURE: Self = Self(4);

    const fn preview_bytes_max(self) -> usize {
        if self.0 == Self::CARRIED_PICTURE.0 { INLINE_BYTES_MAX } else { PREVIEW_BYTES_MAX }
    }
}

/// The description of a file. No field of a received one is trustworthy.
///
/// `Debug` prints only the size.
#[derive(Clone, PartialEq, Eq)]
#[non_exhaustive]
pub struct Manifest {
    /// The presentation.
    pub kind: FileKind,
    /// The message that this one replies to.
    pub reply_to: Option<MessageId>,
    /// A picture's width in pixels, or 0.
    pub width: u32,
    /// Its height, or 0.
    pub height: u32,
    /// A voice message's duration, or 0.
    pub duration_ms: u32,
    /// The name as it was sent, at most 255 bytes. Pass it through [`crate::name::sanitize`].
    pub name: String,
    /// The media type, at most 255 bytes.
    pub media_type: String,
    /// The text shown with the file, at most 4 KiB.
    pub caption: String,
    /// A small picture or a waveform, at most 12 KiB, or 56 KiB for a carried picture.
    pub preview: Vec<u8>,
    /// The preview to send if only carriers can reach the recipient. It is not encoded.
    pub large_preview: Vec<u8>,
    /// The key and the hashes, or the content itself.
    pub contents: Contents,
}

impl Manifest {
    /// Creates the manifest of a plain file without a caption.
    pub const fn new(name: String, contents: Contents) -> Self {
        Self {
            kind: FileKind::FILE,
            reply_to: None,
            width: 0,
            height: 0,
            duration_ms: 0,
            name,
            media_type: String::new(),
            caption: String::new(),
            preview: Vec::new(),
            large_preview: Vec::new(),
            contents,
        }
    }

    /// Parses a body of type 16.
    ///
    /// # Errors
    /// If the bytes break ATT-04, ATT-05 or ATT-06.
    // req: ATT-04
    pub fn parse(bytes: &[u8]) -> Result<Self, FormatError> {
        let mut reader = Reader::new(bytes);
        let kind = FileKind(reader.u8("kind")?);
        let manifest = Self {
            kind,
            reply_to: Some(reader.array("reply_to")?)
                .filter(|id| *id != NO_REPLY)
                .map(MessageId::from_bytes),
            width: reader.u32("width")?,
            height: reader.u32("height")?,
            duration_ms: reader.u32("duration_ms")?,
            name: text("name", reader.bytes8("name", FILE_NAME_BYTES_MAX)?)?,
            media_type: text("media type", reader.bytes8("media_type", FILE_NAME_BYTES_MAX)?)?,
            caption: text("caption", reader.bytes16("caption", CAPTION_BYTES_MAX)?)?,
            preview: reader.bytes16("preview", kind.preview_bytes_max())?.to_vec(),
            large_preview: Vec::new(),
            contents: Contents::read(&mut reader)?,
        };
        reader.finish()?;
        Ok(manifest)
    }

    /// Encodes the body.
    ///
    /// # Errors
    /// If a field exceeds its limit.
    pub fn to_bytes(&self) -> Result<Vec<u8>, FormatError> {
        check_len("name", self.name.len(), FILE_NAME_BYTES_MAX)?;
        check_len("media_type", self.media_type.len(), FILE_NAME_BYTES_MAX)?;
        check_len("caption", self.caption.len(), CAPTION_BYTES_MAX)?;
        check_len("preview", self.preview.len(), self.kind.preview_bytes_max())?;
        let writer = Writer::new()
            .u8(self.kind.0)
            .raw(&self.reply_to.map_or(NO_REPLY, |id| *id.as_bytes()))
            .u32(self.width)
            .u32(self.height)
            .u32(self.duration_ms)
            .bytes8(self.name.as_bytes())
            .bytes8(self.media_type.as_bytes())
            .bytes16(self.caption.as_bytes())
            .bytes16(&self.preview);
        Ok(self.contents.write(writer).into_vec())
    }
}

impl fmt::Debug for Manifest {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "Manifest({} bytes)", self.contents.layout().size())
    }
}

fn text(field: &'static str, bytes: &[u8]) -> Result<String, FormatError> {
    String::from_utf8(bytes.to_vec()).map_err(|_| FormatError::NotUtf8(field))
}
