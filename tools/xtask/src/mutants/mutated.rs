//! Builds the programs from a copy of the tree that contains all mutants.

use std::collections::BTreeMap;
use std::path::{Path, PathBuf};
use std::process::{Command, Stdio};
use std::{fs, io};

use super::declared::{Declared, Target};
use super::edits::{self, Change};
use crate::drop_checks::sites;
use crate::repo::{self, Tree};
use crate::report::{Outcome, Report};
use crate::trace::{Id, Trace};

/// Directory for the mutated tree and its binaries.
const FOLDER: &str = "target/faulty";
/// The programs that can run a mutant. The first is a node and a relay with a control channel, and
/// exposes the most to the suite.
const PROGRAMS: [&str; 4] = ["tortalk-shim", "tortalk-relay", "tortalk", "tortalk-sim"];
const EXAMPLES: [&str; 2] = ["store_crashes", "relay_crashes"];

/// Returns the mutated text of each affected file, and reports edits that do not apply.
pub(super) fn texts(
    tree: &Tree,
    declared: &Declared,
    report: &mut Report,
) -> BTreeMap<String, String> {
    let mut changes: BTreeMap<String, Vec<Change>> = BTreeMap::new();
    for (name, (edit, at, line)) in &declared.edits {
        if !declared.mutants.iter().any(|mutant| mutant.name == *name) {
            report.error(at, *line, format!("{name}: no case or command detects it"));
        }
        let path = edit.path();
        let found = match tree.text(&path) {
            Some(text) => edit.changes(name, text),
            None => Err(format!("{name}: {path} does not exist")),
        };
        match found {
            Ok(found) => changes.entry(path).or_default().extend(found),
            Err(why) => report.error(at, *line, why),
        }
    }
    // Problems with tags are reported by `trace`.
    let trace = Trace::collect(tree, &mut Report::default());
    for mutant in &declared.mutants {
        if declared.edits.contains_key(&mutant.name) {
            continue;
        }
        let links = mutant.req.parse::<Id>().ok().and_then(|id| trace.links().get(&id));
        let marks = links.into_iter().flat_map(|links| &links.code);
        let marks = marks.filter(|(path, _)| repo::crate_relative(path).is_some());
        let found: Vec<_> =
            marks.filter_map(|(path, line)| sites::check_below_tag(tree, path, *line)).collect();
        match found.as_slice() {
            [site] => {
                let change = edits::skip(&mutant.name, site);
                changes.entry(site.path.clone()).or_default().extend(change);
            }
            found => report.error(
                "conformance/mutants/edits",
                0,
                format!(
                    "{}: {} has {} checks below its `req:` tags; write an edit for it",
                    mutant.name,
                    mutant.req,
                    found.len()
                ),
            ),
        }
    }
    let mut texts = BTreeMap::new();
    for (path, changes) in changes {
        match edits::apply(tree.text(&path).unwrap_or_default(), changes) {
            Ok(text) => drop(texts.insert(path, text)),
            Err(why) => report.error(&path, 0, why),
        }
    }
    texts
}

/// Writes the mutated tree and returns its directory.
pub(super) fn write_tree(root: &Path, texts: &BTreeMap<String, String>) -> Outcome<PathBuf> {
    let tree = root.join(FOLDER).join("tree");
    let mut texts = texts.clone();
    for (path, mark) in [("Cargo.toml", "[workspace.package]"), ("Cargo.lock", "name = \"")] {
        let text =
            fs::read_to_string(root.join(path)).map_err(|error| format!("{path}: {error}"))?;
        texts.insert(path.to_owned(), with_changed_version(&text, mark));
    }
    repo::mirror(root, &tree, &texts).map_err(|error| format!("cannot copy the tree: {error}"))?;
    Ok(tree)
}

