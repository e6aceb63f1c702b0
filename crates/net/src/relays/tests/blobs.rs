//! Tests of the blob client against real relays.

use std::ops::Range;
use std::sync::Arc;
use std::time::Duration;

use tokio::sync::watch;
use tokio::time::timeout;
use tokio_rustls::rustls::RootCertStore;
use tortalk_keys::relay::{Authority, RelayAddress};
use tortalk_model::UnixMillis;
use tortalk_relay::blobs::BlobQuotas;
use tortalk_settings::Scheme;
use tortalk_tor::socks::Credentials;

use super::failures::{by_name, called, test_roots};
use super::support::{
    Bench, DEADLINE, FixedDialler, Owner, QUICK, TestRelay, address, common, onion,
};
use super::tor::{FakeTor, TorBehaviour};
use crate::blobs::{BlobError, BlobId, Blobs, Bytes, DropToken, PIECE_BYTES, Upload, WriteToken};
use crate::clock::unix_now;
use crate::egress::Egress;
use crate::relays::dial::{Dialling, Waiting};
use crate::relays::{Dialler, RelayContext, RelayTlsPolicy, Timeouts, TlsPolicies};

const ALL: Range<u32> = 0..u32::MAX;

pub(super) fn client(context: RelayContext) -> Blobs {
    Bench::new(context).relays.blobs()
}

/// Returns a piece whose content depends on its index.
pub(super) fn piece(index: u32) -> Bytes {
    index.to_be_bytes().repeat(PIECE_BYTES / 4).into()
}

pub(super) fn id() -> BlobId {
    WriteToken::from_bytes([1; 32]).blob_id()
}

pub(super) fn drop_token() -> DropToken {
    DropToken::from_bytes([2; 32])
}

/// Describes the test blob, for the mailbox of owner 1.
pub(super) fn upload(count: u32) -> Upload {
    upload_for(&Owner::new(1), count)
}

fn upload_for(owner: &Owner, count: u32) -> Upload {
    let (token, expires) = (WriteToken::from_bytes([1; 32]), UnixMillis(unix_now() + 3_600_000));
    Upload::new(owner.mailbox(), &owner.deposit_key, token, drop_token().hash(), count, expires)
}

/// Registers the mailbox of owner 1.
pub(super) async fn register(context: RelayContext, relay: &RelayAddress) {
    Bench::up(context, relay).await.pull(relay, &Owner::new(1)).await;
}

pub(super) async fn put(
    blobs: &Blobs,
    relay: &RelayAddress,
    count: u32,
    indexes: impl IntoIterator<Item = u32>,
) -> Result<(), BlobError> {
    let mut uploader = blobs.put(relay, upload(count)).await?;
    for index in indexes {
        uploader.send(index, piece(index)).await?;
    }
    uploader.finish().await
}

/// Downloads pieces, checks their content and returns their indexes.
pub(super) async fn get(
    blobs: &Blobs,
    relay: &RelayAddress,
    ranges: &[Range<u32>],
) -> Result<Vec<u32>, BlobError> {
    let (mut downloader, mut indexes) = (blobs.get(relay, id(), ranges.to_vec()).await?, vec![]);
    while let Some((index, data)) = downloader.next().await? {
        assert!(data == piece(index), "piece {index}");
        indexes.push(index);
    }
    assert_eq!(downloader.next().await, Ok(None));
    Ok(indexes)
}

async fn start(quotas: BlobQuotas) -> (TestRelay, Blobs) {
    let relay = TestRelay::start_with_blobs(Some(quotas)).await;
    register(common(QUICK), &relay.address).await;
    (relay, client(common(QUICK)))
}

#[tokio::test]
async fn a_blob_is_uploaded_in_parts_downloaded_and_dropped() {
    let (relay, blobs) = start(BlobQuotas::default()).await;
    let relay = &relay.address;
    let limits = blobs.limits(relay).await.unwrap().unwrap();
    assert_eq!((limits.blob_pieces, limits.lifetime.as_secs()), (8_192, 14 * 86_400));
    put(&blobs, relay, 200, (100..200).rev().chain([3])).await.unwrap();
    assert_eq!(get(&blobs, relay, &[198..900, 0..101, 3..4]).await, Ok(vec![3, 100, 198, 199]));
    assert_eq!(get(&blobs, relay, &[]).await, Ok(vec![]));

    let mut uploader = blobs.put(relay, upload(200)).await.unwrap();
    assert_eq!(uploader.held(), [3..4, 100..200]);
    assert_eq!(uploader.send(200, piece(0)).await, Err(BlobError::InvalidPiece));
    assert_eq!(uploader.send(0, piece(0).slice(1..)).await, Err(BlobError::InvalidPiece));
    uploader.send(0, piece(0)).await.unwrap();
    let mut progress = uploader.progress();
    timeout(DEADLINE, progress.wait_for(|durable| *durable == 1)).await.unwrap().unwrap();
    for index in 1..100 {
        uploader.send(index, piece(index)).await.unwrap();
    }
    uploader.finish().await.unwrap();
    assert_eq!(*progress.borrow(), 100);
    assert_eq!(get(&blobs, relay, &[ALL]).await, Ok((0..200).collect()));

    for _ in 0..2 {
        assert_eq!(blobs.drop(relay, &drop_token()).await, Ok(()));
    }
    assert_eq!(get(&blobs, relay, &[ALL]).await, Err(BlobError::NotFound));
}

