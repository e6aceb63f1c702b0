//! Checks that code written against a released commit still compiles.
//!
//! rustdoc describes the public API of the released library crates as JSON. Each item becomes a
//! *probe*, one line of Rust that uses it with its released types, and the probes are compiled
//! against the working tree. Because the compiler is the judge, re-exports, deprecated aliases and
//! parameters that became generic pass without special rules.

mod probes;
mod surface;
mod syntax;

use std::collections::{BTreeMap, BTreeSet};
use std::fs;
use std::path::{Path, PathBuf};
use std::process::{Command, Output};

use serde_json::Value;

use crate::repo;
use crate::report::{Outcome, Report};
use probes::{Probe, Probes};
use surface::Surface;

/// The newest released commit.
const RELEASED: &str = "b7452f4";

/// Crates whose library is only a part of their program.
const PROGRAMS: [&str; 2] = ["cli", "desktop"];

#[derive(clap::Args)]
pub(crate) struct Options {
    /// The commit whose API must still compile
    #[arg(long, value_name = "COMMIT", default_value = RELEASED)]
    against: String,
}

pub(crate) fn run(options: &Options) -> Outcome {
    let root = repo::root()?;
    let work = repo::target(&root).join("api");
    let released = export(&root, &options.against, &work)?;
    let (probes, breaks) = compare(&released, &root, &work)?;
    let mut report = Report::default();
    for item in &probes.skipped {
        report.note(format!("not checked, because it names a type without a public path: {item}"));
    }
    report.note(format!("{} probes of the API of {}", probes.all.len(), options.against));
    for (Probe { library, item, .. }, error) in breaks {
        let text = format!("{item}: {error}; keep the released form, and add a new item beside it");
        report.error(&format!("crates/{library}/src/lib.rs"), 0, text);
    }
    Ok(report.finish("api"))
}

