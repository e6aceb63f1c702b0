//! Command-line options.

use std::path::PathBuf;

use super::Problem;
use super::choice::CrashVariant;

pub(crate) enum Mode {
    Work(PathBuf),
    Sweep(Options),
}

/// Options for a sweep.
#[derive(Debug, Clone)]
pub(crate) struct Options {
    /// One cut in this many is checked with all variants. The others get three: all unsynced
    /// operations survive, none do, or the last is torn in two.
    pub(crate) every: usize,
    /// Number of random variants at such a cut.
    pub(crate) subsets: u64,
    /// Seed for the random variants.
    pub(crate) seed: u64,
    /// Check only this cut and variant.
    pub(crate) only: Option<(usize, CrashVariant)>,
    /// Directory in which to keep that image, as the crash left it.
    pub(crate) keep: Option<PathBuf>,
}

impl Default for Options {
    fn default() -> Self {
        Self { every: 4, subsets: 8, seed: 1, only: None, keep: None }
    }
}

impl Options {
    /// Parses `--every N --subsets N --seed N --only CUT/CHOICE --keep FOLDER`, or `--work FOLDER`.
    pub(crate) fn parse(arguments: impl Iterator<Item = String>) -> Result<Mode, Problem> {
        let mut arguments = arguments;
        let (mut options, mut work) = (Self::default(), None);
        while let Some(name) = arguments.next() {
            let value = arguments.next().ok_or_else(|| format!("{name} needs a value"))?;
            let number =
                || value.parse::<u64>().map_err(|_| format!("{name}: {value} is no number"));
            match name.as_str() {
                "--every" => options.every = usize::try_from(number()?.max(1)).unwrap_or(1),
                "--subsets" => options.subsets = number()?,
                "--seed" => options.seed = number()?,
                "--only" => {
                    let only = value
                        .split_once('/')
                        .and_then(|(cut, choice)| Some((cut.parse().ok()?, choice.parse().ok()?)));
                    let only = only.ok_or_else(|| format!("{value} is no CUT/CHOICE"))?;
                    options.only = Some(only);
                }
                "--keep" => options.keep = Some(PathBuf::from(value)),
                "--work" => work = Some(PathBuf::from(value)),
                _ => return Err(format!("there is no {name}")),
            }
        }
        Ok(match work {
            Some(folder) => Mode::Work(folder),
            None => Mode::Sweep(options),
        })
    }
}
