//! Arbitrary plaintext inside a seal.
#![no_main]

libfuzzer_sys::fuzz_target!(|bytes: &[u8]| tortalk_fuzz::opened(bytes));
