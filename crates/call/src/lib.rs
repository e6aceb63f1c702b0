//! Voice calls (spec/calls.md): their packets, keys, states and routes.
//!
//! The engine sends and receives the offers, and stores the outcomes. Everything in between is the
//! [`Switchboard`], which a driver runs beside the engine, so that sound never waits for the store:
//!
//! ```text
//! engine ── Order ───► Switchboard ── Action ───► driver ◄── packets ──► link, bridge
//!        ◄─ Report ───      ▲ │
//!                  requests │ ▼ responses
//! ```
//!
//! This crate never reads a clock, opens a socket, stores anything or decodes sound.
#![forbid(unsafe_code)]
#![deny(missing_docs)]

mod call;
mod io;
pub mod keys;
mod leg;
pub mod outcome;
pub mod packet;
mod paths;
mod sound;
mod switchboard;

pub use io::{
    Action, BridgeFailure, BridgeId, BridgeTarget, Order, Output, Peer, Reach, Report, Route,
    Setup, Side, Status,
};
pub use switchboard::Switchboard;
