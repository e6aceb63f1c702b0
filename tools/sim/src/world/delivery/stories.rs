//! The users' actions in each situation.

use std::collections::BTreeSet;

use tortalk_api::protocol::{GroupAction, Request, Response};
use tortalk_mesh::relay_io::RelayDown;

use super::record::{Kind, Users};
use super::users::Intent;
use super::{OWNER, Step, Trial};
use crate::Invariant;
use crate::delivery::{Chat, Route, Situation};
use crate::device::{SealingKeys, internal_error};
use crate::time::{DAY, HOUR, MINUTE, SECOND};

/// Time in which programs on one network register at their relays, or become contacts.
pub(super) const INTRODUCTION_MS: u64 = 8 * SECOND;
/// The errors of a wrong clock. Each is used in both directions.
const CLOCK_ERRORS_MS: [u64; 4] = [20 * MINUTE, 3 * HOUR, 2 * DAY, 2 * DAY];

impl Trial {
    pub(super) fn tell_story(&mut self) -> Step {
        let Self { cell, people, .. } = *self;
        let is_first = cell.situation == Situation::FirstContact;
        let joins_by_link = is_first && cell.chat == Chat::Group && self.dice.chance(500);
        let strangers = usize::from(joins_by_link || is_first && cell.chat == Chat::Private);
        self.introduce(people - strangers)?;
        if !is_first {
            self.establish()?;
        }
        if cell.situation == Situation::Linked {
            self.change_to_linked_device()?;
        }
        self.switch_route(Some(cell.route))?;
        match (cell.situation, cell.chat) {
            (Situation::FirstContact, Chat::Private) => self.request_contact()?,
            (Situation::FirstContact, Chat::Group) => self.found_group(joins_by_link)?,
            (Situation::Established | Situation::Linked, _) => self.talk()?,
            (Situation::Restore, _) => self.restore()?,
            (Situation::KeyChange, _) => self.change_key()?,
            (Situation::Block, Chat::Group) if self.dice.chance(600) => self.remove_member()?,
            (Situation::Block, _) => self.block()?,
            (Situation::RelayLoss, _) => self.lose_relay()?,
            (Situation::WrongClock, _) => self.set_clock()?,
        }
        self.plan_messages();
        self.intents[self.actor].push(*self.dice.pick(&[Intent::Edit, Intent::Delete]));
        self.intents[self.dice.index(people)].push(Intent::Edit);
        if cell.chat == Chat::Group {
            let changes = [Intent::Describe, Intent::Pin, Intent::Pin, Intent::ShareHistory];
            self.intents[OWNER].push(*self.dice.pick(&changes[..if is_first { 3 } else { 4 }]));
        }
        self.deliver_all()?;
        if (cell.situation, cell.chat) == (Situation::Linked, Chat::Group) {
            // "On n of m" counts main devices.
            self.start(self.carrier() + 1)?;
        }
        self.check_confirmations()?;
        self.check_history()?;
        if cell.chat == Chat::Private {
            self.call()?;
        }
        match (cell.situation, cell.chat) {
            (Situation::Established, _) => self.lose_route(),
            (Situation::Linked, _) => Ok(()),
            (_, Chat::Group) => self.end_group_story(),
            _ => Ok(()),
        }
    }

    /// Makes the first `contacts` users contacts of the owner, and everybody one of a friend.
    fn introduce(&mut self, contacts: usize) -> Step {
        if self.cell.situation == Situation::KeyChange {
            self.recovery_code =
                Some(self.world.on_device(self.actor, crate::world::life::new_code)?);
        }
        let mut pairs = Vec::from_iter((1..contacts).map(|user| (OWNER, user)));
        if self.cell.route == Route::Friends {
            pairs.extend(self.users().map(|user| (user, self.carrier())));
        }
        // Strangers must not learn each other's keys here.
        let met = Users::from_iter(pairs.iter().flat_map(|(a, b)| [*a, *b]));
        let mut rounds = vec![pairs];
        if contacts < self.people {
            rounds = rounds.concat().into_iter().map(|pair| vec![pair]).collect();
        }
        for user in self.users().filter(|user| !met.contains(user)) {
            self.start(user)?;
            self.wait(INTRODUCTION_MS)?;
            self.stop(user)?;
        }
        for pairs in rounds {
            pairs.iter().flat_map(|(a, b)| [*a, *b]).try_for_each(|device| self.start(device))?;
            self.wait(INTRODUCTION_MS)?;
            for &(a, b) in &pairs {
                for (user, other) in [(a, b), (b, a)] {
                    if let Response::Address(invite) = self.command(other, Request::Address)? {
                        self.add_contact(user, invite.address)?;
                    }
                    self.acquainted.insert((user, other));
                }
                if b != self.carrier() {
                    self.record.introduce(a, b);
                }
            }
            self.wait(INTRODUCTION_MS)?;
            self.stop_all()?;
        }
        Ok(())
    }

