//! The sender's end of the key chains to one contact.

use tortalk_model::bytes::{LayoutError, Reader, Writer};
use tortalk_model::entropy::{self, Entropy};

use super::{MessageKey, Position, Prekey, Secret, read_list, write_list};
use crate::SignedMessage;
use crate::capsule::Slot;

/// The chain from which our messages to one contact take their keys.
#[derive(Debug, Clone, Default)]
pub struct SendingChain {
    /// The number of the last prekey that was adopted.
    number: u64,
    /// That prekey, until a chain starts from it.
    unused: Option<Prekey>,
    chain: Option<Position>,
}

impl SendingChain {
    /// Returns true if a message need not wait for a prekey.
    pub const fn is_ready(&self) -> bool {
        self.unused.is_some() || self.chain.is_some()
    }

    /// Returns true if a later prekey than this one has been adopted.
    pub const fn is_ahead_of(&self, prekey: Prekey) -> bool {
        self.number > prekey.number
    }

    /// Takes the contact's prekey for the next message if it is newer, or if they cannot open the
    /// current chain, which `stale` then names. Returns true if it does.
    pub fn adopt(&mut self, prekey: Prekey, stale: &[Slot]) -> bool {
        let is_lost = |chain: &Position| stale.iter().any(|slot| slot.share == chain.share);
        // req: KCH-08
        if self.is_ready() && prekey.number <= self.number && !self.chain.iter().any(is_lost) {
            return false;
        }
        (self.number, self.unused) = (prekey.number, Some(prekey));
        true
    }

    /// Takes the next key for a message. Returns `None` without a usable prekey.
    // req: KCH-09
    pub fn take_key(
        &mut self,
        message: &SignedMessage,
        entropy: &mut dyn Entropy,
    ) -> Option<MessageKey> {
        if let Some(prekey) = self.unused.take() {
            let (secret, fields) = (Secret::new(entropy::array(entropy)), message.fields());
            let direction = (&fields.sender, &fields.audience);
            let start = |shared| Position::start(&shared, secret.public(), &prekey, direction);
            self.chain = secret.agree(prekey.public).map(start);
        }
        let Position { share, index, secret } = self.chain.as_mut()?.advance()?;
        let (message_id, signed_hash) = (message.message_id(), message.signed_hash());
        Some(MessageKey::new(&secret, Slot { message_id, signed_hash, share, index }))
    }

    /// Appends the stored form, which is secret and has at most 120 bytes.
    #[must_use]
    pub fn write(&self, writer: Writer) -> Writer {
        let writer = write_list(writer.u64(self.number), self.unused.as_slice(), Prekey::write);
        write_list(writer, self.chain.as_slice(), Position::write)
    }

    /// Reads the stored form.
    ///
    /// # Errors
    ///
    /// If it is malformed.
    pub fn read(reader: &mut Reader<'_>) -> Result<Self, LayoutError> {
        Ok(Self {
            number: reader.u64("number")?,
            unused: read_list(reader, 1, Prekey::read)?.pop(),
            chain: read_list(reader, 1, Position::read)?.first().cloned(),
        })
    }
}
