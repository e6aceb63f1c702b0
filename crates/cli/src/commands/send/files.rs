//! `tortalk send --file` and `--folder`

use std::path::{Path, PathBuf};
use std::time::Duration;

use tortalk_client::files::{self, Album, FileError, Obstacle, Outgoing};
use tortalk_client::session::Session;
use tortalk_client::strings::files::size;
use tortalk_media::Worker;
use tortalk_node::control::protocol::{ErrorKind, FileLimits, Request, RequestError, Response};

use super::reach_for;
use super::transfers::{self, Transfer};
use crate::args::Send;
use crate::commands::{counted, text_argument};
use crate::context::Context;
use crate::exit::{Exit, Failure};
use crate::items;
use crate::output::warn;
use crate::transfer_bar::TransferBar;

/// The wait for the limits of the recipient's relays. A slower answer shows in the file's state.
const LIMITS_TIMEOUT: Duration = Duration::from_secs(3);
/// The most paths in a warning.
const NAMED_MAX: usize = 5;
const SKIPPED: &str = "left out links and special files";

pub(super) async fn send(context: &Context, args: Send) -> Result<(), Failure> {
    let caption = text_argument(&args.text)?;
    let mut sources = collect(&args.attach.files)?;
    for path in &args.attach.folders {
        sources.push((path.clone(), archive(path, args.attach.hidden)?));
    }
    let (out, wait) = (context.out, args.wait.seconds);
    let work = async |session: &Session| {
        crate::groups::catch_up(session, &args.who, wait).await?;
        crate::groups::state_facts(session, out, &args.who).await?;
        let conversation = items::conversation(session, &args.who).await?;
        let mut queue = Queue {
            session,
            args: &args,
            caption: &caption,
            name: &conversation.name,
            limits: limits(session, &args.who).await?,
            worker: Worker::new(),
            bar: TransferBar::new(out),
            warned: Vec::new(),
            queued: Vec::new(),
        };
        let unsent = queue.send_all(&sources).await;
        let Queue { mut bar, queued, .. } = queue;
        bar.clear();
        if queued.is_empty() {
            return unsent;
        }
        let followed = transfers::follow(session, out, &conversation, queued, wait).await;
        match (unsent, followed) {
            (Err(unsent), Err(undelivered)) if !undelivered.line.is_empty() => {
                warn(&undelivered.line);
                Err(unsent)
            }
            (unsent, followed) => unsent.and(followed),
        }
    };
    context.with_node(reach_for(&args.who, wait), work).await
}

/// Lists and opens all files first, so that a mistyped path sends nothing.
fn collect(paths: &[PathBuf]) -> Result<Vec<(PathBuf, Outgoing)>, Failure> {
    let mut sources = Vec::new();
    for path in paths {
        let found = files::expand(path)?;
        warn_of(SKIPPED, &found.skipped);
        let root = std::path::absolute(path).unwrap_or_default();
        let is_hidden = |file: &&PathBuf| {
            let mut names = file.strip_prefix(&root).into_iter().flatten();
            names.any(|name| tortalk_node::is_hidden(&name.to_string_lossy()))
        };
        let hidden = Vec::from_iter(found.files.iter().filter(is_hidden));
        warn_of("sending hidden files, which --folder would leave out", &hidden);
        if found.files.is_empty() {
            let line = format!("{}: the folder holds no files: check the path", path.display());
            return Err(Failure::new(Exit::Data, line));
        }
        for path in found.files {
            let file = Outgoing::file(&path)?;
            sources.push((path, file));
        }
    }
    Ok(sources)
}

fn archive(path: &Path, with_hidden: bool) -> Result<Outgoing, Failure> {
    let (archive, listing) = Outgoing::folder(path, with_hidden)?;
    warn_of(SKIPPED, &listing.skipped);
    if !with_hidden {
        warn_of("left out hidden files, which --hidden includes", &listing.hidden);
    }
    if listing.files().next().is_none() {
        let line = format!("{}: the folder holds no files to send: check the path", path.display());
        return Err(Failure::new(Exit::Data, line));
    }
    let located = listing
        .files()
        .filter(|file| files::find_location(file).is_ok_and(|found| found.has_location()));
    warn_of("sending files with their location data", &Vec::from_iter(located));
    Ok(archive)
}

fn warn_of(finding: &str, paths: &[impl AsRef<Path>]) {
    let (named, rest) = paths.split_at(paths.len().min(NAMED_MAX));
    let names = Vec::from_iter(named.iter().map(|path| path.as_ref().to_string_lossy())).join(", ");
    match rest.len() {
        _ if named.is_empty() => {}
        0 => warn(&format!("{finding}: {names}")),
        more => warn(&format!("{finding}: {names} and {more} more")),
    }
}

async fn limits(session: &Session, who: &str) -> Result<Option<FileLimits>, Failure> {
    let asking = items::request(session, Request::FileLimits { who: who.to_owned() });
    match tokio::time::timeout(LIMITS_TIMEOUT, asking).await.ok().transpose()? {
        Some(Response::FileLimits(limits)) => Ok(Some(limits)),
        Some(_) => Err(Failure::unexpected_response()),
        None => Ok(None),
    }
}

/// Hands files to the node one by one, which keeps their order and one picture in memory.
struct Queue<'a> {
    session: &'a Session,
    args: &'a Send,
    caption: &'a str,
    /// The recipient's name.
    name: &'a str,
    limits: Option<FileLimits>,
    worker: Worker,
    bar: TransferBar,
    warned: Vec<Obstacle>,
    queued: Vec<Transfer>,
}

