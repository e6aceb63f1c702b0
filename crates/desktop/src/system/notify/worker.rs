//! The thread that talks to the notification centre of Windows or macOS, whose calls may block.

use std::collections::BTreeSet;
use std::sync::Arc;
use std::sync::mpsc::{self, Receiver, Sender};

use super::center::Center;
use super::{Click, INCOMING_CALL, Notification, WorkerThread, line, truncate};
use crate::system::APP_NAME;

/// The receiver of clicks.
pub(super) type OnClick = Arc<dyn Fn(Click) + Send + Sync>;

/// The way in which a notification appears.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Alert {
    Sound,
    Silent,
}

/// Shows this app's notifications, and withdraws them when dropped.
pub struct Notifier {
    /// Each chat's new notification, or `None` to withdraw it.
    changes: Sender<(String, Option<(Notification, Alert)>)>,
    /// Dropped after `changes`, whose end stops it.
    _thread: WorkerThread,
}

impl Notifier {
    /// Starts the worker. `on_click` is called on another thread.
    pub fn start(on_click: impl Fn(Click) + Send + Sync + 'static) -> Self {
        let (changes, received) = mpsc::channel();
        Self { changes, _thread: WorkerThread::spawn(move || run(received, Arc::new(on_click))) }
    }

    /// Shows `note`, replacing the notification for `chat`.
    pub fn show(&self, chat: &str, note: Notification) {
        let alert = if chat == INCOMING_CALL { Alert::Silent } else { Alert::Sound };
        self.send(chat, Some((note, alert)));
    }

    /// Silently replaces the notification for `chat`, unless the user has dismissed it.
    pub fn update(&self, chat: &str, note: Notification) {
        self.send(chat, Some((note, Alert::Silent)));
    }

    /// Withdraws the notification for `chat`.
    pub fn withdraw(&self, chat: &str) {
        self.send(chat, None);
    }

    fn send(&self, chat: &str, note: Option<(Notification, Alert)>) {
        // If the worker has exited, nothing can be shown anyway.
        let _ended = self.changes.send((chat.to_owned(), note));
    }
}

/// Shows an error in a message box, and blocks until the user has closed it.
pub fn show_error(text: &str) {
    let dialog = rfd::MessageDialog::new().set_level(rfd::MessageLevel::Error);
    dialog.set_title(APP_NAME).set_description(text).show();
}

fn run(changes: Receiver<(String, Option<(Notification, Alert)>)>, on_click: OnClick) {
    let mut center = match Center::open(on_click) {
        Ok(center) => center,
        Err(error) => return tracing::info!(%error, "notifications are not available"),
    };
    let mut shown = BTreeSet::new();
    for (chat, note) in changes {
        let Some((note, alert)) = note else {
            if shown.remove(&chat) {
                center.withdraw(&chat);
            }
            continue;
        };
        if alert == Alert::Silent && chat != INCOMING_CALL && !center.is_shown(&chat) {
            continue;
        }
        if let Err(error) = center.show(&chat, &line(&note.title), &truncate(&note.text), alert) {
            tracing::debug!(%error, "could not show a notification");
            // An older text must not outlast its edit.
            center.withdraw(&chat);
        }
        shown.insert(chat);
    }
    shown.iter().for_each(|chat| center.withdraw(chat));
}
