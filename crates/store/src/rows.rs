//! Plaintext layouts of the sealed columns.
//!
//! Each layout begins with its version, `ROW_LAYOUT`. Integers are big-endian, `bytes` have a
//! 32-bit length prefix, and optional (`maybe`) fields have a presence byte of 0 or 1. A schema
//! with different layouts gets its own migration number, so an unknown version indicates damage.

mod attachments;
mod avatars;
mod chat_state;
mod conversations;
mod key_chains;
mod messages;
mod reach;
mod relay_loans;
mod withdrawn_blobs;

use core::net::IpAddr;

use tortalk_keys::relay::RelayAddress;
use tortalk_model::bytes::{LayoutError, Reader, Writer};
use tortalk_model::{
    ChainId, Envelope, EnvelopeId, Epoch, IdentityKey, KeyId, MailboxKey, MessageId, PurgeKey,
    RecoveryHash, RelayKey, SignedHash, StoreId, UnixMillis,
};
use tortalk_records::{
    CardOwed, Consent, Contact, ContactRequest, ContactStatus, Evidence, HeldEnvelope,
    MissingRange, PeerChain, Purpose, Recovery, RegisteredMailbox, RelayEpoch, RepairState,
    RequestSource, ResentMessage, Retirement,
};
use tortalk_seal::{ReceiptKind, ResendRequest};
use zeroize::Zeroizing;

use crate::error::StoreError;
use crate::vault::ProfileKey;

pub(crate) use attachments::{attachment, read_attachment};
pub(crate) use avatars::{avatar_picture, avatar_state, read_avatar_picture, read_avatar_state};
pub(crate) use chat_state::{chat_state, read_chat_state};
pub(crate) use conversations::{conversation, message, read_conversation, read_message};
pub(crate) use key_chains::{key_chains, read_key_chains};
pub(crate) use messages::{
    IncomingFixed, IncomingState, OutgoingFixed, OutgoingState, incoming, incoming_state,
    incoming_type, outgoing, outgoing_state, read_incoming, read_incoming_state, read_outgoing,
    read_outgoing_state,
};
pub(crate) use reach::{
    off_grid_state, open_invites, partings, read_off_grid_state, read_open_invites, read_partings,
};
pub(crate) use relay_loans::{read_relay_loans, relay_loans};
pub(crate) use withdrawn_blobs::{read_withdrawn_blobs, withdrawn_blobs};

/// The version of every layout in this file.
const ROW_LAYOUT: u8 = 1;
/// Rows are authenticated and written by us, so their lengths need no limit.
const ANY: usize = u32::MAX as usize;

/// Error for plaintext that does not match its table's layout.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) struct MalformedRow;

impl From<LayoutError> for MalformedRow {
    fn from(_: LayoutError) -> Self {
        Self
    }
}

/// The plaintext of a row, zeroised on drop.
pub(crate) type Plaintext = Zeroizing<Vec<u8>>;

/// `store_id 16`.
pub(crate) fn store_id(id: &StoreId) -> Plaintext {
    finish(start_row(0).raw(id.as_bytes()))
}

pub(crate) fn read_store_id(bytes: &[u8]) -> Result<StoreId, MalformedRow> {
    read(bytes, |reader| Ok(StoreId::from_bytes(reader.array("store_id")?)))
}

/// `key 32`.
pub(crate) fn key(key: &ProfileKey) -> Plaintext {
    finish(start_row(0).raw(key.as_bytes()))
}

pub(crate) fn read_key(bytes: &[u8]) -> Result<ProfileKey, MalformedRow> {
    read(bytes, |reader| Ok(ProfileKey::from_bytes(reader.array("key")?)))
}

/// `place bytes`.
pub(crate) fn location(place: &[u8]) -> Plaintext {
    finish(start_row(place.len()).bytes32(place))
}

pub(crate) fn read_location(bytes: &[u8]) -> Result<Vec<u8>, MalformedRow> {
    read(bytes, |reader| vec(reader, "place"))
}

