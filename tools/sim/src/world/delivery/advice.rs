//! Follows the remedies that a chat offers while a message waits, as a user would.

use std::collections::BTreeSet;

use tortalk_api::protocol::{ChatAction, Notice};

use super::users::Intent;
use super::{OWNER, Step, Trial};
use crate::Invariant;
use crate::delivery::{Chat, Route};
use crate::time::SECOND;

/// The notices that the users follow in a row, before they give up.
const REMEDIES_MAX: usize = 6;
/// The rounds that a remedy gets. A first contact by stick takes four.
const ROUNDS_PER_REMEDY: usize = 5;
/// The times after which a chat warns, and after which it remarks on an absence.
const ADVICE_WAITS_MS: [u64; 2] = [10 * SECOND, 600 * SECOND];
/// Time for a program to register at a new relay.
const REGISTRATION_MS: u64 = 5 * SECOND;

/// The way in which the users lose their route.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum Outage {
    /// They are in different networks, which have the internet.
    FarApart,
    /// They are in different networks without it.
    NoInternet,
    /// They have no network.
    NoNetwork,
    /// Only the owner of a group is gone, who is the others' only contact.
    NoOwner,
}

impl Trial {
    /// Takes the route away while the users write.
    pub(super) fn lose_route(&mut self) -> Step {
        let with_internet = match (self.cell.route, self.cell.chat) {
            (Route::Tor, Chat::Group) => Outage::NoOwner,
            (Route::Tor | Route::Relay | Route::Uplink, _) => Outage::NoInternet,
            _ => Outage::FarApart,
        };
        let outage =
            *self.dice.pick(&[with_internet, with_internet, Outage::NoInternet, Outage::NoNetwork]);
        self.trace(format_args!("outage: {outage:?}"));
        self.switch_route(None)?;
        self.outage = outage;
        // The neighbour who has shared their internet is gone.
        self.world.share_internet(self.carrier(), None);
        if outage == Outage::NoOwner {
            self.absent = Some(OWNER);
        }
        if !self.has_internet() {
            (0..self.world.relays.len()).for_each(|relay| self.world.switch_relay(relay, false));
        }
        for user in self.users() {
            let device = &mut self.world.devices[user];
            device.lacks_internet = matches!(outage, Outage::NoInternet | Outage::NoNetwork);
            device.place = device.place.filter(|_| outage != Outage::NoNetwork);
        }
        for user in self.users().filter(|user| self.absent != Some(*user)) {
            self.intents[user].push(Intent::Write);
        }
        self.follow_advice()
    }

    /// Follows advice until everything has arrived. Each remedy must deliver the message of the
    /// user who follows it, or at least lead to other advice.
    pub(super) fn follow_advice(&mut self) -> Step {
        // People who are told to be online together do that.
        (self.is_timed, self.variation.is_apart) = (false, false);
        self.record.told.clear();
        let mut followed = Vec::new();
        while let Some((user, what)) = self.wait_for_last_remedy()? {
            self.start(user)?;
            self.wait(self.hop_ms())?;
            let notices = self.await_advice(user)?;
            let remedies = self.remedies(&notices);
            // It may have arrived in the meantime.
            if remedies.is_empty() && self.wait_for_last_remedy()? != Some((user, what.clone())) {
                continue;
            }
            let texts = notices.iter().flat_map(|one| [&one.text].into_iter().chain(&one.details));
            let advice = (user, Vec::from_iter(texts.map(|text| text.id.clone())), remedies);
            let (_, ids, remedies) = &advice;
            let fault = match followed.iter().find(|(earlier, _)| *earlier == advice) {
                Some((_, action)) => format!("{action:?} has not helped"),
                None if remedies.is_empty() => "it has no remedy that can be followed".to_owned(),
                None if followed.len() == REMEDIES_MAX => "the advice has no end".to_owned(),
                None => {
                    let action = *self.dice.pick(remedies);
                    self.trace(format_args!("n{user} reads {ids:?}, and follows {action:?}"));
                    followed.push((advice, action));
                    self.apply_remedy(user, action)?;
                    continue;
                }
            };
            let seen =
                format!("{what} waits ({:?}), the chat says {ids:?}, and {fault}", self.outage);
            return Err(self.failure(user, Invariant::Advice, seen));
        }
        self.is_timed = true;
        Ok(())
    }

    /// Returns the chat's notices once they offer a remedy, which it may hold back at first.
    // req: INV-14, INV-15
    fn await_advice(&mut self, user: usize) -> Step<Vec<Notice>> {
        for ms in ADVICE_WAITS_MS {
            let notices = self.notices(user)?;
            if !self.remedies(&notices).is_empty() {
                return Ok(notices);
            }
            self.wait(ms)?;
        }
        self.notices(user)
    }

    /// Lets a remedy help the others too, and returns a user who still waits.
    fn wait_for_last_remedy(&mut self) -> Step<Option<(usize, String)>> {
        let rounds = if self.route.is_some() { ROUNDS_PER_REMEDY } else { 1 };
        for _ in 0..rounds {
            if !self.is_settled() {
                self.hold_round(Self::is_settled)?;
            }
        }
        Ok(self.first_waiting())
    }

