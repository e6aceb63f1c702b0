//! The sound of a call, in both directions at once.
//!
//! The microphone and the speaker each have a thread, which passes pieces of 10 ms through the one
//! worker at its device's pace. A third thread picks the devices and keeps the worker alive.

pub(crate) mod processor;

use std::io::{BufReader, BufWriter, Write as _};
use std::process::{ChildStdin, ChildStdout};
use std::sync::mpsc::{self, Sender};
use std::sync::{Arc, Condvar, Mutex, MutexGuard, PoisonError};
use std::time::{Duration, Instant};
use std::{fmt, mem, thread};

use tortalk_voice::call::{FRAME_BYTES, FRAME_SAMPLES, Tone, TonePlayer};

use super::sound::{self, Microphone, Speaker};
use super::{Audio, VoiceError};
use crate::WorkerError;
use crate::worker::message::{self, Job, Request, exactly};
use crate::worker::{Process, lock};

const PIECE_SAMPLES: usize = FRAME_SAMPLES / 2;
pub(super) const PIECE_BYTES: usize = PIECE_SAMPLES * 2;
/// The sound that is queued for the speaker, and the most that a busy computer makes it grow to.
pub(super) const PLAYBACK_BUFFER: Duration = Duration::from_millis(30);
const PLAYBACK_BUFFER_MAX: Duration = Duration::from_millis(200);
/// The pieces without an underrun after which the queue shrinks: 10 s. Each change moves the echo.
const SHRINK_PIECES: u32 = 1000;
/// A frame after its path and its number.
const ARRIVAL_BYTES: usize = 8 + FRAME_BYTES;
/// The frames that wait for the speaker's thread. The jitter buffer has no use for older ones.
const ARRIVALS_MAX: usize = 50;
/// A request names a tone by its index here.
const TONES: [Tone; 3] = [Tone::Incoming, Tone::Ringback, Tone::Reconnecting];
/// The interval at which the devices and the worker are checked.
const CHECK_INTERVAL: Duration = Duration::from_secs(1);
/// The pause before a device that has failed is opened again.
const RETRY_INTERVAL: Duration = Duration::from_millis(200);
/// The other side's frames may be what crashes the worker, so a call gets only so many new ones.
const RESTARTS_MAX: u32 = 3;

/// A microphone or a speaker.
#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub struct Device {
    /// The system's identifier, which stays the same when the device is plugged in again.
    pub id: String,
    /// Its name for the user.
    pub name: String,
    /// True if it is the system's default.
    pub is_default: bool,
}

/// The devices that a call can use.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
#[non_exhaustive]
pub struct Devices {
    /// The microphones. A speaker's monitor is none, since it records what other programs play.
    pub microphones: Vec<Device>,
    /// The speakers and headphones.
    pub speakers: Vec<Device>,
}

/// The ids of the user's devices. While one is `None` or unplugged, the default takes its place.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
#[non_exhaustive]
pub struct DeviceChoice {
    /// The microphone.
    pub microphone: Option<String>,
    /// The speaker.
    pub speaker: Option<String>,
}

/// The open devices of a call. No method blocks, and dropping it releases them.
pub struct CallSound(Arc<Shared>);

struct Shared {
    audio: Audio,
    state: Mutex<State>,
    changed: Condvar,
    /// `None` while no worker runs.
    pipes: Mutex<Option<(BufWriter<ChildStdin>, BufReader<ChildStdout>)>>,
}

#[derive(Default)]
struct State {
    is_closed: bool,
    choice: DeviceChoice,
    /// The devices that should be open now.
    picked: DeviceChoice,
    /// True if a check is due before its time.
    needs_check: bool,
    tone: Option<Tone>,
    arrivals: Vec<u8>,
    /// The start of the request that the worker has not answered yet.
    busy_since: Option<Instant>,
    worker_failure: Option<WorkerError>,
}

/// The outcome of a thread's start.
type Started = Sender<Result<(), VoiceError>>;

impl Audio {
    /// Lists the devices. It blocks until the system has answered.
    ///
    /// # Errors
    /// If the system has no sound, or does not respond.
    pub fn devices(&self) -> Result<Devices, VoiceError> {
        sound::devices(self.server.as_deref())
    }