/// `intro bytes ‖ contact bytes`.
pub(crate) fn cards(intro: &[u8], contact: &[u8]) -> Plaintext {
    finish(start_row(intro.len() + contact.len()).bytes32(intro).bytes32(contact))
}

pub(crate) fn read_cards(bytes: &[u8]) -> Result<(Vec<u8>, Vec<u8>), MalformedRow> {
    read(bytes, |reader| Ok((vec(reader, "intro")?, vec(reader, "contact")?)))
}

/// `identity 32`.
pub(crate) fn person(identity: &IdentityKey) -> Plaintext {
    finish(start_row(0).raw(identity.as_bytes()))
}

pub(crate) fn read_person(bytes: &[u8]) -> Result<IdentityKey, MalformedRow> {
    read(bytes, |reader| Ok(IdentityKey::from_bytes(reader.array("identity")?)))
}

/// `name bytes ‖ standing u8 (1 accepted, 2 blocked, 3 unwanted) ‖ verified u8 ‖ card maybe bytes ‖
/// invite maybe bytes ‖ store_id maybe 16 ‖ chain_id 8 ‖ next_counter u64 ‖ requested maybe 32 ‖
/// chain maybe (chain_id 8 ‖ next u64 ‖ asked maybe 32 ‖ asked_at maybe u64 ‖ count u16 ‖ (from u64
/// ‖ to u64 ‖ since u64)* ‖ count u16 ‖ (earlier 8)*) ‖ asking maybe bytes ‖ added_at
/// u64`, followed, if there is recovery state, by `hash maybe 32 ‖ ended maybe heir maybe 32 ‖
/// before maybe 32 ‖ ask_by maybe bytes`.
pub(crate) fn contact(contact: &Contact) -> Plaintext {
    let cards = [&contact.card, &contact.recovery.ask_by];
    let cards: usize = cards.into_iter().flatten().map(Vec::len).sum();
    let long = contact.name.len() + cards + 384;
    let writer = start_row(long).bytes32(contact.name.as_bytes());
    let writer = writer.u8(match contact.standing {
        ContactStatus::Accepted => 1,
        ContactStatus::Blocked => 2,
        ContactStatus::Unwanted => 3,
    });
    let writer = writer.u8(contact.verified.into());
    let writer = maybe(writer, contact.card.as_ref(), |writer, card| writer.bytes32(card));
    let writer = maybe(writer, contact.invite.as_ref(), |writer, invite| writer.bytes32(invite));
    let writer = maybe(writer, contact.store_id, |writer, id| writer.raw(id.as_bytes()));
    let writer = writer.raw(contact.chain_id.as_bytes()).u64(contact.next_counter);
    let writer = maybe(writer, contact.requested, |writer, id| writer.raw(id.as_bytes()));
    let writer = maybe(writer, contact.their_chain.as_ref(), chain);
    let writer =
        maybe(writer, contact.asking.as_ref(), |writer, text| writer.bytes32(text.as_bytes()));
    finish(recovery(writer.u64(contact.added_at.0), &contact.recovery))
}

fn recovery(writer: Writer, recovery: &Recovery) -> Writer {
    if *recovery == Recovery::default() {
        return writer;
    }
    let writer = maybe(writer, recovery.hash, |writer, hash| writer.raw(hash.as_bytes()));
    let writer = maybe(writer, recovery.ended, |writer, ended| {
        let heir = if let Retirement::Moved(heir) = ended { Some(heir) } else { None };
        maybe(writer, heir, |writer, heir| writer.raw(heir.as_bytes()))
    });
    let writer = maybe(writer, recovery.before, |writer, before| writer.raw(before.as_bytes()));
    maybe(writer, recovery.ask_by.as_ref(), |writer, card| writer.bytes32(card))
}

