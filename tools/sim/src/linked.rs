//! Linked devices: scripted scenes with the times that users expect, and random histories.

use crate::world::linked::{self, Script};
use crate::{Outcome, TraceRetention};

/// A scripted situation, with one relay and a round trip of 300 ms.
#[derive(Clone, Copy)]
pub struct Scene {
    /// Its name on the command line.
    pub name: &'static str,
    /// The consecutive seeds that cover all its variants.
    pub variants: u64,
    pub(crate) script: Script,
}

/// How long the users have waited for something.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
#[non_exhaustive]
pub struct Timing {
    /// What they have waited for.
    pub what: &'static str,
    /// The time until their screens showed it.
    pub took_ms: u64,
    /// The time that they allow.
    pub limit_ms: u64,
}

impl Scene {
    /// Returns the scenes whose name contains `text`.
    pub fn matching(text: &str) -> Vec<Self> {
        linked::scenes().filter(|scene| scene.name.contains(text)).collect()
    }

    /// Plays the scene.
    pub fn run(self, seed: u64, keep: TraceRetention) -> (Outcome, Vec<Timing>) {
        linked::run(self.script, seed, keep)
    }

    pub(crate) const fn new(name: &'static str, variants: u64, script: Script) -> Self {
        Self { name, variants, script }
    }
}

/// Runs the random history of a seed.
pub fn run_history(seed: u64, keep: TraceRetention) -> Outcome {
    linked::run(linked::history::play, seed, keep).0
}
