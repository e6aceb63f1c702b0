//! Folders of one crate that build on each other: none imports one that comes after it.

use std::collections::BTreeSet;

use crate::repo::Tree;
use crate::report::Report;
use crate::rust::{Source, is_test_path};

/// For each crate its parts, in order. What stands beside them in `src` is below all of them, but
/// for the modules named last, which join them.
const PARTS: &[(&str, &[&str], &[&str])] = &[
    ("crates/mesh/src/", &["people", "links", "carrying", "messages", "relays"], &["lib", "mesh"]),
    ("crates/cli/src/", &["doctor", "chat", "demo", "commands"], &["main"]),
    ("conformance/src/", &["cases", "runner", "report", "nulls"], &["lib", "main"]),
];

pub(super) fn check(tree: &Tree, report: &mut Report) {
    for (folder, parts, joining) in PARTS {
        let place = |part: &str| parts.iter().position(|one| *one == part);
        for (path, text) in tree.matching(folder, ".rs").filter(|(path, _)| !is_test_path(path)) {
            let module: Vec<&str> =
                path[folder.len()..].trim_end_matches(".rs").split('/').collect();
            if joining.contains(&module[0]) {
                continue;
            }
            for (line, part) in named_from_the_root(&Source::new(text), module.len()) {
                if place(&part) > place(module[0]) {
                    let why = format!("{part} is built on this; move what both need below them");
                    report.fault(path, line, why);
                }
            }
        }
    }
}

/// What a file names of the crate's root outside its tests, with the line. It lies `depth` modules
/// below that root.
fn named_from_the_root(source: &Source<'_>, depth: usize) -> BTreeSet<(usize, String)> {
    let (imports, tests) = (source.imports(), source.test_regions());
    let roots = ["crate::".to_owned(), "super::".repeat(depth)];
    let imported = imports.iter().map(|(at, path)| (*at, path.as_str()));
    let written_out = source.words().map(|(at, _)| (at, &source.code[at..]));
    imported
        .chain(written_out)
        .filter(|(at, _)| !tests.iter().any(|region| region.contains(at)))
        .filter_map(|(at, path)| {
            let rest = roots.iter().find_map(|root| path.strip_prefix(root))?;
            let name = rest.split(|sign: char| !sign.is_alphanumeric() && sign != '_').next()?;
            Some((source.line(at), name.to_owned()))
        })
        .collect()
}
