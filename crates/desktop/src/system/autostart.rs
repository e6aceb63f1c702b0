//! Starting at login. Each profile has its own entry.

#[cfg(target_os = "linux")]
mod desktop_entry;
#[cfg(not(target_os = "linux"))]
mod login_item;

#[cfg(target_os = "linux")]
pub use desktop_entry::Autostart;
#[cfg(not(target_os = "linux"))]
pub use login_item::Autostart;

/// The flag passed at login so that no window opens.
pub const HIDDEN: &str = "--hidden";
