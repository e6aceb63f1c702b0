//! What the window asks of the desktop around it.
//!
//! Nothing here blocks the caller: what takes time runs on a thread of its own
//! and reports through the function that was given to it. That function is
//! called on the other thread, so it hands over what it got and wakes the window.

pub mod autostart;
pub mod camera;
pub mod files;
pub mod icon;
pub mod motion;
pub mod notify;
pub mod once;
pub mod print;
pub mod qr;
pub mod sheet;
pub mod tray;

mod pdf;
mod portal;

/// The name by which desktops know the program: of its desktop file, its icon
/// and its windows.
pub const APP_ID: &str = "org.tortalk.Desktop";

/// The name by which people know it.
pub const APP_NAME: &str = "torTalk";

/// A picture of 8-bit colours.
#[derive(Clone, PartialEq, Eq)]
pub struct Picture {
    /// Width and height.
    pub size: [usize; 2],
    /// Red, green, blue and opacity of each dot, line by line from the top.
    pub rgba: Vec<u8>,
}

impl std::fmt::Debug for Picture {
    /// Leaves the dots out: they may show an address or a face.
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        f.debug_struct("Picture").field("size", &self.size).finish_non_exhaustive()
    }
}

/// The desktop or the system has no such thing.
#[derive(Debug, Clone, Copy, PartialEq, Eq, thiserror::Error)]
#[error("not supported on this desktop")]
pub struct NotHere;

/// Runs `work` on a thread with a name, for what takes time.
fn aside(name: &str, work: impl FnOnce() + Send + 'static) {
    let thread = std::thread::Builder::new().name(name.to_owned());
    if let Err(error) = thread.spawn(work) {
        tracing::warn!(%error, name, "could not start a thread");
    }
}

#[cfg(test)]
pub(crate) mod test;
