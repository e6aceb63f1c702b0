//! A stream of frames, split at arbitrary points.
#![no_main]

libfuzzer_sys::fuzz_target!(|bytes: &[u8]| tortalk_fuzz::frame(bytes));
