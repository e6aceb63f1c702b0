//! Reports the progress of a database migration to the start screen.

use std::time::{Duration, Instant};

use tortalk_client::session::MigrationProgress;

use super::EventSender;
use crate::state::BackendEvent;

/// A migration that is faster than this shows no progress.
pub(super) const DISPLAY_DELAY: Duration = Duration::from_secs(1);

/// Returns a callback that reports each new percentage, from `delay` after its first call.
pub(super) fn reporter(sender: EventSender, delay: Duration) -> impl FnMut(MigrationProgress) {
    let (mut began, mut last) = (None, None);
    move |progress| {
        let is_slow = began.get_or_insert_with(Instant::now).elapsed() >= delay;
        if is_slow && last.replace(progress.percent()) != Some(progress.percent()) {
            sender.send(BackendEvent::Migration(progress.percent()));
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_a_slow_migration_is_reported_and_each_percentage_once() {
        for (delay, expected) in [(Duration::MAX, 0), (Duration::ZERO, 101)] {
            let (sender, events) = EventSender::new();
            let (mut report, mut progress) =
                (reporter(sender, delay), MigrationProgress::default());
            for done in 0..=1_000 {
                (progress.done, progress.total) = (done, 1_000);
                report(progress);
            }
            assert_eq!(events.try_iter().count(), expected);
        }
    }
}
