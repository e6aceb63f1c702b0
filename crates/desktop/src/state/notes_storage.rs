//! Loading the notes from the profile and saving them there.

use tortalk_node::control::protocol::{ErrorKind, Request};

use super::notes::{KEY, Notes};
use super::{Effect, ProfileStage, RequestFailure, RequestTag, State};

/// The failed attempts after which the user is offered to discard the stored notes. The node
/// reports a passing read error like a damaged note, so the app never discards them by itself.
const READ_ATTEMPTS: u32 = 5;

/// The progress of loading and saving the notes.
#[derive(Debug, Default)]
pub(crate) struct NotesStorage {
    /// True once the notes were read from the profile.
    pub(super) is_loaded: bool,
    retries: Retries,
    writes: Writes,
    /// The error of the last attempt to save the drafts, which would be lost on exit.
    pub(crate) error: Option<ErrorKind>,
}

impl NotesStorage {
    /// Prepares for loading the notes from a node that has just started.
    pub(super) fn reset(&mut self) {
        self.retries = Retries::default();
        self.writes.in_flight = 0;
        self.writes.is_settled = self.writes.unconfirmed == 0;
    }
}

/// The state of repeated attempts to load the notes.
#[derive(Debug, Default)]
struct Retries {
    failed_reads: u32,
    is_due: bool,
}

/// Tracks whether the profile is known to have received the notes that are in memory.
#[derive(Debug, Default)]
struct Writes {
    unconfirmed: u32,
    /// Those of them that the current node has not answered.
    in_flight: u32,
    /// True if all were confirmed before the profile was opened, and none has followed.
    is_settled: bool,
    /// The text of the last write, unless one has failed.
    text: Option<String>,
}

impl State {
    /// Returns the effect that saves the notes if they have changed, or that repeats a failed
    /// attempt to load them. Called periodically and before the window closes.
    pub fn write_notes(&mut self) -> Option<Effect> {
        // An event can change the empty notes before the stored ones arrive.
        if !self.notes_storage.is_loaded {
            let is_due = std::mem::take(&mut self.notes_storage.retries.is_due);
            return (is_due && self.stage == ProfileStage::Open).then(request_notes);
        }
        self.record_replies();
        self.record_unsent_files();
        if self.stage != ProfileStage::Open || !std::mem::take(&mut self.notes.changed) {
            return None;
        }
        let unconfirmed = self.notes_storage.writes.unconfirmed.saturating_add(1);
        let in_flight = self.notes_storage.writes.in_flight.saturating_add(1);
        let (mut requests, mut rest) = (self.list.drafts.writes(&self.notes), self.notes.clone());
        self.list.drafts.copy_stored(&Notes::default(), &mut rest);
        let (key, text) = (KEY.to_owned(), rest.to_text());
        // The note comes last, because it gives up the drafts of earlier releases.
        if requests.is_empty() || self.notes_storage.writes.text.as_ref() != Some(&text) {
            requests.push(Request::Keep { key, text: text.clone() });
        }
        self.notes_storage.writes =
            Writes { unconfirmed, in_flight, is_settled: false, text: Some(text) };
        let last = requests.pop()?;
        Some(Effect::Request(
            last,
            if requests.is_empty() {
                RequestTag::SaveNotes
            } else {
                RequestTag::SaveNotesAfter(requests)
            },
        ))
    }

    pub(super) const fn are_writes_answered(&self) -> bool {
        self.notes_storage.writes.in_flight == 0
    }

    pub(super) fn on_notes_saved(&mut self) {
        self.notes_storage.writes.unconfirmed =
            self.notes_storage.writes.unconfirmed.saturating_sub(1);
        self.notes_storage.writes.in_flight = self.notes_storage.writes.in_flight.saturating_sub(1);
        if self.are_writes_answered() {
            self.list.drafts.confirm_writes();
        }
        self.notes_storage.error = None;
    }

