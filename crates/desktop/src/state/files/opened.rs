//! The decrypted copies that other programs show. Dropping one erases it, so none outlasts its
//! message, a lock or the app.

use std::path::PathBuf;

use super::{FileCommand, FileJob};
use crate::notice_text::NoticeText;
use crate::picture::Shared;
use crate::state::{Dialog, Effect, PersonId, PlatformCommand, State};
use crate::system::private_folder::PrivateFolder;

/// A file that the user has asked to open.
#[derive(Debug)]
pub struct Opened {
    pub(super) who: PersonId,
    /// `None` while it is being written.
    pub copy: Option<OpenedCopy>,
}

/// A copy with the folder that keeps it private.
#[derive(Debug)]
pub struct OpenedCopy {
    pub(crate) path: PathBuf,
    pub(crate) _folder: Shared<PrivateFolder>,
}

impl State {
    pub(super) fn open_file(&mut self, who: PersonId, id: String) -> Vec<Effect> {
        let question = Dialog::OpenFile(who.clone(), id.clone());
        let is_confirmed = self.dialog.take_if(|open| *open == question).is_some();
        let must_ask = self.safety.on && !is_confirmed;
        match self.files.opened.get(&id).map(|opened| &opened.copy) {
            Some(None) => Vec::new(),
            Some(Some(_)) if must_ask => {
                self.dialog.get_or_insert(question);
                Vec::new()
            }
            Some(Some(copy)) => vec![show(copy)],
            None => {
                self.files.opened.insert(id.clone(), Opened { who, copy: None });
                vec![Effect::File(FileJob::Open { id, must_ask })]
            }
        }
    }

    /// `Ok(None)` means that the file may be opened once the user has agreed.
    pub(super) fn on_opened(
        &mut self,
        id: String,
        result: Result<Option<OpenedCopy>, NoticeText>,
    ) -> Vec<Effect> {
        // Its message may have been deleted meanwhile.
        let Some(Opened { who, .. }) = self.files.opened.remove(&id) else { return Vec::new() };
        match result {
            Ok(Some(copy)) => {
                let row = self.find_item(&who, &id).map(|item| item.message.row);
                let mut effects = row.map(|row| self.mark_row_read(&who, row)).unwrap_or_default();
                effects.push(show(&copy));
                self.files.opened.insert(id, Opened { who, copy: Some(copy) });
                return effects;
            }
            Ok(None) => _ = self.dialog.get_or_insert(Dialog::OpenFile(who, id)),
            Err(error) => self.show_file_error(who, error),
        }
        Vec::new()
    }
}

fn show(copy: &OpenedCopy) -> Effect {
    Effect::Platform(PlatformCommand::File(FileCommand::Show(copy.path.clone())))
}
