//! Changing the profile key.

#[cfg(unix)]
use std::io::{Read as _, Seek as _};
#[cfg(unix)]
use std::os::unix::fs::symlink;

use data_encoding::HEXLOWER;
use tortalk_store::StoreError;
use tortalk_testkit::disk::{DiskFailure, inject_failure};

use super::*;

const DRAFT: &str = "half a thought";

/// A profile with every kind of key file, a note and a row in the database.
fn filled(dir: &Path, passphrase: Option<&Passphrase>) -> Profile {
    let mut profile = make(dir, passphrase).expect("a new profile");
    profile.make_recovery(&mut OsEntropy).expect("a disk");
    profile.renew_contact_secrets(NOW, &mut OsEntropy).expect("a disk");
    profile.renew_address(&mut OsEntropy).expect("a disk");
    profile.onion_keys(&mut OsEntropy).expect("a disk");
    profile.keep_note("draft", DRAFT, &mut OsEntropy).expect("a disk");
    profile
}

fn store_of(profile: &Profile) -> Store {
    let store = Store::open(profile.store_path(), profile.key().clone(), Box::new(OsEntropy));
    store.expect("the database opens with the profile key")
}

/// Everything that a key change has to preserve.
fn state(profile: &Profile) -> impl PartialEq + fmt::Debug + use<> {
    let keyring = profile.keyring(store_of(profile).store_id());
    let retired: Vec<_> = keyring.retired_mailboxes.iter().map(|old| old.secret.public()).collect();
    let onion = profile.keys.onion.as_ref().map(|keys| (*keys.service, *keys.client));
    let note = profile.note("draft");
    (identity_of(profile), keyring.store_id, keyring.recovery, retired, onion, note)
}

fn change(profile: Profile, new: Option<&Passphrase>) -> Result<(), PassphraseError> {
    profile.replace_passphrase(new, Argon2Cost::MIN, &mut OsEntropy, &mut |_| {})
}

fn names(dir: &Path) -> Vec<PathBuf> {
    contents(dir).into_keys().collect()
}

/// Asserts that no file of the profile opens with `old`.
fn assert_nothing_opens(dir: &Path, old: &ProfileKey) {
    let keys = KeyFiles::in_profile(dir);
    for name in keys.names().expect("a folder") {
        assert!(!keys.opens(&name, old), "{name}");
    }
    assert_eq!(Notes::in_profile(dir).read("draft", old).ok().flatten(), None);
    let store = Store::open(&dir.join(STORE_FILE), old.clone(), Box::new(OsEntropy));
    assert!(matches!(store, Err(StoreError::WrongKey { .. })));
    for (path, bytes) in contents(dir) {
        assert!(!contains_bytes(&bytes, old.as_bytes()), "{}", path.display());
    }
}

#[test]
fn each_passphrase_change_replaces_the_key_and_keeps_all_data() {
    let (_parent, dir) = place();
    let expected = state(&filled(&dir, None));
    let files = names(&dir);
    let (first, second) = (passphrase("first"), passphrase("second"));
    for (old, new) in [(None, Some(&first)), (Some(&first), Some(&second)), (Some(&second), None)] {
        let profile = open(&dir, old).expect("the old passphrase applies");
        let old_key = profile.key().clone();
        change(profile, new).expect("a disk");
        assert_nothing_opens(&dir, &old_key);
        assert_eq!(names(&dir), files);
        if old.is_some() && new.is_some() {
            assert_eq!(identity_fault(&dir, old), IdentityFault::WrongPassphrase);
        }
        assert_eq!(state(&open(&dir, new).expect("the new passphrase applies")), expected);
    }
}

#[test]
#[ignore = "needs strace"]
fn a_failed_sync_at_any_step_leaves_the_old_passphrase_or_the_new_one() {
    let (old, new) = (passphrase("old"), passphrase("new"));
    let (mut unchanged, mut unfinished) = (0, 0);
    for syncs in 0..200 {
        let (_parent, dir) = place();
        let profile = filled(&dir, Some(&old));
        let (expected, files, old_key) = (state(&profile), names(&dir), profile.key().clone());
        let disk = inject_failure(DiskFailure::SyncsLeft(syncs));
        let outcome = change(profile, Some(&new));
        drop(disk);
        let applies = match &outcome {
            Ok(()) | Err(PassphraseError::Unfinished(_)) => &new,
            Err(_) => &old,
        };
        let profile = open(&dir, Some(applies)).expect("the reported passphrase applies");
        assert_eq!(state(&profile), expected, "after {syncs} syncs");
        assert_eq!(names(&dir), files, "after {syncs} syncs");
        match outcome {
            Ok(()) => break,
            Err(PassphraseError::Unfinished(_)) => {
                unfinished += 1;
                assert_nothing_opens(&dir, &old_key);
            }
            Err(_) => unchanged += 1,
        }
    }
    assert!(unchanged > 20 && unfinished > 10, "{unchanged}, {unfinished}");
    assert!(unchanged + unfinished < 200, "it never succeeded");
}

#[cfg(unix)]
#[test]
fn replaced_files_are_overwritten() {
    let (_parent, dir) = place();
    let profile = filled(&dir, None);
    let mut sealed = names(&dir);
    sealed.retain(|path| !path.ends_with("lock") && !path.ends_with(SETTINGS_FILE));
    let mut handles: Vec<_> =
        sealed.iter().map(|path| fs::File::open(path).expect("a file")).collect();
    change(profile, Some(&passphrase("new"))).expect("a disk");
    for (path, handle) in sealed.iter().zip(&mut handles) {
        let mut bytes = Vec::new();
        handle.rewind().and_then(|()| handle.read_to_end(&mut bytes)).expect("the old blocks");
        assert!(!bytes.is_empty() && bytes.iter().all(|byte| *byte == 0), "{}", path.display());
    }
}