    /// Sets up the chat while everybody is in one room.
    fn establish(&mut self) -> Step {
        let variation = self.variation;
        (self.variation.is_apart, self.variation.is_brief) = (false, false);
        match self.cell.chat {
            Chat::Private => self.record.members.extend(self.users()),
            Chat::Group => self.create_group(self.people)?,
        }
        if (self.cell.chat, self.cell.situation) == (Chat::Group, Situation::KeyChange) {
            self.intents[self.actor].push(Intent::Write);
        }
        self.deliver_all()?;
        self.variation = variation;
        Ok(())
    }

    fn create_group(&mut self, size: usize) -> Step {
        let people = (1..size).map(|user| self.world.identity_text(user)).collect();
        let request = Request::GroupCreate { name: "group".to_owned(), people, from: None };
        if let Response::Group(line) = self.command(OWNER, request)? {
            self.group = Some(format!("group:{}", line.identity));
        }
        self.record_invitation((1..size).collect());
        Ok(())
    }

    fn plan_messages(&mut self) {
        for user in self.record.members.clone() {
            let intent = if self.dice.chance(250) { Intent::Attach } else { Intent::Write };
            self.intents[user].push(intent);
        }
    }

    fn talk(&mut self) -> Step {
        self.plan_messages();
        self.deliver_all()
    }

    /// Leaves messages on their way.
    fn begin_talking(&mut self) -> Step {
        self.plan_messages();
        self.begin_round()
    }

    /// Runs until everything has arrived, with the chat's advice where the route is not enough.
    pub(super) fn deliver_all(&mut self) -> Step {
        if self.settle()? { Ok(()) } else { self.follow_advice() }
    }

    /// Ends the programs that the users have started only for a command.
    pub(super) fn end_commands(&mut self) -> Step {
        if self.variation.is_apart || self.variation.is_brief {
            let ms = self.dice.between(0..=SECOND);
            self.wait(ms)?;
            self.stop_all()?;
        }
        Ok(())
    }

    fn request_contact(&mut self) -> Step {
        let invite = self.show_invite(1)?;
        self.end_commands()?;
        self.trace(format_args!("n{OWNER} adds n1"));
        self.add_contact(OWNER, invite)?;
        self.acquainted.extend([(OWNER, 1), (1, OWNER)]);
        self.record.give_invite(1, OWNER);
        self.record.members.insert(1);
        self.record.acceptances.insert(1, None);
        self.record.add(Kind::ContactRequest, OWNER, [1]);
        self.end_commands()?;
        self.talk()
    }

    /// Creates the group with all but the last user, who comes while the others greet each other.
    fn found_group(&mut self, joins_by_link: bool) -> Step {
        let last = self.people - 1;
        self.create_group(last)?;
        let shares_history = self.dice.chance(600);
        if shares_history {
            self.share_history(true)?;
        }
        self.end_commands()?;
        self.plan_messages();
        for _ in 0..self.dice.below(3) {
            self.hold_round(|_| false)?;
        }
        self.begin_round()?;
        if shares_history && self.dice.chance(250) {
            self.share_history(false)?;
        }
        if joins_by_link {
            self.join_by_link(last)?;
        } else {
            self.invite(last, GroupAction::Add)?;
        }
        self.end_commands()?;
        self.intents[last].push(Intent::Write);
        self.talk()
    }

    fn join_by_link(&mut self, user: usize) -> Step {
        let link = self.make_link()?;
        self.end_commands()?;
        self.trace(format_args!("n{user} asks to join"));
        self.command(user, Request::GroupJoin { link })?;
        self.acquainted.extend([(OWNER, user), (user, OWNER)]);
        self.record.give_invite(OWNER, user);
        self.record.add(Kind::JoinRequest, user, [OWNER]);
        Ok(())
    }

    fn make_link(&mut self) -> Step<String> {
        self.change_group(OWNER, GroupAction::Link, None)?;
        let group = self.selector();
        match self.command(OWNER, Request::Group { group })? {
            Response::Group(ref line) if let Some(link) = &line.link => Ok(link.address.clone()),
            _ => Err(self.failure(OWNER, Invariant::Complete, "no link is shown".to_owned())),
        }
    }

    fn restore(&mut self) -> Step {
        let (user, kept) = (self.actor, BTreeSet::from_iter(self.record.ids()));
        self.world.on_device(user, |device| device.back_up(SealingKeys::Omitted))?;
        self.talk()?;
        self.begin_talking()?;
        self.stop_all()?;
        self.trace(format_args!("n{user} restores the backup"));
        let store = self.world.on_device(user, |device| {
            device.restore_backup()?;
            device.open_store()
        })?;
        let has = |id: &_| matches!(tortalk_mesh::Read::incoming(&store, id), Ok(Some(_)));
        self.world.ledger.record_restore(user, has);
        self.record.restore(user, &kept);
        self.screens[user] = super::Screen::default();
        Ok(())
    }

