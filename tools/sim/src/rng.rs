//! Seeded random number generator, the source of every random choice in a simulation.

use core::ops::RangeInclusive;

use tortalk_model::entropy::Entropy;

/// A deterministic generator (SplitMix64).
///
/// It is fast and uniform, but nothing derived from it is secret, including the keys of simulated
/// users.
#[derive(Debug, Clone)]
pub struct SimRng {
    state: u64,
}

impl SimRng {
    /// Creates a generator from a seed.
    pub const fn new(seed: u64) -> Self {
        Self { state: seed }
    }

    /// Creates an independent generator for one purpose, so that sampling from it does not affect
    /// the others.
    pub fn branch(seed: u64, purpose: u64) -> Self {
        let mut dice = Self::new(seed ^ purpose.wrapping_mul(0xD6E8_FEB8_6659_FD93));
        Self::new(dice.next())
    }

    /// Returns 64 uniform bits.
    pub const fn next(&mut self) -> u64 {
        self.state = self.state.wrapping_add(0x9E37_79B9_7F4A_7C15);
        let mut z = self.state;
        z = (z ^ (z >> 30)).wrapping_mul(0xBF58_476D_1CE4_E5B9);
        z = (z ^ (z >> 27)).wrapping_mul(0x94D0_49BB_1331_11EB);
        z ^ (z >> 31)
    }

    /// Returns a number below `bound`, or 0 if `bound` is 0.
    pub fn below(&mut self, bound: u64) -> u64 {
        let wide = u128::from(self.next()) * u128::from(bound);
        u64::try_from(wide >> 64).expect("a product of 64 bits each, shifted by 64")
    }

    /// Returns an index below `len`, or 0 if `len` is 0.
    pub fn index(&mut self, len: usize) -> usize {
        usize::try_from(self.below(len as u64)).expect("below a usize")
    }

    /// Returns a number in an inclusive range.
    pub fn between(&mut self, range: RangeInclusive<u64>) -> u64 {
        let (low, high) = range.into_inner();
        low + self.below((high - low).saturating_add(1))
    }

    /// Returns true with probability `of_thousand` / 1000.
    pub fn chance(&mut self, of_thousand: u64) -> bool {
        self.below(1000) < of_thousand
    }

    /// Returns a random element of a non-empty slice.
    pub fn pick<'a, T>(&mut self, from: &'a [T]) -> &'a T {
        &from[self.index(from.len())]
    }

    /// Shuffles a slice.
    pub fn shuffle<T>(&mut self, things: &mut [T]) {
        for end in (1..things.len()).rev() {
            let other = self.index(end + 1);
            things.swap(end, other);
        }
    }
}

impl Entropy for SimRng {
    fn fill(&mut self, out: &mut [u8]) {
        for piece in out.chunks_mut(8) {
            let random = self.next().to_be_bytes();
            piece.copy_from_slice(&random[..piece.len()]);
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn seed_determines_sequence_and_branches_differ() {
        let row = |mut dice: SimRng| (0..8).map(|_| dice.next()).collect::<Vec<_>>();
        assert_eq!(row(SimRng::new(7)), row(SimRng::new(7)));
        assert_ne!(row(SimRng::branch(7, 1)), row(SimRng::branch(7, 2)));
        assert_ne!(row(SimRng::branch(7, 1)), row(SimRng::branch(8, 1)));
    }

    #[test]
    fn bounds_hold() {
        let mut dice = SimRng::new(1);
        assert!((0..1000).all(|_| dice.below(3) < 3));
        assert!((0..1000).all(|_| (5..=6).contains(&dice.between(5..=6))));
        assert_eq!(dice.below(0), 0);
        let hits = (0..10_000).filter(|_| dice.chance(100)).count();
        assert!((800..1200).contains(&hits), "{hits}");
    }
}
