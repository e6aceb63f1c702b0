//! The control socket: IPC between other processes and a running node.
//!
//! The protocol is JSON Lines: one line per request, one per response and, after `events`, one per
//! event. It runs over a Unix socket in the profile directory that only the owner can open. On
//! Windows that file holds the name of a pipe. `tortalk run --json` speaks the same protocol on
//! standard input and output.
//!
//! ```text
//! → {"id":1,"do":"send","to":"bob","text":"hi"}
//! ← {"id":1,"ok":{"message_id":"5f…","state":"queued"}}
//! → {"id":2,"do":"send","to":"nobody","text":"hi"}
//! ← {"id":2,"error":{"kind":"unknown_who","message":"…"}}
//! → {"id":3,"do":"events"}
//! ← {"id":3,"ok":{}}
//! ← {"event":"received","at":1700000000000,…}
//! ```
//!
//! Times are Unix milliseconds on this node's clock unless stated otherwise. Ids and keys are
//! lower-case hexadecimal. States are the strings of [`tortalk_mesh::DeliveryState::word`].

pub mod claims;
pub mod client;
pub mod lines;
#[cfg(unix)]
pub mod path;
#[cfg(windows)]
pub mod pipe;
pub mod server;
mod socket;

pub use tortalk_api::{LINE_BYTES_MAX, event, protocol};
pub use tortalk_profile::SOCKET_FILE;
