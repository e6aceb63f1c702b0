//! The recipient's side of a transfer. It fetches the pieces in order.

use core::time::Duration;
use std::collections::{BTreeMap, VecDeque};
use std::sync::Arc;

use tortalk_api::protocol::{FileRoute, FileWait};
use tortalk_engine::files::{Progress, Route, Support, TransferEvent};
use tortalk_files::{PieceHash, ReportState};
use tortalk_mesh::LinkId;
use tortalk_model::{Backoff, MonoMillis};
use tortalk_records::{FileStatus, SEALED_PIECE_BYTES, StorageName};
use tortalk_wire::{FileFrame, FileStopReason, FileWant};

use super::blob::{BlobGet, Failure};
use super::pieces::{self, BATCH_PIECES, FILE_BYTES_MAX, Load};
use super::{Shared, Transfer, UNREACHABLE, open_link};
use crate::SocketId;
use crate::driver::Inputs;
use crate::links::Links;
use crate::settings::SettingsFile;

/// Maximum unanswered requests on a link.
const REQUESTS_MAX: usize = 4;
/// After a route has failed, the missing pieces are reported this much later.
const REPORT_AFTER: Duration = Duration::from_secs(3);
/// A sender uploads a new file unasked, so asking for one only covers a lost report.
const FIRST_REPORT_AFTER: Duration = Duration::from_secs(30);
const ASK_AGAIN: Backoff = Backoff::new(Duration::from_secs(1), Duration::from_secs(3600));
const POLL: Backoff = Backoff::new(Duration::from_millis(500), Duration::from_secs(3));

/// The unanswered requests on each link, with the number of pieces that each still awaits.
#[derive(Default)]
pub(super) struct Asked(BTreeMap<LinkId, VecDeque<(StorageName, usize)>>);

impl Asked {
    /// Returns the file that a frame belongs to. The link has checked the order of the answers.
    pub(super) fn on_answer(&mut self, link: LinkId, answer: &FileFrame) -> Option<StorageName> {
        let queue = self.0.get_mut(&link)?;
        let (name, left) = queue.front_mut()?;
        *left = if matches!(answer, FileFrame::Piece { .. }) { *left - 1 } else { 0 };
        let name = *name;
        queue.pop_front_if(|(_, left)| *left == 0);
        Some(name)
    }

    pub(super) fn forget_closed(&mut self, links: &Links) {
        self.0.retain(|link, _| links.is_open(*link));
    }
}

pub(super) struct Download {
    pub(super) transfer: Transfer,
    /// All pieces below this index are written.
    held: u32,
    hashes: Hashes,
    source: Option<Source>,
    /// When to send a WANT if there is no route, and whether even if it repeats the last one.
    report: Option<(MonoMillis, bool)>,
    /// The delay before the last repeated WANT.
    asked_after: Option<Duration>,
    /// The revision of an AT_RELAY whose blob has nothing more.
    exhausted: Option<u64>,
}

/// The first piece, which lists the hashes of the others.
enum Hashes {
    Unknown,
    Loading(Load),
    Known(Vec<u8>),
}

enum Source {
    /// A link, and the first piece that has not been requested on it.
    Link(LinkId, u32),
    /// A blob, and the revision of the report that names it.
    Relay(Box<BlobGet>, u64),
}

impl Download {
    pub(super) fn new(transfer: Transfer) -> Self {
        let record = &transfer.job.record;
        let is_new = record.held == 0 && record.ours.is_none();
        let report =
            Some((transfer.now() + if is_new { FIRST_REPORT_AFTER } else { REPORT_AFTER }, false));
        let (held, hashes) = (record.held, Hashes::Unknown);
        Self { transfer, held, hashes, source: None, report, asked_after: None, exhausted: None }
    }

    pub(super) const fn uses_relay(&self) -> bool {
        matches!(self.source, Some(Source::Relay(..)))
    }

    pub(super) fn poll(
        &mut self,
        route: &Route,
        shared: &mut Shared,
        links: &mut Links,
        settings: &SettingsFile,
        inputs: &mut Inputs,
    ) {
        if self.transfer.awaits_update {
            return;
        }
        let job = Arc::clone(&self.transfer.job);
        match (job.record.status, job.record.their_state()) {
            (FileStatus::Active | FileStatus::Paused, Some(ReportState::Cancelled)) => {
                self.transfer.conclude(TransferEvent::Discarded, inputs);
            }
            (FileStatus::Complete | FileStatus::Cancelled | FileStatus::Removed, _) => {
                self.transfer.conclude(TransferEvent::Repeat, inputs);
            }
            (_, Some(ReportState::Gone)) => {}
            (FileStatus::Undecided, _) if self.admit(route, shared, links) => {
                self.transfer.conclude(TransferEvent::Started, inputs);
            }
            (FileStatus::Active, _) => return self.advance(route, shared, links, settings, inputs),
            _ => self.transfer.wait(FileWait::Turn, inputs),
        }
        self.source = None;
    }

