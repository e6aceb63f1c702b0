//! The attachments that wait in a conversation's composer, and those that are being sent.

use std::path::PathBuf;
use std::sync::atomic::{AtomicBool, AtomicU64, Ordering};

use tortalk_client::files::Album;
use tortalk_node::control::protocol::{ErrorKind, FileLimits, Request, Response};

use super::{FileJob, FileTag, Recorded, Variant};
use crate::notice_text::NoticeText;
use crate::picture::{Pixels, Shared};
use crate::state::{Effect, PersonId, RequestFailure, RequestTag, State};

/// The most attachments that can wait in one conversation.
pub const ATTACHMENTS_MAX: usize = 10_000;
/// The most attachments and bytes of a batch that later texts wait for. More can take minutes.
const ORDERED_FILES_MAX: usize = 100;
const ORDERED_BYTES_MAX: u64 = 512 * 1024 * 1024;

/// One conversation's attachments.
#[derive(Debug, Default)]
pub struct Outbox {
    /// The attachments that wait for Send.
    pub items: Vec<Attachment>,
    /// True if pictures are sent unchanged.
    pub as_files: bool,
    /// The limits for the recipient, once the node has answered.
    pub limits: Option<FileLimits>,
    /// The number of drops and choices whose files are still being listed.
    pub adding: usize,
    /// The running batches, oldest first, without the messages that the node has stored.
    pub(super) batches: Vec<Batch>,
    /// True if one of them is too large for texts to wait for.
    is_slow: bool,
    returned: Returned,
}

/// The front of the composer that came back from earlier batches, while later ones still run. What
/// those return goes behind it, so that the order is kept.
#[derive(Debug, Default)]
struct Returned {
    items: usize,
    text: String,
}

/// A file, picture or recording that has not been sent.
#[derive(Debug, Clone, PartialEq)]
pub struct Attachment {
    /// Unique in this process.
    pub key: u64,
    /// The file's name; empty if the source is not a file.
    pub name: String,
    /// The size in bytes before any conversion; 0 for a pasted picture.
    pub size: u64,
    /// The content.
    pub source: Source,
    /// True if it can be sent as a picture.
    pub is_picture: bool,
    /// The findings about its content so far.
    pub inspection: Inspection,
}

/// The content of an attachment.
#[derive(Debug, Clone, PartialEq)]
pub enum Source {
    /// A file.
    Path(PathBuf),
    /// A folder, which is sent as one archive.
    Folder {
        /// Its path.
        path: PathBuf,
        /// The name of a hidden entry, if it has any.
        hidden: Option<String>,
        /// True if hidden entries are sent.
        with_hidden: bool,
        /// Its size without and with them.
        sizes: [u64; 2],
    },
    /// A picture from the clipboard, or from the editor.
    Pasted(Shared<Pixels>),
    /// A voice message.
    Voice(Recorded),
}

/// The findings about an attachment's content.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub struct Inspection {
    /// True if its metadata says where it was taken.
    pub has_location: bool,
    /// The invite in its QR code.
    pub invite: Option<String>,
}

/// Attachments that are sent together, or a text that waits for earlier ones.
#[derive(Debug, Clone, PartialEq)]
pub struct Batch {
    /// The recipient.
    pub to: PersonId,
    /// The attachments that have not been sent, in order.
    pub items: std::collections::VecDeque<Attachment>,
    /// True if pictures are sent unchanged.
    pub as_files: bool,
    /// The caption of the first one, or the text.
    pub caption: String,
    /// The message that the first one replies to.
    pub reply_to: Option<String>,
    /// The timer for disappearing messages under which it was sent, in seconds; 0 for none.
    pub timer_s: u32,
    /// The album of its pictures and videos, if it has several attachments.
    pub album: Option<Album>,
    /// Set to stop before the next attachment.
    pub is_cancelled: Shared<AtomicBool>,
}

/// An action on an [`Outbox`].
#[derive(Debug, Clone, PartialEq)]
pub enum OutboxAction {
    /// Attach files and folders.
    Add(Vec<PathBuf>),
    /// Attach a picture from the clipboard.
    Paste(Shared<Pixels>),
    /// Give the picture with this key its edited content, or its original one.
    Replace(u64, Source),
    /// Remove the attachment with this key.
    Remove(u64),
    /// Remove all attachments.
    Clear,
    /// Choose whether pictures are sent unchanged.
    SetAsFiles(bool),
    /// Choose whether the hidden files in the attached folders are sent.
    SetHidden(bool),
    /// Send all attachments, the first with this caption.
    Send(String),
    /// Stop sending, and take back the attachments that have not been sent.
    Stop,
}

