//! Lists, inspects and sends attachments.

use std::path::{Path, PathBuf};

use tortalk_client::files::{self, FileError, Outgoing};
use tortalk_media::Worker;
use tortalk_node::control::protocol::Request;
use tortalk_node::invite::Invite;

use super::queue::Unsent;
use super::{JobContext, decode, explain};
use crate::backend::abort_guard::AbortGuard;
use crate::backend::send_request;
use crate::notice_text::NoticeText;
use crate::state::files::{Attachment, Batch, FileEvent, Inspection, Source};
use crate::state::{BackendEvent, PersonId};

/// The number of files of one drop that are read for location data.
const INSPECTED_MAX: usize = 200;
/// The most pictures in a drop that is scanned for invites, and the size at which they are.
const SCANNED_MAX: usize = 4;
const SCAN_SIDE: u32 = 1600;

/// Reports the files at `paths` at once, and then what their content reveals.
pub(super) async fn add(job: JobContext, guard: AbortGuard, who: PersonId, paths: Vec<PathBuf>) {
    let listed = job.blocking(move |_| list(&paths)).await;
    let (items, error) = listed.unwrap_or_else(|error| (Vec::new(), Some(error)));
    let inspected: Vec<_> = items.iter().take(INSPECTED_MAX).cloned().collect();
    guard.finish(BackendEvent::File(FileEvent::Added(who.clone(), items, error)));
    let scans = inspected.len() <= SCANNED_MAX;
    for item in inspected {
        let Source::Path(path) = item.source else { continue };
        let inspect = move |worker: &Worker| Inspection {
            has_location: files::has_location(worker, &path).unwrap_or(false),
            invite: (scans && item.is_picture).then(|| find_invite(worker, &path)).flatten(),
        };
        if let Ok(found) = job.blocking(inspect).await
            && found != Inspection::default()
        {
            job.report(FileEvent::Inspected(who.clone(), item.key, found));
        }
    }
}

/// Sends the messages of a batch in order, until one fails or the batch is stopped.
pub(super) async fn send(job: &JobContext, mut unsent: Unsent) {
    while unsent.batch.remaining() > 0 && !unsent.is_stopped() {
        let sent = match unsent.batch.items.front().cloned() {
            Some(item) => send_one(job, &unsent, item).await,
            None => send_text(job, &unsent.batch).await.map_err(Some),
        };
        if let Err(error) = sent {
            // The composer then offers to send it as it is.
            if let (Some(NoticeText::Detailed("files-error-location", _)), Some(item)) =
                (&error, unsent.batch.items.front_mut())
            {
                item.inspection.has_location = true;
            }
            unsent.error = error;
            return;
        }
        unsent.batch.advance();
        job.report(FileEvent::Sent(unsent.batch.to.clone()));
    }
}

async fn send_text(job: &JobContext, batch: &Batch) -> Result<(), NoticeText> {
    files::check_timer(&job.session, &batch.to.selector(), batch.timer_s).await.map_err(explain)?;
    let text = batch.caption.clone();
    let request = match batch.reply_to.clone() {
        Some(id) => Request::Reply { id, text },
        None => Request::Send { to: batch.to.selector(), text },
    };
    send_request(&job.session, request).await?;
    Ok(())
}

