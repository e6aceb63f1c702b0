//! `tortalk files save`

use std::cell::Cell;
use std::io::Write as _;
use std::path::{Path, PathBuf};
use std::time::{Duration, Instant};

use serde_json::json;
use tortalk_client::files::{self, FileError};
use tortalk_client::session::{Reach, Session};
use tortalk_client::strings;
use tortalk_node::control::protocol::{
    FileKind, FileLine, FileState, FileWait, Request, TimelineItem,
};

use super::{latest, resolve};
use crate::args::Save;
use crate::commands::{counted, direct};
use crate::context::{Attempt, Context};
use crate::exit::{Exit, Failure};
use crate::items::{self, short_id};
use crate::lines::retry_hint;
use crate::output::{Output, warn};
use crate::text;
use crate::transfer_bar::{REDRAW_INTERVAL, TransferBar};

/// How long each further file is looked at once the wait is over.
const STALLED_INTERVAL: Duration = Duration::from_millis(5);

pub(super) async fn save(context: &Context, args: &Save) -> Result<(), Failure> {
    let folder = args.to.clone().or_else(files::download_folder).ok_or_else(|| {
        Failure::new(Exit::Usage, "cannot determine the download folder: specify one with --to DIR")
    })?;
    let work = async |session: &Session, reach| {
        let (chosen, left_out) = choose(session, args).await?;
        if args.preview {
            for item in &chosen {
                save_preview(session, context.out, &folder, item).await?;
            }
            return Ok(Attempt::Complete(()));
        }
        if reach == Reach::Profile && chosen.iter().any(needs_download) {
            return Ok(Attempt::Partial(()));
        }
        if left_out > 0 {
            warn(&format!("left out {} (disappearing or unavailable)", counted(left_out, "file")));
        }
        if chosen.is_empty() && !context.out.is_json() {
            context.out.line("No files to save")?;
        }
        let saver = Saver {
            session,
            out: context.out,
            folder: &folder,
            is_dated: args.dated,
            wait: Duration::from_secs(args.wait),
            moved_at: Cell::new(Instant::now()),
        };
        saver.save_all(&chosen).await.map(Attempt::Complete)
    };
    context.with_network_if_needed(work).await
}

async fn save_preview(
    session: &Session,
    out: Output,
    folder: &Path,
    item: &TimelineItem,
) -> Result<(), Failure> {
    let id = &item.message.message_id;
    let bytes = files::read_preview(session, id).await?;
    let ending = match tortalk_media::sniff(&bytes) {
        Some(tortalk_media::Format::Jpeg) => "jpg",
        Some(tortalk_media::Format::Png) => "png",
        _ => return Err(Failure::new(Exit::Usage, "this file has no preview: omit --preview")),
    };
    let mut path = folder.join(format!("preview-{id:.8}.{ending}"));
    for number in 1_u32.. {
        if path.symlink_metadata().is_err() {
            break;
        }
        path = folder.join(format!("preview-{id:.8} ({number}).{ending}"));
    }
    let mut options = std::fs::File::options();
    #[cfg(unix)]
    std::os::unix::fs::OpenOptionsExt::mode(&mut options, 0o600);
    std::fs::create_dir_all(folder)
        .and_then(|()| options.write(true).create_new(true).open(&path)?.write_all(&bytes))
        .map_err(|error| {
            Failure::environment(format!("cannot write {}: {error}", path.display()))
        })?;
    items::start_timer(session, item).await?;
    let path = path.display().to_string();
    if out.is_json() {
        out.object(&serde_json::json!({ "message_id": id, "path": path }))
    } else {
        out.line(&format!("Saved {}", text::one_line(&path)))
    }
}

/// Returns the files to save, and the number of those that `--all` leaves out.
async fn choose(session: &Session, args: &Save) -> Result<(Vec<TimelineItem>, u64), Failure> {
    use FileState::{Available, Paused, Transferring, Waiting};
    if args.all.is_none() {
        return Ok((resolve(session, &args.ids).await?, 0));
    }
    let mut all = latest(session, args.all.clone(), usize::MAX).await?;
    let count = all.len();
    all.retain(|item| {
        let Some(file) = item.file.as_ref().filter(|_| !items::disappears(item)) else {
            return false;
        };
        let is_offered = matches!(file.state, Available | Waiting | Transferring | Paused);
        file.readable || files::is_download(item) && is_offered
    });
    let left_out = (count - all.len()) as u64;
    Ok((all, left_out))
}

fn needs_download(item: &TimelineItem) -> bool {
    files::is_download(item)
        && item.file.as_ref().is_some_and(|file| !file.readable || files::is_displaced(file))
}

struct Saver<'a> {
    session: &'a Session,
    out: Output,
    folder: &'a Path,
    is_dated: bool,
    wait: Duration,
    /// Shared by all files, so that an absent sender costs one wait.
    moved_at: Cell<Instant>,
}

