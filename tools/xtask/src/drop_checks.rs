//! `cargo xtask drop-checks`: verifies that a requirement's test fails when its check is removed.
//!
//! A check is an `if` directly below a `req:` tag. A copy of the tree is built in which each
//! requirement's checks can be switched off at run time. One of the tests tagged with the same id
//! must pass with the checks, and fail without them.

mod scratch;
pub(crate) mod sites;

use std::collections::{BTreeMap, BTreeSet};
use std::process::ExitCode;

use crate::parallel::in_parallel;
use crate::repo::{self, Tree};
use crate::report::{Outcome, Report};
use crate::trace::{Id, Target, Test, Trace};
use scratch::{Scratch, TestRun};
use sites::Site;

#[derive(clap::Args)]
pub(crate) struct Options {
    /// Seed for sampling requirements
    #[arg(long, default_value_t = 1)]
    seed: u64,
    /// Number of requirements to sample
    #[arg(long, default_value_t = 10)]
    count: usize,
    /// Use these requirements instead of a sample
    #[arg(long, num_args = 1.., value_name = "ID", conflicts_with = "all")]
    id: Vec<Id>,
    /// Use every requirement that has a check and a test
    #[arg(long)]
    all: bool,
    /// List the eligible requirements and exit
    #[arg(long)]
    list: bool,
    /// Number of requirements to try in parallel; more than one needs Linux and root
    #[arg(long, default_value_t = 1, value_parser = clap::value_parser!(u8).range(1..))]
    jobs: u8,
}

/// A requirement whose check can be removed, with the tests that should detect it.
struct Candidate {
    sites: BTreeSet<Site>,
    tests: BTreeSet<Test>,
}

pub(crate) fn run(options: &Options) -> Outcome {
    let root = repo::root()?;
    let tree = Tree::load(&root)?;
    let candidates = candidates(&tree);
    if options.list {
        for (id, candidate) in &candidates {
            println!("{id}: {} | {}", format_sites(&candidate.sites), names(&candidate.tests));
        }
        println!("{} requirements have a check and a test", candidates.len());
        return Ok(ExitCode::SUCCESS);
    }
    let drawn = choose(&candidates, options)?;
    // With a switch for every check, another sample needs no new build.
    let scratch = Scratch::prepare(&root, &tree, checks(&candidates), options.jobs > 1)?;
    println!("| id | check | test | verdict |");
    println!("|----|-------|------|---------|");
    let detections = in_parallel(&drawn, options.jobs.into(), |(id, candidate)| -> Outcome<bool> {
        let (noticed, test, text) = judge(&scratch, id, candidate)?.describe(&candidate.tests);
        println!("| {id} | {} | {test} | {text} |", format_sites(&candidate.sites));
        Ok(noticed)
    });
    let mut survivors = 0;
    for noticed in detections {
        survivors += usize::from(!noticed?);
    }
    println!("{} checks removed, {} detected", drawn.len(), drawn.len() - survivors);
    Ok(if survivors == 0 { ExitCode::SUCCESS } else { ExitCode::FAILURE })
}

/// The test result with a check removed.
enum Verdict {
    /// This test failed, as expected.
    Fails(String),
    Passes,
    TimesOut,
    /// This test fails, hangs or is missing even with the check in place.
    FailsAlready(String),
}

impl Verdict {
    /// Returns whether the removal was detected, the test names, and a label for the table.
    fn describe(self, tests: &BTreeSet<Test>) -> (bool, String, &'static str) {
        match self {
            Self::Fails(test) => (true, test, "fails without the check"),
            Self::Passes => (false, names(tests), "PASSES WITHOUT IT"),
            Self::TimesOut => (false, names(tests), "times out without the check"),
            Self::FailsAlready(test) => (false, test, "fails even with the check"),
        }
    }
}

