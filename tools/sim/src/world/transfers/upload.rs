//! The sender's task and the link's server, after `upload.rs` and `link/server.rs` in
//! `crates/transfer/src`.

use core::time::Duration;

use tortalk_api::protocol::{FileRoute, FileWait};
use tortalk_engine::files::{Progress, Support, TransferEvent};
use tortalk_files::ReportState;
use tortalk_keys::relay::RelayAddress;
use tortalk_mesh::LinkId;
use tortalk_model::limits::files::PIECE_BYTES;
use tortalk_model::{Backoff, RelayKey};
use tortalk_records::{Attachment, FileStatus};

use super::download::Failure;
use super::{CHECKPOINT_INTERVAL_MS, NEVER, PIECE_MS, Retry, Side, Task, UNREACHABLE};
use crate::device::Pieces;
use crate::time::{HOUR, Moment, SECOND};
use crate::world::World;

const UPLOAD_AFTER_MS: u64 = 10 * SECOND;
const IDLE_AFTER_MS: u64 = 15 * SECOND;
const UPLOADS_WITHOUT_DELAY: u32 = 4;
const REPEAT_DELAY_MS: u64 = HOUR;
const REFUSED: Backoff = Backoff::new(Duration::from_secs(30), Duration::from_secs(3600));
/// Progress is shown in steps of this many pieces, because each costs a run of the engine.
const SHOWN_PIECES: u32 = 16;

#[derive(Default)]
pub(super) struct Upload {
    activity: Option<Activity>,
    /// The server's latest result, until the task has seen it.
    served: Option<Served>,
    retry: Retry,
    used: Vec<RelayKey>,
    sent: u32,
    last_sent_at: Moment,
}

#[derive(Clone, Copy)]
enum Served {
    Held(u32),
    Changed,
}

enum Activity {
    Following(Following),
    Uploading(Uploading),
}

struct Following {
    unsaved: Option<u32>,
    saved_at: Moment,
    idle_at: Moment,
}

struct Uploading {
    relay: RelayKey,
    blob_id: [u8; 32],
    answered: u64,
    /// The pieces that remain, last first.
    wanted: Vec<u32>,
}

impl World {
    /// Runs a sender's task until it has to wait, and returns its deadline.
    pub(super) fn step_upload(&mut self, task: &mut Task, upload: &mut Upload) -> Moment {
        match (upload.activity.take(), core::mem::take(&mut task.is_superseded)) {
            (Some(Activity::Following(following)), true) => {
                task.events.extend(following.unsaved.map(TransferEvent::Checkpoint));
                return self.now;
            }
            (Some(Activity::Following(following)), false) => {
                return self.follow_link(task, upload, following);
            }
            (Some(Activity::Uploading(uploading)), false) => {
                return self.upload_piece(task, upload, uploading);
            }
            (Some(Activity::Uploading(_)), true) | (None, _) => {}
        }
        if core::mem::take(&mut task.is_refreshed) {
            upload.retry = Retry::default();
        }
        match task.job.record.status {
            FileStatus::Active if task.route.link.is_some() => {
                let following = Following { unsaved: None, saved_at: self.now, idle_at: self.now };
                self.follow_link(task, upload, following)
            }
            FileStatus::Active => self.without_link(task, upload),
            FileStatus::Paused => self.idle(task, FileWait::Turn, NEVER),
            _ => {
                task.events.push_back(TransferEvent::Repeat);
                NEVER
            }
        }
    }

    pub(super) fn end_upload(&mut self, task: &Task, upload: &Upload) {
        let earlier = match task.job.record.our_state() {
            Some(ReportState::AtRelay { relay, .. }) => Some(relay),
            _ => None,
        };
        upload.used.iter().chain(earlier).for_each(|relay| self.drop_blob(task, *relay));
    }

    /// Lets the other end of a link answer a download's request for one piece.
    pub(super) fn serve_piece(
        &mut self,
        download: &Task,
        link: LinkId,
        index: u32,
    ) -> Result<(), Failure> {
        self.open_link(download).ok_or(Failure::Interrupted)?;
        let server = self.responsive_peer(download.device, link).ok_or(Failure::Stalled)?;
        let (client, now) = (self.devices[download.device].identity(), self.now);
        let service = self.transfers.services.get_mut(&server).ok_or(Failure::Stalled)?;
        let offer = service.tasks.values_mut().find_map(|(task, side)| {
            let Side::Sender(upload) = side else { return None };
            let is_offered = (task.job.party, &task.job.contents)
                == (client, &download.job.contents)
                && task.route.support != Support::NotAContact;
            is_offered.then_some((task, upload))
        });
        let (task, upload) = offer.ok_or(Failure::NotOffered)?;
        match task.job.record.status {
            FileStatus::Active => {}
            FileStatus::Paused => return Err(Failure::Paused),
            _ => return Err(Failure::NotOffered),
        }
        let has_source = is_readable(self.devices[server].attachments.get(&task.job.record.name));
        upload.served = Some(if has_source { Served::Held(index) } else { Served::Changed });
        task.due = now;
        self.schedule_transfers(server);
        if has_source { Ok(()) } else { Err(Failure::NotOffered) }
    }

    pub(super) fn show_moving(&mut self, task: &mut Task, route: FileRoute, pieces: u32) {
        let (pieces, bytes_per_s) =
            (pieces - pieces % SHOWN_PIECES, PIECE_BYTES as u64 * SECOND / PIECE_MS);
        self.show_progress(task, Progress::Moving { route, pieces, bytes_per_s });
    }

