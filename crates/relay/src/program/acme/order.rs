//! Orders a certificate (RFC 8555), and proves each name on the relay's TLS port (RFC 8737).

use std::sync::Arc;
use std::time::Duration;

use instant_acme::{
    Account, AuthorizationStatus, CertificateIdentifier, ChallengeStatus, ChallengeType, Error,
    Identifier, NewOrder, Order, OrderStatus,
};
use rcgen::{CertificateParams, DistinguishedName, KeyPair};
use tokio::time::{Instant, sleep, timeout};
use tokio_rustls::rustls::{ClientConfig, RootCertStore};
use tortalk_model::Backoff;
use url::Url;
use zeroize::Zeroizing;

use super::client::CaClient;
use super::folder::AcmeFolder;
use super::options::AcmeOptions;
use super::problem::{describe, describe_challenge, is_about, kind};
use super::state::PlacedOrder;
use crate::env::Clock;
use crate::server::{Tls, TlsFiles};
use crate::trust::trusted_certificates;

/// The time for placing an order, and again for completing it. The library has no timeout.
const STEP_TIMEOUT: Duration = Duration::from_secs(300);
const POLL_BACKOFF: Backoff = Backoff::new(Duration::from_millis(250), Duration::from_secs(10));
/// An order that takes longer is resumed later.
const POLL_TIMEOUT: Duration = Duration::from_secs(120);

/// The reason that an attempt has failed.
#[derive(Debug, thiserror::Error)]
#[error("{reason}")]
pub(super) struct OrderError {
    /// The cause and its remedy.
    reason: String,
    /// False if the CA has done no work, so that another attempt counts against no rate limit.
    pub(super) is_counted: bool,
    pub(super) retry_after: Option<Duration>,
    /// The names without which an order may succeed.
    pub(super) refused: Vec<String>,
}

impl From<String> for OrderError {
    fn from(reason: String) -> Self {
        Self { reason, is_counted: true, retry_after: None, refused: Vec::new() }
    }
}

/// A CA.
pub(super) struct Issuer {
    pub(super) directory: Url,
    tls: ClientConfig,
    email: Option<String>,
}

/// The relay's account during one attempt.
pub(super) struct Session {
    directory: Url,
    client: CaClient,
    account: Account,
}

impl Issuer {
    /// Reads the trusted certificates, and connects to nothing.
    pub(super) fn new(options: &AcmeOptions) -> Result<Self, String> {
        let mut roots = RootCertStore::empty();
        roots.add_parsable_certificates(trusted_certificates(options.acme_ca.as_deref())?);
        if roots.is_empty() {
            return Err("no CA is trusted for the ACME directory: install the package \
                        ca-certificates, or set --acme-ca"
                .to_owned());
        }
        let tls = ClientConfig::builder_with_provider(Arc::new(crate::tls_crypto::provider()))
            .with_safe_default_protocol_versions()
            .map_err(|error| error.to_string())?
            .with_root_certificates(roots)
            .with_no_client_auth();
        Ok(Self { directory: options.directory(), tls, email: options.acme_email.clone() })
    }

    pub(super) fn client(&self, clock: &Clock) -> CaClient {
        CaClient::new(self.tls.clone(), clock.clone())
    }

    /// Finds the account of the stored key, or creates it.
    pub(super) async fn log_in(
        &self,
        folder: &AcmeFolder,
        clock: &Clock,
    ) -> Result<Session, OrderError> {
        let not_counted = |reason: String| OrderError { is_counted: false, ..reason.into() };
        let key = folder.account_key().map_err(not_counted)?;
        let (client, directory) = (self.client(clock), self.directory.clone());
        let builder = Account::builder_with_http(Box::new(client.clone()));
        let found = in_time(builder.create_from_key(key, directory.to_string())).await;
        let (account, _) = found.map_err(|error| OrderError {
            is_counted: matches!(error, Error::Api(_)),
            retry_after: client.last_answer().retry_after,
            ..describe(&error, client.last_answer(), &directory).into()
        })?;
        let session = Session { directory, client, account };
        // A refused address must not cost the relay its certificate.
        if let Some(email) = &self.email
            && let Err(error) =
                in_time(session.account.update_contacts(&[&format!("mailto:{email}")])).await
        {
            tracing::warn!("cannot register --acme-email: {}", session.failure(&error, &[]));
        }
        Ok(session)
    }
}

