//! The actions of a group's organisers, and private requests between its members.

use tortalk_api::protocol::{GroupAction, GroupLine, GroupRole, MessageAction, Request, Response};

use super::record::{Change, Kind, Users};
use super::users::Intent;
use super::{OWNER, Step, Trial};
use crate::Invariant;
use crate::delivery::Route;

/// The last event of a story.
#[derive(Debug, Clone, Copy)]
enum Ending {
    /// The owner takes their last change back.
    Undo,
    Purge,
    Close,
    HandOverAndLeave,
    Continue,
    PrivateRequest,
}

impl Trial {
    pub(super) fn describe(&mut self) -> Step {
        let line = format!("line {}\n", self.record.ids().count());
        let (group, description) = (self.selector(), line.repeat(self.dice.index(100)) + "end");
        self.command(OWNER, Request::GroupDescribe { group, description: description.clone() })?;
        self.record_change(OWNER, Change::Description(description));
        Ok(())
    }

    /// Pins the first message on the owner's screen. Its author may be deleting it.
    pub(super) fn pin(&mut self) -> Step {
        match self.screens[OWNER].messages.keys().next().cloned() {
            Some(text) => self.set_pin(text, true),
            None => self.describe(),
        }
    }

    pub(super) fn share_history(&mut self, is_on: bool) -> Step {
        let action =
            if is_on { GroupAction::ShareHistory } else { GroupAction::StopSharingHistory };
        self.change_group(OWNER, action, None)?;
        self.record_change(OWNER, Change::History(is_on));
        Ok(())
    }

    /// Reacts to the first message of somebody else.
    pub(super) fn react(&mut self, user: usize) -> Step {
        let mut messages = self.screens[user].messages.values();
        let Some(item) = messages.find(|item| !item.is_mine()) else { return Ok(()) };
        let (id, emoji) = (item.message.message_id.clone(), "👍".to_owned());
        self.trace(format_args!("n{user} reacts"));
        self.command(user, Request::React { id, emoji }).map(drop)
    }

    /// Entitles newcomers to the messages that were written for them, if history is still on.
    pub(super) fn record_history(&mut self, newcomers: &Users) {
        if !self.record.changes().any(|change| *change == Change::History(true)) {
            return;
        }
        for id in self.record.ids() {
            let item = self.record.item_mut(id);
            let (Kind::Message(text), true) = (item.kind.clone(), item.is_shared) else { continue };
            item.outsiders.retain(|user| !newcomers.contains(user));
            item.late_readers.extend(newcomers);
            // The rest has to reach the inviter first, and is only expected in the end.
            if item.holders.contains(&OWNER) {
                self.record.add(Kind::History(text), OWNER, newcomers.clone());
            }
        }
    }

    /// Checks that newcomers come to see the history as its authors do.
    pub(super) fn check_history(&mut self) -> Step {
        let missing = |trial: &Self| {
            trial.record.ids().find_map(|id| {
                let item = trial.record.item(id);
                let Kind::Message(text) = &item.kind else { return None };
                let shown = |user: usize| {
                    trial.screens[user].messages.get(text).map(|one| &one.message.text)
                };
                let reader =
                    item.late_readers.iter().find(|one| shown(**one) != shown(item.author));
                Some((id, *reader?))
            })
        };
        self.wait_patiently(|trial| missing(trial).is_none())?;
        if let Some((id, reader)) = missing(self) {
            let seen = format!("{} is not shown as to its author", self.record.describe(id));
            self.note_failure(reader, Invariant::Complete, seen);
        }
        Ok(())
    }

    /// Checks that a user's pins show only messages that the chat has.
    pub(super) fn check_pins(&mut self, user: usize) {
        let screen = &self.screens[user];
        if let Some(text) = screen.pins.iter().find(|text| !screen.messages.contains_key(*text)) {
            let seen = format!("the pin of {text:?} is shown without its message");
            self.note_failure(user, Invariant::Erasure, seen);
        }
    }

