//! Blobs that are announced, but not filled.

use std::fs;

use tonic::Code;
use tortalk_relay::blobs::BlobQuotas;
use tortalk_rpc::blobs::{PutStep, WriteToken};
use tortalk_testkit::postgres::{PASSWORD, Postgres};

use super::{FULL, with_quotas};
use crate::blob_process::connect;
use crate::blobs::{start, wait_for_files};
use crate::process::{Process, init};
use crate::support::blobs::files;
use crate::support::{HOUR, Options, Owner};

/// Announces several times the relay's capacity, and then fills it with a real blob.
async fn check_announcements(config: &str) {
    let folder = tempfile::tempdir().expect("a folder");
    init(folder.path());
    fs::write(folder.path().join("password"), PASSWORD).expect("our own folder");
    let config = format!("blob_mib = 2\nblob_mailbox_mib = 2\nblob_total_mib = 2\n{config}");
    fs::write(folder.path().join("relay.toml"), config).expect("our own folder");
    let (relay, owner, other) = (Process::start(folder.path(), &[]), Owner::new(1), Owner::new(2));
    connect(&relay, &other).await;
    let (mut client, mut idle) = (connect(&relay, &owner).await, Vec::new());
    for (blob, mailbox) in [(1, &owner), (2, &other), (3, &other)] {
        idle.push(client.open(mailbox, blob, 32).await.expect("nothing is held yet"));
    }
    client.put(&owner, 4, 32, 0..32).await.expect("announcements take no room");
    assert_eq!(client.get(4, 0..32).await, Ok((0..32).collect()));
    for upload in idle {
        upload.send_pieces([0]).await;
        assert_eq!(upload.finish().await.map(drop), FULL, "the quota still holds");
    }
}

// req: BLB-07, BLB-28
#[tokio::test(flavor = "multi_thread")]
async fn empty_blobs_keep_no_upload_out() {
    check_announcements("").await;
}

// req: BLB-28
#[tokio::test(flavor = "multi_thread")]
#[ignore = "slow: needs PostgreSQL"]
async fn empty_blobs_keep_no_upload_out_on_postgres() {
    let postgres = Postgres::start(0, "");
    let url = postgres.url("relay");
    let store = format!("store = '{url}'\nstore_password_file = 'password'\nstore_single = true");
    check_announcements(&store).await;
}

// req: BLB-07, BLB-28
#[tokio::test]
async fn of_two_uploads_that_do_not_fit_one_finishes() {
    let small = |quotas: &mut BlobQuotas| quotas.mailbox_pieces = 12;
    let (_test, mut client, owner) = start(with_quotas(small)).await;
    let mut behind = client.open(&owner, 1, 10).await.unwrap();
    let mut ahead = client.open(&owner, 2, 10).await.unwrap();
    behind.send_pieces(0..2).await;
    behind.stored(2).await;
    ahead.send_pieces(0..3).await;
    ahead.stored(3).await;
    // This piece would fit, but then neither blob could be completed.
    behind.send_pieces([2]).await;
    assert_eq!(behind.next().await.map(drop), FULL);
    assert_eq!(client.open(&owner, 1, 10).await.map(drop), FULL);
    ahead.send_pieces(3..10).await;
    ahead.finish().await.unwrap();

    client.drop_blob(2).await;
    client.put(&owner, 1, 10, 2..9).await.expect("its pieces were kept");
    client.put(&owner, 3, 3, 0..3).await.expect("a finished blob costs what it holds");
    assert_eq!(client.put(&owner, 1, 10, [9]).await, FULL, "further pieces need room");
    assert_eq!(client.get(1, 0..10).await, Ok((0..9).collect()));
}

// req: BLB-30
#[tokio::test]
async fn empty_blobs_give_way_and_end_in_minutes() {
    let (test, mut client, owner) = start(Options::default()).await;
    let running = client.open(&owner, 1, 1).await.unwrap();
    client.put(&owner, 2, 1, []).await.unwrap();
    test.clock.advance(HOUR / 3_600);
    for number in 0..1_030_u32 {
        let (mut open, mut token) = (client.describe(&owner, 9, 2_048), [9; 32]);
        token[..4].copy_from_slice(&number.to_be_bytes());
        open.write_token = WriteToken::from_bytes(token);
        open.stamp = open.compute_stamp(&test.key, &owner.deposit_key);
        client.open_with(PutStep::Open(open)).await.unwrap().finish().await.unwrap();
    }
    assert_eq!(files(test.folder.path()), 1_024);
    assert_eq!(client.get(2, 0..1).await, Err(Code::NotFound));
    running.send_pieces([0]).await;
    running.finish().await.expect("a blob in use stays");

    test.clock.advance(HOUR / 10);
    wait_for_files(&test, 1).await;
    assert_eq!(client.get(1, 0..1).await, Ok(vec![0]));
}
