//! The profile's database, which serves the mesh state machine's reads and applies its writes.
//!
//! [`Store`] is a single SQLite file. It implements the state machine's queries
//! ([`tortalk_records::Read`]), applies its writes ([`Store::apply`]) and answers user queries
//! ([`Store::history`], [`Store::search`], [`Store::unread`]).
//!
//! Without the profile's key, the file reveals: the number of users, messages and envelopes; which
//! belong to the same user or mailbox; which are carried for others and may be copied; which are
//! stored at a relay; which messages one receipt covered; their sizes; the order of messages; retry
//! times; and expiry times. Names, identities, texts, cards and envelopes are sealed, each bound to
//! its row. Message ids are hashed with a key. `docs/reference/encryption-at-rest.md` lists every
//! column.
//!
//! - [`vault`]: the profile's key, which also seals the other files in the profile
//! - `schema`, `sealed_column`, `rows`: the tables, the binding of sealed values to their rows, and
//!   the plaintext layouts
//! - `ids`: keyed hashes of ids, and tombstones
//! - `apply`, `put_messages`, `reads`: writes and reads for the state machine
//! - `conversations`, `actions`, `timers`, `deletion`: settings, reactions and edits,
//!   disappearing messages, and erasure
//! - `attachments`: the state of each message's file
//! - `groups`, `group_usage`: the rows of groups, and the space that they take
//! - `devices`, `replicas`: the state of linked devices, and the messages that they exchange
//! - `evidence`: delivery evidence, with deduplicated proofs
//! - `history`, `timeline`, `search`: user queries
//! - `order`, `positions`: the position of a message in its conversation
//! - `upgrade`: converting the rows of schema 4
//! - `rekey`: copying the database under a new key
//! - `repair`: salvaging a damaged database into a new one
//!
//! This crate never reads a clock, generates its own randomness, reports anything before a commit
//! or keeps a key on disk.
#![forbid(unsafe_code)]
#![deny(missing_docs)]

mod actions;
mod apply;
mod attachments;
mod avatars;
mod changes;
mod chat_state;
mod compat;
mod contact_meta;
mod conversations;
mod db;
mod deletion;
mod devices;
mod drive;
mod error;
mod evidence;
#[cfg(fuzzing)]
pub mod fuzzing;
mod group_usage;
mod groups;
mod history;
mod ids;
mod key_chains;
mod media;
mod messages;
mod offers;
mod order;
mod pool;
mod positions;
mod put_messages;
mod reads;
mod rekey;
mod relay_loans;
mod repair;
mod replicas;
mod rows;
mod schema;
mod sealed_column;
mod search;
mod stale_rows;
mod store;
mod timeline;
mod timers;
mod unread;
mod upgrade;
pub mod vault;
mod withdrawn_blobs;

pub use attachments::{FileUsage, StoredFile};
pub use changes::Change;
pub use chat_state::{ChatState, StoredNotice};
pub use drive::LeftOnDrive;
pub use error::StoreError;
pub use group_usage::GroupUsage;
pub use history::{HistoryEntry, Rows, is_late};
pub use ids::ID_PREFIX_BYTES;
pub use messages::Direction;
pub use relay_loans::{LoanReason, RelayLoan};
pub use repair::{Count, Salvaged, salvage};
pub use store::Store;
pub use timeline::{Quoted, TimelineEntry};
pub use timers::MessageTimer;
pub use withdrawn_blobs::WithdrawnBlob;
