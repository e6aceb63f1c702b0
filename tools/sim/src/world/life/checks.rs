//! The checks of safety and truth in a run with life events, and the trace lines that explain them.

use std::collections::BTreeSet;

use tortalk_api::event::NodeEvent;
use tortalk_api::protocol::{ContactProblem, ProblemKind, Request, Response};
use tortalk_engine::format_relay_address;
use tortalk_keys::card::Card;
use tortalk_mesh::{DeliveryState, HeldEnvelope, Purpose, Read as _, Visibility, Write};
use tortalk_model::IdentityKey;
use tortalk_model::limits::INVITE_RELAYS_MAX;
use tortalk_seal::{Body, BodyType, Content};
use tortalk_store::{HistoryEntry, Rows};

use crate::life::Route;
use crate::time::{HOUR, MINUTE};
use crate::violation::{CheckFailure, CheckResult, Invariant, Violation};
use crate::world::World;

/// More messages than any run writes.
pub(super) const HISTORY_MAX: usize = 10_000;
/// Time for which a message may still be shown at a relay. It covers the first timed retry.
const AT_RELAY_MAX_MS: u64 = HOUR + 10 * MINUTE;

impl World {
    /// Traces a device's committed writes, and checks what it seals.
    pub(in crate::world) fn observe_writes(
        &mut self,
        device: usize,
        writes: &[Write],
    ) -> CheckResult {
        if self.life.users.is_empty() {
            return Ok(());
        }
        for write in writes {
            if let Write::PutIncoming(message) = write {
                self.record_resend_request(device, message);
                if message.body.lifetime().is_some() {
                    self.record_timed_arrival(message);
                }
            }
            if let Write::PutAction { action, .. } = write
                && self.devices[device].is_thief()
            {
                self.record_stolen_action(&action.message_id);
            }
            let line = match write {
                Write::PutOutgoing(message) => {
                    let (id, to) =
                        (&message.message_id.to_string()[..4], self.label(&message.contact));
                    let what = body_name(message.body_type, &message.text);
                    format!("composes {what} #{id} for {to}")
                }
                Write::PutIncoming(message) => {
                    let (id, from) =
                        (&message.message_id.to_string()[..4], self.label(&message.contact));
                    let content = message.body.content();
                    let text = content.as_ref().and_then(Content::text).unwrap_or_default();
                    format!(
                        "stores {} #{id} from {from}",
                        body_name(message.body.body_type(), text)
                    )
                }
                Write::PutAction { action, .. } => {
                    let (id, from) =
                        (&action.message_id.to_string()[..4], self.label(&action.contact));
                    format!("stores {} #{id} from {from}", body_name(action.body.body_type(), ""))
                }
                Write::PutEnvelope(held) if held.purpose != Purpose::Carried => {
                    self.check_not_stolen(device, held)?;
                    let what = match held.purpose {
                        Purpose::Message(id) => format!("#{}", &id.to_string()[..4]),
                        _ => "a receipt or resent text".to_owned(),
                    };
                    let name = self.ledger.envelope_name(&held.envelope.id());
                    let mailbox = &held.envelope.header().mailbox.to_string()[..4];
                    format!("seals {what} in {name} for {} at {mailbox}", self.label(&held.contact))
                }
                Write::PutOwnCards(cards) => {
                    let Ok(card) = Card::parse_trusted(&cards.contact) else { continue };
                    let relays = card.contact().into_iter().flat_map(|part| &part.relays);
                    let relays: Vec<usize> = relays.map(|relay| self.relay_number(relay)).collect();
                    let mailboxes = card.mailboxes().iter();
                    let mailboxes =
                        mailboxes.map(|entry| entry.mailbox.to_string()[..4].to_owned());
                    let mailboxes = mailboxes.collect::<Vec<_>>().join(" and ");
                    format!("signs card {} with {mailboxes} at relays {relays:?}", card.seq())
                }
                Write::PutRequest(request) => {
                    format!("has a request from {}", self.label(&request.identity))
                }
                Write::PutUnopened { envelope, .. } => {
                    format!("cannot open {}", self.ledger.envelope_name(&envelope.id()))
                }
                Write::TakePlace { heir, of } => {
                    format!("follows {} to {}", self.label(of), self.label(heir))
                }
                _ => continue,
            };
            self.record_trace(format_args!("n{device} {line}"));
        }
        Ok(())
    }

