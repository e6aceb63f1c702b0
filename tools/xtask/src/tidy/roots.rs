//! Checks the required contents of every crate root.

use super::SANS_IO;
use crate::repo::{self, Tree};
use crate::report::Report;
use crate::rust::Source;

/// The only file with unsafe code: SQLite's file system in a browser. Its crate cannot forbid it.
const UNSAFE_FILE: &str = "crates/web/src/vfs.rs";

pub(super) fn check(tree: &Tree, report: &mut Report) {
    let crates = tree.crate_names().into_iter().map(|name| (name, repo::crate_path(name)));
    let suite = tree.text("conformance/Cargo.toml").map(|_| ("conformance", "conformance".into()));
    for (name, folder) in crates.chain(suite) {
        let library = format!("{folder}/src/lib.rs");
        let program = format!("{folder}/src/main.rs");
        let more = format!("{folder}/src/bin/");
        let programs = tree.matching(&more, ".rs").map(|(path, _)| path.to_owned());
        for path in [library.clone(), program].into_iter().chain(programs) {
            let Some(text) = tree.text(&path) else { continue };
            let source = Source::new(text);
            let code: String = source.code.split_whitespace().collect();
            let level = if name == "web" { "deny" } else { "forbid" };
            if !code.contains(&format!("#![{level}(unsafe_code)]")) {
                report.error(&path, 1, "no #![forbid(unsafe_code)]; add it to the crate's root");
            }
            if path == library {
                check_library(&path, &source, &code, report);
            }
        }
        check_lints(tree, name, &folder, report);
        check_examples(tree, &folder, report);
    }
    for (path, text) in tree.matching("crates/web/", ".rs").filter(|(path, _)| *path != UNSAFE_FILE)
    {
        if Source::new(text).words().any(|(_, word)| word == "unsafe") {
            report.error(path, 1, format!("unsafe code is allowed only in {UNSAFE_FILE}"));
        }
    }
}

fn check_library(path: &str, source: &Source<'_>, code: &str, report: &mut Report) {
    if !code.contains("#![deny(missing_docs)]") {
        report.error(path, 1, "no #![deny(missing_docs)]; add it to the library's root");
    }
    let doc: String = source
        .comments
        .lines()
        .take_while(|line| line.starts_with("//!"))
        .map(|line| format!("{} ", line.trim_start_matches("//!")))
        .collect();
    if !doc.split(|c: char| !c.is_alphanumeric()).any(|word| word == "never") {
        report.error(
            path,
            1,
            "the crate's doc comment does not say what it never does; add that sentence",
        );
    }
}

/// Checks that a crate inherits the workspace lints; otherwise it would have none.
fn check_lints(tree: &Tree, name: &str, folder: &str, report: &mut Report) {
    let path = format!("{folder}/Cargo.toml");
    let text = tree.text(&path).unwrap_or("");
    let inherits =
        text.contains(if name == "web" { "[lints.clippy]" } else { "[lints]\nworkspace = true" });
    if !inherits {
        let kind = if SANS_IO.contains(&name) { "sans-IO crate" } else { "crate" };
        report.error(&path, 0, format!("{kind} without [lints] workspace = true; add it"));
    }
}

/// Checks that a crate with `doctest = false` has no examples, since they would never run. Crates
/// without examples set it because scanning for doctests costs a third of a second per library in
/// every test run.
fn check_examples(tree: &Tree, folder: &str, report: &mut Report) {
    let manifest = format!("{folder}/Cargo.toml");
    if !tree.text(&manifest).is_some_and(|text| text.contains("\ndoctest = false")) {
        return;
    }
    for (path, text) in tree.matching(&format!("{folder}/src/"), ".rs") {
        let comments = Source::new(text).comments;
        let fences = comments.lines().zip(1..).filter_map(|(line, number)| {
            let line = line.trim();
            let doc = line.strip_prefix("///").or_else(|| line.strip_prefix("//!"))?;
            Some((number, doc.trim_start().strip_prefix("```")?))
        });
        for (number, _) in fences.step_by(2).filter(|(_, language)| *language != "text") {
            let why =
                format!("this example is never run; remove `doctest = false` from {manifest}");
            report.error(path, number, why);
        }
    }
}
