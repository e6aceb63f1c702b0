//! The fuzz targets' logic, one function per target.
//!
//! The libFuzzer binaries and the regression test call the same function, so both behave
//! identically. Each accepts any bytes and panics if an invariant is violated.
//!
//! Everything relies on `cfg(fuzzing)`, under which a few crates replace signatures with hashes and
//! leave seals and records unencrypted (fuzz/README.md). This crate therefore never tests the
//! cryptography itself.

#![cfg(any(fuzzing, feature = "inputs", feature = "libfuzzer"))]

#[cfg(not(fuzzing))]
compile_error!("cfg(fuzzing) is missing: start `cargo xtask fuzz`, which sets it");

mod backup;
mod blobs;
mod calls;
mod devices;
mod errands;
mod files;
mod fragments;
mod groups;
mod journal;
mod keys;
mod link;
mod local;
mod media;
mod mesh;
mod pasted;
mod relay;
mod rules;
mod seal;
mod stun;
mod text;
mod wire;
mod world;
mod wrappers;

pub use backup::{backup, backup_seeds};
pub use blobs::{message as blob_message, preface, record as blob_record};
pub use calls::{call_packet, call_states};
pub use devices::{device_message, device_text};
pub use errands::{answer, errand};
pub use files::{avatar, file_name, file_report, file_type, manifest};
pub use fragments::fragments;
pub use groups::group_packet;
pub use journal::journal;
pub use keys::{authority, card, card_drop, invite, invite_text, recovery};
pub use link::{conversations, file_requests, link, records, versions};
pub use local::{control, row, settings, socks_reply, tor_control};
pub use media::{call_sound, media};
pub use mesh::{actions as mesh_actions, events as mesh_events};
pub use pasted::{bridges, code_text};
pub use relay::{circuit, forwarded, request as rpc_request, response as rpc_response};
pub use rules::rules as relay_rules;
pub use seal::{body, envelope, opened, sealed, stored_message};
pub use stun::stun;
pub use text::markup;
pub use wire::{beacon, call_message, frame, frame_body, frame_types, gateway_message};
pub use world::world as mesh_world;
pub use wrappers::{bundle, pool_file, wrapper};

/// A target's name and function.
pub type Target = (&'static str, fn(&[u8]));

/// All targets, in the order a message passes through them.
pub const TARGETS: &[Target] = &[
    ("beacon", beacon),
    ("gateway_message", gateway_message),
    ("call_message", call_message),
    ("stun", stun),
    ("wrapper", wrapper),
    ("bundle", bundle),
    ("pool_file", pool_file),
    ("errand", errand),
    ("answer", answer),
    ("journal", journal),
    ("versions", versions),
    ("link", link),
    ("records", records),
    ("file_requests", file_requests),
    ("fragments", fragments),
    ("frame", frame),
    ("frame_body", frame_body),
    ("envelope", envelope),
    ("sealed", sealed),
    ("opened", opened),
    ("body", body),
    ("group_packet", group_packet),
    ("device_message", device_message),
    ("device_text", device_text),
    ("call_packet", call_packet),
    ("call_states", call_states),
    ("manifest", manifest),
    ("file_report", file_report),
    ("file_name", file_name),
    ("file_type", file_type),
    ("avatar", avatar),
    ("markup", markup),
    ("stored_message", stored_message),
    ("card", card),
    ("card_drop", card_drop),
    ("invite", invite),
    ("invite_text", invite_text),
    ("recovery", recovery),
    ("authority", authority),
    ("rpc_request", rpc_request),
    ("rpc_response", rpc_response),
    ("relay_rules", relay_rules),
    ("blob_message", blob_message),
    ("blob_record", blob_record),
    ("preface", preface),
    ("circuit", circuit),
    ("forwarded", forwarded),
    ("control", control),
    ("tor_control", tor_control),
    ("settings", settings),
    ("socks_reply", socks_reply),
    ("row", row),
    ("code_text", code_text),
    ("bridges", bridges),
    ("backup", backup),
    ("media", media),
    ("call_sound", call_sound),
    ("mesh_actions", mesh_actions),
    ("mesh_events", mesh_events),
    ("mesh_world", mesh_world),
];

/// Runs a target on one input.
///
/// # Panics
///
/// If an invariant is violated, or there is no target with this name.
pub fn run(name: &str, bytes: &[u8]) {
    let (_, target) = TARGETS.iter().find(|(known, _)| *known == name).expect("a target's name");
    target(bytes);
}
