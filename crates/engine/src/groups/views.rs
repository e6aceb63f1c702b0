//! The view of a group and of its members.

use std::collections::BTreeSet;

use tortalk_api::protocol::Response;
use tortalk_api::protocol::{
    ChatAction, ChatStatus, ChatView, GroupAction, GroupLine, GroupRole, MemberLine, Notice,
    Severity, Text,
};
use tortalk_groups::{Group, Operation, Post, Standing};
use tortalk_model::IdentityKey;
use tortalk_records::PacketRoute;
use tortalk_store::StoreError;

use crate::{Driver, Engine};

/// With Safety on, each member costs a Tor circuit, so sending to more is noticeably slow.
const FAST_OVER_TOR_MAX: usize = 50;

impl<D: Driver> Engine<D> {
    pub(crate) fn group_lines(&mut self) -> Result<Response, StoreError> {
        self.views.record_fetch();
        let (mut lines, people) = (Vec::new(), self.invitable()?);
        for (_, id) in BTreeSet::from_iter(
            self.core.groups.iter().map(|group| (group.state().name.to_lowercase(), group.id())),
        ) {
            lines.extend(self.group_line(&id)?.map(|line| *line));
        }
        let line = |person: IdentityKey| {
            let mut line = MemberLine::default();
            (line.identity, line.name, line.role) =
                (person.to_string(), self.member_name(&person), GroupRole::Out);
            line.face = Some(self.face(&person, ""));
            line
        };
        let mut invitable = Vec::from_iter(people.into_iter().map(line));
        invitable.sort_by_cached_key(|one| one.name.to_lowercase());
        Ok(Response::Groups { groups: lines, requested: self.join_lines()?, invitable })
    }

    pub(crate) fn group_line(
        &mut self,
        id: &IdentityKey,
    ) -> Result<Option<Box<GroupLine>>, StoreError> {
        let mut line = Box::<GroupLine>::default();
        line.conversation = *self.conversation_line(id)?;
        let Some(group) = self.core.groups.get(id).filter(|group| !group.is_discarded()) else {
            return Ok(None);
        };
        let (state, store) = (group.state(), &self.core.store);
        (line.identity, line.name, line.announcements) =
            (id.to_string(), state.name.clone(), state.is_announcement_only);
        line.role = role_of(group, &self.core.mesh.person());
        line.can_write = group.check_post(&Post::Text(String::new(), None), None).is_ok();
        line.actions = match line.role {
            GroupRole::Invited => {
                permitted(group, &[GroupAction::Accept, GroupAction::Decline], None)
            }
            _ => permitted(group, &[GroupAction::Leave], None),
        };
        line.actions.extend(group.check_operation(&Operation::Merge).map(|_| GroupAction::Add));
        line.members =
            state.admitted.iter().map(|person| self.member_line(group, person)).collect();
        line.members.sort_by_cached_key(|one| {
            let is_contact = one.face.as_ref().is_some_and(|face| face.is_contact);
            (!one.is_me, one.role as u8, !is_contact, one.name.to_lowercase())
        });
        let former = group.people().filter(|one| {
            !state.admitted.contains(one) && !self.is_me(one) && group.has_content_of(one)
        });
        line.former = former.map(|person| self.member_line(group, person)).collect();
        self.add_settings(group, &mut line);
        line.offers = self.group_offers(group, &line);
        line.sending = group.awaited().filter(|person| self.is_within_reach(person)).count() as u32;
        (line.waiting, line.unread) = (group.awaited().count() as u32, store.unread_from(id)?);
        if self.is_linked_device() {
            line.waiting = self.count_awaiting_copies(group)?;
            line.sending = line.waiting;
        // The members have yet to get the card that names the user's relay.
        } else if self.core.mesh.is_member_mailbox_pending() && group.standing() == Standing::Member
        {
            let others = group.people().filter(|one| state.members.contains(one));
            let reachable = others.filter(|one| self.is_within_reach(one)).count() as u32;
            (line.waiting, line.sending) =
                (line.waiting.max(reachable), line.sending.max(reachable));
        }
        line.connected = self.is_connected(group);
        self.add_admission(group, &mut line)?;
        Ok(Some(line))
    }

    fn add_settings(&self, group: &Group, line: &mut GroupLine) {
        let state = group.state();
        line.description.clone_from(&state.description);
        (line.shares_history, line.closed) = (state.shares_history, state.is_closed);
        line.continued_in = self.core.groups.successor_of(group).map(|new| new.id().to_string());
        if !state.is_closed {
            let timer = Text::new("view-group-fact-timer").with("time", state.timer_s);
            line.facts.extend((state.timer_s > 0).then_some(timer));
            line.facts.extend(state.shares_history.then(|| Text::new("view-group-fact-history")));
        }
        let has_others = state.admitted.len() > 1 && !state.is_closed;
        line.deletion = Some(Text::new(match group.standing() {
            Standing::Member if has_others => "view-group-delete-member",
            Standing::Invited if has_others => "view-group-delete-invited",
            _ => "view-group-delete-ended",
        }));
        let is_owner = line.role == GroupRole::Owner && !self.is_linked_device();
        line.needs_user = is_owner && has_others && state.members.len() > 1;
    }

