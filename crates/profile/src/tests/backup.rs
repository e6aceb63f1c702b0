//! Backups and restores.

use std::collections::{BTreeMap, BTreeSet};
use std::ops::ControlFlow;

use tortalk_sqlite::SqliteError;

use super::*;
use crate::backup::{
    BackupError, BackupReader, BackupSource, Existing, FormatError, Progress, Restored, Step,
    Summary,
};

mod format;

const SECRET: &str = "for the backup";

fn carry_on(_: Progress) -> ControlFlow<()> {
    ControlFlow::Continue(())
}

/// A profile with every kind of key file and a note.
fn filled(dir: &Path, passphrase: Option<&Passphrase>) -> Profile {
    let mut profile = make(dir, passphrase).expect("a new profile");
    profile.make_recovery(&mut OsEntropy).expect("a disk");
    profile.renew_contact_secrets(NOW, &mut OsEntropy).expect("a disk");
    profile.renew_address(&mut OsEntropy).expect("a disk");
    profile.onion_keys(&mut OsEntropy).expect("a disk");
    profile.keep_note("draft", "half a thought", &mut OsEntropy).expect("a disk");
    profile
}

fn store_of(profile: &Profile) -> Store {
    Store::open(profile.store_path(), profile.key().clone(), Box::new(OsEntropy)).expect("it opens")
}

/// Everything that a backup has to preserve.
fn state(profile: &Profile) -> impl PartialEq + fmt::Debug + use<> {
    let keyring = profile.keyring(store_of(profile).store_id());
    // Mailboxes that expire together are loaded in the order of their random file names.
    let retired: BTreeSet<_> =
        keyring.retired_mailboxes.iter().map(|old| old.secret.public()).collect();
    let onion = profile.keys.onion.as_ref().map(|keys| (*keys.service, *keys.client));
    let (note, name) = (profile.note("draft"), profile.settings().user.username.clone());
    (identity_of(profile).0, keyring.store_id, keyring.recovery, retired, onion, note, name)
}

/// Backs up the profile in `dir` to `saved` beside it. `meanwhile` sees each progress report.
fn back_up_while(
    (dir, own): (&Path, Option<&Passphrase>),
    existing: Existing,
    mut meanwhile: impl FnMut(Progress) -> ControlFlow<()>,
) -> Result<Summary, BackupError> {
    let key = (&passphrase(SECRET), Argon2Cost::MIN);
    BackupSource::open(dir, own)?.write(&saved(dir), existing, key, NOW, &mut meanwhile)
}

fn back_up(dir: &Path) -> Result<Summary, BackupError> {
    back_up_while((dir, None), Existing::Keep, carry_on)
}

fn saved(dir: &Path) -> PathBuf {
    dir.with_file_name("saved")
}

fn restore(file: &Path, dir: &Path, existing: Existing) -> Result<Restored, BackupError> {
    let reader = BackupReader::open(file)?;
    let key = reader.unlock(&passphrase(SECRET))?;
    reader.restore(&key, (dir, existing), None, &mut carry_on)
}

/// The files below `dir` by their relative paths, without locks.
fn files_of(dir: &Path) -> BTreeMap<PathBuf, Vec<u8>> {
    let all = contents(dir).into_iter().filter(|(path, _)| !path.ends_with("lock"));
    all.map(|(path, bytes)| (path.strip_prefix(dir).expect("inside").to_owned(), bytes)).collect()
}

/// Returns a callback that runs `work` at the first report of `step`.
fn at(step: Step, work: impl FnOnce()) -> impl FnMut(Progress) -> ControlFlow<()> {
    let mut work = Some(work);
    move |progress| {
        work.take_if(|_| progress.step == step).into_iter().for_each(|work| work());
        ControlFlow::Continue(())
    }
}