impl Session {
    /// Fetches an earlier order. Returns `None` if it has failed, or the CA no longer knows it.
    pub(super) async fn resume(&self, placed: &PlacedOrder) -> Result<Option<Order>, OrderError> {
        let error = match in_time(self.account.order(placed.url.clone())).await {
            Ok(mut order) => {
                return Ok((order.state().status != OrderStatus::Invalid).then_some(order));
            }
            Err(error) => error,
        };
        let is_gone = match &error {
            Error::Api(problem) => kind(problem) != "badNonce",
            other => matches!(other, Error::Json(_)),
        };
        match is_gone && !self.client.last_answer().is_temporary() {
            true => Ok(None),
            false => Err(self.failure(&error, &[])),
        }
    }

    /// Places an order with a new key, as the successor of the certificate `replaces`.
    pub(super) async fn place(
        &self,
        names: &[String],
        replaces: Option<CertificateIdentifier<'static>>,
        now: u64,
    ) -> Result<(Order, PlacedOrder), OrderError> {
        // The library's own key is on P-384, which makes every handshake slower.
        let key = KeyPair::generate_for(&rcgen::PKCS_ECDSA_P256_SHA256);
        let key = Zeroizing::new(key.map_err(|error| error.to_string())?.serialize_pem());
        let identifiers: Vec<_> = names.iter().cloned().map(Identifier::Dns).collect();
        let order = in_time(async {
            if let Some(replaces) = replaces {
                let renewal = NewOrder::new(&identifiers).replaces(replaces);
                match self.account.new_order(&renewal).await {
                    Err(Error::Unsupported(_)) => {}
                    // The CA may have another account or successor on record.
                    Err(_) if !self.client.last_answer().is_temporary() => {}
                    placed => return placed,
                }
            }
            self.account.new_order(&NewOrder::new(&identifiers)).await
        });
        let order = order.await.map_err(|error| self.failure(&error, names))?;
        let url = order.url().to_owned();
        Ok((order, PlacedOrder { url, names: names.to_vec(), key, placed_at: now }))
    }

    /// Takes an order from any state to its certificate. Meanwhile `tls` answers the challenges.
    pub(super) async fn complete(
        &self,
        mut order: Order,
        placed: &PlacedOrder,
        tls: &Tls,
    ) -> Result<TlsFiles, OrderError> {
        let fail = |error| self.failure(&error, &placed.names);
        let completed = timeout(STEP_TIMEOUT, async {
            if order.state().status == OrderStatus::Pending {
                self.start_challenges(&mut order, tls).await?;
                self.await_challenges(&mut order).await?;
                self.poll(&mut order, OrderStatus::Pending).await.map_err(fail)?;
            }
            if order.state().status == OrderStatus::Ready {
                let request = signing_request(placed).map_err(|error| error.to_string())?;
                order.finalize_csr(&request).await.map_err(fail)?;
            }
            self.poll(&mut order, OrderStatus::Processing).await.map_err(fail)?;
            let certificate = order.certificate().await.map_err(fail)?;
            let certificate = certificate.ok_or_else(|| fail(Error::Timeout(None)))?;
            Ok(TlsFiles { certificate, key: placed.key.to_string() })
        });
        let completed = completed.await;
        tls.clear_challenges();
        completed.unwrap_or_else(|_| Err(fail(Error::Timeout(None))))
    }

