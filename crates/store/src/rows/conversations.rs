//! Layouts of conversations, and of the frame around each message.

use tortalk_model::bytes::{Reader, Writer};
use tortalk_model::{ChainId, MessageId};
use tortalk_records::{Annotations, Placement, Revised};
use tortalk_seal::TimerSetting;

use super::{
    ANY, MalformedRow, Plaintext, finish, flag, maybe, read, read_optional, start_row, text,
};
use crate::conversations::StoredConversation;

/// `message_id 32 ‖ annotations maybe (deleted u8 ‖ edit ‖ own reaction ‖ their reaction) ‖ fixed
/// bytes`. The edit and the reactions are each `maybe (revision u64 ‖ text bytes)`, and `fixed` is
/// [`super::incoming`] or [`super::outgoing`].
pub(crate) fn message(id: &MessageId, annotations: &Annotations, fixed: &[u8]) -> Plaintext {
    let Annotations { deleted, edit, own_reaction, their_reaction, .. } = annotations;
    let parts = [edit, own_reaction, their_reaction];
    let long: usize = parts.into_iter().flatten().map(|part| part.text.len()).sum();
    let writer = start_row(long + fixed.len()).raw(id.as_bytes());
    let is_annotated = *annotations != Annotations::default();
    let writer = maybe(writer, is_annotated.then_some(parts), |writer, parts| {
        parts.into_iter().fold(writer.u8((*deleted).into()), revised)
    });
    finish(writer.bytes32(fixed))
}

pub(crate) fn read_message(bytes: &[u8]) -> Result<(MessageId, Annotations, &[u8]), MalformedRow> {
    read(bytes, |reader| {
        let id = MessageId::from_bytes(reader.array("message_id")?);
        let annotations = read_optional(reader, |reader| {
            let mut annotations = Annotations::default();
            annotations.deleted = flag(reader, "deleted")?;
            annotations.edit = read_revised(reader)?;
            annotations.own_reaction = read_revised(reader)?;
            annotations.their_reaction = read_revised(reader)?;
            // The writer omits empty annotations.
            if annotations == Annotations::default() { Err(MalformedRow) } else { Ok(annotations) }
        })?;
        Ok((id, annotations.unwrap_or_default(), reader.bytes32("fixed", ANY)?))
    })
}

fn revised(writer: Writer, value: &Option<Revised>) -> Writer {
    maybe(writer, value.as_ref(), |writer, value| {
        writer.u64(value.revision).bytes32(value.text.as_bytes())
    })
}

fn read_revised(reader: &mut Reader<'_>) -> Result<Option<Revised>, MalformedRow> {
    read_optional(reader, |reader| {
        Ok(Revised::new(reader.u64("revision")?, &text(reader, "text")?))
    })
}

/// `placement u8 (0 listed, 1 pinned, 2 archived, 3 deleted) ‖ timer maybe (revision u64 ‖ seconds
/// u32) ‖ erased maybe (chain_id 8 ‖ counter u64) ‖ key_changed_at u64`. The last field is absent
/// if there was no key change.
pub(crate) fn conversation(stored: &StoredConversation) -> Plaintext {
    let writer = start_row(0).u8(match stored.settings.placement {
        Placement::Listed => 0,
        Placement::Pinned => 1,
        Placement::Archived => 2,
        Placement::Deleted => 3,
    });
    let writer = maybe(writer, stored.settings.timer, |writer, timer| {
        writer.u64(timer.revision).u32(timer.seconds)
    });
    let writer = maybe(writer, stored.erased, |writer, (chain_id, counter)| {
        writer.raw(chain_id.as_bytes()).u64(counter)
    });
    finish(stored.key_changed_at.map(i64::cast_unsigned).into_iter().fold(writer, Writer::u64))
}

pub(crate) fn read_conversation(bytes: &[u8]) -> Result<StoredConversation, MalformedRow> {
    read(bytes, |reader| {
        let mut stored = StoredConversation::default();
        stored.settings.placement = match reader.u8("placement")? {
            0 => Placement::Listed,
            1 => Placement::Pinned,
            2 => Placement::Archived,
            3 => Placement::Deleted,
            _ => return Err(MalformedRow),
        };
        stored.settings.timer = read_optional(reader, |reader| {
            Ok(TimerSetting::new(reader.u64("revision")?, reader.u32("seconds")?))
        })?;
        stored.erased = read_optional(reader, |reader| {
            Ok((ChainId::from_bytes(reader.array("chain_id")?), reader.u64("counter")?))
        })?;
        if !reader.rest().is_empty() {
            stored.key_changed_at = Some(reader.u64("key_changed_at")?.cast_signed());
        }
        Ok(stored)
    })
}
