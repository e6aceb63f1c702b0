//! Runs a plan with life events: the users, what they remember, and how they use their nodes.
//!
//! `events` and `recovery` perform the events, `reunion` ends the run and checks liveness, and
//! `exceptions` has the cases that it allows. `checks` has the checks of safety and truth.
//! `conversations` performs and checks actions, and `direct` those on direct links.

mod calls;
mod checks;
mod conversations;
mod direct;
mod events;
mod exceptions;
mod offers;
mod pictures;
mod recovery;
mod reunion;

use std::collections::{BTreeMap, BTreeSet};

use tortalk_api::protocol::{Address, NOTE_TO_SELF, Request, RequestError, Response};
use tortalk_keys::recovery::Code;
use tortalk_mesh::{Contact, ContactStatus};
use tortalk_model::{IdentityKey, KeyId, RecoveryHash};

use super::{Loss, SimEvent, WARM_UP_MS, World};
use crate::device::{Device, internal_error};
use crate::direct::DirectAction;
use crate::life::{Event, LifeEvent, LifeStep, Presence, Route};
use crate::plan::{Incident, Person};
use crate::time::{Moment, SECOND};
use crate::violation::{CheckFailure, Invariant, Violation};
use conversations::Model;

/// Time that a user lets pass between two actions.
const PAUSE_MS: u64 = 8 * SECOND;
/// Time for which a node is stopped while its user works on the profile.
const RESTART_MS: u64 = SECOND;

/// Requests that are too frequent for the trace.
const UNTRACED_REQUESTS: [&str; 10] = [
    "Address",
    "Problems",
    "Send",
    "Timeline",
    "Conversation",
    "Conversations",
    "Chats",
    "Contacts",
    "DirectLink",
    "DirectLinks",
];

/// The ground truth of a run with life events. It is empty in other runs.
#[derive(Default)]
pub(super) struct Life {
    /// The users, who have the first devices.
    users: Vec<User>,
    /// All texts, by a name that is their original content. A text keeps its content when a node
    /// gives it a new message id.
    texts: BTreeMap<String, Text>,
    /// The number of notes to self, which are not in `texts`.
    notes: usize,
    model: Model,
    /// The sealing keys that a thief has or may have.
    stolen_keys: BTreeSet<KeyId>,
    /// When a device has stored the open-ended resend requests of a user.
    resend_requests: BTreeMap<(usize, usize), Vec<Moment>>,
    /// True once all users have had a route to each other for as long as a message may take.
    is_reunited: bool,
    /// True if users had to exchange invites.
    pub(super) was_repaired: bool,
    /// The response to the last [`PendingCommand::Awaited`].
    pub(super) response: Option<Result<Response, RequestError>>,
}

/// A user's memory and intentions.
struct User {
    /// The picture that their contacts must see, in base64.
    picture: Option<String>,
    /// The code on the current recovery sheet.
    code: Code,
    /// True if that code has replaced the one with which the identity was created.
    is_code_replaced: bool,
    /// All identities, oldest first. All but the last count as stolen.
    identities: Vec<IdentityKey>,
    /// The earlier identities that the current one provably succeeds, each with the recovery hash
    /// that a contact needs for the proof.
    predecessors: Vec<(IdentityKey, RecoveryHash)>,
    /// The invites of the current identity that were shared, oldest first.
    invites: Vec<Address>,
    /// The users who are blocked or removed.
    refused: BTreeSet<usize>,
    /// The users who were added with an invite that did not name their relay yet.
    to_add_again: BTreeSet<usize>,
    /// The invite with which each user was last added.
    added_with: BTreeMap<usize, String>,
    /// The strangers who have only a withdrawn invite.
    locked_out: BTreeSet<usize>,
}

/// A text that a node has accepted.
struct Text {
    /// The writer's device, which may be a thief's.
    from: usize,
    to: usize,
    /// The recipient's identity that the writer chose.
    identity: IdentityKey,
    /// True if the recipient's profile has it now.
    is_there: bool,
    /// True if the recipient has ever had it.
    was_there: bool,
    /// False if the users cannot expect it to arrive any more.
    is_owed: bool,
    /// True if a thief wrote it after the users were reunited, so that it must be refused.
    is_forbidden: bool,
}

