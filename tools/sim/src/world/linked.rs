//! Runs the scenes and the histories of linked devices.
//!
//! `users` has what people do and `screens` what they see, both through the requests of a front
//! end. `watch` checks every event and envelope. `scenes`, `company`, `losses` and `guards` are the
//! scripts, and `history` draws one from a seed. `calls` has the same for voice calls.

pub(crate) mod calls;
mod company;
mod guards;
pub(crate) mod history;
mod losses;
mod scenes;
mod screens;
mod users;
mod watch;

use std::collections::BTreeMap;
use std::rc::Rc;

use super::World;
use crate::linked::{Scene, Timing};
use crate::measured::quiet;
use crate::plan::WireKind;
use crate::rng::SimRng;
use crate::time::{HOUR, Moment, SECOND};
use crate::{Invariant, Outcome, TraceRetention, Violation};
use screens::Screen;
pub(super) use watch::Watch;

/// The people. Each has the number of their main device.
const ALICE: usize = 0;
const BOB: usize = 1;
const CAROL: usize = 2;
/// The time between two looks at the screens.
const GLANCE_MS: u64 = 100;
/// The time after which something late counts as missing. It spans the timed retries.
const PATIENCE_MS: u64 = 3 * HOUR;

/// One run: people with their devices, each in a network of its own, and one relay.
pub(crate) struct Stage {
    world: World,
    seed: u64,
    dice: SimRng,
    /// The person of each device.
    owners: Vec<usize>,
    /// The linked devices that their users have not given up.
    linked: Vec<usize>,
    /// The person of each identity, also of earlier ones.
    identities: BTreeMap<String, usize>,
    screens: BTreeMap<usize, Rc<Screen>>,
    texts: usize,
    timings: Vec<Timing>,
    /// What was late. The run goes on after it.
    late: Vec<Violation>,
}

type Step<T = ()> = Result<T, Violation>;
pub(crate) type Script = fn(&mut Stage) -> Step;
/// What a screen still lacks, with its device.
type Lack = Option<(usize, String)>;

pub(crate) fn scenes() -> impl Iterator<Item = Scene> {
    [scenes::ALL, company::ALL, losses::ALL, guards::ALL].into_iter().flatten().copied()
}

pub(crate) fn run(script: Script, seed: u64, keep: TraceRetention) -> (Outcome, Vec<Timing>) {
    let mut plan = quiet(seed, Vec::new(), 0);
    (plan.wire, plan.beacons_lost) = (WireKind::Bytes, 0);
    (plan.relays, plan.latency_ms) = (1, (140, 160));
    let mut world = match World::new(&plan, keep) {
        Ok(world) => world,
        Err(broken) => {
            let violation = broken.into_violation(Moment(0), None);
            return (Outcome::setup_failed(&plan, violation), Vec::new());
        }
    };
    world.watch = Some(Watch::default());
    let (owners, linked, identities, screens, texts, timings, late) = Default::default();
    let dice = SimRng::branch(seed, 11_000);
    let mut stage =
        Stage { world, seed, dice, owners, linked, identities, screens, texts, timings, late };
    let end = script(&mut stage).and_then(|()| stage.check_hidden()).err();
    let violation = stage.late.into_iter().chain(end).reduce(|first, next| Violation {
        seen: format!("{}\n  then {next}", first.seen),
        ..first
    });
    (stage.world.outcome(violation), stage.timings)
}

impl Stage {
    /// Waits until nothing is lacking, which must be so within `limit_s` seconds from now.
    fn within(
        &mut self,
        limit_s: u64,
        what: &'static str,
        mut lack: impl FnMut(&mut Self) -> Step<Lack>,
    ) -> Step {
        let (start, limit_ms, mut late) = (self.world.now, limit_s * SECOND, None);
        while let Some(lacking) = lack(self)? {
            let waited = self.world.now.since(start);
            if waited > limit_ms + PATIENCE_MS {
                let seen = format!("{what}: {}, for good", lacking.1);
                return Err(self.world.violation(lacking.0, Invariant::Complete, seen));
            }
            if waited >= limit_ms && late.is_none() {
                self.trace(format_args!("{what}: n{} is late: {}", lacking.0, lacking.1));
                late = Some(lacking);
            }
            self.wait(if late.is_some() { GLANCE_MS + waited / 4 } else { GLANCE_MS })?;
        }
        let took_ms = self.world.now.since(start);
        self.timings.push(Timing { what, took_ms, limit_ms });
        if let Some((device, lacking)) = late {
            let seen = format!("{what}: {lacking} after {limit_s} s, until {}", Moment(took_ms));
            self.late.push(self.world.violation(device, Invariant::Prompt, seen));
        }
        Ok(())
    }

    fn ensure(&self, holds: bool, device: usize, otherwise: &str) -> Step {
        if holds { Ok(()) } else { Err(self.world.violation(device, Invariant::Truth, otherwise)) }
    }

    fn wait(&mut self, ms: u64) -> Step {
        self.world.run_until(self.world.now + ms)
    }

    fn trace(&mut self, line: core::fmt::Arguments<'_>) {
        self.world.record_trace(format_args!("--- {line}"));
    }

    fn watch(&mut self) -> &mut Watch {
        self.world.watch.get_or_insert_default()
    }

    /// Returns a person's main device and their linked ones.
    fn devices_of(&self, person: usize) -> Vec<usize> {
        let linked = self.linked.iter().copied().filter(|device| self.owners[*device] == person);
        [person].into_iter().chain(linked).collect()
    }

    /// Returns the devices of these people that run.
    fn running(&self, people: &[usize]) -> Vec<usize> {
        let all = people.iter().flat_map(|person| self.devices_of(*person));
        all.filter(|device| self.world.devices[*device].is_on()).collect()
    }

    fn people(&self) -> Vec<usize> {
        (0..self.owners.len()).filter(|device| self.owners[*device] == *device).collect()
    }
}

/// Names what a device lacks, unless `holds`.
fn lack_unless(holds: bool, device: usize, lacking: impl Into<String>) -> Lack {
    (!holds).then(|| (device, lacking.into()))
}