    /// Opens the microphone and the speaker for a call, and blocks until both are open.
    ///
    /// Other threads pass `output` each recorded frame, and none while no microphone works. If the
    /// worker keeps failing, they pass it the error and release the devices. It must not block.
    ///
    /// # Errors
    /// The reason that a device or the worker is not available.
    pub fn start_call(
        &self,
        choice: DeviceChoice,
        output: impl Fn(Result<[u8; FRAME_BYTES], VoiceError>) + Clone + Send + 'static,
    ) -> Result<CallSound, VoiceError> {
        let (sound, report) = (CallSound::new(self, choice), output.clone());
        sound.0.pick(&self.devices()?);
        sound.start("call-worker", move |shared, started| {
            if let Err(error) = shared.keep_worker(&started) {
                shared.update(|state| state.is_closed = true);
                started.send(Err(error.into())).ok();
                report(Err(error.into()));
            }
        })?;
        sound.start("call-speaker", |shared, started| {
            shared.keep_speaker(&started, || shared.next_piece());
        })?;
        sound.start("call-microphone", move |shared, started| {
            shared.keep_microphone(&started, |frame| output(Ok(frame)));
        })?;
        Ok(sound)
    }

    /// Plays the tone of an incoming call in the background, if a speaker works. It opens neither
    /// the microphone nor a worker.
    pub fn ring(&self, choice: DeviceChoice) -> CallSound {
        let (sound, mut tones) = (CallSound::new(self, choice), TonePlayer::default());
        tones.set(Some(Tone::Incoming));
        let ring = move |shared: &Shared, started: Started| {
            shared.pick(&shared.audio.devices().unwrap_or_default());
            shared.keep_speaker(&started, || {
                let mut piece = [0.0; PIECE_SAMPLES];
                tones.mix(&mut piece);
                to_bytes(&piece)
            });
        };
        sound.spawn("call-ringer", ring, mpsc::channel().0).ok();
        sound
    }
}

impl CallSound {
    /// Takes a frame of the other side, with the path and the number that the node has given it.
    pub fn push(&self, path: u32, number: u32, frame: &[u8; FRAME_BYTES]) {
        let arrivals = &mut lock(&self.0.state).arrivals;
        arrivals.extend([&path.to_le_bytes()[..], &number.to_le_bytes(), frame].concat());
        arrivals.drain(..arrivals.len().saturating_sub(ARRIVALS_MAX * ARRIVAL_BYTES));
    }

    /// Plays a tone on top of the other side's sound, until it is replaced.
    pub fn set_tone(&self, tone: Option<Tone>) {
        lock(&self.0.state).tone = tone;
    }

    /// Moves the call to other devices.
    pub fn choose(&self, choice: DeviceChoice) {
        self.0.update(|state| (state.choice, state.needs_check) = (choice, true));
    }

    /// Releases the devices and ends the worker, like dropping it.
    pub fn close(&self) {
        self.0.update(|state| state.is_closed = true);
    }

    fn new(audio: &Audio, choice: DeviceChoice) -> Self {
        let state = Mutex::new(State { choice, ..State::default() });
        let (audio, changed, pipes) = (audio.clone(), Condvar::new(), Mutex::default());
        Self(Arc::new(Shared { audio, state, changed, pipes }))
    }

    /// Starts a thread, and waits for its first report.
    fn start(
        &self,
        name: &str,
        work: impl FnOnce(&Shared, Started) + Send + 'static,
    ) -> Result<(), VoiceError> {
        let (started, outcome) = mpsc::channel();
        self.spawn(name, work, started)?;
        outcome.recv().unwrap_or(Err(VoiceError::Worker(WorkerError::Crashed)))
    }

    fn spawn(
        &self,
        name: &str,
        work: impl FnOnce(&Shared, Started) + Send + 'static,
        started: Started,
    ) -> Result<(), WorkerError> {
        let (shared, builder) = (Arc::clone(&self.0), thread::Builder::new().name(name.to_owned()));
        let spawned = builder.spawn(move || work(&shared, started));
        spawned.map(drop).map_err(|error| WorkerError::Start(error.kind()))
    }
}

impl Drop for CallSound {
    fn drop(&mut self) {
        self.close();
    }
}

