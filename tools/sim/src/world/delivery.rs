//! Runs a cell of the delivery table.
//!
//! `stories` and `organising` decide what the users do, and `meetings` who can reach whom. `record`
//! notes both, and works out what must have arrived where. `screens` compares that with what the
//! users see, and `advice` follows the remedies of a chat. None of them reads the state of the
//! protocol.

mod advice;
mod calls;
mod linking;
mod meetings;
mod organising;
mod record;
mod screens;
mod stories;
mod users;

use std::collections::{BTreeMap, BTreeSet};

use tortalk_keys::recovery::Code;

use super::World;
use crate::delivery::{Cell, Chat, Route, Situation, Variation};
use crate::measured::quiet;
use crate::plan::{Person, WireKind};
use crate::rng::SimRng;
use crate::time::Moment;
use crate::{Invariant, Outcome, TraceRetention, Violation};
use advice::Outage;
use record::{ItemId, Record, Users};
use screens::Screen;
use users::Intent;

/// The user who owns the group, or sends the contact request.
const OWNER: usize = 0;

/// One run of a cell.
struct Trial {
    world: World,
    cell: Cell,
    variation: Variation,
    dice: SimRng,
    /// The number of users. The device after theirs is the carrier.
    people: usize,
    /// The user to whom the situation happens.
    actor: usize,
    /// The way between the users now, if there is one.
    route: Option<Route>,
    record: Record,
    /// The actions that each user takes as soon as their screen allows.
    intents: Vec<Vec<Intent>>,
    screens: Vec<Screen>,
    /// The user of each identity, also of earlier ones.
    identities: BTreeMap<String, usize>,
    /// The pairs who can connect through Tor, in both orders.
    acquainted: BTreeSet<(usize, usize)>,
    recovery_code: Option<Code>,
    /// The selector of the group, once it exists.
    group: Option<String>,
    /// The messages that a group refuses because their key was reported stolen, with their readers.
    refused: BTreeMap<ItemId, Users>,
    /// The user who has blocked or removed another, and that other.
    blocked: Option<(usize, usize)>,
    /// True until they take it back.
    is_blocking: bool,
    /// The state of the networks whenever there is no route.
    outage: Outage,
    /// A user who stays offline.
    absent: Option<usize>,
    /// False while the time that a delivery takes is not checked.
    is_timed: bool,
    failures: Vec<Violation>,
}

/// The reason why a story does not go on.
enum Stop {
    /// This user lacks an item that could have reached them.
    Late(ItemId, usize),
    Failed(Violation),
}

impl From<Violation> for Stop {
    fn from(violation: Violation) -> Self {
        Self::Failed(violation)
    }
}

type Step<T = ()> = Result<T, Stop>;

pub(crate) fn run(cell: Cell, seed: u64, keep: TraceRetention) -> (Outcome, Vec<Violation>) {
    let number = (cell.route as u64 * 8 + cell.situation as u64) * 2 + cell.chat as u64;
    let (variation, mut dice) = (Variation::of(seed), SimRng::branch(seed, 10_000 + number));
    let people = match (cell.chat, cell.situation) {
        (Chat::Private, _) => 2,
        (Chat::Group, Situation::FirstContact) => 4 + usize::from(dice.chance(250)),
        (Chat::Group, _) => 3,
    };
    let (actor, mut plan) = (dice.index(people), quiet(dice.next(), Vec::new(), 0));
    (plan.wire, plan.beacons_lost) = (WireKind::Bytes, 0);
    if variation.is_slow {
        plan.latency_ms = (140, 160);
    }
    // People who lose their only relay have to exchange invites, for which both need the internet.
    let needs_second = (cell.route, cell.situation) == (Route::Uplink, Situation::RelayLoss);
    if cell.route.has_relays() || cell.situation == Situation::RelayLoss {
        plan.relays = 1 + usize::from(needs_second || cell.route.has_relays() && dice.chance(500));
    }
    let person = |user: usize| Person {
        place: Some(0),
        tor: cell.route == Route::Tor && user < people,
        relays: Vec::from_iter(
            (plan.relays > 0 && user < people).then(|| usize::from(user == actor) % plan.relays),
        ),
        ..Person::default()
    };
    plan.people = (0..=people + usize::from(cell.route == Route::Courier)).map(person).collect();
    let mut world = match World::new(&plan, keep) {
        Ok(world) => world,
        Err(broken) => {
            let violation = broken.into_violation(Moment(0), None);
            return (Outcome::setup_failed(&plan, violation.clone()), vec![violation]);
        }
    };
    world.devices.iter_mut().for_each(|device| device.reports_network = true);
    if cell.chat == Chat::Private {
        world.enable_calls();
    }
    world.record_trace(format_args!("--- {cell}, {people} people, actor n{actor}, {variation:?}"));
    let mut trial = Trial {
        identities: (0..people).map(|user| (world.identity_text(user), user)).collect(),
        world,
        cell,
        variation,
        dice,
        people,
        actor,
        route: Some(Route::Lan),
        record: Record::new(people, cell.chat),
        intents: vec![Vec::new(); people],
        screens: (0..people).map(|_| Screen::default()).collect(),
        acquainted: BTreeSet::new(),
        recovery_code: None,
        group: None,
        refused: BTreeMap::new(),
        blocked: None,
        is_blocking: false,
        outage: Outage::FarApart,
        absent: None,
        is_timed: true,
        failures: Vec::new(),
    };
    let mut result = trial.tell_story();
    if let Err(Stop::Late(item, reader)) = result {
        result = trial.judge_late(item, reader);
    }
    if let Err(Stop::Failed(violation)) = result {
        trial.failures.push(violation);
    }
    (trial.world.outcome(trial.failures.first().cloned()), trial.failures)
}

impl Trial {
    /// Tells an item that is only late from one that never arrives.
    fn judge_late(&mut self, item: ItemId, reader: usize) -> Step {
        let (due, what) = (self.world.now, self.record.describe(item));
        self.trace(format_args!("n{reader} lacks {what}"));
        let has_arrived = self.wait_patiently(|trial| trial.shows(reader, item))?;
        let (invariant, fate) = match has_arrived {
            true => {
                (Invariant::Prompt, format!("is there {} later", Moment(self.world.now.since(due))))
            }
            false => (Invariant::Complete, "never arrives".to_owned()),
        };
        Err(self.failure(reader, invariant, format!("{what} was due at {due}, and {fate}")))
    }

    fn failure(&self, user: usize, invariant: Invariant, seen: String) -> Stop {
        Stop::Failed(self.world.violation(user, invariant, seen))
    }

    /// Records a failure after which the story can go on.
    fn note_failure(&mut self, user: usize, invariant: Invariant, seen: String) {
        if self.failures.iter().all(|failure| failure.invariant != invariant) {
            self.trace(format_args!("n{user}: {seen}"));
            self.failures.push(self.world.violation(user, invariant, seen));
        }
    }

    fn trace(&mut self, line: core::fmt::Arguments<'_>) {
        self.world.record_trace(format_args!("--- {line}"));
    }

    fn selector(&self) -> String {
        self.group.clone().unwrap_or_default()
    }

    const fn carrier(&self) -> usize {
        self.people
    }

    /// Returns the carrier who visits a user. A courier's two neighbourhoods each have their own.
    fn carrier_of(&self, user: usize) -> usize {
        self.carrier() + if self.route == Some(Route::Courier) { user % 2 } else { 0 }
    }
}

impl World {
    pub(super) fn identity_text(&self, device: usize) -> String {
        let device = &self.devices[device];
        device.acts_for.unwrap_or_else(|| device.identity()).to_string()
    }
}
