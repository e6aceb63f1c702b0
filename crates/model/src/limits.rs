//! Protocol limits (spec/limits.md).
//!
//! Sizes end in `_BYTES_MAX` and counts in `_MAX`; durations are `Duration`s.

use core::time::Duration;

pub mod calls;
pub mod devices;
pub mod errands;
pub mod files;
pub mod groups;
pub mod key_chains;
pub mod nat;
pub mod pool;
pub mod reach;
pub mod relay;

/// Layout number of the only envelope layout.
pub const ENVELOPE_LAYOUT: u8 = 1;
/// Suite number of the only suite: HPKE base, MLKEM768-X25519, HKDF-SHA256,
/// ChaCha20Poly1305.
pub const SUITE_1: u16 = 1;
/// Maximum extension bytes in an envelope.
pub const ENVELOPE_EXT_BYTES_MAX: usize = 256;
/// Size of the fixed part of an envelope header (everything before `ext`).
pub const ENVELOPE_HEADER_BYTES: usize = 1 + 2 + 32 + 8 + 8 + 32 + 2;
/// Size of suite 1's encapsulated key.
pub const SUITE_1_ENC_BYTES: usize = 1120;
/// Size of suite 1's public key.
pub const SUITE_1_PUBLIC_BYTES: usize = 1216;
/// Size of suite 1's AEAD tag.
pub const SUITE_1_TAG_BYTES: usize = 16;
/// Padding buckets for sealed plaintext.
pub const BUCKETS: [usize; 9] = [256, 512, 1024, 2048, 4096, 8192, 16_384, 32_768, 65_536];
/// The largest `sealed` part of any suite.
pub const SEALED_BYTES_MAX: usize = SUITE_1_ENC_BYTES + BUCKETS[8] + SUITE_1_TAG_BYTES;
/// Maximum size of an envelope.
pub const ENVELOPE_BYTES_MAX: usize =
    ENVELOPE_HEADER_BYTES + ENVELOPE_EXT_BYTES_MAX + 4 + SEALED_BYTES_MAX;
/// Size of the fixed part of a message's signed bytes (everything before `body`).
pub const SIGNED_HEADER_BYTES: usize = 1 + 1 + 32 + 32 + 8 + 16 + 8 + 8 + 8 + 2;
/// Overhead around the signed bytes inside the seal: purge key, length and signature.
pub const SEALED_OVERHEAD_BYTES: usize = 32 + 4 + 64;
/// Maximum size of a message body.
pub const BODY_BYTES_MAX: usize = BUCKETS[8] - SEALED_OVERHEAD_BYTES - SIGNED_HEADER_BYTES;
/// Maximum lifetime of an envelope, from its creation.
pub const ENVELOPE_LIFE_MAX: Duration = Duration::from_secs(14 * DAY);
/// Clock skew that a holder tolerates when checking expiry.
pub const EXPIRY_TOLERANCE: Duration = Duration::from_secs(DAY);
/// Validity period of a published sealing key.
pub const SEALING_KEY_LIFE: Duration = Duration::from_secs(28 * DAY);
/// Rotation interval of sealing keys.
pub const SEALING_KEY_ROTATION: Duration = Duration::from_secs(7 * DAY);
/// Validity period of the additional short-lived sealing key (day key) for contacts.
pub const DAY_KEY_LIFE: Duration = Duration::from_secs(2 * DAY);
/// Rotation interval of day keys.
pub const DAY_KEY_ROTATION: Duration = Duration::from_secs(DAY);
/// A seed is erased this long after its key's `not_after`.
pub const SEALING_SEED_KEPT: Duration = Duration::from_secs(16 * DAY);
/// Uptime for which the owner's clock must report a seed as expired before the seed is erased.
pub const SEALING_SEED_DUE: Duration = Duration::from_secs(DAY);
/// Maximum uptime credited between two checks of the clock.
pub const SEALING_SEED_LOOK: Duration = Duration::from_secs(300);
/// How long a contact mailbox stays in use after it is replaced. Covers envelopes still in transit
/// that were sealed with an older card.
pub const RETIRED_MAILBOX_KEPT: Duration = Duration::from_secs(44 * DAY);

