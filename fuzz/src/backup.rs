//! Backup files (docs/reference/backup-format.md).

use std::ops::ControlFlow;
use std::path::Path;
use std::sync::{Arc, LazyLock};

use argon2::{Algorithm, Argon2, Params, Version};
use tortalk_model::bytes::{Reader, Writer};
use tortalk_model::{UnixMillis, hash};
use tortalk_profile::backup::{BackupError, BackupReader, Summary};
use tortalk_profile::entropy::OsEntropy;
use tortalk_profile::{Argon2Cost, KeySet, KeyStore as _, MemoryKeyStore, Passphrase};
use tortalk_store::vault::ProfileKey;

const PASSPHRASE: &str = "fuzz";
const SALT: [u8; 16] = [7; 16];
/// The length of the header without its checksum.
const FIELDS_BYTES: usize = 63;
const CHUNK_BYTES: usize = 65_536;

/// The key of [`PASSPHRASE`] at the lowest cost.
static KEY: LazyLock<ProfileKey> = LazyLock::new(|| {
    let (params, mut key) = (Params::new(8, 1, 1, Some(32)).expect("the minimum"), [0; 32]);
    let argon2 = Argon2::new(Algorithm::Argon2id, Version::V0x13, params);
    argon2.hash_password_into(PASSPHRASE.as_bytes(), &SALT, &mut key).expect("valid lengths");
    ProfileKey::from_bytes(key)
});

/// Reads the input as a file, as a header with a valid checksum, and as an authentic payload.
///
/// Checks that an accepted payload names only files of a profile, and that its backup is refused
/// once it is cut, extended or changed at a position that the input selects.
pub fn backup(bytes: &[u8]) {
    assert!(check(bytes).is_none(), "the fuzzer has forged a backup");
    if let Some((fields, rest)) = bytes.split_at_checked(FIELDS_BYTES - 8) {
        assert!(check(&[&header(fields), rest].concat()).is_none(), "a chunk was forged");
    }
    let file = seal(bytes);
    let Some(summary) = check(&file) else { return };
    assert_eq!(summary.bytes, file.len() as u64);
    let mut payload = Reader::new(&bytes[9..]);
    while let name @ [_, ..] = payload.bytes8("name", 255).expect("it was accepted") {
        let name = str::from_utf8(name).expect("it was accepted");
        let leaf = name.strip_prefix("keys/").or_else(|| name.strip_prefix("notes/"));
        let is_plain = |leaf: &str| !leaf.contains(['/', '\\']) && !leaf.starts_with('.');
        let is_known =
            leaf.is_some_and(is_plain) || ["identity.bin", "settings.toml"].contains(&name);
        assert!(is_known && !name.ends_with(".seed"), "{name}");
        payload.bytes32("file", usize::MAX).expect("it was accepted");
    }
    let at = (summary.created.0 % summary.bytes) as usize;
    let mut changed = file.clone();
    changed[at] ^= 1;
    for wrong in [&file[..at], &changed, &[&file[..], &[0]].concat()] {
        assert!(check(wrong).is_none(), "a change at {at} was not noticed");
    }
}

/// Returns seed inputs: the payload of a new profile, and the fields of a header.
pub fn backup_seeds() -> [Vec<u8>; 2] {
    let store = Arc::new(MemoryKeyStore::default());
    KeySet::create(store.clone(), None, Argon2Cost::MIN, UnixMillis(1 << 40), &mut OsEntropy)
        .expect("memory is writable");
    let mut payload = Writer::new().u64(1 << 40).u8(0);
    for name in store.names().expect("memory is readable") {
        let file = store.read(&name, CHUNK_BYTES).ok().flatten().expect("it was listed");
        let folder = if name == "identity.bin" { "" } else { "keys/" };
        if !name.ends_with(".seed") {
            payload = payload.bytes8(format!("{folder}{name}").as_bytes()).bytes32(&file);
        }
    }
    let payload = payload.bytes8(b"notes/0a.note").bytes32(b"note");
    let payload = payload.bytes8(b"settings.toml").bytes32(b"[user]\nusername = \"Al\"\n");
    [payload.u8(0).raw(b"database").into_vec(), seal(b"payload")[8..].to_vec()]
}

/// Returns the summary of an intact backup. An error has to be one line.
fn check(file: &[u8]) -> Option<Summary> {
    let one_line = |error: BackupError| assert!(!error.to_string().contains('\n'), "{error}");
    let reader = BackupReader::new(file, Path::new("file")).map_err(one_line).ok()?;
    // Other costs are valid, but too slow for a fuzzer.
    let reader = Some(reader).filter(|reader| reader.cost() == Argon2Cost::MIN)?;
    let key = reader.unlock(&Passphrase::new(PASSPHRASE.to_owned())?).map_err(one_line).ok()?;
    reader.check(&key, &mut |_| ControlFlow::Continue(())).map_err(one_line).ok()
}

/// Adds the magic and the checksum.
fn header(fields: &[u8]) -> Vec<u8> {
    let writer = Writer::new().raw(b"torTback").raw(fields);
    let checksum = hash::labelled(b"tortalk/profile/backup-header\0", &[writer.as_slice()]);
    writer.raw(&checksum).into_vec()
}

fn seal(payload: &[u8]) -> Vec<u8> {
    let fields = Writer::new().u16(1).u8(1).u32(8).u32(1).u32(1).raw(&SALT);
    let fields = fields.raw(&KEY.tag("backup/key-check", &[])).u64(payload.len() as u64);
    let header = header(fields.as_slice());
    let mut file = header.clone();
    for (chunk, index) in payload.chunks(CHUNK_BYTES).zip(0_u64..) {
        let context = [&header[..], &index.to_be_bytes()].concat();
        file.extend(KEY.seal("backup/chunk", &context, chunk, [0; 24]));
    }
    file
}
