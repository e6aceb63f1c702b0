//! Messages of the blob service.
#![no_main]

libfuzzer_sys::fuzz_target!(|bytes: &[u8]| tortalk_fuzz::blob_message(bytes));
