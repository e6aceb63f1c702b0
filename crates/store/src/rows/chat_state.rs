//! The row of a chat's notices, draft and mute.

use tortalk_model::{IdentityKey, MessageId};

use super::{MalformedRow, Plaintext, finish, read, start_row, text};
use crate::{ChatState, StoredNotice};

/// `last_notice u64 ‖ count u32 ‖ [claimant 32]* ‖ [id u64 ‖ kind u8 ‖ fields]*`. The kinds 5 to 7
/// are the mute, the reply and the draft, and have the id 0. Each comes at most once, in this
/// order and after the notices.
pub(crate) fn chat_state(state: &ChatState) -> Plaintext {
    let writer = start_row(size_of_val(&state.claimants[..]) + state.draft.len());
    let writer = writer.u64(state.last_notice).u32(state.claimants.len() as u32);
    let writer = state.claimants.iter().fold(writer, |writer, one| writer.raw(one.as_bytes()));
    let mut writer = state.notices.iter().fold(writer, |writer, (id, notice)| match notice {
        StoredNotice::Resent(count) => writer.u64(*id).u8(0).u64(*count),
        StoredNotice::Claimed => writer.u64(*id).u8(1),
        StoredNotice::RelayAdopted => writer.u64(*id).u8(4),
        StoredNotice::DeviceLinked => writer.u64(*id).u8(8),
        StoredNotice::DeviceUnlinked => writer.u64(*id).u8(9),
        StoredNotice::Throttled => writer.u64(*id).u8(2),
        StoredNotice::NameTaken { wanted, given } => {
            writer.u64(*id).u8(3).bytes32(wanted.as_bytes()).bytes32(given.as_bytes())
        }
    });
    if state.is_muted {
        writer = writer.u64(0).u8(5);
    }
    if let Some(target) = state.draft_reply {
        writer = writer.u64(0).u8(6).raw(target.as_bytes());
    }
    if !state.draft.is_empty() {
        writer = writer.u64(0).u8(7).bytes32(state.draft.as_bytes());
    }
    finish(writer)
}

pub(crate) fn read_chat_state(bytes: &[u8]) -> Result<ChatState, MalformedRow> {
    read(bytes, |reader| {
        let mut state =
            ChatState { last_notice: reader.u64("last_notice")?, ..ChatState::default() };
        for _ in 0..reader.u32("count")? {
            state.claimants.push(IdentityKey::from_bytes(reader.array("claimant")?));
        }
        let mut previous = 0;
        while !reader.rest().is_empty() {
            let (id, kind) = (reader.u64("id")?, reader.u8("kind")?);
            let is_notice = !(5..=7).contains(&kind);
            let is_in_place = if is_notice { previous == 0 } else { previous < kind && id == 0 };
            if !is_in_place {
                return Err(MalformedRow);
            }
            previous = if is_notice { 0 } else { kind };
            let mut add = |notice| state.notices.push((id, notice));
            match kind {
                0 => add(StoredNotice::Resent(reader.u64("count")?)),
                1 => add(StoredNotice::Claimed),
                2 => add(StoredNotice::Throttled),
                3 => add(StoredNotice::NameTaken {
                    wanted: text(reader, "wanted")?,
                    given: text(reader, "given")?,
                }),
                4 => add(StoredNotice::RelayAdopted),
                8 => add(StoredNotice::DeviceLinked),
                9 => add(StoredNotice::DeviceUnlinked),
                5 => state.is_muted = true,
                6 => state.draft_reply = Some(MessageId::from_bytes(reader.array("reply")?)),
                7 => state.draft = text(reader, "draft")?,
                _ => return Err(MalformedRow),
            }
        }
        if previous == 7 && state.draft.is_empty() {
            return Err(MalformedRow);
        }
        Ok(state)
    })
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_the_written_layout_is_read() {
        let is_read = |items: &[(u64, &[u8])]| {
            let mut bytes = chat_state(&ChatState::default()).to_vec();
            for (id, item) in items {
                bytes.extend(id.to_be_bytes().iter().chain(*item));
            }
            read_chat_state(&bytes).is_ok()
        };
        assert!(is_read(&[(3, &[1]), (0, &[5]), (0, &[7, 0, 0, 0, 1, b'x'])]));
        assert!(!is_read(&[(0, &[5]), (3, &[1])]), "a notice after the mute");
        assert!(!is_read(&[(0, &[5]), (0, &[5])]), "the mute twice");
        assert!(!is_read(&[(3, &[5])]), "a mute with an id");
        assert!(!is_read(&[(0, &[7, 0, 0, 0, 0])]), "an empty draft");
    }
}
