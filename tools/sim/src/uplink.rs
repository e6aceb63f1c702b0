//! People without internet who reach their relays through a neighbour.
//!
//! Tests direct a [`Stage`]. The measurement uses the people of the [`Town`] who carry for
//! everyone, each with a relative abroad.

use core::fmt;
use core::ops::Range;

use clap::ValueEnum;

use crate::Violation;
use crate::plan::Incident;
use crate::rng::SimRng;
use crate::time::{DAY, HOUR, MINUTE, SECOND};
use crate::town::Town;
pub use crate::world::uplinks::{Conduct, Dialled, Stage};

const SLOT: u64 = 8 * HOUR;
const SLOTS_PER_DAY: usize = 3;
const DAYS: usize = 5;
/// The slots whose texts count. The first two days fill the pools, and nobody writes on the last.
const COUNTED_SLOTS: Range<usize> = 2 * SLOTS_PER_DAY..(DAYS - 1) * SLOTS_PER_DAY;
/// The people at one place, on average. They also share one relative abroad.
const PEOPLE_PER_PLACE: usize = 5;
const TEXTS_PER_PERSON_AND_DAY: usize = 2;
/// With several uplinks, the distance between two of them, in places.
const UPLINK_SPACING: usize = 4;
/// The time for which a relative is online.
const ONLINE_MS: u64 = 10 * SECOND;

/// The way in which the town is connected.
#[derive(Debug, Clone, Copy, PartialEq, Eq, ValueEnum)]
#[non_exhaustive]
pub enum Layout {
    /// One place has an uplink.
    One,
    /// Every fourth place has one.
    Several,
    /// One place has an uplink, and the others a mailbox computer. A courier visits all once a day.
    Courier,
}

/// The result of a run.
#[derive(Debug, Clone, Copy, Default)]
#[non_exhaustive]
pub struct Figures {
    /// The texts that count.
    pub texts: usize,
    /// Those that have arrived within a day.
    pub arrived: usize,
    /// Those that flooding without any limit delivers within a day.
    pub possible: usize,
    /// The size of the first uplink's pool after the last day with texts.
    pub pool_bytes: usize,
    /// The traffic of all uplinks on that day.
    pub daily_bytes: u64,
    /// The answers that the first uplink has mined on its busiest day, in bytes.
    pub mined_bytes: u64,
}

/// Devices that share a network for a minute.
struct Meeting {
    slot: usize,
    devices: Vec<usize>,
}

/// The meetings and texts of a town. The devices are the people, a relative and a computer for each
/// place, and the courier.
pub struct ConnectedTown {
    people: usize,
    uplinks: Vec<usize>,
    meetings: Vec<Meeting>,
    /// The slot, sender and recipient of each text.
    texts: Vec<(usize, usize, usize)>,
}

impl ConnectedTown {
    /// Generates a town with five people for each place. Each sends or gets two texts a day.
    pub fn generate(seed: u64, places: usize, layout: Layout) -> Self {
        let people = places * PEOPLE_PER_PLACE;
        let (computer, courier) = (|place| people + places + place, people + 2 * places);
        let spacing = if layout == Layout::Several { UPLINK_SPACING } else { places };
        let uplinks = Vec::from_iter((0..places).step_by(spacing).map(computer));
        let mut town = Self { people, uplinks, meetings: Vec::new(), texts: Vec::new() };
        for (slot, at) in Town::generate(seed, 2 * people, places, DAYS).places.iter().enumerate() {
            for place in 0..places {
                let mut devices = Vec::from_iter((0..people).filter(|one| at[2 * one] == place));
                let has_computer = layout == Layout::Courier || place % spacing == 0;
                devices.extend(has_computer.then_some(computer(place)));
                town.meetings.push(Meeting { slot, devices });
            }
            if layout == Layout::Courier && slot % SLOTS_PER_DAY == 0 {
                let visit = |place| Meeting { slot, devices: vec![computer(place), courier] };
                town.meetings.extend((0..places).chain([0]).map(visit));
            }
        }
        let mut dice = SimRng::branch(seed, 62);
        for day in (0..DAYS - 1).flat_map(|day| vec![day; people * TEXTS_PER_PERSON_AND_DAY]) {
            let (slot, person) =
                (day * SLOTS_PER_DAY + dice.index(SLOTS_PER_DAY), dice.index(people));
            let other = town.relative_of(person);
            town.texts.push(if dice.chance(500) {
                (slot, person, other)
            } else {
                (slot, other, person)
            });
        }
        town
    }