/// Reads the recovery state, which rows from earlier versions lack.
fn read_recovery(reader: &mut Reader<'_>) -> Result<Recovery, MalformedRow> {
    if reader.rest().is_empty() {
        return Ok(Recovery::default());
    }
    Ok(Recovery {
        hash: read_optional(reader, |reader| Ok(RecoveryHash::from_bytes(reader.array("hash")?)))?,
        ended: read_optional(reader, |reader| {
            let heir =
                read_optional(reader, |reader| Ok(IdentityKey::from_bytes(reader.array("heir")?)))?;
            Ok(heir.map_or(Retirement::Revoked, Retirement::Moved))
        })?,
        before: read_optional(reader, |reader| {
            Ok(IdentityKey::from_bytes(reader.array("before")?))
        })?,
        ask_by: read_optional(reader, |reader| vec(reader, "ask_by"))?,
    })
}

pub(crate) fn read_contact(identity: IdentityKey, bytes: &[u8]) -> Result<Contact, MalformedRow> {
    read(bytes, |reader| {
        Ok(Contact {
            identity,
            name: text(reader, "name")?,
            standing: match reader.u8("standing")? {
                1 => ContactStatus::Accepted,
                2 => ContactStatus::Blocked,
                3 => ContactStatus::Unwanted,
                _ => return Err(MalformedRow),
            },
            verified: flag(reader, "verified")?,
            card: read_optional(reader, |reader| vec(reader, "card"))?,
            invite: read_optional(reader, |reader| vec(reader, "invite"))?,
            store_id: read_optional(reader, |reader| {
                Ok(StoreId::from_bytes(reader.array("store_id")?))
            })?,
            chain_id: ChainId::from_bytes(reader.array("chain_id")?),
            next_counter: reader.u64("next_counter")?,
            requested: read_optional(reader, |reader| {
                Ok(MessageId::from_bytes(reader.array("requested")?))
            })?,
            their_chain: read_optional(reader, read_chain)?,
            asking: read_optional(reader, |reader| text(reader, "asking"))?,
            added_at: UnixMillis(reader.u64("added_at")?),
            recovery: read_recovery(reader)?,
        })
    })
}

fn chain(writer: Writer, chain: &PeerChain) -> Writer {
    let writer = writer.raw(chain.chain_id.as_bytes()).u64(chain.next);
    let writer = maybe(writer, chain.asked, |writer, id| writer.raw(id.as_bytes()));
    let writer = maybe(writer, chain.asked_at, |writer, at| writer.u64(at.0));
    let count = u16::try_from(chain.missing.len()).unwrap_or(u16::MAX);
    let ranges = chain.missing.iter().take(usize::from(count));
    let writer = ranges.fold(writer.u16(count), |writer, range| {
        writer.u64(range.from).u64(range.to).u64(range.since.0)
    });
    let count = u16::try_from(chain.earlier.len()).unwrap_or(u16::MAX);
    let earlier = chain.earlier.iter().take(usize::from(count));
    earlier.fold(writer.u16(count), |writer, id| writer.raw(id.as_bytes()))
}

fn read_chain(reader: &mut Reader<'_>) -> Result<PeerChain, MalformedRow> {
    let chain_id = ChainId::from_bytes(reader.array("chain_id")?);
    let next = reader.u64("next")?;
    let asked = read_optional(reader, |reader| Ok(MessageId::from_bytes(reader.array("asked")?)))?;
    let asked_at = read_optional(reader, |reader| Ok(UnixMillis(reader.u64("asked_at")?)))?;
    let count = reader.u16("count")?;
    let mut missing = Vec::with_capacity(usize::from(count));
    for _ in 0..count {
        let (from, to) = (reader.u64("from")?, reader.u64("to")?);
        let since = UnixMillis(reader.u64("since")?);
        missing.push(MissingRange { from, to, since });
    }
    let count = reader.u16("earlier")?;
    let mut earlier = Vec::with_capacity(usize::from(count));
    for _ in 0..count {
        earlier.push(ChainId::from_bytes(reader.array("earlier")?));
    }
    Ok(PeerChain { chain_id, next, missing, asked, asked_at, earlier })
}

