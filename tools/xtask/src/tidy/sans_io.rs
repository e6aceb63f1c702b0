//! Checks that sans-IO crates get time, randomness and bytes only as arguments.
//!
//! Clippy's `disallowed-methods` and `disallowed-types` enforce the same rule with type
//! information, but can be silenced locally. This scan cannot.

use super::{SANS_IO, product_sources};
use crate::repo::Tree;
use crate::report::Report;
use crate::rust::Source;

/// Names that are forbidden in a sans-IO crate, with the alternative to use.
const WORDS: &[(&[&str], &str)] = &[
    (&["Instant", "SystemTime"], "take model::time values as arguments"),
    (&["TcpStream", "TcpListener", "UdpSocket"], "return bytes to the driver"),
    (
        &["HashMap", "HashSet", "RandomState"],
        "use BTreeMap or BTreeSet, whose order is deterministic",
    ),
    (&["getrandom", "OsRng", "thread_rng"], "take &mut dyn Entropy as an argument"),
    (&["tokio", "async"], "return an action for the driver to execute"),
    (&["println", "eprintln"], "return an event"),
];

/// Path prefixes that are forbidden in a sans-IO crate.
const PATHS: &[(&str, &str)] = &[
    ("std::fs", "leave files to the driver"),
    ("std::net::Tcp", "return bytes to the driver"),
    ("std::net::Udp", "return bytes to the driver"),
    ("std::thread", "leave threads to the driver"),
    ("std::process", "leave processes to the driver"),
    ("std::env", "take settings as arguments"),
    ("std::io", "work on byte slices"),
    ("rand::", "take &mut dyn Entropy as an argument"),
];

/// Entries that each sans-IO crate's clippy.toml must contain.
const CLIPPY_ENTRIES: &[&str] = &[
    "allow-unwrap-in-tests = true",
    "std::time::Instant::now",
    "std::time::SystemTime::now",
    "std::thread::spawn",
    "std::thread::sleep",
    "std::fs::File",
    "std::net::TcpStream",
    "std::net::TcpListener",
    "std::net::UdpSocket",
    "std::collections::HashMap",
    "std::collections::HashSet",
];

pub(super) fn check(tree: &Tree, report: &mut Report) {
    let first = tree.text(&format!("crates/{}/clippy.toml", SANS_IO[0]));
    for name in tree.crate_names().into_iter().filter(|name| SANS_IO.contains(name)) {
        for (path, source) in product_sources(tree, name) {
            scan(path, &source, report);
        }
        let path = format!("crates/{name}/clippy.toml");
        let text = tree.text(&path).unwrap_or("");
        for entry in CLIPPY_ENTRIES.iter().filter(|entry| !text.contains(*entry)) {
            report.error(&path, 0, format!("does not list {entry}; sans-IO crates must forbid it"));
        }
        if Some(text) != first {
            let first = SANS_IO[0];
            report.error(&path, 0, format!("differs from crates/{first}/clippy.toml; copy it"));
        }
    }
}

fn scan(path: &str, source: &Source<'_>, report: &mut Report) {
    let tests = source.test_regions();
    let mut fault = |offset: usize, what: &str, remedy: &str| {
        if !tests.iter().any(|region| region.contains(&offset)) {
            let text = format!("`{what}` in a sans-IO crate; {remedy}");
            report.error(path, source.line(offset), text);
        }
    };
    for (offset, word) in source.words() {
        if let Some((_, remedy)) = WORDS.iter().find(|(words, _)| words.contains(&word)) {
            fault(offset, word, remedy);
        }
    }
    for (beginning, remedy) in PATHS {
        for (offset, _) in source.code.match_indices(beginning) {
            let before = &source.code[..offset];
            let before = before.strip_suffix("::").unwrap_or(before);
            let inside_word = before.ends_with(|c: char| c.is_alphanumeric() || c == '_');
            if !inside_word {
                fault(offset, beginning, remedy);
            }
        }
        for (offset, import) in source.imports() {
            if import.starts_with(beginning) {
                fault(offset, beginning, remedy);
            }
        }
    }
}
