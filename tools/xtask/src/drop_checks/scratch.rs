//! A copy of the tree with its own build directory, for running tests.

use std::collections::BTreeMap;
use std::fs::{self, File};
use std::path::{Path, PathBuf};
use std::process::{Command, ExitStatus, Stdio};
use std::time::{Duration, Instant};
use std::{io, thread};

use serde::Deserialize;

use super::sites::{Site, guard_checks};
use crate::repo::{self, Tree};
use crate::report::Outcome;
use crate::trace::{Id, Target, Test};

/// A test that runs longer than this counts as hung.
const TEST_TIME_MAX: Duration = Duration::from_secs(300);

/// The scratch copy of the tree, built once for all checks.
pub(super) struct Scratch {
    tree: PathBuf,
    /// The file that names the dropped requirement. Tests clear their programs' environment.
    switch: PathBuf,
    /// Whether each run has its own switch, mounted over the common one in a namespace.
    is_parallel: bool,
    /// The test binaries, by the package's folder and the target.
    programs: BTreeMap<(PathBuf, Target), Vec<PathBuf>>,
}

/// The result of a test run.
pub(super) enum TestRun {
    Passes,
    /// The first failed test, unless the process ended without naming one.
    Fails(Option<String>),
    TimesOut,
    /// No test has the given name.
    Missing,
}

impl Scratch {
    /// Updates and builds the copy under `target/drop-checks`, with a switch for these checks.
    pub(super) fn prepare<'a>(
        root: &Path,
        tree: &Tree,
        checks: impl Iterator<Item = (&'a Id, &'a Site)>,
        is_parallel: bool,
    ) -> Outcome<Self> {
        let root = root.canonicalize().map_err(|e| format!("{}: {e}", root.display()))?;
        let folder = root.join("target/drop-checks");
        let (copy, switch) = (folder.join("tree"), folder.join("dropped"));
        let mut by_file: BTreeMap<&str, Vec<_>> = BTreeMap::new();
        for (id, site) in checks {
            by_file.entry(&site.path).or_default().push((site, is_kept(&switch, id)));
        }
        let texts = by_file.iter().map(|(&path, checks)| {
            (path.to_owned(), guard_checks(tree.text(path).unwrap_or_default(), checks))
        });
        repo::mirror(&root, &copy, &texts.collect())
            .map_err(|e| format!("cannot copy the tree: {e}"))?;
        let programs = build(&copy, &folder.join("target"))?;
        let scratch = Self { tree: copy, switch, is_parallel, programs };
        // A mount needs a file to cover.
        File::create(&scratch.switch).map_err(|e| format!("cannot create the switch: {e}"))?;
        Ok(scratch)
    }

    /// Runs a test without the checks of `dropped`.
    pub(super) fn run(&self, dropped: Option<&Id>, test: &Test) -> Outcome<TestRun> {
        let files = tempfile::tempdir().map_err(|e| format!("cannot create a folder: {e}"))?;
        let (own_switch, log) = (files.path().join("dropped"), files.path().join("log"));
        let switch = if self.is_parallel { &own_switch } else { &self.switch };
        fs::write(switch, dropped.map(Id::to_string).unwrap_or_default())
            .map_err(|e| format!("cannot write {}: {e}", switch.display()))?;
        let key = (self.tree.join(repo::crate_path(&test.package)), test.target.clone());
        let mut ran = 0;
        for program in self.programs.get(&key).into_iter().flatten() {
            let status = self
                .run_program(program, test, switch, &log)
                .map_err(|e| format!("cannot run {}: {e}", program.display()))?;
            let Some(status) = status else { return Ok(TestRun::TimesOut) };
            let log = fs::read(&log).map_err(|e| format!("cannot read the log: {e}"))?;
            let log = String::from_utf8_lossy(&log);
            ran += tests_started(&log);
            match (status.success(), ran) {
                (true, _) => {}
                (false, 0) => return Err(format!("cannot start {test}: {}", log.trim())),
                (false, _) => return Ok(TestRun::Fails(first_failed(&log))),
            }
        }
        Ok(if ran == 0 { TestRun::Missing } else { TestRun::Passes })
    }

    /// Runs a test binary. Returns `None` if it timed out.
    fn run_program(
        &self,
        program: &Path,
        test: &Test,
        switch: &Path,
        log: &Path,
    ) -> io::Result<Option<ExitStatus>> {
        let mut command = Command::new(program);
        if switch != self.switch {
            command = Command::new("unshare");
            command.args([
                "--mount",
                "sh",
                "-c",
                r#"mount --bind "$0" "$1" && shift && exec "$@""#,
            ]);
            command.args([switch, &self.switch, program]);
        }
        let log = File::create(log)?;
        let folder = self.tree.join(repo::crate_path(&test.package));
        let mut child = command
            .env("CARGO_MANIFEST_DIR", &folder)
            .current_dir(&folder)
            .args(["--exact", "--include-ignored"])
            .args(&test.name)
            .stdin(Stdio::null())
            .stdout(log.try_clone()?)
            .stderr(log)
            .spawn()?;
        let started = Instant::now();
        loop {
            if let Some(status) = child.try_wait()? {
                return Ok(Some(status));
            }
            if started.elapsed() > TEST_TIME_MAX {
                child.kill()?;
                child.wait()?;
                return Ok(None);
            }
            thread::sleep(Duration::from_millis(20));
        }
    }
}

/// Returns a self-contained expression that is true unless the switch names this requirement.
fn is_kept(switch: &Path, id: &Id) -> String {
    format!(
        "!{{ static DROPPED: std::sync::LazyLock<bool> = std::sync::LazyLock::new(|| \
         std::fs::read_to_string({:?}).is_ok_and(|id| id == \"{id}\")); *DROPPED }}",
        switch.to_string_lossy()
    )
}

/// Builds all tests, and the programs that they start.
fn build(tree: &Path, folder: &Path) -> Outcome<BTreeMap<(PathBuf, Target), Vec<PathBuf>>> {
    let output = repo::cargo()
        .current_dir(tree)
        .env("CARGO_TARGET_DIR", folder)
        .args(["build", "--workspace", "--bins", "--tests"])
        .args(["--locked", "--quiet", "--message-format=json"])
        .output()
        .map_err(|e| format!("cannot run cargo: {e}"))?;
    let messages = String::from_utf8_lossy(&output.stdout);
    if !output.status.success() {
        let errors: String = messages.lines().filter_map(compiler_error).collect();
        return Err(errors + &String::from_utf8_lossy(&output.stderr));
    }
    let mut programs: BTreeMap<_, Vec<_>> = BTreeMap::new();
    for (key, program) in messages.lines().filter_map(test_program) {
        programs.entry(key).or_default().push(program);
    }
    Ok(programs)
}

#[derive(Deserialize)]
struct Message {
    manifest_path: PathBuf,
    target: CargoTarget,
    executable: Option<PathBuf>,
    profile: Option<Profile>,
    message: Option<Diagnostic>,
}

#[derive(Deserialize)]
struct CargoTarget {
    kind: Vec<String>,
    name: String,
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
fn test_program(line: &str) -> Option<((PathBuf, Target), PathBuf)> {
    let message: Message = serde_json::from_str(line).ok()?;
    message.profile.filter(|profile| profile.test)?;
    let target = match message.target.kind.first()?.as_str() {
        "test" => Target::Test(message.target.name),
        "bin" => Target::Programs,
        _ => Target::Library,
    };
    Some(((message.manifest_path.parent()?.to_owned(), target), message.executable?))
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