/// Maximum size of an encoded invite.
pub const INVITE_BYTES_MAX: usize = 250;
/// Maximum size of a pasted invite text, including whitespace.
pub const INVITE_TEXT_BYTES_MAX: usize = 4096;
/// Maximum relays in an invite.
pub const INVITE_RELAYS_MAX: usize = 2;
/// Maximum size of a relay's host name in an invite or card.
pub const RELAY_HOST_BYTES_MAX: usize = 64;
/// Maximum size of a card, including its signature.
pub const CARD_BYTES_MAX: usize = 8 * 1024 - 64;
/// Maximum size of the name in a card, in UTF-8 bytes.
pub const NAME_BYTES_MAX: usize = 64;
/// Maximum sealing keys in a card.
pub const CARD_SEALING_KEYS_MAX: usize = 4;
/// Maximum mailboxes in a card.
pub const CARD_MAILBOXES_MAX: usize = 4;
/// Maximum relays in a card.
pub const CARD_RELAYS_MAX: usize = 4;
/// Maximum feature bytes in a card or a hello.
pub const FEATURES_BYTES_MAX: usize = 256;
/// Maximum extension bytes in a card.
pub const CARD_EXT_BYTES_MAX: usize = 1024;
/// Type of the card `ext` item that names this identity's successor.
pub const CARD_EXT_SUCCESSOR: u16 = 1;
/// Type of the card `ext` item that revokes this identity.
pub const CARD_EXT_REVOKED: u16 = 2;
/// Type of the card `ext` item that holds the name's display spelling.
pub const CARD_EXT_SPELLING: u16 = 3;
/// Type of the card `ext` item that holds the hash of the recovery key.
pub const CARD_EXT_RECOVERY: u16 = 4;
/// Type of the card `ext` item that lists this identity's predecessors.
pub const CARD_EXT_EARLIER: u16 = 5;
/// Number of random bytes in a recovery code.
pub const RECOVERY_CODE_BYTES: usize = 16;
/// Size of a recovery statement about one identity.
pub const STATEMENT_BYTES: usize = 193;
/// Maximum predecessor identities listed in a card.
pub const EARLIER_MAX: usize = 4;
/// A card whose sequence is further in the future than this does not replace the current one.
pub const CARD_AHEAD_MAX: Duration = Duration::from_secs(48 * 3600);
/// Maximum ids in one receipt.
pub const RECEIPT_IDS_MAX: usize = 256;
/// Maximum size of a contact request's text, in UTF-8 bytes.
pub const REQUEST_TEXT_BYTES_MAX: usize = 1024;
/// Maximum pending contact requests from all sources.
pub const REQUESTS_MAX: usize = 32;
/// Maximum pending contact requests from one address.
pub const REQUESTS_PER_ADDRESS_MAX: usize = 2;
/// Maximum pending contact requests of web pages on links, in addition to [`REQUESTS_MAX`].
pub const WEB_REQUESTS_MAX: usize = 32;
/// Maximum pending contact requests from one relay.
pub const REQUESTS_PER_RELAY_MAX: usize = 16;
/// Retry delay, in seconds, given to the sender of a request when the request queue is full.
pub const REQUEST_RETRY_AFTER_S: u32 = 3600;
/// Time after which a newer request replaces a pending one.
pub const REQUEST_AGAIN_AFTER: Duration = Duration::from_secs(60);
/// Maximum receipts held at a time for one stranger's requests.
pub const REQUEST_RECEIPTS_MAX: usize = 4;
/// Interval at which a contact regains one identity change. Changes are rate-limited because each
/// leaves a permanent tombstone.
pub const PLACE_TAKEN_AGAIN_AFTER: Duration = Duration::from_secs(3600);
/// Identity changes accepted from one contact in quick succession. More than one, because a user
/// who replaces a stolen key may have to do it again at once.
pub const IDENTITY_CHANGES_BURST: u32 = 8;
/// Retention period of undecided and of declined requests.
pub const REQUEST_KEPT: Duration = RESEAL_FOR;

