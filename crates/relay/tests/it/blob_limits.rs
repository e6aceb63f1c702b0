//! Tests of the blob service's quotas and resource limits.

use std::time::Duration;

use tokio::io::{AsyncReadExt as _, AsyncWriteExt as _};
use tokio::net::{TcpSocket, TcpStream};
use tonic::Code;
use tortalk_relay::blobs::BlobQuotas;
use tortalk_rpc::blobs::{BLOB_WINDOW_BYTES, BlobRefusal};
use tortalk_rpc::v1;

use crate::blobs::start;
use crate::support::blobs::{BlobClient, Ended};
use crate::support::client::{DepositReply, deposit, register};
use crate::support::{ClientRoute, EnvelopeFactory, Options, Owner, TEST_TIMEOUT, TestRelay};

mod reservations;

const FULL: Result<(), Ended> = Err(Ended::Refused(BlobRefusal::Full));

pub(crate) fn with_quotas(edit: fn(&mut BlobQuotas)) -> Options {
    Options { edit_blobs: Some(edit), ..Options::default() }
}

// req: BLB-04, BLB-07, BLB-31
#[tokio::test]
async fn held_pieces_are_charged_until_the_blob_is_gone() {
    let small = |quotas: &mut BlobQuotas| (quotas.blob_pieces, quotas.mailbox_pieces) = (6, 10);
    let (test, mut client, owner) = start(with_quotas(small)).await;
    let limits = client.calls.get_blob_limits(v1::GetBlobLimitsRequest {}).await.unwrap();
    let expected =
        v1::GetBlobLimitsResponse { blob_pieces: 6, mailbox_pieces: 10, lifetime_s: 14 * 86_400 };
    assert_eq!(limits.into_inner(), expected);
    for count in [7, u32::MAX] {
        let refused = Err(Ended::Refused(BlobRefusal::TooLarge(6)));
        assert_eq!(client.put(&owner, 1, count, []).await, refused);
    }
    client.put(&owner, 1, 6, 0..6).await.unwrap();
    assert_eq!(client.put(&owner, 2, 5, []).await, FULL);
    client.put(&owner, 2, 4, 0..4).await.unwrap();
    client.put(&owner, 1, 6, [1]).await.expect("resuming costs nothing");

    // Neither another mailbox nor this one's envelopes are affected.
    let other = Owner::new(2);
    register(&test, &other).await;
    client.put(&other, 3, 6, []).await.unwrap();
    let envelope = EnvelopeFactory::new(1).envelope(owner.mailbox());
    let replies = deposit(&test, &[(envelope.clone(), owner.stamp(&envelope))]).await;
    assert_eq!(replies, [(envelope.id(), DepositReply::Stored)]);

    drop(client);
    let folder = Some(test.stop().await);
    let test = TestRelay::with(Options { folder, ..with_quotas(small) }).await;
    let mut client = BlobClient::of(&test).await;
    assert_eq!(client.put(&owner, 4, 1, []).await, FULL);
    client.drop_blob(1).await;
    client.put(&owner, 4, 6, []).await.unwrap();
}

// req: BLB-07
#[tokio::test]
async fn the_mailboxes_of_one_address_have_an_eighth_of_the_total() {
    let small = |quotas: &mut BlobQuotas| (quotas.mailbox_pieces, quotas.total_pieces) = (10, 160);
    let test = TestRelay::with(with_quotas(small)).await;
    let mut client = BlobClient::of(&test).await;
    for (blob, expected) in [(1, Ok(())), (2, Ok(())), (3, FULL)] {
        register(&test, &Owner::new(blob)).await;
        assert_eq!(client.put(&Owner::new(blob), blob, 10, 0..10).await, expected);
    }
}

// req: BLB-18
#[tokio::test]
async fn downloads_are_limited_to_a_multiple_of_the_size() {
    let (_test, mut client, owner) = start(with_quotas(|quotas| quotas.download_factor = 2)).await;
    client.put(&owner, 1, 3, 0..3).await.unwrap();
    assert_eq!(client.get(1, 0..3).await, Ok(vec![0, 1, 2]));
    assert_eq!(client.get(1, 0..2).await, Ok(vec![0, 1]));
    assert_eq!(client.get(1, 0..2).await, Err(Code::PermissionDenied));
    assert_eq!(client.get(1, 2..3).await, Ok(vec![2]));
    assert_eq!(client.get(1, 2..3).await, Err(Code::PermissionDenied));
}