    /// Ends every other story with one more event, if the cell's route is still there.
    pub(super) fn end_group_story(&mut self) -> Step {
        use Ending::{Close, Continue, HandOverAndLeave, PrivateRequest, Purge, Undo};
        let ending =
            *self.dice.pick(&[Undo, Purge, Close, HandOverAndLeave, Continue, PrivateRequest]);
        let mut others = Vec::from_iter(self.record.members.iter().copied().skip(1));
        self.dice.shuffle(&mut others);
        if self.route != Some(self.cell.route) || self.dice.chance(500) {
            return Ok(());
        }
        self.is_timed = true;
        self.trace(format_args!("ending: {ending:?} with {others:?}"));
        match (ending, &others[..]) {
            (Purge, &[spammer, ..]) => self.purge(spammer),
            (Close, _) => self.close(),
            (HandOverAndLeave, &[heir, ..]) => self.hand_over_and_leave(heir),
            (Continue, &[admin, ..]) => self.continue_group(admin),
            (PrivateRequest, &[user, other, ..]) => self.request_privately(user, other),
            _ => self.undo(),
        }
    }

    fn set_pin(&mut self, text: String, pinned: bool) -> Step {
        let now = self.world.devices[OWNER].now(self.world.now).wall.0;
        let (item, action) = (
            &self.screens[OWNER].messages[&text],
            if pinned { MessageAction::Pin } else { MessageAction::Unpin },
        );
        if !item.view().permits(action, now) {
            let seen = format!("{text} does not offer {action:?}");
            return Err(self.failure(OWNER, Invariant::Complete, seen));
        }
        let message_id = item.message.message_id.clone();
        self.command(OWNER, Request::GroupPin { message_id, pinned })?;
        self.record_change(OWNER, Change::Pin(text, pinned));
        Ok(())
    }

    fn undo(&mut self) -> Step {
        match self.record.changes().last().cloned() {
            Some(Change::Pin(text, _)) if self.screens[OWNER].messages.contains_key(&text) => {
                self.set_pin(text, false)?;
            }
            Some(Change::History(true)) => self.share_history(false)?,
            _ => self.describe()?,
        }
        self.deliver_change()
    }

    /// Purges a member while some of what they have written is still on its way.
    fn purge(&mut self, spammer: usize) -> Step {
        self.intents[spammer].extend([Intent::React, Intent::Write]);
        self.begin_round()?;
        self.change_group(OWNER, GroupAction::Purge, Some(spammer))?;
        self.record_departure(spammer);
        self.record_change(OWNER, Change::Purge(spammer));
        self.deliver_change()
    }

    fn close(&mut self) -> Step {
        self.change_group(OWNER, GroupAction::Close, None)?;
        self.record_change(OWNER, Change::Closed);
        self.deliver_change()?;
        for user in self.record.members.clone() {
            let (to, text) = (self.selector(), "too late".to_owned());
            if self.request(user, Request::Send { to, text })?.is_ok() {
                let seen = "a closed group takes a message".to_owned();
                self.note_failure(user, Invariant::Safety, seen);
            }
        }
        Ok(())
    }

    fn hand_over_and_leave(&mut self, heir: usize) -> Step {
        self.change_group(OWNER, GroupAction::HandOverAndLeave, Some(heir))?;
        self.record_departure(OWNER);
        self.record_change(OWNER, Change::Owner(heir));
        self.deliver_change()
    }

    fn continue_group(&mut self, admin: usize) -> Step {
        self.change_group(OWNER, GroupAction::Promote, Some(admin))?;
        self.record_change(OWNER, Change::Admin(admin));
        self.deliver_change()?;
        // The new group is for when the owner is lost.
        self.record_departure(OWNER);
        self.meet_without_tor()?;
        let (group, old) = (self.selector(), self.screens[admin].line.clone());
        let new = self.command(admin, Request::GroupContinue { group })?;
        if !matches!((&new, &old), (Response::Group(new), Some(old)) if continues(new, old)) {
            let seen = "the new group has other settings or members".to_owned();
            self.note_failure(admin, Invariant::Agreement, seen);
        }
        self.record_change(admin, Change::Continued);
        self.deliver_change()
    }