/// Builds the mutated programs and returns their directory.
pub(super) fn build(root: &Path, tree: &Path, all: bool) -> Outcome<PathBuf> {
    let (folder, built) = (root.join(FOLDER), repo::target(root));
    let bins = if all { &PROGRAMS[..] } else { &PROGRAMS[..2] };
    let examples = if all { &EXAMPLES[..] } else { &[] };
    let mut files: Vec<PathBuf> = bins.iter().map(|name| Path::new("debug").join(name)).collect();
    files.extend(examples.iter().map(|name| Path::new("debug/examples").join(name)));
    // The target directory is shared with the real tree to reuse dependencies, so move binaries of
    // the same names aside meanwhile.
    let aside = |file: &Path| built.join(file).with_extension("whole");
    let there = |file: &&PathBuf| built.join(file).exists();
    let kept: Vec<&PathBuf> = files.iter().filter(there).collect();
    let moved = |from: PathBuf, to: PathBuf| {
        fs::rename(&from, to).map_err(|error| format!("{}: {error}", from.display()))
    };
    kept.iter().try_for_each(|file| moved(built.join(file), aside(file)))?;
    let done = compile(tree, &built, bins, examples).and_then(|()| {
        let copied = files.iter().try_for_each(|file| copy(&built.join(file), &folder));
        copied.map_err(|error| format!("{FOLDER}: {error}"))
    });
    kept.iter().try_for_each(|file| moved(aside(file), built.join(file)))?;
    done.map(|()| folder)
}

/// Changes the version of our packages in a manifest or lock file. Cargo treats packages with the
/// same name and version as identical, regardless of their directory, so the real tree would
/// otherwise be built with mutants.
fn with_changed_version(text: &str, mark: &str) -> String {
    let mut is_ours = false;
    let mut lines = Vec::new();
    for line in text.lines() {
        is_ours = match line {
            _ if line.starts_with(mark) => {
                mark.starts_with('[')
                    || line.contains("\"tortalk")
                    || line.contains("\"conformance")
            }
            _ if line.starts_with("name = ") || line.starts_with('[') => false,
            _ => is_ours,
        };
        lines.push(
            match line.strip_prefix("version = \"").and_then(|rest| rest.strip_suffix('"')) {
                Some(version) if is_ours => format!("version = \"{version}+faults\""),
                _ => line.to_owned(),
            },
        );
    }
    lines.join("\n") + "\n"
}

fn compile(tree: &Path, built: &Path, bins: &[&str], examples: &[&str]) -> Outcome<()> {
    let mut cargo = repo::cargo();
    cargo.current_dir(tree).env("CARGO_TARGET_DIR", built);
    cargo.args(["build", "--locked", "--quiet"]).args(repo::AS_TESTED);
    cargo.args(bins.iter().flat_map(|name| ["--bin", name]));
    cargo.args(examples.iter().flat_map(|name| ["--example", name]));
    run_cargo(cargo, tree).map(drop)
}

/// Runs a build of the mutated tree, and returns its standard output.
pub(super) fn run_cargo(mut cargo: Command, tree: &Path) -> Outcome<Vec<u8>> {
    let output = cargo.stderr(Stdio::piped()).output();
    let output = output.map_err(|error| format!("cannot start cargo: {error}"))?;
    if output.status.success() {
        return Ok(output.stdout);
    }
    // Mutants cause hundreds of warnings, which would bury the errors.
    let said = String::from_utf8_lossy(&output.stderr);
    for paragraph in said.split("\n\n").filter(|paragraph| !is_warning(paragraph)) {
        eprintln!("{paragraph}\n");
    }
    Err(format!("the mutated binaries do not compile: see {}", tree.display()))
}

fn is_warning(paragraph: &str) -> bool {
    paragraph.starts_with("warning") && !paragraph.contains("\nerror")
}

/// Copies a binary by replacing the old file, which may still be running from the last run.
fn copy(program: &Path, folder: &Path) -> io::Result<()> {
    let name = program.file_name().unwrap_or_default();
    let to = folder.join(name);
    let _none_yet = fs::remove_file(&to);
    fs::copy(program, to).map(drop)
}

/// Returns the path of a mutated program.
pub(super) fn find(name: &str, programs: &Path) -> Option<PathBuf> {
    (PROGRAMS.contains(&name) || EXAMPLES.contains(&name)).then(|| programs.join(name))
}

impl Target {
    /// Returns true if it needs more programs than the suite's target.
    pub(super) fn needs_all(self) -> bool {
        self == Self::Program
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_our_packages_change_version() {
        let manifest =
            "[workspace]\n[workspace.package]\nversion = \"0.1.0\"\n[x]\nversion = \"2\"\n";
        let changed = with_changed_version(manifest, "[workspace.package]");
        assert_eq!(changed, manifest.replace("0.1.0", "0.1.0+faults"));
        let lock = "version = 4\n[[package]]\nname = \"tor\"\nversion = \"1\"\n\
                    [[package]]\nname = \"tortalk-tor\"\nversion = \"0.1.0\"\n";
        let changed = with_changed_version(lock, "name = \"");
        assert_eq!(changed, lock.replace("0.1.0", "0.1.0+faults"));
    }
}
