//! Checks every event and envelope, and pushes in place of the relay's worker.

use std::collections::{BTreeMap, BTreeSet};

use tortalk_api::event::NodeEvent;
use tortalk_mesh::{Purpose, Read as _, RelayAction, Write};
use tortalk_model::bytes::Reader;
use tortalk_model::{Envelope, MessageId};
use tortalk_records::DeviceWrite;
use tortalk_seal::{Body, BodyType, Unsealed, stored_fields, unseal};

use crate::actions::unedited;
use crate::device::{Round, internal_error, is_significant};
use crate::plan::CrashPoint;
use crate::time::SECOND;
use crate::violation::{CheckFailure, CheckResult, Invariant};
use crate::world::adversary::loot::Loot;
use crate::world::{SimEvent, World};

/// The time for which a relay lets news wait before it pushes (PSH-04).
const PUSH_DELAY_MS: u64 = 5 * SECOND;
/// The item that tells a device of its unlinking.
const UNLINK_CODE: u8 = 98;

#[derive(Default)]
pub(in crate::world) struct Watch {
    /// The devices that have done something since their screen was read.
    pub(super) changed: BTreeSet<usize>,
    /// The keys of the devices that were ever linked, in hex.
    pub(super) device_keys: Vec<String>,
    /// The texts that each device has reported as received.
    pub(super) reported: BTreeSet<(usize, String)>,
    /// For a device and an unlinked one that it knows of, the farewells that it may still seal.
    pub(super) farewells: BTreeMap<(usize, usize), u32>,
    /// The devices that have, or know somebody who has, anything to do with linked devices.
    pub(super) involved: BTreeSet<usize>,
    /// The number of pushes to each device.
    pub(super) pushes: BTreeMap<usize, u32>,
    /// Everything that was left at the relay.
    pub(super) recording: Vec<Envelope>,
    /// A device that crashes after this many further commits.
    pub(super) crash: Option<(usize, u64, CrashPoint)>,
    /// The ids of all messages, also of the hidden ones.
    messages: BTreeSet<MessageId>,
}

impl World {
    /// Checks one commit of a run with linked devices.
    pub(in crate::world) fn watch_round(&mut self, device: usize, round: &Round) -> CheckResult {
        let Some(mut watch) = self.watch.take() else { return Ok(()) };
        if round.answers.is_empty() || !round.writes.is_empty() || !round.events.is_empty() {
            watch.changed.insert(device);
        }
        if let Some((_, commits, point)) = watch
            .crash
            .take_if(|(victim, ..)| *victim == device && round.writes.iter().any(is_significant))
        {
            match commits.checked_sub(1) {
                Some(left) => watch.crash = Some((device, left, point)),
                None => self.devices[device].crash = Some((point, SECOND)),
            }
        }
        let result =
            round.writes.iter().try_for_each(|one| self.watch_write(&mut watch, device, one));
        self.watch = Some(watch);
        result
    }

    fn watch_write(&mut self, watch: &mut Watch, device: usize, write: &Write) -> CheckResult {
        let message = match write {
            Write::PutOutgoing(message) => &**message,
            Write::Device(write) if let DeviceWrite::Hidden(message) = &**write => message,
            Write::PutEnvelope(held) if held.purpose != Purpose::Carried => {
                return self.watch_envelope(watch, device, &held.envelope);
            }
            _ => return Ok(()),
        };
        watch.messages.insert(message.message_id);
        let what = stored_fields(&message.signed).map(|fields| describe(&fields.body));
        let (what, id) = (what.unwrap_or_default(), &message.message_id.to_string()[..4]);
        let to = self.people.get(&message.contact).map_or_else(|| "?".to_owned(), usize::to_string);
        self.record_trace(format_args!("n{device} composes #{id} for n{to}: {what}"));
        check_involved(watch, device, message.body_type)
    }

