//! Runs each mutant against the checks that must kill it.

use std::collections::{BTreeMap, BTreeSet};
use std::fs;
use std::path::{Path, PathBuf};
use std::process::{Command, ExitCode, Stdio};
use std::sync::Mutex;

use serde::Deserialize;

use super::MUTANT_ENV_VAR;
use super::declared::{Mutant, Target};
use super::{mutated, vectors};
use crate::drop_checks::shuffle;
use crate::repo;
use crate::report::Outcome;

#[derive(clap::Args)]
pub(crate) struct RunOptions {
    /// Run only the mutants for this target; may be repeated
    #[arg(long)]
    target: Vec<Target>,
    /// Run only this mutant; may be repeated
    #[arg(long, value_name = "NAME")]
    name: Vec<String>,
    /// Run only this many mutants, sampled by --seed
    #[arg(long, value_name = "N")]
    count: Option<usize>,
    /// Seed for sampling mutants
    #[arg(long, default_value_t = 1, requires = "count")]
    seed: u64,
    /// Number of mutants to run in parallel
    #[arg(long, default_value_t = 2, value_parser = clap::value_parser!(u8).range(1..))]
    jobs: u8,
    /// Run all cases of the wire profile against each mutant and report which others fail
    #[arg(long, requires = "run")]
    matrix: bool,
}

/// One case's verdict in the suite's JSON report.
#[derive(Deserialize)]
struct Case {
    id: String,
    verdict: String,
    detail: String,
}

#[derive(Deserialize)]
struct Verdicts {
    cases: Vec<Case>,
}

/// A mutant, and the cases that failed against it.
struct Row<'a> {
    mutant: &'a Mutant,
    failed: BTreeSet<String>,
}

impl Row<'_> {
    /// Returns the cases that should kill it and have not failed.
    fn surviving_cases(&self) -> Vec<String> {
        self.mutant.kills.iter().filter(|case| !self.failed.contains(*case)).cloned().collect()
    }

    /// Runs those cases against it.
    fn run_remaining(&mut self, suite: &Suite) -> Outcome<()> {
        let (open, Mutant { name, target, .. }) = (self.surviving_cases(), self.mutant);
        if *target == Target::Program {
            for command in open {
                if suite.command_detects(name, &command)? {
                    self.failed.insert(command);
                }
            }
        } else if !open.is_empty() {
            self.failed.extend(suite.failing(*target, Some(name), &open)?);
        }
        Ok(())
    }

    fn print(&self) {
        let Mutant { name, req, kills, .. } = self.mutant;
        match self.surviving_cases().as_slice() {
            [] => println!("{name} [{req}] killed by {}", kills.join(", ")),
            open => println!("{name} [{req}] SURVIVED {}", open.join(", ")),
        }
        let others: Vec<&str> =
            self.failed.iter().filter(|case| !kills.contains(case)).map(String::as_str).collect();
        if !others.is_empty() {
            println!("  also fails {}", others.join(" "));
        }
    }
}

pub(super) fn run(
    root: &Path,
    mutants: &[Mutant],
    texts: &BTreeMap<String, String>,
    how: &RunOptions,
) -> Outcome {
    let chosen = choose(mutants, how);
    if chosen.is_empty() {
        return Err("no mutant selected".to_owned());
    }
    let tree = mutated::write_tree(root, texts)?;
    let (of_vectors, others): (Vec<&Mutant>, Vec<&Mutant>) =
        chosen.iter().partition(|mutant| mutant.target == Target::Vectors);
    let mut rows = Vec::new();
    if !of_vectors.is_empty() {
        let tests = vectors::Tests::build(root, &tree)?;
        for mutant in of_vectors {
            let row = Row { mutant, failed: tests.failing(mutant)? };
            row.print();
            rows.push(row);
        }
    }
    if !others.is_empty() {
        rows.extend(run_programs(root, &tree, &others, how)?);
    }
    let count = rows.iter().filter(|row| row.surviving_cases().is_empty()).count();
    println!("{} mutants, {count} killed by all their listed cases", rows.len());
    Ok(if count == rows.len() { ExitCode::SUCCESS } else { ExitCode::FAILURE })
}

