//! Layouts of conversations, and of the frame around each message.

use tortalk_model::bytes::{Reader, Writer};
use tortalk_model::{ChainId, IdentityKey, MessageId};
use tortalk_records::{Annotations, GroupAction, GroupPart, Placement, Revised};
use tortalk_seal::TimerSetting;

use super::{
    ANY, MalformedRow, Plaintext, finish, flag, maybe, read, read_optional, start_row, text, vec,
};
use crate::conversations::StoredConversation;

/// `message_id 32 ‖ annotations maybe (deleted u8 ‖ edit ‖ own reaction ‖ their reaction) ‖ fixed
/// bytes`. The edit and the reactions are each `maybe (revision u64 ‖ text bytes)`, and `fixed` is
/// [`super::incoming`] or [`super::outgoing`]. In a group, [`group_part`] follows.
pub(crate) fn message(id: &MessageId, annotations: &Annotations, fixed: &[u8]) -> Plaintext {
    let Annotations { deleted, edit, own_reaction, their_reaction, .. } = annotations;
    let parts = [edit, own_reaction, their_reaction];
    let long: usize = parts.into_iter().flatten().map(|part| part.text.len()).sum();
    let writer =
        start_row(long + fixed.len() + annotations.group.as_deref().map_or(0, group_part_len))
            .raw(id.as_bytes());
    let is_annotated = *deleted || parts.iter().any(|part| part.is_some());
    let writer = maybe(writer, is_annotated.then_some(parts), |writer, parts| {
        parts.into_iter().fold(writer.u8((*deleted).into()), revised)
    });
    finish(annotations.group.as_deref().into_iter().fold(writer.bytes32(fixed), group_part))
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
        let (mut annotations, fixed) =
            (annotations.unwrap_or_default(), reader.bytes32("fixed", ANY)?);
        if !reader.rest().is_empty() {
            annotations.group = Some(Box::new(read_group_part(reader)?));
        }
        Ok((id, annotations, fixed))
    })
}

/// `author 32 ‖ is_own u8 ‖ event bytes ‖ line bytes ‖ [author 32 ‖ reaction ‖ event bytes]*`.
fn group_part(writer: Writer, part: &GroupPart) -> Writer {
    let writer = writer
        .raw(part.author.as_bytes())
        .u8(part.is_own.into())
        .bytes32(&part.event)
        .bytes32(&part.line);
    part.actions.iter().fold(writer, |writer, one| {
        revised(writer.raw(one.author.as_bytes()), &one.reaction).bytes32(&one.event)
    })
}

/// An upper bound, so that the buffer never moves and leaves a copy.
fn group_part_len(part: &GroupPart) -> usize {
    part.event.len()
        + part.line.len()
        + part.actions.iter().map(|one| 128 + one.event.len()).sum::<usize>()
}

fn read_group_part(reader: &mut Reader<'_>) -> Result<GroupPart, MalformedRow> {
    let author = |reader: &mut Reader<'_>| reader.array("author").map(IdentityKey::from_bytes);
    let mut part = GroupPart::new(author(reader)?, flag(reader, "is_own")?, vec(reader, "event")?);
    part.line = vec(reader, "line")?;
    while !reader.rest().is_empty() {
        part.actions.push(GroupAction::new(
            author(reader)?,
            read_revised(reader)?,
            vec(reader, "event")?,
        ));
    }
    Ok(part)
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
