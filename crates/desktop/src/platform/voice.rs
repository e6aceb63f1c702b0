//! Keeps the microphone and the speaker in step with the state.

use std::time::{Duration, Instant};

use tortalk_media::{Audio, Player, Recorder, VoiceError, Worker};

use crate::notice_text::NoticeText;
use crate::picture::Shared;
use crate::state::files::{FileEvent, Recording, RecordingEnd};
use crate::state::{Person, ProfileStage, State};

/// The interval between samples of the level and the position.
const POLL_INTERVAL: Duration = Duration::from_millis(80);
const LEVELS_MAX: usize = 160;

/// The open audio devices.
pub(crate) struct Voice {
    audio: Audio,
    recorder: Option<Recorder>,
    sampled_at: Instant,
    /// The player, its message, and true if it was last told to play.
    player: Option<(Player, String, bool)>,
}

impl Voice {
    pub(crate) fn new(worker: Worker) -> Self {
        Self { audio: Audio::new(worker), recorder: None, sampled_at: Instant::now(), player: None }
    }

    /// Returns the time until the next poll, while a device is in use.
    pub(crate) fn next_poll(&self) -> Option<Duration> {
        let is_playing = self.player.as_ref().is_some_and(|(.., is_playing)| *is_playing);
        (self.recorder.is_some() || is_playing).then_some(POLL_INTERVAL)
    }

    /// Starts, stops and polls the devices. Reports the end of a recording or a playback.
    pub(crate) fn sync(&mut self, state: &mut State, has_window: bool) -> Option<FileEvent> {
        // No device stays on without its controls.
        let is_shown = has_window && state.stage == ProfileStage::Open;
        let has_controls = is_shown && state.selection.is_none();
        let in_view = state.open_chat().filter(|_| has_controls).cloned();
        // A blocked contact's chat has no composer.
        let is_blocked =
            in_view.as_ref().and_then(|who| state.person(who)).is_some_and(Person::is_blocked);
        state.files.playback.take_if(|_| !is_shown);
        if self.sync_player(state) {
            return Some(FileEvent::Played);
        }
        let Some(recording) = &mut state.files.recording else {
            self.recorder = None;
            return None;
        };
        if Some(&recording.who) != in_view.as_ref() || is_blocked {
            recording.end.get_or_insert(RecordingEnd::Attach);
        }
        self.sync_recorder(recording)
    }

    fn sync_recorder(&mut self, recording: &mut Recording) -> Option<FileEvent> {
        let recorder = self.recorder.get_or_insert_with(|| self.audio.record());
        if recording.end.is_some() {
            recorder.stop();
        }
        recording.elapsed = recorder.elapsed();
        if self.sampled_at.elapsed() >= POLL_INTERVAL / 2 {
            self.sampled_at = Instant::now();
            if recording.levels.len() == LEVELS_MAX {
                recording.levels.pop_front();
            }
            recording.levels.push_back(recorder.level());
        }
        let result = recorder.poll()?;
        self.recorder = None;
        Some(FileEvent::Recorded(result.map(Shared::new).map_err(explain)))
    }

    /// Returns true if the message has played to its end.
    fn sync_player(&mut self, state: &mut State) -> bool {
        let wanted = state.files.playback.as_ref().map(|playback| &playback.id);
        self.player.take_if(|(_, id, _)| Some(&*id) != wanted);
        let Some(playback) = &mut state.files.playback else { return false };
        if playback.is_playing
            && let Some(content) = playback.content.take()
        {
            self.player = Some((self.audio.open(content.to_vec()), playback.id.clone(), false));
        }
        let Some((player, _, was_playing)) = &mut self.player else { return false };
        if let Some(error) = player.error() {
            let who = playback.who.clone();
            (state.files.playback, self.player) = (None, None);
            state.show_file_error(who, explain(error));
            return false;
        }
        if *was_playing && player.is_finished() && !playback.is_seeking {
            self.player = None;
            return true;
        }
        player.set_speed(100 + state.files.speedup);
        if std::mem::take(&mut playback.is_seeking) {
            player.seek(playback.position);
        }
        match (std::mem::replace(was_playing, playback.is_playing), playback.is_playing) {
            (false, true) => player.play(),
            (true, false) => player.pause(),
            _ => {}
        }
        (playback.position, playback.duration) = (player.position(), player.duration());
        false
    }
}

fn explain(error: VoiceError) -> NoticeText {
    NoticeText::Message(match error {
        VoiceError::UnsupportedPlatform | VoiceError::NoSoundServer => "files-error-no-sound",
        VoiceError::NoMicrophone => "files-error-no-microphone",
        VoiceError::NoSpeaker => "files-error-no-speaker",
        VoiceError::Empty => "files-error-nothing-recorded",
        VoiceError::Damaged | VoiceError::TooLong => "files-error-unplayable",
        error => return NoticeText::detailed("files-error-sound", error),
    })
}
