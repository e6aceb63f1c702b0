//! PROXY headers with which Tor identifies a circuit to a relay.
#![no_main]

libfuzzer_sys::fuzz_target!(|bytes: &[u8]| tortalk_fuzz::circuit(bytes));
