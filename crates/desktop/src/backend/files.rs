//! Reads, converts, sends and saves files while the app stays in use. Closing the profile ends this
//! work.

use std::path::PathBuf;
use std::sync::Arc;
use std::sync::atomic::Ordering;

use tortalk_client::files::{self, FileError};
use tortalk_client::session::Session;
use tortalk_media::{INPUT_BYTES_MAX, PictureError, Worker};
use tortalk_node::control::protocol::{FileLine, Request, Response};

use super::abort_guard::AbortGuard;
use super::{BackendLoop, EventSender, send_request};
use crate::notice_text::NoticeText;
use crate::picture::Shared;
use crate::state::files::{FileEvent, FileJob, FileTag, Media, is_removable, is_unfinished};
use crate::state::{BackendEvent, PersonId, RequestFailure, RequestTag};
use crate::system::{Picture, qr};

mod decode;
mod open;
mod outgoing;
mod queue;

pub(super) use queue::{Closing, SendQueue, keep_in_notes};

/// The largest voice message that is played. Fifteen minutes take 2 MiB.
const VOICE_BYTES_MAX: usize = 16 * 1024 * 1024;
/// The longest side of a picture on the clipboard, which bounds its memory.
const COPIED_SIDE_MAX: u32 = 4096;

/// The means of one job.
struct JobContext {
    session: Arc<Session>,
    sender: EventSender,
    worker: Worker,
    /// The profile's folder.
    dir: PathBuf,
}

impl BackendLoop {
    pub(super) fn start_file_job(&mut self, job: FileJob) {
        // The composer waits for the list, even if the profile closes first.
        let listing = |who: &PersonId| {
            let error = Some(NoticeText::Message("files-error-not-attached"));
            let unlisted = FileEvent::Added(who.clone(), Vec::new(), error);
            AbortGuard::new(&self.sender, BackendEvent::File(unlisted))
        };
        let Some(open) = &mut self.open else {
            match job {
                FileJob::Send(batch) => {
                    self.sender.send(BackendEvent::File(FileEvent::BatchEnded(batch, None)));
                }
                FileJob::Add(who, _) => drop(listing(&who)),
                _ => {}
            }
            return;
        };
        while open.tasks.try_join_next().is_some() {}
        let (session, sender) = (Arc::clone(&open.session), self.sender.clone());
        let (worker, dir) = (self.config.worker.clone(), self.dir.clone());
        let job_context = JobContext { session, sender, worker, dir };
        match job {
            FileJob::Send(batch) => open.batches.push(job_context, batch),
            FileJob::Add(who, paths) => {
                let guard = listing(&who);
                open.tasks.spawn(outgoing::add(job_context, guard, who, paths));
            }
            job => drop(open.tasks.spawn(job_context.run(job))),
        }
    }
}

impl JobContext {
    async fn run(self, job: FileJob) {
        match job {
            // `start_file_job` starts these itself.
            FileJob::Add(..) | FileJob::Send(_) => {}
            FileJob::Load(key, size, source) => {
                let media = decode::load(&self, &key, size, source).await;
                self.report(FileEvent::Loaded(key, media.unwrap_or(Media::Failed)));
            }
            FileJob::ReadVoice(who, id) => {
                let content = files::read(&self.session, &id, VOICE_BYTES_MAX).await;
                let content = content.map(Shared::new).map_err(|error| match error {
                    FileError::TooLarge { .. } => NoticeText::Message("files-error-unplayable"),
                    error => explain(error),
                });
                self.report(FileEvent::VoiceRead(who, id, content));
            }
            FileJob::Save(id, folder) => {
                let guard = AbortGuard::new(&self.sender, BackendEvent::SaveCancelled);
                let saved = self.save(&id, folder).await;
                guard.finish(BackendEvent::File(FileEvent::Saved(id, saved)));
            }
            FileJob::SaveAll(ids) => {
                for id in ids {
                    let guard = AbortGuard::new(&self.sender, BackendEvent::SaveCancelled);
                    let saved = self.save_dated(&id).await;
                    guard.finish(BackendEvent::File(FileEvent::Saved(id, saved)));
                }
            }
            FileJob::Open { id, must_ask } => {
                let copy = open::copy(&self, &id, must_ask).await;
                self.report(FileEvent::Opened(id, copy));
            }
            FileJob::LoadAvatar(who, version) => {
                let frames = decode::avatar(&self, &who).await;
                self.report(FileEvent::Avatar(who, (version, frames)));
            }
            FileJob::PreviewAvatar(path) => {
                self.report(FileEvent::AvatarPreview(decode::avatar_file(&self, path).await));
            }
            FileJob::CheckCopies(mut paths) => {
                let missing = move |_: &Worker| {
                    paths.retain(|path| !path.exists());
                    paths
                };
                self.report(FileEvent::CopiesGone(
                    self.blocking(missing).await.unwrap_or_default(),
                ));
            }
            FileJob::Copy(who, id) => {
                if let Err(error) = self.copy(&id).await {
                    self.report(FileEvent::Failed(who, error));
                }
            }
            FileJob::RemoveAll(who) => {
                let outcome = self.remove_all(&who).await;
                self.sender
                    .send(BackendEvent::Response(RequestTag::File(FileTag::Control(who)), outcome));
            }
            FileJob::FindLocation(ids) => {
                for id in ids {
                    let found = files::message_has_location(&self.session, &self.worker, &id).await;
                    if found.unwrap_or(false) {
                        return self.report(FileEvent::Located(id));
                    }
                }
            }
            FileJob::Forward(ids, to, is_cancelled) => {
                for id in ids.into_iter().take_while(|_| !is_cancelled.load(Ordering::Relaxed)) {
                    let request = Request::Forward { id, to: to.selector() };
                    let tag = RequestTag::Forwarded(to.clone());
                    let outcome = send_request(&self.session, request).await;
                    self.sender.send(BackendEvent::Response(tag, outcome));
                }
                self.report(FileEvent::ForwardEnded);
            }
        }
    }

