//! The formats and the state of linked devices (spec/devices.md).
//!
//! The engine decides what happens to a message or a contact. This crate encodes the [`Item`]s that
//! devices exchange, remembers what each still lacks ([`Outbox`]), and keeps the rest of the stored
//! state ([`Devices`]). It never seals, routes or stores anything itself.
//!
//! | modules | responsibility |
//! |---|---|
//! | `codec`, `item`, `replica`, `code` | formats |
//! | `outbox`, `parts` | what is due or unconfirmed, and large items |
//! | `files` | what two devices have told each other about a file |
//! | `person` | merging the user's choices about a person |
//! | `state`, `table` | the stored records |
#![forbid(unsafe_code)]
#![deny(missing_docs)]

mod code;
mod codec;
mod files;
mod item;
mod outbox;
mod parts;
mod person;
mod replica;
mod state;
mod table;

pub use code::{CodeError, LinkCode, LinkRequest, clean_invite, device_in_invite, invite_suffix};
pub use files::{FileExchange, FileNote};
pub use item::{Command, Item, ListedDevice, OwnRecord, bell_key};
pub use outbox::{Carrier, Key, Mark, Outbox};
pub use parts::{Part, Parts};
pub use person::{Choices, EndedKey, Field, PendingRequest, PersonRecord, Standing};
pub use state::{Candidate, Devices, Linked, Offer, Role};
pub use table::Table;
