//! Deleting a whole profile. The command line's tests interrupt it at every step.

#[cfg(unix)]
use std::io::Read as _;
#[cfg(unix)]
use std::os::unix::fs::symlink;

use super::*;

fn write(path: &Path, text: &str) {
    fs::create_dir_all(path.parent().expect("a folder")).expect("a folder");
    fs::write(path, text).expect("a file");
}

fn names(dir: &Path) -> Vec<PathBuf> {
    contents(dir).into_keys().collect()
}

#[cfg(unix)]
#[test]
fn every_file_of_ours_is_overwritten_and_removed() {
    let (parent, dir) = place();
    let profile = make(&dir, Some(&passphrase("forgotten"))).expect("a profile");
    profile.keep_note("drafts", "half a thought", &mut OsEntropy).expect("a note");
    drop(profile);
    for leftover in [
        ".identity.bin.rekey",
        ".restoring/identity.bin",
        ".restoring/keys/intro.mailbox",
        ".settings.toml.new",
        ".store.sqlite.backup/snapshot",
        ".store.sqlite.rekey-wal",
        "keys/.onion.keys.new",
        "keys/sealing-0a.seed.erasing",
        "settings.toml.before-restore-2",
        "store.sqlite-wal",
        "store.sqlite.damaged",
        "store.sqlite.damaged-3-wal",
        "store.sqlite.repaired",
        "tor/data/keys/secret",
        "tor/torrc",
        "tor/torrc.defaults",
        "tor/torrc.more",
        "window.guard",
        "window.lock",
        "window.toml",
    ] {
        write(&dir.join(leftover), "private");
    }
    let mut paths = names(&dir);
    paths.retain(|path| *path != dir.join("lock"));
    let files: Vec<_> = paths.iter().map(|path| fs::File::open(path).expect("a file")).collect();
    assert_eq!(delete_everything(&dir), Ok(Deleted::default()));
    assert_eq!(fs::read_dir(parent.path()).expect("a folder").count(), 0);
    for (path, mut file) in paths.iter().zip(files) {
        let mut bytes = Vec::new();
        file.read_to_end(&mut bytes).expect("it is still open");
        assert!(!bytes.is_empty() && bytes.iter().all(|byte| *byte == 0), "{}", path.display());
    }
    assert_eq!(delete_everything(&dir), Err(DeleteError::NotThere { dir: dir.clone() }));
    made(&dir, None);
}

#[cfg(unix)]
#[test]
fn files_that_settings_or_links_point_to_are_erased() {
    let (parent, dir) = place();
    let settings = "[identity]\npath = \"../id\"\n[storage]\npath = \"../link\"\n";
    write(&dir.join(SETTINGS_FILE), settings);
    made(&dir, None);
    for (link, target) in [("link", "db"), ("alice/keys/intro.mailbox", "intro")] {
        let (link, target) = (parent.path().join(link), parent.path().join(target));
        fs::rename(&link, &target).expect("a file");
        symlink(target, link).expect("a link");
    }
    write(&parent.path().join("db-wal"), "private");
    write(&parent.path().join("db.txt"), "mine");
    assert_eq!(delete_everything(&dir), Ok(Deleted::default()));
    assert_eq!(names(parent.path()), [parent.path().join("db.txt")]);
}

#[cfg(unix)]
#[test]
fn foreign_files_are_left_and_reported_and_do_not_prevent_a_new_profile() {
    let (parent, dir) = place();
    made(&dir, None);
    // Both settings are mistakes, and so are both links.
    write(&dir.join(SETTINGS_FILE), "[identity]\npath = \"../a\"\n[storage]\npath = \"../b\"\n");
    let outside = ["a", "b", "c", "d/state"].map(|name| parent.path().join(name));
    let inside = ["keys/README", "notes/shopping.note", "settings.toml~", "tor/x", "window.jpg"]
        .map(|name| dir.join(name));
    let mut foreign = [&outside[..], &inside].concat();
    foreign.iter().for_each(|path| write(path, "mine"));
    symlink(parent.path().join("c"), dir.join("keys/seeds.due")).expect("a link");
    symlink(parent.path().join("d"), dir.join("tor/data")).expect("a link");

    let deleted = delete_everything(&dir).expect("a disk");
    assert!(foreign.iter().all(|path| fs::read(path).is_ok_and(|bytes| bytes == b"mine")));
    assert_eq!(names(parent.path()).len(), foreign.len() + 1, "only the marker is left besides");
    foreign[3].pop();
    foreign.sort();
    assert_eq!(deleted.foreign, foreign);
    assert_eq!(refusal(&dir, None), OpenError::NotThere { dir: dir.clone() });
    made(&dir, None);
    assert!(inside.iter().all(|path| path.exists()) && !dir.join(".deleted").exists());
}

