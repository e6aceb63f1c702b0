//! Many nodes and relays on the real machine, in one thread and virtual time.
//!
//! ```text
//! seed ─► plan ─► world ─► outcome
//!          │        │
//!          │        ├─ device: the real engine, a store on SQLite, keys in memory
//!          │        │          and a clock
//!          │        ├─ cables: connections that are slow, stall and break
//!          │        └─ ledger: what is true, against which all is held
//!          └─ people, places, and every incident at its moment
//! ```
//!
//! A plan is a value: the same plan leads to the same trace, byte for byte.
//! When its faults are over, everybody meets, and whatever was accepted from a
//! user has to arrive, once ([`Invariant`]).
//!
//! - [`swarm`]: plans with a mix of faults drawn from the seed
//! - [`measured`]: plans for figures
//! - [`scenarios`]: plans in which messages have to go on as soon as a way is open
//! - [`life`]: plans in which users change their keys, backups, relays and contacts
//! - [`actions`]: plans in which they also reply, react, edit, delete and set timers
//! - [`files`]: plans in which they also send files and control the transfers
//! - [`direct`]: plans in which they open direct links through NATs
//! - [`delivery`]: what users expect of each kind of chat, on each route
//! - [`linked`]: scenes and histories of people with several devices
//! - [`calls`]: scenes and histories of voice calls
//! - [`secrecy`], [`slow_routes`]: what key chains protect, and what they cost
//! - [`group_secrecy`]: what the daily keys of groups protect
//! - [`uplink`]: people without internet who reach their relays through a neighbour
//! - [`shrink`]: smaller plans that fail likewise
//!
//! This crate is for checks. It never ends up in a program that people run, and
//! it touches no network and no clock.
#![forbid(unsafe_code)]
#![deny(missing_docs)]

pub mod actions;
mod byzantine;
pub mod calls;
pub mod checks;
pub mod delivery;
mod device;
pub mod direct;
pub mod files;
pub mod group_secrecy;
pub mod groups;
mod ledger;
pub mod life;
pub mod linked;
pub mod measured;
pub mod outcome;
pub mod plan;
mod queue;
mod relay;
pub mod rng;
pub mod scenarios;
pub mod secrecy;
pub mod shrink;
pub mod slow_routes;
pub mod stalls;
pub mod swarm;
pub mod time;
pub mod town;
mod trace;
pub mod travels;
pub mod uplink;
mod violation;
mod world;

pub use outcome::{MessageResult, Metrics, Outcome};
pub use plan::Plan;
pub use stalls::StallTimes;
pub use trace::TraceRetention;
pub use violation::{Invariant, Violation};
pub use world::run;
