//! Attachments: the actions on them, the work that they need and its results.

use std::collections::BTreeMap;
use std::path::PathBuf;
use std::sync::atomic::{AtomicBool, Ordering};

use tortalk_node::control::protocol::ALL_CHATS;
use tortalk_node::control::protocol::{
    FileLine, FileState, MediaSection, Request, Response, TimelineItem,
};

use super::retries::Operation;
use super::{
    Action, Dialog, Effect, NoticeScope, Page, PersonId, PlatformCommand, ProfileStage,
    RequestFailure, RequestTag, State,
};
use crate::notice_text::NoticeText;
use crate::picture::{Frames, Shared};

mod copies;
mod gallery;
mod kept;
mod media;
mod opened;
mod outbox;
mod voice;

pub use gallery::Gallery;
pub use kept::KeptFiles;
pub use media::{Media, MediaCache, MediaKey, Variant};
pub use opened::{Opened, OpenedCopy};
pub use outbox::{ATTACHMENTS_MAX, Attachment, Batch, Inspection, Outbox, OutboxAction, Source};
pub use voice::{Playback, Recorded, Recording, RecordingEnd, VoiceAction};

/// The number of files on one page of the storage list.
pub const STORAGE_PAGE_SIZE: usize = 50;

/// The state of all attachments.
#[derive(Debug, Default)]
pub struct Files {
    /// The attachments that have not been sent yet, by conversation.
    pub outboxes: BTreeMap<PersonId, Outbox>,
    /// Decoded pictures and waveforms.
    pub media: MediaCache,
    /// The copies that were saved since the profile was opened, by message.
    pub saved: BTreeMap<String, Saved>,
    /// The files that were handed to other programs, by message.
    pub opened: BTreeMap<String, Opened>,
    /// The list that the page of media or the viewer shows.
    pub gallery: Option<Gallery>,
    lists_started: u64,
    /// The flag that stops the background forwards to each recipient.
    forwards: BTreeMap<PersonId, Shared<AtomicBool>>,
    /// The last message chosen for forwarding whose file was found to have location data.
    pub located: Option<String>,
    /// The content of the storage page, while it is open.
    pub storage: Storage,
    /// True if small files are downloaded without asking; `None` until the setting was read.
    pub auto_download: Option<bool>,
    /// The voice message that is being recorded.
    pub recording: Option<Recording>,
    /// The voice message that is being played, or is paused.
    pub playback: Option<Playback>,
    /// The speed of playback above the normal one, in per cent.
    pub speedup: u32,
}

/// A copy of a file outside the profile.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Saved {
    who: PersonId,
    /// Its location; `None` while it is being written.
    pub path: Option<PathBuf>,
}

/// The content of the storage page.
#[derive(Debug, Default)]
pub struct Storage {
    /// The space per conversation; `None` until the node has answered.
    pub usage: Option<Vec<tortalk_node::control::protocol::StorageLine>>,
    /// The part of the list that is shown.
    pub query: StorageQuery,
    /// The files of that part, newest first.
    pub items: Vec<TimelineItem>,
}

/// A page of the list of files.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub struct StorageQuery {
    /// Only this conversation.
    pub with: Option<PersonId>,
    /// Only messages with a lower row.
    pub before: Option<u64>,
}

/// The files that a confirmation is about.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum Removal {
    /// The file of the message with this id.
    One(String),
    /// All files of the conversation.
    All,
}

/// The reason for choosing a folder.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum FolderUse {
    /// To save a copy into it.
    Save,
    /// To download into it instead of the profile.
    Download,
}

/// An action on a conversation's files. Strings are message ids.
#[derive(Debug, Clone, PartialEq)]
pub enum FileAction {
    /// Change or send the attachments that wait in the composer.
    Outbox(OutboxAction),
    /// Record or play a voice message.
    Voice(VoiceAction),
    /// Download, resume or retry; into a folder if one is given.
    Start(String, Option<PathBuf>),
    /// Pause the transfer.
    Pause(String),
    /// Cancel the transfer.
    Cancel(String),
    /// Save a copy into a folder, by default the download folder.
    Save(String, Option<PathBuf>),
    /// Save copies with dated names into the download folder.
    SaveAll(Vec<String>),
    /// Open a file with the system's program.
    Open(String),
    /// Show a list of the chat's media, or load more of it.
    ListMedia(MediaSection),
    /// Show the chat from this time on.
    JumpTo(u64),
    /// Remove the picture of a group, or with "Note to self" that of the user.
    RemoveAvatar,
    /// Copy a picture to the clipboard.
    Copy(String),
    /// Erase files from the profile.
    Remove(Removal),
    /// Load a picture, scaled to fit this size in pixels, or a waveform.
    Load(MediaKey, [u32; 2]),
}

