//! The promises of a group's organising actions, and of a private request between members.

use std::collections::{BTreeMap, BTreeSet};

use tortalk_api::protocol::{ContentKind, GroupAction, GroupLine, Request, Response, TimelineItem};
use tortalk_groups::State;
use tortalk_model::IdentityKey;

use super::checks::Items;
use crate::groups::Act;
use crate::world::World;
use crate::{Invariant, Violation};

/// The actions whose effect is checked in the end.
#[derive(Default)]
pub(super) struct Promises {
    /// The users whose rank, profile or contacts have changed. That can undo what they have done.
    disturbed: BTreeSet<usize>,
    purges: Vec<Purge>,
    /// The purged keys whose owners may still write, because they have not heard of it.
    pub(super) unaware: BTreeSet<IdentityKey>,
    /// The groups that carry this one on, by their owners.
    successors: BTreeMap<usize, IdentityKey>,
    /// The senders and recipients of private requests.
    requests: Vec<(usize, usize)>,
}

struct Purge {
    admin: usize,
    subject: IdentityKey,
    /// The messages that the subject had written.
    texts: Vec<String>,
    has_reacted_since: bool,
}

/// The settings and pins that a user sees.
pub(super) struct Details {
    line: Box<GroupLine>,
    pins: Vec<String>,
}

impl World {
    /// Notes an action that can undo others, whether it succeeds or not.
    pub(super) fn note_disturbance(&mut self, user: usize, act: Act, other: usize) {
        use GroupAction as Action;
        self.group.promises.disturbed.extend(match act {
            Act::Change(Action::Demote | Action::Remove | Action::Purge) => vec![other],
            Act::Change(Action::Handover | Action::HandOverAndLeave | Action::Block)
            | Act::Block
            | Act::RemoveContact => vec![user, other],
            Act::Change(Action::Leave | Action::Decline)
            | Act::Restore
            | Act::NewKey
            | Act::NewInvite
            | Act::Discard => vec![user],
            Act::Change(Action::Close) => {
                (0..self.devices.len()).filter(|one| *one != user).collect()
            }
            _ => Vec::new(),
        });
    }

    /// Records an action that has succeeded, or that a crash has left without a response.
    pub(super) fn record_organising(
        &mut self,
        (user, act, other): (usize, Act, usize),
        before: &State,
        response: Option<&Response>,
    ) -> Result<(), Violation> {
        let (actor, subject) = (self.devices[user].identity(), self.devices[other].identity());
        let (texts, promises) = (&mut self.group.texts, &mut self.group.promises);
        match (act, response) {
            (Act::Change(GroupAction::StopSharingHistory), _) => {
                texts.values_mut().for_each(|text| text.is_owed_to_all = false);
            }
            (Act::Change(GroupAction::Purge), _) => {
                let theirs = texts.iter_mut().filter(|(_, text)| text.author == subject);
                let erase = |(id, text): (&String, &mut super::Text)| {
                    text.is_deleted = true;
                    id.clone()
                };
                let texts = theirs.map(erase).collect();
                let purge = Purge { admin: user, subject, texts, has_reacted_since: false };
                promises.purges.extend(response.map(|_| purge));
                promises.unaware.insert(subject);
            }
            (Act::React, _) => {
                let theirs = promises.purges.iter_mut().filter(|purge| purge.subject == actor);
                theirs.for_each(|purge| purge.has_reacted_since = true);
            }
            (Act::Change(GroupAction::Message), Some(_)) => promises.requests.push((user, other)),
            (Act::Change(GroupAction::Close), _) => {
                for one in 0..self.devices.len() {
                    for id in self.items_at(one)?.keys() {
                        self.group.texts.get_mut(id).map(|text| text.kept_by.insert(one));
                    }
                }
            }
            (Act::Continue, Some(Response::Group(line))) => {
                self.check_continued(user, before, line)?;
            }
            (_, Some(Response::Queued(_))) if before.is_closed => {
                return Err(self.violation(user, Invariant::Safety, "a closed group takes a text"));
            }
            _ => {}
        }
        Ok(())
    }

    /// Reads a user's details of the group, and checks them against their own chat.
    pub(super) fn details_at(
        &mut self,
        user: usize,
        items: &Items,
    ) -> Result<Option<Details>, Violation> {
        let (group, who) = (self.group_selector(), self.group_selector());
        let (Some(Response::Group(line)), Some(Response::ChatView(view))) = (
            self.call(user, Request::Group { group })?,
            self.call(user, Request::ChatView { who })?,
        ) else {
            return Ok(None);
        };
        let pins = Vec::from_iter(view.pins.into_iter().map(|pin| pin.item.message.message_id));
        if let Some(id) = pins.iter().find(|id| !items.get(*id).is_some_and(is_readable)) {
            let seen = format!("{id:.8} is pinned, but not in the chat");
            return Err(self.violation(user, Invariant::Erasure, seen));
        }
        if line.closed && line.can_write {
            return Err(self.violation(
                user,
                Invariant::Safety,
                "a closed group can be written to",
            ));
        }
        Ok(Some(Details { line, pins }))
    }

