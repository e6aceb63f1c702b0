//! Tests of the blob client against misbehaving and slow relays.

use std::pin::Pin;
use std::sync::Mutex;
use std::time::Duration;

use tokio::net::TcpListener;
use tokio::sync::mpsc;
use tokio::time::timeout;
use tokio_stream::wrappers::{ReceiverStream, TcpListenerStream};
use tokio_stream::{Stream, StreamExt as _};
use tonic::transport::Server;
use tonic::{Request, Response, Status, Streaming};
use tortalk_keys::RelaySecret;
use tortalk_keys::relay::RelayAddress;
use tortalk_model::UnixMillis;
use tortalk_relay::authority_text::authority_of;
use tortalk_rpc::blobs::{GetAnswer, Piece, PieceSet, PutAnswer};
use tortalk_rpc::v1;
use tortalk_rpc::v1::blob_service_server::{BlobService, BlobServiceServer};
use tortalk_rpc::v1::relay_service_server::RelayServiceServer;

use super::blobs::{client, get, id, piece, put, upload};
use super::hostile::honest_relay;
use super::support::{DEADLINE, QUICK, SECRET, address, common};
use crate::blobs::{BlobError, Blobs};
use crate::relays::Timeouts;

/// The timeout of the tests that wait for it.
const STALL: Duration = Duration::from_secs(6);

type Answers<T> = Pin<Box<dyn Stream<Item = Result<T, Status>> + Send>>;

/// Sends fixed answers at a fixed interval, reads nothing, and never ends a stream.
#[derive(Default)]
struct Scripted {
    put: Vec<PutAnswer>,
    get: Vec<v1::GetBlobResponse>,
    interval: Duration,
    /// Replaces `put` with the answers that the test sends.
    live: Mutex<Option<mpsc::Receiver<PutAnswer>>>,
}

impl Scripted {
    fn play<T: Send + 'static>(&self, answers: Vec<T>, held: impl Send + 'static) -> Answers<T> {
        let interval = self.interval;
        let answers = tokio_stream::iter(answers).then(move |answer| async move {
            tokio::time::sleep(interval).await;
            answer
        });
        Box::pin(answers.chain(tokio_stream::pending()).map(move |answer| {
            let _held = &held;
            Ok(answer)
        }))
    }

    /// Starts the relay, and a client that gives up after `stall` without progress.
    async fn start(self, stall: Duration) -> (Blobs, RelayAddress) {
        let listener = TcpListener::bind("127.0.0.1:0").await.unwrap();
        let authority = authority_of(listener.local_addr().unwrap()).unwrap();
        let router = Server::builder()
            .add_service(RelayServiceServer::new(honest_relay()))
            .add_service(BlobServiceServer::new(self));
        tokio::spawn(router.serve_with_incoming(TcpListenerStream::new(listener)));
        let blobs = client(common(Timeouts { call: stall / 2, ..QUICK }));
        (blobs, address(&authority, RelaySecret::from_seed(SECRET).public()))
    }
}

#[tonic::async_trait]
impl BlobService for Scripted {
    async fn get_blob_limits(
        &self,
        _: Request<v1::GetBlobLimitsRequest>,
    ) -> Result<Response<v1::GetBlobLimitsResponse>, Status> {
        std::future::pending().await
    }

    type PutBlobStream = Answers<v1::PutBlobResponse>;

    async fn put_blob(
        &self,
        request: Request<Streaming<v1::PutBlobRequest>>,
    ) -> Result<Response<Self::PutBlobStream>, Status> {
        if let Some(live) = self.live.lock().unwrap().take() {
            return Ok(Response::new(Box::pin(ReceiverStream::new(live).map(move |answer| {
                let _unread = &request;
                Ok(answer.into())
            }))));
        }
        Ok(Response::new(self.play(self.put.iter().cloned().map(Into::into).collect(), request)))
    }

    type GetBlobStream = Answers<v1::GetBlobResponse>;

    async fn get_blob(
        &self,
        _: Request<v1::GetBlobRequest>,
    ) -> Result<Response<Self::GetBlobStream>, Status> {
        Ok(Response::new(self.play(self.get.clone(), ())))
    }

    async fn drop_blob(
        &self,
        _: Request<v1::DropBlobRequest>,
    ) -> Result<Response<v1::DropBlobResponse>, Status> {
        std::future::pending().await
    }
}

