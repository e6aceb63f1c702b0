//! Test vectors of groups, and tests of one node on a host in memory.
#![allow(clippy::unwrap_used, reason = "helpers of tests")]

mod copies;
mod daily_keys;
mod delivery;
mod hostile;
mod node;
mod restarts;
mod settings;
mod vectors;
