//! Files, pictures and voice messages that are ready to be sent.

use std::fmt;
use std::fs::File;
use std::io::Read as _;
use std::path::{Path, PathBuf};
use std::sync::Arc;

use data_encoding::{BASE64, HEXLOWER};
use tortalk_media::opening::{self, Category};
use tortalk_media::{
    INPUT_BYTES_MAX, Picture, PictureError, Recording, SNIFF_BYTES, VOICE_EXTENSION,
    VOICE_MEDIA_TYPE, Worker,
};
use tortalk_node::Entropy as _;
use tortalk_node::FolderListing;
use tortalk_node::control::protocol::{
    ErrorKind, FILE_PART_BYTES_MAX, FileKind, FileMedia, Queued, Request, RequestError, Response,
};
use tortalk_node::entropy::OsEntropy;

use super::{FileError, unicode};
use crate::session::{Session, SessionError};

/// The largest file that is read into memory because its path is not UTF-8.
const STAGED_PATH_BYTES_MAX: usize = 64 << 20;

/// A file that is ready for [`send`].
#[derive(Clone)]
pub struct Outgoing {
    name: String,
    size: u64,
    source: Source,
    media: Option<Box<FileMedia>>,
}

/// The identity of pictures and videos that are sent together.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct Album([u8; 8]);

impl Album {
    /// Returns a new album.
    pub fn random() -> Self {
        let mut id = [0; 8];
        OsEntropy.fill(&mut id);
        Self(id)
    }
}

#[derive(Clone)]
enum Source {
    Path(String),
    /// A path that the node's API cannot express, so that the client has to read the file.
    StagedPath(PathBuf),
    Memory(Arc<Vec<u8>>),
}

impl Outgoing {
    /// Describes a file that is sent with every byte and under its own name.
    ///
    /// # Errors
    /// If the path is not a readable regular file, or if it is not UTF-8 and the file has more than
    /// 64 MiB.
    pub fn file(path: &Path) -> Result<Self, FileError> {
        let (_, size) = open_regular(path)?;
        let absolute = std::path::absolute(path).map_err(FileError::io(path))?;
        // A recipient would take a backslash for the end of a folder's name.
        let name = path.file_name().unwrap_or_default().to_string_lossy().replace('\\', "_");
        let source = match unicode(&absolute) {
            Ok(path) => Source::Path(path),
            Err(_) if size <= STAGED_PATH_BYTES_MAX as u64 => Source::StagedPath(absolute),
            Err(error) => return Err(error),
        };
        Ok(Self { name, size, source, media: None })
    }

    /// Like [`Self::file`], but [`send`] blanks the file's location data, and fails if it cannot.
    ///
    /// # Errors
    /// As [`Self::file`].
    pub fn file_without_location(path: &Path) -> Result<Self, FileError> {
        let mut media = FileMedia::default();
        media.remove_location = true;
        // A released node refuses that field, but can send all other files.
        let media = super::find_location(path)?.has_location().then(|| Box::new(media));
        Ok(Self { media, ..Self::file(path)? })
    }

    /// Describes a folder that is sent as one zip archive, and lists its present entries.
    ///
    /// # Errors
    /// If it is no folder, or cannot be listed.
    pub fn folder(path: &Path, with_hidden: bool) -> Result<(Self, FolderListing), FileError> {
        if path.is_file() {
            return Err(FileError::NotAFolder(path.to_owned()));
        }
        let listing = FolderListing::read(path, with_hidden).map_err(FileError::io(path))?;
        let source =
            Source::Path(unicode(&std::path::absolute(path).map_err(FileError::io(path))?)?);
        let mut media = FileMedia::default();
        (media.folder, media.with_hidden) = (true, with_hidden);
        let (name, size) = (listing.name.clone(), listing.size());
        Ok((Self { name, size, source, media: Some(Box::new(media)) }, listing))
    }

    /// Reads a picture, removes its metadata and scales it. Blocks while the worker runs.
    ///
    /// # Errors
    /// [`FileError::Picture`], or those of reading the file.
    pub fn picture_file(worker: &Worker, path: &Path) -> Result<Self, FileError> {
        if open_regular(path)?.1 > INPUT_BYTES_MAX as u64 {
            return Err(PictureError::FileTooLarge.into());
        }
        Ok(Self::picture(worker.prepare_picture(&read_start(path, INPUT_BYTES_MAX)?)?))
    }

