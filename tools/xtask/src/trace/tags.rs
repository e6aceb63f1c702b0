//! `// req: …` tags in Rust code, and in the web app and its tests.

use std::fmt;

use super::spec::Id;
use crate::repo::{self, Tree};
use crate::rust::{Source, is_test_path};

/// Directories that are scanned for tags.
const FOLDERS: &[&str] = &["crates/", "tools/", "conformance/", "fuzz/"];

/// A build target that contains tests.
#[derive(Debug, Clone, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum Target {
    /// Unit tests of the library.
    Library,
    /// Unit tests of a binary.
    Programs,
    /// A file or directory in `tests/`.
    Test(String),
    /// A file of the web app's tests, which cargo does not run.
    Browser(String),
}

/// A test, or all tests of a target.
#[derive(Debug, Clone, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) struct Test {
    /// Folder of the package below `crates/` or `tools/`.
    pub(crate) package: String,
    pub(crate) target: Target,
    /// Modules and function as the test harness prints them; `None` means all.
    pub(crate) name: Option<String>,
}

impl fmt::Display for Test {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(&self.package)?;
        if let Target::Test(name) | Target::Browser(name) = &self.target {
            write!(f, "/tests/{name}")?;
        }
        match &self.name {
            Some(name) => write!(f, ": {name}"),
            None => Ok(()),
        }
    }
}

/// One id in one tag.
#[derive(Debug)]
pub(super) struct ReqTag {
    pub(super) id: Id,
    pub(super) path: String,
    pub(super) line: usize,
    /// The test that it is on or in; `None` for production code.
    pub(super) test: Option<Test>,
}

/// Valid tags, and errors in others as (path, line, text).
#[derive(Debug, Default)]
pub(super) struct ReqTags {
    pub(super) found: Vec<ReqTag>,
    pub(super) errors: Vec<(String, usize, String)>,
}

pub(super) fn collect(tree: &Tree) -> ReqTags {
    let mut marks = ReqTags::default();
    for (path, text) in tree.matching("", ".rs") {
        if FOLDERS.iter().any(|f| path.starts_with(f)) && text.contains("req:") {
            read_file(tree, path, text, &mut marks);
        }
    }
    for (path, text) in tree.matching("crates/web/app/", "s") {
        read_script(path, text, &mut marks);
    }
    marks
}

/// Reads a TypeScript source, or a file of browser tests.
fn read_script(path: &str, text: &str, marks: &mut ReqTags) {
    let file = path.strip_prefix("crates/web/app/tests/").map(str::to_owned);
    let test = file.map(|file| Test {
        package: "web/app".to_owned(),
        target: Target::Browser(file),
        name: None,
    });
    for (line, text) in (1..).zip(text.lines()) {
        for id in text.trim().strip_prefix("// req:").into_iter().flat_map(|ids| ids.split(',')) {
            match id.trim().parse() {
                Ok(id) => {
                    marks.found.push(ReqTag { id, path: path.to_owned(), line, test: test.clone() })
                }
                Err(problem) => marks.errors.push((path.to_owned(), line, problem)),
            }
        }
    }
}

fn read_file(tree: &Tree, path: &str, text: &str, marks: &mut ReqTags) {
    let source = Source::new(text);
    let functions = source.functions();
    let regions = source.test_regions();
    let mut offset = 0;
    for (index, comment) in source.comments.split_inclusive('\n').enumerate() {
        let line = index + 1;
        let at = offset + (comment.len() - comment.trim_start().len());
        offset += comment.len();
        let Some(ids) = comment.trim().strip_prefix("// req:") else { continue };
        let function = functions.iter().find(|f| f.is_test && f.item.contains(&at));
        let in_test_code = is_test_path(path) || regions.iter().any(|r| r.contains(&at));
        if function.is_none() && in_test_code {
            let text = "the `req:` tag is not on a test; put it above #[test]".to_owned();
            marks.errors.push((path.to_owned(), line, text));
            continue;
        }
        let test = function.map(|function| {
            let mut modules = source.modules_around(function.body.start);
            modules.push(function.name.clone());
            locate(tree, path, modules)
        });
        for id in ids.split(',') {
            match id.trim().parse() {
                Ok(id) => {
                    let test = test.clone();
                    marks.found.push(ReqTag { id, path: path.to_owned(), line, test });
                }
                Err(problem) => marks.errors.push((path.to_owned(), line, problem)),
            }
        }
    }
}

/// Returns the test in the file at `path` whose inline modules and name are `inner`.
pub(super) fn locate(tree: &Tree, path: &str, inner: Vec<String>) -> Test {
    let below = repo::crate_relative(path).unwrap_or(path);
    let (package, file) = below.split_once('/').unwrap_or((below, ""));
    let stem = file.strip_suffix(".rs").unwrap_or(file);
    let mut parts: Vec<&str> = stem.split('/').collect();
    let has = |file: &str| tree.text(&repo::crate_path(&format!("{package}/{file}"))).is_some();
    let target = match parts.first().copied() {
        Some("tests") => {
            parts.remove(0);
            let name = parts.first().map_or_else(String::new, |name| (*name).to_owned());
            parts.drain(..1.min(parts.len()));
            Target::Test(name)
        }
        _ => {
            parts.drain(..1.min(parts.len()));
            if parts == ["main"] || parts.first() == Some(&"bin") || !has("src/lib.rs") {
                Target::Programs
            } else {
                Target::Library
            }
        }
    };
    if matches!(parts.last().copied(), Some("lib" | "main" | "mod")) {
        parts.pop();
    }
    let modules = parts.into_iter().map(str::to_owned).chain(inner).collect::<Vec<_>>();
    let name = if modules.is_empty() { None } else { Some(modules.join("::")) };
    Test { package: package.to_owned(), target, name }
}
