//! The formats of groups (`spec/groups.md`), as far as the cases write and read them.

pub(crate) mod formats;
pub(crate) mod membership;
pub(crate) mod script;

use super::StackResult;
use super::bytes::{Reader, bytes16, join};
use super::card::SealingEntry;
use super::crypto::hash;
use super::seal::{PUBLIC_LEN, Signed, sign_message, signed_hash};

pub(crate) const EVENT: u8 = 80;
pub(crate) const CARD: u8 = 81;
pub(crate) const STATEMENT: u8 = 82;
pub(crate) const STATUS: u8 = 83;
pub(crate) const JOIN_REQUEST: u8 = 85;
pub(crate) const FILE_WANTED: u8 = 86;
pub(crate) const FILE_HERE: u8 = 87;
pub(crate) const AVATAR_WANTED: u8 = 88;
pub(crate) const AVATAR: u8 = 89;
pub(crate) const DAILY_KEY: u8 = 91;

/// A code and its bytes.
pub(crate) type Item = (u8, Vec<u8>);

#[derive(Clone)]
pub(crate) struct Event {
    pub(crate) signed: Signed,
    pub(crate) signature: [u8; 64],
}

impl Event {
    pub(crate) fn sign(seed: &[u8; 32], signed: Signed) -> Self {
        Self { signature: sign_message(seed, &signed.bytes()), signed }
    }

    /// Reads an item if it is an event. Its signature is not checked.
    pub(crate) fn of((code, bytes): &Item) -> Option<Self> {
        let (signed, signature) = bytes.split_last_chunk().filter(|_| *code == EVENT)?;
        Some(Self { signed: Signed::read(signed).ok()?, signature: *signature })
    }

    pub(crate) fn hash(&self) -> [u8; 32] {
        signed_hash(&self.signed.bytes())
    }

    pub(crate) fn item(&self) -> Item {
        (EVENT, join(&[&self.signed.bytes(), &self.signature]))
    }

    pub(crate) const fn is_history(&self) -> bool {
        self.signed.device_id[0] & 1 == 1
    }

    fn chain(&self) -> Vec<u8> {
        chain_of(&self.signed).to_vec()
    }

    /// Returns a full status that lists this event's chain up to a number.
    pub(crate) fn status_up_to(&self, counter: u32) -> Item {
        let chain = self.chain();
        (STATUS, join(&[&[2, 0, 0, 0, 1], &chain, &[0, 0, 0, 1], &counter.to_be_bytes(), &[0, 0]]))
    }
}

/// The part of a member card that a sender needs.
pub(crate) struct MemberAddress {
    pub(crate) identity: [u8; 32],
    pub(crate) mailbox: [u8; 32],
    pub(crate) key: SealingEntry,
    pub(crate) read_key: [u8; 32],
}

impl MemberAddress {
    /// Reads an item if it is a member card. Its signatures are not checked.
    pub(crate) fn of((code, bytes): &Item) -> Option<Self> {
        Self::read(bytes).ok().filter(|_| *code == CARD)
    }

    fn read(bytes: &[u8]) -> StackResult<Self> {
        let mut reader = Reader::new(bytes);
        let (_layout, identity, _seq) = (reader.u8()?, reader.array()?, reader.u64()?);
        let (mailbox, name_length) = (reader.array()?, reader.u8()?);
        reader.take(name_length.into())?;
        let key = SealingEntry {
            device_id: reader.array()?,
            not_before: reader.u64()?,
            not_after: reader.u64()?,
            public: reader.take(PUBLIC_LEN)?.to_vec(),
        };
        Ok(Self { identity, mailbox, key, read_key: reader.array()? })
    }
}

/// Returns true if an item is a status that names this event itself, and not only a later one.
pub(crate) fn is_listed((code, bytes): &Item, event: &Event) -> bool {
    let find = || -> StackResult<bool> {
        let (mut reader, mut is_found) = (Reader::new(bytes), false);
        reader.u8()?;
        for _ in 0..reader.u16()? {
            is_found |= reader.take(16)? == &event.hash()[..16];
        }
        for _ in 0..reader.u16()? {
            let (chain, from, to) = (reader.take(8)?, reader.u32()?, reader.u32()?);
            let range = u64::from(from)..=u64::from(to);
            is_found |= chain == event.chain() && range.contains(&event.signed.counter);
        }
        Ok(is_found)
    };
    *code == STATUS && find().unwrap_or(false)
}

/// Returns the name that a status has for the chain of this content.
pub(crate) fn chain_of(content: &Signed) -> [u8; 8] {
    let hash = hash("group-chain", &[&content.sender, &content.chain_id]);
    core::array::from_fn(|at| hash[at])
}

/// Returns an ask that lists nothing.
pub(crate) fn ask() -> Item {
    (STATUS, vec![3, 0, 0, 0, 0, 0, 0])
}

pub(crate) fn packet(group: &[u8; 32], items: &[Item]) -> Vec<u8> {
    items
        .iter()
        .fold(group.to_vec(), |start, (code, bytes)| join(&[&start, &[*code], &bytes16(bytes)]))
}

pub(crate) fn read_items(packet: &[u8]) -> StackResult<Vec<Item>> {
    let (mut reader, mut items) = (Reader::new(packet), Vec::new());
    reader.take(32)?;
    while reader.end().is_err() {
        let (code, length) = (reader.u8()?, reader.u16()?);
        items.push((code, reader.take(length.into())?.to_vec()));
    }
    Ok(items)
}
