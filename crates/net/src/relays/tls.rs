//! TLS for relay connections.

use std::io;
use std::sync::Arc;

use tokio::sync::OnceCell;
use tokio_rustls::TlsConnector;
use tokio_rustls::rustls::client::danger::{
    HandshakeSignatureValid, ServerCertVerified, ServerCertVerifier,
};
use tokio_rustls::rustls::crypto::{CryptoProvider, ring, verify_tls13_signature};
use tokio_rustls::rustls::pki_types::{CertificateDer, ServerName, UnixTime};
use tokio_rustls::rustls::version::TLS13;
use tokio_rustls::rustls::{
    ClientConfig, DigitallySignedStruct, Error as TlsError, RootCertStore, SignatureScheme,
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
        handshake(config, host, stream).await
    }

    /// Performs a handshake that accepts any certificate.
    ///
    /// # Errors
    ///
    /// As [`Tls::verified`].
    pub(super) async fn unverified(&self, host: &str, stream: Stream) -> io::Result<Stream> {
        let verifier = Arc::new(AnyCertificate(Arc::new(ring::default_provider())));
        let config =
            builder()?.dangerous().with_custom_certificate_verifier(verifier).with_no_client_auth();
        handshake(config, host, stream).await
    }
}

type Builder =
    tokio_rustls::rustls::ConfigBuilder<ClientConfig, tokio_rustls::rustls::WantsVerifier>;

fn builder() -> io::Result<Builder> {
    ClientConfig::builder_with_provider(Arc::new(ring::default_provider()))
        .with_protocol_versions(&[&TLS13])
        .map_err(io::Error::other)
}

async fn handshake(mut config: ClientConfig, host: &str, stream: Stream) -> io::Result<Stream> {
    config.alpn_protocols = vec![HTTP2.to_vec()];
    let name = ServerName::try_from(host.to_owned())
        .map_err(|_| io::Error::from(io::ErrorKind::InvalidInput))?;
    let stream = TlsConnector::from(Arc::new(config)).connect(name, stream).await?;
    Ok(Box::new(stream))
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