#[tokio::test]
async fn each_refusal_has_its_error() {
    let mut quotas = BlobQuotas::default();
    (quotas.blob_pieces, quotas.mailbox_pieces, quotas.download_factor) = (500, 1_024, 1);
    let (relay, blobs) = start(quotas).await;
    let relay = &relay.address;
    assert_eq!(put(&blobs, relay, 0, []).await, Err(BlobError::InvalidPiece));
    assert_eq!(put(&blobs, relay, 501, []).await, Err(BlobError::TooLarge { pieces_max: 500 }));
    assert_eq!(put(&blobs, relay, 129, []).await, Err(BlobError::QuotaFull));
    let unknown = blobs.put(relay, upload_for(&Owner::new(2), 1)).await;
    assert_eq!(unknown.err(), Some(BlobError::Refused));
    put(&blobs, relay, 1, [0]).await.unwrap();
    assert_eq!(put(&blobs, relay, 2, []).await, Err(BlobError::Refused));
    assert_eq!(get(&blobs, relay, &[ALL]).await, Ok(vec![0]));
    assert_eq!(get(&blobs, relay, &[ALL]).await, Err(BlobError::Refused));

    // The relay's reason is reported even if it arrives while pieces are being sent.
    blobs.drop(relay, &drop_token()).await.unwrap();
    let mut uploader = blobs.put(relay, upload(128)).await.unwrap();
    blobs.drop(relay, &drop_token()).await.unwrap();
    let sending = async {
        for index in 0..128 {
            uploader.send(index, piece(index)).await?;
        }
        uploader.finish().await
    };
    assert_eq!(sending.await, Err(BlobError::NotFound));
}

#[tokio::test]
async fn a_relay_without_the_service_is_recognised() {
    let (relay, blobs) = (TestRelay::start_with_blobs(None).await, client(common(QUICK)));
    let relay = &relay.address;
    assert_eq!(blobs.limits(relay).await, Ok(None));
    assert_eq!(put(&blobs, relay, 1, []).await, Err(BlobError::NoService));
    assert_eq!(get(&blobs, relay, &[ALL]).await, Err(BlobError::NoService));
    assert_eq!(blobs.drop(relay, &drop_token()).await, Err(BlobError::NoService));
}

#[tokio::test]
async fn transfers_fail_when_the_relay_dies_and_resume_after_its_restart() {
    let (relay, blobs) = start(BlobQuotas::default()).await;
    let address = relay.address.clone();
    put(&blobs, &address, 400, 100..400).await.unwrap();
    let mut downloader = blobs.get(&address, id(), vec![ALL]).await.unwrap();
    let mut uploader = blobs.put(&address, upload(400)).await.unwrap();
    uploader.send(7, piece(7)).await.unwrap();
    uploader.progress().wait_for(|durable| *durable == 1).await.unwrap();

    let (folder, socket) = relay.kill().await;
    assert_eq!(uploader.finish().await, Err(BlobError::Temporary));
    while let Ok(piece) = downloader.next().await {
        assert!(piece.is_some(), "a cut download must not look complete");
    }
    assert_eq!(downloader.next().await, Err(BlobError::Temporary));
    assert_eq!(blobs.limits(&address).await, Err(BlobError::Temporary));

    let _relay = TestRelay::start_at(folder, socket, None).await;
    assert_eq!(blobs.put(&address, upload(400)).await.unwrap().held(), [7..8, 100..400]);
}

