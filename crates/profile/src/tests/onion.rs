//! The keys for onion services.

use super::*;

fn keys_of(profile: &mut Profile) -> [[u8; 32]; 2] {
    let keys = profile.onion_keys(&mut OsEntropy).expect("a disk");
    [*keys.service, *keys.client]
}

// req: TOR-45
#[test]
fn keys_for_onion_services_are_made_once_and_sealed() {
    let (_parent, dir) = place();
    let file = dir.join("keys").join("onion.keys");
    let mut profile = make(&dir, None).expect("a new profile");
    assert!(!file.exists(), "nobody has needed them");
    let first = keys_of(&mut profile);
    assert!(first[0] != first[1]);
    assert_eq!(keys_of(&mut profile), first);
    profile.renew_contact_secrets(NOW, &mut OsEntropy).expect("a disk");
    drop(profile);
    let bytes = fs::read(&file).expect("a file");
    for key in &first {
        assert!(!contains_bytes(&bytes, key), "not in clear");
    }
    let mut profile = open(&dir, None).expect("it opens");
    assert_eq!(keys_of(&mut profile), first, "removing a contact changes neither");
    drop(profile);

    fs::write(&file, &bytes[..bytes.len() - 1]).expect("a truncated key");
    let damaged = OpenError::KeyDamaged { path: file.clone(), replaceable: true };
    assert_eq!(refusal(&dir, None), damaged);
    fs::remove_file(&file).expect("removed");
    let mut profile = open(&dir, None).expect("it opens");
    let other = keys_of(&mut profile);
    assert!(other[0] != first[0] && other[1] != first[1]);
}
