//! An in-memory snapshot of the repository's text, the only input of every rule.

use std::collections::{BTreeMap, BTreeSet};
use std::ffi::OsStr;
use std::path::{Path, PathBuf};
use std::process::Command;
use std::{env, fs, io};

use crate::report::Outcome;

/// Directories that are not part of the repository.
const SKIPPED_FOLDERS: &[&str] = &["target", "node_modules", ".git", ".idea", ".vscode"];

/// Every text file below the root, by path with forward slashes.
#[derive(Debug, Default)]
pub(crate) struct Tree {
    files: BTreeMap<String, String>,
    /// Files that are not UTF-8, with their size in bytes.
    binary: BTreeMap<String, u64>,
}

impl Tree {
    /// Reads the tree below `root`.
    pub(crate) fn load(root: &Path) -> Outcome<Self> {
        let mut tree = Self::default();
        tree.read_folder(root, "").map_err(|e| format!("cannot read {}: {e}", root.display()))?;
        Ok(tree)
    }

    fn read_folder(&mut self, folder: &Path, prefix: &str) -> io::Result<()> {
        for entry in fs::read_dir(folder)? {
            let entry = entry?;
            let name = entry.file_name().to_string_lossy().into_owned();
            let path = format!("{prefix}{name}");
            let kind = entry.file_type()?;
            if kind.is_dir() {
                if !SKIPPED_FOLDERS.contains(&name.as_str()) {
                    self.read_folder(&entry.path(), &format!("{path}/"))?;
                }
            } else if kind.is_file() {
                match String::from_utf8(fs::read(entry.path())?) {
                    Ok(text) => self.files.insert(path, text).map_or((), drop),
                    Err(error) => {
                        self.binary.insert(path, error.as_bytes().len() as u64);
                    }
                }
            }
        }
        Ok(())
    }

    /// Builds a tree from literals, for testing rules.
    #[cfg(test)]
    pub(crate) fn of(files: &[(&str, &str)]) -> Self {
        let files = files.iter().map(|(p, t)| ((*p).to_owned(), (*t).to_owned())).collect();
        Self { files, binary: BTreeMap::new() }
    }

    /// Returns the text of one file.
    pub(crate) fn text(&self, path: &str) -> Option<&str> {
        self.files.get(path).map(String::as_str)
    }

    /// Returns all text files, ordered by path.
    pub(crate) fn texts(&self) -> impl Iterator<Item = (&str, &str)> {
        self.files.iter().map(|(path, text)| (path.as_str(), text.as_str()))
    }

    /// Returns all text files whose path has this prefix and suffix.
    pub(crate) fn matching<'a>(
        &'a self,
        start: &'a str,
        end: &'a str,
    ) -> impl Iterator<Item = (&'a str, &'a str)> {
        self.texts().filter(move |(path, _)| path.starts_with(start) && path.ends_with(end))
    }

    /// Returns the paths and byte sizes of all files, including binary ones.
    pub(crate) fn sizes(&self) -> impl Iterator<Item = (&str, u64)> {
        let texts = self.files.iter().map(|(path, text)| (path.as_str(), text.len() as u64));
        texts.chain(self.binary.iter().map(|(path, size)| (path.as_str(), *size)))
    }

    /// The names of the crates in `crates/` and `tools/`, in order of their path.
    pub(crate) fn crate_names(&self) -> Vec<&str> {
        self.crate_files("/Cargo.toml")
            .filter_map(|(path, _)| crate_relative(path)?.strip_suffix("/Cargo.toml"))
            .filter(|name| !name.contains('/'))
            .collect()
    }

    /// The text files in `crates/` and `tools/` whose path ends with `suffix`.
    pub(crate) fn crate_files<'a>(
        &'a self,
        suffix: &'a str,
    ) -> impl Iterator<Item = (&'a str, &'a str)> {
        self.matching("", suffix).filter(|(path, _)| crate_relative(path).is_some())
    }
}

/// The development crates, which are in `tools/`. The crates that ship are in `crates/`.
pub(crate) const TOOLS: &[&str] =
    &["bench", "bindgen", "relay-memory", "shim", "sim", "testkit", "xtask"];

/// Turns a crate name, or a path that starts with one, into a path relative to the root.
pub(crate) fn crate_path(path: &str) -> String {
    let name = path.split('/').next().unwrap_or(path);
    let parent = if TOOLS.contains(&name) { "tools" } else { "crates" };
    format!("{parent}/{path}")
}

/// The inverse of [`crate_path`]; `None` for a path outside `crates/` and `tools/`.
pub(crate) fn crate_relative(path: &str) -> Option<&str> {
    path.strip_prefix("crates/").or_else(|| path.strip_prefix("tools/"))
}

/// Returns the repository root: the nearest ancestor directory with a workspace manifest.
pub(crate) fn root() -> Outcome<PathBuf> {
    let start = env::current_dir().map_err(|e| format!("cannot get the current directory: {e}"))?;
    start
        .ancestors()
        .find(|folder| {
            fs::read_to_string(folder.join("Cargo.toml"))
                .is_ok_and(|text| text.lines().any(|line| line.trim() == "[workspace]"))
        })
        .map(Path::to_path_buf)
        .ok_or_else(|| "not inside the repository; run this from one of its directories".to_owned())
}

/// Arguments that let a build of individual programs reuse the dependencies from
/// `cargo test --workspace`. With fewer packages, or without an example's dev-dependencies, the
/// features would differ and force a rebuild.
pub(crate) const AS_TESTED: [&str; 3] = ["--workspace", "--example", "relay_crashes"];

/// Returns a [`command`] for cargo.
pub(crate) fn cargo() -> Command {
    command("cargo")
}

