//! Attachments (spec/attachments.md): drives the engine's scheduler, with the pieces in IndexedDB.
//!
//! A step's pieces and records share one transaction, so progress is never ahead of the pieces.

mod blob;
mod download;
mod pieces;
mod requests;
mod server;

use core::time::Duration;
use std::collections::BTreeMap;
use std::sync::Arc;

use tortalk_api::protocol::Request;
use tortalk_engine::EngineInput;
use tortalk_engine::files::budget::AutoDownload;
use tortalk_engine::files::scheduler::{
    Action, Failure, Feedback, LinkScope, Scheduler, Source, TransferId,
};
use tortalk_engine::files::{FileInput, FileJob, Progress, TransferUpdate};
use tortalk_model::MonoMillis;
use tortalk_wire::FileFrame;

use crate::driver::Inputs;
use crate::io::{Io, Reply};
use crate::links::Links;
use crate::settings::SettingsFile;
use crate::{SocketId, Write};
use blob::{BlobDrop, BlobPut};
use download::{Download, Windows};
pub(crate) use pieces::FILE_BYTES_MAX;
use pieces::Loader;
use requests::Requests;
use server::Server;

/// Downloads wait this long after the browser has refused to store pieces.
const SUSPENSION: Duration = Duration::from_secs(60);
/// Maximum attempts at relays at once. Each has its own WebSocket.
const RELAY_SOCKETS_MAX: usize = 4;

/// Passes an attempt's feedback to the scheduler.
type Report<'a> = &'a mut dyn FnMut(Feedback);
/// The last feedback of an attempt, if it has succeeded.
type Ending = Result<Option<Feedback>, Failure>;

pub(crate) struct Files {
    io: Io,
    scheduler: Scheduler,
    attempts: BTreeMap<TransferId, Attempt>,
    /// The jobs whose event is among the engine's inputs.
    committing: Vec<TransferId>,
    loader: Loader,
    windows: Windows,
    suspended_until: Option<MonoMillis>,
    requests: Requests,
    server: Server,
}

enum Attempt {
    /// It has not started, and may have to wait for a socket.
    New(Arc<FileJob>, Box<Action>),
    Download(Box<Download>),
    Upload(Box<BlobPut>),
    Drop(Box<BlobDrop>),
}

impl Files {
    pub(crate) fn new(io: &Io, downloads_automatically: bool) -> Self {
        let mut scheduler = Scheduler::new(io.now().mono);
        if !downloads_automatically {
            scheduler.configure(|options| options.auto = AutoDownload::OFF);
        }
        let (attempts, committing, windows, suspended_until, server) = Default::default();
        let (loader, requests, io) = (Loader::new(io), Requests::new(io), io.clone());
        Self {
            io,
            scheduler,
            attempts,
            committing,
            loader,
            windows,
            suspended_until,
            requests,
            server,
        }
    }

    /// Starts a request that needs a file's content, or returns it for the engine.
    pub(crate) fn submit(
        &mut self,
        request: Request,
        reply: Reply,
        inputs: &mut Inputs,
    ) -> Option<(Request, Reply)> {
        self.requests.submit(request, reply, inputs)
    }

    pub(crate) fn answer_requests(&mut self, inputs: &mut Inputs) {
        self.requests.poll(&mut self.loader, inputs);
    }

    pub(crate) fn on_pieces(&mut self, token: u32, sealed: Vec<u8>) {
        self.loader.deliver(token, sealed);
    }

    pub(crate) fn set_auto_download(&mut self, is_on: bool) {
        self.scheduler.configure(|options| {
            options.auto = if is_on { AutoDownload::default() } else { AutoDownload::OFF }
        });
    }

    pub(crate) fn suspend_downloads(&mut self) {
        self.suspended_until = Some(self.io.now().mono + SUSPENSION);
    }

    pub(crate) fn update(&mut self, updates: &[TransferUpdate]) {
        for update in updates {
            match update {
                TransferUpdate::Route(party, route) => {
                    for (peer, link) in route.links(*party) {
                        self.scheduler.add_link(link, peer, LinkScope::Local);
                    }
                }
                TransferUpdate::Erased(name) => {
                    // A piece that arrives before the next poll must not be written.
                    self.attempts.retain(|_, attempt| match attempt {
                        Attempt::Download(own) => own.job.record.name != *name,
                        _ => true,
                    });
                    self.io.write(Write::Erase(*name));
                }
                _ => {}
            }
        }
        self.scheduler.update(self.io.now().mono, updates);
    }

    pub(crate) fn on_message(&mut self, socket: SocketId, message: Option<&[u8]>) {
        for id in Vec::from_iter(self.attempts.keys().copied()) {
            self.advance(id, |_, attempt, report| match attempt {
                Attempt::New(..) => Ok(None),
                Attempt::Download(own) => own.on_message(socket, message, report),
                Attempt::Upload(own) => own.on_message(socket, message, report),
                Attempt::Drop(own) => own.on_message(socket, message),
            });
        }
    }

