//! Fragments and their acknowledgements on a link.
#![no_main]

libfuzzer_sys::fuzz_target!(|bytes: &[u8]| tortalk_fuzz::fragments(bytes));
