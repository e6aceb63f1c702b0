//! Checks the column table in `docs/reference/encryption-at-rest.md` against real databases, and
//! that a key change replaces exactly the columns that depend on the key.

use std::collections::{BTreeMap, BTreeSet};
use std::ops::Range;
use std::path::Path;

use rusqlite::Connection;
use rusqlite::types::Value;
use tortalk_model::{Envelope, EnvelopeHeader, UnixMillis};
use tortalk_records::{
    Evidence, HeldEnvelope, IncomingMessage, OutgoingMessage, Placement, Purpose, Write,
};
use tortalk_seal::{Body, ReceiptKind};
use tortalk_store::vault::ProfileKey;
use tortalk_store::{Store, StoreError};
use tortalk_testkit::contains_bytes;

use crate::world::{
    HOUR, carried, contact, edit, entropy, envelope, file, incoming, key, message_id, outgoing,
    person, purge_key, request,
};

const PAGE: &str = include_str!("../../../../docs/reference/encryption-at-rest.md");
const NOW: UnixMillis = UnixMillis(500_000 * HOUR);
/// Integers in this range are times: nothing else in the test data comes near it.
const TIMES: Range<i64> = 1_700_000_000_000..1_900_000_000_000;

/// The columns that a key change keeps although they differ between profiles: the hashes of ids,
/// which have their own key, the nonces, and the names of files.
const UNCHANGED: [(&str, &str); 9] = [
    ("attachment", "name"),
    ("attachment", "tag"),
    ("message_id", "tag"),
    ("waiting_action", "target"),
    ("declined", "tag"),
    ("seen", "tag"),
    ("owed", "seen"),
    ("nonce", "bytes"),
    ("key_chain_nonce", "bytes"),
];

/// The values of each column, by table and column name.
type Columns = BTreeMap<(String, String), Vec<Value>>;

/// Storage kind of a column, in the order of the documented table.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
enum Kind {
    Sealed,
    KeyedHash,
    ClearTime,
    Clear,
}

fn other_key() -> ProfileKey {
    ProfileKey::from_bytes([0xa7; 32])
}

/// Creates a database with a value in every column.
fn fill(path: &Path, key: ProfileKey) -> Store {
    let header = EnvelopeHeader { expires_at: NOW, ..envelope(1).header().clone() };
    let held = Envelope::build(&header, envelope(1).sealed()).expect("a valid envelope");
    let (envelope_id, peer) = (held.id(), person(1));
    let receipt =
        Evidence::Receipt { kind: ReceiptKind::Read, at: NOW, proof: vec![7; 1000].into() };
    let own = HeldEnvelope { purpose: Purpose::Receipt, ..carried(2, 1) };
    let mut store = Store::create(path, key.clone(), entropy()).expect("a new database");
    store.begin().expect("a transaction");
    let timed = Body::Timed { seconds: 30, inner: Box::new(Body::Text("d".into())) };
    let waiting = IncomingMessage { received_at: NOW, ..incoming(7, 1, edit(1, "e")) };
    let writes = [
        Write::PutContact(Box::new(contact(1, "Bob"))),
        Write::PutRequest(Box::new(request(4, 2, "hello"))),
        Write::Declined { message_id: message_id(5), until: NOW },
        Write::PutOutgoing(Box::new(OutgoingMessage {
            next_try: Some(NOW),
            ..outgoing(1, 1, "a")
        })),
        Write::PutOutgoing(Box::new(outgoing(2, 1, "b"))),
        Write::AddEvidence { message_id: message_id(2), evidence: receipt },
        Write::PutIncoming(Box::new(incoming(3, 1, Body::Text("c".into())))),
        Write::PutEnvelope(Box::new(HeldEnvelope { envelope: held, ..own })),
        Write::HandedOver { peer, envelope_id },
        Write::Group(Box::new(tortalk_records::GroupWrite::Record(vec![1], vec![2]))),
        tortalk_records::DeviceWrite::Record(vec![1], vec![2]).into(),
        pooled(),
        tortalk_records::KeyChainWrite::Put(peer, Default::default()).into(),
        Write::Seen { envelope_id, until: NOW, purge_key: Some(purge_key(1)) },
        Write::Seen { envelope_id: envelope(2).id(), until: NOW, purge_key: None },
        Write::OwePurge { peer, envelope_id },
        Write::PutUnopened { envelope: Box::new(envelope(3)), until: NOW },
        Write::PutIncoming(Box::new(incoming(6, 1, timed))),
        Write::StartTimer { message_id: message_id(6), at: NOW },
        Write::PutAction { action: Box::new(waiting), targets: vec![message_id(8)] },
        Write::ApplyOwnAction { action: message_id(1), target: message_id(3) },
        Write::PutIncoming(Box::new(incoming(9, 1, file(1)))),
        Write::SetPlacement { contact: peer, placement: Placement::Pinned },
    ];
    store.apply(&writes).expect("the writes apply");
    store.commit().expect("a commit");
    drop(store);
    // Only a large conversation would set this column.
    let clearing = "UPDATE conversation SET clearing = 0";
    Connection::open(path).and_then(|db| db.execute(clearing, [])).expect("a change");
    Store::open(path, key, entropy()).expect("the same database")
}

