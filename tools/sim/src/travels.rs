//! People without a relay who move between networks for months.
//!
//! Each day, every device runs for a few minutes at one place. The outcome is compared with what
//! flooding over the same meetings would deliver and cost.

use core::fmt;

use tortalk_mesh::DeliveryState;

use crate::measured::quiet;
use crate::plan::{Cards, CrashPoint, Friends, Incident, Person};
use crate::rng::SimRng;
use crate::time::{DAY, MINUTE, Moment};
use crate::{Plan, TraceRetention, Violation};

/// The most carriers on a path that counts.
const CARRIERS_MAX: usize = 5;
/// The life of an envelope, within which a path has to be complete.
const PATH_DAYS: usize = 14;
/// The size of an envelope with a short text.
const ENVELOPE_BYTES: u64 = 1481;

/// Who is where on each day, and who writes to whom.
#[derive(Debug, Clone, Default)]
pub struct Travels {
    /// The pairs of contacts.
    pub contacts: Vec<(usize, usize)>,
    /// For each day, the place of each person.
    pub places: Vec<Vec<usize>>,
    /// The day, sender and recipient of each text.
    pub texts: Vec<(usize, usize, usize)>,
}

/// The result of one or more runs.
#[derive(Debug, Clone, Copy, Default)]
pub struct Tally {
    /// Texts with a time-ordered path through at most five carriers.
    pub possible: u64,
    /// Those of them that arrived.
    pub arrived: u64,
    /// Those of them whose receipt came back.
    pub confirmed: u64,
    text_bytes: u64,
    flood_bytes: u64,
    link_bytes: u64,
}

impl Travels {
    /// Generates 90 days in a ring of six villages of four people. Everyone knows their own
    /// village, two people in the next one and one person further away, and visits a neighbouring
    /// village on one day in five.
    pub fn villages(seed: u64) -> Self {
        const VILLAGES: usize = 6;
        const SIZE: usize = 4;
        const PEOPLE: usize = VILLAGES * SIZE;
        let (mut dice, mut travels, mut distant) =
            (SimRng::branch(seed, 60), Self::default(), Vec::new());
        for person in 0..PEOPLE {
            let home = person / SIZE;
            travels.contacts.extend((home * SIZE..person).map(|other| (other, person)));
            for distance in [1, 1, 2 + dice.index(2)] {
                let other = (home + distance) % VILLAGES * SIZE + dice.index(SIZE);
                distant.push((person.min(other), person.max(other)));
            }
        }
        distant.sort_unstable();
        distant.dedup();
        for day in 0..90 {
            let place = |person| {
                let step = if dice.chance(200) { *dice.pick(&[1, VILLAGES - 1]) } else { 0 };
                (person / SIZE + step) % VILLAGES
            };
            travels.places.push((0..PEOPLE).map(place).collect());
            for _ in 0..if day < 90 - PATH_DAYS { 2 } else { 0 } {
                let &(a, b) = dice.pick(&distant);
                travels.texts.push(if dice.chance(500) { (day, a, b) } else { (day, b, a) });
            }
        }
        travels.contacts.extend(distant);
        travels
    }

    /// Runs the travels and adds their result to `tally`.
    ///
    /// # Errors
    /// The first violated invariant.
    pub fn run(&self, seed: u64, tally: &mut Tally) -> Result<(), Violation> {
        let outcome = crate::run(&self.plan(seed), TraceRetention::Last);
        outcome.violation.map_or(Ok(()), Err)?;
        for message in &outcome.messages {
            let carriers =
                self.flood((message.written.0 / DAY) as usize - 1, message.from, message.to);
            tally.flood_bytes += (carriers.iter().flatten().count() as u64 - 1) * ENVELOPE_BYTES;
            if carriers[message.to].is_some() {
                tally.possible += 1;
                tally.arrived += u64::from(message.arrived.is_some());
                tally.confirmed += u64::from(message.state == DeliveryState::Delivered);
            }
        }
        tally.text_bytes += outcome.figures.message_bytes;
        tally.link_bytes += outcome.figures.bytes;
        Ok(())
    }

    fn plan(&self, seed: u64) -> Plan {
        let at = |day: usize, minute| Moment(day as u64 * DAY + minute * MINUTE);
        let mut incidents = Vec::new();
        for (day, places) in self.places.iter().enumerate() {
            for (device, place) in places.iter().enumerate() {
                incidents.push((
                    at(day, 3),
                    Incident::Crash { device, point: CrashPoint::Idle, gone_ms: DAY - 3 * MINUTE },
                ));
                incidents.push((at(day, 60), Incident::Move { device, place: Some(*place) }));
            }
        }
        incidents.extend(
            self.texts
                .iter()
                .map(|&(day, from, to)| (at(day + 1, 1), Incident::Write { from, to, len: 16 })),
        );
        incidents.sort_by_key(|(at, _)| *at);
        let friends = self.contacts.iter().map(|&(a, b)| Friends { a, b, cards: Cards::Exchanged });
        let people = self.places[0].iter().map(|_| Person { place: None, ..Person::default() });
        Plan {
            people: people.collect(),
            incidents,
            ..quiet(seed, friends.collect(), at(self.places.len(), 3).0)
        }
    }

    /// Returns the fewest hops with which flooding between contacts reaches each person.
    fn flood(&self, day: usize, from: usize, to: usize) -> Vec<Option<usize>> {
        let mut hops = vec![None; self.places[0].len()];
        hops[from] = Some(0);
        for places in self.places.iter().skip(day).take(PATH_DAYS) {
            for hop in 0..=CARRIERS_MAX {
                for (a, b) in self.contacts.iter().flat_map(|&(a, b)| [(a, b), (b, a)]) {
                    if places[a] == places[b]
                        && a != to
                        && hops[a] == Some(hop)
                        && (hop < CARRIERS_MAX || b == to)
                        && hops[b].is_none_or(|known| known > hop)
                    {
                        hops[b] = Some(hop + 1);
                    }
                }
            }
        }
        hops
    }
}

impl fmt::Display for Tally {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let Self { possible, arrived, confirmed, .. } = self;
        let share = 100.0 * *arrived as f64 / *possible as f64;
        let [texts, flood, all] =
            [self.text_bytes, self.flood_bytes, self.link_bytes].map(|bytes| bytes as f64 / 1e6);
        writeln!(
            f,
            "{arrived} of {possible} texts with a path arrived ({share:.1} %), \
             {confirmed} confirmed"
        )?;
        write!(
            f,
            "copies of texts: {texts:.1} MB, flooding: {flood:.1} MB, all frames: {all:.1} MB"
        )
    }
}
