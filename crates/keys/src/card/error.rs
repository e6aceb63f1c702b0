//! Card errors.

use tortalk_model::bytes::LayoutError;

use crate::name::NameError;
use crate::relay::RelayError;
use crate::{KeyError, SignatureError};

/// Error from parsing a card or signing a draft.
#[derive(Debug, Clone, Copy, PartialEq, Eq, thiserror::Error)]
#[non_exhaustive]
pub enum CardError {
    /// More than 8,128 bytes (IDN-27).
    #[error("the card is too long ({0} bytes)")]
    TooLong(usize),
    /// The bytes do not match the layout.
    #[error("malformed card: {0}")]
    Layout(#[from] LayoutError),
    /// The layout number is unknown to this version (IDN-28).
    #[error("unknown card layout {0}")]
    UnknownLayout(u8),
    /// The card kind is unknown to this version (IDN-29).
    #[error("unknown card kind {0}")]
    UnknownKind(u8),
    /// No sealing key (IDN-30).
    #[error("the card has no sealing key")]
    NoSealingKey,
    /// No mailbox (IDN-31).
    #[error("the card has no mailbox")]
    NoMailbox,
    /// A mailbox kind is unknown to this version (IDN-32).
    #[error("unknown mailbox kind {0}")]
    UnknownMailboxKind(u8),
    /// An onion flag other than 0 and 1 (IDN-33).
    #[error("onion flag {0} is neither 0 nor 1")]
    UnknownOnionFlag(u8),
    /// A relay or onion address is malformed.
    #[error("invalid address in the card: {0}")]
    Relay(RelayError),
    /// A public key is invalid (IDN-01).
    #[error("invalid `{field}` in the card: {fault}")]
    Key {
        /// The field that holds the key.
        field: &'static str,
        /// The reason the key is invalid.
        fault: KeyError,
    },
    /// The name is invalid.
    #[error("{0}")]
    Name(#[from] NameError),
    /// A sealing key's window is empty (IDN-37).
    #[error("a sealing key expires before it becomes valid")]
    EmptyWindow,
    /// A sealing key's window is longer than 28 days (IDN-38).
    #[error("a sealing key is valid for more than 28 days")]
    LongWindow,
    /// A contact mailbox in an intro card (IDN-39).
    #[error("an intro card names a contact mailbox")]
    ContactMailboxShown,
    /// A mailbox required for this kind of card is missing (IDN-40).
    #[error("the card lacks a mailbox that its kind requires")]
    MailboxMissing,
    /// A mailbox is listed twice (IDN-41).
    #[error("the card names a mailbox twice")]
    MailboxTwice,
    /// A mailbox ownership signature is invalid for this identity (IDN-06).
    #[error("invalid proof of mailbox ownership: {0}")]
    Ownership(SignatureError),
    /// The identity did not sign the card (IDN-42).
    #[error("invalid card signature: {0}")]
    Signature(SignatureError),
}

impl From<RelayError> for CardError {
    /// Reports layout and key errors in a relay address as the card's own.
    fn from(error: RelayError) -> Self {
        match error {
            RelayError::Layout(error) => Self::Layout(error),
            RelayError::Key(fault) => Self::Key { field: "relay key", fault },
            error => Self::Relay(error),
        }
    }
}
