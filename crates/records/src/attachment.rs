//! The local state of a message's file (spec/attachments.md).

use core::fmt;

use tortalk_files::{Layout, Report, ReportState, Role};
use tortalk_model::UnixMillis;
use tortalk_model::entropy::{self, Entropy};
use tortalk_model::limits::files::PIECE_BYTES;

/// The size of a piece in the profile, with its AEAD tag.
pub const SEALED_PIECE_BYTES: usize = PIECE_BYTES + 16;

/// The random name of a file in the profile. It also identifies the transfer, and changes when the
/// file is erased, so that late results for the old file have no effect.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub struct StorageName(pub [u8; 16]);

impl fmt::Display for StorageName {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{:032x}", u128::from_be_bytes(self.0))
    }
}

impl StorageName {
    /// Parses the output of `Display`.
    pub fn parse(text: &str) -> Option<Self> {
        let name = Self(u128::from_str_radix(text, 16).ok()?.to_be_bytes());
        (name.to_string() == text).then_some(name)
    }
}

/// The state of a transfer on this node.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum FileStatus {
    /// An incoming file that nobody has decided to fetch.
    Undecided,
    /// An incoming file is fetched, or an outgoing one is offered.
    Active,
    /// The user has paused the transfer.
    Paused,
    /// An incoming file is stored. An inline file is always in this state.
    Complete,
    /// The user has declined or withdrawn the file.
    Cancelled,
    /// The source of an outgoing file is missing or has changed.
    Lost,
    /// The user has erased the local copy.
    Removed,
}

/// The stored record of a file.
#[derive(Clone, PartialEq, Eq)]
#[non_exhaustive]
pub struct Attachment {
    /// This node's side of the transfer.
    pub role: Role,
    /// The file in the profile: all pieces, or only the pages if `path` is set.
    pub name: StorageName,
    /// A secret from which this node's keys for the file are derived.
    pub salt: [u8; 32],
    /// The size, copied from the manifest so that storage can be counted without it.
    pub layout: Layout,
    /// True if the content is in the manifest.
    pub is_inline: bool,
    /// The state.
    pub status: FileStatus,
    /// The content's location outside the profile: a source, or the target of a download.
    pub path: Option<String>,
    /// The recipient has all pieces below this index.
    pub held: u32,
    /// The revision of the other side's report that we last answered with an upload or a final
    /// state, or 0, and the expiry of that upload's blob.
    pub upload: Option<(u64, UnixMillis)>,
    /// Our last report.
    pub ours: Option<Report>,
    /// The other side's last report.
    pub theirs: Option<Report>,
    /// True if the message is a group's. Only its author sends reports, and notes a reader's wish
    /// for an upload as their WANT.
    pub is_in_group: bool,
    /// True if a member, or any device of the contact, has said that it has the whole of the user's
    /// file.
    pub is_passed_on: bool,
    /// True if its blob also serves linked devices, so that only this node can drop it.
    pub is_shared: bool,
}

impl Attachment {
    /// Creates the record of a file whose transfer has not begun, with a random name and salt.
    pub fn generate(
        role: Role,
        layout: Layout,
        is_inline: bool,
        entropy: &mut dyn Entropy,
    ) -> Self {
        let storage = (StorageName(entropy::array(entropy)), entropy::array(entropy));
        Self::new(role, layout, is_inline, storage)
    }

    /// Like [`Self::generate`], with this name and salt.
    pub const fn new(
        role: Role,
        layout: Layout,
        is_inline: bool,
        (name, salt): (StorageName, [u8; 32]),
    ) -> Self {
        let status = match role {
            _ if is_inline => FileStatus::Complete,
            Role::Sender => FileStatus::Active,
            Role::Recipient => FileStatus::Undecided,
        };
        let (path, upload, ours, theirs) = (None, None, None, None);
        Self {
            role,
            name,
            salt,
            layout,
            is_inline,
            status,
            path,
            held: 0,
            upload,
            ours,
            theirs,
            is_in_group: false,
            is_passed_on: false,
            is_shared: false,
        }
    }

