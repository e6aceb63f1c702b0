//! The state of Tor.

use crate::PortAddress;

#[allow(deprecated, reason = "the re-export of a deprecated alias")]
pub use crate::compat::{HeldUp, Which};

/// The state of Tor, in terms that a user can act on.
#[derive(Debug, Clone, PartialEq, Eq)]
#[non_exhaustive]
pub enum State {
    /// Tor is not requested.
    Off,
    /// Searching for an available Tor.
    Looking,
    /// Tor is starting.
    Starting {
        /// Bootstrap progress, 0 to 99.
        percent: u8,
        /// The reason it is stalled, if known.
        held_up: Option<StallReason>,
    },
    /// Circuits are established (TOR-26).
    Working {
        /// The Tor instance in use.
        which: TorInstance,
    },
    /// There is no Tor, and none can be started.
    Missing(Missing),
}

/// The state of the host's network after a change.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
#[non_exhaustive]
pub enum NetworkState {
    /// The host is on a network, which may lead to the internet.
    Online,
    /// The host has no network.
    Offline,
}

/// The Tor instance in use.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum TorInstance {
    /// Started by this process.
    Private,
    /// Already running on this host, or named in the settings.
    Running {
        /// Its SOCKS port.
        socks: PortAddress,
        /// True if this process has access to its control port, which links over Tor require.
        control: bool,
    },
}

/// The reason Tor's bootstrap is stalled.
#[derive(Debug, Clone, PartialEq, Eq)]
#[non_exhaustive]
pub enum StallReason {
    /// This host's clock is wrong.
    Clock {
        /// The skew if Tor reports it, positive when this clock is ahead.
        seconds_ahead: Option<i64>,
    },
    /// The host has no network.
    NoNetwork,
    /// No Tor relay is reachable. The network may block Tor, and bridges may help.
    Blocked,
    /// A bridge's transport binary is missing or exits immediately.
    Transport {
        /// Its name, such as `obfs4`.
        name: String,
    },
    /// Tor does not report its status, and no stream has succeeded within two minutes.
    Unproved {
        /// Its SOCKS port.
        socks: PortAddress,
    },
    /// No progress for two minutes.
    Stalled {
        /// Tor's last message, as one line.
        said: String,
    },
}

/// The reason no Tor is available.
#[derive(Debug, Clone, PartialEq, Eq)]
#[non_exhaustive]
pub enum Missing {
    /// Tor is neither installed nor running.
    NotInstalled,
    /// The server at the SOCKS port is not Tor.
    NotTor {
        /// The SOCKS port.
        socks: PortAddress,
    },
    /// The configured SOCKS port does not respond.
    NotRunning {
        /// The SOCKS port.
        socks: PortAddress,
    },
    /// A `tor` binary exists but fails to start.
    DoesNotStart {
        /// Its last message, as one line.
        said: String,
    },
    /// Another process is using the same directory.
    FolderInUse,
    /// The settings are unusable.
    Settings {
        /// One line with the cause and the remedy.
        said: String,
    },
    /// The system allows only its own Tor, which does not respond at the usual SOCKS ports.
    SystemTorNotRunning,
    /// Tor is older than 0.4.6.
    TooOld {
        /// Its version, such as `0.4.5.16`.
        version: String,
    },
}
