//! The Windows console as a terminal.

use std::io;
use std::time::Duration;

use crossterm_winapi::{ConsoleMode, Handle, ScreenBuffer};

use super::write_control_sequence;
use crate::exit::Failure;

/// Delivers special keys as terminal sequences (`ENABLE_VIRTUAL_TERMINAL_INPUT`).
const KEYS: u32 = 0x0200;
/// Enables terminal output sequences (`ENABLE_PROCESSED_OUTPUT`, `ENABLE_WRAP_AT_EOL_OUTPUT`,
/// `ENABLE_VIRTUAL_TERMINAL_PROCESSING`).
const SEQUENCES: u32 = 0x0001 | 0x0002 | 0x0004;
/// Polling interval for the console size.
const POLL_INTERVAL: Duration = Duration::from_millis(250);

/// Never completes: a closed pipe is only detected on the next write.
pub(crate) async fn reader_gone() {
    std::future::pending().await
}

/// Reports console resizes by polling, because the OS does not signal them.
#[derive(Debug)]
pub(crate) struct Resized(Option<(usize, usize)>);

impl Resized {
    pub(crate) fn listen() -> Result<Self, Failure> {
        Ok(Self(size()))
    }

    pub(crate) async fn next(&mut self) {
        while size() == self.0 {
            tokio::time::sleep(POLL_INTERVAL).await;
        }
        self.0 = size();
    }
}

/// Returns the console's width, if known.
pub(crate) fn columns() -> Option<usize> {
    size().map(|(columns, _)| columns)
}

fn size() -> Option<(usize, usize)> {
    let size = ScreenBuffer::current().ok()?.info().ok()?.terminal_size();
    Some((usize::try_from(size.width).ok()? + 1, usize::try_from(size.height).ok()? + 1))
}

/// Enables raw input and bracketed paste, and restores the console on drop.
#[derive(Debug)]
pub(crate) struct RawTerminal {
    before: [(ConsoleMode, u32); 2],
}

impl RawTerminal {
    pub(crate) fn enter() -> Result<Self, Failure> {
        let changed = || {
            let consoles = [Handle::current_in_handle()?, Handle::current_out_handle()?];
            let [keys, screen] = consoles.map(ConsoleMode::from);
            let before = [(keys.mode()?, keys), (screen.mode()?, screen)];
            for ((_, console), mode) in before.iter().zip([KEYS, SEQUENCES]) {
                console.set_mode(mode)?;
            }
            io::Result::Ok(Self { before: before.map(|(mode, console)| (console, mode)) })
        };
        let terminal = changed().map_err(|error| {
            Failure::environment(format!("cannot set up the console ({error}): use `tortalk send`"))
        })?;
        write_control_sequence("\x1b[?2004h");
        Ok(terminal)
    }

    /// Returns the number of columns and rows.
    pub(crate) fn size(&self) -> (usize, usize) {
        size().unwrap_or((80, 24))
    }
}

impl Drop for RawTerminal {
    fn drop(&mut self) {
        write_control_sequence("\x1b[?2004l");
        for (console, mode) in &self.before {
            // A console that is gone needs no restoring.
            let _gone = console.set_mode(*mode);
        }
    }
}