/// Compiles probes of the workspace `released` against the workspace `current`. Returns the
/// probes, and those that fail with the compiler's message.
fn compare(
    released: &Path,
    current: &Path,
    work: &Path,
) -> Outcome<(Probes, Vec<(Probe, String)>)> {
    let libraries = libraries(released)?;
    let probes = Probes::of(&document(released, &libraries, work)?);
    let folder = work.join("probes");
    write(&folder.join("Cargo.toml"), &manifest(released, current, &libraries, &probes)?)?;
    write(&folder.join("Cargo.lock"), &read(&current.join("Cargo.lock"))?)?;
    // One kind of error can hide another, so the remaining probes are compiled until they pass.
    let (mut remaining, mut breaks) = (probes.all.clone(), Vec::new());
    loop {
        let errors = compile(&folder, &remaining, work)?;
        if errors.is_empty() {
            return Ok((probes, breaks));
        }
        for (index, error) in errors.into_iter().rev() {
            breaks.push((remaining.remove(index), error));
        }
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
    // With default profiles both builds share their dependencies, and nothing is optimised.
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
    let mut doc = cargo("doc", workspace, work);
    doc.args(["--locked", "--no-deps", "--lib"]);
    doc.args(libraries.iter().map(|name| format!("--package=tortalk-{name}")));
    doc.env("RUSTDOCFLAGS", "-Z unstable-options --output-format json --cap-lints allow");
    // Cargo does not notice when the JSON of another commit has replaced its output.
    let output = work.join("build/doc");
    if output.exists() {
        fs::remove_dir_all(&output).map_err(|error| at(&output, &error))?;
    }
    succeed(&mut doc)?;
    let load = |name: &String| {
        let path = output.join(format!("tortalk_{}.json", name.replace('-', "_")));
        let json = serde_json::from_str(&read(&path)?).map_err(|error| at(&path, &error))?;
        Ok((name.clone(), json))
    };
    Surface::new(libraries.iter().map(load).collect::<Outcome<_>>()?)
}

/// The manifest of the probe crate. Third-party crates keep their released version requirement,
/// because their types are part of the API.
fn manifest(
    released: &Path,
    current: &Path,
    libraries: &BTreeSet<String>,
    probes: &Probes,
) -> Outcome<String> {
    let mut text = "[workspace]\n[package]\nname = \"probes\"\nedition = \"2024\"\n\
                    [lib]\npath = \"probes.rs\"\n[dependencies]\n"
        .to_owned();
    for name in libraries {
        let path = toml::Value::from(current.join("crates").join(name).display().to_string());
        text.push_str(&format!("tortalk-{name} = {{ path = {path} }}\n"));
    }
    let workspace = table(&released.join("Cargo.toml"))?;
    let dependencies = workspace.get("workspace").and_then(|table| table.get("dependencies"));
    for (name, entry) in dependencies.and_then(toml::Value::as_table).into_iter().flatten() {
        let path = format!("::{}::", name.replace('-', "_"));
        let version = entry.get("version").unwrap_or(entry);
        if version.is_str() && probes.all.iter().any(|probe| probe.names_crate(&path)) {
            text.push_str(&format!(
                "{name} = {{ version = {version}, default-features = false }}\n"
            ));
        }
    }
    Ok(text)
}

/// Returns the first error of each probe that fails, by its index.
fn compile(folder: &Path, probes: &[Probe], work: &Path) -> Outcome<BTreeMap<usize, String>> {
    const FIRST_LINE: usize = 2;
    let mut source = "#![allow(warnings)]\n".to_owned();
    for (index, probe) in probes.iter().enumerate() {
        source.push_str(&format!("mod probe_{index} {{ {} }} // {}\n", probe.code, probe.item));
    }
    write(&folder.join("probes.rs"), &source)?;
    let output = start(cargo("check", folder, work).arg("--message-format=json"))?;
    let mut errors = BTreeMap::new();
    let mut others = String::from_utf8_lossy(&output.stderr).into_owned();
    for line in String::from_utf8_lossy(&output.stdout).lines() {
        let message = &serde_json::from_str::<Value>(line).unwrap_or_default()["message"];
        if message["level"] != "error" {
            continue;
        }
        let span = surface::list(&message["spans"])
            .iter()
            .find(|span| span["is_primary"] == true && span["file_name"] == "probes.rs");
        let Some(span) = span else {
            others.push_str(surface::text(&message["rendered"]));
            continue;
        };
        let line = span["line_start"].as_u64().and_then(|line| usize::try_from(line).ok());
        let error =
            format!("{} ({})", surface::text(&message["message"]), surface::text(&span["label"]));
        let index = line.and_then(|line| line.checked_sub(FIRST_LINE));
        errors.extend(
            index
                .filter(|index| !errors.contains_key(index))
                .map(|index| (index, error.trim_end_matches(" ()").replace('\n', " "))),
        );
    }
    if errors.is_empty() && !output.status.success() {
        return Err(format!("the library crates do not compile:\n{others}"));
    }
    Ok(errors)
}

fn cargo(verb: &str, workspace: &Path, work: &Path) -> Command {
    let mut cargo = repo::cargo();
    cargo.current_dir(workspace).args([verb, "--quiet", "--target-dir"]).arg(work.join("build"));
    // rustdoc's JSON is unstable; rust-toolchain.toml pins its format. Build scripts watch this
    // variable, so it is set for both builds.
    cargo.env("RUSTC_BOOTSTRAP", "1");
    cargo.env("CARGO_INCREMENTAL", "0").env("CARGO_PROFILE_DEV_DEBUG", "0");
    cargo
}

fn start(command: &mut Command) -> Outcome<Output> {
    let program = command.get_program().display().to_string();
    command.output().map_err(|error| format!("cannot start {program}: {error}"))
}

/// Runs a command that must succeed, and returns its standard output.
fn succeed(command: &mut Command) -> Outcome<String> {
    let output = start(command)?;
    if !output.status.success() {
        let errors = String::from_utf8_lossy(&output.stderr);
        return Err(format!("{} failed: {errors}", command.get_program().display()));
    }
    Ok(String::from_utf8_lossy(&output.stdout).into_owned())
}

fn table(path: &Path) -> Outcome<toml::Table> {
    read(path)?.parse().map_err(|error| at(path, &error))
}

fn read(path: &Path) -> Outcome<String> {
    fs::read_to_string(path).map_err(|error| at(path, &error))
}

fn write(path: &Path, text: &str) -> Outcome<()> {
    let folder = path.parent().unwrap_or(path);
    fs::create_dir_all(folder)
        .and_then(|()| fs::write(path, text))
        .map_err(|error| at(path, &error))
}

fn at(path: &Path, error: &dyn std::fmt::Display) -> String {
    format!("{}: {error}", path.display())
}

#[cfg(test)]
mod tests;
