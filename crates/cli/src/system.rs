//! Platform-specific code: signals and the terminal.

use std::io::{self, Write as _};

use crate::exit::Failure;

#[cfg(unix)]
mod unix;
#[cfg(windows)]
mod windows;

#[cfg(unix)]
pub(crate) use unix::{RawTerminal, Resized, columns, reader_gone};
#[cfg(windows)]
pub(crate) use windows::{RawTerminal, Resized, columns, reader_gone};

/// Returns a future that completes on a termination signal.
pub(crate) fn stop_signal() -> Result<impl Future<Output = ()>, Failure> {
    tortalk_client::system::stop_signal().map_err(|error| signal_handler_failure(&error))
}

fn signal_handler_failure(error: &io::Error) -> Failure {
    Failure::environment(format!("cannot install signal handlers ({error})"))
}

/// Writes a control sequence to the terminal, ignoring errors if it is gone.
fn write_control_sequence(sequence: &str) {
    let mut stdout = io::stdout().lock();
    let _gone = stdout.write_all(sequence.as_bytes()).and_then(|()| stdout.flush());
}
