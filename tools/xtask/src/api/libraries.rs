//! The compiled libraries of the working tree. The probes use the build of the tests, so that the
//! check compiles no dependency again.

use std::collections::{BTreeMap, BTreeSet};
use std::path::{Path, PathBuf};
use std::process::Command;

use serde_json::Value;

use super::succeed;
use super::surface::{list, text};
use crate::repo;
use crate::report::Outcome;

pub(super) struct Libraries {
    linked: Vec<Library>,
    /// Cargo gives each library and each procedural macro a folder of its own.
    folders: BTreeSet<PathBuf>,
}

struct Library {
    name: String,
    version: String,
    path: PathBuf,
}

impl Libraries {
    /// Builds a workspace, and returns its libraries and those that they link.
    pub(super) fn build(workspace: &Path) -> Outcome<Self> {
        let mut cargo = repo::cargo();
        // With the examples, the dependencies have the same features as in the tests.
        cargo.current_dir(workspace).args([
            "build",
            "--locked",
            "--workspace",
            "--lib",
            "--examples",
        ]);
        let messages = succeed(cargo.arg("--message-format=json-render-diagnostics"))?;
        let mut all: Vec<Library> = messages.lines().filter_map(Library::parse).collect();
        // A crate that build scripts use too is built twice, and the two have different types.
        let mut linked = String::new();
        for own in all.iter().filter(|library| library.is_own()) {
            let mut rustc = Command::new("rustc");
            linked += &succeed(rustc.env("RUSTC_BOOTSTRAP", "1").arg("-Zls=root").arg(&own.path))?;
        }
        all.retain(|library| {
            let stem = library.path.file_stem().unwrap_or_default().to_string_lossy();
            library.is_own() || stem.strip_prefix("lib").is_some_and(|id| linked.contains(id))
        });
        Ok(Self { linked: all, folders: messages.lines().flat_map(output_folders).collect() })
    }

    /// Returns a compiler that can use our crates, and those of `third_party` that still have a
    /// compatible version.
    pub(super) fn compiler(&self, third_party: &BTreeMap<String, String>) -> Command {
        let mut rustc = Command::new("rustc");
        for library @ Library { name, version, path } in &self.linked {
            if library.is_own()
                || third_party.get(name).is_some_and(|old| series(old) == series(version))
            {
                rustc.arg(format!("--extern={name}={}", path.display()));
            }
        }
        rustc.args(self.folders.iter().map(|folder| format!("-Ldependency={}", folder.display())));
        rustc
    }
}

impl Library {
    fn parse(message: &str) -> Option<Self> {
        let message: Value = serde_json::from_str(message).ok()?;
        let path =
            list(&message["filenames"]).iter().map(text).find(|path| path.ends_with(".rmeta"))?;
        let version = text(&message["package_id"]).rsplit(['@', '#']).next()?.to_owned();
        Some(Self { name: text(&message["target"]["name"]).to_owned(), version, path: path.into() })
    }

    fn is_own(&self) -> bool {
        self.name.starts_with("tortalk_")
    }
}

fn output_folders(message: &str) -> Vec<PathBuf> {
    let message: Value = serde_json::from_str(message).unwrap_or_default();
    let files = list(&message["filenames"]).iter().map(|file| Path::new(text(file)));
    files.filter_map(Path::parent).map(Path::to_owned).collect()
}

/// Returns the numbers that all versions compatible with this one share.
fn series(version: &str) -> Vec<&str> {
    let zeros = version.split('.').take_while(|number| *number == "0").count();
    version.split('.').take(zeros + 1).collect()
}

#[cfg(test)]
mod tests {
    use super::series;

    #[test]
    fn versions_are_compatible_up_to_the_first_nonzero_number() {
        assert!(series("1") == series("1.54.1") && series("0.14") == series("0.14.9"));
        assert!(series("1.9") != series("2.9.0") && series("0.14") != series("0.15.0"));
    }
}
