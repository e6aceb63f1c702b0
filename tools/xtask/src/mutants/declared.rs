//! `conformance/mutants/`: a file for each document, with the cases that notice each fault, and
//! below `edits/` one for each crate, with what the faults change there.

use std::collections::BTreeMap;

use serde::Deserialize;

use super::edits::Edit;
use crate::repo::Tree;
use crate::report::Report;

/// Where both stand.
const FOLDER: &str = "conformance/mutants/";
const EDITS: &str = "conformance/mutants/edits/";

/// A fault, what it breaks, and who notices.
#[derive(Debug, Clone)]
pub(super) struct Mutant {
    pub(super) name: String,
    /// The requirement that it breaks, or the file that it is in.
    pub(super) req: String,
    pub(super) target: Target,
    /// Cases of which each has to fail, or commands.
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
}

impl Target {
    pub(super) fn word(self) -> &'static str {
        match self {
            Self::Node => "node",
            Self::Relay => "relay",
            Self::Program => "program",
        }
    }
}

/// What stands under one requirement: the cases that fail, by the name of the fault.
#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
struct Broken {
    #[serde(default)]
    node: BTreeMap<String, Vec<String>>,
    #[serde(default)]
    relay: BTreeMap<String, Vec<String>>,
    /// Why there is no fault; the suite's own tests read it.
    #[serde(rename = "none")]
    _none: Option<String>,
}

/// Everything that is declared.
#[derive(Default)]
pub(super) struct Declared {
    /// In the order of files, requirements and names.
    pub(super) mutants: Vec<Mutant>,
    /// By the name of the fault, with the file and line of each.
    pub(super) edits: BTreeMap<String, (Edit, String, usize)>,
}

/// Reads all of it, and reports what cannot be read.
pub(super) fn read(tree: &Tree, report: &mut Report) -> Declared {
    let mut declared = Declared::default();
    for (path, text) in tree.matching(FOLDER, ".toml") {
        if path.starts_with(EDITS) {
            for (name, edit) in parsed::<Edit>(path, text, report) {
                if !edit.noticed.is_empty() {
                    let (kills, req) = (edit.noticed.clone(), edit.path());
                    let (name, target) = (name.clone(), Target::Program);
                    declared.mutants.push(Mutant { name, req, target, kills });
                }
                let line = line_of(text, &format!("[{name}]"));
                if declared.edits.insert(name.clone(), (edit, path.to_owned(), line)).is_some() {
                    report.fault(path, line, format!("{name} is also defined in another file"));
                }
            }
            continue;
        }
        for (req, broken) in parsed::<Broken>(path, text, report) {
            for (target, faults) in [(Target::Node, broken.node), (Target::Relay, broken.relay)] {
                for (name, kills) in faults {
                    let line = line_of(text, &name);
                    if kills.is_empty() {
                        report.fault(path, line, format!("{name} lists no case that detects it"));
                    }
                    if declared
                        .mutants
                        .iter()
                        .any(|m| m.name == name && m.target != Target::Program)
                    {
                        report.fault(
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
        report.fault(path, at, error.message().to_owned());
        BTreeMap::new()
    })
}

/// The first line with this in it.
fn line_of(text: &str, word: &str) -> usize {
    text.lines().position(|line| line.contains(word)).map_or(0, |line| line + 1)
}