impl World {
    pub(super) fn run_life(&mut self, route: Route) -> Result<(), Violation> {
        let is_action =
            |incident: &Incident| matches!(incident, Incident::Life(step) if step.is_action());
        if self.plan.incidents.iter().any(|(_, incident)| is_action(incident)) {
            let steps = self.plan.incidents.iter().filter_map(|(_, incident)| match incident {
                Incident::Life(step) => Some(step),
                _ => None,
            });
            self.life.model = Model::new(self.devices.len(), steps);
        }
        let has_event = |is_wanted: fn(Event) -> bool| {
            let mut incidents = self.plan.incidents.iter();
            incidents.any(|(_, one)| matches!(one, Incident::Life(step) if is_wanted(step.event)))
        };
        self.transfers.is_active = has_event(|event| {
            matches!(event, Event::File(_) | Event::Direct(DirectAction::SendHuge))
        });
        self.punching.is_active = has_event(|event| matches!(event, Event::Direct(_)));
        if has_event(|event| event == Event::Life(LifeEvent::Call)) {
            self.enable_calls();
        }
        for device in &mut self.devices {
            device.direct.is_simulated = self.punching.is_active;
        }
        self.introduce_users()?;
        if route == Route::Tor {
            (0..self.life.users.len()).for_each(|user| self.move_device(user, Some(user + 1)));
            self.run_until(self.now + reunion::LINK_FADES_MS)?;
        }
        let mut steps = Vec::new();
        for (number, (at, incident)) in self.plan.incidents.iter().enumerate() {
            match incident {
                Incident::Life(step) => steps.push((*at, *step)),
                _ => self.queue.add(*at, SimEvent::Incident(number)),
            }
        }
        for (at, step) in steps {
            self.run_until(at.max(self.now))?;
            self.run_step(step, route)?;
        }
        if self.life.model.is_active() {
            self.end_crashes()?;
        }
        self.run_until(self.plan.heal_at.max(self.now + PAUSE_MS))?;
        self.reunite(route)?;
        self.check_conversations()?;
        self.check_transfers()?;
        self.check_direct_links()
    }

    /// Runs the remaining incidents, and drops the crashes that still wait for a commit.
    fn end_crashes(&mut self) -> Result<(), Violation> {
        let last = self.plan.incidents.last().map_or(self.now, |(at, _)| *at);
        self.run_until(last.max(self.now) + PAUSE_MS)?;
        self.devices.iter_mut().for_each(|device| device.crash = None);
        self.later_crash.iter_mut().for_each(|(commits, _)| *commits = u64::MAX);
        // Steps take time, so the failures may have ended later than planned.
        self.run_until(self.now + self.plan.heal_at.since(last))
    }

    /// Gives every user a recovery code, all others as contacts, a conversation and a backup.
    fn introduce_users(&mut self) -> Result<(), Violation> {
        for user in 0..self.devices.len() {
            let code = self.on_device(user, new_code)?;
            self.life.users.push(User {
                picture: None,
                code,
                is_code_replaced: false,
                identities: vec![self.devices[user].identity()],
                predecessors: Vec::new(),
                invites: Vec::new(),
                refused: BTreeSet::new(),
                to_add_again: BTreeSet::new(),
                added_with: BTreeMap::new(),
                locked_out: BTreeSet::new(),
            });
            self.start(user)?;
        }
        self.run_until(Moment(WARM_UP_MS))?;
        for (user, contact) in self.relations() {
            self.add_with_current_invite(user, contact)?;
        }
        self.pause()?;
        self.write_round()?;
        self.pause()?;
        (0..self.life.users.len()).try_for_each(|user| self.back_up(user))
    }

    fn run_step(&mut self, step: LifeStep, route: Route) -> Result<(), Violation> {
        self.record_trace(format_args!("--- {step:?}"));
        let before = self.presence();
        for user in 0..self.life.users.len() {
            if step.presence == Presence::Alone && user != step.actor {
                self.quit(user)?;
            }
            let home = match route {
                Route::Tor => user + 1,
                _ if route.starts_on_lan() => 0,
                _ => user,
            };
            self.move_device(user, (step.presence != Presence::Offline).then_some(home));
            if step.presence != Presence::Alone || user == step.actor {
                self.ensure_running(user)?;
            }
        }
        if step.is_action() {
            // Without a pause, it can overtake or cross the previous action.
            self.run_until(self.now + if self.presence() == before { 1 } else { PAUSE_MS })?;
        }
        match step.event {
            Event::Life(event) => {
                self.pause()?;
                self.write_round()?;
                self.run_until(self.now + SECOND)?;
                self.perform(step, event)?;
                self.write_round()?;
                self.check_views_under_way()
            }
            Event::Action(action) => self.act(step, action),
            Event::File(action) => self.act_on_file(step, action),
            Event::Direct(action) => self.act_on_direct_link(step, action),
        }
    }

