//! Test vectors and property tests of sealed messages, and the published test users.

mod laws;
mod targets;
mod vectors;
