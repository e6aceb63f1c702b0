//! Checks that code written against a released commit still compiles.
//!
//! rustdoc describes the public API of the released library crates as JSON. Each item becomes a
//! *probe*, one line of Rust that uses it with its released types, and the probes are compiled
//! against the working tree. Because the compiler is the judge, re-exports, deprecated aliases and
//! parameters that became generic pass without special rules.

mod libraries;
mod probes;
mod record;
mod surface;
mod syntax;

use std::collections::BTreeMap;
use std::fs;
use std::path::Path;
use std::process::{Command, Output};

use serde_json::Value;

use crate::repo;
use crate::report::{Outcome, Report};
use libraries::Libraries;
use probes::Probe;
use record::Record;

/// The released commits whose APIs are checked.
const RELEASED: [&str; 3] = ["5a8ccff2", "41e3284e", "b7452f4"];

#[derive(clap::Args)]
pub(crate) struct Options {
    /// The commits whose API must still compile
    #[arg(long, value_name = "COMMIT", default_values = RELEASED)]
    against: Vec<String>,
}

pub(crate) fn run(options: &Options) -> Outcome {
    let root = repo::root()?;
    let work = repo::target(&root).join("api");
    let mut report = Report::default();
    let libraries = Libraries::build(&root)?;
    for commit in &options.against {
        let record = Record::of_commit(&root, commit, &work)?;
        let breaks = compare(&record, &libraries, &work)?;
        if record.probes.is_empty() {
            return Err(format!("found no public item in {commit}"));
        }
        for item in &record.skipped {
            report.note(format!(
                "not checked, because it names a type without a public path: {item}"
            ));
        }
        report.note(format!("{} probes of the API of {commit}", record.probes.len()));
        for (Probe { library, item, .. }, error) in breaks {
            let text = format!("{item}: {error}; keep its form of {commit}, and add a new item");
            report.error(&format!("crates/{library}/src/lib.rs"), 0, text);
        }
    }
    Ok(report.finish("api"))
}

/// Returns the probes that do not compile, with the compiler's message.
fn compare(record: &Record, libraries: &Libraries, work: &Path) -> Outcome<Vec<(Probe, String)>> {
    // One kind of error can hide another, so the remaining probes are compiled until they pass.
    let (mut remaining, mut breaks) = (record.probes.clone(), Vec::new());
    loop {
        let errors = compile(libraries.compiler(&record.third_party), &remaining, work)?;
        if errors.is_empty() {
            return Ok(breaks);
        }
        for (index, error) in errors.into_iter().rev() {
            breaks.push((remaining.remove(index), error));
        }
    }
}

/// Returns the first error of each probe that fails, by its index.
fn compile(mut rustc: Command, probes: &[Probe], work: &Path) -> Outcome<BTreeMap<usize, String>> {
    const FIRST_LINE: usize = 2;
    let mut source = "#![allow(warnings)]\n".to_owned();
    for (index, probe) in probes.iter().enumerate() {
        source.push_str(&format!("mod probe_{index} {{ {} }} // {}\n", probe.code, probe.item));
    }
    write(&work.join("probes.rs"), &source)?;
    rustc.args(["--edition=2024", "--crate-type=lib", "--emit=metadata", "--error-format=json"]);
    let output = start(rustc.arg(work.join("probes.rs")).arg("--out-dir").arg(work))?;
    let (mut errors, mut others) = (BTreeMap::new(), String::new());
    for line in String::from_utf8_lossy(&output.stderr).lines() {
        let message = serde_json::from_str::<Value>(line).unwrap_or_default();
        if message["level"] != "error" {
            continue;
        }
        let span = surface::list(&message["spans"]).iter().find(|span| {
            span["is_primary"] == true && surface::text(&span["file_name"]).ends_with("probes.rs")
        });
        let Some(span) = span else {
            others.push_str(surface::text(&message["rendered"]));
            continue;
        };
        let line = span["line_start"].as_u64().and_then(|line| usize::try_from(line).ok());
        let error =
            format!("{} ({})", surface::text(&message["message"]), surface::text(&span["label"]));
        let index = line.and_then(|line| line.checked_sub(FIRST_LINE));
        errors.extend(
            index
                .filter(|index| !errors.contains_key(index))
                .map(|index| (index, error.trim_end_matches(" ()").replace('\n', " "))),
        );
    }
    if errors.is_empty() && !output.status.success() {
        return Err(format!("the probes do not compile:\n{others}"));
    }
    Ok(errors)
}

fn start(command: &mut Command) -> Outcome<Output> {
    let program = command.get_program().display().to_string();
    command.output().map_err(|error| format!("cannot start {program}: {error}"))
}

/// Runs a command that must succeed, and returns its standard output.
fn succeed(command: &mut Command) -> Outcome<String> {
    let output = start(command)?;
    if !output.status.success() {
        let errors = String::from_utf8_lossy(&output.stderr);
        return Err(format!("{} failed: {errors}", command.get_program().display()));
    }
    Ok(String::from_utf8_lossy(&output.stdout).into_owned())
}

fn write(path: &Path, text: &str) -> Outcome<()> {
    let folder = path.parent().unwrap_or(path);
    fs::create_dir_all(folder)
        .and_then(|()| fs::write(path, text))
        .map_err(|error| at(path, &error))
}

fn at(path: &Path, error: &dyn std::fmt::Display) -> String {
    format!("{}: {error}", path.display())
}

#[cfg(test)]
mod tests;
