//! The dependency tree that cargo builds a program with.

use std::collections::{BTreeMap, BTreeSet};
use std::path::Path;

use serde_json::Value;

use super::super::command_output;
use crate::repo;
use crate::report::Outcome;

/// Each package's runtime dependencies, with names as cargo prints them.
type DependencyMap = BTreeMap<String, BTreeSet<String>>;

pub(super) struct Tree {
    needs: DependencyMap,
    /// Package manifests, by `NAME vVERSION`.
    manifests: BTreeMap<String, Value>,
}

impl Tree {
    /// Reads the tree of the packages that `selection` names to cargo, as built for `target`.
    pub(super) fn read(root: &Path, selection: &str, target: &str) -> Outcome<Self> {
        // `cargo metadata` is not specific to a build: it includes dependencies of other platforms
        // and of tests.
        let mut tree = repo::cargo();
        tree.current_dir(root).args(["tree", "--locked", selection, "--edges", "normal"]);
        tree.args(["--target", target, "--prefix", "depth", "--format", " {p} {f}"]);
        let mut metadata = repo::cargo();
        metadata.current_dir(root).args(["metadata", "--locked", "--format-version", "1"]);
        let metadata = command_output(metadata.args(["--filter-platform", target]))?;
        let mut metadata: Value =
            serde_json::from_str(&metadata).map_err(|error| format!("cargo metadata: {error}"))?;
        let Value::Array(packages) = metadata["packages"].take() else {
            return Err("cargo metadata lists no packages".to_owned());
        };
        let manifests = packages.into_iter().map(|package| {
            let text = |field: &str| package[field].as_str().unwrap_or_default();
            (format!("{} v{}", text("name"), text("version")), package)
        });
        Ok(Self { needs: parse_tree(&command_output(&mut tree)?), manifests: manifests.collect() })
    }

    /// Returns the third-party dependencies of these packages, ordered by name.
    pub(super) fn dependencies_of(&self, packages: &[&str]) -> Outcome<Vec<&Value>> {
        let mut found = Vec::new();
        for name in transitive_closure(&self.needs, packages) {
            let manifest = self.manifests.get(&name);
            let manifest = manifest.ok_or_else(|| format!("cargo metadata has no {name}"))?;
            // Workspace packages have no source.
            if !manifest["source"].is_null() {
                found.push(manifest);
            }
        }
        Ok(found)
    }
}

/// Parses `cargo tree` output, in which each line has a depth and a package.
fn parse_tree(printed: &str) -> DependencyMap {
    let mut needs = DependencyMap::new();
    let mut above: Vec<&str> = Vec::new();
    for line in printed.lines() {
        let Some((depth, package)) = line.split_once(' ') else { continue };
        // `(*)` marks a package whose dependencies were already listed.
        let package = package.strip_suffix(" (*)").unwrap_or(package);
        above.truncate(depth.parse().unwrap_or_default());
        if let Some(needing) = above.last() {
            needs.entry((*needing).to_owned()).or_default().insert(package.to_owned());
        }
        above.push(package);
    }
    needs
}

/// Returns `NAME vVERSION` of these packages and their transitive dependencies.
fn transitive_closure(needs: &DependencyMap, packages: &[&str]) -> BTreeSet<String> {
    let named =
        |package: &&String| packages.iter().any(|name| package.split(' ').next() == Some(*name));
    let mut open: Vec<_> = needs.keys().filter(named).collect();
    let mut seen = BTreeSet::new();
    while let Some(package) = open.pop() {
        if seen.insert(package) {
            open.extend(needs.get(package).into_iter().flatten());
        }
    }
    seen.into_iter()
        .map(|package| package.split(' ').take(2).collect::<Vec<_>>().join(" "))
        .collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn program_includes_transitive_dependencies() {
        let printed = "0 other v1 (path) \n1 deep v1 a,b\n2 deeper v3 \n1 others v1 \n\n\
                       0 program v1 (path) \n1 ours v1 (path) \n2 deep v1 a,b (*)\n1 last v2 \n";
        let found = transitive_closure(&parse_tree(printed), &["program"]);
        let found: Vec<_> = found.iter().map(String::as_str).collect();
        assert_eq!(found, ["deep v1", "deeper v3", "last v2", "ours v1", "program v1"]);
    }
}