#[test]
fn a_folder_without_a_profile_is_not_touched() {
    let (_parent, dir) = place();
    for name in ["settings.toml", "keys/id_ed25519", "identity.bin", "store.sqlite", "tor/data/x"] {
        write(&dir.join(name), "# another program's");
    }
    let before = contents(&dir);
    assert_eq!(delete_everything(&dir), Err(DeleteError::NotThere { dir: dir.clone() }));
    assert_eq!(contents(&dir), before);
}

#[test]
fn copies_that_restores_moved_aside_go_too_and_one_in_use_stops_everything() {
    let (parent, dir) = place();
    let copies = ["alice.before-restore", "alice.before-restore-2"].map(|n| parent.path().join(n));
    let others = ["alice2.before-restore", "alice.before-restored"].map(|n| parent.path().join(n));
    copies.iter().chain(&others).chain([&dir]).for_each(|dir| made(dir, None));
    assert_eq!(copies_before_restore(&dir), copies);
    let in_use = open(&copies[1], None).expect("it opens");
    let before = contents(parent.path());
    let refused = delete_everything(&dir);
    assert!(matches!(refused, Err(DeleteError::Lock(LockError::InUse { .. }))), "{refused:?}");
    assert_eq!(contents(parent.path()), before);
    drop(in_use);
    assert_eq!(delete_everything(&dir), Ok(Deleted::default()));
    assert!(!dir.exists() && copies.iter().all(|copy| !copy.exists()));
    assert!(others.iter().all(|other| open(other, None).is_ok()));
}

#[test]
fn the_keys_of_an_open_profile_are_destroyed_and_cannot_be_written_again() {
    let (parent, dir) = place();
    let copy = parent.path().join("alice.before-restore");
    made(&copy, None);
    let in_use = make(&dir, None).expect("a profile");
    assert_eq!(destroy_keys(&dir), Ok(Deleted::default()));
    for dir in [&dir, &copy] {
        assert!(!dir.join("identity.bin").exists() && dir.join(STORE_FILE).exists());
    }
    assert!(!dir.join("keys").exists() && names(&copy.join("keys")).is_empty());
    for name in ["identity.bin", "keys/intro.mailbox"] {
        assert!(files::replace(&dir.join(name), b"a key").is_err(), "{name}");
    }
    drop(in_use);
    assert!(matches!(open(&dir, None), Err(OpenError::Deleting { .. })));
    assert_eq!(delete_everything(&dir), Ok(Deleted::default()));
    assert_eq!(fs::read_dir(parent.path()).expect("a folder").count(), 0);
}

#[test]
fn destroying_keys_adds_nothing_to_a_folder_that_another_deletion_holds() {
    let (_parent, dir) = place();
    made(&dir, None);
    destroy_keys(&dir).expect("a disk");
    let _other = tortalk_sqlite::DirLock::acquire(&dir).expect("it is free");
    let count = || fs::read_dir(&dir).expect("a folder").count();
    let before = count();
    assert_eq!(destroy_keys(&dir), Ok(Deleted::default()));
    assert_eq!(count(), before);
}

#[test]
fn invalid_settings_stop_it_only_if_they_hide_a_file() {
    let (parent, dir) = place();
    made(&dir, None);
    write(&dir.join(SETTINGS_FILE), "[storage]\npath = \"../db\"\n[oops");
    fs::rename(dir.join(STORE_FILE), parent.path().join("db")).expect("a file");
    let before = contents(&dir);
    assert!(matches!(delete_everything(&dir), Err(DeleteError::Settings(_))));
    assert_eq!(contents(&dir), before);
    fs::rename(parent.path().join("db"), dir.join(STORE_FILE)).expect("a file");
    assert_eq!(delete_everything(&dir), Ok(Deleted::default()));
}

#[test]
fn a_hard_linked_backup_stays_usable_and_is_reported() {
    let (parent, dir) = place();
    made(&dir, None);
    let (identity, backup) = (dir.join("identity.bin"), parent.path().join("backup"));
    let bytes = fs::read(&identity).expect("a file");
    fs::hard_link(&identity, &backup).expect("a link");
    assert_eq!(delete_everything(&dir).expect("a disk").hard_linked, [identity]);
    assert_eq!(contents(parent.path()), [(backup, bytes)].into());
}

#[test]
fn a_running_desktop_app_keeps_its_lock() {
    let (_parent, dir) = place();
    made(&dir, None);
    ["window.lock", "window.toml"].iter().for_each(|name| write(&dir.join(name), "1"));
    let lock = fs::File::open(dir.join("window.lock")).expect("a file");
    lock.lock().expect("nobody has it");
    assert_eq!(delete_everything(&dir), Ok(Deleted::default()));
    assert_eq!(names(&dir), [dir.join("window.lock")]);
    made(&dir, None);
}