    pub(super) fn on_answer(&mut self, answer: &FileFrame) {
        let Some(Source::Link(..)) = self.source else { return };
        match answer {
            FileFrame::Piece { index, data, .. } if *index == self.held => {
                self.accept(data.to_vec())
            }
            FileFrame::Stop { reason: FileStopReason::Paused, .. } => {
                self.stop(POLL, FileWait::PeerPaused)
            }
            FileFrame::Stop { .. } => {
                // The sender may believe that we have the file, if this profile was restored.
                self.ask_again();
                self.stop(ASK_AGAIN, FileWait::NotOffered);
            }
            _ => {}
        }
    }

    pub(super) fn on_message(&mut self, socket: SocketId, message: Option<&[u8]>) {
        let Some(Source::Relay(blob, revision)) = &mut self.source else { return };
        match blob.on_message(socket, message, self.held) {
            Ok(None) => {}
            Ok(Some(piece)) => self.accept(piece),
            Err(Failure::Incomplete) => {
                (self.exhausted, self.source) = (Some(*revision), None);
                self.ask_again();
            }
            Err(Failure::Obstacle(obstacle)) => {
                self.source = None;
                self.transfer.fail(UNREACHABLE, obstacle);
            }
        }
    }

    /// Returns true, and charges the sender's allowance, if the file is fetched automatically.
    // req: ATT-08
    fn admit(&self, route: &Route, shared: &mut Shared, links: &Links) -> bool {
        let (job, auto) = (&self.transfer.job, shared.auto);
        let limit =
            if open_link(route, links).is_some() { auto.local_bytes } else { auto.remote_bytes };
        let bytes = u64::from(job.record.layout.pieces()) * SEALED_PIECE_BYTES as u64;
        route.support != Support::NotAContact
            && job.record.layout.size() <= limit
            && shared.budget.take(job.party, bytes, self.transfer.now())
    }

    fn advance(
        &mut self,
        route: &Route,
        shared: &mut Shared,
        links: &mut Links,
        settings: &SettingsFile,
        inputs: &mut Inputs,
    ) {
        let (job, now) = (Arc::clone(&self.transfer.job), self.transfer.now());
        // A restored profile may have a download that a desktop began in another folder.
        let lacks_room = job.record.layout.size() > FILE_BYTES_MAX
            || job.record.path.is_some()
            || shared.suspended_until.is_some_and(|until| now < until);
        if lacks_room || route.support == Support::NotAContact {
            self.source = None;
            return self
                .transfer
                .wait(if lacks_room { FileWait::DiskFull } else { FileWait::Contact }, inputs);
        }
        if !self.has_hashes(shared) {
            return;
        }
        if self.held == job.record.layout.pieces() {
            self.source = None;
            return self.transfer.conclude(TransferEvent::Completed, inputs);
        }
        let link = open_link(route, links);
        match &self.source {
            Some(Source::Link(used, _)) if Some(*used) == link => {}
            Some(Source::Relay(blob, _)) if blob.is_silent() => {
                self.stop(UNREACHABLE, FileWait::Relay)
            }
            Some(Source::Relay(..)) if link.is_none() => {}
            Some(_) => (self.source, self.report) = (None, Some((now + REPORT_AFTER, false))),
            None => {}
        }
        if self.source.is_none() && self.transfer.retry.is_due(now) {
            self.source = match link {
                Some(link) => {
                    let mut asked = shared.asked.0.get(&link).into_iter().flatten();
                    asked
                        .all(|(name, _)| *name != job.record.name)
                        .then_some(Source::Link(link, self.held))
                }
                None => self.open_blob(route, shared, settings),
            };
        }
        let way = match &mut self.source {
            Some(Source::Link(link, next)) => {
                let (queue, all) =
                    (shared.asked.0.entry(*link).or_default(), job.record.layout.pieces());
                while queue.len() < REQUESTS_MAX
                    && let Some(want) = FileWant::new(
                        job.contents.file_id(),
                        *next..all.min(*next + BATCH_PIECES),
                        self.held,
                    )
                {
                    *next = want.pieces().end;
                    queue.push_back((job.record.name, want.pieces().len()));
                    links.send_file_frame(*link, FileFrame::Want(want));
                }
                FileRoute::Link
            }
            Some(Source::Relay(..)) => FileRoute::Relay,
            None => return self.idle(route, inputs),
        };
        if self.held > job.record.held && self.transfer.show_moving(way, self.held, inputs) {
            self.transfer.record(TransferEvent::Checkpoint(self.held), inputs);
        }
    }

