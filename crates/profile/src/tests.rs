mod backup;
mod deletion;
mod foreign_files;
mod key_change;
mod key_expiry;
mod location;
mod notes;
mod onion;
mod opened_copies;
mod passphrases;
mod recovery;
mod renewal;
mod system_key;

use std::fs;
#[cfg(unix)]
use std::os::unix::fs::PermissionsExt as _;
use std::time::Duration;

use tempfile::TempDir;
use tortalk_keys::IdentitySecret;
use tortalk_keys::card::CardKind;
use tortalk_mesh::Keyring;
use tortalk_model::limits::{DAY_KEY_LIFE, SEALING_KEY_LIFE, SEALING_KEY_ROTATION};
use tortalk_model::{KeyId, StoreId, UnixMillis};
use tortalk_sqlite::LockError;
use tortalk_store::Store;
use tortalk_testkit::secret_search::contents;
use tortalk_testkit::{Seeded, contains_bytes};

use super::sealing::Rotation;
use super::*;
use crate::entropy::OsEntropy;

const DAY: Duration = Duration::from_secs(24 * 3600);
const NOW: UnixMillis = UnixMillis(1_790_000_000_000);

fn passphrase(text: &str) -> Passphrase {
    Passphrase::new(text.to_owned()).expect("not empty")
}

/// Returns a path that does not exist yet, inside a temporary directory.
fn place() -> (TempDir, PathBuf) {
    let parent = tortalk_testkit::folder_in_memory();
    let dir = parent.path().join("alice");
    (parent, dir)
}

fn make(dir: &Path, passphrase: Option<&Passphrase>) -> Result<Profile, CreateError> {
    let new = NewProfile { dir, name: "Alice", passphrase, cost: Argon2Cost::MIN, person: None };
    create(&new, NOW, &mut OsEntropy)
}

fn made(dir: &Path, passphrase: Option<&Passphrase>) {
    drop(make(dir, passphrase).expect("a new profile"));
}

fn refusal(dir: &Path, passphrase: Option<&Passphrase>) -> OpenError {
    let before = contents(dir);
    let error = open(dir, passphrase).expect_err("a profile that does not open");
    assert_eq!(contents(dir), before, "an open that fails changes nothing");
    assert!(!error.to_string().contains('\n'), "{error}");
    error
}

fn identity_fault(dir: &Path, passphrase: Option<&Passphrase>) -> IdentityFault {
    match refusal(dir, passphrase) {
        OpenError::Identity { fault, .. } => fault,
        other => panic!("{other}"),
    }
}

fn identity_of(profile: &Profile) -> (Vec<u8>, Vec<KeyId>) {
    let keyring = profile.keyring(StoreId::from_bytes([0; 16]));
    let mut secrets = Vec::new();
    secrets.extend_from_slice(keyring.identity.seed());
    secrets.extend_from_slice(keyring.device_id.as_bytes());
    secrets.extend_from_slice(keyring.intro_mailbox.seed());
    secrets.extend_from_slice(keyring.contact_mailbox.seed());
    secrets.extend_from_slice(&keyring.deposit_key);
    secrets.extend_from_slice(&keyring.intro_read_key);
    secrets.extend_from_slice(&keyring.contact_read_key);
    (secrets, keyring.sealing.iter().map(|key| key.secret.key_id()).collect())
}

#[test]
fn a_created_profile_opens_unchanged() {
    let secret = passphrase("correct horse");
    for passphrase in [None, Some(&secret)] {
        let (_parent, dir) = place();
        let profile = make(&dir, passphrase).expect("a new profile");
        let before = identity_of(&profile);
        assert_eq!(before.1.len(), 1, "one sealing key");
        drop(profile);
        let profile = open(&dir, passphrase).expect("it opens");
        assert_eq!(identity_of(&profile), before);
        assert_eq!(profile.settings().user.username.as_deref(), Some("Alice"));
        assert!(!dir.join(CREATING_FILE).exists());
        let store = Store::open(profile.store_path(), profile.key().clone(), Box::new(OsEntropy));
        store.expect("the database is there and opens with the profile's key");
    }
}

