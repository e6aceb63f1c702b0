//! Searches a directory for a secret in any common encoding.

use std::collections::BTreeMap;
use std::fs;
use std::path::{Path, PathBuf};

use data_encoding::{BASE32, BASE32HEX, BASE64, BASE64URL, Encoding, HEXLOWER, HEXUPPER};

use crate::contains_bytes;

/// Returns the files that contain a secret, with its encoding. First verifies the search with a
/// canary.
pub fn search(dir: &Path, secret: &[u8]) -> Vec<(PathBuf, &'static str)> {
    plant_and_find(dir);
    find(dir, secret)
}

/// Every file below `dir` with its bytes.
pub fn contents(dir: &Path) -> BTreeMap<PathBuf, Vec<u8>> {
    let mut all = BTreeMap::new();
    let mut folders = vec![dir.to_owned()];
    while let Some(folder) = folders.pop() {
        for entry in fs::read_dir(folder).expect("a folder") {
            let path = entry.expect("an entry").path();
            if path.is_dir() {
                folders.push(path);
            } else {
                let bytes = fs::read(&path).expect("a file");
                all.insert(path, bytes);
            }
        }
    }
    all
}

/// Plants a canary in each encoding and asserts that each is found.
fn plant_and_find(dir: &Path) {
    let canary: Vec<u8> = (0..32).map(|i| i * 7 + 3).collect();
    let mut planted = Vec::new();
    for (how, alphabet) in &ENCODINGS {
        for before in 0..5 {
            let bytes = [&vec![0xa5; before], &canary[..], b"behind"].concat();
            let text = alphabet.as_ref().map(|alphabet| alphabet.encode(&bytes).into_bytes());
            let text = text.unwrap_or(bytes);
            let path = dir.join(format!("planted-{}", planted.len()));
            fs::write(&path, [b"....", &text[..], b"...."].concat()).expect("a file");
            planted.push((path, *how));
        }
    }
    let found = find(dir, &canary);
    for canary in &planted {
        assert!(found.contains(canary), "{canary:?}");
    }
    planted.into_iter().for_each(|(path, _)| fs::remove_file(path).expect("removed"));
    assert_eq!(find(dir, &canary), [], "the canary is nobody's secret");
}

fn find(dir: &Path, secret: &[u8]) -> Vec<(PathBuf, &'static str)> {
    let mut found = Vec::new();
    for (path, bytes) in contents(dir) {
        let name = path.as_os_str().as_encoded_bytes();
        for (how, alphabet) in ENCODINGS {
            let patterns = alphabet.map_or_else(|| vec![secret.to_vec()], |it| forms(&it, secret));
            let is_in = |all: &[u8]| patterns.iter().any(|pattern| contains_bytes(all, pattern));
            if is_in(&bytes) || is_in(name) {
                found.push((path.clone(), how));
            }
        }
    }
    found
}

const ENCODINGS: [(&str, Option<Encoding>); 7] = [
    ("raw", None),
    ("hex", Some(HEXLOWER)),
    ("HEX", Some(HEXUPPER)),
    ("base32", Some(BASE32)),
    ("base32hex", Some(BASE32HEX)),
    ("base64", Some(BASE64)),
    ("base64url", Some(BASE64URL)),
];

/// Returns a secret's encoded forms at every alignment, trimmed to the characters that do not
/// depend on surrounding bytes.
fn forms(alphabet: &Encoding, secret: &[u8]) -> Vec<Vec<u8>> {
    let bits = alphabet.bit_width();
    let form = |before: usize| {
        let text = alphabet.encode(&[&vec![0; before], secret, &[0; 5]].concat());
        let (start, end) = (before * 8, (before + secret.len()) * 8);
        text.as_bytes()[start.div_ceil(bits)..end / bits].to_vec()
    };
    (0..5).map(form).collect()
}