impl Saver<'_> {
    async fn save_all(&self, chosen: &[TimelineItem]) -> Result<(), Failure> {
        if let [only] = chosen {
            return self.save_one(only, "").await;
        }
        if !chosen.is_empty() {
            self.start_downloads(chosen).await?;
        }
        let (mut failed, mut last_failure) = (0, None);
        for (index, item) in chosen.iter().enumerate() {
            match self.save_one(item, &format!(" ({} of {})", index + 1, chosen.len())).await {
                Ok(()) => {}
                Err(failure) if failure.line.is_empty() => return Err(failure),
                Err(failure) => {
                    warn(&format!("{}: {}", short_id(&item.message.message_id), failure.line));
                    (failed, last_failure) = (failed + 1, Some(failure));
                }
            }
        }
        let Some(failure) = last_failure else { return Ok(()) };
        let line = format!("could not save {failed} of {}", counted(chosen.len() as u64, "file"));
        Err(Failure { line, ..failure })
    }

    /// Lets the downloads overlap. A refusal recurs when that file is saved, and is reported then.
    async fn start_downloads(&self, chosen: &[TimelineItem]) -> Result<(), Failure> {
        let to = (!self.is_dated).then_some(files::prepare_folder(self.folder)?);
        for item in chosen.iter().filter(|item| needs_download(item)) {
            let (id, to) = (item.message.message_id.clone(), to.clone());
            let _reported_later = self.session.request(Request::StartFile { id, to }).await;
        }
        self.moved_at.set(Instant::now());
        Ok(())
    }

    async fn save_one(&self, item: &TimelineItem, position: &str) -> Result<(), Failure> {
        let path = self.fetch(item, position).await?;
        // The saved copy shows the content, so the message counts as read.
        items::start_timer(self.session, item).await?;
        let path = path.display().to_string();
        if self.out.is_json() {
            return self
                .out
                .object(&json!({ "message_id": item.message.message_id, "path": path }));
        }
        self.out.line(&format!("Saved {}", text::one_line(&path)))
    }

    async fn fetch(&self, item: &TimelineItem, position: &str) -> Result<PathBuf, Failure> {
        let file = item.file.as_deref().ok_or(FileError::NoFile)?;
        let label = format!("{}{position}", file.name);
        let (mut bar, mut done) = (TransferBar::new(self.out), file.done);
        let (updates, latest) = tokio::sync::watch::channel(None::<FileLine>);
        let progress = |file: &FileLine| {
            if std::mem::replace(&mut done, file.done) != file.done || file.readable {
                self.moved_at.set(Instant::now());
            }
            updates.send_replace(Some(file.clone()));
        };
        let supervise = async {
            loop {
                tokio::time::sleep(REDRAW_INTERVAL.min(self.time_left() + STALLED_INTERVAL)).await;
                let Some(file) = latest.borrow().clone().filter(|file| !file.readable) else {
                    bar.show_status(&format!("Saving {label}"));
                    continue;
                };
                let state = match file.waiting_for {
                    Some(FileWait::Relay) if item.author.is_some() => {
                        "waiting: the author's relay is not available".to_owned()
                    }
                    Some(FileWait::Contact) if item.author.is_some() => {
                        "you are not in this group".to_owned()
                    }
                    _ => strings::files::state(&file, "in", &item.view().author.name),
                };
                if file.waiting_for == Some(FileWait::Turn) {
                    self.moved_at.set(Instant::now());
                } else if self.time_left().is_zero() {
                    let mut failure = self.stalled(&state);
                    failure.line += &self.remedies(item, &file).await;
                    break failure;
                }
                match file.state {
                    FileState::Waiting => bar.show_status(&format!("{label}: {state}")),
                    _ => bar.show(&label, (file.done, file.size), file.bytes_per_s),
                }
            }
        };
        let saving = async {
            let (session, id) = (self.session, &item.message.message_id);
            match self.is_dated {
                true => files::save_dated(session, id, self.folder, progress).await,
                false => files::save(session, id, self.folder, progress).await,
            }
        };
        tokio::select! {
            saved = saving => Ok(saved?),
            failure = supervise => Err(failure),
        }
    }

    /// Returns the clauses that name other ways to the content of a stalled download.
    async fn remedies(&self, item: &TimelineItem, file: &FileLine) -> String {
        let mut clauses = String::new();
        if file.has_preview && matches!(file.kind, FileKind::Picture | FileKind::Animation) {
            clauses += "; add --preview to save the smaller picture that came with the message";
        }
        // The sender includes a large preview only if it has no route that could arrange a link.
        if !file.large_preview {
            clauses.extend(direct::remedy_clause(self.session, &item.message.identity, file).await);
        }
        let lacks_route = files::may_need_link(file)
            || matches!(file.waiting_for, Some(FileWait::Relay | FileWait::Member));
        if lacks_route && !file.sent_elsewhere {
            clauses += "; a USB stick can bring the file: the sender and then you run `tortalk \
                        bundle FOLDER`";
        }
        clauses
    }

    fn time_left(&self) -> Duration {
        self.wait.saturating_sub(self.moved_at.get().elapsed())
    }

    fn stalled(&self, state: &str) -> Failure {
        let (wait, hint) = (self.wait.as_secs(), retry_hint(self.session.is_running()));
        let line = format!(
            "not downloaded after {wait} s without progress ({state}): {hint}; repeat this command \
             to save it"
        );
        Failure::new(Exit::NotDelivered, line)
    }
}
