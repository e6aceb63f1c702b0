//! The client on each device, and the checks of what it shows and plays.

use std::collections::BTreeMap;

use data_encoding::BASE64;
use tortalk_api::event::NodeEvent;
use tortalk_api::protocol::{
    AudioFrame, CallRoute, CallState, CallView, Request, RequestError, Response,
};
use tortalk_model::limits::calls::CALL_FRAME_BYTES;

use super::{Call, PhoneEvent};
use crate::device::PendingCommand;
use crate::time::{Moment, SECOND};
use crate::violation::{Invariant, Violation};
use crate::world::{SimEvent, World};

/// The client hands over this many frames at a time.
const FRAMES_PER_GLANCE: usize = 3;
const GLANCE_MS: u64 = 60;
/// The longest time that a user waits in any state but talking.
const WAIT_MAX_MS: u64 = 62 * SECOND;
/// The time for which a screen may lag behind the other side.
const LAG_MAX_MS: u64 = 4 * SECOND;
/// The first byte of a frame that the other side may hear, and of one that it must not.
const SPOKEN: u8 = 1;
const PRIVATE: u8 = 2;

/// A user's action on the call on their screen.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(in crate::world) enum Button {
    Answer,
    /// Hangs up, or declines.
    HangUp,
    Mute(bool),
    /// Closes the client, and opens it again.
    Exit,
}

#[derive(Default)]
pub(in crate::world) struct FrontEnd {
    /// The call on the screen.
    pub(in crate::world) view: Option<CallView>,
    /// The last call that has ended.
    pub(in crate::world) last: Option<CallView>,
    /// The frames other than silence that it has played.
    pub(in crate::world) heard: u64,
    /// The packets with frames that its device has sent.
    pub(in crate::world) sent_packets: u64,
    /// The time at which the user hangs up, if the script does not.
    hangs_up_at: Option<Moment>,
    waits_since: Moment,
    next_glance: Option<Moment>,
    /// The number of the call whose sound it has.
    owned: Option<u64>,
    is_muted: bool,
    /// The serial number of the last frame from each device.
    last_frames: BTreeMap<usize, u32>,
}

impl World {
    pub(in crate::world) fn front_end(&self, device: usize) -> Option<&FrontEnd> {
        self.phones.running.get(&device).map(|phone| &phone.front_end)
    }

    pub(in crate::world) fn call_state(&self, device: usize) -> Option<CallState> {
        Some(self.front_end(device)?.view.as_ref()?.state)
    }

    /// Calls a contact. Returns the index of the call, or the refusal that the user sees.
    pub(in crate::world) fn place_call(
        &mut self,
        device: usize,
        who: String,
    ) -> Result<Result<usize, RequestError>, Violation> {
        self.ensure_running(device)?;
        self.devices[device].submit(Request::Call { who }, PendingCommand::Awaited);
        match self.await_response(device)? {
            Some(Ok(Response::Call { call: Some(_) })) => Ok(Ok(self.phones.calls.len() - 1)),
            Some(Err(error)) => {
                self.record_trace(format_args!("n{device} may not call: {error}"));
                Ok(Err(error))
            }
            other => Err(self.violation(device, Invariant::NoInternalError, format!("{other:?}"))),
        }
    }

    /// Lets the user end the call on their screen after this time.
    pub(in crate::world) fn hang_up_after(&mut self, device: usize, ms: u64) {
        if let Some(phone) = self.phones.running.get_mut(&device) {
            phone.front_end.hangs_up_at = Some(self.now + ms);
        }
    }

    /// Opens or closes the client that takes calls. It stays so across restarts.
    pub(in crate::world) fn attend(&mut self, device: usize, is_open: bool) {
        if is_open {
            self.phones.unattended.remove(&device);
            self.ask_switchboard(device, "take_calls", &Request::TakeCalls);
        } else {
            self.phones.unattended.insert(device);
            self.press(device, Button::Exit);
        }
    }

