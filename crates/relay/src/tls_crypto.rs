//! The cryptography under TLS.

use tokio_rustls::rustls::crypto::{CryptoProvider, ring};

/// Returns the provider for every TLS connection.
#[expect(
    deprecated,
    reason = "it has no post-quantum key exchange, but what TLS carries is sealed"
)]
pub(crate) fn provider() -> CryptoProvider {
    ring::default_provider()
}