impl Queue<'_> {
    /// Skips a file that cannot be prepared, and stops when the node refuses one.
    async fn send_all(&mut self, sources: &[(PathBuf, Outgoing)]) -> Result<(), Failure> {
        sources.iter().try_for_each(|(path, file)| self.refuse_if_too_large(path, file))?;
        let mut last_failure = None;
        let album = (sources.len() > 1).then(Album::random);
        for (index, (path, file)) in sources.iter().enumerate() {
            let position = match sources.len() {
                1 => String::new(),
                count => format!(" ({} of {count})", index + 1),
            };
            self.bar.show_status(&format!("Reading {}{position}", file.name()));
            let (failure, is_fatal) =
                match self.prepare(path, file).map(|file| self.present(file, album)) {
                    Err(failure) => (failure, false),
                    Ok(file) => match self.send_one(path, &file).await {
                        Ok(()) => continue,
                        Err(failure) => (failure, true),
                    },
                };
            if sources.len() == 1 || is_fatal && index == 0 {
                return Err(failure);
            }
            self.warn(&failure.line);
            last_failure = Some(failure);
            if is_fatal {
                break;
            }
        }
        let Some(failure) = last_failure else { return Ok(()) };
        let (unsent, all) = (sources.len() - self.queued.len(), sources.len() as u64);
        Err(Failure {
            line: format!("could not send {unsent} of {}", counted(all, "file")),
            ..failure
        })
    }

    fn refuse_if_too_large(&self, path: &Path, file: &Outgoing) -> Result<(), Failure> {
        let Some(Obstacle::TooLarge { limit }) = self.obstacle(file) else { return Ok(()) };
        let (path, limit) = (path.display(), size(limit));
        let line = format!("{path}: larger than the limit of {limit}: split it");
        Err(RequestError::new(ErrorKind::FileTooLarge, line).into())
    }

    fn prepare(&mut self, path: &Path, file: &Outgoing) -> Result<Outgoing, Failure> {
        if path.is_dir() {
            return Ok(file.clone());
        }
        let (worker, shown) = (&self.worker, path.display());
        if !self.args.attach.as_file && files::is_picture(path) {
            let prepared = tokio::task::block_in_place(|| Outgoing::picture_file(worker, path));
            return prepared.map_err(|error| match error {
                FileError::Picture(error) => {
                    let line = format!(
                        "{shown}: {error}: add --as-file to send it unchanged, with its metadata"
                    );
                    Failure::new(Exit::Data, line)
                }
                error => error.into(),
            });
        }
        let found = tokio::task::block_in_place(|| files::find_location(path));
        if self.args.attach.remove_location {
            if !found?.is_removable() {
                let line = format!(
                    "{shown} may contain location data that cannot be removed: omit \
                     --remove-location to send it unchanged"
                );
                return Err(RequestError::new(ErrorKind::LocationRemains, line).into());
            }
            return Ok(tokio::task::block_in_place(|| Outgoing::file_without_location(path))?);
        }
        let is_removable = found.as_ref().is_ok_and(|found| found.is_removable());
        if let Some(line) =
            location_warning(&shown.to_string(), &found.map(|found| found.has_location()))
        {
            let remedy =
                if is_removable { ": --remove-location sends a file without it" } else { "" };
            self.warn(&format!("{line}{remedy}"));
        }
        Ok(file.clone())
    }

    fn present(&self, file: Outgoing, album: Option<Album>) -> Outgoing {
        let file = tokio::task::block_in_place(|| file.with_poster(&self.worker));
        album.into_iter().fold(file, Outgoing::in_album)
    }

    async fn send_one(&mut self, path: &Path, file: &Outgoing) -> Result<(), Failure> {
        if let Some(obstacle) = self.obstacle(file).filter(|new| !self.warned.contains(new)) {
            self.warned.push(obstacle);
            self.warn(&match crate::groups::is_selector(&self.args.who) {
                true => format!(
                    "no relay of yours takes {}, so it needs a connection to a member or a stick",
                    file.name()
                ),
                false => explain(obstacle, file.name(), self.name),
            });
        }
        let is_first = self.queued.is_empty();
        let caption = if is_first { self.caption } else { "" };
        let reply_to = self.args.reply_to.as_deref().filter(|_| is_first);
        let queued = files::send(self.session, &self.args.who, file, caption, reply_to).await?;
        self.queued.push(Transfer::new(queued.message_id, Some(path)));
        Ok(())
    }

    fn obstacle(&self, file: &Outgoing) -> Option<Obstacle> {
        // A node that has just started has no link yet. If none comes, the file's state says so.
        let awaits_link = !self.session.is_running() && self.args.wait.seconds > 0;
        files::obstacle(self.limits.as_ref()?, file.size())
            .filter(|obstacle| *obstacle != Obstacle::NoRelay || !awaits_link)
    }

    fn warn(&mut self, line: &str) {
        self.bar.clear();
        warn(line);
    }
}

fn explain(obstacle: Obstacle, file: &str, name: &str) -> String {
    match obstacle {
        Obstacle::OldVersion => {
            format!("{name} uses an older version of torTalk, and gets files only after updating")
        }
        Obstacle::RelayLimit { limit } => format!(
            "{name}'s relay accepts files up to {}, so {file} needs a live connection or a stick",
            size(limit)
        ),
        _ => format!(
            "{name} has no relay that stores files, so {file} needs a live connection or a stick"
        ),
    }
}

/// Returns the warning for the result of searching a file for coordinates.
pub(super) fn location_warning(name: &str, found: &Result<bool, FileError>) -> Option<String> {
    match found {
        Ok(false) => None,
        Ok(true) => Some(format!("{name} contains location data, which is sent with it")),
        Err(_) => Some(format!("{name} could not be checked for location data")),
    }
}
