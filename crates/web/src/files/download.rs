//! One attempt to fetch a file's missing pieces, in order.

use core::time::Duration;
use std::collections::BTreeMap;
use std::sync::Arc;

use tortalk_engine::files::FileJob;
use tortalk_engine::files::scheduler::{Failure, Feedback, Source, TransferId};
use tortalk_engine::files::window::Window;
use tortalk_files::PieceHash;
use tortalk_mesh::LinkId;
use tortalk_model::MonoMillis;
use tortalk_wire::{FileFrame, FileWant};

use super::blob::BlobGet;
use super::pieces::{self, Load, Loader};
use super::{Ending, Report};
use crate::SocketId;
use crate::io::Io;
use crate::links::Links;
use crate::settings::SettingsFile;

/// A page requests nothing while IndexedDB stores a step, and this many pieces bridge that time.
const WINDOW_PIECES_MIN: u32 = 32;

/// The window of each link. A request carries its job and its attempt's token.
#[derive(Default)]
pub(super) struct Windows(BTreeMap<LinkId, Window<(TransferId, u32)>>);

impl Windows {
    /// Returns the attempt that a frame belongs to.
    pub(super) fn on_answer(
        &mut self,
        now: MonoMillis,
        link: LinkId,
        answer: &FileFrame,
    ) -> Option<(TransferId, u32)> {
        let window = self.0.get_mut(&link)?;
        let owner = window.front().copied();
        match answer {
            FileFrame::Piece { .. } => window.on_piece(Duration::from_millis(now.0)).or(owner),
            _ => window.on_stop(),
        }
    }

    /// Lets the downloads take turns in requesting pieces, until the windows are full.
    pub(super) fn fill(
        &mut self,
        now: MonoMillis,
        mut downloads: Vec<(TransferId, &mut Download)>,
        links: &mut Links,
    ) {
        self.0.retain(|link, _| links.is_open(*link));
        downloads.sort_by_key(|(_, own)| own.requested_at);
        while !downloads.is_empty() {
            downloads.retain_mut(|(id, own)| {
                let (Some(Source::Link(link)), Some(next)) = (&own.source, &mut own.unrequested)
                else {
                    return false;
                };
                let window =
                    self.0.entry(*link).or_insert_with(|| Window::with_minimum(WINDOW_PIECES_MIN));
                let end = own.job.record.layout.pieces().min(*next + window.room(0));
                let Some(want) = FileWant::new(own.job.contents.file_id(), *next..end, own.held)
                else {
                    return false;
                };
                window.on_request(Duration::from_millis(now.0), end - *next, (*id, own.token));
                links.send_file_frame(*link, FileFrame::Want(want));
                (*next, own.requested_at) = (end, Some(now));
                true
            });
        }
    }
}

pub(super) struct Download {
    io: Io,
    pub(super) job: Arc<FileJob>,
    pub(super) source: Option<Source>,
    /// Tells this attempt's answers from those to an earlier one.
    pub(super) token: u32,
    /// All pieces below this index are written.
    pub(super) held: u32,
    /// The first piece, which lists the hashes of the others.
    hashes: Vec<u8>,
    /// Reads that piece for a download that is resumed.
    load: Option<Load>,
    /// The first piece that has not been requested on a link. `None` until the file is open.
    unrequested: Option<u32>,
    requested_at: Option<MonoMillis>,
    blob: Option<BlobGet>,
}

impl Download {
    pub(super) fn new(
        io: &Io,
        job: &Arc<FileJob>,
        source: Option<Source>,
        loader: &mut Loader,
    ) -> Self {
        let (io, job, token, held) = (io.clone(), Arc::clone(job), io.next_id(), job.record.held);
        let load = (held > 0).then(|| loader.load(&job.contents, &job.record, 0..1));
        let (hashes, unrequested, requested_at, blob) = Default::default();
        Self { io, job, source, token, held, hashes, load, unrequested, requested_at, blob }
    }

    pub(super) fn poll(&mut self, settings: &SettingsFile, report: Report<'_>) -> Ending {
        if self.blob.as_ref().is_some_and(BlobGet::is_silent) {
            return Err(Failure::Unreachable);
        }
        match self.load.as_ref().map(Load::take) {
            _ if self.unrequested.is_some() => return Ok(None),
            Some(None) => return Ok(None),
            Some(Some(Ok(mut pieces))) if !pieces.is_empty() => self.hashes = pieces.remove(0).1,
            _ => self.held = 0,
        }
        let missing = self.held..self.job.record.layout.pieces();
        if missing.is_empty() {
            return Ok(Some(Feedback::Done));
        }
        self.unrequested = Some(self.held);
        report(Feedback::Opened(vec![missing]));
        if let Source::Relay(relay, id) = self.source.as_ref().ok_or(Failure::Interrupted)? {
            self.blob = Some(BlobGet::start(&self.io, &self.job, (relay, *id), settings)?);
        }
        Ok(None)
    }

    pub(super) fn on_answer(&mut self, answer: FileFrame, report: Report<'_>) -> Ending {
        match answer {
            FileFrame::Piece { data, .. } => self.accept(data.into_vec(), report),
            FileFrame::Stop { reason, .. } => Err(Failure::Stopped(reason)),
            FileFrame::Want(_) => Ok(None),
        }
    }

    pub(super) fn on_message(
        &mut self,
        socket: SocketId,
        message: Option<&[u8]>,
        report: Report<'_>,
    ) -> Ending {
        let Some(blob) = &mut self.blob else { return Ok(None) };
        blob.on_message(socket, message, self.held)?
            .map_or(Ok(None), |piece| self.accept(piece, report))
    }

    /// Verifies and writes the next piece.
    // req: ATT-02
    fn accept(&mut self, piece: Vec<u8>, report: Report<'_>) -> Ending {
        let FileJob { contents, record, .. } = &*self.job;
        let (hasher, mut hashes) =
            (contents.key().hasher(), self.hashes.chunks(size_of::<PieceHash>()));
        let is_valid = match self.held.checked_sub(1) {
            None => contents.page_hashes() == [hasher.page(&piece)],
            Some(chunk) => hashes.nth(chunk as usize) == Some(&hasher.chunk(&piece)),
        };
        if !is_valid {
            return Err(Failure::BadData);
        }
        if self.held == 0 {
            self.hashes = piece.clone();
        }
        pieces::write(&self.io, contents.key(), record, self.held, piece);
        self.held += 1;
        report(Feedback::Moved(self.held));
        Ok((self.held == record.layout.pieces()).then_some(Feedback::Done))
    }
}
