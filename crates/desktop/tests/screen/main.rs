//! End-to-end tests: the real `tortalk-desktop` binary in a real window, observed from outside.
//!
//! Run them with `.ci/step slow_tests 'binary(screen)'`, which limits how many run at once.
#![forbid(unsafe_code)]
#![cfg(target_os = "linux")]

mod autostart;
mod background;
mod backlog;
mod calls;
mod clipboard;
mod erasing;
mod far_apart;
mod features;
mod files;
mod first_contact;
mod groups;
mod harness;
mod help;
mod key_store;
mod locking;
mod message_actions;
mod notifications;
mod opening;
mod placement;
mod secrets;
mod start_errors;
mod status;
mod typing;
mod wayland;