    /// Describes a prepared picture.
    pub fn picture(picture: Picture) -> Self {
        let mut media = FileMedia::default();
        media.kind = if picture.animated { FileKind::Animation } else { FileKind::Picture };
        media.media_type = picture.media_type().to_owned();
        (media.width, media.height) = (picture.width, picture.height);
        media.preview = BASE64.encode(&picture.preview);
        media.large_preview = BASE64.encode(&picture.large_preview);
        let name = picture.name();
        Self { media: Some(Box::new(media)), ..Self::bytes(&name, picture.bytes) }
    }

    /// Adds the duration and the poster of a video at a path. Blocks while the worker runs.
    #[must_use]
    pub fn with_poster(mut self, worker: &Worker) -> Self {
        let path = match &self.source {
            Source::Path(path) => Path::new(path),
            Source::StagedPath(path) => path,
            Source::Memory(_) => return self,
        };
        let found =
            read_start(path, opening::START_BYTES).ok().and_then(|start| opening::identify(&start));
        if self.is_video() && found.is_some_and(|found| found.category == Category::Video) {
            let media = self.media.get_or_insert_default();
            let findings = super::find_location(path).ok();
            media.duration_ms = findings.and_then(|found| found.duration_ms()).unwrap_or(0);
            if let Some(poster) = worker.video_poster(path) {
                (media.width, media.height) = (poster.width, poster.height);
                media.preview = BASE64.encode(&poster.preview);
            }
        }
        self
    }

    /// Places a picture or video in an album. Other files stay outside.
    #[must_use]
    pub fn in_album(mut self, album: Album) -> Self {
        if self.is_video() || matches!(self.kind(), FileKind::Picture | FileKind::Animation) {
            self.media.get_or_insert_default().album = HEXLOWER.encode(&album.0);
        }
        self
    }

    /// Makes [`send`] fail if the file is meant to disappear after this time, and the chat has
    /// another timer by then.
    #[must_use]
    pub fn expecting_timer(mut self, timer_s: u32) -> Self {
        if timer_s > 0 {
            self.media.get_or_insert_default().timer_s = Some(timer_s);
        }
        self
    }

    fn is_video(&self) -> bool {
        Category::of_name(&self.name) == Some(Category::Video)
    }

    /// Describes a voice message.
    pub fn voice(recording: Recording) -> Self {
        let mut media = FileMedia::default();
        (media.kind, media.media_type) = (FileKind::Voice, VOICE_MEDIA_TYPE.to_owned());
        media.duration_ms = u32::try_from(recording.duration.as_millis()).unwrap_or(u32::MAX);
        media.preview = BASE64.encode(&recording.waveform);
        let name = format!("voice.{VOICE_EXTENSION}");
        Self { media: Some(Box::new(media)), ..Self::bytes(&name, recording.bytes) }
    }

    /// Describes content that is in no file.
    pub fn bytes(name: &str, bytes: Vec<u8>) -> Self {
        let (name, size) = (name.to_owned(), bytes.len() as u64);
        Self { name, size, source: Source::Memory(Arc::new(bytes)), media: None }
    }

    /// Returns the name that the recipient gets.
    pub fn name(&self) -> &str {
        &self.name
    }

    /// Returns the size in bytes.
    pub const fn size(&self) -> u64 {
        self.size
    }

    /// Returns the presentation.
    pub fn kind(&self) -> FileKind {
        self.media.as_ref().map_or(FileKind::File, |media| media.kind)
    }

    /// Returns the content, unless it is read from a path.
    pub fn content(&self) -> Option<&[u8]> {
        match &self.source {
            Source::Path(_) | Source::StagedPath(_) => None,
            Source::Memory(bytes) => Some(bytes),
        }
    }
}

/// Omits the name and the content.
impl fmt::Debug for Outgoing {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        formatter.debug_struct("Outgoing").field("kind", &self.kind()).finish_non_exhaustive()
    }
}

