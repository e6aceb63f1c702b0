//! Test vectors for sealing and bodies (sealed.json, body.json, cancellation.json and actions.json
//! in spec/vectors), for attachments (attachments.json) and for card drops (drop.json).

mod actions;
mod attachments;
mod body;
mod draft;
mod drop;
mod forge;
mod key_chain_sender;
mod key_chains;
mod sealed;
mod signal;
mod wrapper;

use tortalk_files::FormatError;
use tortalk_seal::BodyError;
use tortalk_testkit::vectors::Verdict;

/// Maps a body error to the layer that rejects it.
pub(crate) fn body_verdict(error: BodyError) -> Verdict {
    match error {
        BodyError::Layout(_) | BodyError::NotUtf8 | BodyError::NoCard => Verdict::Decode,
        BodyError::EmptyReceipt
        | BodyError::EmptyCancellation
        | BodyError::ReceiptKind(_)
        | BodyError::Range
        | BodyError::SignalKind(_)
        | BodyError::AddressFamily(_)
        | BodyError::Lifetime(_)
        | BodyError::InnerType(_) => Verdict::Rule,
        BodyError::File(FormatError::Layout(_) | FormatError::NotUtf8(_)) => Verdict::Decode,
        BodyError::File(FormatError::TooLarge(_) | FormatError::Size | FormatError::Ranges) => {
            Verdict::Rule
        }
        other => panic!("no layer for {other:?}"),
    }
}
