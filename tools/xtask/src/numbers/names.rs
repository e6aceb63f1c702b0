//! Checks that each upper-case name in the spec is a label, a code or a constant.

use std::collections::BTreeSet;

use super::consts::Constants;
use super::proto::Protos;
use super::{REGISTRY, documents};
use crate::repo::Tree;
use crate::report::Report;
use crate::rust::words;

/// External names: gRPC statuses, Tor commands and an event, a Whonix variable, and a socket
/// option.
const EXTERNAL_NAMES: &[&str] = &[
    "ADD_ONION",
    "ALREADY_EXISTS",
    "CLOCK_SKEW",
    "DEADLINE_EXCEEDED",
    "DEL_ONION",
    "FAILED_PRECONDITION",
    "INVALID_ARGUMENT",
    "NOT_FOUND",
    "ONION_CLIENT_AUTH_ADD",
    "ONION_CLIENT_AUTH_REMOVE",
    "OUT_OF_RANGE",
    "PERMISSION_DENIED",
    "RESOURCE_EXHAUSTED",
    "TCP_NODELAY",
    "TOR_SKIP_LAUNCH",
];

/// Patterns whose bracketed name is a value of the enum with the given prefix.
const BRACKETS: &[(&str, char, &str)] =
    &[("REFUSED(", ')', "REFUSAL_REASON_"), ("Bye{", '}', "BYE_REASON_")];

pub(super) fn check(tree: &Tree, constants: &Constants, protos: &Protos, report: &mut Report) {
    let mut known: BTreeSet<&str> = EXTERNAL_NAMES.iter().copied().collect();
    for (path, _) in constants.iter() {
        known.insert(path.rsplit("::").next().unwrap_or(path));
    }
    for name in protos.values.keys() {
        known.insert(name);
        known
            .extend(protos.prefixes.iter().filter_map(|prefix| name.strip_prefix(prefix.as_str())));
    }
    let zeros: Vec<String> = protos.prefixes.iter().map(|p| format!("{p}UNSPECIFIED")).collect();
    known.extend(zeros.iter().map(String::as_str));
    for (path, text) in documents(tree) {
        for (index, line) in text.lines().enumerate() {
            // Registry rows are checked more closely elsewhere.
            if path == REGISTRY && line.starts_with('|') {
                continue;
            }
            for (_, word) in words(line) {
                if is_name(word) && !known.contains(word) {
                    report.error(
                        path,
                        index + 1,
                        format!("{word} is not a label, code or constant; fix the name"),
                    );
                }
            }
            for (start, end, prefix) in BRACKETS {
                for (at, _) in line.match_indices(start) {
                    let inside = &line[at + start.len()..];
                    let inside = &inside[..inside.find(*end).unwrap_or(inside.len())];
                    if !protos.values.contains_key(&format!("{prefix}{inside}")) {
                        report.error(
                            path,
                            index + 1,
                            format!("{start}{inside}{end} is not defined in proto/; fix the name"),
                        );
                    }
                }
            }
        }
    }
}

/// Returns true for a name in upper case with underscores.
fn is_name(word: &str) -> bool {
    word.contains('_')
        && word.starts_with(|c: char| c.is_ascii_uppercase())
        && word.ends_with(|c: char| c.is_ascii_alphanumeric())
        && word.bytes().all(|b| b.is_ascii_uppercase() || b.is_ascii_digit() || b == b'_')
}