impl fmt::Debug for CallSound {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.debug_struct("CallSound").finish_non_exhaustive()
    }
}

impl Shared {
    fn update(&self, change: impl FnOnce(&mut State)) {
        change(&mut lock(&self.state));
        self.changed.notify_all();
    }

    /// Waits until `is_due` holds or the call is closed, but no longer than `timeout`.
    fn wait(&self, timeout: Duration, is_due: impl Fn(&State) -> bool) -> MutexGuard<'_, State> {
        let is_idle = |state: &mut State| !state.is_closed && !is_due(state);
        let waited = self.changed.wait_timeout_while(lock(&self.state), timeout, is_idle);
        waited.unwrap_or_else(PoisonError::into_inner).0
    }

    fn pick(&self, devices: &Devices) {
        let best = |devices: &[Device], chosen: &Option<String>| {
            let rank = |it: &&Device| (chosen.as_ref() != Some(&it.id), !it.is_default);
            devices.iter().min_by_key(rank).map(|device| device.id.clone())
        };
        self.update(|State { picked, choice, .. }| {
            picked.microphone = best(&devices.microphones, &choice.microphone);
            picked.speaker = best(&devices.speakers, &choice.speaker);
        });
    }

    /// Runs workers until the call is closed. A worker must stay on the thread that started it.
    fn keep_worker(&self, started: &Started) -> Result<(), WorkerError> {
        let mut restarts = 0;
        loop {
            let mut process = Process::start(&self.audio.worker, None)?;
            let (input, output) = process.take_pipes()?;
            let mut pipes = lock(&self.pipes);
            *pipes = Some((BufWriter::new(input), BufReader::new(output)));
            lock(&self.state).worker_failure = None;
            drop(pipes);
            started.send(Ok(())).ok();
            match self.watch(process.timeout()) {
                Err(_) if restarts < RESTARTS_MAX => restarts += 1,
                result => return result,
            }
        }
    }

    /// Follows the devices until the call is closed or the worker fails.
    fn watch(&self, timeout: Duration) -> Result<(), WorkerError> {
        loop {
            let mut state = self.wait(CHECK_INTERVAL, |state| state.needs_check);
            match *state {
                State { is_closed: true, .. } => return Ok(()),
                State { worker_failure: Some(error), .. } => return Err(error),
                State { busy_since: Some(since), .. } if since.elapsed() > timeout => {
                    return Err(WorkerError::TimedOut);
                }
                _ => state.needs_check = false,
            }
            drop(state);
            if let Ok(devices) = self.audio.devices() {
                self.pick(&devices);
            }
        }
    }

    fn keep_microphone(&self, started: &Started, output: impl Fn([u8; FRAME_BYTES])) {
        let open = |id: Option<&str>| {
            let id = id.ok_or(VoiceError::NoMicrophone)?;
            Ok((Microphone::open_for_call(self.audio.server.as_deref(), id)?, Vec::new()))
        };
        let step = |(microphone, recorded): &mut (Microphone, Vec<u8>)| {
            recorded.extend(microphone.read()?);
            let (pieces, rest) = recorded.as_chunks::<PIECE_BYTES>();
            for piece in pieces {
                let frame = self.ask(Request::new(Job::RecordCall, piece), FRAME_BYTES);
                frame.as_array().copied().map(&output);
            }
            *recorded = rest.to_vec();
            Ok(())
        };
        self.keep_device(started, |picked| &picked.microphone, open, step);
    }

    fn keep_speaker(&self, started: &Started, mut next_piece: impl FnMut() -> Vec<u8>) {
        let open = |id: Option<&str>| {
            let id = id.ok_or(VoiceError::NoSpeaker)?;
            Ok((Speaker::open_for_call(self.audio.server.as_deref(), id)?, QueueLength::new()))
        };
        let step = |(speaker, length): &mut (Speaker, QueueLength)| {
            speaker.wait_for_room(PIECE_BYTES)?;
            if let Some(buffer) = length.adapt(speaker.take_underrun()) {
                speaker.set_buffer(buffer)?;
            }
            speaker.write(&next_piece())
        };
        self.keep_device(started, |picked| &picked.speaker, open, step);
    }

    /// Repeats `step` on whichever device is picked, until the call is closed.
    fn keep_device<S>(
        &self,
        started: &Started,
        side: fn(&DeviceChoice) -> &Option<String>,
        open: impl Fn(Option<&str>) -> Result<S, VoiceError>,
        mut step: impl FnMut(&mut S) -> Result<(), VoiceError>,
    ) {
        let wanted = || {
            let state = lock(&self.state);
            (!state.is_closed).then(|| side(&state.picked).clone())
        };
        while let Some(id) = wanted() {
            let result = open(id.as_deref()).and_then(|mut stream| {
                started.send(Ok(())).ok();
                while wanted().as_ref() == Some(&id) {
                    step(&mut stream)?;
                }
                Ok(())
            });
            if let Err(error) = result {
                started.send(Err(error)).ok();
                self.update(|state| state.needs_check |= id.is_some());
                drop(self.wait(RETRY_INTERVAL, |state| *side(&state.picked) != id));
            }
        }
    }

    fn next_piece(&self) -> Vec<u8> {
        let mut state = lock(&self.state);
        let tone = TONES.iter().position(|tone| Some(*tone) == state.tone).unwrap_or(TONES.len());
        let (numbers, arrivals) = ([tone as u32, 0, 0, 0], mem::take(&mut state.arrivals));
        drop(state);
        let request = Request { job: Job::PlayCall, numbers, bytes: &arrivals };
        let mut piece = self.ask(request, PIECE_BYTES);
        piece.resize(PIECE_BYTES, 0);
        piece
    }

    /// Returns the worker's answer, or no bytes if it has failed. [`Self::watch`] enforces the
    /// timeout, because a thread for each of 200 requests a second would delay them.
    fn ask(&self, request: Request<'_>, bytes_max: usize) -> Vec<u8> {
        let mut pipes = lock(&self.pipes);
        let Some((input, output)) = &mut *pipes else { return Vec::new() };
        lock(&self.state).busy_since = Some(Instant::now());
        let written = request.write(input).and_then(|()| input.flush());
        let reply = written.map_err(|_| WorkerError::Crashed).and_then(|()| {
            exactly(message::read_reply(output, bytes_max)?.map_err(|_| WorkerError::InvalidReply)?)
        });
        lock(&self.state).busy_since = None;
        reply.map(|[part]| part.bytes).unwrap_or_else(|error| {
            *pipes = None;
            self.update(|state| (state.worker_failure, state.needs_check) = (Some(error), true));
            Vec::new()
        })
    }
}

