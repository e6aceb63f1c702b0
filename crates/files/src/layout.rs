//! The division of a file into pieces (spec/attachments.md, section 1).

use core::ops::Range;

use tortalk_model::limits::files::{FILE_BYTES_MAX, PAGE_HASHES, PIECE_BYTES};

use crate::FormatError;

const PIECE: u64 = PIECE_BYTES as u64;

/// The pages and chunks of a file of a given size.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct Layout {
    size: u64,
    chunks: u32,
}

impl Layout {
    /// Computes the layout for `size` bytes.
    ///
    /// # Errors
    /// If the size is over the limit.
    pub const fn new(size: u64) -> Result<Self, FormatError> {
        // req: ATT-05
        if size > FILE_BYTES_MAX {
            return Err(FormatError::TooLarge(size));
        }
        Ok(Self { size, chunks: padme(size).div_ceil(PIECE) as u32 })
    }

    /// The size without padding.
    pub const fn size(self) -> u64 {
        self.size
    }

    /// The number of chunks, including those that are only padding.
    pub const fn chunks(self) -> u32 {
        self.chunks
    }

    /// The number of pages, which is also the index of the first chunk's piece.
    pub const fn pages(self) -> u32 {
        self.chunks.div_ceil(PAGE_HASHES)
    }

    /// The number of pieces.
    pub const fn pieces(self) -> u32 {
        self.pages() + self.chunks
    }

    /// The chunks that a page lists.
    pub fn chunks_of(self, page: u32) -> Range<u32> {
        page * PAGE_HASHES..self.chunks.min((page + 1) * PAGE_HASHES)
    }

    /// The position of a chunk in the file, and its length without padding.
    pub fn extent(self, chunk: u32) -> (u64, usize) {
        let offset = u64::from(chunk) * PIECE;
        (offset, self.size.saturating_sub(offset).min(PIECE) as usize)
    }

    /// The share of the size that this many pieces represent, for showing progress.
    pub fn progress(self, pieces: u32) -> u64 {
        let all = self.pieces().max(1);
        self.size * u64::from(pieces.min(all)) / u64::from(all)
    }

    /// The largest size whose layout has at most this many pieces.
    pub fn size_max(pieces: u32) -> u64 {
        let (mut fits, mut above) = (0, FILE_BYTES_MAX + 1);
        while above - fits > 1 {
            let middle = fits.midpoint(above);
            match Self::new(middle) {
                Ok(layout) if layout.pieces() <= pieces => fits = middle,
                _ => above = middle,
            }
        }
        fits
    }
}

/// Padmé (Nikitin et al., PETS 2019) leaves O(log log size) bits of the size visible.
const fn padme(size: u64) -> u64 {
    if size < 2 {
        return size;
    }
    let exponent = size.ilog2();
    size.next_multiple_of(1 << (exponent - (exponent.ilog2() + 1)))
}

#[cfg(test)]
mod tests {
    use proptest::prelude::*;

    use super::*;

    fn counts(size: u64) -> (u32, u32) {
        let layout = Layout::new(size).expect("within the limit");
        (layout.pages(), layout.chunks())
    }

    #[test]
    fn sizes_at_the_boundaries() {
        const MIB: u64 = 1 << 20;
        assert_eq!([0, 1, PIECE, PIECE + 1].map(counts), [(0, 0), (1, 1), (1, 1), (1, 2)]);
        assert_eq!([128 * MIB, 128 * MIB + 1].map(counts), [(1, 2048), (2, 2112)]);
        assert_eq!(counts(FILE_BYTES_MAX), (512, 1 << 20));
    }

    // req: ATT-05
    #[test]
    fn a_size_over_the_limit_has_no_layout() {
        assert_eq!(Layout::new(FILE_BYTES_MAX + 1), Err(FormatError::TooLarge(FILE_BYTES_MAX + 1)));
    }

    #[test]
    fn the_largest_size_for_a_relay_fits_exactly() {
        let size = Layout::size_max(8192);
        assert_eq!(size, 504 << 20);
        assert!(Layout::new(size + 1).is_ok_and(|layout| layout.pieces() > 8192));
    }

    proptest! {
        #![proptest_config(ProptestConfig {
            rng_seed: prop::test_runner::RngSeed::Fixed(1),
            ..ProptestConfig::default()
        })]
        #[test]
        fn padding_is_small(size in PIECE..=FILE_BYTES_MAX) {
            prop_assert!((size..=size + size / 31).contains(&padme(size)));
        }
    }
}
