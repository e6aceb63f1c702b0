//! One-way key chains, which give each disappearing message a key of its own
//! (spec/key-chains.md, section 2).
//!
//! The two directions of a conversation share nothing: [`SendingChain`] holds one, and
//! [`ReceivingChains`] the other.

mod receiving;
mod sending;

use core::fmt;

use orion::hazardous::aead::chacha20poly1305::{ChaCha20Poly1305, Nonce, SecretKey};
use tortalk_model::IdentityKey;
use tortalk_model::bytes::{LayoutError, Reader, Writer};
use tortalk_model::hash::{self, label};
use x25519_dalek::{PublicKey, StaticSecret};
use zeroize::Zeroizing;

use crate::SignedMessage;
use crate::capsule::Slot;

pub use receiving::ReceivingChains;
pub use sending::SendingChain;

pub(crate) const TAG_BYTES: usize = 16;

/// The sender and the recipient of a key chain.
type Direction<'a> = (&'a IdentityKey, &'a IdentityKey);

/// An X25519 key from which a contact can start one key chain.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
#[non_exhaustive]
pub struct Prekey {
    /// The public key.
    pub public: [u8; 32],
    /// Orders its owner's prekeys.
    pub number: u64,
}

impl Prekey {
    pub(crate) fn write(&self, writer: Writer) -> Writer {
        writer.raw(&self.public).u64(self.number)
    }

    pub(crate) fn read(reader: &mut Reader<'_>) -> Result<Self, LayoutError> {
        Ok(Self { public: reader.array("prekey")?, number: reader.u64("number")? })
    }
}

/// The key of one message. A sender keeps it with the message, to reseal the same ciphertext.
#[derive(Debug, Clone)]
pub struct MessageKey {
    slot: Slot,
    key: Secret,
}

impl MessageKey {
    /// A rollback can repeat an index. The slot has the message's hash, so even then no key
    /// encrypts two plaintexts, and the nonce can be constant.
    fn new(seed: &Secret, slot: Slot) -> Self {
        Self { slot, key: seed.derive(label::CHAIN_KEY, &[slot.write(Writer::new()).as_slice()]) }
    }

    /// Returns the message and the position for which it was derived.
    pub const fn slot(&self) -> &Slot {
        &self.slot
    }

    /// Returns true if it was derived for exactly these signed bytes.
    pub fn is_for(&self, message: &SignedMessage) -> bool {
        message.matches_receipt(&self.slot.message_id, &self.slot.signed_hash)
    }

    /// Appends the stored form, which is secret: `slot 100 ‖ key 32`.
    #[must_use]
    pub fn write(&self, writer: Writer) -> Writer {
        self.key.write(self.slot.write(writer))
    }

    /// Reads the stored form.
    ///
    /// # Errors
    ///
    /// If it is cut short.
    pub fn read(reader: &mut Reader<'_>) -> Result<Self, LayoutError> {
        Ok(Self { slot: Slot::read(reader)?, key: Secret::read(reader)? })
    }

    pub(crate) fn encrypt(&self, plaintext: &[u8]) -> Vec<u8> {
        let (key, nonce) = (SecretKey::from(*self.key.0), Nonce::from([0; 12]));
        let mut ciphertext = vec![0; plaintext.len() + TAG_BYTES];
        ChaCha20Poly1305::seal(&key, &nonce, plaintext, None, &mut ciphertext)
            .expect("a message is far below the cipher's limit");
        ciphertext
    }

    pub(crate) fn decrypt(&self, ciphertext: &[u8]) -> Option<Zeroizing<Vec<u8>>> {
        let (key, nonce) = (SecretKey::from(*self.key.0), Nonce::from([0; 12]));
        let mut plaintext = Zeroizing::new(vec![0; ciphertext.len().checked_sub(TAG_BYTES)?]);
        ChaCha20Poly1305::open(&key, &nonce, ciphertext, None, &mut plaintext).ok()?;
        Some(plaintext)
    }
}

#[derive(Clone)]
struct Secret(Zeroizing<[u8; 32]>);

impl Secret {
    fn new(bytes: [u8; 32]) -> Self {
        Self(Zeroizing::new(bytes))
    }

    fn derive(&self, label: &[u8], parts: &[&[u8]]) -> Self {
        Self::new(hash::keyed(&self.0, label, parts))
    }

    fn public(&self) -> [u8; 32] {
        PublicKey::from(&StaticSecret::from(*self.0)).to_bytes()
    }

    /// Returns `None` for a key of small order.
    fn agree(&self, theirs: [u8; 32]) -> Option<Self> {
        let shared = StaticSecret::from(*self.0).diffie_hellman(&PublicKey::from(theirs));
        // req: KCH-06
        if !shared.was_contributory() {
            return None;
        }
        Some(Self::new(shared.to_bytes()))
    }

    fn write(&self, writer: Writer) -> Writer {
        writer.raw(&self.0[..])
    }

    fn read(reader: &mut Reader<'_>) -> Result<Self, LayoutError> {
        reader.array("secret").map(Self::new)
    }
}

impl fmt::Debug for Secret {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str("Secret")
    }
}

/// A secret at one index of a key chain: the chain key, or the seed of a skipped message.
#[derive(Debug, Clone)]
struct Position {
    share: [u8; 32],
    index: u32,
    secret: Secret,
}

impl Position {
    const STORED_BYTES: usize = 32 + 4 + 32;

    /// Returns the first chain key.
    // req: KCH-05
    fn start(shared: &Secret, share: [u8; 32], prekey: &Prekey, (from, to): Direction<'_>) -> Self {
        let parts: [&[u8]; 4] = [&share, &prekey.public, from.as_bytes(), to.as_bytes()];
        Self { share, index: 0, secret: shared.derive(label::CHAIN_START, &parts) }
    }

    /// Replaces a chain key with the next, and returns the seed at its index.
    fn advance(&mut self) -> Option<Self> {
        let seed = Self { secret: self.secret.derive(label::CHAIN_SEED, &[]), ..*self };
        self.index = self.index.checked_add(1)?;
        self.secret = self.secret.derive(label::CHAIN_NEXT, &[]);
        Some(seed)
    }

    fn write(&self, writer: Writer) -> Writer {
        self.secret.write(writer.raw(&self.share).u32(self.index))
    }

    fn read(reader: &mut Reader<'_>) -> Result<Self, LayoutError> {
        let (share, index) = (reader.array("share")?, reader.u32("index")?);
        Ok(Self { share, index, secret: Secret::read(reader)? })
    }
}

/// Appends `count u16` and the items.
fn write_list<T>(writer: Writer, items: &[T], write: impl Fn(&T, Writer) -> Writer) -> Writer {
    let count = u16::try_from(items.len()).expect("the lists are bounded");
    items.iter().fold(writer.u16(count), |writer, item| write(item, writer))
}

fn read_list<T>(
    reader: &mut Reader<'_>,
    limit: usize,
    read: impl Fn(&mut Reader<'_>) -> Result<T, LayoutError>,
) -> Result<Vec<T>, LayoutError> {
    let (field, found) = ("count", usize::from(reader.u16("count")?));
    if found > limit {
        return Err(LayoutError::TooLong { field, found, limit });
    }
    (0..found).map(|_| read(reader)).collect()
}

#[cfg(test)]
mod tests;