// req: SEA-45
#[test]
fn a_profile_in_use_is_restored_with_everything_but_its_seeds() {
    let (parent, dir) = place();
    let profile = filled(&dir, None);
    let (before, in_use) = (state(&profile), store_of(&profile));
    let names: Vec<_> = files_of(&dir).into_keys().collect();
    let summary = back_up(&dir).expect("a backup");
    assert_eq!(files_of(&dir).into_keys().collect::<Vec<_>>(), names);
    drop(in_use);
    let metadata = fs::metadata(saved(&dir)).expect("a file");
    assert_eq!(metadata.len(), summary.bytes);
    #[cfg(unix)]
    assert_eq!(metadata.permissions().mode() & 0o777, 0o600);
    assert_eq!((summary.created, &*summary.name), (NOW, "Alice"));
    let bytes = fs::read(saved(&dir)).expect("a file");
    for secret in [&profile.key().as_bytes()[..], b"Alice", b"SQLite format"] {
        assert!(!contains_bytes(&bytes, secret));
    }

    let new = parent.path().join("new/computer");
    let restored = restore(&saved(&dir), &new, Existing::Keep).expect("a restore");
    assert_eq!((restored.summary, restored.aside), (summary, None));
    assert!(!new.join(".restoring").exists() && !new.join(CREATING_FILE).exists());
    let copy = open(&new, None).expect("it opens");
    assert_eq!((state(&copy), identity_of(&copy).1), (before, Vec::new()));
    // The original has never run, and so has no recorded location that could differ.
    assert!(
        store_of(&copy)
            .location()
            .expect("readable")
            .is_some_and(|recorded| { Some(recorded) != copy.location() })
    );
}

#[test]
fn the_key_in_a_backup_opens_nothing_of_the_restored_profile() {
    let (parent, dir) = place();
    let old = filled(&dir, None).key().clone();
    back_up(&dir).expect("a backup");
    for (dir, existing) in [(parent.path().join("new"), Existing::Keep), (dir, Existing::Replace)] {
        restore(&parent.path().join("saved"), &dir, existing).expect("a restore");
        let store = Store::open(&dir.join(STORE_FILE), old.clone(), Box::new(OsEntropy));
        assert!(matches!(store, Err(tortalk_store::StoreError::WrongKey { .. })));
        assert!(!key_files::KeyFiles::in_profile(&dir).opens(key_files::INTRO, &old));
        assert!(files_of(&dir).values().all(|bytes| !contains_bytes(bytes, old.as_bytes())));
    }
}

#[test]
fn a_protected_profile_is_restored_under_the_passphrase_of_the_backup() {
    let ((parent, dir), own) = (place(), passphrase("own"));
    made(&dir, Some(&own));
    let Err(BackupError::Profile(refused)) = back_up(&dir) else { panic!("it needs one") };
    assert!(matches!(*refused, OpenError::Identity { fault: IdentityFault::NeedsPassphrase, .. }));
    let summary = back_up_while((&dir, Some(&own)), Existing::Keep, carry_on).expect("a backup");
    assert!(summary.had_passphrase);
    let new = parent.path().join("new");
    restore(&saved(&dir), &new, Existing::Keep).expect("a restore");
    assert_eq!(identity_fault(&new, None), IdentityFault::NeedsPassphrase);
    assert!(open(&new, Some(&passphrase(SECRET))).is_ok());
}

#[test]
fn files_outside_the_folder_are_backed_up_and_never_written() {
    for form in ["[identity]\npath = \"PATH\"\n", "identity = { path = \"PATH\" }\n"] {
        let (parent, dir) = place();
        let (identity, store) = (parent.path().join("stick.bin"), parent.path().join("big.db"));
        let settings = form.replace("PATH", &identity.to_string_lossy().replace('\\', "/"));
        fs::create_dir(&dir).expect("a disk");
        fs::write(dir.join(SETTINGS_FILE), settings + "[storage]\npath = \"../big.db\"\n")
            .expect("a disk");
        let before = state(&filled(&dir, None));
        back_up(&dir).expect("a backup");
        for path in [&identity, &store] {
            fs::write(path, "something else").expect("a disk");
        }
        let new = parent.path().join("new");
        assert!(restore(&saved(&dir), &new, Existing::Keep).expect("a restore").paths_reset);
        assert_eq!(state(&open(&new, None).expect("it opens")), before);
        for path in [&identity, &store] {
            assert_eq!(fs::read(path).expect("a file"), b"something else");
        }
    }
}

