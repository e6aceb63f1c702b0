//! Tests of the blob service in the relay binary: options, kill -9 and a full disk.

use std::io::Read as _;

use tonic::Code;
use tortalk_rpc::blobs::{BlobRefusal, PIECE_BYTES};
use tortalk_rpc::v1;

use crate::process::{Process, init, now};
use crate::support::blobs::{BlobClient, Ended, files};
use crate::support::client::{DepositReply, SyncStream};
use crate::support::disk::Disk;
use crate::support::{DAY, EnvelopeFactory, Owner, eventually};

mod s3;
mod s3_access;
mod unreadable;

const MIB: u64 = 1024 * 1024;

/// Registers the owner's mailbox and connects.
pub(crate) async fn connect(relay: &Process, owner: &Owner) -> BlobClient {
    relay.pull(owner).await.expect("a valid proof");
    let mut client = BlobClient::connect(relay.address, relay.key, 1).await;
    client.expires = now().saturating_add(DAY);
    client
}

pub(crate) async fn assert_accepts_envelopes(relay: &Process, owner: &Owner) {
    let mut maker = EnvelopeFactory::new(now().0);
    maker.expires_at = now().saturating_add(DAY).ceil_to_hour();
    let envelope = maker.envelope(owner.mailbox());
    let mut stream = SyncStream::open(&mut relay.client().await, relay.key).await;
    stream.send(&envelope, &owner.stamp(&envelope)).await;
    assert_eq!(stream.outcomes(1).await, [(envelope.id(), DepositReply::Stored)]);
}

// req: BLB-10, BLB-19
#[tokio::test(flavor = "multi_thread")]
async fn acknowledged_pieces_and_drops_survive_kill_9() {
    const COUNT: u32 = 400;
    let (folder, owner) = (tempfile::tempdir().unwrap(), Owner::new(1));
    init(folder.path());
    let mut acknowledged = Vec::new();
    for round in 0..5 {
        let relay = Process::start(folder.path(), &[]);
        let mut client = connect(&relay, &owner).await;
        assert_eq!(client.get(2, 0..1).await, Err(Code::NotFound));
        let mut stream = client.open(&owner, 1, COUNT).await.unwrap();
        assert!(acknowledged.iter().all(|index| stream.held.contains(index)), "round {round}");
        assert_eq!(client.get(1, 0..COUNT).await.as_ref(), Ok(&stream.held));
        client.put(&owner, 2, 1, [0]).await.unwrap();
        client.drop_blob(2).await;

        let missing: Vec<_> = (0..COUNT).rev().filter(|i| !stream.held.contains(i)).collect();
        if missing.is_empty() {
            break;
        }
        stream.send_pieces(missing.clone()).await;
        let stored = stream.stored(1).await;
        relay.kill();
        acknowledged.extend(&missing[..stored as usize]);
    }
    assert!(!acknowledged.is_empty());
}