    /// Returns the network of each device that runs.
    fn presence(&self) -> Vec<Option<usize>> {
        self.devices.iter().map(|device| device.place.filter(|_| device.is_on())).collect()
    }

    /// Returns each user with each contact whom they want.
    fn relations(&self) -> Vec<(usize, usize)> {
        self.plan.friends.iter().flat_map(|pair| [(pair.a, pair.b), (pair.b, pair.a)]).collect()
    }

    fn pause(&mut self) -> Result<(), Violation> {
        self.run_until(self.now + PAUSE_MS)
    }

    /// Makes every running device, including those of thieves, write to each of its contacts.
    fn write_round(&mut self) -> Result<(), Violation> {
        for device in 0..self.devices.len() {
            for (user, contact) in self.relations() {
                if self.devices[device].user == user && self.devices[device].is_on() {
                    self.write_text(device, contact)?;
                }
            }
        }
        Ok(())
    }

    /// Writes a text if the device has `to` as an accepted contact. Returns it with its message id.
    fn write_text(
        &mut self,
        device: usize,
        to: usize,
    ) -> Result<Option<(String, String)>, Violation> {
        let text = self.next_text();
        let Some(to) = self.record_text(device, to, &text)? else { return Ok(None) };
        match self.command(device, Request::Send { to, text: text.clone() })? {
            Response::Queued(queued) => Ok(Some((text, queued.message_id))),
            other => Err(self.unexpected(device, &other)),
        }
    }

    fn next_text(&self) -> String {
        format!("t{:03}", self.life.texts.len() + self.life.notes)
    }

    /// Records a text that a device is about to write. Returns the recipient for the request, or
    /// `None` if `to` is neither an accepted contact nor the writer.
    fn record_text(
        &mut self,
        device: usize,
        to: usize,
        name: &str,
    ) -> Result<Option<String>, Violation> {
        let entry = self.entry(device, to).filter(|c| c.standing == ContactStatus::Accepted);
        let Some(identity) = entry.map(|contact| contact.identity) else {
            if to != device {
                return Ok(None);
            }
            self.life.notes += 1;
            return self.model_text(device, to, name).map(|()| Some(NOTE_TO_SELF.to_owned()));
        };
        let is_by_thief = self.devices[device].is_thief();
        let (is_there, was_there, is_owed) = (false, false, !is_by_thief);
        let is_forbidden = is_by_thief && self.life.is_reunited;
        let record =
            Text { from: device, to, identity, is_there, was_there, is_owed, is_forbidden };
        self.life.texts.insert(name.to_owned(), record);
        self.model_text(device, to, name).map(|()| Some(identity.to_string()))
    }

    /// Returns the entries in a running device's contact list that belong to a user, newest
    /// identity first. Retired identities are omitted.
    fn entries(&self, device: usize, user: usize) -> impl Iterator<Item = &Contact> {
        let mesh = self.devices[device].core().map(tortalk_engine::Core::mesh);
        let identities = self.life.users[user].identities.iter().rev();
        identities.filter_map(move |identity| mesh?.contact(identity)).filter(|contact| {
            contact.standing != ContactStatus::Unwanted && contact.recovery.ended.is_none()
        })
    }

    /// Returns the entry that the user of a device chooses when they mean `user`.
    fn entry(&self, device: usize, user: usize) -> Option<&Contact> {
        self.entries(device, user).next()
    }

    /// Returns the invite that a user shares now, or shared last if their node is stopped.
    fn current_invite(&mut self, user: usize) -> Result<Address, Violation> {
        if !self.devices[user].is_on()
            && let Some(last) = self.life.users[user].invites.last()
        {
            return Ok(last.clone());
        }
        match self.command(user, Request::Address)? {
            Response::Address(invite) => {
                self.life.users[user].invites.push(invite.clone());
                Ok(invite)
            }
            other => Err(self.unexpected(user, &other)),
        }
    }

