//! Tests of the blob service: uploading, downloading, dropping and expiry.

use std::sync::Arc;
use std::time::{Duration, Instant};

use tonic::Code;
use tortalk_model::{RelayKey, UnixMillis};
use tortalk_relay::blobs::BLOBS_FOLDER;
use tortalk_rpc::blobs::{
    BlobOpen, BlobRefusal, DropHash, PIECE_BYTES, Piece, PutStep, WriteToken,
};
use tortalk_rpc::v1;

use crate::support::blobs::{BlobClient, Ended, files, piece};
use crate::support::client::register;
use crate::support::{
    ClientRoute, DAY, HOUR, Options, Owner, START, TEST_TIMEOUT, TestClock, TestRelay,
};

/// Returns a relay with one registered mailbox.
pub(crate) async fn start(options: Options) -> (TestRelay, BlobClient, Owner) {
    let (test, owner) = (TestRelay::with(options).await, Owner::new(1));
    register(&test, &owner).await;
    let client = BlobClient::of(&test).await;
    (test, client, owner)
}

/// Stops a relay and starts it again, `later` after the start of the test.
pub(crate) async fn restart(test: TestRelay, later: Duration) -> (TestRelay, BlobClient) {
    let (folder, clock) = (Some(test.stop().await), TestClock::default());
    clock.advance(later);
    let test = TestRelay::with(Options { folder, clock, ..Options::default() }).await;
    let client = BlobClient::of(&test).await;
    (test, client)
}

/// Waits until the relay's own sweep has left this many files.
pub(crate) async fn wait_for_files(test: &TestRelay, count: usize) {
    let started = Instant::now();
    while files(test.folder.path()) != count {
        assert!(started.elapsed() < TEST_TIMEOUT, "{} files", files(test.folder.path()));
        tokio::time::sleep(Duration::from_millis(20)).await;
    }
}

// req: BLB-16, BLB-17
#[tokio::test]
async fn the_wanted_pieces_that_are_held_come_back_in_order() {
    for way in ClientRoute::ALL {
        let (_test, mut client, owner) = start(Options { way, ..Options::default() }).await;
        client.put(&owner, 1, 20, [19, 3, 0, 8, 7]).await.unwrap();
        assert_eq!(client.get(1, 0..u32::MAX).await, Ok(vec![0, 3, 7, 8, 19]));
        assert_eq!(client.get(1, 3..8).await, Ok(vec![3, 7]));
        assert_eq!(client.get(1, 9..19).await, Ok(vec![]));
        assert_eq!(client.get(2, 0..1).await, Err(Code::NotFound));
    }
}

// req: BLB-06, BLB-11, BLB-32
#[tokio::test]
async fn an_upload_resumes_and_never_overwrites() {
    let (test, mut client, owner) = start(Options::default()).await;
    let mut stream = client.open(&owner, 1, 4).await.unwrap();
    let expires = stream.expires;
    stream.send_pieces([2, 0]).await;
    stream.stored(2).await;
    drop((stream, client));

    let (test, mut client) = restart(test, HOUR).await;
    client.expires = START.saturating_add(DAY * 12);
    let conflict = Some(Ended::Refused(BlobRefusal::Conflict));
    assert_eq!(client.open(&owner, 1, 5).await.err(), conflict);
    let mut other = client.describe(&owner, 1, 4);
    other.drop_hash = DropHash::from_bytes([9; 32]);
    other.stamp = other.compute_stamp(&test.key, &owner.deposit_key);
    assert_eq!(client.open_with(PutStep::Open(other)).await.err(), conflict);

    let stream = client.open(&owner, 1, 4).await.unwrap();
    assert_eq!((&stream.held, stream.expires), (&vec![0, 2], expires));
    stream.send_pieces([1]).await;
    for index in [1, 2] {
        stream.send(PutStep::Piece(Piece::new(index, vec![7; PIECE_BYTES].into()).unwrap())).await;
    }
    assert_eq!(stream.finish().await.unwrap().last(), Some(&3));
    assert_eq!(client.get(1, 0..4).await, Ok(vec![0, 1, 2]));
}

