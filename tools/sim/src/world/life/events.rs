//! The life events that concern contacts, copies of the profile, relays and settings.

use std::collections::BTreeSet;

use tortalk_api::protocol::{Address, DeliveryState, Request, Response, Visible};
use tortalk_keys::relay::RelayAddress;
use tortalk_mesh::relay_io::RelayDown;
use tortalk_mesh::{ContactStatus, Read as _, Visibility};
use tortalk_profile::backup::Outbox;
use tortalk_seal::Body;
use tortalk_store::Rows;
use tortalk_store::Store;

use super::checks::HISTORY_MAX;
use crate::device::{Device, internal_error};
use crate::life::{LifeEvent, LifeStep, Presence};
use crate::relay::Relay;
use crate::rng::SimRng;
use crate::violation::{Invariant, Violation};
use crate::world::World;

/// A network that no user visits.
const STRANGERS_PLACE: usize = 200;

impl World {
    pub(super) fn perform(&mut self, step: LifeStep, event: LifeEvent) -> Result<(), Violation> {
        let LifeStep { actor, contact, .. } = step;
        self.ensure_running(actor)?;
        // The contacts then keep a picture that the profile has lost.
        if matches!(
            event,
            LifeEvent::Restore | LifeEvent::Lost | LifeEvent::LostThief | LifeEvent::LostWrongCode
        ) {
            self.life.users[actor].picture = None;
        }
        match event {
            LifeEvent::NewInvite => self.renew_invite(actor),
            LifeEvent::Block => self.block_contact(actor, contact),
            LifeEvent::Unblock => {
                self.block_contact(actor, contact)?;
                self.converse()?;
                self.unblock_contact(actor, contact)
            }
            LifeEvent::Remove => self.remove_contact(actor, contact),
            LifeEvent::Add | LifeEvent::AddOldInvite => {
                self.remove_contact(actor, contact)?;
                self.converse()?;
                let oldest = self.life.users[contact].invites.first().cloned();
                if let Some(oldest) = oldest.filter(|_| event == LifeEvent::AddOldInvite) {
                    self.life.users[actor].refused.remove(&contact);
                    self.add(actor, oldest)?;
                    self.converse()?;
                }
                self.add_with_current_invite(actor, contact)
            }
            LifeEvent::NewCode => {
                self.replace_code(actor)?;
                self.restart(actor)
            }
            LifeEvent::Stolen => self.recover_stolen(actor),
            LifeEvent::StolenThief => {
                self.start_thief(actor)?;
                self.recover_stolen(actor)
            }
            LifeEvent::StolenWrongCode => self.try_wrong_code(actor),
            LifeEvent::Lost => self.recover_lost(actor),
            LifeEvent::LostThief => {
                self.start_thief(actor)?;
                self.recover_lost(actor)
            }
            LifeEvent::LostWrongCode => self.recover_lost_at_second_try(actor),
            LifeEvent::Backup => self.back_up(actor),
            LifeEvent::Restore => self.restore(actor, step.presence),
            LifeEvent::Move => self.move_profile(actor),
            LifeEvent::RelayAdded => self.add_new_relay(actor),
            LifeEvent::RelayRemoved => {
                let relay = self.first_relay(actor)?;
                self.remove_adopted_relays(actor)?;
                self.change_relays(actor, Some(relay), None)
            }
            LifeEvent::RelayGone => self.end_relay(actor, RelayDown::Unreachable),
            LifeEvent::RelayNewKey => self.end_relay(actor, RelayDown::OtherKey),
            LifeEvent::VisibleContacts => self.set_visibility(actor, Visibility::Contacts),
            LifeEvent::VisibleNobody => self.set_visibility(actor, Visibility::Nobody),
            LifeEvent::VisibleEveryone => {
                if self.devices[actor].visibility == Visibility::Everyone {
                    self.set_visibility(actor, Visibility::Nobody)?;
                    self.converse()?;
                }
                self.set_visibility(actor, Visibility::Everyone)
            }
            LifeEvent::Clock1970 => {
                self.quit(actor)?;
                let offset_ms = -self.now.wall().0.cast_signed();
                self.devices[actor].clock.set(self.now, offset_ms);
                self.restart(actor)
            }
            LifeEvent::Resend => self.cancel_and_resend(actor, contact),
            LifeEvent::Picture => self.change_picture(actor),
            LifeEvent::Call => self.call_contact(actor, contact),
            LifeEvent::Push => {
                self.devices[actor].has_push ^= true;
                self.command(actor, Request::Status).map(drop)
            }
            LifeEvent::Passphrase => {
                self.quit(actor)?;
                self.on_device(actor, Device::change_passphrase)?;
                self.restart(actor)
            }
        }
    }