    fn add_with_current_invite(&mut self, user: usize, contact: usize) -> Result<(), Violation> {
        let invite = self.current_invite(contact)?;
        // `tortalk address` warns that such an invite works only on the local network.
        if invite.relays.is_empty() && !self.relays.is_empty() {
            self.life.users[user].to_add_again.insert(contact);
        }
        self.life.users[user].refused.remove(&contact);
        self.life.users[user].added_with.insert(contact, invite.address.clone());
        self.add(user, invite)
    }

    fn add(&mut self, device: usize, invite: Address) -> Result<(), Violation> {
        let (name, text) = (String::new(), String::new());
        self.command(device, Request::Add { address: invite.address, name, text }).map(drop)
    }

    /// Runs a request that must succeed, starting the node first if necessary.
    fn command(&mut self, device: usize, request: Request) -> Result<Response, Violation> {
        self.ensure_running(device)?;
        let described = format!("{request:?}");
        let verb = described.split(' ').next().unwrap_or_default();
        if !UNTRACED_REQUESTS.contains(&verb) {
            self.record_trace(format_args!("n{device} runs {verb}"));
        }
        let seen = match self.run_as_offered(device, request)? {
            Some(Ok(response)) => return Ok(response),
            Some(Err(error)) => format!("{verb} is refused: {error}"),
            None => format!("{verb} is not answered"),
        };
        Err(self.violation(device, Invariant::Liveness, seen))
    }

    /// Runs a device's engine, and returns the response to an awaited command.
    pub(super) fn await_response(
        &mut self,
        device: usize,
    ) -> Result<Option<Result<Response, RequestError>>, Violation> {
        // A pending crash waits for a later commit, so that the user knows what has happened.
        let crash = self.devices[device].crash.take();
        self.wake(device)?;
        self.devices[device].crash = crash;
        Ok(self.life.response.take())
    }

    pub(super) fn ensure_running(&mut self, device: usize) -> Result<(), Violation> {
        if self.devices[device].is_on() {
            return Ok(());
        }
        self.record_trace(format_args!("n{device} starts"));
        self.start(device)
    }

    /// Stops a user's node in an orderly way.
    fn quit(&mut self, user: usize) -> Result<(), Violation> {
        if self.devices[user].is_on() {
            self.current_invite(user)?;
            self.stop_node(user);
        }
        Ok(())
    }

    pub(super) fn stop_node(&mut self, device: usize) {
        self.record_trace(format_args!("n{device} quits"));
        self.shut_down_phone(device);
        self.devices[device].stop();
        self.lose_links(device, Loss::Notified);
        self.end_calls(device);
    }

    /// Starts a node again after its user has worked on the profile.
    fn restart(&mut self, user: usize) -> Result<(), Violation> {
        self.run_until(self.now + RESTART_MS)?;
        self.ensure_running(user)
    }

    fn back_up(&mut self, user: usize) -> Result<(), Violation> {
        self.quit(user)?;
        self.save_backup(user)?;
        self.restart(user)
    }

    /// Adds a stopped device with a new profile, and returns its index.
    pub(super) fn add_device(&mut self, place: usize) -> Result<usize, Violation> {
        let (index, tor) = (self.devices.len(), self.plan.people.iter().all(|person| person.tor));
        let person = Person { place: Some(place), tor, ..Person::default() };
        let device = Device::new(index, self.plan.seed, &person, Vec::new(), self.dir.path());
        let mut device = device.map_err(|failure| failure.into_violation(self.now, Some(index)))?;
        device.takes_calls = self.phones.is_active;
        self.people.insert(device.identity(), index);
        self.devices.push(device);
        Ok(index)
    }

    pub(super) fn on_device<T>(
        &mut self,
        device: usize,
        operation: impl FnOnce(&mut Device) -> Result<T, CheckFailure>,
    ) -> Result<T, Violation> {
        let result = operation(&mut self.devices[device]);
        result.map_err(|failure| failure.into_violation(self.now, Some(device)))
    }

    pub(super) fn violation(
        &self,
        device: usize,
        invariant: Invariant,
        seen: impl Into<String>,
    ) -> Violation {
        CheckFailure::new(invariant, seen).into_violation(self.now, Some(device))
    }

    fn unexpected(&self, device: usize, response: &Response) -> Violation {
        self.violation(device, Invariant::NoInternalError, format!("unexpected {response:?}"))
    }
}

/// Gives a stopped device's profile a new recovery code.
pub(super) fn new_code(device: &mut Device) -> Result<Code, CheckFailure> {
    device.open_keys()?.make_recovery(&mut device.dice).map_err(|e| internal_error(&e))
}
