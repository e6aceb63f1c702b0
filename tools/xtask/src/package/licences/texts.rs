//! Finds a library's licence and notice files, with fallbacks for missing ones.

use std::collections::BTreeSet;
use std::fs;
use std::path::Path;

use serde_json::Value;

use super::super::{at, staging};
use super::Library;
use super::expression::{self, Licence};
use crate::report::Outcome;

/// Lower-case substrings that mark a path as a licence file.
const NAMES: [&str; 6] = ["licen", "copying", "notice", "copyright", "ofl", "ufl"];

/// Extensions of files that are about licences but are not licence texts.
const OTHERS: [&str; 6] = [".rs", ".toml", ".yml", ".yaml", ".json", ".py"];

/// Returns these libraries with all the texts that their licences require.
///
/// # Errors
///
/// If a licence text or a library's authors cannot be found.
pub(super) fn libraries(manifests: &[&Value]) -> Outcome<Vec<Library>> {
    let complete = |manifest: &&Value| {
        // A repository may publish its licence file with only some of its crates.
        let is_sibling = |other: &&&Value| {
            manifest["repository"].is_string()
                && ["repository", "license"].iter().all(|field| other[field] == manifest[field])
        };
        library(manifest, manifest).or_else(|problem| {
            let mut siblings = manifests.iter().filter(is_sibling);
            siblings.find_map(|sibling| library(manifest, sibling).ok()).ok_or(problem)
        })
    };
    // The Boost licence exempts compiled code from carrying its notice.
    manifests.iter().filter(|it| it["license"] != "BSL-1.0").map(complete).collect()
}

/// Returns a library with the texts among the files of `source`.
fn library(manifest: &Value, source: &Value) -> Outcome<Library> {
    let field = |name: &str| manifest[name].as_str().unwrap_or_default();
    let (name, licence) = (format!("{} {}", field("name"), field("version")), field("license"));
    let folder = Path::new(source["manifest_path"].as_str().unwrap_or_default());
    let folder = folder.parent().unwrap_or_else(|| Path::new(""));
    let paths = staging::files(folder)?;
    let mut files = Vec::new();
    for path in paths.iter().filter(|path| is_notice(path)) {
        files.push((path, read(&folder.join(path))?));
    }

    let is_there = |licence: &Licence| {
        // Files in subdirectories may cover vendored code, so prefer adding a redundant standard
        // text.
        let counts = |path: &str| !path.contains('/') || licence.standard().is_none();
        files.iter().any(|(path, text)| counts(path) && licence.is_in(text))
    };
    let choice = expression::choose(licence, is_there)
        .ok_or_else(|| format!("{name}: no text found for its licence, {licence:?}"))?;
    let missing = choice.taken.iter().filter(|licence| !is_there(licence));
    let missing: Vec<_> = missing.filter_map(Licence::standard).collect();
    files.retain(|(path, _)| path.contains('/') || !choice.excludes_file(path));
    let mut texts: Vec<_> = files.into_iter().map(|(_, text)| text).collect();
    if !missing.is_empty() {
        let makers = copyright_lines(manifest, folder, &paths)?;
        texts.extend(missing.into_iter().map(|text| format!("{makers}\n{text}")));
    }
    let (licence, source) = (licence.to_owned(), field("repository").to_owned());
    Ok(Library { name, licence, source, texts })
}

fn is_notice(path: &str) -> bool {
    let path = path.to_lowercase();
    // Test data is not part of any binary.
    !path.starts_with("tests/")
        && NAMES.iter().any(|part| path.contains(part))
        && !OTHERS.iter().any(|end| path.ends_with(end))
        && !path.split('/').any(|part| part.starts_with('.'))
}

fn read(path: &Path) -> Outcome<String> {
    let bytes = fs::read(path).map_err(|error| at(path, &error))?;
    Ok(String::from_utf8_lossy(&bytes).replace('\r', "").trim_matches('\n').to_owned())
}

