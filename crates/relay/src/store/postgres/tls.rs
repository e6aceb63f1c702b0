//! TLS to PostgreSQL. The files are read for each connection, so they can be replaced at any time.

use std::path::{Path, PathBuf};
use std::sync::{Arc, OnceLock};

use tokio_postgres_rustls::MakeRustlsConnect;
use tokio_rustls::rustls::client::danger::{
    HandshakeSignatureValid, ServerCertVerified, ServerCertVerifier,
};
use tokio_rustls::rustls::client::{WebPkiServerVerifier, verify_server_name};
use tokio_rustls::rustls::crypto::CryptoProvider;
use tokio_rustls::rustls::pki_types::pem::PemObject;
use tokio_rustls::rustls::pki_types::{
    CertificateDer, CertificateRevocationListDer, PrivateKeyDer, ServerName, UnixTime,
};
use tokio_rustls::rustls::server::ParsedCertificate;
use tokio_rustls::rustls::sign::{CertifiedKey, SingleCertAndKey};
use tokio_rustls::rustls::version::{TLS12, TLS13};
use tokio_rustls::rustls::{
    CertificateError, ClientConfig, DigitallySignedStruct, Error, RootCertStore, SignatureScheme,
};
use x509_cert::der::Decode as _;
use x509_cert::der::oid::db::rfc4519::COMMON_NAME;
use x509_cert::der::oid::db::rfc5280::ID_CE_SUBJECT_ALT_NAME;
use x509_cert::{Certificate, TbsCertificate};
use zeroize::Zeroizing;

use crate::trust::trusted_certificates;

#[derive(Clone, Default)]
pub(super) struct TlsSettings {
    /// `None` stands for the system's CAs.
    pub(super) ca_file: Option<PathBuf>,
    pub(super) revocation_file: Option<PathBuf>,
    pub(super) certificate_file: Option<PathBuf>,
    pub(super) key_file: Option<PathBuf>,
    /// Accepts any name in a server certificate that is itself in `ca_file`.
    pub(super) ignores_pinned_name: bool,
    pub(super) omits_server_name: bool,
    pub(super) excludes_tls12: bool,
    pub(super) excludes_tls13: bool,
    /// Loaded once, because they are hundreds of files.
    pub(super) system_roots: OnceLock<Vec<CertificateDer<'static>>>,
}

impl TlsSettings {
    /// Reads the files. An error is a line that names the file.
    pub(super) fn connector(&self) -> Result<MakeRustlsConnect, String> {
        let provider = Arc::new(crate::tls_crypto::provider());
        let versions = [(&TLS12, self.excludes_tls12), (&TLS13, self.excludes_tls13)];
        let versions = versions.iter().filter(|(_, is_excluded)| !is_excluded);
        let builder = ClientConfig::builder_with_provider(Arc::clone(&provider))
            .with_protocol_versions(&versions.map(|(version, _)| *version).collect::<Vec<_>>())
            .or(Err("the limits on the TLS version exclude each other"))?;
        let builder = match self.verifier(&provider)? {
            Some(verifier) => builder.dangerous().with_custom_certificate_verifier(verifier),
            None => builder.with_root_certificates(RootCertStore::empty()),
        };
        let mut config = match self.certificate_file.as_deref().zip(self.key_file.as_deref()) {
            Some((chain, key)) => {
                builder.with_client_cert_resolver(Arc::new(identity(chain, key, &provider)?))
            }
            None => builder.with_no_client_auth(),
        };
        config.enable_sni = !self.omits_server_name;
        Ok(MakeRustlsConnect::new(config))
    }

