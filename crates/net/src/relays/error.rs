//! The failures of calls.

use std::error::Error;
use std::io;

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
