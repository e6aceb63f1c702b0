//! The limits of delivery without a relay: Tor invites, carrying and crowded networks.

use core::time::Duration;

/// The lifetime of a Tor invite's onion service.
pub const INVITE_LIFE: Duration = Duration::from_secs(7 * 24 * 3600);
/// Maximum open Tor invites.
pub const OPEN_INVITES_MAX: usize = 8;
/// Maximum inbound links at the services of all open invites.
pub const INVITE_LINKS_MAX: usize = 8;
/// The time after which a link at an invite's service is closed.
pub const INVITE_LINK_LIFE: Duration = Duration::from_secs(60);
/// The lower initial `ttl` of an envelope whose recipient has no working relay.
pub const TTL_OFF_GRID: u8 = 5;
/// An origin gives no late copy of an envelope that this many peers have acknowledged.
pub const LATE_CARRIERS_MAX: usize = 32;
/// Maximum pending contact requests that one carrier has handed over.
pub const REQUESTS_PER_CARRIER_MAX: usize = 2;
/// The time for which a node holds a contact's card drops.
pub const HELD_DROP_LIFE: Duration = Duration::from_secs(28 * 24 * 3600);
/// Maximum card drops that a node holds for one contact.
pub const HELD_DROPS_MAX: usize = 2;
/// Maximum drops that one contact may ask for per hour.
pub const DROP_QUERIES_MAX: usize = 64;
/// The minimum interval between replacements of an idle stranger's link.
pub const EVICTION_INTERVAL: Duration = Duration::from_secs(5);