    /// Checks that member `b` sees the effects of what member `a` has done.
    pub(super) fn check_effects(
        &self,
        a: usize,
        (b, theirs): (usize, &Items),
    ) -> Result<(), String> {
        let promises = &self.group.promises;
        if promises.disturbed.contains(&a) || !self.group.hostile.is_empty() {
            return Ok(());
        }
        let is_binding =
            |purge: &&Purge| purge.admin == a && purge.subject != self.devices[b].identity();
        for purge in promises.purges.iter().filter(is_binding) {
            let mut reactions = theirs.values().flat_map(|item| item.view().reactions.clone());
            let subject = purge.subject.to_string();
            if let Some(id) = purge.texts.iter().find(|id| theirs.get(*id).is_some_and(is_readable))
            {
                return Err(format!("{id:.8} has outlasted a purge"));
            }
            if !purge.has_reacted_since
                && reactions.any(|one| one.authors.iter().any(|author| author.identity == subject))
            {
                return Err("a reaction has outlasted a purge".to_owned());
            }
        }
        let state_at = |user: usize, id| Some(self.devices[user].core()?.groups().get(id)?.state());
        if let Some(id) = promises.successors.get(&a).filter(|_| !promises.disturbed.contains(&b))
            && let Some(state) = state_at(a, id)
            && state.members.contains(&self.devices[b].identity())
            && state_at(b, id).map(settings) != Some(settings(state))
        {
            return Err("it has other settings in the new group".to_owned());
        }
        Ok(())
    }

    /// Checks that each private request is shown to its recipient, unless it is answered.
    pub(super) fn check_requests(&mut self) -> Result<(), Violation> {
        for (from, to) in self.group.promises.requests.clone() {
            let is_disturbed = |user| self.group.promises.disturbed.contains(user);
            if [from, to].iter().any(is_disturbed) || !self.group.hostile.is_empty() {
                continue;
            }
            let sender = self.devices[from].identity();
            let core = self.devices[to].core();
            let is_shown = core.is_some_and(|core| core.mesh().contact(&sender).is_some())
                || matches!(self.call(to, Request::Requests)?, Some(Response::Requests { requests })
                    if requests.iter().any(|one| one.identity == sender.to_string()));
            if !is_shown {
                let seen = format!("the private request of n{from} is not shown");
                return Err(self.violation(to, Invariant::Complete, seen));
            }
        }
        Ok(())
    }

    /// Checks that a new group has the old one's settings, admins and members, but not its owner.
    fn check_continued(
        &mut self,
        user: usize,
        old: &State,
        line: &GroupLine,
    ) -> Result<(), Violation> {
        let Some(core) = self.devices[user].core() else { return Ok(()) };
        let new = core.groups().iter().find(|group| group.id().to_string() == line.identity);
        let is_welcome = |key: &&IdentityKey| {
            let device = self.devices.iter().find(|device| device.identity() == **key);
            device.filter(|_| old.owner != Some(**key)).is_some_and(|one| {
                one.index != user && !self.group.promises.disturbed.contains(&one.index)
            })
        };
        let is_complete = |new: &State| {
            settings(new) == settings(old)
                && old.members.iter().filter(is_welcome).all(|one| new.admitted.contains(one))
                && old.admins.iter().filter(is_welcome).all(|one| new.admins.contains(one))
        };
        let Some(id) = new.filter(|new| is_complete(new.state())).map(|new| new.id()) else {
            let seen = "the new group has other settings, admins or members";
            return Err(self.violation(user, Invariant::Truth, seen));
        };
        self.group.promises.successors.insert(user, id);
        Ok(())
    }
}

impl Details {
    /// Checks that two members see the same, as far as both have the pinned messages.
    pub(super) fn compare(&self, ours: &Items, other: &Self, theirs: &Items) -> Result<(), String> {
        let summary = |details: &Self, items: &Items| {
            let is_common = |id: &&String| items.get(*id).is_some_and(is_readable);
            let pins = Vec::from_iter(details.pins.iter().filter(is_common).cloned());
            let line = &details.line;
            (line.description.clone(), line.shares_history, line.closed, pins)
        };
        match summary(self, theirs) == summary(other, ours) {
            true => Ok(()),
            false => Err("it shows another description, other pins or other switches".to_owned()),
        }
    }
}

pub(super) fn is_readable(item: &TimelineItem) -> bool {
    matches!(item.kind, ContentKind::Text | ContentKind::File)
}

fn settings(state: &State) -> (&str, &str, u32, bool, bool) {
    let State { name, description, timer_s, is_announcement_only, shares_history, .. } = state;
    (name, description, *timer_s, *is_announcement_only, *shares_history)
}