/// Work for the backend.
#[derive(Debug, Clone, PartialEq)]
pub enum FileJob {
    /// List and inspect files and folders for a conversation's outbox.
    Add(PersonId, Vec<PathBuf>),
    /// Send attachments, in order.
    Send(Batch),
    /// Load media. It comes from the attachment if there is one, and otherwise from the node.
    Load(MediaKey, [u32; 2], Option<Source>),
    /// Read the content of a voice message.
    ReadVoice(PersonId, String),
    /// Save a copy into a folder, by default the download folder.
    Save(String, Option<PathBuf>),
    /// Save copies with dated names into the download folder.
    SaveAll(Vec<String>),
    /// Write a private copy for another program, if the content allows that.
    Open {
        /// The message.
        id: String,
        /// Only check the content, because the user has yet to agree.
        must_ask: bool,
    },
    /// Decode a chat's picture, which has this version.
    LoadAvatar(PersonId, String),
    /// Decode the picture that the user has chosen as an avatar, to position it.
    PreviewAvatar(PathBuf),
    /// Decode a picture at its full size, and copy it to the clipboard.
    Copy(PersonId, String),
    /// Erase all files of a conversation from the profile.
    RemoveAll(PersonId),
    /// Search the files of these messages for location data, until one has it.
    FindLocation(Vec<String>),
    /// Report those of these saved copies that no longer exist.
    CheckCopies(Vec<PathBuf>),
    /// Forward messages with a large file, in order, without holding up later ones. The flag
    /// is set to stop before the next message.
    Forward(Vec<String>, PersonId, Shared<AtomicBool>),
}

/// A request to the desktop.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum FileCommand {
    /// Ask for files to attach.
    Choose(PersonId),
    /// Attach the files on the clipboard. The text is what was pasted for them, if anything.
    Paste(PersonId, String),
    /// Ask for a folder for the file of this message.
    ChooseFolder(PersonId, String, FolderUse),
    /// Ask for the picture of a group or the user.
    ChooseAvatar(PersonId),
    /// Hand a private copy to the system's program.
    Show(PathBuf),
    /// Show a file in the file manager.
    Reveal(PathBuf),
}

/// The result of a [`FileJob`] or a [`FileCommand`].
#[derive(Debug)]
pub enum FileEvent {
    /// The user has answered a file dialog.
    Chosen(PersonId, FileAction),
    /// The clipboard holds these files, whose paths were pasted as this text.
    Pasted(PersonId, String, Vec<PathBuf>),
    /// The clipboard holds nothing that can be pasted.
    NothingPasted(PersonId),
    /// Files were listed. Holds the first error, if some could not be.
    Added(PersonId, Vec<Attachment>, Option<NoticeText>),
    /// The content of the attachment with this key was inspected.
    Inspected(PersonId, u64, Inspection),
    /// A [`FileJob::Forward`] has ended.
    ForwardEnded,
    /// One attachment of a batch was sent.
    Sent(PersonId),
    /// A batch has ended. It holds what was not sent.
    BatchEnded(Batch, Option<NoticeText>),
    /// Media was loaded.
    Loaded(MediaKey, Media),
    /// The content of a voice message was read.
    VoiceRead(PersonId, String, Result<Shared<Vec<u8>>, NoticeText>),
    /// A recording has ended.
    Recorded(Result<Recorded, NoticeText>),
    /// The voice message has played to its end.
    Played,
    /// A picture could not be copied or set.
    Failed(PersonId, NoticeText),
    /// The file of this message has location data.
    Located(String),
    /// A copy was saved.
    Saved(String, Result<PathBuf, NoticeText>),
    /// A [`FileJob::Open`] has ended.
    Opened(String, Result<Option<OpenedCopy>, NoticeText>),
    /// This version of a chat's picture was decoded, or is damaged.
    Avatar(PersonId, (String, Option<Frames>)),
    /// The file of a [`FileJob::PreviewAvatar`] was decoded, or is no picture.
    AvatarPreview(Option<Frames>),
    /// These saved copies were deleted or moved.
    CopiesGone(Vec<PathBuf>),
}

