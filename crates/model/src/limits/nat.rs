//! Limits of NAT traversal (spec/nat.md).

use core::time::Duration;

/// Maximum candidates in an offer or answer.
pub const CANDIDATES_MAX: usize = 4;
/// The lowest port that a node probes.
pub const PORT_MIN: u16 = 1024;
/// Lifetime of a signal's envelope before rounding, and of an unanswered request.
pub const REQUEST_LIFE: Duration = Duration::from_secs(3600);
/// A request that was sent longer ago than this is ignored.
pub const REQUEST_AGE_MAX: Duration = Duration::from_secs(2 * 3600);
/// How long a node waits for an offer.
pub const READY_LIFE: Duration = Duration::from_secs(10 * 60);
/// How long a node waits for an answer.
pub const OFFER_LIFE: Duration = Duration::from_secs(60);
/// Interval between probes to one address.
pub const PROBE_INTERVAL: Duration = Duration::from_millis(100);
/// Maximum duration of probing.
pub const PROBING_MAX: Duration = Duration::from_secs(10);
/// Maximum addresses that one attempt probes.
pub const PROBED_ADDRESSES_MAX: usize = 8;
/// The IP TTL or hop limit of the answerer's first probes.
pub const OPENING_TTL: u32 = 2;
/// How long the answerer uses [`OPENING_TTL`] unless a probe arrives.
pub const OPENING_MAX: Duration = Duration::from_secs(2);
/// Maximum attempts that use a socket at one time.
pub const ATTEMPTS_MAX: usize = 4;
/// The period of the two rate limits below.
pub const REQUEST_PERIOD: Duration = Duration::from_secs(3 * 60);
/// Attempts with one contact that a node starts per period.
pub const OWN_REQUESTS_MAX: u64 = 3;
/// Requests of one contact that a node handles per period.
pub const PEER_REQUESTS_MAX: u64 = 9;
/// Interval between QUIC keep-alives.
pub const KEEP_ALIVE: Duration = Duration::from_secs(10);
/// A punched link is closed after this long without a frame other than a keep-alive.
pub const LINK_IDLE_MAX: Duration = Duration::from_secs(10 * 60);
/// A pending file above this size starts an attempt.
pub const LARGE_FILE_BYTES: u64 = 16 * 1024 * 1024;
/// Maximum STUN ports that a relay announces.
pub const STUN_PORTS_MAX: usize = 2;