/// Runs the mutants that cases or commands must kill.
fn run_programs<'a>(
    root: &Path,
    tree: &Path,
    chosen: &[&'a Mutant],
    how: &RunOptions,
) -> Outcome<Vec<Row<'a>>> {
    let all = chosen.iter().any(|mutant| mutant.target.needs_all());
    let suite = Suite { root: root.to_owned(), programs: mutated::build(root, tree, all)? };
    suite.build()?;
    for target in [Target::Node, Target::Relay] {
        check_baseline(&suite, target, chosen)?;
    }
    // Commands load the whole host and are timing-sensitive, so each runs alone.
    let (commands, cases): (Vec<&Mutant>, Vec<&Mutant>) =
        chosen.iter().partition(|mutant| mutant.target == Target::Program);
    let waiting = Mutex::new(cases.into_iter());
    let next = || waiting.lock().ok().and_then(|mut left| left.next());
    let work = || -> Outcome<Vec<Row<'a>>> {
        let mut rows = Vec::new();
        while let Some(mutant) = next() {
            let mut row = Row { mutant, failed: BTreeSet::new() };
            if how.matrix {
                row.failed = suite.failing(mutant.target, Some(&mutant.name), &[])?;
            }
            row.run_remaining(&suite)?;
            if row.surviving_cases().is_empty() {
                row.print();
            }
            rows.push(row);
        }
        Ok(rows)
    };
    let mut rows = Vec::new();
    std::thread::scope(|scope| -> Outcome<()> {
        let workers: Vec<_> = (0..how.jobs).map(|_| scope.spawn(work)).collect();
        for worker in workers {
            rows.extend(worker.join().map_err(|_| "a worker panicked".to_owned())??);
        }
        Ok(())
    })?;
    rows.extend(commands.into_iter().map(|mutant| Row { mutant, failed: BTreeSet::new() }));
    // A timeout on a busy host is inconclusive, and beacons from parallel runs may have masked a
    // mutant, so rerun survivors in isolation.
    for row in &mut rows {
        for _ in 0..2 {
            if row.surviving_cases().is_empty() {
                break;
            }
            row.run_remaining(&suite)?;
            if row.surviving_cases().is_empty() {
                row.print();
            }
        }
        if !row.surviving_cases().is_empty() {
            row.print();
        }
    }
    Ok(rows)
}

/// Returns the selected mutants.
fn choose<'a>(mutants: &'a [Mutant], how: &RunOptions) -> Vec<&'a Mutant> {
    let mut chosen: Vec<&Mutant> = mutants
        .iter()
        .filter(|mutant| how.target.is_empty() || how.target.contains(&mutant.target))
        .filter(|mutant| how.name.is_empty() || how.name.contains(&mutant.name))
        .collect();
    if let Some(count) = how.count {
        shuffle(&mut chosen, how.seed);
        chosen.truncate(count);
    }
    chosen
}

/// Checks that every named case passes without a mutant; otherwise a kill would mean nothing.
fn check_baseline(suite: &Suite, target: Target, chosen: &[&Mutant]) -> Outcome<()> {
    let named: BTreeSet<&String> =
        chosen.iter().filter(|m| m.target == target).flat_map(|m| &m.kills).collect();
    if named.is_empty() {
        return Ok(());
    }
    let cases: Vec<String> = named.into_iter().cloned().collect();
    let failed = suite.failing(target, None, &cases)?;
    if failed.is_empty() {
        println!(
            "without a mutant, all {} listed cases of the {} pass",
            cases.len(),
            target.name()
        );
        return Ok(());
    }
    let failed: Vec<String> = failed.into_iter().collect();
    Err(format!("these fail even without a mutant: {}", failed.join(" ")))
}

/// The suite and the mutated programs.
struct Suite {
    root: PathBuf,
    programs: PathBuf,
}

impl Suite {
    /// Builds the suite itself, without mutants.
    fn build(&self) -> Outcome<()> {
        let mut cargo = repo::cargo();
        cargo.current_dir(&self.root).args(["build", "--locked", "--quiet"]);
        cargo.args(repo::AS_TESTED).args(["--bin", "conformance"]);
        let status = cargo.status().map_err(|error| format!("cannot start cargo: {error}"))?;
        if status.success() {
            Ok(())
        } else {
            Err("the conformance suite does not compile".to_owned())
        }
    }

