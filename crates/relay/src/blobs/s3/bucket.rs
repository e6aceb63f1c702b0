//! A blocking client for the objects under one prefix of an S3 bucket.
//!
//! Its errors never include a URL, which has a blob's id and a signature in it.

use std::io;
use std::ops::Range;
use std::path::Path;
use std::sync::Arc;
use std::time::Duration;

use rusty_s3::actions::ListObjectsV2;
use rusty_s3::{Credentials, S3Action as _, UrlStyle};
use tokio_rustls::rustls::crypto::ring;
use ureq::http::{Response, StatusCode};
use ureq::tls::{Certificate, RootCerts, TlsConfig};
use ureq::{Agent, Body};

use crate::trust::trusted_certificates;

const REQUEST_TIMEOUT: Duration = Duration::from_secs(20);
const SIGNATURE_LIFE: Duration = Duration::from_secs(600);
/// Pauses before a request is repeated. S3 asks clients to retry server errors.
const RETRY_DELAYS: [Duration; 2] = [Duration::from_millis(100), Duration::from_millis(500)];
/// Maximum size of one page of a listing.
const LISTING_BYTES_MAX: u64 = 8 * 1024 * 1024;

pub(crate) struct BucketConfig<'c> {
    /// `s3://BUCKET/PREFIX`
    pub(crate) url: &'c str,
    /// The server, if it is not Amazon's.
    pub(crate) endpoint: Option<&'c str>,
    pub(crate) region: &'c str,
    pub(crate) credentials: Credentials,
    pub(crate) ca_file: Option<&'c Path>,
}

pub(crate) struct Bucket {
    bucket: rusty_s3::Bucket,
    /// Empty, or ends with a slash.
    prefix: String,
    credentials: Credentials,
    agent: Agent,
}

impl Bucket {
    /// Checks the settings without connecting.
    pub(crate) fn new(config: BucketConfig<'_>) -> Result<Self, String> {
        let BucketConfig { url, endpoint, region, credentials, ca_file } = config;
        let path = url.trim().strip_prefix("s3://").unwrap_or_default();
        let (name, prefix) = path.split_once('/').unwrap_or((path, ""));
        if name.is_empty() || name.contains(['@', ':']) {
            return Err("--blobs: expected s3://BUCKET or s3://BUCKET/PREFIX".to_owned());
        }
        let prefix = prefix.split('/').filter(|part| !part.is_empty());
        let prefix = prefix.flat_map(|part| [part, "/"]).collect();
        let (endpoint, style) = match endpoint {
            Some(endpoint) => (endpoint.to_owned(), UrlStyle::Path),
            None => (format!("https://s3.{region}.amazonaws.com"), UrlStyle::VirtualHost),
        };
        let bucket = endpoint.parse().ok().and_then(|endpoint| {
            rusty_s3::Bucket::new(endpoint, style, name.to_owned(), region.to_owned()).ok()
        });
        let bucket = bucket.ok_or("--s3-endpoint: expected a URL such as https://s3.example")?;
        let roots = trusted_certificates(ca_file)?;
        let roots: Vec<_> =
            roots.iter().map(|root| Certificate::from_der(root).to_owned()).collect();
        let tls = TlsConfig::builder()
            .root_certs(RootCerts::new_with_certs(&roots))
            .unversioned_rustls_crypto_provider(Arc::new(ring::default_provider()));
        let agent = Agent::config_builder()
            .tls_config(tls.build())
            .http_status_as_error(false)
            .max_redirects(0)
            .proxy(None)
            .timeout_global(Some(REQUEST_TIMEOUT));
        Ok(Self { bucket, prefix, credentials, agent: agent.build().into() })
    }

    pub(super) fn put(&self, key: &str, bytes: &[u8]) -> io::Result<()> {
        let key = self.key(key);
        let url = self.bucket.put_object(Some(&self.credentials), &key).sign(SIGNATURE_LIFE);
        send(|| self.agent.put(url.as_str()).send(bytes), 1024)?.ok_or_else(no_bucket).map(drop)
    }

