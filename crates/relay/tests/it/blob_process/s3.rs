//! Attachments in a mock S3 store: its limits, its failures and the number of requests.

use std::collections::BTreeSet;
use std::fs;
use std::path::Path;
use std::time::Duration;

use tempfile::TempDir;
use tonic::Code;
use tortalk_model::UnixMillis;
use tortalk_rpc::blobs::{DropToken, PIECE_BYTES, WriteToken};
use tortalk_testkit::hex;

use super::connect;
use crate::process::{Process, init, now};
use crate::support::blobs::piece;
use crate::support::blobs::s3::{Fault, MockS3};
use crate::support::{DAY, HOUR, Owner, eventually};

/// A data directory that is configured for a mock store.
pub(super) struct Setup {
    pub(super) s3: MockS3,
    pub(super) owner: Owner,
    folder: TempDir,
}

impl Setup {
    pub(super) fn new() -> Self {
        let folder = tempfile::tempdir().expect("a folder");
        let setup = Self { s3: MockS3::start(), owner: Owner::new(1), folder };
        init(setup.data());
        fs::write(setup.data().join("s3"), credentials("first")).expect("our own folder");
        setup.configure("http", "blobs = 's3://blobs'");
        setup
    }

    pub(super) fn data(&self) -> &Path {
        self.folder.path()
    }

    pub(super) fn configure(&self, scheme: &str, more: &str) {
        let config = format!(
            "s3_endpoint = '{scheme}://{}'\ns3_credentials = 's3'\nmetrics = '127.0.0.1:0'\n{more}",
            self.s3.address
        );
        fs::write(self.data().join("relay.toml"), config).expect("our own folder");
    }

    pub(super) fn start(&self) -> Process {
        Process::start(self.data(), &[])
    }

    /// Stores the first of a blob's two pieces, in the objects that the first release wrote.
    pub(super) fn seed(&self, blob: u8, unfinished_since: Option<UnixMillis>) {
        let (id, drop_hash) = (name(blob), DropToken::from_bytes([blob; 32]).hash());
        let mailbox = self.owner.mailbox();
        let record: [&[u8]; 7] = [
            b"ttblob\0\x01",
            mailbox.as_bytes(),
            drop_hash.as_bytes(),
            &2_u32.to_be_bytes(),
            &now().saturating_add(DAY).0.to_be_bytes(),
            &unfinished_since.map_or(0, |since| since.0).to_be_bytes(),
            &[1],
        ];
        self.s3.insert(format!("records/{id}"), record.concat());
        self.s3.insert(format!("pieces/{id}/0-1"), piece(0).data().to_vec());
        self.s3.insert(format!("drops/{}/{id}", hex::encode(drop_hash.as_bytes())), Vec::new());
    }
}

/// Returns a credentials file whose session token is complete only with the suffix `-end`.
pub(super) fn credentials(name: &str) -> String {
    format!(
        "aws_access_key_id={name}\naws_secret_access_key=hidden\naws_session_token={name}-end\n"
    )
}

/// Returns the name of a blob's record or file.
pub(super) fn name(blob: u8) -> String {
    hex::encode(WriteToken::from_bytes([blob; 32]).blob_id().as_bytes())
}

/// Waits until a relay counts these blobs, and charges them for these pieces.
pub(super) async fn wait_for_count(relay: &Process, blobs: u32, pieces: u32) {
    let expected = [f64::from(blobs), f64::from(pieces) * PIECE_BYTES as f64].map(Some);
    let counts = || ["blobs", "blob_bytes"].map(|name| relay.metric(name));
    eventually("the attachments are counted", async || counts() == expected).await;
}

fn ago(time: Duration) -> Option<UnixMillis> {
    Some(UnixMillis(now().0 - time.as_millis() as u64))
}

// req: BLB-10, BLB-19
#[tokio::test(flavor = "multi_thread")]
async fn an_upload_writes_each_key_once() {
    let setup = Setup::new();
    let (relay, owner) = (setup.start(), &setup.owner);
    let mut client = connect(&relay, owner).await;
    client.put(owner, 1, 80, 0..80).await.unwrap();
    client.put(owner, 2, 9, 0..2).await.unwrap();
    client.put(owner, 2, 9, 2..4).await.unwrap();
    for index in 0..3 {
        let mut stream = client.open(owner, 3, 7).await.unwrap();
        stream.send_pieces([index]).await;
        stream.stored(1).await;
    }
    assert_eq!(client.get(1, 0..80).await, Ok((0..80).collect()));
    let (requests, mut written) = (setup.s3.state().requests.clone(), BTreeSet::new());
    for put in requests.iter().filter(|request| request.method == "PUT") {
        assert!(written.insert(&put.key), "{} is written twice", put.key);
    }
    relay.kill();

    let relay = setup.start();
    wait_for_count(&relay, 3, 80 + 4 + 3).await;
    let mut client = connect(&relay, owner).await;
    for blob in 1..=3 {
        client.drop_blob(blob).await;
    }
    assert_eq!(setup.s3.keys(), [""; 0]);
}