/// Maximum size of a discovery beacon datagram.
pub const BEACON_BYTES_MAX: usize = 64;
/// Lowest TCP port that a beacon may advertise.
pub const BEACON_PORT_MIN: u16 = 1024;
/// Minimum interval between dials to one address.
pub const DIAL_INTERVAL: Duration = Duration::from_secs(5);
/// Initial backoff before redialling an address whose link closed with a protocol error. Doubles
/// with each further error.
pub const FAULT_WAIT: Duration = DIAL_INTERVAL;
/// Maximum backoff after protocol errors.
pub const FAULT_WAIT_MAX: Duration = Duration::from_secs(600);
/// A link that stays up this long resets the protocol error backoff.
pub const FAULT_FORGIVEN_AFTER: Duration = Duration::from_secs(60);
/// Maximum dials in flight.
pub const DIALS_IN_FLIGHT_MAX: usize = 16;
/// Minimum interval between dials to an onion service.
pub const ONION_DIAL_INTERVAL: Duration = Duration::from_secs(10);
/// Maximum backoff after a failed dial to an onion service.
pub const ONION_DIAL_WAIT_MAX: Duration = Duration::from_secs(3600);
/// Maximum dials to onion services in flight.
pub const ONION_DIALS_IN_FLIGHT_MAX: usize = 8;
/// Maximum contacts authorised for a node's onion service. A descriptor holds no more keys.
pub const ONION_CLIENTS_MAX: usize = 300;

/// Maximum size of a Noise handshake message, excluding its length prefix.
pub const HANDSHAKE_BYTES_MAX: usize = 512;
/// Maximum entries in the version list of a handshake payload.
pub const VERSIONS_MAX: usize = 16;
/// Number of tags in the second handshake message. They let contacts recognise the responder.
pub const LINK_TAGS: usize = 48;
/// Size of one link tag.
pub const LINK_TAG_BYTES: usize = 8;
/// Maximum size of a Noise record, excluding its length prefix.
pub const RECORD_BYTES_MAX: usize = 65_535;
/// Maximum plaintext size of a Noise record.
pub const RECORD_PLAINTEXT_BYTES_MAX: usize = RECORD_BYTES_MAX - 16;
/// Maximum plaintext size of the Noise records that a node sends.
pub const RECORD_PLAINTEXT_BYTES_SENT: usize = 16 * 1024;
/// Maximum size of a frame's type and body, excluding its length prefix.
pub const FRAME_BYTES_MAX: usize = 128 * 1024;
/// Maximum bytes that a peer may send before it is authenticated.
pub const UNAUTHENTICATED_BYTES_MAX: usize = 2 * 1024;
/// Time allowed for mutual authentication before the link is closed.
pub const AUTH_TIMEOUT: Duration = Duration::from_secs(5);
/// The same once a hybrid key exchange has begun, which takes seconds on a slow path.
pub const KEY_EXCHANGE_TIMEOUT: Duration = Duration::from_secs(20);
/// Authentication timeout for links over Tor.
pub const AUTH_TIMEOUT_OVER_TOR: Duration = Duration::from_secs(30);
/// Maximum age of a link before it is closed and re-established.
pub const LINK_LIFE_MAX: Duration = Duration::from_secs(24 * 3600);
/// A ping is sent when nothing was received for this time.
pub const PING_AFTER: Duration = Duration::from_secs(15);
/// The longest that this time grows on an idle link between strangers.
pub const PING_AFTER_MAX: Duration = Duration::from_secs(120);
/// A link is considered dead when nothing was received for this time.
pub const LINK_DEAD_AFTER: Duration = Duration::from_secs(45);
/// Duplicate links to one peer that are younger than this are tie-broken by instance id.
pub const LINK_YOUNG: Duration = Duration::from_secs(5);
/// The same threshold when one of the links is over Tor.
pub const LINK_YOUNG_OVER_TOR: Duration = Duration::from_secs(30);
/// Maximum retired mailboxes proved in addition to the current contact mailbox.
pub const RETIRED_MAILBOXES_PROVED_MAX: usize = 8;
/// Maximum proofs in one `Mailboxes` frame.
pub const MAILBOX_PROOFS_MAX: usize = 16;
/// Maximum size of the stamp sent with an envelope. Version 1 stamps are 16 bytes.
pub const STAMP_BYTES_MAX: usize = 64;
/// Maximum bytes of unknown, non-critical frames on one link.
pub const UNKNOWN_FRAME_BYTES_MAX: usize = 1024 * 1024;
/// Maximum concurrent inbound handshakes from all sources.
pub const HANDSHAKES_MAX: usize = 64;
/// Maximum concurrent inbound handshakes from one address.
pub const HANDSHAKES_PER_ADDRESS_MAX: usize = 8;
/// Maximum links with one user (one per device).
pub const LINKS_PER_PERSON_MAX: usize = 8;
/// Maximum authenticated links with strangers.
pub const STRANGER_LINKS_MAX: usize = 64;

