//! The limits of groups (spec/groups.md).

use core::time::Duration;

/// Admitted people in a group (GRP-04).
pub const ADMITTED_MAX: usize = 200;
/// Groups of which a user is a member (GRP-19).
pub const GROUPS_MAX: usize = 64;
/// Open invitations of a user (GRP-19).
pub const INVITATIONS_MAX: usize = 32;
/// Size of the body in an event (GRP-03).
pub const CONTENT_BYTES_MAX: usize = 48 * 1024;
/// Control events of a group (GRP-19).
pub const CONTROL_EVENTS_MAX: usize = 8192;
/// Last control events, which only the owner can use (GRP-19).
pub const OWNER_RESERVE: usize = 1024;
/// Chains that are remembered per author and group (GRP-19).
pub const CHAINS_PER_AUTHOR_MAX: usize = 16;
/// Entries in each list of a status (GRP-02).
pub const STATUS_ENTRIES_MAX: usize = 1024;
/// Content accepted per author, group and day (GRP-19).
pub const ACCEPTED_BYTES_PER_DAY: u64 = 16 * 1024 * 1024;
/// Packets sent per person, group and day (GRP-19).
pub const SERVED_BYTES_PER_DAY: u64 = 64 * 1024 * 1024;
/// Time for which content is forwarded (GRP-13).
pub const SERVED_FOR: Duration = Duration::from_secs(30 * 24 * 3600);
/// Time for which a link admits requests (GRP-26).
pub const LINK_LIFE: Duration = Duration::from_secs(7 * 24 * 3600);
/// Requests to join that wait for an answer, per group (GRP-19).
pub const JOIN_REQUESTS_MAX: usize = 200;
/// Items about files that count in one packet (GRP-19).
pub const FILE_ITEMS_MAX: usize = 64;
/// Preview and inline content of a manifest, times the admitted people (GRP-19).
pub const FAN_OUT_BYTES_MAX: usize = 512 * 1024;
/// Envelopes opened per minute on a fellow member's link (GRP-19).
pub const OPENS_PER_MINUTE: u64 = 6000;
/// Time from its `not_before` for which a daily key is fresh (GKY-07).
pub const DAILY_KEY_LIFE: Duration = Duration::from_secs(60 * 3600);
/// The most by which the `not_before` of a fresh daily key is in the future (GKY-07).
pub const DAILY_KEY_AHEAD_MAX: Duration = Duration::from_secs(12 * 3600);
/// Time from its `not_before` after which a daily key is due for erasure (GKY-02).
pub const DAILY_KEY_KEPT: Duration = Duration::from_secs(3 * 24 * 3600);
/// Running time for which a daily key is due before it is erased (GKY-02).
pub const DAILY_KEY_DUE: Duration = Duration::from_secs(5 * 60);
/// Time for which a daily key that its owner has named is tried, whatever its date (GKY-08).
pub const DAILY_KEY_HEARD_FOR: Duration = Duration::from_secs(24 * 3600);
/// Time for which a member who waits gets each new daily key (GKY-10).
pub const DAILY_KEY_SUPPLIED_FOR: Duration = Duration::from_secs(14 * 24 * 3600);
/// Time for which an author's timer waits for a reader's daily key (GKY-12).
pub const DAILY_KEY_WAIT: Duration = Duration::from_secs(3 * 24 * 3600);
/// Time between two repairs after envelopes that do not open (GKY-13).
pub const REPAIR_INTERVAL: Duration = Duration::from_secs(6 * 3600);