    /// Presses a button, if the screen has it.
    pub(in crate::world) fn press(&mut self, device: usize, button: Button) {
        self.record_trace(format_args!("n{device} presses {button:?}"));
        let Some(phone) = self.phones.running.get_mut(&device) else { return };
        let front_end = &mut phone.front_end;
        let shown = front_end.view.as_ref().map(|view| (view.id, view.state));
        let call = shown.and_then(|(id, _)| self.phones.calls.get_mut(*phone.numbers.get(&id)?));
        let (name, request) = match (button, shown, call) {
            (Button::Exit, _, call) => {
                front_end.owned = None;
                call.into_iter().for_each(|call| call.is_cancelled |= call.device == device);
                self.operate(device, |switchboard, now| switchboard.remove_client(0, now));
                if self.phones.unattended.contains(&device) {
                    return;
                }
                ("take_calls", Request::TakeCalls)
            }
            (Button::Answer, Some((id, CallState::Incoming)), Some(call)) => {
                call.answered.insert(device);
                front_end.owned = Some(id);
                ("answer", Request::Answer { call: id })
            }
            (Button::HangUp, Some((id, _)), Some(call)) => {
                call.is_cancelled |= call.device == device;
                let is_ringing = call.device != device && !call.answered.contains(&device);
                if is_ringing && !call.ended.contains_key(&device) {
                    call.declined.insert(device);
                }
                ("hang_up", Request::HangUp { call: id })
            }
            (Button::Mute(yes), Some((call, _)), _) => {
                front_end.is_muted = yes;
                ("mute", Request::Mute { call, yes })
            }
            _ => return,
        };
        self.ask_switchboard(device, name, &request);
    }

    /// Follows an event as a client does.
    pub(in crate::world) fn show_call_event(&mut self, device: usize, event: &NodeEvent) {
        match event {
            NodeEvent::Call { call } => self.show_call(device, call),
            NodeEvent::MessageChanged { item, .. }
                if item.view.iter().flat_map(|view| &view.call).any(|row| row.missed) =>
            {
                let is_it = |call: &&mut Call| call.offer.to_string() == item.message.message_id;
                for call in self.phones.calls.iter_mut().filter(is_it) {
                    call.missed_on.insert(device);
                }
            }
            _ => {}
        }
    }

    fn show_call(&mut self, device: usize, view: &CallView) {
        let (state, now) = (view.state, self.now);
        let Some(phone) = self.phones.running.get_mut(&device) else { return };
        let Some(&index) = phone.numbers.get(&view.id) else { return };
        let (front_end, person) = (&mut phone.front_end, phone.person);
        let before = front_end.view.as_ref().map(|view| (view.id, view.state));
        let is_new = before.is_none_or(|(id, _)| id != view.id);
        if state == CallState::Ended {
            front_end.last = Some(view.clone());
            front_end.view.take_if(|_| !is_new);
        } else {
            if is_new {
                (front_end.is_muted, front_end.hangs_up_at) = (false, None);
                front_end.owned = (state != CallState::Incoming).then_some(view.id);
            }
            let is_waiting = matches!(state, CallState::Calling | CallState::Ringing);
            if is_new || !is_waiting && before != Some((view.id, state)) {
                front_end.waits_since = now;
            }
            front_end.view = Some(view.clone());
            if front_end.next_glance.is_none() {
                front_end.next_glance = Some(now + GLANCE_MS);
                self.queue.add(now + GLANCE_MS, SimEvent::Phone(PhoneEvent::Glance(device)));
            }
        }
        let detail = view.detail.as_ref().map_or("", |text| &text.id);
        self.record_trace(format_args!("n{device} shows call {index}: {state:?} {detail}"));
        let call = &mut self.phones.calls[index];
        if state == CallState::Incoming && call.rung.insert(device) {
            self.check_ringing(device, person, index);
        } else if state == CallState::Talking {
            call.talked.entry(device).or_insert(now);
            self.check_talking(device, index, view);
        }
    }

    // req: CAL-03, CAL-09
    fn check_ringing(&mut self, device: usize, person: usize, index: usize) {
        let call = &self.phones.calls[index];
        let seen = match call.ended.get(&call.device) {
            _ if call.callee != person => "somebody else's call rings",
            _ if self.phones.refused.contains(&(device, call.caller)) => "a refused person rings",
            Some(at) if self.now.since(*at) > LAG_MAX_MS => "a call rings after it has ended",
            _ => return,
        };
        self.fail_call(device, Invariant::Safety, seen);
    }

    // req: CAL-10
    fn check_talking(&mut self, device: usize, index: usize, view: &CallView) {
        let call = &self.phones.calls[index];
        let has_safety = call.talked.keys().any(|one| self.devices[*one].direct.is_safety_on);
        let seen = match () {
            () if call.talked.keys().filter(|one| **one != call.device).count() > 1 => {
                "two devices of the callee talk"
            }
            () if !self.phones.is_wanted(call) => "an unanswered call is shown as talking",
            () if has_safety && view.route != Some(CallRoute::Tor) => "Safety's route is not Tor",
            () => return,
        };
        self.fail_call(device, Invariant::Safety, seen);
    }

