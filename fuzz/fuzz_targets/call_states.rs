//! A caller's packets and the user's requests, in any order.
#![no_main]

libfuzzer_sys::fuzz_target!(|bytes: &[u8]| tortalk_fuzz::call_states(bytes));