/// Returns one copyright line per holder, from the sources or else from the manifest.
fn copyright_lines(manifest: &Value, folder: &Path, paths: &[String]) -> Outcome<String> {
    let mut lines = BTreeSet::new();
    for path in paths.iter().filter(|path| path.ends_with(".rs")) {
        let text = read(&folder.join(path))?;
        let comments = text.lines().filter_map(|line| line.trim_start().strip_prefix("//"));
        let comments = comments.map(|line| line.trim_matches(['/', '!', ' ']));
        lines.extend(
            comments.filter(|line| line.starts_with("Copyright ")).map(|line| format!("{line}\n")),
        );
    }
    if lines.is_empty() {
        let authors = manifest["authors"].as_array().into_iter().flatten();
        lines.extend(authors.filter_map(Value::as_str).map(|name| format!("Copyright {name}\n")));
    }
    if lines.is_empty() {
        // The repository's history names them.
        let name = manifest["name"].as_str().unwrap_or_default();
        let source = manifest["repository"].as_str();
        let source = source.ok_or_else(|| format!("{name}: no copyright holder found"))?;
        lines.insert(format!("Copyright the authors of {name}, {source}\n"));
    }
    Ok(lines.into_iter().collect())
}

#[cfg(test)]
mod tests {
    use serde_json::json;

    use super::*;

    /// Returns the texts of a library with these files.
    fn texts(licence: &str, files: &[(&str, &str)]) -> Outcome<Vec<String>> {
        let folder = tempfile::tempdir().expect("a temporary folder");
        for (path, text) in files {
            let path = folder.path().join(path);
            fs::create_dir_all(path.parent().expect("below the folder")).expect("made");
            fs::write(path, text).expect("written");
        }
        let manifest = json!({
            "name": "thing", "version": "1.0.0", "license": licence, "authors": ["Ada"],
            "manifest_path": folder.path().join("Cargo.toml"),
        });
        library(&manifest, &manifest).map(|library| library.texts)
    }

    const GRANT: &str =
        "Copyright Eve\n\nIt is granted to any person obtaining a copy of this software.";

    #[test]
    fn notices_are_found_in_any_directory() {
        let files = [
            ("LICENSE-MIT", GRANT),
            ("LICENSE-APACHE", "not taken"),
            ("NOTICE", "by many"),
            ("src/copying.rs", "fn copy() {}"),
            ("src/other/LICENSE", "of another"),
            ("tests/COPYRIGHT", "of a picture"),
        ];
        let found = texts("MIT OR Apache-2.0", &files).expect("all is there");
        assert_eq!(found, [GRANT, "by many", "of another"]);
    }

    #[test]
    fn standard_text_fallback_names_the_authors() {
        let below = [("src/other/LICENSE", GRANT)];
        let found = texts("MIT", &below).expect("its text is known");
        assert!(found[1].starts_with("Copyright Ada\n\nPermission is hereby granted"), "{found:?}");

        let source = [("src/lib.rs", "//! Says hello.\n// Copyright 2019 Bob.\n\nfn a() {}")];
        let found = texts("MIT", &source).expect("its text is known");
        assert!(found[0].starts_with("Copyright 2019 Bob.\n\nPermission"), "{found:?}");
    }

    #[test]
    fn a_missing_text_comes_only_from_the_same_repository() {
        let text = "Eve may not be named to endorse or promote products derived from it.";
        let folders = [(); 2].map(|()| tempfile::tempdir().expect("a temporary folder"));
        fs::write(folders[1].path().join("LICENSE"), text).expect("written");
        let manifest = |index: usize, repository: &str| {
            let path = folders[index].path().join("Cargo.toml");
            json!({"license": "BSD-3-Clause", "repository": repository, "manifest_path": path})
        };
        let found = libraries(&[&manifest(0, "a"), &manifest(1, "a")]).expect("it is shared");
        assert_eq!(found[0].texts, [text]);
        assert!(libraries(&[&manifest(0, "a"), &manifest(1, "b")]).is_err());
    }

    #[test]
    fn missing_text_error_names_the_library() {
        let problem =
            texts("MIT AND BSD-3-Clause", &[("LICENSE", GRANT)]).expect_err("half is missing");
        assert!(problem.starts_with("thing 1.0.0: no text"), "{problem}");
    }
}