/// The length of the speaker's queue, which trades delay for unbroken sound on a busy computer.
struct QueueLength {
    buffer: Duration,
    smooth_pieces: u32,
}

impl QueueLength {
    const fn new() -> Self {
        Self { buffer: PLAYBACK_BUFFER, smooth_pieces: 0 }
    }

    /// Counts a piece, and returns the new length if it changes.
    fn adapt(&mut self, has_run_dry: bool) -> Option<Duration> {
        self.smooth_pieces = if has_run_dry { 0 } else { self.smooth_pieces % SHRINK_PIECES + 1 };
        let buffer = match self.smooth_pieces {
            0 => PLAYBACK_BUFFER_MAX.min(self.buffer * 3 / 2),
            SHRINK_PIECES => PLAYBACK_BUFFER.max(self.buffer * 2 / 3),
            _ => return None,
        };
        (mem::replace(&mut self.buffer, buffer) != buffer).then_some(buffer)
    }
}

fn to_bytes(samples: &[f32]) -> Vec<u8> {
    samples.iter().flat_map(|sample| ((sample * 32768.0) as i16).to_le_bytes()).collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_speakers_queue_grows_after_underruns_and_shrinks_again() {
        let mut length = QueueLength::new();
        let mut changes = |pieces, has_run_dry| {
            Vec::from_iter((0..pieces).filter_map(|_| Some(length.adapt(has_run_dry)?.as_millis())))
        };
        assert!(changes(5000, false).is_empty());
        assert_eq!(changes(100, true), [45, 67, 101, 151, 200]);
        assert!(changes(999, false).is_empty());
        assert_eq!(changes(9000, false), [133, 88, 59, 39, 30]);
    }
}
