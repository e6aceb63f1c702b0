//! The row of a chat's stored notices.

use tortalk_model::IdentityKey;

use super::{MalformedRow, Plaintext, finish, read, start_row, text};
use crate::{ChatState, StoredNotice};

/// `last_notice u64 ‖ count u32 ‖ [claimant 32]* ‖ [id u64 ‖ kind u8 ‖ fields]*`.
pub(crate) fn chat_state(state: &ChatState) -> Plaintext {
    let writer = start_row(size_of_val(&state.claimants[..]));
    let writer = writer.u64(state.last_notice).u32(state.claimants.len() as u32);
    let writer = state.claimants.iter().fold(writer, |writer, one| writer.raw(one.as_bytes()));
    finish(state.notices.iter().fold(writer, |writer, (id, notice)| match notice {
        StoredNotice::Resent(count) => writer.u64(*id).u8(0).u64(*count),
        StoredNotice::Claimed => writer.u64(*id).u8(1),
        StoredNotice::Throttled => writer.u64(*id).u8(2),
        StoredNotice::NameTaken { wanted, given } => {
            writer.u64(*id).u8(3).bytes32(wanted.as_bytes()).bytes32(given.as_bytes())
        }
    }))
}

pub(crate) fn read_chat_state(bytes: &[u8]) -> Result<ChatState, MalformedRow> {
    read(bytes, |reader| {
        let mut state =
            ChatState { last_notice: reader.u64("last_notice")?, ..ChatState::default() };
        for _ in 0..reader.u32("count")? {
            state.claimants.push(IdentityKey::from_bytes(reader.array("claimant")?));
        }
        while !reader.rest().is_empty() {
            let id = reader.u64("id")?;
            let notice = match reader.u8("kind")? {
                0 => StoredNotice::Resent(reader.u64("count")?),
                1 => StoredNotice::Claimed,
                2 => StoredNotice::Throttled,
                3 => StoredNotice::NameTaken {
                    wanted: text(reader, "wanted")?,
                    given: text(reader, "given")?,
                },
                _ => return Err(MalformedRow),
            };
            state.notices.push((id, notice));
        }
        Ok(state)
    })
}
