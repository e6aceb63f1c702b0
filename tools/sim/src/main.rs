//! `tortalk-sim`: runs simulations and reports violated invariants. It is a development tool and is
//! never shipped.
//!
//! Exit codes: 0 no violation, 1 violation, 2 usage error.
#![forbid(unsafe_code)]

mod delivery_report;
mod group_secrecy_report;
mod life_report;
mod linked_report;
mod slow_routes_report;
mod stall_report;
mod table;
mod town_report;

use std::io::Write as _;
use std::ops::Range;
use std::process::ExitCode;
use std::sync::Mutex;
use std::sync::atomic::{AtomicU64, Ordering};
use std::time::Instant;

use clap::{ArgGroup, Parser};
use tortalk_sim::groups::History;
use tortalk_sim::life::Case;
use tortalk_sim::scenarios::Scenario;
use tortalk_sim::time::MINUTE;
use tortalk_sim::travels::{Tally, Travels};
use tortalk_sim::{Outcome, Plan, TraceRetention, calls, linked, measured, shrink, swarm};

use life_report::Run;

#[derive(Parser)]
#[command(
    name = "tortalk-sim",
    about = "Simulate many nodes on the real engine, in virtual time",
    // Options that a script appends override ours.
    args_override_self = true,
    group(ArgGroup::new("one").args(["seed", "case"])),
    group(ArgGroup::new("mode")
        .args(["table", "waits", "life", "pairs", "case", "travels", "town", "groups"])
        .args(["slow_routes", "delivery", "joins", "group_secrecy", "devices", "device_histories"])
        .args(["uplink_town", "calls", "call_scenes"]))
)]
struct Arguments {
    /// Number of seeds
    #[arg(long, value_name = "N", default_value_t = 300)]
    seeds: u64,
    /// First seed
    #[arg(long, value_name = "S", default_value_t = 1)]
    from: u64,
    /// Run only this seed
    #[arg(long, value_name = "S")]
    seed: Option<u64>,
    /// Print the full trace of the seed or case
    #[arg(long, requires = "one")]
    trace: bool,
    /// Search for a smaller plan that fails in the same way
    #[arg(long, requires = "one")]
    shrink: bool,
    /// Print measurements for LAN, village and relay scenarios instead of injecting failures
    #[arg(long, conflicts_with_all = ["trace", "shrink", "seeds", "from"])]
    table: bool,
    /// Measure how long messages stall although a path is available, in one scenario or all:
    /// long absences, wrong clocks, restored relays and network changes
    #[arg(long, value_enum, value_name = "STORY")]
    waits: Option<Option<Scenario>>,
    /// Sample life events from the seeds: changes of keys, backups, relays and contacts
    #[arg(long)]
    life: bool,
    /// Run 90 days of people who move between networks without a relay
    #[arg(long)]
    travels: bool,
    /// Run a town of 200 people without internet, and write a plot of delivery to this SVG file
    #[arg(long, value_name = "FILE")]
    town: Option<std::path::PathBuf>,
    /// With --town: also run it with carriers that withhold wrappers, and under two floods
    #[arg(long, requires = "town")]
    hostile: bool,
    /// Measure how many texts reach and leave the town through uplinks
    #[arg(long, value_enum, value_name = "LAYOUT")]
    uplink_town: Option<tortalk_sim::uplink::Layout>,
    /// With --uplink-town: the number of places, each with five people
    #[arg(long, value_name = "N", default_value_t = 20, requires = "uplink_town")]
    #[arg(value_parser = clap::value_parser!(u8).range(3..=30))]
    places: u8,
    /// Sample histories of a group, with partitions, failures, life events and hostile members
    #[arg(long)]
    groups: bool,
    /// Measure what it costs when this many people come together in a group by its link
    #[arg(long, value_name = "N")]
    joins: Option<usize>,
    /// Check what users expect in every cell of the delivery table, or in those whose name contains
    /// this text, such as group/stick
    #[arg(long, value_name = "TEXT", conflicts_with_all = ["shrink", "actions"])]
    delivery: Option<Option<String>>,
    /// Play the scenes of linked devices, or those whose name contains this text
    #[arg(long, value_name = "TEXT", conflicts_with_all = ["shrink", "actions"])]
    devices: Option<Option<String>>,
    /// Sample histories of people with linked devices, with crashes and life events
    #[arg(long, conflicts_with_all = ["shrink", "actions"])]
    device_histories: bool,
    /// Sample histories of voice calls, with failures, linked devices and life events
    #[arg(long, conflicts_with_all = ["shrink", "actions"])]
    calls: bool,
    /// Play the scenes of voice calls, or those whose name contains this text
    #[arg(long, value_name = "TEXT", conflicts_with_all = ["shrink", "actions"])]
    call_scenes: Option<Option<String>>,
    /// Sample message actions from the seeds, mixed with life events and failures. With --pairs:
    /// run the pairs that have an action
    #[arg(long, conflicts_with_all = ["table", "waits", "life", "case"])]
    actions: bool,
    /// Sample file transfers from the seeds, mixed with message actions, life events and failures
    #[arg(long, conflicts_with_all = ["mode", "actions"])]
    files: bool,
    /// Sample attempts at direct links from the seeds, mixed with life events and failures
    #[arg(long, conflicts_with_all = ["mode", "actions", "files"])]
    direct: bool,
    /// Sample private chats, with an adversary who records envelopes and copies profiles
    #[arg(long, conflicts_with_all = ["mode", "actions", "files", "direct"])]
    secrecy: bool,
    /// With --secrecy: only the chats without a timer. Otherwise --seeds runs each with and without
    #[arg(long, requires = "secrecy")]
    untimed: bool,
    /// Sample only the part of --secrecy that is about groups
    #[arg(long, conflicts_with = "shrink")]
    group_secrecy: bool,
    /// Compare delivery by carrier and by stick with and without key chains
    #[arg(long, conflicts_with = "seed")]
    slow_routes: bool,
    /// With --pairs or --case: set a timer first, and add that adversary
    #[arg(long)]
    timed: bool,
    /// With --pairs --timed: repeat each case with a kill at each commit, or with every Nth kill
    #[arg(long, value_name = "N", requires_all = ["timed", "pairs"], num_args = 0..=1)]
    #[arg(default_missing_value = "1")]
    kills: Option<std::num::NonZeroU64>,
    /// With --case --timed: the number of one such kill
    #[arg(long, value_name = "N", requires_all = ["timed", "case"])]
    kill: Option<u64>,
    /// Run every ordered pair of life events, or the cases whose name contains this text
    #[arg(long, value_name = "TEXT", conflicts_with_all = ["seed", "seeds", "from"])]
    pairs: Option<Option<String>>,
    /// With --pairs: take triples of life events instead
    #[arg(long, requires = "pairs", conflicts_with = "actions")]
    triples: bool,
    /// Run one sequence of events, such as relay/bob:new-invite:online/alice:stolen:alone
    #[arg(long, value_name = "CASE")]
    case: Option<Case>,
    /// With --life, --actions, --files, --direct, --pairs or --delivery: run this many
    #[arg(long, value_name = "N")]
    sample: Option<usize>,
    /// Seed that chooses the sample
    #[arg(long, value_name = "S", default_value_t = 1, requires = "sample")]
    sample_seed: u64,
    /// Number of parallel simulations; one per core by default
    #[arg(long, value_name = "N")]
    jobs: Option<usize>,
}

