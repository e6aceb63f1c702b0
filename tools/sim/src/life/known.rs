//! The list of runs that are known to fail.

use std::collections::BTreeMap;

use crate::Outcome;

/// The runs that are known to fail, from `tools/sim/known-failures.txt`. The list may only shrink.
///
/// Each line holds the name of a run (a case, or `seed-N`) and the invariant that it violates. A
/// line that starts with `#` is a comment.
#[derive(Debug, Default)]
pub struct KnownFailures {
    invariants: BTreeMap<String, String>,
}

impl KnownFailures {
    /// The path of the list in the source tree.
    pub const PATH: &str = concat!(env!("CARGO_MANIFEST_DIR"), "/known-failures.txt");

    /// Parses the list.
    pub fn parse(text: &str) -> Self {
        let entries = text.lines().filter(|line| !line.starts_with('#'));
        let entries = entries.filter_map(|line| line.split_once(' '));
        Self { invariants: entries.map(|(run, what)| (run.to_owned(), what.to_owned())).collect() }
    }

    /// Returns true if a run passed and is not listed, or failed exactly as listed.
    pub fn expects(&self, run: &str, outcome: &Outcome) -> bool {
        let violated = outcome.violation.as_ref().map(|violation| violation.invariant.name());
        self.invariants.get(run).map(String::as_str) == violated
    }
}
