//! Flakiness check: repeats a run to verify that verdicts depend on neither the seed nor CPU load.

use std::collections::BTreeMap;
use std::path::Path;
use std::process::{Command, Stdio};
use std::sync::Arc;
use std::sync::atomic::{AtomicBool, Ordering};
use std::thread;
use std::time::Instant;

use serde_json::Value;

use crate::verdict::Exit;

/// Keeps all cores busy until dropped.
struct Load {
    stop: Arc<AtomicBool>,
    threads: Vec<thread::JoinHandle<u64>>,
}

impl Load {
    fn start() -> Self {
        let stop = Arc::new(AtomicBool::new(false));
        let cores = thread::available_parallelism().map_or(2, usize::from);
        let spin = || {
            let stop = Arc::clone(&stop);
            thread::spawn(move || {
                let mut sum = 0_u64;
                while !stop.load(Ordering::Relaxed) {
                    for number in 0..10_000_u64 {
                        sum = std::hint::black_box(sum.wrapping_mul(31).wrapping_add(number));
                    }
                }
                sum
            })
        };
        let threads = (0..cores).map(|_| spin()).collect();
        Self { stop, threads }
    }
}

impl Drop for Load {
    fn drop(&mut self) {
        self.stop.store(true, Ordering::Relaxed);
        for thread in self.threads.drain(..) {
            // The thread cannot fail.
            let _sum = thread.join();
        }
    }
}

/// Runs `program` with `arguments` and seeds 1 to `runs`, keeping all cores busy during `busy` of
/// the runs. Passes if every case has the same verdict and every run the same exit code, which
/// becomes the result.
///
/// # Errors
///
/// If a run cannot be started or writes no report.
pub fn run(
    program: &Path,
    runs: u64,
    busy: u64,
    arguments: &[String],
    mut say: impl FnMut(String),
) -> std::io::Result<Exit> {
    let report = std::env::temp_dir().join(format!("conformance-steady-{}", std::process::id()));
    let mut verdicts: BTreeMap<String, BTreeMap<String, Vec<u64>>> = BTreeMap::new();
    let mut codes = Vec::new();
    for seed in 1..=runs {
        // Spread the busy runs evenly.
        let is_busy = seed * busy / runs > (seed - 1) * busy / runs;
        let load = is_busy.then(Load::start);
        let started = Instant::now();
        let status = Command::new(program)
            .args(arguments)
            .args(["--seed", &seed.to_string()])
            .args(["--report", &format!("json={}", report.display())])
            .stdout(Stdio::null())
            .status()?;
        drop(load);
        let text = std::fs::read_to_string(&report);
        let read = text.and_then(|text| Ok(serde_json::from_str::<Value>(&text)?));
        let read = read.map_err(|error| {
            std::io::Error::other(format!(
                "seed {seed} exited with {status} and wrote no report: {error}"
            ))
        })?;
        std::fs::remove_file(&report)?;
        let mut notable: Vec<String> = Vec::new();
        notable.extend(read["remark"].as_str().map(|remark| format!("  {remark}")));
        let cases = read["cases"].as_array().map(Vec::as_slice).unwrap_or_default();
        for case in cases {
            let text = |name: &str| case[name].as_str().unwrap_or_default().to_owned();
            let verdict = text("verdict");
            if matches!(&*verdict, "fail" | "inconclusive" | "error" | "xpass") {
                notable.push(format!("  {verdict} {}: {}", text("id"), text("detail")));
            }
            verdicts.entry(text("id")).or_default().entry(verdict).or_default().push(seed);
        }
        let took = started.elapsed().as_secs_f64();
        let load = if is_busy { "all cores busy" } else { "no load" };
        say(format!("seed {seed:>2}, {load:<14}: {status}, {} cases, {took:.1} s", cases.len()));
        notable.into_iter().for_each(&mut say);
        codes.push(status.code());
    }
    let mut differing = 0;
    for (id, by_verdict) in &verdicts {
        let seen: usize = by_verdict.values().map(Vec::len).sum();
        if by_verdict.len() == 1 && seen as u64 == runs {
            continue;
        }
        differing += 1;
        let texts: Vec<String> =
            by_verdict.iter().map(|(word, seeds)| format!("{word} with seeds {seeds:?}")).collect();
        say(format!("{id}: {}", texts.join(", ")));
    }
    codes.dedup();
    let same = differing == 0 && codes.len() == 1;
    say(format!("{runs} runs, {busy} of them busy, {} cases, {differing} differ", verdicts.len()));
    Ok(match (same, verdicts.is_empty()) {
        (_, true) => Exit::NothingSelected,
        (true, _) if codes == [Some(0)] => Exit::Passed,
        _ => Exit::Failed,
    })
}
