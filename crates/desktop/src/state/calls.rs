//! Voice calls. The node describes the call, and this module says which sound the app should have.
//! The platform layer follows that, so dropping [`OwnCall`] releases the microphone.

use tortalk_node::control::protocol::{CallOutcome, CallState, CallView, Request, Response, Text};

use super::files::RecordingEnd;
use super::{Effect, PersonId, ProfileStage, RequestTag, State};
use crate::notice_text::NoticeText;

/// The time for which the bar says why a call has ended.
const OUTCOME_MS: u64 = 8_000;

/// The requests with which a session lets calls ring, and learns of one in progress.
pub(super) const REQUESTS: [Effect; 2] = [
    Effect::Request(Request::TakeCalls, RequestTag::Call),
    Effect::Request(Request::CurrentCall, RequestTag::Call),
];

/// The state of calls.
#[derive(Debug, Default)]
pub struct Calls {
    /// The node's call, which may be another client's.
    current: Option<CallView>,
    own: Option<OwnCall>,
    /// Stands for `own` until the node has described it.
    expected: Option<CallView>,
    /// A call that has ended by itself, and the Unix time in milliseconds until which it is shown.
    ended: Option<(CallView, u64)>,
    /// The id of the last call that the user has ended.
    left: Option<u64>,
    /// The id of the call for which the user wants to decide about a direct link.
    direct_prompt: Option<u64>,
    attempts: u64,
    /// The system's devices when their menu was last opened.
    pub devices: SoundDevices,
}

/// A call whose sound passes through this app.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct OwnCall {
    /// Tells it from an earlier one, whose end may be reported late.
    pub attempt: u64,
    /// The other person.
    pub who: PersonId,
    /// The id of the call to answer. Without one, the user calls.
    pub answers: Option<u64>,
}

/// The microphones and speakers, each with its id and its name for the user.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub struct SoundDevices {
    /// The microphones.
    pub microphones: Vec<(String, String)>,
    /// The speakers.
    pub speakers: Vec<(String, String)>,
}

/// An action on calls.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum CallAction {
    /// Call a contact.
    Place(PersonId),
    /// Answer the call with this id.
    Answer(u64),
    /// End or decline the call.
    HangUp,
    /// Mute or unmute the microphone.
    Mute(bool),
    /// Open or close the question whether to allow a direct link.
    AskDirect(bool),
    /// Find the microphones and speakers.
    ListDevices,
    /// Close the bar of a call that has ended.
    Dismiss,
}

/// News about the sound of calls.
#[derive(Debug)]
pub enum CallEvent {
    /// The [`OwnCall`] with this attempt is over, or has failed.
    Finished(u64, Result<(), NoticeText>),
    /// The result of [`Effect::ListSoundDevices`].
    Devices(SoundDevices),
}

impl State {
    /// Returns the call that the user has placed or answered, in any client.
    pub fn call(&self) -> Option<&CallView> {
        self.shown_call().filter(|call| call.state != CallState::Incoming)
    }

    /// Returns the call that rings.
    pub fn incoming_call(&self) -> Option<&CallView> {
        self.shown_call().filter(|call| call.state == CallState::Incoming)
    }

    /// Returns the call that has ended by itself, and the time at which its bar closes.
    pub fn ended_call(&self, now: u64) -> Option<(&CallView, u64)> {
        let (call, until) = self.calls.ended.as_ref()?;
        (now < *until).then_some((call, *until))
    }

    /// Returns the call for which the microphone should be open.
    pub fn own_call(&self) -> Option<&OwnCall> {
        self.calls.own.as_ref().filter(|_| self.shows_calls())
    }

    /// True if the ringtone should play. It would spoil a recording.
    pub fn is_ringing(&self) -> bool {
        self.incoming_call().is_some_and(|call| !call.silent) && self.files.recording.is_none()
    }

    /// True if the user has asked for a direct link in a call with this contact.
    pub(crate) fn wants_direct_call(&self, who: &PersonId) -> bool {
        self.call().is_some_and(|call| {
            call.offers_direct
                && call.identity == who.as_str()
                && self.calls.direct_prompt == Some(call.id)
        })
    }

    /// True if the chat has a call button.
    pub(crate) fn offers_call(&self, who: &PersonId) -> bool {
        self.view_of(who).is_some_and(|view| view.call.is_some())
    }

