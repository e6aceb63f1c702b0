//! Runs each device's switchboard beside its engine, as the native driver does.
//!
//! `bridges` carries packets through relays. `front_ends` has the client that rings, records and
//! plays, and the checks of what it sees and hears.

mod bridges;
mod front_ends;

use std::collections::{BTreeMap, BTreeSet};

use tortalk_api::protocol::{CallRoute, CallState, Request};
use tortalk_call::{Action, Order, Report, Route, Status, Switchboard};
use tortalk_engine::EngineInput;
use tortalk_model::{MessageId, MonoMillis};

use super::{SimEvent, World};
use crate::device::PendingCommand;
use crate::time::{Moment, SECOND};
use crate::violation::{Invariant, Violation};
use bridges::{Stream, StreamEvent};
pub(super) use front_ends::Button;
use front_ends::FrontEnd;

/// The sizes of a packet without sound, and of a join.
const SOUNDLESS_BYTES: [usize; 2] = [27, 1_185];
/// The sizes of a packet with one frame, and with three.
const SOUND_BYTES: [usize; 2] = [87, 207];
/// A crash can lose the outcome of a call that has ended this recently.
const STORING_MS: u64 = SECOND;

/// The switchboards, and the truth about all calls. It stays empty in runs without calls.
#[derive(Default)]
pub(super) struct Phones {
    /// True if new devices take calls.
    pub(super) is_active: bool,
    running: BTreeMap<usize, Phone>,
    /// Oldest first.
    pub(super) calls: Vec<Call>,
    /// The devices that run without a client that takes calls.
    pub(super) unattended: BTreeSet<usize>,
    /// The devices whose microphone gives nothing.
    pub(super) without_microphone: BTreeSet<usize>,
    /// Each device with the people who are strangers to it, or whom it has blocked.
    pub(super) refused: BTreeSet<(usize, usize)>,
    /// Each device with the relays at which anybody has tried to open a bridge for a call to it.
    pub(super) bridged_at: BTreeSet<(usize, usize)>,
    streams: BTreeMap<u64, Stream>,
    last_stream: u64,
    last_frame: u32,
    /// The first check that has failed.
    pub(super) failure: Option<Violation>,
}

/// The true history of one offer. A person has the number of their main device.
pub(super) struct Call {
    pub(super) offer: MessageId,
    /// The device that calls.
    pub(super) device: usize,
    pub(super) caller: usize,
    pub(super) callee: usize,
    pub(super) placed_at: Moment,
    /// True if the caller has hung up, or closed the client.
    pub(super) is_cancelled: bool,
    /// True if a device of the callee had another call during it.
    pub(super) has_met_another: bool,
    /// True if a device has started to ring, although its client may not have shown that.
    pub(super) has_rung: bool,
    pub(super) rung: BTreeSet<usize>,
    /// The devices on which the callee has answered, and those on which they have declined.
    pub(super) answered: BTreeSet<usize>,
    pub(super) declined: BTreeSet<usize>,
    /// The time at which each device first showed that the two talk.
    pub(super) talked: BTreeMap<usize, Moment>,
    pub(super) ended: BTreeMap<usize, Moment>,
    /// The devices that have crashed before they could store its outcome.
    pub(super) crashed: BTreeSet<usize>,
    /// The devices that have ever announced it as missed.
    pub(super) missed_on: BTreeSet<usize>,
}

struct Phone {
    /// The reply channel of a request is that request's name.
    switchboard: Switchboard<&'static str>,
    person: usize,
    links: BTreeSet<u64>,
    /// The earliest tick in the event queue.
    tick: Moment,
    /// The index of the call behind each number that the client has seen.
    numbers: BTreeMap<u64, usize>,
    front_end: FrontEnd,
}

pub(super) enum PhoneEvent {
    /// A switchboard's deadline expires.
    Tick(usize),
    /// A client records, plays and looks at the clock.
    Glance(usize),
    Stream(u64, StreamEvent),
}

impl Call {
    /// Notes in the calls that still wait for a person that this person has the one at `index`.
    fn note_busy(calls: &mut [Self], index: usize, person: usize) {
        for (other, call) in calls.iter_mut().enumerate() {
            call.has_met_another |=
                other != index && call.callee == person && !call.ended.contains_key(&call.device);
        }
    }
}

impl Phones {
    /// Returns true if the callee has called the caller at the same time.
    pub(super) fn is_crossing(&self, call: &Call) -> bool {
        let is_open_at =
            |one: &Call, at| one.ended.get(&one.device).is_none_or(|ended| *ended >= at);
        self.calls.iter().any(|other| {
            (other.caller, other.callee) == (call.callee, call.caller)
                && is_open_at(other, call.placed_at)
                && is_open_at(call, other.placed_at)
        })
    }

    /// Returns true if the callee has agreed to talk.
    pub(super) fn is_wanted(&self, call: &Call) -> bool {
        !call.answered.is_empty() || self.is_crossing(call)
    }

    /// Returns true if no switchboard has anything left to do.
    pub(super) fn are_idle(&self) -> bool {
        self.running.values().all(|phone| phone.switchboard.deadline().is_none())
    }

