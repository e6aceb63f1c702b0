//! Asks the CA when to renew a certificate (RFC 9773). Times are seconds since 1970.

use std::time::Duration;

use instant_acme::{CertificateIdentifier, Error};
use serde_json::Value;
use tokio_rustls::rustls::pki_types::CertificateDer;
use tokio_rustls::rustls::pki_types::pem::PemObject as _;
use tortalk_model::{Backoff, entropy};
use url::Url;
use x509_cert::Certificate;
use x509_cert::der::Decode as _;
use x509_cert::ext::pkix::AuthorityKeyIdentifier;

use super::client::CaClient;
use super::problem::{describe, one_line};
use crate::env::OsEntropy;
use crate::program::validity::format_time;

const ASK_TIMEOUT: Duration = Duration::from_secs(30);
/// The interval between questions unless the CA names one, and the limits of one that it names.
const ASK_INTERVAL: Duration = Duration::from_hours(6);
const ASK_INTERVAL_MIN: Duration = Duration::from_mins(1);
pub(super) const ASK_INTERVAL_MAX: Duration = Duration::from_hours(24);
const ASK_BACKOFF: Backoff = Backoff::new(ASK_INTERVAL_MIN, ASK_INTERVAL);

/// The CA's advice for one certificate.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub(super) struct Advice {
    /// The certificate's identifier.
    pub(super) certificate: String,
    /// The suggested window, and the time that was drawn from it.
    pub(super) window: Option<(u64, u64)>,
    pub(super) renew_at: Option<u64>,
    pub(super) ask_at: u64,
}

impl Advice {
    /// Asks the CA, and keeps the previous window if that fails. `failures` counts the consecutive
    /// temporary errors.
    pub(super) async fn update(
        &mut self,
        client: &CaClient,
        directory: &Url,
        failures: &mut u32,
        now: u64,
    ) {
        let info = tokio::time::timeout(ASK_TIMEOUT, self.fetch(client, directory)).await;
        let (info, answer) = (info.unwrap_or(Err(Error::Timeout(None))), client.last_answer());
        let earlier = std::mem::take(failures);
        let interval = match info.and_then(|info| info.map(|info| self.follow(&info)).transpose()) {
            Ok(_) => answer.retry_after.unwrap_or(ASK_INTERVAL),
            Err(error) => {
                let error = describe(&error, answer, directory);
                tracing::warn!("cannot ask the CA when to renew: {error}");
                *failures = if answer.is_temporary() { earlier.saturating_add(1) } else { 0 };
                let backoff = if *failures > 0 { ASK_BACKOFF.nth(earlier) } else { ASK_INTERVAL };
                backoff.max(answer.retry_after.unwrap_or_default())
            }
        };
        self.ask_at = now + interval.clamp(ASK_INTERVAL_MIN, ASK_INTERVAL_MAX).as_secs();
    }

    /// Returns `None` if the CA lacks the extension.
    async fn fetch(&self, client: &CaClient, directory: &Url) -> Result<Option<Value>, Error> {
        let directory = client.fetch(directory.as_str()).await?;
        let Some(base) = directory["renewalInfo"].as_str() else { return Ok(None) };
        let url = format!("{}/{}", base.trim_end_matches('/'), self.certificate);
        client.fetch(&url).await.map(Some)
    }

    fn follow(&mut self, info: &Value) -> Result<(), Error> {
        let time = |name: &str| {
            let time: jiff::Timestamp = info["suggestedWindow"][name].as_str()?.parse().ok()?;
            Some(time)
        };
        let window = time("start").zip(time("end")).filter(|(start, end)| start < end);
        let window = <[_; 2]>::from(window.ok_or(Error::Str("a valid renewal window"))?);
        let [start, end] = window.map(|time| u64::try_from(time.as_second()).unwrap_or(0));
        // Drawing again from the same window would favour its start.
        if self.window.replace((start, end)) != Some((start, end)) {
            let random = u64::from_be_bytes(entropy::array(&mut OsEntropy));
            let renew_at = *self.renew_at.insert(start + random % (end - start).max(1));
            let why = info["explanationURL"].as_str().map(|url| format!(": see {}", one_line(url)));
            let (renew_at, why) = (format_time(renew_at), why.unwrap_or_default());
            tracing::info!("the CA advises renewing at {renew_at}{why}");
        }
        Ok(())
    }
}

/// Returns the identifier of a chain's first certificate, if it names its issuer's key.
pub(super) fn identify(chain: &str) -> Option<CertificateIdentifier<'static>> {
    let der = CertificateDer::from_pem_slice(chain.as_bytes()).ok()?;
    let leaf = Certificate::from_der(&der).ok()?.tbs_certificate().clone();
    let issuer = leaf.get_extension::<AuthorityKeyIdentifier>().ok()??.1.key_identifier?;
    Some(CertificateIdentifier::new(
        issuer.as_bytes().into(),
        leaf.serial_number().as_bytes().into(),
    ))
}
