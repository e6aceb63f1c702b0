//! The file format, with an encoder and a decoder that follow docs/reference/backup-format.md.

use tortalk_model::bytes::{Reader, Writer};
use tortalk_model::hash;

use super::*;

const HEADER: usize = 95;
const CHUNK: usize = 65_536;
const SEALED_CHUNK: usize = CHUNK + 40;

/// The payload of a backup.
struct Payload {
    files: Vec<(String, Vec<u8>)>,
    database: Vec<u8>,
}

fn key_of(file: &[u8]) -> ProfileKey {
    Argon2Cost::MIN.derive(SECRET, file[23..].first_chunk().expect("a salt"))
}

fn context(file: &[u8], index: usize) -> Vec<u8> {
    [&file[..HEADER], &(index as u64).to_be_bytes()].concat()
}

/// Overwrites a field of the header, and updates the checksum.
fn with_field(file: &[u8], at: usize, value: &[u8]) -> Vec<u8> {
    let mut file = file.to_vec();
    file[at..at + value.len()].copy_from_slice(value);
    let checksum = hash::labelled(b"tortalk/profile/backup-header\0", &[&file[..63]]);
    file[63..HEADER].copy_from_slice(&checksum);
    file
}

fn decode(file: &[u8]) -> Payload {
    let key = key_of(file);
    assert_eq!(key.tag("backup/key-check", &[]), file[39..55]);
    let open = |(index, chunk)| key.open("backup/chunk", &context(file, index), chunk);
    let chunks = file[HEADER..].chunks(SEALED_CHUNK).enumerate().map(open);
    let payload = chunks.collect::<Result<Vec<_>, _>>().expect("authentic").concat();
    let mut reader = Reader::new(&payload);
    assert_eq!((reader.u64("created"), reader.u8("had passphrase")), (Ok(NOW.0), Ok(0)));
    let mut files = Vec::new();
    while let name @ [_, ..] = reader.bytes8("name", 255).expect("a name") {
        let bytes = reader.bytes32("file", usize::MAX).expect("a file").to_vec();
        files.push((String::from_utf8(name.to_vec()).expect("text"), bytes));
    }
    Payload { files, database: reader.rest().to_vec() }
}

/// Encrypts a payload with the salt of `like`.
fn encode(like: &[u8], payload: &Payload) -> Vec<u8> {
    let mut writer = Writer::new().u64(NOW.0).u8(0);
    for (name, bytes) in &payload.files {
        writer = writer.bytes8(name.as_bytes()).bytes32(bytes);
    }
    let payload = writer.u8(0).raw(&payload.database).into_vec();
    let mut file = with_field(&like[..HEADER], 55, &(payload.len() as u64).to_be_bytes());
    for (index, chunk) in payload.chunks(CHUNK).enumerate() {
        let sealed = key_of(like).seal("backup/chunk", &context(&file, index), chunk, [9; 24]);
        file.extend(sealed);
    }
    file
}

/// Returns two backups of one profile, each of more than three chunks.
fn two_backups() -> [Vec<u8>; 2] {
    let (_parent, dir) = place();
    filled(&dir, None).keep_note("long", &"a".repeat(2 * CHUNK), &mut OsEntropy).expect("a disk");
    [(); 2].map(|()| {
        back_up_again(&dir).expect("a backup");
        fs::read(saved(&dir)).expect("a file")
    })
}

/// Restores `file` and returns the fault, asserting that a failure leaves no file at all.
fn fault(file: &[u8]) -> Option<FormatError> {
    let (parent, dir) = place();
    fs::write(saved(&dir), file).expect("a disk");
    let error = restore(&saved(&dir), &dir, Existing::Keep).err()?;
    assert_eq!(fs::read_dir(parent.path()).expect("a folder").count(), 1, "{error}");
    let BackupError::Format { fault, .. } = error else { panic!("{error}") };
    Some(fault)
}