    /// Lets the users write to each other in the middle of an event.
    pub(super) fn converse(&mut self) -> Result<(), Violation> {
        self.write_round()?;
        self.pause()
    }

    fn renew_invite(&mut self, user: usize) -> Result<(), Violation> {
        let by_tor = self.try_tor_invite(user)?;
        let withdrawn = self.current_invite(user)?;
        self.command(user, Request::RenewAddress)?;
        if self.current_invite(user)?.address == withdrawn.address {
            return Err(self.violation(user, Invariant::Truth, "the invite was not replaced"));
        }
        let withdrawn = by_tor.clone().unwrap_or(withdrawn);
        if withdrawn.relays.is_empty() && by_tor.is_none() {
            return Ok(());
        }
        let stranger = self.add_device(STRANGERS_PLACE)?;
        self.life.users[user].locked_out.insert(stranger);
        self.add(stranger, withdrawn)
    }

    /// Opens two Tor invites and closes one. Only the other may bring a request, and it is
    /// returned.
    fn try_tor_invite(&mut self, user: usize) -> Result<Option<Address>, Violation> {
        let device = &self.devices[user];
        if !self.plan.people.iter().all(|person| person.tor)
            || device.visibility == Visibility::Nobody
            || device.clock.offset_at(self.now) != 0
            || !self.current_invite(user)?.relays.is_empty()
        {
            return Ok(None);
        }
        let mut last = None;
        for is_open in [false, true] {
            let invite = match self.command(user, Request::OpenInvite)? {
                Response::TorInvite(invite) => invite,
                other => return Err(self.unexpected(user, &other)),
            };
            if !is_open {
                self.command(user, Request::CloseInvite { invite: invite.id })?;
            }
            let address = Address { address: invite.address, ..self.current_invite(user)? };
            let stranger = self.add_device(STRANGERS_PLACE)?;
            self.add(stranger, address.clone())?;
            self.pause()?;
            self.ensure_running(user)?;
            let who = self.devices[stranger].identity();
            let has_arrived = self.devices[user]
                .core()
                .is_some_and(|core| core.mesh().requests().any(|request| request.identity == who));
            if has_arrived != (is_open && !self.is_offline(stranger, user)) {
                return Err(self.violation(
                    user,
                    Invariant::Truth,
                    format!("Tor invite open: {is_open}, request arrived: {has_arrived}"),
                ));
            }
            if has_arrived {
                self.command(user, Request::Decline { who: who.to_string() })?;
            }
            self.command(stranger, Request::Remove { who: address.identity.clone() })?;
            last = Some(address);
        }
        Ok(last)
    }

    fn block_contact(&mut self, user: usize, contact: usize) -> Result<(), Violation> {
        for who in self.entries_with(user, contact, ContactStatus::Accepted) {
            self.command(user, Request::Block { who })?;
            self.life.users[user].refused.insert(contact);
        }
        Ok(())
    }

    pub(super) fn unblock_contact(&mut self, user: usize, contact: usize) -> Result<(), Violation> {
        self.ensure_running(user)?;
        for who in self.entries_with(user, contact, ContactStatus::Blocked) {
            self.life.users[user].refused.remove(&contact);
            self.command(user, Request::Unblock { who })?;
            // The next step applies the statements of pending requests, which may revoke the key.
            self.wake(user)?;
        }
        Ok(())
    }

