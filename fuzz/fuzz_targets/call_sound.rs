//! The frames of a call, in the jitter buffer and the decoder.
#![no_main]

libfuzzer_sys::fuzz_target!(|bytes: &[u8]| tortalk_fuzz::call_sound(bytes));
