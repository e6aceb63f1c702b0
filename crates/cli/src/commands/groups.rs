//! `tortalk groups`.

mod links;
mod listing;
mod members;
mod questions;

use serde_json::json;
use tortalk_client::session::{Reach, Session};
use tortalk_node::control::protocol::{
    ErrorKind, GroupAction, GroupLine, GroupRole, JoinLine, Request, RequestError, Response,
};

use super::{devices, text_argument};
use crate::args::{Confirmation, GroupsCommand, InGroup, OfMember, OfMessage, Wait};
use crate::context::Context;
use crate::exit::Failure;
use crate::groups::{fetch, how_to_leave, wait_until_sent};
use crate::items;
use crate::output::Output;
use listing::{list, show};

const WAITS_FOR_MAIN: &str = "The change waits for your main device";

/// A request that changes a group.
struct Change {
    request: Request,
    wait: Wait,
    /// True if the user has waived any question.
    is_confirmed: bool,
}

pub(super) async fn groups(
    context: &Context,
    command: Option<GroupsCommand>,
) -> Result<(), Failure> {
    use GroupAction as Action;
    let out = context.out;
    let change = match command.unwrap_or(GroupsCommand::List) {
        GroupsCommand::List => {
            return context
                .with_node(Reach::Profile, async |session| list(session, out).await)
                .await;
        }
        GroupsCommand::Show { group } => {
            return context
                .with_node(Reach::Profile, async |session| {
                    show(session, out, fetch(session, &group).await?).await
                })
                .await;
        }
        GroupsCommand::Link(args) => return links::link(context, &args).await,
        GroupsCommand::Join { link, wait } => {
            return links::join(context, &link, wait.seconds).await;
        }
        GroupsCommand::Withdraw { group } => return links::withdraw(context, group).await,
        GroupsCommand::Message(args) => return members::message(context, args).await,
        GroupsCommand::Block { group, person } => {
            return members::block(context, &group, person).await;
        }
        GroupsCommand::Requests { target, person: None, .. } => {
            return links::requests(context, &target.selector).await;
        }
        GroupsCommand::Requests { target, answer, person } => {
            let accepts = answer.as_deref() == Some("accept");
            Change::action(if accepts { Action::Approve } else { Action::Reject }, target, person)
        }
        GroupsCommand::Create { name, people, from, wait } => {
            Change::new(Request::GroupCreate { name, people, from }, wait)
        }
        GroupsCommand::Set { target: InGroup { selector: group, wait }, name, announcements } => {
            let announcements = announcements.map(|value| value == "on");
            Change::new(Request::GroupSet { group, name, announcements }, wait)
        }
        GroupsCommand::Describe { target: InGroup { selector: group, wait }, text, remove } => {
            let description = text_argument(&text)?;
            // An unset shell variable must not remove a description.
            if description.trim().is_empty() && !remove {
                let line = "the description is empty: give a text, or --remove";
                return Err(RequestError::new(ErrorKind::TextEmpty, line).into());
            }
            Change::new(Request::GroupDescribe { group, description }, wait)
        }
        GroupsCommand::Pin(args) => Change::pin(args, true),
        GroupsCommand::Unpin(args) => Change::pin(args, false),
        GroupsCommand::History { target, switch } => {
            let is_on = switch == "on";
            let action = if is_on { Action::ShareHistory } else { Action::StopSharingHistory };
            Change::action(action, target, None)
        }
        GroupsCommand::Accept(target) => Change::action(Action::Accept, target, None),
        GroupsCommand::Decline(target) => Change::action(Action::Decline, target, None),
        GroupsCommand::Leave { target, hand_over, confirmation } => {
            let action = if hand_over.is_some() { Action::HandOverAndLeave } else { Action::Leave };
            Change::action(action, target, hand_over).with(confirmation)
        }
        GroupsCommand::Close { target, confirmation } => {
            Change::action(Action::Close, target, None).with(confirmation)
        }
        GroupsCommand::Continue { target, confirmation } => {
            let request = Request::GroupContinue { group: target.selector };
            Change::new(request, target.wait).with(confirmation)
        }
        GroupsCommand::Add(member) => Change::of(Action::Add, member),
        GroupsCommand::Promote(member) => Change::of(Action::Promote, member),
        GroupsCommand::Demote(member) => Change::of(Action::Demote, member),
        GroupsCommand::Remove { member, confirmation } => {
            Change::of(Action::Remove, member).with(confirmation)
        }
        GroupsCommand::Purge { member, confirmation } => {
            Change::of(Action::Purge, member).with(confirmation)
        }
        GroupsCommand::Handover { member, confirmation } => {
            Change::of(Action::Handover, member).with(confirmation)
        }
    };
    context.with_node(reach_for(change.wait), async |session| change.run(session, out).await).await
}

impl Change {
    const fn new(request: Request, wait: Wait) -> Self {
        Self { request, wait, is_confirmed: false }
    }

    fn action(action: GroupAction, target: InGroup, who: Option<String>) -> Self {
        Self::new(Request::GroupChange { group: target.selector, action, who }, target.wait)
    }

