//! The icon in the system tray or the menu bar.

#[cfg(target_os = "macos")]
mod app_menu;
#[cfg(not(target_os = "linux"))]
mod native;
#[cfg(target_os = "linux")]
mod status_notifier;

#[cfg(not(target_os = "linux"))]
pub use native::Tray;
#[cfg(target_os = "linux")]
pub use status_notifier::Tray;

use super::icon::Badge;

/// The appearance of the icon and its menu.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct TrayAppearance {
    /// The unread badge.
    pub badge: Badge,
    /// The title of the icon and its tooltip.
    pub name: String,
    /// The line of the tooltip below the name; may be empty.
    pub status: String,
    /// True if notifications are paused, shown as a tick in the menu.
    pub paused: bool,
    /// The menu label for [`Event::Open`].
    pub open: String,
    /// The menu label for [`Event::Pause`].
    pub pause: String,
    /// The menu label for [`Event::Quit`].
    pub quit: String,
}

/// A tray event.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum Event {
    /// The icon's visibility. Sent once soon after the start, and on every change.
    Shown(bool),
    /// The user wants to see the window. Holds an activation token if the tray provided one.
    Open(Option<String>),
    /// The user toggled pausing of notifications.
    Pause,
    /// The user wants to quit.
    Quit,
}
