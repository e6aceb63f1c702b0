//! The records that a node stores, and the interface through which they are read and written.
//!
//! `tortalk-mesh` reads through [`Read`] and returns [`Write`]s; `tortalk-store` implements the
//! first and applies the second. Both depend on this crate, and neither on the other. It never
//! performs I/O or decides what to store.
#![forbid(unsafe_code)]
#![deny(missing_docs)]

mod annotations;
mod attachment;
mod avatar;
mod chain;
mod compat;
mod consent;
mod conversation;
mod delivery_state;
mod device;
mod elapsed;
mod group;
mod key_chains;
mod off_grid;
mod open_invite;
mod parting;
mod pool;
mod recovery;
mod relay_epoch;
mod repair_state;
mod request;
pub mod store_read;
pub mod store_write;

pub use annotations::{Annotations, Party, Revised};
pub use attachment::{Attachment, FileStatus, SEALED_PIECE_BYTES, StorageName};
pub use avatar::SentAvatar;
pub use chain::{MissingRange, PeerChain};
pub use consent::Consent;
pub use conversation::{Conversation, NOTE_TO_SELF, Placement, WaitingActions};
pub use delivery_state::DeliveryState;
pub use device::{DevicePeer, DeviceWrite, Original, Progress, Replica};
pub use elapsed::has_passed;
pub use group::{GroupAction, GroupPart, GroupWrite, PacketRoute};
pub use key_chains::{KeyChainWrite, KeyChains, Protection};
pub use off_grid::{HeldDrop, OffGridState};
pub use open_invite::OpenInvite;
pub use parting::Parting;
pub use pool::{PoolEntry, PoolWrite, UplinkUsage};
pub use recovery::{OwnRecovery, Recovery, Retirement};
pub use relay_epoch::RelayEpoch;
pub use repair_state::{RepairState, ResentMessage};
pub use request::{ContactRequest, RequestSource};
pub use store_read::{Carried, Read};
pub use store_write::{
    CardOwed, Contact, ContactStatus, Evidence, HeldEnvelope, IncomingMessage, OutgoingMessage,
    OwnCardBytes, Purpose, RegisteredMailbox, Write,
};