/// Queues a file. Returns once the node has read all of it.
///
/// # Errors
/// [`FileError::Session`], or those of reading the file.
pub async fn send(
    session: &Session,
    to: &str,
    file: &Outgoing,
    caption: &str,
    reply_to: Option<&str>,
) -> Result<Queued, FileError> {
    let (path, stage) = match &file.source {
        Source::Path(path) => (Some(path.clone()), None),
        Source::StagedPath(path) => {
            let bytes = read_start(path, STAGED_PATH_BYTES_MAX + 1)?;
            if bytes.len() > STAGED_PATH_BYTES_MAX {
                return Err(FileError::NotUnicode(path.clone()));
            }
            (None, Some(stage(session, &bytes).await?))
        }
        Source::Memory(bytes) => (None, Some(stage(session, bytes).await?)),
    };
    let mut media = file.media.clone();
    // A released node knows neither those fields nor this request.
    let is_new =
        |media: &&mut Box<FileMedia>| !media.large_preview.is_empty() || !media.album.is_empty();
    if let Some(media) = media.as_mut().filter(is_new)
        && session.routes().await?.is_none()
    {
        media.large_preview.clear();
        media.album.clear();
    }
    let request = |media| Request::SendFile {
        to: to.to_owned(),
        path: path.clone(),
        stage,
        name: Some(file.name.clone()),
        caption: caption.to_owned(),
        reply_to: reply_to.map(str::to_owned),
        media,
    };
    let mut sent = session.request(request(media.clone())).await;
    // A released node refuses the field before it reads anything.
    if sent.as_ref().is_err_and(|error| error.kind() == Some(ErrorKind::BadRequest))
        && let Some(timer_s) = media.as_mut().and_then(|media| media.timer_s.take())
    {
        check_timer(session, to, timer_s).await?;
        sent = session.request(request(media)).await;
    }
    match sent? {
        Response::Queued(queued) => Ok(queued),
        _ => Err(FileError::unexpected_response()),
    }
}

/// Fails if something that was prepared to disappear after `timer_s` would get another timer now.
///
/// # Errors
/// [`ErrorKind::TimerChanged`], or as [`Session::request`].
pub async fn check_timer(session: &Session, to: &str, timer_s: u32) -> Result<(), FileError> {
    if timer_s == 0 {
        return Ok(());
    }
    match session.request(Request::Conversation { who: to.to_owned() }).await? {
        Response::Conversation { conversation } if conversation.timer_s == timer_s => Ok(()),
        _ => {
            let message = "the timer for disappearing messages has changed, so nothing was sent";
            Err(SessionError::Refused(RequestError::new(ErrorKind::TimerChanged, message)).into())
        }
    }
}

/// Reads a picture, and returns its middle as the `data` of a `set_avatar` request. Blocks while
/// the worker runs.
///
/// # Errors
/// [`FileError::Picture`], or those of reading the file.
pub fn avatar_data(worker: &Worker, path: &Path) -> Result<String, FileError> {
    Ok(BASE64.encode(&worker.prepare_avatar(&read_start(path, INPUT_BYTES_MAX + 1)?)?))
}

/// Returns true if a file begins like a picture, whatever its name.
pub fn is_picture(path: &Path) -> bool {
    read_start(path, SNIFF_BYTES).is_ok_and(|start| tortalk_media::sniff(&start).is_some())
}

async fn stage(session: &Session, bytes: &[u8]) -> Result<u64, FileError> {
    let (mut rest, mut stage) = (bytes, None);
    loop {
        let (part, after) = rest.split_at(rest.len().min(FILE_PART_BYTES_MAX));
        let request = Request::StageFile { stage, data: BASE64.encode(part) };
        let Response::Staged { stage: id } = session.request(request).await? else {
            return Err(FileError::unexpected_response());
        };
        if after.is_empty() {
            return Ok(id);
        }
        (rest, stage) = (after, Some(id));
    }
}

fn read_start(path: &Path, len: usize) -> Result<Vec<u8>, FileError> {
    let (file, size) = open_regular(path)?;
    let mut bytes = Vec::with_capacity(len.min(usize::try_from(size).unwrap_or(len)));
    file.take(len as u64).read_to_end(&mut bytes).map_err(FileError::io(path))?;
    Ok(bytes)
}

/// Checks the type first, because opening a named pipe blocks.
pub(super) fn open_regular(path: &Path) -> Result<(File, u64), FileError> {
    let metadata = path.metadata().map_err(FileError::io(path))?;
    if !metadata.is_file() {
        return Err(FileError::NotAFile(path.to_owned()));
    }
    Ok((File::open(path).map_err(FileError::io(path))?, metadata.len()))
}
