//! Sealing and opening messages (spec/seal.md).
//!
//! Messages are signed, then sealed. [`SignedMessage`] encodes and signs a [`Draft`], [`seal`]
//! encrypts it into an envelope for one recipient, and [`open`] decrypts and validates the
//! envelope. Holding an [`OpenedMessage`] proves that every check in the spec has passed. A
//! [`capsule`] inside the seal adds the [`key_chain`]s of disappearing messages.
//!
//! This crate never reads a clock, uses OS randomness, stores anything or decides whether an
//! envelope should be opened. Rate limits, validity windows and deduplication are up to the caller.
#![forbid(unsafe_code)]
#![deny(missing_docs)]

mod body;
pub mod capsule;
pub mod card_drop;
mod compat;
mod content;
#[cfg(fuzzing)]
pub mod fuzzing;
#[cfg_attr(fuzzing, allow(dead_code))]
mod hpke;
mod key;
pub mod key_chain;
mod opening;
mod sealing;
mod signed;
pub mod wrapping;

#[cfg(fuzzing)]
use fuzzing as crypto;
#[cfg(not(fuzzing))]
use hpke as crypto;

pub use body::{
    Avatar, Body, BodyError, BodyKind, BodyProperties, BodyType, CallOffer, DeviceBody,
    ReceiptEntry, ReceiptKind, ResendRequest, TimerSetting,
};
pub use content::{Action, Content};
pub use key::{SealingKeyError, SealingPublic, SealingSecret};
pub use opening::{OpenError, OpenedMessage, Unsealed, open, unseal};
pub use sealing::{
    Encapsulation, Recipient, SealError, Sealed, seal, seal_bell, seal_marked, seal_with,
};
pub use signed::{
    Draft, DraftError, MessageFields, SignedMessage, StoredError, parse_copy, stored_fields,
    stored_sent_at,
};
