use tortalk_keys::recovery::Code;

use super::*;

fn key_text(key: &SystemKey) -> Passphrase {
    passphrase(&key.to_text())
}

fn code_text(code: &Code) -> Passphrase {
    passphrase(&code.to_text())
}

fn protected(dir: &Path) -> (SystemKey, Code) {
    let (key, code) = (SystemKey::generate(&mut OsEntropy), generate_code(&mut OsEntropy));
    let new = NewProfile { dir, name: "", passphrase: None, cost: Argon2Cost::MIN, person: None };
    create_in_key_store(&new, key.clone(), &code, NOW, &mut OsEntropy).expect("a new profile");
    (key, code)
}

#[test]
fn only_the_system_key_and_the_recovery_code_open_the_profile() {
    let (_parent, dir) = place();
    let (key, code) = protected(&dir);
    assert_eq!(protection(&dir), Ok(ProtectedBy::KeyStore(key.id())));
    assert_eq!(identity_fault(&dir, None), IdentityFault::NeedsKeyStore);
    let others = [
        key_text(&SystemKey::generate(&mut OsEntropy)),
        code_text(&generate_code(&mut OsEntropy)),
        passphrase("horse"),
    ];
    for other in &others {
        assert_eq!(identity_fault(&dir, Some(other)), IdentityFault::WrongRecoveryCode);
    }
    let profile_key = open(&dir, Some(&key_text(&key))).expect("it opens").key().clone();
    let typed = passphrase(&code.to_text().to_lowercase().replace('-', " "));
    assert!(open(&dir, Some(&typed)).expect("it opens").is_own_code(&code));
    let found = SystemKey::of_profile(&dir, &typed).expect("it opens").expect("a system key");
    assert_eq!(found.to_text(), key.to_text());
    let file = fs::read(dir.join(identity_file::NAME)).expect("the file");
    for secret in [&profile_key.as_bytes()[..], key.key.as_bytes(), code.as_bytes()] {
        assert!(!contains_bytes(&file, secret));
    }
}

#[test]
fn each_change_replaces_the_profile_key_and_only_the_key_store_needs_format_2() {
    let (_parent, dir) = place();
    let version = || fs::read(dir.join(identity_file::NAME)).expect("the file")[9];
    let (key, code) = (SystemKey::generate(&mut OsEntropy), generate_code(&mut OsEntropy));
    let profile = make(&dir, None).expect("a new profile");
    let first = *profile.key().as_bytes();
    assert_eq!(version(), 1);
    profile.use_key_store(key.clone(), &code, &mut OsEntropy, &mut |_| {}).expect("a disk");
    assert_eq!(version(), 2);
    let profile = open(&dir, Some(&key_text(&key))).expect("it opens");
    let second = *profile.key().as_bytes();
    assert!(second != first && profile.is_own_code(&code));
    profile.replace_passphrase(None, Argon2Cost::MIN, &mut OsEntropy, &mut |_| {}).expect("a disk");
    assert_eq!(version(), 1);
    let profile = open(&dir, None).expect("it opens");
    assert!(*profile.key().as_bytes() != second && profile.is_own_code(&code));
}

#[test]
fn a_new_code_and_a_new_identity_each_end_the_earlier_code() {
    let (_parent, dir) = place();
    let (key, first) = protected(&dir);
    let mut profile = open(&dir, Some(&key_text(&key))).expect("it opens");
    let second = profile.make_recovery(&mut OsEntropy).expect("a disk");
    drop(profile);
    assert_eq!(identity_fault(&dir, Some(&code_text(&first))), IdentityFault::WrongRecoveryCode);

    let mut profile = open(&dir, Some(&code_text(&second))).expect("it opens");
    let next = profile.prepare_successor(&second, "", &mut OsEntropy).expect("the right code");
    let (third, new_key) = (next.code().clone(), SystemKey::generate(&mut OsEntropy));
    let next = next.with_system_key(new_key.clone());
    profile.rotate_identity(next, &mut OsEntropy, &mut |_| {}).expect("a disk");
    drop(profile);
    for old in [code_text(&second), key_text(&key)] {
        assert_eq!(identity_fault(&dir, Some(&old)), IdentityFault::WrongRecoveryCode);
    }
    for new in [code_text(&third), key_text(&new_key)] {
        assert!(open(&dir, Some(&new)).expect("it opens").is_own_code(&third));
    }
}

#[test]
fn a_change_that_fails_keeps_the_old_code_and_the_old_key() {
    let (_parent, dir) = place();
    let (key, code) = protected(&dir);
    let profile = open(&dir, Some(&key_text(&key))).expect("it opens");
    // The identity file is staged last, after the new code.
    fs::create_dir(dir.join(".identity.bin.rekey")).expect("a folder");
    let (new_key, new_code) = (SystemKey::generate(&mut OsEntropy), generate_code(&mut OsEntropy));
    let failed = profile.use_key_store(new_key, &new_code, &mut OsEntropy, &mut |_| {});
    assert!(matches!(failed, Err(PassphraseError::Write(_))), "{failed:?}");
    for old in [code_text(&code), key_text(&key)] {
        assert!(open(&dir, Some(&old)).expect("it opens").is_own_code(&code));
    }
}

#[test]
fn every_truncation_and_changed_byte_is_reported_as_damage() {
    let (_parent, dir) = place();
    protected(&dir);
    let good = fs::read(dir.join(identity_file::NAME)).expect("the file");
    for at in 10..good.len() {
        let mut changed = good.clone();
        changed[at] ^= 1;
        for bytes in [&good[..at], &changed] {
            assert_eq!(IdentityFile::parse(bytes).err(), Some(IdentityFault::Damaged), "{at}");
        }
    }
}

#[test]
fn the_entry_is_still_known_after_the_keys_are_destroyed() {
    let (_parent, dir) = place();
    let (key, _) = protected(&dir);
    destroy_keys(&dir).expect("a disk");
    assert!(protection(&dir).is_err());
    assert_eq!(system_key_to_remove(&dir), Some(key.id()));
}
