//! Hot reloading of the TLS certificate. Another program renews the files, and the relay is not
//! restarted for it.

use std::path::{Path, PathBuf};
use std::time::Duration;

use tokio::time::sleep;

use crate::server::{Tls, TlsFiles};

/// Polling interval for the files.
const POLL_INTERVAL: Duration = Duration::from_secs(5);

/// Paths of the certificate and its key.
#[derive(Debug, Clone)]
pub(super) struct CertificatePaths {
    pub(super) certificate: PathBuf,
    pub(super) key: PathBuf,
}

impl CertificatePaths {
    /// Reads both files.
    ///
    /// # Errors
    ///
    /// The path that cannot be read, and the reason.
    pub(super) fn read(&self) -> Result<TlsFiles, String> {
        Ok(TlsFiles { certificate: read_text(&self.certificate)?, key: read_text(&self.key)? })
    }
}

fn read_text(path: &Path) -> Result<String, String> {
    std::fs::read_to_string(path).map_err(|error| format!("{}: {error}", path.display()))
}

/// Reloads the certificate when its files change, or immediately on SIGHUP. `first` is the current
/// one. Never returns.
pub(super) async fn reload_on_change(
    tls: Tls,
    place: CertificatePaths,
    first: TlsFiles,
    mut hangup: Hangup,
) {
    let (mut seen, mut decided) = (Ok(first.clone()), Ok(first));
    loop {
        let is_asked = tokio::select! {
            () = sleep(POLL_INTERVAL) => false,
            () = hangup.recv() => true,
        };
        let found = place.read();
        // The two files are written one after the other, so wait until two polls agree.
        let is_settled = found == seen;
        seen.clone_from(&found);
        if !is_asked && (!is_settled || found == decided) {
            continue;
        }
        decided.clone_from(&found);
        match found.and_then(|files| tls.replace(&files).map_err(|error| error.to_string())) {
            Ok(()) => tracing::info!("reloaded the certificate; new connections will use it"),
            Err(error) => {
                tracing::error!(
                    "cannot load the new certificate, keeping the previous one: {error}"
                );
            }
        }
    }
}

/// The SIGHUP listener, which requests a reload.
pub(super) struct Hangup {
    #[cfg(unix)]
    signal: tokio::signal::unix::Signal,
}

impl Hangup {
    /// Installs the handler, after which the signal no longer terminates the process.
    ///
    /// # Errors
    ///
    /// If the handler cannot be installed.
    pub(super) fn listen() -> std::io::Result<Self> {
        Ok(Self {
            #[cfg(unix)]
            signal: tokio::signal::unix::signal(tokio::signal::unix::SignalKind::hangup())?,
        })
    }

    #[cfg(unix)]
    async fn recv(&mut self) {
        if self.signal.recv().await.is_none() {
            std::future::pending::<()>().await;
        }
    }

    #[cfg(not(unix))]
    async fn recv(&mut self) {
        std::future::pending::<()>().await;
    }
}