#[test]
fn two_profiles_share_nothing() {
    let (_parent, dir) = place();
    let (_other_parent, other) = place();
    let (a, b) = (make(&dir, None).expect("one"), make(&other, None).expect("another"));
    let ((a, _), (b, _)) = (identity_of(&a), identity_of(&b));
    for (a, b) in a.chunks(8).zip(b.chunks(8)) {
        assert_ne!(a, b);
    }
}

#[cfg(unix)]
#[test]
fn everything_belongs_to_its_owner_alone() {
    let (_parent, dir) = place();
    made(&dir, None);
    let mode = |path: &Path| fs::metadata(path).expect("it is there").permissions().mode() & 0o777;
    assert_eq!(mode(&dir), 0o700);
    assert_eq!(mode(&dir.join("keys")), 0o700);
    assert_eq!(mode(&dir.join("identity.bin")), 0o600);
    for entry in fs::read_dir(dir.join("keys")).expect("keys") {
        assert_eq!(mode(&entry.expect("a key").path()), 0o600);
    }
}

#[test]
fn no_secret_is_on_disk_in_clear_under_a_passphrase() {
    let (_parent, dir) = place();
    let profile = make(&dir, Some(&passphrase("correct horse"))).expect("a new profile");
    let (secrets, _) = identity_of(&profile);
    let key = *profile.key().as_bytes();
    let files = contents(&dir);
    for secret in secrets.chunks(32).chain([&key[..]]) {
        for (path, bytes) in &files {
            assert!(!contains_bytes(bytes, secret), "{}", path.display());
        }
    }
}

#[test]
fn a_passphrase_is_asked_for_and_must_be_right() {
    let (_parent, dir) = place();
    made(&dir, Some(&passphrase("correct horse")));
    assert_eq!(identity_fault(&dir, None), IdentityFault::NeedsPassphrase);
    assert_eq!(needs_passphrase(&dir), Ok(true));
    let wrong = passphrase("correct house");
    assert_eq!(identity_fault(&dir, Some(&wrong)), IdentityFault::WrongPassphrase);
    assert!(Passphrase::new(String::new()).is_none());
}

#[test]
fn the_default_cost_works_too() {
    let (_parent, dir) = place();
    made(&dir, None);
    let new = passphrase("correct horse");
    change_passphrase(&dir, None, Some(&new), &mut OsEntropy).expect("it can be changed");
    drop(open(&dir, Some(&new)).expect("it opens"));
}

#[test]
fn a_folder_without_a_profile_is_left_alone() {
    let (parent, dir) = place();
    assert_eq!(open(&dir, None).expect_err("nothing"), OpenError::NotThere { dir: dir.clone() });
    assert!(!dir.exists());
    fs::write(parent.path().join("letter.txt"), "dear").expect("a file");
    assert!(matches!(refusal(parent.path(), None), OpenError::NotThere { .. }));
    assert!(!exists(parent.path()));
    let error = make(parent.path(), None).expect_err("a folder of something else");
    assert!(matches!(error, CreateError::NotEmpty { .. }), "{error}");
    assert_eq!(fs::read_dir(parent.path()).expect("the folder").count(), 1);
}

#[test]
fn desktop_app_files_do_not_block_creation() {
    let (_parent, dir) = place();
    fs::create_dir(&dir).expect("a folder");
    for file in ["window.lock", "window.toml"] {
        fs::write(dir.join(file), "").expect("a file");
    }
    drop(make(&dir, None).expect("a new profile"));
}