    pub(super) fn handle_call_action(&mut self, action: CallAction) -> Vec<Effect> {
        // The node numbers calls from 1, so a call that is only expected cannot be addressed.
        let id = self.shown_call().map(|call| call.id).filter(|id| *id != 0);
        let request = match action {
            CallAction::Place(who) => {
                let button = self.view_of(&who).and_then(|view| view.call.as_ref());
                let busy = self.shown_call().map(|_| Text::new("view-call-in-call"));
                match busy.or_else(|| button?.obstacle.clone()) {
                    Some(obstacle) => self.show_passing_error(NoticeText::View(obstacle)),
                    None => self.begin_call(who, None),
                }
                None
            }
            CallAction::Answer(id) => {
                if let Some(call) = self.incoming_call().filter(|call| call.id == id) {
                    self.begin_call(PersonId::new(&call.identity), Some(id));
                }
                None
            }
            CallAction::HangUp => {
                (self.calls.own, self.calls.expected, self.calls.left) = (None, None, id);
                id.map(|call| Request::HangUp { call })
            }
            CallAction::Mute(yes) => id.map(|call| Request::Mute { call, yes }),
            CallAction::AskDirect(is_open) => {
                self.calls.direct_prompt = id.filter(|_| is_open);
                None
            }
            CallAction::ListDevices => return vec![Effect::ListSoundDevices],
            CallAction::Dismiss => {
                self.calls.ended = None;
                None
            }
        };
        Vec::from_iter(request.map(|request| Effect::Request(request, RequestTag::Call)))
    }

    pub(super) fn on_call_event(&mut self, event: CallEvent) {
        match event {
            CallEvent::Devices(devices) => self.calls.devices = devices,
            CallEvent::Finished(attempt, result) => {
                if self.calls.own.take_if(|own| own.attempt == attempt).is_some() {
                    self.calls.expected = None;
                    result.unwrap_or_else(|error| self.show_passing_error(error));
                }
            }
        }
    }

    pub(super) fn on_call_response(&mut self, response: Response) {
        match response {
            Response::Call { call: Some(call) } => self.on_call(*call, 0),
            Response::Call { call: None } => self.calls.current = None,
            _ => {}
        }
    }

    /// Follows the node's description of a call, which it gave at the time `at`.
    pub(super) fn on_call(&mut self, call: CallView, at: u64) {
        if call.state != CallState::Incoming {
            self.calls.expected.take_if(|expected| expected.identity == call.identity);
        }
        if call.state != CallState::Ended {
            if self.calls.current.as_ref().is_none_or(|before| before.state != call.state) {
                self.stop_voice_messages(call.state);
            }
            (self.calls.current, self.calls.ended) = (Some(call), None);
            return;
        }
        let before = self.calls.current.take_if(|before| before.id == call.id);
        let outcome = call.result.map(|result| result.outcome);
        // A call that has only rung leaves its row.
        let is_news = before.is_none_or(|before| before.state != CallState::Incoming)
            && self.calls.left != Some(call.id)
            && !matches!(
                outcome,
                Some(CallOutcome::Missed | CallOutcome::Cancelled | CallOutcome::Crossed)
            );
        if is_news {
            self.calls.ended = Some((call, at.saturating_add(OUTCOME_MS)));
        }
    }

    /// Forgets the calls of a node that is gone. The next one numbers them afresh.
    pub(super) fn reset_calls(&mut self) {
        if self.call().is_some() {
            self.announce(NoticeText::Message("view-call-ended"));
        }
        self.calls = Calls { attempts: self.calls.attempts, ..Calls::default() };
    }

    /// The lock screen reveals no caller, and nothing can be answered on it.
    fn shows_calls(&self) -> bool {
        self.stage == ProfileStage::Open && !self.profile.lock_is_pending
    }

    fn shown_call(&self) -> Option<&CallView> {
        self.calls.expected.as_ref().or(self.calls.current.as_ref()).filter(|_| self.shows_calls())
    }

    fn begin_call(&mut self, who: PersonId, answers: Option<u64>) {
        let (state, status) = match answers {
            Some(_) => (CallState::Connecting, "view-call-connecting"),
            None => (CallState::Calling, "view-call-calling"),
        };
        let mut call = CallView::default();
        (call.id, call.identity) = (answers.unwrap_or_default(), who.as_str().to_owned());
        (call.name, call.status) = (self.name_of(&who).to_owned(), Some(Text::new(status)));
        call.state = state;
        self.stop_voice_messages(state);
        self.calls.attempts += 1;
        self.calls.own = Some(OwnCall { attempt: self.calls.attempts, who, answers });
        (self.calls.expected, self.calls.ended) = (Some(call), None);
    }

    /// Pauses a voice message. Once the user is in the call, a recording goes to its composer.
    fn stop_voice_messages(&mut self, state: CallState) {
        self.files.playback.iter_mut().for_each(|playback| playback.is_playing = false);
        if let Some(recording) = self.files.recording.as_mut()
            && state != CallState::Incoming
        {
            recording.end.get_or_insert(RecordingEnd::Attach);
        }
    }
}
