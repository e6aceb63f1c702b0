//! Relay tests, from the rules up to whole processes.

mod blob_limits;
mod blob_process;
mod blobs;
mod cards;
mod contract;
mod crash;
mod disk;
mod engine;
mod faults;
mod limits;
mod onion;
mod oracle;
mod process;
mod pull;
mod rules;
mod server;
mod shares;
mod support;
mod sync;
mod tls;
mod tor;
mod unused;
mod websocket;
