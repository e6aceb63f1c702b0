//! Shrinking of failing plans.

use crate::plan::Plan;
use crate::trace::TraceRetention;
use crate::violation::Invariant;

/// Maximum number of runs spent on shrinking.
const RUNS_MAX: usize = 400;

/// Removes whatever a failing plan does not need to violate the same invariant: first large runs of
/// incidents, then single ones, then contact pairs. The result is not necessarily minimal.
pub fn smallest(plan: &Plan, invariant: Invariant) -> Plan {
    let mut search = Search { best: plan.clone(), invariant, runs: 0 };
    let mut size = search.best.incidents.len().div_ceil(2);
    while size > 0 {
        let mut from = 0;
        while from < search.best.incidents.len() {
            let mut smaller = search.best.clone();
            let to = (from + size).min(smaller.incidents.len());
            smaller.incidents.drain(from..to);
            if !search.try_plan(smaller) {
                from += size;
            }
        }
        size /= 2;
    }
    let mut at = 0;
    while at < search.best.friends.len() {
        let mut smaller = search.best.clone();
        smaller.friends.remove(at);
        if !search.try_plan(smaller) {
            at += 1;
        }
    }
    search.best
}

struct Search {
    best: Plan,
    invariant: Invariant,
    runs: usize,
}

impl Search {
    /// Runs a plan. If it violates the same invariant, keeps it as the best and returns true.
    fn try_plan(&mut self, plan: Plan) -> bool {
        self.runs += 1;
        if self.runs > RUNS_MAX {
            return false;
        }
        let violation = crate::run(&plan, TraceRetention::Last).violation;
        let same = violation.is_some_and(|violation| violation.invariant == self.invariant);
        if same {
            self.best = plan;
        }
        same
    }
}
