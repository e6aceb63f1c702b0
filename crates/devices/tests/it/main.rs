//! Test vectors of linked devices, and tests of the outbox and of parts.

mod outbox;
mod parts;
mod vectors;
