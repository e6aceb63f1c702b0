//! `cargo xtask proof`: the long-running checks, whose results rarely change.
//!
//! Running them all takes hours. `--drawn` runs a small sample chosen by the commit hash, so a
//! given commit always gets the same sample and all checks come up over time.

use std::fmt::Write as _;
use std::fs;
use std::path::{Path, PathBuf};
use std::process::{Command, ExitCode, Stdio};
use std::time::Instant;

use crate::repo;
use crate::report::Outcome;

/// Path of the summary page.
const PAGE: &str = "target/proof.md";
/// Number of trailing output lines of a check on the page; the results come last.
const LINES_SHOWN: usize = 25;
/// Programs that a command may name without a path.
const PROGRAMS: [&str; 3] = ["tortalk", "tortalk-relay", "tortalk-sim"];
const EXAMPLES: [&str; 2] = ["store_crashes", "relay_crashes"];

#[derive(clap::Args)]
pub(crate) struct Options {
    /// Run only these checks; `*` is a wildcard. With `--drawn`: only these kinds
    #[arg(value_name = "NAME")]
    names: Vec<String>,
    /// List the checks
    #[arg(long)]
    list: bool,
    /// Run a small sample, chosen by this commit hash, with the debug binaries
    #[arg(long, value_name = "COMMIT", conflicts_with = "list")]
    drawn: Option<String>,
}

struct LongCheck {
    name: &'static str,
    command: &'static str,
    /// The kind, of which one check is sampled per commit; `None` if a reduced run is meaningless
    /// or too slow.
    sample_kind: Option<&'static str>,
    /// Options that reduce the command for a sampled run. `SEED` is replaced by a sampled seed.
    sample_options: &'static str,
}

const fn long_check(name: &'static str, command: &'static str) -> LongCheck {
    LongCheck { name, command, sample_kind: None, sample_options: "" }
}

const fn sampled_check(
    drawn_for: &'static str,
    name: &'static str,
    command: &'static str,
    part: &'static str,
) -> LongCheck {
    LongCheck { name, command, sample_kind: Some(drawn_for), sample_options: part }
}

const LINK: &str = "xtask show kill --workers 2 --binary tortalk --path link";
const CARRIER: &str = "xtask show kill --workers 2 --binary tortalk --path carrier";
const RELAY: &str =
    "xtask show kill --workers 2 --binary tortalk --relay-binary tortalk-relay --path relay";
const RESUME: &str = "xtask show resume --binary tortalk --relay-binary tortalk-relay";
const TRANSFER: &str = "xtask show transfer loopback gigabit relay text small --binary tortalk \
    --relay-binary tortalk-relay";
const SAFETY: &str = "xtask show safety --binary tortalk --relay-binary tortalk-relay";
const NAT: &str =
    "xtask show nat matrix transfers speed --binary tortalk --relay-binary tortalk-relay";
const BYTES: &str =
    "xtask show bytes --nodes 8 --messages 200 --seconds 8 --away 9 --binary tortalk";
const ACTIONS: &str = "tortalk-sim --actions --seeds 1000";
const FILES: &str = "tortalk-sim --files --seeds 140";
const DIRECT: &str = "tortalk-sim --direct --seeds 150";

