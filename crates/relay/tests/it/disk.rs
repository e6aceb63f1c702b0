//! Tests for the relay's disk usage and its behaviour on a full disk.

use std::fs;
use std::io::Read as _;
use std::path::Path;
use std::sync::Arc;
use std::sync::atomic::{AtomicBool, Ordering};
use std::time::Duration;

use rustix::process::Signal;
use tortalk_model::Envelope;
use tortalk_relay::engine::Batch;
use tortalk_relay::rules::config::Quotas;
use tortalk_relay::rules::sync::{Incoming, Outcome};
use tortalk_relay::store::sqlite::STORE_FILE;
use tortalk_relay::store::{Backend as _, Reader as _, Writer};
use tortalk_rpc::DepositRefusal;

use crate::contract::{at, register, sqlite};
use crate::process::{Process, init, now, run, text};
use crate::segments::segment_files;
use crate::support::client::{
    DepositReply, PullStream, SyncStream, deposit, fetch, register as prove,
};
use crate::support::disk::Disk;
use crate::support::{DAY, EnvelopeFactory, Options, Owner, START, TestRelay};

const MIB: u64 = 1024 * 1024;
/// A plaintext size of 4 KiB.
const BUCKET: usize = 4_096;

fn size(folder: &Path, suffix: &str) -> u64 {
    fs::metadata(folder.join(format!("{STORE_FILE}{suffix}"))).map_or(0, |file| file.len())
}

/// Deposits `count` envelopes and acknowledges them in one transaction.
fn pass_through(writer: &mut dyn Writer, owner: &Owner, maker: &mut EnvelopeFactory, count: usize) {
    at(writer, START, |batch| {
        for _ in 0..count {
            let envelope = maker.of_bucket(owner.mailbox(), BUCKET);
            let incoming = Incoming { stamp: owner.stamp(&envelope), envelope };
            assert_eq!(batch.deposit(&incoming), Ok(Outcome::Stored));
        }
        // Clamped to the issued sequence numbers.
        batch.acknowledge(&owner.mailbox(), u64::MAX).expect("no fault");
    });
}

// req: RLY-65
#[test]
fn new_envelopes_reuse_acknowledged_space() {
    let folder = tempfile::tempdir().expect("a folder");
    let backend = sqlite(&folder);
    let (owner, mut maker) = (Owner::new(1), EnvelopeFactory::new(1));
    let mut writer = backend.writer().expect("a store");
    register(&mut writer, &owner, START);
    for _ in 0..40 {
        pass_through(&mut writer, &owner, &mut maker, 500);
    }
    drop(writer);
    // 100 MiB have passed through, at most 3 MiB at a time; 7,168 tombstones remain.
    let file = size(folder.path(), "");
    let segments = segment_files(folder.path()).into_iter().map(fs::metadata);
    let segments: u64 = segments.map(|file| file.expect("our own file").len()).sum();
    assert!(file < 12 * MIB && segments < 36 * MIB, "{file} and {segments} bytes");
}

// req: RLY-65
#[test]
fn the_wal_is_bounded_despite_continuous_readers() {
    let folder = tempfile::tempdir().expect("a folder");
    let backend = sqlite(&folder);
    let (owner, mut maker) = (Owner::new(1), EnvelopeFactory::new(1));
    let mut writer = backend.writer().expect("a store");
    register(&mut writer, &owner, START);
    let path = folder.path().join(STORE_FILE);
    let is_over = AtomicBool::new(false);
    let longest = std::thread::scope(|scope| {
        scope.spawn(|| {
            let reader = || rusqlite::Connection::open(&path).expect("a store");
            let look = |reader: &rusqlite::Connection| {
                reader.execute_batch("BEGIN; SELECT count(*) FROM relay").expect("no fault");
            };
            let mut readers = [reader(), reader()];
            look(&readers[0]);
            while !is_over.load(Ordering::Relaxed) {
                // The next read starts before the previous one ends.
                look(&readers[1]);
                readers[0].execute_batch("COMMIT").expect("no fault");
                readers.swap(0, 1);
                std::thread::sleep(Duration::from_millis(1));
            }
        });
        let mut longest = 0;
        for _ in 0..200 {
            pass_through(&mut writer, &owner, &mut maker, 200);
            writer.checkpoint().expect("no fault");
            longest = longest.max(size(folder.path(), "-wal"));
        }
        is_over.store(true, Ordering::Relaxed);
        longest
    });
    assert!(longest < 80 * MIB, "{} MiB", longest / MIB);
}

