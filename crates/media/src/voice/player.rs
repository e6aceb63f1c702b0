//! Plays a voice message on a background thread.

use std::sync::{Arc, Condvar, Mutex, PoisonError};
use std::thread;
use std::time::Duration;

use super::sound::Speaker;
use super::tempo::Tempo;
use super::{
    Audio, PLAYBACK_RATE, VOICE_BYTES_MAX, VOICE_DURATION_MAX, VoiceError, to_duration, to_samples,
};
use crate::WorkerError;
use crate::worker::message::{Job, Request, exactly};
use crate::worker::{Process, lock};

/// The interval at which the speaker is fed and the position updated.
const TICK: Duration = Duration::from_millis(20);
/// The samples that are decoded at once: half a second.
const BLOCK_SAMPLES: u32 = PLAYBACK_RATE / 2;

/// A loaded voice message. No method blocks. It holds a thread and a worker process until it is
/// dropped, and the speaker only while it plays.
#[derive(Debug)]
pub struct Player(Arc<Shared>);

#[derive(Debug, Default)]
struct Shared {
    state: Mutex<State>,
    changed: Condvar,
}

#[derive(Debug, Default)]
struct State {
    mode: Mode,
    /// In samples, like `length`.
    position: u32,
    length: Option<u32>,
    /// The speed above the normal one, in per cent.
    speedup: u32,
    /// Counts the caller's commands. The thread abandons a run that began before the last one.
    generation: u64,
}

#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
enum Mode {
    #[default]
    Paused,
    Playing,
    Finished,
    Failed(VoiceError),
    Closed,
}

impl Player {
    pub(super) fn start(audio: Audio, bytes: Vec<u8>) -> Self {
        let shared = Arc::<Shared>::default();
        let thread_shared = Arc::clone(&shared);
        let builder = thread::Builder::new().name("voice-player".to_owned());
        if let Err(error) = builder.spawn(move || run(&audio, &bytes, &thread_shared)) {
            lock(&shared.state).mode = Mode::Failed(WorkerError::Start(error.kind()).into());
        }
        Self(shared)
    }

    /// Plays from the current position, or from the start after the end. After a failure it tries
    /// again.
    pub fn play(&self) {
        let mut state = lock(&self.0.state);
        // The thread holds the other reference; without it nothing can be played.
        if state.mode != Mode::Playing && Arc::strong_count(&self.0) > 1 {
            if state.mode == Mode::Finished {
                state.position = 0;
            }
            self.0.command(&mut state, Mode::Playing);
        }
    }

    /// Stops playing and keeps the position.
    pub fn pause(&self) {
        let mut state = lock(&self.0.state);
        if state.mode == Mode::Playing {
            self.0.command(&mut state, Mode::Paused);
        }
    }

    /// Moves to a position, at most to the end, and keeps playing if it was.
    pub fn seek(&self, position: Duration) {
        let mut state = lock(&self.0.state);
        state.position = to_samples(position, PLAYBACK_RATE).min(state.length.unwrap_or(u32::MAX));
        let mode = if state.mode == Mode::Finished { Mode::Paused } else { state.mode };
        self.0.command(&mut state, mode);
    }

    /// Sets the speed, from 100 to 200 per cent. The pitch stays the same.
    pub fn set_speed(&self, percent: u32) {
        let (mut state, speedup) = (lock(&self.0.state), percent.clamp(100, 200) - 100);
        if std::mem::replace(&mut state.speedup, speedup) != speedup {
            let mode = state.mode;
            self.0.command(&mut state, mode);
        }
    }

    /// The position that is being heard.
    pub fn position(&self) -> Duration {
        to_duration(lock(&self.0.state).position, PLAYBACK_RATE)
    }

    /// The message's length, once the file has been read.
    pub fn duration(&self) -> Option<Duration> {
        lock(&self.0.state).length.map(|length| to_duration(length, PLAYBACK_RATE))
    }

    /// Returns true from [`Self::play`] until a pause, the end or a failure.
    pub fn is_playing(&self) -> bool {
        lock(&self.0.state).mode == Mode::Playing
    }

    /// Returns true if the message has been played to its end.
    pub fn is_finished(&self) -> bool {
        lock(&self.0.state).mode == Mode::Finished
    }

