//! The engine's part of voice calls: it sends and joins offers, tells the switchboard where the
//! other person can be met, and stores the outcomes (spec/calls.md).

mod views;

use std::collections::BTreeMap;

use tortalk_api::event::NodeEvent;
use tortalk_api::protocol::{
    CallOutcome, CallResult, CallRoute, CallState, CallView, ErrorKind, RequestError, Response,
};
use tortalk_call::keys::{Join, OfferSecret};
use tortalk_call::{Order, Peer, Reach, Report, Setup, Status, outcome};
use tortalk_mesh::{Command, Consent, DeviceCommand, Event, Input, NOTE_TO_SELF, Outcome};
use tortalk_model::{IdentityKey, MessageId};
use tortalk_records::{IncomingMessage, Revised};
use tortalk_store::StoreError;

use crate::files::TransferUpdate;
use crate::requests::{PlanError, command_error};
use crate::{Batch, ClientId, Driver, Engine, Responder as _};

/// The calls that the switchboard has, by the ids of their offers.
#[derive(Default)]
pub(crate) struct Calls {
    live: BTreeMap<MessageId, Live>,
    last_number: u64,
    /// The calls that have ended since the last events.
    ended: Vec<Status>,
    /// The view in the last event, unless that call has ended.
    shown: Option<CallView>,
    /// True if the transfers have been told that the user talks.
    holds_files: bool,
}

struct Live {
    person: IdentityKey,
    /// The device that calls, if the call is incoming.
    caller: Option<IdentityKey>,
    reach: Reach,
    /// `None` while the user does not see the call.
    status: Option<Status>,
    /// The wall time at which the two began to talk.
    since: Option<u64>,
}

/// A call whose offer waits for the commit.
pub(crate) struct Placed {
    message: MessageId,
    person: IdentityKey,
    secret: Box<OfferSecret>,
    client: ClientId,
}

impl<D: Driver> Engine<D> {
    /// Sends the offer for the request `call`.
    pub(crate) fn place_call(
        &mut self,
        batch: &mut Batch<D>,
        client: ClientId,
        who: &str,
    ) -> Result<Placed, PlanError> {
        self.wake(batch)?;
        let person = self.resolve_conversation(who)?;
        if let Some(kind) =
            self.call_obstacle(&person)?.or_else(|| batch.call.as_ref().map(|_| ErrorKind::InCall))
        {
            return Err(PlanError::Refused(refusal(kind, &self.core.name_of(&person)?)));
        }
        let mesh = &self.core.mesh;
        let secret = OfferSecret::new(&mesh.me(), (&mesh.person(), &person), &mut *self.entropy);
        let command = Command::Call { to: person, offer: secret.offer().clone() };
        let id = self.next_request_id();
        self.step(batch, Input::Command(id, command))?;
        match batch.outcome_of(id) {
            Some(Ok(Outcome::Queued { message_id: message, .. })) => {
                Ok(Placed { message, person, secret: Box::new(secret), client })
            }
            Some(Err(error)) => Err(PlanError::Refused(command_error(&error))),
            _ => Err(PlanError::Refused(RequestError::new(
                ErrorKind::Other,
                "the call was not placed",
            ))),
        }
    }

    /// Returns the reason that a contact cannot be called now.
    ///
    /// # Errors
    /// If the party is not one who can be called at all.
    pub(crate) fn call_obstacle(
        &self,
        party: &IdentityKey,
    ) -> Result<Option<ErrorKind>, PlanError> {
        let refuse =
            |message| Err(PlanError::Refused(RequestError::new(ErrorKind::NotAllowed, message)));
        if !self.driver.takes_calls() {
            return refuse("this program cannot make calls");
        }
        if *party == NOTE_TO_SELF || self.core.groups.get(party).is_some() {
            return refuse("calls are between two people: name a contact");
        }
        self.check_writing(party)?;
        let mesh = &self.core.mesh;
        if mesh.endpoint_card(party).is_none_or(|card| card.contact().is_none()) {
            return refuse("this contact has not accepted your request yet: call once they have");
        }
        let uses_relays = !self.driver.network_state(&self.core)?.waits_for_tor;
        let devices = [*party].into_iter().chain(mesh.devices_of(party));
        let has_route = devices.filter_map(|device| mesh.call_routes(&device)).any(|routes| {
            routes.is_linked || routes.has_onion || uses_relays && !routes.relays.is_empty()
        });
        Ok(match () {
            () if mesh.call_routes(party).is_none() => Some(ErrorKind::NoCallSupport),
            () if self.shown_call().is_some() => Some(ErrorKind::InCall),
            () => (!has_route).then_some(ErrorKind::NoCallRoute),
        })
    }

