//! A wrapper, and the plaintext of one.
#![no_main]

libfuzzer_sys::fuzz_target!(|bytes: &[u8]| tortalk_fuzz::wrapper(bytes));