    fn idle(&mut self, route: &Route, inputs: &mut Inputs) {
        let (job, now) = (Arc::clone(&self.transfer.job), self.transfer.now());
        if let Some((_, is_forced)) = self.report.take_if(|(at, _)| *at <= now) {
            let rest = self.held..job.record.layout.pieces();
            let missing = vec![rest];
            if is_forced || job.record.our_state() != Some(&ReportState::Want(missing.clone())) {
                self.transfer.record(TransferEvent::Checkpoint(self.held), inputs);
                self.transfer.record(TransferEvent::Missing(missing), inputs);
            }
        }
        let reason = if route.own_relays.is_empty() { FileWait::Link } else { FileWait::Upload };
        let is_due = self.transfer.retry.is_due(now);
        self.transfer
            .show(if is_due { Progress::Waiting(reason) } else { self.transfer.obstacle }, inputs);
    }

    /// Returns false while the stored hashes of a resumed download are being read.
    fn has_hashes(&mut self, shared: &mut Shared) -> bool {
        let job = &self.transfer.job;
        match &self.hashes {
            Hashes::Unknown if self.held > 0 => {
                self.hashes = Hashes::Loading(shared.loader.load(&job.contents, &job.record, 0..1));
            }
            Hashes::Loading(load) if let Some(pieces) = load.take() => {
                match pieces.ok().and_then(|mut all| all.pop()) {
                    Some((_, page)) => self.hashes = Hashes::Known(page),
                    None => (self.hashes, self.held) = (Hashes::Unknown, 0),
                }
            }
            _ => {}
        }
        !matches!(self.hashes, Hashes::Loading(_))
    }

    fn open_blob(
        &mut self,
        route: &Route,
        shared: &mut Shared,
        settings: &SettingsFile,
    ) -> Option<Source> {
        let job = Arc::clone(&self.transfer.job);
        let report =
            job.record.theirs.as_ref().filter(|last| self.exhausted != Some(last.revision))?;
        let ReportState::AtRelay { relay, blob_id } = report.state else { return None };
        // req: ATT-19
        let Some(relay) = route.own_relays.iter().find(|own| own.key() == relay) else {
            self.exhausted = Some(report.revision);
            self.ask_again();
            return None;
        };
        shared.relay_slots = shared.relay_slots.checked_sub(1)?;
        let blob = BlobGet::start(&shared.io, &job, (relay, blob_id), settings);
        if blob.is_none() {
            self.stop(UNREACHABLE, FileWait::Relay);
        }
        Some(Source::Relay(Box::new(blob?), report.revision))
    }

    /// Verifies and writes the next piece.
    // req: ATT-02
    fn accept(&mut self, piece: Vec<u8>) {
        let job = Arc::clone(&self.transfer.job);
        let hasher = job.contents.key().hasher();
        let is_valid = match (self.held.checked_sub(1), &self.hashes) {
            (None, _) => job.contents.page_hashes() == [hasher.page(&piece)],
            (Some(chunk), Hashes::Known(page)) => {
                page.chunks(size_of::<PieceHash>()).nth(chunk as usize)
                    == Some(&hasher.chunk(&piece))
            }
            _ => false,
        };
        if !is_valid || self.held >= job.record.layout.pieces() {
            return self.stop(ASK_AGAIN, FileWait::BadData);
        }
        if self.held == 0 {
            self.hashes = Hashes::Known(piece.clone());
        }
        pieces::write(&self.transfer.io, job.contents.key(), &job.record, self.held, piece);
        (self.held, self.asked_after) = (self.held + 1, None);
        self.transfer.retry_now();
    }

    fn stop(&mut self, backoff: Backoff, reason: FileWait) {
        self.source = None;
        self.transfer.fail(backoff, Progress::Waiting(reason));
    }

    fn ask_again(&mut self) {
        let delay = *self.asked_after.insert(ASK_AGAIN.after(self.asked_after));
        self.report = Some((self.transfer.now() + delay, true));
    }
}
