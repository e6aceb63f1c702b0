//! The body that devices exchange (spec/devices.md). Only its cards are read here.

use tortalk_model::bytes::{Reader, Writer};
use tortalk_model::limits::CARD_BYTES_MAX;
use tortalk_model::limits::devices::LINKED_DEVICES_MAX;

use super::{BodyError, check_card, too_long};

const CARDS_MAX: usize = LINKED_DEVICES_MAX + 1;

/// The contents of a device message.
#[derive(Clone, Default, PartialEq, Eq)]
#[non_exhaustive]
pub struct DeviceBody {
    /// Any of the constants below. Other bits are ignored.
    pub flags: u8,
    /// The contact cards that introduce the sender, not yet validated.
    pub cards: Vec<Vec<u8>>,
    /// The items, not yet parsed.
    pub items: Vec<u8>,
}

impl DeviceBody {
    /// The envelope is not quiet.
    pub const NEWS: u8 = 1;
    /// The items have content, so the message is chained like a text.
    pub const CONTENT: u8 = 2;
    /// The content disappears, so the message is chained like a timed one.
    pub const TIMED: u8 = 4;
    /// The message is sent once, and gets no receipt.
    pub const ONCE: u8 = 8;

    /// Creates a body.
    pub const fn new(flags: u8, cards: Vec<Vec<u8>>, items: Vec<u8>) -> Self {
        Self { flags, cards, items }
    }

    /// Returns true if this flag is set.
    pub const fn has(&self, flag: u8) -> bool {
        self.flags & flag != 0
    }

    // req: DEV-05
    pub(super) fn parse(bytes: &[u8]) -> Result<Self, BodyError> {
        let mut reader = Reader::new(bytes);
        let (flags, mut cards) = (reader.u8("flags")?, Vec::new());
        for _ in 0..reader.count8("card_count", CARDS_MAX)? {
            cards.push(check_card(reader.bytes16("card", CARD_BYTES_MAX)?)?.to_vec());
        }
        Ok(Self { flags, cards, items: reader.rest().to_vec() })
    }

    pub(super) fn to_bytes(&self) -> Result<Vec<u8>, BodyError> {
        if self.cards.len() > CARDS_MAX {
            return Err(too_long("card_count", self.cards.len(), CARDS_MAX));
        }
        let mut writer = Writer::new().u8(self.flags).u8(self.cards.len() as u8);
        for card in &self.cards {
            writer = writer.bytes16(check_card(card)?);
        }
        Ok(writer.raw(&self.items).into_vec())
    }
}