    /// Returns the figures that need no run.
    pub fn flooding(&self) -> Figures {
        let counted = self.texts.iter().filter(|(slot, ..)| COUNTED_SLOTS.contains(slot));
        let possible = counted.clone().filter(|text| self.is_possible(**text)).count();
        Figures { texts: counted.count(), possible, ..Figures::default() }
    }

    /// Runs the real engines.
    ///
    /// # Errors
    /// The first violated invariant.
    pub fn run(&self, seed: u64) -> Result<Figures, Violation> {
        let (relatives, mut figures) = (self.relatives(), self.flooding());
        let pairs = Vec::from_iter((0..self.people).map(|one| (one, self.relative_of(one))));
        let devices = relatives.end + relatives.len() + 1;
        let mut stage = Stage::new(seed, devices, &pairs)?;
        for device in (0..self.people).chain(relatives.end..devices) {
            if self.uplinks.contains(&device) {
                stage.share_internet(device, None);
            } else {
                stage.cut_off(device);
                stage.cause(Incident::UseNeighbours { device, is_on: device < self.people })?;
            }
        }
        for slot in 0..DAYS * SLOTS_PER_DAY {
            stage.wait((slot as u64 * SLOT).saturating_sub(stage.now().0))?;
            self.run_slot(&mut stage, slot)?;
            figures.mined_bytes =
                figures.mined_bytes.max(stage.usage(self.uplinks[0])?.mined_bytes);
            if slot + 1 == COUNTED_SLOTS.end {
                let pool = stage.pool(self.uplinks[0])?;
                figures.pool_bytes = pool.iter().map(|one| one.head().size()).sum();
                let today =
                    stage.dialled().iter().filter(|one| one.at.0 / DAY == stage.now().0 / DAY);
                figures.daily_bytes = today.map(|one| one.bytes).sum();
            }
        }
        let slots = stage.messages().into_iter().filter_map(|one| {
            Some(((one.written.0 / SLOT) as usize, (one.arrived?.0 / SLOT) as usize))
        });
        let is_in_time = |(written, arrived): &(usize, usize)| {
            COUNTED_SLOTS.contains(written) && arrived - written <= SLOTS_PER_DAY
        };
        figures.arrived = slots.filter(is_in_time).count();
        Ok(figures)
    }

    /// The relatives write before the meetings, and read after them.
    fn run_slot(&self, stage: &mut Stage, slot: usize) -> Result<(), Violation> {
        let write = |stage: &mut Stage, devices: &[usize]| {
            let mut texts = self.texts.iter().filter(|it| it.0 == slot && devices.contains(&it.1));
            texts.try_for_each(|&(_, from, to)| stage.write(from, to, 16))
        };
        write(stage, &Vec::from_iter(self.relatives()))?;
        stage.part_after(ONLINE_MS)?;
        for meeting in self.meetings.iter().filter(|meeting| meeting.slot == slot) {
            stage.gather(&meeting.devices)?;
            write(stage, &meeting.devices)?;
            stage.part_after(MINUTE)?;
        }
        self.relatives().try_for_each(|relative| stage.gather(&[relative]))?;
        stage.part_after(ONLINE_MS)
    }

    fn is_possible(&self, (slot, from, to): (usize, usize, usize)) -> bool {
        let ends = |user: usize| if user < self.people { vec![user] } else { self.uplinks.clone() };
        let mut holders = ends(from);
        let day = slot..=slot + SLOTS_PER_DAY;
        for Meeting { devices, .. } in self.meetings.iter().filter(|it| day.contains(&it.slot)) {
            if devices.iter().any(|device| holders.contains(device)) {
                holders.extend(devices);
            }
        }
        ends(to).iter().any(|end| holders.contains(end))
    }

    const fn relatives(&self) -> Range<usize> {
        self.people..self.relative_of(self.people)
    }

    const fn relative_of(&self, person: usize) -> usize {
        self.people + person / PEOPLE_PER_PLACE
    }
}

impl fmt::Display for Figures {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let Self { texts, arrived, .. } = self;
        let [pool, traffic, mined] =
            [self.pool_bytes as u64, self.daily_bytes, self.mined_bytes].map(|it| it as f64 / 1e6);
        write!(
            f,
            "{arrived} of {texts} texts arrived within a day; pool {pool:.1} MB; \
             per day, {traffic:.1} MB of traffic and {mined:.1} MB of answers"
        )
    }
}
