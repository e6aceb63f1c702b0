//! Throwaway certificates for QUIC, which each side pins by the hash in the other's signal.

use std::io;
use std::sync::Arc;

use quinn::crypto::rustls::{QuicClientConfig, QuicServerConfig};
use tokio_rustls::rustls::client::danger::{
    HandshakeSignatureValid, ServerCertVerified, ServerCertVerifier,
};
use tokio_rustls::rustls::crypto::verify_tls13_signature;
use tokio_rustls::rustls::pki_types::{CertificateDer, PrivateKeyDer, ServerName, UnixTime};
use tokio_rustls::rustls::server::danger::{ClientCertVerified, ClientCertVerifier};
use tokio_rustls::rustls::version::TLS13;
use tokio_rustls::rustls::{
    CertificateError, ClientConfig, DigitallySignedStruct, DistinguishedName, Error, ServerConfig,
    SignatureScheme,
};
use tortalk_model::hash::{self, label};

const ALPN: &[u8] = b"tortalk/1";

/// A self-signed certificate with its key.
pub(super) struct Certificate {
    der: CertificateDer<'static>,
    key: PrivateKeyDer<'static>,
}

impl Certificate {
    pub(super) fn generate() -> io::Result<Self> {
        let key = rcgen::KeyPair::generate_for(&rcgen::PKCS_ED25519).map_err(io::Error::other)?;
        let signed = rcgen::CertificateParams::default().self_signed(&key);
        let der = signed.map_err(io::Error::other)?.into();
        Ok(Self { der, key: PrivateKeyDer::Pkcs8(key.serialize_der().into()) })
    }

    pub(super) fn hash(&self) -> [u8; 32] {
        hash_of(&self.der)
    }

    pub(super) fn client(self, peer_hash: [u8; 32]) -> io::Result<QuicClientConfig> {
        let mut config =
            ClientConfig::builder_with_provider(Arc::new(crate::tls_crypto::provider()))
                .with_protocol_versions(&[&TLS13])
                .map_err(io::Error::other)?
                .dangerous()
                .with_custom_certificate_verifier(Arc::new(Pinned(peer_hash)))
                .with_client_auth_cert(vec![self.der], self.key)
                .map_err(io::Error::other)?;
        config.alpn_protocols = vec![ALPN.to_vec()];
        config.try_into().map_err(io::Error::other)
    }

    pub(super) fn server(self, peer_hash: [u8; 32]) -> io::Result<QuicServerConfig> {
        let mut config =
            ServerConfig::builder_with_provider(Arc::new(crate::tls_crypto::provider()))
                .with_protocol_versions(&[&TLS13])
                .map_err(io::Error::other)?
                .with_client_cert_verifier(Arc::new(Pinned(peer_hash)))
                .with_single_cert(vec![self.der], self.key)
                .map_err(io::Error::other)?;
        (config.alpn_protocols, config.send_tls13_tickets) = (vec![ALPN.to_vec()], 0);
        config.try_into().map_err(io::Error::other)
    }
}

fn hash_of(certificate: &CertificateDer<'_>) -> [u8; 32] {
    hash::labelled(label::NAT_CERTIFICATE, &[certificate])
}

/// Accepts only the certificate with this hash.
#[derive(Debug)]
struct Pinned([u8; 32]);

impl Pinned {
    fn check(&self, certificate: &CertificateDer<'_>) -> Result<(), Error> {
        // req: NAT-15
        if hash_of(certificate) != self.0 {
            return Err(CertificateError::UnknownIssuer.into());
        }
        Ok(())
    }
}

/// The methods that the verifiers of both sides have in common.
macro_rules! signature_checks {
    () => {
        fn verify_tls12_signature(
            &self,
            _: &[u8],
            _: &CertificateDer<'_>,
            _: &DigitallySignedStruct,
        ) -> Result<HandshakeSignatureValid, Error> {
            Err(Error::General("QUIC has only TLS 1.3".to_owned()))
        }

        fn verify_tls13_signature(
            &self,
            message: &[u8],
            certificate: &CertificateDer<'_>,
            signature: &DigitallySignedStruct,
        ) -> Result<HandshakeSignatureValid, Error> {
            let algorithms = crate::tls_crypto::provider().signature_verification_algorithms;
            verify_tls13_signature(message, certificate, signature, &algorithms)
        }

        fn supported_verify_schemes(&self) -> Vec<SignatureScheme> {
            vec![SignatureScheme::ED25519, SignatureScheme::ECDSA_NISTP256_SHA256]
        }
    };
}

impl ServerCertVerifier for Pinned {
    fn verify_server_cert(
        &self,
        certificate: &CertificateDer<'_>,
        _: &[CertificateDer<'_>],
        _: &ServerName<'_>,
        _: &[u8],
        _: UnixTime,
    ) -> Result<ServerCertVerified, Error> {
        self.check(certificate).map(|()| ServerCertVerified::assertion())
    }

    signature_checks!();
}

impl ClientCertVerifier for Pinned {
    fn root_hint_subjects(&self) -> &[DistinguishedName] {
        &[]
    }

    fn verify_client_cert(
        &self,
        certificate: &CertificateDer<'_>,
        _: &[CertificateDer<'_>],
        _: UnixTime,
    ) -> Result<ClientCertVerified, Error> {
        self.check(certificate).map(|()| ClientCertVerified::assertion())
    }

    signature_checks!();
}
