//! The file dialogs, the clipboard and the file manager, for attachments and drives.

use super::titled;
use crate::backend::EventSender;
use crate::i18n::Translator;
use crate::notice_text::NoticeText;
use crate::state::files::{FileAction, FileCommand, FileEvent, FolderUse, OutboxAction};
use crate::state::{BackendEvent, DriveUse, NoticeScope};
use crate::system::files::{self, Picked};
use crate::system::{file_manager, qr};

pub(super) fn execute(command: FileCommand, words: &Translator, sender: &EventSender) {
    let sender = sender.clone();
    let fail = |id| BackendEvent::Failed(NoticeScope::App, NoticeText::Message(id));
    match command {
        FileCommand::Choose(who) => {
            files::open_many(titled(words, "files-attach"), move |picked| match picked {
                Ok(paths) if paths.is_empty() => {}
                Ok(paths) => {
                    let action = FileAction::Outbox(OutboxAction::Add(paths));
                    sender.send(BackendEvent::File(FileEvent::Chosen(who, action)));
                }
                Err(_) => sender.send(fail("files-error-no-dialog")),
            })
        }
        FileCommand::Paste(who, text) => qr::copied_files(move |paths| {
            if !paths.is_empty() {
                sender.send(BackendEvent::File(FileEvent::Pasted(who, text, paths)));
            } else if text.is_empty() {
                sender.send(BackendEvent::File(FileEvent::NothingPasted(who)));
            }
        }),
        FileCommand::ChooseFolder(who, id, purpose) => {
            let title = match purpose {
                FolderUse::Save => "files-save-to",
                FolderUse::Download => "files-download-to",
            };
            files::open_folder(titled(words, title), move |picked| {
                let action = match (picked, purpose) {
                    (Picked::Cancelled, _) => return,
                    (Picked::Unsupported, _) => {
                        return sender.send(fail("files-error-no-folder-dialog"));
                    }
                    (Picked::File(folder), FolderUse::Save) => FileAction::Save(id, Some(folder)),
                    (Picked::File(folder), FolderUse::Download) => {
                        FileAction::Start(id, Some(folder))
                    }
                };
                sender.send(BackendEvent::File(FileEvent::Chosen(who, action)));
            });
        }
        FileCommand::ChooseAvatar(_) => {
            files::open(titled(words, "files-avatar-choose"), move |picked| match picked {
                Picked::Cancelled => {}
                Picked::Unsupported => sender.send(fail("files-error-no-dialog")),
                Picked::File(path) => sender.send(BackendEvent::AvatarChosen(path)),
            });
        }
        FileCommand::Show(copy) => files::show(copy.into(), move |is_shown| {
            if !is_shown {
                sender.send(fail("files-open-failed"));
            }
        }),
        FileCommand::Reveal(file) => {
            let error = NoticeText::detailed("error-open-folder", file.display());
            file_manager::reveal(file, move |is_shown| {
                if !is_shown {
                    sender.send(BackendEvent::Failed(NoticeScope::App, error));
                }
            });
        }
    }
}

pub(super) fn choose_drive(purpose: DriveUse, words: &Translator, sender: &EventSender) {
    let sender = sender.clone();
    files::open_folder(titled(words, "offgrid-drive"), move |picked| match picked {
        Picked::Cancelled => {}
        Picked::Unsupported => sender.send(BackendEvent::Failed(
            NoticeScope::App,
            NoticeText::Message("files-error-no-folder-dialog"),
        )),
        Picked::File(folder) => sender.send(BackendEvent::DriveChosen(purpose, folder)),
    });
}
