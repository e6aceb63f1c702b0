//! Benchmarks the store against plain SQLite, in the same run and on the same disk.
//!
//! Run `cargo run --release -p tortalk-store --example store_speed`, optionally with a message
//! count after `--`. It measures:
//!
//! - committing a message and its envelope, against a loop that inserts two rows of the same sizes;
//! - opening a store of 100,000 messages, and migrating one from the first schema;
//! - building the search index in the background, against a loop that reads as many rows of the
//!   same size;
//! - searching before and after indexing, reading a page of history, finding the newest message
//!   with each of 5,000 more users, and listing a contact's pending envelopes when 10,000 are held
//!   and the contact has stored 9,900.

use std::error::Error;
use std::path::Path;
use std::time::{Duration, Instant};

use rusqlite::Connection;
use tortalk_model::limits::{SUITE_1, SUITE_1_ENC_BYTES, SUITE_1_TAG_BYTES};
use tortalk_model::{
    Envelope, EnvelopeHeader, IdentityKey, KeyId, MailboxKey, MessageId, PurgeHash, PurgeKey,
    UnixMillis,
};
use tortalk_records::{HeldEnvelope, OutgoingMessage, Purpose, Read as _, Write};
use tortalk_sqlite::{Erasure, Migration, Schema};
use tortalk_store::vault::ProfileKey;
use tortalk_store::{Rows, Store};
use tortalk_testkit::{Seeded, resident_bytes};

const COMMITS: u32 = 500;
const MESSAGES: u32 = 100_000;
const ENVELOPES: u32 = 10_000;
const PEOPLE: u32 = 5_000;
const PAGE: usize = 100;
/// Size of a sealed row of each kind.
const MESSAGE_BYTES: usize = 400;
const ENVELOPE_BYTES: usize = 1_600;

const PLAIN: Schema = Schema::new(
    "speed test",
    0x7370_6565,
    Erasure::Pages,
    &[Migration {
        number: 1,
        sql: "CREATE TABLE message (id INTEGER PRIMARY KEY, bytes BLOB NOT NULL) STRICT;
              CREATE TABLE envelope (id INTEGER PRIMARY KEY, bytes BLOB NOT NULL) STRICT;",
    }],
);

fn main() -> Result<(), Box<dyn Error>> {
    let messages = std::env::args().nth(1).map_or(Ok(MESSAGES), |count| count.parse())?;
    let dir = tempfile::tempdir()?;
    let store_path = dir.path().join("store.sqlite");
    let plain_path = dir.path().join("plain.sqlite");

    // Interleave the two, so that both see the same disk conditions.
    let mut store = Store::create(&store_path, key(), entropy())?;
    let plain = tortalk_sqlite::open(&plain_path, &PLAIN)?;
    let (mut ours, mut theirs) = (Vec::new(), Vec::new());
    for n in 0..COMMITS {
        let writes = sent(n);
        ours.push(timed(|| commit(&mut store, &writes))?);
        theirs.push(timed(|| plain_commit(&plain, n))?);
    }
    println!("message and envelope, one commit each ({COMMITS} times, p50 / p99):");
    report(&mut ours, &mut theirs);

    fill(&mut store, &plain, messages)?;
    drop(store);
    let took = timed(|| open(&store_path).map(drop))?;
    println!("opening {messages} messages: {:.1} ms", millis(took));
    to_schema_1(&store_path)?;
    let took = timed(|| open(&store_path).map(drop))?;
    println!("opening them as the first schema had them: {:.0} ms", millis(took));

    let mut store = open(&store_path)?;
    search(&store, "before they are read")?;
    let memory = || resident_bytes(std::process::id());
    let before = memory();
    let mut parts = Vec::new();
    while store.has_work() {
        parts.push(timed(|| Ok(store.work()?))?);
    }
    let grown = memory().zip(before).map(|(now, before)| now.saturating_sub(before));
    let mut ours = vec![parts.iter().sum()];
    let mut theirs = vec![timed(|| read_plain(&plain))?];
    println!("reading them all for the search, and reading as many rows:");
    report(&mut ours, &mut theirs);
    println!("  at most {:.1} ms at a time", millis(parts.into_iter().max().unwrap_or_default()));
    if let Some(grown) = grown {
        println!("  {} bytes of memory for each", grown / u64::from(messages.max(1)));
    }
    search(&store, "then")?;

    let middle = u64::from(messages / 2);
    for (which, rows) in [
        ("newest", Rows::ALL),
        ("above the middle", Rows::before(middle)),
        ("below the middle", Rows::below(middle)),
        ("stored after the middle", Rows::after(middle)),
    ] {
        let mut shown = 0;
        let (first, best) = first_and_best(|| {
            shown = store.history(Some(&person()), rows, PAGE)?.len();
            Ok(())
        })?;
        println!("page of {shown} with one contact, {which}: {first:.1} ms, then {best:.1} ms");
    }
    store.begin()?;
    for n in 0..PEOPLE {
        let contact = IdentityKey::from_bytes(bytes32(b"person", n));
        let message = OutgoingMessage { contact, ..message(messages + n) };
        store.apply(&[Write::PutOutgoing(Box::new(message))])?;
    }
    store.commit()?;
    let mut people = 0;
    let (first, best) = first_and_best(|| {
        people = store.newest()?.len();
        Ok(())
    })?;
    println!("the newest message with each of {people} people: {first:.1} ms, then {best:.1} ms");

    store.begin()?;
    for n in 0..ENVELOPES {
        let held = envelope(messages + n, Purpose::Receipt);
        let envelope_id = held.envelope.id();
        store.apply(&[Write::PutEnvelope(Box::new(held))])?;
        if n % 100 != 0 {
            store.apply(&[Write::HandedOver { peer: person(), envelope_id }])?;
        }
    }
    store.commit()?;
    let mut pending = 0;
    let took = timed(|| {
        pending = store.pending_for(&person(), None, 256)?.len();
        Ok(())
    })?;
    println!("pending for a contact, {pending} of {ENVELOPES} and more: {:.3} ms", millis(took));
    Ok(())
}

