//! The rows of Tor invites, of delivery without a relay and of partings.

use std::net::SocketAddr;

use tortalk_model::bytes::Reader;
use tortalk_model::{EnvelopeId, MailboxKey, UnixMillis};
use tortalk_records::{HeldDrop, OffGridState, OpenInvite, Parting};

use super::{MalformedRow, Plaintext, finish, maybe, read, read_optional, start_row, vec};

/// `[seed 32 ‖ mailbox 32 ‖ expires_at u64]*`.
pub(crate) fn open_invites(invites: &[OpenInvite]) -> Plaintext {
    finish(invites.iter().fold(start_row(size_of_val(invites)), |writer, invite| {
        writer.raw(&*invite.seed).raw(invite.mailbox.as_bytes()).u64(invite.expires_at.0)
    }))
}

pub(crate) fn read_open_invites(bytes: &[u8]) -> Result<Vec<OpenInvite>, MalformedRow> {
    read(bytes, |reader| {
        let mut invites = Vec::new();
        while !reader.rest().is_empty() {
            let (seed, mailbox) = (reader.array("seed")?, reader.array("mailbox")?);
            invites.push(OpenInvite::new(seed, MailboxKey::from_bytes(mailbox), time(reader)?));
        }
        Ok(invites)
    })
}

/// The optional `drops_at u64`, `key_sent_at u64`, `address text` and `network 32`, and then
/// `[token 32 ‖ seq u64 ‖ blob bytes ‖ signature 64]*`.
pub(crate) fn off_grid_state(state: &OffGridState) -> Plaintext {
    let writer =
        start_row(state.drops.iter().map(|drop| drop.blob.len() + size_of_val(drop)).sum());
    let writer = maybe(writer, state.drops_at, |writer, at| writer.u64(at.0));
    let writer = maybe(writer, state.key_sent_at, |writer, at| writer.u64(at.0));
    let writer =
        maybe(writer, state.address, |writer, at| writer.bytes32(at.to_string().as_bytes()));
    let writer = maybe(writer, state.network, |writer, network| writer.raw(&network));
    finish(state.drops.iter().fold(writer, |writer, drop| {
        writer.raw(&drop.token).u64(drop.seq).bytes32(&drop.blob).raw(&drop.signature)
    }))
}

pub(crate) fn read_off_grid_state(bytes: &[u8]) -> Result<OffGridState, MalformedRow> {
    read(bytes, |reader| {
        let mut state = OffGridState::default();
        state.drops_at = read_optional(reader, time)?;
        state.key_sent_at = read_optional(reader, time)?;
        state.address = read_optional(reader, |reader| {
            let text = vec(reader, "address")?;
            let address = String::from_utf8_lossy(&text).parse::<SocketAddr>().ok();
            address.filter(|at| at.to_string().as_bytes() == text).ok_or(MalformedRow)
        })?;
        state.network = read_optional(reader, |reader| Ok(reader.array("network")?))?;
        while !reader.rest().is_empty() {
            let (token, seq) = (reader.array("token")?, reader.u64("seq")?);
            let (blob, signature) = (vec(reader, "blob")?, reader.array("signature")?);
            state.drops.push(HeldDrop::new(token, seq, blob, signature));
        }
        Ok(state)
    })
}

/// `[card bytes ‖ count u32 ‖ [envelope id 32]*]*`.
pub(crate) fn partings(all: &[Parting]) -> Plaintext {
    let size = |one: &Parting| 8 + one.card.len() + size_of_val(&one.envelopes[..]);
    finish(all.iter().fold(start_row(all.iter().map(size).sum()), |writer, one| {
        let writer = writer.bytes32(&one.card).u32(one.envelopes.len() as u32);
        one.envelopes.iter().fold(writer, |writer, id| writer.raw(id.as_bytes()))
    }))
}

pub(crate) fn read_partings(bytes: &[u8]) -> Result<Vec<Parting>, MalformedRow> {
    read(bytes, |reader| {
        let mut all = Vec::new();
        while !reader.rest().is_empty() {
            let (card, count) = (vec(reader, "card")?, reader.u32("count")?);
            let ids = (0..count).map(|_| reader.array("envelope").map(EnvelopeId::from_bytes));
            all.push(Parting::new(card, ids.collect::<Result<_, _>>()?));
        }
        Ok(all)
    })
}

fn time(reader: &mut Reader<'_>) -> Result<UnixMillis, MalformedRow> {
    Ok(UnixMillis(reader.u64("time")?))
}
