//! Sends and forwards files.

use std::path::Path;
use std::sync::Arc;
use std::time::Duration;

use tortalk_api::protocol::{ErrorKind, FileLimits, FileMedia, RequestError, Response};
use tortalk_engine::files::{
    FileInput, LocatedFile, Recipient, Support, complete_manifest, draft_manifest, location_edits,
};
use tortalk_files::{FileKey, Layout, Manifest, Role};
use tortalk_mesh::NOTE_TO_SELF;
use tortalk_model::IdentityKey;
use tortalk_model::limits::files::{CAPTION_BYTES_MAX, FILE_BYTES_MAX};
use tortalk_net::blobs::BlobError;
use tortalk_profile::entropy::OsEntropy;
use tortalk_records::Attachment;
use zeroize::Zeroizing;

use super::{CancelOnDrop, Requests, absolute, failed};
use crate::context::lock;
use crate::disk::{self, Content, Import, Source};

/// A larger file is sent from where it is, instead of being copied into the profile.
const COPIED_BYTES_MAX: u64 = 64 * 1024 * 1024;
/// How long `file_limits` waits for the recipient's relays.
const LIMITS_TIMEOUT: Duration = Duration::from_secs(8);

/// The origin of a file to send.
pub(super) enum Origin {
    Path(String),
    Staged(Zeroizing<Vec<u8>>),
}

/// The fields of `send_file` that describe the message.
pub(super) struct Description {
    pub(super) name: Option<String>,
    pub(super) caption: String,
    pub(super) reply_to: Option<String>,
    pub(super) media: FileMedia,
}

/// Content with its size, and the path at which it can be read again later.
struct Opened {
    source: Source,
    size: u64,
    path: Option<String>,
}

impl Requests {
    pub(super) async fn send(
        &self,
        who: String,
        origin: Origin,
        description: Description,
    ) -> Result<Response, RequestError> {
        let Description { name, caption, reply_to, media } = description;
        let recipient = self.recipient(who, reply_to).await?.expecting_timer(media.timer_s)?;
        let is_named = name.is_some();
        let name = match (&name, &origin) {
            (Some(name), _) | (None, Origin::Path(name)) => name,
            (None, Origin::Staged(_)) => "",
        };
        let FileMedia { remove_location, folder, with_hidden, .. } = media;
        let mut draft = draft_manifest(name, caption, media)?;
        let mut opened = match origin {
            Origin::Staged(bytes) => {
                let size = bytes.len() as u64;
                Opened { source: Source::Content(Content::Memory(bytes)), size, path: None }
            }
            Origin::Path(path) if folder => {
                let cancel = CancelOnDrop::default();
                let is_cancelled = Arc::clone(&cancel.0);
                let pack = move || open_folder(&path, with_hidden, &is_cancelled);
                let (name, opened) = self.context.blocking(pack).await?;
                if !is_named {
                    draft.name = tortalk_files::name::sanitize(&name);
                }
                opened
            }
            Origin::Path(path) => self.context.blocking(move || open_source(path)).await?,
        };
        if remove_location {
            opened = self.context.blocking(move || without_location(opened)).await?;
        }
        self.import_and_send(recipient, opened, draft).await
    }

    pub(super) async fn forward(
        &self,
        who: String,
        (file, draft): (LocatedFile, Manifest),
    ) -> Result<Response, RequestError> {
        let recipient = self.recipient(who, None).await?;
        let size = file.manifest.contents.layout().size();
        let path = file.record.as_ref().and_then(|record| record.path.clone());
        let source = Source::Content(self.open(file).await?);
        self.import_and_send(recipient, Opened { source, size, path }, draft).await
    }

    pub(super) async fn limits(&self, who: String) -> Result<Response, RequestError> {
        let Recipient { party, route, inline_bytes, .. } = self.recipient(who, None).await?;
        let mut limits = FileLimits::default();
        (limits.max_bytes, limits.inline_bytes) = (FILE_BYTES_MAX, inline_bytes);
        limits.caption_bytes = CAPTION_BYTES_MAX as u64;
        limits.copied_bytes = copied_bytes_max(party);
        limits.old_version = route.support == Support::OldVersion;
        limits.linked = route.links(party).next().is_some() || party == NOTE_TO_SELF;
        if !limits.linked && route.mailbox.is_some() {
            let mut asking = tokio::task::JoinSet::new();
            for relay in route.their_relays {
                let blobs = self.context.blobs.get().cloned();
                let ask = async move { blobs.ok_or(BlobError::NotAllowed)?.limits(&relay).await };
                asking.spawn(async { tokio::time::timeout(LIMITS_TIMEOUT, ask).await.ok()?.ok() });
            }
            let answers = asking.join_all().await;
            let pieces = answers.iter().flatten().flatten().map(|limits| limits.blob_pieces).max();
            let none = answers.iter().all(Option::is_some).then_some(0);
            limits.relay_bytes = pieces.map(Layout::size_max).or(none);
        }
        Ok(Response::FileLimits(limits))
    }

