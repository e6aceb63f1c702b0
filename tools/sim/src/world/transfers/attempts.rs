//! Moves the pieces of the attempts that a scheduler starts. It decides nothing.

use core::time::Duration;

use tortalk_engine::files::scheduler::{Action, Failure, Feedback, Source};
use tortalk_engine::files::window::Window;
use tortalk_mesh::LinkId;
use tortalk_model::{MailboxKey, RelayKey};
use tortalk_wire::{FileStopReason, FileWant};

use super::{NEVER, Task};
use crate::device::Pieces;
use crate::time::Moment;
use crate::world::World;

/// The time that one piece takes on any route.
const PIECE_MS: u64 = 250;
/// The chance in a thousand that a relay has no room for an upload.
const FULL_QUOTA_CHANCE: u64 = 100;

pub(super) struct Attempt {
    task: Task,
    work: Work,
    pub(super) due: Moment,
}

enum Work {
    /// A download on a link, with the first piece that has not been requested.
    Link(LinkId, Window<FileWant>, u32),
    Blob(RelayKey, [u8; 32]),
    /// An upload, with the pieces that remain, last first.
    Upload(RelayKey, [u8; 32], Vec<u32>),
    Renaming,
    Ended,
}

impl World {
    /// Performs an action that starts or concerns an attempt, and returns the one that goes on.
    pub(super) fn perform_transfer(
        &mut self,
        task: Task,
        action: Action,
        running: Option<Attempt>,
    ) -> Option<Attempt> {
        let work = match (action, running.as_ref().map(|attempt| &attempt.work)) {
            (Action::End, _) => return None,
            (Action::Download(source), None) => self.open_download(&task, source),
            (Action::Upload(relay, (mailbox, _)), None) => {
                self.open_upload(&task, relay.key(), mailbox)
            }
            (Action::DropBlob(relay), None) => {
                self.drop_blob(&task, relay.key()).map(|()| self.end(&task, Feedback::Done))
            }
            (Action::Rename, Some(Work::Renaming)) => Ok(self.end(&task, Feedback::Done)),
            (Action::Stop | Action::Sync, None | Some(Work::Renaming)) => return running,
            (Action::Stop, _) => Err(Failure::Interrupted),
            (Action::Sync, _) => {
                self.sync_pieces(&task);
                return running;
            }
            _ => panic!("the scheduler's action does not fit the attempt"),
        };
        let mut attempt = Attempt { task, work: Work::Ended, due: NEVER };
        self.settle(&mut attempt, work).then_some(attempt)
    }

    /// Moves one piece. Returns false if the attempt has ended.
    pub(super) fn continue_attempt(&mut self, attempt: &mut Attempt) -> bool {
        let work = core::mem::replace(&mut attempt.work, Work::Ended);
        let work = self.move_piece(&attempt.task, work);
        self.settle(attempt, work)
    }

    fn settle(&mut self, attempt: &mut Attempt, work: Result<Work, Failure>) -> bool {
        attempt.work = work.unwrap_or_else(|failure| {
            self.sync_pieces(&attempt.task);
            self.end(&attempt.task, Feedback::Failed(failure))
        });
        attempt.due =
            if matches!(attempt.work, Work::Renaming) { NEVER } else { self.now + PIECE_MS };
        !matches!(attempt.work, Work::Ended)
    }

    fn open_download(&mut self, task: &Task, source: Option<Source>) -> Result<Work, Failure> {
        let missing = self.pieces(task).written..task.job.record.layout.pieces();
        if missing.is_empty() {
            return Ok(self.complete(task));
        }
        self.check_space(task)?;
        self.tell(task, Feedback::Opened(vec![missing.clone()]));
        match source {
            Some(Source::Link(link)) => Ok(Work::Link(link, Window::default(), missing.start)),
            Some(Source::Relay(relay, id)) => Ok(Work::Blob(relay.key(), id)),
            _ => Err(Failure::Interrupted),
        }
    }

    fn open_upload(
        &mut self,
        task: &Task,
        relay: RelayKey,
        mailbox: MailboxKey,
    ) -> Result<Work, Failure> {
        self.check_source(task)?;
        if !self.relays[self.reach_relay(task, relay)?].has_registered(&mailbox, self.now.wall()) {
            return Err(Failure::Refused);
        }
        if !self.transfers.is_calm && self.net.chance(FULL_QUOTA_CHANCE) {
            return Err(Failure::RelayFull);
        }
        let id = self.open_blob(task, relay);
        let mut wanted: Vec<_> = task.job.wanted_pieces().into_iter().flatten().rev().collect();
        wanted.retain(|index| !self.transfers.blobs[&id].pieces.contains(index));
        self.tell(task, Feedback::Moved(task.job.record.layout.pieces() - wanted.len() as u32));
        Ok(Work::Upload(relay, id, wanted))
    }

