//! Desktop notifications.
//!
//! Each chat has one notification, which a later one replaces. Without a notification service,
//! nothing is shown.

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

/// Maximum length of the message preview. Services become slow with much longer texts.
const TEXT_CHARS_MAX: usize = 240;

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
