//! The body of a device message, with its items.
#![no_main]

libfuzzer_sys::fuzz_target!(|bytes: &[u8]| tortalk_fuzz::device_message(bytes));
