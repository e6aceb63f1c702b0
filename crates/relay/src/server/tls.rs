//! TLS towards clients, with a certificate that can be replaced while it is used.

use std::fmt;
use std::sync::{Arc, PoisonError, RwLock};
use std::time::Duration;

use tokio::io::{AsyncRead, AsyncWrite};
use tokio::time::timeout;
use tokio_rustls::TlsAcceptor;
use tokio_rustls::rustls::ServerConfig;
use tokio_rustls::rustls::crypto::ring;
use tokio_rustls::rustls::pki_types::pem::PemObject as _;
use tokio_rustls::rustls::pki_types::{CertificateDer, PrivateKeyDer};
use tokio_rustls::rustls::server::{ClientHello, ResolvesServerCert};
use tokio_rustls::rustls::sign::CertifiedKey;
use tokio_rustls::server::TlsStream;

/// A handshake is over by then.
const HANDSHAKE_TIMEOUT: Duration = Duration::from_secs(10);
/// The one protocol that is spoken inside, as TLS names it.
const HTTP2: &[u8] = b"h2";

/// A certificate chain and its key, both as PEM text.
#[derive(Clone, PartialEq, Eq)]
pub struct TlsFiles {
    /// The chain, the relay's own certificate first.
    pub certificate: String,
    /// Its private key.
    pub key: String,
}

/// Why a certificate is of no use.
#[derive(Debug, Clone, PartialEq, Eq, thiserror::Error)]
#[non_exhaustive]
pub enum TlsError {
    /// There is none.
    #[error("the certificate file contains no PEM certificate")]
    NoCertificate,
    /// There is no key.
    #[error("the key file contains no PEM private key")]
    NoKey,
    /// The two are of no use together.
    #[error("the certificate and key cannot be used together: {0}")]
    Unusable(String),
}

/// Makes TLS of connections. Copies show the same certificate.
#[derive(Clone)]
pub struct Tls {
    config: Arc<ServerConfig>,
    shown: Arc<Shown>,
}

/// What is shown to whoever connects now.
struct Shown(RwLock<Arc<CertifiedKey>>);

impl Tls {
    /// Shows this certificate.
    ///
    /// # Errors
    /// [`TlsError`] when it is of no use.
    pub fn new(files: &TlsFiles) -> Result<Self, TlsError> {
        let shown = Arc::new(Shown(RwLock::new(parse(files)?)));
        let mut config = ServerConfig::builder_with_provider(Arc::new(ring::default_provider()))
            .with_safe_default_protocol_versions()
            .map_err(|error| TlsError::Unusable(error.to_string()))?
            .with_no_client_auth()
            .with_cert_resolver(Arc::clone(&shown) as _);
        config.alpn_protocols = vec![HTTP2.to_vec()];
        Ok(Self { config: Arc::new(config), shown })
    }

    /// Shows another one to whoever connects from now on. Open connections go on.
    ///
    /// # Errors
    /// [`TlsError`] when it is of no use; the one before is shown then.
    pub fn replace(&self, files: &TlsFiles) -> Result<(), TlsError> {
        let new = parse(files)?;
        *self.shown.0.write().unwrap_or_else(PoisonError::into_inner) = new;
        Ok(())
    }

    /// The handshake; `None` when it fails, or takes too long.
    pub(super) async fn accept<S>(&self, stream: S) -> Option<TlsStream<S>>
    where
        S: AsyncRead + AsyncWrite + Unpin,
    {
        let accepting = TlsAcceptor::from(Arc::clone(&self.config)).accept(stream);
        timeout(HANDSHAKE_TIMEOUT, accepting).await.ok()?.ok()
    }
}

impl ResolvesServerCert for Shown {
    fn resolve(&self, _: ClientHello<'_>) -> Option<Arc<CertifiedKey>> {
        Some(Arc::clone(&self.0.read().unwrap_or_else(PoisonError::into_inner)))
    }
}

impl fmt::Debug for Shown {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str("Shown")
    }
}

fn parse(files: &TlsFiles) -> Result<Arc<CertifiedKey>, TlsError> {
    let chain = CertificateDer::pem_slice_iter(files.certificate.as_bytes());
    let chain: Vec<_> = chain.collect::<Result<_, _>>().map_err(|_| TlsError::NoCertificate)?;
    if chain.is_empty() {
        return Err(TlsError::NoCertificate);
    }
    // What is wrong with the text is not said: it could be part of the key.
    let key = PrivateKeyDer::from_pem_slice(files.key.as_bytes()).map_err(|_| TlsError::NoKey)?;
    CertifiedKey::from_der(chain, key, &ring::default_provider())
        .map(Arc::new)
        .map_err(|error| TlsError::Unusable(error.to_string()))
}
