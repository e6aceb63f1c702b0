//! Voice calls: scripted scenes with the times that users expect, and random histories.

use crate::linked::Scene;
use crate::world::linked::{self, calls};
use crate::{Outcome, TraceRetention};

/// Returns the scenes whose name contains `text`.
pub fn scenes_matching(text: &str) -> Vec<Scene> {
    calls::scenes::ALL.iter().filter(|scene| scene.name.contains(text)).copied().collect()
}

/// Runs the random history of a seed.
pub fn run_history(seed: u64, keep: TraceRetention) -> Outcome {
    linked::run(calls::history::play, seed, keep).0
}