#[test]
fn any_change_of_the_file_is_named() {
    let [file, other] = two_backups();
    let chunk = |index: usize| HEADER + index * SEALED_CHUNK;
    let flipped = |at: usize| [&file[..at], &[file[at] ^ 1], &file[at + 1..]].concat();
    let (first, second) = (&file[chunk(0)..chunk(1)], &file[chunk(1)..chunk(2)]);
    let shortened = with_field(&file[..chunk(3)], 55, &(3 * CHUNK as u64).to_be_bytes());
    let mut damaged = vec![
        [&file[..HEADER], second, first, &file[chunk(2)..]].concat(),
        [&file[..chunk(1)], first, &file[chunk(2)..]].concat(),
        [&file[..chunk(1)], &other[chunk(1)..chunk(2)], &file[chunk(2)..]].concat(),
        [&file[..], &[0]].concat(),
        shortened,
        // Costs that would exhaust memory or time, and a length that would overflow.
        with_field(&file, 11, &u32::MAX.to_be_bytes()),
        with_field(&file, 15, &u32::MAX.to_be_bytes()),
        with_field(&file, 19, &0_u32.to_be_bytes()),
        with_field(&file, 55, &u64::MAX.to_be_bytes()),
    ];
    damaged.extend((8..HEADER).chain([HEADER, chunk(2) - 1, file.len() - 1]).map(flipped));
    for (case, file) in damaged.iter().enumerate() {
        assert_eq!(fault(file), Some(FormatError::Damaged), "case {case}");
    }
    for length in [0, 5, HEADER - 1, HEADER, chunk(1), chunk(3), file.len() - 1] {
        assert_eq!(fault(&file[..length]), Some(FormatError::Truncated), "{length}");
    }
    assert_eq!(fault(&with_field(&file, 8, &[0, 3, 7])), Some(FormatError::Newer));
    assert_eq!(fault(&with_field(&file, 23, &[!file[23]])), Some(FormatError::WrongPassphrase));
    assert_eq!(fault(b"Dear diary"), Some(FormatError::NotBackup));
    assert_eq!(fault(b"\x1f\x8b\x08\0"), Some(FormatError::Archive));

    // A stream has no length that could be checked in advance.
    let reader = BackupReader::new(&file[..chunk(3)], Path::new("pipe")).expect("a header");
    let key = reader.unlock(&passphrase(SECRET)).expect("the passphrase");
    let truncated = BackupError::Format { path: "pipe".into(), fault: FormatError::Truncated };
    assert_eq!(reader.check(&key, &mut carry_on), Err(truncated));
}

#[test]
fn an_authentic_backup_may_hold_only_the_files_of_a_profile() {
    let [file, _] = two_backups();
    let changed = |change: &dyn Fn(&mut Payload)| {
        let mut payload = decode(&file);
        change(&mut payload);
        fault(&encode(&file, &payload))
    };
    assert_eq!(changed(&|_| {}), None);
    for name in [
        "../outside",
        "keys/../../outside",
        "notes/../keys/intro.mailbox",
        "/settings.toml",
        "tor/torrc.more",
        "keys/sealing-0011223344556677.seed",
        "store.sqlite-wal",
        "settings.toml",
    ] {
        let added = changed(&|payload| payload.files.push((name.to_owned(), Vec::new())));
        assert_eq!(added, Some(FormatError::Damaged), "{name}");
    }
    let large = |count: usize, length: usize| {
        let note = move |number| (format!("notes/{number:x}.note"), vec![0; length]);
        changed(&|payload| payload.files.extend((0..count).map(note)))
    };
    assert_eq!([large(1, 300_000), large(130, 262_144)], [Some(FormatError::Damaged); 2]);
    let without_key = changed(&|payload| payload.files.retain(|(name, _)| !name.contains("intro")));
    assert_eq!(without_key, Some(FormatError::Damaged));
    assert_eq!(changed(&|payload| payload.database.truncate(8192)), Some(FormatError::Damaged));
}

#[test]
fn files_of_a_newer_version_are_reported_as_such() {
    let [file, _] = two_backups();
    let changes: [fn(&mut Payload); 3] = [
        // The schema version, the version of a key file, and an unknown setting.
        |payload| payload.database[62] = 1,
        |payload| payload.files[1].1[9] = 9,
        |payload| payload.files.last_mut().expect("the settings").1.extend(b"\n[groups]\non = 1\n"),
    ];
    for change in changes {
        let mut payload = decode(&file);
        change(&mut payload);
        assert_eq!(fault(&encode(&file, &payload)), Some(FormatError::Newer));
    }
}

#[test]
fn attachments_precede_the_database_in_version_2() {
    let [file, _] = two_backups();
    let entry = |marker: u8, name: u8, length: u64| {
        Writer::new().u8(marker).raw(&[name; 16]).u64(length).raw(b"abc").into_vec()
    };
    let with_entries = |entries: &[Vec<u8>]| {
        let mut payload = decode(&file);
        payload.database = [&entries.concat()[..], &[0], &payload.database].concat();
        encode(&with_field(&file, 8, &[0, 2]), &payload)
    };
    let (_parent, dir) = place();
    fs::write(saved(&dir), with_entries(&[entry(1, 0xaa, 3), entry(2, 0xbb, 3)])).expect("a disk");
    restore(&saved(&dir), &dir, Existing::Keep).expect("a valid backup");
    let name = tortalk_records::StorageName([0xaa; 16]);
    assert_eq!(crate::attachments::list(&dir).expect("a folder"), [name]);
    assert_eq!(fs::read(crate::attachments::path(&dir, name)).expect("a file"), b"abc");

    for entries in
        [&[entry(3, 1, 3)][..], &[entry(1, 1, u64::MAX)], &[entry(1, 1, 3), entry(1, 1, 3)]]
    {
        assert_eq!(fault(&with_entries(entries)), Some(FormatError::Damaged));
    }
}
