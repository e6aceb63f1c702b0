//! The blob service of the mock relay (`spec/blobs.md`). It records uploads, and serves nothing.

use tokio::sync::mpsc;
use tokio_stream::wrappers::ReceiverStream;
use tonic::{Request, Response, Status, Streaming};

use super::Call;
use super::service::Service;
use crate::stack::v1::blob_service_server::BlobService;
use crate::stack::v1::{self, put_blob_request, put_blob_response};

/// The largest blob, which also bounds the memory of an upload.
const PIECES_MAX: u32 = 128;

type Answers<T> = ReceiverStream<Result<T, Status>>;

impl Service {
    fn check_blobs(&self) -> Result<(), Status> {
        let takes_blobs = self.0.state().manner.takes_blobs;
        takes_blobs.then_some(()).ok_or_else(|| Status::unimplemented("no blob service"))
    }

    async fn record_upload(
        self,
        mut steps: Streaming<v1::PutBlobRequest>,
        answers: mpsc::Sender<Result<v1::PutBlobResponse, Status>>,
    ) {
        use put_blob_response::Step::{Opened, Stored};
        let (mut open, mut pieces) = (v1::BlobOpen::default(), Vec::new());
        while let Ok(Some(v1::PutBlobRequest { step: Some(step) })) = steps.message().await {
            let answer = match step {
                put_blob_request::Step::Open(first) => {
                    open = first;
                    Opened(v1::BlobOpened { held: Vec::new(), expires: open.expires })
                }
                put_blob_request::Step::Piece(_) if pieces.len() >= PIECES_MAX as usize => return,
                put_blob_request::Step::Piece(piece) => {
                    pieces.push(piece);
                    Stored(v1::BlobStored { pieces: pieces.len() as u32, finished: false })
                }
                put_blob_request::Step::Finish(_) => {
                    self.0.add(Call::Upload(open.clone(), pieces.clone()), &[]);
                    Stored(v1::BlobStored { pieces: pieces.len() as u32, finished: true })
                }
            };
            if answers.send(Ok(v1::PutBlobResponse { step: Some(answer) })).await.is_err() {
                return;
            }
        }
    }
}

#[tonic::async_trait]
impl BlobService for Service {
    type PutBlobStream = Answers<v1::PutBlobResponse>;
    type GetBlobStream = Answers<v1::GetBlobResponse>;

    async fn get_blob_limits(
        &self,
        _: Request<v1::GetBlobLimitsRequest>,
    ) -> Result<Response<v1::GetBlobLimitsResponse>, Status> {
        self.check_blobs()?;
        Ok(Response::new(v1::GetBlobLimitsResponse {
            blob_pieces: PIECES_MAX,
            mailbox_pieces: PIECES_MAX.into(),
            lifetime_s: 14 * 24 * 3600,
        }))
    }

    async fn put_blob(
        &self,
        request: Request<Streaming<v1::PutBlobRequest>>,
    ) -> Result<Response<Self::PutBlobStream>, Status> {
        self.check_blobs()?;
        let (answers, stream) = mpsc::channel(16);
        tokio::spawn(self.clone().record_upload(request.into_inner(), answers));
        Ok(Response::new(ReceiverStream::new(stream)))
    }

    async fn get_blob(
        &self,
        _: Request<v1::GetBlobRequest>,
    ) -> Result<Response<Self::GetBlobStream>, Status> {
        self.check_blobs()?;
        Err(Status::not_found("no such blob"))
    }

    async fn drop_blob(
        &self,
        _: Request<v1::DropBlobRequest>,
    ) -> Result<Response<v1::DropBlobResponse>, Status> {
        self.check_blobs().map(|()| Response::new(v1::DropBlobResponse {}))
    }
}
