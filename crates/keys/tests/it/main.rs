//! Test vectors and property tests of keys and signed objects.

mod laws;
mod relay_hosts;
mod vectors;
