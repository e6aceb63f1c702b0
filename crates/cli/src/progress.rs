//! The progress display for a change of the storage key.

use tortalk_client::profiles::KeyChangeProgress;

use crate::output::{Output, ProgressLine, Style};

/// Keeps the output short where each step is a line of its own.
const PERCENT_STEP: u8 = 5;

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
