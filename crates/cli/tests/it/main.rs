//! Integration tests: the real binary on temporary profiles.
#![allow(clippy::unwrap_used, reason = "a failed unwrap is a failed test")]

mod actions;
mod advice;
mod backup;
mod bad_input;
mod bad_networks;
#[cfg(target_os = "linux")]
mod calls;
mod chat;
mod commands;
mod common;
mod conversations;
#[cfg(target_os = "linux")]
mod core_dumps;
mod delete_everything;
mod devices;
#[cfg(target_os = "linux")]
mod direct;
mod doctor;
mod export;
mod files;
mod greetings;
mod group_incidents;
mod group_keys;
mod groups;
mod key_change;
#[cfg(target_os = "linux")]
mod key_store;
mod latency;
mod link_relays;
mod manual;
mod mentions;
mod moving;
mod off_grid;
mod organisers;
mod reconnecting;
mod recovery;
#[cfg(unix)]
mod relay_connections;
mod relay_move;
mod relay_program;
mod relays;
mod released;
mod released_build;
mod repair;
mod routes;
mod safety;
mod secrecy;
mod talking;
mod typed_secrets;
