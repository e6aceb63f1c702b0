//! The operator's configuration.

use std::net::IpAddr;
use std::time::Duration;

use tortalk_keys::relay::{Authority, RelayHost};
use tortalk_model::limits::relay::{
    GROWTH_DAYS, SOURCE_MAILBOXES_MIN, SOURCE_SHARE, STRANGER_SHARE, YOUNG_QUOTA_BYTES_MIN,
};

/// All settings that can differ between relays.
#[derive(Debug, Clone)]
pub struct Config {
    /// The addresses that clients use to dial this relay.
    pub authorities: Vec<Authority>,
    /// The public key and port of the relay's onion service.
    pub onion: Option<([u8; 32], u16)>,
    /// Storage quotas.
    pub quotas: Quotas,
    /// Resource limits for unauthenticated clients.
    pub bounds: Bounds,
}

impl Config {
    /// Returns the defaults of spec/relay.md for a relay with these addresses. The first onion
    /// service among them is advertised to clients.
    pub fn new(authorities: Vec<Authority>) -> Self {
        let onion = authorities.iter().find_map(|authority| match authority.host() {
            RelayHost::Onion(public) => Some((*public, authority.port())),
            RelayHost::Name(_) => None,
        });
        Self { authorities, onion, quotas: Quotas::default(), bounds: Bounds::default() }
    }
}

/// Storage quotas (RLY-62, RLY-65, RLY-78 to RLY-81).
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct Quotas {
    /// Bytes per mailbox. Each envelope counts an extra 256.
    pub mailbox_bytes: u64,
    /// Bytes for all mailboxes, counted the same way.
    pub total_bytes: u64,
    /// Maximum number of mailboxes.
    pub mailboxes: u64,
}

impl Quotas {
    /// Returns the part of a mailbox's quota for unstamped envelopes, in bytes.
    pub const fn stranger_bytes(&self) -> u64 {
        self.mailbox_bytes / STRANGER_SHARE
    }

    /// Returns the part of a mailbox's quota for stamped envelopes, in bytes.
    pub const fn stamped_bytes(&self) -> u64 {
        self.mailbox_bytes - self.stranger_bytes()
    }

    /// Returns the quotas for a mailbox first registered `days` ago. A mailbox's quota grows with
    /// its age.
    // req: RLY-78
    #[must_use]
    pub fn after_days(self, days: u64) -> Self {
        let parts = days.saturating_add(1).min(GROWTH_DAYS);
        let grown = self.mailbox_bytes.saturating_mul(parts) / GROWTH_DAYS;
        let least = self.mailbox_bytes.min(YOUNG_QUOTA_BYTES_MIN);
        Self { mailbox_bytes: grown.max(least), ..self }
    }

    /// Returns the maximum total bytes for the mailboxes of one address (RLY-79). Even on the
    /// smallest relay, one user can fill a whole mailbox quota.
    pub fn source_bytes(&self) -> u64 {
        (self.total_bytes / SOURCE_SHARE).max(self.mailbox_bytes)
    }

    /// Returns the maximum number of mailboxes per address (RLY-81).
    pub fn source_mailboxes(&self) -> u64 {
        (self.mailboxes / SOURCE_SHARE).max(SOURCE_MAILBOXES_MIN)
    }
}

impl Default for Quotas {
    fn default() -> Self {
        const MIB: u64 = 1024 * 1024;
        Self { mailbox_bytes: 32 * MIB, total_bytes: 8 * 1024 * MIB, mailboxes: 65_536 }
    }
}

/// Resource limits for unauthenticated clients (RLY-58, RLY-61, RLY-62, RLY-64, RLY-82).
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Bounds {
    /// Maximum concurrent connections.
    pub connections: usize,
    /// Maximum concurrent connections per address.
    pub connections_per_source: usize,
    /// Maximum concurrent `Sync` streams.
    pub sync_streams: usize,
    /// Maximum concurrent `Sync` streams per address.
    pub sync_streams_per_source: usize,
    /// Maximum concurrent `Pull` streams.
    pub pull_streams: usize,
    /// Maximum bytes of envelopes queued for writing.
    pub waiting_bytes: usize,
    /// Per-address rate limit for calls other than `Sync`.
    pub calls_per_source: Rate,
    /// Global rate limit for calls other than `Sync`.
    pub calls: Rate,
    /// Per-address rate limit for new mailboxes.
    pub mailboxes_per_source: Rate,
    /// Global rate limit for new mailboxes.
    pub mailboxes: Rate,
    /// Addresses shared by many users, which are exempt from per-address limits.
    pub shared_sources: Vec<IpAddr>,
}

impl Default for Bounds {
    fn default() -> Self {
        const HOUR: Duration = Duration::from_secs(3600);
        const SECOND: Duration = Duration::from_secs(1);
        Self {
            connections: 512,
            connections_per_source: 32,
            sync_streams: 1_024,
            sync_streams_per_source: 64,
            pull_streams: 4_096,
            waiting_bytes: 64 * 1024 * 1024,
            calls_per_source: Rate { burst: 64, refill: 16, per: SECOND },
            calls: Rate { burst: 2_048, refill: 1_024, per: SECOND },
            mailboxes_per_source: Rate { burst: 64, refill: 64, per: HOUR },
            mailboxes: Rate { burst: 4_096, refill: 4_096, per: HOUR },
            shared_sources: Vec::new(),
        }
    }
}

/// Token bucket parameters.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct Rate {
    /// The bucket's capacity.
    pub burst: u32,
    /// Tokens added per period `per`.
    pub refill: u32,
    /// The refill period. Never zero.
    pub per: Duration,
}
