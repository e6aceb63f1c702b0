//! `cargo xtask manual`: builds the documentation into `target/manual`, as a book that a browser
//! reads from the disk without any network request. The same tree gives the same bytes.

mod pages;

use std::fs;
use std::path::{Path, PathBuf};
use std::process::{Command, ExitCode};

use crate::package::{at, command_output};
use crate::repo::{self, Tree};
use crate::report::Outcome;

/// The directory of the result, where the programs in `target/*/` look for it.
pub(crate) const OUTPUT: &str = "target/manual";
/// The directory of mdBook's configuration and of the theme's additions.
const CONFIGURATION: &str = "packaging/book";
/// Another version would give other bytes, and so another package.
const MDBOOK_VERSION: &str = "0.5.2";
const MERMAID_PACKAGE: &str = "node_modules/@mermaid-js/tiny";
const MERMAID_FILES: [&str; 3] = ["dist/mermaid.tiny.js", "LICENSE", "THIRD_PARTY_NOTICES"];

pub(crate) fn run() -> Outcome {
    println!("built the manual: {}", build(&repo::root()?)?.join("index.html").display());
    Ok(ExitCode::SUCCESS)
}

/// Builds the manual and returns its directory.
pub(crate) fn build(root: &Path) -> Outcome<PathBuf> {
    require_mdbook()?;
    let scratch = tempfile::tempdir().map_err(|error| format!("no temporary folder: {error}"))?;
    let (work, output) = (scratch.path(), root.join(OUTPUT));
    let configuration = root.join(CONFIGURATION);
    for name in ["book.toml", "manual.css", "diagrams.js", "package.json", "package-lock.json"] {
        copy(&configuration.join(name), &work.join(name))?;
    }

    let (tree, sources) = (Tree::load(root)?, work.join("src"));
    for (path, text) in pages::gather(&tree)? {
        write(&sources.join(path), text.as_bytes())?;
    }
    for (path, _) in tree.sizes().filter(|(path, _)| pages::is_attachment(path)) {
        copy(&root.join(path), &sources.join(path))?;
    }
    let mut npm = Command::new("npm");
    command_output(npm.current_dir(work).args(["ci", "--ignore-scripts", "--no-audit"]))?;
    for path in MERMAID_FILES {
        let name = path.trim_start_matches("dist/");
        copy(&work.join(MERMAID_PACKAGE).join(path), &sources.join("mermaid").join(name))?;
    }
    copy(&root.join("crates/desktop/assets/icons/64.png"), &work.join("theme/favicon.png"))?;

    let mut mdbook = Command::new("mdbook");
    command_output(mdbook.arg("build").arg(work).arg("--dest-dir").arg(&output))?;
    Ok(output)
}

fn require_mdbook() -> Outcome<()> {
    let found = command_output(Command::new("mdbook").arg("--version")).unwrap_or_default();
    if found == format!("mdbook v{MDBOOK_VERSION}") {
        return Ok(());
    }
    Err(format!(
        "the manual needs mdBook {MDBOOK_VERSION}: cargo install mdbook@{MDBOOK_VERSION} --locked"
    ))
}

fn copy(from: &Path, to: &Path) -> Outcome<()> {
    write(to, &fs::read(from).map_err(|error| at(from, &error))?)
}

fn write(path: &Path, bytes: &[u8]) -> Outcome<()> {
    let folder = path.parent().map_or(Ok(()), fs::create_dir_all);
    folder.and_then(|()| fs::write(path, bytes)).map_err(|error| at(path, &error))
}
