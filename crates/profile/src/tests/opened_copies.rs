//! The plaintext copies for other programs.

use super::*;
#[cfg(unix)]
use crate::opened_copies::erase_abandoned_in;

/// Writes a read-only copy, and returns a handle through which its blocks stay visible.
fn write_copy(folder: &Path) -> fs::File {
    let path = folder.join("letter.pdf");
    fs::write(&path, "plaintext").expect("our own folder");
    let mut permissions = path.metadata().expect("it exists").permissions();
    permissions.set_readonly(true);
    fs::set_permissions(&path, permissions).expect("our own file");
    fs::File::open(path).expect("it exists")
}

#[cfg(unix)]
fn assert_overwritten(mut file: fs::File) {
    let mut bytes = Vec::new();
    std::io::Read::read_to_end(&mut file, &mut bytes).expect("it is still open");
    assert_eq!(bytes, [0; 9]);
}

fn count(folder: &Path) -> usize {
    fs::read_dir(folder).expect("a folder").count()
}

/// Creates a folder as a crash leaves it.
#[cfg(unix)]
fn abandoned(parent: &Path, name: &str) -> PathBuf {
    let folder = parent.join(name);
    fs::create_dir(&folder).expect("our own folder");
    fs::write(folder.join("lock"), "").expect("our own folder");
    folder
}

// req: ATT-30
#[test]
#[cfg(unix)]
fn deleting_a_profile_erases_its_copies_wherever_they_are_and_spares_another_profiles() {
    let ((_parent, dir), (_other_parent, other), (elsewhere, _)) = (place(), place(), place());
    made(&dir, None);
    made(&other, None);
    let [ours, theirs] =
        [&dir, &other].map(|dir| CopyFolder::create_in(elsewhere.path(), Some(dir)).expect("made"));
    let (copy, _) = (write_copy(ours.path()), write_copy(theirs.path()));
    assert_eq!(delete_everything(&dir), Ok(Deleted::default()));
    assert!(!ours.path().exists() && !dir.exists());
    assert_overwritten(copy);
    assert_eq!(fs::read(theirs.path().join("letter.pdf")).expect("it is left"), b"plaintext");
}

// req: ATT-30
#[test]
#[cfg(unix)]
fn a_copy_is_erased_when_it_is_dropped_or_abandoned_but_not_while_it_is_in_use() {
    let ((dir, _), (temporary, _)) = (place(), place());
    let (dir, temporary) = (dir.path(), temporary.path());
    let [used, crashed] =
        [(); 2].map(|()| CopyFolder::create_in(temporary, Some(dir)).expect("made"));
    let earlier = abandoned(temporary, "tortalk-print-Ab3xYz");
    let [in_use, left, of_earlier_version] =
        [used.path(), crashed.path(), &earlier].map(write_copy);
    // A new file has no lock, like the old one after a crash.
    fs::remove_file(crashed.path().join("lock")).expect("it exists");
    fs::write(crashed.path().join("lock"), "").expect("our own folder");

    assert_eq!(erase_abandoned_copies(Some(dir)), Ok(()));
    assert_overwritten(left);
    assert_eq!(erase_abandoned_in(&[temporary.to_owned()]), Ok(()));
    assert_overwritten(of_earlier_version);
    assert_eq!((count(temporary), count(dir)), (1, 1));
    drop(used);
    assert_overwritten(in_use);
    assert_eq!((count(temporary), count(dir)), (0, 0));
}

#[test]
fn a_read_only_copy_is_removed_on_every_system() {
    let ((dir, _), (temporary, _)) = (place(), place());
    let folder = CopyFolder::create_in(temporary.path(), Some(dir.path())).expect("made");
    drop(write_copy(folder.path()));
    drop(folder);
    assert_eq!((count(temporary.path()), count(dir.path())), (0, 0));
}

#[test]
#[cfg(unix)]
fn erasing_a_copy_follows_no_link() {
    use std::os::unix::fs::symlink;
    let ((dir, _), (temporary, _), (home, _)) = (place(), place(), place());
    let documents = abandoned(home.path(), "documents");
    let (_, kept) = (write_copy(&documents), documents.join("letter.pdf"));
    let [linking, replaced] =
        [(); 2].map(|()| CopyFolder::create_in(temporary.path(), Some(dir.path())).expect("made"));
    symlink(&documents, linking.path().join("folder")).expect("a link");
    symlink(&kept, linking.path().join("file")).expect("a link");
    fs::hard_link(&kept, linking.path().join("second name")).expect("a link");
    fs::remove_dir_all(replaced.path()).expect("it exists");
    symlink(&documents, replaced.path()).expect("a link");

    assert_eq!(erase_opened_copies(dir.path()), Ok(()));
    assert_eq!(erase_abandoned_in(&[temporary.path().to_owned()]), Ok(()));
    assert!(!linking.path().exists());
    assert_eq!(fs::read(kept).expect("it is left"), b"plaintext");
}

#[test]
#[cfg(target_os = "linux")]
#[ignore = "changing an owner needs root"]
fn another_users_folder_is_left_alone() {
    let (temporary, _) = place();
    let theirs = abandoned(temporary.path(), "tortalk-open-0a");
    write_copy(&theirs);
    std::os::unix::fs::chown(&theirs, Some(65_534), None).expect("root may");
    assert_eq!(erase_abandoned_in(&[temporary.path().to_owned()]), Ok(()));
    assert_eq!(fs::read(theirs.join("letter.pdf")).expect("it is left"), b"plaintext");
}
