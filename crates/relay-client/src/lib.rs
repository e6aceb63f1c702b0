//! The client side of the relay protocol (spec/relay.md), shared by the native and the web driver.
//!
//! A driver connects and completes a [`Handshake`], in which the relay proves its key. A
//! [`Session`] then turns the state machine's actions into calls, and the relay's responses into
//! inputs. The driver carries the calls over gRPC or a WebSocket, and does not interpret them.
//!
//! ```text
//! mesh ── RelayAction ──► Session ── Transport ──► driver ◄──► relay
//!      ◄── RelayInput ───         ◄── Response ───
//! ```
//!
//! This crate never opens a socket, reads a clock or decides what is sent to which relay.
#![forbid(unsafe_code)]
#![deny(missing_docs)]

mod backoff;
pub mod call_bridge;
mod handshake;
mod lane;
mod relocation;
mod session;
mod status;
mod transport;

pub use backoff::{ReconnectBackoff, Timing};
pub use handshake::{Handshake, VerifiedRelay};
pub use lane::{Lane, LaneRouter};
pub use relocation::new_address;
pub use session::{Event, Refusal, Session};
pub use status::{Status, code, explain};
pub use transport::{CallId, Response, Transport, decode};
