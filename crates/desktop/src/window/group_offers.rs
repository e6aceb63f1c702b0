//! The engine's offers, and the actions that follow from choosing one.

use tortalk_node::control::protocol::{
    Confirmation, GroupAction, GroupLine, GroupOffer, MemberLine, Request, Text,
};

use crate::design::icons::Icon;
use crate::state::{Action, Dialog, GroupDialog, PersonId};

/// True if the user may change the group's settings.
pub(super) fn can_manage(group: &GroupLine) -> bool {
    group.actions.contains(&GroupAction::Add)
}

/// False for an older node, which has no descriptions, no history and no completion of mentions.
pub(super) fn has_current_node(group: &GroupLine) -> bool {
    group.members.iter().any(|member| member.face.is_some())
}

/// Returns the user's ways into and out of a group.
pub(super) fn of_group(group: &GroupLine) -> Vec<GroupOffer> {
    known(&group.offers, &group.actions, "", &group.name)
}

/// Returns the menu of a member, or the answers to a request to join.
pub(super) fn of_member(member: &MemberLine) -> Vec<GroupOffer> {
    known(&member.offers, &member.actions, &member.name, "")
}

/// Returns the first step of leaving, if the user can leave.
pub(super) fn leave(group: &GroupLine) -> Option<Action> {
    let leaves = |offer: &GroupOffer| {
        matches!(offer.action, GroupAction::Leave | GroupAction::HandOverAndLeave)
    };
    of_group(group).into_iter().find(leaves).map(|offer| choose(group, None, &offer))
}

/// Returns the action for a click on an offer: its question, or else its request.
pub(super) fn choose(group: &GroupLine, member: Option<&str>, offer: &GroupOffer) -> Action {
    let id = PersonId::new(&group.identity);
    let dialog = match (offer.action, &offer.confirmation) {
        (GroupAction::HandOverAndLeave, _) if member.is_none() => GroupDialog::Successor(id),
        (_, Some(_)) => GroupDialog::Confirm {
            group: id,
            member: member.map(str::to_owned),
            offer: Box::new(offer.clone()),
        },
        (action, None) => return request(group, action, member),
    };
    Action::OpenDialog(Dialog::Group(dialog))
}

/// Returns the request for an action, without a question.
pub(super) fn request(group: &GroupLine, action: GroupAction, member: Option<&str>) -> Action {
    let group = group.identity.clone();
    Action::Group(match action {
        GroupAction::Continue => Request::GroupContinue { group },
        action => Request::GroupChange { group, action, who: member.map(str::to_owned) },
    })
}

pub(super) const fn icon(action: GroupAction) -> Icon {
    match action {
        GroupAction::Message => Icon::MessageCircle,
        GroupAction::Promote | GroupAction::Demote => Icon::Star,
        GroupAction::Handover => Icon::Crown,
        GroupAction::Block => Icon::Ban,
        GroupAction::Remove => Icon::UserRoundMinus,
        GroupAction::Purge => Icon::UserRoundX,
        GroupAction::Leave | GroupAction::HandOverAndLeave => Icon::LogOut,
        GroupAction::Close => Icon::CircleX,
        GroupAction::Continue => Icon::RefreshCw,
        GroupAction::Accept | GroupAction::Approve => Icon::Check,
        _ => Icon::X,
    }
}

fn known(
    offers: &[GroupOffer],
    actions: &[GroupAction],
    name: &str,
    title: &str,
) -> Vec<GroupOffer> {
    if offers.is_empty() {
        return actions.iter().filter_map(|action| derive(*action, name, title)).collect();
    }
    offers.iter().filter(|offer| offer.action != GroupAction::Other).cloned().collect()
}

/// Builds the offer for an action of an older node, which lists only actions.
fn derive(action: GroupAction, name: &str, title: &str) -> Option<GroupOffer> {
    let (label, question) = match action {
        GroupAction::Accept => ("view-group-action-accept", None),
        GroupAction::Decline => ("view-group-action-decline", None),
        GroupAction::Approve => ("view-group-offer-approve", None),
        GroupAction::Reject => ("view-group-offer-reject", None),
        GroupAction::Promote => ("view-group-offer-promote", None),
        GroupAction::Demote => ("view-group-offer-demote", None),
        GroupAction::Leave => ("view-group-action-leave", Some("leave")),
        GroupAction::Handover => ("view-group-offer-handover", Some("handover")),
        GroupAction::Remove => ("view-group-offer-remove", Some("remove")),
        _ => return None,
    };
    let mut offer = GroupOffer::default();
    (offer.action, offer.label) = (action, Text::new(label));
    offer.confirmation = question.map(|topic| {
        let text = |part| {
            Text::new(&format!("view-group-{topic}-{part}")).with("name", name).with("title", title)
        };
        let mut question = Confirmation::default();
        [question.title, question.text, question.button] = ["title", "text", "button"].map(text);
        question
    });
    Some(offer)
}