    /// The state in our last report.
    pub fn our_state(&self) -> Option<&ReportState> {
        self.ours.as_ref().map(|report| &report.state)
    }

    /// The state in the other side's last report.
    pub fn their_state(&self) -> Option<&ReportState> {
        self.theirs.as_ref().map(|report| &report.state)
    }

    /// Applies a report of the other side. Returns false if it has no effect.
    pub fn apply_report(&mut self, report: &Report) -> bool {
        let is_theirs = report.state.author().is_some_and(|author| author != self.role);
        let is_newer = self.theirs.as_ref().is_none_or(|last| last.revision < report.revision);
        // req: ATT-11
        if !is_theirs || !is_newer || self.is_inline {
            return false;
        }
        if let ReportState::Want(ranges) = &report.state {
            self.held = ranges.first().map_or(0, |first| first.start).min(self.layout.pieces());
        }
        self.theirs = Some(report.clone());
        true
    }

    /// Gives up the local copy, which the caller then erases under its old name. A sender keeps its
    /// salt, from which the address of its blob is derived.
    pub fn discard_copy(&mut self, status: FileStatus, entropy: &mut dyn Entropy) {
        (self.name, self.status, self.path) = (StorageName(entropy::array(entropy)), status, None);
        if self.role == Role::Recipient {
            (self.held, self.salt) = (0, entropy::array(entropy));
        }
    }

    /// Returns true if the transfer can still need work without another request from the user.
    pub fn is_pending(&self) -> bool {
        use ReportState::{AtRelay, Cancelled, Complete, Declined, NoRoom, Offered, Want};
        match (self.role, self.status) {
            _ if self.is_inline => false,
            (Role::Recipient, FileStatus::Undecided) => self.their_state() != Some(&Cancelled),
            // The author has yet to upload it, or to drop its blob.
            (Role::Sender, status) if self.is_in_group => {
                let asked = self.theirs.as_ref().map_or(0, |want| want.revision);
                matches!(self.our_state(), Some(AtRelay { .. }))
                    || matches!(status, FileStatus::Active | FileStatus::Paused)
                        && self.upload.is_none_or(|(answered, _)| answered < asked)
            }
            (Role::Sender, _) if matches!(self.their_state(), Some(Complete | Declined)) => false,
            (_, FileStatus::Active | FileStatus::Paused) => true,
            _ if self.is_in_group => false,
            // The other side acts as if it had not got our final state, which it may have lost.
            // req: ATT-22
            (_, _) => self.theirs.as_ref().is_some_and(|report| {
                matches!(report.state, Want(_) | AtRelay { .. } | Offered | NoRoom)
                    && self.upload.is_none_or(|(answered, _)| answered < report.revision)
            }),
        }
    }

    /// Returns true if this node should have the whole content.
    pub const fn is_readable(&self) -> bool {
        match self.role {
            Role::Recipient => matches!(self.status, FileStatus::Complete),
            Role::Sender => !matches!(self.status, FileStatus::Lost | FileStatus::Removed),
        }
    }

    /// The space that the file takes in the profile, as of the last checkpoint.
    pub fn stored_bytes(&self) -> u64 {
        let pieces = match (self.role, self.status) {
            _ if self.is_inline => return self.layout.size(),
            (_, FileStatus::Removed) => 0,
            (Role::Sender, _) => self.layout.pieces(),
            (Role::Recipient, _) => self.held,
        };
        let pieces = if self.path.is_some() { pieces.min(self.layout.pages()) } else { pieces };
        u64::from(pieces) * SEALED_PIECE_BYTES as u64
    }
}

impl fmt::Debug for Attachment {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "Attachment({:?}, {:?}, {} held)", self.role, self.status, self.held)
    }
}
