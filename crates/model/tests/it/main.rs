//! Test vectors and property tests of envelopes.

mod laws;
mod vectors;
