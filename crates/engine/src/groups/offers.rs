//! The menus of a group and of its members. Each entry is put to the rule that validates it.

use tortalk_api::protocol::{Confirmation, GroupAction, GroupLine, GroupOffer, MemberLine, Text};
use tortalk_groups::{Group, Operation, Setting, Standing};
use tortalk_model::IdentityKey;
use tortalk_records::ContactStatus;

use crate::{Driver, Engine};

impl<D: Driver> Engine<D> {
    /// Returns the user's ways into and out of a group, whose `actions` are known.
    pub(super) fn group_offers(&self, group: &Group, line: &GroupLine) -> Vec<GroupOffer> {
        let mut actions = line.actions.clone();
        actions.retain(|action| *action != GroupAction::Add);
        if group.check_operation(&Operation::Set(Setting::Close)).is_ok() {
            let has_heir = |one: &MemberLine| one.actions.contains(&GroupAction::Handover);
            actions
                .extend(line.members.iter().any(has_heir).then_some(GroupAction::HandOverAndLeave));
            actions.push(GroupAction::Close);
        } else if line.actions.contains(&GroupAction::Add) && line.continued_in.is_none() {
            actions.push(GroupAction::Continue);
        }
        actions.into_iter().map(|action| offer(action, "", &line.name)).collect()
    }

    /// Returns the menu of a person, whose `actions` are known.
    pub(super) fn member_offers(
        &self,
        group: &Group,
        person: &IdentityKey,
        line: &MemberLine,
    ) -> Vec<GroupOffer> {
        let standing = self.core.mesh.contact(person).map(|contact| contact.standing);
        let is_contact = standing == Some(ContactStatus::Accepted);
        let is_fellow =
            group.standing() == Standing::Member && group.state().members.contains(person);
        let is_other = !self.is_me(person) && !self.core.groups.is_retired(person);
        let has = |action| line.actions.contains(&action);
        let entries = [
            (GroupAction::Message, is_other && (is_contact || is_fellow && standing.is_none())),
            (GroupAction::Promote, has(GroupAction::Promote)),
            (GroupAction::Demote, has(GroupAction::Demote)),
            (GroupAction::Handover, has(GroupAction::Handover)),
            // A contact is blocked in their own details.
            (GroupAction::Block, is_other && is_fellow && standing.is_none()),
            (GroupAction::Remove, has(GroupAction::Remove)),
            (GroupAction::Purge, group.has_joined(person) && group.check_purge(person).is_ok()),
        ];
        let offered = entries.into_iter().filter(|(_, is_offered)| *is_offered);
        let mut offers = Vec::from_iter(offered.map(|(action, _)| offer(action, &line.name, "")));
        for one in offers.iter_mut().filter(|one| one.action == GroupAction::Message && !is_contact)
        {
            one.hint = Some(Text::new("view-group-offer-message-hint"));
        }
        offers
    }
}

/// `name` is the other person's, and `title` the group's.
pub(super) fn offer(action: GroupAction, name: &str, title: &str) -> GroupOffer {
    let text = |id| Text::new(id).with("name", name).with("title", title);
    let mut offer = GroupOffer::default();
    offer.action = action;
    offer.label = match action {
        GroupAction::Promote => text("view-group-offer-promote"),
        GroupAction::Demote => text("view-group-offer-demote"),
        GroupAction::Approve => text("view-group-offer-approve"),
        GroupAction::Reject => text("view-group-offer-reject"),
        GroupAction::Handover => text("view-group-offer-handover"),
        GroupAction::Remove => text("view-group-offer-remove"),
        GroupAction::HandOverAndLeave => GroupAction::Leave.label(name),
        _ => action.label(name),
    };
    offer.confirmation = question_of(action).map(|ids| {
        let mut dialog = Confirmation::default();
        [dialog.title, dialog.text, dialog.button] = ids.map(text);
        dialog
    });
    offer
}

const fn question_of(action: GroupAction) -> Option<[&'static str; 3]> {
    Some(match action {
        GroupAction::Handover => {
            ["view-group-handover-title", "view-group-handover-text", "view-group-handover-button"]
        }
        GroupAction::Block => {
            ["view-group-block-title", "view-group-block-text", "view-group-block-button"]
        }
        GroupAction::Remove => {
            ["view-group-remove-title", "view-group-remove-text", "view-group-remove-button"]
        }
        GroupAction::Purge => {
            ["view-group-purge-title", "view-group-purge-text", "view-group-purge-button"]
        }
        GroupAction::Leave => {
            ["view-group-leave-title", "view-group-leave-text", "view-group-leave-button"]
        }
        GroupAction::HandOverAndLeave => [
            "view-group-successor-title",
            "view-group-successor-text",
            "view-group-successor-button",
        ],
        GroupAction::Close => {
            ["view-group-close-title", "view-group-close-text", "view-group-close-button"]
        }
        GroupAction::Continue => {
            ["view-group-continue-title", "view-group-continue-text", "view-group-continue-button"]
        }
        _ => return None,
    })
}
