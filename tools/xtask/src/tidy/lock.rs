//! Checks that each workspace dependency has a stated reason and that all come from one registry.

use super::words::LOCK_SOURCE;
use crate::repo::Tree;
use crate::report::Report;

/// Pre-approved libraries that need no stated reason.
const PRE_APPROVED: &[&str] = &[
    "tokio",
    "prost",
    "prost-build",
    "tonic",
    "rusqlite",
    "orion",
    "ed25519-dalek",
    "x25519-dalek",
    "blake2",
    "serde",
    "toml",
    "tokio-socks",
    "proptest",
    "egui",
    "eframe",
];

pub(super) fn check(tree: &Tree, report: &mut Report) {
    check_reasons("Cargo.toml", "[workspace.dependencies]", tree, report);
    for (path, text) in tree.matching("", "Cargo.lock") {
        for (index, line) in text.lines().enumerate() {
            if line.starts_with("source = ") && line != LOCK_SOURCE {
                report.error(
                    path,
                    index + 1,
                    "this package is not from the default registry; use a published one",
                );
            }
        }
    }
}

/// Checks that each entry of the section, one per line, has its reason in a trailing comment.
fn check_reasons(path: &str, section: &str, tree: &Tree, report: &mut Report) {
    let manifest = tree.text(path).unwrap_or("");
    let mut inside = false;
    for (index, line) in manifest.lines().enumerate() {
        if line.starts_with('[') {
            inside = line.trim() == section;
            continue;
        }
        let Some((name, rest)) = line.split_once('=') else { continue };
        let name = name.trim();
        if !inside || line.starts_with('#') || name.starts_with("tortalk-") {
            continue;
        }
        // Versions and features contain no '#', so the first one starts a comment.
        let reason = rest.split_once('#').map_or("", |(_, reason)| reason.trim());
        if !PRE_APPROVED.contains(&name) && reason.len() < 8 {
            let text =
                format!("{name} has no reason; add a comment on its line that says what it is for");
            report.error(path, index + 1, text);
        }
    }
}
