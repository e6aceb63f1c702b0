//! The torTalk conformance suite.
//!
//! It acts as sender, recipient, third node and relay client towards a program of which it knows
//! only the port, and reports which requirements of `spec/` that program violates. It is written
//! from `spec/`, `proto/` and `spec/vectors` and shares no code with this repository's programs, so
//! any disagreement is a bug in one of them or in the spec. It never trusts a target: anything that
//! cannot be observed on the wire is reported as untested.
#![forbid(unsafe_code)]
#![deny(missing_docs)]

pub mod attack;
pub mod case;
pub mod cases;
pub mod classes;
pub mod control;
pub mod ctx;
pub mod dissect;
pub mod features;
mod glob;
mod mock_push;
pub mod mock_relay;
pub mod mutants;
pub mod nearby;
pub mod nulls;
pub mod peer;
pub mod people;
pub mod probe;
pub mod received;
pub mod relay_client;
pub mod report;
pub mod role;
pub mod runner;
pub mod session;
pub mod socks;
pub mod spec;
pub mod stack;
pub mod stage;
pub mod steady;
pub mod target;
mod tor_control;
pub mod uncovered;
pub mod vectors;
pub mod verdict;
