//! Updates the model from the nodes' commits, events, clocks and backups.

use core::fmt::Debug;

use tortalk_mesh::{Evidence, NOTE_TO_SELF, Placement, Purpose, Write};
use tortalk_model::{IdentityKey, MessageId};
use tortalk_seal::{Body, BodyType};

use super::{Removal, forwarded, pair};
use crate::actions::unedited;
use crate::device::{Device, SealingKeys};
use crate::violation::{CheckFailure, CheckResult, Invariant, Violation};
use crate::world::World;

impl World {
    /// A disappearing message is not resent once anyone with the recipient's keys has stored it.
    // req: ACT-24
    pub(in crate::world::life) fn record_timed_arrival(
        &mut self,
        message: &tortalk_mesh::IncomingMessage,
    ) {
        let text = message.body.content().and_then(|content| content.text().map(str::to_owned));
        if let Some(name) = self.name_of_id(&message.message_id).or(text) {
            self.life.texts.entry(name).and_modify(|text| text.is_owed = false);
        }
    }

    /// Nor is an action on such a message resent once a thief has confirmed it.
    // req: ACT-24
    pub(in crate::world::life) fn record_stolen_action(&mut self, id: &MessageId) {
        let model = &mut self.life.model;
        let Some(number) = model.carried_changes.get(id) else { return };
        let timed = model.messages.values_mut().filter(|message| message.lifetime.is_some());
        for change in timed.flat_map(|it| it.edits.iter_mut().chain(&mut it.reactions)) {
            change.is_owed &= change.number != *number;
        }
    }

    /// The arrival of a file's pieces can start its message's timer again.
    pub(in crate::world::life) fn record_file_progress(
        &mut self,
        user: usize,
        item: &tortalk_api::protocol::TimelineItem,
    ) {
        if item.message.direction == "in"
            && item.file.as_ref().is_some_and(|file| !file.inline && file.done > 0)
            && let Some(name) = self.life.model.name_of(&item.message.message_id).cloned()
        {
            self.life.model.pieces_arrived.insert((user, name), self.now);
        }
    }

    /// Records the messages that a user's node stores and deletes.
    pub(in crate::world) fn model_writes(&mut self, user: usize, writes: &[Write]) -> CheckResult {
        if user >= self.life.model.users.len() {
            return Ok(());
        }
        for write in writes {
            match write {
                Write::PutOutgoing(message) if message.body_type.properties().shown => {
                    let to = self.party(user, &message.contact);
                    let name = self.name_of_text(&message.text, user, to);
                    self.record_stored(user, &message.contact, message.message_id, name);
                }
                Write::PutOutgoing(message)
                    if [BodyType::EDIT, BodyType::REACTION].contains(&message.body_type) =>
                {
                    let model = &mut self.life.model;
                    model.carried_changes.entry(message.message_id).or_insert(model.changes);
                }
                Write::PutIncoming(message) => {
                    if let Some(content) = message.body.content() {
                        let from = self.party(user, &message.contact);
                        let name = self.name_of_text(content.text().unwrap_or(""), from, user);
                        self.record_stored(user, &message.contact, message.message_id, name);
                    }
                }
                Write::ReplaceOutgoing(message) => {
                    if let Some(name) = self.name_of_id(&message.message_id) {
                        self.life.model.message_mut(&name).is_signed_again = true;
                    }
                }
                Write::PutAction { action, targets } => {
                    self.record_identity(user, &action.contact);
                    if matches!(action.body, Body::Delete { .. })
                        && let Some(name) = targets.iter().find_map(|id| self.name_of_id(id))
                    {
                        self.record_removed(user, &name, Removal::Marker);
                        if self.life.model.profile(user).stored.contains(&name) {
                            self.record_timer_start(user, &name);
                        }
                    }
                }
                Write::AddEvidence { message_id, evidence } if ends_delivery(evidence) => {
                    if let Some(name) = self.name_of_id(message_id) {
                        self.record_timer_start(user, &name);
                    }
                }
                Write::DeleteMessage(id) => self.check_deletion(user, id)?,
                Write::TakePlace { heir, of } => {
                    let identities = self.life.model.users[user].profile.identities.values_mut();
                    identities.filter(|identity| *identity == of).for_each(|old| *old = *heir);
                }
                Write::PutEnvelope(held) => self.check_not_a_note(&held.contact, held.purpose)?,
                _ => {}
            }
        }
        Ok(())
    }

