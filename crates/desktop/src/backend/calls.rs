//! The sound of calls, which runs beside the backend's loop so that no other job delays its end.

use std::sync::Arc;
use std::time::Duration;

use tokio::sync::watch;
use tokio::task::JoinSet;
use tortalk_client::call::{CallError, Device, DeviceChoice, Phone};
use tortalk_client::session::Session;
use tortalk_media::{Audio, VoiceError};
use tortalk_node::control::protocol::CallView;

use super::{Backend, BackendLoop, Task};
use crate::notice_text::NoticeText;
use crate::state::{BackendEvent, CallEvent, OwnCall, SoundDevices};

/// The time for telling the other side of the end, before the node stops.
const HANG_UP_TIMEOUT: Duration = Duration::from_secs(2);

/// Chooses the devices of a call. Dropping it hangs up.
pub(crate) type CallHandle = watch::Sender<DeviceChoice>;

/// The calls of one session: the current one, and those that are hanging up.
#[derive(Default)]
pub(super) struct CallTasks {
    running: JoinSet<()>,
    /// Dropped when the session closes.
    open: watch::Sender<()>,
}

impl CallTasks {
    pub(super) async fn hang_up(self) {
        let Self { mut running, open } = self;
        drop(open);
        let all = async { while running.join_next().await.is_some() {} };
        let _told_or_unreachable = tokio::time::timeout(HANG_UP_TIMEOUT, all).await;
        running.shutdown().await;
    }
}

impl Backend {
    /// Places or answers a call.
    pub(crate) fn start_call(&self, call: OwnCall, devices: DeviceChoice) -> CallHandle {
        let (handle, choice) = watch::channel(devices);
        self.tasks
            .iter()
            .for_each(|tasks| _ = tasks.send(Task::Call(call.clone(), choice.clone())));
        handle
    }
}

impl BackendLoop {
    pub(super) fn start_call(&mut self, own: OwnCall, choice: watch::Receiver<DeviceChoice>) {
        let (phone, sender) = (self.phone(), self.sender.clone());
        // Without a session, the state is about to forget the call.
        let Some(open) = &mut self.open else { return };
        let (session, is_open) = (Arc::clone(&open.session), open.calls.open.subscribe());
        while open.calls.running.try_join_next().is_some() {}
        open.calls.running.spawn(async move {
            let result = run(phone, &session, &own, choice, is_open).await.map_err(explain);
            sender.send(BackendEvent::Call(CallEvent::Finished(own.attempt, result)));
        });
    }

    pub(super) fn list_sound_devices(&self) {
        let (phone, sender) = (self.phone(), self.sender.clone());
        tokio::spawn(async move {
            let all = phone.devices().await.unwrap_or_default();
            let named = |all: Vec<Device>| all.into_iter().map(|it| (it.id, it.name)).collect();
            let devices =
                SoundDevices { microphones: named(all.microphones), speakers: named(all.speakers) };
            sender.send(BackendEvent::Call(CallEvent::Devices(devices)));
        });
    }

    fn phone(&self) -> Phone {
        Phone::new(&self.dir, Audio::new(self.config.worker.clone()))
    }
}

/// Returns when the call has ended, or one of the two senders is gone.
async fn run(
    mut phone: Phone,
    session: &Session,
    own: &OwnCall,
    mut choice: watch::Receiver<DeviceChoice>,
    mut is_open: watch::Receiver<()>,
) -> Result<(), CallError> {
    phone.choice = choice.borrow_and_update().clone();
    let mut handle = choice.clone();
    let mut cancelled = std::pin::pin!(async move {
        tokio::select! {
            () = async { while handle.changed().await.is_ok() {} } => {}
            _ = is_open.changed() => {}
        }
    });
    let start = async {
        let Some(id) = own.answers else {
            return phone.place(session, own.who.as_str(), Duration::ZERO).await;
        };
        let mut incoming = CallView::default();
        incoming.id = id;
        phone.answer(session, &incoming).await
    };
    let call = tokio::select! {
        biased;
        () = &mut cancelled => return Ok(()),
        call = start => call?,
    };
    loop {
        tokio::select! {
            () = &mut cancelled => {
                call.hang_up().await;
                return Ok(());
            }
            _ = call.ended() => return call.failure().map_or(Ok(()), |error| Err(error.into())),
            Ok(()) = choice.changed() => call.choose(choice.borrow_and_update().clone()),
        }
    }
}

fn explain(error: CallError) -> NoticeText {
    NoticeText::Message(match error {
        CallError::Sound(VoiceError::UnsupportedPlatform | VoiceError::NoSoundServer) => {
            "call-error-no-sound"
        }
        CallError::Sound(VoiceError::NoMicrophone) => "files-error-no-microphone",
        CallError::Sound(VoiceError::NoSpeaker) => "files-error-no-speaker",
        CallError::Session(error) => match error.kind() {
            Some(kind) => return NoticeText::rejected(kind, &error.to_string()),
            None => return error.into(),
        },
        error => return NoticeText::detailed("call-error-sound", error),
    })
}