/// Returns a command without the package variables that `cargo xtask` sets. Dependencies that read
/// them would be rebuilt each time, along with their dependents.
pub(crate) fn command(program: impl AsRef<OsStr>) -> Command {
    let mut command = Command::new(program);
    let own = |name: &str| name.starts_with("CARGO_PKG_") || name.starts_with("CARGO_MANIFEST_");
    for (name, _) in env::vars_os().filter(|(name, _)| name.to_str().is_some_and(own)) {
        command.env_remove(name);
    }
    command
}

/// Returns cargo's target directory.
pub(crate) fn target(root: &Path) -> PathBuf {
    env::var_os("CARGO_TARGET_DIR").map_or_else(|| root.join("target"), PathBuf::from)
}

/// Returns the path of a program's debug build, as the tests use it.
pub(crate) fn built(root: &Path, name: &str) -> PathBuf {
    target(root).join("debug").join(name)
}

/// Splits a command line into arguments. A leading `xtask` resolves to this program, and `find`
/// resolves our other programs.
pub(crate) fn resolve_command(line: &str, find: impl Fn(&str) -> Option<PathBuf>) -> Vec<String> {
    let own = || env::current_exe().unwrap_or_else(|_| "xtask".into());
    let path = |(at, word): (usize, &str)| match word {
        "xtask" if at == 0 => own().display().to_string(),
        word => find(word).map_or_else(|| word.to_owned(), |path| path.display().to_string()),
    };
    line.split_whitespace().enumerate().map(path).collect()
}

/// Makes `to` an exact copy of `from`, except for directories that are not part of the repository.
/// `changed` overrides file contents, by path.
///
/// Unchanged files are not touched, so cargo rebuilds only what changed.
pub(crate) fn mirror(from: &Path, to: &Path, changed: &BTreeMap<String, String>) -> io::Result<()> {
    mirror_folder(from, to, "", changed)
}

fn mirror_folder(
    from: &Path,
    to: &Path,
    prefix: &str,
    changed: &BTreeMap<String, String>,
) -> io::Result<()> {
    fs::create_dir_all(to)?;
    let mut kept = BTreeSet::new();
    for entry in fs::read_dir(from)? {
        let entry = entry?;
        let (name, kind) = (entry.file_name(), entry.file_type()?);
        let (path, target) = (format!("{prefix}{}", name.to_string_lossy()), to.join(&name));
        if SKIPPED_FOLDERS.iter().any(|skipped| name == *skipped) {
            continue;
        }
        if kind.is_dir() {
            mirror_folder(&entry.path(), &target, &format!("{path}/"), changed)?;
        } else if let Some(text) = changed.get(&path) {
            if fs::read(&target).ok().as_deref() != Some(text.as_bytes()) {
                fs::write(&target, text)?;
            }
        } else if kind.is_file() && fs::read(&target).ok() != Some(fs::read(entry.path())?) {
            fs::copy(entry.path(), &target)?;
        }
        kept.insert(name);
    }
    for entry in fs::read_dir(to)? {
        let entry = entry?;
        if kept.contains(&entry.file_name()) {
            continue;
        }
        if entry.file_type()?.is_dir() {
            fs::remove_dir_all(entry.path())?;
        } else {
            fs::remove_file(entry.path())?;
        }
    }
    Ok(())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_tree_has_sources_and_leaves_build_output_out() {
        let folder = tempfile::tempdir().expect("a temporary folder");
        for (path, bytes) in [
            ("crates/a/Cargo.toml", b"[package]".as_slice()),
            ("crates/a/src/lib.rs", b"//! a"),
            ("crates/a/picture.bin", &[0xff, 0xfe, 0x00]),
            ("tools/sim/Cargo.toml", b"[package]"),
            ("target/debug/junk.rs", b"junk"),
            (".git/config", b"junk"),
        ] {
            let path = folder.path().join(path);
            fs::create_dir_all(path.parent().expect("has a folder")).expect("created");
            fs::write(path, bytes).expect("written");
        }
        let tree = Tree::load(folder.path()).expect("readable");
        let paths: Vec<_> = tree.texts().map(|(path, _)| path).collect();
        assert_eq!(paths, ["crates/a/Cargo.toml", "crates/a/src/lib.rs", "tools/sim/Cargo.toml"]);
        assert!(tree.sizes().any(|file| file == ("crates/a/picture.bin", 3)));
        assert_eq!(tree.crate_names(), ["a", "sim"]);
    }

    #[test]
    fn the_copy_follows_the_tree() {
        let folder = tempfile::tempdir().expect("a temporary folder");
        let (from, to) = (folder.path().join("from"), folder.path().join("to"));
        for path in ["a/one", "a/two", "two", "target/junk", "a/.git/junk"] {
            let path = from.join(path);
            fs::create_dir_all(path.parent().expect("has a folder")).expect("created");
            fs::write(path, "x").expect("written");
        }
        mirror(&from, &to, &BTreeMap::new()).expect("copied");
        assert!(to.join("a/one").exists() && to.join("two").exists());
        assert!(!to.join("target").exists() && !to.join("a/.git").exists());
        let untouched = fs::metadata(to.join("two")).expect("there").modified().expect("known");
        fs::write(from.join("a/one"), "y").expect("written");
        fs::write(to.join("a/left"), "z").expect("written");
        let changed = BTreeMap::from([("a/two".to_owned(), "other".to_owned())]);
        mirror(&from, &to, &changed).expect("copied");
        assert_eq!(fs::read(to.join("a/one")).expect("there"), b"y");
        assert_eq!(fs::read(to.join("a/two")).expect("there"), b"other");
        assert!(!to.join("a/left").exists());
        let after = fs::metadata(to.join("two")).expect("there").modified().expect("known");
        assert_eq!(untouched, after);
    }
}
