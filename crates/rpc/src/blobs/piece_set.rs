//! Sets of piece indexes.

use core::ops::Range;

use super::PIECES_MAX;

/// A set of piece indexes below [`PIECES_MAX`], encoded as a bitmap (spec/blobs.md, section 1).
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub struct PieceSet(
    /// Never ends in a zero byte, so that equal sets have equal bytes.
    Vec<u8>,
);

impl PieceSet {
    /// Parses a bitmap. Returns `None` if it has more than [`PIECES_MAX`] bits.
    pub fn from_bytes(bytes: Vec<u8>) -> Option<Self> {
        (bytes.len() <= PIECES_MAX as usize / 8).then(|| Self::trimmed(bytes))
    }

    /// Creates the union of the ranges, without indexes from [`PIECES_MAX`] upwards.
    pub fn from_ranges(ranges: impl IntoIterator<Item = Range<u32>>) -> Self {
        ranges.into_iter().flat_map(|range| range.start..range.end.min(PIECES_MAX)).collect()
    }

    /// Returns the shortest bitmap.
    pub fn as_bytes(&self) -> &[u8] {
        &self.0
    }

    /// Adds an index. Returns false if it is already in the set, or too large.
    pub fn insert(&mut self, index: u32) -> bool {
        if index >= PIECES_MAX || self.contains(index) {
            return false;
        }
        let at = index as usize / 8;
        if self.0.len() <= at {
            self.0.resize(at + 1, 0);
        }
        self.0[at] |= 1 << (index % 8);
        true
    }

    /// True if the index is in the set.
    pub fn contains(&self, index: u32) -> bool {
        self.0.get(index as usize / 8).is_some_and(|byte| byte >> (index % 8) & 1 == 1)
    }

    /// Returns the number of indexes.
    pub fn len(&self) -> u32 {
        self.0.iter().map(|byte| byte.count_ones()).sum()
    }

    /// True if the set has no index.
    pub const fn is_empty(&self) -> bool {
        self.0.is_empty()
    }

    /// Returns one more than the largest index, or 0 for the empty set.
    pub fn end(&self) -> u32 {
        self.0.last().map_or(0, |last| self.0.len() as u32 * 8 - last.leading_zeros())
    }

    /// Returns the indexes that are in both sets.
    #[must_use]
    pub fn intersection(&self, other: &Self) -> Self {
        Self::trimmed(self.0.iter().zip(&other.0).map(|(a, b)| a & b).collect())
    }

    /// Iterates over the indexes in ascending order.
    pub fn iter(&self) -> impl Iterator<Item = u32> + '_ {
        (0..self.end()).filter(|index| self.contains(*index))
    }

    /// Returns the set as ascending ranges that do not touch.
    pub fn ranges(&self) -> Vec<Range<u32>> {
        let mut ranges: Vec<Range<u32>> = Vec::new();
        for index in self.iter() {
            match ranges.last_mut() {
                Some(last) if last.end == index => last.end += 1,
                _ => ranges.push(index..index + 1),
            }
        }
        ranges
    }

    fn trimmed(mut bytes: Vec<u8>) -> Self {
        bytes.truncate(bytes.iter().rposition(|byte| *byte != 0).map_or(0, |last| last + 1));
        Self(bytes)
    }
}

impl FromIterator<u32> for PieceSet {
    fn from_iter<I: IntoIterator<Item = u32>>(indexes: I) -> Self {
        let mut set = Self::default();
        for index in indexes {
            set.insert(index);
        }
        set
    }
}
