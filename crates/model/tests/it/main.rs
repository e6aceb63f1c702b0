//! Tests of envelopes, addresses and the files of a pool.

mod addresses;
mod laws;
mod pool_file;
mod vectors;