#[test]
fn a_hard_linked_backup_still_opens() {
    let (parent, dir) = place();
    let profile = filled(&dir, None);
    let (expected, backup) = (state(&profile), parent.path().join("backup"));
    for path in names(&dir).into_iter().filter(|path| !path.ends_with("lock")) {
        let link = backup.join(path.strip_prefix(&dir).expect("in the profile"));
        fs::create_dir_all(link.parent().expect("a folder")).expect("a folder");
        fs::hard_link(&path, link).expect("a second name");
    }
    change(profile, Some(&passphrase("new"))).expect("a disk");
    assert_eq!(state(&open(&backup, None).expect("the backup opens")), expected);
}

#[cfg(unix)]
#[test]
fn symbolic_links_stay_and_their_targets_are_re_encrypted() {
    let (parent, dir) = place();
    let expected = state(&filled(&dir, None));
    let linked = ["identity.bin", "store.sqlite", "keys/contact.mailbox", "notes"];
    for (number, name) in linked.iter().enumerate() {
        let elsewhere = parent.path().join(number.to_string());
        fs::rename(dir.join(name), &elsewhere).expect("moved");
        symlink(&elsewhere, dir.join(name)).expect("a link");
    }
    let profile = open(&dir, None).expect("it opens");
    let old_key = profile.key().clone();
    change(profile, None).expect("a disk");
    assert!(linked.iter().all(|name| dir.join(name).is_symlink()));
    assert_nothing_opens(&dir, &old_key);
    assert_eq!(state(&open(&dir, None).expect("it opens")), expected);
}

#[test]
fn a_passphrase_change_neither_fakes_nor_hides_a_restore() {
    for was_restored in [false, true] {
        let (_parent, dir) = place();
        let profile = filled(&dir, None);
        let recorded = if was_restored { vec![1] } else { profile.location().expect("a place") };
        let mut store = store_of(&profile);
        store.begin().and_then(|()| store.put_location(&recorded)).expect("a write");
        store.commit().expect("a commit");
        drop(store);
        change(profile, None).expect("a disk");
        let profile = open(&dir, None).expect("it opens");
        let recorded = store_of(&profile).location().expect("a row");
        assert_eq!(recorded != profile.location(), was_restored);
    }
}

#[test]
fn a_missing_database_is_reported_and_changes_nothing() {
    let (parent, dir) = place();
    let profile = filled(&dir, None);
    let path = dir.join(STORE_FILE);
    fs::rename(&path, parent.path().join("unmounted")).expect("moved");
    let before = names(&dir);
    let error = change(profile, Some(&passphrase("new")));
    assert_eq!(error, Err(OpenError::Store(StoreError::NotThere { path }).into()));
    assert_eq!((names(&dir), needs_passphrase(&dir)), (before, Ok(false)));
}

#[test]
fn a_note_of_version_1_survives_key_changes() {
    let (_parent, dir) = place();
    let profile = filled(&dir, None);
    let name = format!("{}.note", HEXLOWER.encode(&profile.key().tag("notes", b"old")));
    let sealed = profile.key().seal("notes", b"old", b"from a release", [1; 24]);
    fs::write(dir.join("notes").join(name), [b"torTnote\0\x01", &sealed[..]].concat())
        .expect("a note");
    change(profile, None).expect("a disk");
    change(open(&dir, None).expect("it opens"), None).expect("a disk");

    let profile = open(&dir, None).expect("it opens");
    assert_eq!(profile.note("old"), Ok(Some("from a release".to_owned())));
    assert_eq!(profile.note("other"), Ok(None));
    profile.keep_note("old", "rewritten", &mut OsEntropy).expect("a disk");
    assert_eq!(profile.note("old"), Ok(Some("rewritten".to_owned())));
    assert_eq!(names(&dir.join("notes")).len(), 2);
    for name in ["old", "draft"] {
        profile.keep_note(name, "", &mut OsEntropy).expect("a disk");
    }
    assert!(names(&dir.join("notes")).is_empty());
}

#[test]
#[expect(deprecated, reason = "released programs call it")]
fn set_passphrase_changes_the_key_at_the_next_open() {
    let (_parent, dir) = place();
    let (profile, new) = (filled(&dir, None), passphrase("new"));
    let (expected, files, old_key) = (state(&profile), names(&dir), profile.key().clone());
    profile.set_passphrase(Some(&new), Argon2Cost::MIN, &mut OsEntropy).expect("a disk");
    drop(profile);
    assert_eq!(state(&open(&dir, Some(&new)).expect("it opens")), expected);
    assert_nothing_opens(&dir, &old_key);
    assert_eq!((names(&dir), needs_passphrase(&dir)), (files, Ok(true)));
}

#[test]
#[expect(deprecated, reason = "released programs call it")]
fn a_scheduled_key_change_runs_on_an_open_profile() {
    let (_parent, dir) = place();
    let (mut profile, new) = (filled(&dir, None), passphrase("new"));
    let old_key = profile.key().clone();
    profile.set_passphrase(Some(&new), Argon2Cost::MIN, &mut OsEntropy).expect("a disk");
    profile.change_key_if_due().expect("a disk");
    assert_nothing_opens(&dir, &old_key);
    assert_eq!(needs_passphrase(&dir), Ok(true));
}
