//! The recorded API of a released commit. Deriving it takes minutes, so it is kept in the tree.

use std::collections::{BTreeMap, BTreeSet};
use std::fs;
use std::path::{Path, PathBuf};
use std::process::Command;

use serde::{Deserialize, Serialize};

use super::probes::{Probe, Probes};
use super::surface::Surface;
use super::{at, succeed, write};
use crate::repo;
use crate::report::Outcome;

/// Crates whose library is only a part of their program.
const PROGRAMS: [&str; 2] = ["cli", "desktop"];

#[derive(Serialize, Deserialize)]
pub(super) struct Record {
    pub(super) probes: Vec<Probe>,
    /// The uses that a dependent crate cannot write down.
    pub(super) skipped: Vec<String>,
    /// The version requirements of the third-party crates whose types are part of the API.
    pub(super) third_party: BTreeMap<String, String>,
}

impl Record {
    /// Reads the record of a commit, or derives it from git. That of a new release is saved.
    pub(super) fn of_commit(root: &Path, commit: &str, work: &Path) -> Outcome<Self> {
        let plain = root.join(format!("tools/xtask/released/{commit}.json"));
        let path = plain.with_extension("json.gz");
        if !path.exists() {
            let record = Self::of_workspace(&export(root, commit, work)?, work)?;
            if !super::RELEASED.contains(&commit) {
                return Ok(record);
            }
            write(
                &plain,
                &serde_json::to_string_pretty(&record).map_err(|error| at(&plain, &error))?,
            )?;
            succeed(Command::new("gzip").arg("-9n").arg(&plain))?;
        }
        serde_json::from_str(&succeed(Command::new("gzip").arg("-dc").arg(&path))?)
            .map_err(|error| at(&path, &error))
    }

    pub(super) fn of_workspace(workspace: &Path, work: &Path) -> Outcome<Self> {
        let Probes { all, skipped } =
            Probes::of(&document(workspace, &libraries(workspace)?, work)?);
        let manifest = table(&workspace.join("Cargo.toml"))?;
        let dependencies = manifest.get("workspace").and_then(|table| table.get("dependencies"));
        let mut third_party = BTreeMap::new();
        for (name, entry) in dependencies.and_then(toml::Value::as_table).into_iter().flatten() {
            let name = name.replace('-', "_");
            let path = format!("::{name}::");
            if let Some(version) = entry.get("version").unwrap_or(entry).as_str()
                && all.iter().any(|probe| probe.names_crate(&path))
            {
                third_party.insert(name, version.to_owned());
            }
        }
        Ok(Self { probes: all, skipped, third_party })
    }
}

/// Extracts a commit into a folder below `work`, unless it is there already.
fn export(root: &Path, commit: &str, work: &Path) -> Outcome<PathBuf> {
    let git = || {
        let mut git = Command::new("git");
        // CI may run as root in a clone that another user owns.
        git.current_dir(root).args(["-c", "safe.directory=*"]);
        git
    };
    let hash = succeed(git().args(["rev-parse", "--verify", &format!("{commit}^{{commit}}")]))
        .map_err(|error| format!("{commit} is not in this clone; fetch the history: {error}"))?;
    let folder = work.join(hash.trim());
    if folder.exists() {
        return Ok(folder);
    }
    fs::create_dir_all(work).map_err(|error| at(work, &error))?;
    let partial = tempfile::tempdir_in(work).map_err(|error| at(work, &error))?;
    let archive = partial.path().join("tree.tar");
    succeed(git().args(["archive", hash.trim(), "--output"]).arg(&archive))?;
    succeed(Command::new("tar").current_dir(partial.path()).args(["-xf", "tree.tar"]))?;
    fs::remove_file(&archive).map_err(|error| at(&archive, &error))?;
    // With default profiles all commits share their dependencies, and nothing is optimised.
    let path = partial.path().join("Cargo.toml");
    let mut manifest = table(&path)?;
    manifest.remove("profile");
    write(&path, &manifest.to_string())?;
    fs::rename(partial.keep(), &folder).map_err(|error| at(&folder, &error))?;
    Ok(folder)
}

/// Returns the directory names of a workspace's library crates.
fn libraries(workspace: &Path) -> Outcome<BTreeSet<String>> {
    let crates = workspace.join("crates");
    let entries = fs::read_dir(&crates).map_err(|error| at(&crates, &error))?;
    let names = entries.flatten().filter_map(|entry| entry.file_name().into_string().ok());
    let is_library = |name: &String| crates.join(name).join("src/lib.rs").exists();
    // A released commit may have the development crates in `crates/`.
    let is_exempt = |name: &str| PROGRAMS.contains(&name) || repo::TOOLS.contains(&name);
    Ok(names.filter(|name| !is_exempt(name)).filter(is_library).collect())
}

fn document(workspace: &Path, libraries: &BTreeSet<String>, work: &Path) -> Outcome<Surface> {
    // Cargo identifies a member by its relative path, so it would reuse that of another commit.
    succeed(cargo("clean", workspace, work).args(["--workspace", "--locked"]))?;
    let mut doc = cargo("doc", workspace, work);
    doc.args(["--locked", "--no-deps", "--lib"]);
    doc.args(libraries.iter().map(|name| format!("--package=tortalk-{name}")));
    doc.env("RUSTDOCFLAGS", "-Z unstable-options --output-format json --cap-lints allow");
    succeed(&mut doc)?;
    let load = |name: &String| {
        let path = work.join(format!("build/doc/tortalk_{}.json", name.replace('-', "_")));
        let json = serde_json::from_str(&read(&path)?).map_err(|error| at(&path, &error))?;
        Ok((name.clone(), json))
    };
    Surface::new(libraries.iter().map(load).collect::<Outcome<_>>()?)
}

fn cargo(verb: &str, workspace: &Path, work: &Path) -> Command {
    let mut cargo = repo::cargo();
    cargo.current_dir(workspace).args([verb, "--quiet", "--target-dir"]).arg(work.join("build"));
    // rustdoc's JSON is unstable; rust-toolchain.toml pins its format.
    cargo.env("RUSTC_BOOTSTRAP", "1");
    cargo.env("CARGO_INCREMENTAL", "0").env("CARGO_PROFILE_DEV_DEBUG", "0");
    cargo
}

fn table(path: &Path) -> Outcome<toml::Table> {
    read(path)?.parse().map_err(|error| at(path, &error))
}

fn read(path: &Path) -> Outcome<String> {
    fs::read_to_string(path).map_err(|error| at(path, &error))
}
