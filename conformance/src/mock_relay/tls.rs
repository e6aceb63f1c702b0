//! TLS for the mock relay, with valid and invalid certificates.

use std::io;
use std::sync::Arc;
use std::time::{Duration, SystemTime};

use rcgen::{
    BasicConstraints, CertificateParams, CertifiedIssuer, DnType, ExtendedKeyUsagePurpose, IsCa,
    KeyPair, KeyUsagePurpose,
};
use tokio::io::AsyncBufReadExt;
use tokio::net::{TcpListener, TcpStream};
use tokio::sync::mpsc;
use tokio_rustls::rustls::ServerConfig;
use tokio_rustls::rustls::crypto::ring;
use tokio_rustls::rustls::pki_types::PrivateKeyDer;
use tokio_rustls::rustls::server::Acceptor;
use tokio_rustls::server::TlsStream;
use tokio_rustls::{LazyConfigAcceptor, TlsAcceptor};
use tokio_stream::{Stream, wrappers::ReceiverStream};

use super::counted::{Connection, Connections};
use super::{Call, Shared};
use crate::peer::Direction;

const DAY: Duration = Duration::from_secs(24 * 3600);

/// A certificate authority. All have the same name, but each has its own key.
#[derive(Debug)]
pub struct Signer(CertifiedIssuer<'static, KeyPair>);

impl Signer {
    /// Generates a new authority.
    ///
    /// # Errors
    ///
    /// If key generation fails.
    pub fn new() -> io::Result<Self> {
        let mut params = CertificateParams::default();
        params.distinguished_name.push(DnType::CommonName, "torTalk conformance suite");
        params.is_ca = IsCa::Ca(BasicConstraints::Unconstrained);
        params.key_usages = vec![KeyUsagePurpose::KeyCertSign, KeyUsagePurpose::CrlSign];
        let key = KeyPair::generate().map_err(io::Error::other)?;
        CertifiedIssuer::self_signed(params, key).map(Self).map_err(io::Error::other)
    }

    /// Returns its root certificate, for clients that should trust it.
    #[must_use]
    pub fn pem(&self) -> String {
        self.0.pem()
    }

    /// Issues a certificate for a host, valid from yesterday until tomorrow.
    ///
    /// # Errors
    ///
    /// If it cannot be generated.
    pub fn certify(&self, host: &str) -> io::Result<Certificate> {
        self.certify_at(host, SystemTime::now())
    }

    /// The same, but expired yesterday.
    ///
    /// # Errors
    ///
    /// As [`Self::certify`].
    pub fn certify_expired(&self, host: &str) -> io::Result<Certificate> {
        self.certify_at(host, SystemTime::now() - 2 * DAY)
    }

    #[expect(deprecated, reason = "a local test connection needs no post-quantum key exchange")]
    fn certify_at(&self, host: &str, now: SystemTime) -> io::Result<Certificate> {
        let key = KeyPair::generate().map_err(io::Error::other)?;
        let mut params = CertificateParams::new([host.to_owned()]).map_err(io::Error::other)?;
        params.distinguished_name.push(DnType::CommonName, host);
        (params.not_before, params.not_after) = ((now - DAY).into(), (now + DAY).into());
        params.key_usages = vec![KeyUsagePurpose::DigitalSignature];
        params.extended_key_usages = vec![ExtendedKeyUsagePurpose::ServerAuth];
        params.use_authority_key_identifier_extension = true;
        let signed = params.signed_by(&key, &self.0).map_err(io::Error::other)?;
        let key = PrivateKeyDer::Pkcs8(key.serialize_der().into());
        let mut config = ServerConfig::builder_with_provider(Arc::new(ring::default_provider()))
            .with_safe_default_protocol_versions()
            .and_then(|builder| {
                builder.with_no_client_auth().with_single_cert(vec![signed.der().clone()], key)
            })
            .map_err(io::Error::other)?;
        config.alpn_protocols = vec![b"h2".to_vec()];
        Ok(Certificate(Arc::new(config)))
    }
}

/// A relay's certificate and private key.
#[derive(Debug)]
pub struct Certificate(Arc<ServerConfig>);

impl Certificate {
    /// Returns an acceptor for a server of HTTP/1.1 with this certificate.
    pub(crate) fn for_http1(self) -> TlsAcceptor {
        let mut config = Arc::unwrap_or_clone(self.0);
        config.alpn_protocols = vec![b"http/1.1".to_vec()];
        Arc::new(config).into()
    }

    /// Yields the connections on which the target sends data inside TLS. The others are recorded as
    /// calls too.
    pub(super) fn accept(
        self,
        listener: TcpListener,
        connections: Connections,
        shared: Arc<Shared>,
    ) -> impl Stream<Item = io::Result<Connection<TlsStream<TcpStream>>>> {
        let (sender, incoming) = mpsc::channel(8);
        tokio::spawn(async move {
            loop {
                let stream = tokio::select! {
                    accepted = listener.accept() => accepted.map(|(stream, _)| stream),
                    // The server has stopped.
                    () = sender.closed() => return,
                };
                let (config, shared) = (Arc::clone(&self.0), Arc::clone(&shared));
                let (sender, connections) = (sender.clone(), connections.clone());
                // A slow handshake must not block others.
                tokio::spawn(async move {
                    let secured = secure(stream.ok()?, config, &shared).await?;
                    sender.send(Ok(connections.count(secured))).await.ok()
                });
            }
        });
        ReceiverStream::new(incoming)
    }
}

async fn secure(
    stream: TcpStream,
    config: Arc<ServerConfig>,
    shared: &Shared,
) -> Option<TlsStream<TcpStream>> {
    stream.set_nodelay(true).ok()?;
    let hello = match LazyConfigAcceptor::new(Acceptor::default(), stream).await {
        Ok(hello) => hello,
        Err(error) => {
            // A client that closes without a ClientHello has not seen the certificate; one that
            // sends anything else has spoken in the clear.
            if error.kind() == io::ErrorKind::InvalidData {
                shared.add(Call::Tls { spoke: true }, &[]);
            }
            return None;
        }
    };
    let mut secured = hello.into_stream(config).await;
    let spoke = match &mut secured {
        // Some clients check the certificate only after the handshake.
        Ok(stream) => stream.fill_buf().await.is_ok_and(|bytes| !bytes.is_empty()),
        Err(error) => {
            shared.log.add(Direction::Note, format!("{}: {error}", shared.name), &[]);
            false
        }
    };
    shared.add(Call::Tls { spoke }, &[]);
    secured.ok().filter(|_| spoke)
}
