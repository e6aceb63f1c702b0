//! The stored form of a call's outcome, of which the user's devices keep the greatest
//! (spec/calls.md, section 4).

use tortalk_api::protocol::{CallOutcome, CallResult};

/// The outcomes in the order of their codes, from 1.
const CODES: [CallOutcome; 12] = [
    CallOutcome::Missed,
    CallOutcome::NotReached,
    CallOutcome::NoAnswer,
    CallOutcome::Cancelled,
    CallOutcome::Unavailable,
    CallOutcome::Busy,
    CallOutcome::NoBridge,
    CallOutcome::Crossed,
    CallOutcome::Elsewhere,
    CallOutcome::Declined,
    CallOutcome::Answered,
    CallOutcome::Lost,
];

/// Encodes a result as the revision of an edit.
pub fn to_revision(result: CallResult) -> u64 {
    let code = CODES.iter().zip(1..).find(|(outcome, _)| **outcome == result.outcome);
    code.map_or(0, |(_, code): (_, u64)| code << 32) | u64::from(result.seconds)
}

/// Decodes a revision. An unknown code is [`CallOutcome::Other`].
pub fn from_revision(revision: u64) -> CallResult {
    let outcome = CODES.iter().zip(1..).find(|(_, code)| revision >> 32 == *code);
    CallResult::new(outcome.map_or(CallOutcome::Other, |(outcome, _)| *outcome), revision as u32)
}