    fn report(&self, event: FileEvent) {
        self.sender.send(BackendEvent::File(event));
    }

    /// Runs work that waits for the disk or for a worker process.
    async fn blocking<T: Send + 'static>(
        &self,
        work: impl FnOnce(&Worker) -> T + Send + 'static,
    ) -> Result<T, NoticeText> {
        let worker = self.worker.clone();
        Ok(tokio::task::spawn_blocking(move || work(&worker)).await?)
    }

    async fn save(&self, id: &str, folder: Option<PathBuf>) -> Result<PathBuf, NoticeText> {
        let saved =
            files::save(&self.session, id, &self.folder_or_default(folder).await?, |_| {}).await;
        saved.map_err(|error| NoticeText::detailed("error-save-file", error))
    }

    async fn save_dated(&self, id: &str) -> Result<PathBuf, NoticeText> {
        let saved =
            files::save_dated(&self.session, id, &self.folder_or_default(None).await?, |_| {})
                .await;
        saved.map_err(|error| NoticeText::detailed("error-save-file", error))
    }

    async fn folder_or_default(&self, folder: Option<PathBuf>) -> Result<PathBuf, NoticeText> {
        let folder = self.blocking(|_| folder.or_else(files::download_folder)).await?;
        folder.ok_or(NoticeText::Message("files-error-no-downloads"))
    }

    async fn copy(&self, id: &str) -> Result<(), NoticeText> {
        let bytes = files::read(&self.session, id, INPUT_BYTES_MAX).await.map_err(explain)?;
        let decode =
            move |worker: &Worker| worker.decode_picture(&bytes, COPIED_SIDE_MAX, COPIED_SIDE_MAX);
        let decoded = self.blocking(decode).await?;
        let decoded = decoded.map_err(|_| NoticeText::Message("files-undecodable"))?;
        let size = [decoded.width as usize, decoded.height as usize];
        let (done, copied) = tokio::sync::oneshot::channel();
        qr::copy(Picture { size, rgba: decoded.pixels }, move |result| {
            let _closed = done.send(result);
        });
        copied.await.ok().and_then(Result::ok).ok_or(NoticeText::Message("machine-not-copied"))
    }

    async fn remove_all(&self, who: &PersonId) -> Result<Response, RequestFailure> {
        let mut before = None;
        loop {
            let page = Request::Files { with: Some(who.selector()), before, limit: Some(500) };
            let items = match send_request(&self.session, page).await? {
                Response::Timeline { items } if !items.is_empty() => items,
                _ => return Ok(Response::Done {}),
            };
            before = items.iter().map(|item| item.message.row).min();
            let is_affected = |file: &FileLine| is_removable(file) || is_unfinished(file);
            for item in
                items.into_iter().filter(|item| item.file.as_deref().is_some_and(is_affected))
            {
                send_request(&self.session, Request::RemoveFile { id: item.message.message_id })
                    .await?;
            }
        }
    }
}

fn explain(error: FileError) -> NoticeText {
    match error {
        FileError::Session(error) => error.into(),
        FileError::Io { path, error } if error.kind() == std::io::ErrorKind::NotFound => {
            NoticeText::detailed("files-error-missing", path.display())
        }
        FileError::NoFile => NoticeText::Message("files-error-no-file"),
        FileError::TooManyFiles(_) => NoticeText::Message("files-error-too-many"),
        FileError::TooLarge { .. } => NoticeText::detailed("files-error-too-large", error),
        FileError::Picture(PictureError::HeicConverterMissing) => {
            NoticeText::Message("files-error-heic")
        }
        FileError::Picture(_) => NoticeText::detailed("files-error-picture", error),
        _ => NoticeText::detailed("files-error-file", error),
    }
}