/// Maximum unacknowledged envelopes on a link.
pub const UNACKED_ENVELOPES_MAX: usize = 256;
/// Maximum bytes of unacknowledged envelopes on a link.
pub const UNACKED_BYTES_MAX: usize = 4 * 1024 * 1024;
/// Rate limit for opening envelopes from one stranger's link, per second.
pub const STRANGER_OPENS_PER_S: u32 = 8;
/// Rate limit for opening envelopes from all strangers, per second.
pub const STRANGERS_OPENS_PER_S: u32 = 64;
/// Largest `ttl` that a receiver stores.
pub const TTL_MAX: u8 = 6;
/// Maximum entries in one `Have`, `Want` or `Purge` frame.
pub const SPREAD_ENTRIES_MAX: usize = 256;
/// Combined rate limit for `Have`, `Want` and `Purge` frames read on one link, per second.
pub const SPREAD_FRAMES_PER_S: u32 = 64;
/// Maximum offered ids remembered per link and direction.
pub const OFFERS_MAX: usize = 4096;
/// Time after which a requested envelope that has not arrived may be requested from another peer.
pub const WANT_LIFE: Duration = Duration::from_secs(10);
/// How long an envelope is sent only to its recipient. The period restarts when the recipient
/// answers `STORED`.
pub const DIRECT_FIRST: Duration = Duration::from_secs(2);
/// Value to which a timed retry raises the origin's `ttl`.
pub const TTL_AGAIN: u8 = 2;
/// Maximum envelopes that a node carries for others.
pub const CARRY_ENVELOPES_MAX: u64 = 4096;
/// Maximum bytes of envelopes that a node carries for others.
pub const CARRY_BYTES_MAX: u64 = 64 * 1024 * 1024;
/// One peer may fill at most 1/N of either carry limit.
pub const CARRY_GIVERS: u64 = 8;
/// A carrier rejects envelopes that expire further in the future than this.
pub const CARRY_AHEAD_MAX: Duration = Duration::from_secs(15 * DAY);
/// Minimum interval between reseals of a message to accommodate a carrier's clock.
pub const RESEAL_FOR_CLOCK_AFTER: Duration = Duration::from_secs(3600);
/// Minimum interval between receipts resent in response to duplicates.
pub const RECEIPT_AGAIN_AFTER: Duration = Duration::from_secs(600);
/// If a message's sent and received times differ by more than this, both are shown.
pub const MESSAGE_LATE_AFTER: Duration = Duration::from_secs(300);
/// Age at which a gap in a chain is shown.
pub const CHAIN_GAP_SHOWN_AFTER: Duration = Duration::from_secs(60);
/// Maximum gaps tracked per contact's chain. The oldest are dropped first.
pub const CHAIN_GAPS_MAX: usize = 64;
/// Maximum earlier chains tracked per contact, in addition to the current one.
pub const CHAINS_EARLIER_MAX: usize = 8;
/// Delay before requesting a resend of missing messages.
pub const RESEND_ASKED_AFTER: Duration = Duration::from_secs(600);
/// Minimum interval between resend requests to one contact.
pub const RESEND_ASKED_AGAIN_AFTER: Duration = Duration::from_secs(3600);
/// Minimum interval between answers to one contact's resend requests.
pub const RESEND_ANSWERED_AGAIN_AFTER: Duration = Duration::from_secs(600);
/// Maximum open-ended resend requests (for all later messages) answered in that interval.
pub const RESENDS_OPEN_MAX: usize = 4;
/// Maximum messages resent for one request.
pub const RESEND_MESSAGES_MAX: usize = 256;
/// Maximum counters in one cancellation notice.
pub const CANCELLED_COUNTERS_MAX: usize = 256;
/// The feature bit of a card whose owner understands attachments.
pub const FEATURE_FILES: usize = 0;
/// Feature bit: the node takes part in groups.
pub const FEATURE_GROUPS: usize = 1;
/// The feature bit for linked devices. It is the only one that intro cards have.
pub const FEATURE_DEVICES: usize = 2;
/// The feature bit of a card whose owner understands cancellation notices.
pub const FEATURE_CANCELLATION: usize = 5;
/// The feature bit of a card whose owner runs in a web page.
pub const FEATURE_WEB: usize = 7;
/// The feature bit of a card whose owner understands replies, actions and timers.
pub const FEATURE_ACTIONS: usize = 8;
/// Feature bit: the node can set up direct links through NATs (spec/nat.md).
pub const FEATURE_NAT: usize = 9;
/// The feature bit of a node that holds its contacts' card drops.
pub const FEATURE_DROPS: usize = 10;
/// The feature bit of a node that reads manifests with a large preview.
pub const FEATURE_LARGE_PREVIEW: usize = 11;
/// The feature bit of a node that applies edits to captions.
pub const FEATURE_CAPTION_EDITS: usize = 12;
/// The feature bit of a node that reads avatars.
pub const FEATURE_AVATARS: usize = 13;
/// The feature bit of a user who gets Web Push, and so asks for quiet envelopes.
pub const FEATURE_PUSH: usize = 14;
/// The feature bit of key chains.
pub const FEATURE_KEY_CHAINS: usize = 15;
/// The feature bit of voice calls.
pub const FEATURE_CALLS: usize = 16;
/// The type of the `ext` item of a member card that stands for [`FEATURE_PUSH`].
pub const CARD_EXT_PUSH: u16 = 6;
/// The type of the `ext` item of a member card that says whether its owner takes contact requests
/// in the member mailbox.
pub const CARD_EXT_REQUESTS: u16 = 7;
/// The `ext` item of a member card that reserves relays for the members of certain groups.
pub const CARD_EXT_GROUP_RELAYS: u16 = 8;
/// The type of the `ext` item of a member card whose owner has daily keys.
pub const CARD_EXT_DAILY_KEYS: u16 = 9;
/// The type of the `ext` item of a contact card or a member card that lists the linked devices.
pub const CARD_EXT_DEVICES: u16 = 10;
/// The type of the `ext` item with a linked device's certificate.
pub const CARD_EXT_DEVICE_OF: u16 = 11;
/// Maximum requests in the member mailbox that wait in memory for their senders to be known.
pub const EARLY_REQUESTS_MAX: usize = 16;
/// The type of the `ext` item of an envelope that needs no notification.
pub const ENVELOPE_EXT_QUIET: u16 = 1;
/// Maximum size of a reaction's emoji.
pub const EMOJI_BYTES_MAX: usize = 64;
/// The shortest lifetime of a disappearing message.
pub const TIMER_MIN: Duration = Duration::from_secs(30);
/// The longest lifetime of a disappearing message.
pub const TIMER_MAX: Duration = Duration::from_secs(28 * DAY);
/// How long an action waits for its target.
pub const ACTION_WAITS_FOR: Duration = Duration::from_secs(104 * DAY);
/// Maximum actions of one contact that wait for their targets.
pub const WAITING_ACTIONS_MAX: u64 = 1024;
/// Maximum total size of those actions.
pub const WAITING_ACTION_BYTES_MAX: u64 = 4 * 1024 * 1024;
/// How long a message can be edited or deleted for everyone.
pub const CHANGEABLE_FOR: Duration = Duration::from_secs(7 * DAY);
/// How long a message that has a receipt can still be resent on request.
pub const RESEND_CONFIRMED_FOR: Duration = Duration::from_secs(7 * DAY);
/// Daily storage quota for one contact's messages.
pub const CONTACT_BYTES_PER_DAY: u64 = 64 * 1024 * 1024;
/// Retention period of the signatures on receipts, including relay receipts.
pub const PROOF_KEPT: Duration = Duration::from_secs(90 * DAY);
/// How long after it was written a message is still resealed.
pub const RESEAL_FOR: Duration = Duration::from_secs(90 * DAY);

const DAY: u64 = 24 * 3600;

/// Returns the smallest bucket that holds `len` bytes, or `None` if none does.
pub fn bucket_for(len: usize) -> Option<usize> {
    BUCKETS.into_iter().find(|&bucket| bucket >= len)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn buckets_hold_what_fits_and_nothing_more() {
        assert_eq!(bucket_for(0), Some(256));
        assert_eq!(bucket_for(256), Some(256));
        assert_eq!(bucket_for(257), Some(512));
        assert_eq!(bucket_for(65_536), Some(65_536));
        assert_eq!(bucket_for(65_537), None);
        assert_eq!(BODY_BYTES_MAX, 65_320);
    }
}