// req: BLB-02, BLB-03
#[tokio::test]
async fn only_a_stamp_for_this_blob_at_this_relay_opens_an_upload() {
    let (test, mut client, owner) = start(Options::default()).await;
    let changes: [fn(&mut BlobOpen); 7] = [
        |open| open.stamp[15] ^= 1,
        |open| open.count += 1,
        |open| open.expires.0 += 1,
        |open| open.drop_hash = DropHash::from_bytes([9; 32]),
        |open| open.write_token = WriteToken::from_bytes([9; 32]),
        |open| open.stamp = open.compute_stamp(&RelayKey::from_bytes([9; 32]), &[0xfe; 32]),
        |open| open.mailbox = Owner::new(2).mailbox(),
    ];
    let refused = Some(Ended::Refused(BlobRefusal::Stamp));
    for (number, change) in changes.into_iter().enumerate() {
        let mut open = client.describe(&owner, 1, 4);
        change(&mut open);
        assert_eq!(client.open_with(PutStep::Open(open)).await.err(), refused, "{number}");
    }
    assert_eq!(files(test.folder.path()), 0);
    client.put(&owner, 1, 4, [0]).await.unwrap();

    test.clock.advance(DAY * 61);
    client.expires = START.saturating_add(DAY * 70);
    assert_eq!(client.open(&owner, 2, 4).await.err(), refused, "a lapsed registration");
}

// req: BLB-09
#[tokio::test]
async fn a_message_that_does_not_belong_to_the_blob_ends_the_upload() {
    let (_test, mut client, owner) = start(Options::default()).await;
    let invalid = Ended::Status(Code::InvalidArgument);
    assert_eq!(client.open(&owner, 1, 0).await.err().as_ref(), Some(&invalid));
    assert_eq!(client.open_with(PutStep::Finish).await.err().as_ref(), Some(&invalid));
    let sized = |length| {
        let piece = v1::BlobPiece { index: 1, data: vec![0; length].into() };
        vec![v1::PutBlobRequest { step: Some(v1::put_blob_request::Step::Piece(piece)) }]
    };
    for requests in [
        sized(PIECE_BYTES - 1),
        sized(PIECE_BYTES + 1),
        vec![PutStep::Piece(piece(2)).into()],
        vec![PutStep::Piece(piece(0)).into(); 3],
        vec![PutStep::Open(client.describe(&owner, 1, 2)).into()],
        vec![v1::PutBlobRequest::default()],
    ] {
        let stream = client.open(&owner, 1, 2).await.unwrap();
        for request in requests {
            stream.send(request).await;
        }
        assert_eq!(stream.finish().await.err().as_ref(), Some(&invalid));
    }
    assert_eq!(client.get(1, 0..9).await, Ok(vec![0]));
}

// req: BLB-12
#[tokio::test]
async fn pieces_are_acknowledged_in_groups_of_at_most_two_mebibytes() {
    let (_test, mut client, owner) = start(Options::default()).await;
    let stream = client.open(&owner, 1, 100).await.unwrap();
    stream.send_pieces(0..100).await;
    let acknowledged = [vec![0], stream.finish().await.unwrap()].concat();
    let groups: Vec<_> = acknowledged.windows(2).map(|pair| pair[1] - pair[0]).collect();
    assert!(groups.len() < 50 && groups.iter().all(|group| *group <= 31), "{groups:?}");
    assert_eq!(acknowledged.last(), Some(&100));
}

// req: BLB-19
#[tokio::test]
async fn dropping_deletes_the_file_and_ends_its_transfers() {
    let (test, mut client, owner) = start(Options::default()).await;
    client.put(&owner, 1, 2, [0]).await.unwrap();
    client.put(&owner, 2, 2, [0]).await.unwrap();
    let running = client.open(&owner, 1, 2).await.unwrap();
    client.drop_blob(3).await;
    assert_eq!(files(test.folder.path()), 2);
    client.drop_blob(1).await;
    assert_eq!(files(test.folder.path()), 1);
    assert_eq!(client.get(1, 0..2).await, Err(Code::NotFound));

    // The old stream does not write to a new blob with the same id.
    client.put(&owner, 1, 9, [5]).await.unwrap();
    running.send_pieces([1]).await;
    assert_eq!(running.finish().await, Err(Ended::Status(Code::NotFound)));
    assert_eq!(client.get(1, 0..9).await, Ok(vec![5]));
    assert_eq!(client.get(2, 0..9).await, Ok(vec![0]));
}

