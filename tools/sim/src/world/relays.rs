//! Connections between devices and relays, with in-order delivery.

use std::collections::BTreeMap;

use tortalk_mesh::relay_io::RelayDown;
use tortalk_mesh::{Input, RelayAction, RelayInput};
use tortalk_model::limits::relay::{PROMPT_RECONNECTS, RECONNECT_WAIT_MAX};
use tortalk_model::{Envelope, RelayKey};

use super::{SimEvent, World};
use crate::relay::{Answers, CallId};
use crate::time::{MINUTE, Moment, SECOND};
use crate::violation::Violation;

/// Initial backoff for an unreachable relay; it doubles on each attempt.
const BACKOFF_INITIAL_MS: u64 = SECOND;
const BACKOFF_MAX_MS: u64 = MINUTE;
/// Duration of a failed connection attempt.
const DIAL_MS: u64 = 2 * SECOND;

/// All relay connections and connection requests.
#[derive(Default)]
pub(super) struct Calls {
    /// Requested connections, by device and relay.
    wanted: BTreeMap<(usize, RelayKey), ConnectRequest>,
    /// Established connections.
    up: BTreeMap<CallId, Call>,
    next: u64,
}

impl Calls {
    /// Returns true if the device is connected to any relay.
    pub(super) fn has_call(&self, device: usize) -> bool {
        self.up.values().any(|call| call.device == device)
    }
}

struct ConnectRequest {
    relay: usize,
    call: Option<CallId>,
    wait: u64,
    failures: u32,
    /// End of the driver's backoff.
    backoff_until: Moment,
    /// Generation number; attempts with an earlier one are ignored.
    tries: u64,
}

struct Call {
    device: usize,
    relay: usize,
    /// Latest arrival time at the relay and at the device.
    last: [Moment; 2],
}

impl World {
    /// Executes a state machine's relay actions, in order.
    pub(super) fn act_on_relays(&mut self, device: usize, actions: Vec<RelayAction>) {
        for action in actions {
            let key = key_of(&action);
            match action {
                RelayAction::Connect { .. } => self.request_relay_connection(device, key),
                RelayAction::Disconnect(_) => {
                    if let Some(wanted) = self.calls.wanted.remove(&(device, key)) {
                        self.forget_call(wanted.call);
                    }
                }
                other => {
                    let wanted = self.calls.wanted.get(&(device, key));
                    let Some(id) = wanted.and_then(|wanted| wanted.call) else { continue };
                    let delay = self.latency() + self.latency();
                    let Some(call) = self.calls.up.get_mut(&id) else { continue };
                    call.last[0] = (self.now + delay).max(call.last[0]);
                    self.queue.add(call.last[0], SimEvent::RelayRequest(id, Box::new(other)));
                }
            }
        }
    }

    fn request_relay_connection(&mut self, device: usize, key: RelayKey) {
        let Some(relay) = self.relays.iter().position(|relay| relay.key() == key) else { return };
        let tries = self.calls.next;
        self.calls.next += 1;
        let rests_until = Moment(0);
        let wanted = ConnectRequest {
            relay,
            call: None,
            wait: BACKOFF_INITIAL_MS,
            failures: 0,
            backoff_until: rests_until,
            tries,
        };
        if let Some(before) = self.calls.wanted.insert((device, key), wanted) {
            self.forget_call(before.call);
        }
        let at = self.now + self.latency();
        self.queue.add(at, SimEvent::CallRelay { device, key, tries });
    }