    fn request_privately(&mut self, user: usize, other: usize) -> Step {
        self.change_group(user, GroupAction::Message, Some(other))?;
        let request = self.record.add(Kind::PrivateRequest, user, [other]);
        self.record.item_mut(request).outsiders =
            self.users().filter(|one| ![user, other].contains(one)).collect();
        self.end_commands()?;
        self.meet_without_tor()?;
        self.deliver_all()?;
        let (who, name) = (self.world.identity_text(user), String::new());
        self.command(other, Request::Accept { who, name })?;
        let is_accepted =
            |trial: &Self| trial.screens[user].contacts.get(&other) == Some(&GroupRole::Member);
        if !self.wait_patiently(is_accepted)? {
            let seen = format!("the acceptance of n{other} never arrives");
            self.note_failure(user, Invariant::Complete, seen);
        }
        Ok(())
    }

    /// Only contacts can link through Tor, so the members have to meet where the owner is no help.
    fn meet_without_tor(&mut self) -> Step {
        if self.route == Some(Route::Tor) { self.switch_route(Some(Route::Lan)) } else { Ok(()) }
    }

    fn deliver_change(&mut self) -> Step {
        self.end_commands()?;
        self.deliver_all()
    }

    fn record_change(&mut self, author: usize, change: Change) {
        self.trace(format_args!("n{author} makes the change {:.40}", format!("{change:?}")));
        self.record.add_change(author, change);
    }

    /// Records that nothing is owed to a user, or from them, any more.
    pub(super) fn record_departure(&mut self, user: usize) {
        self.intents[user].clear();
        self.record.members.remove(&user);
        for item in self.record.items_mut() {
            item.readers.retain(|reader| *reader != user && item.author != user);
        }
        self.refused.retain(|id, readers| {
            readers.remove(&user);
            self.record.item(*id).author != user
        });
    }

    /// Returns true if a user's screen is as it must be after a change.
    pub(super) fn shows_change(&self, user: usize, change: &Change) -> bool {
        let screen = &self.screens[user];
        let Some(line) = &screen.line else { return false };
        let role = |one: &usize| screen.roles.get(one).copied().unwrap_or(GroupRole::Out);
        match change {
            Change::Description(text) => line.description == *text,
            Change::History(is_on) => line.shares_history == *is_on,
            Change::Pin(text, pinned) => {
                screen.pins.contains(text) == (*pinned && screen.messages.contains_key(text))
            }
            Change::Purge(spammer) => {
                let is_theirs = |identity: &String| self.identities.get(identity) == Some(spammer);
                let has_trace = screen.messages.values().any(|item| {
                    let view = item.view();
                    let reactors = view.reactions.iter().flat_map(|one| &one.authors);
                    reactors.chain([&view.author]).any(|one| is_theirs(&one.identity))
                });
                role(spammer) == GroupRole::Out && !has_trace
            }
            Change::Closed => line.closed && !line.can_write,
            Change::Admin(admin) => role(admin) == GroupRole::Admin,
            Change::Owner(heir) => role(heir) == GroupRole::Owner && role(&OWNER) == GroupRole::Out,
            Change::Continued => {
                screen.successor.as_ref().is_some_and(|new| continues(new, line) && new.can_write)
            }
        }
    }
}

/// Returns true if a group has the settings of another, and its people except the owner.
fn continues(new: &GroupLine, old: &GroupLine) -> bool {
    let summary = |line: &GroupLine, left_out| {
        let people = line.members.iter().filter(|one| Some(one.role) != left_out);
        let mut people = Vec::from_iter(people.map(|one| one.identity.clone()));
        people.sort();
        (line.name.clone(), line.description.clone(), line.shares_history, people)
    };
    summary(new, None) == summary(old, Some(GroupRole::Owner))
}