/// `name bytes ‖ card bytes ‖ text bytes ‖ message_id 32 ‖ signed_hash 32 ‖
/// sent_at u64 ‖ received_at u64 ‖ source u8 (4 address 4, 6 address 16, 8 relay 32)`.
pub(crate) fn request(request: &ContactRequest) -> Plaintext {
    let long = request.name.len() + request.card.len() + request.text.len();
    let writer = start_row(long)
        .bytes32(request.name.as_bytes())
        .bytes32(&request.card)
        .bytes32(request.text.as_bytes())
        .raw(request.message_id.as_bytes())
        .raw(request.signed_hash.as_bytes())
        .u64(request.sent_at.0)
        .u64(request.received_at.0);
    finish(match &request.source {
        RequestSource::Address(IpAddr::V4(address)) => writer.u8(4).raw(&address.octets()),
        RequestSource::Address(IpAddr::V6(address)) => writer.u8(6).raw(&address.octets()),
        RequestSource::Relay(relay) => writer.u8(8).raw(relay.as_bytes()),
        RequestSource::Invite => writer.u8(9),
        RequestSource::Wrapper => writer.u8(11),
        RequestSource::Carrier(carrier) => writer.u8(10).raw(carrier.as_bytes()),
    })
}

pub(crate) fn read_request(
    identity: IdentityKey,
    bytes: &[u8],
) -> Result<ContactRequest, MalformedRow> {
    read(bytes, |reader| {
        Ok(ContactRequest {
            identity,
            name: text(reader, "name")?,
            card: vec(reader, "card")?,
            text: text(reader, "text")?,
            message_id: MessageId::from_bytes(reader.array("message_id")?),
            signed_hash: SignedHash::from_bytes(reader.array("signed_hash")?),
            sent_at: UnixMillis(reader.u64("sent_at")?),
            received_at: UnixMillis(reader.u64("received_at")?),
            source: match reader.u8("source")? {
                4 => RequestSource::Address(reader.array::<4>("address")?.into()),
                6 => RequestSource::Address(reader.array::<16>("address")?.into()),
                8 => RequestSource::Relay(RelayKey::from_bytes(reader.array("relay")?)),
                9 => RequestSource::Invite,
                11 => RequestSource::Wrapper,
                10 => RequestSource::Carrier(IdentityKey::from_bytes(reader.array("carrier")?)),
                _ => return Err(MalformedRow),
            },
        })
    })
}

/// `kind u8 ‖ at u64`, and for kind 1 (handed) `peer 32`, for 2 (delivered) and 3
/// (read) `proof bytes`, for 4 (cancelled) and 5 (gave up) nothing more, for 6 (at
/// relay) `relay 32 ‖ store_until u64 ‖ proof bytes`.
pub(crate) fn evidence(evidence: &Evidence) -> Plaintext {
    let head = |kind: u8, at: &UnixMillis, long| start_row(long).u8(kind).u64(at.0);
    finish(match evidence {
        Evidence::Handed { peer, at } => head(1, at, 0).raw(peer.as_bytes()),
        Evidence::Receipt { kind: ReceiptKind::Delivered, at, proof } => {
            head(2, at, proof.len()).bytes32(proof)
        }
        Evidence::Receipt { kind: ReceiptKind::Read, at, proof } => {
            head(3, at, proof.len()).bytes32(proof)
        }
        Evidence::Cancelled { at } => head(4, at, 0),
        Evidence::GaveUp { at } => head(5, at, 0),
        Evidence::AtRelay { relay, at, store_until, proof } => {
            head(6, at, proof.len()).raw(relay.as_bytes()).u64(store_until.0).bytes32(proof)
        }
    })
}

