//! Carrying for everyone, bundles on drives, and passing the program on.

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