// req: BLB-23
#[tokio::test]
async fn the_pin_and_the_tls_policy_apply() {
    let relay = TestRelay::start_with_tls().await;
    let named = called("relay.test", &relay);
    let trusting = || by_name(&relay, Vec::new(), test_roots()).0;
    register(trusting(), &named).await;
    let blobs = client(trusting());
    put(&blobs, &named, 80, 0..80).await.unwrap();
    assert_eq!(get(&blobs, &named, &[ALL]).await, Ok((0..80).collect()));

    let other_key = tortalk_keys::RelaySecret::from_seed([9; 32]).public();
    let impostor = address(&named.authority(), other_key);
    assert_eq!(get(&blobs, &impostor, &[ALL]).await, Err(BlobError::NotAllowed));
    for policy in [vec![], vec![(Scheme::Http, false)]] {
        let blobs = client(by_name(&relay, policy, RootCertStore::empty()).0);
        assert_eq!(get(&blobs, &named, &[ALL]).await, Err(BlobError::NotAllowed));
    }
    let insecure = || by_name(&relay, vec![(Scheme::Https, true)], RootCertStore::empty()).0;
    assert!(client(insecure()).limits(&named).await.is_ok());
    let dialler = Box::new(FakeTor::new(relay.socket));
    let through_tor = client(RelayContext { dialler, ..insecure() });
    assert_eq!(through_tor.limits(&named).await, Err(BlobError::NotAllowed));
    let without_tor = client(common(QUICK)).limits(&address(&onion(), named.key())).await;
    assert_eq!(without_tor, Err(BlobError::NotAllowed));
}

/// Takes its routes from a real egress, but always connects to one socket.
pub(super) struct RoutedDialler(pub(super) Arc<Egress>, pub(super) FixedDialler);

impl Dialler for RoutedDialler {
    fn is_through_tor(&self, authority: &Authority) -> bool {
        self.0.is_through_tor(authority)
    }

    fn connect<'a>(
        &'a self,
        a: &'a Authority,
        b: &'a Authority,
        c: &'a Credentials,
    ) -> Dialling<'a> {
        self.1.connect(a, b, c)
    }

    fn circuits(&self) -> watch::Receiver<u64> {
        self.1.circuits()
    }

    fn tor_recovered(&self) -> Waiting<'_> {
        self.1.tor_recovered()
    }

    fn path_changed<'a>(&'a self, relay: &'a Authority, through_tor: bool) -> Waiting<'a> {
        self.0.path_changed(relay, through_tor)
    }
}

// req: BLB-25
#[tokio::test]
async fn transfers_end_when_safety_changes_their_route() {
    let relay = TestRelay::start_with_tls().await;
    let named = called("relay.test", &relay);
    let trusting = || by_name(&relay, Vec::new(), test_roots()).0;
    register(trusting(), &named).await;
    let egress = Egress::new(true, tortalk_tor::Options::default());
    let dialler = Box::new(RoutedDialler(Arc::clone(&egress), FixedDialler::new(relay.socket)));
    let blobs = client(RelayContext { dialler, ..trusting() });
    put(&blobs, &named, 200, 0..200).await.unwrap();
    let uploader = blobs.put(&named, upload(200)).await.unwrap();
    let mut downloader = blobs.get(&named, id(), vec![ALL]).await.unwrap();

    egress.switch(false).await;
    timeout(DEADLINE, uploader.progress().changed()).await.unwrap().unwrap_err();
    assert_eq!(uploader.finish().await, Err(BlobError::Temporary));
    while let Ok(piece) = downloader.next().await {
        assert!(piece.is_some(), "the download went on");
    }
}

// req: BLB-24, BLB-25
#[tokio::test]
async fn through_tor_every_call_has_its_own_connection_and_password() {
    let (relay, _) = start(BlobQuotas::default()).await;
    let (tor, address) = (FakeTor::new(relay.socket), &relay.address);
    let times = Timeouts { renewal: Duration::from_millis(1), ..QUICK };
    let policy = RelayTlsPolicy {
        authority: address.authority(),
        scheme: Scheme::Http,
        insecure: false,
        onion: Some(onion()),
    };
    let (dialler, tls_policies) = (Box::new(tor.clone()), TlsPolicies::new(vec![policy]));
    let blobs = client(RelayContext { dialler, tls_policies, ..common(times) });
    put(&blobs, address, 9, 0..2).await.unwrap();
    assert_eq!(get(&blobs, address, &[ALL]).await, Ok(vec![0, 1]));
    drop(blobs.put(address, upload(9)).await.unwrap());
    let streams = tor.streams();
    assert_eq!(streams.len(), 3);
    for (number, stream) in streams.iter().enumerate() {
        assert_eq!(stream.dialled, onion());
        assert!(streams[..number].iter().all(|other| other.credentials != stream.credentials));
        timeout(DEADLINE, stream.ended()).await.expect("closed after its call");
    }
    assert!(!streams[1].mentions(&Owner::new(1).mailbox()));

    tor.behave(TorBehaviour::RefusesOnions);
    let uploader = blobs.put(address, upload(9)).await.expect("by its host name");
    tor.want_new_circuits();
    timeout(DEADLINE, tor.streams()[3].ended()).await.expect("closed for new circuits");
    assert_eq!(uploader.finish().await, Err(BlobError::Temporary));
    tor.behave(TorBehaviour::Unavailable);
    assert_eq!(blobs.limits(address).await, Err(BlobError::Temporary));
}
