//! Prints how many texts key chains delay on slow routes.

use std::sync::Mutex;

use tortalk_sim::slow_routes::{Courier, History};

use crate::{Arguments, for_each_seed, lock};

/// Returns true if no invariant was violated, and only a rollback has cost anything.
pub(crate) fn run(arguments: &Arguments) -> bool {
    let mut has_passed = true;
    for courier in [Courier::Carrier, Courier::Stick] {
        for has_rollback in [false, true] {
            let results = Mutex::new(Vec::new());
            for_each_seed(arguments, |seed| {
                let delays = History { seed, courier, has_rollback }.delays();
                lock(&results).push((seed, delays));
                true
            });
            let (mut all, mut seeds) = (Vec::new(), Vec::new());
            for (seed, result) in lock(&results).drain(..) {
                has_passed &= result.is_ok();
                let delays = result.inspect_err(|why| println!("seed {seed}: {why}"));
                let delays = delays.unwrap_or_default();
                seeds.extend(delays.iter().any(|days| *days != Some(0)).then_some(seed));
                all.extend(delays);
            }
            seeds.sort_unstable();
            has_passed &= has_rollback || seeds.is_empty();
            println!(
                "{courier:?}, {} a rollback: of {} texts, {} arrive later and {} never; \
                 seeds {seeds:?}",
                if has_rollback { "with" } else { "without" },
                all.len(),
                all.iter().filter(|days| **days > Some(0)).count(),
                all.iter().filter(|days| days.is_none()).count(),
            );
        }
    }
    has_passed
}
