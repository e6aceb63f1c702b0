//! STUN requests, responses and probes.
#![no_main]

libfuzzer_sys::fuzz_target!(|bytes: &[u8]| tortalk_fuzz::stun(bytes));