    fn follow_link(&mut self, task: &mut Task, upload: &mut Upload, mut link: Following) -> Moment {
        let now = self.now;
        match upload.served.take() {
            Some(Served::Changed) => {
                task.events.push_back(TransferEvent::Unavailable);
                return now;
            }
            Some(Served::Held(held)) => {
                (link.unsaved, link.idle_at) = (Some(held), now + IDLE_AFTER_MS);
                self.show_moving(task, FileRoute::Link, held);
            }
            None if link.idle_at <= now => {
                link.idle_at = self.idle(task, FileWait::Recipient, NEVER);
            }
            None => {}
        }
        let is_due = now.since(link.saved_at) >= CHECKPOINT_INTERVAL_MS;
        if let Some(held) = link.unsaved.take_if(|_| is_due) {
            task.events.push_back(TransferEvent::Checkpoint(held));
            link.saved_at = now;
        }
        let deadline = link.idle_at;
        upload.activity = Some(Activity::Following(link));
        deadline
    }

    fn without_link(&mut self, task: &mut Task, upload: &mut Upload) -> Moment {
        let record = &task.job.record;
        if task.route.support != Support::Available {
            return self.idle(task, FileWait::Contact, NEVER);
        }
        if record.upload.is_some_and(|(answered, _)| answered >= want_revision(record)) {
            return self.idle(task, FileWait::Recipient, NEVER);
        }
        if task.route.their_relays.is_empty() {
            return self.idle(task, FileWait::Link, NEVER);
        }
        if let Some((until, reason)) = upload.retry.pending(self.now) {
            return self.idle(task, reason, until);
        }
        let service = &self.transfers.services[&task.device];
        let unlinked_at = service.unlinked.get(&task.job.party).unwrap_or(&service.started_at);
        let mut start_at = *unlinked_at + UPLOAD_AFTER_MS;
        if upload.sent >= UPLOADS_WITHOUT_DELAY * record.layout.pieces() {
            start_at = start_at.max(upload.last_sent_at + REPEAT_DELAY_MS);
        }
        if self.now < start_at {
            return self.idle(task, FileWait::Turn, start_at);
        }
        self.begin_upload(task, upload);
        self.now + PIECE_MS
    }

    fn begin_upload(&mut self, task: &mut Task, upload: &mut Upload) {
        if !self.has_source(task) {
            return task.events.push_back(TransferEvent::Unavailable);
        }
        let mut relays: Vec<_> = task.route.their_relays.iter().map(RelayAddress::key).collect();
        relays.sort_by_key(|relay| !upload.used.contains(relay));
        let reached: Vec<_> = relays.iter().flat_map(|r| self.reachable_relay(task, *r)).collect();
        let accepting = reached.iter().map(|number| &self.relays[*number]).find(|relay| {
            let mailbox = task.route.mailbox.as_ref();
            mailbox.is_some_and(|(mailbox, _)| relay.has_registered(mailbox, self.now.wall()))
        });
        let Some(relay) = accepting.map(crate::relay::Relay::key) else {
            let backoff = if reached.len() < relays.len() { UNREACHABLE } else { REFUSED };
            return upload.retry.fail(self.now, backoff, FileWait::Relay);
        };
        upload.used.retain(|used| *used != relay);
        upload.used.push(relay);
        let (blob_id, record) = (self.open_blob(task, relay), &task.job.record);
        let held = &self.transfers.blobs[&blob_id].pieces;
        let is_wanted = |index: &u32| match record.their_state() {
            Some(ReportState::Want(ranges)) => ranges.iter().any(|range| range.contains(index)),
            _ => true,
        };
        let rest = (record.held..record.layout.pieces()).rev();
        let wanted = rest.filter(|index| is_wanted(index) && !held.contains(index)).collect();
        let uploading = Uploading { relay, blob_id, answered: want_revision(record), wanted };
        upload.activity = Some(Activity::Uploading(uploading));
    }

    fn upload_piece(&mut self, task: &mut Task, upload: &mut Upload, mut to: Uploading) -> Moment {
        let (Uploading { relay, blob_id, answered, .. }, now) = (&to, self.now);
        let (relay, blob_id, answered) = (*relay, *blob_id, *answered);
        if !self.has_source(task) {
            task.events.push_back(TransferEvent::Unavailable);
            return now;
        }
        let is_reachable = self.reachable_relay(task, relay).is_some();
        let Some(blob) = self.blob(&blob_id).filter(|_| is_reachable) else {
            upload.retry.fail(now, UNREACHABLE, FileWait::Relay);
            return now;
        };
        let Some(index) = to.wanted.pop() else {
            let expires = blob.expires.wall();
            task.events.push_back(TransferEvent::Uploaded { relay, blob_id, answered, expires });
            return now;
        };
        blob.pieces.insert(index);
        (upload.sent, upload.last_sent_at, upload.retry) = (upload.sent + 1, now, Retry::default());
        self.show_moving(task, FileRoute::Relay, index);
        upload.activity = Some(Activity::Uploading(to));
        now + PIECE_MS
    }

    fn has_source(&self, task: &Task) -> bool {
        is_readable(self.devices[task.device].attachments.get(&task.job.record.name))
    }
}

fn is_readable(pieces: Option<&Pieces>) -> bool {
    pieces.is_some_and(|pieces| !pieces.is_source_lost)
}

/// Returns the revision of the recipient's WANT, or 0 if its last report is none.
fn want_revision(record: &Attachment) -> u64 {
    let want = record.theirs.as_ref().filter(|last| matches!(last.state, ReportState::Want(_)));
    want.map_or(0, |want| want.revision)
}
