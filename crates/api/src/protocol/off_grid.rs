//! Carrying for everyone, neighbours' internet, bundles on drives, and passing the program on.

use serde::{Deserialize, Serialize};

/// The wrappers that this node carries for everyone.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq, Serialize, Deserialize)]
#[non_exhaustive]
pub struct PoolLine {
    /// The number of wrappers.
    pub wrappers: u64,
    /// Their size in bytes.
    pub bytes: u64,
    /// The nearby nodes with which they are being exchanged.
    pub neighbours: u64,
    /// The user's own messages and cards whose proof of work is still to be done.
    pub preparing: u64,
    /// The least by which most neighbours' clocks are ahead of ours, or behind if it is negative.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub clock_offset_ms: Option<i64>,
}

/// Sending through neighbours, one of whom shares their internet.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
#[non_exhaustive]
pub struct ErrandLine {
    /// True while it is used, because a relay cannot be reached.
    pub in_use: bool,
    /// The messages and receipts that no relay has confirmed yet.
    pub waiting: u64,
    /// True if a relay has answered that way within about three days.
    pub answered: bool,
    /// The user's relays that are too old to serve them that way.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub old_relays: Vec<String>,
}

/// The use that neighbours have made of this node's internet since midnight UTC.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq, Serialize, Deserialize)]
#[non_exhaustive]
pub struct UplinkLine {
    /// Its state.
    pub state: UplinkState,
    /// The traffic in bytes.
    pub used_bytes: u64,
    /// Its limit for the day.
    pub daily_bytes: u64,
    /// The messages, receipts and requests for keys that were taken to relays.
    pub errands: u64,
    /// The messages, receipts and other answers that were brought back.
    pub answers: u64,
    /// The items that wait for a relay.
    pub waiting: u64,
}

/// The state of sharing the internet.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
#[non_exhaustive]
pub enum UplinkState {
    /// No obstacle is known.
    #[default]
    Ready,
    /// The limit holds traffic back. It allows more later, at the latest at midnight UTC.
    Limited,
    /// Tor is needed, and does not work.
    NoTor,
    /// The last relay that was tried could not be used.
    Unreachable,
    /// Neighbours ask for relays that are not listed. The listed ones are served.
    Unlisted,
    /// A value unknown to this version.
    #[serde(other)]
    Other,
}

/// The wrappers for other people that were exchanged with a drive.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
#[non_exhaustive]
pub struct BundlePool {
    /// The new ones that were taken.
    pub taken: u64,
    /// Those that the drive now holds from this node.
    pub left: u64,
    /// True if this node was still preparing more.
    pub is_unfinished: bool,
    /// The reason that none were left, if so.
    pub failure: Option<String>,
}

/// The result of an exchange with a drive. Messages include requests and receipts.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
#[non_exhaustive]
pub struct BundleLine {
    /// The new messages that were taken.
    pub messages_taken: u64,
    /// The files that were taken whole.
    pub files_taken: u64,
    /// The files on the drive that are still incomplete here, for damage or lack of room.
    pub files_incomplete: u64,
    /// The files on the drive that wait until the user starts or resumes their download.
    pub files_undecided: u64,
    /// The messages that the drive now holds from this profile.
    pub messages_left: u64,
    /// The same for files.
    pub files_left: u64,
    /// The waiting files that did not fit or could not be read.
    pub files_not_left: u64,
    /// The contacts whose request or messages need a key that was not on the drive.
    pub awaited: Vec<String>,
    /// The names of the damaged files on the drive. Their intact parts were used.
    pub damaged: Vec<String>,
    /// The reason that not everything was left, if so.
    pub failure: Option<String>,
    /// The exchange of pools, if this node carries for everyone.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub pool: Option<BundlePool>,
}

/// A file that this node offers to people who lack torTalk.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
#[non_exhaustive]
pub struct PackageLine {
    /// The file's name.
    pub name: String,
    /// Its size in bytes.
    pub size: u64,
    /// Its SHA-256 hash in hexadecimal.
    pub sha256: String,
}