#[test]
fn one_process_at_a_time() {
    let (_parent, dir) = place();
    let first = make(&dir, None).expect("a new profile");
    assert!(matches!(
        refusal(&dir, None),
        OpenError::Lock(LockError::InUse { pid: Some(pid), .. }) if pid == std::process::id()
    ));
    drop(first);
    drop(open(&dir, None).expect("it is free again"));
}

#[test]
fn a_profile_that_is_there_is_never_made_again() {
    let (_parent, dir) = place();
    made(&dir, None);
    let before = contents(&dir);
    assert!(matches!(make(&dir, None), Err(CreateError::AlreadyThere { .. })));
    // A profile without its identity is not an empty directory either.
    fs::rename(dir.join("identity.bin"), dir.with_extension("backup")).expect("moved away");
    assert!(matches!(refusal(&dir, None), OpenError::IdentityMissing { .. }));
    assert!(matches!(make(&dir, None), Err(CreateError::Remains { .. })));
    fs::rename(dir.with_extension("backup"), dir.join("identity.bin")).expect("moved back");
    assert_eq!(contents(&dir), before);
}

#[test]
fn damage_is_distinguished_from_other_files_and_versions() {
    let (_parent, dir) = place();
    let secret = passphrase("correct horse");
    made(&dir, Some(&secret));
    let path = dir.join("identity.bin");
    let good = fs::read(&path).expect("the identity");
    let fault_of = |bytes: &[u8]| {
        fs::write(&path, bytes).expect("another identity");
        identity_fault(&dir, Some(&secret))
    };
    assert_eq!(fault_of(b"-----BEGIN KEY-----"), IdentityFault::NotIdentity);
    let mut newer = good.clone();
    newer[9] = 3;
    assert_eq!(fault_of(&newer), IdentityFault::Newer(3));
    for length in 0..good.len() {
        assert_eq!(fault_of(&good[..length]), IdentityFault::Damaged, "cut at {length}");
    }
    assert_eq!(fault_of(&[&good[..], &[0]].concat()), IdentityFault::Damaged);
    for at in 10..good.len() {
        let mut bent = good.clone();
        bent[at] ^= 0x10;
        assert_eq!(fault_of(&bent), IdentityFault::Damaged, "bent at {at}");
    }
    fs::write(&path, &good).expect("the identity again");
    drop(open(&dir, Some(&secret)).expect("it opens"));
}

/// Recomputes the checksum over modified bytes, as an attacker would.
fn with_checksum(mut bytes: Vec<u8>) -> Vec<u8> {
    let at = bytes.len() - 32;
    let checksum =
        tortalk_model::hash::labelled(b"tortalk/profile/identity-file\0", &[&bytes[..at]]);
    bytes[at..].copy_from_slice(&checksum);
    bytes
}

#[test]
fn a_file_cannot_ask_for_all_memory_and_cannot_be_bent_with_its_checksum() {
    let (_parent, dir) = place();
    let secret = passphrase("correct horse");
    made(&dir, Some(&secret));
    let path = dir.join("identity.bin");
    let good = fs::read(&path).expect("the identity");
    let fault_with = |offset: usize, value: u32| {
        let mut bytes = good.clone();
        bytes[offset..offset + 4].copy_from_slice(&value.to_be_bytes());
        fs::write(&path, with_checksum(bytes)).expect("another identity");
        identity_fault(&dir, Some(&secret))
    };
    for (offset, value) in [(11, 1 << 30), (11, 0), (15, 0), (15, 65), (19, 0), (19, 17), (19, 2)] {
        assert_eq!(fault_with(offset, value), IdentityFault::Damaged, "{value} at {offset}");
    }
    // A wrong cost within bounds looks like a wrong passphrase.
    assert_eq!(fault_with(15, 2), IdentityFault::WrongPassphrase);
    // Changing the kdf to "none" opens nothing.
    let mut bytes = good;
    bytes[10] = 0;
    fs::write(&path, with_checksum(bytes)).expect("another identity");
    assert_eq!(identity_fault(&dir, Some(&secret)), IdentityFault::Damaged);
}