fn opened(held: &[u32]) -> PutAnswer {
    PutAnswer::Opened { held: held.iter().copied().collect::<PieceSet>(), expires: UnixMillis(1) }
}

/// Announces `sending` pieces of a blob of 10, and sends these.
fn download(sending: u32, indexes: &[u32]) -> Vec<v1::GetBlobResponse> {
    let pieces = indexes.iter().map(|i| GetAnswer::Piece(Piece::new(*i, piece(*i)).unwrap()));
    [GetAnswer::Found { count: 10, sending }].into_iter().chain(pieces).map(Into::into).collect()
}

// req: BLB-26
#[tokio::test]
async fn pieces_that_were_not_asked_for_end_a_download() {
    let short = v1::BlobPiece { index: 1, data: piece(1).slice(1..) };
    let short = v1::GetBlobResponse { step: Some(v1::get_blob_response::Step::Piece(short)) };
    for answers in [
        download(2, &[1, 4]),
        download(2, &[2, 1]),
        download(2, &[1, 1]),
        download(1, &[10]),
        download(1, &[1])[1..].to_vec(),
        [download(1, &[]), vec![short]].concat(),
    ] {
        let (blobs, relay) = Scripted { get: answers, ..Scripted::default() }.start(DEADLINE).await;
        assert_eq!(get(&blobs, &relay, &[0..4, 5..20]).await, Err(BlobError::Protocol));
    }
}

// req: BLB-26
#[tokio::test]
async fn false_acknowledgements_end_an_upload() {
    for answers in [
        vec![PutAnswer::Stored(1)],
        vec![opened(&[9])],
        vec![opened(&[]), opened(&[])],
        vec![opened(&[]), PutAnswer::Stored(3)],
        vec![opened(&[]), PutAnswer::Stored(0)],
        vec![opened(&[]), PutAnswer::Finished(1)],
    ] {
        let (blobs, relay) = Scripted { put: answers, ..Scripted::default() }.start(DEADLINE).await;
        assert_eq!(put(&blobs, &relay, 9, 0..2).await, Err(BlobError::Protocol));
    }
}

// req: BLB-25
#[tokio::test]
async fn only_a_lack_of_progress_times_out() {
    let (answers, interval) = (vec![opened(&[])], Duration::from_millis(700));
    let slow = download(10, &[0, 1, 2, 3, 4, 5, 6, 7, 8, 9]);
    let (blobs, relay) =
        Scripted { put: answers, get: slow, interval, ..Scripted::default() }.start(STALL).await;
    let cancelling = async {
        let silent = Scripted { get: download(1, &[]), ..Scripted::default() };
        let (blobs, relay) = silent.start(STALL).await;
        let mut downloader = blobs.get(&relay, id(), vec![0..1, 1..2]).await.unwrap();
        loop {
            if let Ok(result) = timeout(interval, downloader.next()).await {
                return result.err();
            }
        }
    };
    let all = async {
        tokio::join!(
            get(&blobs, &relay, &[0..5, 5..10]),
            // The first blocks in `send`, the second in `finish`.
            put(&blobs, &relay, 1_000, 0..1_000),
            put(&blobs, &relay, 1, []),
            blobs.limits(&relay),
            cancelling,
        )
    };
    let (slow, sending, finishing, limits, cancelling) = timeout(DEADLINE, all).await.unwrap();
    assert_eq!(slow, Ok((0..10).collect()));
    for error in [sending.err(), finishing.err(), limits.err(), cancelling] {
        assert_eq!(error, Some(BlobError::Temporary));
    }
}

// req: BLB-25
#[tokio::test]
async fn acknowledging_without_reading_does_not_block_an_upload_forever() {
    let (answers, live) = mpsc::channel(2);
    let scripted = Scripted { live: Mutex::new(Some(live)), ..Scripted::default() };
    let (blobs, relay) = scripted.start(STALL).await;
    answers.send(opened(&[])).await.unwrap();
    let (mut uploader, mut sent) = (blobs.put(&relay, upload(1_000)).await.unwrap(), 0);
    while timeout(Duration::from_millis(300), uploader.send(sent, piece(0))).await == Ok(Ok(())) {
        sent += 1;
    }
    answers.send(PutAnswer::Stored(sent)).await.unwrap();
    let sending = async { while uploader.send(0, piece(0)).await.is_ok() {} };
    timeout(DEADLINE, sending).await.expect("a timeout");
    assert_eq!(uploader.finish().await, Err(BlobError::Temporary));
}
