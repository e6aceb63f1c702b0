//! Checks that only `wire`, `link` and `mesh` interpret frames. The simulator inspects frames in
//! order to check those three.

use super::product_sources;
use crate::repo::{self, Tree};
use crate::report::Report;
use crate::rust::closing;

/// Crates that may match on frame types.
const MATCHERS: &[&str] = &["wire", "link", "mesh", "sim"];

/// Returns true if a crate depends on `wire`. In other crates `Frame` is an unrelated type, such as
/// egui's.
fn knows_wire(tree: &Tree, name: &str) -> bool {
    let text = tree.text(&repo::crate_path(&format!("{name}/Cargo.toml"))).unwrap_or("");
    text.contains("tortalk-wire")
}

pub(super) fn check(tree: &Tree, report: &mut Report) {
    for name in tree.crate_names() {
        if MATCHERS.contains(&name) || !knows_wire(tree, name) {
            continue;
        }
        for (path, source) in product_sources(tree, name) {
            let tests = source.test_regions();
            for (offset, _) in source.code.match_indices("Frame::") {
                let in_tests = tests.iter().any(|region| region.contains(&offset));
                if !in_tests && is_pattern(&source.code, offset) {
                    report.error(
                        path,
                        source.line(offset),
                        "matches on a frame type; let link or mesh do it and return an event",
                    );
                }
            }
        }
    }
}

/// Returns true if the path at `offset` is in pattern position.
fn is_pattern(code: &str, offset: usize) -> bool {
    let before = &code[..offset];
    if before.ends_with(|c: char| c.is_alphanumeric() || c == '_') {
        return false;
    }
    let mut end = offset + "Frame::".len();
    let name = code[end..].find(|c: char| !(c.is_alphanumeric() || c == '_')).unwrap_or(0);
    end += name;
    let gap = code[end..].len() - code[end..].trim_start().len();
    if code[end + gap..].starts_with(['(', '{']) {
        end = closing(code, end + gap);
    }
    let after = code[end..].trim_start();
    let arm = ["=>", "|", "if "].iter().any(|next| after.starts_with(next));
    let binding = after.starts_with('=') && !after.starts_with("==");
    arm || binding || in_matches_macro(before)
}

/// Returns true if the text ends inside a `matches!`, after its first comma.
fn in_matches_macro(before: &str) -> bool {
    before.rfind("matches!").is_some_and(|at| {
        let inside = &before[at..];
        closing(inside, 0) == inside.len() && inside.contains(',')
    })
}
