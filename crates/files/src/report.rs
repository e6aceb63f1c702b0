//! Reports on the state of a transfer (spec/attachments.md, section 3).

use core::ops::Range;

use tortalk_model::bytes::{Reader, Writer};
use tortalk_model::limits::files::WANT_RANGES_MAX;
use tortalk_model::{FileId, RelayKey};

use crate::FormatError;
use crate::error::check_len;

const OFFERED: u8 = 1;
const AT_RELAY: u8 = 2;
const GONE: u8 = 3;
const CANCELLED: u8 = 4;
const WANT: u8 = 5;
const PAUSED: u8 = 6;
const DISK_FULL: u8 = 7;
const COMPLETE: u8 = 8;
const DECLINED: u8 = 9;
const NO_ROOM: u8 = 11;

/// One side of a transfer.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Role {
    /// The author of the manifest.
    Sender,
    /// Its audience.
    Recipient,
}

/// The body of type 9.
#[derive(Debug, Clone, PartialEq, Eq)]
#[non_exhaustive]
pub struct Report {
    /// The file.
    pub file_id: FileId,
    /// Orders the author's reports on this file.
    pub revision: u64,
    /// The author's state.
    pub state: ReportState,
}

/// The state that a report announces.
#[derive(Clone, PartialEq, Eq)]
#[non_exhaustive]
pub enum ReportState {
    /// The sender offers the file again.
    Offered,
    /// The wanted pieces are at a relay.
    AtRelay {
        /// The relay.
        relay: RelayKey,
        /// The blob, which anyone who knows this id can download.
        blob_id: [u8; 32],
    },
    /// The source is missing or has changed.
    Gone,
    /// The sender has withdrawn the file.
    Cancelled,
    /// The recipient lacks these pieces: 1 to 255 ranges, ascending.
    Want(Vec<Range<u32>>),
    /// The recipient's user has paused the download.
    Paused,
    /// The recipient waits for disk space.
    DiskFull,
    /// The recipient has stored the whole file.
    Complete,
    /// The recipient does not want the file.
    Declined,
    /// A state of a later version, which is ignored.
    Unknown {
        /// Its code.
        code: u8,
        /// Its data.
        data: Vec<u8>,
    },
    /// The recipient's relay has no room for the upload now.
    NoRoom,
}

impl ReportState {
    /// The side that can be in this state, or `None` for an unknown one.
    pub const fn author(&self) -> Option<Role> {
        match self {
            Self::Offered | Self::AtRelay { .. } | Self::Gone | Self::Cancelled | Self::NoRoom => {
                Some(Role::Sender)
            }
            Self::Want(_) | Self::Paused | Self::DiskFull | Self::Complete | Self::Declined => {
                Some(Role::Recipient)
            }
            Self::Unknown { .. } => None,
        }
    }

    /// The state's number in the layout.
    pub const fn code(&self) -> u8 {
        match self {
            Self::Offered => OFFERED,
            Self::AtRelay { .. } => AT_RELAY,
            Self::Gone => GONE,
            Self::Cancelled => CANCELLED,
            Self::Want(_) => WANT,
            Self::Paused => PAUSED,
            Self::DiskFull => DISK_FULL,
            Self::Complete => COMPLETE,
            Self::Declined => DECLINED,
            Self::NoRoom => NO_ROOM,
            Self::Unknown { code, .. } => *code,
        }
    }
}

impl core::fmt::Debug for ReportState {
    fn fmt(&self, f: &mut core::fmt::Formatter<'_>) -> core::fmt::Result {
        write!(f, "ReportState({})", self.code())
    }
}

impl Report {
    /// Creates a report without validating it.
    pub const fn new(file_id: FileId, revision: u64, state: ReportState) -> Self {
        Self { file_id, revision, state }
    }

    /// Parses a body of type 9.
    ///
    /// # Errors
    /// If the bytes break ATT-10.
    pub fn parse(bytes: &[u8]) -> Result<Self, FormatError> {
        let mut reader = Reader::new(bytes);
        let file_id = FileId::from_bytes(reader.array("file_id")?);
        let revision = reader.u64("revision")?;
        let state = match reader.u8("code")? {
            OFFERED => ReportState::Offered,
            AT_RELAY => ReportState::AtRelay {
                relay: RelayKey::from_bytes(reader.array("relay_key")?),
                blob_id: reader.array("blob_id")?,
            },
            GONE => ReportState::Gone,
            CANCELLED => ReportState::Cancelled,
            WANT => ReportState::Want(read_ranges(&mut reader)?),
            PAUSED => ReportState::Paused,
            DISK_FULL => ReportState::DiskFull,
            COMPLETE => ReportState::Complete,
            DECLINED => ReportState::Declined,
            NO_ROOM => ReportState::NoRoom,
            code => {
                let data = reader.take("data", reader.rest().len())?.to_vec();
                ReportState::Unknown { code, data }
            }
        };
        // req: ATT-10
        reader.finish()?;
        Ok(Self { file_id, revision, state })
    }

    /// Encodes the body.
    ///
    /// # Errors
    /// If [`Self::parse`] would reject the result or parse it as a different report.
    pub fn to_bytes(&self) -> Result<Vec<u8>, FormatError> {
        let head = Writer::new().raw(self.file_id.as_bytes()).u64(self.revision);
        let head = head.u8(self.state.code());
        let writer = match &self.state {
            ReportState::AtRelay { relay, blob_id } => head.raw(relay.as_bytes()).raw(blob_id),
            ReportState::Want(ranges) => {
                check_len("count", ranges.len(), WANT_RANGES_MAX)?;
                check_ranges(ranges)?;
                let head = head.u8(ranges.len() as u8);
                ranges.iter().fold(head, |writer, range| writer.u32(range.start).u32(range.end))
            }
            ReportState::Unknown { code: code @ (OFFERED..=DECLINED | NO_ROOM), .. } => {
                return Err(FormatError::KnownCode(*code));
            }
            ReportState::Unknown { data, .. } => head.raw(data),
            _ => head,
        };
        Ok(writer.into_vec())
    }
}

fn read_ranges(reader: &mut Reader<'_>) -> Result<Vec<Range<u32>>, FormatError> {
    let mut ranges = Vec::new();
    for _ in 0..reader.u8("count")? {
        ranges.push(reader.u32("first")?..reader.u32("end")?);
    }
    check_ranges(&ranges)?;
    Ok(ranges)
}

fn check_ranges(ranges: &[Range<u32>]) -> Result<(), FormatError> {
    let is_ascending = ranges.is_sorted_by(|one, next| one.end <= next.start);
    // req: ATT-10
    if ranges.is_empty() || ranges.iter().any(Range::is_empty) || !is_ascending {
        return Err(FormatError::Ranges);
    }
    Ok(())
}
