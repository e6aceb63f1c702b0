//! The `pool` file of a bundle.
#![no_main]

libfuzzer_sys::fuzz_target!(|bytes: &[u8]| tortalk_fuzz::pool_file(bytes));
