//! Classifies failed calls.

use std::error::Error;
use std::io;

use tonic::{Code, Status};
use tortalk_mesh::relay_io::RelayDown;

use super::EngineGone;

/// The reason a task ended its connection.
pub(super) enum RelayTaskError {
    Down(RelayDown),
    EngineGone,
}

impl From<RelayDown> for RelayTaskError {
    fn from(why: RelayDown) -> Self {
        Self::Down(why)
    }
}

impl From<EngineGone> for RelayTaskError {
    fn from(_: EngineGone) -> Self {
        Self::EngineGone
    }
}

/// Maps a malformed relay message to a protocol error.
pub(super) fn malformed(_: tortalk_rpc::BodyError) -> RelayTaskError {
    RelayTaskError::Down(RelayDown::Protocol)
}

/// Classifies an error status received after the relay has proved its key.
pub(super) fn classify_status(status: &Status) -> RelayDown {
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
pub(super) fn classify_unauthenticated_status(status: &Status) -> RelayDown {
    match status.code() {
        Code::Unavailable | Code::ResourceExhausted | Code::DeadlineExceeded => {
            RelayDown::Unreachable
        }
        _ if is_io_error(status) => RelayDown::Unreachable,
        _ => RelayDown::Protocol,
    }
}

/// Returns true if the error was caused by an I/O failure.
pub(super) fn is_io_error(error: &(dyn Error + 'static)) -> bool {
    let mut next = Some(error);
    while let Some(error) = next {
        if error.downcast_ref::<io::Error>().is_some() {
            return true;
        }
        next = error.source();
    }
    false
}
