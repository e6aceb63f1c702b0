//! The event trace: one line per event, hashed incrementally, with the tail retained.

use core::fmt::{self, Write as _};
use std::collections::VecDeque;

use tortalk_model::hash;

use crate::time::Moment;

const LABEL: &[u8] = b"tortalk-sim/trace\0";
/// Number of trailing lines kept for a report.
const LAST: usize = 50;

/// A log with one line per event.
///
/// Two runs of the same seed produce identical text, and therefore the same hash.
#[derive(Debug, Default)]
pub(crate) struct Trace {
    hash: [u8; 32],
    lines: u64,
    last: VecDeque<String>,
    /// The full text, if requested.
    whole: Option<String>,
}

impl Trace {
    pub(crate) fn new(keep: TraceRetention) -> Self {
        let whole = match keep {
            TraceRetention::Last => None,
            TraceRetention::Whole => Some(String::new()),
        };
        Self { whole, ..Self::default() }
    }

    pub(crate) fn record(&mut self, at: Moment, line: fmt::Arguments<'_>) {
        let mut text = if self.last.len() >= LAST {
            self.last.pop_front().unwrap_or_default()
        } else {
            String::new()
        };
        text.clear();
        write!(text, "{at} {line}").expect("a string takes all");
        self.hash = hash::labelled(LABEL, &[&self.hash, text.as_bytes()]);
        self.lines += 1;
        if let Some(whole) = &mut self.whole {
            whole.push_str(&text);
            whole.push('\n');
        }
        self.last.push_back(text);
    }

    /// Returns the hash of all lines as 16 hex digits, which is enough to tell runs apart.
    pub(crate) fn hash(&self) -> String {
        self.hash[..8].iter().map(|byte| format!("{byte:02x}")).collect()
    }

    pub(crate) const fn lines(&self) -> u64 {
        self.lines
    }

    pub(crate) fn last(&self) -> Vec<String> {
        self.last.iter().cloned().collect()
    }

    pub(crate) fn take_whole(&mut self) -> Option<String> {
        self.whole.take()
    }
}

/// The amount of a trace to retain.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Default)]
pub enum TraceRetention {
    /// Its hash and its last lines.
    #[default]
    Last,
    /// The full trace.
    Whole,
}