impl FileEvent {
    /// Returns the contact whom it names.
    const fn contact_mut(&mut self) -> Option<&mut PersonId> {
        match self {
            Self::Chosen(who, _)
            | Self::Pasted(who, ..)
            | Self::NothingPasted(who)
            | Self::Added(who, ..)
            | Self::Inspected(who, ..)
            | Self::Sent(who)
            | Self::VoiceRead(who, ..)
            | Self::Failed(who, _) => Some(who),
            Self::ForwardEnded
            | Self::BatchEnded(..)
            | Self::Loaded(..)
            | Self::Recorded(_)
            | Self::Played
            | Self::Located(_)
            | Self::Saved(..)
            | Self::Opened(..)
            | Self::Avatar(..)
            | Self::AvatarPreview(..)
            | Self::CopiesGone(_) => None,
        }
    }
}

/// The purpose of a request about files.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum FileTag {
    /// The limits for a recipient.
    Limits(PersonId),
    /// A transfer was started, paused or cancelled, or a file was removed.
    Control(PersonId),
    /// The space that files take.
    Usage,
    /// A page of the list of files.
    List(StorageQuery),
    /// A page of the [`Gallery`].
    Gallery {
        /// The list that has asked for it.
        number: u64,
        /// The row above the page; `None` for the newest.
        before: Option<u64>,
        /// True if it replaces loaded items.
        is_refresh: bool,
    },
}

/// True if removing a file would free space in the profile.
pub const fn is_removable(file: &FileLine) -> bool {
    !file.inline && file.stored_bytes > 0
}

/// True if a file has a transfer that has not ended.
pub const fn is_unfinished(file: &FileLine) -> bool {
    use FileState::{Paused, Transferring, Waiting};
    !file.inline && matches!(file.state, Waiting | Transferring | Paused)
}

/// True if removing a file would erase its content, which is not so for one kept in a folder.
pub const fn is_erasable(file: &FileLine) -> bool {
    is_removable(file) && file.path.is_none()
}

impl Files {
    /// Returns the number of attachments that wait in a conversation's composer.
    pub fn attached(&self, who: &PersonId) -> usize {
        self.outboxes.get(who).map_or(0, |outbox| outbox.items.len())
    }

    /// Returns a file's location outside the profile, if it has one.
    pub fn location(&self, item: &TimelineItem) -> Option<PathBuf> {
        let file = item.file.as_ref().filter(|file| file.readable);
        let saved = self.saved.get(&item.message.message_id).and_then(|saved| saved.path.clone());
        saved.or_else(|| file?.path.as_ref().map(PathBuf::from))
    }

    /// Returns the job that forwards messages in the background.
    pub(super) fn start_forward(&mut self, ids: &[String], to: &PersonId) -> Effect {
        let flag = self.forwards.entry(to.clone());
        let flag = flag.or_insert_with(|| Shared::new(AtomicBool::new(false)));
        Effect::File(FileJob::Forward(ids.to_vec(), to.clone(), flag.clone()))
    }

    /// Stops the batches and forwards to a contact before their next message.
    pub(super) fn stop_sending(&mut self, to: &PersonId) {
        self.outboxes.get(to).inspect(|outbox| outbox.stop());
        self.forwards.remove(to).inspect(|flag| flag.store(true, Ordering::Relaxed));
    }

    /// Drops everything about a deleted message.
    pub(super) fn forget_message(&mut self, id: &str) {
        self.media.retain(|key| key.id != id);
        self.saved.remove(id);
        self.opened.remove(id);
        self.playback.take_if(|playback| playback.id == id);
        self.storage.items.retain(|item| item.message.message_id != id);
    }

    /// Drops everything about the messages of a conversation.
    pub(super) fn forget_messages(&mut self, who: &PersonId) {
        self.media.retain(|_| false);
        self.playback.take_if(|playback| playback.who == *who);
        self.saved.retain(|_, saved| saved.who != *who);
        self.opened.retain(|_, opened| opened.who != *who);
        self.storage.items.retain(|item| item.message.identity != who.as_str());
    }

