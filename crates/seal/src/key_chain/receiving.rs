//! The recipient's end of the key chains from one contact.

use tortalk_model::UnixMillis;
use tortalk_model::bytes::{LayoutError, Reader, Writer};
use tortalk_model::entropy::{self, Entropy};
use tortalk_model::limits::key_chains::{KEY_CHAINS_MAX, SKIP_DISTANCE_MAX, SKIPPED_KEYS_MAX};
use zeroize::Zeroizing;

use super::{Direction, MessageKey, Position, Prekey, Secret, read_list, write_list};
use crate::capsule::Slot;

/// Our prekey for one contact, and the keys of their messages that have not arrived.
#[derive(Debug, Clone, Default)]
pub struct ReceivingChains {
    /// The number of the last prekey.
    number: u64,
    prekey: Option<(Prekey, Secret)>,
    /// The next chain key of each chain, least recently used first.
    chains: Vec<Position>,
    /// The seeds of overtaken messages, oldest first.
    skipped: Vec<Position>,
}

impl ReceivingChains {
    /// Returns the unused prekey, if there is one.
    pub fn prekey(&self) -> Option<Prekey> {
        self.prekey.as_ref().map(|(prekey, _)| *prekey)
    }

    /// Returns the unused prekey, and generates it if necessary. The clock numbers it, so that it
    /// also outranks those that a restored backup does not know.
    // req: KCH-07
    pub fn ensure_prekey(&mut self, now: UnixMillis, entropy: &mut dyn Entropy) -> Prekey {
        let generate = || {
            self.number = self.number.saturating_add(1).max(now.0);
            let secret = Secret::new(entropy::array(entropy));
            (Prekey { public: secret.public(), number: self.number }, secret)
        };
        self.prekey.get_or_insert_with(generate).0
    }

    /// Decrypts a message, and erases everything from which its key follows.
    // req: KCH-12
    pub(crate) fn decrypt(
        &mut self,
        direction: Direction<'_>,
        slot: &Slot,
        ciphertext: &[u8],
    ) -> Option<Zeroizing<Vec<u8>>> {
        let decrypt = |seed: &Position| MessageKey::new(&seed.secret, *slot).decrypt(ciphertext);
        let is_its_seed = |seed: &Position| (seed.index, seed.share) == (slot.index, slot.share);
        if let Some(seed) = self.skipped.iter().find(|seed| is_its_seed(seed)) {
            let plaintext = decrypt(seed)?;
            self.skipped.retain(|seed| !is_its_seed(seed));
            return Some(plaintext);
        }
        let mut chain = self.chain_of(slot.share, direction)?;
        let distance = slot.index.checked_sub(chain.index)?;
        // The sender will encrypt it again, and a thief would not stop at the limit.
        // req: KCH-13
        if distance > SKIP_DISTANCE_MAX {
            self.erase_source(slot.share);
            return None;
        }
        let mut seeds = Vec::with_capacity(distance as usize);
        seeds.extend((0..distance).filter_map(|_| chain.advance()));
        let plaintext = decrypt(&chain.advance()?)?;
        self.erase_source(slot.share);
        self.chains = newest(&self.chains, &[chain], KEY_CHAINS_MAX);
        self.skipped = newest(&self.skipped, &seeds, SKIPPED_KEYS_MAX);
        Some(plaintext)
    }

    fn chain_of(&self, share: [u8; 32], direction: Direction<'_>) -> Option<Position> {
        self.chains.iter().find(|chain| chain.share == share).cloned().or_else(|| {
            let (prekey, secret) = self.prekey.as_ref()?;
            Some(Position::start(&secret.agree(share)?, share, prekey, direction))
        })
    }

    /// Erases the chain key or the prekey from which [`Self::chain_of`] has its result.
    fn erase_source(&mut self, share: [u8; 32]) {
        if self.chains.iter().all(|chain| chain.share != share) {
            self.prekey = None;
        }
        self.chains.retain(|chain| chain.share != share);
    }

    /// Returns an upper bound for the length of the stored form.
    pub const fn stored_len(&self) -> usize {
        (2 + self.chains.len() + self.skipped.len()) * Position::STORED_BYTES
    }

    /// Appends the stored form, which is secret.
    #[must_use]
    pub fn write(&self, writer: Writer) -> Writer {
        let pair = |(prekey, secret): &(Prekey, Secret), writer| secret.write(prekey.write(writer));
        let writer = write_list(writer.u64(self.number), self.prekey.as_slice(), pair);
        let writer = write_list(writer, &self.chains, Position::write);
        write_list(writer, &self.skipped, Position::write)
    }

    /// Reads the stored form.
    ///
    /// # Errors
    ///
    /// If it is malformed.
    pub fn read(reader: &mut Reader<'_>) -> Result<Self, LayoutError> {
        let pair = |reader: &mut Reader<'_>| Ok((Prekey::read(reader)?, Secret::read(reader)?));
        Ok(Self {
            number: reader.u64("number")?,
            prekey: read_list(reader, 1, pair)?.first().cloned(),
            chains: read_list(reader, KEY_CHAINS_MAX, Position::read)?,
            skipped: read_list(reader, SKIPPED_KEYS_MAX, Position::read)?,
        })
    }
}

/// Returns the last `limit` of both lists. They are cloned, because a move would leave bytes that
/// no destructor erases.
fn newest(old: &[Position], new: &[Position], limit: usize) -> Vec<Position> {
    old.iter().chain(new).skip((old.len() + new.len()).saturating_sub(limit)).cloned().collect()
}
