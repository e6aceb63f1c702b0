//! Items that are too large for one message.

use tortalk_model::hash::{label, labelled};
use tortalk_model::limits::ENVELOPE_LIFE_MAX;
use tortalk_model::limits::devices::{DEVICE_ITEMS_BYTES_MAX, ITEM_PARTS_MAX};
use tortalk_model::{IdentityKey, UnixMillis};

use crate::codec::fields;
use crate::table::Record;
use crate::{Item, Table};

/// The bytes of an item in one part, which leaves room for the part's own fields.
const PART_BYTES: usize = DEVICE_ITEMS_BYTES_MAX - 64;
/// The parts of one sender that wait for the rest.
const WAITING_PARTS_MAX: usize = 4 * ITEM_PARTS_MAX;

/// The value of [`Item::Part`].
#[derive(Clone, PartialEq, Eq)]
pub struct Part {
    hash: [u8; 32],
    index: u16,
    count: u16,
    bytes: Vec<u8>,
}
fields!(Part: hash, index, count, bytes);

/// A part's sender, the hash of its whole, and its index.
type Place = (IdentityKey, ([u8; 32], u16));

/// The parts that wait for the rest.
pub struct Parts(Table<Place, (UnixMillis, Vec<u8>)>);

impl Parts {
    pub(crate) fn load(kind: u8, records: &[Record]) -> Self {
        Self(Table::load(kind, records))
    }

    pub(crate) fn save(&mut self, records: &mut Vec<Record>) {
        self.0.save(records);
    }

    /// Splits encoded items into encoded parts. There are none if they are too large even for that.
    pub fn split(items: &[u8]) -> Vec<Vec<u8>> {
        let (hash, count) =
            (labelled(label::DEVICE_ITEM, &[items]), items.len().div_ceil(PART_BYTES));
        let part = |(bytes, index): (&[u8], u16)| {
            Item::Part(Part { hash, index, count: count as u16, bytes: bytes.to_vec() }).to_bytes()
        };
        items.chunks(PART_BYTES).zip(0..).filter(|_| count <= ITEM_PARTS_MAX).map(part).collect()
    }

    /// Keeps a part, and returns the encoded items if it was the last one missing.
    // req: DEV-14
    pub fn add(&mut self, sender: IdentityKey, part: Part, now: UnixMillis) -> Option<Vec<u8>> {
        let Part { hash, index, count, bytes } = part;
        if index >= count || usize::from(count) > ITEM_PARTS_MAX {
            return None;
        }
        self.expire(now);
        let theirs = || self.0.iter().filter(|(place, _)| place.0 == sender);
        let oldest = theirs().min_by_key(|(_, (at, _))| *at).map(|(place, _)| *place);
        if let Some(oldest) = oldest.filter(|_| theirs().count() >= WAITING_PARTS_MAX) {
            self.0.take(&oldest);
        }
        self.0.put((sender, (hash, index)), (now, bytes));
        let pieces = (0..count).map(|index| Some(&*self.0.get(&(sender, (hash, index)))?.1));
        let whole = pieces.collect::<Option<Vec<_>>>()?.concat();
        self.0.retain(|place, _| (place.0, place.1.0) != (sender, hash));
        (labelled(label::DEVICE_ITEM, &[&whole]) == hash).then_some(whole)
    }

    /// Erases the parts whose rest cannot arrive any more.
    pub fn expire(&mut self, now: UnixMillis) {
        self.0.retain(|_, (at, _)| now < at.saturating_add(ENVELOPE_LIFE_MAX));
    }

    /// Erases the parts of a sender.
    pub fn forget(&mut self, sender: &IdentityKey) {
        self.0.retain(|place, _| place.0 != *sender);
    }
}