impl Arguments {
    const fn seed_range(&self) -> Range<u64> {
        self.from..self.from.saturating_add(self.seeds)
    }

    /// Returns the single run with life events that was requested, if any.
    fn life_run(&self) -> Option<Run> {
        let seed = self.seed.filter(|_| self.has_life_seeds()).map(|seed| self.run_of(seed));
        seed.or_else(|| self.case.clone().map(|case| self.run_of_case(case)))
    }

    const fn run_of_case(&self, case: Case) -> Run {
        if self.timed { Run::Timed(case, self.kill) } else { Run::Case(case) }
    }

    const fn has_life_seeds(&self) -> bool {
        self.life || self.actions || self.files || self.direct || self.secrecy
    }

    const fn run_of(&self, seed: u64) -> Run {
        match (self.files, self.actions) {
            _ if self.untimed => Run::UntimedSeed(seed),
            _ if self.secrecy => Run::SecrecySeed(seed),
            _ if self.direct => Run::DirectSeed(seed),
            (true, _) => Run::FileSeed(seed),
            (_, true) => Run::ActionSeed(seed),
            _ => Run::Seed(seed),
        }
    }
}

fn main() -> ExitCode {
    let arguments = Arguments::parse();
    let held = match (arguments.life_run(), arguments.seed) {
        (Some(run), _) => run_one(&run.plan(), &run.options(), &arguments),
        _ if let Some(text) = &arguments.delivery => {
            delivery_report::run(&arguments, text.as_deref().unwrap_or_default())
        }
        _ if let Some(text) = &arguments.devices => {
            let scenes = linked::Scene::matching(text.as_deref().unwrap_or_default());
            linked_report::run_scenes(&arguments, "--devices", &scenes)
        }
        _ if arguments.device_histories => {
            linked_report::run_histories(&arguments, "--device-histories", linked::run_history)
        }
        _ if let Some(text) = &arguments.call_scenes => {
            let scenes = calls::scenes_matching(text.as_deref().unwrap_or_default());
            linked_report::run_scenes(&arguments, "--call-scenes", &scenes)
        }
        _ if arguments.calls => {
            linked_report::run_histories(&arguments, "--calls", calls::run_history)
        }
        _ if arguments.groups => run_groups(&arguments),
        _ if arguments.group_secrecy => group_secrecy_report::run(&arguments),
        _ if arguments.secrecy => {
            life_report::run_all(&arguments) & group_secrecy_report::run(&arguments)
        }
        _ if let Some(people) = arguments.joins => print_join_costs(people, &arguments),
        _ if let Some(plot) = &arguments.town => {
            town_report::run(arguments.seed.unwrap_or(1), plot, arguments.hostile)
        }
        _ if let Some(layout) = arguments.uplink_town => {
            town_report::run_connected(arguments.seed.unwrap_or(1), arguments.places.into(), layout)
        }
        _ if arguments.slow_routes => slow_routes_report::run(&arguments),
        _ if arguments.travels => run_travels(&arguments),
        _ if arguments.table => print_metrics(arguments.seed.unwrap_or(1)),
        (None, Some(seed)) => run_one_seed(seed, &arguments),
        _ if arguments.waits.is_some() => stall_report::run_scenarios(&arguments),
        _ if arguments.has_life_seeds() || arguments.pairs.is_some() => {
            life_report::run_all(&arguments)
        }
        _ => run_many_seeds(&arguments),
    };
    if held { ExitCode::SUCCESS } else { ExitCode::FAILURE }
}

