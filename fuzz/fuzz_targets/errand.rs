//! An errand, and the request inside one.
#![no_main]

libfuzzer_sys::fuzz_target!(|bytes: &[u8]| tortalk_fuzz::errand(bytes));
