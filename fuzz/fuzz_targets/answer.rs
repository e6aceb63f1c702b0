//! A relay's answer to an errand.
#![no_main]

libfuzzer_sys::fuzz_target!(|bytes: &[u8]| tortalk_fuzz::answer(bytes));
