//! The single entry point for OS randomness.

use tortalk_model::entropy::Entropy;

/// The operating system's random number generator.
#[derive(Debug, Clone, Copy, Default)]
pub struct OsEntropy;

impl Entropy for OsEntropy {
    /// # Panics
    ///
    /// If the OS provides no randomness, without which nothing can be done safely.
    fn fill(&mut self, out: &mut [u8]) {
        getrandom::fill(out).expect("the system's generator answers");
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn two_draws_differ() {
        let draws: [[u8; 32]; 2] = [OsEntropy.bytes(), OsEntropy.bytes()];
        assert_ne!(draws[0], draws[1]);
        assert_ne!(draws[0], [0; 32]);
    }
}
