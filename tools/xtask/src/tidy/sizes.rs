//! Checks file size limits.

use crate::repo::Tree;
use crate::report::Report;

/// Line limits of a Rust file: a note above the first, an error above the second.
const RUST_LINES: (usize, usize) = (400, 800);
/// Maximum width of a line of Rust.
const RUST_COLUMNS: usize = 100;
/// Maximum size of any file.
const FILE_BYTES_MAX: u64 = 1024 * 1024;
/// Encrypted data of the releases, which does not compress and never changes.
const LARGE_FIXTURES: [&str; 2] = [
    "crates/cli/tests/it/released/41e3284e.tar.gz",
    "crates/cli/tests/it/released/5a8ccff2.tar.gz",
];

pub(super) fn check(tree: &Tree, report: &mut Report) {
    let mut long = Vec::new();
    for (path, text) in tree.matching("", ".rs") {
        let lines = text.lines().count();
        if lines > RUST_LINES.1 {
            let text = format!("{lines} lines, more than {}; split the file", RUST_LINES.1);
            report.error(path, 0, text);
        } else if lines > RUST_LINES.0 {
            long.push(format!("{path} ({lines})"));
        }
        for (index, line) in text.lines().enumerate() {
            let columns = line.chars().count();
            if columns > RUST_COLUMNS {
                let text = format!("{columns} columns, more than {RUST_COLUMNS}; break the line");
                report.error(path, index + 1, text);
            }
        }
    }
    if !long.is_empty() {
        report.note(format!("longer than {} lines: {}", RUST_LINES.0, long.join(", ")));
    }
    for (path, bytes) in tree.sizes() {
        if bytes > FILE_BYTES_MAX && !LARGE_FIXTURES.contains(&path) {
            let text = format!("{bytes} bytes, more than {FILE_BYTES_MAX}; keep it out of git");
            report.error(path, 0, text);
        }
    }
}