#[test]
fn a_missing_or_foreign_key_is_named() {
    let (_parent, dir) = place();
    let (_other_parent, other) = place();
    let sealing = make(&dir, None).expect("a new profile").keys.sealing[0].key_id;
    made(&other, None);
    let intro = dir.join("keys").join("intro.mailbox");
    let contact = dir.join("keys").join("contact.mailbox");
    let seed = dir.join("keys").join(format!("sealing-{sealing}.seed"));
    let good = fs::read(&intro).expect("a key");

    fs::remove_file(&intro).expect("removed");
    assert_eq!(refusal(&dir, None), OpenError::KeyMissing { path: intro.clone() });
    let damaged =
        |path: &PathBuf, replaceable| OpenError::KeyDamaged { path: path.clone(), replaceable };
    fs::copy(other.join("keys").join("intro.mailbox"), &intro).expect("a foreign key");
    assert_eq!(refusal(&dir, None), damaged(&intro, false));
    // A different key of the same profile is rejected under this name too.
    fs::copy(&contact, &intro).expect("a misplaced key");
    assert_eq!(refusal(&dir, None), damaged(&intro, false));
    let mut newer = good.clone();
    newer[9] = 2;
    fs::write(&intro, newer).expect("a newer key");
    assert_eq!(refusal(&dir, None), OpenError::KeyNewer { path: intro.clone() });
    fs::write(&intro, &good[..good.len() - 1]).expect("a truncated key");
    assert_eq!(refusal(&dir, None), damaged(&intro, false));
    fs::write(&intro, &good).expect("the key again");

    let good = fs::read(&seed).expect("a seed");
    fs::write(&seed, b"").expect("an empty seed");
    assert_eq!(refusal(&dir, None), damaged(&seed, true));
    fs::write(&seed, good).expect("the seed again");
    drop(open(&dir, None).expect("it opens"));
}

// req: TOR-07
#[test]
fn no_node_runs_on_a_profile_that_does_not_say_whether_safety_is_on() {
    let (_parent, dir) = place();
    made(&dir, None);
    for said in ["safety_mod = true", "safety_mode = yes", "safety_mode = \"oui\""] {
        fs::write(dir.join("settings.toml"), format!("[server]\n{said}\n")).expect("settings");
        assert!(matches!(refusal(&dir, None), OpenError::Settings(_)), "{said}");
    }
    fs::remove_file(dir.join("settings.toml")).expect("removed");
    assert!(matches!(refusal(&dir, None), OpenError::Settings(_)), "no file says nothing");
}

#[test]
fn invalid_settings_are_reported_before_the_passphrase_is_needed() {
    let (_parent, dir) = place();
    made(&dir, Some(&passphrase("correct horse")));
    fs::write(dir.join("settings.toml"), "[network]\nmdms = true\n").expect("settings");
    assert!(matches!(refusal(&dir, None), OpenError::Settings(_)));
    // The third letter is wrong.
    let onion = "vwv6ybal4bd7szmgncyruucpgfkqahzddi37ktceo3ah7ngmcopnpyyd.onion";
    fs::write(dir.join("settings.toml"), format!("[[relays]]\nurl = \"http://{onion}\"\n"))
        .expect("settings");
    let refused = refusal(&dir, None);
    assert!(matches!(refused, OpenError::Relay(_)));
    assert!(refused.to_string().contains(&format!("{onion}:80: a character is wrong")));
    fs::remove_file(dir.join("settings.toml")).expect("removed");
    assert!(matches!(refusal(&dir, None), OpenError::Settings(_)));
}