pub(crate) fn read_evidence(bytes: &[u8]) -> Result<Evidence, MalformedRow> {
    read(bytes, |reader| {
        let kind = reader.u8("kind")?;
        let at = UnixMillis(reader.u64("at")?);
        Ok(match kind {
            1 => Evidence::Handed { peer: IdentityKey::from_bytes(reader.array("peer")?), at },
            2 | 3 => Evidence::Receipt {
                kind: if kind == 2 { ReceiptKind::Delivered } else { ReceiptKind::Read },
                at,
                proof: vec(reader, "proof")?.into(),
            },
            4 => Evidence::Cancelled { at },
            5 => Evidence::GaveUp { at },
            6 => Evidence::AtRelay {
                relay: RelayKey::from_bytes(reader.array("relay")?),
                at,
                store_until: UnixMillis(reader.u64("store_until")?),
                proof: vec(reader, "proof")?.into(),
            },
            _ => return Err(MalformedRow),
        })
    })
}

/// `bytes`: the shared suffix of proofs in [`evidence`].
pub(crate) fn proof(shared: &[u8]) -> Plaintext {
    finish(start_row(shared.len()).bytes32(shared))
}

pub(crate) fn read_proof(bytes: &[u8]) -> Result<Vec<u8>, MalformedRow> {
    read(bytes, |reader| vec(reader, "proof"))
}

/// Returns the deduplication key for a piece of evidence. A message has at most one per peer, relay
/// and receipt kind, one cancellation and one give-up.
pub(crate) fn evidence_dedup_key(message_id: &MessageId, evidence: &Evidence) -> Vec<u8> {
    let (kind, peer): (u8, &[u8]) = match evidence {
        Evidence::Handed { peer, .. } => (1, peer.as_bytes()),
        Evidence::Receipt { kind: ReceiptKind::Delivered, .. } => (2, &[]),
        Evidence::Receipt { kind: ReceiptKind::Read, .. } => (3, &[]),
        Evidence::Cancelled { .. } => (4, &[]),
        Evidence::GaveUp { .. } => (5, &[]),
        Evidence::AtRelay { relay, .. } => (6, relay.as_bytes()),
    };
    Writer::new().raw(message_id.as_bytes()).u8(kind).raw(peer).into_vec()
}

/// `purpose u8 (1 message ‖ message_id 32, 2 receipt, 3 carried) ‖ ttl u8 ‖ stamp
/// bytes ‖ purge_key maybe 32 ‖ envelope bytes`.
pub(crate) fn envelope(held: &HeldEnvelope) -> Plaintext {
    let begin = start_row(held.stamp.len() + held.envelope.as_bytes().len());
    let writer = match &held.purpose {
        Purpose::Message(message_id) => begin.u8(1).raw(message_id.as_bytes()),
        Purpose::Receipt => begin.u8(2),
        Purpose::Carried => begin.u8(3),
    };
    let writer = writer.u8(held.ttl).bytes32(&held.stamp);
    let writer = maybe(writer, held.purge_key.as_ref(), |writer, key| writer.raw(key.as_bytes()));
    finish(writer.bytes32(held.envelope.as_bytes()))
}

pub(crate) fn read_envelope(
    contact: IdentityKey,
    id: &EnvelopeId,
    bytes: &[u8],
) -> Result<HeldEnvelope, MalformedRow> {
    read(bytes, |reader| {
        let purpose = match reader.u8("purpose")? {
            1 => Purpose::Message(MessageId::from_bytes(reader.array("message_id")?)),
            2 => Purpose::Receipt,
            3 => Purpose::Carried,
            _ => return Err(MalformedRow),
        };
        let ttl = reader.u8("ttl")?;
        let stamp = vec(reader, "stamp")?;
        let purge_key =
            read_optional(reader, |reader| Ok(PurgeKey::from_bytes(reader.array("purge_key")?)))?;
        let envelope = Envelope::parse(vec(reader, "envelope")?).map_err(|_| MalformedRow)?;
        if envelope.id() != *id {
            return Err(MalformedRow);
        }
        Ok(HeldEnvelope { envelope, contact, purpose, ttl, stamp, purge_key })
    })
}

