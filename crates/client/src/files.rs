//! Sending, reading and saving the files of messages.
//!
//! Nothing here subscribes to events, because a session has only one stream and the application
//! needs it.

mod folders;
mod location;
mod outgoing;

use std::io;
use std::path::{Path, PathBuf};
use std::time::Duration;

use data_encoding::BASE64;
use tortalk_media::PictureError;
use tortalk_media::opening::{self, FileType};
use tortalk_node::control::client::ClientError;
use tortalk_node::control::protocol::{
    FILE_PART_BYTES_MAX, FileLimits, FileLine, FileState, FileWait, Request, Response, TimelineItem,
};

use crate::session::{Session, SessionError};
use crate::{strings, time_format};

pub use folders::{Expansion, FOLDER_FILES_MAX, download_folder, expand};
pub use location::{find_location, has_location, message_has_location};
pub use outgoing::{Album, Outgoing, avatar_data, check_timer, is_picture, send};

/// The first interval between two looks at a download. It doubles, so small files finish quickly.
const POLL_INTERVAL_MIN: Duration = Duration::from_millis(2);
const POLL_INTERVAL_MAX: Duration = Duration::from_millis(50);

/// An error sending, reading or saving a file.
#[derive(Debug, thiserror::Error)]
#[non_exhaustive]
pub enum FileError {
    /// The node refused the request or is gone.
    #[error(transparent)]
    Session(#[from] SessionError),
    /// A file or folder cannot be used.
    #[error("{}: {error}", path.display())]
    Io {
        /// Its path.
        path: PathBuf,
        /// The cause.
        error: io::Error,
    },
    /// The path is a device, pipe, socket or folder where a regular file is needed.
    #[error("{} is not a regular file", .0.display())]
    NotAFile(PathBuf),
    /// The path is a file where a folder is needed.
    #[error("{} is not a folder: name the folder to save into", .0.display())]
    NotAFolder(PathBuf),
    /// The node's API cannot express this path.
    #[error("the path {} is not valid UTF-8: rename it", .0.display())]
    NotUnicode(PathBuf),
    /// The folder holds more than [`FOLDER_FILES_MAX`] entries.
    #[error("{} holds more than {FOLDER_FILES_MAX} files: send an archive of it", .0.display())]
    TooManyFiles(PathBuf),
    /// The picture cannot be prepared.
    #[error(transparent)]
    Picture(#[from] PictureError),
    /// The content is larger than the caller allows.
    #[error("the file is larger than {}", strings::files::size(*limit))]
    TooLarge {
        /// The limit in bytes.
        limit: u64,
    },
    /// The message has no file.
    #[error("that message has no file")]
    NoFile,
    /// The download has stopped in this state, and does not continue by itself.
    #[error("the file was not saved: {}", strings::files::download_stopped(*.0))]
    Stopped(FileState),
}

impl FileError {
    fn io(path: &Path) -> impl Fn(io::Error) -> Self {
        move |error| Self::Io { path: path.to_owned(), error }
    }

    fn unexpected_response() -> Self {
        Self::Session(ClientError::Answer.into())
    }
}

/// A reason why a file would not reach its recipient now.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
#[non_exhaustive]
pub enum Obstacle {
    /// The file cannot be sent at all.
    TooLarge {
        /// The limit in bytes.
        limit: u64,
    },
    /// The file waits until the recipient upgrades.
    OldVersion,
    /// The file waits for a link, because the recipient's relay does not accept its size.
    RelayLimit {
        /// The relay's limit in bytes.
        limit: u64,
    },
    /// The file waits for a link, because the recipient has no relay that stores files.
    NoRelay,
}

/// Returns the obstacle to a file of this size, as far as the limits show it.
pub fn obstacle(limits: &FileLimits, size: u64) -> Option<Obstacle> {
    if size > limits.max_bytes {
        return Some(Obstacle::TooLarge { limit: limits.max_bytes });
    }
    if limits.old_version {
        return Some(Obstacle::OldVersion);
    }
    match limits.relay_bytes? {
        _ if limits.linked || size <= limits.inline_bytes => None,
        0 => Some(Obstacle::NoRelay),
        limit => (size > limit).then_some(Obstacle::RelayLimit { limit }),
    }
}

/// Returns true if a file waits for a link, or for an upload that the relay may not accept.
pub const fn may_need_link(file: &FileLine) -> bool {
    matches!(file.waiting_for, Some(FileWait::Link | FileWait::RelayLimit | FileWait::Upload))
}

/// Returns the path of an outgoing file that was not copied into the profile, while its transfer
/// still reads from there.
pub fn needed_original(file: &FileLine) -> Option<&str> {
    use FileState::{AtRelay, Paused, Transferring, Waiting};
    // A file at the relay is uploaded again if it expires there.
    let is_pending = matches!(file.state, Waiting | Transferring | Paused | AtRelay);
    file.path.as_deref().filter(|_| is_pending)
}

/// Returns the limits for a recipient. Without a link, this waits for their relays.
///
/// # Errors
/// [`FileError::Session`]
pub async fn limits(session: &Session, who: &str) -> Result<FileLimits, FileError> {
    match session.request(Request::FileLimits { who: who.to_owned() }).await? {
        Response::FileLimits(limits) => Ok(limits),
        _ => Err(FileError::unexpected_response()),
    }
}

/// Reads the whole content of a file that the node has.
///
/// # Errors
/// [`FileError::TooLarge`] above `bytes_max`, or [`FileError::Session`].
pub async fn read(
    session: &Session,
    message_id: &str,
    bytes_max: usize,
) -> Result<Vec<u8>, FileError> {
    let mut bytes = Vec::new();
    loop {
        let part = read_part(session, message_id, bytes.len() as u64, false).await?;
        if bytes.len() + part.len() > bytes_max {
            return Err(FileError::TooLarge { limit: bytes_max as u64 });
        }
        bytes.extend_from_slice(&part);
        if part.len() < FILE_PART_BYTES_MAX {
            return Ok(bytes);
        }
    }
}

/// Reads a file's preview: a small picture or a waveform. It is empty if there is none.
///
/// # Errors
/// [`FileError::Session`]
pub async fn read_preview(session: &Session, message_id: &str) -> Result<Vec<u8>, FileError> {
    read_part(session, message_id, 0, true).await
}

/// Reads the picture of a contact, a group or "Note to self". It is empty if there is none.
///
/// # Errors
/// [`FileError::Session`]
pub async fn read_avatar(session: &Session, who: &str) -> Result<Vec<u8>, FileError> {
    data_of(session, Request::Avatar { who: who.to_owned() }).await
}

/// Saves a file into a folder, which is created if needed, and returns the new path. A file that
/// the node lacks is downloaded first, without a time limit, and `progress` gets each change.
///
/// If the future is dropped, a download continues in the node.
///
/// # Errors
///
/// [`FileError::Stopped`] if the download is paused, cancelled or impossible, and otherwise the
/// errors of the folder and the node.
pub async fn save(
    session: &Session,
    message_id: &str,
    folder: &Path,
    progress: impl FnMut(&FileLine),
) -> Result<PathBuf, FileError> {
    let item = item_of(session, Request::Item { id: message_id.to_owned() }).await?;
    let (to, is_incoming) = (prepare_folder(folder)?, is_download(&item));
    let file = download(session, item, Some(&to), progress).await?;
    // This or an earlier call has had it downloaded into that folder.
    if let Some(path) = file.path.map(PathBuf::from)
        && is_incoming
        && path.parent() == Some(Path::new(&to))
        && path.symlink_metadata().is_ok_and(|found| found.is_file() && found.len() == file.size)
    {
        return Ok(path);
    }
    copy_to(session, message_id, to, None).await
}

/// Like [`save`], with the local time of the message before the name, so that the files of an
/// album or a selection are told apart and sort in order.
///
/// # Errors
/// As [`save`].
pub async fn save_dated(
    session: &Session,
    message_id: &str,
    folder: &Path,
    progress: impl FnMut(&FileLine),
) -> Result<PathBuf, FileError> {
    let item = item_of(session, Request::Item { id: message_id.to_owned() }).await?;
    let (to, time) = (prepare_folder(folder)?, time_format::for_file_name(item.message.sent_at));
    let name = format!("{time} {}", download(session, item, None, progress).await?.name);
    copy_to(session, message_id, to, Some(name)).await
}

/// Returns the type of a file that the node has, if its content may be opened (ATT-28).
///
/// # Errors
/// [`FileError::Session`]
pub async fn identify(session: &Session, message_id: &str) -> Result<Option<FileType>, FileError> {
    Ok(opening::identify(&read_part(session, message_id, 0, false).await?))
}

/// Has the node write a file that it has into the folder `to`, and returns the new path.
///
/// # Errors
/// [`FileError::Session`]
pub async fn copy_to(
    session: &Session,
    message_id: &str,
    to: String,
    name: Option<String>,
) -> Result<PathBuf, FileError> {
    match session.request(Request::SaveFile { id: message_id.to_owned(), to, name }).await? {
        Response::Saved { path } => Ok(path.into()),
        _ => Err(FileError::unexpected_response()),
    }
}

/// Returns true if a message's file comes from somebody else or from another own device.
pub fn is_download(item: &TimelineItem) -> bool {
    item.message.direction == "in" || item.file.as_ref().is_some_and(|file| file.sent_elsewhere)
}

/// Waits until the node has a message's file.
async fn download(
    session: &Session,
    item: TimelineItem,
    to: Option<&str>,
    mut progress: impl FnMut(&FileLine),
) -> Result<FileLine, FileError> {
    let id = || item.message.message_id.clone();
    let is_incoming = is_download(&item);
    let mut file = *item.file.ok_or(FileError::NoFile)?;
    if is_incoming && is_displaced(&file) {
        file = file_of(session, Request::RemoveFile { id: id() }).await?;
    }
    if is_incoming && !file.readable {
        file = file_of(session, Request::StartFile { id: id(), to: to.map(str::to_owned) }).await?;
        let (mut interval, mut shown) = (POLL_INTERVAL_MIN, None);
        while !file.readable {
            if !matches!(file.state, FileState::Waiting | FileState::Transferring) {
                return Err(FileError::Stopped(file.state));
            }
            if shown.as_ref() != Some(&file) {
                progress(shown.insert(file));
            }
            tokio::time::sleep(interval).await;
            interval = (interval * 2).min(POLL_INTERVAL_MAX);
            file = file_of(session, Request::Item { id: id() }).await?;
        }
        progress(&file);
    }
    Ok(file)
}

/// Returns true if a file's only copy was outside the profile, and has been moved or deleted.
pub fn is_displaced(file: &FileLine) -> bool {
    file.path.as_ref().is_some_and(|path| !Path::new(path).exists())
}

/// Creates a folder if needed, and returns its path as the node's requests take it.
///
/// # Errors
/// If it cannot be created, or its path is not UTF-8.
pub fn prepare_folder(folder: &Path) -> Result<String, FileError> {
    let path = unicode(&std::path::absolute(folder).map_err(FileError::io(folder))?)?;
    if folder.exists() && !folder.is_dir() {
        return Err(FileError::NotAFolder(folder.to_owned()));
    }
    std::fs::create_dir_all(&path).map_err(FileError::io(folder))?;
    Ok(path)
}

async fn item_of(session: &Session, request: Request) -> Result<TimelineItem, FileError> {
    match session.request(request).await? {
        Response::Item { item } => Ok(*item),
        _ => Err(FileError::unexpected_response()),
    }
}

async fn file_of(session: &Session, request: Request) -> Result<FileLine, FileError> {
    Ok(*item_of(session, request).await?.file.ok_or(FileError::NoFile)?)
}

async fn read_part(
    session: &Session,
    message_id: &str,
    offset: u64,
    preview: bool,
) -> Result<Vec<u8>, FileError> {
    data_of(session, Request::ReadFile { id: message_id.to_owned(), offset, preview }).await
}

async fn data_of(session: &Session, request: Request) -> Result<Vec<u8>, FileError> {
    let Response::FileData { data } = session.request(request).await? else {
        return Err(FileError::unexpected_response());
    };
    BASE64.decode(data.as_bytes()).map_err(|_| FileError::unexpected_response())
}

fn unicode(path: &Path) -> Result<String, FileError> {
    path.to_str().map(str::to_owned).ok_or_else(|| FileError::NotUnicode(path.to_owned()))
}
