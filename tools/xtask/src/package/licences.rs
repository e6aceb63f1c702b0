//! Collects a program's third-party libraries and the licence texts that must accompany it.

mod debian;
mod expression;
mod standard_library;
mod texts;
mod tree;

use std::collections::{BTreeMap, BTreeSet};
use std::fs;
use std::path::Path;
use std::process::Command;

pub(super) use debian::as_field;

use super::{at, command_output, staging};
use crate::report::Outcome;

const BEGIN: &str = "These programs include third-party libraries and fonts. Each licence text\n\
                     is followed by the components that it applies to.\n";

/// A third-party component of a program.
struct Library {
    /// Name and version.
    name: String,
    /// An SPDX expression.
    licence: String,
    /// Source location, if declared.
    source: String,
    /// The texts that its licence requires to be distributed.
    texts: Vec<String>,
}

/// All third-party components that our programs may contain.
pub(super) struct Libraries {
    tree: tree::Tree,
    standard: Library,
    fonts: Vec<Library>,
}

impl Libraries {
    pub(super) fn read(root: &Path) -> Outcome<Self> {
        let host = command_output(Command::new("rustc").args(["--print", "host-tuple"]))?;
        Self::read_for(root, "--workspace", &host)
    }

    pub(super) fn read_for(root: &Path, selection: &str, target: &str) -> Outcome<Self> {
        Ok(Self {
            tree: tree::Tree::read(root, selection, target)?,
            standard: standard_library::read()?,
            fonts: fonts(&root.join("crates/desktop/assets/fonts"))?,
        })
    }

    /// Returns the deduplicated licence texts for the dependencies of the given workspace packages.
    ///
    /// # Errors
    ///
    /// If a library's licence requires a text that cannot be found.
    pub(super) fn notices(&self, packages: &[&str]) -> Outcome<String> {
        let libraries = texts::libraries(&self.tree.dependencies_of(packages)?)?;
        let has_window = packages.contains(&"tortalk-desktop");
        let fonts = self.fonts.iter().filter(|_| has_window);
        let all: Vec<_> = libraries.iter().chain([&self.standard]).chain(fonts).collect();
        Ok(join(&all))
    }
}

/// Returns the desktop app's bundled fonts: each `NAME.ttf.gz` with its `NAME-LICENSE…`.
fn fonts(folder: &Path) -> Outcome<Vec<Library>> {
    let mut fonts = Vec::new();
    for file in staging::files(folder)? {
        if let Some((name, _)) = file.split_once("-LICENSE") {
            let path = folder.join(&file);
            let text = fs::read_to_string(&path).map_err(|error| at(&path, &error))?;
            fonts.push(Library {
                name: format!("{name} (font)"),
                licence: expression::of(&text),
                source: String::new(),
                texts: vec![text],
            });
        }
    }
    Ok(fonts)
}

/// Joins the notices, merging texts that differ only in whitespace.
fn join(libraries: &[&Library]) -> String {
    let mut texts: BTreeMap<String, (&str, BTreeSet<String>)> = BTreeMap::new();
    for library in libraries {
        let Library { name, licence, source, .. } = library;
        let line = format!("  {name}: {licence}  {source}");
        for text in &library.texts {
            let words = text.split_whitespace().collect::<Vec<_>>().join(" ");
            let (_, names) = texts.entry(words).or_insert_with(|| (text, BTreeSet::new()));
            names.insert(line.trim_end().to_owned() + "\n");
        }
    }
    let rule = "-".repeat(72);
    let mut all = BEGIN.to_owned();
    for (text, names) in texts.into_values() {
        let names: String = names.into_iter().collect();
        all += &format!("\n{rule}\n{text}\n\nApplies to:\n{names}");
    }
    all
}

#[cfg(test)]
mod tests {
    use super::*;

    fn library(name: &str, text: &str) -> Library {
        Library {
            name: name.to_owned(),
            licence: "MIT".to_owned(),
            source: String::new(),
            texts: vec![text.to_owned()],
        }
    }

    #[test]
    #[ignore = "needs the sources of all dependencies"]
    fn every_library_of_the_programs_has_its_licence_text() {
        let libraries = Libraries::read(&crate::repo::root().unwrap()).unwrap();
        let notices = libraries.notices(&["tortalk-cli", "tortalk-desktop", "tortalk-relay"]);
        assert!(notices.unwrap().contains("\n  tokio "));
    }

    #[test]
    fn identical_texts_are_merged() {
        let (b, a) = (library("b 1", "be kind\n to all"), library("a 2", "be kind to all"));
        let all = join(&[&b, &a]);
        assert_eq!(all.matches("kind").count(), 1);
        assert!(all.ends_with("  a 2: MIT\n  b 1: MIT\n"), "{all}");
    }
}
