//! Keeps unsent attachments in the notes, so that they outlast a lock, a restart or a crash.

use std::collections::BTreeMap;
use std::path::PathBuf;

use serde::{Deserialize, Serialize};

use super::{Attachment, Batch, FileJob, Source};
use crate::notice_text::NoticeText;
use crate::state::{Effect, NoticeKind, PersonId, State};

/// The most files that are kept of one composer or batch, since the size of the notes is limited.
const KEPT_FILES_MAX: usize = 200;

/// The stored form of a composer's attachments, or of the rest of a batch.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(default)]
pub struct KeptFiles {
    /// The recipient's identity.
    pub to: String,
    /// The files, in order.
    pub paths: Vec<String>,
    /// True if pictures are sent unchanged.
    pub as_files: bool,
    /// True if there is more, which has no path or is over the limit.
    pub is_partial: bool,
    /// The caption or text of a batch.
    pub caption: String,
    /// The message that a batch replies to.
    pub reply_to: Option<String>,
}

impl KeptFiles {
    fn new<'a>(
        to: &PersonId,
        items: impl ExactSizeIterator<Item = &'a Attachment>,
        as_files: bool,
    ) -> Self {
        let count = items.len();
        let paths = items.take(KEPT_FILES_MAX).filter_map(|item| match &item.source {
            Source::Path(path) | Source::Folder { path, .. } => path.to_str().map(str::to_owned),
            Source::Pasted(_) | Source::Voice(_) => None,
        });
        let (to, paths): (_, Vec<_>) = (to.as_str().to_owned(), paths.collect());
        Self { to, is_partial: paths.len() < count, paths, as_files, ..Self::default() }
    }

    pub(crate) fn of_batch(batch: &Batch) -> Self {
        let files = Self::new(&batch.to, batch.items.iter(), batch.as_files);
        Self { caption: batch.caption.clone(), reply_to: batch.reply_to.clone(), ..files }
    }
}

impl State {
    /// Copies the attachments and the running batches to the notes.
    pub(in crate::state) fn record_unsent_files(&mut self) {
        let (mut attached, mut sending) = (Vec::new(), Vec::new());
        for (who, outbox) in &self.files.outboxes {
            if !outbox.items.is_empty() {
                attached.push(KeptFiles::new(who, outbox.items.iter(), outbox.as_files));
            }
            let running = outbox.batches.iter().filter(|batch| batch.remaining() > 0);
            sending.extend(running.map(KeptFiles::of_batch));
        }
        if let Some(recording) = &self.files.recording {
            let to = recording.who.as_str().to_owned();
            attached.push(KeptFiles { to, is_partial: true, ..KeptFiles::default() });
        }
        let notes = &mut self.notes;
        notes.changed |= notes.attached != attached || notes.sending != sending;
        (notes.attached, notes.sending) = (attached, sending);
    }

    /// Returns to the composers what the notes of an earlier session hold.
    pub(in crate::state) fn resume_unsent_files(&mut self) -> Vec<Effect> {
        let mut all = std::mem::take(&mut self.notes.sending);
        let was_sending = !all.is_empty();
        all.append(&mut self.notes.attached);
        self.notes.changed |= !all.is_empty();
        if was_sending || all.iter().any(|kept| kept.is_partial) {
            let id = if was_sending { "files-interrupted" } else { "files-not-kept" };
            self.report_at_start(NoticeText::Message(id), NoticeKind::Info);
        }
        let mut files = BTreeMap::<PersonId, (Vec<PathBuf>, bool)>::new();
        for kept in all.into_iter().rev() {
            let who = PersonId::new(&kept.to);
            self.notes.prepend_to_draft(&who, &kept.caption);
            self.notes.replies.extend(kept.reply_to.map(|id| (kept.to, id)));
            if !kept.paths.is_empty() {
                let (paths, as_files) = files.entry(who).or_insert((Vec::new(), true));
                paths.splice(..0, kept.paths.into_iter().map(PathBuf::from));
                // No picture may lose its protection because another was to be sent unchanged.
                *as_files &= kept.as_files;
            }
        }
        let mut effects = Vec::new();
        for (who, (paths, as_files)) in files {
            let outbox = self.files.outboxes.entry(who.clone()).or_default();
            outbox.as_files = as_files && outbox.items.is_empty();
            outbox.adding += 1;
            // The limits are requested when the chat opens. Now they could only cause an error.
            effects.push(Effect::File(FileJob::Add(who, paths)));
        }
        effects
    }
}