#[test]
fn keys_that_are_renewed_during_the_copy_are_in_the_backup() {
    let (parent, dir) = place();
    let mut profile = filled(&dir, None);
    let renew = || profile.renew_contact_secrets(NOW, &mut OsEntropy).expect("a disk");
    back_up_while((&dir, None), Existing::Keep, at(Step::Copying, renew)).expect("a backup");
    let new = parent.path().join("new");
    restore(&saved(&dir), &new, Existing::Keep).expect("a restore");
    assert_eq!(state(&open(&new, None).expect("it opens")), state(&profile));

    let always = |_| {
        profile.renew_address(&mut OsEntropy).expect("a disk");
        ControlFlow::Continue(())
    };
    assert_eq!(back_up_while((&dir, None), Existing::Replace, always), Err(BackupError::TooBusy));
}

#[cfg(unix)]
#[test]
fn a_key_change_stops_the_backup_or_comes_after_its_snapshot() {
    let (parent, dir) = place();
    let before = state(&filled(&dir, None));
    let change = || {
        let profile = open(&dir, None).expect("it opens");
        profile.replace_passphrase(None, Argon2Cost::MIN, &mut OsEntropy, &mut |_| {}).expect("ok");
    };
    let stopped = back_up_while((&dir, None), Existing::Keep, at(Step::Copying, change));
    assert_eq!((stopped, saved(&dir).exists()), (Err(BackupError::KeyChanging), false));
    back_up_while((&dir, None), Existing::Keep, at(Step::Checking, change)).expect("a backup");
    let new = parent.path().join("new");
    restore(&saved(&dir), &new, Existing::Keep).expect("a restore");
    assert_eq!(state(&open(&new, None).expect("it opens")), before);
}

#[test]
fn a_half_installed_key_change_is_finished_first() {
    let (_parent, dir) = place();
    let (profile, store) = (filled(&dir, None), dir.join(STORE_FILE));
    let old = fs::read(&store).expect("a file");
    profile.replace_passphrase(None, Argon2Cost::MIN, &mut OsEntropy, &mut |_| {}).expect("ok");
    fs::rename(&store, dir.join(".store.sqlite.rekey")).expect("a disk");
    fs::write(&store, old).expect("a disk");
    let still_running = DirLock::acquire(&dir).expect("it is free");
    assert_eq!(back_up(&dir), Err(BackupError::KeyChanging));
    drop(still_running);
    assert!(back_up(&dir).is_ok());
}

#[test]
fn a_failed_backup_leaves_the_earlier_one_and_no_other_file() {
    let (parent, dir) = place();
    made(&dir, None);
    back_up(&dir).expect("a backup");
    let (before, path) = (files_of(parent.path()), saved(&dir));
    assert_eq!(back_up(&dir), Err(BackupError::BackupExists { path: path.clone() }));
    for step in [Step::Copying, Step::Checking, Step::Writing, Step::Verifying] {
        let cancel = |now: Progress| match now.step == step {
            true => ControlFlow::Break(()),
            false => ControlFlow::Continue(()),
        };
        let cancelled = back_up_while((&dir, None), Existing::Replace, cancel);
        assert_eq!(cancelled, Err(BackupError::Cancelled));
    }
    let bad_disk = || {
        let mut written = contents(parent.path()).into_iter();
        let partial = written.find(|(path, _)| path.extension().is_some_and(|e| e == "partial"));
        let (partial, mut bytes) = partial.expect("it is being written");
        bytes[200] ^= 1;
        fs::write(partial, bytes).expect("a disk");
    };
    let unverified = back_up_while((&dir, None), Existing::Replace, at(Step::Writing, bad_disk));
    assert_eq!(unverified, Err(BackupError::NotVerified { path }));
    let second = |_| {
        assert_eq!(back_up_again(&dir), Err(BackupError::Concurrent));
        ControlFlow::Break(())
    };
    assert_eq!(back_up_while((&dir, None), Existing::Replace, second), Err(BackupError::Cancelled));
    assert_eq!(files_of(parent.path()), before);

    let mut store = fs::read(dir.join(STORE_FILE)).expect("a file");
    let end = store.len();
    store[end - 4096..].fill(0xaa);
    fs::write(dir.join(STORE_FILE), store).expect("a disk");
    assert_eq!(back_up_again(&dir), Err(BackupError::DatabaseDamaged));
    assert_eq!(fs::read(saved(&dir)).ok().as_ref(), before.get(Path::new("saved")));
}

