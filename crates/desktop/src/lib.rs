//! The torTalk window, as a library, so that examples and tests can use its parts.
//!
//! - [`state`]: what the window knows and what follows from what happens
//! - [`window`]: the views, which paint that
//! - [`look`]: what they paint with
//! - [`words`]: every text, in eight languages
//! - [`backend`]: the node behind the window
//! - [`machine`] and [`system`]: clipboard, camera, notifications, tray
//! - [`app`]: puts them together
//!
//! A frame never waits for the node, a file or the desktop around the window.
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
