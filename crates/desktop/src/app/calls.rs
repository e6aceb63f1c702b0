//! Keeps a call's sound, the ringtone and the notification in step with the state.

use tortalk_client::call::{DeviceChoice, Phone, Ringer};
use tortalk_media::{Audio, Worker};

use super::App;
use crate::backend::CallHandle;
use crate::state::PersonId;

/// The sound that calls make.
pub(super) struct CallSound {
    phone: Phone,
    ringer: Ringer,
    /// The user's call, with the number of its attempt.
    call: Option<(u64, CallHandle)>,
    /// The id of the call that rang when the notification setting was last read.
    rung: Option<u64>,
}

impl CallSound {
    pub(super) fn new(worker: Worker) -> Self {
        // It only rings, for which it needs no profile.
        let phone = Phone::new("", Audio::new(worker));
        Self { phone, ringer: Ringer::default(), call: None, rung: None }
    }

    /// Hangs up and stops ringing.
    pub(super) fn stop(&mut self) {
        (self.call, self.ringer) = Default::default();
    }
}

impl App {
    pub(super) fn sync_call(&mut self) {
        let (state, sound) = (&self.state, &mut self.call_sound);
        let chosen = |id: &String| Some(id.clone()).filter(|id| !id.is_empty());
        let mut choice = DeviceChoice::default();
        choice.microphone = chosen(&state.prefs.microphone);
        choice.speaker = chosen(&state.prefs.speaker);

        let own = state.own_call();
        sound.call.take_if(|(attempt, _)| own.is_none_or(|own| own.attempt != *attempt));
        if let Some(own) = own {
            let start = || (own.attempt, self.backend.start_call(own.clone(), choice.clone()));
            let (_, handle) = sound.call.get_or_insert_with(start);
            handle.send_if_modified(|used| std::mem::replace(used, choice.clone()) != choice);
        }
        sound.phone.choice = choice;
        match state.incoming_call().filter(|_| state.is_ringing()) {
            Some(call) => sound.ringer.follow(&sound.phone, call),
            None => sound.ringer = Ringer::default(),
        }
        // The user needs a way to end a call, and to answer one if there is no tray icon to click.
        if own.is_some() || state.incoming_call().is_some() && !self.platform.has_tray() {
            self.visibility.open_minimized();
        }
        self.announce_call();
    }

    /// Keeps a notification up for as long as a call rings unseen.
    fn announce_call(&mut self) {
        let call = self.state.incoming_call().filter(|_| !self.state.host.is_attended).cloned();
        let id = call.as_ref().map(|call| call.id);
        if std::mem::replace(&mut self.call_sound.rung, id) != id {
            self.refresh_notification_setting();
        }
        let title = call.and_then(|it| self.event_title(&PersonId::new(&it.identity), &it.name));
        self.platform.announce_call(&self.words, id.zip(title));
    }
}
