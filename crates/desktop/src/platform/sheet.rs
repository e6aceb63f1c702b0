//! Printing and saving the recovery sheet.

use std::path::Path;
use std::sync::Arc;

use super::{home, titled};
use crate::backend::EventSender;
use crate::i18n::Translator;
use crate::notice_text::NoticeText;
use crate::state::{BackendEvent, NoticeScope, RecoverySheet};
use crate::system::files::{self, Picked};
use crate::system::print::{self, PrintOutcome};
use crate::system::private_folder::PrivateFolder;
use crate::system::sheet;
use crate::tr;

/// Prints the sheet. The returned folder holds the page for a viewer; dropping it deletes the page.
pub(super) fn print(
    sheet: &RecoverySheet,
    profile: Option<&Path>,
    words: &Translator,
    sender: &EventSender,
) -> Option<PrivateFolder> {
    let folder = PrivateFolder::create(profile, 0);
    let folder = folder.map_err(|error| NoticeText::detailed("error-print", error));
    let folder =
        folder.map_err(|text| sender.send(BackendEvent::Failed(NoticeScope::Dialog, text))).ok()?;
    let name = tr!(words, "machine-sheet-file").into_owned();
    let file = folder.path().join(format!("{name}.pdf"));
    let (sender, no_printer) = (sender.clone(), tr!(words, "machine-no-printer").into_owned());
    print::print(sheet::pdf(sheet.code.as_str(), &sheet.address), name, file, move |printed| {
        let problem = match printed {
            Ok(PrintOutcome::Sent | PrintOutcome::Cancelled | PrintOutcome::Opened(_)) => return,
            Ok(PrintOutcome::Saved(_)) => no_printer.into(),
            Err(error) => NoticeText::detailed("error-print", error),
        };
        sender.send(BackendEvent::Failed(NoticeScope::Dialog, problem));
    });
    Some(folder)
}

/// Saves the sheet as a text file: where the user chooses, or in the home folder if the desktop has
/// no file dialog.
pub(super) fn save(sheet: &RecoverySheet, words: &Arc<Translator>, sender: &EventSender) {
    let text = sheet::text(sheet.code.as_str(), &sheet.address);
    let (words, sender) = (Arc::clone(words), sender.clone());
    let name = tr!(words, "machine-sheet-file").into_owned();
    files::save(
        titled(&words, "machine-sheet-file").set_file_name(format!("{name}.txt")),
        move |picked| {
            let saved = match picked {
                Picked::Cancelled => return,
                Picked::File(path) => sheet::save(&text, &path).map(|()| path),
                Picked::Unsupported => sheet::save_new(&text, &home(), &name),
            };
            sender.send(match saved {
                Ok(path) => {
                    let file = path.display().to_string();
                    BackendEvent::Succeeded(
                        NoticeScope::Dialog,
                        tr!(words, "machine-sheet-saved", file = &file),
                    )
                }
                Err(error) => BackendEvent::Failed(
                    NoticeScope::Dialog,
                    NoticeText::detailed("error-save-file", error),
                ),
            });
        },
    );
}
