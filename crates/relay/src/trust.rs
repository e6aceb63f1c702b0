//! The CAs that the relay trusts when it connects to its database, object store or a push service.

use std::path::Path;
use std::sync::Arc;

use tokio_rustls::rustls::pki_types::CertificateDer;
use tokio_rustls::rustls::pki_types::pem::PemObject as _;
use ureq::config::ConfigBuilder;
use ureq::tls::{Certificate, RootCerts, TlsConfig};
use ureq::typestate::AgentScope;

/// Returns the certificates in a PEM file, or without one the system's.
///
/// # Errors
///
/// A line that names the file, if it is unreadable or has no certificate.
pub(crate) fn trusted_certificates(
    file: Option<&Path>,
) -> Result<Vec<CertificateDer<'static>>, String> {
    let Some(file) = file else { return Ok(rustls_native_certs::load_native_certs().certs) };
    let pem = std::fs::read(file).map_err(|error| format!("{}: {error}", file.display()))?;
    let certificates = CertificateDer::pem_slice_iter(&pem).collect::<Result<Vec<_>, _>>();
    let certificates = certificates.ok().filter(|certificates| !certificates.is_empty());
    certificates.ok_or_else(|| format!("{}: the file contains no PEM certificate", file.display()))
}

/// Configures an HTTP client that follows no redirect and uses no proxy. It trusts the system's CAs
/// beside the file's, which may be meant only for PostgreSQL.
pub(crate) fn agent_config(ca_file: Option<&Path>) -> Result<ConfigBuilder<AgentScope>, String> {
    let mut roots = ca_file.map_or(Ok(Vec::new()), |file| trusted_certificates(Some(file)))?;
    roots.extend(trusted_certificates(None)?);
    let roots: Vec<_> = roots.iter().map(|root| Certificate::from_der(root).to_owned()).collect();
    let tls = TlsConfig::builder()
        .root_certs(RootCerts::new_with_certs(&roots))
        .unversioned_rustls_crypto_provider(Arc::new(crate::tls_crypto::provider()));
    let config = ureq::Agent::config_builder().tls_config(tls.build());
    Ok(config.http_status_as_error(false).max_redirects(0).proxy(None))
}
