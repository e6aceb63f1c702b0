//! Server-side TLS with a certificate that can be replaced at run time.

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

/// Timeout for the handshake.
const HANDSHAKE_TIMEOUT: Duration = Duration::from_secs(10);
/// The ALPN ids in order of preference. gRPC clients offer only HTTP/2. Browsers offer both, and
/// are served over HTTP/1.1.
const PROTOCOLS: [&[u8]; 2] = [b"http/1.1", b"h2"];

/// A certificate chain and its key, both as PEM text.
#[derive(Clone, PartialEq, Eq)]
pub struct TlsFiles {
    /// The chain, the relay's own certificate first.
    pub certificate: String,
    /// Its private key.
    pub key: String,
}

/// The reason that a certificate is unusable.
#[derive(Debug, Clone, PartialEq, Eq, thiserror::Error)]
#[non_exhaustive]
pub enum TlsError {
    /// The file contains no certificate.
    #[error("the certificate file contains no PEM certificate")]
    NoCertificate,
    /// The file contains no key.
    #[error("the key file contains no PEM private key")]
    NoKey,
    /// The certificate and key do not work together.
    #[error("the certificate and key cannot be used together: {0}")]
    Unusable(String),
}

/// A TLS acceptor. Clones share the certificate.
#[derive(Clone)]
pub struct Tls {
    config: Arc<ServerConfig>,
    resolver: Arc<CertResolver>,
}

/// The certificate presented to new connections.
struct CertResolver(RwLock<Arc<CertifiedKey>>);

impl Tls {
    /// Creates an acceptor with this certificate.
    ///
    /// # Errors
    ///
    /// [`TlsError`] if it is unusable.
    pub fn new(files: &TlsFiles) -> Result<Self, TlsError> {
        let shown = Arc::new(CertResolver(RwLock::new(parse(files)?)));
        let mut config = ServerConfig::builder_with_provider(Arc::new(ring::default_provider()))
            .with_safe_default_protocol_versions()
            .map_err(|error| TlsError::Unusable(error.to_string()))?
            .with_no_client_auth()
            .with_cert_resolver(Arc::clone(&shown) as _);
        config.alpn_protocols = PROTOCOLS.map(<[u8]>::to_vec).into();
        Ok(Self { config: Arc::new(config), resolver: shown })
    }

    /// Replaces the certificate for new connections. Open ones are unaffected.
    ///
    /// # Errors
    ///
    /// [`TlsError`] if it is unusable. The previous certificate then stays.
    pub fn replace(&self, files: &TlsFiles) -> Result<(), TlsError> {
        let new = parse(files)?;
        *self.resolver.0.write().unwrap_or_else(PoisonError::into_inner) = new;
        Ok(())
    }

    /// Returns the relay's own current certificate, in DER.
    pub(crate) fn certificate(&self) -> Vec<u8> {
        let current = self.resolver.0.read().unwrap_or_else(PoisonError::into_inner);
        current.cert.first().expect("`parse` refuses an empty chain").to_vec()
    }

    /// Runs the handshake. Returns `None` on failure or timeout.
    pub(super) async fn accept<S>(&self, stream: S) -> Option<TlsStream<S>>
    where
        S: AsyncRead + AsyncWrite + Unpin,
    {
        let accepting = TlsAcceptor::from(Arc::clone(&self.config)).accept(stream);
        timeout(HANDSHAKE_TIMEOUT, accepting).await.ok()?.ok()
    }
}

impl ResolvesServerCert for CertResolver {
    fn resolve(&self, _: ClientHello<'_>) -> Option<Arc<CertifiedKey>> {
        Some(Arc::clone(&self.0.read().unwrap_or_else(PoisonError::into_inner)))
    }
}

impl fmt::Debug for CertResolver {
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
    // The parse error is omitted, because it could quote part of the key.
    let key = PrivateKeyDer::from_pem_slice(files.key.as_bytes()).map_err(|_| TlsError::NoKey)?;
    CertifiedKey::from_der(chain, key, &ring::default_provider())
        .map(Arc::new)
        .map_err(|error| TlsError::Unusable(error.to_string()))
}
