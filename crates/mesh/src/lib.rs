//! Gossip and delivery as a machine without sockets, clocks or files.
//!
//! [`Mesh`] is told what happened ([`Input`]) and answers what to do about it
//! ([`Ready`]). It never reads a clock, draws randomness of its own, opens a
//! socket or writes a file; whoever drives it does, in this order:
//!
//! ```text
//! begin a transaction
//!   for each input:  ready = mesh.handle(input, now, &store);  store.apply(ready.writes)
//!   ready = mesh.settle(now, &store);                          store.apply(ready.writes)
//! commit, durably
//! only now: send, answer, show, dial
//! ```
//!
//! That order is the first promise of torTalk (spec/gossip.md, GSP-01): nothing
//! is said to a peer or a person before the disk has it. When the commit fails,
//! everything that was made ready is thrown away together with the machine,
//! which is built anew from the store.
//!
//! Whatever happens goes through [`Mesh`], which joins these parts. Each has its state to itself,
//! and imports and calls only those before it; what a later one has to know is returned to it.
//!
//! | part | its state | what it does |
//! |---|---|---|
//! | `people` | contacts, requests, our own cards | says who may talk to us |
//! | `links` | who is connected, whom to dial | lets peers in and hands envelopes over |
//! | `relays` | what lies and waits there | leaves, fetches, and reads cards |
//! | `carrying` | what is held for others | passes it on, and copies of ours |
//! | `messages` | what waits for its time or a receipt | a message's life |
//! | `relations` | who is owed our card, copies of us | asks, accepts, blocks, signs our cards |
//! | `incoming` | none | takes in what links and relays bring |
//!
//! Below them stand the four sides of the machine ([`input`], [`ready`], [`mod@write`], [`read`],
//! with [`relay`] for what passes to and from relays), one input being dealt with (`step`), by
//! whose time (`clocks`), and how far a message is ([`delivery`]).
#![forbid(unsafe_code)]
#![deny(missing_docs)]

mod budget;
mod carrying;
mod clocks;
mod compat;
pub mod delivery;
mod incoming;
pub mod input;
pub mod keyring;
mod links;
mod mesh;
mod messages;
mod people;
pub mod read;
pub mod ready;
mod records;
mod relations;
pub mod relay;
mod relays;
mod step;
mod verdict;
pub mod write;

#[allow(deprecated, reason = "the re-export of a deprecated alias")]
pub use compat::{chains, relaying, requests};
pub use delivery::DeliveryState;
pub use input::{Command, Input, LinkId, PeerAuth, RequestId, Visibility, Way};
pub use keyring::{Keyring, Published, RetiredMailbox, SealingKey};
pub use links::Nearby;
pub use links::discovery::Instances;
pub use mesh::{Mesh, MeshConfig};
pub use read::{Carried, Read};
pub use ready::{
    Access, Answer, Audience, CommandError, Dial, Elsewhere, Event, LinkAction, OnionDial, Outcome,
    Ready,
};
pub use records::{
    ContactRequest, Ended, MissingRange, OwnRecovery, PeerChain, Recovery, RelayLife,
    RequestSource, StorageProof,
};
pub use relay::{RelayAction, RelayInput};
pub use relays::ClockOwner;
pub use write::{
    CardOwed, Contact, Evidence, HeldEnvelope, IncomingMessage, OutgoingMessage, OwnCardBytes,
    Purpose, RegisteredMailbox, Standing, Write,
};