    fn of(action: GroupAction, member: OfMember) -> Self {
        Self::action(action, member.target, Some(member.person))
    }

    fn pin(message: OfMessage, pinned: bool) -> Self {
        Self::new(Request::GroupPin { message_id: message.id, pinned }, message.wait)
    }

    fn with(self, confirmation: Confirmation) -> Self {
        Self { is_confirmed: confirmation.yes, ..self }
    }

    async fn run(self, session: &Session, out: Output) -> Result<(), Failure> {
        let (earlier, named) = (all(session).await?.0, self.fetch_group(session).await);
        let (action, person) = match &self.request {
            Request::GroupChange { action, who, .. } => (Some(*action), who.as_deref()),
            Request::GroupContinue { .. } => (Some(GroupAction::Continue), None),
            _ => (None, None),
        };
        let answers = matches!(action, Some(GroupAction::Accept | GroupAction::Decline));
        if !answers && !matches!(self.request, Request::GroupCreate { .. }) {
            let group = named.as_ref().map_err(Failure::clone)?;
            if self.needs_current_node() {
                require_current_node(group)?;
            }
            if let Some(action) = action.filter(|_| !self.is_confirmed) {
                questions::confirm(out, group, action, person)?;
            }
        }
        let creates = matches!(self.request, Request::GroupCreate { .. });
        let response = session.request(self.request).await.map_err(Failure::from);
        if response.is_ok() && devices::is_linked(session).await {
            if !devices::wait_for_main(session, self.wait.seconds).await? {
                return done(out, WAITS_FOR_MAIN);
            }
            // The main device's answer can arrive before its record of the change.
            let made = if creates { "created the group" } else { "made the change" };
            return done(out, &format!("Your main device has {made}"));
        }
        let id = match (response, &named) {
            (Err(failure), Ok(group)) if action == Some(GroupAction::Leave) => {
                let remedy = how_to_leave(group).filter(|_| group.role == GroupRole::Owner);
                let line = remedy.map(|remedy| format!("{}. {remedy}", failure.line));
                return Err(Failure { line: line.unwrap_or(failure.line), ..failure });
            }
            (Err(failure), _) => return Err(failure),
            (Ok(Response::Group(group)), _) => group.identity,
            _ => {
                // An invitation can have the name of a group that the user is in.
                let now = all(session).await?.0;
                let is_invited = |groups: &[GroupLine], id: &str| {
                    groups.iter().any(|one| one.identity == id && one.role == GroupRole::Invited)
                };
                let answered = earlier.iter().find(|one| {
                    answers
                        && is_invited(&earlier, &one.identity)
                        && !is_invited(&now, &one.identity)
                });
                answered.cloned().map_or(named, Ok)?.identity
            }
        };
        match wait_until_sent(session, &id, self.wait.seconds).await? {
            Some(group) => show(session, out, group).await,
            None if out.is_json() => out.object(&json!({ "identity": id, "role": GroupRole::Out })),
            None => out.line("Declined"),
        }
    }

    async fn fetch_group(&self, session: &Session) -> Result<GroupLine, Failure> {
        match &self.request {
            Request::GroupChange { group, .. }
            | Request::GroupSet { group, .. }
            | Request::GroupDescribe { group, .. }
            | Request::GroupContinue { group } => fetch(session, group).await,
            Request::GroupPin { message_id, .. } => {
                let item = items::item(session, message_id).await?;
                if item.author.is_none() {
                    let line = "only a message in a group can be pinned";
                    return Err(RequestError::new(ErrorKind::NotAllowed, line).into());
                }
                fetch(session, &item.message.identity).await
            }
            _ => Err(Failure::unexpected_response()),
        }
    }

    const fn needs_current_node(&self) -> bool {
        use GroupAction::{Close, HandOverAndLeave, Purge, ShareHistory, StopSharingHistory};
        matches!(
            self.request,
            Request::GroupDescribe { .. }
                | Request::GroupPin { .. }
                | Request::GroupContinue { .. }
                | Request::GroupChange {
                    action: Close | HandOverAndLeave | Purge | ShareHistory | StopSharingHistory,
                    ..
                }
        )
    }
}

const fn reach_for(wait: Wait) -> Reach {
    if wait.seconds == 0 { Reach::Profile } else { Reach::Network }
}

async fn all(session: &Session) -> Result<(Vec<GroupLine>, Vec<JoinLine>), Failure> {
    match session.request(Request::Groups).await? {
        Response::Groups { groups, requested, .. } => Ok((groups, requested)),
        _ => Err(Failure::unexpected_response()),
    }
}

fn is_from_older_node(group: &GroupLine) -> bool {
    group.members.iter().any(|member| member.face.is_none())
}

fn require_current_node(group: &GroupLine) -> Result<(), Failure> {
    if is_from_older_node(group) { Err(Failure::older_node()) } else { Ok(()) }
}

fn done(out: Output, line: &str) -> Result<(), Failure> {
    if out.is_json() { out.object(&json!({})) } else { out.line(line) }
}
