//! Gossip and delivery as a sans-IO state machine.
//!
//! [`Mesh`] consumes events ([`Input`]) and returns the actions to take ([`Ready`]). It never reads
//! a clock, generates its own randomness, opens a socket or writes a file. The driver does, in this
//! order:
//!
//! ```text
//! begin a transaction
//!   for each input:  ready = mesh.handle(input, now, &store);  store.apply(ready.writes)
//!   ready = mesh.settle(now, &store);                          store.apply(ready.writes)
//! commit, durably
//! only now: send, answer, show, dial
//! ```
//!
//! This order is torTalk's primary guarantee (spec/gossip.md, GSP-01): nothing reaches a peer or
//! the user before it is on disk. If the commit fails, the driver discards all pending actions and
//! the state machine, and rebuilds it from the store.
//!
//! [`Mesh`] combines the components below. Each owns its state and imports and calls only those
//! listed before it. Results that a later component needs are returned to it.
//!
//! | component | state | responsibility |
//! |---|---|---|
//! | `people` | contacts, requests, own cards | decides who may talk to us |
//! | `links` | connected peers, dial targets | admits peers, hands over envelopes |
//! | `relays` | stored and pending deposits | deposits, pulls, fetches cards |
//! | `carrying` | envelopes held for others | forwards them and copies of ours |
//! | `messages` | pending retries and receipts | message lifecycle |
//! | `relations` | pending card updates, clones | requests, accepts, blocks, signs cards |
//! | `incoming` | none | dispatches input from links and relays |
//!
//! They build on the state machine's four interfaces ([`input`], [`ready`], [`mod@write`] and
//! [`read`], plus [`relay`] for relay traffic), the context of one input (`step`), wall-clock
//! tracking (`clocks`) and delivery states ([`delivery`]).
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
