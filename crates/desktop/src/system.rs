//! Desktop environment services.
//!
//! Nothing here blocks the caller. Slow work runs on its own thread and reports through a callback.
//! The callback runs on that thread, so it should pass on its result and wake the UI.

pub mod autostart;
pub mod camera;
pub mod file_manager;
pub mod files;
pub mod icon;
#[cfg(target_os = "linux")]
pub mod motion;
pub mod notify;
pub mod print;
pub(crate) mod private_folder;
pub mod qr;
pub mod settings;
pub mod sheet;
pub mod single_instance;
pub mod tray;

#[cfg(target_os = "linux")]
pub(crate) mod charset;
mod default_app;
mod pdf;
#[cfg(target_os = "linux")]
mod portal;
mod private_file;
#[cfg(target_os = "linux")]
pub(crate) mod selection;
#[cfg(target_os = "linux")]
pub(crate) mod session;
#[cfg(target_os = "linux")]
pub(crate) mod shading;
#[cfg(windows)]
pub(crate) mod url_scheme;
#[cfg(target_os = "linux")]
pub(crate) mod wayland_clipboard;
#[cfg(target_os = "linux")]
pub(crate) mod workspace;

/// The application id, used for the desktop file, the icon and the windows.
pub const APP_ID: &str = "org.tortalk.Desktop";

/// The user-visible application name.
pub const APP_NAME: &str = "torTalk";

/// An 8-bit RGBA image.
#[derive(Clone, PartialEq, Eq)]
pub struct Picture {
    /// Width and height.
    pub size: [usize; 2],
    /// RGBA values of each pixel, row by row from the top.
    pub rgba: Vec<u8>,
}

impl std::fmt::Debug for Picture {
    /// Omits the pixels, which may show an address or a face.
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        f.debug_struct("Picture").field("size", &self.size).finish_non_exhaustive()
    }
}

/// The desktop or OS does not support the feature.
#[derive(Debug, Clone, Copy, PartialEq, Eq, thiserror::Error)]
#[error("not supported on this desktop")]
pub struct Unsupported;

/// Runs slow `work` on a named background thread.
pub(crate) fn spawn_named(name: &str, work: impl FnOnce() + Send + 'static) {
    let thread = std::thread::Builder::new().name(name.to_owned());
    if let Err(error) = thread.spawn(work) {
        tracing::warn!(%error, name, "could not start a thread");
    }
}

#[cfg(test)]
pub(crate) mod test;
