//! The body with its sender's picture (spec/avatars.md).

use core::fmt;

use tortalk_model::bytes::{Reader, Writer};
use tortalk_model::limits::files::AVATAR_BYTES_MAX;

use super::{BodyError, too_long};

/// A person's picture. `Debug` prints only its size.
#[derive(Clone, Default, PartialEq, Eq)]
#[non_exhaustive]
pub struct Avatar {
    /// Orders the pictures of one identity.
    pub revision: u64,
    /// A JPEG of at most 12 KiB, not yet validated. Empty removes the picture.
    pub picture: Vec<u8>,
}

impl Avatar {
    /// Creates a revision of a picture.
    pub const fn new(revision: u64, picture: Vec<u8>) -> Self {
        Self { revision, picture }
    }

    pub(super) fn parse(bytes: &[u8]) -> Result<Self, BodyError> {
        let mut reader = Reader::new(bytes);
        Ok(Self::new(reader.u64("revision")?, check_len(reader.rest())?.to_vec()))
    }

    pub(super) fn to_bytes(&self) -> Result<Vec<u8>, BodyError> {
        Ok(Writer::new().u64(self.revision).raw(check_len(&self.picture)?).into_vec())
    }
}

impl fmt::Debug for Avatar {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "Avatar({} bytes)", self.picture.len())
    }
}

fn check_len(picture: &[u8]) -> Result<&[u8], BodyError> {
    // req: AVT-01
    if picture.len() > AVATAR_BYTES_MAX {
        return Err(too_long("picture", picture.len(), AVATAR_BYTES_MAX));
    }
    Ok(picture)
}
