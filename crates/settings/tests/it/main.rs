//! Tests of accepted settings and of error messages.
#![allow(clippy::unwrap_used, reason = "a failed unwrap is a failed test")]

mod edit;
mod mistakes;
mod rubbish;
mod values;