    fn watch_envelope(
        &mut self,
        watch: &mut Watch,
        device: usize,
        envelope: &Envelope,
    ) -> CheckResult {
        let Some(to) = self.recipient_of(envelope) else { return Ok(()) };
        let body = match self.unseal_at(to, envelope) {
            Some(Unsealed::Message(opened)) => Some(opened.body().clone()),
            _ => None,
        };
        let what = body.as_ref().map_or_else(|| "a capsule or packet".to_owned(), describe);
        let name = self.ledger.envelope_name(&envelope.id());
        self.record_trace(format_args!("n{device} seals {name} to n{to}: {what}"));
        if let Some(left) = watch.farewells.get_mut(&(device, to)) {
            let seen = format!("{what} is sealed to the unlinked n{to}");
            let is_farewell = body.as_ref().is_some_and(|body| item_codes(body) == [UNLINK_CODE]);
            let after = left.checked_sub(1).filter(|_| is_farewell);
            *left = after.ok_or_else(|| CheckFailure::new(Invariant::Safety, seen))?;
        }
        body.map_or(Ok(()), |body| check_involved(watch, device, body.body_type()))
    }

    /// Checks an event in place of the ledger, which knows only one device for each person.
    pub(in crate::world) fn watch_event(
        &mut self,
        device: usize,
        event: &NodeEvent,
    ) -> CheckResult {
        let Some(watch) = &mut self.watch else { return Ok(()) };
        match event {
            NodeEvent::Missed { .. } => {
                let seen = "a committed event could not be rendered";
                return Err(CheckFailure::new(Invariant::NoInternalError, seen));
            }
            NodeEvent::Received { message } if let Some(text) = &message.text => {
                let text = unedited(text);
                if !text.is_empty() && !watch.reported.insert((device, text.to_owned())) {
                    let seen = format!("{text} is reported twice");
                    return Err(CheckFailure::new(Invariant::OnceOnly, seen));
                }
            }
            // On a LAN, a device is also a neighbour, who is known only by its key.
            NodeEvent::PeerUp { .. } | NodeEvent::PeerDown { .. } if self.phones.is_active => {
                return Ok(());
            }
            _ => {}
        }
        watch.check_no_device(event)
    }

    /// Records a deposit, and schedules the push for it.
    pub(in crate::world) fn watch_deposit(&mut self, relay: usize, action: &RelayAction) {
        let (Some(watch), RelayAction::Deposit { envelope, .. }) = (&mut self.watch, action) else {
            return;
        };
        watch.recording.push(envelope.clone());
        if !envelope.header().is_quiet() {
            let event = SimEvent::PushDue(relay, Box::new(envelope.clone()));
            self.queue.add(self.now + PUSH_DELAY_MS, event);
        }
    }

    /// Pushes for an envelope that is neither acknowledged nor purged. The pauses of PSH-06 are
    /// left to the relay's tests.
    pub(in crate::world) fn push_if_waiting(&mut self, relay: usize, envelope: &Envelope) {
        let to = self.recipient_of(envelope).filter(|to| self.devices[*to].has_push);
        if let (Some(to), Some(watch)) = (to, &mut self.watch)
            && self.relays[relay].holds_any(&envelope.header().mailbox, &[envelope.id()].into())
        {
            *watch.pushes.entry(to).or_default() += 1;
            let name = self.ledger.envelope_name(&envelope.id());
            self.record_trace(format_args!("n{to} gets a push for {name}"));
        }
    }

