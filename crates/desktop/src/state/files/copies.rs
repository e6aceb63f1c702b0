//! Files outside the profile, which other programs can move or delete.

use std::path::PathBuf;

use tortalk_client::files::is_download;
use tortalk_node::control::protocol::{Request, TimelineItem};

use super::{FileJob, Saved};
use crate::state::{Effect, PersonId, State};

impl State {
    /// Returns the job that looks for the saved copies, and for the files in the open chat that
    /// were downloaded into a folder.
    pub(in crate::state) fn check_copies(&self) -> Option<Effect> {
        let downloads = self.thread.messages.iter();
        let saved = self.files.saved.values().filter_map(|saved| saved.path.clone());
        let paths: Vec<_> = saved.chain(downloads.filter_map(download_path)).collect();
        (!paths.is_empty()).then_some(Effect::File(FileJob::CheckCopies(paths)))
    }

    pub(super) fn on_copies_gone(&mut self, paths: &[PathBuf]) {
        let is_gone = |saved: &Saved| saved.path.as_ref().is_some_and(|at| paths.contains(at));
        self.files.saved.retain(|_, saved| !is_gone(saved));
        // The node is told only when the user downloads it again, as it may come back.
        let is_gone =
            |item: &&TimelineItem| download_path(item).is_some_and(|at| paths.contains(&at));
        let gone = self.thread.messages.iter().filter(is_gone);
        self.thread.displaced.extend(gone.map(|item| item.message.row));
        self.thread.apply_marks();
    }

    /// Returns the request that makes the node forget a download that is gone from its folder.
    pub(super) fn forget_displaced(&mut self, who: &PersonId, id: &str) -> Option<Request> {
        let row = self.find_item(who, id)?.message.row;
        self.thread.displaced.remove(&row).then(|| Request::RemoveFile { id: id.to_owned() })
    }
}

/// Returns the location of a complete download that bypassed the profile.
fn download_path(item: &TimelineItem) -> Option<PathBuf> {
    let file = item.file.as_ref().filter(|file| file.readable && is_download(item))?;
    file.path.as_ref().map(PathBuf::from)
}
