//! TLS for relay connections.

use std::io;
use std::sync::Arc;

use tokio::sync::OnceCell;
use tokio_rustls::TlsConnector;
use tokio_rustls::client::TlsStream;
use tokio_rustls::rustls::client::WebPkiServerVerifier;
use tokio_rustls::rustls::client::danger::{
    HandshakeSignatureValid, ServerCertVerified, ServerCertVerifier,
};
use tokio_rustls::rustls::crypto::{CryptoProvider, verify_tls13_signature};
use tokio_rustls::rustls::pki_types::{CertificateDer, ServerName, UnixTime};
use tokio_rustls::rustls::version::TLS13;
use tokio_rustls::rustls::{
    CertificateError, ClientConfig, DigitallySignedStruct, Error as TlsError, RootCertStore,
    SignatureScheme,
};

use super::dial::Stream;

/// The ALPN id of the only supported protocol.
const HTTP2: &[u8] = b"h2";

/// A TLS connector.
pub(crate) struct Tls {
    /// The trusted root certificates, loaded lazily.
    pub(super) roots: OnceCell<Arc<RootCertStore>>,
}

impl Tls {
    /// Creates a connector that uses this host's root certificates.
    pub(crate) const fn with_native_roots() -> Self {
        Self { roots: OnceCell::const_new() }
    }

    /// Performs a handshake that requires a valid certificate for `host`.
    ///
    /// # Errors
    ///
    /// `InvalidData` if the server has no TLS or no valid certificate, otherwise the stream's
    /// error.
    pub(super) async fn verified(&self, host: &str, stream: Stream) -> io::Result<Stream> {
        let roots = Arc::clone(self.roots.get_or_try_init(load_roots).await?);
        // req: RLY-68
        let config = builder()?.with_root_certificates(roots).with_no_client_auth();
        Ok(Box::new(handshake(config, host, stream).await?))
    }

    /// Performs a handshake with a relay whose key is pinned. A self-signed certificate is
    /// returned, and the relay has to sign it before the stream is used.
    ///
    /// # Errors
    ///
    /// As [`Tls::verified`].
    pub(super) async fn provisional(
        &self,
        host: &str,
        stream: Stream,
    ) -> io::Result<(Stream, Option<Untrusted>)> {
        let stream = handshake(accept_any()?, host, stream).await?;
        let chain = stream.get_ref().1.peer_certificates().unwrap_or_default().to_vec();
        let (own, others) = chain.split_first().ok_or(io::ErrorKind::InvalidData)?;
        let roots = self.roots.get_or_try_init(load_roots).await;
        let untrusted =
            match roots.and_then(|roots| check_chain(Arc::clone(roots), host, own, others)) {
                Ok(()) => None,
                Err(error) if is_self_signed(host, own) => {
                    Some(Untrusted { certificate: own.to_vec(), error })
                }
                // req: RLY-68
                Err(error) => return Err(error),
            };
        Ok((Box::new(stream), untrusted))
    }

    /// Performs a handshake that accepts any certificate.
    ///
    /// # Errors
    ///
    /// As [`Tls::verified`].
    pub(super) async fn unverified(&self, host: &str, stream: Stream) -> io::Result<Stream> {
        Ok(Box::new(handshake(accept_any()?, host, stream).await?))
    }
}

/// A certificate that is not valid for the host under this system's authorities.
pub(super) struct Untrusted {
    pub(super) certificate: Vec<u8>,
    pub(super) error: io::Error,
}