// req: BLB-08
#[tokio::test(flavor = "multi_thread")]
#[ignore = "needs root, to mount a file system"]
async fn a_full_disk_refuses_blobs_and_accepts_envelopes() {
    let disk = Disk::new("size=32m");
    let (data, owner) = (disk.path().join("relay"), Owner::new(1));
    init(&data);
    let mut relay = Process::start(&data, &[]);
    let mut client = connect(&relay, &owner).await;
    let full = Err(Ended::Refused(BlobRefusal::Full));
    // A quarter of the disk is not for blobs, and an unfinished blob reserves no space.
    assert_eq!(client.put(&owner, 1, 400, []).await, full);
    let mut running = client.open(&owner, 1, 300).await.unwrap();
    assert_eq!(client.put(&owner, 3, 100, []).await, Ok(()));
    running.send_pieces(0..20).await;
    running.stored(20).await;

    let ballast = disk.fill(8 * MIB);
    running.send_pieces(20..300).await;
    assert_eq!(running.finish().await.map(drop), full);
    assert_eq!(client.put(&owner, 2, 1, []).await, full);
    assert_accepts_envelopes(&relay, &owner).await;
    disk.fill(0);
    assert_eq!(client.get(1, 0..300).await, Ok((0..20).collect()));

    std::fs::remove_file(ballast).unwrap();
    client.put(&owner, 1, 300, 20..300).await.unwrap();
    assert_eq!(client.get(1, 0..300).await, Ok((0..300).collect()));
    // Space that the database's log takes meanwhile counts as freed.
    let free = || {
        let files = std::fs::read_dir(&data).unwrap().flatten();
        let files = files.filter_map(|file| rustix::fs::stat(file.path()).ok());
        let database: u64 = files.map(|file| file.st_blocks as u64 * 512).sum();
        rustix::fs::statvfs(&data).map(|disk| disk.f_bavail * disk.f_frsize).unwrap() + database
    };
    let before = free();
    client.drop_blob(1).await;
    // The last call may still have the file open.
    eventually("the space is free", async || free() >= before + 300 * PIECE_BYTES as u64).await;

    let (mut stderr, mut log) = (relay.stderr(), String::new());
    relay.kill();
    stderr.read_to_string(&mut log).unwrap();
    assert_eq!(log.matches("refusing attachments").count(), 1, "{log}");
}

#[tokio::test(flavor = "multi_thread")]
async fn options_set_the_limits_or_turn_the_service_off() {
    let (folder, owner) = (tempfile::tempdir().unwrap(), Owner::new(1));
    init(folder.path());
    let options = "--metrics 127.0.0.1:0 --blob-mib 3 --blob-mailbox-mib 2 --blob-days 1";
    let relay = Process::start(folder.path(), &options.split(' ').collect::<Vec<_>>());
    let mut client = connect(&relay, &owner).await;
    let limits = client.calls.get_blob_limits(v1::GetBlobLimitsRequest {}).await.unwrap();
    let expected =
        v1::GetBlobLimitsResponse { blob_pieces: 32, mailbox_pieces: 32, lifetime_s: 86_400 };
    assert_eq!(limits.into_inner(), expected);
    client.put(&owner, 1, 3, 0..2).await.unwrap();
    client.put(&owner, 2, 33, []).await.unwrap_err();
    client.get(1, 0..1).await.unwrap();
    let counters = relay.counters();
    for line in [
        "blobs 1",
        "blob_bytes 131104",
        "blob_bytes_max 17184063488",
        "blob_uploads_max 64",
        "blob_downloads_max 128",
        "blobs_created_total 1",
        "blobs_refused_total{reason=\"too_large\"} 1",
        "blob_bytes_uploaded_total 131104",
        "blob_bytes_downloaded_total 65552",
    ] {
        assert!(counters.contains(&format!("tortalk_relay_{line}\n")), "{line}: {counters}");
    }
    let upload = client.open(&owner, 3, 1).await.unwrap();
    let streams = || ["blob_uploads", "blob_downloads"].map(|name| relay.metric(name).unwrap());
    eventually("one upload is counted", async || streams() == [1.0, 0.0]).await;
    drop(upload);
    eventually("it has ended", async || streams() == [0.0, 0.0]).await;
    client.drop_blob(3).await;
    relay.kill();

    let relay = Process::start(folder.path(), &["--blob-mib", "0"]);
    let mut client = connect(&relay, &owner).await;
    assert_eq!(client.get(1, 0..1).await, Err(Code::Unimplemented));
    assert_eq!(files(folder.path()), 1);
    assert_accepts_envelopes(&relay, &owner).await;
}

#[tokio::test(flavor = "multi_thread")]
async fn unreadable_blob_storage_does_not_stop_envelopes() {
    let (folder, owner) = (tempfile::tempdir().unwrap(), Owner::new(1));
    init(folder.path());
    std::fs::write(folder.path().join("blobs"), "not a directory").unwrap();
    let relay = Process::start(folder.path(), &[]);
    assert_eq!(connect(&relay, &owner).await.get(1, 0..1).await, Err(Code::Unimplemented));
    assert_accepts_envelopes(&relay, &owner).await;
}
