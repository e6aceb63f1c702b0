//! Tests of the store on real files: comparison with an oracle, and confidentiality at rest.

mod columns;
mod damage;
mod envelopes;
mod history;
mod lifecycle;
mod oracle;
mod order;
mod random;
mod repair_state;
mod size;
mod visible;
mod world;
mod writes;
