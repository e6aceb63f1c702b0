//! A blocking client for the objects under one prefix of an S3 bucket.

use std::io::{self, ErrorKind};
use std::ops::Range;
use std::path::Path;
use std::time::Duration;

use jiff::Timestamp;
use rusty_s3::actions::{ListObjectsV2, ListObjectsV2Response};
use rusty_s3::{Credentials, S3Action as _, UrlStyle};
use tortalk_model::UnixMillis;
use ureq::http::Response;
use ureq::{Agent, Body};

use super::access::Access;
use super::failure::{Backoff, Failure};

const SIGNATURE_LIFE: Duration = Duration::from_secs(600);
/// Maximum size of one page of a listing.
const LISTING_BYTES_MAX: u64 = 8 * 1024 * 1024;
/// Maximum size of the response to a write or a deletion.
const RECEIPT_BYTES_MAX: u64 = 1024;

pub(crate) struct BucketConfig<'c> {
    /// `s3://BUCKET/PREFIX`
    pub(crate) url: &'c str,
    /// The server, if it is not Amazon's.
    pub(crate) endpoint: Option<&'c str>,
    pub(crate) region: &'c str,
    /// The credentials, unless they are in the environment.
    pub(crate) credentials_file: Option<&'c Path>,
    /// CAs to trust beside the system's.
    pub(crate) ca_file: Option<&'c Path>,
}

pub(crate) struct Bucket {
    bucket: rusty_s3::Bucket,
    /// Empty, or ends with a slash.
    prefix: String,
    access: Access,
}

/// An entry of a listing.
pub(super) struct Object {
    /// The key, without the bucket's prefix.
    pub(super) key: String,
    pub(super) modified: Option<UnixMillis>,
}

impl Bucket {
    /// Checks the settings without connecting.
    pub(crate) fn new(config: BucketConfig<'_>) -> Result<Self, String> {
        let BucketConfig { url, endpoint, region, credentials_file, ca_file } = config;
        let path = url.trim().strip_prefix("s3://").unwrap_or_default();
        let (name, prefix) = path.split_once('/').unwrap_or((path, ""));
        if name.is_empty() || name.contains(['@', ':']) {
            return Err("--blobs: expected s3://BUCKET or s3://BUCKET/PREFIX".to_owned());
        }
        let prefix = prefix.split('/').filter(|part| !part.is_empty());
        let prefix = prefix.flat_map(|part| [part, "/"]).collect();
        let bucket = locate(name, endpoint, region);
        let bucket = bucket.ok_or("--s3-endpoint: expected a URL such as https://s3.example")?;
        Ok(Self { bucket, prefix, access: Access::new(credentials_file, ca_file)? })
    }

    pub(super) fn put(&self, key: &str, bytes: &[u8]) -> io::Result<()> {
        let key = self.key(key);
        self.send(RECEIPT_BYTES_MAX, |agent, credentials| {
            let url = self.bucket.put_object(Some(credentials), &key).sign(SIGNATURE_LIFE);
            agent.put(url.as_str()).send(bytes)
        })?;
        Ok(())
    }

    /// Returns `None` if the object does not exist, and `InvalidData` if it is too large.
    pub(super) fn get(
        &self,
        key: &str,
        range: Option<Range<u64>>,
        bytes_max: u64,
    ) -> io::Result<Option<Vec<u8>>> {
        let key = self.key(key);
        let body = self.send(bytes_max, |agent, credentials| {
            let url = self.bucket.get_object(Some(credentials), &key).sign(SIGNATURE_LIFE);
            let mut request = agent.get(url.as_str());
            if let Some(Range { start, end }) = range {
                request = request.header("range", format!("bytes={start}-{}", end - 1));
            }
            request.call()
        });
        match body {
            Err(failure) if failure.is_missing_key() => Ok(None),
            Err(Failure::Transport(ureq::Error::BodyExceedsLimit(_))) => {
                Err(ErrorKind::InvalidData.into())
            }
            body => Ok(Some(body?)),
        }
    }

    pub(super) fn delete(&self, key: &str) -> io::Result<()> {
        let key = self.key(key);
        let deleted = self.send(RECEIPT_BYTES_MAX, |agent, credentials| {
            let url = self.bucket.delete_object(Some(credentials), &key).sign(SIGNATURE_LIFE);
            agent.delete(url.as_str()).call()
        });
        match deleted {
            Err(failure) if !failure.is_missing_key() => Err(failure.into()),
            _ => Ok(()),
        }
    }

