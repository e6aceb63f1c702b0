//! The record at the start of a blob's file at a relay.
#![no_main]

libfuzzer_sys::fuzz_target!(|bytes: &[u8]| tortalk_fuzz::blob_record(bytes));