    /// Follows a report of the switchboard.
    pub(crate) fn handle_call_report(
        &mut self,
        batch: &mut Batch<D>,
        report: Report,
    ) -> Result<(), StoreError> {
        let status = match report {
            Report::Status(status) => status,
            Report::Silent(device) if !self.is_broken() => {
                return self.run_silently(batch, Command::Redial(device));
            }
            _ => return Ok(()),
        };
        let (message, now) = (status.message, self.driver.now());
        let Some(live) = self.calls.live.get_mut(&message) else { return Ok(()) };
        let mut result = status.result;
        if let Some(since) = status.talks_since.filter(|_| live.since.is_none()) {
            live.since = Some(now.wall.saturating_sub(now.mono.since(since)).0);
            // After a crash, and on the user's other devices, it must not look missed.
            result = Some(CallResult::new(CallOutcome::Answered, 0));
        }
        let is_incoming = live.caller.is_some();
        if status.result.is_none() {
            live.status = Some(status);
        } else {
            self.calls.live.remove(&message);
            self.calls.ended.extend(Some(status).filter(|status| status.is_shown));
        }
        let Some(result) = result.filter(|_| !self.is_broken()) else { return Ok(()) };
        self.store_outcome(batch, &message, result)?;
        if is_incoming && result.outcome != CallOutcome::Missed {
            self.run_silently(batch, Command::MarkRead { message_id: message })?;
        }
        Ok(())
    }

    /// Hands the committed offers to the switchboard.
    pub(crate) fn start_calls(&mut self, batch: &mut Batch<D>) {
        if let Some((placed, responder)) = batch.call.take() {
            let result = self.start_call(placed).map_err(|error| self.unreadable_result(error));
            responder.respond(result.map(|call| Response::Call { call: Some(Box::new(call)) }));
        }
        for event in &batch.ready.events {
            if let Event::Received(message) = event
                && let Err(error) = self.join_call(message)
            {
                self.on_read_error(error);
            }
        }
    }

    /// Tells the switchboard of new routes and of people who may no longer call, and the clients of
    /// what has changed.
    pub(crate) fn review_calls(&mut self) -> Result<(), StoreError> {
        let live = self.calls.live.iter().map(|(id, live)| (*id, live.person, live.caller));
        for (message, person, caller) in Vec::from_iter(live) {
            let reach = self.reach(&person, caller)?;
            if let Some(live) = self.calls.live.get_mut(&message).filter(|live| live.reach != reach)
            {
                live.reach.clone_from(&reach);
                self.driver.order_call(Order::Reach(message, reach));
            }
        }
        let talks = self.calls.live.values().any(|live| live.since.is_some());
        if core::mem::replace(&mut self.calls.holds_files, talks) != talks {
            self.driver.update_transfers(vec![TransferUpdate::InCall(talks)]);
        }
        for status in core::mem::take(&mut self.calls.ended) {
            let call = Box::new(self.call_view(&status)?);
            self.calls.shown = None;
            self.views.invalidate_all();
            self.emit(NodeEvent::Call { call });
        }
        if let Some(view) =
            self.current_call()?.filter(|view| self.calls.shown.as_ref() != Some(view))
        {
            if self.calls.shown.replace(view.clone()).is_none_or(|last| last.state != view.state) {
                self.views.invalidate_all();
            }
            self.emit(NodeEvent::Call { call: Box::new(view) });
        }
        Ok(())
    }

    /// Answers the request `current_call`.
    pub(crate) fn current_call(&mut self) -> Result<Option<CallView>, StoreError> {
        self.shown_call().cloned().map(|status| self.call_view(&status)).transpose()
    }

    /// Returns true if the offer with this id belongs to a call that has not ended.
    pub(crate) fn is_live_call(&self, message: &MessageId) -> bool {
        self.calls.live.contains_key(message)
    }

    /// Returns the contact whose standing consent lets a call at a relay move to a direct link.
    // req: CAL-14
    pub(crate) fn call_for_direct_link(&self) -> Option<IdentityKey> {
        let status = self.shown_call().filter(|status| self.could_go_direct(status))?;
        let consent = self.core.mesh.direct_status(&status.person).consent;
        (consent == Consent::Always).then_some(status.person)
    }

    /// Only main devices make direct links.
    fn could_go_direct(&self, status: &Status) -> bool {
        (status.state, status.route) == (CallState::Talking, Some(CallRoute::Relay))
            && !self.is_linked_device()
            && status.device == Some(status.person)
    }