fn run_one_seed(seed: u64, arguments: &Arguments) -> bool {
    let plan = match arguments.waits {
        Some(story) => stall_report::scenario_for(seed, story).plan(seed),
        None => swarm::plan(seed),
    };
    run_one(&plan, &repro_options(seed, arguments), arguments)
}

/// Runs the plan that `options` select, printing its trace if requested. Returns true if no
/// invariant was violated.
fn run_one(plan: &Plan, options: &str, arguments: &Arguments) -> bool {
    let keep = if arguments.trace { TraceRetention::Whole } else { TraceRetention::Last };
    let outcome = tortalk_sim::run(plan, keep);
    if let Some(trace) = &outcome.trace {
        // The reader may have closed the pipe.
        let _closed = std::io::stdout().write_all(trace.as_bytes());
    }
    if arguments.waits.is_some() {
        stall_report::print_late(&outcome);
    }
    let Some(violation) = &outcome.violation else {
        let Outcome { trace_hash, lines, ended, happenings, .. } = &outcome;
        println!(
            "{options}: passed; trace {trace_hash}, {lines} lines, {happenings} events until \
             {ended}"
        );
        return true;
    };
    report(&outcome, options);
    if arguments.shrink {
        let small = shrink::smallest(plan, violation.invariant);
        print_plan(&small);
    }
    false
}

