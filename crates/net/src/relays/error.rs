//! Classifies failed calls.

use std::error::Error;
use std::io;

use tonic::{Code, Status};
use tortalk_mesh::relay::RelayDown;

use super::EngineGone;

/// The reason a task ended its connection.
pub(super) enum Fault {
    Down(RelayDown),
    EngineGone,
}

impl From<RelayDown> for Fault {
    fn from(why: RelayDown) -> Self {
        Self::Down(why)
    }
}

impl From<EngineGone> for Fault {
    fn from(_: EngineGone) -> Self {
        Self::EngineGone
    }
}

/// Maps a malformed relay message to a protocol error.
pub(super) fn malformed(_: tortalk_rpc::BodyError) -> Fault {
    Fault::Down(RelayDown::Protocol)
}

/// Classifies an error status received after the relay has proved its key.
pub(super) fn of_status(status: &Status) -> RelayDown {
    match status.code() {
        // Our own decoding error. Transport errors have a source.
        Code::Internal if status.source().is_none() => RelayDown::Protocol,
        Code::InvalidArgument
        | Code::FailedPrecondition
        | Code::Unauthenticated
        | Code::Unimplemented
        | Code::OutOfRange
        | Code::PermissionDenied => RelayDown::Protocol,
        _ => RelayDown::Unreachable,
    }
}

/// Classifies an error status received before the relay has proved its key, when the server may
/// speak any protocol.
pub(super) fn of_first_status(status: &Status) -> RelayDown {
    match status.code() {
        Code::Unavailable | Code::ResourceExhausted | Code::DeadlineExceeded => {
            RelayDown::Unreachable
        }
        _ if broke(status) => RelayDown::Unreachable,
        _ => RelayDown::Protocol,
    }
}

/// Returns true if the error was caused by an I/O failure.
pub(super) fn broke(error: &(dyn Error + 'static)) -> bool {
    let mut next = Some(error);
    while let Some(error) = next {
        if error.downcast_ref::<io::Error>().is_some() {
            return true;
        }
        next = error.source();
    }
    false
}
