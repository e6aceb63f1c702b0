//! Voice calls: connects the user's microphone and speaker to a call of the node.
//!
//! An application sends [`take_calls`] once, and passes every `call` event to a [`Ringer`]. It
//! places or answers a call with a [`Phone`], and keeps the [`Call`] for as long as that lasts. To
//! decline, it sends `hang_up` on its session.

use std::convert::Infallible;
use std::path::PathBuf;
use std::sync::Arc;
use std::time::{Duration, Instant};

use data_encoding::BASE64;
use tokio::sync::{mpsc, watch};
use tokio::task::{JoinHandle, spawn_blocking};
use tortalk_media::{Audio, CALL_FRAME_BYTES, CallSound, Tone, VoiceError, WorkerError};
use tortalk_node::Handle;
use tortalk_node::control::client::{Client, ClientError};
use tortalk_node::control::event::NodeEvent;
use tortalk_node::control::protocol::{CallState, CallView, ErrorKind, Request, Response, Text};

use crate::session::{EventStream, Session, SessionError};

pub use tortalk_media::{Device, DeviceChoice, Devices};

/// The recorded frames that wait for the node, which is also the most in one request.
const FRAMES_MAX: usize = 16;
/// The pause before a refused request is repeated.
const RETRY_INTERVAL: Duration = Duration::from_millis(200);

type Recorded = mpsc::Receiver<[u8; CALL_FRAME_BYTES]>;
type Failure = watch::Receiver<Option<VoiceError>>;

/// The reason that a call has not started, or has broken off.
#[derive(Debug, thiserror::Error)]
#[non_exhaustive]
pub enum CallError {
    /// The microphone, the speaker or the worker is not available.
    #[error(transparent)]
    Sound(#[from] VoiceError),
    /// The running node is of a release without calls.
    #[error("the running torTalk is too old for calls: restart it with this version")]
    OlderNode,
    /// The node has refused the call, or is gone.
    #[error(transparent)]
    Session(SessionError),
}

impl From<SessionError> for CallError {
    fn from(error: SessionError) -> Self {
        match error.kind() {
            Some(ErrorKind::BadRequest) => Self::OlderNode,
            _ => Self::Session(error),
        }
    }
}

/// Lets calls ring for as long as the session lasts, and returns the call in progress.
///
/// # Errors
/// [`CallError::OlderNode`], or [`CallError::Session`] if the node is gone.
pub async fn take_calls(session: &Session) -> Result<Option<CallView>, CallError> {
    session.request(Request::TakeCalls).await?;
    Ok(view_in(session.request(Request::CurrentCall).await?))
}

/// Places and answers the calls of one profile. It opens nothing by itself.
#[derive(Debug, Clone)]
#[non_exhaustive]
pub struct Phone {
    dir: PathBuf,
    audio: Audio,
    /// The devices with which a call starts or rings.
    pub choice: DeviceChoice,
}

impl Phone {
    /// Takes the profile's folder, in which a running node has its socket.
    pub fn new(dir: impl Into<PathBuf>, audio: Audio) -> Self {
        Self { dir: dir.into(), audio, choice: DeviceChoice::default() }
    }

    /// Lists the microphones and speakers.
    ///
    /// # Errors
    /// If the system has no sound.
    pub async fn devices(&self) -> Result<Devices, VoiceError> {
        let audio = self.audio.clone();
        spawn_blocking(move || audio.devices()).await.map_err(|_| WorkerError::Crashed)?
    }

    /// Opens the devices, and only then calls a contact. Without a route to them, it keeps trying
    /// for `route_wait`, which a node needs just after its start.
    ///
    /// # Errors
    /// See [`CallError`]. No offer has been sent.
    pub async fn place(
        &self,
        session: &Session,
        who: &str,
        route_wait: Duration,
    ) -> Result<Call, CallError> {
        let (parts, started) = (self.open(session).await?, Instant::now());
        loop {
            match parts.line.request(Request::Call { who: who.to_owned() }).await {
                Err(error)
                    if error.kind() == Some(ErrorKind::NoCallRoute)
                        && started.elapsed() < route_wait => {}
                response => {
                    let view = view_in(response.map_err(CallError::Session)?);
                    return Ok(parts.start(view.ok_or(CallError::OlderNode)?));
                }
            }
            tokio::time::sleep(RETRY_INTERVAL).await;
        }
    }