/// Inserts the messages for the later benchmarks in large commits.
fn fill(store: &mut Store, plain: &Connection, messages: u32) -> Result<(), Box<dyn Error>> {
    store.begin()?;
    plain.execute_batch("BEGIN")?;
    let mut insert = plain.prepare("INSERT INTO message (bytes) VALUES (?1)")?;
    for n in COMMITS..messages {
        store.apply(&[Write::PutOutgoing(Box::new(message(n)))])?;
        insert.execute([vec![n as u8; MESSAGE_BYTES]])?;
    }
    store.commit()?;
    plain.execute_batch("COMMIT")?;
    Ok(())
}

fn search(store: &Store, when: &str) -> Result<(), Box<dyn Error>> {
    for query in ["ten", "word nine", "w", "nowhere"] {
        let mut hits = 0;
        let took = timed(|| {
            hits = store.search(query, None, Rows::ALL, 50)?.len();
            Ok(())
        })?;
        println!("search for \"{query}\" {when}, {hits} shown: {:.1} ms", millis(took));
    }
    Ok(())
}

/// Downgrades the database to the first schema.
fn to_schema_1(path: &Path) -> Result<(), Box<dyn Error>> {
    let back = "DROP INDEX evidence_proof; DROP INDEX evidence_long;
        ALTER TABLE evidence DROP COLUMN proof; DROP TABLE proof;
        DROP INDEX outgoing_due_to; ALTER TABLE outgoing DROP COLUMN due_to;
        DROP TABLE unread; DROP INDEX envelope_here;
        DROP INDEX message_place; ALTER TABLE message DROP COLUMN place;
        PRAGMA user_version = 1";
    Ok(Connection::open(path)?.execute_batch(back)?)
}

fn open(path: &Path) -> Result<Store, Box<dyn Error>> {
    Ok(Store::open(path, key(), entropy())?)
}

fn commit(store: &mut Store, writes: &[Write]) -> Result<(), Box<dyn Error>> {
    store.begin()?;
    store.apply(writes)?;
    store.commit()?;
    Ok(())
}

fn plain_commit(plain: &Connection, n: u32) -> Result<(), Box<dyn Error>> {
    plain.execute_batch("BEGIN IMMEDIATE")?;
    for (insert, len) in [
        ("INSERT INTO message (bytes) VALUES (?1)", MESSAGE_BYTES),
        ("INSERT INTO envelope (bytes) VALUES (?1)", ENVELOPE_BYTES),
    ] {
        plain.prepare_cached(insert)?.execute([vec![n as u8; len]])?;
    }
    plain.execute_batch("COMMIT")?;
    Ok(())
}

