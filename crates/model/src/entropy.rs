//! Injected randomness. The state machines have no RNG of their own.

/// A source of cryptographically secure random bytes.
///
/// The node uses the OS RNG. Tests and the simulator use a seeded RNG, which makes runs
/// reproducible.
pub trait Entropy {
    /// Fills `out` with random bytes.
    fn fill(&mut self, out: &mut [u8]);

    /// Returns `N` random bytes.
    fn bytes<const N: usize>(&mut self) -> [u8; N]
    where
        Self: Sized,
    {
        array(self)
    }
}

/// Returns `N` random bytes. Also works with `dyn Entropy`.
pub fn array<const N: usize>(entropy: &mut (impl Entropy + ?Sized)) -> [u8; N] {
    let mut out = [0; N];
    entropy.fill(&mut out);
    out
}
