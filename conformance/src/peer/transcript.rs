//! The transcript of one case's wire traffic.

use std::sync::{Arc, Mutex, PoisonError};
use std::time::{Duration, Instant};

use data_encoding::HEXLOWER;

/// Number of lines kept with all their bytes; floods need no more.
const LINES_WHOLE: usize = 1000;
/// Maximum number of lines.
const LINES_MAX: usize = 5000;
/// Maximum bytes per line after the first thousand lines.
const BYTES_LATER: usize = 256;

/// The direction of a transcript entry.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Direction {
    /// From the suite.
    Sent,
    /// From the target.
    Received,
    /// A note, without bytes.
    Note,
}

/// One line of a transcript.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Entry {
    /// Time since the case started.
    pub at: Duration,
    /// The direction.
    pub direction: Direction,
    /// A description, as far as the suite can tell.
    pub what: String,
    /// The bytes: as on the wire for a handshake message, and decrypted for a frame.
    pub bytes: Vec<u8>,
}

impl Entry {
    /// Formats the entry as one line, eliding the middle of long data.
    #[must_use]
    pub fn line(&self) -> String {
        const MOST: usize = 48;
        let arrow = match self.direction {
            Direction::Sent => "→",
            Direction::Received => "←",
            Direction::Note => "·",
        };
        let mut hex = HEXLOWER.encode(&self.bytes[..self.bytes.len().min(MOST)]);
        if self.bytes.len() > MOST {
            hex.push_str(&format!("… ({} bytes)", self.bytes.len()));
        }
        format!("{arrow} {} {hex}", self.what)
    }
}

/// A transcript that the links of a case share.
#[derive(Debug, Clone)]
pub struct Log {
    start: Instant,
    entries: Arc<Mutex<Vec<Entry>>>,
}

impl Default for Log {
    fn default() -> Self {
        Self { start: Instant::now(), entries: Arc::default() }
    }
}

impl Log {
    /// Adds a line.
    pub fn add(&self, direction: Direction, what: impl Into<String>, bytes: &[u8]) {
        let at = self.start.elapsed();
        let mut entries = self.entries.lock().unwrap_or_else(PoisonError::into_inner);
        let count = entries.len();
        if count > LINES_MAX {
            return;
        }
        if count == LINES_MAX {
            let (direction, what) = (Direction::Note, "the rest is not recorded".to_owned());
            entries.push(Entry { at, direction, what, bytes: Vec::new() });
            return;
        }
        let kept = if count < LINES_WHOLE { bytes.len() } else { BYTES_LATER.min(bytes.len()) };
        let bytes = &bytes[..kept];
        entries.push(Entry { at, direction, what: what.into(), bytes: bytes.to_vec() });
    }

    /// Returns all lines so far.
    #[must_use]
    pub fn entries(&self) -> Vec<Entry> {
        self.entries.lock().unwrap_or_else(PoisonError::into_inner).clone()
    }
}
