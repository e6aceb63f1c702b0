//! Validating member cards, statuses and events (GRP-01 to GRP-03).

use super::membership::{ADMIT, CREATE, HANDOVER, JOIN, LEAVE, SET};
use crate::stack::body::{Body, TIMER_SECONDS, kind};
use crate::stack::bytes::Reader;
use crate::stack::card::{WINDOW_MAX_MS, hidden};
use crate::stack::crypto::verify;
use crate::stack::relay::RelayEntry;
use crate::stack::seal::{PUBLIC_LEN, Signed, signed_hash};
use crate::stack::{StackResult, decode, rule};

pub(crate) const ADMIN_DELETION: u16 = 0x8017;
const CONTENT_TYPES: [u16; 8] = [
    kind::TEXT,
    kind::REPLY,
    kind::REACTION,
    kind::EDIT,
    kind::DELETION,
    kind::TIMED,
    kind::FILE,
    kind::FILE_REPORT,
];

/// A valid member card, without its keys.
pub(crate) struct MemberCard {
    pub(crate) identity: [u8; 32],
    pub(crate) mailbox: [u8; 32],
    pub(crate) name: String,
    pub(crate) relays: Vec<RelayEntry>,
    pub(crate) recovery_hash: [u8; 32],
}

/// A well-formed status.
pub(crate) struct Status {
    pub(crate) kind: u8,
    pub(crate) control: Vec<[u8; 16]>,
    /// Chains, each with the first and the last number of a range.
    pub(crate) content: Vec<([u8; 8], u32, u32)>,
    pub(crate) cards: Vec<([u8; 8], u64)>,
}

/// A well-formed event.
#[derive(Clone)]
pub(crate) struct ParsedEvent {
    pub(crate) signed: Signed,
    pub(crate) hash: [u8; 32],
    pub(crate) heads: Vec<[u8; 32]>,
    /// `None` for content.
    pub(crate) op: Option<u8>,
    /// The arguments of a control event, or the inner body of content.
    pub(crate) rest: Vec<u8>,
}

impl MemberCard {
    pub(crate) fn read(bytes: &[u8]) -> StackResult<Self> {
        let mut reader = Reader::new(bytes);
        require(reader.u8()? == 1, "GRP-01: unknown layout")?;
        let (identity, _seq, mailbox) = (reader.array()?, reader.u64()?, reader.array()?);
        let length = Reader::bounded(reader.u8()?.into(), 64)?;
        let name = read_name(reader.take(length)?).ok_or_else(|| rule("GRP-01: invalid name"))?;
        let (_device_id, not_before, not_after) = (reader.take(8)?, reader.u64()?, reader.u64()?);
        if !(1..=WINDOW_MAX_MS).contains(&not_after.saturating_sub(not_before)) {
            return Err(rule("GRP-01: invalid validity window"));
        }
        reader.take(PUBLIC_LEN + 32)?;
        let relays = (0..Reader::bounded(reader.u8()?.into(), 4)?)
            .map(|_| RelayEntry::read_from(&mut reader))
            .collect::<StackResult<_>>()?;
        let recovery_hash = reader.array()?;
        let length = Reader::bounded(reader.u16()?.into(), 1024)?;
        reader.take(length)?;
        let signed = &bytes[..reader.offset()];
        let (ownership, signature) = (reader.array()?, reader.array()?);
        reader.end()?;
        verify(&mailbox, "sign/member-mailbox", &[signed], &ownership)?;
        verify(&identity, "sign/member-card", &[signed], &signature)?;
        Ok(Self { identity, mailbox, name, relays, recovery_hash })
    }
}

impl Status {
    pub(crate) fn read(bytes: &[u8]) -> StackResult<Self> {
        let mut reader = Reader::new(bytes);
        let status = Self {
            kind: reader.u8()?,
            control: read_list(&mut reader, Reader::array)?,
            content: read_list(&mut reader, |one| Ok((one.array()?, one.u32()?, one.u32()?)))?,
            cards: read_list(&mut reader, |one| Ok((one.array()?, one.u64()?)))?,
        };
        require((1..=3).contains(&status.kind), "GRP-02: unknown kind")?;
        require(status.content.iter().all(|(_, from, to)| from <= to), "GRP-02: invalid range")?;
        reader.end().map(|()| status)
    }
}