    /// The failure that stopped loading or playing, until the next [`Self::play`].
    pub fn error(&self) -> Option<VoiceError> {
        match lock(&self.0.state).mode {
            Mode::Failed(error) => Some(error),
            _ => None,
        }
    }
}

impl Drop for Player {
    fn drop(&mut self) {
        self.0.command(&mut lock(&self.0.state), Mode::Closed);
    }
}

impl Shared {
    fn command(&self, state: &mut State, mode: Mode) {
        state.mode = mode;
        state.generation += 1;
        self.changed.notify_all();
    }

    /// Waits until the caller wants sound. Returns false if the player was dropped.
    fn wait_for_play(&self) -> bool {
        let idle = |state: &mut State| !matches!(state.mode, Mode::Playing | Mode::Closed);
        let waited = self.changed.wait_while(lock(&self.state), idle);
        waited.unwrap_or_else(PoisonError::into_inner).mode == Mode::Playing
    }
}

fn run(audio: &Audio, bytes: &[u8], shared: &Shared) {
    while let Err(error) = load_and_serve(audio, bytes, shared) {
        let mut state = lock(&shared.state);
        if state.mode != Mode::Closed {
            state.mode = Mode::Failed(error);
        }
        drop(state);
        if !shared.wait_for_play() {
            return;
        }
    }
}

/// Loads the file into a new worker, and plays it on demand until the player is dropped.
fn load_and_serve(audio: &Audio, bytes: &[u8], shared: &Shared) -> Result<(), VoiceError> {
    if bytes.len() > VOICE_BYTES_MAX {
        return Err(VoiceError::TooLong);
    }
    let mut decoder = Process::start(&audio.worker, None)?;
    let [reply] = exactly(decoder.call(Request::new(Job::OpenVoice, bytes), 0)??)?;
    let length = reply.numbers[0];
    if !(1..=to_samples(VOICE_DURATION_MAX, PLAYBACK_RATE)).contains(&length) {
        return Err(WorkerError::InvalidReply.into());
    }
    let mut state = lock(&shared.state);
    (state.length, state.position) = (Some(length), state.position.min(length));
    drop(state);
    while shared.wait_for_play() {
        play(audio, &mut decoder, length, shared)?;
    }
    Ok(())
}

/// Plays from the current position until the end or the next command. Closing the stream discards
/// the server's buffer, so a pause or a seek takes effect at once.
fn play(
    audio: &Audio,
    decoder: &mut Process,
    length: u32,
    shared: &Shared,
) -> Result<(), VoiceError> {
    let State { mode: Mode::Playing, position: start, generation, speedup, .. } =
        *lock(&shared.state)
    else {
        return Ok(());
    };
    let mut speaker = Speaker::open(audio.server.as_deref())?;
    let (mut next, mut decoded) = (start, Vec::new());
    let mut tempo = Tempo::new(100 + speedup);
    loop {
        if decoded.len() < speaker.requested_bytes() && next < length {
            let count = BLOCK_SAMPLES.min(length - next);
            decoded
                .extend(tempo.convert(read_samples(decoder, next, count)?, next + count == length));
            next += count;
        }
        let writable = decoded.len().min(speaker.requested_bytes()) / 2 * 2;
        if writable > 0 {
            speaker.write(decoded.drain(..writable).as_slice())?;
        }
        if decoded.is_empty() && next == length {
            speaker.drain()?;
        }
        let played = speaker.poll_played()?;
        let mut state = lock(&shared.state);
        if state.generation != generation {
            return Ok(());
        }
        let Some(played) = played else {
            (state.mode, state.position) = (Mode::Finished, length);
            return Ok(());
        };
        let played = played.saturating_add(played / 100 * speedup);
        // The server's estimate of its latency jitters, but the position must not run backwards.
        state.position = start.saturating_add(played).min(length).max(state.position);
        drop(shared.changed.wait_timeout(state, TICK));
    }
}

fn read_samples(decoder: &mut Process, first: u32, count: u32) -> Result<Vec<u8>, VoiceError> {
    let request = Request { job: Job::ReadVoice, numbers: [first, count, 0, 0], bytes: &[] };
    let length = count as usize * 2;
    let [part] = exactly(decoder.call(request, length)??)?;
    if part.bytes.len() == length { Ok(part.bytes) } else { Err(WorkerError::InvalidReply.into()) }
}