    pub(super) fn on_notes_not_saved(&mut self, kind: ErrorKind) {
        self.notes_storage.writes.text = None;
        self.notes_storage.writes.in_flight = self.notes_storage.writes.in_flight.saturating_sub(1);
        self.notes_storage.error = Some(kind);
        // If they are too long, trying again cannot help until one is shortened or sent.
        self.notes.changed |= kind != ErrorKind::TextTooLong;
    }

    /// True until the node has answered for the latest change of the notes.
    pub(super) const fn are_notes_pending(&self) -> bool {
        self.notes.changed || self.notes_storage.writes.in_flight > 0
    }

    /// True once the muted chats are known, or have failed to load. Notifications wait for that.
    pub(crate) fn knows_muted(&self) -> bool {
        (self.notes_storage.is_loaded || self.notes_storage.error.is_some())
            && !self.is_following_muted()
    }

    /// True if the stored notes keep failing to load, so that they may be damaged.
    pub fn are_notes_unreadable(&self) -> bool {
        !self.notes_storage.is_loaded && self.notes_storage.retries.failed_reads >= READ_ATTEMPTS
    }

    /// Gives up on stored notes that cannot be read, so that new ones can be saved.
    pub(super) fn discard_unreadable_notes(&mut self) -> Vec<Effect> {
        if !self.are_notes_unreadable() {
            return Vec::new();
        }
        let effects = self.on_notes_loaded(Notes::default());
        self.notes.changed = true;
        effects
    }

    pub(super) fn on_notes_loaded(&mut self, mut stored: Notes) -> Vec<Effect> {
        let is_first = !std::mem::replace(&mut self.notes_storage.is_loaded, true);
        let is_saved =
            std::mem::take(&mut self.notes_storage.writes).is_settled && !self.notes.changed;
        // The note has drafts for the engine's chats only if an earlier release has written it.
        let mut imported = Notes::default();
        self.list.drafts.copy_stored(&stored, &mut imported);
        let has_imports = imported != Notes::default();
        if !is_first && stored != Notes::default() {
            let mut own = Notes::default();
            self.list.drafts.copy_stored(&self.notes, &mut own);
            stored.merge(own);
            stored.changed = false;
        }
        if is_first {
            // The user may have typed while loading failed.
            let meanwhile = std::mem::replace(&mut self.notes, stored);
            self.notes.merge(meanwhile);
            self.notes_storage.error = None;
        } else if is_saved && stored != Notes::default() {
            // Another program may have restored a backup while the app had no node.
            self.notes = stored;
        } else {
            // The previous node may have stopped before it saved them.
            self.notes.changed |= self.notes != stored;
        }
        self.notes.changed |= has_imports || self.list.drafts.differs_from(&self.notes);
        let mut lookups = self.follow_key_changes();
        lookups.extend(self.resume_after_lock());
        self.report_interrupted_forwards();
        self.report_interrupted_sheet();
        let mut effects = if is_first { self.resume_unsent_files() } else { Vec::new() };
        self.resume_replies();
        effects.extend(self.request_composer_targets());
        effects.extend(lookups);
        effects
    }

    pub(super) fn on_notes_not_loaded(&mut self, refusal: RequestFailure) -> Vec<Effect> {
        let failed = &mut self.notes_storage.retries.failed_reads;
        *failed = failed.saturating_add(u32::from(refusal.kind == ErrorKind::NoteFailed));
        match refusal.kind {
            // The next node is asked again.
            ErrorKind::Stopping => {}
            // An older node stores none, which the first attempt to save them reports.
            ErrorKind::BadRequest | ErrorKind::Unsupported => self.notes_storage.is_loaded = true,
            _ if self.notes_storage.is_loaded => return self.on_notes_loaded(Notes::default()),
            kind => {
                self.notes_storage.error = Some(kind);
                // The timer that saves changed notes also spaces the attempts.
                (self.notes_storage.retries.is_due, self.notes.changed) = (true, true);
            }
        }
        Vec::new()
    }
}

pub(super) fn request_notes() -> Effect {
    Effect::Request(Request::Kept { key: KEY.into() }, RequestTag::LoadNotes)
}