    /// Opens the devices, and only then answers the incoming call.
    ///
    /// # Errors
    /// See [`CallError`]. After [`CallError::Sound`] the call still rings.
    pub async fn answer(&self, session: &Session, call: &CallView) -> Result<Call, CallError> {
        let parts = self.open(session).await?;
        parts.line.request(Request::Answer { call: call.id }).await?;
        Ok(parts.start(call.clone()))
    }

    async fn open(&self, session: &Session) -> Result<Parts, CallError> {
        let line = match session {
            Session::Running(_) => {
                Line::Running(Client::connect(&self.dir).await.map_err(SessionError::from)?)
            }
            Session::Own(node) => Line::Own(node.handle().for_another()),
        };
        // An older node must not cause the microphone to open.
        line.request(Request::CurrentCall).await?;
        let ((frames, recorded), (failed, failure)) =
            (mpsc::channel(FRAMES_MAX), watch::channel(None));
        let output = move |frame| match frame {
            Ok(frame) => drop(frames.try_send(frame)),
            Err(error) => drop(failed.send(Some(error))),
        };
        let (audio, choice) = (self.audio.clone(), self.choice.clone());
        let opened = spawn_blocking(move || audio.start_call(choice, output)).await;
        let sound = opened.map_err(|_| VoiceError::from(WorkerError::Crashed))??;
        let events = match &line {
            Line::Running(client) => {
                EventStream::Running(client.events().await.map_err(SessionError::from)?)
            }
            Line::Own(handle) => EventStream::Own(handle.events()),
        };
        Ok(Parts { line, sound, events, recorded, failure })
    }
}

/// A call that the user has placed or answered, whose sound flows in the background. The devices
/// are released as soon as it ends. Dropping it hangs up.
#[derive(Debug)]
pub struct Call {
    active: Arc<Active>,
    views: watch::Receiver<CallView>,
    failure: Failure,
    task: JoinHandle<()>,
}

impl Call {
    /// Returns the call's latest view.
    pub fn view(&self) -> CallView {
        self.views.borrow().clone()
    }

    /// Waits for the next view. The last has the state `Ended`, and lacks a result if the node is
    /// gone; it is then returned at once. Cancel safe.
    pub async fn changed(&mut self) -> CallView {
        let _has_ended = self.views.changed().await;
        self.views.borrow_and_update().clone()
    }

    /// Waits for the last view. Cancel safe.
    pub async fn ended(&self) -> CallView {
        let mut views = self.views.clone();
        while views.changed().await.is_ok() {}
        self.view()
    }

    /// Returns the failure of the sound that has made this side hang up.
    pub fn failure(&self) -> Option<VoiceError> {
        *self.failure.borrow()
    }

    /// Mutes or unmutes the microphone.
    ///
    /// # Errors
    /// If the call has ended, or the node is gone.
    pub async fn set_muted(&self, is_muted: bool) -> Result<(), SessionError> {
        let request = Request::Mute { call: self.active.id, yes: is_muted };
        self.active.line.request(request).await.map(drop)
    }

    /// Moves the call to other devices.
    pub fn choose(&self, choice: DeviceChoice) {
        self.active.sound.choose(choice);
    }