    async fn start_challenges(&self, order: &mut Order, tls: &Tls) -> Result<(), OrderError> {
        let mut authorizations = order.authorizations();
        while let Some(authorization) = authorizations.next().await {
            let mut authorization = authorization.map_err(|error| self.failure(&error, &[]))?;
            if authorization.status != AuthorizationStatus::Pending {
                continue;
            }
            let Some(mut challenge) = authorization.challenge(ChallengeType::TlsAlpn01) else {
                return Err("the CA does not offer the tls-alpn-01 challenge".to_owned().into());
            };
            let (name, proof) = (challenge.identifier().to_string(), challenge.key_authorization());
            tls.add_challenge(name, proof.digest().as_ref()).map_err(|error| error.to_string())?;
            if challenge.status == ChallengeStatus::Pending
                && let Err(error) = challenge.set_ready().await
                // A challenge that fails at once must not stop the others.
                && !self.client.last_answer().status.is_some_and(|status| status.is_success())
            {
                return Err(self.failure(&error, &[]));
            }
        }
        Ok(())
    }

    /// Waits for the verdict on every name, although the first failure already ends the order.
    async fn await_challenges(&self, order: &mut Order) -> Result<(), OrderError> {
        let (mut polling, mut failure) = (Polling::new(&self.client), None::<OrderError>);
        let fail = |error| self.failure(&error, &[]);
        let mut authorizations = order.authorizations();
        while let Some(authorization) = authorizations.next().await {
            let mut authorization = authorization.map_err(fail)?;
            while authorization.status == AuthorizationStatus::Pending {
                polling.wait().await.map_err(fail)?;
                authorization.refresh().await.map_err(fail)?;
            }
            if authorization.status != AuthorizationStatus::Valid {
                let problem = authorization.challenges.iter().find_map(|one| one.error.as_ref());
                let unknown = || "the CA has rejected a name without a reason".to_owned();
                let reason = || problem.map_or_else(unknown, describe_challenge).into();
                let name = authorization.identifier().to_string();
                failure.get_or_insert_with(reason).refused.push(name);
            }
        }
        failure.map_or(Ok(()), Err)
    }

    /// Waits until the order has left this status.
    async fn poll(&self, order: &mut Order, status: OrderStatus) -> Result<(), Error> {
        let mut polling = Polling::new(&self.client);
        while order.state().status == status {
            polling.wait().await?;
            order.refresh().await?;
        }
        Ok(())
    }

    /// Describes the error of the last request, which may be about some of `names`.
    fn failure(&self, error: &Error, names: &[String]) -> OrderError {
        let answer = self.client.last_answer();
        // A limit that ends by itself is no reason to give up a name.
        let is_refused = |name: &&String| match (error, answer.retry_after) {
            (Error::Api(problem), None) => is_about(problem, name),
            _ => false,
        };
        OrderError {
            retry_after: answer.retry_after,
            refused: names.iter().filter(is_refused).cloned().collect(),
            ..describe(error, answer, &self.directory).into()
        }
    }
}

/// The pauses between looks at something that the CA is working on.
struct Polling<'a> {
    client: &'a CaClient,
    count: u32,
    deadline: Instant,
}

impl<'a> Polling<'a> {
    fn new(client: &'a CaClient) -> Self {
        Self { client, count: 0, deadline: Instant::now() + POLL_TIMEOUT }
    }

    async fn wait(&mut self) -> Result<(), Error> {
        let asked = self.client.last_answer().retry_after.unwrap_or_default();
        let pause = asked.max(POLL_BACKOFF.nth(self.count));
        if pause > self.deadline.saturating_duration_since(Instant::now()) {
            return Err(Error::Timeout(None));
        }
        self.count += 1;
        sleep(pause).await;
        Ok(())
    }
}

async fn in_time<T>(step: impl Future<Output = Result<T, Error>>) -> Result<T, Error> {
    timeout(STEP_TIMEOUT, step).await.unwrap_or(Err(Error::Timeout(None)))
}

fn signing_request(placed: &PlacedOrder) -> Result<Vec<u8>, rcgen::Error> {
    let mut params = CertificateParams::new(placed.names.clone())?;
    params.distinguished_name = DistinguishedName::new();
    Ok(params.serialize_request(&KeyPair::from_pem(&placed.key)?)?.der().to_vec())
}
