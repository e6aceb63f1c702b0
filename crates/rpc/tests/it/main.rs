//! Integration tests of the messages and their conversions.

mod blobs;
mod convert;
mod laws;
