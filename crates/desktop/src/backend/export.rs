//! Exports a conversation while the app stays in use.

use std::sync::Arc;

use tortalk_client::export::{self, Existing, Format};

use super::BackendLoop;
use super::abort_guard::AbortGuard;
use crate::notice_text::{ExportSummary, NoticeText};
use crate::state::{BackendEvent, ExportFormat, ExportJob, NoticeScope};

impl BackendLoop {
    /// Starts an export. Closing the profile cancels it, which leaves no file.
    pub(super) fn start_export(&mut self, job: ExportJob) {
        let Some(open) = &mut self.open else { return };
        let (session, guard) =
            (Arc::clone(&open.session), AbortGuard::new(&self.sender, BackendEvent::SaveCancelled));
        let format = match job.format {
            ExportFormat::Html => Format::Html,
            ExportFormat::Text => Format::Text,
            ExportFormat::Json => Format::Json,
        };
        open.tasks.spawn(async move {
            // The file dialog has asked before an existing file was chosen.
            let who = job.who.selector();
            let done = export::to_file(&session, &who, format, &job.file, Existing::Replace).await;
            guard.finish(match done {
                Ok(done) => BackendEvent::Exported(ExportSummary {
                    file: job.file,
                    omitted: done.omitted,
                    files: done.files,
                    files_missing: done.files_missing,
                }),
                Err(error) => BackendEvent::Failed(
                    NoticeScope::App,
                    NoticeText::detailed("error-save-file", error),
                ),
            });
        });
    }
}