/// Reads a closed database without its key. NULLs are left out.
fn read(path: &Path) -> Columns {
    let connection = Connection::open(path).expect("the file");
    let all = "SELECT t.name, c.name FROM sqlite_schema t, pragma_table_info(t.name) c
        WHERE t.type = 'table'";
    let mut all = connection.prepare(all).expect("a query");
    let names = all.query_map([], |row| Ok((row.get(0)?, row.get(1)?))).expect("the schema");
    let with_values = |name: rusqlite::Result<(String, String)>| {
        let (table, column) = name.expect("a column");
        let query = format!("SELECT {column} FROM {table} WHERE {column} IS NOT NULL ORDER BY 1");
        let mut query = connection.prepare(&query).expect("a query");
        let values: Vec<Value> =
            query.query_map([], |row| row.get(0)).and_then(Iterator::collect).expect("values");
        assert!(!values.is_empty(), "`fill` must put a value into {table}.{column}");
        ((table, column), values)
    };
    names.map(with_values).collect()
}

fn filled_with(key: ProfileKey) -> Columns {
    let dir = tortalk_testkit::folder_in_memory();
    let path = dir.path().join("store.sqlite");
    drop(fill(&path, key));
    read(&path)
}

/// Classifies by behaviour: a sealed column differs on each write, a keyed hash with each key.
fn observed_kinds() -> BTreeMap<(String, String), Kind> {
    let (first, again, other) = (filled_with(key()), filled_with(key()), filled_with(other_key()));
    let is_time = |value: &Value| matches!(value, Value::Integer(n) if TIMES.contains(n));
    let classify = |(name, values): (&(String, String), &Vec<Value>)| {
        let kind = if values.iter().all(|value| !again[name].contains(value)) {
            Kind::Sealed
        } else if values.iter().all(|value| !other[name].contains(value)) {
            Kind::KeyedHash
        } else if values.iter().any(is_time) {
            Kind::ClearTime
        } else {
            Kind::Clear
        };
        (name.clone(), kind)
    };
    first.iter().map(classify).collect()
}

fn documented_kinds() -> BTreeMap<(String, String), Kind> {
    let head = "| table | sealed | keyed hash | times in clear | other columns in clear |";
    let rows = PAGE.lines().skip_while(|line| *line != head).skip(2);
    let mut kinds = BTreeMap::new();
    for row in rows.take_while(|line| line.starts_with('|')) {
        let mut cells = row.split('|').skip(1);
        let table = cells.next().expect("a table").trim().trim_matches('`');
        for (cell, kind) in cells.zip([Kind::Sealed, Kind::KeyedHash, Kind::ClearTime, Kind::Clear])
        {
            for column in cell.split('`').skip(1).step_by(2) {
                let before = kinds.insert((table.to_owned(), column.to_owned()), kind);
                assert_eq!(before, None, "{table}.{column} is listed twice");
            }
        }
    }
    kinds
}

#[test]
fn the_documented_columns_match_a_real_database() {
    assert_eq!(documented_kinds(), observed_kinds());
}

/// Returns the value of a string constant in lower case. In this crate, each names rows of `meta`.
fn meta_name_in(line: &str) -> Option<String> {
    let (_, value) = line.split_once("const ")?.1.split_once(": &str = \"")?;
    let name = value.strip_suffix("\";")?;
    let is_name = name.chars().all(|c| c.is_ascii_lowercase() || " -".contains(c));
    // A prefix is followed by the row number of a person.
    is_name.then(|| if name.ends_with(' ') { format!("{name}N") } else { name.to_owned() })
}