    async fn recipient(
        &self,
        who: String,
        reply_to: Option<String>,
    ) -> Result<Recipient, RequestError> {
        self.context.look_up(|reply| FileInput::Recipient { who, reply_to, reply }).await
    }

    async fn import_and_send(
        &self,
        recipient: Recipient,
        Opened { source, size, path }: Opened,
        mut manifest: Manifest,
    ) -> Result<Response, RequestError> {
        let context = &self.context;
        let layout = layout_of(size)?;
        let is_inline =
            recipient.takes_inline(size, &mut lock(&context.inline_budget), context.clock.mono());
        let mut record = Attachment::generate(Role::Sender, layout, is_inline, &mut OsEntropy);
        record.path =
            path.filter(|_| copied_bytes_max(recipient.party).is_some_and(|limit| size > limit));

        let _turn = self.disk_turns.acquire().await;
        let (cancel, folder, name) = (CancelOnDrop::default(), context.folder.clone(), record.name);
        let importing = context.blocking({
            let (is_cancelled, folder, record) =
                (Arc::clone(&cancel.0), folder.clone(), record.clone());
            move || {
                let import =
                    Import { source: &source, record: &record, is_cancelled: &is_cancelled };
                import
                    .run(&folder, FileKey::generate(&mut OsEntropy))
                    .inspect_err(|_| folder.erase(name))
            }
        });
        let contents = importing.await.map_err(|error| failed("the file was not sent", &error))?;
        complete_manifest(&mut manifest, contents);
        manifest.reply_to = recipient.reply_to;
        let file = Box::new((manifest, record));
        let send = |answer| FileInput::SendTo(Box::new(recipient), file, answer);
        let sent = context.request(send).await;
        // Without an answer the message may be stored. The next start removes the file otherwise.
        if sent.as_ref().is_err_and(|error| error.kind != ErrorKind::Stopping) {
            context.blocking(move || folder.erase(name)).await;
        }
        sent
    }
}

/// Returns the largest file that is copied. Note to self has no limit, because no recipient gets a
/// copy that outlives the original.
fn copied_bytes_max(party: IdentityKey) -> Option<u64> {
    (party != NOTE_TO_SELF).then_some(COPIED_BYTES_MAX)
}

/// An edited file differs from its original, so it is copied into the profile whatever its size.
fn without_location(opened: Opened) -> Result<Opened, RequestError> {
    let found = location_edits(opened.source.find_location(opened.size))?;
    if !found.has_location() {
        return Ok(opened);
    }
    Ok(Opened { source: Source::Blanked(Box::new(opened.source), found), path: None, ..opened })
}

fn layout_of(size: u64) -> Result<Layout, RequestError> {
    Layout::new(size).map_err(|_| {
        let message = format!("the file has {size} bytes, and the limit is 64 GiB");
        RequestError::new(ErrorKind::FileTooLarge, message)
    })
}

/// Returns the archive with its name. It is copied into the profile whatever its size.
fn open_folder(
    path: &str,
    with_hidden: bool,
    is_cancelled: &std::sync::atomic::AtomicBool,
) -> Result<(String, Opened), RequestError> {
    let refused = |error: std::io::Error| failed(&format!("cannot send {path}"), &error);
    let listing = disk::FolderListing::read(Path::new(absolute("path", path)?), with_hidden)
        .map_err(refused)?;
    layout_of(listing.size())?;
    let (name, archive) = (listing.name.clone(), listing.pack(is_cancelled).map_err(refused)?);
    Ok((name, Opened { size: archive.size(), source: Source::Folder(archive), path: None }))
}

fn open_source(path: String) -> Result<Opened, RequestError> {
    let opened = disk::open_regular(Path::new(absolute("path", &path)?));
    let sized = opened.and_then(|file| Ok((file.metadata()?.len(), file)));
    let (size, file) = sized.map_err(|error| failed(&format!("cannot read {path}"), &error))?;
    Ok(Opened { source: Source::File(file), size, path: Some(path) })
}
