//! Desktop notifications.
//!
//! Each chat has one notification, which a later one replaces. Without a notification service,
//! nothing is shown.

use std::sync::mpsc::{self, Receiver};
use std::time::Duration;

#[cfg(target_os = "macos")]
#[path = "notify/macos.rs"]
mod center;
#[cfg(windows)]
#[path = "notify/windows.rs"]
mod center;
#[cfg(target_os = "linux")]
mod freedesktop;
#[cfg(not(target_os = "linux"))]
mod worker;

#[cfg(target_os = "linux")]
pub use freedesktop::{Notifier, probe, show_error};
#[cfg(not(target_os = "linux"))]
pub use worker::{Notifier, show_error};

/// The key of the notification for a call that rings. It has no sound, because the app rings.
pub const INCOMING_CALL: &str = "incoming-call";

/// Maximum length of the message preview. Services become slow with much longer texts.
const TEXT_CHARS_MAX: usize = 240;

/// The longest wait at exit for the notifications to be withdrawn.
const WITHDRAWAL_TIMEOUT: Duration = Duration::from_secs(2);

/// The notifier's thread, which is awaited on drop. Otherwise the process could exit while a
/// notification still shows a message.
struct WorkerThread {
    /// Disconnects when the thread ends.
    ended: Receiver<()>,
}

impl WorkerThread {
    fn spawn(work: impl FnOnce() + Send + 'static) -> Self {
        let (running, ended) = mpsc::channel();
        super::spawn_named("notifications", move || {
            work();
            drop(running);
        });
        Self { ended }
    }
}

impl Drop for WorkerThread {
    fn drop(&mut self) {
        let _ended_or_stuck = self.ended.recv_timeout(WITHDRAWAL_TIMEOUT);
    }
}

/// The content of a notification.
#[derive(Clone, PartialEq, Eq)]
pub struct Notification {
    /// The first line, usually a name.
    pub title: String,
    /// The body text; truncated if long.
    pub text: String,
    /// Buttons, as pairs of action key and label.
    pub actions: Vec<(String, String)>,
}

/// A click on a notification.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Click {
    /// The chat that the notification belongs to.
    pub chat: String,
    /// The button's action key; `None` for a click on the body.
    pub action: Option<String>,
    /// Lets a window take the focus because of this click.
    pub activation_token: Option<String>,
}

/// These systems always have a notification service.
#[cfg(not(target_os = "linux"))]
pub fn probe(then: impl FnOnce(bool) + Send + 'static) {
    then(true);
}

/// Collapses a text to one truncated line.
fn line(text: &str) -> String {
    truncate(&text.split_whitespace().collect::<Vec<_>>().join(" "))
}

fn truncate(text: &str) -> String {
    match text.char_indices().nth(TEXT_CHARS_MAX) {
        Some((end, _)) => format!("{}…", text[..end].trim_end()),
        None => text.to_owned(),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn dropping_the_worker_waits_for_its_end() {
        let (keep_open, closed) = mpsc::channel::<()>();
        let (report, reported) = mpsc::channel();
        let worker = WorkerThread::spawn(move || {
            // A service that is slow to answer.
            let _timed_out = closed.recv_timeout(Duration::from_millis(100));
            report.send(()).expect("the test listens");
        });
        drop(worker);
        assert_eq!(reported.try_recv(), Ok(()));
        drop(keep_open);
    }
}
