//! `cargo xtask fuzz`: runs the fuzz targets for a while, adds their statistics to
//! docs/development/fuzzing.md, and minimises the corpus.
//!
//! It installs nothing: a missing tool is reported with the command that installs it.

mod session;
mod table;

use std::fs;
use std::path::Path;
use std::process::{Command, ExitCode};
use std::sync::Mutex;
use std::time::Duration;

use clap::Args;

use crate::repo;
use crate::report::Outcome;
use session::{Programs, Session};
use table::Table;

/// The cargo-fuzz version known to work.
const CARGO_FUZZ: &str = "0.13.1";
/// The document that holds the statistics.
const STATISTICS_FILE: &str = "docs/development/fuzzing.md";

#[derive(Args)]
pub(crate) struct Options {
    /// Run time per target
    #[arg(long, default_value_t = 1.0, value_name = "MINUTES")]
    minutes: f64,
    /// Run only this target; may be repeated
    #[arg(long = "target", value_name = "NAME")]
    targets: Vec<String>,
    /// Number of targets to run in parallel
    #[arg(long, default_value_t = 2, value_parser = clap::value_parser!(u8).range(1..))]
    at_a_time: u8,
    /// Only replay all known inputs, on the stable compiler
    #[arg(long)]
    inputs: bool,
    /// Only write the seed inputs from spec/vectors to fuzz/corpus
    #[arg(long, conflicts_with = "inputs")]
    seeds: bool,
    /// Use the existing binaries without rebuilding
    #[arg(long)]
    no_build: bool,
}

pub(crate) fn run(options: &Options) -> Outcome {
    let root = repo::root()?;
    if options.inputs {
        return with_fuzzing(&root, &["test", "--workspace", "--test", "regression"], &[]);
    }
    if options.seeds {
        let arguments = ["run", "--quiet", "--package", "tortalk-fuzz", "--example", "seeds"];
        return with_fuzzing(&root, &arguments, &["--", "fuzz/corpus"]);
    }
    let duration = Duration::try_from_secs_f64(options.minutes * 60.0)
        .map_err(|_| format!("invalid duration: {} minutes", options.minutes))?;
    let known = targets(&root)?;
    let chosen = if options.targets.is_empty() { known.clone() } else { options.targets.clone() };
    if let Some(unknown) = chosen.iter().find(|name| !known.contains(name)) {
        return Err(format!("unknown target {unknown}; available: {}", known.join(", ")));
    }
    if !options.no_build {
        check_tools()?;
        build(&root, &chosen)?;
    }
    let programs = Programs::find(&root)?;
    let figures = Mutex::new(());
    let waiting = Mutex::new(chosen.into_iter());
    let next = || waiting.lock().ok().and_then(|mut names| names.next());
    let work = || -> Result<usize, String> {
        let mut crashed = 0;
        while let Some(name) = next() {
            let run = Session::new(&root, &programs, &name).run(duration)?;
            crashed += usize::from(run.crashed);
            let _one_at_a_time = figures.lock();
            let path = root.join(STATISTICS_FILE);
            let text = fs::read_to_string(&path).map_err(|e| format!("{STATISTICS_FILE}: {e}"))?;
            let mut table = Table::parse(&text)?;
            table.add(&name, &run);
            let written = fs::write(&path, table.to_text(&known));
            written.map_err(|e| format!("{STATISTICS_FILE}: {e}"))?;
        }
        Ok(crashed)
    };
    let results: Vec<Result<usize, String>> = std::thread::scope(|scope| {
        let workers: Vec<_> = (0..options.at_a_time).map(|_| scope.spawn(work)).collect();
        workers
            .into_iter()
            .map(|one| one.join().unwrap_or_else(|_| Err("a worker panicked".to_owned())))
            .collect()
    });
    let crashed: usize = results.into_iter().sum::<Result<usize, String>>()?;
    if crashed > 0 {
        println!("{crashed} targets crashed: see fuzz/crashes and fuzz/README.md");
        return Ok(ExitCode::FAILURE);
    }
    Ok(ExitCode::SUCCESS)
}

/// Returns the target names, from their source files.
fn targets(root: &Path) -> Outcome<Vec<String>> {
    let folder = root.join("fuzz/fuzz_targets");
    let read = fs::read_dir(&folder).map_err(|e| format!("{}: {e}", folder.display()))?;
    let names = read.filter_map(|entry| {
        let path = entry.ok()?.path();
        Some(path.file_stem()?.to_str()?.to_owned())
    });
    let mut names: Vec<String> = names.collect();
    names.sort();
    Ok(names)
}

fn check_tools() -> Result<(), String> {
    let starts = |program: &str, argument: &str| {
        Command::new(program).args(argument.split(' ')).output().is_ok_and(|o| o.status.success())
    };
    if !starts("cargo", "fuzz --version") {
        return Err(format!(
            "cargo-fuzz is missing: cargo install cargo-fuzz --version {CARGO_FUZZ} --locked"
        ));
    }
    if !starts("c++", "--version") {
        return Err("libFuzzer needs a C++ compiler: install g++ or clang".to_owned());
    }
    Ok(())
}

/// Builds with debug assertions and overflow checks. There is no sanitizer, because our crates have
/// no unsafe code and it would halve the throughput.
fn build(root: &Path, chosen: &[String]) -> Result<(), String> {
    let mut command = repo::cargo();
    command.current_dir(root).args(["fuzz", "build", "--sanitizer", "none"]);
    command.args(["--features", "libfuzzer"]);
    if let [one] = chosen {
        command.arg(one);
    }
    let status = command.status().map_err(|e| format!("cannot start cargo: {e}"))?;
    if status.success() { Ok(()) } else { Err("the fuzz targets do not compile".to_owned()) }
}

/// Runs cargo with `cfg(fuzzing)` set for workspace crates only, so that dependencies built for the
/// tests are reused.
fn with_fuzzing(root: &Path, arguments: &[&str], of_program: &[&str]) -> Outcome {
    let status = repo::cargo()
        .current_dir(root)
        .env("RUSTC_WORKSPACE_WRAPPER", root.join("fuzz/rustc"))
        // A cache such as sccache would take the wrapper for an unknown compiler.
        .env("RUSTC_WRAPPER", "")
        .args(arguments)
        .args(["--locked", "--features", "tortalk-fuzz/inputs"])
        .args(of_program)
        .status()
        .map_err(|e| format!("cannot start cargo: {e}"))?;
    Ok(if status.success() { ExitCode::SUCCESS } else { ExitCode::FAILURE })
}
