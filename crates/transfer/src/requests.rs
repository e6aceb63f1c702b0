//! The requests of clients that read or write a file's content.

mod sending;
mod staging;

use std::fmt::Display;
use std::path::{Path, PathBuf};
use std::sync::atomic::{AtomicBool, Ordering};
use std::sync::{Arc, Mutex};

use data_encoding::BASE64;
use tokio::sync::{Semaphore, oneshot};
use tortalk_api::protocol::{ErrorKind, FILE_PART_BYTES_MAX, Request, RequestError, Response};
use tortalk_engine::files::{FileInput, LocatedFile};
use tortalk_files::name;
use tortalk_profile::entropy::OsEntropy;
use tortalk_records::Attachment;
use tortalk_records::StorageName;
use zeroize::Zeroizing;

use crate::Transfers;
use crate::context::{Context, lock};
use crate::disk::{self, Content, DiskError, PieceStore};
use sending::{Description, Origin};
use staging::Staging;

/// Maximum files that are imported or saved at once.
const DISK_TURNS: usize = 4;

type Outcome = Result<Response, RequestError>;

/// The result of [`Transfers::submit`].
pub enum Submitted {
    /// The service answers the request here.
    Accepted(oneshot::Receiver<Outcome>),
    /// The request is for the engine.
    Passed(Request),
}

impl Transfers {
    /// Starts a request if it needs a file's content. Dropping the receiver cancels it.
    pub async fn submit(&self, request: Request) -> Submitted {
        let this = Arc::clone(&self.requests);
        match request {
            Request::FileLimits { who } => {
                self.requests.spawn(async move { this.limits(who).await })
            }
            Request::Bundle { folder } => {
                let service = self.clone();
                self.requests.spawn(async move {
                    service.exchange_bundle(absolute("folder", &folder)?.into()).await
                })
            }
            Request::StageFile { stage, data } => ready(this.stage(stage, &data)),
            Request::SendFile { to, path, stage, name, caption, reply_to, media } => {
                let origin = match (path, stage) {
                    (Some(path), None) => Ok(Origin::Path(path)),
                    (None, Some(stage)) => lock(&this.staging).take(stage).map(Origin::Staged),
                    _ => Err(bad_request("give either `path` or `stage`")),
                };
                let media = *media.unwrap_or_default();
                let description = Description { name, caption, reply_to, media };
                self.requests.spawn(async move { this.send(to, origin?, description).await })
            }
            Request::Forward { id, to } => match this.locate_to_forward(&id, &to).await {
                Ok(found) => self.requests.spawn(async move { this.forward(to, found).await }),
                Err(_) => Submitted::Passed(Request::Forward { id, to }),
            },
            Request::SaveFile { id, to, name } => {
                self.requests.spawn(async move { this.save(id, to, name).await })
            }
            Request::ReadFile { id, offset, preview } => {
                self.requests.spawn(async move { this.read(id, offset, preview).await })
            }
            Request::StartFile { id, to: Some(to) } => match this.check_folder(to.clone()).await {
                Ok(_) => Submitted::Passed(Request::StartFile { id, to: Some(to) }),
                Err(error) => ready(Err(error)),
            },
            request => Submitted::Passed(request),
        }
    }
}

pub(crate) struct Requests {
    context: Arc<Context>,
    staging: Mutex<Staging>,
    disk_turns: Semaphore,
}

impl Requests {
    pub(crate) fn new(context: Arc<Context>) -> Self {
        Self { context, staging: Mutex::default(), disk_turns: Semaphore::new(DISK_TURNS) }
    }

    fn spawn(&self, work: impl Future<Output = Outcome> + Send + 'static) -> Submitted {
        let (mut answer, answered) = oneshot::channel();
        self.context.spawn(async move {
            tokio::select! {
                outcome = work => drop(answer.send(outcome)),
                () = answer.closed() => {}
            }
        });
        Submitted::Accepted(answered)
    }

    fn stage(self: Arc<Self>, id: Option<u64>, data: &str) -> Outcome {
        let part = Zeroizing::new(decode("data", data)?);
        let stage = lock(&self.staging).append(id, &part)?;
        if id.is_none() {
            let this = Arc::clone(&self);
            self.context.spawn(async move {
                let expiry = || lock(&this.staging).expire(stage);
                while let Some(expiry) = expiry() {
                    tokio::time::sleep_until(expiry).await;
                }
            });
        }
        Ok(Response::Staged { stage })
    }

