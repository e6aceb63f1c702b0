//! Describes files for clients.

use std::cmp::Reverse;

use tortalk_api::protocol::{
    self, FileLine, FileState, FileWait, MediaSection, Response, StorageLine,
};
use tortalk_files::opening::Category;
use tortalk_files::{FileKind, Manifest, ReportState, Role};
use tortalk_mesh::DeliveryState;
use tortalk_model::IdentityKey;
use tortalk_records::{Attachment, FileStatus};
use tortalk_store::{Direction, StoreError, TimelineEntry};

use super::devices::{is_linked, knows_devices};
use super::jobs::support;
use super::{Progress, Support};
use crate::render::direction_name;
use crate::{Driver, Engine};

/// A file's state as far as the store determines it.
enum Stored {
    Final(FileState),
    Waiting(FileWait),
    /// The transfer service knows more. Unless pieces move, this is the obstacle if there is one.
    Pending(Option<FileWait>),
}

impl<D: Driver> Engine<D> {
    pub(crate) fn render_file(&self, entry: &TimelineEntry, manifest: &Manifest) -> FileLine {
        let mut line = describe(manifest);
        let (record, is_inline) = (entry.attachment.as_ref(), manifest.contents.inline().is_some());
        let (mesh, party) = (&self.core.mesh, &entry.message.contact);
        let download = record.filter(|record| record.role == Role::Recipient && !is_inline);
        line.sent_elsewhere = download.is_some() && entry.message.direction == Direction::Outgoing;
        let is_gone = download.is_some_and(|record| {
            (record.status, &record.theirs) == (FileStatus::Active, &None)
                && self.is_gone_from_devices(manifest.contents.file_id())
        });
        let stored = match (entry.message.direction, record) {
            _ if is_gone => Stored::Final(FileState::Gone),
            (_, Some(record)) if line.sent_elsewhere => fetched_state(entry, record),
            (_, Some(record)) if record.is_in_group && record.role == Role::Sender => {
                self.author_state(record)
            }
            (Direction::Outgoing, _) => self.outgoing_state(entry, is_inline),
            (Direction::Incoming, _) if is_inline => Stored::Final(FileState::Complete),
            (Direction::Incoming, Some(record)) => incoming_state(record),
            (Direction::Incoming, None) => Stored::Final(FileState::Available),
        };
        // An album belongs to one author, so that nobody can place a picture in another's.
        let author = entry.annotations.group.as_ref().map(|part| part.author.to_string());
        let author = author.as_deref().unwrap_or_else(|| direction_name(entry.message.direction));
        line.album = tortalk_files::name::split_album(&manifest.name)
            .0
            .filter(|_| line.section() == MediaSection::Pictures)
            .map(|album| format!("{album}-{author}"));
        line.readable = is_inline || record.is_some_and(Attachment::is_readable);
        let mut progress = None;
        if let Some(record) = record {
            (line.done, line.stored_bytes) =
                (record.layout.progress(record.held), record.stored_bytes());
            line.path =
                record.path.clone().filter(|_| line.readable || record.role == Role::Sender);
            progress = self.transfers.progress(record.name);
        }
        line.state = FileState::Waiting;
        match (stored, progress) {
            (Stored::Final(state), _) => line.state = state,
            (Stored::Pending(_), Some(Progress::Moving { route, pieces, bytes_per_s })) => {
                line.state = FileState::Transferring;
                (line.route, line.bytes_per_s) = (Some(route), Some(bytes_per_s));
                line.done = manifest.contents.layout().progress(pieces);
            }
            (Stored::Waiting(reason) | Stored::Pending(Some(reason)), _)
            | (Stored::Pending(None), Some(Progress::Waiting(reason))) => {
                line.waiting_for = Some(reason);
            }
            (Stored::Pending(None), Some(Progress::OverLimit(limit))) => {
                (line.waiting_for, line.limit) = (Some(FileWait::RelayLimit), Some(limit));
            }
            (Stored::Pending(None), None) => line.waiting_for = Some(FileWait::Turn),
        }
        if let Some(record) = record.filter(|_| line.state == FileState::Waiting) {
            let is_uploading = line.waiting_for == Some(FileWait::Turn);
            if self.is_at_relay(record) {
                (line.state, line.waiting_for, line.limit) = (FileState::AtRelay, None, None);
            } else if record.is_in_group && record.is_passed_on && !is_uploading {
                (line.state, line.waiting_for, line.limit) = (FileState::Shared, None, None);
            } else if record.is_in_group
                && matches!(line.waiting_for, Some(FileWait::Link | FileWait::Recipient))
            {
                // Members exchange pieces only with main devices.
                let reason = if is_linked(mesh) { FileWait::Device } else { FileWait::Member };
                line.waiting_for = Some(reason);
            }
        }
        let needs_main = is_linked(mesh)
            && record.is_some_and(|record| !record.is_in_group && !is_inline)
            && support(mesh, party) == Support::Available
            && !knows_devices(mesh, party);
        if let Some(reason) = &mut line.waiting_for {
            use FileWait::{Contact, Link, NotOffered, Upload};
            if needs_main && matches!(reason, Contact | Link | Upload | NotOffered)
                || line.sent_elsewhere && matches!(reason, Link | Upload | NotOffered)
            {
                let main = self.exchanges(manifest.contents.file_id());
                let mut main = main.filter(|(device, _)| *device == mesh.person());
                let has_passed = download.is_none()
                    && main.any(|(_, it)| it.their_state() == Some(&ReportState::Complete));
                *reason = if has_passed { FileWait::Recipient } else { FileWait::Device };
            }
        }
        if let Some(record) = record.filter(|record| record.role == Role::Sender) {
            self.show_device_jobs(&mut line, record);
        }
        if matches!(line.state, FileState::Complete | FileState::AtRelay | FileState::Shared) {
            line.done = line.size;
        }
        line
    }

