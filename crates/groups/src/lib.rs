//! Private groups as a sans-IO state machine (spec/groups.md).
//!
//! [`Groups`] decides who is a member, which events are accepted, and what each person is sent. It
//! never seals, routes or stores anything: its [`Host`] does, in the transaction of the call.
//!
//! | modules | responsibility |
//! |---|---|
//! | `event`, `settings`, `packet`, `line` | formats |
//! | `log`, `membership` | the graph of control events, and the state that follows from it |
//! | `receiving`, `control`, `content` | accepting events |
//! | `readers` | who may read a piece of content |
//! | `selection`, `sending`, `exchange` | what a person lacks, and when it is sent |
//! | `daily_keys` | the key to which a packet is sealed |
//! | `commands`, `organising`, `purging`, `succession` | the events that this node signs |
//! | `allowance`, `gaps`, `repeats` | telling the user what will not arrive, or was fetched again |
//! | `files`, `notes` | finding a member who has a file |
//! | `applications`, `admission` | joining by link: asking, and answering |
//! | `copies` | the replica on a linked device, and what such a device writes |
//! | `storage`, `views` | the stored records, and queries |
#![forbid(unsafe_code)]
#![deny(missing_docs)]

mod admission;
mod allowance;
mod applications;
mod avatar;
mod commands;
mod confirmations;
mod content;
mod control;
mod copies;
mod daily_keys;
mod event;
mod exchange;
mod files;
mod flights;
mod gaps;
mod group;
mod groups;
mod host;
mod line;
mod log;
mod membership;
mod notes;
mod organising;
mod packet;
mod peer;
mod purging;
mod readers;
mod receiving;
mod refused;
mod repeats;
mod selection;
mod sending;
mod sets;
mod settings;
mod storage;
mod succession;
mod views;

pub use admission::{LinkMode, OwnLink};
pub use applications::{Application, ApplicationState};
pub use commands::{GroupError, Post};
pub use confirmations::Confirmations;
pub use copies::{DeviceNews, Reception, merge_annotations};
pub use event::{Event, FormatError, Operation, Payload, Stamp};
pub use files::FileNews;
pub use group::Group;
pub use groups::{Changes, Groups};
pub use host::{Host, Stored};
pub use line::{Line, LineKind};
pub use log::{Log, Rejection};
pub use membership::State;
pub use packet::{DailyKey, Item, Packet, Status};
pub use readers::{Origin, Readers};
pub use settings::{PINS_MAX, Setting};
pub use views::{Progress, Standing};

/// A group's id. It has the type of an identity, because it takes the place of one as the audience
/// of an event and the other party of a conversation.
pub(crate) use tortalk_model::IdentityKey as GroupId;
