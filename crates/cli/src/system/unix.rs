//! The terminal, key by key.

use std::io;

use rustix::event::{PollFd, PollFlags, poll};
use rustix::termios::{LocalModes, OptionalActions, Termios, tcgetattr, tcgetwinsize, tcsetattr};
use tokio::signal::unix::{Signal, SignalKind, signal};

use super::{tell, unheard};
use crate::exit::Failure;

/// Ends when nobody can read standard output any more: the program that started
/// this one is gone, and may never have an event written to it that would tell.
pub(crate) async fn reader_gone() {
    let gone = tokio::task::spawn_blocking(|| {
        let stdout = std::io::stdout();
        let mut watched = [PollFd::new(&stdout, PollFlags::empty())];
        // A file is always there, so this waits as long as the process lives.
        while poll(&mut watched, None).is_ok_and(|found| found == 0) {}
    });
    // The thread cannot crash; if it cannot be had, nobody is waited for.
    if gone.await.is_err() {
        std::future::pending().await
    }
}

/// Tells when the terminal has another size.
#[derive(Debug)]
pub(crate) struct Resized(Signal);

impl Resized {
    pub(crate) fn listen() -> Result<Self, Failure> {
        signal(SignalKind::window_change()).map(Self).map_err(|error| unheard(&error))
    }

    pub(crate) async fn next(&mut self) {
        self.0.recv().await;
    }
}

/// How wide the terminal is, where that is known.
pub(crate) fn columns() -> Option<usize> {
    let columns = tcgetwinsize(io::stdout()).ok()?.ws_col;
    (columns > 0).then(|| columns.into())
}

/// Keys come one by one, and a pasted text is marked as such. Everything is as
/// before when this is dropped.
#[derive(Debug)]
pub(crate) struct RawTerminal {
    before: Termios,
}

impl RawTerminal {
    pub(crate) fn enter() -> Result<Self, Failure> {
        let failed = |error: rustix::io::Errno| {
            Failure::world(format!("cannot set up the terminal ({error}): use `tortalk send`"))
        };
        let before = tcgetattr(io::stdin()).map_err(failed)?;
        let mut raw = before.clone();
        raw.local_modes &=
            !(LocalModes::ICANON | LocalModes::ECHO | LocalModes::ISIG | LocalModes::IEXTEN);
        tcsetattr(io::stdin(), OptionalActions::Now, &raw).map_err(failed)?;
        let terminal = Self { before };
        tell("\x1b[?2004h");
        Ok(terminal)
    }

    /// Columns and rows.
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
        tell("\x1b[?2004l");
        // A terminal that is gone needs no mending.
        let _gone = tcsetattr(io::stdin(), OptionalActions::Now, &self.before);
    }
}
