//! Integration tests of the whole app on a real node, with a headless second node, driven through
//! the accessibility tree.
#![forbid(unsafe_code)]

mod backup;
mod calls;
mod conversations;
mod devices;
mod failures;
mod files;
mod invites;
mod key_change;
mod media;
mod message_actions;
mod other_clients;
mod prefs;
mod protection;
mod requests;
mod sending;
mod support;
mod talking;