    /// Returns the objects whose key starts with `prefix`, which includes a directory.
    pub(super) fn list(&self, prefix: &str) -> io::Result<Vec<Object>> {
        let (mut objects, mut token) = (Vec::new(), None);
        // Our own names need no URL decoding, but the bucket's prefix may still be encoded.
        let depth = self.prefix.matches('/').count();
        loop {
            let page = self.list_page(prefix, token.as_deref(), None)?;
            objects.extend(page.contents.into_iter().filter_map(|object| {
                let key = object.key.replace("%2F", "/");
                let key = key.splitn(depth + 1, '/').nth(depth)?.to_owned();
                Some(Object { key, modified: object.last_modified.and_then(to_millis) })
            }));
            token = page.next_continuation_token;
            if token.is_none() {
                return Ok(objects);
            }
        }
    }

    /// Checks with one small request that the store answers for this bucket.
    pub(super) fn check(&self, prefix: &str) -> io::Result<()> {
        self.list_page(prefix, None, Some(1)).map(drop)
    }

    fn list_page(
        &self,
        prefix: &str,
        token: Option<&str>,
        keys_max: Option<usize>,
    ) -> io::Result<ListObjectsV2Response> {
        let page = self.send(LISTING_BYTES_MAX, |agent, credentials| {
            let mut action = self.bucket.list_objects_v2(Some(credentials));
            action.with_prefix(self.key(prefix));
            token.into_iter().for_each(|token| action.with_continuation_token(token));
            keys_max.into_iter().for_each(|keys| action.with_max_keys(keys));
            agent.get(action.sign(SIGNATURE_LIFE).as_str()).call()
        })?;
        let page = str::from_utf8(&page).ok();
        let page = page.and_then(|page| ListObjectsV2::parse_response(page).ok());
        page.ok_or_else(|| io::Error::other("the S3 store sent an invalid listing"))
    }

    /// Sends a request, with retries, and returns the body of its response.
    fn send(
        &self,
        bytes_max: u64,
        request: impl Fn(&Agent, &Credentials) -> Result<Response<Body>, ureq::Error>,
    ) -> Result<Vec<u8>, Failure> {
        let attempt = |agent: &Agent, credentials: &Credentials| {
            let mut response = request(agent, credentials).map_err(Failure::Transport)?;
            if !response.status().is_success() {
                return Err(Failure::of(response));
            }
            let body = response.body_mut().with_config().limit(bytes_max).read_to_vec();
            body.map_err(Failure::Transport)
        };
        let mut backoff = Backoff::start();
        loop {
            let ((agent, mut credentials), mut refused) = (self.access.current(), None);
            let mut result = attempt(&agent, &credentials);
            let is_denied = result.as_ref().is_err_and(Failure::is_denial);
            if (is_denied || result.as_ref().is_err_and(Failure::is_disconnect))
                && let Some(other) = self.access.alternative(&credentials)
            {
                let second = attempt(&agent, &other);
                // If both are refused, the operator needs the reason for those in the file.
                if !second.as_ref().is_err_and(Failure::is_denial) {
                    refused = is_denied.then_some(std::mem::replace(&mut credentials, other));
                    result = second;
                }
            }
            match &result {
                Err(failure) if !failure.is_missing_key() => match backoff.next_delay(failure) {
                    Some(delay) => std::thread::sleep(delay),
                    None => return result,
                },
                _ => {
                    self.access.confirm(&credentials, refused.as_deref());
                    return result;
                }
            }
        }
    }

    fn key(&self, key: &str) -> String {
        format!("{}{key}", self.prefix)
    }
}

fn locate(name: &str, endpoint: Option<&str>, region: &str) -> Option<rusty_s3::Bucket> {
    // Amazon's wildcard certificates cover one label, so a name with a dot goes into the path.
    let is_label = name.bytes().all(|byte| matches!(byte, b'a'..=b'z' | b'0'..=b'9' | b'-'));
    let style = if endpoint.is_none() && is_label { UrlStyle::VirtualHost } else { UrlStyle::Path };
    let amazon = format!("https://s3.{region}.amazonaws.com");
    let endpoint = endpoint.unwrap_or(&amazon).parse().ok()?;
    rusty_s3::Bucket::new(endpoint, style, name.to_owned(), region.to_owned()).ok()
}

fn to_millis(time: Timestamp) -> Option<UnixMillis> {
    time.as_millisecond().try_into().ok().map(UnixMillis)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_bucket_name_with_dots_is_not_a_host_name() {
        let url = |name, endpoint| locate(name, endpoint, "r").unwrap().base_url().to_string();
        assert_eq!(url("a-1", None), "https://a-1.s3.r.amazonaws.com/");
        assert_eq!(url("relay.example", None), "https://s3.r.amazonaws.com/relay.example/");
        assert_eq!(url("a-1", Some("https://s3.example")), "https://s3.example/a-1/");
    }
}
