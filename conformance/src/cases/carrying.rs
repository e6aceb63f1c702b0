//! Store-and-forward (`spec/carrying.md`). Ada, Ben and Cyr are contacts of the target, and give it
//! envelopes for each other and for unknown mailboxes.

pub mod accepting;
pub mod drops;
pub mod forwarding;