    fn index_of(&self, offer: &MessageId) -> Option<usize> {
        self.calls.iter().position(|call| call.offer == *offer)
    }
}

impl World {
    /// Lets all devices take calls from their next start.
    pub(super) fn enable_calls(&mut self) {
        self.phones.is_active = true;
        self.devices.iter_mut().for_each(|device| device.takes_calls = true);
    }

    pub(super) fn start_phone(&mut self, device: usize) {
        if !self.devices[device].takes_calls {
            return;
        }
        let switchboard = Switchboard::new(self.devices[device].now(self.now).mono);
        let (links, numbers, front_end) = Default::default();
        let (person, tick) = (device, Moment(u64::MAX));
        let phone = Phone { switchboard, person, links, tick, numbers, front_end };
        self.phones.running.insert(device, phone);
        if !self.phones.unattended.contains(&device) {
            self.ask_switchboard(device, "take_calls", &Request::TakeCalls);
        }
    }

    /// Ends the calls of a node that is about to stop, and lets it store their outcomes.
    pub(super) fn shut_down_phone(&mut self, device: usize) {
        let has_just_ended = |call: &Call| {
            call.ended.get(&device).is_some_and(|at| self.now.since(*at) <= STORING_MS)
        };
        let has_work = |it: &Phone| {
            it.switchboard.deadline().is_some() || self.phones.calls.iter().any(has_just_ended)
        };
        if self.phones.running.get(&device).is_some_and(has_work) {
            self.operate(device, Switchboard::shut_down);
            self.devices[device].crash = None;
            if let Err(violation) = self.wake(device) {
                self.phones.failure.get_or_insert(violation);
            }
        }
        self.stop_phone(device);
    }

    /// Forgets the switchboard of a process that has crashed.
    pub(super) fn crash_phone(&mut self, device: usize) {
        for call in &mut self.phones.calls {
            if call.ended.get(&device).is_none_or(|at| self.now.since(*at) <= STORING_MS) {
                call.crashed.insert(device);
            }
        }
        self.stop_phone(device);
    }

    fn stop_phone(&mut self, device: usize) {
        let Some(phone) = self.phones.running.remove(&device) else { return };
        for index in phone.numbers.into_values() {
            self.phones.calls[index].ended.entry(device).or_insert(self.now);
        }
        self.close_streams(device);
    }

    pub(super) fn order_call(&mut self, device: usize, order: Order) {
        let me = self.devices[device].core().map(|core| core.mesh().person());
        let person = me.and_then(|me| self.people.get(&me)).copied().unwrap_or(device);
        let Some(phone) = self.phones.running.get_mut(&device) else { return };
        phone.person = person;
        if let Order::Place(setup, ..) = &order {
            let (status, index) = (Status::calling(setup), self.phones.calls.len());
            let callee = self.people.get(&status.person).copied().unwrap_or(usize::MAX);
            phone.numbers.insert(status.number, index);
            let (rung, answered, declined, talked, ended, crashed, missed_on) = Default::default();
            self.phones.calls.push(Call {
                offer: status.message,
                device,
                caller: person,
                callee,
                placed_at: self.now,
                is_cancelled: false,
                has_met_another: false,
                has_rung: false,
                rung,
                answered,
                declined,
                talked,
                ended,
                crashed,
                missed_on,
            });
            self.record_trace(format_args!("n{device} places call {index} to n{callee}"));
        } else if let Order::Join(setup, _) = &order {
            let index = self.phones.index_of(&Status::calling(setup).message);
            self.record_trace(format_args!("n{device} joins call {index:?}"));
        }
        self.operate(device, |switchboard, now| switchboard.order(order, now));
    }

    pub(super) fn handle_phone_event(&mut self, event: PhoneEvent) {
        match event {
            PhoneEvent::Tick(device) => {
                let phone = self.phones.running.get_mut(&device);
                if let Some(phone) = phone.filter(|phone| phone.tick <= self.now) {
                    phone.tick = Moment(u64::MAX);
                    self.operate(device, |_, _| {});
                }
            }
            PhoneEvent::Glance(device) => self.glance(device),
            PhoneEvent::Stream(stream, event) => self.handle_stream_event(stream, event),
        }
    }

    /// Delivers a join or a packet of the device `from`.
    pub(super) fn receive_call_data(&mut self, from: usize, to: usize, route: Route, data: &[u8]) {
        let is_between = |call: &Call| {
            let ends = [(from, to), (to, from)];
            ends.iter().any(|(caller, callee)| {
                call.device == *caller
                    && (call.answered.contains(callee) || self.phones.is_crossing(call))
            })
        };
        if SOUND_BYTES.contains(&data.len()) && !self.phones.calls.iter().any(is_between) {
            self.fail_call(to, Invariant::Safety, format!("n{from} sends it sound, unanswered"));
        }
        self.operate(to, |switchboard, now| switchboard.receive(route, data, now));
    }