/// Prints the metrics of the measured scenarios. Returns true if no invariant was violated.
fn print_metrics(seed: u64) -> bool {
    println!("seed {seed}\n{}", table::header());
    for (name, plan) in measured::scenarios(seed) {
        let started = Instant::now();
        let outcome = tortalk_sim::run(&plan, TraceRetention::Last);
        if outcome.violation.is_some() {
            report(&outcome, &format!("--seed {seed}"));
            return false;
        }
        println!("{}", table::row(name, plan.people.len(), &outcome.figures));
        eprintln!("  ({} events in {} s)", outcome.happenings, started.elapsed().as_secs());
    }
    println!("{}", table::LEGEND);
    true
}

/// Runs many seeds in parallel. Returns true if no invariant was violated.
fn run_many_seeds(arguments: &Arguments) -> bool {
    let started = Instant::now();
    let totals = Mutex::new(Totals::default());
    for_each_seed(arguments, |seed| {
        let one = Instant::now();
        let outcome = tortalk_sim::run(&swarm::plan(seed), TraceRetention::Last);
        let held = outcome.violation.is_none();
        lock(&totals).add(outcome, one.elapsed().as_millis());
        held
    });
    let totals = lock(&totals);
    let Totals { seeds, written, delivered, happenings, commits, slowest, failed } = &*totals;
    let seconds = started.elapsed().as_secs();
    if let Some(outcome) = failed {
        report(outcome, &repro_options(outcome.seed, arguments));
        println!("an invariant was violated in one of {seeds} seeds, after {seconds} s");
        return false;
    }
    println!(
        "{seeds} seeds passed: {written} messages written, {delivered} delivered, {happenings} \
         events, {commits} commits, in {seconds} s; the slowest, seed {}, took {} ms",
        slowest.1, slowest.0
    );
    true
}

/// Calls `holds` for each seed in parallel, until it returns false.
fn for_each_seed(arguments: &Arguments, holds: impl Fn(u64) -> bool + Sync) {
    in_parallel(arguments.seed_range(), arguments.jobs, holds);
}

/// Calls `holds` for each number on `jobs` threads, until it returns false.
fn in_parallel(numbers: Range<u64>, jobs: Option<usize>, holds: impl Fn(u64) -> bool + Sync) {
    let (next, last) = (AtomicU64::new(numbers.start), numbers.end);
    let jobs = jobs.unwrap_or_else(|| {
        std::thread::available_parallelism().map_or(1, std::num::NonZeroUsize::get)
    });
    std::thread::scope(|scope| {
        for _ in 0..jobs.max(1) {
            scope.spawn(|| {
                loop {
                    let seed = next.fetch_add(1, Ordering::Relaxed);
                    if seed >= last {
                        return;
                    }
                    if !holds(seed) {
                        // Let running seeds finish, but start no new ones.
                        next.store(last, Ordering::Relaxed);
                    }
                }
            });
        }
    });
}

fn lock<T>(totals: &Mutex<T>) -> std::sync::MutexGuard<'_, T> {
    totals.lock().unwrap_or_else(std::sync::PoisonError::into_inner)
}

#[derive(Default)]
struct Totals {
    seeds: u64,
    written: usize,
    delivered: usize,
    happenings: u64,
    commits: u64,
    /// Milliseconds and seed.
    slowest: (u128, u64),
    /// The failure with the lowest seed.
    failed: Option<Outcome>,
}

impl Totals {
    fn add(&mut self, outcome: Outcome, took_ms: u128) {
        self.seeds += 1;
        self.written += outcome.figures.written;
        self.delivered += outcome.figures.delivered;
        self.happenings += outcome.happenings;
        self.commits += outcome.commits;
        self.slowest = self.slowest.max((took_ms, outcome.seed));
        let first = self.failed.as_ref().is_none_or(|failed| outcome.seed < failed.seed);
        if outcome.violation.is_some() && first {
            self.failed = Some(outcome);
        }
    }
}