    fn change_key(&mut self) -> Step {
        let user = self.actor;
        self.begin_talking()?;
        self.stop_all()?;
        self.trace(format_args!("n{user} reports the key stolen"));
        let code = self.recovery_code.take().expect("the introduction has made a code");
        self.world.on_device(user, |device| {
            device.rotate_identity(&code)?.map_err(|error| internal_error(&error))
        })?;
        self.start(user)?;
        self.world.people.insert(self.world.devices[user].identity(), user);
        self.world.ledger.has_successors = true;
        self.identities.insert(self.world.identity_text(user), user);
        let address = self.record.renew_address(user);
        // What the old key has signed cannot be told from a thief's words.
        self.record.lose_stored(|author| author == user);
        for id in self.record.ids().filter(|_| self.cell.chat == Chat::Group) {
            let item = self.record.item_mut(id);
            if item.author == user && item.kind.is_content() {
                self.refused.insert(id, item.readers.clone());
                item.readers.clone_from(&item.witnesses);
            }
        }
        if self.cell.chat == Chat::Group && user != OWNER {
            let admission = self.record.add_answer(OWNER, address);
            let acceptance = self.record.add_answer(user, admission);
            self.record.acceptances.insert(user, Some(acceptance));
        }
        self.end_commands()
    }

    fn remove_member(&mut self) -> Step {
        let removed = self.actor.max(1);
        self.begin_talking()?;
        self.trace(format_args!("n{OWNER} removes n{removed}"));
        self.change_group(OWNER, GroupAction::Remove, Some(removed))?;
        let readers = self.record.members.clone();
        self.record_departure(removed);
        self.record.add(Kind::Removal(removed), OWNER, readers);
        self.actor = OWNER;
        self.end_commands()
    }

    /// Lets a user block or remove another, and take that back after a while.
    fn block(&mut self) -> Step {
        let user = self.actor.max(usize::from(self.cell.chat == Chat::Group));
        let other = if user == self.people - 1 { user - 1 } else { user + 1 };
        let who = self.world.identity_text(other);
        // Errands fetch no contact requests, so nobody can add again a user who is cut off.
        let removes = self.cell.chat == Chat::Private
            && self.dice.chance(500)
            && !self.world.devices[other].lacks_internet;
        self.talk()?;
        self.trace(format_args!("n{user} {} n{other}", if removes { "removes" } else { "blocks" }));
        let (remove, block) =
            (Request::Remove { who: who.clone() }, Request::Block { who: who.clone() });
        if self.cell.chat == Chat::Group && self.dice.chance(500) {
            self.change_group(user, GroupAction::Block, Some(other))?;
        } else {
            self.command(user, if removes { remove } else { block })?;
        }
        if removes {
            // The chat is no longer listed, and its unconfirmed messages show as stopped.
            let content = self.record.items_mut().filter(|item| item.kind.is_content());
            content.for_each(|item| item.readers.clear());
        }
        (self.blocked, self.is_blocking) = (Some((user, other)), true);
        self.end_commands()?;
        self.intents[other].push(Intent::Write);
        for _ in 0..2 {
            self.hold_round(|_| false)?;
        }
        self.trace(format_args!("n{user} takes that back"));
        self.is_blocking = false;
        self.record.items_mut().for_each(|item| item.outsiders.clear());
        let address = self.record.renew_address(user);
        if removes {
            let invite = self.show_invite(other)?;
            self.end_commands()?;
            self.add_contact(user, invite)?;
            self.record.forget_addresses(user);
            let request = self.record.add_answer(user, address);
            let acceptance = self.record.add_answer(other, request);
            self.record.acceptances.extend([(user, Some(request)), (other, Some(acceptance))]);
        } else {
            self.command(user, Request::Unblock { who })?;
        }
        self.end_commands()
    }

    /// Ends the actor's relay. On the route through relays, its users take a new one.
    fn lose_relay(&mut self) -> Step {
        let lost = self.world.relays.len() - 1;
        if self.cell.route.has_relays() {
            self.begin_talking()?;
        }
        self.trace(format_args!("r{lost} is gone"));
        self.world.relays[lost].gone = Some(RelayDown::Unreachable);
        self.world.switch_relay(lost, false);
        if !self.cell.route.has_relays() {
            return self.talk();
        }
        let is_shared = lost == 0;
        for user in Vec::from_iter(self.users().filter(|user| is_shared || *user == self.actor)) {
            self.take_new_relay(user)?;
            self.record.renew_address(user);
            self.end_commands()?;
        }
        // Nobody knows where the others have gone.
        if is_shared {
            self.switch_route(None)?;
        }
        Ok(())
    }

    fn set_clock(&mut self) -> Step {
        let error = self.dice.pick(&CLOCK_ERRORS_MS).cast_signed();
        let offset_ms = if self.dice.chance(500) { error } else { -error };
        let user = self.actor;
        // A relay refuses envelopes from further ahead, and an errand cannot report that.
        let is_cut_off = self.world.devices[user].lacks_internet;
        let offset_ms = if is_cut_off { offset_ms.min(DAY.cast_signed()) } else { offset_ms };
        self.trace(format_args!("the clock of n{user} is off by {} minutes", offset_ms / 60_000));
        self.world.devices[user].clock.set(self.world.now, offset_ms);
        match self.talk() {
            Err(super::Stop::Late(..)) if self.is_clock_named()? => self.correct_clock(),
            result => result,
        }
    }
}
