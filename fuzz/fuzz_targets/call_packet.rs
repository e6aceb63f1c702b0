//! A join or a packet of a voice call, and the plaintext of one.
#![no_main]

libfuzzer_sys::fuzz_target!(|bytes: &[u8]| tortalk_fuzz::call_packet(bytes));
