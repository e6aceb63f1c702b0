//! Passphrases in different Unicode forms.

use super::*;
use crate::identity_file::{self, IdentityFile, Protection};

const COMPOSED: &str = "d\u{e9}j\u{e0} \u{d55c}";
const DECOMPOSED: &str = "de\u{301}ja\u{300} \u{1112}\u{1161}\u{11ab}";
const MIXED: &str = "d\u{e9}ja\u{300} \u{d55c}";

/// Protects a profile as versions up to 0.1.1 did: with the bytes that were typed.
fn made_without_normalising(dir: &Path, typed: &str) {
    let profile = make(dir, None).expect("a new profile");
    let (cost, salt) = (Argon2Cost::MIN, [5; 16]);
    let protection = Protection::Passphrase { cost, salt, wrapping_key: cost.derive(typed, &salt) };
    let file = IdentityFile::new(profile.key(), &profile.keys.secrets, &protection, &mut OsEntropy);
    fs::write(dir.join(identity_file::NAME), file.to_bytes()).expect("a disk");
}

#[test]
fn a_new_passphrase_opens_in_every_form() {
    for set in [COMPOSED, DECOMPOSED, MIXED] {
        let (_parent, dir) = place();
        made(&dir, Some(&passphrase(set)));
        for typed in [COMPOSED, DECOMPOSED, MIXED] {
            assert!(open(&dir, Some(&passphrase(typed))).is_ok(), "{set:?} {typed:?}");
        }
        let without_accents = passphrase("deja \u{d55c}");
        assert_eq!(identity_fault(&dir, Some(&without_accents)), IdentityFault::WrongPassphrase);
    }
}

#[test]
fn a_passphrase_of_an_earlier_version_keeps_working() {
    let all = [COMPOSED, DECOMPOSED, MIXED];
    for (set, forms) in [(COMPOSED, &all[..]), (DECOMPOSED, &all[..]), (MIXED, &all[2..])] {
        let (_parent, dir) = place();
        made_without_normalising(&dir, set);
        for typed in forms {
            assert!(open(&dir, Some(&passphrase(typed))).is_ok(), "{set:?} {typed:?}");
        }
    }
}
