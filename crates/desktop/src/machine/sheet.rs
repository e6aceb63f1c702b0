//! Printing and saving the recovery sheet.

use std::sync::Arc;

use tempfile::TempDir;

use super::home;
use crate::backend::Tell;
use crate::notice_text::NoticeText;
use crate::say;
use crate::state::{About, News, Sheet};
use crate::system::files::{self, Dialog, Picked};
use crate::system::print::{self, Printed};
use crate::system::sheet;
use crate::words::Words;

/// Prints the sheet. The returned folder holds the page for a viewer; dropping it deletes the page.
pub(super) fn print(sheet: &Sheet, words: &Words, tell: &Tell) -> Option<TempDir> {
    let folder = sheet::print_folder();
    let folder = folder.map_err(|error| NoticeText::detailed("error-print", error));
    let folder = folder.map_err(|text| tell.news(News::Told(About::Dialog, text))).ok()?;
    let name = say!(words, "machine-sheet-file").into_owned();
    let file = folder.path().join(format!("{name}.pdf"));
    let (tell, no_printer) = (tell.clone(), say!(words, "machine-no-printer").into_owned());
    print::print(sheet::pdf(sheet.code.as_str(), &sheet.address), name, file, move |printed| {
        let problem = match printed {
            Ok(Printed::Sent | Printed::Cancelled | Printed::Opened(_)) => return,
            Ok(Printed::Saved(_)) => no_printer.into(),
            Err(error) => NoticeText::detailed("error-print", error),
        };
        tell.news(News::Told(About::Dialog, problem));
    });
    Some(folder)
}

/// Saves the sheet as a text file: where the user chooses, or in the home folder if the desktop has
/// no file dialog.
pub(super) fn save(sheet: &Sheet, words: &Arc<Words>, tell: &Tell) {
    let text = sheet::text(sheet.code.as_str(), &sheet.address);
    let (words, tell) = (Arc::clone(words), tell.clone());
    let name = say!(words, "machine-sheet-file").into_owned();
    files::save(Dialog::new().set_file_name(format!("{name}.txt")), move |picked| {
        let saved = match picked {
            Picked::Nothing => return,
            Picked::File(path) => sheet::save(&text, &path).map(|()| path),
            Picked::NotHere => sheet::save_new(&text, &home(), &name),
        };
        tell.news(match saved {
            Ok(path) => {
                let file = path.display().to_string();
                News::Succeeded(About::Dialog, say!(words, "machine-sheet-saved", file = &file))
            }
            Err(error) => News::Told(About::Dialog, NoticeText::detailed("error-save-file", error)),
        });
    });
}
