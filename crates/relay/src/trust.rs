//! The CAs that the relay trusts when it connects to its database or object store.

use std::path::Path;

use tokio_rustls::rustls::pki_types::CertificateDer;
use tokio_rustls::rustls::pki_types::pem::PemObject as _;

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
