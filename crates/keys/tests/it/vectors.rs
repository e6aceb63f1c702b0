//! Test vectors for spec/identity.md. `UPDATE_VECTORS=1` regenerates them.

mod card;
mod edge;
mod invite;
mod proof;
mod raw_card;
mod recovery;
mod relay;