#[test]
fn settings_that_are_there_already_stay() {
    let (_parent, dir) = place();
    fs::create_dir(&dir).expect("a folder");
    let text = "[network]\ntcp_port = 4000 # mine\n\n[identity]\npath = \"me.bin\"\n";
    fs::write(dir.join("settings.toml"), text).expect("settings");
    assert!(!exists(&dir));
    assert!(matches!(refusal(&dir, None), OpenError::NotThere { .. }));
    made(&dir, None);
    assert!(exists(&dir) && dir.join("me.bin").exists() && !dir.join("identity.bin").exists());
    let profile = open(&dir, None).expect("it opens");
    assert_eq!(profile.settings().network.tcp_port, Some(4000));
    let kept = fs::read_to_string(dir.join("settings.toml")).expect("settings");
    assert!(kept.starts_with("[network]\ntcp_port = 4000 # mine\n"), "{kept}");
}

#[test]
fn an_interrupted_creation_can_be_repeated() {
    let (_parent, dir) = place();
    made(&dir, None);
    let old = identity_of(&open(&dir, None).expect("it opens"));
    // Simulate a crash just before the identity is written.
    fs::remove_file(dir.join("identity.bin")).expect("removed");
    fs::write(dir.join("creating"), "").expect("the mark");
    fs::write(dir.join(".identity.bin.new"), "torTa").expect("half a file");
    assert!(!exists(&dir));
    assert_eq!(refusal(&dir, None), OpenError::Unfinished { dir: dir.clone() });
    made(&dir, None);
    let profile = open(&dir, None).expect("it opens");
    assert_ne!(identity_of(&profile).0, old.0);
    assert_eq!(fs::read_dir(dir.join("keys")).expect("keys").count(), 3, "no old keys");
    assert!(!dir.join(".identity.bin.new").exists());
    drop(profile);
    // Simulate a crash just after.
    fs::write(dir.join("creating"), "").expect("the mark");
    drop(open(&dir, None).expect("it is whole"));
    assert!(!dir.join("creating").exists());
}

#[test]
fn a_failed_creation_leaves_nothing() {
    let (parent, dir) = place();
    fs::write(parent.path().join("other"), "").expect("a file");
    // Configure the identity at a path where no file can be created.
    fs::create_dir(&dir).expect("a folder");
    let text = "[identity]\npath = \"../other/identity.bin\"\n";
    fs::write(dir.join("settings.toml"), text).expect("settings");
    let error = make(&dir, None).expect_err("no place for the identity");
    assert!(matches!(error, CreateError::File(_)), "{error}");
    let left: Vec<_> = contents(&dir).into_keys().collect();
    assert_eq!(left, [dir.join("lock"), dir.join("settings.toml")]);

    let long = "x".repeat(65);
    let new = NewProfile {
        dir: &parent.path().join("bob"),
        name: &long,
        passphrase: None,
        cost: Argon2Cost::MIN,
        person: None,
    };
    assert!(matches!(create(&new, NOW, &mut OsEntropy), Err(CreateError::Name(_))));
    assert!(!parent.path().join("bob").exists());
}

fn published(profile: &Profile, kind: CardKind) -> Vec<(KeyId, Duration)> {
    let keyring = profile.keyring(StoreId::from_bytes([0; 16]));
    let lives =
        |key: &tortalk_mesh::SealingKey| Duration::from_millis(key.not_after.0 - key.not_before.0);
    keyring.published(kind).into_iter().map(|key| (key.secret.key_id(), lives(key))).collect()
}