/// Deposits envelopes until one is refused, and returns the number stored.
async fn deposit_until_full(test: &TestRelay, owner: &Owner, maker: &mut EnvelopeFactory) -> usize {
    let mut client = test.client().await;
    let mut stream = SyncStream::open(&mut client, test.key).await;
    let mut stored = 0;
    loop {
        for _ in 0..50 {
            let envelope = maker.of_bucket(owner.mailbox(), BUCKET);
            stream.send(&envelope, &owner.stamp(&envelope)).await;
        }
        let mut is_full = false;
        for (_, said) in stream.outcomes(50).await {
            match said {
                // An envelope after a refused one may fit again.
                DepositReply::Stored => stored += 1,
                DepositReply::Refused(DepositRefusal::Busy) => is_full = true,
                other => panic!("{other:?}"),
            }
        }
        if is_full {
            return stored;
        }
    }
}

/// Fetches and acknowledges `count` envelopes.
async fn fetch_and_acknowledge(test: &TestRelay, owner: &Owner, count: usize) {
    let mut client = test.client().await;
    let mut stream = PullStream::open(test, &mut client, owner).await;
    let mut left = count;
    while left > 0 {
        let some = stream.envelopes(left.min(50)).await;
        stream.ack(some.last().expect("at least one").0).await;
        left -= some.len();
    }
    // Envelopes sent beyond those remain stored.
    stream.requests = None;
    stream.end().await.expect("an end in order");
}

// req: RLY-77
#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
#[ignore = "needs root, to mount a file system"]
async fn a_relay_that_has_filled_its_disk_frees_itself() {
    let disk = Disk::new("size=48m");
    let folder = Arc::new(tempfile::tempdir_in(disk.path()).expect("a folder"));
    let edit = |config: &mut tortalk_relay::rules::config::Config| {
        config.quotas.mailbox_bytes = 1024 * MIB;
    };
    let options = |folder| Options { folder: Some(folder), edit: Some(edit), ..Options::default() };
    let test = TestRelay::with(options(folder)).await;
    let (owner, mut maker) = (Owner::new(1), EnvelopeFactory::new(1));
    prove(&test, &owner).await;
    let foreign = disk.path().join("foreign");
    fs::write(&foreign, vec![1; 2 * MIB as usize]).expect("room");
    let first = deposit_until_full(&test, &owner, &mut maker).await;
    assert!(first > 2_000, "only {first} fit in");

    // With a little room again, the relay must not wait for its next refusal.
    fs::remove_file(foreign).expect("our own file");
    fetch_and_acknowledge(&test, &owner, first * 9 / 10).await;
    test.relay().sweep().await;
    let second = deposit_until_full(&test, &owner, &mut maker).await;
    assert!(second > first / 2, "{second} after {first}");

    // A restart changes none of this.
    let test = TestRelay::with(options(test.stop().await)).await;
    let held = first - first * 9 / 10 + second;
    fetch_and_acknowledge(&test, &owner, held / 2).await;
    test.relay().sweep().await;
    let third = deposit_until_full(&test, &owner, &mut maker).await;
    assert!(third > held / 4, "{third} after {held}");
    fetch(&test, &owner, held - held / 2 + third).await;
    drop(test.stop().await);
}

// req: RLY-77
#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
#[ignore = "needs root, to mount a file system"]
async fn where_others_fill_the_disk_owners_are_served_and_nothing_new_is_taken() {
    let disk = Disk::new("size=32m");
    let folder = Arc::new(tempfile::tempdir_in(disk.path()).expect("a folder"));
    let test = TestRelay::with(Options { folder: Some(folder), ..Options::default() }).await;
    let (owner, mut maker) = (Owner::new(1), EnvelopeFactory::new(1));
    prove(&test, &owner).await;
    let stamped = |envelope: Envelope| {
        let stamp = owner.stamp(&envelope);
        (envelope, stamp)
    };
    let some: Vec<_> =
        (0..500).map(|_| stamped(maker.of_bucket(owner.mailbox(), BUCKET))).collect();
    assert!(deposit(&test, &some).await.iter().all(|(_, said)| *said == DepositReply::Stored));
    // The relay notices the disk filling up and sets space aside while there is still room.
    disk.fill(3 * MIB);
    test.relay().sweep().await;
    let ballast = disk.fill(0);
    let one = [stamped(maker.envelope(owner.mailbox()))];
    let busy = DepositReply::Refused(DepositRefusal::Busy);
    assert_eq!(deposit(&test, &one).await[0].1, busy);
    fetch_and_acknowledge(&test, &owner, 250).await;
    fs::remove_file(ballast).expect("our own file");
    assert_eq!(deposit(&test, &one).await[0].1, DepositReply::Stored);
    fetch(&test, &owner, 251).await;
    drop(test.stop().await);
}