// req: BLB-21
#[tokio::test]
async fn one_address_has_eight_uploads_and_sixteen_downloads() {
    let (test, mut client, owner) = start(Options::default()).await;
    let mut other = BlobClient::connect(test.address, test.key, 2).await;
    let mut uploads = Vec::new();
    for blob in 1..=8 {
        uploads.push(client.open(&owner, blob, 1).await.unwrap());
    }
    let exhausted = Some(Ended::Status(Code::ResourceExhausted));
    assert_eq!(client.open(&owner, 9, 1).await.err(), exhausted);
    other.put(&owner, 9, 150, 0..150).await.unwrap();

    // The blob is larger than the window and the relay's buffers, so unread downloads stay open.
    let mut downloads = Vec::new();
    for _ in 0..16 {
        let mut client = BlobClient::of(&test).await;
        downloads.push((client.start_get(9, 0..150).await.unwrap(), client));
    }
    assert_eq!(client.get(9, 0..1).await, Err(Code::ResourceExhausted));
    assert_eq!(other.get(9, 0..1).await, Ok(vec![0]));
    downloads.pop();
    let freed = async { while client.get(9, 0..1).await.is_err() {} };
    tokio::time::timeout(TEST_TIMEOUT, freed).await.expect("a closed download frees its slot");
}

// req: BLB-22
#[tokio::test]
async fn a_silent_upload_is_ended() {
    let (_test, mut client, owner) = start(Options::default()).await;
    let mut stream = client.open(&owner, 1, 2).await.unwrap();
    stream.send_pieces([0]).await;
    stream.stored(1).await;
    // This call's answer shows that the upload is waiting for its next message.
    client.get(1, 0..0).await.unwrap();
    tokio::time::pause();
    tokio::time::advance(Duration::from_secs(181)).await;
    tokio::time::resume();
    assert_eq!(stream.next().await, Err(Ended::Status(Code::DeadlineExceeded)));
}

/// Connects from 127.0.0.`source`, announces a stream window and returns the relay's.
async fn window(test: &TestRelay, source: u8, announced: u32) -> (u32, TcpStream) {
    let socket = TcpSocket::new_v4().expect("a relay that listens");
    socket.bind(([127, 0, 0, source], 0).into()).expect("a relay that listens");
    let mut stream = socket.connect(test.address).await.expect("a relay that listens");
    stream.write_all(b"PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n").await.expect("a relay that listens");
    stream.write_all(&[0, 0, 6, 4, 0, 0, 0, 0, 0, 0, 4]).await.expect("a relay that listens");
    stream.write_u32(announced).await.expect("a relay that listens");
    let mut header = [0; 9];
    stream.read_exact(&mut header).await.expect("a relay that listens");
    let mut settings = vec![0; header[2].into()];
    stream.read_exact(&mut settings).await.expect("a relay that listens");
    let setting = settings.chunks(6).find(|setting| setting[..2] == [0, 4]).expect("a window");
    (u32::from_be_bytes(setting[2..].try_into().expect("four bytes")), stream)
}

// req: BLB-20
#[tokio::test]
async fn a_bounded_number_of_connections_get_the_large_window() {
    const USUAL: u32 = 256 * 1024;
    for (way, expected) in [(ClientRoute::Port, 64), (ClientRoute::Onion, 48)] {
        let test = TestRelay::with(Options { way, ..Options::default() }).await;
        assert_eq!(window(&test, 1, USUAL).await.0, USUAL);
        let mut open = Vec::new();
        for source in 1..=10 {
            for number in 0..9 {
                let (window, stream) = window(&test, source, BLOB_WINDOW_BYTES).await;
                let is_large = number < 8 && open.len() < expected;
                assert_eq!(window, if is_large { BLOB_WINDOW_BYTES } else { USUAL });
                open.extend(is_large.then_some(stream));
            }
        }
        open.clear();
        let freed = async { while window(&test, 1, BLOB_WINDOW_BYTES).await.0 == USUAL {} };
        tokio::time::timeout(TEST_TIMEOUT, freed).await.expect("closing frees the slots");
    }
}