    /// Checks that an event or response has only texts that the user's profile should show.
    pub(in crate::world) fn check_no_removed_text(
        &self,
        user: usize,
        output: &impl Debug,
    ) -> CheckResult {
        let model = &self.life.model;
        let Some(state) = model.users.get(user) else { return Ok(()) };
        let output = format!("{output:?}");
        let names = output.split('"').map(unedited).filter(|n| model.messages.contains_key(*n));
        for name in names {
            let is_allowed = |name: &str| {
                state.profile.shows_text(name)
                    || (model.messages.contains_key(name) && model.is_split(name))
            };
            if !is_allowed(name) && !is_allowed(&forwarded(name)) {
                let place = output.split([' ', '(']).next().unwrap_or_default();
                let seen = format!("{name} is deleted, but its text is in {place}");
                return Err(CheckFailure::new(Invariant::Erasure, seen));
            }
        }
        Ok(())
    }

    /// Records the clock that a node sees when it starts.
    pub(in crate::world) fn model_start(&mut self, user: usize) {
        let may_be_lost = self.life.model.users.get(user).is_some_and(|u| u.clock.is_change_new);
        let is_changed = self.model_clock(user) || may_be_lost;
        if let Some(state) = self.life.model.users.get_mut(user) {
            state.clock.node_started_at = self.now;
            if is_changed {
                state.clock.unknown_change_at = self.now;
            }
        }
    }

    /// Records the clock that a running node sees. Returns true if it has changed.
    pub(in crate::world) fn model_clock(&mut self, user: usize) -> bool {
        let Some(state) = self.life.model.users.get_mut(user) else { return false };
        let (device, history) = (&self.devices[user], &mut state.clock);
        let offset_ms = device.clock.offset_at(self.now);
        if !device.is_on() {
            return false;
        }
        history.is_change_new = offset_ms != history.offset_ms;
        if !history.is_change_new {
            return false;
        }
        (history.offset_ms, history.changed_at) = (offset_ms, Some(self.now));
        if core::mem::replace(&mut history.is_unset, device.now(self.now).wall.is_unset()) {
            history.unknown_change_at = self.now;
        }
        true
    }

    /// Makes a backup of a stopped node's profile.
    pub(in crate::world::life) fn save_backup(&mut self, user: usize) -> Result<(), Violation> {
        self.on_device(user, |device| device.back_up(SealingKeys::Omitted))?;
        if self.life.model.is_active() {
            self.on_device(user, Device::delete_timed_messages_in_backup)?;
            self.life.model.back_up(user);
        }
        Ok(())
    }

    /// Records that a user has restored their backup.
    pub(in crate::world::life) fn model_restore(&mut self, user: usize) {
        let Some(state) = self.life.model.users.get_mut(user) else { return };
        state.profile = state.backup.clone();
        for (name, removal) in state.profile.removed.clone() {
            self.record_removed(user, &name, removal);
            self.life.texts.entry(name).and_modify(|text| text.is_owed = false);
        }
    }

    /// Records that a text is removed from a user's profile, which ends its delivery (ACT-12).
    pub(super) fn record_removed(&mut self, user: usize, name: &str, removal: Removal) {
        let removed = &mut self.life.model.users[user].profile.removed;
        let recorded = removed.entry(name.to_owned()).or_insert(removal);
        *recorded = removal.max(*recorded);
        self.life.model.message_mut(name).withdraw_actions(user);
        if let Some(text) = self.life.texts.get_mut(name) {
            // A deletion that has overtaken the text leaves nothing to wait for.
            text.is_owed &= text.from != user && removal != Removal::Marker;
        }
    }

    pub(super) fn record_timer_start(&mut self, user: usize, name: &str) {
        let started = &mut self.life.model.users[user].profile.timers_started;
        started.entry(name.to_owned()).or_insert(self.now);
    }

