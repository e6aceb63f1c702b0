//! The torTalk desktop app, as a library so that examples and tests can use its parts.
//!
//! - [`state`]: application state and its transitions
//! - [`window`]: the views that render the state
//! - [`design`]: the design system that the views use
//! - [`i18n`]: all UI strings, in eight languages
//! - [`backend`]: runs the node or connects to it
//! - [`platform`] and [`system`]: clipboard, camera, notifications, tray
//! - [`app`]: wires these together
//!
//! A frame never blocks on the node, a file or the desktop environment.
#![forbid(unsafe_code)]
#![deny(missing_docs)]

pub mod app;
pub mod backend;
pub mod design;
pub mod guard;
pub mod i18n;
mod input;
pub mod notice_text;
mod options;
pub mod picture;
mod picture_edits;
pub mod platform;
pub mod prefs;
mod relaunch;
mod shell;
mod start;
pub mod state;
pub mod system;
#[cfg(test)]
mod tests;
pub mod window;

pub use start::run;
