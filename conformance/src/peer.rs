//! A scripted link peer that can deviate from the protocol in named ways.

mod answer;
mod codec;
mod deviation;
mod dial;
mod link;
pub(crate) mod odd_signatures;
mod transcript;

pub use answer::{ResponderProgress, answer};
pub use codec::{CASE_LOG, Codec};
pub use deviation::Deviation;
pub use dial::{InitiatorProgress, LinkPlan, dial, dial_over, second_message};
pub(crate) use dial::{add_order, any_signature_of_neutral as signature_of_neutral};
pub use link::{HANDSHAKE_ATTEMPTS, Link, LinkState, ReadError};
pub use transcript::{Direction, Entry, Log};
