//! Runs the test vectors of groups against a mutant.

use std::collections::BTreeSet;
use std::path::{Path, PathBuf};
use std::process::Command;

use serde_json::Value;

use super::declared::Mutant;
use super::{MUTANT_ENV_VAR, mutated};
use crate::repo;
use crate::report::Outcome;

/// The mutated tests of `tortalk-groups`. The test that runs a file is named after its object.
pub(super) struct Tests(PathBuf);

impl Tests {
    /// Builds them, and checks that the vectors pass without a mutant.
    pub(super) fn build(root: &Path, tree: &Path) -> Outcome<Self> {
        let mut cargo = repo::cargo();
        cargo.current_dir(tree).env("CARGO_TARGET_DIR", repo::target(root));
        cargo.args(["test", "--locked", "--quiet", "--no-run", "--package", "tortalk-groups"]);
        cargo.args(["--test", "it", "--message-format", "json-render-diagnostics"]);
        let messages = mutated::run_cargo(cargo, tree)?;
        let program = String::from_utf8_lossy(&messages).lines().rev().find_map(|line| {
            Some(PathBuf::from(serde_json::from_str::<Value>(line).ok()?["executable"].as_str()?))
        });
        let tests = Self(program.ok_or("cargo names no test program")?);
        match tests.run("vectors::", None)? {
            None => Ok(tests),
            Some(output) => Err(format!("the vectors fail even without a mutant:\n{output}")),
        }
    }

    /// Returns those of a mutant's vectors that fail.
    pub(super) fn failing(&self, mutant: &Mutant) -> Outcome<BTreeSet<String>> {
        let vectors = || mutant.kills.iter().filter_map(|kill| kill.split_once('/'));
        let mut failed = BTreeSet::new();
        for object in BTreeSet::from_iter(vectors().map(|(object, _)| object)) {
            let output = self.run(&object.replace('-', "_"), Some(&mutant.name))?;
            let output = output.unwrap_or_default();
            let has_failed = |(of, id): &(&str, &str)| {
                *of == object && output.contains(&format!("\n  {id}: expected "))
            };
            failed.extend(vectors().filter(has_failed).map(|(of, id)| format!("{of}/{id}")));
        }
        Ok(failed)
    }

    /// Runs the tests whose names contain `filter`, and returns their output if one fails.
    fn run(&self, filter: &str, fault: Option<&str>) -> Outcome<Option<String>> {
        let mut command = Command::new(&self.0);
        command.arg(filter).env_remove("UPDATE_VECTORS").env_remove(MUTANT_ENV_VAR);
        command.envs(fault.map(|name| (MUTANT_ENV_VAR, name)));
        let output = command.output().map_err(|error| format!("{}: {error}", self.0.display()))?;
        Ok((!output.status.success()).then(|| String::from_utf8_lossy(&output.stdout).into_owned()))
    }
}