    fn entries_with(&self, user: usize, contact: usize, status: ContactStatus) -> Vec<String> {
        let entries = self.entries(user, contact).filter(|entry| entry.standing == status);
        entries.map(|entry| entry.identity.to_string()).collect()
    }

    pub(super) fn remove_contact(&mut self, user: usize, contact: usize) -> Result<(), Violation> {
        for identity in self.entries(user, contact).map(|c| c.identity).collect::<Vec<_>>() {
            self.command(user, Request::Remove { who: identity.to_string() })?;
        }
        self.life.users[user].refused.insert(contact);
        // Removing a contact ends all delivery to them (REQ-25).
        for text in self.life.texts.values_mut() {
            text.is_owed &= (text.from, text.to) != (user, contact);
        }
        self.life.model.end_delivery(user, contact);
        Ok(())
    }

    fn cancel_and_resend(&mut self, user: usize, contact: usize) -> Result<(), Violation> {
        let Some((text, id)) = self.write_text(user, contact)? else { return Ok(()) };
        self.cancel_text((user, contact), (&text, id.clone()))?;
        self.life.texts.entry(text).and_modify(|text| text.is_owed = false);
        match self.command(user, Request::Message { id })? {
            Response::Message { message }
                if message.delivery_state() == Some(DeliveryState::Cancelled) => {}
            _ => return Err(self.violation(user, Invariant::Truth, "a text was not cancelled")),
        }
        self.write_text(user, contact).map(drop)
    }

    /// Restores the latest backup. The texts that the user wrote since then no longer exist.
    fn restore(&mut self, user: usize, presence: Presence) -> Result<(), Violation> {
        self.quit(user)?;
        let mut store = self.on_device(user, |device| {
            device.restore_backup()?;
            device.open_store()
        })?;
        let is_reviewed = presence == Presence::Offline && !self.life.model.is_active();
        let cancelled =
            if is_reviewed { self.review_outbox(user, &mut store)? } else { Vec::new() };
        self.ledger.record_restore(user, |id| matches!(store.incoming(id), Ok(Some(_))));
        let history = store.history(None, Rows::ALL, HISTORY_MAX);
        drop(store);
        let history = self.on_device(user, |_| history.map_err(|e| internal_error(&e)))?;
        let texts = history.into_iter().filter_map(|entry| match entry.body {
            _ if self.life.model.is_active() => {
                self.life.model.name_of(&entry.message_id.to_string()).cloned()
            }
            Body::Text(text) => Some(text),
            _ => None,
        });
        let kept: BTreeSet<String> = texts.collect();
        for (_, text) in self.life.texts.iter_mut().filter(|(text, _)| !kept.contains(*text)) {
            text.is_there &= text.to != user;
            text.is_owed &= text.from != user;
        }
        self.model_restore(user);
        // The backup undoes blocks, removals and new invites.
        self.life.users[user].refused.clear();
        self.life.users[user].locked_out.clear();
        self.restart(user)?;
        match cancelled
            .iter()
            .find(|text| self.state_of(user, text) != Some(tortalk_mesh::DeliveryState::Cancelled))
        {
            Some(text) => {
                Err(self.violation(user, Invariant::Truth, format!("{text} was not cancelled")))
            }
            None => Ok(()),
        }
    }

