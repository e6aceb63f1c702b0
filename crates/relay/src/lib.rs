//! The torTalk relay: stores envelopes and sealed cards for mailboxes until their owners fetch them
//! (spec/relay.md).
//!
//! It never opens an envelope, and has no dependency that could. It never responds before the data
//! is durable, and never logs a client's address, key or id.
//!
//! - [`rules`]: the policy decisions, free of sockets, clocks and gRPC
//! - [`store`]: the storage trait and its SQLite and PostgreSQL implementations
//! - [`engine`]: the rules applied to one store transaction
//! - [`blobs`]: storage and quotas for attachments (spec/blobs.md)
//! - [`service`]: the gRPC services on top of them
//! - [`server`]: listening, TLS, connection limits and draining
//! - [`program`]: the options, and the wiring of all of the above
#![forbid(unsafe_code)]
#![deny(missing_docs)]

pub mod authority_text;
pub mod blobs;
mod compat;
pub mod engine;
pub mod env;
pub mod key_file;
pub mod metrics;
pub mod program;
pub mod rules;
pub mod server;
pub mod service;
pub mod store;

mod health;
mod hub;
mod notices;
mod push;
mod readers;
mod tls_crypto;
mod trust;
mod writer;
