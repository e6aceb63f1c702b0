//! Names of onion services (spec/tor.md, section 2).

use data_encoding::BASE32_NOPAD_NOCASE;
use sha3::{Digest as _, Sha3_256};

const SUFFIX: &str = ".onion";
const VERSION: u8 = 3;

/// The host name of the service with this Ed25519 public key, `.onion` included.
pub fn of_key(public: &[u8; 32]) -> String {
    let bytes = [&public[..], &checksum(public), &[VERSION]].concat();
    let name = BASE32_NOPAD_NOCASE.encode(&bytes).to_ascii_lowercase();
    name + SUFFIX
}

/// The key in a host name that ends in `.onion`, in upper or lower case; `None` for one that is
/// misspelt or of another version.
pub fn to_key(name: &str) -> Option<[u8; 32]> {
    let (name, suffix) = name.split_at_checked(name.len().checked_sub(SUFFIX.len())?)?;
    let bytes = BASE32_NOPAD_NOCASE.decode(name.as_bytes()).ok()?;
    let (public, rest) = bytes.split_first_chunk()?;
    let [first, second] = checksum(public);
    let is_right = rest == [first, second, VERSION] && suffix.eq_ignore_ascii_case(SUFFIX);
    is_right.then_some(*public)
}

/// One misspelt letter in 65,536 is not noticed by it.
fn checksum(public: &[u8; 32]) -> [u8; 2] {
    let hash = Sha3_256::new()
        .chain_update(b".onion checksum")
        .chain_update(public)
        .chain_update([VERSION])
        .finalize();
    [hash[0], hash[1]]
}

#[cfg(test)]
mod tests {
    use proptest::prelude::*;
    use tortalk_testkit::hex;

    use super::*;

    /// What a Tor made: its files `hostname` and `hs_ed25519_public_key`.
    const NAME: &str = "4gr4crsymoahkjlhluzxr6jjvg7m7k3ljqoywacg4wveepqidsn7zfqd.onion";
    const KEY: &str = "e1a3c1465863807525675d3378f929a9becfab6b4c1d8b0046e5aa423e081c9b";

    #[test]
    fn names_are_those_of_tor() {
        assert_eq!(of_key(&hex::array(KEY)), NAME);
        assert_eq!(to_key(NAME), Some(hex::array(KEY)));
        assert_eq!(to_key(&NAME.to_ascii_uppercase()), Some(hex::array(KEY)));
    }

    #[test]
    fn a_misspelt_name_is_refused() {
        let letters = ('a'..='z').chain('2'..='7');
        for (at, letter) in (0..56).flat_map(|at| letters.clone().map(move |letter| (at, letter))) {
            let mut name = NAME.to_owned();
            name.replace_range(at..=at, letter.encode_utf8(&mut [0; 4]));
            assert!(name == NAME || to_key(&name).is_none(), "{name}");
        }
        let bare = &NAME[..56];
        for name in ["", ".onion", "é.onion", "oné", bare, &NAME[1..], &format!("{bare}.example")]
        {
            assert_eq!(to_key(name), None, "{name}");
        }
        assert_eq!(to_key(&format!("www.{NAME}")), None);
    }

    proptest! {
        #[test]
        fn a_key_survives_its_name(key: [u8; 32]) {
            let name = of_key(&key);
            prop_assert_eq!(name.len(), 62);
            prop_assert_eq!(to_key(&name), Some(key));
        }
    }
}
