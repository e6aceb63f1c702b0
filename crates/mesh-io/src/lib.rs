//! The interface between the protocol state machine and its driver.
//!
//! The driver gives `tortalk-mesh` a [`keyring`] and each [`input`], and performs what is [`ready`]
//! afterwards; [`relay_io`] and [`punch_io`] are the parts of both that concern relays and NAT
//! traversal. `tortalk-mesh` re-exports these modules. This crate never applies a rule of the
//! protocol.
#![forbid(unsafe_code)]
#![deny(missing_docs)]

mod compat;
pub mod errand_io;
pub mod input;
pub mod keyring;
pub mod pool_io;
pub mod punch_io;
pub mod ready;
pub mod relay_io;
