//! The profile's database: reads for the mesh machine, applies its writes.
//!
//! [`Store`] is one SQLite file. It answers what the machine asks
//! ([`tortalk_mesh::Read`]), carries out what the machine wants
//! ([`Store::apply`]), and answers what a person asks ([`Store::history`],
//! [`Store::search`], [`Store::unread`]).
//!
//! Whoever has the file without the profile's key learns how many people,
//! messages and envelopes there are, which belong to the same person or mailbox,
//! which are carried for others and may be copied, which lie at a relay, which messages
//! one receipt was for, their sizes, in which order messages stand, when tries are due and
//! what expires when.
//! Names, identities, texts, cards and envelopes are sealed, each bound to its row.
//! Message and envelope ids are in clear. `docs/history-at-rest.md` lists every column.
//!
//! - [`vault`]: the profile's key; the folder's other files are sealed with it too
//! - `schema`, `cell`, `rows`: the tables, what binds a sealed value to its row,
//!   and what is inside
//! - `apply`, `reads`: the two sides towards the machine
//! - `evidence`: what is known about the way of messages, each proof once
//! - `history`, `search`: the side towards the person
//! - `order`, `places`: where a message stands in its conversation
//! - `rekey`: a copy of the database under another key
//! - `repair`: a new database of what can be read of a damaged one
//!
//! This crate never reads a clock, never draws randomness of its own, never says
//! anything before a commit, and keeps no key on disk.
#![forbid(unsafe_code)]
#![deny(missing_docs)]

mod apply;
mod cell;
mod db;
mod error;
mod evidence;
#[cfg(fuzzing)]
pub mod fuzzing;
mod history;
mod messages;
mod order;
mod places;
mod reads;
mod rekey;
mod repair;
mod rows;
mod schema;
mod search;
mod store;
pub mod vault;

pub use error::StoreError;
pub use history::{HistoryEntry, Rows, is_late};
pub use messages::Direction;
pub use repair::{Count, Salvaged, salvage};
pub use store::Store;
