//! Checks where `cfg(fuzzing)` is used and how fuzz targets are laid out.

use crate::repo::Tree;
use crate::report::Report;
use crate::rust::Source;

/// The only files that may use `cfg(fuzzing)`, all of them crate roots. There it replaces
/// cryptography with a hash-based module and exposes private layouts.
const FILES: &[&str] = &[
    // These refuse to compile with it.
    "crates/cli/src/main.rs",
    "crates/desktop/src/main.rs",
    "crates/relay/src/main.rs",
    "crates/keys/src/lib.rs",
    "crates/link/src/lib.rs",
    "crates/media/src/lib.rs",
    "crates/seal/src/lib.rs",
    "crates/store/src/lib.rs",
    "crates/tor/src/lib.rs",
];
/// The module that it enables in each of those crates.
const MODULE: &str = "/src/fuzzing.rs";

/// Maximum lines of a fuzz target; its logic belongs in fuzz/src.
const TARGET_LINES: usize = 20;

pub(super) fn check(tree: &Tree, report: &mut Report) {
    for (path, text) in tree.crate_files(".rs").filter(|(_, text)| text.contains("fuzzing")) {
        let source = Source::new(text);
        for (offset, _) in source.words().filter(|(_, word)| *word == "fuzzing") {
            if is_in_cfg(&source, offset) && !FILES.contains(&path) {
                let text =
                    "`cfg(fuzzing)` is not allowed in this file; see FILES in tidy/fuzzing.rs";
                report.error(path, source.line(offset), text);
            }
        }
    }
    for (path, _) in tree.crate_files(MODULE) {
        let library = path.replace(MODULE, "/src/lib.rs");
        let behind = tree.text(&library).is_some_and(|text| {
            text.contains("#[cfg(fuzzing)]\npub mod fuzzing;\n")
                && text.matches("mod fuzzing;").count() == 1
        });
        if !behind || !FILES.contains(&library.as_str()) {
            report.error(
                path,
                1,
                "this module is in every build; put #[cfg(fuzzing)] before its `mod`",
            );
        }
    }
    for (path, text) in tree.matching("fuzz/fuzz_targets/", ".rs") {
        let lines = text.lines().count();
        if lines > TARGET_LINES {
            let text = format!("{lines} lines, more than {TARGET_LINES}; move it to fuzz/src");
            report.error(path, 0, text);
        }
    }
}

/// Returns true if a word is inside `cfg(…)`, `cfg!(…)` or `cfg_attr(…)`.
fn is_in_cfg(source: &Source<'_>, offset: usize) -> bool {
    let line_start = source.code[..offset].rfind('\n').map_or(0, |at| at + 1);
    source.code[line_start..offset].contains("cfg")
}
