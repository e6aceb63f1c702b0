//! The control socket: how other programs talk to a running node.
//!
//! One line of JSON per request, one per answer, and after `events` one per
//! event, on a Unix socket in the profile's folder that only its owner can open. On
//! Windows that file names a pipe.
//! `tortalk run --json` speaks the same lines on standard input and output.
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
//! Times are milliseconds since 1970 by this node's clock unless said otherwise,
//! ids and keys are lower-case hexadecimal, states are the words of
//! [`tortalk_mesh::DeliveryState::word`].

pub mod client;
pub mod lines;
#[cfg(unix)]
pub mod path;
pub mod server;
mod socket;

pub use tortalk_api::{LINE_BYTES_MAX, event, protocol};
pub use tortalk_profile::SOCKET_FILE;
