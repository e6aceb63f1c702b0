//! Test vectors and property tests of frames, and the lints of `proto/`.

mod laws;
mod proto_lint;
mod vectors;
