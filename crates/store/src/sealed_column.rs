//! Sealed columns: their domain separation and associated data.

use tortalk_model::bytes::Writer;
use tortalk_model::entropy::{self, Entropy};
use zeroize::Zeroizing;

use crate::error::StoreError;
use crate::vault::{NONCE_BYTES, ProfileKey};

/// A table with a sealed column.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum Table {
    Meta,
    Person,
    Contact,
    Request,
    Message,
    /// The predecessor of `delivery`, which only the upgrade reads.
    Outgoing,
    Delivery,
    Conversation,
    Incoming,
    Evidence,
    Proof,
    Envelope,
    Seen,
    Unopened,
    Attachment,
    GroupRecord,
    KeyChain,
    DeviceRecord,
}

impl Table {
    /// Returns the domain separation string for this table's sealed values.
    const fn purpose(self) -> &'static str {
        match self {
            Self::Meta => "store/meta",
            Self::Person => "store/person",
            Self::Contact => "store/contact",
            Self::Request => "store/request",
            Self::Message => "store/message",
            Self::Outgoing => "store/outgoing",
            Self::Delivery => "store/delivery",
            Self::Conversation => "store/conversation",
            Self::Incoming => "store/incoming",
            Self::Evidence => "store/evidence",
            Self::Proof => "store/proof",
            Self::Envelope => "store/envelope",
            Self::Seen => "store/seen",
            Self::Unopened => "store/unopened",
            Self::Attachment => "store/attachment",
            Self::GroupRecord => "store/group-record",
            Self::KeyChain => "store/key-chain",
            Self::DeviceRecord => "store/device-record",
        }
    }

    /// Returns the table's name in error messages.
    const fn name(self) -> &'static str {
        match self {
            Self::Meta => "meta",
            Self::Person => "person",
            Self::Contact => "contact",
            Self::Request => "request",
            Self::Message => "message",
            Self::Outgoing => "outgoing",
            Self::Delivery => "delivery",
            Self::Conversation => "conversation",
            Self::Incoming => "incoming",
            Self::Evidence => "evidence",
            Self::Proof => "proof",
            Self::Envelope => "envelope",
            Self::Seen => "seen",
            Self::Unopened => "unopened",
            Self::Attachment => "attachment",
            Self::GroupRecord => "group_record",
            Self::KeyChain => "key_chain",
            Self::DeviceRecord => "device_record",
        }
    }

    /// Returns the error for a damaged row of this table.
    pub(crate) const fn damaged(self, row: i64) -> StoreError {
        StoreError::Damaged { table: self.name(), row }
    }
}

/// The associated data that binds a sealed value to its table, its row and the row's other columns.
///
/// The encoding is the row number as u64, then the columns in table order: numbers as u64,
/// fixed-length bytes as they are, and nullable columns with a presence byte of 0 or 1 in front.
pub(crate) struct ColumnAad {
    table: Table,
    row: i64,
    context: Writer,
}

impl ColumnAad {
    pub(crate) fn new(table: Table, row: i64) -> Self {
        Self { table, row, context: Writer::with_capacity(64).u64(row.cast_unsigned()) }
    }

    pub(crate) fn number(self, column: i64) -> Self {
        Self { context: self.context.u64(column.cast_unsigned()), ..self }
    }

    pub(crate) fn nullable(self, column: Option<i64>) -> Self {
        match column {
            None => Self { context: self.context.u8(0), ..self },
            Some(number) => Self { context: self.context.u8(1), ..self }.number(number),
        }
    }

    pub(crate) fn bytes(self, column: &[u8]) -> Self {
        Self { context: self.context.raw(column), ..self }
    }

    /// Seals a value for this column.
    pub(crate) fn seal(
        &self,
        key: &ProfileKey,
        entropy: &mut dyn Entropy,
        plaintext: &[u8],
    ) -> Vec<u8> {
        let nonce = entropy::array(entropy);
        key.seal(self.table.purpose(), self.context.as_slice(), plaintext, nonce)
    }

    /// Like [`Self::seal`], but returns the nonce separately.
    pub(crate) fn seal_detached(
        &self,
        key: &ProfileKey,
        entropy: &mut dyn Entropy,
        plaintext: &[u8],
    ) -> ([u8; NONCE_BYTES], Vec<u8>) {
        let nonce = entropy::array(entropy);
        (nonce, self.seal_with_nonce(key, nonce, plaintext))
    }

    /// Seals with a nonce that is stored elsewhere and has not been used with this key.
    pub(crate) fn seal_with_nonce(
        &self,
        key: &ProfileKey,
        nonce: [u8; NONCE_BYTES],
        plaintext: &[u8],
    ) -> Vec<u8> {
        let mut sealed = key.seal(self.table.purpose(), self.context.as_slice(), plaintext, nonce);
        sealed.drain(..NONCE_BYTES);
        sealed
    }

    /// Opens and parses the value of this column.
    ///
    /// # Errors
    ///
    /// [`StoreError::Damaged`] if it fails to decrypt or parse.
    pub(crate) fn open<T>(
        &self,
        key: &ProfileKey,
        sealed: &[u8],
        read: impl FnOnce(&[u8]) -> Result<T, crate::rows::MalformedRow>,
    ) -> Result<T, StoreError> {
        let plaintext = key
            .open(self.table.purpose(), self.context.as_slice(), sealed)
            .map(Zeroizing::new)
            .map_err(|_| self.table.damaged(self.row))?;
        read(&plaintext).map_err(|_| self.table.damaged(self.row))
    }
}
