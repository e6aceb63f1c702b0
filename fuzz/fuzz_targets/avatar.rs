//! The pictures of people and groups.
#![no_main]

libfuzzer_sys::fuzz_target!(|bytes: &[u8]| tortalk_fuzz::avatar(bytes));