    /// Records a new item of a conversation. Only a text has a name.
    fn record_stored(
        &mut self,
        user: usize,
        identity: &IdentityKey,
        id: MessageId,
        name: Option<String>,
    ) {
        let contact = self.party(user, identity);
        let placements = &mut self.life.model.users[user].profile.placements;
        placements.retain(|party, placement| *party != contact || *placement == Placement::Pinned);
        let Some(name) = name else { return };
        self.record_identity(user, identity);
        let model = &mut self.life.model;
        let is_new_id = !model.names.contains_key(&id.to_string());
        let is_second_id = is_new_id && model.names.values().any(|known| *known == name);
        model.message_mut(&name).is_signed_again |= is_second_id;
        model.names.insert(id.to_string(), name.clone());
        let profile = &mut model.users[user].profile;
        profile.stored.insert(name.clone());
        if contact == user || profile.removed.contains_key(&name) {
            self.record_timer_start(user, &name);
        }
        // A crash can lose the event that announces it.
        if let Some(text) = self.life.texts.get_mut(&name).filter(|text| text.to == user) {
            (text.is_there, text.was_there) = (true, true);
        }
    }

    /// Records the identity of a conversation that is in use.
    fn record_identity(&mut self, user: usize, identity: &IdentityKey) {
        let contact = self.party(user, identity);
        let identities = &mut self.life.model.users[user].profile.identities;
        if identities.insert(contact, *identity).is_some_and(|before| before != *identity)
            && self.life.model.split.insert(pair(user, contact))
        {
            self.record_trace(format_args!("n{user} has two conversations with n{contact}"));
        }
    }

    /// Checks that a node deletes a text only for its user, or when its timer ends.
    // req: ACT-18
    fn check_deletion(&mut self, user: usize, id: &MessageId) -> CheckResult {
        let (Some(name), model) = (self.name_of_id(id), &self.life.model) else { return Ok(()) };
        if model.profile(user).removed.get(&name) == Some(&Removal::Erased) {
            return Ok(());
        }
        let seen = match model.expiry(user, &name) {
            _ if model.is_split(&name) => None,
            Some((earliest, latest)) if (earliest..=latest).contains(&self.now) => None,
            Some((earliest, _)) => Some(format!("{name} is deleted now, but ends at {earliest}")),
            None => Some(format!("{name} is deleted, but has no running timer")),
        };
        self.record_trace(format_args!("n{user} deletes {name}"));
        self.record_removed(user, &name, Removal::Erased);
        seen.map_or(Ok(()), |seen| Err(CheckFailure::new(Invariant::Expiry, seen)))
    }

    fn check_not_a_note(&self, recipient: &IdentityKey, purpose: Purpose) -> CheckResult {
        let name = if let Purpose::Message(id) = purpose { self.name_of_id(&id) } else { None };
        let message = name.and_then(|name| self.life.model.messages.get(&name));
        if *recipient == NOTE_TO_SELF || message.is_some_and(|m| m.from == m.to) {
            return Err(CheckFailure::new(Invariant::Safety, "a note to self is sealed"));
        }
        Ok(())
    }

    /// Returns the other party of a user's conversation.
    fn party(&self, user: usize, identity: &IdentityKey) -> usize {
        self.people.get(identity).copied().unwrap_or(user)
    }

    fn name_of_id(&self, id: &MessageId) -> Option<String> {
        self.life.model.name_of(&id.to_string()).cloned()
    }

    fn name_of_text(&self, text: &str, from: usize, to: usize) -> Option<String> {
        let names = [unedited(text).to_owned(), forwarded(unedited(text))];
        let messages = &self.life.model.messages;
        let is_it =
            |name: &String| messages.get(name).is_some_and(|m| (m.from, m.to) == (from, to));
        names.into_iter().find(is_it)
    }
}

const fn ends_delivery(evidence: &Evidence) -> bool {
    use Evidence::{Cancelled, GaveUp, Receipt};
    matches!(evidence, Receipt { .. } | Cancelled { .. } | GaveUp { .. })
}
