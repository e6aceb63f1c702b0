//! Searches files for location data before they are sent.

use std::io::{Read as _, Seek as _, SeekFrom};
use std::path::Path;

use tokio::sync::{mpsc, oneshot};
use tortalk_media::{LocationFindings, Worker};
use tortalk_node::control::protocol::Request;

use super::outgoing::open_regular;
use super::{FileError, file_of, read_part};
use crate::session::Session;

/// Searches a photo or video of any size. Blocks while it reads.
///
/// # Errors
/// Those of reading the file.
pub fn find_location(path: &Path) -> Result<LocationFindings, FileError> {
    let ((mut file, size), mut failure) = (open_regular(path)?, std::io::ErrorKind::Other.into());
    let found = LocationFindings::scan(size, &mut |at, len| {
        let mut bytes = vec![0; len];
        let read = file.seek(SeekFrom::Start(at)).and_then(|_| file.read_exact(&mut bytes));
        read.map(|()| bytes).map_err(|error| failure = error).ok()
    });
    found.ok_or_else(|| FileError::io(path)(failure))
}

/// Returns true if [`find_location`] finds anything. That needs no worker.
///
/// # Errors
/// Those of reading the file.
pub fn has_location(_worker: &Worker, path: &Path) -> Result<bool, FileError> {
    Ok(find_location(path)?.has_location())
}

/// Like [`has_location`], for the file of a message that is to be forwarded.
///
/// # Errors
/// [`FileError::Session`]
pub async fn message_has_location(
    session: &Session,
    _worker: &Worker,
    message_id: &str,
) -> Result<bool, FileError> {
    let size = file_of(session, Request::Item { id: message_id.to_owned() }).await?.size;
    let (ask, mut asked) = mpsc::channel::<(u64, oneshot::Sender<Vec<u8>>)>(1);
    let search = tokio::task::spawn_blocking(move || {
        // A part is longer than any read.
        let (mut start, mut part) = (0, Vec::new());
        LocationFindings::scan(size, &mut |at, len| {
            if at < start || at + len as u64 > start + part.len() as u64 {
                let (answer, answered) = oneshot::channel();
                ask.blocking_send((at, answer)).ok()?;
                (start, part) = (at, answered.blocking_recv().ok()?);
            }
            Some(part[(at - start) as usize..].get(..len)?.to_vec())
        })
    });
    while let Some((at, answer)) = asked.recv().await {
        let _ended = answer.send(read_part(session, message_id, at, false).await?);
    }
    let found = search.await.unwrap_or_else(|error| std::panic::resume_unwind(error.into_panic()));
    found.map(|found| found.has_location()).ok_or_else(FileError::unexpected_response)
}