    /// Returns a user who waits, and for what. An author of a message comes first.
    fn first_waiting(&self) -> Option<(usize, String)> {
        let pending = self.record.pending();
        let first = pending.min_by_key(|(id, _)| !self.record.item(*id).kind.is_content());
        let describe = |(id, reader)| {
            (self.record.item(id).author, format!("{} for n{reader}", self.record.describe(id)))
        };
        let unable = || self.users().find(|user| !self.intents[*user].is_empty());
        first.map(describe).or_else(|| Some((unable()?, "the wish to write".to_owned())))
    }

    /// Returns the remedies that the user can follow. A button that only shows a status is none.
    fn remedies(&self, notices: &[Notice]) -> Vec<ChatAction> {
        let mut actions = Vec::new();
        for notice in notices {
            let says = |end: &str| notice.details.iter().any(|detail| detail.id.ends_with(end));
            // Nobody gets a relay or a Tor invite without the internet.
            let is_possible = |action: &ChatAction| match action {
                ChatAction::AddRelay | ChatAction::KeepRelay => self.has_internet(),
                ChatAction::ExchangeInvites => self.has_internet() || !says("no-address-advice"),
                ChatAction::UseTor | ChatAction::CarryForEveryone | ChatAction::UseDrive => true,
                ChatAction::SendThroughNeighbours => true,
                _ => false,
            };
            actions.extend(notice.actions.iter().map(|offer| offer.action).filter(is_possible));
            if says("view-if-online") && !actions.contains(&ChatAction::ExchangeInvites) {
                actions.push(ChatAction::ExchangeInvites);
            }
            if says("view-carried-by-strangers") {
                actions.push(ChatAction::CarryForEveryone);
            }
        }
        actions
    }

    fn apply_remedy(&mut self, user: usize, action: ChatAction) -> Step {
        let waiting = self.record.pending().filter(|(id, _)| self.record.item(*id).author == user);
        let readers = BTreeSet::from_iter(waiting.map(|(_, reader)| reader));
        match action {
            ChatAction::AddRelay => self.take_new_relay(user)?,
            ChatAction::KeepRelay => self.world.keep_link_relay(user)?,
            ChatAction::UseTor => {
                self.stop_all()?;
                self.users().for_each(|user| self.world.devices[user].tor = true);
            }
            ChatAction::ExchangeInvites => {
                readers.iter().try_for_each(|reader| self.exchange_invites(user, *reader))?;
            }
            ChatAction::CarryForEveryone => self.switch_route(Some(Route::Strangers))?,
            ChatAction::SendThroughNeighbours => self.switch_route(Some(Route::Uplink))?,
            _ => self.switch_route(Some(Route::Stick))?,
        }
        let is_done = |trial: &Self| {
            trial.record.pending().all(|(id, _)| trial.record.item(id).author != user)
                && trial.intents[user].is_empty()
        };
        for _ in 0..ROUNDS_PER_REMEDY {
            if !is_done(self) {
                self.hold_round(is_done)?;
            }
        }
        Ok(())
    }

    /// The notices ask for an invite with Tor or a working relay.
    fn exchange_invites(&mut self, a: usize, b: usize) -> Step {
        for user in [a, b] {
            let device = &self.world.devices[user];
            let works = |relay| self.world.relays[self.world.relay_number(relay)].is_up;
            if self.has_internet() && !device.tor && !device.relays().iter().any(works) {
                self.take_new_relay(user)?;
            }
        }
        for (user, other) in [(a, b), (b, a)] {
            let invite = self.show_invite(other)?;
            self.add_contact(user, invite)?;
        }
        Ok(())
    }

    /// Replaces a user's relays with a new one.
    pub(super) fn take_new_relay(&mut self, user: usize) -> Step {
        for address in self.world.devices[user].relays().to_vec() {
            self.world.change_relays(user, Some(self.world.relay_number(&address)), None)?;
        }
        self.world.add_new_relay(user)?;
        self.wait(REGISTRATION_MS)
    }

    const fn has_internet(&self) -> bool {
        !matches!(self.outage, Outage::NoInternet | Outage::NoNetwork)
    }

    /// Returns true if the chat of the user whose clock is wrong says so.
    pub(super) fn is_clock_named(&mut self) -> Step<bool> {
        let notices = self.notices(self.actor)?;
        Ok(notices.iter().any(|notice| notice.text.id.contains("clock")))
    }

    /// Follows the advice to set the clock, and expects delivery.
    pub(super) fn correct_clock(&mut self) -> Step {
        let user = self.actor;
        self.trace(format_args!("n{user} corrects the clock"));
        self.world.devices[user].clock.set(self.world.now, 0);
        self.is_timed = false;
        for _ in 0..ROUNDS_PER_REMEDY {
            self.hold_round(Self::is_settled)?;
        }
        self.is_timed = true;
        self.first_waiting().map_or(Ok(()), |(user, what)| {
            Err(self.failure(
                user,
                Invariant::Advice,
                format!("{what} waits, with a correct clock"),
            ))
        })
    }
}