    /// Checks safety: a reunited user seals nothing to a stolen identity or sealing key.
    fn check_not_stolen(&self, device: usize, held: &HeldEnvelope) -> CheckResult {
        if !self.life.is_reunited || device >= self.life.users.len() {
            return Ok(());
        }
        let key_id = held.envelope.header().key_id;
        let mut thieves = self.devices.iter().filter(|device| device.is_thief());
        let is_stolen = self.life.stolen_keys.contains(&key_id)
            || thieves.any(|thief| thief.keyring().sealing_secret(key_id).is_some());
        if !is_stolen {
            return Ok(());
        }
        let name = self.ledger.envelope_name(&held.envelope.id());
        let seen = format!("{name} is sealed to a stolen key of {}", self.label(&held.contact));
        Err(CheckFailure::new(Invariant::Safety, seen))
    }

    /// Records the texts that a user is shown, and checks that what the user sees is true.
    pub(in crate::world) fn observe_event(
        &mut self,
        device: usize,
        event: &NodeEvent,
    ) -> CheckResult {
        if let NodeEvent::MessageChanged { item, .. } = event {
            self.record_file_progress(device, item);
        }
        let Some(user) = self.life.users.get(device) else { return Ok(()) };
        let untrue = match event {
            NodeEvent::Received { message } => {
                let name = self.life.model.name_of(&message.message_id).or(message.text.as_ref());
                let text = name.and_then(|name| self.life.texts.get_mut(name));
                let Some(text) = text else { return Ok(()) };
                (text.is_there, text.was_there) = (true, true);
                if text.is_forbidden {
                    "a thief's text is shown after the owner has been reached"
                } else if user.refused.contains(&text.from) {
                    "a text from a blocked or removed contact is shown"
                } else {
                    return Ok(());
                }
            }
            NodeEvent::ContactRequest { request }
                if user.locked_out.iter().any(|stranger| {
                    self.devices[*stranger].identity().to_string() == request.identity
                }) =>
            {
                "a request arrives through a withdrawn invite"
            }
            NodeEvent::PlaceClaimed { .. } => "a recovery sheet is reported stolen, but is not",
            _ => return Ok(()),
        };
        Err(CheckFailure::new(Invariant::Truth, untrue))
    }

    pub(in crate::world) fn check_beacon(&self, device: usize) -> CheckResult {
        if self.devices[device].visibility == Visibility::Nobody {
            return Err(CheckFailure::new(Invariant::Truth, "an invisible node sends a beacon"));
        }
        Ok(())
    }

    /// Checks the state in which the reunited users are left.
    pub(super) fn check_promises(&mut self, route: Route) -> Result<(), Violation> {
        self.pause()?;
        for (user, contact) in self.relations() {
            let current = self.identity_of(contact);
            if self.entries(user, contact).any(|entry| entry.identity != current) {
                let seen = format!("a stolen identity of n{contact} is still a contact");
                return Err(self.violation(user, Invariant::Truth, seen));
            }
            let problems = self.problems_with(user, contact)?;
            if let Some(problem) = problems.iter().find(|one| !self.is_about_old_key(one, contact))
            {
                let seen = format!("n{contact} is shown as cut off, but they talk: {problem:?}");
                return Err(self.violation(user, Invariant::Truth, seen));
            }
        }
        (0..self.life.users.len()).try_for_each(|user| self.check_no_duplicates(user))?;
        self.check_pictures()?;
        if route.has_relays() {
            (0..self.life.users.len()).try_for_each(|user| self.check_invite(user))?;
        }
        // All users are online, so they have fetched everything that they ever will.
        let deadline = self.now + AT_RELAY_MAX_MS;
        while let Some((user, entry)) = self.message_at_relay() {
            if self.now >= deadline {
                let text = if let Body::Text(text) = &entry.body { text } else { "" };
                let what = body_name(entry.body.body_type(), text);
                let seen = format!("{what} for {} stays at the relay", self.label(&entry.contact));
                return Err(self.violation(user, Invariant::Truth, seen));
            }
            self.run_until(self.now + 10 * MINUTE)?;
        }
        Ok(())
    }

    /// Checks that no conversation has a text twice, even if it was signed for several identities.
    fn check_no_duplicates(&self, user: usize) -> Result<(), Violation> {
        let mut seen = BTreeSet::new();
        for entry in self.history(user).into_iter().filter(|entry| entry.state.is_none()) {
            if let Body::Text(text) = entry.body
                && !seen.insert((entry.contact, text.clone()))
            {
                return Err(self.violation(
                    user,
                    Invariant::OnceOnly,
                    format!("{text} is shown twice"),
                ));
            }
        }
        Ok(())
    }