fn read_plain(plain: &Connection) -> Result<(), Box<dyn Error>> {
    let mut read = plain.prepare("SELECT id, bytes FROM message ORDER BY id")?;
    let mut rows = read.query([])?;
    let mut bytes = 0;
    while let Some(row) = rows.next()? {
        bytes += row.get::<_, Vec<u8>>(1)?.len();
    }
    assert!(bytes > 0, "there are rows");
    Ok(())
}

fn sent(n: u32) -> Vec<Write> {
    let held = envelope(n, Purpose::Message(message(n).message_id));
    let envelope_id = Some(held.envelope.id());
    let message = OutgoingMessage { envelope_id, ..message(n) };
    vec![Write::PutOutgoing(Box::new(message)), Write::PutEnvelope(Box::new(held))]
}

fn message(n: u32) -> OutgoingMessage {
    const NUMBERS: [&str; 10] =
        ["one", "two", "three", "four", "five", "six", "seven", "eight", "nine", "ten"];
    let number = NUMBERS[n as usize % 10];
    let text = format!("Message {n} says word {number}, and then some more that people say.");
    OutgoingMessage {
        message_id: MessageId::from_bytes(bytes32(b"message", n)),
        contact: person(),
        signed: [&[0; 116], text.as_bytes()].concat(),
        signature: [1; 64],
        body_type: tortalk_seal::BodyType::TEXT,
        counter: u64::from(n),
        text,
        written_at: UnixMillis(u64::from(n)),
        envelope_id: None,
        attempts: 0,
        next_try: Some(UnixMillis(u64::from(n))),
        evidence: Vec::new(),
    }
}

fn envelope(n: u32, purpose: Purpose) -> HeldEnvelope {
    let header = EnvelopeHeader {
        suite: SUITE_1,
        mailbox: MailboxKey::from_bytes([1; 32]),
        key_id: KeyId::from_bytes([2; 8]),
        expires_at: UnixMillis(3_600_000),
        purge_hash: PurgeHash::from_bytes(bytes32(b"purge", n)),
        ext: Vec::new(),
    };
    let sealed = [3; SUITE_1_ENC_BYTES + 256 + SUITE_1_TAG_BYTES];
    HeldEnvelope {
        envelope: Envelope::build(&header, &sealed).expect("a well-formed envelope"),
        contact: person(),
        purpose,
        ttl: 2,
        stamp: vec![4; 16],
        purge_key: Some(PurgeKey::from_bytes([5; 32])),
    }
}

fn person() -> IdentityKey {
    IdentityKey::from_bytes([6; 32])
}

fn bytes32(what: &[u8], n: u32) -> [u8; 32] {
    tortalk_model::hash::labelled(what, &[&n.to_be_bytes()])
}

fn key() -> ProfileKey {
    ProfileKey::from_bytes([7; 32])
}

fn entropy() -> Box<Seeded> {
    Box::new(Seeded::new(8))
}

fn timed(run: impl FnOnce() -> Result<(), Box<dyn Error>>) -> Result<Duration, Box<dyn Error>> {
    let start = Instant::now();
    run()?;
    Ok(start.elapsed())
}

/// Returns the time in milliseconds of the first (cold) run and of the best repeat. Repeats hit the
/// page cache, and taking the best filters out noise on a busy host.
fn first_and_best(
    mut run: impl FnMut() -> Result<(), Box<dyn Error>>,
) -> Result<(f64, f64), Box<dyn Error>> {
    let first = timed(&mut run)?;
    let mut best = first;
    for _ in 0..20 {
        best = best.min(timed(&mut run)?);
    }
    Ok((millis(first), millis(best)))
}

/// Prints the timings of the store and of plain SQLite, and their ratio.
fn report(ours: &mut [Duration], theirs: &mut [Duration]) {
    ours.sort();
    theirs.sort();
    let at = |sorted: &[Duration], part: usize| sorted[(sorted.len() - 1) * part / 100];
    for (who, sorted) in [("store", &*ours), ("plain", &*theirs)] {
        let (p50, p99) = (at(sorted, 50), at(sorted, 99));
        let total: Duration = sorted.iter().sum();
        let rate = sorted.len() as f64 / total.as_secs_f64();
        println!("  {who}: {:.2} / {:.2} ms, {rate:.0} a second", millis(p50), millis(p99));
    }
    let ratio = |part| at(ours, part).as_secs_f64() / at(theirs, part).as_secs_f64();
    println!("  ratio at p50: {:.2}", ratio(50));
}

fn millis(took: Duration) -> f64 {
    took.as_secs_f64() * 1e3
}
