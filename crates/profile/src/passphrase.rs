//! Passphrases and key derivation.

use argon2::{Algorithm, Argon2, Params, Version};
use tortalk_store::vault::ProfileKey;
use zeroize::Zeroizing;

/// The maximum memory cost a file may specify: 1 GiB.
const MEMORY_KIB_MAX: u32 = 1024 * 1024;
/// The minimum memory cost, at which guessing is practically free.
const MEMORY_KIB_MIN: u32 = 8;
/// Maximum passes a file may specify.
const PASSES_MAX: u32 = 64;
/// Maximum lanes a file may specify.
const LANES_MAX: u32 = 16;

/// A passphrase. Zeroised on drop and never printed.
///
/// New keys are derived from its Normalisation Form C, so it does not matter whether a keyboard
/// produces accents composed or decomposed.
pub struct Passphrase(Zeroizing<String>);

impl Passphrase {
    /// Returns `None` for an empty text, which would protect nothing.
    pub fn new(text: String) -> Option<Self> {
        let text = Zeroizing::new(text);
        (!text.is_empty()).then_some(Self(text))
    }

    /// Returns a copy, which is zeroised separately.
    #[must_use]
    pub fn duplicate(&self) -> Self {
        Self(self.0.clone())
    }

    /// Returns true if it is easy to guess.
    pub fn is_weak(&self) -> bool {
        crate::strength::estimate(&self.0) == crate::strength::Strength::Weak
    }

    pub(crate) fn as_str(&self) -> &str {
        &self.0
    }

    fn composed(&self) -> Zeroizing<String> {
        self.collect(tortalk_textnorm::composed(self.0.chars()))
    }

    /// The distinct spellings from which an existing key may have been derived. Versions up to
    /// 0.1.1 used the text as it was typed.
    fn spellings(&self) -> Vec<Zeroizing<String>> {
        let mut all = vec![self.composed()];
        for other in [self.0.clone(), self.collect(tortalk_textnorm::decomposed(self.0.chars()))] {
            if !all.contains(&other) {
                all.push(other);
            }
        }
        all
    }

    fn collect(&self, normalised: impl Iterator<Item = char>) -> Zeroizing<String> {
        // Normalisation at most triples the length (UAX #15), so reallocation leaves no copy.
        let mut text = Zeroizing::new(String::with_capacity(3 * self.0.len()));
        text.extend(normalised);
        text
    }
}

/// The cost of one passphrase guess (Argon2id, RFC 9106).
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct Argon2Cost {
    memory_kib: u32,
    passes: u32,
    lanes: u32,
}

impl Argon2Cost {
    /// 128 MiB, 4 passes, 1 lane: about half a second on a slow laptop.
    pub const DEFAULT: Self = Self { memory_kib: 128 * 1024, passes: 4, lanes: 1 };
    /// The minimum a file may specify. It does not slow down guessing.
    pub const MIN: Self = Self { memory_kib: MEMORY_KIB_MIN, passes: 1, lanes: 1 };
    /// The value stored in a file without a passphrase.
    pub(crate) const NONE: Self = Self { memory_kib: 0, passes: 0, lanes: 0 };

    /// Returns a cost read from a file, if it is within bounds.
    pub(crate) const fn bounded(memory_kib: u32, passes: u32, lanes: u32) -> Option<Self> {
        let memory = memory_kib <= MEMORY_KIB_MAX && memory_kib >= Self::MIN.memory_kib;
        let passes_hold = passes >= Self::MIN.passes && passes <= PASSES_MAX;
        let lanes_hold = lanes >= Self::MIN.lanes && lanes <= LANES_MAX && memory_kib / 8 >= lanes;
        if memory && passes_hold && lanes_hold {
            Some(Self { memory_kib, passes, lanes })
        } else {
            None
        }
    }

    /// Memory in KiB, passes, lanes.
    pub(crate) const fn parts(self) -> [u32; 3] {
        [self.memory_kib, self.passes, self.lanes]
    }

    /// Derives a new key that wraps the profile key, or encrypts a backup or a browser's storage.
    pub fn wrapping_key(self, passphrase: &Passphrase, salt: &[u8; 16]) -> ProfileKey {
        self.derive(&passphrase.composed(), salt)
    }

    /// Lazily derives the keys that `passphrase` may have produced: one for ASCII, at most three.
    pub(crate) fn candidate_keys(
        self,
        passphrase: &Passphrase,
        salt: &[u8; 16],
    ) -> impl Iterator<Item = ProfileKey> {
        passphrase.spellings().into_iter().map(move |text| self.derive(&text, salt))
    }

    pub(crate) fn derive(self, text: &str, salt: &[u8; 16]) -> ProfileKey {
        let params = Params::new(self.memory_kib, self.passes, self.lanes, Some(32))
            .expect("costs are bounded when they are made");
        let mut key = Zeroizing::new([0; 32]);
        Argon2::new(Algorithm::Argon2id, Version::V0x13, params)
            .hash_password_into(text.as_bytes(), salt, &mut *key)
            .expect("salt and output have allowed lengths");
        ProfileKey::from_bytes(*key)
    }
}
