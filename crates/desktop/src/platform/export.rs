//! The file dialog for exporting a conversation.

use std::path::PathBuf;

use super::home;
use crate::backend::EventSender;
use crate::i18n::Translator;
use crate::state::{BackendEvent, ExportFormat, ExportJob, PersonId};
use crate::system::files::{self, Dialog, Picked};

/// Asks where to save the export. Without a file dialog, it goes to the home directory.
pub(super) fn choose_file(
    who: PersonId,
    format: ExportFormat,
    words: &Translator,
    sender: &EventSender,
) {
    // The contact's name is left out: it could contain anything, and file names end up in lists of
    // recent files.
    let (stem, extension) = (words.tr("machine-export-file").into_owned(), format.extension());
    let dialog = Dialog::new().set_directory(home()).set_file_name(format!("{stem}.{extension}"));
    let sender = sender.clone();
    files::save(dialog, move |picked| {
        let file = match picked {
            Picked::Cancelled => return,
            Picked::File(file) => file,
            Picked::Unsupported => unused_path(&stem, extension),
        };
        sender.send(BackendEvent::ExportFileChosen(ExportJob { who, format, file }));
    });
}

fn unused_path(stem: &str, extension: &str) -> PathBuf {
    let mut file = home().join(format!("{stem}.{extension}"));
    let mut number = 1;
    while file.symlink_metadata().is_ok() {
        number += 1;
        file.set_file_name(format!("{stem} {number}.{extension}"));
    }
    file
}
