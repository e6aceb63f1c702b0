//! Packets of groups, with their events and member cards.
#![no_main]

libfuzzer_sys::fuzz_target!(|bytes: &[u8]| tortalk_fuzz::group_packet(bytes));
