//! Crash-consistency testing: checks a store after a power loss at every point of a recorded run.
//!
//! A program that owns a store runs under `strace`, which logs its system calls on the files in its
//! directory, interleaved with its own progress markers. The log determines what the disk may hold
//! after a power loss at each point: everything that was synced, plus any subset of the rest. Each
//! such disk image is built, opened with the real store, and checked against the commits that the
//! program had acknowledged by then.
//!
//! - `log`: parses strace output into file operations and markers
//! - `disk`: models durable and pending data
//! - `choice`: selects which pending operations survive
//! - `sweep`: checks all crash points and variants in parallel
//!
//! A program under test implements [`Subject`] and calls [`main`].

mod choice;
mod disk;
mod log;
mod options;
mod sweep;

use std::io::Write as _;
use std::path::Path;
use std::process::{Command, ExitCode, Stdio};

use options::{Mode, Options};

/// A human-readable error message.
pub type Problem = String;

/// The content of an empty store.
pub const NOTHING: &str = "nothing";

/// A store and a workload to test it with.
pub trait Subject: Sync {
    /// Its name in reports, such as "node".
    const NAME: &'static str;

    /// Runs the workload in an empty directory, making every commit through the journal. It must be
    /// deterministic, except for random bytes that the database generates itself.
    ///
    /// # Errors
    ///
    /// If a store operation fails.
    fn work(folder: &Path, diary: &mut CommitJournal) -> Result<(), Problem>;

    /// Opens the crashed directory and returns the store's content: the text given to
    /// [`CommitJournal::commit`], or [`NOTHING`]. Then verifies that a new commit survives closing
    /// and reopening the store.
    ///
    /// # Errors
    ///
    /// If the store reports damage, is inconsistent, or accepts no new commit.
    fn check(folder: &Path) -> Result<String, Problem>;
}

/// Writes commit markers between the workload's system calls.
#[derive(Debug)]
pub struct CommitJournal {
    commits: u64,
}

impl CommitJournal {
    /// Runs and commits one transaction, then marks it as durable. `content` reads the store's
    /// resulting content.
    ///
    /// # Errors
    ///
    /// Any error from either closure.
    pub fn commit<T>(
        &mut self,
        store: &mut T,
        transaction: impl FnOnce(&mut T) -> Result<(), Problem>,
        content: impl FnOnce(&mut T) -> Result<String, Problem>,
    ) -> Result<(), Problem> {
        self.commits += 1;
        let number = self.commits;
        write_marker(&format!("begin {number}"))?;
        transaction(store)?;
        write_marker(&format!("promise {number}"))?;
        write_marker(&format!("content {number} {}", content(store)?))
    }
}

/// Writes a line with a single system call, so that it is ordered among the others.
fn write_marker(line: &str) -> Result<(), Problem> {
    let mut out = std::io::stdout().lock();
    let written = out.write_all(format!("{line}\n").as_bytes()).and_then(|()| out.flush());
    written.map_err(|error| format!("the diary: {error}"))
}

/// Entry point. Runs the workload if told to; otherwise records itself running the workload and
/// sweeps the log. Exit code 1 means that the store broke a guarantee, and 2 that the check could
/// not be carried out.
pub fn main<S: Subject>() -> ExitCode {
    let outcome = Options::parse(std::env::args().skip(1)).and_then(|mode| match mode {
        Mode::Work(folder) => S::work(&folder, &mut CommitJournal { commits: 0 }).map(|()| true),
        Mode::Sweep(options) => record().and_then(|log| {
            let summary = sweep::run::<S>(&log, &options)?;
            println!("{summary}");
            Ok(summary.passed())
        }),
    });
    match outcome {
        Ok(true) => ExitCode::SUCCESS,
        Ok(false) => ExitCode::from(1),
        Err(problem) => {
            eprintln!("{}: {problem}", S::NAME);
            ExitCode::from(2)
        }
    }
}

/// Runs the workload under strace.
fn record() -> Result<log::Log, Problem> {
    let scratch = crate::folder_in_memory();
    // Paths in the trace are compared with this one.
    let root = scratch.path().canonicalize().map_err(|e| format!("the folder: {e}"))?;
    let (folder, trace) = (root.join("store"), root.join("trace"));
    std::fs::create_dir(&folder).map_err(|e| format!("{}: {e}", folder.display()))?;
    let program = std::env::current_exe().map_err(|e| format!("this program: {e}"))?;
    let mut strace = Command::new("strace");
    strace.args(["-f", "-y", "-x", "-qq", "-e", "signal=none", "-s", log::STRING_MAX]);
    strace.args(["-e", &format!("trace={}", log::CALLS)]);
    strace.arg("-o").arg(&trace).arg(program).arg("--work").arg(&folder);
    let status = strace
        .stdin(Stdio::null())
        .stdout(Stdio::null())
        .status()
        .map_err(|error| format!("strace does not start: {error} (is it installed?)"))?;
    if !status.success() {
        return Err(format!("the work failed under strace: {status}"));
    }
    let text = std::fs::read_to_string(&trace).map_err(|e| format!("{}: {e}", trace.display()))?;
    log::parse(&text, &folder)
}
