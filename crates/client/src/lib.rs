//! Code shared by all user-facing clients.
//!
//! - [`session`]: access to a node, either already running or started in this process
//! - [`older_node`]: a running node of an earlier release, presented as a current one
//! - [`profiles`]: locating, creating, opening and deleting profiles
//! - [`devices`]: the steps around linking a device
//! - [`files`]: sending, reading and saving attachments
//! - [`call`]: the microphone and the speaker of a voice call
//! - [`export`]: a conversation as text, JSON or HTML
//! - [`doctor`]: diagnostics for a profile and its environment
//! - [`manual`]: the installed manual, or the built-in guide
//! - [`process`]: process hardening for a binary that holds keys
//! - [`strings`], [`time_format`] and [`text`]: human-readable formatting of a node's data
//! - [`system`]: platform differences
//!
//! This crate never prints, never reads a terminal and never exits the process. Problems are
//! returned as errors for the application to present. The application also supplies passphrases.
#![forbid(unsafe_code)]
#![deny(missing_docs)]

pub mod call;
mod compat;
pub mod devices;
pub mod doctor;
pub mod export;
pub mod files;
pub mod manual;
pub mod older_node;
pub mod process;
pub mod profiles;
pub mod session;
pub mod strings;
pub mod system;
pub mod time_format;
pub mod views;

#[allow(deprecated, reason = "the re-export of a deprecated alias")]
pub use crate::compat::{when, words};

pub use tortalk_wording::text;
