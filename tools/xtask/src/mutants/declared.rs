//! Parses `conformance/mutants/`: one file per spec document, listing the cases that kill each
//! mutant, and under `edits/` one file per crate, with the mutants' code changes.

use std::collections::BTreeMap;

use serde::Deserialize;

use super::edits::Edit;
use crate::repo::Tree;
use crate::report::Report;

/// The directories of both kinds of file.
const FOLDER: &str = "conformance/mutants/";
const EDITS: &str = "conformance/mutants/edits/";

/// A mutant, the requirement it violates, and the checks that kill it.
#[derive(Debug, Clone)]
pub(super) struct Mutant {
    pub(super) name: String,
    /// The requirement it violates, or the file it changes.
    pub(super) req: String,
    pub(super) target: Target,
    /// Cases, commands or vectors, each of which must fail.
    pub(super) kills: Vec<String>,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq, clap::ValueEnum)]
pub(super) enum Target {
    /// Conformance cases for nodes
    Node,
    /// Conformance cases for relays
    Relay,
    /// The demo, the simulator and other commands that must detect a broken binary
    Program,
    /// The test vectors of groups
    Vectors,
}

impl Target {
    pub(super) fn name(self) -> &'static str {
        match self {
            Self::Node => "node",
            Self::Relay => "relay",
            Self::Program => "program",
            Self::Vectors => "vectors",
        }
    }
}

/// The entry for one requirement: the failing cases, by mutant name.
#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
struct RequirementMutants {
    #[serde(default)]
    node: BTreeMap<String, Vec<String>>,
    #[serde(default)]
    relay: BTreeMap<String, Vec<String>>,
    /// The reason there is no mutant; read by the suite's own tests.
    #[serde(rename = "none")]
    _none: Option<String>,
}

/// All declared mutants and edits.
#[derive(Default)]
pub(super) struct Declared {
    /// Ordered by file, requirement and name.
    pub(super) mutants: Vec<Mutant>,
    /// Edits by mutant name, each with its file and line.
    pub(super) edits: BTreeMap<String, (Edit, String, usize)>,
}

/// Reads all declarations and reports those that cannot be parsed.
pub(super) fn read(tree: &Tree, report: &mut Report) -> Declared {
    let mut declared = Declared::default();
    for (path, text) in tree.matching(FOLDER, ".toml") {
        if path.starts_with(EDITS) {
            for (name, edit) in parsed::<Edit>(path, text, report) {
                let checks = [(Target::Program, &edit.noticed), (Target::Vectors, &edit.vectors)];
                for (target, kills) in checks.into_iter().filter(|(_, kills)| !kills.is_empty()) {
                    let (name, req, kills) = (name.clone(), edit.path(), kills.clone());
                    declared.mutants.push(Mutant { name, req, target, kills });
                }
                let line = line_of(text, &format!("[{name}]"));
                if declared.edits.insert(name.clone(), (edit, path.to_owned(), line)).is_some() {
                    report.error(path, line, format!("{name} is also defined in another file"));
                }
            }
            continue;
        }
        for (req, broken) in parsed::<RequirementMutants>(path, text, report) {
            for (target, faults) in [(Target::Node, broken.node), (Target::Relay, broken.relay)] {
                for (name, kills) in faults {
                    let line = line_of(text, &name);
                    if kills.is_empty() {
                        report.error(path, line, format!("{name} lists no case that detects it"));
                    }
                    if declared
                        .mutants
                        .iter()
                        .any(|m| m.name == name && matches!(m.target, Target::Node | Target::Relay))
                    {
                        report.error(
                            path,
                            line,
                            format!("{name} is listed under two requirements"),
                        );
                    }
                    declared.mutants.push(Mutant { name, req: req.clone(), target, kills });
                }
            }
        }
    }
    declared
}

fn parsed<T: for<'a> Deserialize<'a>>(
    path: &str,
    text: &str,
    report: &mut Report,
) -> BTreeMap<String, T> {
    toml::from_str(text).unwrap_or_else(|error| {
        let at = error.span().map_or(0, |span| text[..span.start].lines().count());
        report.error(path, at, error.message().to_owned());
        BTreeMap::new()
    })
}

/// Returns the first line that contains `word`.
fn line_of(text: &str, word: &str) -> usize {
    text.lines().position(|line| line.contains(word)).map_or(0, |line| line + 1)
}