fn candidates(tree: &Tree) -> BTreeMap<Id, Candidate> {
    // Problems with tags are reported by `trace`.
    let trace = Trace::collect(tree, &mut Report::default());
    let mut found = BTreeMap::new();
    for (id, links) in trace.links() {
        let marks = links.code.iter().filter(|(path, _)| path.ends_with(".rs"));
        let sites: BTreeSet<Site> =
            marks.filter_map(|(path, line)| sites::check_below_tag(tree, path, *line)).collect();
        let runners = links.vectors.values().flat_map(|vectors| &vectors.runners);
        let mut tests: BTreeSet<Test> = links.tests.iter().chain(runners).cloned().collect();
        tests.retain(|test| !matches!(test.target, crate::trace::Target::Browser(_)));
        if !sites.is_empty() && !tests.is_empty() {
            found.insert(id.clone(), Candidate { sites, tests });
        }
    }
    found
}

fn choose<'a>(
    candidates: &'a BTreeMap<Id, Candidate>,
    options: &Options,
) -> Outcome<Vec<(&'a Id, &'a Candidate)>> {
    let mut all: Vec<_> = candidates.iter().collect();
    if options.all {
        return Ok(all);
    }
    if !options.id.is_empty() {
        let pick = |id: &Id| {
            candidates.get_key_value(id).ok_or_else(|| {
                format!("{id} has no `if` directly below its `req:` tag, or no test")
            })
        };
        return options.id.iter().map(pick).collect();
    }
    shuffle(&mut all, options.seed);
    if all.len() < options.count {
        eprintln!("only {} requirements have a check and a test", all.len());
    }
    all.truncate(options.count);
    Ok(all)
}

fn checks(candidates: &BTreeMap<Id, Candidate>) -> impl Iterator<Item = (&Id, &Site)> {
    candidates.iter().flat_map(|(id, candidate)| candidate.sites.iter().map(move |site| (id, site)))
}

/// Fisher-Yates shuffle driven by SplitMix64, so the order is stable across platforms and versions.
pub(crate) fn shuffle<T>(items: &mut [T], seed: u64) {
    let mut state = seed;
    for end in (1..items.len()).rev() {
        state = state.wrapping_add(0x9e37_79b9_7f4a_7c15);
        let mut z = state;
        z = (z ^ (z >> 30)).wrapping_mul(0xbf58_476d_1ce4_e5b9);
        z = (z ^ (z >> 27)).wrapping_mul(0x94d0_49bb_1331_11eb);
        z ^= z >> 31;
        let bound = u64::try_from(end + 1).expect("a length fits in 64 bits");
        let other = usize::try_from(z % bound).expect("below a length");
        items.swap(end, other);
    }
}

/// Runs a candidate's tests without its checks until one fails, and then that test with them.
fn judge(scratch: &Scratch, id: &Id, candidate: &Candidate) -> Outcome<Verdict> {
    let mut tests = Vec::from_iter(&candidate.tests);
    // The quickest come first: unit tests, and last whole targets.
    tests.sort_by_key(|test| (test.name.is_none(), test.target != Target::Library));
    let mut verdict = Verdict::Passes;
    for test in tests {
        match scratch.run(Some(id), test)? {
            TestRun::Passes => {}
            TestRun::TimesOut => verdict = Verdict::TimesOut,
            TestRun::Missing => return Ok(Verdict::FailsAlready(test.to_string())),
            TestRun::Fails(name) => {
                let failed = Test { name: name.or_else(|| test.name.clone()), ..test.clone() };
                return Ok(match scratch.run(None, &failed)? {
                    TestRun::Passes => Verdict::Fails(failed.to_string()),
                    _ => Verdict::FailsAlready(failed.to_string()),
                });
            }
        }
    }
    Ok(verdict)
}

fn format_sites(sites: &BTreeSet<Site>) -> String {
    sites.iter().map(Site::to_string).collect::<Vec<_>>().join(", ")
}

fn names(tests: &BTreeSet<Test>) -> String {
    tests.iter().map(Test::to_string).collect::<Vec<_>>().join(", ")
}

#[cfg(test)]
mod tests;
