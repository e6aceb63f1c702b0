//! Server-side TLS with a certificate that can be replaced at run time.

use std::collections::BTreeMap;
use std::fmt;
use std::sync::{Arc, PoisonError, RwLock, RwLockReadGuard, RwLockWriteGuard};
use std::time::Duration;

use tokio::io::{AsyncRead, AsyncWrite, AsyncWriteExt as _};
use tokio::time::timeout;
use tokio_rustls::TlsAcceptor;
use tokio_rustls::rustls::ServerConfig;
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
/// The ALPN id with which a CA asks for the answer to its challenge (RFC 8737).
const ACME_PROTOCOL: &[u8] = b"acme-tls/1";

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

#[derive(Default)]
struct CertResolver(RwLock<Presented>);

/// The certificates presented to new connections.
#[derive(Default)]
struct Presented {
    /// `None` until a CA has issued the first one.
    certificate: Option<Arc<CertifiedKey>>,
    /// The answers to a CA's challenges, by host name.
    challenges: BTreeMap<String, Arc<CertifiedKey>>,
}

impl Tls {
    /// Creates an acceptor with this certificate.
    ///
    /// # Errors
    ///
    /// [`TlsError`] if it is unusable.
    pub fn new(files: &TlsFiles) -> Result<Self, TlsError> {
        let tls = Self::with_protocols(&PROTOCOLS)?;
        tls.replace(files)?;
        Ok(tls)
    }

    /// Creates an acceptor that can answer a CA's challenges, and has no certificate yet.
    pub(crate) fn for_acme() -> Result<Self, TlsError> {
        Self::with_protocols(&[&PROTOCOLS[..], &[ACME_PROTOCOL]].concat())
    }

    fn with_protocols(protocols: &[&[u8]]) -> Result<Self, TlsError> {
        let shown = Arc::new(CertResolver::default());
        let mut config =
            ServerConfig::builder_with_provider(Arc::new(crate::tls_crypto::provider()))
                .with_safe_default_protocol_versions()
                .map_err(|error| TlsError::Unusable(error.to_string()))?
                .with_no_client_auth()
                .with_cert_resolver(Arc::clone(&shown) as _);
        config.alpn_protocols = protocols.iter().map(|id| id.to_vec()).collect();
        Ok(Self { config: Arc::new(config), resolver: shown })
    }

    /// Replaces the certificate for new connections. Open ones are unaffected.
    ///
    /// # Errors
    ///
    /// [`TlsError`] if it is unusable. The previous certificate then stays.
    pub fn replace(&self, files: &TlsFiles) -> Result<(), TlsError> {
        let new = parse(files)?;
        self.resolver.write().certificate = Some(new);
        Ok(())
    }

    /// Answers the tls-alpn-01 challenge for a name, given the hash of its key authorization.
    pub(crate) fn add_challenge(&self, name: String, digest: &[u8]) -> Result<(), TlsError> {
        let unusable = |error: rcgen::Error| TlsError::Unusable(error.to_string());
        let mut params = rcgen::CertificateParams::new([name.clone()]).map_err(unusable)?;
        params.custom_extensions.push(rcgen::CustomExtension::new_acme_identifier(digest));
        let key = rcgen::KeyPair::generate().map_err(unusable)?;
        let certificate = params.self_signed(&key).map_err(unusable)?.der().clone();
        let key = crate::tls_crypto::provider()
            .key_provider
            .load_private_key(PrivateKeyDer::Pkcs8(key.serialize_der().into()));
        let key = key.map_err(|error| TlsError::Unusable(error.to_string()))?;
        // `CertifiedKey::from_der` would refuse the critical extension.
        let answer = Arc::new(CertifiedKey::new(vec![certificate], key));
        self.resolver.write().challenges.insert(name, answer);
        Ok(())
    }

    pub(crate) fn clear_challenges(&self) {
        self.resolver.write().challenges.clear();
    }

    /// Returns the relay's own current certificate in DER, or no bytes before it has one.
    pub(crate) fn certificate(&self) -> Vec<u8> {
        let presented = self.resolver.read();
        let own = presented.certificate.as_ref().and_then(|current| current.cert.first());
        own.map(|own| own.to_vec()).unwrap_or_default()
    }

    /// Runs the handshake. Returns `None` on failure or timeout, and for a CA's check.
    pub(super) async fn accept<S>(&self, stream: S) -> Option<TlsStream<S>>
    where
        S: AsyncRead + AsyncWrite + Unpin,
    {
        let accepting = async {
            let mut stream =
                TlsAcceptor::from(Arc::clone(&self.config)).accept(stream).await.ok()?;
            if stream.get_ref().1.alpn_protocol() == Some(ACME_PROTOCOL) {
                let _closed = stream.shutdown().await;
                return None;
            }
            Some(stream)
        };
        timeout(HANDSHAKE_TIMEOUT, accepting).await.ok()?
    }
}

impl CertResolver {
    fn read(&self) -> RwLockReadGuard<'_, Presented> {
        self.0.read().unwrap_or_else(PoisonError::into_inner)
    }

    fn write(&self) -> RwLockWriteGuard<'_, Presented> {
        self.0.write().unwrap_or_else(PoisonError::into_inner)
    }
}

impl ResolvesServerCert for CertResolver {
    fn resolve(&self, hello: ClientHello<'_>) -> Option<Arc<CertifiedKey>> {
        if hello.alpn().is_some_and(|offered| offered.eq([ACME_PROTOCOL])) {
            return self.read().challenges.get(hello.server_name()?).cloned();
        }
        self.read().certificate.clone()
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
    CertifiedKey::from_der(chain, key, &crate::tls_crypto::provider())
        .map(Arc::new)
        .map_err(|error| TlsError::Unusable(error.to_string()))
}
