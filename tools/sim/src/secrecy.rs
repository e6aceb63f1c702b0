//! Private chats, watched by an adversary who records every envelope and copies profiles.

use core::fmt;
use core::ops::AddAssign;

use clap::ValueEnum as _;

use crate::actions::{self, Action};
use crate::life::{self, Case, Event, LifeStep, Presence, Route};
use crate::plan::{CrashPoint, Incident, Plan};
use crate::rng::SimRng;
use crate::time::{MINUTE, Moment, SECOND};

/// The adversary's attempts, which show that its failure means something.
#[derive(Debug, Clone, Copy, Default)]
pub struct Tally {
    /// Copies of profiles.
    pub copies: u64,
    /// Failed attempts on a message that was deleted before the copy.
    pub deleted: u64,
    /// Those of them that were on a text without a timer.
    pub ordinary: u64,
    /// Failed attempts on a message that was sent two round trips after the copy.
    pub later: u64,
    /// Successful attempts on other messages: those that were still stored or under way, or were
    /// sent right after the copy.
    pub opened: u64,
    /// Messages that their recipients have reported as stale.
    pub stale: u64,
}

/// Samples 10 to 24 steps in chats with a timer, with failures, carriers and a stick. In one plan
/// in three, some steps are life events.
pub fn plan(seed: u64) -> Plan {
    use Action::{Clear, DeleteOwn, DeleteTheirs, Edit, EditNew, React, Read, Reply, Retract};
    let mut dice = SimRng::branch(seed, 68);
    let (route, users) = (*dice.pick(&Route::GENERAL), if dice.chance(300) { 3 } else { 2 });
    let life_events_per_thousand = *dice.pick(&[0, 0, 120]);
    let (mut at, mut presence) = (Moment(life::FIRST_EVENT_MS), Presence::Online);
    let mut incidents = vec![(at, Incident::Eavesdrop), (at, Incident::Life(TIMER_ON))];
    for _ in 0..dice.between(10..=24) {
        let longest = *dice.pick(&[10, SECOND, 5 * SECOND, MINUTE]);
        at = at + dice.between(1..=longest);
        if dice.chance(300) {
            presence = *dice.pick(Presence::value_variants());
        }
        let event = match dice.below(10) {
            _ if dice.chance(life_events_per_thousand) => {
                Event::Life(actions::sample_life_event(&mut dice))
            }
            0..5 => Event::Action(*dice.pick(&[Reply, EditNew, Edit, React])),
            _ => Event::Action(*dice.pick(&[Read, Read, DeleteTheirs, DeleteOwn, Retract, Clear])),
        };
        let (actor, target) = (dice.index(2), dice.chance(400).then(|| dice.next()));
        let step = LifeStep { actor, contact: 1 - actor, event, presence, target };
        incidents.push((at, Incident::Life(step)));
    }
    incidents.extend(life::off_grid_incidents(seed, users, at));
    incidents.sort_by_key(|(at, _)| *at);
    actions::with_failures(seed, &mut dice, (route, users), incidents)
}

/// Returns the same steps in chats without a timer.
pub fn untimed_plan(seed: u64) -> Plan {
    let mut plan = plan(seed);
    plan.incidents.retain(|(_, it)| !matches!(it, Incident::Life(step) if *step == TIMER_ON));
    plan
}

/// Returns the plan for a case in a chat with a timer. `kill` numbers the ways to kill a node:
/// three for each commit that stores a message, an envelope or evidence.
pub fn timed(case: &Case, kill: Option<u64>) -> Plan {
    use CrashPoint::{BeforeCommit, BeforeOutput, MidOutput};
    let mut plan = Case { steps: [&[TIMER_ON], &case.steps[..]].concat(), ..*case }.plan();
    let start = Moment(life::FIRST_EVENT_MS);
    plan.incidents.insert(0, (start, Incident::Eavesdrop));
    if let Some(kill) = kill {
        let point = [BeforeCommit, BeforeOutput, MidOutput][(kill % 3) as usize];
        plan.incidents.insert(0, (start, Incident::CrashLater { commits: kill / 3, point }));
        plan.heal_at = plan.heal_at + life::FAILURES_FADE_MS;
    }
    plan
}

const TIMER_ON: LifeStep = LifeStep {
    actor: 0,
    contact: 1,
    event: Event::Action(Action::TimerOn),
    presence: Presence::Online,
    target: None,
};

impl AddAssign for Tally {
    fn add_assign(&mut self, other: Self) {
        self.copies += other.copies;
        self.deleted += other.deleted;
        self.ordinary += other.ordinary;
        self.later += other.later;
        self.opened += other.opened;
        self.stale += other.stale;
    }
}

impl fmt::Display for Tally {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let Self { copies, deleted, ordinary, later, opened, stale } = self;
        write!(
            f,
            "{copies} copies of profiles failed {deleted} times on deleted messages ({ordinary} \
             on texts without a timer) and {later} times on later ones, and succeeded {opened} \
             times on others; {stale} stale reports"
        )
    }
}
