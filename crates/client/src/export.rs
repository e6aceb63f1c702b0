//! Exports one conversation as text, JSON or a self-contained HTML page.
//!
//! The conversation is read and written a page at a time, oldest first, so memory use does not
//! depend on its length. Disappearing messages and quotes of them are left out.

mod attached;
mod pages;

use std::fs::File;
use std::io::{self, BufWriter, Write};
use std::path::{Path, PathBuf};

use tortalk_node::control::client::ClientError;
use tortalk_node::control::protocol::{Quote, Request, Response};
pub use tortalk_wording::export::Format;
use tortalk_wording::export::{Document, Entry, disappears, hide_quote};

use crate::session::{Session, SessionError};
use attached::FileCopies;
use pages::{Pages, find_item};

/// The treatment of a file that already has the export's name.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
#[non_exhaustive]
pub enum Existing {
    /// Fail, and change nothing.
    Keep,
    /// Replace it once the export is complete.
    Replace,
}

/// The result of an export.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq)]
#[non_exhaustive]
pub struct Exported {
    /// The number of messages written, including markers and timer changes.
    pub messages: u64,
    /// The number of disappearing messages that were left out.
    pub omitted: u64,
    /// The number of files copied into [`files_folder`].
    pub files: u64,
    /// The number of files that are only named: all of them for [`write()`], and otherwise those
    /// that are not on this device.
    pub files_missing: u64,
}

/// An error exporting a conversation. No file was created or changed.
#[derive(Debug, thiserror::Error)]
#[non_exhaustive]
pub enum ExportError {
    /// The node refused a request or is gone.
    #[error(transparent)]
    Session(#[from] SessionError),
    /// The file exists and is to be kept.
    #[error("{}: the file already exists: choose another name", path.display())]
    Exists {
        /// The file.
        path: PathBuf,
    },
    /// The name is that of a folder, a link or a device.
    #[error("{}: not a regular file: choose another name", path.display())]
    NotAFile {
        /// The path.
        path: PathBuf,
    },
    /// The file could not be written.
    #[error("{}: cannot write the file ({error}): choose another location", path.display())]
    File {
        /// The file.
        path: PathBuf,
        /// The OS error.
        error: io::Error,
    },
    /// The writer given to [`write()`] failed.
    #[error("cannot write the output ({0}): check its destination")]
    Write(io::Error),
    /// So many messages were deleted meanwhile that the export lost its place.
    #[error("messages were deleted during the export: export the conversation again")]
    Changed,
}

/// Exports the conversation `who` to a file that only its owner can read. The file gets its name
/// once it is complete; dropping the future removes it. The messages' files are copied into
/// [`files_folder`] in the same way.
///
/// # Errors
///
/// See [`ExportError`].
pub async fn to_file(
    session: &Session,
    who: &str,
    format: Format,
    path: &Path,
    existing: Existing,
) -> Result<Exported, ExportError> {
    let failed = |error: io::Error| match error.kind() {
        io::ErrorKind::AlreadyExists => ExportError::Exists { path: path.to_owned() },
        // The text of a `tempfile` error names the temporary file.
        kind if error.get_ref().is_some() => {
            ExportError::File { path: path.to_owned(), error: kind.into() }
        }
        _ => ExportError::File { path: path.to_owned(), error },
    };
    match path.symlink_metadata() {
        Ok(found) if !found.is_file() => return Err(ExportError::NotAFile { path: path.into() }),
        Ok(_) if existing == Existing::Keep => {
            return Err(ExportError::Exists { path: path.into() });
        }
        _ => {}
    }
    let folder = path.parent().filter(|folder| !folder.as_os_str().is_empty());
    let folder = folder.unwrap_or_else(|| Path::new("."));
    folder.metadata().map_err(failed)?;
    let mut builder = tempfile::Builder::new();
    let partial = builder.prefix("tortalk-").suffix(".partial").tempfile_in(folder);
    let (mut file, partial) = partial.map_err(failed)?.into_parts();
    let mut copies = FileCopies::beside(path, existing);
    let written = write_with(session, who, format, &mut file, Some(&mut copies)).await;
    let exported = written.map_err(|error| match error {
        ExportError::Write(error) => failed(error),
        error => error,
    })?;
    let synced = tokio::task::spawn_blocking(move || file.sync_all()).await;
    synced.map_err(io::Error::other).flatten().map_err(failed)?;
    copies.publish()?;
    let named = match existing {
        Existing::Keep => partial.persist_noclobber(path),
        Existing::Replace => partial.persist(path),
    };
    named.map_err(|error| failed(error.error))?;
    // Some platforms and network file systems cannot sync a folder.
    let _best_effort = File::open(folder).and_then(|folder| folder.sync_all());
    Ok(exported)
}

/// Returns the folder for the files of the export at `path`. It exists only if there are any.
pub fn files_folder(path: &Path) -> PathBuf {
    path.with_added_extension("files")
}

/// Writes the conversation `who` to `out`, without its files. Nothing is marked as read.
///
/// # Errors
///
/// [`ExportError::Session`], [`ExportError::Write`] or [`ExportError::Changed`].
pub async fn write(
    session: &Session,
    who: &str,
    format: Format,
    out: &mut (dyn Write + Send),
) -> Result<Exported, ExportError> {
    write_with(session, who, format, out, None).await
}

async fn write_with(
    session: &Session,
    who: &str,
    format: Format,
    out: &mut (dyn Write + Send),
    mut copies: Option<&mut FileCopies>,
) -> Result<Exported, ExportError> {
    let request = Request::Conversation { who: who.to_owned() };
    let Response::Conversation { conversation } = session.request(request).await? else {
        return Err(SessionError::from(ClientError::Answer).into());
    };
    let mut out = BufWriter::new(out);
    let mut put = |text: String| out.write_all(text.as_bytes()).map_err(ExportError::Write);
    let document = Document::new(format, &conversation);
    let mut exported = Exported::default();
    put(document.start())?;
    let mut pages = Pages::new(session, &conversation.identity);
    while let Some(page) = pages.next().await? {
        for mut item in page {
            if disappears(&item) {
                exported.omitted += 1;
                continue;
            }
            if let Some(quote) = &mut item.reply_to {
                hide_if_disappearing(session, quote).await?;
            }
            let copy = match (&item.file, &mut copies) {
                (Some(file), Some(copies)) => copies.copy(session, (&item, file)).await?,
                _ => None,
            };
            exported.files += u64::from(copy.is_some());
            exported.files_missing += u64::from(item.file.is_some() && copy.is_none());
            let placeholder = match &item.view().call {
                Some(row) => Some(crate::views::call_line(row)),
                None => item.view().placeholder.as_ref().map(crate::views::english),
            };
            let mut entry = Entry::new(crate::time_format::with_offset(item.message.sent_at), item);
            (entry.placeholder, entry.copy) = (placeholder, copy);
            put(document.item(&entry, exported.messages))?;
            exported.messages += 1;
        }
    }
    put(document.end(exported.omitted))?;
    out.flush().map_err(ExportError::Write)?;
    Ok(exported)
}

/// Reduces a quote to its id if its target disappears, or has just done so.
async fn hide_if_disappearing(session: &Session, quote: &mut Quote) -> Result<(), SessionError> {
    if quote.row.is_some()
        && find_item(session, &quote.message_id).await?.is_none_or(|target| disappears(&target))
    {
        hide_quote(quote);
    }
    Ok(())
}