impl Attachment {
    /// Describes new content.
    pub fn new(name: String, size: u64, source: Source, is_picture: bool) -> Self {
        static NEXT_KEY: AtomicU64 = AtomicU64::new(0);
        let key = NEXT_KEY.fetch_add(1, Ordering::Relaxed);
        Self { key, name, size, source, is_picture, inspection: Inspection::default() }
    }

    /// True if it is a picture file, which can be converted or sent unchanged.
    pub const fn is_convertible(&self) -> bool {
        self.is_picture && matches!(self.source, Source::Path(_))
    }
}

impl Batch {
    /// Returns the number of messages that have not been sent.
    pub fn remaining(&self) -> usize {
        self.items.len().max(usize::from(!self.caption.is_empty()))
    }

    /// Removes the message that has been sent.
    pub(crate) fn advance(&mut self) {
        self.items.pop_front();
        (self.caption, self.reply_to) = Default::default();
    }
}

impl Outbox {
    /// Returns the number of messages in batches that the node has not stored yet.
    pub fn sending(&self) -> usize {
        self.batches.iter().map(Batch::remaining).sum()
    }

    /// Stops its batches before their next message.
    pub(in crate::state) fn stop(&self) {
        self.batches.iter().for_each(|batch| batch.is_cancelled.store(true, Ordering::Relaxed));
    }

    /// Stops the batches of `other`, and becomes the place to which they return their rest.
    pub(super) fn take_over_batches(&mut self, other: &mut Self) {
        other.stop();
        self.batches.append(&mut other.batches);
    }

    /// Returns the files that lose at most their location.
    pub fn unchanged(&self) -> impl Iterator<Item = &Attachment> {
        let files = self.items.iter().filter(|item| matches!(item.source, Source::Path(_)));
        files.filter(|item| self.as_files || !item.is_picture)
    }

    /// Returns the attachments that the node would read from their paths instead of copying them.
    pub fn uncopied(&self) -> impl Iterator<Item = &Attachment> {
        let limit = self.limits.as_ref().and_then(|limits| limits.copied_bytes);
        let unedited =
            self.unchanged().filter(|item| self.as_files || !item.inspection.has_location);
        unedited.filter(move |item| limit.is_some_and(|limit| item.size > limit))
    }

    /// Returns an attachment that is over the size limit, with that limit.
    pub fn oversized(&self) -> Option<(&Attachment, u64)> {
        let limit = self.limits.as_ref()?.max_bytes;
        self.items.iter().find(|item| item.size > limit).map(|item| (item, limit))
    }
}

impl Drop for Outbox {
    /// Sending ends with its conversation or contact.
    fn drop(&mut self) {
        self.stop();
    }
}

impl State {
    pub(super) fn handle_outbox_action(
        &mut self,
        who: PersonId,
        action: OutboxAction,
    ) -> Vec<Effect> {
        // An edit hides the attachments.
        if matches!(action, OutboxAction::Add(_) | OutboxAction::Paste(_)) && self.is_editing(&who)
        {
            self.show_file_error(who, NoticeText::Message("files-error-editing"));
            return Vec::new();
        }
        if matches!(action, OutboxAction::Remove(_) | OutboxAction::Clear | OutboxAction::Send(_)) {
            self.stop_preview(&who);
        }
        let outbox = self.files.outboxes.entry(who.clone()).or_default();
        match action {
            OutboxAction::Add(paths) => {
                outbox.adding += 1;
                let limits = self.request_file_limits(&who);
                return [Effect::File(FileJob::Add(who, paths))]
                    .into_iter()
                    .chain(limits)
                    .collect();
            }
            OutboxAction::Paste(pixels) => {
                return self
                    .attach(&who, Attachment::new(String::new(), 0, Source::Pasted(pixels), true));
            }
            OutboxAction::Replace(key, source) => {
                if let Some(item) = outbox.items.iter_mut().find(|item| item.key == key) {
                    item.source = source;
                }
                let id = key.to_string();
                self.files.media.retain(|key| key.id != id);
            }
            OutboxAction::Remove(key) => outbox.items.retain(|item| item.key != key),
            OutboxAction::Clear => (outbox.items, outbox.adding) = Default::default(),
            OutboxAction::SetAsFiles(as_files) => outbox.as_files = as_files,
            OutboxAction::Send(caption) => {
                let (items, as_files) = (std::mem::take(&mut outbox.items), outbox.as_files);
                self.reset_if_empty(&who);
                self.set_draft(&who, String::new());
                let job = self.send_attachments(who, items, as_files, caption);
                return self.after_saving_notes(job);
            }
            OutboxAction::Stop => outbox.stop(),
            OutboxAction::SetHidden(is_on) => {
                for item in &mut outbox.items {
                    if let Source::Folder { with_hidden, sizes, .. } = &mut item.source {
                        (*with_hidden, item.size) = (is_on, sizes[usize::from(is_on)]);
                    }
                }
            }
        }
        self.reset_if_empty(&who);
        Vec::new()
    }