    /// The user may close the program once a file is shown as having left, so the devices that
    /// still need this one count too.
    fn show_device_jobs(&self, line: &mut FileLine, record: &Attachment) {
        let is_due = |state| matches!(state, FileState::AtRelay | FileState::Waiting);
        for progress in self.transfers.device_progress(record.name) {
            match progress {
                Progress::Moving { route, pieces, bytes_per_s } if is_due(line.state) => {
                    (line.state, line.waiting_for) = (FileState::Transferring, None);
                    (line.route, line.bytes_per_s) = (Some(route), Some(bytes_per_s));
                    (line.done, line.limit) = (record.layout.progress(pieces), None);
                }
                Progress::Waiting(FileWait::Turn)
                    if line.state == FileState::AtRelay
                        || line.waiting_for == Some(FileWait::Device) =>
                {
                    (line.state, line.waiting_for) = (FileState::Waiting, Some(FileWait::Turn));
                }
                _ => {}
            }
        }
    }

    /// Returns true if a file for this party is on its way out, or would be with a connection.
    pub(crate) fn is_uploading(&self, party: &IdentityKey) -> Result<bool, StoreError> {
        for name in self.core.store.pending_files()? {
            let is_due = matches!(
                self.transfers.progress(name),
                Some(Progress::Moving { .. } | Progress::Waiting(FileWait::Turn | FileWait::Relay))
            );
            if is_due
                && let Some(file) = self.core.store.file(name)?
                && (file.party, file.record.role) == (*party, Role::Sender)
                && file.record.status == FileStatus::Active
                && !self.is_at_relay(&file.record)
            {
                return Ok(true);
            }
        }
        Ok(false)
    }

    pub(crate) fn storage(&mut self, with_groups: bool) -> Result<Response, StoreError> {
        let mut conversations = Vec::new();
        for (party, usage) in self.core.store.file_usage()? {
            if !with_groups && self.core.store.is_group(&party)? {
                continue;
            }
            let mut line = StorageLine::default();
            (line.identity, line.name) = (party.to_string(), self.core.name_of(&party)?);
            (line.files, line.bytes) = (usage.files, usage.bytes);
            conversations.push(line);
        }
        conversations.sort_by_key(|line| Reverse(line.bytes));
        Ok(Response::Storage { conversations })
    }

    fn author_state(&self, record: &Attachment) -> Stored {
        Stored::Final(match record.status {
            FileStatus::Cancelled => FileState::Cancelled,
            FileStatus::Lost => FileState::Gone,
            FileStatus::Paused => FileState::Paused,
            FileStatus::Removed => FileState::Removed,
            _ if record.is_pending() || self.transfers.progress(record.name).is_some() => {
                return Stored::Pending(None);
            }
            _ => return Stored::Waiting(FileWait::Member),
        })
    }

