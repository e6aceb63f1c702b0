//! The rows of a person's picture.

use tortalk_model::{IdentityKey, MessageId};
use tortalk_records::SentAvatar;

use super::{MalformedRow, Plaintext, finish, maybe, read, read_optional, start_row, vec};
use crate::avatars::{AvatarPicture, AvatarState};

/// `is_shown u8`, the optional `signer 32 ‖ revision u64`, and the optional
/// `sent revision u64 ‖ message_id 32`.
pub(crate) fn avatar_state(state: &AvatarState) -> Plaintext {
    let writer = maybe(start_row(0).u8(state.is_shown.into()), state.version, |writer, version| {
        writer.raw(version.0.as_bytes()).u64(version.1)
    });
    finish(maybe(writer, state.sent, |writer, sent| {
        writer.u64(sent.revision).raw(sent.message_id.as_bytes())
    }))
}

pub(crate) fn read_avatar_state(bytes: &[u8]) -> Result<AvatarState, MalformedRow> {
    read(bytes, |reader| {
        Ok(AvatarState {
            is_shown: reader.u8("is_shown")? == 1,
            version: read_optional(reader, |reader| {
                Ok((IdentityKey::from_bytes(reader.array("signer")?), reader.u64("revision")?))
            })?,
            sent: read_optional(reader, |reader| {
                let revision = reader.u64("revision")?;
                Ok(SentAvatar::new(revision, MessageId::from_bytes(reader.array("message_id")?)))
            })?,
        })
    })
}

/// `jpeg bytes`.
pub(crate) fn avatar_picture(picture: &AvatarPicture) -> Plaintext {
    finish(start_row(picture.0.len()).bytes32(&picture.0))
}

pub(crate) fn read_avatar_picture(bytes: &[u8]) -> Result<AvatarPicture, MalformedRow> {
    read(bytes, |reader| vec(reader, "jpeg").map(AvatarPicture))
}
