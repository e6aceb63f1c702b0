//! The actions that apply to a file in its current state.

use tortalk_node::control::protocol::MessageAction as Offered;
use tortalk_node::control::protocol::{FileState, FileWait};

use super::FileMessage;
use crate::design::icons::Icon;
use crate::state::files::{FileAction, FileCommand, FolderUse, Removal};
use crate::state::{Action, Dialog};
use crate::window::chat::ChatContext;

/// A button or menu row.
pub(in crate::window::chat) struct Control {
    pub(in crate::window::chat) icon: Icon,
    /// The message id of its name.
    pub(in crate::window::chat) name: &'static str,
    pub(in crate::window::chat) action: Action,
}

/// True if the transfer has a state that the delivery state of its message does not imply.
pub(super) fn is_pending(message: FileMessage<'_>) -> bool {
    let file = message.file;
    file.state != FileState::Complete
        && (!file.inline || file.waiting_for == Some(FileWait::OldVersion))
}

/// Returns the control that starts or pauses the transfer.
pub(in crate::window::chat) fn transfer(
    talk: &ChatContext<'_>,
    message: FileMessage<'_>,
) -> Option<Control> {
    let all = [
        (Offered::Download, Icon::Download, "files-download"),
        (Offered::Resume, Icon::Play, "files-resume"),
        (Offered::Retry, Icon::RotateCcw, "files-retry"),
        (Offered::Pause, Icon::Pause, "files-pause"),
    ];
    let (offered, icon, name) = all.into_iter().find(|one| talk.permits(message.item, one.0))?;
    let id = message.id().to_owned();
    let action =
        if offered == Offered::Pause { FileAction::Pause(id) } else { FileAction::Start(id, None) };
    Some(Control { icon, name, action: talk.file_action(action) })
}

/// Returns the control that hands a file to the system's program.
pub(super) fn open(talk: &ChatContext<'_>, message: FileMessage<'_>) -> Option<Control> {
    message.file.readable.then(|| Control {
        icon: Icon::ExternalLink,
        name: "files-open",
        action: talk.file_action(FileAction::Open(message.id().to_owned())),
    })
}

/// Returns the effect of a click on a tile or a row of a list: to view, to open or to download.
pub(in crate::window::chat) fn on_click(
    talk: &ChatContext<'_>,
    message: FileMessage<'_>,
) -> Option<Action> {
    if message.is_picture() {
        return Some(Action::OpenDialog(Dialog::Picture(
            talk.who.clone(),
            message.id().to_owned(),
        )));
    }
    Some(open(talk, message).or_else(|| transfer(talk, message))?.action)
}

/// Returns the control that cancels the transfer.
pub(in crate::window::chat) fn cancel(
    talk: &ChatContext<'_>,
    message: FileMessage<'_>,
) -> Option<Control> {
    talk.permits(message.item, Offered::CancelFile).then(|| Control {
        icon: Icon::X,
        name: "files-cancel",
        action: talk.file_action(FileAction::Cancel(message.id().to_owned())),
    })
}

/// Returns the control that saves a copy or, once there is one, shows it.
pub(in crate::window::chat) fn save_or_reveal(
    talk: &ChatContext<'_>,
    message: FileMessage<'_>,
) -> Option<Control> {
    reveal(talk, message).or_else(|| save(talk, message))
}

/// Returns the control that copies a picture to the clipboard.
pub(in crate::window::chat) fn copy(
    talk: &ChatContext<'_>,
    message: FileMessage<'_>,
) -> Option<Control> {
    (message.is_picture() && message.file.readable).then(|| Control {
        icon: Icon::Copy,
        name: "people-code-copy-picture",
        action: talk.file_action(FileAction::Copy(message.id().to_owned())),
    })
}

/// Returns the rows for the message's menu.
pub(in crate::window::chat) fn menu(
    talk: &ChatContext<'_>,
    message: FileMessage<'_>,
) -> Vec<Control> {
    let (file, id) = (message.file, || message.id().to_owned());
    let folder = |name, purpose| Control {
        icon: Icon::Folder,
        name,
        action: FileCommand::ChooseFolder(talk.who.clone(), id(), purpose).into(),
    };
    let transfer = transfer(talk, message);
    // The node keeps a disappearing file in the profile.
    let can_divert = transfer.as_ref().is_some_and(|control| control.icon == Icon::Download)
        && message.item.timer_s.is_none();
    let remove = talk.permits(message.item, Offered::RemoveFile).then(|| Control {
        icon: Icon::Eraser,
        name: "files-remove",
        action: Action::OpenDialog(Dialog::RemoveFiles(talk.who.clone(), Removal::One(id()))),
    });
    let all = [
        open(talk, message),
        copy(talk, message),
        transfer,
        can_divert.then(|| folder("files-download-to", FolderUse::Download)),
        cancel(talk, message),
        save(talk, message),
        file.readable.then(|| folder("files-save-to", FolderUse::Save)),
        reveal(talk, message),
        remove,
    ];
    all.into_iter().flatten().collect()
}

/// Describes the saved copy, or the one that is being written to be opened.
pub(in crate::window::chat) fn saved_status(
    talk: &ChatContext<'_>,
    message: FileMessage<'_>,
) -> Option<String> {
    let words = talk.scene.words;
    if talk.scene.state.files.opened.get(message.id()).is_some_and(|opened| opened.copy.is_none()) {
        return Some(words.tr("files-opening").into_owned());
    }
    Some(match &talk.scene.state.files.saved.get(message.id())?.path {
        Some(path) => {
            let folder = path.parent().map(|folder| {
                let whole = folder.as_os_str();
                folder.file_name().unwrap_or(whole)
            });
            crate::tr!(
                words,
                "files-saved",
                folder = &*folder.unwrap_or_default().to_string_lossy()
            )
        }
        None => words.tr("files-saving").into_owned(),
    })
}

fn save(talk: &ChatContext<'_>, message: FileMessage<'_>) -> Option<Control> {
    let saved = talk.scene.state.files.saved.get(message.id());
    (message.file.readable && saved.is_none_or(|saved| saved.path.is_some())).then(|| Control {
        icon: Icon::Save,
        name: "files-save",
        action: talk.file_action(FileAction::Save(message.id().to_owned(), None)),
    })
}

fn reveal(talk: &ChatContext<'_>, message: FileMessage<'_>) -> Option<Control> {
    let action = FileCommand::Reveal(talk.scene.state.files.location(message.item)?).into();
    Some(Control { icon: Icon::FolderOpen, name: "files-reveal", action })
}
