//! The members and settings of groups. Their chats are in the chat list, like any other.

use std::collections::BTreeMap;

use tortalk_node::control::protocol::{GroupLine, JoinLine, MemberLine, Request};

use super::{Effect, NoticeScope, Page, PersonId, RequestTag, State};

#[derive(Debug, Default)]
pub(super) struct Groups {
    lines: BTreeMap<PersonId, GroupLine>,
    requested: Vec<JoinLine>,
    invitable: Vec<MemberLine>,
    is_requested: bool,
    /// The line of a listed group whose own has not arrived yet.
    placeholder: GroupLine,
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

    /// Requests the groups if the page shows something that the chat list lacks.
    pub(super) fn request_groups_in_view(&self) -> Option<Effect> {
        let is_shown = match &self.page {
            Page::NewGroup | Page::JoinRequests => true,
            Page::Contact(who) => self.group(who).is_some(),
            // The answers to an invitation take the composer's place.
            Page::Chat(who) => self.person(who).is_some_and(|one| one.is_group && !one.can_write),
            _ => false,
        };
        is_shown.then_some(REQUEST)
    }

    pub(super) fn refresh_groups(&mut self) -> Option<Effect> {
        let is_first = !std::mem::replace(&mut self.groups.is_requested, true);
        let listed = self.people.values().filter(|person| person.is_group).map(|one| &one.id);
        let is_due =
            is_first || !listed.eq(self.groups.lines.keys()) || !self.groups.requested.is_empty();
        is_due.then_some(REQUEST).or_else(|| self.request_groups_in_view())
    }

    pub(super) fn request_group_change(&mut self, request: Request) -> Vec<Effect> {
        self.drop_notice(&NoticeScope::App);
        let tag = if matches!(request, Request::GroupJoin { .. }) {
            RequestTag::JoinRequested
        } else {
            RequestTag::GroupChanged
        };
        vec![Effect::Request(request, tag)]
    }

    pub(super) fn on_groups(
        &mut self,
        lines: Vec<GroupLine>,
        requested: Vec<JoinLine>,
        invitable: Vec<MemberLine>,
    ) -> Vec<Effect> {
        let lines = lines.into_iter().map(|mut line| {
            // This copy of the newest message would outlast its deletion.
            line.conversation = Default::default();
            (PersonId::new(&line.identity), line)
        });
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

const REQUEST: Effect = Effect::Request(Request::Groups, RequestTag::Groups);