#[test]
fn every_name_of_a_meta_row_is_documented() {
    let mut declared = BTreeSet::new();
    for entry in std::fs::read_dir(concat!(env!("CARGO_MANIFEST_DIR"), "/src")).expect("sources") {
        let path = entry.expect("an entry").path();
        if path.is_file() {
            let source = std::fs::read_to_string(path).expect("a source file");
            declared.extend(source.lines().filter_map(meta_name_in));
        }
    }
    let rows = PAGE.lines().skip_while(|line| *line != "| `meta.name` | reveals |").skip(2);
    let cells = rows.map_while(|row| row.split('|').nth(1));
    let names = cells.flat_map(|cell| cell.split('`').skip(1).step_by(2));
    assert_eq!(BTreeSet::from_iter(names.map(str::to_owned)), declared);
    for name in &filled_with(key())[&("meta".to_owned(), "name".to_owned())] {
        assert!(matches!(name, Value::Text(name) if declared.contains(name)), "{name:?}");
    }
}

#[test]
fn a_key_change_replaces_every_keyed_value_and_nothing_else() {
    let dir = tortalk_testkit::folder_in_memory();
    let (old, new) = (dir.path().join("old"), dir.path().join("new"));
    let mut reports = Vec::new();
    let mut store = fill(&old, key());
    store
        .copy_with_key(&new, other_key(), &mut |done, total| reports.push((done, total)))
        .expect("a copy");
    let store_id = store.store_id();
    drop(store);
    let total = reports[0].1;
    assert!(total > 15);
    assert_eq!(reports, [(0, total), (total, total)]);
    assert_eq!(std::fs::read_dir(dir.path()).expect("a folder").count(), 2, "no log is left");

    let (before, after, native) = (read(&old), read(&new), filled_with(other_key()));
    let file = std::fs::read(&new).expect("the copy");
    for (name, kind) in observed_kinds() {
        if UNCHANGED.contains(&(name.0.as_str(), name.1.as_str())) {
            assert_eq!(after[&name], before[&name], "{name:?}");
            continue;
        }
        if name.0 == "meta" {
            assert_eq!(after[&name].len(), before[&name].len() + 1, "the key for ids is added");
        } else if kind == Kind::Sealed {
            assert_eq!(after[&name].len(), before[&name].len(), "{name:?}");
        } else {
            assert_eq!(after[&name], native[&name], "{name:?}");
        }
        if matches!(kind, Kind::Sealed | Kind::KeyedHash) {
            for value in &before[&name] {
                let Value::Blob(bytes) = value else { panic!("{name:?} is not a blob") };
                assert!(
                    !contains_bytes(&file, &bytes[..16]),
                    "an old value of {name:?} is in the copy"
                );
            }
        }
    }
    let refused = Store::open(&new, key(), entropy()).map(drop);
    assert_eq!(refused, Err(StoreError::WrongKey { path: new.clone() }));
    assert_eq!(Store::open(&new, other_key(), entropy()).expect("it opens").store_id(), store_id);
}

#[test]
fn a_key_change_refuses_a_damaged_row_and_an_existing_target() {
    let dir = tortalk_testkit::folder_in_memory();
    let (old, new) = (dir.path().join("old"), dir.path().join("new"));
    drop(fill(&old, key()));
    let damage = "UPDATE message SET sealed = zeroblob(80) WHERE id = 2";
    Connection::open(&old).and_then(|db| db.execute(damage, [])).expect("a damaged row");
    let mut store = Store::open(&old, key(), entropy()).expect("it opens");
    let mut copy = || store.copy_with_key(&new, other_key(), &mut |_, _| {});
    assert_eq!(copy(), Err(StoreError::Damaged { table: "message", row: 2 }));
    assert_eq!(copy(), Err(StoreError::AlreadyThere { path: new.clone() }));
}

fn pooled() -> Write {
    let mut bytes = vec![0; 2048];
    bytes[0] = 1;
    let wrapper = tortalk_model::wrapper::Wrapper::parse(bytes).expect("it has the smallest size");
    let entry = tortalk_records::PoolEntry::new(wrapper.id(), *wrapper.head(), wrapper.work(), 7);
    Write::Pool(Box::new(tortalk_records::PoolWrite::Put(entry, wrapper)))
}
