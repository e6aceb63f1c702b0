//! Groups. Each stands among the people, so that its chat is listed and drawn like any other.

use tortalk_node::control::protocol::{
    ChatSummary, GroupLine, MessageChange, Request, TimelineItem,
};
use tortalk_node::control::protocol::{JoinLine, MemberLine};

use super::Page;
use super::{Effect, NoticeScope, Person, PersonId, RequestTag, State};

#[derive(Debug, Clone, Default, PartialEq)]
pub(super) struct Lists {
    pub(super) requested: Vec<JoinLine>,
    pub(super) invitable: Vec<MemberLine>,
    pub(super) is_loaded: bool,
}

impl State {
    /// Returns the group with this id. Its conversation is that of its [`Person`].
    pub fn group(&self, id: &PersonId) -> Option<&GroupLine> {
        self.groups.get(id)
    }

    /// Returns the people who can be invited to a group, by name.
    pub fn invitable(&self) -> &[MemberLine] {
        &self.group_lists.invitable
    }

    /// Returns the user's requests to join that have no answer yet.
    pub fn join_requests(&self) -> &[JoinLine] {
        &self.group_lists.requested
    }

    /// True if the page shows something that only the list of groups has.
    pub(super) fn shows_group_lists(&self, page: &Page) -> bool {
        match page {
            Page::NewGroup | Page::JoinRequests => true,
            Page::Contact(who) => self.groups.contains_key(who),
            _ => false,
        }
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

    pub(super) fn on_group(&mut self, mut line: GroupLine) -> PersonId {
        let id = PersonId::new(&line.identity);
        let person = self.stand_in(&id);
        (person.name, person.chat) =
            (line.name.clone(), std::mem::take(&mut line.conversation).into());
        self.groups.insert(id.clone(), line);
        id
    }

    pub(super) fn on_group_gone(&mut self, id: PersonId) -> Effect {
        self.groups.remove(&id);
        self.on_contact_removed(&id);
        Effect::WithdrawNotification(id)
    }

    /// Takes the unread counts from the chat list, and finds groups whose events were missed.
    pub(super) fn follow_listed_groups(&mut self, chats: &[ChatSummary]) -> Vec<Effect> {
        let (known, mut listed) = (self.groups.len(), 0);
        for chat in chats.iter().filter(|chat| chat.is_group) {
            self.stand_in(&PersonId::new(&chat.identity)).unread = chat.unread;
            listed += 1;
        }
        let is_first = !std::mem::replace(&mut self.group_lists.is_loaded, true);
        let is_shown = self.shows_group_lists(&self.page) || !self.join_requests().is_empty();
        Vec::from_iter(
            (is_first || is_shown || self.groups.len() != known || listed != known).then(request),
        )
    }

    pub(super) fn on_groups(&mut self, lines: Vec<GroupLine>, lists: Lists) -> Vec<Effect> {
        let listed = Vec::from_iter(lines.into_iter().map(|line| self.on_group(line)));
        let gone = Vec::from_iter(self.groups.keys().filter(|id| !listed.contains(id)).cloned());
        let mut effects = Vec::from_iter(gone.into_iter().map(|id| self.on_group_gone(id)));
        let before = std::mem::replace(&mut self.group_lists, lists).requested;
        if self.page == Page::JoinRequests && self.join_requests().is_empty() {
            let joined = before
                .iter()
                .map(|one| PersonId::new(&one.identity))
                .find(|id| listed.contains(id));
            effects.extend(self.navigate(joined.map_or_else(Page::default, Page::Chat)));
        }
        effects
    }

    pub(super) fn on_group_item(
        &mut self,
        change: MessageChange,
        item: &TimelineItem,
    ) -> Vec<Effect> {
        let (who, mut effects) = (PersonId::new(&item.message.identity), Vec::new());
        if change == MessageChange::Added && item.message.read == Some(false) {
            effects = self.on_message_received(item.message.clone());
            let is_due =
                effects.extract_if(.., |effect| matches!(effect, Effect::Notify { .. })).count()
                    > 0;
            let is_due = is_due && !self.continues_album(&who, item);
            if is_due || item.mentions_me && !(self.is_attended && self.open_chat() == Some(&who)) {
                let (author, message) = (item.view().author.name.clone(), item.message.clone());
                let text =
                    message.text.map_or_else(|| author.clone(), |text| format!("{author}: {text}"));
                effects.push(Effect::Notify {
                    who,
                    name: message.name,
                    text,
                    message_id: message.message_id,
                });
            }
        }
        // The event does not say who has reacted, so it makes no notification.
        effects.extend(self.on_message_changed(
            if change == MessageChange::Reacted { MessageChange::OwnReaction } else { change },
            item,
        ));
        effects
    }

    fn stand_in(&mut self, id: &PersonId) -> &mut Person {
        self.groups.entry(id.clone()).or_default();
        self.people.entry(id.clone()).or_insert_with(|| Person {
            id: id.clone(),
            has_card: true,
            ..Person::default()
        })
    }
}

pub(super) const fn request() -> Effect {
    Effect::Request(Request::Groups, RequestTag::Chats)
}
