//! Keys and everything that is signed or shared between users: invites, cards, link proofs, stamps
//! and safety numbers (spec/identity.md).
//!
//! Signatures are Ed25519 and are always verified by the strict rules of spec/README.md (CNV-10 to
//! CNV-16). This crate never seals or opens a message and has no dependency that could, so relays
//! can depend on it. It never reads a clock, generates randomness or touches a file: the caller
//! supplies seeds and times.
//!
//! - [`IdentitySecret`], [`MailboxSecret`], [`RelaySecret`]: secret keys of users and relays
//! - [`identity_from_bytes`], [`mailbox_from_bytes`], [`relay_from_bytes`]: validation of untrusted
//!   public keys
//! - [`message`], [`link_auth`], [`mailbox_proof`], [`mailbox_owner`]: signatures, one module per
//!   label
//! - [`relay_proof`]: signatures of relays and their clients (spec/relay.md)
//! - [`invite`], [`card`], [`name`], [`relay`]: data that users share
//! - [`acquaintance`]: tags by which contacts recognise each other before revealing their
//!   identities
//! - [`recovery`]: the recovery code for a lost or stolen key
//! - [`stamp`](fn@stamp), [`safety_number`](fn@safety_number)
#![forbid(unsafe_code)]
#![deny(missing_docs)]

pub mod acquaintance;
pub mod call;
pub mod card;
mod compat;
pub mod device;
#[cfg(fuzzing)]
pub mod fuzzing;
pub mod invite;
pub mod join_request;
pub mod link_auth;
pub mod mailbox_owner;
pub mod mailbox_proof;
pub mod member_card;
pub mod message;
pub mod name;
pub mod onion_name;
pub mod recovery;
pub mod relay;
pub mod relay_proof;

#[cfg_attr(fuzzing, allow(dead_code))]
mod ed25519;
mod public;
mod safety_number;
mod secret;
mod stamp;

#[cfg(not(fuzzing))]
use ed25519 as crypto;
#[cfg(fuzzing)]
use fuzzing as crypto;

pub use ed25519::{KeyError, Signature, SignatureError};
pub use public::{identity_from_bytes, mailbox_from_bytes, relay_from_bytes};
pub use safety_number::safety_number;
pub use secret::{IdentitySecret, MailboxSecret, RecoverySecret, RelaySecret};
pub use stamp::{STAMP_BYTES, stamp, stamp_matches};
