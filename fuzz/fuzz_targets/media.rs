//! A media worker's reply, a picture or a voice message.
#![no_main]

libfuzzer_sys::fuzz_target!(|bytes: &[u8]| tortalk_fuzz::media(bytes));
