//! Recovery from a lost or stolen identity.

use tortalk_keys::recovery::{Code, hash_of};
use tortalk_model::IdentityKey;
use tortalk_testkit::disk::{DiskFailure, inject_failure};

use super::*;

fn keyring(profile: &Profile) -> Keyring {
    profile.keyring(StoreId::from_bytes([0; 16]))
}

fn who(profile: &Profile) -> IdentityKey {
    keyring(profile).identity.public()
}

fn hash(code: &Code) -> Option<tortalk_model::RecoveryHash> {
    Some(hash_of(&code.secret().public()))
}

/// Rotates the identity and returns the new recovery code.
fn rotate(profile: &mut Profile, code: &Code, greeting: &str) -> Result<Code, RecoveryError> {
    let next = profile.prepare_successor(code, greeting, &mut OsEntropy)?;
    let own = next.code().clone();
    profile.rotate_identity(next, &mut OsEntropy, &mut |_| {}).map(|()| own)
}

#[test]
fn the_code_is_in_no_file_and_its_hash_in_every_card() {
    let (_parent, dir) = place();
    let mut profile = make(&dir, None).expect("a new profile");
    assert!(!profile.has_recovery());
    let code = profile.make_recovery(&mut OsEntropy).expect("a disk");
    drop(profile);
    let profile = open(&dir, None).expect("it opens");
    assert_eq!(keyring(&profile).recovery.hash, hash(&code));
    assert!(profile.is_own_code(&code) && !profile.is_own_code(&Code::from_bytes([1; 16])));
    let seed = *code.secret().seed();
    let key = profile.key().clone();
    for (path, bytes) in contents(&dir) {
        let name = path.file_name().and_then(|name| name.to_str()).unwrap_or_default().to_owned();
        // Also search the plaintext, which anyone with the directory can decrypt.
        let opened = key_files::open(&bytes, &name, &key).unwrap_or_default();
        for secret in [&code.as_bytes()[..], &seed] {
            assert!(!contains_bytes(&bytes, secret) && !contains_bytes(&opened, secret), "{name}");
        }
    }
}

#[test]
fn identity_rotation_leaves_nothing_of_the_old_identity() {
    let (_parent, dir) = place();
    let secret = passphrase("horse");
    let mut profile = make(&dir, Some(&secret)).expect("a new profile");
    let (first, wrong) = (keyring(&profile), Code::from_bytes([1; 16]));
    let none = rotate(&mut profile, &wrong, "").map(drop);
    assert_eq!(none, Err(RecoveryError::None));
    let paper = profile.make_recovery(&mut OsEntropy).expect("a disk");
    profile.renew_contact_secrets(NOW, &mut OsEntropy).expect("a disk");
    profile.onion_keys(&mut OsEntropy).expect("a disk");
    let before = contents(&dir);
    let other = rotate(&mut profile, &wrong, "").map(drop);
    assert_eq!(other, Err(RecoveryError::OtherCode));
    let long = rotate(&mut profile, &paper, &"x".repeat(1025)).map(drop);
    assert_eq!(long, Err(RecoveryError::LongGreeting(1025)));
    assert_eq!(contents(&dir), before);

    let next = rotate(&mut profile, &paper, "It is me").expect("a disk");
    let now = keyring(&profile);
    drop(profile);
    let mut profile = open(&dir, Some(&secret)).expect("it opens with the same passphrase");
    let again = keyring(&profile);
    assert_eq!(again.identity.public(), now.identity.public());
    assert_eq!(again.contact_mailbox.public(), now.contact_mailbox.public());
    assert_eq!((again.deposit_key, again.recovery.clone()), (now.deposit_key, now.recovery));
    assert_ne!(again.identity.public(), first.identity.public());
    assert_ne!(again.intro_mailbox.public(), first.intro_mailbox.public());
    assert_ne!(again.contact_mailbox.public(), first.contact_mailbox.public());
    assert_ne!(again.contact_read_key, first.contact_read_key);
    assert_ne!(again.intro_read_key, first.intro_read_key);
    assert!(again.retired_mailboxes.is_empty() && again.sealing.is_empty());
    assert_eq!((again.recovery.hash, again.recovery.greeting.as_str()), (hash(&next), "It is me"));
    let [statement] = again.recovery.earlier[..] else { panic!("one move") };
    assert_eq!(statement.identity, first.identity.public());
    assert!(statement.is_signed_by(&hash(&paper).expect("a hash")));
    assert!(matches!(profile.rotate_if_due(NOW, &mut OsEntropy), Ok(Rotation::Rotated(_))));
    let mut names: Vec<_> = contents(&dir.join("keys")).into_keys().collect();
    names.retain(|name| name.extension().is_none_or(|end| end != "seed"));
    assert_eq!(names.len(), 3, "two mailboxes and what is known: {names:?}");
}