fn check_chain(
    roots: Arc<RootCertStore>,
    host: &str,
    own: &CertificateDer<'_>,
    others: &[CertificateDer<'_>],
) -> io::Result<()> {
    let verifier =
        WebPkiServerVerifier::builder_with_provider(roots, Arc::new(crate::tls_crypto::provider()));
    let name = server_name(host)?;
    // Building fails only without roots.
    let verifier = verifier.build().map_err(|_| CertificateError::UnknownIssuer.into());
    let verified =
        verifier.and_then(|by| by.verify_server_cert(own, others, &name, &[], UnixTime::now()));
    verified.map(drop).map_err(|error| io::Error::new(io::ErrorKind::InvalidData, error))
}

/// Returns true if an unexpired certificate is its own authority, whatever host it names.
fn is_self_signed(host: &str, own: &CertificateDer<'_>) -> bool {
    let mut roots = RootCertStore::empty();
    roots.add_parsable_certificates([own.clone()]);
    let Err(error) = check_chain(Arc::new(roots), host, own, &[]) else { return true };
    // `Other` stands for an authority's certificate, which `openssl req -x509` makes by default.
    matches!(
        error.get_ref().and_then(|inner| inner.downcast_ref()),
        Some(TlsError::InvalidCertificate(
            CertificateError::Other(_) | CertificateError::NotValidForNameContext { .. }
        ))
    )
}

fn accept_any() -> io::Result<ClientConfig> {
    let verifier = Arc::new(AnyCertificate(Arc::new(crate::tls_crypto::provider())));
    Ok(builder()?.dangerous().with_custom_certificate_verifier(verifier).with_no_client_auth())
}

type Builder =
    tokio_rustls::rustls::ConfigBuilder<ClientConfig, tokio_rustls::rustls::WantsVerifier>;

fn builder() -> io::Result<Builder> {
    ClientConfig::builder_with_provider(Arc::new(crate::tls_crypto::provider()))
        .with_protocol_versions(&[&TLS13])
        .map_err(io::Error::other)
}

async fn handshake(
    mut config: ClientConfig,
    host: &str,
    stream: Stream,
) -> io::Result<TlsStream<Stream>> {
    config.alpn_protocols = vec![HTTP2.to_vec()];
    TlsConnector::from(Arc::new(config)).connect(server_name(host)?, stream).await
}

fn server_name(host: &str) -> io::Result<ServerName<'static>> {
    ServerName::try_from(host.to_owned()).map_err(|_| io::ErrorKind::InvalidInput.into())
}

async fn load_roots() -> io::Result<Arc<RootCertStore>> {
    let loading = tokio::task::spawn_blocking(|| {
        let loaded = rustls_native_certs::load_native_certs();
        let mut roots = RootCertStore::empty();
        // Some hosts have malformed certificates. Use the rest.
        let (taken, _odd) = roots.add_parsable_certificates(loaded.certs);
        if taken == 0 {
            tracing::warn!(
                "this computer trusts no certificate authority, so no relay is reachable over TLS: \
                 install the CA certificates (usually the ca-certificates package)"
            );
            return Err(io::Error::other(NoAuthorities));
        }
        Ok(Arc::new(roots))
    });
    loading.await.map_err(io::Error::other)?
}

/// This host has no trusted root certificates.
#[derive(Debug, thiserror::Error)]
#[error("this computer trusts no certificate authority")]
pub(super) struct NoAuthorities;

/// Accepts any certificate, but still verifies the handshake signature.
#[derive(Debug)]
struct AnyCertificate(Arc<CryptoProvider>);

impl ServerCertVerifier for AnyCertificate {
    fn verify_server_cert(
        &self,
        _end_entity: &CertificateDer<'_>,
        _intermediates: &[CertificateDer<'_>],
        _server_name: &ServerName<'_>,
        _ocsp_response: &[u8],
        _now: UnixTime,
    ) -> Result<ServerCertVerified, TlsError> {
        Ok(ServerCertVerified::assertion())
    }

    fn verify_tls12_signature(
        &self,
        _message: &[u8],
        _cert: &CertificateDer<'_>,
        _dss: &DigitallySignedStruct,
    ) -> Result<HandshakeSignatureValid, TlsError> {
        Err(TlsError::General("only TLS 1.3 is offered".to_owned()))
    }

    fn verify_tls13_signature(
        &self,
        message: &[u8],
        cert: &CertificateDer<'_>,
        dss: &DigitallySignedStruct,
    ) -> Result<HandshakeSignatureValid, TlsError> {
        verify_tls13_signature(message, cert, dss, &self.0.signature_verification_algorithms)
    }

    fn supported_verify_schemes(&self) -> Vec<SignatureScheme> {
        self.0.signature_verification_algorithms.supported_schemes()
    }
}
