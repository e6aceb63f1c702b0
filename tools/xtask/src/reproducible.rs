//! Keeps the builder's folders and environment out of the programs and the web app.
//! `docs/development/reproducible-builds.md` says what still has to be equal.

use std::collections::BTreeSet;
use std::path::{Path, PathBuf};
use std::process::Command;

use serde_json::Value;

use crate::package::command_output;
use crate::repo;
use crate::report::Outcome;

/// Prefixes of the variables with which a builder's shell could change the generated code.
const IGNORED_VARIABLES: [&str; 6] = [
    "CARGO_PROFILE_",
    "CFLAGS",
    "HOST_CFLAGS",
    "TARGET_CFLAGS",
    "LIBSQLITE3_",
    // Cargo derives the compiler's symbol names from this program's path.
    "RUSTC_WORKSPACE_WRAPPER",
];

/// A folder of this machine, and the name that it has in panic messages and debug information.
type Mapping = (String, String);

/// Sets the environment of a cargo command that builds in `root`.
pub(crate) fn configure(cargo: &mut Command, root: &Path) -> Outcome<()> {
    for (name, _) in std::env::vars_os() {
        if IGNORED_VARIABLES.iter().any(|prefix| name.to_string_lossy().starts_with(prefix)) {
            cargo.env_remove(name);
        }
    }
    let mappings = mappings(root)?;
    // This variable replaces RUSTFLAGS and the flags in cargo's configuration.
    cargo.env("CARGO_ENCODED_RUSTFLAGS", rust_flags(&mappings));
    cargo.env("CFLAGS", c_flags(&mappings)).env("CC_SHELL_ESCAPED_FLAGS", "1");
    cargo.env("CARGO_INCREMENTAL", "0");
    // x11-dl would record the folder of each X11 library whose headers happen to be installed.
    cargo.env("PKG_CONFIG", "false");
    Ok(())
}

/// Returns the mappings, outer folders first: the compilers apply the last one that matches.
fn mappings(root: &Path) -> Outcome<Vec<Mapping>> {
    let rustc = |argument| command_output(Command::new("rustc").current_dir(root).arg(argument));
    let version = rustc("-vV")?;
    let commit = version.lines().find_map(|line| line.strip_prefix("commit-hash: "));
    // The standard library has this name unless `rust-src` is installed.
    let standard = format!("/rustc/{}", commit.ok_or("rustc does not name its commit")?);
    let sources = Path::new(&rustc("--print=sysroot")?).join("lib/rustlib/src/rust");
    let mut folders = vec![(root.to_owned(), "/tortalk".to_owned()), (sources, standard)];
    folders.extend(registries(root)?.into_iter().map(|folder| (folder, "/crates".to_owned())));
    folders.sort();
    Ok(folders.into_iter().map(|(from, to)| (from.display().to_string(), to)).collect())
}

/// Returns the folders into which cargo has unpacked the dependencies. Their names depend on
/// `CARGO_HOME` and on the mirror.
fn registries(root: &Path) -> Outcome<BTreeSet<PathBuf>> {
    let mut metadata = repo::cargo();
    metadata.current_dir(root).args(["metadata", "--locked", "--format-version=1"]);
    let metadata: Value = serde_json::from_str(&command_output(metadata.arg(HOST_ONLY))?)
        .map_err(|error| format!("cargo metadata: {error}"))?;
    let packages = metadata["packages"].as_array().into_iter().flatten();
    let manifests = packages.filter(|package| !package["source"].is_null());
    let manifests = manifests.filter_map(|package| package["manifest_path"].as_str());
    Ok(manifests
        .filter_map(|path| Path::new(path).ancestors().nth(2))
        .map(Path::to_owned)
        .collect())
}

/// Keeps `cargo metadata` from downloading the dependencies of every system.
const HOST_ONLY: &str = "--filter-platform=host-tuple";

fn rust_flags(mappings: &[Mapping]) -> String {
    let flags = mappings.iter().map(|(from, to)| format!("--remap-path-prefix={from}={to}"));
    flags.collect::<Vec<_>>().join("\x1f")
}

fn c_flags(mappings: &[Mapping]) -> String {
    let flags = mappings.iter().flat_map(|(from, to)| {
        let mapping = format!("{from}={to}").replace('\'', r"'\''");
        // Before version 13, GCC passes only the second option on to the assembler.
        ["file", "debug"].map(|kind| format!("'-f{kind}-prefix-map={mapping}'"))
    });
    flags.collect::<Vec<_>>().join(" ")
}