    /// Attempts to connect a device to a relay.
    pub(super) fn call_relay(&mut self, device: usize, key: RelayKey, tries: u64) {
        let reachable = self.devices[device].has_internet();
        let Some(wanted) = self.calls.wanted.get_mut(&(device, key)) else { return };
        if wanted.tries != tries || wanted.call.is_some() {
            return;
        }
        let number = wanted.relay;
        if !reachable || !self.relays[number].is_up {
            let again = self.now + DIAL_MS + wanted.wait;
            wanted.failures += 1;
            let is_recent = wanted.failures < PROMPT_RECONNECTS;
            let limit =
                if is_recent { RECONNECT_WAIT_MAX.as_secs() * SECOND } else { BACKOFF_MAX_MS };
            wanted.wait = (wanted.wait * 2).min(limit);
            wanted.backoff_until = again;
            self.queue.add(again, SimEvent::CallRelay { device, key, tries });
            self.queue.add(self.now + DIAL_MS, SimEvent::RelayUnreachable { device, key, tries });
            return;
        }
        let id = CallId(self.calls.next);
        self.calls.next += 1;
        wanted.call = Some(id);
        (wanted.wait, wanted.failures) = (BACKOFF_INITIAL_MS, 0);
        self.routes_dirty = true;
        let last = [self.now; 2];
        self.calls.up.insert(id, Call { device, relay: number, last });
        self.record_trace(format_args!("n{device} r{number} up"));
        let wall = self.now.wall();
        let up = self.relays[number].connect(id, wall);
        self.send_relay_responses(vec![(id, up)]);
    }

    /// Reports a failed attempt, unless a newer one has superseded it.
    pub(super) fn on_relay_unreachable(&mut self, device: usize, key: RelayKey, tries: u64) {
        let wanted = self.calls.wanted.get(&(device, key));
        if let Some(wanted) = wanted.filter(|wanted| wanted.tries == tries && wanted.call.is_none())
        {
            let why = self.relays[wanted.relay].gone.unwrap_or(RelayDown::Unreachable);
            self.enqueue_input(device, Input::Relay(RelayInput::Down { relay: key, why }));
        }
    }

    /// Returns true if the device's driver is backing off from this relay.
    pub(super) fn is_in_relay_backoff(&self, device: usize, key: RelayKey) -> bool {
        let wanted = self.calls.wanted.get(&(device, key));
        wanted.is_some_and(|wanted| wanted.call.is_none() && self.now < wanted.backoff_until)
    }

    /// Delivers a device's request to the relay.
    pub(super) fn deliver_relay_request(
        &mut self,
        id: CallId,
        action: RelayAction,
    ) -> Result<(), Violation> {
        let Some(call) = self.calls.up.get(&id) else { return Ok(()) };
        let (device, number) = (call.device, call.relay);
        self.routes_dirty = true;
        self.check_exposure(device, &action)?;
        self.watch_deposit(number, &action);
        // Only its own requests show the member mailbox of a linked device.
        if let (Some(_), RelayAction::Pull { mailbox, .. }) = (&self.watch, &action) {
            self.owners.entry(*mailbox).or_insert(device);
        }
        let lies = self.relays[number].lies;
        if let RelayAction::Deposit { envelope, .. } = &action {
            self.relays[number].lies = lies || self.is_withheld(&envelope.id());
            let name = self.ledger.envelope_name(&envelope.id());
            self.record_trace(format_args!("n{device} r{number} deposit {name}"));
            self.ledger.record_sent(&envelope.id(), envelope.as_bytes().len());
            let len = envelope.as_bytes().len() as u64;
            self.bytes += len;
            self.deposits = (self.deposits.0 + 1, self.deposits.1 + len);
        }
        let now = self.now;
        let answers = self.relays[number].handle_request(id, action, now.wall());
        self.relays[number].lies = lies;
        let answers = answers.map_err(|broken| broken.into_violation(now, Some(device)))?;
        self.send_relay_responses(answers);
        Ok(())
    }

    pub(super) fn send_relay_responses(&mut self, answers: Answers) {
        for (id, input) in answers {
            let delay = self.latency();
            let Some(call) = self.calls.up.get_mut(&id) else { continue };
            call.last[1] = (self.now + delay).max(call.last[1]);
            self.queue.add(call.last[1], SimEvent::RelayResponse(id, Box::new(input)));
        }
    }