#[test]
#[ignore = "needs strace"]
fn a_failed_sync_while_moving_leaves_the_old_identity_or_the_new_one() {
    let (mut unchanged, mut unfinished) = (0, 0);
    for syncs in 0..200 {
        let (_parent, dir) = place();
        let mut profile = make(&dir, None).expect("a new profile");
        let paper = profile.make_recovery(&mut OsEntropy).expect("a disk");
        let (old, old_key) = (who(&profile), profile.key().clone());
        let disk = inject_failure(DiskFailure::SyncsLeft(syncs));
        let moved = rotate(&mut profile, &paper, "");
        drop((disk, profile));
        assert!(!KeyFiles::in_profile(&dir).opens(key_files::ROTATION, &old_key));
        let found = open(&dir, None).expect("it opens");
        let (now, keys) = (who(&found), keyring(&found));
        if matches!(moved, Err(RecoveryError::Unchanged(_))) {
            assert_eq!((now, keys.sealing.len()), (old, 1));
            assert!(found.is_own_code(&paper));
            unchanged += 1;
            continue;
        }
        assert_ne!(now, old);
        assert_ne!(found.key().as_bytes(), old_key.as_bytes());
        assert_eq!((keys.recovery.earlier.len(), keys.sealing.len()), (1, 0));
        drop(found);
        assert!(!dir.join("keys/moving.person").exists());
        let again = open(&dir, None).expect("it opens");
        assert_eq!(who(&again), now);
        assert_eq!(keyring(&again).contact_mailbox.public(), keys.contact_mailbox.public());
        if moved.is_ok() {
            break;
        }
        unfinished += 1;
    }
    assert!(unchanged > 10 && unfinished > 10, "{unchanged}, {unfinished}");
    assert!(unchanged + unfinished < 200, "it never succeeded");
}

/// Released versions wrote `moving.person` under the old key, and failed permanently on a
/// subdirectory of `keys/`.
#[test]
fn a_move_that_a_released_version_left_unfinished_is_completed_with_a_new_key() {
    let (_parent, dir) = place();
    let profile = make(&dir, None).expect("a new profile");
    let old_key = profile.key().clone();
    // Layout, the new secrets and recovery hash, no earlier identity and no greeting.
    let moving = [&[1][..], &[9; 232], &[0; 3]].concat();
    profile
        .keys
        .files
        .write(key_files::ROTATION, &moving, &old_key, &mut OsEntropy)
        .expect("a disk");
    fs::create_dir(dir.join("keys/mine.erasing")).expect("a subfolder");
    drop(profile);
    let profile = open(&dir, None).expect("it opens");
    assert_eq!(who(&profile), IdentitySecret::from_seed([9; 32]).public());
    assert_ne!(profile.key().as_bytes(), old_key.as_bytes());
}

#[test]
fn the_recovery_sheet_suffices_to_claim_succession() {
    let (_parent, dir) = place();
    let mut profile = make(&dir, None).expect("a new profile");
    let lost = |seed| IdentitySecret::from_seed([seed; 32]).public();
    let paper = Code::from_bytes([7; 16]);
    let itself = profile.claim_succession(who(&profile), &paper, &mut OsEntropy);
    assert_eq!(itself, Err(RecoveryError::Itself));
    assert!(!profile.has_recovery(), "nobody was shown a code");
    let wrong = Code::from_bytes([8; 16]);
    let own = profile.claim_succession(lost(7), &wrong, &mut OsEntropy).expect("a disk");
    let own = own.expect("there was none");
    // The user has found the right recovery sheet.
    assert_eq!(profile.claim_succession(lost(7), &paper, &mut OsEntropy), Ok(None));
    let another = profile.claim_succession(lost(8), &paper, &mut OsEntropy);
    assert_eq!(another, Err(RecoveryError::ComesAfterAnother));
    drop(profile);
    let known = keyring(&open(&dir, None).expect("it opens")).recovery;
    assert_eq!((known.hash, known.earlier.len()), (hash(&own), 1));
    assert_eq!(known.earlier[0].identity, lost(7));
    assert!(known.earlier[0].is_signed_by(&hash(&paper).expect("a hash")));
}