/// Size options come last, because the last of a repeated option wins.
const LONG_CHECKS: &[LongCheck] = &[
    sampled_check("system", "null-targets", ".ci/step null_targets", ""),
    sampled_check("system", "relay-on-postgres", ".ci/step relay_on_postgres", ""),
    sampled_check("system", "node-on-shim", ".ci/step node_on_shim", ""),
    sampled_check("system", "bytes", BYTES, ""),
    sampled_check("system", "safety", SAFETY, "--runs 1 --messages 10 --burst 100"),
    sampled_check("kill", "kill-link", LINK, "--rounds 40 --seed SEED"),
    sampled_check("kill", "kill-carrier", CARRIER, "--rounds 40 --seed SEED"),
    sampled_check("kill", "kill-relay", RELAY, "--rounds 40 --seed SEED"),
    sampled_check("kill", "resume", RESUME, "--interruptions 12 --workers 4 --seed SEED"),
    sampled_check("crash", "crashes-node", "store_crashes", "--every 200 --subsets 2 --seed SEED"),
    sampled_check("crash", "crashes-relay", "relay_crashes", "--every 200 --subsets 2 --seed SEED"),
    sampled_check("compile", "api-docs", ".ci/step api_docs", ""),
    sampled_check("compile", "fuzz-inputs", "xtask fuzz --inputs", ""),
    sampled_check("sim", "sim", "tortalk-sim --seeds 3000", "--seeds 30 --from SEED"),
    sampled_check("waits", "waits", "tortalk-sim --waits --seeds 1000", "--seeds 60"),
    sampled_check("pairs", "life-pairs", "tortalk-sim --pairs", "--sample 100"),
    sampled_check("life", "life-seeds", "tortalk-sim --life --seeds 1000", "--seeds 30"),
    sampled_check("actions", "actions", ACTIONS, "--sample 20 --sample-seed SEED"),
    sampled_check("actions", "sim-files", FILES, "--sample 60 --sample-seed SEED"),
    sampled_check("actions", "sim-direct", DIRECT, "--sample 20 --sample-seed SEED"),
    sampled_check("build", "readme-build", ".ci/step first_build", ""),
    sampled_check("build", "suite-readme", "conformance/steps", ""),
    sampled_check("build", "released-build", ".ci/step released_build", ""),
    sampled_check("build", "mutants", "xtask mutants --run --jobs 6", "--count 12 --seed SEED"),
    long_check("released-clients", ".ci/step released_clients"),
    long_check("vectors-changed", "conformance/vectors/run --self-test"),
    long_check("checks-dropped", "xtask drop-checks --all"),
    long_check("syncs", "xtask show syncs --messages 200 --binary tortalk"),
    long_check("latency", "xtask show latency --binary tortalk"),
    long_check("weight", "xtask show weight --binary tortalk --relay-binary tortalk-relay"),
    long_check("transfer", TRANSFER),
    long_check("leaks", "xtask show leaks --binary tortalk --relay-binary tortalk-relay"),
    long_check("nat", NAT),
    long_check("nat-released", ".ci/step nat_released"),
    // No verdict may depend on the seed or on CPU load.
    long_check("steady-node", ".ci/step steady_node"),
    long_check("steady-relay", ".ci/step steady_relay"),
    long_check("shots", "xtask shots --out target/shots"),
    long_check("packages", "xtask package --check --built target/release"),
];

pub(crate) fn run(options: &Options) -> Outcome {
    let root = repo::root()?;
    if options.list {
        LONG_CHECKS.iter().for_each(|proof| println!("{:<16} {}", proof.name, proof.command));
        return Ok(ExitCode::SUCCESS);
    }
    if let Some(commit) = &options.drawn {
        return run_sample(&root, commit, &kinds(&options.names)?);
    }
    let chosen = choose(&options.names)?;
    build(&root)?;
    let mut page = Page::default();
    for proof in chosen {
        page.add(proof, &run_one(&root, proof.command, "release")?);
        fs::write(root.join(PAGE), page.text()).map_err(|error| format!("{PAGE}: {error}"))?;
    }
    println!("\n{}\nfull output: {PAGE}", page.table);
    Ok(if page.failed == 0 { ExitCode::SUCCESS } else { ExitCode::FAILURE })
}

/// Returns the named checks, or all. An unknown name fails up front rather than after hours.
fn choose(names: &[String]) -> Outcome<Vec<&'static LongCheck>> {
    let is = |proof: &LongCheck, name: &String| matches(proof.name, name);
    if let Some(unknown) =
        names.iter().find(|name| !LONG_CHECKS.iter().any(|proof| is(proof, name)))
    {
        return Err(format!("no check is named {unknown}: see --list"));
    }
    let is_chosen =
        |proof: &&LongCheck| names.is_empty() || names.iter().any(|name| is(proof, name));
    Ok(LONG_CHECKS.iter().filter(is_chosen).collect())
}

