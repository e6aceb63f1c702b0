//! The torTalk desktop app, as a library so that examples and tests can use its parts.
//!
//! - [`state`]: application state and its transitions
//! - [`window`]: the views that render the state
//! - [`look`]: the design system that the views use
//! - [`words`]: all UI strings, in eight languages
//! - [`backend`]: runs the node or connects to it
//! - [`machine`] and [`system`]: clipboard, camera, notifications, tray
//! - [`app`]: wires these together
//!
//! A frame never blocks on the node, a file or the desktop environment.
#![forbid(unsafe_code)]
#![deny(missing_docs)]

pub mod app;
pub mod backend;
mod input;
pub mod look;
pub mod machine;
pub mod notice_text;
mod options;
pub mod prefs;
mod shell;
mod start;
pub mod state;
pub mod system;
pub mod window;
pub mod words;

pub use start::run;
