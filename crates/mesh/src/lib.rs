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
//! | `contact_book` | contacts, requests, own cards | decides who may talk to us |
//! | `links` | connected peers, dial targets | admits peers, hands over envelopes |
//! | `relays` | stored and pending deposits | deposits, pulls, fetches cards |
//! | `carrying` | envelopes held for others | forwards them and copies of ours |
//! | `messages` | pending retries and receipts | message lifecycle |
//! | `contact_flow` | pending card updates, clones | requests, accepts, blocks, signs cards |
//! | `punching` | attempts at direct links | asks for consent, exchanges signals |
//! | `packets` | packets on links | seals and routes the packets of groups |
//! | `pool` | wrappers carried for everyone | wraps, exchanges and recognises them |
//! | `incoming` | none | dispatches input from links and relays |
//! | `devices` | none | runs the driver's commands for linked devices |
//! | `calls` | none | sends the offers of calls, and tells where a device can be met |
//!
//! They build on the state machine's four interfaces ([`input`], [`ready`], [`mod@write`] and
//! [`store_read`], plus [`relay_io`] for relay traffic), the context of one input (`step`),
//! wall-clock tracking (`clocks`) and delivery states ([`delivery`]).
#![forbid(unsafe_code)]
#![deny(missing_docs)]

mod calls;
mod carrying;
mod clocks;
mod compat;
mod contact_book;
mod contact_flow;
pub mod delivery;
mod devices;
mod incoming;
mod links;
mod mesh;
mod messages;
mod packets;
mod pool;
mod punching;
mod rate_limit;
mod records;
mod relays;
mod step;
mod storage_proof;
mod verdict;

pub use tortalk_mesh_io::{errand_io, input, keyring, pool_io, punch_io, ready, relay_io};
pub use tortalk_records::{store_read, store_write};

pub use calls::CallRoutes;

pub use tortalk_records::{Consent, Conversation, NOTE_TO_SELF, OpenInvite, Party, Placement};

pub use contact_book::{ActionSupport, DeviceNews, DeviceRole};
pub use contact_flow::{MemberRequest, Obstacle, Problem};
pub use delivery::DeliveryState;
pub use devices::DeviceCommand;
pub use incoming::LINK_REQUEST_MARK;
pub use input::{Command, Input, LinkId, PeerAuth, RequestId, Transport, Visibility};
pub use keyring::{Keyring, Predecessor, Published, RetiredMailbox, SealingKey};
pub use links::Nearby;
pub use links::discovery::Instances;
pub use mesh::{Mesh, MeshConfig};
pub use messages::{FilePeer, MessageAction, changeable_until};
pub use packets::PacketNews;
pub use pool_io::{PoolStatus, PoolTerms};
pub use punch_io::{PunchAction, PunchInput};
pub use ready::{
    Access, Answer, Audience, CloneEvidence, CommandError, Dial, Event, LinkAction, OnionDial,
    Outcome, Ready,
};
pub use records::{
    ContactRequest, MissingRange, OwnRecovery, PeerChain, Recovery, RelayEpoch, RepairState,
    RequestSource, Retirement, StorageProof,
};
pub use relay_io::{RelayAction, RelayInput};
pub use relays::{BorrowedRelay, ClockOwner};
pub use store_read::{Carried, Read};
pub use store_write::{
    CardOwed, Contact, ContactStatus, Evidence, HeldEnvelope, IncomingMessage, OutgoingMessage,
    OwnCardBytes, Purpose, RegisteredMailbox, Write,
};

#[allow(deprecated, reason = "the re-export of a deprecated alias")]
pub use crate::compat::{
    Elsewhere, Ended, RelayLife, Standing, Way, chains, read, relay, relaying, requests, write,
};