    pub(crate) fn poll(&mut self, links: &mut Links, settings: &SettingsFile, inputs: &mut Inputs) {
        let now = self.io.now().mono;
        for (link, peer, frame) in core::mem::take(&mut links.file_frames) {
            if let FileFrame::Want(want) = frame {
                self.server.enqueue(link, peer, want);
            } else if let Some((id, token)) = self.windows.on_answer(now, link, &frame) {
                self.advance(id, |_, attempt, report| match attempt {
                    Attempt::Download(own) if own.token == token => own.on_answer(frame, report),
                    _ => Ok(None),
                });
            }
        }
        // Until the engine has taken the inputs, the records may lack our own events.
        if !inputs.is_empty() {
            return;
        }
        // After a failed commit, the page starts again with another scheduler.
        for id in self.committing.drain(..) {
            self.scheduler.handle(now, id, Feedback::Committed(true));
        }
        self.scheduler.configure(|options| options.lacks_links = !links.has_gateway());
        self.scheduler.retain_links(now, |link| links.is_open(link));
        self.server.poll(&mut self.scheduler, now, &mut self.loader, links);
        self.perform_actions(now, inputs);
        loop {
            for id in Vec::from_iter(self.attempts.keys().copied()) {
                self.advance(id, |files, attempt, report| {
                    files.poll_attempt(attempt, settings, report)
                });
            }
            if !self.perform_actions(now, inputs) {
                break;
            }
        }
        let downloads = self.attempts.iter_mut().filter_map(|(id, attempt)| match attempt {
            Attempt::Download(own) => Some((*id, &mut **own)),
            _ => None,
        });
        self.windows.fill(now, downloads.collect(), links);
    }

    /// Returns true if there were any.
    fn perform_actions(&mut self, now: MonoMillis, inputs: &mut Inputs) -> bool {
        let actions = self.scheduler.poll(now);
        let has_actions = !actions.is_empty();
        for (id, job, action) in actions {
            // Pieces are durable with their step, so all progress that is shown is a checkpoint.
            if let Action::Sync | Action::Show(Progress::Moving { .. }) = action
                && let Some(Attempt::Download(own)) = self.attempts.get(&id)
            {
                self.scheduler.handle(now, id, Feedback::Synced(own.held));
            }
            let mut push = |input| inputs.push_back(EngineInput::File(input));
            match action {
                Action::Show(progress) => push(FileInput::Progress(job.key(), progress)),
                Action::Commit(event) => {
                    push(FileInput::Event(job.key(), event, Reply(self.io.clone(), None)));
                    self.committing.push(id);
                }
                Action::Download(_) | Action::Upload(..) | Action::DropBlob(_) => {
                    self.attempts.insert(id, Attempt::New(job, Box::new(action)));
                }
                Action::Stop | Action::End => self.advance(id, |_, _, _| Err(Failure::Interrupted)),
                _ => {}
            }
        }
        has_actions
    }

    /// Lets an attempt work, and tells the scheduler the results.
    fn advance(
        &mut self,
        id: TransferId,
        work: impl FnOnce(&mut Self, &mut Attempt, Report<'_>) -> Ending,
    ) {
        let Some(mut attempt) = self.attempts.remove(&id) else { return };
        let (now, mut results) = (self.io.now().mono, Vec::new());
        match (work(self, &mut attempt, &mut |feedback| results.push(feedback)), attempt) {
            (Ok(None), attempt) => self.attempts.extend([(id, attempt)]),
            (Ok(Some(last)), _) => results.push(last),
            (Err(failure), Attempt::Download(own)) => {
                results.extend([Feedback::Synced(own.held), Feedback::Failed(failure)]);
            }
            (Err(failure), _) => results.push(Feedback::Failed(failure)),
        }
        results.into_iter().for_each(|feedback| self.scheduler.handle(now, id, feedback));
    }

    fn poll_attempt(
        &mut self,
        attempt: &mut Attempt,
        settings: &SettingsFile,
        report: Report<'_>,
    ) -> Ending {
        if let Attempt::New(job, action) = attempt
            && let Some(started) = self.start(job, action, settings)?
        {
            *attempt = started;
        }
        match attempt {
            Attempt::Download(own) => own.poll(settings, report),
            Attempt::Upload(own) => own.feed(&mut self.loader, report).map(|()| None),
            Attempt::Drop(own) if own.is_silent() => Err(Failure::Unreachable),
            _ => Ok(None),
        }
    }

    fn start(
        &mut self,
        job: &Arc<FileJob>,
        action: &Action,
        settings: &SettingsFile,
    ) -> Result<Option<Attempt>, Failure> {
        let sockets = self.attempts.values().filter(|attempt| match attempt {
            Attempt::New(..) => false,
            Attempt::Download(own) => matches!(own.source, Some(Source::Relay(..))),
            Attempt::Upload(_) | Attempt::Drop(_) => true,
        });
        let needs_socket = !matches!(action, Action::Download(None | Some(Source::Link(_))));
        // A restored profile may have a download that a desktop began in another folder.
        let lacks_room = job.record.layout.size() > FILE_BYTES_MAX
            || job.record.path.is_some()
            || self.suspended_until > Some(self.io.now().mono);
        let io = &self.io;
        Ok(Some(match action {
            _ if needs_socket && sockets.count() >= RELAY_SOCKETS_MAX => return Ok(None),
            Action::Upload(relay, mailbox) => {
                Attempt::Upload(Box::new(BlobPut::start(io, job, (relay, *mailbox), settings)?))
            }
            Action::DropBlob(relay) => {
                Attempt::Drop(Box::new(BlobDrop::start(io, job, relay, settings)?))
            }
            Action::Download(source) if !lacks_room => Attempt::Download(Box::new(Download::new(
                io,
                job,
                source.clone(),
                &mut self.loader,
            ))),
            _ => return Err(Failure::DiskFull),
        }))
    }
}