    /// Returns `None` if nothing is trusted, which matters only to a connection with TLS.
    fn verifier(&self, provider: &Arc<CryptoProvider>) -> Result<Option<Arc<Verifier>>, String> {
        let pinned = self.ca_file.as_deref().map(|file| trusted_certificates(Some(file)));
        let pinned = pinned.transpose()?;
        let system =
            || self.system_roots.get_or_init(|| trusted_certificates(None).unwrap_or_default());
        let mut roots = RootCertStore::empty();
        roots.add_parsable_certificates(pinned.as_ref().unwrap_or_else(system).iter().cloned());
        if roots.is_empty() {
            return Ok(None);
        }
        let revoked =
            self.revocation_file.as_deref().map(read_pem::<CertificateRevocationListDer<'_>>);
        let issued =
            WebPkiServerVerifier::builder_with_provider(roots.into(), Arc::clone(provider))
                .with_crls(revoked.transpose()?.unwrap_or_default())
                .build()
                .map_err(|error| format!("sslcrl: {error}"))?;
        let (pinned, ignores_name) = (pinned.unwrap_or_default(), self.ignores_pinned_name);
        Ok(Some(Arc::new(Verifier { issued, pinned, ignores_name })))
    }
}

/// Accepts a certificate that a trusted CA has issued, or a self-signed one that is trusted itself.
/// OpenSSL marks the latter as a CA, which rustls does not accept from a server.
#[derive(Debug)]
struct Verifier {
    issued: Arc<WebPkiServerVerifier>,
    pinned: Vec<CertificateDer<'static>>,
    ignores_name: bool,
}

impl ServerCertVerifier for Verifier {
    fn verify_server_cert(
        &self,
        presented: &CertificateDer<'_>,
        intermediates: &[CertificateDer<'_>],
        name: &ServerName<'_>,
        ocsp: &[u8],
        now: UnixTime,
    ) -> Result<ServerCertVerified, Error> {
        let pinned = self.pinned.iter().find(|pinned| pinned[..] == presented[..]);
        let fields =
            pinned.and_then(|der| Some(Certificate::from_der(der).ok()?.tbs_certificate().clone()));
        let Some(fields) = fields.filter(|fields| fields.issuer() == fields.subject()) else {
            return self.issued.verify_server_cert(presented, intermediates, name, ocsp, now);
        };
        if now.as_secs() < fields.validity().not_before.to_unix_duration().as_secs() {
            return Err(CertificateError::NotValidYet.into());
        }
        if now.as_secs() > fields.validity().not_after.to_unix_duration().as_secs() {
            return Err(CertificateError::Expired.into());
        }
        if !self.ignores_name && !has_only_common_name(&fields, name) {
            verify_server_name(&ParsedCertificate::try_from(presented)?, name)?;
        }
        Ok(ServerCertVerified::assertion())
    }

    fn verify_tls12_signature(
        &self,
        message: &[u8],
        certificate: &CertificateDer<'_>,
        signature: &DigitallySignedStruct,
    ) -> Result<HandshakeSignatureValid, Error> {
        self.issued.verify_tls12_signature(message, certificate, signature)
    }

    fn verify_tls13_signature(
        &self,
        message: &[u8],
        certificate: &CertificateDer<'_>,
        signature: &DigitallySignedStruct,
    ) -> Result<HandshakeSignatureValid, Error> {
        self.issued.verify_tls13_signature(message, certificate, signature)
    }

    fn supported_verify_schemes(&self) -> Vec<SignatureScheme> {
        self.issued.supported_verify_schemes()
    }
}

/// Like libpq, falls back on the common name in a certificate without alternative names.
fn has_only_common_name(fields: &TbsCertificate, name: &ServerName<'_>) -> bool {
    let mut extensions = fields.extensions().into_iter().flatten();
    let mut attributes = fields.subject().iter();
    !extensions.any(|extension| extension.extn_id == ID_CE_SUBJECT_ALT_NAME)
        && attributes.any(|attribute| {
            attribute.oid == COMMON_NAME
                && attribute.value.value().eq_ignore_ascii_case(name.to_str().as_bytes())
        })
}

fn identity(
    chain: &Path,
    key: &Path,
    provider: &CryptoProvider,
) -> Result<SingleCertAndKey, String> {
    let secret = read_pem::<PrivateKeyDer<'_>>(key)?.remove(0);
    let secret = provider.key_provider.load_private_key(secret);
    let secret = secret.map_err(|error| format!("{}: {error}", key.display()))?;
    let identity = CertifiedKey::new(read_pem(chain)?, secret);
    // Other errors are for the server to judge: rustls cannot parse a certificate of version 1.
    if let Err(Error::InconsistentKeys(_)) = identity.keys_match() {
        return Err(format!("{}: not the key of {}", key.display(), chain.display()));
    }
    Ok(identity.into())
}

/// Returns the items of one kind in a PEM file, which are at least one.
fn read_pem<T: PemObject>(file: &Path) -> Result<Vec<T>, String> {
    let pem = std::fs::read(file).map_err(|error| format!("{}: {error}", file.display()))?;
    let items = T::pem_slice_iter(&Zeroizing::new(pem)).collect::<Result<Vec<_>, _>>();
    let items = items.ok().filter(|items| !items.is_empty());
    items.ok_or_else(|| format!("{}: expected unencrypted PEM of the right kind", file.display()))
}
