//! Selection of the unsynced operations that survive a crash.

use core::fmt;
use core::str::FromStr;

use tortalk_model::entropy::Entropy;

use super::disk::{OpOutcome, is_directory_op, sector_boundaries};
use super::log::Op;
use crate::Seeded;

/// One possible result of a crash. Operations are identified by their index among the pending ones.
///
/// Its text form is its command-line name, such as `without-3`.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum CrashVariant {
    /// All survive: the log is simply cut.
    All,
    /// None survive.
    Nothing,
    /// Names and lengths survive, but no data.
    Grown,
    /// All but this one survive.
    Without(usize),
    /// All but this one survive, and the file is extended for it.
    Hole(usize),
    /// Only directory operations and this one write survive.
    Only(usize),
    /// All survive, but only the first bytes of the last write.
    Head(usize),
    /// The same, and the file is extended for the rest.
    HeadGrown(usize),
    /// All survive, except the first bytes of the last write.
    Tail(usize),
    /// A random subset survives, partly torn and reordered, seeded by this number.
    Random(u64),
}

/// The category of a variant in the summary table.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum Kind {
    /// A cut between two operations, or back to the last sync.
    Cut,
    /// A partial write.
    Torn,
    /// An operation is missing although a later one survived.
    Reordered,
}

impl CrashVariant {
    /// Returns all variants for these operations, including `subsets` random ones.
    pub(crate) fn all(pending: &[&Op], subsets: u64) -> Vec<Self> {
        let mut choices = vec![Self::All, Self::Nothing];
        if pending.is_empty() {
            return choices;
        }
        choices.push(Self::Grown);
        for border in pending.last().into_iter().flat_map(|last| sector_boundaries(last)) {
            choices.extend([Self::Head(border), Self::HeadGrown(border), Self::Tail(border)]);
        }
        for (number, op) in pending.iter().enumerate() {
            choices.push(Self::Without(number));
            if matches!(op, Op::Write { .. }) {
                choices.push(Self::Hole(number));
            }
            if !is_directory_op(op) {
                choices.push(Self::Only(number));
            }
        }
        choices.extend((0..subsets).map(Self::Random));
        choices
    }

    /// Returns the few variants that are checked at every cut.
    pub(crate) fn few(pending: &[&Op]) -> Vec<Self> {
        let mut choices = vec![Self::All, Self::Nothing];
        let borders = pending.last().map(|last| sector_boundaries(last)).unwrap_or_default();
        if let Some(middle) = borders.get(borders.len() / 2) {
            choices.push(Self::HeadGrown(*middle));
        }
        choices
    }

    /// Returns the outcome of each operation, in the order they take effect. `seed` and `cut` seed
    /// the random variants.
    pub(crate) fn fates(self, pending: &[&Op], seed: u64, cut: usize) -> Vec<(usize, OpOutcome)> {
        let last = pending.len().wrapping_sub(1);
        let each = |fate: &dyn Fn(usize) -> OpOutcome| {
            pending.iter().enumerate().map(|(number, _)| (number, fate(number))).collect()
        };
        let instead = |at: usize, fate: OpOutcome| {
            each(&|number| if number == at { fate } else { OpOutcome::Whole })
        };
        match self {
            Self::All => each(&|_| OpOutcome::Whole),
            Self::Nothing => Vec::new(),
            Self::Grown => each(&|_| OpOutcome::Grown),
            Self::Without(at) => instead(at, OpOutcome::Lost),
            Self::Hole(at) => instead(at, OpOutcome::Grown),
            Self::Only(at) => each(&|number| {
                let there = number == at || is_directory_op(pending[number]);
                if there { OpOutcome::Whole } else { OpOutcome::Lost }
            }),
            Self::Head(count) => instead(last, OpOutcome::Head(count)),
            Self::HeadGrown(count) => instead(last, OpOutcome::HeadGrown(count)),
            Self::Tail(count) => instead(last, OpOutcome::Tail(count)),
            Self::Random(number) => random(pending, seed, cut, number),
        }
    }

