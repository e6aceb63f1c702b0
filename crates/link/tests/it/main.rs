//! Tests of links, against each other and against a scripted peer.

mod auth;
mod common;
mod handshake;
mod pool;
mod records;
mod tags;
mod vectors;