    fn is_editing(&self, who: &PersonId) -> bool {
        self.composing.get(who).is_some_and(|composing| composing.edit.is_some())
    }

    /// Adds an attachment that needs no listing.
    pub(super) fn attach(&mut self, who: &PersonId, item: Attachment) -> Vec<Effect> {
        self.files.outboxes.entry(who.clone()).or_default().items.push(item);
        self.request_file_limits(who).into_iter().collect()
    }

    /// Starts a batch, as a reply if the composer has one.
    pub(super) fn send_attachments(
        &mut self,
        to: PersonId,
        items: Vec<Attachment>,
        as_files: bool,
        caption: String,
    ) -> Effect {
        let reply = self.composing.get_mut(&to).and_then(|composing| composing.reply.take());
        let timer_s = self.person(&to).map_or(0, |person| person.chat.timer_s);
        let is_cancelled = Shared::new(AtomicBool::new(false));
        let outbox = self.files.outboxes.entry(to.clone()).or_default();
        let bytes = items.iter().map(|item| item.size).fold(0, u64::saturating_add);
        outbox.is_slow |= items.len() > ORDERED_FILES_MAX || bytes > ORDERED_BYTES_MAX;
        let album = (items.len() > 1).then(Album::random);
        let (items, reply_to) = (items.into(), reply.map(|reply| reply.message_id));
        let batch = Batch { to, items, as_files, caption, reply_to, timer_s, album, is_cancelled };
        outbox.batches.push(batch.clone());
        self.record_replies();
        Effect::File(FileJob::Send(batch))
    }

    /// Sends the composer's text, behind any attachments that it would otherwise overtake.
    pub(in crate::state) fn send_in_order(&mut self, to: PersonId, text: String) -> Effect {
        let outboxes = &self.files.outboxes;
        // The batches of all chats share one queue.
        if outboxes.get(&to).is_some_and(|outbox| outbox.sending() > 0)
            && outboxes.values().all(|outbox| !outbox.is_slow)
        {
            self.send_attachments(to, Vec::new(), false, text)
        } else {
            self.send_draft(to, text)
        }
    }

    /// Leaves the running batches to the backend, which keeps their rest when it locks the profile.
    pub(in crate::state) fn release_batches(&mut self) {
        self.files.outboxes.values_mut().for_each(|outbox| outbox.batches.clear());
    }

    /// Requests the limits for a conversation that has attachments.
    pub(in crate::state) fn request_file_limits(&self, who: &PersonId) -> Option<Effect> {
        let outbox = self.files.outboxes.get(who)?;
        (outbox.adding > 0 || !outbox.items.is_empty()).then(|| {
            let request = Request::FileLimits { who: who.selector() };
            Effect::Request(request, RequestTag::File(FileTag::Limits(who.clone())))
        })
    }

    pub(super) fn on_file_limits(
        &mut self,
        who: PersonId,
        outcome: Result<Response, RequestFailure>,
    ) {
        match (self.files.outboxes.get_mut(&who), outcome) {
            (Some(outbox), Ok(Response::FileLimits(limits))) => outbox.limits = Some(limits),
            // The composer is hidden, and the user has not tried to send anything.
            (_, Err(error)) if error.kind == ErrorKind::Blocked => {}
            (Some(_), Err(error)) if error.kind == ErrorKind::BadRequest => {
                self.show_file_error(who, NoticeText::Message("error-version"));
            }
            (Some(_), Err(error)) => self.show_file_error(who, error.into()),
            _ => {}
        }
    }