    fn shown_call(&self) -> Option<&Status> {
        let shown = self.calls.live.values().filter_map(|live| live.status.as_ref());
        shown.max_by_key(|status| (status.state != CallState::Incoming, status.number))
    }

    fn start_call(&mut self, placed: Placed) -> Result<CallView, StoreError> {
        let Placed { message, person, secret, client } = placed;
        let setup = self.track_call(message, person, None)?;
        let status = Status::calling(&setup);
        self.calls.live.entry(message).and_modify(|live| live.status = Some(status.clone()));
        let me = self.core.mesh.person();
        self.driver.order_call(Order::Place(setup, secret, client.number(), me));
        self.call_view(&status)
    }

    fn join_call(&mut self, message: &IncomingMessage) -> Result<(), StoreError> {
        let Some(offer) = message.body.call_offer().filter(|_| self.driver.takes_calls()) else {
            return Ok(());
        };
        let (id, person, caller) = (message.message_id, message.contact, Some(offer.device()));
        let entry = self.core.store.timeline_entry(&id)?;
        // req: CAL-03
        if entry.is_none_or(|entry| entry.annotations.edit.is_some())
            || self.reach(&person, caller)?.peers.is_empty()
        {
            return Ok(());
        }
        let (people, secret) = ((&person, &self.core.mesh.person()), &self.core.keyring.identity);
        if let Some(join) = Join::new(offer, people, secret, &mut *self.entropy) {
            let setup = self.track_call(id, person, caller)?;
            self.driver.order_call(Order::Join(setup, Box::new(join)));
        }
        Ok(())
    }

    fn track_call(
        &mut self,
        message: MessageId,
        person: IdentityKey,
        caller: Option<IdentityKey>,
    ) -> Result<Setup, StoreError> {
        let reach = self.reach(&person, caller)?;
        let live = Live { person, caller, reach: reach.clone(), status: None, since: None };
        self.calls.live.insert(message, live);
        self.calls.last_number += 1;
        Ok(Setup::new(self.calls.last_number, message, person, reach))
    }

    /// Returns a person's valid devices, or only the one that calls, with the callee's relays.
    // req: CAL-13, CAL-14
    fn reach(
        &self,
        person: &IdentityKey,
        caller: Option<IdentityKey>,
    ) -> Result<Reach, StoreError> {
        let (mesh, keyring, mut reach) = (&self.core.mesh, &self.core.keyring, Reach::default());
        reach.uses_tor = self.driver.network_state(&self.core)?.has_safety;
        let devices = [*person].into_iter().chain(mesh.devices_of(person));
        let is_allowed = self.check_writing(person).is_ok();
        for device in devices.filter(|one| is_allowed && caller.is_none_or(|it| it == *one)) {
            if caller.is_some() {
                let mailbox = (keyring.contact_mailbox.public(), keyring.deposit_key);
                let mut peer = Peer::new(device, mailbox);
                peer.relays = mesh.own_call_relays();
                reach.peers.push(peer);
            } else if let Some(routes) = mesh.call_routes(&device) {
                let mut peer = Peer::new(device, routes.mailbox);
                (peer.relays, peer.has_onion) = (routes.relays, routes.has_onion);
                reach.peers.push(peer);
            }
        }
        Ok(reach)
    }

    /// Stores an outcome as an edit, which reaches the user's other devices like any other.
    fn store_outcome(
        &mut self,
        batch: &mut Batch<D>,
        message: &MessageId,
        result: CallResult,
    ) -> Result<(), StoreError> {
        let Some((mut replica, _)) = self.core.store.replica(message)? else { return Ok(()) };
        // Another device may already have told of a greater one.
        let own = Some(Revised::new(outcome::to_revision(result), ""));
        replica.annotations.edit = replica.annotations.edit.take().max(own);
        self.run_device_command(batch, DeviceCommand::Merge(Box::new(replica), false)).map(drop)
    }
}

fn refusal(kind: ErrorKind, name: &str) -> RequestError {
    let message = match kind {
        ErrorKind::NoCallSupport => format!(
            "{name}'s program cannot take calls: it needs an update, or is a web page without a \
             microphone"
        ),
        ErrorKind::NoCallRoute => format!(
            "{name} is not connected, and cannot be called through a relay or Tor now: send a \
             message instead"
        ),
        _ => "another call is in progress: end it first".to_owned(),
    };
    RequestError::new(kind, message)
}
