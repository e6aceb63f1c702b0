//! Scenarios with long absences, wrong clocks, restored relays and network changes. They measure
//! how long messages stall while a route is available ([`crate::StallTimes`]).
//!
//! All incidents are realistic, and no party lies or loses bytes, so every message that can move
//! must do so promptly.

use crate::measured::quiet;
use crate::plan::{Cards, CrashPoint, Friends, Incident, Person, Plan, RelayLoss, StallPolicy};
use crate::rng::SimRng;
use crate::time::{DAY, HOUR, MINUTE, Moment, SECOND, START};

/// Settling time after the last incident.
const SETTLE_TIME: u64 = 30 * MINUTE;

/// The kind of scenario.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, clap::ValueEnum)]
pub enum Scenario {
    /// Users are offline for up to 90 days.
    Absences,
    /// The clocks of users and relays are wrong and later corrected.
    Clocks,
    /// Relays restart with an older or empty database, or after an outage.
    Relays,
    /// Addresses and networks change, links break, devices sleep.
    Networks,
}

impl Scenario {
    /// All scenarios, in the order they are run.
    pub const ALL: [Self; 4] = [Self::Absences, Self::Clocks, Self::Relays, Self::Networks];

    /// Returns its command-line name.
    pub const fn name(self) -> &'static str {
        match self {
            Self::Absences => "absences",
            Self::Clocks => "clocks",
            Self::Relays => "relays",
            Self::Networks => "networks",
        }
    }

    /// Generates the plan for a seed.
    pub fn plan(self, seed: u64) -> Plan {
        let mut dice = SimRng::branch(seed, 20 + self as u64);
        let count = 2 + dice.index(2);
        let length = match self {
            Self::Absences => *dice.pick(&[DAY, 10 * DAY, 45 * DAY, 91 * DAY]),
            Self::Clocks | Self::Relays => *dice.pick(&[6 * HOUR, DAY, 3 * DAY]),
            Self::Networks => 6 * HOUR,
        };
        let mut told = ScenarioBuilder { dice, count, length, incidents: Vec::new() };
        let texts = told.dice.between(6..=16);
        match self {
            Self::Absences => told.absences(length - HOUR),
            Self::Clocks => told.clocks(),
            Self::Relays => told.relay(),
            Self::Networks => told.networks(),
        }
        told.texts(texts);
        let ScenarioBuilder { mut incidents, .. } = told;
        incidents.sort_by_key(|(at, _)| *at);
        // The users start either in one shared network or each in their own.
        let place = |index| if self == Self::Networks { 0 } else { index };
        let person =
            |index| Person { place: Some(place(index)), relays: vec![0], ..Person::default() };
        let friends = (1..count).flat_map(|b| (0..b).map(move |a| (a, b)));
        let friends = friends.map(|(a, b)| Friends { a, b, cards: Cards::Exchanged });
        Plan {
            people: (0..count).map(person).collect(),
            relays: 1,
            incidents,
            waits: StallPolicy::Enforced,
            ..quiet(seed, friends.collect(), length + SETTLE_TIME)
        }
    }
}

struct ScenarioBuilder {
    dice: SimRng,
    count: usize,
    length: u64,
    incidents: Vec<(Moment, Incident)>,
}

impl ScenarioBuilder {
    fn texts(&mut self, count: u64) {
        for _ in 0..count {
            let from = self.dice.index(self.count);
            let to = (from + 1 + self.dice.index(self.count - 1)) % self.count;
            let at = self.moment();
            self.add(at, Incident::Write { from, to, len: 80 });
        }
    }

    /// Takes each user offline once or twice, for up to `longest`.
    fn absences(&mut self, longest: u64) {
        for device in 0..self.count {
            let mut from = MINUTE;
            for _ in 0..=self.dice.index(2) {
                from += self.dice.below(self.length / 4);
                let most = longest.min(self.length.saturating_sub(from));
                let gone_ms = self.dice.between(MINUTE..=most.max(MINUTE));
                self.add(from, Incident::Crash { device, point: CrashPoint::Idle, gone_ms });
                from += gone_ms;
            }
        }
    }

    fn clocks(&mut self) {
        let device = self.dice.index(self.count);
        for _ in 0..=self.dice.index(2) {
            let (at, offset_ms) = (self.moment(), self.offset_ms());
            self.add(at, Incident::Clock { device, offset_ms });
            let right = at + self.random_duration();
            self.add(right, Incident::Clock { device, offset_ms: 0 });
        }
        if self.dice.chance(500) {
            let (relay, at, offset_ms) = (0, self.moment(), self.offset_ms());
            self.add(at, Incident::RelayClock { relay, offset_ms });
            let right = at + self.random_duration();
            self.add(right, Incident::RelayClock { relay, offset_ms: 0 });
            if self.dice.chance(500) {
                self.restart(right);
            }
        }
        if self.dice.chance(700) {
            self.absences(6 * HOUR);
        }
    }

    fn relay(&mut self) {
        for _ in 0..=self.dice.index(2) {
            let at = self.moment();
            match self.dice.below(3) {
                0 => {
                    let what = RelayLoss::Since(self.dice.between(MINUTE..=self.length));
                    self.add(at, Incident::RelayLoses { relay: 0, what });
                }
                1 => self.add(at, Incident::RelayLoses { relay: 0, what: RelayLoss::All }),
                _ => self.restart(at),
            }
        }
        if self.dice.chance(700) {
            self.absences(DAY);
        }
    }

    fn restart(&mut self, at: u64) {
        self.add(at, Incident::Relay { relay: 0, is_up: false });
        let back = at + self.random_duration();
        self.add(back, Incident::Relay { relay: 0, is_up: true });
    }

    fn networks(&mut self) {
        for _ in 0..self.dice.between(2..=12) {
            let (device, at) = (self.dice.index(self.count), self.moment());
            match self.dice.below(5) {
                0 => self.add(at, Incident::NewAddress { device }),
                1 => {
                    let place = Some(self.dice.index(2));
                    self.add(at, Incident::Move { device, place });
                }
                2 => {
                    // Unplug the network and plug it in again.
                    self.add(at, Incident::Move { device, place: None });
                    let back = at + self.random_duration();
                    self.add(back, Incident::Move { device, place: Some(0) });
                }
                3 => {
                    let (ms, counted) = (self.random_duration(), self.dice.chance(500));
                    self.add(at, Incident::Sleep { device, ms, counted });
                }
                _ => {
                    let (nth, after) = (self.dice.next(), 0);
                    self.add(at, Incident::Cut { nth, after });
                }
            }
        }
    }

    /// Adds an incident, clamping its time to the end of the plan.
    fn add(&mut self, at: u64, what: Incident) {
        self.incidents.push((Moment(at.min(self.length)), what));
    }

    fn moment(&mut self) -> u64 {
        self.dice.between(MINUTE..=self.length)
    }

    fn random_duration(&mut self) -> u64 {
        let most = *self.dice.pick(&[5 * SECOND, 2 * MINUTE, HOUR, 9 * HOUR]);
        self.dice.between(SECOND..=most)
    }

    /// Samples a clock error: one or two hours (a wrong time zone), up to 90 days in either
    /// direction, or a clock that was never set.
    fn offset_ms(&mut self) -> i64 {
        let most = *self.dice.pick(&[2 * HOUR, DAY, 90 * DAY, START.0]);
        if most == START.0 {
            return -i64::try_from(most).unwrap_or(i64::MAX);
        }
        let offset = i64::try_from(self.dice.between(HOUR..=most)).unwrap_or(0);
        if self.dice.chance(500) { offset } else { -offset }
    }
}
