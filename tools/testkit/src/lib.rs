//! Vectors, seeded randomness, crashes and a Tor network for the tests of the torTalk crates.
//!
//! This crate is for tests and benchmarks only. It never ends up in a program that
//! people run: everything in it panics where a test should fail, also if a program is missing.
//!
//! - [`Seeded`]: repeatable randomness behind the model's `Entropy`
//! - [`vectors`]: the files in `spec/vectors/`, written and checked
//! - [`crash`]: what a store holds after the power went off, at every moment
//! - [`disk`]: a disk that is full or fails
//! - [`executable`]: programs and scripts that a test creates and then runs
//! - [`namespace`]: runs a test in a network namespace of its own
//! - [`tor_network`]: a private Tor network of real Tor processes
//! - `postgres`, `s3`: a PostgreSQL cluster and an S3 server
//! - [`folder_in_memory`]: files whose syncs cost nothing
//! - [`proxy`]: a network path with latency and a limited rate
//! - [`speech`], `sound_server`: speech, its intelligibility, and devices to play and record it
//! - [`resident_bytes`]: the memory that a process uses
//! - [`contains_bytes`]: whether some bytes are anywhere in others
//! - [`secret_search`]: finds a secret in a directory, in any common encoding
//! - [`hex`]: bytes as lower-case hexadecimal text and back
#![forbid(unsafe_code)]
#![deny(missing_docs)]

pub mod crash;
pub mod disk;
pub mod executable;
mod group;
pub mod hex;
#[cfg(target_os = "linux")]
pub mod hosts;
mod memory;
pub mod namespace;
#[cfg(unix)]
pub mod postgres;
mod programs;
pub mod proxy;
#[cfg(unix)]
pub mod s3;
mod search;
pub mod secret_search;
mod seeded;
#[cfg(target_os = "linux")]
pub mod sound_server;
pub mod speech;
pub mod tor_network;
pub mod vectors;

pub use memory::folder_in_memory;
pub use programs::resident_bytes;
pub use search::contains_bytes;
pub use seeded::Seeded;