    pub(crate) fn describe_group(
        &self,
        group: &Group,
        view: &mut ChatView,
    ) -> Result<(), StoreError> {
        let (state, standing) = (group.state(), group.standing());
        let is_member = standing == Standing::Member;
        let is_slow = state.members.len() > FAST_OVER_TOR_MAX
            && self.driver.network_state(&self.core)?.has_safety;
        let id = match standing {
            _ if state.is_closed => "view-group-closed",
            Standing::Member
                if self.driver.is_web_page()
                    && group.unserved().iter().any(|one| self.is_within_reach(one)) =>
            {
                "view-group-keep-open"
            }
            Standing::Member if state.is_announcement_only => "view-group-announcements-on",
            Standing::Member => "view-group-members",
            Standing::Invited => "view-group-invitation",
            Standing::Left | Standing::Out => "view-group-out",
        };
        view.status = ChatStatus::new(Severity::Neutral, id);
        view.status.text = Text::new(id).with("count", state.members.len());
        let notices = [
            (group.is_split(), Severity::Danger, "view-group-split"),
            (standing == Standing::Invited, Severity::Warning, "view-group-exposure"),
            (state.needs_update, Severity::Warning, "view-group-needs-update"),
            (is_member && group.is_over_daily_limit(), Severity::Warning, "view-group-daily-limit"),
            (is_member && is_slow, Severity::Neutral, "view-group-slow"),
            (
                is_member && self.core.mesh.is_member_mailbox_refused(),
                Severity::Warning,
                "view-group-no-mailbox",
            ),
            (
                self.core.loans.is_crowded_out(&group.id()) && !self.has_relay()?,
                Severity::Warning,
                "view-group-too-many-relays",
            ),
            (group.applicants().next().is_some(), Severity::Neutral, "view-group-requests"),
        ];
        view.notices.extend(self.storage_notice(&group.id()));
        view.notices.extend(
            notices
                .into_iter()
                .filter(|(applies, ..)| *applies)
                .map(|(_, severity, id)| Notice::new(severity, Text::new(id))),
        );
        view.notices.extend(self.succession_notice(group));
        Ok(())
    }

    /// Points to the group that carries this one on, or says that one is needed.
    fn succession_notice(&self, group: &Group) -> Option<Notice> {
        let state = group.state();
        if self.core.groups.successor_of(group).is_some() {
            let notice = Notice::new(Severity::Neutral, Text::new("view-group-continued"));
            return Some(notice.with_action(ChatAction::OpenSuccessor));
        }
        let is_lost = state.owner.is_some_and(|owner| self.core.groups.is_retired(&owner));
        let notice = Notice::new(Severity::Neutral, Text::new("view-group-owner-gone"));
        (is_lost && group.check_operation(&Operation::Merge).is_ok())
            .then(|| notice.with_action(ChatAction::ShowGroup))
    }

    pub(super) fn is_connected(&self, group: &Group) -> bool {
        group.has_synced_link() || self.core.mesh.is_member_mailbox_open()
    }

    /// Returns true if a packet for this person would leave without waiting for anybody.
    fn is_within_reach(&self, person: &IdentityKey) -> bool {
        matches!(
            self.core.mesh.packet_route(person, self.driver.now()),
            PacketRoute::Link | PacketRoute::Relay
        )
    }

    fn member_line(&self, group: &Group, person: &IdentityKey) -> MemberLine {
        let (mut line, mesh) = (MemberLine::default(), &self.core.mesh);
        (line.identity, line.name, line.is_me, line.role) = (
            person.to_string(),
            self.member_name(person),
            *person == mesh.person(),
            role_of(group, person),
        );
        line.face = Some(self.face(person, ""));
        let role = match line.role {
            GroupRole::Owner => Some("view-group-role-owner"),
            GroupRole::Admin => Some("view-group-role-admin"),
            GroupRole::Invited => Some("view-group-role-invited"),
            _ => None,
        };
        let is_written_to = !line.is_me
            && group.state().members.contains(person)
            && group.standing() == Standing::Member;
        let problem = match mesh.packet_route(person, self.driver.now()) {
            _ if self.core.groups.is_retired(person) => Some("view-group-key-retired"),
            _ if mesh.contact(person).is_some_and(|one| {
                one.standing != tortalk_records::ContactStatus::Accepted
                    && one.recovery.ended.is_none()
            }) =>
            {
                Some("view-blocked")
            }
            PacketRoute::Missing if is_written_to => Some("view-group-no-route"),
            _ => None,
        };
        line.labels = role
            .into_iter()
            .chain(problem)
            .map(|id| Text::new(id).with("name", &*line.name))
            .collect();
        line.actions = permitted(
            group,
            &[
                GroupAction::Promote,
                GroupAction::Demote,
                GroupAction::Handover,
                GroupAction::Remove,
            ],
            Some(*person),
        );
        line.offers = self.member_offers(group, person, &line);
        line.origin = group.inviter_of(person).map(|by| match self.is_me(&by) {
            true => Text::new("view-group-admitted-by-you"),
            false => Text::new("view-group-admitted-by").with("name", self.member_name(&by)),
        });
        line
    }
}

fn permitted(
    group: &Group,
    actions: &[GroupAction],
    person: Option<IdentityKey>,
) -> Vec<GroupAction> {
    let is_permitted = |action: &GroupAction| {
        super::requests::operation_of(*action, person)
            .is_some_and(|operation| group.check_operation(&operation) == Ok(true))
    };
    actions.iter().copied().filter(is_permitted).collect()
}

fn role_of(group: &Group, person: &IdentityKey) -> GroupRole {
    match group.state() {
        state if !state.admitted.contains(person) => GroupRole::Out,
        state if !state.members.contains(person) => GroupRole::Invited,
        state if state.owner == Some(*person) => GroupRole::Owner,
        state if state.admins.contains(person) => GroupRole::Admin,
        _ => GroupRole::Member,
    }
}
