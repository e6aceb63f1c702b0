//! Test vectors and properties of errands and answers.

mod forging;
mod laws;
mod vectors;
