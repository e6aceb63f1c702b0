//! Files that are not the profile's own are never changed or removed.

#[cfg(unix)]
use std::os::unix::fs::symlink;

use super::*;

const FOREIGN: [&str; 9] = [
    "keys/README",
    "keys/letter.erasing",
    "keys/.letter.new",
    "keys/.letter.rekey",
    "keys/sealing-copy.seed",
    "keys/old/intro.mailbox",
    "keys/left-by-a-release.erasing/letter",
    "notes/shopping.note",
    "notes/shopping.erasing",
];

fn replace_identity(dir: &Path) {
    let mut profile = open(dir, None).expect("it opens");
    let code = profile.make_recovery(&mut OsEntropy).expect("a disk");
    let next = profile.prepare_successor(&code, "", &mut OsEntropy).expect("the right code");
    let address = next.bare_address();
    profile.rotate_identity(next, &mut OsEntropy, &mut |_| {}).expect("a disk");
    drop(profile);
    assert_eq!(open(dir, None).expect("it still opens").bare_address(), address);
}

fn with_settings(dir: &Path, settings: &str) {
    fs::create_dir_all(dir).expect("a folder");
    fs::write(dir.join(SETTINGS_FILE), settings).expect("settings");
}

#[test]
fn foreign_files_folders_and_link_targets_survive() {
    let (parent, dir) = place();
    made(&dir, None);
    let mut foreign: Vec<_> = FOREIGN.iter().map(|name| dir.join(name)).collect();
    foreign.push(parent.path().join("outside"));
    for path in &foreign {
        fs::create_dir_all(path.parent().expect("a folder")).expect("a folder");
        fs::write(path, "mine").expect("a file");
    }
    // The last two have names of ours, but their target is not sealed under the profile key.
    #[cfg(unix)]
    for link in ["keys/link", "keys/link.erasing", "keys/seeds.due", ".identity.bin.rekey"] {
        symlink(parent.path().join("outside"), dir.join(link)).expect("a link");
    }
    replace_identity(&dir);
    for path in &foreign {
        assert_eq!(fs::read(path).ok(), Some(b"mine".to_vec()), "{}", path.display());
    }
}

#[test]
fn the_identity_and_the_database_may_be_in_any_folder() {
    for (identity, store) in [
        ("keys/identity.bin", "keys/store.sqlite"),
        ("keys/.identity.new", "keys/store.erasing"),
        ("../identity.bin", "../store.sqlite"),
    ] {
        let (_parent, dir) = place();
        let settings = format!("[identity]\npath = '{identity}'\n[storage]\npath = '{store}'\n");
        with_settings(&dir, &settings);
        made(&dir, None);
        replace_identity(&dir);
        let profile = open(&dir, None).expect("it opens");
        Store::open(&dir.join(store), profile.key().clone(), Box::new(OsEntropy)).expect("a store");
    }
}

#[test]
fn an_identity_under_a_reserved_name_is_refused_and_kept() {
    for name in [
        "lock",
        "creating",
        "store.sqlite-wal",
        "store.sqlite.repaired",
        ".store.sqlite.rekey",
        "keys/seeds.due",
        "keys/../keys/onion.keys.erasing",
        "keys/.intro.mailbox.new",
        "notes/0a.note",
    ] {
        let (_parent, dir) = place();
        let settings = format!("[identity]\npath = '{name}'\n");
        with_settings(&dir, &settings);
        if !name.contains("..") {
            assert!(matches!(make(&dir, None), Err(CreateError::Reserved(_))), "{name}");
        }
        with_settings(&dir, "");
        made(&dir, None);
        fs::create_dir(dir.join("notes")).expect("a folder");
        fs::rename(dir.join("identity.bin"), dir.join(name)).expect("moved");
        with_settings(&dir, &settings);
        let error = refusal(&dir, None);
        assert!(error.to_string().starts_with("settings.toml: identity.path is"), "{error}");
    }
}

#[test]
fn an_interrupted_creation_removes_only_its_own_files() {
    let (_parent, dir) = place();
    made(&dir, None);
    fs::remove_file(dir.join("identity.bin")).expect("removed");
    fs::write(dir.join(CREATING_FILE), "").expect("the marker");
    fs::write(dir.join("keys/README"), "mine").expect("a file");
    made(&dir, None);
    assert_eq!(fs::read(dir.join("keys/README")).expect("it is kept"), b"mine");
}