// req: SEA-38, SEA-39, SEA-42, SEA-54, SEA-55
#[test]
fn strangers_and_contacts_get_keys_of_their_own_each_week_and_contacts_one_each_day() {
    let (_parent, dir) = place();
    let mut profile = make(&dir, None).expect("a new profile");
    let mut entropy = Seeded::new(1);
    let mut rotated = |profile: &mut Profile, now| {
        let rotation = profile.rotate_if_due(now, &mut entropy).expect("a disk");
        let now = [CardKind::Intro, CardKind::Contact].map(|kind| published(profile, kind));
        (rotation != Rotation::NotDue, now)
    };
    let (_, [intro, contact]) = rotated(&mut profile, NOW);
    let (week, days) = (SEALING_KEY_LIFE, DAY_KEY_LIFE);
    assert_eq!(intro.iter().map(|(_, life)| *life).collect::<Vec<_>>(), [week]);
    assert_eq!(contact.iter().map(|(_, life)| *life).collect::<Vec<_>>(), [days, week]);
    assert!(!contact.contains(&intro[0]));
    let almost = NOW.saturating_add(DAY - Duration::from_millis(1));
    assert!(!rotated(&mut profile, NOW).0 && !rotated(&mut profile, almost).0);
    let (made, [intro_later, later]) = rotated(&mut profile, NOW.saturating_add(DAY));
    assert!(made && intro_later == intro);
    assert!(later[0] != contact[0] && later[1] == contact[1]);
    let (_, [next_intro, next]) = rotated(&mut profile, NOW.saturating_add(SEALING_KEY_ROTATION));
    assert!(next_intro != intro && next[0] != later[0] && next[1] != later[1]);
    // All of them still open envelopes, also after a restart.
    drop(profile);
    let mut profile = open(&dir, None).expect("it opens");
    assert_eq!(published(&profile, CardKind::Contact), next);
    let all = profile.keyring(StoreId::from_bytes([0; 16]));
    for (key_id, _) in intro.iter().chain(&contact).chain(&later).chain(&next) {
        assert!(all.sealing_secret(*key_id).is_some());
    }
    // A removed contact knows the contact keys.
    profile.renew_contact_secrets(NOW, &mut OsEntropy).expect("a disk");
    let renewed = published(&profile, CardKind::Contact);
    assert!(renewed.iter().all(|key| !next.contains(key)));
    assert_eq!(published(&profile, CardKind::Intro), next_intro);
}

#[test]
fn a_clock_that_is_a_year_off_destroys_nothing() {
    for wrong in [NOW.saturating_add(365 * DAY), NOW.saturating_sub(365 * DAY), UnixMillis(0)] {
        let (_parent, dir) = place();
        let first = make(&dir, None).expect("a new profile").keys.sealing[0].key_id;
        let mut newest = Vec::new();
        for now in [wrong, NOW, NOW] {
            let mut profile = open(&dir, None).expect("it opens at any time");
            profile.rotate_if_due(now, &mut OsEntropy).expect("a disk");
            let keys = profile.keyring(StoreId::from_bytes([0; 16])).sealing;
            let key = keys.last().expect("a key");
            assert!(key.not_before <= now && now < key.not_after, "the published key is valid");
            assert!(keys.iter().any(|key| key.secret.key_id() == first), "no key was lost");
            newest.push(key.secret.key_id());
        }
        assert_ne!(newest[0], newest[1]);
        assert_eq!(newest[1], newest[2], "a right clock makes no further keys");
    }
}

#[test]
fn a_backup_without_seeds_opens_and_gets_a_new_one() {
    let (_parent, dir) = place();
    made(&dir, None);
    for entry in fs::read_dir(dir.join("keys")).expect("keys") {
        let path = entry.expect("a key").path();
        if path.extension().is_some_and(|end| end == "seed") {
            fs::remove_file(path).expect("removed");
        }
    }
    let mut profile = open(&dir, None).expect("it opens");
    assert!(profile.keyring(StoreId::from_bytes([0; 16])).sealing.is_empty());
    let rotation = profile.rotate_if_due(NOW, &mut OsEntropy).expect("a disk");
    assert!(matches!(rotation, Rotation::Rotated(_)));
}

#[test]
fn a_profiles_name_is_one_plain_folder() {
    for bad in ["", ".", "..", "a/b", "a\\b", ".hidden", "c:x", "a\nb"] {
        assert_eq!(default_dir(bad), None, "{bad:?}");
    }
    if let Some(dir) = default_dir("alice") {
        assert!(dir.ends_with("torTalk/alice"));
    }
}