    /// Releases the devices, and waits up to 2 s for the other side to learn of the end.
    pub async fn hang_up(&self) {
        self.active.hang_up().await;
    }
}

impl Drop for Call {
    fn drop(&mut self) {
        // The node hangs up once the task has dropped the connection.
        self.active.sound.close();
        self.task.abort();
    }
}

/// Rings on the speaker while a call is incoming, unless its chat is muted. Dropping it stops that.
#[derive(Debug, Default)]
pub struct Ringer(Option<(u64, CallSound)>);

impl Ringer {
    /// Starts or stops ringing for the view in a `call` event. It does not block.
    pub fn follow(&mut self, phone: &Phone, call: &CallView) {
        let is_known = self.0.as_ref().is_some_and(|(id, _)| *id == call.id);
        match (call.state == CallState::Incoming && !call.silent, is_known) {
            (true, false) => self.0 = Some((call.id, phone.audio.ring(phone.choice.clone()))),
            (false, true) => self.0 = None,
            _ => {}
        }
    }
}

/// A call's own client of the node, so that no large response delays its sound.
#[derive(Debug)]
enum Line {
    Running(Client),
    Own(Handle),
}

impl Line {
    async fn request(&self, request: Request) -> Result<Response, SessionError> {
        match self {
            Self::Running(client) => client.request(request).await.map_err(ClientError::into),
            Self::Own(handle) => Ok(handle.request(request).await?),
        }
    }
}

/// Everything that a call needs before the node hears of it.
struct Parts {
    line: Line,
    sound: CallSound,
    events: EventStream,
    recorded: Recorded,
    failure: Failure,
}

impl Parts {
    fn start(self, view: CallView) -> Call {
        let Self { line, sound, events, recorded, failure } = self;
        let active = Arc::new(Active { id: view.id, line, sound });
        let ((shown, views), call, failed) =
            (watch::channel(view), Arc::clone(&active), failure.clone());
        let task = tokio::spawn(async move {
            tokio::select! {
                () = call.follow(events, &shown) => {}
                never = call.send(recorded, failed) => match never {},
                never = call.receive() => match never {},
            }
            call.sound.close();
            shown.send_if_modified(|view| {
                let was_open = view.state != CallState::Ended;
                if was_open {
                    (view.state, view.detail) = (CallState::Ended, None);
                    view.status = Some(Text::new("view-call-ended"));
                }
                was_open
            });
        });
        Call { active, views, failure, task }
    }
}

#[derive(Debug)]
struct Active {
    id: u64,
    line: Line,
    sound: CallSound,
}

impl Active {
    /// Returns when the call has ended, or the node is gone.
    async fn follow(&self, mut events: EventStream, shown: &watch::Sender<CallView>) {
        while let Some(line) = events.next().await {
            let view = match line.event {
                NodeEvent::Call { call } if call.id == self.id => *call,
                NodeEvent::Missed { .. } => {
                    let current = self.line.request(Request::CurrentCall).await.ok();
                    let ours = current.and_then(view_in).filter(|view| view.id == self.id);
                    let Some(view) = ours else { return };
                    view
                }
                NodeEvent::Stopped => return,
                _ => continue,
            };
            self.sound.set_tone(match view.state {
                CallState::Ringing => Some(Tone::Ringback),
                CallState::Reconnecting => Some(Tone::Reconnecting),
                _ => None,
            });
            let has_ended = view.state == CallState::Ended;
            shown.send_replace(view);
            if has_ended {
                return;
            }
        }
    }

    async fn send(&self, mut recorded: Recorded, failure: Failure) -> Infallible {
        let mut frames = Vec::new();
        // What was recorded before the call began is not part of it.
        while recorded.try_recv().is_ok() {}
        while recorded.recv_many(&mut frames, FRAMES_MAX).await > 0 {
            let data = BASE64.encode(frames.as_flattened());
            frames.clear();
            // The events tell of the call's end.
            let _sent = self.line.request(Request::SendAudio { call: self.id, data }).await;
        }
        if failure.borrow().is_some() {
            self.hang_up().await;
        }
        std::future::pending().await
    }

    async fn receive(&self) -> Infallible {
        loop {
            let response = self.line.request(Request::ReceiveAudio { call: self.id }).await;
            let Ok(Response::Audio(audio)) = response else {
                tokio::time::sleep(RETRY_INTERVAL).await;
                continue;
            };
            for frame in audio.frames {
                let bytes = BASE64.decode(frame.data.as_bytes()).unwrap_or_default();
                if let Some(bytes) = bytes.as_array() {
                    self.sound.push(audio.path, frame.number, bytes);
                }
            }
        }
    }

    async fn hang_up(&self) {
        self.sound.close();
        // It fails only if the node is gone, which has ended the call too.
        let _told = self.line.request(Request::HangUp { call: self.id }).await;
    }
}

fn view_in(response: Response) -> Option<CallView> {
    if let Response::Call { call } = response { call.map(|view| *view) } else { None }
}
