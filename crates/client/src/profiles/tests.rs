//! Tests with profiles in temporary directories.

use std::collections::BTreeMap;
use std::os::unix::net::UnixListener;

use tempfile::TempDir;
use tortalk_node::LockError;

use super::*;

fn passphrase(text: &str) -> Passphrase {
    Passphrase::new(text.to_owned()).expect("not empty")
}

fn made(dir: &Path, name: &str, secret: Option<&str>) {
    let secret = secret.map(passphrase);
    let cost = Argon2Cost::MIN;
    let new = NewProfile { dir, name, passphrase: secret.as_ref(), cost, person: None };
    drop(profile::create(&new, UnixMillis(1_800_000_000_000), &mut OsEntropy).expect("a profile"));
}

fn files(dir: &Path) -> BTreeMap<PathBuf, (std::time::SystemTime, u64)> {
    let entries = fs::read_dir(dir).expect("a folder").map(|entry| entry.expect("an entry"));
    let look = |entry: fs::DirEntry| {
        let metadata = entry.metadata().expect("it is there");
        (entry.path(), (metadata.modified().expect("a time"), metadata.len()))
    };
    entries.map(look).collect()
}

#[test]
fn a_slash_makes_a_path() {
    assert_eq!(folder("/x/y").ok(), Some("/x/y".into()));
    let here = std::env::current_dir().expect("there is one");
    assert_eq!(folder("./y").ok(), Some(here.join("y")));
    assert!(folder("name").is_ok_and(|path| path.ends_with("torTalk/name")));
    assert!(matches!(folder("a:b"), Err(FolderError::Name)));
}

#[test]
fn a_path_need_not_be_text_and_a_name_is() {
    use std::os::unix::ffi::OsStrExt as _;
    let latin = OsStr::from_bytes(b"/x/M\xfcller");
    assert_eq!(folder(latin).ok(), Some(latin.into()));
    assert!(matches!(folder(OsStr::from_bytes(b"M\xfcller")), Err(FolderError::Name)));
}

#[test]
fn profiles_are_found_untouched_also_while_one_is_in_use() {
    let root = TempDir::new().expect("a folder");
    let dir = |name: &str| root.path().join(name);
    assert_eq!(all_in(&dir("none")).ok(), Some(Vec::new()));
    made(&dir("work"), "Alice", Some("correct horse"));
    made(&dir("home"), "", None);
    fs::create_dir(dir("empty")).expect("a folder");
    fs::write(dir("file"), "a note").expect("a file");
    // The desktop app keeps these beside the profiles.
    let _socket = UnixListener::bind(dir("window.sock")).expect("a socket");
    fs::write(dir("window.lock"), "").expect("a file");
    let in_use = open(&dir("home"), given(None)).expect("it opens");
    let before = (files(&dir("home")), files(&dir("work")));
    let known = |name: &str, own_name: &str, needs_passphrase| ProfileInfo {
        name: name.to_owned(),
        dir: dir(name),
        own_name: own_name.to_owned(),
        needs_passphrase,
    };
    let all = all_in(root.path()).expect("a folder that can be read");
    assert_eq!(all, [known("home", "", false), known("work", "Alice", true)]);
    assert_eq!((files(&dir("home")), files(&dir("work"))), before);
    drop(in_use);
}

#[test]
fn a_profile_that_a_restore_moved_aside_is_listed_only_without_its_replacement() {
    let root = TempDir::new().expect("a folder");
    let replaced = ["home.before-restore", "home.before-restore-2"];
    let listed = ["home", "home.before-restore-party", "work.before-restore"];
    for name in replaced.iter().chain(&listed) {
        made(&root.path().join(name), "", None);
    }
    let all = all_in(root.path()).expect("a folder that can be read");
    assert_eq!(all.iter().map(|profile| &*profile.name).collect::<Vec<_>>(), listed);
}

#[test]
fn a_passphrase_is_asked_for_until_it_is_right_or_there_is_none() {
    let root = TempDir::new().expect("a folder");
    let dir = root.path().join("alice");
    made(&dir, "Alice", Some("correct horse"));
    let none = open(&dir, given(None)).map(drop);
    assert!(matches!(none, Err(OpenProfileError::NeedsPassphrase { .. })), "{none:?}");
    let wrong = open(&dir, given(Some(passphrase("correct house")))).map(drop);
    let Err(OpenProfileError::WrongPassphrase { path }) = &wrong else { panic!("{wrong:?}") };
    assert_eq!(*path, dir.join("identity.bin"));

    let mut asked = Vec::new();
    let opened = open(&dir, |time| {
        asked.push(time);
        Ok(passphrase(["correct house", "correct horse"][asked.len() - 1]))
    });
    let again = open(&dir, |_| panic!("nobody is asked while it is in use")).map(drop);
    assert!(matches!(again, Err(OpenProfileError::Open(OpenError::Lock(LockError::InUse { .. })))));
    drop(opened.expect("it opens"));
    assert_eq!(asked, [PassphraseAttempt::First, PassphraseAttempt::Again]);

    let broken = open(&dir, |_| Err(NoPassphrase::Failed("no terminal".to_owned()))).map(drop);
    assert_eq!(broken, Err(OpenProfileError::NotAsked("no terminal".to_owned())));
}

#[test]
fn names_that_windows_reserves_are_recognised() {
    for name in ["CON", "nul.work", "com1", "what?", "work.", "work "] {
        assert!(is_reserved_on_windows(name), "{name}");
    }
    for name in ["default", "conny", "com", "company", "a.b c"] {
        assert!(!is_reserved_on_windows(name), "{name}");
    }
}
