//! The wanted state of the microphone and the speaker. The platform layer follows it, so dropping a
//! value here stops the device.

use std::collections::VecDeque;
use std::time::Duration;

use tortalk_node::control::protocol::FileKind;

use super::{Attachment, FileJob, Source};
use crate::notice_text::NoticeText;
use crate::picture::Shared;
use crate::state::{Effect, PersonId, State};

/// A finished recording.
pub type Recorded = Shared<tortalk_media::Recording>;

/// A recording in progress.
#[derive(Debug, Clone, PartialEq)]
pub struct Recording {
    /// The recipient.
    pub who: PersonId,
    /// The length so far.
    pub elapsed: Duration,
    /// The latest input levels from 0 to 1, oldest first.
    pub levels: VecDeque<f32>,
    /// Set once the user has ended it.
    pub end: Option<RecordingEnd>,
}

/// The use of a recording once it has stopped.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum RecordingEnd {
    /// Keep it in the composer.
    Attach,
    /// Send it.
    Send,
}

/// A voice message that is playing or paused.
#[derive(Debug, Clone, PartialEq)]
pub struct Playback {
    /// Its conversation.
    pub who: PersonId,
    /// Its message, or the key of a recording that has not been sent.
    pub id: String,
    /// True if it should be playing.
    pub is_playing: bool,
    /// The current position.
    pub position: Duration,
    /// The real duration, once it is known.
    pub duration: Option<Duration>,
    /// True if the user has moved `position` and the player has not followed yet.
    pub is_seeking: bool,
    /// The content, until the player takes it.
    pub content: Option<Shared<Vec<u8>>>,
}

/// An action on voice messages. Strings are the ids of a [`Playback`].
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum VoiceAction {
    /// Start recording.
    Record,
    /// Stop recording.
    Stop(RecordingEnd),
    /// Discard the recording.
    Discard,
    /// Play or pause.
    Toggle(String),
    /// Move to a position.
    Seek(String, Duration),
    /// Choose the next speed.
    ChangeSpeed,
    /// End the playback.
    Close,
}

impl State {
    pub(super) fn handle_voice_action(
        &mut self,
        who: PersonId,
        action: VoiceAction,
    ) -> Vec<Effect> {
        let (id, position) = match action {
            // The other person would hear it.
            VoiceAction::Record | VoiceAction::Toggle(_) if self.call().is_some() => {
                self.show_file_error(who, NoticeText::Message("view-call-in-call"));
                return Vec::new();
            }
            VoiceAction::Toggle(id) => (id, None),
            VoiceAction::Seek(id, position) => (id, Some(position)),
            VoiceAction::Record => {
                // The microphone would pick it up.
                self.files.playback = None;
                let (elapsed, levels) = Default::default();
                self.files.recording.get_or_insert(Recording { who, elapsed, levels, end: None });
                return Vec::new();
            }
            VoiceAction::Stop(end) => {
                self.files.recording.iter_mut().for_each(|recording| recording.end = Some(end));
                return Vec::new();
            }
            VoiceAction::ChangeSpeed => {
                self.files.speedup = (self.files.speedup + 50) % 150;
                return Vec::new();
            }
            VoiceAction::Close => {
                self.files.playback = None;
                return Vec::new();
            }
            VoiceAction::Discard => {
                self.files.recording = None;
                return Vec::new();
            }
        };
        let mut effects = Vec::new();
        self.files.playback.take_if(|playback| playback.id != id);
        let unsent = self.unsent_recording(&who, &id).cloned();
        let playback = self.files.playback.get_or_insert_with(|| {
            let content = unsent.map(|recording| Shared::new(recording.bytes.clone()));
            if content.is_none() {
                effects.push(Effect::File(FileJob::ReadVoice(who.clone(), id.clone())));
            }
            let (is_playing, position, duration, is_seeking) = Default::default();
            Playback { who, id, is_playing, position, duration, is_seeking, content }
        });
        match position {
            Some(position) => (playback.position, playback.is_seeking) = (position, true),
            None => playback.is_playing = !playback.is_playing,
        }
        effects
    }

    /// Ends the playback, and starts the next message of the open chat if that is a voice message.
    pub(super) fn play_next(&mut self) -> Vec<Effect> {
        let Some(Playback { who, id, .. }) = self.files.playback.take() else { return Vec::new() };
        // The microphone would pick it up.
        let thread = self.thread_of(&who).filter(|_| self.files.recording.is_none());
        let all = thread.into_iter().flat_map(|thread| &thread.in_view().0.messages);
        let next = all.skip_while(|item| item.message.message_id != id).nth(1).filter(|item| {
            item.file.as_ref().is_some_and(|file| file.kind == FileKind::Voice && file.readable)
        });
        let Some(next) = next else { return Vec::new() };
        let (id, row) = (next.message.message_id.clone(), next.message.row);
        // It can be out of view, and a disappearing message must not be heard without its timer.
        let mut effects = self.mark_row_read(&who, row);
        effects.extend(self.handle_voice_action(who, VoiceAction::Toggle(id)));
        effects
    }

    fn unsent_recording(&self, who: &PersonId, key: &str) -> Option<&Recorded> {
        self.files.outboxes.get(who)?.items.iter().find_map(|item| match &item.source {
            Source::Voice(recording) if item.key.to_string() == key => Some(recording),
            _ => None,
        })
    }

    /// Stops playing a recording from the composer, whose controls are about to change.
    pub(super) fn stop_preview(&mut self, who: &PersonId) {
        let playing = self.files.playback.as_ref();
        if playing.is_some_and(|one| self.unsent_recording(who, &one.id).is_some()) {
            self.files.playback = None;
        }
    }

    pub(super) fn on_voice_read(
        &mut self,
        who: PersonId,
        id: &str,
        content: Result<Shared<Vec<u8>>, NoticeText>,
    ) {
        let Some(playback) = self.files.playback.as_mut().filter(|one| one.id == id) else {
            return;
        };
        match content {
            Ok(content) => playback.content = Some(content),
            Err(error) => {
                self.files.playback = None;
                self.show_file_error(who, error);
            }
        }
    }

    /// Sends a recording only if the user asked for that, and it is complete.
    pub(super) fn on_recorded(&mut self, result: Result<Recorded, NoticeText>) -> Vec<Effect> {
        let Some(Recording { who, end, .. }) = self.files.recording.take() else {
            return Vec::new();
        };
        let recorded = match result {
            Ok(recorded) => recorded,
            Err(error) => {
                self.show_file_error(who, error);
                return Vec::new();
            }
        };
        let (size, is_interrupted) = (recorded.bytes.len() as u64, recorded.interrupted);
        let item = Attachment::new(String::new(), size, Source::Voice(recorded), false);
        if end == Some(RecordingEnd::Send) && !is_interrupted {
            return vec![self.send_attachments(who, vec![item], false, String::new())];
        }
        let effects = self.attach(&who, item);
        if is_interrupted {
            self.show_file_error(who, NoticeText::Message("files-error-interrupted"));
        }
        effects
    }
}