// req: BLB-15, BLB-27
#[tokio::test(flavor = "multi_thread")]
async fn released_objects_are_served_resumed_and_expired() {
    let setup = Setup::new();
    for (blob, since) in [(1, None), (2, ago(HOUR * 25)), (3, ago(HOUR)), (4, ago(HOUR))] {
        setup.seed(blob, since);
    }
    let earlier =
        format!("pieces/{}/state-{}", name(3), ago(HOUR / 2).unwrap().0 / 60_000 * 60_000);
    setup.s3.insert(earlier.clone(), Vec::new());
    let (relay, owner) = (setup.start(), &setup.owner);
    wait_for_count(&relay, 3, 3).await;
    let mut client = connect(&relay, owner).await;
    assert_eq!(client.get(2, 0..2).await, Err(Code::NotFound));
    for blob in [1, 3] {
        assert_eq!(client.open(owner, blob, 2).await.unwrap().held, [0]);
    }
    client.put(owner, 4, 2, [1]).await.unwrap();
    assert!(!setup.s3.keys().contains(&earlier));
    relay.kill();

    let relay = setup.start();
    wait_for_count(&relay, 3, 1 + 1 + 2).await;
    let mut client = connect(&relay, owner).await;
    assert_eq!(client.get(1, 0..2).await, Ok(vec![0]));
    assert_eq!(client.get(4, 0..2).await, Ok(vec![0, 1]));
}

#[tokio::test(flavor = "multi_thread")]
async fn transient_failures_are_hidden_from_the_client() {
    let setup = Setup::new();
    let (relay, owner) = (setup.start(), &setup.owner);
    let mut client = connect(&relay, owner).await;
    let faults = [
        Fault::Error(429, "TooManyRequests"),
        Fault::Error(503, "SlowDown"),
        Fault::Error(502, ""),
        Fault::Error(400, "RequestTimeout"),
        Fault::Disconnect,
        // The repeated write then meets the limit of one per second.
        Fault::Truncate,
    ];
    for (blob, fault) in (1..).zip(faults) {
        let mut seen = BTreeSet::new();
        setup.s3.fail(move |request| {
            let is_piece = request.key.ends_with("/0-1");
            (is_piece && seen.insert(request.method.clone())).then_some(fault)
        });
        assert_eq!(client.put(owner, blob, 1, [0]).await, Ok(()), "{fault:?}");
        assert_eq!(client.get(blob, 0..1).await, Ok(vec![0]), "{fault:?}");
        client.drop_blob(blob).await;
    }
    assert_eq!((relay.metric("blob_errors_total"), setup.s3.keys()), (Some(0.0), vec![]));
}

#[tokio::test(flavor = "multi_thread")]
async fn a_request_is_not_repeated_before_retry_after() {
    let setup = Setup::new();
    setup.seed(1, None);
    let mut fault = Some(Fault::RetryAfter);
    setup.s3.fail(move |request| fault.take_if(|_| request.key.starts_with("pieces/")));
    let relay = setup.start();
    assert_eq!(connect(&relay, &setup.owner).await.get(1, 0..1).await, Ok(vec![0]));
    let requests = setup.s3.state().requests.clone();
    let reads: Vec<_> = requests.iter().filter(|read| read.key.starts_with("pieces/")).collect();
    assert!(reads[1].time - reads[0].time >= Duration::from_secs(1));
}

#[tokio::test(flavor = "multi_thread")]
async fn errors_are_logged_by_code_and_are_not_missing_files() {
    let setup = Setup::new();
    setup.seed(1, None);
    let mut relay = setup.start();
    let mut client = connect(&relay, &setup.owner).await;
    let errors = [(404, "NoSuchBucket"), (404, ""), (400, "ExpiredToken"), (403, "AccessDenied")];
    for (status, code) in errors {
        setup.s3.fail(move |_| Some(Fault::Error(status, code)));
        assert_eq!(client.get(1, 0..1).await, Err(Code::Unavailable), "{status} {code}");
    }
    drop(client);
    let log = relay.stop();
    for (status, code) in errors {
        assert!(log.contains(&format!("status {status} ({code}")), "{log}");
    }
    assert!([&name(1)[..8], "first", "hidden"].iter().all(|text| !log.contains(text)), "{log}");
}

// req: BLB-16, BLB-18
#[tokio::test(flavor = "multi_thread")]
async fn a_download_has_four_requests_in_flight() {
    let setup = Setup::new();
    setup.configure("http", "blobs = 's3://blobs'\nblob_downloads = 1");
    let relay = setup.start();
    let mut client = connect(&relay, &setup.owner).await;
    client.put(&setup.owner, 1, 80, 0..80).await.unwrap();
    setup.s3.state().barrier = Some(("pieces/", 4));
    assert_eq!(client.get(1, 0..80).await, Ok((0..80).collect()));
    assert_eq!(setup.s3.state().peak, 4);
    assert_eq!(client.get(1, 0..1).await, Err(Code::PermissionDenied));
}

#[tokio::test(flavor = "multi_thread")]
async fn a_start_reads_each_record_once_and_concurrently() {
    let setup = Setup::new();
    (0..250).for_each(|blob| setup.seed(blob, None));
    setup.s3.state().barrier = Some(("records/", 16));
    let relay = setup.start();
    wait_for_count(&relay, 250, 250).await;
    let state = setup.s3.state();
    // The records and the pieces each fill three pages of a listing.
    assert_eq!((state.requests.len(), state.peak), (250 + 3 + 3, 16));
}
