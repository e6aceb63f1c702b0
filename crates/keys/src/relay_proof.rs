//! Signatures made by relays and their clients (spec/relay.md, section 1).
//!
//! - [`info`]: a relay's response to a nonce, with its identity, clock and epoch
//! - [`receipt`]: a relay's confirmation that it stored envelopes
//! - [`pull`]: an owner's proof of a mailbox key to one relay
//! - [`card_drop`]: an owner's signature over the contents of its card drop
//! - [`tls`]: a relay's signature over its TLS certificate
//! - [`errand`]: an owner's signature over a fetch, and the key agreement of an errand
//!
//! Each module has `sign` and `verify`. None of them checks the time.

pub mod card_drop;
pub mod errand;
pub mod info;
pub mod pull;
pub mod receipt;
pub mod tls;