impl ParsedEvent {
    /// Validates an item's bytes, including the signature.
    pub(crate) fn read(bytes: &[u8]) -> StackResult<Self> {
        let (signed, signature) =
            bytes.split_last_chunk().ok_or_else(|| decode("GRP-03: no signature"))?;
        let event = Self::of(Signed::read(signed)?)?;
        verify(&event.signed.sender, "sign/message", &[signed], signature).map(|()| event)
    }

    /// Validates the layout of signed bytes.
    pub(crate) fn of(signed: Signed) -> StackResult<Self> {
        let (mut reader, is_control) = (Reader::new(&signed.body), signed.body_type == kind::GROUP);
        require(signed.audience_kind == 1, "GRP-03: the audience is no group")?;
        let counters = if is_control { 0..=0 } else { 1..=u64::from(u32::MAX) };
        require(counters.contains(&signed.counter), "GRP-03: invalid counter")?;
        let heads = (0..reader.u8()?).map(|_| reader.array()).collect::<StackResult<Vec<_>>>()?;
        let op = if is_control { Some(reader.u8()?) } else { reader.take(32).map(|_| None)? };
        let rest = reader.rest().to_vec();
        let is_valid = match op {
            Some(op) => are_arguments(op, &rest),
            None => is_content(signed.body_type, &rest),
        };
        require(is_valid, "GRP-03: invalid arguments or body")?;
        let creates = op == Some(CREATE);
        require(heads.is_empty() == creates, "GRP-03: only a create has no heads")?;
        require((signed.audience == [0; 32]) == creates, "GRP-03: invalid audience")?;
        Ok(Self { hash: signed_hash(&signed.bytes()), signed, heads, op, rest })
    }

    /// Returns the id of its group.
    pub(crate) const fn group(&self) -> [u8; 32] {
        if self.heads.is_empty() { self.hash } else { self.signed.audience }
    }
}

/// Returns a name that a card can have.
pub(crate) fn read_name(bytes: &[u8]) -> Option<String> {
    let name = str::from_utf8(bytes).ok()?;
    (name.len() <= 64 && !name.chars().any(hidden)).then(|| name.to_owned())
}

pub(crate) fn require(holds: bool, why: &'static str) -> StackResult<()> {
    if holds { Ok(()) } else { Err(decode(why)) }
}

fn read_list<'a, T>(
    reader: &mut Reader<'a>,
    entry: impl Fn(&mut Reader<'a>) -> StackResult<T>,
) -> StackResult<Vec<T>> {
    (0..Reader::bounded(reader.u16()?.into(), 1024)?).map(|_| entry(reader)).collect()
}

fn are_arguments(op: u8, arguments: &[u8]) -> bool {
    match (op, arguments) {
        (CREATE, name) | (SET, [1, name @ ..]) => !name.is_empty() && read_name(name).is_some(),
        (ADMIT..=HANDOVER, identity) => identity.len() == 32,
        (SET, [2, seconds @ ..]) => (seconds.try_into().map(u32::from_be_bytes))
            .is_ok_and(|seconds| seconds == 0 || TIMER_SECONDS.contains(&seconds)),
        (SET, [3, value @ ..]) => matches!(value, [0 | 1]),
        (SET, [4, hash @ ..]) => matches!(hash.len(), 0 | 32),
        (SET, []) => false,
        (JOIN | LEAVE, _) => arguments.is_empty(),
        _ => arguments.len() <= 256,
    }
}

fn is_content(body_type: u16, body: &[u8]) -> bool {
    if body_type == ADMIN_DELETION {
        return body.len() == 48;
    }
    body.len() <= 49_152
        && Body::read(body_type, body).is_ok_and(|read| {
            matches!(read, Body::Unknown(_)) || CONTENT_TYPES.contains(&body_type)
        })
}
