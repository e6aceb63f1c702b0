//! Finds the commit of a source tree. The programs' build script and `cargo xtask` share this file.

use std::fs;
use std::path::{Path, PathBuf};
use std::process::Command;

/// The file into which `git archive` writes a line in [`FORMAT`].
const ARCHIVED: &str = "packaging/version/archived";
const FORMAT: &str = "--format=%H %ct %an <%ae>";
/// The sources of the programs and the web app. A change elsewhere does not modify them.
const SOURCES: [&str; 8] = [
    ".cargo",
    "Cargo.lock",
    "Cargo.toml",
    "crates",
    "docs/SUMMARY.md",
    "docs/guide",
    "packaging/version",
    "proto",
];
/// The places in which git can store what is checked out.
const REFERENCES: [&str; 4] = ["HEAD", "refs/heads", "packed-refs", "reftable"];
const SHOWN_DIGITS: usize = 8;

/// The commit of a source tree.
#[derive(Debug, PartialEq, Eq)]
pub(crate) struct Commit {
    pub(crate) hash: String,
    /// Unix seconds.
    pub(crate) time: u64,
    /// `Name <address>`.
    pub(crate) author: String,
    /// The sources that differ from the commit. A tree from `git archive` cannot tell.
    modified: Vec<String>,
}

/// Returns the commit of the tree at `root`, if it is a checkout or comes from `git archive`.
pub(crate) fn find(root: &Path) -> Option<Commit> {
    // An archive may have been imported into a repository, whose commits are not ours.
    archived(root).or_else(|| {
        let commit = parse(&git(root, &["log", "-1", "--no-show-signature", FORMAT])?)?;
        let status = ["status", "--porcelain", "-z", "--no-renames", "--untracked-files=no", "--"];
        let status = git(root, &[&status[..], &SOURCES].concat())?;
        let modified = status.split('\0').filter_map(|entry| entry.get(3..)).map(str::to_owned);
        Some(Commit { modified: modified.collect(), ..commit })
    })
}

/// Returns the text that follows the version number, in brackets.
pub(crate) fn describe(commit: Option<&Commit>) -> String {
    let Some(commit) = commit else { return "unknown commit".to_owned() };
    let suffix = if commit.modified.is_empty() { "" } else { ", modified" };
    format!("{}{suffix}", &commit.hash[..SHOWN_DIGITS])
}

/// Returns the files and folders of which one has to change before [`describe`] can.
pub(crate) fn inputs(root: &Path, commit: Option<&Commit>) -> Vec<PathBuf> {
    let mut inputs = vec![root.join(ARCHIVED)];
    let Some(commit) = commit.filter(|_| archived(root).is_none()) else { return inputs };
    let references = REFERENCES.iter().filter_map(|name| {
        Some(root.join(git(root, &["rev-parse", "--git-path", name])?.trim_end()))
    });
    // Cargo takes a missing file for a changed one.
    inputs.extend(references.filter(|path| path.exists()));
    if commit.modified.is_empty() {
        let tracked = git(root, &[&["ls-files", "-z", "--"][..], &SOURCES].concat());
        let tracked = tracked.unwrap_or_default();
        inputs.extend(tracked.split_terminator('\0').map(|path| root.join(path)));
    } else {
        inputs.extend(commit.modified.iter().map(|path| root.join(path)));
    }
    inputs
}

fn archived(root: &Path) -> Option<Commit> {
    parse(&fs::read_to_string(root.join(ARCHIVED)).ok()?)
}

fn parse(line: &str) -> Option<Commit> {
    let (hash, rest) = line.trim_end().split_once(' ')?;
    let (time, author) = rest.split_once(' ')?;
    let is_hash = hash.len() >= SHOWN_DIGITS && hash.bytes().all(|byte| byte.is_ascii_hexdigit());
    is_hash.then_some(Commit {
        hash: hash.to_owned(),
        time: time.parse().ok()?,
        author: author.to_owned(),
        modified: Vec::new(),
    })
}

fn git(root: &Path, arguments: &[&str]) -> Option<String> {
    let mut git = Command::new("git");
    // With an explicit folder, git neither finds a repository further up, nor refuses a checkout
    // that another user owns.
    git.current_dir(root).args(["--git-dir=.git", "--work-tree=.", "--no-optional-locks"]);
    // A git hook that starts the build passes on its own repository's index.
    let output = git.env_remove("GIT_INDEX_FILE").args(arguments).output().ok()?;
    output.status.success().then(|| String::from_utf8_lossy(&output.stdout).into_owned())
}
