//! Tests of [`crate::commit`], with real repositories.

use std::fs;
use std::path::Path;
use std::process::Command;

use tempfile::TempDir;

use crate::commit::{describe, find, inputs};
use crate::package::command_output;
use crate::repo;

fn git(root: &Path, arguments: &[&str]) -> String {
    let mut git = Command::new("git");
    git.env_clear().env("PATH", std::env::var_os("PATH").unwrap()).current_dir(root);
    git.args(["-c", "user.name=Alice", "-c", "user.email=alice@example.org"]);
    command_output(git.env("GIT_COMMITTER_DATE", "1800000000 +0900").args(arguments)).unwrap()
}

/// Commits everything, and returns the commit's first digits.
fn commit_all(root: &Path) -> String {
    git(root, &["init"]);
    git(root, &["add", "."]);
    git(root, &["commit", "--allow-empty", "--message", "Change"]);
    git(root, &["rev-parse", "HEAD"])[..8].to_owned()
}

/// Returns a tree with this repository's attributes, and no commit yet.
fn sources() -> TempDir {
    let folder = tempfile::tempdir().unwrap();
    let attributes = fs::read_to_string(repo::root().unwrap().join(".gitattributes")).unwrap();
    for (path, text) in [
        (".gitattributes", attributes.as_str()),
        ("packaging/version/archived", "$Format:%H %ct %an <%ae>$\n"),
        ("crates/a.rs", "a"),
        ("README.md", "a"),
    ] {
        let path = folder.path().join(path);
        fs::create_dir_all(path.parent().unwrap()).unwrap();
        fs::write(path, text).unwrap();
    }
    folder
}

fn shown(root: &Path) -> String {
    describe(find(root).as_ref())
}

/// Returns true if a change gives cargo a reason to run the build script again.
fn is_noticed(root: &Path, change: impl FnOnce()) -> bool {
    let watched = inputs(root, find(root).as_ref());
    let read = || -> Vec<_> {
        let files = watched.iter().flat_map(|path| match fs::read_dir(path) {
            Ok(entries) => entries.map(|entry| entry.unwrap().path()).collect(),
            Err(_) => vec![path.clone()],
        });
        files.map(|path| fs::read(path).unwrap()).collect()
    };
    let before = read();
    change();
    read() != before
}

#[test]
fn a_checkout_names_its_commit_and_changed_sources() {
    let folder = sources();
    let (root, hash) = (folder.path(), commit_all(folder.path()));
    assert!(!is_noticed(root, || fs::write(root.join("README.md"), "b").unwrap()));
    assert_eq!(shown(root), hash);
    assert!(is_noticed(root, || fs::write(root.join("crates/a.rs"), "b").unwrap()));
    assert_eq!(shown(root), format!("{hash}, modified"));
    assert!(is_noticed(root, || fs::write(root.join("crates/a.rs"), "a").unwrap()));
    assert_eq!(shown(root), hash);
}

#[test]
fn a_new_commit_is_noticed_with_packed_references_too() {
    let folder = sources();
    let (root, first) = (folder.path(), commit_all(folder.path()));
    git(root, &["pack-refs", "--all"]);
    assert!(is_noticed(root, || drop(commit_all(root))));
    assert_ne!(shown(root), first);
    assert!(is_noticed(root, || drop(git(root, &["checkout", &first]))));
    assert_eq!(shown(root), first);
}

#[test]
fn an_archive_keeps_its_commit_in_another_repository() {
    let (folder, unpacked) = (sources(), tempfile::tempdir().unwrap());
    commit_all(folder.path());
    git(folder.path(), &["archive", "--output=a.tar", "HEAD"]);
    let mut tar = Command::new("tar");
    command_output(tar.current_dir(&unpacked).arg("-xf").arg(folder.path().join("a.tar"))).unwrap();
    let original = find(folder.path()).unwrap();
    assert_eq!((original.time, &*original.author), (1_800_000_000, "Alice <alice@example.org>"));
    assert_eq!(find(unpacked.path()).as_ref(), Some(&original));
    commit_all(unpacked.path());
    assert_eq!(find(unpacked.path()), Some(original));
}

#[test]
fn a_copy_inside_another_repository_has_no_commit() {
    let (outer, copy) = (tempfile::tempdir().unwrap(), sources());
    repo::mirror(copy.path(), &outer.path().join("copy"), &[].into()).unwrap();
    commit_all(outer.path());
    assert_eq!(shown(&outer.path().join("copy")), "unknown commit");
}
