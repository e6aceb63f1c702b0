//! The programs that a gateway passes on. They are read while they are sent.

use std::io::{self, Read};
use std::sync::Arc;

use http_body_util::{BodyExt as _, StreamBody};
use hyper::body::{Bytes, Frame};
use hyper::header::{self, HeaderValue};
use hyper::{Response, StatusCode};
use tokio::sync::Semaphore;

use crate::http::{Body, whole};

/// This path lists the files, and a file's name follows it.
pub(crate) const PATH: &str = "/downloads/";
/// Maximum requests at once, so that downloads leave the disk to the node.
const RUNNING_MAX: usize = 4;
const CHUNK_BYTES: u64 = 256 * 1024;

/// A source of files for download. Its methods may block.
pub trait Downloads: Send + Sync {
    /// Returns the names and approximate sizes. A name has only letters, digits and `._-+~`.
    fn list(&self) -> Vec<(String, u64)>;

    /// Returns a file's exact size and its content.
    ///
    /// # Errors
    /// If there is no such file, or it cannot be read.
    fn open(&self, name: &str) -> io::Result<(u64, Box<dyn Read + Send>)>;
}

#[derive(Clone)]
pub(crate) struct Offered {
    source: Arc<dyn Downloads>,
    turns: Arc<Semaphore>,
}

impl Offered {
    pub(crate) fn new(source: Arc<dyn Downloads>) -> Self {
        Self { source, turns: Arc::new(Semaphore::new(RUNNING_MAX)) }
    }

    /// An empty name gets the list, with a line `size name` for each file.
    // req: WEB-18
    pub(crate) async fn respond(self, name: String) -> Result<Response<Body>, StatusCode> {
        let turn = self.turns.try_acquire_owned().map_err(|_| StatusCode::SERVICE_UNAVAILABLE)?;
        let answer = tokio::task::spawn_blocking(move || {
            if name.is_empty() {
                let lines =
                    self.source.list().into_iter().map(|(name, size)| format!("{size} {name}\n"));
                return Ok((
                    Response::new(whole(String::from_iter(lines))),
                    "text/plain; charset=utf-8",
                ));
            }
            let (size, content) = self.source.open(&name).map_err(|_| StatusCode::NOT_FOUND)?;
            let chunks =
                futures_util::stream::try_unfold((content, turn), |mut state| async move {
                    let read = move || {
                        let mut chunk = Vec::new();
                        let len = state.0.by_ref().take(CHUNK_BYTES).read_to_end(&mut chunk)?;
                        Ok((len > 0).then(|| (Frame::data(Bytes::from(chunk)), state)))
                    };
                    tokio::task::spawn_blocking(read).await.map_err(io::Error::other)?
                });
            let mut response = Response::new(StreamBody::new(chunks).boxed_unsync());
            response.headers_mut().insert(header::CONTENT_LENGTH, size.into());
            response
                .headers_mut()
                .insert(header::CONTENT_DISPOSITION, HeaderValue::from_static("attachment"));
            Ok::<_, StatusCode>((response, "application/octet-stream"))
        });
        let (mut response, media_type) =
            answer.await.map_err(|_| StatusCode::INTERNAL_SERVER_ERROR)??;
        let headers = [
            (header::CONTENT_TYPE, media_type),
            (header::CACHE_CONTROL, "no-store"),
            (header::X_CONTENT_TYPE_OPTIONS, "nosniff"),
        ];
        response
            .headers_mut()
            .extend(headers.map(|(name, value)| (name, HeaderValue::from_static(value))));
        Ok(response)
    }
}
