//! A linking code, a link request or an invite with a suffix.
#![no_main]

libfuzzer_sys::fuzz_target!(|bytes: &[u8]| tortalk_fuzz::device_text(bytes));
