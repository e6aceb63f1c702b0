//! The members and settings of groups. Their chats are in the chat list, like any other.

use std::collections::BTreeMap;

use tortalk_node::control::protocol::{
    GroupAction, GroupLine, GroupOffer, JoinLine, MemberLine, Request, Response,
};
use tortalk_node::invite::{GroupLink, Invite};

use super::{
    Action, Dialog, Effect, NoticeScope, Page, PersonId, RequestFailure, RequestTag, State,
};
use crate::notice_text::NoticeText;
use crate::picture::Frames;

pub(super) const REQUEST_ALL: Effect = Effect::Request(Request::Groups, RequestTag::Groups);

/// A dialog about a group. It stays open until the node has accepted its requests.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum GroupDialog {
    /// Creates a group.
    Create,
    /// Confirms asking to join with this link.
    Join(String),
    /// Changes the picture, the name and the description.
    Edit(PersonId),
    /// Invites people.
    AddPeople(PersonId),
    /// Shows and changes the link.
    Link(PersonId),
    /// Chooses the next owner, so that the user can leave.
    Successor(PersonId),
    /// Asks the question of an offer.
    Confirm {
        /// The group.
        group: PersonId,
        /// The identity of the member whom it concerns.
        member: Option<String>,
        /// The offer.
        offer: Box<GroupOffer>,
    },
}

/// A picture that the user has chosen in the open dialog. It is set when that is submitted.
#[derive(Debug)]
pub struct GroupPicture {
    /// The square that the user has positioned.
    pub frames: Frames,
}

impl GroupPicture {
    /// Returns the id for which the file chooser is opened. No chat has it.
    pub fn owner() -> PersonId {
        PersonId::new("group picture")
    }
}

#[derive(Debug, Default)]
pub(super) struct Groups {
    lines: BTreeMap<PersonId, GroupLine>,
    requested: Vec<JoinLine>,
    invitable: Vec<MemberLine>,
    is_requested: bool,
    /// The line of a listed group whose own has not arrived yet.
    placeholder: GroupLine,
    picture: Option<GroupPicture>,
    /// The number of requests of dialogs that have no response yet.
    pending: usize,
}

impl State {
    /// Returns the group with this id. Its conversation is that of its [`super::Person`].
    pub fn group(&self, id: &PersonId) -> Option<&GroupLine> {
        let is_group = self.people.get(id).is_some_and(|person| person.is_group);
        is_group.then(|| self.groups.lines.get(id).unwrap_or(&self.groups.placeholder))
    }

    /// Returns the people who can be invited to a group, by name.
    pub fn invitable(&self) -> &[MemberLine] {
        &self.groups.invitable
    }

    /// Returns the user's requests to join that have no answer yet.
    pub fn join_requests(&self) -> &[JoinLine] {
        &self.groups.requested
    }

    /// Returns the groups that erasing the profile would leave without an owner.
    pub fn groups_needing_user(&self) -> impl Iterator<Item = &GroupLine> {
        self.groups.lines.values().filter(|line| line.needs_user)
    }

    /// Returns the picture that was chosen in the open dialog.
    pub const fn group_picture(&self) -> Option<&GroupPicture> {
        self.groups.picture.as_ref()
    }

    /// True while a group's dialog waits for the node, and must not be submitted again.
    pub const fn is_group_dialog_busy(&self) -> bool {
        self.groups.pending > 0
    }

    pub(super) fn request_group(&self, who: &PersonId) -> Option<Effect> {
        self.group(who)?;
        Some(Effect::Request(Request::Group { group: who.selector() }, RequestTag::Group))
    }

    /// Requests what the page shows of groups and the chat list lacks.
    pub(super) fn request_groups_in_view(&self) -> Option<Effect> {
        match &self.page {
            Page::JoinRequests => Some(REQUEST_ALL),
            Page::Chat(who) | Page::Contact(who) => self.request_group(who),
            _ => None,
        }
    }

    pub(super) fn refresh_groups(&mut self) -> Option<Effect> {
        let is_first = !std::mem::replace(&mut self.groups.is_requested, true);
        let listed = self.people.values().filter(|person| person.is_group).map(|one| &one.id);
        let is_due = is_first
            || !listed.eq(self.groups.lines.keys())
            || !self.groups.requested.is_empty()
            || matches!(self.dialog, Some(Dialog::Group(_)));
        is_due.then_some(REQUEST_ALL).or_else(|| self.request_groups_in_view())
    }

    pub(super) fn begin_group_dialog(&mut self, dialog: &GroupDialog) -> Option<Effect> {
        self.groups.picture = None;
        matches!(dialog, GroupDialog::Create | GroupDialog::AddPeople(_)).then_some(REQUEST_ALL)
    }