    /// Drops what waits to be sent too.
    pub(super) fn forget_conversation(&mut self, who: &PersonId) {
        self.forget_messages(who);
        self.outboxes.remove(who);
        self.recording.take_if(|recording| recording.who == *who);
    }

    /// Keeps the unsent attachments of a contact whose key has changed.
    pub(super) fn transfer_unsent(&mut self, from: &PersonId, to: &PersonId) {
        if let Some(mut old) = self.outboxes.remove(from) {
            let new = self.outboxes.entry(to.clone()).or_default();
            new.items.append(&mut old.items);
            new.adding += old.adding;
            new.take_over_batches(&mut old);
            (new.as_files, new.limits) = (old.as_files, old.limits.take());
        }
        if let Some(flag) = self.forwards.remove(from) {
            self.forwards.insert(to.clone(), flag);
        }
        if let Some(recording) = self.recording.as_mut().filter(|one| one.who == *from) {
            recording.who = to.clone();
        }
    }

    /// Drops all content that was read from the node.
    pub(super) fn forget_content(&mut self) {
        self.media.retain(|_| false);
        (self.playback, self.gallery) = (None, None);
        self.opened.clear();
        // A node that has restarted does not finish these.
        self.saved.retain(|_, saved| saved.path.is_some());
    }

    /// Drops the content of a file that was removed. Its preview is part of the message.
    pub(super) fn on_item_changed(&mut self, item: &TimelineItem) {
        let id = &item.message.message_id;
        if item.file.as_ref().is_some_and(|file| !file.readable) {
            self.media.retain(|key| key.id != *id || key.variant.is_preview());
            self.playback.take_if(|playback| playback.id == *id);
            self.opened.remove(id);
        }
    }
}

impl State {
    /// Finds a message in the loaded range, in the gallery, or in the notification of its chat.
    pub fn find_item(&self, who: &PersonId, id: &str) -> Option<&TimelineItem> {
        let loaded = self.thread_of(who).and_then(|thread| thread.in_view().0.find(id));
        let listed = self.gallery_of(who).into_iter().flat_map(|gallery| &gallery.items);
        let notified = self.person(who).and_then(|person| person.notification.as_ref());
        let mut others = listed.chain(notified.map(|notification| &notification.item));
        loaded.or_else(|| others.find(|item| item.message.message_id == id))
    }

    /// Returns those of the open chat's messages that have a file.
    pub fn with_files<'a>(&'a self, ids: &'a [String]) -> impl Iterator<Item = &'a String> {
        ids.iter().filter(|id| {
            let item = self.open_chat().and_then(|who| self.find_item(who, id));
            item.is_some_and(|item| item.file.is_some())
        })
    }

    pub(super) fn handle_file_action(&mut self, who: PersonId, action: FileAction) -> Vec<Effect> {
        let tag = RequestTag::File(FileTag::Control(who.clone()));
        let request = match action {
            FileAction::Outbox(action) => return self.handle_outbox_action(who, action),
            FileAction::Voice(action) => return self.handle_voice_action(who, action),
            FileAction::Load(key, size) => return self.load_media(&who, key, size),
            FileAction::Copy(id) => return vec![Effect::File(FileJob::Copy(who, id))],
            FileAction::Save(id, folder) => {
                self.files.saved.insert(id.clone(), Saved { who, path: None });
                return vec![Effect::File(FileJob::Save(id, folder))];
            }
            FileAction::SaveAll(mut ids) => {
                // A file that has to be downloaded may wait for its sender.
                ids.sort_by_cached_key(|id| {
                    let file = self.find_item(&who, id).and_then(|item| item.file.as_ref());
                    file.is_some_and(|file| !file.readable)
                });
                let saving = |id: &String| (id.clone(), Saved { who: who.clone(), path: None });
                self.files.saved.extend(ids.iter().map(saving));
                return vec![Effect::File(FileJob::SaveAll(ids))];
            }
            FileAction::Open(id) => return self.open_file(who, id),
            FileAction::ListMedia(section) => return vec![self.list_media(who, section)],
            FileAction::JumpTo(at) => {
                self.dialog = None;
                let mut effects = self.bring_up_chat(who.clone());
                let request = Request::ItemAt { with: who.selector(), at };
                effects.push(Effect::Request(request, RequestTag::Quoted(who)));
                return effects;
            }
            FileAction::RemoveAvatar => {
                let group = (!who.is_note_to_self()).then(|| who.selector());
                let request = Request::SetAvatar { group, data: String::new() };
                return vec![Effect::Request(request, RequestTag::ConversationChanged)];
            }
            FileAction::Start(id, folder) => {
                let forget = self.forget_displaced(&who, &id);
                let to = folder.map(|folder| folder.display().to_string());
                let requests = forget.into_iter().chain([Request::StartFile { id, to }]);
                return requests.map(|request| Effect::Request(request, tag.clone())).collect();
            }
            FileAction::Pause(id) => Request::PauseFile { id },
            FileAction::Cancel(id) => Request::CancelFile { id },
            FileAction::Remove(removal) => {
                self.dialog = None;
                match removal {
                    Removal::One(id) => Request::RemoveFile { id },
                    Removal::All => return vec![Effect::File(FileJob::RemoveAll(who))],
                }
            }
        };
        vec![Effect::Request(request, tag)]
    }

