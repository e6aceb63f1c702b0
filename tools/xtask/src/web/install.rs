//! Puts the web app where the programs of `cargo install` look for it.

use std::collections::BTreeMap;
use std::path::{Path, PathBuf};
use std::{env, fs};

use crate::repo;
use crate::report::Outcome;

/// Replaces the web app below an installation root, by default cargo's. Returns its folder.
pub(super) fn copy(built: &Path, root: Option<&Path>) -> Outcome<PathBuf> {
    let root = root.map(Path::to_owned).or_else(cargo_root);
    let folder = root
        .ok_or("cannot find cargo's folder: name it after --install")?
        .join("share/tortalk/web");
    repo::mirror(built, &folder, &BTreeMap::new())
        .map_err(|error| format!("{}: {error}", folder.display()))?;
    Ok(folder)
}

/// Follows cargo's order: its variable, `install.root` in the user's configuration, and its home.
fn cargo_root() -> Option<PathBuf> {
    let variable = |name| env::var_os(name).filter(|value| !value.is_empty()).map(PathBuf::from);
    variable("CARGO_INSTALL_ROOT").or_else(|| {
        let home = variable("CARGO_HOME").or_else(|| Some(env::home_dir()?.join(".cargo")))?;
        configured_root(&home).or(Some(home))
    })
}

fn configured_root(cargo_home: &Path) -> Option<PathBuf> {
    let config: toml::Table =
        fs::read_to_string(cargo_home.join("config.toml")).ok()?.parse().ok()?;
    Some(cargo_home.parent()?.join(config.get("install")?.get("root")?.as_str()?))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn installing_again_removes_the_files_of_the_earlier_build() {
        let root = tempfile::tempdir().expect("a folder");
        for name in ["old.wasm", "new.wasm"] {
            let built = tempfile::tempdir().expect("a folder");
            fs::write(built.path().join(name), name).expect("our own folder");
            copy(built.path(), Some(root.path())).expect("our own folder");
            let files = fs::read_dir(root.path().join("share/tortalk/web")).expect("it is created");
            assert_eq!(files.flatten().map(|file| file.file_name()).collect::<Vec<_>>(), [name]);
        }
    }
}
