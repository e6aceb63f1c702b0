//! The outside of a wrapper, which anybody can check (spec/wrappers.md, section 1).
//!
//! ```text
//! wrapper = layout u8 ‖ size_class u8 ‖ expiry u32 ‖ nonce 16 ‖ tag 16 ‖ ciphertext ‖ trailer 8
//! ```
//!
//! The trailer is the counter of a proof of work in a pool, and a checksum in a bundle.

mod pack;

use core::fmt;

use crate::UnixMillis;
use crate::bytes::Writer;
use crate::hash::{self, label};
pub use pack::{PackReader, pack_head};

const LAYOUT: u8 = 1;
const HOUR_MS: u64 = 3_600_000;
const KIB: usize = 1024;
/// The length of each size class. Every envelope of suite 1 fits the class of its bucket.
const SIZES: [usize; 7] = [2 * KIB, 4 * KIB, 6 * KIB, 10 * KIB, 18 * KIB, 34 * KIB, 66 * KIB];

/// The reason that bytes are not a wrapper.
#[derive(Debug, Clone, Copy, PartialEq, Eq, thiserror::Error)]
#[non_exhaustive]
pub enum WrapperError {
    /// The layout or the size class is not known.
    #[error("unknown wrapper layout")]
    Layout,
    /// The length is not that of the size class.
    #[error("the wrapper has the wrong length")]
    Length,
}

/// The fields before a wrapper's ciphertext.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct Head([u8; Self::LEN]);

impl Head {
    /// The length in bytes.
    pub const LEN: usize = 38;

    /// Returns the head of the smallest wrapper with room for this much ciphertext, if there is
    /// one. The expiry is rounded down to the hour.
    pub fn new(
        ciphertext_len: usize,
        expires_at: UnixMillis,
        nonce: [u8; 16],
        tag: [u8; 16],
    ) -> Option<Self> {
        let needed = Self::LEN + ciphertext_len + Wrapper::TRAILER_LEN;
        let class = SIZES.iter().position(|size| *size >= needed)?;
        let hours = u32::try_from(expires_at.0 / HOUR_MS).unwrap_or(u32::MAX);
        let writer = Writer::new().u8(LAYOUT).u8(class as u8).u32(hours).raw(&nonce).raw(&tag);
        Self::parse(writer.as_slice()).ok()
    }

    /// Reads the head at the start of `bytes`.
    ///
    /// # Errors
    /// See [`WrapperError`].
    pub fn parse(bytes: &[u8]) -> Result<Self, WrapperError> {
        let head = bytes.first_chunk::<{ Self::LEN }>().ok_or(WrapperError::Length)?;
        // req: WRP-01
        if head[0] != LAYOUT || usize::from(head[1]) >= SIZES.len() {
            return Err(WrapperError::Layout);
        }
        Ok(Self(*head))
    }

    /// The encoded head.
    pub const fn as_bytes(&self) -> &[u8] {
        &self.0
    }

    /// The length of the whole wrapper.
    pub const fn size(&self) -> usize {
        SIZES[self.0[1] as usize]
    }

    /// The time after which pools do not keep it.
    pub const fn expires_at(&self) -> UnixMillis {
        UnixMillis(
            u32::from_be_bytes([self.0[2], self.0[3], self.0[4], self.0[5]]) as u64 * HOUR_MS,
        )
    }

    /// The random bytes from which the tag and the key are derived.
    pub fn nonce(&self) -> &[u8] {
        &self.0[6..22]
    }

    /// The tag.
    pub fn tag(&self) -> &[u8] {
        &self.0[22..]
    }
}

/// Names a wrapper in a pool. Finding another wrapper with a given id takes 2⁶⁴ proofs of work.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub struct WrapperId(pub u64);

/// A wrapper whose outside is well-formed.
#[derive(Clone, PartialEq, Eq)]
pub struct Wrapper {
    head: Head,
    bytes: Vec<u8>,
    digest: [u8; 32],
}

impl Wrapper {
    /// The length of the trailer.
    pub const TRAILER_LEN: usize = 8;
    /// The length of the smallest wrapper. All others are multiples of it.
    pub const LEN_MIN: usize = SIZES[0];
    /// The length of the largest.
    pub const LEN_MAX: usize = SIZES[SIZES.len() - 1];

    /// Checks the layout and the length.
    ///
    /// # Errors
    /// See [`WrapperError`].
    pub fn parse(bytes: Vec<u8>) -> Result<Self, WrapperError> {
        let head = Head::parse(&bytes)?;
        // req: WRP-01
        if bytes.len() != head.size() {
            return Err(WrapperError::Length);
        }
        let digest =
            hash::labelled(label::WRAP_DIGEST, &[&bytes[..bytes.len() - Self::TRAILER_LEN]]);
        Ok(Self { head, bytes, digest })
    }

    /// The head.
    pub const fn head(&self) -> &Head {
        &self.head
    }

    /// The bytes between the head and the trailer.
    pub fn ciphertext(&self) -> &[u8] {
        &self.bytes[Head::LEN..self.bytes.len() - Self::TRAILER_LEN]
    }

    /// All bytes.
    pub fn as_bytes(&self) -> &[u8] {
        &self.bytes
    }

    /// The id, which covers every byte.
    pub fn id(&self) -> WrapperId {
        WrapperId(u64::from_be_bytes(*self.proof(self.trailer()).last_chunk().expect("8 of 32")))
    }

    /// The work that the trailer proves, in hashes per KiB.
    pub fn work(&self) -> u64 {
        self.work_with(self.trailer())
    }

    /// The start of the digest, which is the same whatever the trailer.
    pub const fn fingerprint(&self) -> u64 {
        self.checksum()
    }

    /// Sets the trailer to zero, from where everybody who mines finds the same proof.
    #[must_use]
    pub fn without_work(mut self) -> Self {
        self.set_trailer(0);
        self
    }

    /// Tries the next `tries` trailers, and stops at one that proves `work`. Returns true if so.
    pub fn mine(&mut self, work: u64, tries: u64) -> bool {
        let (mut trailer, mut is_found) = (self.trailer(), false);
        for _ in 0..tries {
            trailer = trailer.wrapping_add(1);
            is_found = self.work_with(trailer) >= work;
            if is_found {
                break;
            }
        }
        self.set_trailer(trailer);
        is_found
    }

    /// Makes the trailer the checksum, as a bundle needs it.
    #[must_use]
    pub fn with_checksum(mut self) -> Self {
        self.set_trailer(self.checksum());
        self
    }

    /// Returns true if the trailer is the checksum.
    pub fn has_checksum(&self) -> bool {
        self.trailer() == self.checksum()
    }

    const fn checksum(&self) -> u64 {
        u64::from_be_bytes(*self.digest.first_chunk().expect("8 of 32"))
    }

    fn trailer(&self) -> u64 {
        u64::from_be_bytes(*self.bytes.last_chunk().expect("the length was checked"))
    }

    fn set_trailer(&mut self, trailer: u64) {
        *self.bytes.last_chunk_mut().expect("the length was checked") = trailer.to_be_bytes();
    }

    fn proof(&self, trailer: u64) -> [u8; 32] {
        hash::labelled(label::WRAP_WORK, &[&self.digest, &trailer.to_be_bytes()])
    }

    fn work_with(&self, trailer: u64) -> u64 {
        let value = u64::from_be_bytes(*self.proof(trailer).first_chunk().expect("8 of 32"));
        u64::MAX / value.max(1) / (self.bytes.len() / KIB) as u64
    }
}

impl fmt::Debug for Wrapper {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "Wrapper({} bytes)", self.bytes.len())
    }
}