/// Fails without a text if the batch has been stopped.
async fn send_one(
    job: &JobContext,
    unsent: &Unsent,
    item: Attachment,
) -> Result<(), Option<NoticeText>> {
    let batch = &unsent.batch;
    let (as_file, name) = (batch.as_files, item.name.clone());
    let is_pasted = matches!(item.source, Source::Pasted(_));
    let album = batch.album;
    let prepare = move |worker: &Worker| {
        let file = prepare(worker, &item, as_file)?.with_poster(worker);
        Ok(album.into_iter().fold(file, Outgoing::in_album))
    };
    let prepared = job.blocking(prepare).await?;
    let file = prepared.map_err(|error| match explain(error) {
        // There is no file that could be sent unchanged.
        NoticeText::Detailed("files-error-picture", detail) if is_pasted => {
            NoticeText::Detailed("files-error-pasted", detail)
        }
        NoticeText::Detailed(id @ "files-error-picture", detail) if !name.is_empty() => {
            NoticeText::Detailed(id, format!("{name}: {detail}"))
        }

        other => other,
    })?;
    if unsent.is_stopped() {
        return Err(None);
    }
    let file = file.expecting_timer(batch.timer_s);
    let (to, reply_to) = (batch.to.selector(), batch.reply_to.as_deref());
    let caption = if batch.caption.trim().is_empty() { "" } else { &batch.caption };
    files::send(&job.session, &to, &file, caption, reply_to).await.map_err(
        |error| match explain(error) {
            NoticeText::Message(id @ "files-error-location") => NoticeText::Detailed(id, name),
            other => other,
        },
    )?;
    Ok(())
}

fn prepare(worker: &Worker, item: &Attachment, as_file: bool) -> Result<Outgoing, FileError> {
    match &item.source {
        Source::Path(path) if item.is_picture && !as_file => Outgoing::picture_file(worker, path),
        Source::Path(path) if !as_file => Outgoing::file_without_location(path),
        Source::Path(path) => Outgoing::file(path),
        Source::Folder { path, with_hidden, .. } => Ok(Outgoing::folder(path, *with_hidden)?.0),
        Source::Pasted(pixels) => {
            let [width, height] =
                pixels.resolution().map(|side| u32::try_from(side).unwrap_or(u32::MAX));
            let rgba: Vec<u8> =
                pixels.pixels().iter().flat_map(|one| one.to_srgba_unmultiplied()).collect();
            worker
                .prepare_rgba(width, height, &rgba)
                .map(Outgoing::picture)
                .map_err(FileError::Picture)
        }
        Source::Voice(recording) => Ok(Outgoing::voice((**recording).clone())),
    }
}

/// Returns the files that can be sent, and the first reason why something else cannot.
fn list(paths: &[PathBuf]) -> (Vec<Attachment>, Option<NoticeText>) {
    let (mut items, mut first_error) = (Vec::new(), None);
    for path in paths {
        let listed =
            if path.is_dir() { list_folder(path, &mut first_error) } else { list_file(path) };
        match listed {
            Ok(item) => items.push(item),
            Err(error) => first_error = first_error.or(Some(error)),
        }
    }
    (items, first_error)
}

fn list_file(path: &Path) -> Result<Attachment, NoticeText> {
    let (file, source) = (Outgoing::file(path).map_err(explain)?, Source::Path(path.to_owned()));
    Ok(Attachment::new(file.name().to_owned(), file.size(), source, files::is_picture(path)))
}

fn list_folder(path: &Path, warning: &mut Option<NoticeText>) -> Result<Attachment, NoticeText> {
    let (_, visible) = Outgoing::folder(path, false).map_err(explain)?;
    if let Some(skipped) = visible.skipped.first() {
        warning.get_or_insert(NoticeText::detailed("files-error-skipped", skipped.display()));
    }
    let hidden = visible.hidden.first().and_then(|path| path.file_name());
    let hidden = hidden.map(|name| name.display().to_string());
    if hidden.is_none() && visible.files().next().is_none() {
        return Err(NoticeText::Message("files-error-empty-folder"));
    }
    // A fault among the hidden files matters only once they are sent.
    let whole = hidden.as_ref().and_then(|_| Outgoing::folder(path, true).ok());
    let size = visible.size();
    let sizes = [size, whole.map_or(size, |(whole, _)| whole.size())];
    let source = Source::Folder { path: path.to_owned(), hidden, with_hidden: false, sizes };
    Ok(Attachment::new(visible.name, size, source, false))
}

fn find_invite(worker: &Worker, path: &Path) -> Option<String> {
    worker.scan_codes(&decode::read_picture(path)?, SCAN_SIDE).ok()?.into_iter().find(|text| {
        Invite::find(text).is_ok() || tortalk_node::invite::GroupLink::find(text).is_ok()
    })
}
