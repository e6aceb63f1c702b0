//! Finds the manual on this computer.

use std::path::{Path, PathBuf};
use std::{env, io};

use tortalk_node::profile;

/// The places of the manual relative to the program's folder: in an archive, in cargo's target
/// directory, in a Debian package, and in an app bundle.
const FOLDERS: [&str; 4] =
    ["manual", "../manual", "../share/doc/tortalk/manual", "../Resources/manual"];
/// This page tells our manual from another folder of that name.
const KNOWN_PAGE: &str = "docs/guide/install.html";

/// Returns the HTML file at which a reader starts. If the manual was not installed with the
/// program, this writes the built-in guide beside the profiles, and returns that.
///
/// # Errors
/// If the guide cannot be written.
pub fn front_page() -> io::Result<PathBuf> {
    if let Some(page) = env::current_exe().ok().and_then(|program| installed_with(&program)) {
        return Ok(page);
    }
    let profile = profile::default_dir("default");
    let folder = profile.as_deref().and_then(Path::parent);
    tortalk_guide::write(folder.ok_or_else(|| io::Error::other("there is no home folder"))?)
}

fn installed_with(program: &Path) -> Option<PathBuf> {
    // macOS names the symbolic link through which a program was started.
    let program = if cfg!(unix) { program.canonicalize().ok()? } else { program.to_owned() };
    let folders = FOLDERS.iter().filter_map(|folder| match folder.strip_prefix("../") {
        Some(folder) => Some(program.parent()?.with_file_name(folder)),
        None => Some(program.with_file_name(folder)),
    });
    let mut ours = folders.filter(|folder| folder.join(KNOWN_PAGE).is_file());
    Some(ours.next()?.join("index.html"))
}

#[cfg(all(test, unix))]
mod tests {
    use std::fs;

    use super::*;

    #[test]
    fn the_manual_is_found_in_the_layout_of_each_package() {
        for (program, manual) in [
            ("tortalk-0.1.4/tortalk", "tortalk-0.1.4/manual"),
            ("target/release/tortalk", "target/manual"),
            ("usr/bin/tortalk", "usr/share/doc/tortalk/manual"),
            ("Contents/MacOS/tortalk", "Contents/Resources/manual"),
        ] {
            let root = tempfile::tempdir().expect("a folder");
            let root = root.path().canonicalize().expect("it exists");
            let create = |path: &Path| {
                fs::create_dir_all(path.parent().expect("a folder")).expect("it is writable");
                fs::write(path, "").expect("it is writable");
            };
            let (program, manual) = (root.join(program), root.join(manual));
            create(&program);
            create(&manual.join("index.html"));
            assert_eq!(installed_with(&program), None, "it could be another program's manual");
            create(&manual.join(KNOWN_PAGE));
            assert_eq!(installed_with(&program), Some(manual.join("index.html")));
        }
    }
}
