//! The HTTPS client for a CA. It keeps what the ACME library drops from a response.

use std::pin::Pin;
use std::sync::{Arc, Mutex, PoisonError};
use std::time::Duration;

use http_body_util::Limited;
use hyper::body::Bytes;
use hyper::{Request, StatusCode, header};
use hyper_rustls::{HttpsConnector, HttpsConnectorBuilder};
use hyper_util::client::legacy::Client;
use hyper_util::client::legacy::connect::HttpConnector;
use hyper_util::rt::TokioExecutor;
use instant_acme::{BodyWrapper, BytesResponse, Error, HttpClient};
use tokio_rustls::rustls::ClientConfig;

use crate::env::Clock;
use crate::push::retry_after;

const CONNECT_TIMEOUT: Duration = Duration::from_secs(20);
const RESPONSE_BYTES_MAX: usize = 1024 * 1024;

/// A client for one request at a time. Clones share the last answer.
#[derive(Clone)]
pub(super) struct CaClient {
    https: Client<HttpsConnector<HttpConnector>, BodyWrapper<Bytes>>,
    clock: Clock,
    last: Arc<Mutex<Answer>>,
}

/// The head of a response. The default stands for none.
#[derive(Debug, Clone, Copy, Default)]
pub(super) struct Answer {
    pub(super) status: Option<StatusCode>,
    pub(super) retry_after: Option<Duration>,
}

impl Answer {
    /// True if the CA has not judged the request, so that the same one may succeed later.
    pub(super) fn is_temporary(self) -> bool {
        self.status.is_none_or(|status| matches!(status.as_u16(), 408 | 429 | 500..))
    }
}

impl CaClient {
    pub(super) fn new(tls: ClientConfig, clock: Clock) -> Self {
        let mut tcp = HttpConnector::new();
        tcp.enforce_http(false);
        tcp.set_connect_timeout(Some(CONNECT_TIMEOUT));
        let https = HttpsConnectorBuilder::new().with_tls_config(tls);
        let https = https.https_only().enable_http1().wrap_connector(tcp);
        let https = Client::builder(TokioExecutor::new()).build(https);
        Self { https, clock, last: Arc::default() }
    }

    pub(super) fn last_answer(&self) -> Answer {
        *self.last.lock().unwrap_or_else(PoisonError::into_inner)
    }

    /// Fetches JSON without authentication.
    pub(super) async fn fetch(&self, url: &str) -> Result<serde_json::Value, Error> {
        let request = Request::get(url).header(header::USER_AGENT, "tortalk-relay");
        let mut response = self.request(request.body(BodyWrapper::default())?).await?;
        if !response.parts.status.is_success() {
            return Err(Error::Str("a successful status"));
        }
        Ok(serde_json::from_slice(&response.body.into_bytes().await.map_err(Error::Other)?)?)
    }

    fn record(&self, answer: Answer) {
        *self.last.lock().unwrap_or_else(PoisonError::into_inner) = answer;
    }
}

impl HttpClient for CaClient {
    fn request(
        &self,
        request: Request<BodyWrapper<Bytes>>,
    ) -> Pin<Box<dyn Future<Output = Result<BytesResponse, Error>> + Send>> {
        let client = self.clone();
        Box::pin(async move {
            client.record(Answer::default());
            let response = client.https.request(request).await;
            let response = response.map_err(|error| Error::Other(error.into()))?;
            let retry_after = retry_after(response.headers(), client.clock.now().wall);
            client.record(Answer { status: Some(response.status()), retry_after });
            Ok(response.map(|body| Limited::new(body, RESPONSE_BYTES_MAX)).into())
        })
    }
}