    /// Keeps every second text of a restored outbox, and returns the others.
    fn review_outbox(&mut self, user: usize, store: &mut Store) -> Result<Vec<String>, Violation> {
        let now = self.now.wall();
        let reviewed = Outbox::Review.apply(store, now).and_then(|unsent| {
            let kept = unsent.iter().skip(1).step_by(2).map(|one| one.message_id);
            Outbox::SendOnly(kept.collect()).apply(store, now).map(|_| unsent)
        });
        let unsent = self.on_device(user, |_| reviewed.map_err(|e| internal_error(&e)))?;
        let mut cancelled = Vec::new();
        for one in unsent.into_iter().step_by(2) {
            let Some(text) = self.life.texts.get_mut(&one.summary) else { continue };
            text.is_owed = false;
            self.record_trace(format_args!("n{user} cancels {} in the review", one.summary));
            cancelled.push(one.summary);
        }
        Ok(cancelled)
    }

    fn move_profile(&mut self, user: usize) -> Result<(), Violation> {
        self.quit(user)?;
        self.on_device(user, |device| device.install_profile(device.copy_profile("move")?))?;
        self.change_address(user);
        self.restart(user)
    }

    pub(super) fn set_visibility(&mut self, user: usize, new: Visibility) -> Result<(), Violation> {
        self.ensure_running(user)?;
        self.devices[user].visibility = new;
        let value = match new {
            Visibility::Everyone => Visible::Everyone,
            Visibility::Contacts => Visible::Contacts,
            Visibility::Nobody => Visible::Nobody,
        };
        self.command(user, Request::Visibility { value }).map(drop)
    }

    pub(in crate::world) fn add_new_relay(&mut self, user: usize) -> Result<(), Violation> {
        let relay = Relay::new(self.relays.len(), self.relay_dice());
        let address = self.open_relay(relay);
        self.change_relays(user, None, Some(address))
    }

    fn remove_adopted_relays(&mut self, user: usize) -> Result<(), Violation> {
        self.ensure_running(user)?;
        for url in self.devices[user].adopted_relays() {
            self.command(user, Request::RemoveRelay { url })?;
        }
        Ok(())
    }

    /// Returns the number of the user's first relay. A user without one adds one.
    fn first_relay(&mut self, user: usize) -> Result<usize, Violation> {
        if self.devices[user].relays().is_empty() {
            self.add_new_relay(user)?;
            self.converse()?;
        }
        Ok(self.relay_number(&self.devices[user].relays()[0]))
    }

    pub(in crate::world) fn relay_number(&self, address: &RelayAddress) -> usize {
        let found = self.relays.iter().position(|relay| relay.key() == address.key());
        found.expect("users configure only simulated relays")
    }

    /// Ends the user's first relay permanently, and replaces it in the user's settings.
    fn end_relay(&mut self, user: usize, why: RelayDown) -> Result<(), Violation> {
        let old = self.first_relay(user)?;
        self.record_trace(format_args!("r{old} is gone"));
        self.relays[old].gone = Some(why);
        self.switch_relay(old, false);
        let new = match why {
            RelayDown::OtherKey => {
                Relay::at_host(self.relays[old].address.host().clone(), self.relay_dice())
            }
            _ => Relay::new(self.relays.len(), self.relay_dice()),
        };
        let new = self.open_relay(new);
        self.change_relays(user, Some(old), Some(new))
    }

    fn relay_dice(&self) -> SimRng {
        SimRng::branch(self.plan.seed, 500 + self.relays.len() as u64)
    }

    fn open_relay(&mut self, relay: Option<Relay>) -> RelayAddress {
        let relay = relay.expect("the host names of simulated relays are valid");
        let address = relay.address.clone();
        self.relays.push(relay);
        address
    }

    pub(in crate::world) fn change_relays(
        &mut self,
        user: usize,
        removed: Option<usize>,
        added: Option<RelayAddress>,
    ) -> Result<(), Violation> {
        self.ensure_running(user)?;
        let mut relays = self.devices[user].relays().to_vec();
        relays.retain(|relay| Some(self.relay_number(relay)) != removed);
        relays.extend(added);
        let numbers: Vec<usize> = relays.iter().map(|relay| self.relay_number(relay)).collect();
        self.record_trace(format_args!("n{user} configures the relays {numbers:?}"));
        self.devices[user].set_relays(relays);
        self.wake(user)
    }
}