    async fn save(&self, id: String, to: String, name: Option<String>) -> Outcome {
        let (file, folder) = (self.locate(id).await?, self.check_folder(to).await?);
        let name = name::sanitize(name.as_ref().unwrap_or(&file.manifest.name));
        let (size, content) = (file.manifest.contents.layout().size(), self.open(file).await?);
        let _turn = self.disk_turns.acquire().await;
        let (cancel, profile) = (CancelOnDrop::default(), self.context.folder.clone());
        let is_cancelled = Arc::clone(&cancel.0);
        let saving = self.context.blocking(move || {
            profile.check_space(Some(&folder), size)?;
            let unique = StorageName(tortalk_model::entropy::array(&mut OsEntropy));
            // Saving elsewhere must also work when the profile's disk is full.
            if let Err(error) = profile.record_part(unique, &folder) {
                tracing::debug!(%error, "cannot record a partial file");
            }
            let saved = disk::save(&content, (&folder, &name, unique), &is_cancelled);
            profile.forget_part(unique);
            saved
        });
        let path = saving.await.map_err(|error| read_failed("the file was not saved", &error))?;
        Ok(Response::Saved { path: path.display().to_string() })
    }

    async fn read(&self, id: String, offset: u64, is_preview: bool) -> Outcome {
        let file = self.locate(id).await?;
        let content = match is_preview {
            true => Content::Memory(file.manifest.preview.clone().into()),
            false => self.open(file).await?,
        };
        let reading = self.context.blocking(move || {
            disk::read_part(&content, offset, FILE_PART_BYTES_MAX).map(|part| BASE64.encode(&part))
        });
        let data = reading.await.map_err(|error| read_failed("cannot read the file", &error))?;
        Ok(Response::FileData { data })
    }

    async fn locate(&self, id: String) -> Result<LocatedFile, RequestError> {
        self.context.look_up(|reply| FileInput::Locate(id, reply)).await
    }

    async fn locate_to_forward(
        &self,
        id: &str,
        to: &str,
    ) -> Result<(LocatedFile, tortalk_files::Manifest), RequestError> {
        let (id, to) = (id.to_owned(), to.to_owned());
        self.context.look_up(|reply| FileInput::LocateToForward { id, to, reply }).await
    }

    async fn open(&self, file: LocatedFile) -> Result<Content, RequestError> {
        let LocatedFile { manifest, record, .. } = file;
        if let Some(bytes) = manifest.contents.inline() {
            return Ok(Content::Memory(bytes.to_vec().into()));
        }
        let record = record.filter(Attachment::is_readable).ok_or_else(|| {
            let message = "the file is not on this device: it was not downloaded, or was removed";
            RequestError::new(ErrorKind::NoFile, message)
        })?;
        let folder = self.context.folder.clone();
        let opening =
            self.context.blocking(move || PieceStore::open(&folder, &manifest.contents, &record));
        let store = opening.await.map_err(|error| read_failed("cannot read the file", &error))?;
        Ok(Content::Stored(Box::new(store)))
    }

    /// Checks that a new file can be created in a folder.
    async fn check_folder(&self, path: String) -> Result<PathBuf, RequestError> {
        absolute("to", &path)?;
        let check = move || match tempfile::tempfile_in(&path) {
            Ok(_) => Ok(PathBuf::from(path)),
            Err(error) => Err(failed(&format!("cannot write to the folder {path}"), &error.kind())),
        };
        self.context.blocking(check).await
    }
}

/// Tells blocking work to end when the request that waits for it does.
#[derive(Default)]
pub(crate) struct CancelOnDrop(pub(crate) Arc<AtomicBool>);

impl Drop for CancelOnDrop {
    fn drop(&mut self) {
        self.0.store(true, Ordering::Relaxed);
    }
}

fn ready(outcome: Outcome) -> Submitted {
    let (answer, answered) = oneshot::channel();
    answer.send(outcome).expect("the receiver is right here");
    Submitted::Accepted(answered)
}

/// The node's working directory is not the client's.
fn absolute<'a>(field: &str, path: &'a str) -> Result<&'a str, RequestError> {
    if !Path::new(path).is_absolute() {
        return Err(bad_request(format!("`{field}` must be an absolute path")));
    }
    Ok(path)
}

fn decode(field: &str, base64: &str) -> Result<Vec<u8>, RequestError> {
    BASE64.decode(base64.as_bytes()).map_err(|_| bad_request(format!("`{field}` is not base64")))
}

fn bad_request(message: impl Into<String>) -> RequestError {
    RequestError::new(ErrorKind::BadRequest, message)
}

/// Tells content that is gone from a failure to read or write, so that a client can skip the file.
fn read_failed(what: &str, error: &DiskError) -> RequestError {
    let kind = match error {
        DiskError::Changed => ErrorKind::NoFile,
        _ => ErrorKind::FileFailed,
    };
    RequestError::new(kind, format!("{what}: {error}"))
}

fn failed(what: &str, error: &dyn Display) -> RequestError {
    RequestError::new(ErrorKind::FileFailed, format!("{what}: {error}"))
}
