//! The cost of key chains where a round trip takes days.
//!
//! Two people part after a first exchange. A carrier or a stick then visits them in turn. Each
//! history runs with and without a timer, and so with and without key chains.

use crate::measured::quiet;
use crate::plan::{Cards, CrashPoint, Friends, Incident, Person};
use crate::rng::SimRng;
use crate::time::{DAY, MINUTE, Moment};
use crate::{Plan, TraceRetention, Violation};

/// The days on which the two write. The visits go on for as long again.
const DAYS: u64 = 10;
const CARRIER: usize = 2;

/// The route between the two people.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Courier {
    /// A mutual contact.
    Carrier,
    /// A stick.
    Stick,
}

/// One history of two people.
#[derive(Debug, Clone, Copy)]
pub struct History {
    /// Chooses the days of the texts and of the rollback.
    pub seed: u64,
    /// Their only route.
    pub courier: Courier,
    /// True if one of them puts back a copy of their profile folder that is a few days old.
    pub has_rollback: bool,
}

impl History {
    /// Returns, for each text that arrives without key chains, how many days later it arrives with
    /// them, or `None` if it does not.
    ///
    /// # Errors
    /// The first violated invariant.
    pub fn delays(self) -> Result<Vec<Option<u64>>, Violation> {
        let arrivals = |has_timer| {
            let outcome = crate::run(&self.plan(has_timer), TraceRetention::Last);
            let texts = outcome.messages.iter().filter(|text| text.written.0 > DAY);
            let days = texts.map(|text| (text.arrived.map(|at| at.0 / DAY), text.was_lost));
            let days = Vec::from_iter(days);
            outcome.violation.map_or(Ok(days), Err)
        };
        let both = arrivals(false)?.into_iter().zip(arrivals(true)?);
        // A timer alone keeps a delivered text from being sent again (ACT-24).
        let both = both.filter_map(|((plain, _), (chained, was_lost))| {
            (!was_lost).then_some((plain, chained))
        });
        let delay = |(plain, chained): (Option<u64>, Option<u64>)| {
            plain.map(|plain| chained.map(|day| day.saturating_sub(plain)))
        };
        Ok(both.filter_map(delay).collect())
    }

    /// Returns its plan.
    pub fn plan(self, has_timer: bool) -> Plan {
        let mut dice = SimRng::branch(self.seed, 69);
        let at = |day, seconds: u64| Moment(day * DAY + seconds * 1000);
        let write = |from: usize| Incident::Write { from, to: 1 - from, len: 16 };
        let mut incidents = vec![(at(0, 60), write(0)), (at(0, 60), write(1))];
        incidents.extend(has_timer.then_some((at(0, 90), Incident::Timer { who: 0, with: 1 })));
        incidents.push((at(0, 600), Incident::Move { device: 1, place: Some(1) }));
        for day in 1..=2 * DAYS {
            let (point, gone_ms) = (CrashPoint::Idle, DAY - 3 * MINUTE);
            let stop = |device| (at(day - 1, 180), Incident::Crash { device, point, gone_ms });
            incidents.extend((0..=CARRIER).map(stop));
            let visited = (day % 2) as usize;
            let place = (self.courier == Courier::Carrier).then_some(visited);
            incidents.push((at(day - 1, 600), Incident::Move { device: CARRIER, place }));
            incidents.extend(
                place.is_none().then_some((at(day, 90), Incident::Stick { device: visited })),
            );
            let writers = (0..2).filter(|_| day <= DAYS && dice.chance(600));
            incidents.extend(writers.map(|from| (at(day, 60 + from as u64), write(from))));
        }
        if self.has_rollback {
            let (device, day) = (dice.index(2), dice.between(1..=4));
            incidents.push((at(day, 3600), Incident::Backup { device }));
            incidents.push((at(day + dice.between(1..=4), 3600), Incident::Restore { device }));
        }
        incidents.sort_by_key(|(at, _)| *at);
        let friends = [(0, 1), (0, CARRIER), (1, CARRIER)];
        let friends = friends.map(|(a, b)| Friends { a, b, cards: Cards::Exchanged });
        let people = vec![Person { place: Some(0), ..Person::default() }; CARRIER + 1];
        Plan { people, incidents, ..quiet(self.seed, friends.to_vec(), at(2 * DAYS, 180).0) }
    }
}