    /// Drops the reason for which a paste did nothing, once the user has gone on.
    pub(super) fn drop_paste_error(&mut self) {
        self.notice.take_if(|notice| {
            matches!(
                notice.line,
                NoticeText::Message("files-error-nothing-pasted" | "files-error-editing")
            )
        });
    }

    /// Shows that a paste has timed out, until the next one succeeds.
    #[cfg(target_os = "linux")]
    pub(crate) fn on_paste(&mut self, is_answered: bool) {
        let error = NoticeText::Message("error-clipboard-frozen");
        if is_answered {
            self.notice.take_if(|notice| notice.line == error);
        } else {
            let scope = if self.dialog.is_some() { NoticeScope::Dialog } else { NoticeScope::App };
            self.show_error(scope, error);
        }
    }

    pub(super) fn on_file_event(&mut self, mut event: FileEvent) -> Vec<Effect> {
        // The work began before the profile was locked or erased. If a shared node has stopped, the
        // state is kept, and its recording and its listing of files have to end.
        let is_end = matches!(event, FileEvent::Recorded(_) | FileEvent::Added(..));
        if self.stage != ProfileStage::Open && !is_end {
            return Vec::new();
        }
        if let Some(who) = event.contact_mut() {
            self.follow_successor(who);
        }
        match event {
            FileEvent::Chosen(who, action) => {
                // The chat can change behind the system's file dialog. The caption that the user
                // types next belongs with the attachments.
                let returns = matches!(action, FileAction::Outbox(_))
                    && self.open_chat() != Some(&who)
                    && self.person(&who).is_some();
                let mut effects =
                    if returns { self.bring_up_chat(who.clone()) } else { Vec::new() };
                effects.extend(self.handle_file_action(who, action));
                return effects;
            }
            FileEvent::Pasted(who, text, paths) => return self.on_files_pasted(who, &text, paths),
            FileEvent::NothingPasted(who) => {
                self.show_file_error(who, NoticeText::Message("files-error-nothing-pasted"));
            }
            FileEvent::Added(who, items, error) => self.on_files_added(who, items, error),
            FileEvent::Inspected(who, key, found) => self.on_inspected(&who, key, found),
            FileEvent::ForwardEnded => return self.on_slow_forward_ended(),
            FileEvent::Sent(who) => return self.on_file_sent(&who),
            FileEvent::BatchEnded(batch, error) => return self.on_batch_ended(batch, error),
            FileEvent::Loaded(key, media) => self.files.media.finish(&key, media),
            FileEvent::VoiceRead(who, id, content) => self.on_voice_read(who, &id, content),
            FileEvent::Recorded(result) => return self.on_recorded(result),
            FileEvent::Played => return self.play_next(),
            FileEvent::Located(id) => self.files.located = Some(id),
            FileEvent::Failed(who, error) => self.show_file_error(who, error),
            FileEvent::Opened(id, result) => return self.on_opened(id, result),
            FileEvent::Avatar(who, loaded) => return Vec::from_iter(self.on_avatar(who, loaded)),
            FileEvent::AvatarPreview(frames) => self.on_avatar_file(frames),
            FileEvent::CopiesGone(paths) => self.on_copies_gone(&paths),
            FileEvent::Saved(id, Ok(path)) => {
                if let Some(saved) = self.files.saved.get_mut(&id) {
                    saved.path = Some(path);
                }
            }
            FileEvent::Saved(id, Err(error)) => {
                if let Some(saved) = self.files.saved.remove(&id) {
                    self.show_file_error(saved.who, error);
                }
            }
        }
        Vec::new()
    }

