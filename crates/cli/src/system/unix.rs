//! The Unix terminal.

use std::io;

use rustix::event::{PollFd, PollFlags, poll};
use rustix::termios::{LocalModes, OptionalActions, Termios, tcgetattr, tcgetwinsize, tcsetattr};
use tokio::signal::unix::{Signal, SignalKind, signal};

use super::{signal_handler_failure, write_control_sequence};
use crate::exit::Failure;

/// Completes when stdout has no reader any more. The parent process is then gone, and there may
/// never be another write to reveal that.
pub(crate) async fn reader_gone() {
    let gone = tokio::task::spawn_blocking(|| {
        let stdout = std::io::stdout();
        let mut watched = [PollFd::new(&stdout, PollFlags::empty())];
        // A regular file never hangs up, so then this blocks for the life of the process.
        while poll(&mut watched, None).is_ok_and(|found| found == 0) {}
    });
    // The thread cannot panic. If it cannot be spawned, never complete.
    if gone.await.is_err() {
        std::future::pending().await
    }
}

/// Reports terminal resizes.
#[derive(Debug)]
pub(crate) struct Resized(Signal);

impl Resized {
    pub(crate) fn listen() -> Result<Self, Failure> {
        signal(SignalKind::window_change())
            .map(Self)
            .map_err(|error| signal_handler_failure(&error))
    }

    pub(crate) async fn next(&mut self) {
        self.0.recv().await;
    }
}

/// Returns the terminal's width, if known.
pub(crate) fn columns() -> Option<usize> {
    let columns = tcgetwinsize(io::stdout()).ok()?.ws_col;
    (columns > 0).then(|| columns.into())
}

/// Enables raw input and bracketed paste, and restores the terminal on drop.
#[derive(Debug)]
pub(crate) struct RawTerminal {
    before: Termios,
}

impl RawTerminal {
    pub(crate) fn enter() -> Result<Self, Failure> {
        let failed = |error: rustix::io::Errno| {
            Failure::environment(format!(
                "cannot set up the terminal ({error}): use `tortalk send`"
            ))
        };
        let before = tcgetattr(io::stdin()).map_err(failed)?;
        let mut raw = before.clone();
        raw.local_modes &=
            !(LocalModes::ICANON | LocalModes::ECHO | LocalModes::ISIG | LocalModes::IEXTEN);
        tcsetattr(io::stdin(), OptionalActions::Now, &raw).map_err(failed)?;
        let terminal = Self { before };
        write_control_sequence("\x1b[?2004h");
        Ok(terminal)
    }

    /// Returns the number of columns and rows.
    pub(crate) fn size(&self) -> (usize, usize) {
        match tcgetwinsize(io::stdout()) {
            Ok(size) if size.ws_col > 0 && size.ws_row > 0 => {
                (size.ws_col.into(), size.ws_row.into())
            }
            _ => (80, 24),
        }
    }
}

impl Drop for RawTerminal {
    fn drop(&mut self) {
        write_control_sequence("\x1b[?2004l");
        // A terminal that is gone needs no restoring.
        let _gone = tcsetattr(io::stdin(), OptionalActions::Now, &self.before);
    }
}