    /// File managers offer the paths of copied files as text too, which the composer has taken.
    pub(super) fn on_files_pasted(
        &mut self,
        who: PersonId,
        text: &str,
        paths: Vec<PathBuf>,
    ) -> Vec<Effect> {
        let remove_paths = |typed: &mut String| {
            if let Some(start) = typed.rfind(text) {
                typed.replace_range(start..start + text.len(), "");
            }
        };
        match self.composing.get_mut(&who).and_then(|composing| composing.edit.as_mut()) {
            Some(edit) => remove_paths(&mut edit.text),
            None => {
                let mut draft = self.notes.draft(&who).to_owned();
                remove_paths(&mut draft);
                self.set_draft(&who, draft);
            }
        }
        self.handle_outbox_action(who, OutboxAction::Add(paths))
    }

    pub(super) fn on_files_added(
        &mut self,
        who: PersonId,
        items: Vec<Attachment>,
        mut error: Option<NoticeText>,
    ) {
        let outbox = self.files.outboxes.get_mut(&who);
        let Some(outbox) = outbox.filter(|outbox| outbox.adding > 0) else { return };
        outbox.adding -= 1;
        if outbox.items.len() + items.len() > ATTACHMENTS_MAX {
            error = Some(NoticeText::Message("files-error-too-many"));
        } else {
            outbox.items.extend(items);
        }
        // The files that an earlier session has kept with this choice may all be gone.
        outbox.as_files &= !outbox.items.is_empty() || outbox.adding > 0;
        match error {
            Some(error) => self.show_file_error(who, error),
            None => self.drop_file_error(&who),
        }
    }

    pub(super) fn on_inspected(&mut self, who: &PersonId, key: u64, found: Inspection) {
        let mut items = self.files.outboxes.get_mut(who).into_iter().flat_map(|all| &mut all.items);
        if let Some(item) = items.find(|item| item.key == key) {
            item.inspection = found;
        }
    }

    pub(super) fn on_file_sent(&mut self, who: &PersonId) -> Vec<Effect> {
        let mut effects = Vec::new();
        if let Some(outbox) = self.files.outboxes.get_mut(who)
            && let Some(batch) = outbox.batches.first_mut()
        {
            batch.advance();
            // After a crash, the notes would return it to the composer.
            if !outbox.is_slow {
                effects.extend(self.write_notes());
            }
        }
        effects.extend(self.refresh_after_sending(who));
        effects
    }

    /// Returns what was not sent to the composer.
    pub(super) fn on_batch_ended(
        &mut self,
        batch: Batch,
        error: Option<NoticeText>,
    ) -> Vec<Effect> {
        let Batch { items, as_files, caption, reply_to, is_cancelled, .. } = batch;
        // It may belong to a deleted chat, to the time before a lock, or to a contact's former key.
        let mut outboxes = self.files.outboxes.iter_mut();
        let is_it = |other: &Batch| other.is_cancelled == is_cancelled;
        let Some((to, outbox)) = outboxes.find(|(_, one)| one.batches.iter().any(is_it)) else {
            return Vec::new();
        };
        let to = to.clone();
        outbox.batches.retain(|other| !is_it(other));
        outbox.is_slow &= !outbox.batches.is_empty();
        let mut returned = std::mem::take(&mut outbox.returned);
        if !items.is_empty() {
            // Pictures that were attached meanwhile must not lose their protection.
            outbox.as_files = as_files && (outbox.items.is_empty() || outbox.as_files);
            let at = returned.items.min(outbox.items.len());
            returned.items = at + items.len();
            outbox.items.splice(at..at, items);
        }
        returned.text = self.notes.insert_into_draft(&to, &returned.text, &caption);
        if !outbox.batches.is_empty() {
            outbox.returned = returned;
        }
        let mut effects = Vec::from_iter(self.request_file_limits(&to));
        if let Some(id) = reply_to
            && self.composing.get(&to).is_none_or(|composing| composing.reply.is_none())
        {
            self.composing.entry(to.clone()).or_default().reply_to_id(Some(id));
            effects.extend(self.request_composer_targets());
        }
        if let Some(error) = error {
            self.show_file_error(to, error);
        }
        effects
    }

    /// The next attachments start from the safe default and with fresh limits.
    fn reset_if_empty(&mut self, who: &PersonId) {
        if let Some(outbox) = self.files.outboxes.get_mut(who).filter(|all| all.items.is_empty()) {
            (outbox.as_files, outbox.limits) = (false, None);
            self.files.media.retain(|key| key.variant != Variant::Thumbnail);
        }
    }
}