// req: BLB-05, BLB-13, BLB-14, BLB-27
#[tokio::test]
async fn blobs_expire_while_running_and_across_a_restart() {
    let (test, mut client, owner) = start(Options::default()).await;
    client.expires = START;
    assert_eq!(client.open(&owner, 1, 1).await.err(), Some(Ended::Refused(BlobRefusal::Expiry)));
    for (blob, days) in [(1, 2), (2, 5)] {
        client.expires = START.saturating_add(DAY * days);
        client.put(&owner, blob, 2, [0]).await.unwrap();
    }
    client.expires = UnixMillis(u64::MAX);
    let stream = client.open(&owner, 3, 2).await.unwrap();
    stream.send_pieces([0]).await;
    let limit = START.saturating_add(DAY * 14);
    assert!((limit..limit.saturating_add(HOUR)).contains(&stream.expires));
    stream.finish().await.unwrap();

    test.clock.advance(DAY * 2 - HOUR);
    assert_eq!(client.get(1, 0..2).await, Ok(vec![0]));
    test.clock.advance(HOUR);
    wait_for_files(&test, 2).await;
    assert_eq!(client.get(1, 0..2).await, Err(Code::NotFound));

    drop(client);
    let (test, mut client) = restart(test, DAY * 13).await;
    wait_for_files(&test, 1).await;
    assert_eq!(client.get(3, 0..2).await, Ok(vec![0]));
    test.clock.advance(DAY + HOUR);
    assert_eq!(client.get(3, 0..2).await, Err(Code::NotFound));
    assert_eq!(files(test.folder.path()), 0);
}

// req: BLB-15, BLB-27
#[tokio::test]
async fn only_unfinished_blobs_are_deleted_when_idle() {
    let (test, mut client, owner) = start(Options::default()).await;
    client.put(&owner, 1, 2, [0]).await.unwrap();
    for (blob, count) in [(2, 1), (3, 2), (4, 3)] {
        let mut stream = client.open(&owner, blob, count).await.unwrap();
        stream.send_pieces([0]).await;
        stream.stored(1).await;
    }
    test.clock.advance(HOUR * 23);
    drop(client.open(&owner, 4, 3).await.unwrap());
    drop(client);

    let (test, mut client) = restart(test, HOUR * 25).await;
    wait_for_files(&test, 3).await;
    assert_eq!(client.get(3, 0..2).await, Err(Code::NotFound));
    test.clock.advance(HOUR * 23);
    wait_for_files(&test, 2).await;
    assert_eq!(client.get(1, 0..2).await, Ok(vec![0]), "finished");
    assert_eq!(client.get(2, 0..2).await, Ok(vec![0]), "complete");
}

#[tokio::test]
async fn damaged_and_missing_files_can_be_uploaded_again() {
    let (test, mut client, owner) = start(Options::default()).await;
    for blob in 1..=4 {
        client.put(&owner, blob, 2, 0..2).await.unwrap();
    }
    let data = Arc::clone(&test.folder);
    let path = |blob| {
        let id = WriteToken::from_bytes([blob; 32]).blob_id();
        let name = RelayKey::from_bytes(*id.as_bytes()).to_string();
        data.path().join(BLOBS_FOLDER).join(name)
    };
    std::fs::remove_file(path(1)).unwrap();
    assert_eq!(client.open(&owner, 1, 2).await.unwrap().held, [0; 0]);
    drop(client);
    for (blob, length) in [(2, 10), (3, 100_000)] {
        std::fs::File::options().write(true).open(path(blob)).unwrap().set_len(length).unwrap();
    }
    let foreign = data.path().join(BLOBS_FOLDER).join("lost+found");
    std::fs::create_dir(&foreign).unwrap();

    let (_test, mut client) = restart(test, HOUR).await;
    assert!(!path(2).exists() && !path(3).exists() && foreign.exists());
    for blob in 1..=4 {
        client.put(&owner, blob, 2, [1]).await.unwrap();
        assert_eq!(client.get(blob, 0..2).await, Ok(if blob == 4 { vec![0, 1] } else { vec![1] }));
    }
}
