//! What two devices have told each other about a file (spec/devices.md).

use tortalk_files::{Report, ReportState};
use tortalk_model::UnixMillis;
use tortalk_model::bytes::{Reader, Writer};

use crate::codec::{Codec, fields};

/// The value of [`crate::Item::File`].
#[derive(Clone, PartialEq, Eq)]
#[non_exhaustive]
pub struct FileNote {
    /// The sender's state. Any device may send the codes of both roles.
    pub report: Report,
    /// True if the user's file has reached a device of its recipient.
    pub is_delivered: bool,
}
fields!(FileNote: report, is_delivered);

impl FileNote {
    /// Creates the value.
    pub const fn new(report: Report, is_delivered: bool) -> Self {
        Self { report, is_delivered }
    }
}

/// The last notes on one file between this device and another.
#[derive(Clone, Default, PartialEq, Eq)]
#[non_exhaustive]
pub struct FileExchange {
    /// This device's.
    pub ours: Option<FileNote>,
    /// The other device's.
    pub theirs: Option<FileNote>,
    /// True until theirs has had its effect, for which it may have to wait for the manifest.
    pub is_new: bool,
    /// True while the file is withdrawn here because of theirs.
    pub has_withdrawn: bool,
    /// The revision of the WANT that the last upload has answered, or 0, and the blob's expiry.
    pub upload: Option<(u64, UnixMillis)>,
    /// The time of the last note.
    pub changed_at: UnixMillis,
}
fields!(FileExchange: ours, theirs, is_new, has_withdrawn, upload, changed_at);

impl FileExchange {
    /// Returns the state in this device's last note.
    pub fn our_state(&self) -> Option<&ReportState> {
        self.ours.as_ref().map(|note| &note.report.state)
    }

    /// Returns the state in the other device's last note.
    pub fn their_state(&self) -> Option<&ReportState> {
        self.theirs.as_ref().map(|note| &note.report.state)
    }

    /// Takes a note of the other device. Returns false if it has no effect.
    // req: DEV-40
    pub fn receive(&mut self, note: FileNote, now: UnixMillis) -> bool {
        let is_newer = |last: &FileNote| last.report.revision < note.report.revision;
        let is_news = note.report.state.author().is_some() && self.theirs.iter().all(is_newer);
        if is_news {
            (self.theirs, self.is_new, self.changed_at) = (Some(note), true, now);
        }
        is_news
    }
}

impl Codec for Report {
    fn write(&self, writer: Writer) -> Writer {
        self.to_bytes().unwrap_or_default().write(writer)
    }

    fn read(reader: &mut Reader<'_>) -> Option<Self> {
        Self::parse(&<Vec<u8>>::read(reader)?).ok()
    }
}