    /// Returns `None` if the object does not exist.
    pub(super) fn get(
        &self,
        key: &str,
        range: Option<Range<u64>>,
        bytes_max: u64,
    ) -> io::Result<Option<Vec<u8>>> {
        let key = self.key(key);
        let url = self.bucket.get_object(Some(&self.credentials), &key).sign(SIGNATURE_LIFE);
        let request = || {
            let request = self.agent.get(url.as_str());
            match &range {
                Some(range) => {
                    request.header("range", format!("bytes={}-{}", range.start, range.end - 1))
                }
                None => request,
            }
            .call()
        };
        send(request, bytes_max)
    }

    pub(super) fn delete(&self, key: &str) -> io::Result<()> {
        let key = self.key(key);
        let url = self.bucket.delete_object(Some(&self.credentials), &key).sign(SIGNATURE_LIFE);
        send(|| self.agent.delete(url.as_str()).call(), 1024).map(drop)
    }

    /// Returns the rest of each key that starts with `prefix`.
    pub(super) fn list(&self, prefix: &str) -> io::Result<Vec<String>> {
        let (prefix, mut names, mut token) = (self.key(prefix), Vec::new(), None::<String>);
        loop {
            let mut action = self.bucket.list_objects_v2(Some(&self.credentials));
            action.with_prefix(&prefix);
            token.iter().for_each(|token| action.with_continuation_token(token));
            let url = action.sign(SIGNATURE_LIFE);
            let page = send(|| self.agent.get(url.as_str()).call(), LISTING_BYTES_MAX)?;
            let page = String::from_utf8(page.ok_or_else(no_bucket)?).ok();
            let page = page.and_then(|page| ListObjectsV2::parse_response(&page).ok());
            let page =
                page.ok_or_else(|| io::Error::other("the S3 store sent an invalid listing"))?;
            // Our own names need no URL decoding, but the prefix may have been encoded.
            let name = |key: &str| key.replace("%2F", "/").rsplit('/').next().map(str::to_owned);
            names.extend(page.contents.iter().filter_map(|object| name(&object.key)));
            token = page.next_continuation_token.filter(|token| !token.is_empty());
            if token.is_none() {
                return Ok(names);
            }
        }
    }

    fn key(&self, key: &str) -> String {
        format!("{}{key}", self.prefix)
    }
}

/// Sends a request, with retries. Returns its body, or `None` for status 404.
fn send(
    request: impl Fn() -> Result<Response<Body>, ureq::Error>,
    bytes_max: u64,
) -> io::Result<Option<Vec<u8>>> {
    let mut delays = RETRY_DELAYS.into_iter();
    let mut response = loop {
        let response = request();
        let is_transient = match &response {
            Ok(response) => response.status().is_server_error(),
            Err(error) => matches!(error, ureq::Error::Io(_)),
        };
        match delays.next().filter(|_| is_transient) {
            Some(delay) => std::thread::sleep(delay),
            None => break response.map_err(unreachable)?,
        }
    };
    match response.status() {
        StatusCode::NOT_FOUND => Ok(None),
        status if status.is_success() => {
            let body = response.body_mut().with_config().limit(bytes_max + 1).read_to_vec();
            body.map(Some).map_err(unreachable)
        }
        StatusCode::FORBIDDEN => Err(io::Error::other(
            "the S3 store denies access: check the credentials, --s3-region and this host's clock",
        )),
        status => Err(io::Error::other(format!("the S3 store answers with status {status}"))),
    }
}

fn unreachable(error: ureq::Error) -> io::Error {
    let reason = match error {
        ureq::Error::Io(error) => error.to_string(),
        ureq::Error::Rustls(error) => error.to_string(),
        ureq::Error::Timeout(_) => "timeout".to_owned(),
        ureq::Error::HostNotFound => "unknown host".to_owned(),
        _ => "invalid response".to_owned(),
    };
    io::Error::other(format!("the S3 store is unreachable: {reason}"))
}

fn no_bucket() -> io::Error {
    io::Error::other("the S3 bucket does not exist")
}
