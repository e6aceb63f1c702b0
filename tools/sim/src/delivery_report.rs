//! Runs the delivery table, and prints each cell's result.

use std::collections::{BTreeMap, BTreeSet};
use std::io::Write as _;
use std::sync::Mutex;
use std::time::Instant;

use tortalk_sim::delivery::{Cell, Situation};
use tortalk_sim::rng::SimRng;
use tortalk_sim::{Invariant, TraceRetention};

use crate::{Arguments, in_parallel, lock};

const COLUMN_WIDTH: usize = 14;
const LEGEND: &str = "\
A failing cell shows its failed runs, and what has failed: c complete, p prompt, t truthful,
a advice, s safety, ! another invariant.";

#[derive(Default)]
struct Tally {
    runs: usize,
    failed: usize,
    letters: BTreeSet<char>,
}

/// Runs the cells whose name contains `text`. Returns true if there are any, and all pass.
pub(crate) fn run(arguments: &Arguments, text: &str) -> bool {
    let (started, runs) = (Instant::now(), select(arguments, text));
    let keep = if arguments.trace { TraceRetention::Whole } else { TraceRetention::Last };
    let tallies = Mutex::new(BTreeMap::<Cell, Tally>::new());
    in_parallel(0..runs.len() as u64, arguments.jobs, |index| {
        let (cell, seed) = runs[usize::try_from(index).expect("it is below a length")];
        let (outcome, failures) = cell.run(seed, keep);
        let mut tallies = lock(&tallies);
        if let Some(trace) = &outcome.trace {
            // The reader may have closed the pipe.
            let _closed = std::io::stdout().write_all(trace.as_bytes());
        }
        let tally = tallies.entry(cell).or_default();
        tally.runs += 1;
        for failure in &failures {
            println!("{cell}, seed {seed}: {failure}");
            tally.letters.insert(letter(failure.invariant));
        }
        if !failures.is_empty() {
            println!("  to reproduce: cargo xtask sim --delivery {cell} --seed {seed} --trace");
            tally.failed += 1;
        }
        true
    });
    let tallies = lock(&tallies);
    let failed: usize = tallies.values().map(|tally| tally.failed).sum();
    print_table(&tallies);
    if failed > 0 {
        println!("{LEGEND}");
    }
    let (cells, seconds) = (tallies.len(), started.elapsed().as_secs());
    println!("{} runs of {cells} cells in {seconds} s: {failed} failed", runs.len());
    failed == 0 && cells > 0
}

/// A sample takes the cells in turn, so that it covers as many as it can.
fn select(arguments: &Arguments, text: &str) -> Vec<(Cell, u64)> {
    let seeds = arguments.seed.map_or_else(|| arguments.seed_range(), |seed| seed..seed + 1);
    let (mut cells, mut dice) = (Cell::matching(text), SimRng::new(arguments.sample_seed));
    let Some(count) = arguments.sample else {
        return cells.iter().flat_map(|cell| seeds.clone().map(|seed| (*cell, seed))).collect();
    };
    dice.shuffle(&mut cells);
    let with_seed = |cell: &Cell| (*cell, seeds.start + dice.below(seeds.end - seeds.start));
    cells.iter().cycle().take(count).map(with_seed).collect()
}

fn print_table(tallies: &BTreeMap<Cell, Tally>) {
    let mut rows = BTreeMap::<_, BTreeMap<_, _>>::new();
    for (cell, tally) in tallies {
        let result = match tally.failed {
            0 => "ok".to_owned(),
            failed => format!("{failed}/{} {}", tally.runs, String::from_iter(&tally.letters)),
        };
        rows.entry((cell.chat, cell.route)).or_default().insert(cell.situation, result);
    }
    let print = |name: &str, columns: [&str; Situation::ALL.len()]| {
        let columns = columns.map(|text| format!("{text:<COLUMN_WIDTH$}")).concat();
        println!("{name:<18}{}", columns.trim_end());
    };
    print("", Situation::ALL.map(Situation::name));
    for ((chat, route), row) in &rows {
        let columns = Situation::ALL.map(|one| row.get(&one).map_or("-", String::as_str));
        print(&format!("{}/{}", chat.name(), route.name()), columns);
    }
}

const fn letter(invariant: Invariant) -> char {
    match invariant {
        Invariant::Complete => 'c',
        Invariant::Prompt => 'p',
        Invariant::Truthful => 't',
        Invariant::Advice => 'a',
        Invariant::Safety => 's',
        _ => '!',
    }
}
