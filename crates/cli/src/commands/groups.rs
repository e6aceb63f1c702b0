//! `tortalk groups`.

mod links;

use serde_json::json;
use tortalk_client::session::{Reach, Session};
use tortalk_client::views::{self, english};
use tortalk_node::control::protocol::{
    GroupAction, GroupLine, GroupRole, JoinLine, Request, Response,
};

use crate::args::{GroupsCommand, InGroup, OfMember};
use crate::context::Context;
use crate::exit::Failure;
use crate::groups::{fetch, wait_until_sent};
use crate::lines::retry_hint;
use crate::output::{Output, Style};
use crate::{items, notices, text};

pub(super) async fn groups(
    context: &Context,
    command: Option<GroupsCommand>,
) -> Result<(), Failure> {
    let out = context.out;
    let own = |action, InGroup { selector: group, wait }| {
        (Request::GroupChange { group, action, who: None }, wait)
    };
    let of = |action, OfMember { target, person }| {
        (Request::GroupChange { group: target.selector, action, who: Some(person) }, target.wait)
    };
    let (request, wait) = match command.unwrap_or(GroupsCommand::List) {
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
        GroupsCommand::Requests { target, person: None, .. } => {
            return links::requests(context, &target.selector).await;
        }
        GroupsCommand::Requests { target, answer, person: Some(person) } => of(
            if answer.as_deref() == Some("accept") {
                GroupAction::Approve
            } else {
                GroupAction::Reject
            },
            OfMember { target, person },
        ),
        GroupsCommand::Create { name, people, from, wait } => {
            (Request::GroupCreate { name, people, from }, wait)
        }
        GroupsCommand::Set { target, name, announcements } => (
            Request::GroupSet {
                group: target.selector,
                name,
                announcements: announcements.map(|value| value == "on"),
            },
            target.wait,
        ),
        GroupsCommand::Accept(args) => own(GroupAction::Accept, args),
        GroupsCommand::Decline(args) => own(GroupAction::Decline, args),
        GroupsCommand::Leave(args) => own(GroupAction::Leave, args),
        GroupsCommand::Add(args) => of(GroupAction::Add, args),
        GroupsCommand::Remove(args) => of(GroupAction::Remove, args),
        GroupsCommand::Promote(args) => of(GroupAction::Promote, args),
        GroupsCommand::Demote(args) => of(GroupAction::Demote, args),
        GroupsCommand::Handover(args) => of(GroupAction::Handover, args),
    };
    let reach = if wait.seconds == 0 { Reach::Profile } else { Reach::Network };
    context
        .with_node(reach, async |session| change(session, out, request, wait.seconds).await)
        .await
}

async fn change(
    session: &Session,
    out: Output,
    request: Request,
    seconds: u64,
) -> Result<(), Failure> {
    let (earlier, selector) = (
        all(session).await?.0,
        match &request {
            Request::GroupChange { group, .. } | Request::GroupSet { group, .. } => group.clone(),
            _ => String::new(),
        },
    );
    let answers = matches!(
        request,
        Request::GroupChange { action: GroupAction::Accept | GroupAction::Decline, .. }
    );
    let named = fetch(session, &selector).await;
    let id = match session.request(request).await? {
        Response::Group(group) => group.identity,
        _ => {
            // An invitation can have the name of a group that the user is in.
            let now = all(session).await?.0;
            let is_invited = |groups: &[GroupLine], id: &str| {
                groups.iter().any(|one| one.identity == id && one.role == GroupRole::Invited)
            };
            let answered = earlier.iter().find(|one| {
                answers && is_invited(&earlier, &one.identity) && !is_invited(&now, &one.identity)
            });
            answered.cloned().map_or(named, Ok)?.identity
        }
    };
    match wait_until_sent(session, &id, seconds).await? {
        Some(group) => show(session, out, group).await,
        None if out.is_json() => out.object(&json!({ "identity": id, "role": GroupRole::Out })),
        None => out.line("Declined"),
    }
}

async fn all(session: &Session) -> Result<(Vec<GroupLine>, Vec<JoinLine>), Failure> {
    match session.request(Request::Groups).await? {
        Response::Groups { groups, requested, .. } => Ok((groups, requested)),
        _ => Err(Failure::unexpected_response()),
    }
}

async fn list(session: &Session, out: Output) -> Result<(), Failure> {
    let (groups, requested) = all(session).await?;
    if groups.is_empty() && requested.is_empty() && !out.is_json() {
        return out.line("No groups yet. Create one with `tortalk groups create NAME PERSON…`.");
    }
    for mut group in groups {
        summarise(session, out, &mut group).await?;
    }
    requested.iter().try_for_each(|one| links::print_request(out, one))
}

async fn show(session: &Session, out: Output, mut group: GroupLine) -> Result<(), Failure> {
    summarise(session, out, &mut group).await?;
    if out.is_json() {
        return Ok(());
    }
    for member in group.members.iter().chain(&group.requests) {
        let labels = member
            .is_me
            .then(|| "you".to_owned())
            .into_iter()
            .chain(member.labels.iter().map(english));
        out.line(
            format!(
                "  {}  {}",
                text::one_line(&member.name),
                text::one_line(&Vec::from_iter(labels).join(", "))
            )
            .trim_end(),
        )?;
    }
    if group.waiting > 0 {
        out.line(&out.paint(
            Style::Waiting,
            &format!(
                "Not yet sent to {} of them: {}",
                group.waiting,
                retry_hint(session.is_running())
            ),
        ))?;
    }
    Ok(())
}

async fn summarise(session: &Session, out: Output, group: &mut GroupLine) -> Result<(), Failure> {
    if out.is_json() {
        // A list starts no timer, so it shows no text.
        (group.conversation.last, group.conversation.final_item) = (None, None);
        return out.object(group);
    }
    let (view, id) =
        (views::fetch(session, &group.identity).await?, items::short_id(&group.identity));
    let unread =
        if group.unread > 0 { format!(", {} unread", group.unread) } else { String::new() };
    out.line(&format!(
        "{}  {id}  {}{unread}",
        out.paint(Style::Strong, &text::one_line(&group.name)),
        english(&view.status.text)
    ))?;
    view.notices.iter().try_for_each(|notice| {
        out.line(&format!("  {}", out.paint(notices::style(notice), &notices::line(notice))))
    })?;
    if !group.requests.is_empty() {
        out.line(&format!("  Answer with `tortalk groups requests {id}`"))?;
    }
    if group.role == GroupRole::Invited {
        out.line(&format!("  Join with `tortalk groups accept {id}`"))?;
    }
    Ok(())
}
