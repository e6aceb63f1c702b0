//! Replies from Tor's SOCKS port.
#![no_main]

libfuzzer_sys::fuzz_target!(|bytes: &[u8]| tortalk_fuzz::socks_reply(bytes));
