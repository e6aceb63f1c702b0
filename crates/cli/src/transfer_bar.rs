//! The progress bar of file transfers. It appears only on a terminal, and is erased when dropped.

use std::collections::VecDeque;
use std::io::{self, IsTerminal as _};
use std::time::{Duration, Instant};

use tortalk_client::strings::files::size;

use crate::output::{Output, Style};
use crate::text;

/// The minimum time between two drawings.
pub(crate) const REDRAW_INTERVAL: Duration = Duration::from_millis(100);
/// The speed is the average over this time.
const SPEED_WINDOW: Duration = Duration::from_secs(5);
const BAR_COLUMNS: u64 = 20;

pub(crate) struct TransferBar {
    out: Output,
    is_enabled: bool,
    /// The time of the drawing that is on the screen.
    drawn_at: Option<Instant>,
    /// Recent values of the bytes done.
    samples: VecDeque<(Instant, u64)>,
}

impl TransferBar {
    pub(crate) fn new(out: Output) -> Self {
        let is_dumb = std::env::var_os("TERM").is_none_or(|term| term == "dumb");
        let is_enabled = !out.is_json() && io::stdout().is_terminal() && !is_dumb;
        Self { out, is_enabled, drawn_at: None, samples: VecDeque::new() }
    }

    /// Returns true if a call would draw something now.
    pub(crate) fn is_due(&self) -> bool {
        self.is_enabled && self.drawn_at.is_none_or(|at| at.elapsed() >= REDRAW_INTERVAL)
    }

    /// Shows a line of text instead of the bar.
    pub(crate) fn show_status(&mut self, line: &str) {
        self.samples.clear();
        self.draw(line);
    }

    /// Shows the bar. Without `bytes_per_s`, the speed is measured from successive calls.
    pub(crate) fn show(
        &mut self,
        label: &str,
        (done, total): (u64, u64),
        bytes_per_s: Option<u64>,
    ) {
        if !self.is_due() {
            return;
        }
        let now = Instant::now();
        self.samples.retain(|(at, before)| now - *at <= SPEED_WINDOW && *before <= done);
        let measured = self.samples.front().and_then(|(at, before)| {
            let millis = u64::try_from((now - *at).as_millis()).ok()?;
            (done - before).saturating_mul(1000).checked_div(millis)
        });
        self.samples.push_back((now, done));
        self.draw(&bar_line(label, (done, total), bytes_per_s.or(measured).unwrap_or(0)));
    }

    /// Erases the line, so that other output can follow.
    pub(crate) fn clear(&mut self) {
        if self.drawn_at.take().is_some() {
            let _unwritten = self.out.raw("\r\x1b[K");
        }
    }

    fn draw(&mut self, line: &str) {
        if !self.is_due() {
            return;
        }
        self.drawn_at = Some(Instant::now());
        // A line that wraps cannot be overwritten.
        let columns = crate::system::columns().unwrap_or(80).saturating_sub(1);
        let line = self.out.paint(Style::Waiting, &text::cut(&text::one_line(line), columns));
        // A closed output must not interrupt a transfer; the next line reports it.
        let _unwritten = self.out.raw(&format!("\r\x1b[K{line}"));
    }
}

impl Drop for TransferBar {
    fn drop(&mut self) {
        self.clear();
    }
}

/// The label is last, because a narrow terminal cuts the end.
fn bar_line(label: &str, (done, total): (u64, u64), bytes_per_s: u64) -> String {
    let share = |of: u64| done.min(total).saturating_mul(of).checked_div(total).unwrap_or(of);
    let (filled, width) = ("#".repeat(share(BAR_COLUMNS) as usize), BAR_COLUMNS as usize);
    let mut line = format!("[{filled:-<width$}] {:3} % of {}", share(100), size(total));
    if bytes_per_s > 0 {
        let left = time_left(total.saturating_sub(done).div_ceil(bytes_per_s));
        line += &format!("  {}/s  {left} left", size(bytes_per_s));
    }
    format!("{line}  {label}")
}

fn time_left(seconds: u64) -> String {
    match seconds {
        0..60 => format!("{seconds} s"),
        60..3600 => format!("{} min {} s", seconds / 60, seconds % 60),
        _ => format!("{} h {} min", seconds / 3600, seconds / 60 % 60),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_bar_gives_the_share_the_speed_and_the_time_left() {
        assert_eq!(
            bar_line("map.pdf", (256 << 20, 1 << 30), 8 << 20),
            "[#####---------------]  25 % of 1 GiB  8 MiB/s  1 min 36 s left  map.pdf"
        );
        assert_eq!(bar_line("empty", (0, 0), 0), "[####################] 100 % of 0 B  empty");
    }
}