    /// Checks that the running profiles hold a text nowhere, and open no recording of it.
    pub(super) fn check_erased(&self, text: &str) -> CheckResult {
        let Some(watch) = &self.watch else { return Ok(()) };
        let has_text = |bytes: &[u8]| bytes.windows(text.len()).any(|one| one == text.as_bytes());
        let exposed = |seen: String| Err(CheckFailure::new(Invariant::Secrecy, seen));
        let mut loots = Vec::new();
        for (device, core) in self.devices.iter().filter_map(|one| Some((one.index, one.core()?))) {
            for id in &watch.messages {
                let stored = core.store().outgoing(id).map_err(|e| internal_error(&e))?;
                if stored.is_some_and(|message| has_text(&message.signed)) {
                    return exposed(format!("n{device} still stores what it has sent"));
                }
                let stored = core.store().incoming(id).map_err(|e| internal_error(&e))?;
                if stored.is_some_and(|message| match &message.body {
                    Body::Device(body) => has_text(&body.items),
                    body => body.content().is_some_and(|content| content.text() == Some(text)),
                }) {
                    return exposed(format!("n{device} still stores what it has received"));
                }
            }
            let loot = Loot::take(core.store(), watch.messages.iter().copied());
            loots.push(loot.map_err(|error| internal_error(&*error))?);
        }
        for envelope in &watch.recording {
            let opened = match self.recipient_of(envelope).and_then(|n| self.unseal_at(n, envelope))
            {
                Some(Unsealed::Message(opened)) => Some(*opened),
                Some(Unsealed::Capsule(capsule)) => loots.iter().find_map(|it| it.open(&capsule)),
                _ => None,
            };
            if opened.is_some_and(|opened| has_text(opened.bytes())) {
                let name = self.ledger.envelope_name(&envelope.id());
                return exposed(format!("the profiles open {name} of the recording"));
            }
        }
        Ok(())
    }

    fn recipient_of(&self, envelope: &Envelope) -> Option<usize> {
        let key_id = envelope.header().key_id;
        let by_key =
            self.devices.iter().position(|it| it.keyring().sealing_secret(key_id).is_some());
        by_key.or_else(|| self.owners.get(&envelope.header().mailbox).copied())
    }

    fn unseal_at(&self, device: usize, envelope: &Envelope) -> Option<Unsealed> {
        let device = &self.devices[device];
        let secret = device.keyring().sealing_secret(envelope.header().key_id)?;
        unseal(envelope, secret, &device.identity()).ok()
    }
}

impl Watch {
    /// Creates the checks for a run in which all of these devices may send device messages.
    pub(in crate::world) fn among(devices: core::ops::Range<usize>) -> Self {
        Self { involved: devices.collect(), ..Self::default() }
    }

    /// Checks that an event or a response names no device as a person.
    pub(super) fn check_no_device(&self, output: &impl core::fmt::Debug) -> CheckResult {
        let output = format!("{output:?}");
        let is_named = |key: &String| {
            output
                .match_indices(key.as_str())
                .any(|(at, _)| !output[..at].ends_with("peer: Some(\""))
        };
        if self.device_keys.iter().any(is_named) {
            let seen = format!("a device is shown as a person: {output:.400}");
            return Err(CheckFailure::new(Invariant::Truth, seen));
        }
        Ok(())
    }
}

fn check_involved(watch: &Watch, device: usize, body_type: BodyType) -> CheckResult {
    if body_type == BodyType::DEVICE && !watch.involved.contains(&device) {
        let seen = "a device message is sent although nobody here has linked a device";
        return Err(CheckFailure::new(Invariant::Bounded, seen));
    }
    Ok(())
}

/// Names a body for the trace, and a device message by the codes of its items.
fn describe(body: &Body) -> String {
    let codes = item_codes(body);
    let Body::Device(body) = body else {
        let text = body.content().and_then(|content| content.text().map(str::to_owned));
        return format!("{:?} {}", body.body_type().kind(), text.unwrap_or_default());
    };
    format!("items {codes:?}, {} cards, flags {}", body.cards.len(), body.flags)
}

/// Returns the codes of the first items in a message between devices.
fn item_codes(body: &Body) -> Vec<u8> {
    let Body::Device(body) = body else { return Vec::new() };
    let mut reader = Reader::new(&body.items);
    let codes = core::iter::from_fn(|| {
        let code = reader.u8("code").ok()?;
        reader.bytes32("item", usize::MAX).ok().map(|_| code)
    });
    codes.take(16).collect()
}
