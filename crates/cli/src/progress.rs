//! The progress displays for a change of the storage key and for a migration.

use std::io::{self, IsTerminal as _, Write as _};
use std::time::{Duration, Instant};

use tortalk_client::profiles::KeyChangeProgress;
use tortalk_client::session::MigrationProgress;

use crate::output::{Output, ProgressLine, Style};

/// Keeps the output short where each step is a line of its own.
const PERCENT_STEP: u8 = 5;
/// A migration that ends sooner is not shown.
const MIGRATION_DISPLAY_DELAY: Duration = Duration::from_secs(1);

/// Runs `change` and shows its progress, unless the output is JSON or the profile is small.
pub(crate) fn show_key_change<T>(
    out: Output,
    change: impl FnOnce(&mut dyn FnMut(KeyChangeProgress)) -> T,
) -> T {
    let mut live = ProgressLine::new(out);
    let outcome = change(&mut |progress| {
        if out.is_json() || !progress.is_noticeable() {
            return;
        }
        let line = match progress.percent() {
            100 => "Erasing the old copy of your messages".to_owned(),
            percent => {
                format!("Re-encrypting your messages: {} %", percent - percent % PERCENT_STEP)
            }
        };
        // A closed output must not interrupt the change; the next line reports it.
        let _unwritten = live.show(&line, Style::Waiting);
    });
    let _unwritten = live.end();
    outcome
}

/// Returns a callback that shows a slow migration, unless the output is JSON. It uses stderr,
/// because the migration precedes any command, whose output may be data.
pub(crate) fn show_migration(out: Output) -> impl FnMut(MigrationProgress) + Send + 'static {
    let dumb = std::env::var_os("TERM").is_none_or(|term| term == "dumb");
    let in_place = io::stderr().is_terminal() && !dumb;
    let mut line = MigrationLine { began: Instant::now(), in_place, percent: None };
    let mut is_first = true;
    move |progress| {
        // A passphrase prompt may have come first.
        if std::mem::take(&mut is_first) {
            line.began = Instant::now();
        }
        if !out.is_json() {
            line.show(progress);
        }
    }
}

/// The progress line of a migration. On a terminal it is erased when dropped.
struct MigrationLine {
    began: Instant,
    in_place: bool,
    percent: Option<u8>,
}

impl MigrationLine {
    fn show(&mut self, progress: MigrationProgress) {
        let percent = progress.percent() - progress.percent() % PERCENT_STEP;
        if self.began.elapsed() < MIGRATION_DISPLAY_DELAY
            || self.percent.replace(percent) == Some(percent)
        {
            return;
        }
        let (start, end) = if self.in_place { ("\r\x1b[K", "") } else { ("", "\n") };
        let line = format!("{start}Converting your messages for this version: {percent} %{end}");
        let _unwritten = io::stderr().write_all(line.as_bytes());
    }
}

impl Drop for MigrationLine {
    fn drop(&mut self) {
        if self.in_place && self.percent.is_some() {
            let _unwritten = io::stderr().write_all(b"\r\x1b[K");
        }
    }
}
