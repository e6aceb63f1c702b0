//! The streams between devices and the bridges of relays.

use tortalk_api::protocol::CallRoute;
use tortalk_call::{BridgeFailure, BridgeId, BridgeTarget, Route, Side};

use super::PhoneEvent;
use crate::time::{MINUTE, Moment, SECOND};
use crate::violation::Invariant;
use crate::world::{SimEvent, World};

/// Duration of a failed attempt.
const DIAL_MS: u64 = 2 * SECOND;
/// The delay that Tor adds in each direction.
const TOR_DELAY_MS: (u64, u64) = (150, 350);
/// The time after which both ends notice that a connection is dead.
const KEEPALIVE_MS: u64 = MINUTE;

pub(super) struct Stream {
    device: usize,
    /// `None` once its device has closed it, or knows that it is closed.
    id: Option<BridgeId>,
    relay: usize,
    /// Its token and its side.
    meeting: ([u8; 32], Side),
    /// Latest arrival time at the relay and at the device.
    last: [Moment; 2],
    /// True if nothing gets through any more.
    is_dead: bool,
}

pub(in crate::world) enum StreamEvent {
    /// These reach the relay.
    Open(Box<BridgeTarget>),
    Up(Vec<u8>),
    Leave,
    /// These reach the device.
    Opened,
    Down(Vec<u8>),
    Closed(BridgeFailure),
}

impl World {
    pub(super) fn open_bridge(&mut self, device: usize, id: BridgeId, target: Box<BridgeTarget>) {
        let relay = self.relay_number(&target.relay);
        let owner = self.owners.get(&target.mailbox).copied().unwrap_or(device);
        if (owner == self.devices[device].user) != (target.side == Side::Callee) {
            self.fail_call(device, Invariant::Addresses, "a bridge is not at the callee's mailbox");
        }
        self.phones.bridged_at.insert((owner, relay));
        self.phones.last_stream += 1;
        let (number, is_dead) = (self.phones.last_stream, !self.devices[device].has_internet());
        let (meeting, last) = ((target.token, target.side), [self.now; 2]);
        let stream = Stream { device, id: Some(id), relay, meeting, last, is_dead };
        self.phones.streams.insert(number, stream);
        self.record_trace(format_args!("n{device} opens b{number} at r{relay}"));
        if is_dead || !self.relays[relay].is_up {
            return self.end_stream_after(number, DIAL_MS);
        }
        // The connection may have to be made first.
        let handshake = self.latency() + self.latency();
        self.phones.streams.entry(number).and_modify(|it| it.last[0] = self.now + handshake);
        self.transmit_on_stream(number, StreamEvent::Open(target));
    }

    pub(super) fn send_on_bridge(&mut self, device: usize, id: BridgeId, data: Vec<u8>) {
        if let Some(number) = self.stream_of(device, id) {
            self.transmit_on_stream(number, StreamEvent::Up(data));
        }
    }

    pub(super) fn close_bridge(&mut self, device: usize, id: BridgeId) {
        if let Some(number) = self.stream_of(device, id) {
            self.leave_stream(number);
        }
    }

    /// Closes the streams of a process that has stopped.
    pub(super) fn close_streams(&mut self, device: usize) {
        for number in self.streams_where(|stream| stream.device == device && stream.id.is_some()) {
            self.leave_stream(number);
        }
    }

    /// Kills the streams of a device whose address is gone. It notices half of them at once.
    pub(in crate::world) fn lose_streams(&mut self, device: usize) {
        for number in self.streams_where(|stream| stream.device == device && !stream.is_dead) {
            self.phones.streams.entry(number).and_modify(|stream| stream.is_dead = true);
            if self.net.chance(500) {
                self.end_stream_after(number, 1);
            }
            self.end_stream_after(number, KEEPALIVE_MS);
            let leave = PhoneEvent::Stream(number, StreamEvent::Leave);
            self.queue.add(self.now + KEEPALIVE_MS, SimEvent::Phone(leave));
        }
    }

    /// Ends the streams at a relay that has stopped.
    pub(in crate::world) fn drop_relay_streams(&mut self, relay: usize) {
        for number in self.streams_where(|stream| stream.relay == relay) {
            self.transmit_on_stream(number, StreamEvent::Closed(BridgeFailure::Temporary));
        }
    }