    pub(super) fn request_group_change(&mut self, request: Request) -> Vec<Effect> {
        let group = match &request {
            Request::GroupChange { group, .. } | Request::GroupSet { group, .. } => {
                PersonId::new(group)
            }
            _ => self.open_chat().cloned().unwrap_or_default(),
        };
        self.drop_refusal();
        self.drop_notice(&NoticeScope::Chat(group.clone()));
        self.drop_notice(&NoticeScope::Dialog);
        let tag = match (&request, &self.dialog) {
            (Request::GroupJoin { .. }, _) => RequestTag::JoinRequested,
            (Request::GroupChange { action: GroupAction::Message, who: Some(member), .. }, _) => {
                RequestTag::MemberMessaged { group, member: PersonId::new(member) }
            }
            (_, Some(Dialog::Group(dialog))) => {
                self.groups.pending += 1;
                RequestTag::GroupDialog(dialog.clone())
            }
            _ => RequestTag::GroupChanged(group),
        };
        vec![Effect::Request(request, tag)]
    }

    pub(super) fn on_group_refusal(&mut self, group: PersonId, refusal: RequestFailure) {
        if self.open_chat() == Some(&group) {
            self.show_error(NoticeScope::Chat(group), refusal.into());
        } else {
            self.show_refusal(refusal);
        }
    }

    pub(super) fn on_group_dialog_refusal(
        &mut self,
        dialog: &GroupDialog,
        refusal: RequestFailure,
    ) {
        if self.end_dialog_request(dialog) {
            self.show_error(NoticeScope::Dialog, refusal.into());
        } else {
            self.show_refusal(refusal);
        }
    }

    pub(super) fn on_group_dialog_response(
        &mut self,
        dialog: &GroupDialog,
        response: Response,
    ) -> Vec<Effect> {
        let is_open = self.end_dialog_request(dialog);
        let has_failed = self.notice.as_ref().is_some_and(|one| one.scope == NoticeScope::Dialog);
        let mut effects = Vec::new();
        if let Response::Group(line) = response {
            let who = PersonId::new(&line.identity);
            let picture = self.groups.picture.take().filter(|_| *dialog == GroupDialog::Create);
            effects.extend(picture.map(|one| Effect::SetAvatar(who.clone(), one.frames)));
            effects.extend(self.handle_action(Action::CloseDialog));
            effects.extend(self.open_new_chat(who));
        } else if *dialog == GroupDialog::Create {
            // A linked device leaves it to the main device, and has no group to give a picture.
            let picture = self.groups.picture.take().map(|_| "devices-group-picture");
            let parts = ["devices-group-waits"].into_iter().chain(picture).map(NoticeText::Message);
            effects.extend(if is_open { self.handle_action(Action::CloseDialog) } else { vec![] });
            self.announce(NoticeText::Several(parts.collect()));
        } else if matches!(dialog, GroupDialog::Link(_)) {
            effects.extend(self.request_groups_in_view());
        } else if is_open && !has_failed && self.groups.pending == 0 {
            effects.extend(self.handle_action(Action::CloseDialog));
        }
        effects
    }

    /// Returns true if the dialog is still open.
    fn end_dialog_request(&mut self, dialog: &GroupDialog) -> bool {
        self.groups.pending = self.groups.pending.saturating_sub(1);
        matches!(&self.dialog, Some(Dialog::Group(open)) if open == dialog)
    }

    pub(super) fn keep_group_picture(&mut self, frames: Frames) {
        self.groups.picture = Some(GroupPicture { frames });
    }

    pub(super) fn on_group(&mut self, line: GroupLine) {
        self.groups.lines.extend([entry(line)]);
    }

    pub(super) fn on_groups(
        &mut self,
        lines: Vec<GroupLine>,
        requested: Vec<JoinLine>,
        invitable: Vec<MemberLine>,
    ) -> Vec<Effect> {
        let lines = lines.into_iter().map(entry);
        (self.groups.lines, self.groups.invitable) = (lines.collect(), invitable);
        let before = std::mem::replace(&mut self.groups.requested, requested);
        if self.page != Page::JoinRequests || !self.groups.requested.is_empty() {
            return Vec::new();
        }
        let mut asked = before.iter().map(|one| PersonId::new(&one.identity));
        match asked.find(|id| self.groups.lines.contains_key(id)) {
            Some(joined) => self.open_new_chat(joined),
            None => self.navigate(Page::Empty),
        }
    }
}

/// True if a text has a link to a group, and no person's invite.
pub(super) fn is_group_link(text: &str) -> bool {
    Invite::find(text).is_err() && GroupLink::find(text).is_ok()
}

fn entry(mut line: GroupLine) -> (PersonId, GroupLine) {
    // This copy of the newest message would outlast its deletion.
    line.conversation = Default::default();
    (PersonId::new(&line.identity), line)
}