/// `purge_key 32`.
pub(crate) fn seen(purge_key: &PurgeKey) -> Plaintext {
    finish(start_row(0).raw(purge_key.as_bytes()))
}

pub(crate) fn read_seen(bytes: &[u8]) -> Result<PurgeKey, MalformedRow> {
    read(bytes, |reader| Ok(PurgeKey::from_bytes(reader.array("purge_key")?)))
}

/// `count u16 ‖ [relay 32 ‖ mailbox 32]*`.
///
/// # Errors
/// [`StoreError::Unstorable`] for more than 65,535.
pub(crate) fn own_relays(relays: &[RegisteredMailbox]) -> Result<Plaintext, StoreError> {
    let count = u16::try_from(relays.len()).map_err(|_| StoreError::Unstorable(relays.len()))?;
    let writer = start_row(64 * relays.len()).u16(count);
    Ok(finish(relays.iter().fold(writer, |writer, registered| {
        writer.raw(registered.relay.as_bytes()).raw(registered.mailbox.as_bytes())
    })))
}

pub(crate) fn read_own_relays(bytes: &[u8]) -> Result<Vec<RegisteredMailbox>, MalformedRow> {
    read(bytes, |reader| {
        let count = reader.u16("count")?;
        (0..count)
            .map(|_| {
                Ok(RegisteredMailbox {
                    relay: RelayKey::from_bytes(reader.array("relay")?),
                    mailbox: MailboxKey::from_bytes(reader.array("mailbox")?),
                })
            })
            .collect()
    })
}

/// `count u16 ‖ [relay 32 ‖ epoch 16 ‖ offset_ms u64, in two's complement]*`.
///
/// # Errors
/// [`StoreError::Unstorable`] for more than 65,535.
pub(crate) fn relay_epochs(lives: &[RelayEpoch]) -> Result<Plaintext, StoreError> {
    let count = u16::try_from(lives.len()).map_err(|_| StoreError::Unstorable(lives.len()))?;
    let writer = start_row(56 * lives.len()).u16(count);
    Ok(finish(lives.iter().fold(writer, |writer, life| {
        let writer = writer.raw(life.relay.as_bytes()).raw(life.epoch.as_bytes());
        writer.u64(life.offset_ms.cast_unsigned())
    })))
}

pub(crate) fn read_relay_epochs(bytes: &[u8]) -> Result<Vec<RelayEpoch>, MalformedRow> {
    read(bytes, |reader| {
        let count = reader.u16("count")?;
        (0..count)
            .map(|_| {
                Ok(RelayEpoch {
                    relay: RelayKey::from_bytes(reader.array("relay")?),
                    epoch: Epoch::from_bytes(reader.array("epoch")?),
                    offset_ms: reader.u64("offset_ms")?.cast_signed(),
                })
            })
            .collect()
    })
}

/// `row u64`.
pub(crate) fn row(id: i64) -> Plaintext {
    finish(start_row(8).u64(id.cast_unsigned()))
}

pub(crate) fn read_row(bytes: &[u8]) -> Result<i64, MalformedRow> {
    read(bytes, |reader| Ok(reader.u64("row")?.cast_signed()))
}

/// `time u64`, unix milliseconds.
pub(crate) fn time(time: UnixMillis) -> Plaintext {
    finish(start_row(8).u64(time.0))
}

pub(crate) fn read_time(bytes: &[u8]) -> Result<UnixMillis, MalformedRow> {
    read(bytes, |reader| Ok(UnixMillis(reader.u64("time")?)))
}

/// `owed u8 (1 if a broadcast is pending) ‖ after maybe 32`.
pub(crate) fn card_owed(owed: Option<CardOwed>) -> Plaintext {
    finish(maybe(start_row(0), owed, |writer, owed| {
        maybe(writer, owed.after, |writer, after| writer.raw(after.as_bytes()))
    }))
}