    /// Returns the failing cases among `cases`, or, if that is empty, among all cases of profile
    /// wire that are not slow.
    fn failing(
        &self,
        target: Target,
        fault: Option<&str>,
        cases: &[String],
    ) -> Outcome<BTreeSet<String>> {
        let report = tempfile::NamedTempFile::new().map_err(|error| error.to_string())?;
        let template = match target {
            Target::Relay => "conformance/targets/shim.sh relay {port} {dir} {settings} {control}",
            Target::Node | Target::Program | Target::Vectors => {
                "conformance/targets/shim.sh node {port} {dir} {cards} {settings} {control}"
            }
        };
        let mut command = Command::new(repo::built(&self.root, "conformance"));
        command.current_dir(&self.root).args(["--role", target.name(), "--spawn", template]);
        command.arg("--report").arg(format!("json={}", report.path().display()));
        command.args(if cases.is_empty() { &["--profile", "wire"][..] } else { &["--slow"] });
        for case in cases {
            command.args(["--run", case]);
        }
        command
            .env("SHIM", self.programs.join("tortalk-shim"))
            .env("RELAY", self.programs.join("tortalk-relay"))
            .env_remove(MUTANT_ENV_VAR)
            .stdout(Stdio::null())
            .stderr(Stdio::null());
        match fault {
            Some(name) => command.env(MUTANT_ENV_VAR, name),
            // This runs all named cases together, and some of them wait for minutes.
            None => command.args(["--jobs", "3"]),
        };
        let status = command.status().map_err(|error| format!("conformance suite: {error}"))?;
        let text = fs::read_to_string(report.path()).map_err(|error| error.to_string())?;
        let name = fault.unwrap_or("no mutant");
        let verdicts: Verdicts = serde_json::from_str(&text)
            .map_err(|_| format!("{name}: the suite exited with {status} and wrote no report"))?;
        let not_passed = |case: &&Case| match fault {
            // A case warns if a SHOULD is violated.
            Some(_) => ["fail", "warn"].contains(&case.verdict.as_str()),
            None => case.verdict != "pass",
        };
        let not_passed = verdicts.cases.iter().filter(not_passed);
        if fault.is_none() {
            for Case { id, verdict, detail } in not_passed.clone() {
                eprintln!("{verdict} {id}: {detail}");
            }
        }
        Ok(not_passed.map(|case| case.id.clone()).collect())
    }

    /// Returns true if the command exits with 1, which means that it detected the mutant. Any other
    /// failure code is an error in the check itself.
    fn command_detects(&self, fault: &str, line: &str) -> Outcome<bool> {
        let words = repo::resolve_command(line, |name| mutated::find(name, &self.programs));
        let (program, arguments) = words.split_first().ok_or("empty command")?;
        let mut command = Command::new(program);
        command.current_dir(&self.root).args(arguments).env(MUTANT_ENV_VAR, fault);
        let output = command.stdin(Stdio::null()).output();
        let output = output.map_err(|error| format!("{program}: {error}"))?;
        match output.status.code() {
            Some(1) => Ok(true),
            Some(0) => Ok(false),
            _ => {
                eprint!("{}", String::from_utf8_lossy(&output.stderr));
                Err(format!("{fault}: {line}: {}", output.status))
            }
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn sampling_is_deterministic_and_covers_every_mutant() {
        let declared: Vec<Mutant> = (0..40)
            .map(|number| Mutant {
                name: format!("mutant_{number}"),
                req: "ENV-04".to_owned(),
                target: Target::Node,
                kills: Vec::new(),
            })
            .collect();
        let draw = |seed| {
            let (target, name) = (Vec::new(), Vec::new());
            let how = RunOptions { target, name, count: Some(5), seed, jobs: 1, matrix: false };
            let drawn = choose(&declared, &how).into_iter().map(|mutant| mutant.name.clone());
            drawn.collect::<BTreeSet<String>>()
        };
        assert_eq!(draw(7), draw(7));
        let drawn: Vec<BTreeSet<String>> = (0..100).map(draw).collect();
        assert!(drawn.iter().all(|names| names.len() == 5));
        assert_eq!(drawn.into_iter().flatten().collect::<BTreeSet<_>>().len(), declared.len());
    }
}