fn back_up_again(dir: &Path) -> Result<Summary, BackupError> {
    back_up_while((dir, None), Existing::Replace, carry_on)
}

#[test]
fn only_a_backup_is_ever_overwritten() {
    let (parent, dir) = place();
    made(&dir, None);
    let check = |path: &Path| BackupSource::check_target(&dir, path, Existing::Replace);
    let path = dir.join("identity.bin");
    assert_eq!(check(&path), Err(BackupError::InsideProfile { path }));
    let path = parent.path().to_owned();
    assert_eq!(check(&path), Err(BackupError::IsFolder { path }));
    let path = parent.path().join("missing");
    assert_eq!(check(&path.join("file")), Err(BackupError::NotFound { path }));
    let appears = at(Step::Writing, || fs::write(saved(&dir), "a thesis").expect("a disk"));
    let refused = back_up_while((&dir, None), Existing::Replace, appears);
    assert_eq!(refused, Err(BackupError::OtherFileExists { path: saved(&dir) }));
    assert_eq!(fs::read(saved(&dir)).expect("a file"), b"a thesis");
}

#[test]
fn an_existing_profile_is_refused_or_moved_aside_whole() {
    let (parent, dir) = place();
    let alice = state(&filled(&dir, None));
    back_up(&dir).expect("a backup");
    let other = parent.path().join("other");
    fs::create_dir(&other).expect("a disk");
    let settings = format!(
        "[identity]\npath = {:?}\n[server]\nsafety_mode = true\n",
        other.join("identity.bin")
    );
    fs::write(other.join(SETTINGS_FILE), settings).expect("a disk");
    let running = filled(&other, None);
    let (previous, before) = (state(&running), files_of(&other));
    let refused = restore(&saved(&dir), &other, Existing::Keep);
    assert_eq!(refused, Err(BackupError::ProfileExists { dir: other.clone() }));
    let Err(BackupError::Profile(in_use)) = restore(&saved(&dir), &other, Existing::Replace) else {
        panic!("it is in use")
    };
    assert!(matches!(*in_use, OpenError::Lock(LockError::InUse { .. })));
    drop(running);
    assert_eq!(files_of(&other), before);

    for name in ["other.before-restore", "other.before-restore-2"] {
        let restored = restore(&saved(&dir), &other, Existing::Replace).expect("a restore");
        assert_eq!((restored.aside, restored.safety_kept), (Some(parent.path().join(name)), true));
    }
    let now = open(&other, None).expect("it opens");
    assert_eq!((state(&now), now.settings().server.safety_mode), (alice, true));
    let aside = open(&parent.path().join("other.before-restore"), None).expect("it opens");
    assert_eq!(state(&aside), previous);
}

#[test]
fn mistyped_or_lost_settings_do_not_turn_safety_off() {
    for settings in [Some("[server]\nsafety_mode = true\n[tor]\nbridge = []\n"), None] {
        let (_parent, dir) = place();
        drop(filled(&dir, None));
        back_up(&dir).expect("a backup");
        let file = dir.join(SETTINGS_FILE);
        settings
            .map_or_else(|| fs::remove_file(&file), |text| fs::write(&file, text))
            .expect("a disk");
        assert!(restore(&saved(&dir), &dir, Existing::Replace).expect("a restore").safety_kept);
        assert!(open(&dir, None).expect("it opens").settings().server.safety_mode);
    }
}