    pub(super) fn on_file_response(
        &mut self,
        tag: FileTag,
        outcome: Result<Response, RequestFailure>,
    ) -> Vec<Effect> {
        let is_storage = self.page == Page::Storage;
        match (tag, outcome) {
            (FileTag::Limits(who), outcome) => self.on_file_limits(who, outcome),
            (FileTag::Gallery { number, before, is_refresh }, outcome) => {
                return Vec::from_iter(self.on_gallery_page((number, before, is_refresh), outcome));
            }
            (FileTag::Control(who), Ok(_)) => {
                self.drop_file_error(&who);
                return self.request_storage();
            }
            (FileTag::Control(who), Err(error)) => {
                self.show_file_error(who, NoticeText::detailed("files-error-action", error.line));
            }
            (FileTag::Usage, Ok(Response::Storage { conversations })) if is_storage => {
                self.files.storage.usage = Some(conversations);
            }
            (FileTag::List(query), Ok(Response::Timeline { items }))
                if is_storage && query == self.files.storage.query =>
            {
                self.files.storage.items = items;
            }
            (FileTag::Usage, Err(error)) if is_storage => {
                self.show_error(NoticeScope::Page, error.into());
            }
            _ => {}
        }
        Vec::new()
    }

    pub(super) fn show_stored_files(&mut self, query: StorageQuery) -> Vec<Effect> {
        (self.files.storage.query, self.files.storage.items) = (query, Vec::new());
        self.request_storage()
    }

    /// Requests the content of the storage page, if it is open.
    pub(super) fn request_storage(&self) -> Vec<Effect> {
        if self.page != Page::Storage {
            return Vec::new();
        }
        let query = self.files.storage.query.clone();
        let with = query.with.as_ref().map_or_else(|| ALL_CHATS.to_owned(), PersonId::selector);
        let (with, limit) = (Some(with), Some(STORAGE_PAGE_SIZE));
        let list = Request::Files { with, before: query.before, limit };
        vec![
            Effect::Request(Request::AllStorage, RequestTag::File(FileTag::Usage)),
            Effect::Request(list, RequestTag::File(FileTag::List(query))),
        ]
    }

    /// Ends what belongs to the previous page, and requests what the new one shows.
    pub(super) fn follow_page_with_files(&mut self) -> Vec<Effect> {
        if self.page != Page::Storage {
            self.files.storage = Storage::default();
        }
        self.drop_unused_gallery();
        let limits = self.open_chat().and_then(|who| self.request_file_limits(who));
        self.request_storage().into_iter().chain(limits).collect()
    }

    /// Closes the dialogs that show a message which is gone.
    pub(super) fn close_file_dialog(&mut self, id: &str) {
        if let Some(
            Dialog::Picture(_, of)
            | Dialog::OpenFile(_, of)
            | Dialog::RemoveFiles(_, Removal::One(of)),
        ) = &self.dialog
            && of == id
        {
            self.dialog = Some(Dialog::Interrupted("chat-interrupted-message"));
        }
    }

    /// Shows an error in its conversation, or at the top of the window if that is not in view.
    pub(crate) fn show_file_error(&mut self, who: PersonId, error: NoticeText) {
        let scope = match self.dialog {
            Some(Dialog::Picture(..)) => NoticeScope::Dialog,
            _ if self.open_chat() == Some(&who) => NoticeScope::Chat(who),
            _ => NoticeScope::App,
        };
        self.show_error(scope, error);
        self.attempts.failed = Some(Operation::UseFile);
    }

    /// Removes the chat's error if it is about a file, which may no longer apply.
    fn drop_file_error(&mut self, who: &PersonId) {
        if self.attempts.failed == Some(Operation::UseFile) {
            self.drop_notice(&NoticeScope::Chat(who.clone()));
        }
    }
}

impl From<FileCommand> for Action {
    fn from(command: FileCommand) -> Self {
        Self::Platform(PlatformCommand::File(command))
    }
}