    /// Checks that a device opens a socket for a direct link only in a call that was answered.
    pub(super) fn check_punch_follows_answer(&mut self, device: usize) {
        let is_answered = |call: &Call| {
            self.phones.is_wanted(call) && call.talked.contains_key(&device)
                || call.answered.contains(&device)
        };
        // Runs with life events have other reasons for a direct link.
        if self.phones.is_active
            && self.watch.is_some()
            && !self.phones.calls.iter().any(is_answered)
        {
            self.fail_call(device, Invariant::Consent, "a direct link starts before the answer");
        }
    }

    fn ask_switchboard(&mut self, device: usize, name: &'static str, request: &Request) {
        self.operate(device, |switchboard, now| switchboard.request(0, request, name, now));
    }

    /// Gives a switchboard an input, and performs what is due.
    fn operate(
        &mut self,
        device: usize,
        input: impl FnOnce(&mut Switchboard<&'static str>, MonoMillis),
    ) {
        let (links, now) = (self.call_links(device), self.devices[device].now(self.now).mono);
        let Some(phone) = self.phones.running.get_mut(&device) else { return };
        let is_gone = |link: &u64| links.iter().all(|(open, ..)| open != link);
        phone.links.extract_if(.., is_gone).for_each(|link| phone.switchboard.remove_link(link));
        for (link, peer, kind) in links {
            if phone.links.insert(link) {
                phone.switchboard.add_link(link, peer, kind);
            }
        }
        input(&mut phone.switchboard, now);
        let output = phone.switchboard.poll(now);
        let deadline = phone.switchboard.deadline();
        let tick = deadline.map(|at| self.devices[device].clock.moment_of(at).max(self.now + 1));
        if let Some(tick) = tick.filter(|tick| *tick < phone.tick) {
            phone.tick = tick;
            self.queue.add(tick, SimEvent::Phone(PhoneEvent::Tick(device)));
        }
        for action in output.actions {
            self.perform_call_action(device, action);
        }
        for (name, result) in output.responses {
            self.on_call_response(device, name, result);
        }
    }

    fn perform_call_action(&mut self, device: usize, action: Action) {
        match action {
            Action::Send(route, data) => {
                self.check_packet_size(device, data.len());
                match route {
                    Route::Link(link) => self.send_call_data(device, link, data),
                    Route::Bridge(id) => self.send_on_bridge(device, id, data),
                    _ => {}
                }
            }
            Action::OpenBridge(id, target) => self.open_bridge(device, id, target),
            Action::CloseBridge(id) => self.close_bridge(device, id),
            Action::Report(report) => {
                if let Report::Status(status) = &report {
                    self.record_status(device, status);
                }
                let input = |_| EngineInput::Call(report);
                self.devices[device].submit_input(PendingCommand::Other, input);
                self.wake_soon(device);
            }
            _ => {}
        }
    }

    // req: CAL-07, CAL-08
    fn check_packet_size(&mut self, device: usize, len: usize) {
        if SOUNDLESS_BYTES.contains(&len) {
            return;
        }
        let Some(phone) = self.phones.running.get_mut(&device) else { return };
        phone.front_end.sent_packets += 1;
        let (phones, person) = (&self.phones, self.phones.running[&device].person);
        let may_talk = |call: &Call| {
            (call.device == device || call.callee == person)
                && !call.ended.contains_key(&device)
                && phones.is_wanted(call)
        };
        if !SOUND_BYTES.contains(&len) || !phones.calls.iter().rev().any(may_talk) {
            let seen = format!("a packet of {len} bytes leaves outside an answered call");
            self.fail_call(device, Invariant::Safety, seen);
        }
    }

    /// Notes which offer a number stands for, and when a device has left it.
    fn record_status(&mut self, device: usize, status: &Status) {
        let index = self.phones.index_of(&status.message);
        let (Some(index), Some(phone)) = (index, self.phones.running.get_mut(&device)) else {
            if status.is_shown {
                self.fail_call(device, Invariant::Authentic, "a call that nobody has placed");
            }
            return;
        };
        if status.is_shown {
            phone.numbers.insert(status.number, index);
        }
        if status.is_shown && status.result.is_none() {
            Call::note_busy(&mut self.phones.calls, index, phone.person);
            self.phones.calls[index].has_rung |= status.state == CallState::Incoming;
        }
        if let Some(result) = status.result {
            let (call, shown) = (&mut self.phones.calls[index], &phone.front_end.view);
            call.ended.insert(device, self.now);
            call.has_met_another |= shown.as_ref().is_some_and(|view| view.id != status.number)
                && call.device != device;
            self.record_trace(format_args!("n{device} leaves call {index}: {result:?}"));
        }
    }

    /// Returns the kind of a route that would be `usual` without Safety.
    pub(super) fn route_kind(&self, device: usize, usual: CallRoute) -> CallRoute {
        if self.devices[device].direct.is_safety_on { CallRoute::Tor } else { usual }
    }

    fn fail_call(&mut self, device: usize, invariant: Invariant, seen: impl Into<String>) {
        let violation = self.violation(device, invariant, seen);
        self.phones.failure.get_or_insert(violation);
    }
}