    pub(super) fn glance(&mut self, device: usize) {
        let now = self.now;
        let Some(phone) = self.phones.running.get_mut(&device) else { return };
        let front_end = &mut phone.front_end;
        if front_end.next_glance.take_if(|at| *at <= now).is_none() {
            return;
        }
        let Some(&CallView { id, state, .. }) = front_end.view.as_ref() else { return };
        front_end.next_glance = Some(now + GLANCE_MS);
        self.queue.add(now + GLANCE_MS, SimEvent::Phone(PhoneEvent::Glance(device)));
        let (index, person) = (phone.numbers[&id], phone.person);
        let (is_owned, is_muted) = (front_end.owned == Some(id), front_end.is_muted);
        let is_endless = match state {
            CallState::Talking => {
                let call = &self.phones.calls[index];
                let others = call.talked.keys().filter(|one| **one != device);
                others.filter_map(|one| call.ended.get(one)).any(|at| now.since(*at) > LAG_MAX_MS)
            }
            _ => now.since(front_end.waits_since) > WAIT_MAX_MS,
        };
        let is_done = front_end.hangs_up_at.take_if(|at| *at <= now).is_some();
        Call::note_busy(&mut self.phones.calls, index, person);
        if is_endless {
            self.fail_call(device, Invariant::Bounded, format!("call {index} stays {state:?}"));
        } else if is_done {
            self.press(device, Button::HangUp);
        } else if is_owned {
            let is_private = is_muted || !self.phones.is_wanted(&self.phones.calls[index]);
            self.record(device, id, if is_private { PRIVATE } else { SPOKEN });
            self.ask_switchboard(device, "receive_audio", &Request::ReceiveAudio { call: id });
        }
    }

    /// Hands over frames that name their kind, their device and their order. A real client does
    /// not record before the answer or while muted, but the node must not rely on that.
    fn record(&mut self, device: usize, call: u64, kind: u8) {
        if self.phones.without_microphone.contains(&device) {
            return;
        }
        let mut frames = [[kind; CALL_FRAME_BYTES]; FRAMES_PER_GLANCE];
        for frame in &mut frames {
            self.phones.last_frame += 1;
            frame[1] = device as u8;
            frame[2..6].copy_from_slice(&self.phones.last_frame.to_be_bytes());
        }
        let data = BASE64.encode(frames.as_flattened());
        self.ask_switchboard(device, "send_audio", &Request::SendAudio { call, data });
    }

    pub(super) fn on_call_response(
        &mut self,
        device: usize,
        name: &str,
        result: Result<Response, RequestError>,
    ) {
        match result {
            Ok(Response::Audio(audio)) => audio.frames.iter().for_each(|it| self.play(device, it)),
            Err(error) => self.record_trace(format_args!("n{device} may not {name}: {error}")),
            Ok(_) => {}
        }
    }

    // req: CAL-06, CAL-07, CAL-10
    fn play(&mut self, device: usize, frame: &AudioFrame) {
        let bytes = BASE64.decode(frame.data.as_bytes()).unwrap_or_default();
        let Some(phone) = self.phones.running.get_mut(&device) else { return };
        let Some(&[kind, from, a, b, c, d]) = bytes.first_chunk().filter(|head| head[0] != 0)
        else {
            return;
        };
        let (from, serial) = (usize::from(from), u32::from_be_bytes([a, b, c, d]));
        let front_end = &mut phone.front_end;
        front_end.heard += 1;
        let is_repeated = front_end.last_frames.insert(from, serial) >= Some(serial);
        let index = front_end.owned.and_then(|id| phone.numbers.get(&id)).copied();
        let is_partner = index.map(|index| &self.phones.calls[index]).is_some_and(|call| {
            call.device == from
                || call.device == device
                    && (call.answered.contains(&from) || self.phones.is_crossing(call))
        });
        let seen = match () {
            () if kind != SPOKEN => "was recorded while muted, or before the answer",
            () if !is_partner => "belongs to another call",
            () if is_repeated => "is repeated or out of order",
            () => return,
        };
        self.fail_call(device, Invariant::Safety, format!("sound of n{from} {seen}"));
    }
}
