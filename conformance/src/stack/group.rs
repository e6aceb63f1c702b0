//! The formats of groups (`spec/groups.md`), as far as the cases write and read them.

use super::StackResult;
use super::bytes::{Reader, bytes16, join};
use super::crypto::hash;
use super::seal::{Signed, sign_message, signed_hash};

pub(crate) const EVENT: u8 = 80;
pub(crate) const CARD: u8 = 81;
pub(crate) const STATEMENT: u8 = 82;
pub(crate) const STATUS: u8 = 83;
pub(crate) const JOIN_REQUEST: u8 = 85;
pub(crate) const FILE_WANTED: u8 = 86;
pub(crate) const FILE_HERE: u8 = 87;
pub(crate) const AVATAR_WANTED: u8 = 88;
pub(crate) const AVATAR: u8 = 89;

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

    /// Returns a full status that lists this event's chain up to a number.
    pub(crate) fn status_up_to(&self, counter: u32) -> Item {
        let chain = hash("group-chain", &[&self.signed.sender, &self.signed.chain_id]);
        (
            STATUS,
            join(&[&[2, 0, 0, 0, 1], &chain[..8], &[0, 0, 0, 1], &counter.to_be_bytes(), &[0, 0]]),
        )
    }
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
