//! Arbitrary input on a TCP connection, from the first byte.
#![no_main]

libfuzzer_sys::fuzz_target!(|bytes: &[u8]| tortalk_fuzz::link(bytes));
