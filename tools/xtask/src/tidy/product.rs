//! Checks that shipped code contains nothing that exists only for tests.

use super::product_sources;
use crate::repo::{self, Tree};
use crate::report::Report;
use crate::rust::{Source, closing, words};

pub(super) fn check(tree: &Tree, report: &mut Report) {
    for name in tree.crate_names().into_iter().filter(|name| !repo::TOOLS.contains(name)) {
        for (path, source) in product_sources(tree, name) {
            let mut modules = source.test_regions();
            modules.retain(|region| is_module(&source.code[region.clone()]));
            for (at, condition) in conditions(&source) {
                let asks = |what| words(condition).any(|(_, word)| word == what);
                let why = if asks("feature") {
                    "shipped crates must be the same in every build; mutants belong in \
                     conformance/mutants"
                } else if asks("test") && !modules.iter().any(|module| module.contains(&at)) {
                    "test-only code; move it into a test module"
                } else {
                    continue;
                };
                report.error(path, source.line(at), why);
            }
        }
    }
}

/// Returns the content of each `cfg(…)`, `cfg!(…)` and `cfg_attr(…)`.
fn conditions<'a>(source: &'a Source<'_>) -> impl Iterator<Item = (usize, &'a str)> {
    source.words().filter(|(_, word)| matches!(*word, "cfg" | "cfg_attr")).filter_map(|(at, _)| {
        let open = at + source.code[at..].find('(')?;
        Some((at, &source.code[open..closing(&source.code, open)]))
    })
}

/// Returns true if an item, including its leading attributes, is a module.
fn is_module(item: &str) -> bool {
    let head = item.split(['{', ';']).next().unwrap_or(item);
    words(head).any(|(_, word)| word == "mod")
}
