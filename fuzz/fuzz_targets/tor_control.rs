//! Output of Tor's control port.
#![no_main]

libfuzzer_sys::fuzz_target!(|bytes: &[u8]| tortalk_fuzz::tor_control(bytes));