    // req: ATT-14
    fn outgoing_state(&self, entry: &TimelineEntry, is_inline: bool) -> Stored {
        use DeliveryState::{Cancelled, Delivered, Read, Saved};
        let (record, delivery) = (entry.attachment.as_ref(), entry.message.state);
        let (status, theirs) = (record.map(|r| r.status), record.and_then(Attachment::their_state));
        let is_withdrawn = record.and_then(Attachment::our_state) == Some(&ReportState::Cancelled);
        let obstacle = match support(&self.core.mesh, &entry.message.contact) {
            Support::Available => None,
            Support::OldVersion => Some(FileWait::OldVersion),
            Support::NotAccepted | Support::NotAContact => Some(FileWait::Contact),
        };
        Stored::Final(match (status, theirs) {
            (Some(FileStatus::Removed), _) if delivery == Some(Saved) => FileState::Removed,
            _ if delivery == Some(Saved) => FileState::Complete,
            (_, Some(ReportState::Complete)) => FileState::Complete,
            _ if record.is_some_and(|record| record.is_passed_on) => FileState::Complete,
            _ if delivery == Some(Cancelled) => FileState::Cancelled,
            _ if is_inline && matches!(delivery, Some(Delivered | Read)) => match obstacle {
                Some(FileWait::OldVersion) => return Stored::Waiting(FileWait::OldVersion),
                _ => FileState::Complete,
            },
            _ if is_inline => return Stored::Waiting(obstacle.unwrap_or(FileWait::Recipient)),
            // The recipient asks again for a file that the user removed after it was received.
            (Some(FileStatus::Removed), _) if !is_withdrawn => FileState::Removed,
            (None | Some(FileStatus::Cancelled | FileStatus::Removed), _) => FileState::Cancelled,
            (Some(FileStatus::Lost), _) => FileState::Gone,
            (_, Some(ReportState::Declined)) => FileState::Declined,
            (Some(FileStatus::Paused), _) => FileState::Paused,
            (_, Some(ReportState::Paused)) => return Stored::Waiting(FileWait::PeerPaused),
            (_, Some(ReportState::DiskFull)) => return Stored::Waiting(FileWait::PeerDiskFull),
            _ => return Stored::Pending(obstacle),
        })
    }

    /// Returns true if our last upload has not expired, and the recipient has not asked for more.
    fn is_at_relay(&self, record: &Attachment) -> bool {
        record.upload.is_some_and(|(answered, expires)| {
            self.driver.now().wall < expires
                && (!record.is_in_group || super::groups::blob_of(record).is_some())
                && record.theirs.as_ref().is_none_or(|report| {
                    matches!(report.state, ReportState::Want(_)) && report.revision <= answered
                })
        })
    }
}

/// Returns the state of a file that the user has sent from another device.
// req: ATT-14
fn fetched_state(entry: &TimelineEntry, record: &Attachment) -> Stored {
    let (delivery, is_here) = (entry.message.state, record.is_readable());
    Stored::Final(match record.their_state() {
        _ if is_here && (record.is_passed_on || delivery == Some(DeliveryState::Saved)) => {
            FileState::Complete
        }
        _ if delivery == Some(DeliveryState::Cancelled) => FileState::Cancelled,
        Some(ReportState::Cancelled) => FileState::Cancelled,
        _ if is_here => return Stored::Waiting(FileWait::Recipient),
        _ => return incoming_state(record),
    })
}

fn incoming_state(record: &Attachment) -> Stored {
    Stored::Final(match (record.status, record.their_state()) {
        (FileStatus::Complete, _) => FileState::Complete,
        (_, Some(ReportState::Cancelled)) => FileState::Cancelled,
        (_, Some(ReportState::Gone)) => FileState::Gone,
        (FileStatus::Removed, _) => FileState::Removed,
        (FileStatus::Cancelled, _) => FileState::Declined,
        (FileStatus::Paused, _) => FileState::Paused,
        (FileStatus::Undecided | FileStatus::Lost, _) => FileState::Available,
        (FileStatus::Active, _) => return Stored::Pending(None),
    })
}

/// Describes a file as far as its manifest does.
pub(crate) fn describe(manifest: &Manifest) -> FileLine {
    let mut line = FileLine::default();
    line.name = tortalk_files::name::sanitize(&manifest.name);
    line.size = manifest.contents.layout().size();
    line.kind = match manifest.kind {
        FileKind::PICTURE | FileKind::CARRIED_PICTURE => protocol::FileKind::Picture,
        FileKind::ANIMATION => protocol::FileKind::Animation,
        FileKind::VOICE => protocol::FileKind::Voice,
        _ => protocol::FileKind::File,
    };
    line.media_type = manifest.media_type.chars().filter(char::is_ascii_graphic).collect();
    line.category = crate::media::category(Category::of_name(&line.name));
    line.inline = manifest.contents.inline().is_some();
    line.readable = line.inline;
    (line.width, line.height) = (manifest.width, manifest.height);
    (line.duration_ms, line.has_preview) = (manifest.duration_ms, !manifest.preview.is_empty());
    line.large_preview = line.has_preview && manifest.kind == FileKind::CARRIED_PICTURE;
    line
}
