//! `cargo xtask tidy`: checks the structure of the repository.
//!
//! Each rule is a function that reads the [`Tree`] and adds to the [`Report`]. What it allows is
//! declared as data at the top of its file, so that a rule change is a table change that reviewers
//! can see.

mod crate_graph;
mod egress;
mod forbidden_dependencies;
mod frames;
mod fuzzing;
mod layers;
mod link_version;
mod lock;
mod product;
mod releases;
mod roots;
mod sans_io;
mod sizes;
mod words;

use std::collections::BTreeMap;

use crate::repo::{self, Tree};
use crate::report::{Outcome, Report};
use crate::rust::{Source, is_test_path};

#[derive(clap::Args)]
pub(crate) struct Options {}

pub(crate) fn run(_options: &Options) -> Outcome {
    let tree = Tree::load(&repo::root()?)?;
    let mut report = Report::default();
    check(&tree, &mut report);
    Ok(report.finish("tidy"))
}

fn check(tree: &Tree, report: &mut Report) {
    crate_graph::check(tree, report);
    forbidden_dependencies::check(tree, report);
    sans_io::check(tree, report);
    frames::check(tree, report);
    link_version::check(tree, report);
    fuzzing::check(tree, report);
    layers::check(tree, report);
    product::check(tree, report);
    sizes::check(tree, report);
    egress::check(tree, report);
    words::check(tree, report);
    releases::check(tree, report);
    roots::check(tree, report);
    lock::check(tree, report);
}

/// The sans-IO crates: state machines without sockets, clocks, files or OS randomness.
const SANS_IO: &[&str] = &[
    "model",
    "keys",
    "errands",
    "call",
    "seal",
    "wire",
    "link",
    "records",
    "mesh-io",
    "groups",
    "devices",
    "mesh",
    "textnorm",
    "api",
    "engine",
    "files",
    "markup",
    "relay-client",
];

/// The manifest section that lists a dependency.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
enum Section {
    Normal,
    Dev,
    Build,
}

/// One dependency in one manifest.
#[derive(Debug)]
struct Dependency {
    /// The package's name, ignoring any local rename.
    package: String,
    section: Section,
    line: usize,
}

/// Returns all dependencies of a manifest, including platform-specific ones.
fn dependencies(text: &str) -> Result<Vec<Dependency>, String> {
    let manifest: toml::Table = toml::from_str(text).map_err(|e| e.message().to_owned())?;
    let mut found = Vec::new();
    let mut read = |table: &toml::Table| {
        for (key, section) in [
            ("dependencies", Section::Normal),
            ("dev-dependencies", Section::Dev),
            ("build-dependencies", Section::Build),
        ] {
            let Some(entries) = table.get(key).and_then(toml::Value::as_table) else { continue };
            for (name, value) in entries {
                let package = value.get("package").and_then(toml::Value::as_str).unwrap_or(name);
                let line = dependency_line(text, key, name);
                found.push(Dependency { package: package.to_owned(), section, line });
            }
        }
    };
    read(&manifest);
    let platforms = manifest.get("target").and_then(toml::Value::as_table);
    for platform in platforms.into_iter().flat_map(|t| t.values()) {
        if let Some(table) = platform.as_table() {
            read(table);
        }
    }
    Ok(found)
}

/// Returns the line that lists a dependency in a section, or 0.
fn dependency_line(text: &str, section: &str, name: &str) -> usize {
    let mut inside = false;
    for (index, line) in text.lines().enumerate() {
        if line.starts_with('[') {
            inside = line.trim_end().trim_end_matches(']').ends_with(section)
                && !line.contains(&format!("-{section}"));
        } else if inside {
            let key = line.split(['=', '.']).next().unwrap_or("").trim();
            if key.trim_matches('"') == name {
                return index + 1;
            }
        }
    }
    0
}

/// Returns the scanned Rust files in a crate's `src`, excluding test-only files. Each can be
/// queried for its test-only regions.
fn product_sources<'a>(tree: &'a Tree, name: &str) -> Vec<(&'a str, Source<'a>)> {
    let prefix = repo::crate_path(&format!("{name}/src/"));
    let mut sources: BTreeMap<&str, Source<'_>> = tree
        .texts()
        .filter(|(path, _)| path.starts_with(&prefix) && path.ends_with(".rs"))
        .filter(|(path, _)| !is_test_path(path))
        .map(|(path, text)| (path, Source::new(text)))
        .collect();
    let test_only: Vec<String> = sources
        .iter()
        .flat_map(|(path, source)| {
            let folder = module_folder(path);
            source.test_modules().into_iter().map(move |module| format!("{folder}{module}"))
        })
        .collect();
    sources.retain(|path, _| {
        !test_only.iter().any(|module| {
            path.strip_prefix(module.as_str())
                .is_some_and(|rest| rest == ".rs" || rest.starts_with('/'))
        })
    });
    sources.into_iter().collect()
}

/// Returns the directory of the modules that a file declares, with a trailing slash.
fn module_folder(path: &str) -> String {
    let stem = path.strip_suffix(".rs").unwrap_or(path);
    match stem.rsplit_once('/') {
        Some((folder, "lib" | "main" | "mod")) => format!("{folder}/"),
        _ => format!("{stem}/"),
    }
}

#[cfg(test)]
mod tests;