    pub(super) fn handle_stream_event(&mut self, number: u64, event: StreamEvent) {
        let Some(stream) = self.phones.streams.get(&number) else { return };
        let Stream { device, id, relay, meeting: (token, side), is_dead, .. } = *stream;
        match (event, id) {
            (StreamEvent::Leave, _) => self.leave_relay(number),
            (StreamEvent::Closed(failure), Some(id)) => {
                self.record_trace(format_args!("n{device} b{number} closed: {failure:?}"));
                self.phones.streams.entry(number).and_modify(|stream| stream.id = None);
                self.operate(device, |it, now| it.on_bridge_closed(id, failure, now));
            }
            _ if is_dead => {}
            (StreamEvent::Open(target), _) => {
                let event = match self.relays[relay].open_bridge(number, &target, self.now) {
                    Ok(()) => StreamEvent::Opened,
                    Err(failure) => StreamEvent::Closed(failure),
                };
                self.transmit_on_stream(number, event);
                self.flush_bridges(relay);
            }
            (StreamEvent::Up(data), _) => {
                self.relays[relay].forward(number, data, self.now);
                self.flush_bridges(relay);
            }
            (StreamEvent::Opened, Some(id)) => {
                let kind = self.route_kind(device, CallRoute::Relay);
                self.operate(device, |it, now| it.on_bridge_opened(id, kind, now));
            }
            (StreamEvent::Down(data), Some(id)) => {
                let mut streams = self.phones.streams.values().rev();
                let other = streams.find(|it| it.meeting.0 == token && it.meeting.1 != side);
                let from = other.map_or(device, |other| other.device);
                self.receive_call_data(from, device, Route::Bridge(id), &data);
            }
            _ => {}
        }
    }

    /// Transmits what a relay has for its streams.
    fn flush_bridges(&mut self, relay: usize) {
        for (number, data) in self.relays[relay].take_bridged() {
            let closed = StreamEvent::Closed(BridgeFailure::Temporary);
            self.transmit_on_stream(number, data.map_or(closed, StreamEvent::Down));
        }
    }

    fn leave_stream(&mut self, number: u64) {
        self.phones.streams.entry(number).and_modify(|stream| stream.id = None);
        self.transmit_on_stream(number, StreamEvent::Leave);
    }

    fn leave_relay(&mut self, number: u64) {
        if let Some(&Stream { relay, .. }) = self.phones.streams.get(&number) {
            self.relays[relay].close_bridge(number, self.now);
            self.flush_bridges(relay);
        }
    }

    fn end_stream_after(&mut self, number: u64, ms: u64) {
        let closed = PhoneEvent::Stream(number, StreamEvent::Closed(BridgeFailure::Temporary));
        self.queue.add(self.now + ms, SimEvent::Phone(closed));
    }

    fn transmit_on_stream(&mut self, number: u64, event: StreamEvent) {
        let mut delay = self.latency();
        let stream = self.phones.streams.get_mut(&number).filter(|stream| !stream.is_dead);
        let Some(stream) = stream else { return };
        if self.devices[stream.device].direct.is_safety_on {
            delay += self.net.between(TOR_DELAY_MS.0..=TOR_DELAY_MS.1);
        }
        let is_up = matches!(event, StreamEvent::Open(_) | StreamEvent::Up(_) | StreamEvent::Leave);
        let last = &mut stream.last[usize::from(!is_up)];
        *last = (self.now + delay).max(*last);
        self.queue.add(*last, SimEvent::Phone(PhoneEvent::Stream(number, event)));
    }

    fn stream_of(&self, device: usize, id: BridgeId) -> Option<u64> {
        let mut streams = self.phones.streams.iter().rev();
        streams.find(|(_, it)| (it.device, it.id) == (device, Some(id))).map(|(number, _)| *number)
    }

    fn streams_where(&self, is_meant: impl Fn(&Stream) -> bool) -> Vec<u64> {
        let streams = self.phones.streams.iter().filter(|(_, stream)| is_meant(stream));
        streams.map(|(number, _)| *number).collect()
    }
}
