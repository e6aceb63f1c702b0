//! The engine of a node in a web page, as WebAssembly (spec/web.md).
//!
//! A worker (`app/src/worker/`) owns a [`Page`]. It passes in requests of the JSON protocol and the
//! messages of WebSockets, and calls [`Page::step`]. That returns [`Write`]s and [`Output`]s. The
//! worker commits the writes to IndexedDB, and **only then** performs the outputs, so nothing is
//! acknowledged before it is stored. If the commit fails, [`Page::recover`] returns to the stored
//! state.
//!
//! - `page`, `backup`, `recovery`: creating, unlocking and copying the profile
//! - `records`, `vfs`: the encrypted records, and SQLite's file on top of them
//! - `driver`, `settings`: the engine's driver and host
//! - `gateway`, `links`: the local network
//! - `relays`: relays over WebSockets
//! - `push`: the subscription that they get
//! - `files`: attachments
//! - `calls`: voice calls, whose packets depend on no write and so wait for none
//!
//! All but `vfs` and `bindings` is portable. This crate never opens a socket or touches IndexedDB.
#![deny(unsafe_code)]
#![deny(missing_docs)]

mod backup;
#[cfg(target_arch = "wasm32")]
mod bindings;
mod calls;
mod driver;
mod files;
mod gateway;
mod io;
mod links;
mod page;
mod push;
mod records;
mod recovery;
mod relays;
mod settings;
#[cfg(target_arch = "wasm32")]
mod vfs;

pub use backup::OpenAttachment;
pub use io::{Output, SocketId, Write};
pub use page::{Failure, Page, ProfileState};
pub use records::Records;