/// Returns the options that reproduce a seed's failure.
fn repro_options(seed: u64, arguments: &Arguments) -> String {
    let waits = |asked| format!(" --waits {}", stall_report::scenario_for(seed, asked).name());
    format!("--seed {seed}{}", arguments.waits.map(waits).unwrap_or_default())
}

/// Prints the violation and the command that reproduces it, which takes `options`.
fn report(outcome: &Outcome, options: &str) {
    let Some(violation) = &outcome.violation else { return };
    for line in &outcome.last {
        println!("  {line}");
    }
    println!("{options}: {violation}");
    println!("to reproduce: cargo xtask sim {options} --trace");
}

fn print_plan(plan: &Plan) {
    println!("a smaller plan fails in the same way, with {} incidents:", plan.incidents.len());
    for (number, person) in plan.people.iter().enumerate() {
        println!("  n{number} {person:?}");
    }
    for friends in &plan.friends {
        println!("  {friends:?}");
    }
    for (at, incident) in &plan.incidents {
        println!("  {at} {incident:?}");
    }
    println!("  {} healed", plan.heal_at);
}

fn run_travels(arguments: &Arguments) -> bool {
    let mut tally = Tally::default();
    let seeds = arguments
        .seed
        .map_or(arguments.from..arguments.from + arguments.seeds, |seed| seed..seed + 1);
    for seed in seeds {
        if let Err(violation) = Travels::villages(seed).run(seed, &mut tally) {
            println!("seed {seed}: {violation}");
            return false;
        }
    }
    println!("{tally}");
    if tally.arrived * 100 < tally.possible * 99 {
        println!("the target of 99 % is missed");
    }
    true
}

fn run_groups(arguments: &Arguments) -> bool {
    let seeds = arguments
        .seed
        .map_or(arguments.from..arguments.from + arguments.seeds, |seed| seed..seed + 1);
    let totals = Mutex::new((0, 0, 0));
    in_parallel(seeds, arguments.jobs, |seed| {
        let keep = if arguments.trace { TraceRetention::Whole } else { TraceRetention::Last };
        let (outcome, compared) = History::random(seed).run(keep);
        outcome.trace.iter().for_each(|line| println!("{line}"));
        outcome
            .violation
            .iter()
            .for_each(|violation| println!("--groups --seed {seed}: {violation}"));
        let mut totals = lock(&totals);
        *totals =
            (totals.0 + 1, totals.1 + u64::from(outcome.violation.is_some()), totals.2 + compared);
        true
    });
    let (runs, failed, compared) = *lock(&totals);
    println!("{runs} histories, {failed} failed, {compared} copies of messages compared");
    failed == 0
}

/// Prints the envelopes that a group's joins leave at relays. Returns true if all have joined.
fn print_join_costs(people: usize, arguments: &Arguments) -> bool {
    let keep = if arguments.trace { TraceRetention::Whole } else { TraceRetention::Last };
    [("at once", 0), ("3 minutes apart", 3 * MINUTE)].into_iter().all(|(name, gap_ms)| {
        let seed = arguments.seed.unwrap_or(1);
        let (outcome, _) = History { seed, ..History::crowd(people, gap_ms) }.run(keep);
        outcome.trace.iter().for_each(|line| println!("{line}"));
        let (count, megabytes) =
            (outcome.figures.deposits, outcome.figures.deposited_bytes as f64 / 1e6);
        println!("{people} people, {name}: {count} envelopes, {megabytes:.1} MB");
        report(&outcome, &format!("--joins {people} --seed {seed}"));
        outcome.violation.is_none()
    })
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn last_of_a_repeated_option_wins() {
        let given = ["tortalk-sim", "--seeds", "3000", "--seeds", "30"];
        assert_eq!(Arguments::parse_from(given).seeds, 30);
    }
}
