//! The requests and views of joining by link.

use tortalk_api::protocol::{
    ErrorKind, GroupAction, GroupLine, GroupLinkLine, GroupRole, JoinLine, JoinState, MemberLine,
    Text, TorConsent,
};
use tortalk_groups::{ApplicationState, Group, LinkMode, Standing};
use tortalk_keys::invite::GroupLink;
use tortalk_mesh::Read as _;
use tortalk_store::StoreError;

use super::offers::offer;
use crate::batch::Batch;
use crate::conversations::refused;
use crate::requests::PlanError;
use crate::{Driver, Engine};

impl<D: Driver> Engine<D> {
    pub(super) fn ask_to_join(
        &mut self,
        batch: &mut Batch<D>,
        text: &str,
    ) -> Result<(), PlanError> {
        let link = find_link(text)?;
        if link.service.is_some() {
            self.apply_implied_consent()?;
        }
        self.with_groups(batch, |groups, host| groups.apply(host, link.clone()))??;
        Ok(self.borrow_link_relays(batch, &link)?)
    }

    /// Returns false if the action concerns no link and no request to join.
    pub(super) fn change_admission(
        &mut self,
        batch: &mut Batch<D>,
        group: &str,
        action: GroupAction,
        who: Option<&str>,
    ) -> Result<bool, PlanError> {
        match (action, who) {
            (GroupAction::Link | GroupAction::OpenLink | GroupAction::RevokeLink, None) => {
                let id = self.resolve_group(group)?;
                self.with_groups(batch, |groups, host| {
                    groups.set_link(host, &id, mode_of(action))
                })??;
            }
            (GroupAction::Approve | GroupAction::Reject, Some(who)) => {
                let id = self.resolve_group(group)?;
                let person = self.resolve_applicant(&id, who)?;
                if action == GroupAction::Approve {
                    self.with_groups(batch, |groups, host| groups.approve(host, &id, person))??;
                } else {
                    self.with_groups(batch, |groups, host| {
                        groups.close_request(host, &id, person)
                    })?;
                }
            }
            (GroupAction::Withdraw, None) => {
                let id = self.resolve_application(group)?;
                self.with_groups(batch, |groups, host| groups.end_application(host, &id))?;
            }
            _ => return Ok(false),
        }
        Ok(true)
    }

    pub(super) fn join_lines(&self) -> Result<Vec<JoinLine>, StoreError> {
        let lacks_mailbox = self.core.mesh.is_member_mailbox_refused();
        let lines = self.core.groups.applications().map(|one| {
            let mut line = join_line(&one.link, one.state);
            let is_member = (self.core.groups.get(&one.link.group))
                .is_some_and(|group| group.standing() == Standing::Member);
            let label = match (one.state, &one.link.service, self.driver.tor_consent()) {
                _ if self.core.loans.is_crowded_out(&one.link.group) && !self.has_relay()? => {
                    Some("view-group-too-many-relays")
                }
                _ if lacks_mailbox => Some("view-group-no-mailbox"),
                (ApplicationState::Sent, ..) if is_member => Some("view-group-reconnecting"),
                (ApplicationState::Waiting, Some(_), TorConsent::On) => {
                    Some("view-group-join-by-tor")
                }
                (ApplicationState::Waiting, ..) if self.driver.is_web_page() => {
                    Some("view-waiting-keep-open")
                }
                (ApplicationState::Sent, ..) if self.driver.is_web_page() => {
                    Some("view-group-join-can-close")
                }
                _ => None,
            };
            line.label = label.map_or(line.label, Text::new);
            line.notice = self.join_delay(one)?.map(|delay| delay.notice);
            Ok(line)
        });
        lines.collect()
    }

    pub(super) fn add_admission(
        &self,
        group: &Group,
        line: &mut GroupLine,
    ) -> Result<(), StoreError> {
        if !line.actions.contains(&GroupAction::Add) {
            return Ok(());
        }
        line.link_actions = vec![GroupAction::Link, GroupAction::OpenLink, GroupAction::RevokeLink];
        line.link_actions.retain(|action| mode_of(*action) != group.link().map(|own| own.mode));
        for card in group.applicants() {
            let mut one = MemberLine::default();
            (one.identity, one.name) = (
                card.identity.to_string(),
                self.applicant_name(&card.identity, &card.details.name),
            );
            (one.role, one.actions) =
                (GroupRole::Out, vec![GroupAction::Approve, GroupAction::Reject]);
            one.labels = vec![Text::new(match group.has_removed(&card.identity) {
                true => "view-group-role-asking-again",
                false => "view-group-role-asking",
            })];
            one.face = Some(self.face(&card.identity, &card.details.name));
            one.offers = one.actions.iter().map(|action| offer(*action, &one.name, "")).collect();
            line.requests.push(one);
        }
        if let Some(own) = group.link()
            && let Some(mut link) =
                GroupLink::new(self.own_invite()?, group.id(), own.token, own.expires_at)
        {
            link.name.clone_from(&line.name);
            let open = self.core.store.open_invites()?;
            let invite = open.iter().find(|invite| Some(invite.public) == own.service);
            link.service = invite.and_then(|invite| self.core.mesh.invite_service(invite));
            let shown = line.link.insert(GroupLinkLine::default());
            (shown.address, shown.open, shown.expires_at) =
                (link.to_text(), own.mode == LinkMode::Open, own.expires_at.0);
            shown.web_address = self.invite_page(&link.relays).map(|page| page + &shown.address);
            let mode = if shown.open { "view-group-link-open" } else { "view-group-link-approval" };
            let reach = if link.service.is_some() {
                "view-group-link-tor"
            } else if self.core.config.visibility == tortalk_mesh::Visibility::Everyone {
                "view-group-link-near"
            } else {
                "view-group-link-contacts"
            };
            shown.labels = [mode, "view-group-link-life"]
                .into_iter()
                .chain(link.relays.is_empty().then_some(reach))
                .map(Text::new)
                .collect();
        }
        Ok(())
    }
}

pub(crate) fn describe_link(text: &str) -> Result<JoinLine, PlanError> {
    let link = find_link(text)?;
    let mut line = join_line(&link, ApplicationState::Waiting);
    line.label = Text::new(match link.service {
        Some(_) => "view-group-join-means-tor",
        None => "view-group-join-means",
    });
    Ok(line)
}

fn find_link(text: &str) -> Result<GroupLink, PlanError> {
    GroupLink::find(text).map_err(|error| refused(ErrorKind::BadAddress, &error.to_string()))
}

fn join_line(link: &GroupLink, state: ApplicationState) -> JoinLine {
    let (state, id) = match state {
        ApplicationState::Waiting => (JoinState::Waiting, "view-group-join-waiting"),
        ApplicationState::WithContacts => {
            (JoinState::WithContacts, "view-group-join-with-contacts")
        }
        ApplicationState::Sent => (JoinState::Sent, "view-group-join-sent"),
        ApplicationState::Ended => (JoinState::Ended, "view-group-join-ended"),
    };
    let mut line = JoinLine::default();
    (line.identity, line.state, line.label) = (link.group.to_string(), state, Text::new(id));
    line.name = link_title(link);
    line
}

pub(crate) fn link_title(link: &GroupLink) -> String {
    if link.name.is_empty() { format!("{:.8}", link.group.to_string()) } else { link.name.clone() }
}

const fn mode_of(action: GroupAction) -> Option<LinkMode> {
    match action {
        GroupAction::Link => Some(LinkMode::Approval),
        GroupAction::OpenLink => Some(LinkMode::Open),
        _ => None,
    }
}
