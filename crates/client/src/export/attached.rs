//! Copies the files of an export into a folder beside it.

use std::fs;
use std::io;
use std::path::{Path, PathBuf};

use tempfile::TempDir;
use tortalk_node::control::protocol::{
    ErrorKind, FileLine, Request, Response, SHORT_ID_DIGITS, TimelineItem,
};

use super::{Existing, ExportError, files_folder};
use crate::session::Session;

/// The files copied so far. They are in a temporary folder, which is removed on drop.
pub(super) struct FileCopies {
    target: PathBuf,
    existing: Existing,
    partial: Option<TempDir>,
}

impl FileCopies {
    pub(super) fn beside(export: &Path, existing: Existing) -> Self {
        Self { target: files_folder(export), existing, partial: None }
    }

    /// Copies a message's file, and returns its path relative to the export. Returns `None` if the
    /// node does not have the content.
    pub(super) async fn copy(
        &mut self,
        session: &Session,
        (item, file): (&TimelineItem, &FileLine),
    ) -> Result<Option<String>, ExportError> {
        if !file.readable {
            return Ok(None);
        }
        let id = item.message.message_id.clone();
        // The id keeps a file's name the same in every export.
        let name = format!("{}-{}", id.get(..SHORT_ID_DIGITS).unwrap_or(&id), file.name);
        let request = Request::SaveFile { id, to: self.partial_folder()?, name: Some(name) };
        let saved = match session.request(request).await {
            Ok(Response::Saved { path }) => PathBuf::from(path),
            Ok(_) => return Ok(None),
            Err(error) => match error.kind() {
                Some(ErrorKind::NoFile | ErrorKind::NoSuchMessage) => return Ok(None),
                _ => return Err(error.into()),
            },
        };
        let [folder, name] =
            [&self.target, &saved].map(|path| path.file_name().unwrap_or_default());
        Ok(Some(format!("{}/{}", folder.display(), name.display())))
    }

    /// Gives the folder its name. In an existing one, only files of the same names are replaced.
    pub(super) fn publish(mut self) -> Result<(), ExportError> {
        let Some(partial) = self.partial.take() else { return Ok(()) };
        let publish = || {
            if self.target.symlink_metadata().is_err() {
                return fs::rename(partial.path(), &self.target);
            }
            fs::read_dir(partial.path())?.try_for_each(|entry| {
                let entry = entry?;
                fs::rename(entry.path(), self.target.join(entry.file_name()))
            })
        };
        self.check_target()?;
        publish().map_err(|error| self.failed(&error))
    }

    fn partial_folder(&mut self) -> Result<String, ExportError> {
        let partial = match self.partial.take() {
            Some(partial) => partial,
            None => {
                self.check_target()?;
                self.create_partial().map_err(|error| self.failed(&error))?
            }
        };
        let path = self.partial.insert(partial).path().to_str().map(str::to_owned);
        path.ok_or_else(|| self.failed(&io::ErrorKind::InvalidFilename.into()))
    }

    fn create_partial(&self) -> io::Result<TempDir> {
        let mut builder = tempfile::Builder::new();
        #[cfg(unix)]
        builder.permissions(std::os::unix::fs::PermissionsExt::from_mode(0o700));
        let target = std::path::absolute(&self.target)?;
        builder.prefix("tortalk-").suffix(".partial").tempdir_in(target.parent().unwrap_or(&target))
    }

    fn check_target(&self) -> Result<(), ExportError> {
        let path = self.target.clone();
        match self.target.symlink_metadata() {
            Ok(_) if self.existing == Existing::Keep => Err(ExportError::Exists { path }),
            Ok(found) if !found.is_dir() => Err(self.failed(&io::ErrorKind::NotADirectory.into())),
            _ => Ok(()),
        }
    }

    /// Keeps only the kind, because the text of a `tempfile` error names the temporary path.
    fn failed(&self, error: &io::Error) -> ExportError {
        ExportError::File { path: self.target.clone(), error: error.kind().into() }
    }
}
