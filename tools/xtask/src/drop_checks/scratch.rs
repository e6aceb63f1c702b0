//! A copy of the tree with its own build directory, for running tests.

use std::collections::BTreeMap;
use std::fs::{self, File};
use std::path::{Path, PathBuf};
use std::process::{Command, ExitStatus, Stdio};
use std::time::{Duration, Instant};
use std::{env, io, thread};

use serde::Deserialize;

use crate::repo;
use crate::report::Outcome;
use crate::trace::Target;

/// A test that runs longer than this counts as hung.
const TEST_TIME_MAX: Duration = Duration::from_secs(300);

/// The scratch copy of the tree.
pub(super) struct Scratch {
    tree: PathBuf,
    build: PathBuf,
    log: PathBuf,
}

/// The result of a test run.
pub(super) enum TestRun {
    Passes,
    /// The first failed test, or how the process ended.
    Fails(String),
    /// The compiler's error output.
    DoesNotBuild(String),
    TimesOut,
    /// No test has the given name.
    Missing,
}

impl Scratch {
    /// Updates the copy under `target/drop-checks`.
    ///
    /// Unchanged files are not touched, so cargo rebuilds only what changed.
    pub(super) fn prepare(root: &Path) -> Outcome<Self> {
        let folder = root.join("target/drop-checks");
        let scratch = Self {
            tree: folder.join("tree"),
            build: folder.join("target"),
            log: folder.join("test.log"),
        };
        repo::mirror(root, &scratch.tree, &BTreeMap::new())
            .map_err(|e| format!("cannot copy the tree: {e}"))?;
        Ok(scratch)
    }

    /// Replaces one file of the copy.
    pub(super) fn write(&self, path: &str, text: &str) -> Outcome<()> {
        fs::write(self.tree.join(path), text).map_err(|e| format!("cannot write {path}: {e}"))
    }

    /// Builds one target's tests and runs the named ones, or all if none are named.
    pub(super) fn run(&self, package: &str, target: &Target, names: &[String]) -> Outcome<TestRun> {
        let programs = match self.build(package, target)? {
            Ok(programs) => programs,
            Err(why) => return Ok(TestRun::DoesNotBuild(why)),
        };
        let mut ran = 0;
        for program in programs {
            let Some(status) = self.run_program(package, &program, names)? else {
                return Ok(TestRun::TimesOut);
            };
            let log = fs::read(&self.log).map_err(|e| format!("cannot read the log: {e}"))?;
            let log = String::from_utf8_lossy(&log);
            ran += tests_started(&log);
            if !status.success() {
                let test = first_failed(&log).unwrap_or_else(|| status.to_string());
                return Ok(TestRun::Fails(test));
            }
        }
        Ok(if ran == 0 || ran < names.len() { TestRun::Missing } else { TestRun::Passes })
    }

    /// Returns a target's test binaries, or the build error.
    fn build(&self, package: &str, target: &Target) -> Outcome<Result<Vec<PathBuf>, String>> {
        let cargo = env::var_os("CARGO").unwrap_or_else(|| "cargo".into());
        let mut command = Command::new(cargo);
        command
            .current_dir(&self.tree)
            .env("CARGO_TARGET_DIR", &self.build)
            // A disabled check may cause warnings, which must not count as detection.
            .env("RUSTFLAGS", "--cap-lints=warn")
            .args(["test", "--locked", "--no-run", "--quiet", "--message-format=json"])
            .args(["--package", &format!("tortalk-{package}")]);
        match target {
            Target::Library => command.arg("--lib"),
            Target::Programs => command.arg("--bins"),
            Target::Test(name) => command.args(["--test", name]),
            Target::Browser(name) => return Err(format!("cargo cannot run {name}")),
        };
        let output = command.output().map_err(|e| format!("cannot run cargo: {e}"))?;
        let messages = String::from_utf8_lossy(&output.stdout);
        if !output.status.success() {
            let rendered = messages.lines().filter_map(compiler_error);
            let mut why: Vec<String> = rendered.collect();
            why.push(String::from_utf8_lossy(&output.stderr).into_owned());
            return Ok(Err(why.join("\n")));
        }
        Ok(Ok(messages.lines().filter_map(test_program).collect()))
    }

    /// Runs a test binary. Returns `None` if it timed out.
    fn run_program(
        &self,
        package: &str,
        program: &Path,
        names: &[String],
    ) -> Outcome<Option<ExitStatus>> {
        let trouble = |e: io::Error| format!("cannot run {}: {e}", program.display());
        let log = File::create(&self.log).map_err(trouble)?;
        let folder = self.tree.join(repo::crate_path(package));
        let mut child = Command::new(program)
            .env("CARGO_MANIFEST_DIR", &folder)
            .current_dir(&folder)
            .args(["--exact", "--include-ignored"])
            .args(names)
            .stdin(Stdio::null())
            .stdout(log.try_clone().map_err(trouble)?)
            .stderr(log)
            .spawn()
            .map_err(trouble)?;
        let started = Instant::now();
        loop {
            if let Some(status) = child.try_wait().map_err(trouble)? {
                return Ok(Some(status));
            }
            if started.elapsed() > TEST_TIME_MAX {
                child.kill().map_err(trouble)?;
                child.wait().map_err(trouble)?;
                return Ok(None);
            }
            thread::sleep(Duration::from_millis(20));
        }
    }
}

#[derive(Deserialize)]
struct Message {
    reason: String,
    executable: Option<PathBuf>,
    profile: Option<Profile>,
    message: Option<Diagnostic>,
}

#[derive(Deserialize)]
struct Profile {
    test: bool,
}

#[derive(Deserialize)]
struct Diagnostic {
    level: String,
    rendered: Option<String>,
}

/// Returns the test binary announced by a cargo JSON message, if any.
fn test_program(line: &str) -> Option<PathBuf> {
    let message: Message = serde_json::from_str(line).ok()?;
    let tests = message.profile.is_some_and(|profile| profile.test);
    message.executable.filter(|_| tests && message.reason == "compiler-artifact")
}

fn compiler_error(line: &str) -> Option<String> {
    let diagnostic = serde_json::from_str::<Message>(line).ok()?.message?;
    diagnostic.rendered.filter(|_| diagnostic.level == "error")
}

/// Returns the number of tests that the harness announced.
fn tests_started(log: &str) -> usize {
    let counts = log.lines().filter_map(|line| line.strip_prefix("running ")?.split(' ').next());
    counts.filter_map(|count| count.parse::<usize>().ok()).sum()
}

/// Returns the first test that the harness reported as failed.
fn first_failed(log: &str) -> Option<String> {
    log.lines().find_map(|line| {
        let name = line.strip_prefix("test ")?.strip_suffix(" ... FAILED")?;
        Some(name.split(" - should panic").next().unwrap_or(name).to_owned())
    })
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn harness_output_is_parsed() {
        let log = "\nrunning 2 tests\ntest a::b ... ok\ntest a::c ... FAILED\n\nfailures:\n";
        assert_eq!(tests_started(log), 2);
        assert_eq!(first_failed(log).as_deref(), Some("a::c"));
        assert_eq!(first_failed("test a::b ... ok\n"), None);
    }
}