pub(crate) fn read_card_owed(bytes: &[u8]) -> Result<Option<CardOwed>, MalformedRow> {
    read(bytes, |reader| {
        read_optional(reader, |reader| {
            let after =
                |reader: &mut Reader<'_>| Ok(IdentityKey::from_bytes(reader.array("after")?));
            Ok(CardOwed { after: read_optional(reader, after)? })
        })
    })
}

/// `count u16 ‖ [relay bytes]*`, each encoded as in an invite.
///
/// # Errors
///
/// [`StoreError::Unstorable`] for more than 65,535.
pub(crate) fn adopted_relays(relays: &[RelayAddress]) -> Result<Plaintext, StoreError> {
    let count = u16::try_from(relays.len()).map_err(|_| StoreError::Unstorable(relays.len()))?;
    let writer = start_row(256 * relays.len()).u16(count);
    Ok(finish(relays.iter().fold(writer, |writer, relay| writer.bytes32(&relay.to_bytes()))))
}

pub(crate) fn read_adopted_relays(bytes: &[u8]) -> Result<Vec<RelayAddress>, MalformedRow> {
    read(bytes, |reader| {
        let count = reader.u16("count")?;
        let address = |_| RelayAddress::parse(&vec(reader, "relay")?).map_err(|_| MalformedRow);
        (0..count).map(address).collect()
    })
}

/// `reintroducing u8 ‖ unchecked u8 ‖ disowned u8 ‖ count u8 ‖ [former card bytes]*
/// ‖ maybe (chain_id ‖ from u64 ‖ to u64) ‖ maybe (message_id ‖ mailbox ‖ key_id)
/// ‖ [message_id of an owed receipt]*`.
///
/// # Errors
///
/// [`StoreError::Unstorable`] for more than 255 cards.
pub(crate) fn repair_state(state: &RepairState) -> Result<Plaintext, StoreError> {
    let cards = &state.former_cards;
    let count = u8::try_from(cards.len()).map_err(|_| StoreError::Unstorable(cards.len()))?;
    let size = cards.iter().map(Vec::len).sum::<usize>() + size_of_val(&*state.owed_receipts);
    let writer = start_row(size).u8(state.reintroducing.into());
    let writer = writer.u8(state.unchecked.into()).u8(state.disowned.into()).u8(count);
    let writer = cards.iter().fold(writer, |writer, card| writer.bytes32(card));
    let writer = maybe(writer, state.open_resend, |writer, request| {
        writer.raw(request.chain_id.as_bytes()).u64(request.from).u64(request.to)
    });
    let writer = maybe(writer, state.last_resent, |writer, last| {
        let writer = writer.raw(last.message_id.as_bytes()).raw(last.mailbox.as_bytes());
        writer.raw(last.key_id.as_bytes())
    });
    Ok(finish(state.owed_receipts.iter().fold(writer, |writer, id| writer.raw(id.as_bytes()))))
}

pub(crate) fn read_repair_state(bytes: &[u8]) -> Result<RepairState, MalformedRow> {
    read(bytes, |reader| {
        let mut state = RepairState::default();
        state.reintroducing = flag(reader, "reintroducing")?;
        state.unchecked = flag(reader, "unchecked")?;
        state.disowned = flag(reader, "disowned")?;
        for _ in 0..reader.u8("count")? {
            state.former_cards.push(vec(reader, "card")?);
        }
        state.open_resend = read_optional(reader, |reader| {
            let chain_id = ChainId::from_bytes(reader.array("chain_id")?);
            Ok(ResendRequest { chain_id, from: reader.u64("from")?, to: reader.u64("to")? })
        })?;
        state.last_resent = read_optional(reader, |reader| {
            let message_id = MessageId::from_bytes(reader.array("message_id")?);
            let mailbox = MailboxKey::from_bytes(reader.array("mailbox")?);
            Ok(ResentMessage::new(message_id, mailbox, KeyId::from_bytes(reader.array("key_id")?)))
        })?;
        while !reader.rest().is_empty() {
            state.owed_receipts.push(MessageId::from_bytes(reader.array("message_id")?));
        }
        Ok(state)
    })
}