/// Returns true if `name` matches a pattern in which `*` is a wildcard.
fn matches(name: &str, asked: &str) -> bool {
    match asked.split_once('*') {
        None => name == asked,
        Some((start, rest)) => name.strip_prefix(start).is_some_and(|name| {
            (0..=name.len()).any(|at| name.is_char_boundary(at) && matches(&name[at..], rest))
        }),
    }
}

/// Returns the kinds to sample from: the named ones, or all.
fn kinds(names: &[String]) -> Outcome<Vec<&'static str>> {
    let mut kinds: Vec<&str> = LONG_CHECKS.iter().filter_map(|proof| proof.sample_kind).collect();
    kinds.dedup();
    if let Some(unknown) = names.iter().find(|name| !kinds.contains(&name.as_str())) {
        return Err(format!("cannot sample the kind {unknown}; available: {}", kinds.join(", ")));
    }
    kinds.retain(|kind| names.is_empty() || names.iter().any(|name| name == kind));
    Ok(kinds)
}

/// Runs a reduced version of one check of each kind.
fn run_sample(root: &Path, commit: &str, kinds: &[&str]) -> Outcome {
    for kind in kinds {
        let proofs: Vec<&LongCheck> =
            LONG_CHECKS.iter().filter(|proof| proof.sample_kind == Some(*kind)).collect();
        let proof = proofs[sample_index(commit, kind, proofs.len())];
        let seed = sample_index(commit, "seed", 1_000_000).to_string();
        let command = format!("{} {}", proof.command, proof.sample_options.replace("SEED", &seed));
        println!("\n--- {}: {command}", proof.name);
        let done = run_one(root, command.trim(), "debug")?;
        println!("{}", done.last);
        if !done.passed {
            println!("{} failed", proof.name);
            return Ok(ExitCode::FAILURE);
        }
    }
    Ok(ExitCode::SUCCESS)
}

/// Returns a number less than `below`, determined by the commit.
fn sample_index(commit: &str, what: &str, below: usize) -> usize {
    // FNV-1a, which is uniform enough for this.
    let hash = commit.bytes().chain(what.bytes()).fold(0xcbf2_9ce4_8422_2325_u64, |hash, byte| {
        (hash ^ u64::from(byte)).wrapping_mul(0x0000_0100_0000_01b3)
    });
    usize::try_from((hash >> 20) % below as u64).unwrap_or(0)
}

/// Builds all required programs in release mode, in one cargo run.
fn build(root: &Path) -> Outcome<()> {
    let mut cargo = repo::cargo();
    cargo.current_dir(root).args(["build", "--release", "--locked", "--workspace"]);
    cargo.args(["--bin", "tortalk-desktop"]);
    cargo.args(PROGRAMS.iter().flat_map(|name| ["--bin", name]));
    cargo.args(EXAMPLES.iter().flat_map(|name| ["--example", name]));
    let status = cargo.status().map_err(|error| format!("cannot start cargo: {error}"))?;
    if status.success() { Ok(()) } else { Err("the binaries do not compile".to_owned()) }
}

/// The result of one check.
struct CheckResult {
    passed: bool,
    seconds: u64,
    /// The tail of its output.
    last: String,
}

fn run_one(root: &Path, command: &str, form: &str) -> Outcome<CheckResult> {
    let folder = repo::target(root).join(form);
    let find = |name: &str| -> Option<PathBuf> {
        let is_example = EXAMPLES.contains(&name);
        let path = if is_example { folder.join("examples") } else { folder.clone() };
        (is_example || PROGRAMS.contains(&name)).then(|| path.join(name))
    };
    let words = repo::resolve_command(command, find);
    let started = Instant::now();
    let log = tempfile::NamedTempFile::new().map_err(|error| error.to_string())?;
    // Cloned handles share the file offset, so neither stream overwrites the other.
    let out = || log.as_file().try_clone().map_err(|error| error.to_string());
    let status = Command::new(&words[0])
        .args(&words[1..])
        .current_dir(root)
        .stdin(Stdio::null())
        .stdout(out()?)
        .stderr(out()?)
        .status()
        .map_err(|error| format!("{}: {error}", words[0]))?;
    let said = fs::read(log.path()).map_err(|error| error.to_string())?;
    let said = String::from_utf8_lossy(&said);
    let lines: Vec<&str> = said.lines().collect();
    let last = lines[lines.len().saturating_sub(LINES_SHOWN)..].join("\n");
    Ok(CheckResult { passed: status.success(), seconds: started.elapsed().as_secs(), last })
}