#[test]
fn bridges_that_are_newer_than_the_backup_stay_in_use() {
    let (_parent, dir) = place();
    drop(filled(&dir, None));
    back_up(&dir).expect("a backup");
    fs::write(dir.join(SETTINGS_FILE), "[tor]\nbridges = [\"192.0.2.1:443\"]\n").expect("a disk");
    restore(&saved(&dir), &dir, Existing::Replace).expect("a restore");
    assert_eq!(open(&dir, None).expect("it opens").settings().tor.bridges, ["192.0.2.1:443"]);
}

#[test]
fn a_folder_keeps_its_settings_and_unrelated_files() {
    let (parent, dir) = place();
    made(&dir, None);
    back_up(&dir).expect("a backup");
    let new = parent.path().join("new");
    fs::create_dir(&new).expect("a disk");
    for name in [SETTINGS_FILE, "window.lock", "thesis"] {
        fs::write(new.join(name), "# mine").expect("a disk");
    }
    let refused = restore(&saved(&dir), &new, Existing::Replace);
    assert_eq!(refused, Err(BackupError::NotEmpty { dir: new.clone() }));
    fs::remove_file(new.join("thesis")).expect("a disk");
    let aside = restore(&saved(&dir), &new, Existing::Keep).expect("a restore").aside;
    for kept in [aside.expect("the settings"), new.join("window.lock")] {
        assert_eq!(fs::read(kept).expect("a file"), b"# mine");
    }
}

#[test]
fn what_a_crash_leaves_is_removed_or_restored_over() {
    let (parent, dir) = place();
    let before = state(&filled(&dir, None));
    back_up(&dir).expect("a backup");
    let new = parent.path().join("new");
    let crash_before_the_identity = || {
        restore(&saved(&dir), &new, Existing::Keep).expect("a restore");
        assert_eq!(state(&open(&new, None).expect("it opens")), before);
        fs::create_dir(new.join(".restoring")).expect("a disk");
        fs::rename(new.join("identity.bin"), new.join(".restoring/identity.bin")).expect("a disk");
        fs::write(new.join(CREATING_FILE), "").expect("a disk");
    };
    crash_before_the_identity();
    crash_before_the_identity();
    made(&new, None);
    let snapshot = new.join(".store.sqlite.backup");
    fs::create_dir(&snapshot).expect("a disk");
    fs::write(snapshot.join(STORE_FILE), "old messages").expect("a disk");
    assert_eq!(open(&new, None).expect("it opens").note("draft"), Ok(None));
    assert!(!snapshot.exists() && !new.join(".restoring").exists());
}

#[test]
fn a_failed_installation_is_undone() {
    let (parent, dir) = place();
    drop(filled(&dir, None));
    back_up(&dir).expect("a backup");
    let new = parent.path().join("new");
    fs::create_dir(&new).expect("a disk");
    fs::write(new.join(SETTINGS_FILE), "# mine").expect("a disk");
    let obstacle = || {
        fs::create_dir(new.join("notes")).expect("a disk");
        fs::write(new.join("notes/mine"), "").expect("a disk");
    };
    let reader = BackupReader::open(&saved(&dir)).expect("a backup");
    let key = reader.unlock(&passphrase(SECRET)).expect("the passphrase");
    let failed =
        reader.restore(&key, (&new, Existing::Keep), None, &mut at(Step::Checking, obstacle));
    let fault = if cfg!(windows) { SqliteError::ReadOnly } else { SqliteError::Io };
    let error = FileError::Unwritable { path: new.clone(), fault };
    assert_eq!(failed, Err(error.into()));
    let left = [("notes/mine", ""), (SETTINGS_FILE, "# mine")];
    assert_eq!(files_of(&new), left.map(|(name, text)| (name.into(), text.into())).into());
}
