//! Tests of the store on real files: comparison with an oracle, and confidentiality at rest.

mod actions;
mod attachments;
mod avatars;
mod columns;
mod consent;
mod damage;
mod deletion;
mod envelopes;
mod group_usage;
mod history;
mod key_chains;
mod lifecycle;
mod oracle;
mod order;
mod random;
mod repair_state;
mod schema4;
mod size;
mod stale_rows;
mod upgrade;
mod visible;
mod world;
mod writes;
