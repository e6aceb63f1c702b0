//! The HTTP/2 preface with which a client asks a relay for the large window.
#![no_main]

libfuzzer_sys::fuzz_target!(|bytes: &[u8]| tortalk_fuzz::preface(bytes));