    /// Returns its category.
    pub(crate) const fn kind(self) -> Kind {
        match self {
            Self::All | Self::Nothing | Self::Grown => Kind::Cut,
            Self::Head(_) | Self::HeadGrown(_) | Self::Tail(_) => Kind::Torn,
            Self::Without(_) | Self::Hole(_) | Self::Only(_) | Self::Random(_) => Kind::Reordered,
        }
    }
}

/// Samples a subset of the operations. Only directory operations keep their order, as on real file
/// systems.
fn random(pending: &[&Op], seed: u64, cut: usize, number: u64) -> Vec<(usize, OpOutcome)> {
    let mut seeded = Seeded::from_bytes(format!("{seed}/{cut}/{number}").as_bytes());
    let mut below = |limit: usize| {
        let drawn: [u8; 8] = seeded.bytes();
        usize::try_from(u64::from_be_bytes(drawn) % limit as u64).unwrap_or(0)
    };
    let mut fates: Vec<(usize, OpOutcome)> = Vec::with_capacity(pending.len());
    for (at, op) in pending.iter().enumerate() {
        let borders = sector_boundaries(op);
        let fate = match below(8) {
            0..4 => OpOutcome::Whole,
            4 => OpOutcome::Grown,
            5 if !borders.is_empty() => {
                let count = borders[below(borders.len())];
                [OpOutcome::Head(count), OpOutcome::HeadGrown(count), OpOutcome::Tail(count)]
                    [below(3)]
            }
            _ => OpOutcome::Lost,
        };
        // Directory operations have no length.
        let named = if fate == OpOutcome::Grown { OpOutcome::Whole } else { fate };
        fates.push((at, if is_directory_op(op) { named } else { fate }));
    }
    if number % 2 == 1 {
        let writes: Vec<usize> =
            (0..pending.len()).filter(|at| !is_directory_op(pending[*at])).collect();
        for i in (1..writes.len()).rev() {
            fates.swap(writes[i], writes[below(i + 1)]);
        }
    }
    fates
}

const WORDS: [&str; 7] = ["without", "hole", "only", "head", "head-grown", "tail", "random"];

impl fmt::Display for CrashVariant {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::All => f.write_str("all"),
            Self::Nothing => f.write_str("nothing"),
            Self::Grown => f.write_str("grown"),
            Self::Without(number) => write!(f, "{}-{number}", WORDS[0]),
            Self::Hole(number) => write!(f, "{}-{number}", WORDS[1]),
            Self::Only(number) => write!(f, "{}-{number}", WORDS[2]),
            Self::Head(count) => write!(f, "{}-{count}", WORDS[3]),
            Self::HeadGrown(count) => write!(f, "{}-{count}", WORDS[4]),
            Self::Tail(count) => write!(f, "{}-{count}", WORDS[5]),
            Self::Random(number) => write!(f, "{}-{number}", WORDS[6]),
        }
    }
}

impl FromStr for CrashVariant {
    type Err = String;

    fn from_str(text: &str) -> Result<Self, String> {
        let unknown = || format!("there is no choice {text}");
        match text {
            "all" => return Ok(Self::All),
            "nothing" => return Ok(Self::Nothing),
            "grown" => return Ok(Self::Grown),
            _ => {}
        }
        let (word, number) = text.rsplit_once('-').ok_or_else(unknown)?;
        let count: usize = number.parse().map_err(|_| unknown())?;
        let word = WORDS.iter().position(|known| *known == word).ok_or_else(unknown)?;
        Ok(match word {
            0 => Self::Without(count),
            1 => Self::Hole(count),
            2 => Self::Only(count),
            3 => Self::Head(count),
            4 => Self::HeadGrown(count),
            5 => Self::Tail(count),
            _ => Self::Random(count as u64),
        })
    }
}

#[cfg(test)]
mod tests;
