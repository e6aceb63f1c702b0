//! Limits of the relay service (spec/relay.md).
//!
//! Limits that an operator can set are in the relay's configuration.

use core::time::Duration;

use super::DAY;

/// Maximum delay between the first attempts to reconnect to a relay without Tor.
pub const RECONNECT_WAIT_MAX: Duration = Duration::from_secs(8);
/// The number of those attempts. They cover a restart or an outage of about ten minutes.
pub const PROMPT_RECONNECTS: u32 = 100;

/// Size of the challenge nonces that client and relay send each other to sign.
pub const NONCE_BYTES: usize = 32;
/// Maximum protocol versions that a relay advertises.
pub const VERSIONS_MAX: usize = 16;
/// Maximum ids in one storage receipt.
pub const RECEIPT_IDS_MAX: usize = 256;
/// Maximum unanswered or unacknowledged envelopes on one stream.
pub const WINDOW_MAX: usize = 256;
/// Maximum bytes of unanswered or unacknowledged envelopes on one stream.
pub const WINDOW_BYTES_MAX: usize = 4 * 1024 * 1024;
/// Malformed envelopes allowed on one stream before it is closed.
pub const MALFORMED_MAX: u32 = 8;
/// How far in the future an expiry may be: the maximum lifetime, plus a day of clock skew and an
/// hour of rounding.
pub const EXPIRY_AHEAD_MAX: Duration = Duration::from_secs(15 * DAY + 3600);
/// Maximum purge keys in one call.
pub const PURGE_KEYS_MAX: usize = 256;
/// Maximum size of the blob in a card drop.
pub const CARD_BLOB_BYTES_MAX: usize = 8 * 1024;
/// Padding sizes for a sealed card.
pub const CARD_BLOB_SIZES: [usize; 4] = [2 * 1024, 4 * 1024, 6 * 1024, CARD_BLOB_BYTES_MAX];
/// Retention period of a card drop, from its upload.
pub const CARD_LIFE: Duration = Duration::from_secs(60 * DAY);
/// How long a mailbox stays registered after its owner authenticated.
pub const REGISTRATION_LIFE: Duration = Duration::from_secs(60 * DAY);
/// Maximum unstamped envelopes held for one mailbox.
pub const STRANGER_ENVELOPES_MAX: u64 = 64;
/// Unstamped envelopes may use 1/N of a mailbox's quota.
pub const STRANGER_SHARE: u64 = 8;
/// A mailbox gets 1/N of its quota on the day it is first registered, and another 1/N on each
/// following day.
pub const GROWTH_DAYS: u64 = 8;
/// Minimum quota of a new mailbox: two flow-control windows.
pub const YOUNG_QUOTA_BYTES_MIN: u64 = 8 * 1024 * 1024;
/// The mailboxes of one address may use 1/N of a relay's capacity, both in bytes and in mailboxes.
pub const SOURCE_SHARE: u64 = 8;
/// Mailboxes allowed per address, however low the relay's total limit is.
pub const SOURCE_MAILBOXES_MIN: u64 = 64;
/// Per-envelope overhead charged against a quota.
pub const ENVELOPE_COST_BYTES: u64 = 256;
/// Maximum ids of deleted envelopes remembered per mailbox.
pub const REMEMBERED_MAX: u64 = 8_192;
/// Time allowed for a proof before the stream is closed. Over Tor, the challenge and the proof can
/// each take many seconds.
pub const PROOF_TIMEOUT: Duration = Duration::from_secs(30);
/// A stream is closed when its client reads nothing for this long.
pub const STALL_TIMEOUT: Duration = Duration::from_secs(60);
/// Maximum lifetime of a stream to a mailbox's owner.
pub const STREAM_LIFE_MAX: Duration = Duration::from_secs(DAY);
/// Number of initial bytes that a connection must send in time to avoid being closed.
pub const FIRST_BYTES: u64 = 24;
/// Time allowed for a connection's initial bytes.
pub const FIRST_BYTES_TIMEOUT: Duration = Duration::from_secs(10);
/// A connection without an open call is closed after this time.
pub const IDLE_TIMEOUT: Duration = Duration::from_secs(300);
/// Clients of a relay's own onion service must leave 1/N of each global limit free.
pub const ONION_LEAVES: usize = 4;
/// Maximum size of the line in which Tor identifies a circuit, including the line ending.
pub const CIRCUIT_LINE_BYTES_MAX: usize = 107;
/// Maximum concurrent calls on one connection.
pub const CALLS_PER_CONNECTION_MAX: u32 = 16;
/// Maximum client writes in one transaction (group commit).
pub const GROUP_MAX: usize = 1_024;

/// Maximum own relays of a node, equal to the number that a contact card can list.
pub const OWN_RELAYS_MAX: usize = 4;
/// Maximum concurrent connections to other users' relays.
pub const OTHER_RELAYS_MAX: usize = 16;
/// Idle time after which a node disconnects from another user's relay.
pub const RELAY_IDLE_AFTER: Duration = Duration::from_secs(60);
/// How long to wait for a storage receipt before trying a contact's next relay.
pub const NEXT_RELAY_AFTER: Duration = Duration::from_secs(60);
/// A deposit that the relay has not answered within this time counts as rejected.
pub const DEPOSIT_TIMEOUT: Duration = Duration::from_secs(60);
/// How long a carrier waits for a purge before depositing an envelope at the recipient's relays.
pub const CARRIED_TO_RELAY_AFTER: Duration = Duration::from_secs(60);
/// Maximum connections over Tor to other users' relays.
pub const TOR_CONNECTIONS_MAX: usize = 64;
/// Minimum delay before a receipt is deposited at a relay over Tor.
pub const RECEIPT_WAIT_MIN: Duration = Duration::from_secs(1);
/// Maximum delay before a receipt is deposited at a relay over Tor.
pub const RECEIPT_WAIT_MAX: Duration = Duration::from_secs(10);
/// Maximum envelopes queued in memory for deposit at relays.
pub const LEAVING_MAX: usize = 4_096;
/// Maximum queued deposits per contact, so that a contact with unreachable relays does not block
/// others.
pub const LEAVING_PER_CONTACT_MAX: usize = LEAVING_MAX / 8;
/// Interval at which a node re-uploads its cards to their drops.
pub const CARD_AGAIN_AFTER: Duration = Duration::from_secs(30 * DAY);
/// Minimum interval between reactions to a relay reporting that it holds newer cards of ours.
pub const OLD_AGAIN_AFTER: Duration = Duration::from_secs(3600);
/// A contact's card drop is fetched when their newest key expires within this time.
pub const CARD_READ_BEFORE: Duration = Duration::from_secs(7 * DAY);
/// Maximum pulled envelopes that cannot be opened yet.
pub const UNOPENED_MAX: usize = 1_024;
/// Maximum bytes of pulled envelopes that cannot be opened yet.
pub const UNOPENED_BYTES_MAX: usize = 16 * 1024 * 1024;
/// Time that an envelope stays unacknowledged before it causes a push.
pub const PUSH_DELAY: Duration = Duration::from_secs(5);
/// Maximum length of a push endpoint's URL.
pub const PUSH_ENDPOINT_BYTES_MAX: usize = 2_048;
/// Maximum size of a push's encrypted body.
pub const PUSH_PAYLOAD_BYTES_MAX: usize = 1_024;
