//! Requests for pieces and their answers on a link.
#![no_main]

libfuzzer_sys::fuzz_target!(|bytes: &[u8]| tortalk_fuzz::file_requests(bytes));
