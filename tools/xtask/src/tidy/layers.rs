//! Checks the layering of modules within a crate: none imports or calls a higher layer.

use std::collections::{BTreeMap, BTreeSet};
use std::ops::Range;

use crate::repo::Tree;
use crate::report::Report;
use crate::rust::{Source, closing, is_test_path, words};

/// The layers of one crate.
struct Layers {
    folder: &'static str,
    /// The layers, lowest first. Other modules in the directory are below all of them.
    parts: &'static [&'static str],
    /// Modules that combine the layers, and so are above all of them.
    joining: &'static [&'static str],
    /// The type that has a field for each layer and methods in all of them, which can be called
    /// without an import.
    shared: Option<&'static str>,
}

const CRATES: &[Layers] = &[
    Layers {
        folder: "crates/mesh/src/",
        parts: &[
            "contact_book",
            "links",
            "relays",
            "carrying",
            "messages",
            "contact_flow",
            "punching",
            "packets",
            "pool",
            "incoming",
        ],
        joining: &["lib", "mesh", "devices", "calls", "compat"],
        shared: Some("Mesh"),
    },
    Layers {
        folder: "crates/cli/src/",
        parts: &["doctor", "chat", "demo", "commands"],
        joining: &["main"],
        shared: None,
    },
    Layers {
        folder: "crates/desktop/src/",
        parts: &["state", "backend", "window", "platform", "app", "shell", "start"],
        joining: &["lib", "main"],
        shared: None,
    },
    Layers {
        folder: "crates/desktop/src/window/",
        parts: &["people", "groups", "devices", "new", "settings", "chat", "sidebar", "quick"],
        joining: &["accessibility"],
        shared: None,
    },
    Layers {
        folder: "conformance/src/",
        parts: &["cases", "runner", "report", "nulls"],
        joining: &["lib", "main"],
        shared: None,
    },
];

/// A source file of a layered crate.
struct File<'a> {
    path: &'a str,
    /// Its module path from the crate root.
    module: Vec<&'a str>,
    source: Source<'a>,
}

pub(super) fn check(tree: &Tree, report: &mut Report) {
    for layers in CRATES {
        let files = tree.matching(layers.folder, ".rs").filter(|(path, _)| !is_test_path(path));
        let files: Vec<File<'_>> = files
            .map(|(path, text)| {
                let module = path[layers.folder.len()..].trim_end_matches(".rs").split('/');
                File { path, module: module.collect(), source: Source::new(text) }
            })
            .collect();
        layers.check_imports(&files, report);
        if let Some(shared) = layers.shared {
            layers.check_calls(shared, &files, report);
        }
    }
}

impl Layers {
    fn check_imports(&self, files: &[File<'_>], report: &mut Report) {
        // The folder may be a module below the crate's root.
        let inner = self.folder.split_once("/src/").map_or("", |(_, inner)| inner);
        let root = format!("crate::{}", inner.replace('/', "::"));
        for File { path, module, source } in files {
            for (line, part) in root_items_used(source, &root, module.len()) {
                // The shared type is imported from the module that combines the layers.
                if self.parts.contains(&&*part) && self.height(&part) > self.height(module[0]) {
                    let why =
                        format!("{part} is in a higher layer; move the shared code below both");
                    report.error(path, line, why);
                }
            }
        }
    }

    fn check_calls(&self, shared: &str, files: &[File<'_>], report: &mut Report) {
        let mut owners: BTreeMap<&str, &str> =
            self.parts.iter().map(|part| (*part, *part)).collect();
        for File { module, source, .. } in files {
            for block in blocks_of(source, shared) {
                let words: Vec<_> = words(&source.code[block]).map(|(_, word)| word).collect();
                let methods = words.windows(2).filter(|pair| pair[0] == "fn");
                owners.extend(methods.map(|pair| (pair[1], module[0])));
            }
        }
        for File { path, module, source } in files {
            for (at, member) in members_used(source, shared) {
                let owner = owners.get(member);
                if let Some(part) = owner.filter(|part| self.height(part) > self.height(module[0]))
                {
                    let why = format!(
                        "{member} belongs to {part}, which is in a higher layer; return the data \
                         that it needs"
                    );
                    report.error(path, source.line(at), why);
                }
            }
        }
    }

    /// Returns a module's layer index, or `None` if it is below all layers.
    fn height(&self, module: &str) -> Option<usize> {
        let above_all = self.joining.contains(&module).then_some(self.parts.len());
        above_all.or_else(|| self.parts.iter().position(|part| *part == module))
    }
}

/// Returns the `impl` blocks of a type.
fn blocks_of(source: &Source<'_>, name: &str) -> Vec<Range<usize>> {
    let heads = source.code.match_indices(&format!("impl {name} {{")).collect::<Vec<_>>();
    let open = heads.into_iter().map(|(at, head)| at + head.len() - 1);
    open.map(|open| open..closing(&source.code, open)).collect()
}

/// Returns the fields and methods of a type that a file uses: after `self` or `Self` in the type's
/// blocks, and anywhere after its name, as a type or a variable.
fn members_used<'a>(source: &'a Source<'_>, name: &str) -> Vec<(usize, &'a str)> {
    let blocks = blocks_of(source, name);
    let words: Vec<_> = source.words().collect();
    let members = words.windows(2).filter(|pair| {
        let ((at, first), (next, _)) = (pair[0], pair[1]);
        let is_inside = blocks.iter().any(|block| block.contains(&at));
        let is_variable = first == name.to_lowercase() || is_inside && first == "self";
        let is_type = first == name || is_inside && first == "Self";
        let between = source.code[at + first.len()..next].trim();
        is_variable && between == "." || is_type && between == "::"
    });
    members.map(|pair| pair[1]).collect()
}

/// Returns the crate-root items that a file uses outside its tests, with their lines. The file is
/// `depth` modules below the root.
fn root_items_used(source: &Source<'_>, root: &str, depth: usize) -> BTreeSet<(usize, String)> {
    let (imports, tests) = (source.imports(), source.test_regions());
    let roots = [root.to_owned(), "super::".repeat(depth)];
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