    /// Delivers a relay's response to the device.
    pub(super) fn deliver_relay_response(&mut self, id: CallId, input: RelayInput) {
        let Some(call) = self.calls.up.get(&id) else { return };
        let device = call.device;
        match &input {
            RelayInput::Pulled { envelope, seq, .. } => {
                self.bytes += envelope.len() as u64;
                let name = self.ledger.envelope_name(&Envelope::id_of(envelope));
                self.record_trace(format_args!("n{device} pulls {name}, sequence {seq}"));
            }
            RelayInput::Stored { receipt, .. } => {
                let names = receipt.ids.iter().map(|id| self.ledger.envelope_name(id));
                let names = names.collect::<Vec<_>>().join(" ");
                self.record_trace(format_args!("n{device} has the receipt for {names}"));
            }
            RelayInput::Refused { envelope_id, reason, .. } => {
                let name = self.ledger.envelope_name(envelope_id);
                self.record_trace(format_args!("n{device} may not leave {name}: {reason:?}"));
            }
            _ => {}
        }
        self.enqueue_input(device, Input::Relay(input));
    }

    /// Drops the relay connections of a device that lost its network. The device then retries.
    pub(super) fn lose_calls(&mut self, device: usize) {
        self.lose_streams(device);
        let lost: Vec<CallId> = self
            .calls
            .up
            .iter()
            .filter(|(_, call)| call.device == device)
            .map(|(id, _)| *id)
            .collect();
        for id in lost {
            self.drop_call(id);
        }
    }

    /// Drops the relay connections and connection requests of a stopped process.
    pub(super) fn end_calls(&mut self, device: usize) {
        let keys: Vec<(usize, RelayKey)> =
            self.calls.wanted.keys().copied().filter(|(of, _)| *of == device).collect();
        for key in keys {
            if let Some(wanted) = self.calls.wanted.remove(&key) {
                self.forget_call(wanted.call);
            }
        }
    }

    /// Drops all connections to a relay.
    pub(super) fn drop_relay_clients(&mut self, relay: usize) {
        self.drop_relay_streams(relay);
        let lost: Vec<CallId> = self
            .calls
            .up
            .iter()
            .filter(|(_, call)| call.relay == relay)
            .map(|(id, _)| *id)
            .collect();
        for id in lost {
            self.drop_call(id);
        }
    }

    /// Retries a device's relays immediately, because it has a network again.
    pub(super) fn retry_relays_now(&mut self, device: usize) {
        let mut calls = Vec::new();
        for ((of, key), wanted) in &mut self.calls.wanted {
            if *of == device && wanted.call.is_none() {
                (wanted.tries, wanted.wait) = (self.calls.next, BACKOFF_INITIAL_MS);
                (wanted.backoff_until, wanted.failures) = (self.now, 0);
                self.calls.next += 1;
                calls.push(SimEvent::CallRelay { device, key: *key, tries: wanted.tries });
            }
        }
        let at = self.now + self.latency();
        calls.into_iter().for_each(|call| self.queue.add(at, call));
    }

    /// Breaks a connection at both ends and schedules a retry.
    fn drop_call(&mut self, id: CallId) {
        let Some(call) = self.calls.up.remove(&id) else { return };
        self.relays[call.relay].disconnect(id);
        let (device, key) = (call.device, self.relays[call.relay].key());
        if let Some(wanted) = self.calls.wanted.get_mut(&(device, key)) {
            wanted.call = None;
            let (wait, tries) = (wanted.wait, wanted.tries);
            let at = self.now + wait;
            wanted.backoff_until = at;
            self.queue.add(at, SimEvent::CallRelay { device, key, tries });
        }
        self.routes_dirty = true;
        self.record_trace(format_args!("n{device} r{} down", call.relay));
        let why = RelayDown::Unreachable;
        self.enqueue_input(device, Input::Relay(RelayInput::Down { relay: key, why }));
    }

    fn forget_call(&mut self, id: Option<CallId>) {
        if let Some(call) = id.and_then(|id| self.calls.up.remove(&id))
            && let Some(id) = id
        {
            self.relays[call.relay].disconnect(id);
        }
    }
}

fn key_of(action: &RelayAction) -> RelayKey {
    match action {
        RelayAction::Connect { address, .. } => address.key(),
        RelayAction::Disconnect(relay)
        | RelayAction::Deposit { relay, .. }
        | RelayAction::Pull { relay, .. }
        | RelayAction::Prove { relay, .. }
        | RelayAction::Ack { relay, .. }
        | RelayAction::StopPull { relay, .. }
        | RelayAction::PutCard { relay, .. }
        | RelayAction::GetCard { relay, .. }
        | RelayAction::Purge { relay, .. } => *relay,
    }
}