    fn move_piece(&mut self, task: &Task, mut work: Work) -> Result<Work, Failure> {
        let all = task.job.record.layout.pieces();
        match &mut work {
            Work::Link(link, window, next) => {
                let (now, held) = (Duration::from_millis(self.now.0), self.pieces(task).written);
                let file_id = task.job.contents.file_id();
                while let Some(want) =
                    FileWant::new(file_id, *next..all.min(*next + window.room(0)), held)
                {
                    *next = want.pieces().end;
                    window.on_request(now, want.pieces().len() as u32, want);
                }
                let Some(server) = self.responsive_peer(task.device, *link) else {
                    return Ok(work);
                };
                self.serve(server, task, window.front().expect("an empty window has room"))?;
                window.on_piece(now + Duration::from_millis(PIECE_MS));
            }
            Work::Blob(relay, id) => {
                let (_, index) = (self.reach_relay(task, *relay)?, self.pieces(task).written);
                self.blob(id)
                    .filter(|blob| blob.pieces.contains(&index))
                    .ok_or(Failure::Incomplete)?;
            }
            Work::Upload(relay, id, wanted) => {
                self.check_source(task).and_then(|()| self.reach_relay(task, *relay))?;
                let blob = self.blob(id).ok_or(Failure::Incomplete)?;
                let uploaded = Feedback::Uploaded(*id, blob.expires.wall());
                let Some(index) = wanted.pop() else { return Ok(self.end(task, uploaded)) };
                blob.pieces.insert(index);
                self.transfers.uploaded_pieces += 1;
                self.tell(task, Feedback::Sent);
                self.tell(task, Feedback::Moved(all - wanted.len() as u32));
                return Ok(work);
            }
            Work::Renaming | Work::Ended => return Ok(work),
        }
        self.check_space(task)?;
        self.pieces(task).written += 1;
        let written = self.pieces(task).written;
        self.tell(task, Feedback::Moved(written));
        Ok(if written == all { self.complete(task) } else { work })
    }

    /// Lets the device at the other end of a link answer a request.
    fn serve(&mut self, device: usize, client: &Task, want: &FileWant) -> Result<(), Failure> {
        let peer = self.devices[client.device].identity();
        let service = self.transfers.services.get(&device).ok_or(Failure::Interrupted)?;
        let (id, job) = service.scheduler.offer(peer, want).map_err(Failure::Stopped)?;
        let read = self.check_source(&Task { device, id, job });
        self.give_feedback(device, id, Feedback::Served(read.map(|()| want.held())));
        read.map_err(|_| Failure::Stopped(FileStopReason::Unavailable))
    }

    fn complete(&mut self, task: &Task) -> Work {
        self.pieces(task).synced = task.job.record.layout.pieces();
        self.transfers
            .received
            .insert((self.devices[task.device].user, task.job.contents.file_id()));
        let Some(path) = task.job.record.path.clone() else {
            return self.end(task, Feedback::Done);
        };
        self.tell(task, Feedback::Renaming(path));
        Work::Renaming
    }

    fn sync_pieces(&mut self, task: &Task) {
        let pieces = self.devices[task.device].attachments.get_mut(&task.job.record.name);
        if let Some(pieces) =
            pieces.filter(|pieces| pieces.written < task.job.record.layout.pieces())
        {
            pieces.synced = pieces.written;
            let feedback = Feedback::Synced(pieces.synced);
            self.tell(task, feedback);
        }
    }

    fn check_space(&self, task: &Task) -> Result<(), Failure> {
        if self.devices[task.device].is_out_of_space { Err(Failure::DiskFull) } else { Ok(()) }
    }

    fn check_source(&self, task: &Task) -> Result<(), Failure> {
        let pieces = self.devices[task.device].attachments.get(&task.job.record.name);
        pieces.filter(|pieces| !pieces.is_source_lost).map(drop).ok_or(Failure::Changed)
    }

    /// Opens or creates a download's file.
    fn pieces(&mut self, task: &Task) -> &mut Pieces {
        let entry = self.devices[task.device].attachments.entry(task.job.record.name);
        entry.or_insert_with(|| Pieces::new(task.job.contents.file_id(), 0))
    }

    fn tell(&mut self, task: &Task, feedback: Feedback) {
        self.give_feedback(task.device, task.id, feedback);
    }

    fn end(&mut self, task: &Task, feedback: Feedback) -> Work {
        self.tell(task, feedback);
        Work::Ended
    }
}