    /// Checks that a user's invite names the first relays in the settings, and no others.
    fn check_invite(&mut self, user: usize) -> Result<(), Violation> {
        let named = self.current_invite(user)?.relays;
        let configured = self.devices[user].relays().iter().take(INVITE_RELAYS_MAX);
        if configured.map(format_relay_address).eq(named.iter().cloned()) {
            return Ok(());
        }
        let seen = format!("the invite names {named:?}, unlike the settings");
        Err(self.violation(user, Invariant::Truth, seen))
    }

    /// Returns true if a problem concerns an earlier key of a contact, and holds although the users
    /// talk: only that key's conversation is left, or a thief claims to succeed it.
    fn is_about_old_key(&self, problem: &ContactProblem, contact: usize) -> bool {
        let is_thief = |key: &String| {
            self.devices.iter().any(|one| one.is_thief() && one.identity().to_string() == *key)
        };
        let is_claimed = !problem.claimed_by.is_empty() && problem.claimed_by.iter().all(is_thief);
        problem.identity != self.identity_of(contact).to_string()
            && match problem.kind {
                ProblemKind::KeyRevoked => true,
                ProblemKind::KeyDisowned => is_claimed,
                _ => false,
            }
    }

    /// Returns the problems that a user's node reports for any of the contact's keys.
    pub(super) fn problems_with(
        &mut self,
        user: usize,
        contact: usize,
    ) -> Result<Vec<ContactProblem>, Violation> {
        match self.command(user, Request::Problems)? {
            Response::Problems { problems } => {
                let identities = &self.life.users[contact].identities;
                let is_theirs = |key: &str| identities.iter().any(|one| one.to_string() == key);
                Ok(problems.into_iter().filter(|problem| is_theirs(&problem.identity)).collect())
            }
            other => Err(self.unexpected(user, &other)),
        }
    }

    fn message_at_relay(&self) -> Option<(usize, HistoryEntry)> {
        (0..self.life.users.len()).find_map(|user| {
            let mut history = self.history(user).into_iter();
            let is_at_relay = |entry: &HistoryEntry| {
                entry.state == Some(DeliveryState::AtRelay) && !self.may_lack_receipt(entry)
            };
            Some((user, history.find(is_at_relay)?))
        })
    }

    /// Returns true if a message has arrived, but a wrong clock may have lost its receipt. A retry
    /// repeats the envelope (GSP-19), which a relay does not deliver twice.
    fn may_lack_receipt(&self, entry: &HistoryEntry) -> bool {
        let recipient = self.people.get(&entry.contact).and_then(|to| self.devices[*to].core());
        self.life.model.had_wrong_clock()
            && recipient
                .is_some_and(|core| matches!(core.store().is_known(&entry.message_id), Ok(true)))
    }

    /// Returns the state of the newest message with this text.
    pub(super) fn state_of(&self, user: usize, content: &str) -> Option<DeliveryState> {
        let is_it =
            |entry: &HistoryEntry| matches!(&entry.body, Body::Text(text) if text == content);
        self.history(user).into_iter().find(is_it)?.state
    }

    /// Returns a running user's history, newest first.
    fn history(&self, user: usize) -> Vec<HistoryEntry> {
        let core = self.devices[user].core().expect("reunited users keep their nodes running");
        core.store().history(None, Rows::ALL, HISTORY_MAX).expect("no disk failure is injected")
    }

    /// Names an identity in the trace: `n0` is a user's first identity, and `n0'` its successor.
    fn label(&self, identity: &IdentityKey) -> String {
        let Some(&person) = self.people.get(identity) else { return "n?".to_owned() };
        let identities = self.life.users.get(person).map_or(&[][..], |user| &user.identities);
        let changes = identities.iter().position(|one| one == identity).unwrap_or(0);
        format!("n{person}{}", "'".repeat(changes))
    }
}

fn body_name(body_type: BodyType, text: &str) -> String {
    match body_type {
        BodyType::TEXT => text.to_owned(),
        BodyType::CONTACT_REQUEST => "a request".to_owned(),
        BodyType::CONTACT_ACCEPT => "an accept".to_owned(),
        BodyType::CARD => "a card".to_owned(),
        BodyType::RESEND_REQUEST => "a resend request".to_owned(),
        BodyType::REPLY | BodyType::TIMED => format!("{text} ({:?})", body_type.kind()),
        _ => format!("a body of type {:?}", body_type.kind()),
    }
}