// req: RLY-65
#[test]
fn a_file_that_is_as_large_as_it_may_be_takes_nothing_in() {
    let folder = tempfile::tempdir().expect("a folder");
    let backend = sqlite(&folder);
    let (owner, mut maker) = (Owner::new(1), EnvelopeFactory::new(1));
    let mut writer = backend.writer().expect("a store");
    register(&mut writer, &owner, START);
    let quotas = Quotas { total_bytes: MIB, ..Quotas::default() };
    let mut left = |total_bytes| {
        let group = writer.group().expect("a group");
        let quotas = Quotas { total_bytes, ..quotas };
        let batch = Batch::new(group, START, quotas).expect("a batch");
        batch.room().allowed
    };
    let (before, more) = (left(MIB), left(2 * MIB));
    assert_eq!(more, before + MIB);
    at(&mut writer, START, |batch| {
        for _ in 0..500 {
            assert_eq!(batch.deposit(&maker.stamped(&owner)), Ok(Outcome::Stored));
        }
    });
    let mut reader = backend.reader().expect("a store");
    assert_eq!(reader.waiting(), Ok(500));
    let group = writer.group().expect("a group");
    let mut batch = Batch::new(group, START, quotas).expect("a batch");
    let after = batch.room().allowed;
    assert!(after < before - 500 * 1_481, "{after} of {before}");
    assert_eq!(batch.deposit(&maker.stamped(&owner)), Ok(Outcome::Stored));
    // As if no capacity were left.
    batch.refuse_new_data();
    let busy = Ok(Outcome::Refused(DepositRefusal::Busy));
    assert_eq!(batch.deposit(&maker.stamped(&owner)), busy);
}

#[tokio::test]
#[ignore = "slow: it waits 10 s for fifty refusals"]
async fn a_full_disk_is_one_line_in_the_log() {
    let disk = Disk::new("size=32m");
    let data = disk.path().join("relay");
    init(&data);
    let mut process = Process::start(&data, &[]);
    let owner = Owner::new(1);
    let pull = process.pull(&owner).await.expect("opened");
    disk.fill(0);
    let mut maker = EnvelopeFactory::new(1);
    maker.expires_at = now().saturating_add(DAY).ceil_to_hour();
    let mut client = process.client().await;
    let mut stream = SyncStream::open(&mut client, process.key).await;
    for _ in 0..50 {
        let envelope = maker.of_bucket(owner.mailbox(), BUCKET);
        stream.send(&envelope, &owner.stamp(&envelope)).await;
        let busy = DepositReply::Refused(DepositRefusal::Busy);
        assert_eq!(stream.outcomes(1).await, [(envelope.id(), busy)]);
    }
    drop((pull, client, stream));
    process.signal(Signal::TERM);
    let mut log = String::new();
    process.stderr().read_to_string(&mut log).expect("it ends");
    process.kill();
    let said: Vec<&str> = log.lines().filter(|line| line.contains("disk is")).collect();
    assert_eq!(said.len(), 1, "{log}");
    assert!(said[0].contains("the disk is nearly full: refusing new messages"), "{log}");
}

#[test]
#[ignore = "needs root, to mount a file system"]
fn a_key_is_made_whole_or_not_at_all() {
    let disk = Disk::new("size=1m");
    let data = disk.path().join("relay");
    let ballast = disk.fill(0);
    let output = run(&["init", "--data", data.to_str().expect("UTF-8")]);
    let said = text(&output.stderr);
    assert_eq!(output.status.code(), Some(1), "{said}");
    assert!(said.ends_with("the disk is full: free some space and try again\n"), "{said}");
    fs::remove_file(ballast).expect("our own file");
    init(&data);
}