/// The summary page of a run.
#[derive(Default)]
struct Page {
    table: String,
    said: String,
    failed: usize,
}

impl Page {
    fn add(&mut self, proof: &LongCheck, done: &CheckResult) {
        let verdict = if done.passed { "holds" } else { "FAILS" };
        self.failed += usize::from(!done.passed);
        let line = format!("| {} | {verdict} | {} s |", proof.name, done.seconds);
        println!("{line}");
        let _infallible = writeln!(self.table, "{line}");
        let (name, command, last) = (proof.name, proof.command, &done.last);
        let _infallible = write!(self.said, "\n## {name}\n\n`{command}`\n\n```text\n{last}\n```\n");
    }

    fn text(&self) -> String {
        format!(
            "# Proofs\n\n| proof | verdict | took |\n|---|---|---|\n{}{}",
            self.table, self.said
        )
    }
}

#[cfg(test)]
mod tests {
    use std::collections::BTreeSet;

    use super::*;

    #[test]
    fn names_support_wildcards_and_unknown_ones_are_reported() {
        assert!(
            matches("kill-link", "kill-*") && matches("kill-link", "*li*") && matches("a", "a")
        );
        assert!(!matches("kill-link", "kill") && !matches("kill-link", "*x*"));
        let names =
            |names: &[&str]| names.iter().map(|name| (*name).to_owned()).collect::<Vec<_>>();
        assert_eq!(choose(&names(&["kill-*"])).map(|chosen| chosen.len()), Ok(3));
        assert_eq!(choose(&[]).map(|chosen| chosen.len()), Ok(LONG_CHECKS.len()));
        assert!(choose(&names(&["sim", "kil"])).is_err());
        assert_eq!(kinds(&names(&["waits", "kill"])), Ok(vec!["kill", "waits"]));
        let all = "system kill crash compile sim waits pairs life actions build";
        assert_eq!(kinds(&[]), Ok(all.split(' ').collect()));
        assert!(kinds(&names(&["kill-link"])).is_err());
    }

    /// The scripts decide which kinds run in parallel with the tests.
    #[test]
    fn every_kind_is_sampled_by_ci() {
        let scripts = [include_str!("../../../.ci/run"), include_str!("../../../.ci/beside")];
        let lines = scripts.iter().flat_map(|script| script.lines());
        let mut drawn: Vec<&str> = lines
            .filter_map(|line| line.split_once(" drawn_proofs "))
            .flat_map(|(_, arguments)| arguments.split(' ').skip(1))
            .collect();
        let mut all = kinds(&[]).expect("none is named");
        drawn.sort_unstable();
        all.sort_unstable();
        assert_eq!(drawn, all);
    }

    #[cfg(unix)]
    #[test]
    fn stdout_and_stderr_are_both_captured() {
        let root = tempfile::tempdir().expect("a folder");
        fs::write(root.path().join("says"), "echo 7 ms; echo slow >&2; echo 9 ms").expect("a disk");
        let done = run_one(root.path(), "sh says", "debug").expect("it starts");
        assert_eq!(done.last, "7 ms\nslow\n9 ms");
    }

    #[test]
    fn every_check_is_eventually_sampled() {
        let drawn = |commit: u32| sample_index(&format!("{commit:040x}"), "build", 3);
        assert_eq!(drawn(7), drawn(7));
        assert_eq!((0..40).map(drawn).collect::<BTreeSet<_>>().len(), 3);
    }
}
