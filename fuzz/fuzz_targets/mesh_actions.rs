//! One state machine under replies, actions, deletions and timers from both sides.
#![no_main]

libfuzzer_sys::fuzz_target!(|bytes: &[u8]| tortalk_fuzz::mesh_actions(bytes));