/// `consent u8 (0 never, 1 ask, 2 always)`.
pub(crate) fn consent(consent: Consent) -> Plaintext {
    finish(start_row(0).u8(match consent {
        Consent::Never => 0,
        Consent::Ask => 1,
        Consent::Always => 2,
    }))
}

pub(crate) fn read_consent(bytes: &[u8]) -> Result<Consent, MalformedRow> {
    read(bytes, |reader| match reader.u8("consent")? {
        0 => Ok(Consent::Never),
        1 => Ok(Consent::Ask),
        2 => Ok(Consent::Always),
        _ => Err(MalformedRow),
    })
}

/// `mailbox 32`.
pub(crate) fn mailbox(mailbox: &MailboxKey) -> Plaintext {
    finish(start_row(0).raw(mailbox.as_bytes()))
}

pub(crate) fn read_mailbox(bytes: &[u8]) -> Result<MailboxKey, MalformedRow> {
    read(bytes, |reader| Ok(MailboxKey::from_bytes(reader.array("mailbox")?)))
}

/// `envelope bytes`.
pub(crate) fn unopened(envelope: &Envelope) -> Plaintext {
    finish(start_row(envelope.as_bytes().len()).bytes32(envelope.as_bytes()))
}

pub(crate) fn read_unopened(id: &EnvelopeId, bytes: &[u8]) -> Result<Envelope, MalformedRow> {
    read(bytes, |reader| {
        let envelope = Envelope::parse(vec(reader, "envelope")?).map_err(|_| MalformedRow)?;
        if envelope.id() != *id {
            return Err(MalformedRow);
        }
        Ok(envelope)
    })
}

/// Starts a row. `long` is the total size of its variable-length fields. Reserving it avoids
/// reallocations, which would leave copies of the plaintext in memory.
fn start_row(long: usize) -> Writer {
    Writer::with_capacity(256 + long).u8(ROW_LAYOUT)
}

fn finish(writer: Writer) -> Plaintext {
    Zeroizing::new(writer.into_vec())
}

fn read<'a, T>(
    bytes: &'a [u8],
    fields: impl FnOnce(&mut Reader<'a>) -> Result<T, MalformedRow>,
) -> Result<T, MalformedRow> {
    let mut reader = Reader::new(bytes);
    if reader.u8("layout")? != ROW_LAYOUT {
        return Err(MalformedRow);
    }
    let value = fields(&mut reader)?;
    reader.finish()?;
    Ok(value)
}

fn maybe<T>(writer: Writer, value: Option<T>, write: impl FnOnce(Writer, T) -> Writer) -> Writer {
    match value {
        None => writer.u8(0),
        Some(value) => write(writer.u8(1), value),
    }
}

fn read_optional<'a, T>(
    reader: &mut Reader<'a>,
    field: impl FnOnce(&mut Reader<'a>) -> Result<T, MalformedRow>,
) -> Result<Option<T>, MalformedRow> {
    if flag(reader, "present")? { field(reader).map(Some) } else { Ok(None) }
}

fn flag(reader: &mut Reader<'_>, field: &'static str) -> Result<bool, MalformedRow> {
    match reader.u8(field)? {
        0 => Ok(false),
        1 => Ok(true),
        _ => Err(MalformedRow),
    }
}

fn vec(reader: &mut Reader<'_>, field: &'static str) -> Result<Vec<u8>, MalformedRow> {
    Ok(reader.bytes32(field, ANY)?.to_vec())
}

fn text(reader: &mut Reader<'_>, field: &'static str) -> Result<String, MalformedRow> {
    String::from_utf8(vec(reader, field)?).map_err(|_| MalformedRow)
}

#[cfg(test)]
mod tests;
