//! The records of a member's daily key, and of what changes with each of their packets.
//!
//! Their keys end in the start of the member's identity. That is too short for an entry, as which
//! released programs try to read a record of an unknown kind.

use tortalk_model::bytes::{LayoutError, Reader, Writer};
use tortalk_model::{IdentityKey, UnixMillis};

use crate::peer::Peer;

pub(super) fn write_key(person: &IdentityKey, peer: &Peer) -> Option<Writer> {
    let (not_before, public) = peer.keys.theirs.as_ref()?;
    Some(Writer::new().raw(person.as_bytes()).u64(not_before.0).raw(public))
}

pub(super) fn read_key(reader: &mut Reader<'_>, peer: &mut Peer) -> Result<(), LayoutError> {
    peer.keys.theirs = Some((UnixMillis(reader.u64("not_before")?), reader.rest().to_vec()));
    Ok(())
}

pub(super) fn write_exchange(person: &IdentityKey, peer: &Peer) -> Writer {
    let (keys, status) = (&peer.keys, &peer.last_status);
    Writer::new()
        .raw(person.as_bytes())
        .u64(keys.heard_at.unwrap_or(u64::MAX))
        .raw(&keys.confirmed)
        .raw(&keys.supplied)
        .u64(keys.supplies_until)
        .u64(keys.asked_until)
        .u8(keys.is_for_carriers.into())
        .u64(status.sent_at)
        .u64(status.card_seq)
        .u64(status.next_line)
}

pub(super) fn read_exchange(reader: &mut Reader<'_>, peer: &mut Peer) -> Result<(), LayoutError> {
    let (keys, status) = (&mut peer.keys, &mut peer.last_status);
    keys.heard_at = Some(reader.u64("heard_at")?).filter(|at| *at != u64::MAX);
    (keys.confirmed, keys.supplied) = (reader.array("confirmed")?, reader.array("supplied")?);
    (keys.supplies_until, keys.asked_until) = (reader.u64("supplies")?, reader.u64("asked")?);
    keys.is_for_carriers = reader.u8("for_carriers")? == 1;
    (status.sent_at, status.card_seq) = (reader.u64("sent_at")?, reader.u64("card_seq")?);
    status.next_line = reader.u64("next_line")?;
    Ok(())
}
