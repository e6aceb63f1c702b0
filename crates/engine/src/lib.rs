//! The sans-IO engine of a node: it owns the protocol state machine and the store.
//!
//! ```text
//! begin a transaction
//!   each pending input, up to a limit:  handle → apply
//!   once:                               settle → apply
//! commit durably
//! dispatch: link actions, relay actions, responses, events, dials, beacon
//! ```
//!
//! If the store fails, the engine discards the batch, fails its requests, closes all links (an
//! unacknowledged peer sends again) and rebuilds the state machine from the store.
//!
//! A [`Driver`] supplies time, randomness, keys and inputs, and performs the effects. Its
//! [`Host`] half answers requests about the host, such as settings and Tor. `tortalk-node` drives
//! the engine with tokio, and the simulator drives it in virtual time. A driver's loop is:
//!
//! 1. Wait for an input or for [`Engine::next_deadline`].
//! 2. Call [`Engine::run_batch`], then [`Engine::maintain`].
//! 3. Call [`Engine::answer_next_query`] as long as it has time.
//! 4. When idle, call [`Engine::do_background_work`].
//!
//! [`connection`] holds the rules for the byte stream of a link, which the driver runs beside the
//! engine.
//!
//! This crate never reads a clock, uses OS randomness, opens a socket or starts a thread. It
//! reaches storage only through the store and the key set that it is given.
#![forbid(unsafe_code)]
#![deny(missing_docs)]

mod avatars;
mod batch;
mod calls;
pub mod connection;
mod contacts;
mod conversations;
mod core_state;
mod devices;
mod direct_links;
mod dispatch;
mod driver;
mod engine;
mod failure;
pub mod files;
mod groups;
mod hex;
mod host;
mod input_text;
mod inviter;
mod invites;
mod markup;
mod media;
mod network_change;
mod problems;
mod queries;
mod query_queue;
mod relay_loans;
mod relays;
mod render;
mod requests;
mod resolve;
mod restore;
mod rotation;
mod routes;
mod searches;
pub mod settings;
mod state;
mod tor_status;
mod views;

#[cfg(test)]
mod tests;

pub use core_state::{Core, LinkPeer};
pub use driver::{Driver, EngineInput, Responder};
pub use engine::Engine;
pub use host::{Host, NetworkState, NotedWarnings};
pub use inviter::inviter_name;
pub use queries::QueryError;
pub use query_queue::ClientId;
pub use relays::{format_authority, format_relay_address, relay_state};
pub use render::stranger_name;

use batch::Batch;
