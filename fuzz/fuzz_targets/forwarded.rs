//! Headers in which a trusted proxy names a relay's client.
#![no_main]

libfuzzer_sys::fuzz_target!(|bytes: &[u8]| tortalk_fuzz::forwarded(bytes));
