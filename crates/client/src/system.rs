//! Platform differences that affect clients.

use std::fs::Metadata;
use std::io;
use std::path::Path;

/// Returns the space available to this user on a directory's disk.
pub(crate) fn free_bytes(dir: &Path) -> io::Result<u64> {
    let disk = fs4::statvfs(dir)?;
    // Some drivers report only zeros.
    let free = (disk.total_space() > 0).then(|| disk.available_space());
    free.ok_or_else(|| io::ErrorKind::Unsupported.into())
}

pub(crate) use here::{belongs_to_another, is_closed_to_others};

#[cfg(unix)]
mod here {
    use std::os::unix::fs::MetadataExt as _;

    use super::Metadata;

    /// Returns the owner's uid if it is another user and we are not root.
    pub(crate) fn belongs_to_another(metadata: &Metadata) -> Option<u32> {
        let me = rustix::process::geteuid();
        (!me.is_root() && metadata.uid() != me.as_raw()).then(|| metadata.uid())
    }

    pub(crate) fn is_closed_to_others(metadata: &Metadata) -> bool {
        metadata.mode() & 0o077 == 0
    }
}

/// Windows keeps other users out of a user's directories by default, and files have no numeric
/// owner.
#[cfg(not(unix))]
mod here {
    use super::Metadata;

    pub(crate) const fn belongs_to_another(_: &Metadata) -> Option<u32> {
        None
    }

    pub(crate) const fn is_closed_to_others(_: &Metadata) -> bool {
        true
    }
}

/// Returns a future that completes when the OS or the terminal asks this process to stop.
///
/// # Errors
///
/// If the signal handlers cannot be installed.
#[cfg(unix)]
pub fn stop_signal() -> io::Result<impl Future<Output = ()>> {
    use tokio::signal::unix::{SignalKind, signal};
    let mut interrupt = signal(SignalKind::interrupt())?;
    let mut terminate = signal(SignalKind::terminate())?;
    // Under `nohup` the process should survive logout.
    let mut hang_up = match outlives_terminal() {
        true => None,
        false => Some(signal(SignalKind::hangup())?),
    };
    let hung_up = async move {
        match &mut hang_up {
            Some(signal) => signal.recv().await,
            None => std::future::pending().await,
        }
    };
    Ok(async move {
        tokio::select! {
            _ = interrupt.recv() => {}
            _ = terminate.recv() => {}
            _ = hung_up => {}
        }
    })
}

/// Returns a future that completes when the OS or the console asks this process to stop.
///
/// # Errors
///
/// If the signal handlers cannot be installed.
#[cfg(windows)]
pub fn stop_signal() -> io::Result<impl Future<Output = ()>> {
    use tokio::signal::windows::{ctrl_break, ctrl_c, ctrl_close, ctrl_logoff, ctrl_shutdown};
    let (mut interrupt, mut stop, mut close) = (ctrl_c()?, ctrl_break()?, ctrl_close()?);
    let (mut log_off, mut shut_down) = (ctrl_logoff()?, ctrl_shutdown()?);
    Ok(async move {
        tokio::select! {
            _ = interrupt.recv() => {}
            _ = stop.recv() => {}
            _ = close.recv() => {}
            _ = log_off.recv() => {}
            _ = shut_down.recv() => {}
        }
    })
}

/// Returns true if SIGHUP is ignored, as under `nohup`. Must be called before a handler is
/// installed.
#[cfg(unix)]
fn outlives_terminal() -> bool {
    use std::sync::OnceLock;
    // Cache the result, because installing a handler changes the disposition.
    static AT_FIRST: OnceLock<bool> = OnceLock::new();
    *AT_FIRST.get_or_init(ignores_hang_up)
}

#[cfg(any(target_os = "linux", target_os = "android"))]
fn ignores_hang_up() -> bool {
    /// SIGHUP is signal 1, so it is the first bit.
    const HANG_UP: u64 = 1;
    let status = std::fs::read_to_string("/proc/self/status").unwrap_or_default();
    let ignored = status.lines().find_map(|line| line.strip_prefix("SigIgn:"));
    let ignored = ignored.and_then(|bits| u64::from_str_radix(bits.trim(), 16).ok());
    ignored.is_some_and(|bits| bits & HANG_UP != 0)
}

/// Querying this would need unsafe code on these platforms.
#[cfg(all(unix, not(any(target_os = "linux", target_os = "android"))))]
const fn ignores_hang_up() -> bool {
    false
}
